//! The one setting that decides a run where votes alone do not. It stands with the votes.

use super::{PartProps, settings, systems};
use crate::host::{ByAddress, PanelProps};
use std::rc::Rc;
use yew::prelude::*;

/// The choice of the quorum system if there is one, or else the protocol's deciding setting.
pub(crate) fn deciding(panel: &PanelProps) -> Option<Html> {
    let host = &panel.host;
    let scenario = host.read(|session| Rc::clone(session.focused().scenario()));
    let may_edit = |field| host.read(|session| session.may_edit(field));
    let setting = scenario.spec().settings.iter().find(|setting| Some(setting.id) == scenario.entry.deciding);
    let has_system = scenario.quorums.is_some();
    let part =
        PartProps { host: host.clone(), scenario: ByAddress(scenario), lang: panel.lang, trouble: None };
    if has_system {
        return Some(
            html! { <>if may_edit("quorums") { <systems::Pick ..part.clone() /> }<systems::Drawn ..part /></> },
        );
    }
    // The details list it among the other settings.
    setting
        .filter(|_| may_edit("settings") && host.is_told())
        .map(|setting| settings::control(&part, setting))
}
