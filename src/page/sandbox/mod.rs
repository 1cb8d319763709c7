//! The interface that only a live run has: the protocol and size menus, the playback buttons and the status panel.

quorate::model::translations!(crate::sandbox);

mod controls;
mod panel;
mod presenter;

pub(crate) use controls::{is_sandbox_open, open, render_cluster_pickers, render_playback_controls};
pub(crate) use panel::render_panel;
pub(crate) use presenter::render_presenter_controls;

use crate::host::Host;
use quorate::session::Intent;
use yew::prelude::*;

/// Returns a click handler that performs an intent.
fn perform_on_click(host: &Host, intent: Intent) -> Callback<MouseEvent> {
    let host = host.clone();
    Callback::from(move |_| host.perform(intent.clone()))
}
