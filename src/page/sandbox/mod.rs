//! The interface that only a live run has: the menus above the diagram, the status panel and the controls around the
//! weights.

quorate::model::translations!(crate::sandbox);

mod conditions;
mod controls;
mod panel;
mod presenter;
mod suggestions;
mod timing;

pub(crate) use conditions::render_conditions;
pub(crate) use controls::{
    end_of_tour_action, is_sandbox_open, open, render_cluster_pickers, render_state_button,
    render_tour_button,
};
pub(crate) use panel::{LiveStatusPanel, action_times};
pub(crate) use presenter::render_leader_card;

use crate::host::PanelProps;
use yew::prelude::*;

/// Renders the buttons below the status: suggestions in the sandbox, and navigation in an interrupted lesson.
pub(crate) fn render_live_actions(PanelProps { host, lang, .. }: &PanelProps) -> Html {
    match host.read(is_sandbox_open) {
        true => suggestions::render_suggestions(host, *lang),
        false => presenter::render_navigation(host, *lang),
    }
}
