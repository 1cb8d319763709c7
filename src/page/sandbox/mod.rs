//! The interface that only a live run has: the protocol and size menus, the playback buttons and the status panel.

quorate::model::translations!(crate::sandbox);

mod controls;
mod panel;
mod presenter;

pub(crate) use controls::{cluster_pickers, is_open, open, transport};
pub(crate) use panel::panel;
pub(crate) use presenter::presenter;

use crate::host::Host;
use quorate::session::Intent;
use yew::prelude::*;

/// Returns a click handler that performs an intent.
fn performs(host: &Host, intent: Intent) -> Callback<MouseEvent> {
    let host = host.clone();
    Callback::from(move |_| host.perform(intent.clone()))
}
