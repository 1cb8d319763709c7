//! The parts of the screen that only a live run has: the choice of the cluster, the playback buttons and the status.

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

/// A click handler that performs an intent.
fn performs(host: &Host, intent: Intent) -> Callback<MouseEvent> {
    let host = host.clone();
    Callback::from(move |_| host.perform(intent.clone()))
}
