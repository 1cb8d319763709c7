//! What the page calls a scenario, its fields, and a protocol's rounds.

use super::say;
use quorate::model::{Lang, Spec, Text};
use quorate::scenario::Scenario;
use quorate::session::Session;
use quorate::sim::{FaultType, Shutdown};

/// The title of the scenario: its own, or that of its original, or its protocol and size.
pub(crate) fn title(session: &Session, lang: Lang) -> String {
    let scenario = session.scenario();
    match (scenario.title.get(lang), session.opened().title.get(lang)) {
        ("", original)
            if !original.is_empty()
                && session.is_edited()
                && scenario.spec().id == session.opened().spec().id =>
        {
            // The original's title may state an outcome that the edit has changed, so it is only quoted.
            match in_a_minute(session.opened(), lang) {
                Some(story) => say(super::EDITED_STORY, lang, &[("title", &story)]),
                None => say(super::VARIANT, lang, &[("title", original)]),
            }
        }
        ("", _) if session.is_live() => {
            say(super::SANDBOX_OF, lang, &[("protocol", scenario.spec().name.get(lang))])
        }
        ("", _) => say(super::UNTITLED, lang, &[("n", &scenario.weights.len().to_string())]),
        (title, _) => title.to_owned(),
    }
}

/// The title of a protocol's first story; `None` for others.
pub(crate) fn in_a_minute(scenario: &Scenario, lang: Lang) -> Option<String> {
    let is_minute = !scenario.story.is_empty()
        && scenario.entry.scenarios.first().is_some_and(|(id, _)| *id == scenario.id);
    is_minute.then(|| say(super::IN_A_MINUTE, lang, &[("protocol", scenario.spec().name.get(lang))]))
}

/// A field of a scenario in words.
pub(crate) fn field_text(field: &str) -> Text {
    match field {
        "weights" => super::FIELD_WEIGHTS,
        "thresholds" => super::FIELD_THRESHOLDS,
        "faults" => super::FIELD_FAULTS,
        "by_hand" => super::FIELD_HANDS,
        "settings" => super::FIELD_SETTINGS,
        "flaws" => super::FIELD_FLAWS,
        "network" => super::FIELD_NETWORK,
        "clients" => super::FIELD_CLIENTS,
        "seed" => super::FIELD_SEED,
        "duration" => super::FIELD_DURATION,
        "disk" => super::FIELD_DISK,
        "clocks" => super::FIELD_CLOCKS,
        "logs" => super::FIELD_LOGS,
        "state" => super::FIELD_STATE,
        "quorums" => super::FIELD_QUORUMS,
        "script" => super::FIELD_SCRIPT,
        _ => super::FIELD_TIMERS,
    }
}

/// The word for a fault of a manner; `None` for a plain one.
pub(crate) const fn manner_text(kind: &FaultType) -> Option<Text> {
    match kind.shutdown() {
        Some(Shutdown::Clean) => Some(super::CLEAN_STOP),
        Some(Shutdown::PowerLoss) => Some(super::POWER_CUT),
        None if matches!(kind, FaultType::AgentPause { .. }) => Some(super::AGENT_PAUSE),
        Some(Shutdown::Killed) | None => None,
    }
}

/// The protocol's word for what a lie makes one more or less.
pub(crate) fn round_word(spec: &Spec) -> Text {
    spec.byzantine.map_or(spec.epoch.name, |own| own.round)
}
