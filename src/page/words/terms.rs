//! Display names for scenarios, their fields and a protocol's rounds.

use super::localize;
use quorate::model::{Lang, Spec, Text};
use quorate::session::Session;
use quorate::sim::{FaultKind, Shutdown};

/// Returns the scenario's title. An untitled scenario is named after its original, its protocol or its size.
pub(crate) fn scenario_title(session: &Session, lang: Lang) -> String {
    let scenario = session.first().scenario();
    match (scenario.title.get(lang), session.opened().title.get(lang)) {
        ("", original)
            if !original.is_empty()
                && session.is_edited()
                && (scenario.spec().id == session.opened().spec().id || session.opened().id.is_empty()) =>
        {
            // The original's title may state an outcome that the edit has changed, so it is only quoted.
            localize(super::VARIANT, lang, &[("title", original)])
        }
        ("", _) if session.is_live() => {
            localize(super::SANDBOX_OF, lang, &[("protocol", scenario.spec().name.get(lang))])
        }
        ("", _) => localize(super::UNTITLED, lang, &[("n", &scenario.weights.len().to_string())]),
        (title, _) => title.to_owned(),
    }
}

/// Returns the label of a fault variant, such as a clean shutdown, or `None` for a plain fault.
pub(crate) const fn fault_variant_label(kind: &FaultKind) -> Option<Text> {
    match kind.shutdown() {
        Some(Shutdown::Clean) => Some(super::CLEAN_STOP),
        Some(Shutdown::PowerLoss) => Some(super::POWER_CUT),
        None if matches!(kind, FaultKind::AgentPause { .. }) => Some(super::AGENT_PAUSE),
        Some(Shutdown::Killed) | None => None,
    }
}

/// Returns the protocol's name for the round number, such as term or view, that a forged message increments or
/// decrements.
pub(crate) fn round_name(spec: &Spec) -> Text {
    spec.byzantine.map_or(spec.epoch.name, |own| own.round)
}
