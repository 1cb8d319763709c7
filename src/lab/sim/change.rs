//! Planned changes of the quorum rule, the timing and the priorities while a cluster runs.

use crate::model::{SettingValue, Settings, Time};
use crate::quorum::Rule;

/// A planned change of the quorum rule.
#[derive(Clone, Debug, PartialEq)]
pub struct PlannedReconfiguration {
    /// The time of the change.
    pub at: Time,
    /// The way in which the change is made.
    pub by: ReconfigurationMethod,
    /// The new weights and thresholds, for the same number of nodes.
    pub rule: Rule,
}

/// The way in which the quorum rule is changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReconfigurationMethod {
    /// A client requests the change from the cluster, and the protocol carries it out.
    Log,
    /// Every node's configuration file changes at that moment, as if edited by an operator. The
    /// protocol takes no part.
    Hand,
}

/// A change of timing settings or election priorities. All nodes switch at once, and running timers keep their deadlines.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SettingsChange {
    /// The time of the change.
    pub at: Time,
    /// The new values by setting ID, in the order of the protocol's list.
    pub values: Vec<(&'static str, SettingValue)>,
    /// The new priorities of all nodes, as in [`Topology`](crate::model::Topology), or `None` if they stay.
    pub priorities: Option<Vec<u16>>,
}

impl SettingsChange {
    /// Returns whether the change sets nothing.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.values.is_empty() && self.priorities.is_none()
    }

    /// Returns `settings` after those of `changes`, sorted by time, that happen up to `at`.
    #[must_use]
    pub fn settings_at(changes: &[Self], settings: &Settings, at: Time) -> Settings {
        let mut settings = settings.clone();
        let past = changes.iter().take_while(|change| change.at <= at);
        past.flat_map(|change| &change.values).for_each(|(id, value)| settings.set(id, *value));
        settings
    }

    /// Returns `settings`, and then the settings after each of `changes`.
    pub fn successive_settings(changes: &[Self], settings: &Settings) -> impl Iterator<Item = Settings> {
        (0..=changes.len()).map(|count| Self::settings_at(&changes[..count], settings, Time(u64::MAX)))
    }

    /// Returns `settings` with the longest value that each duration has before or after any of `changes`.
    #[must_use]
    pub fn longest_settings(changes: &[Self], settings: &Settings) -> Settings {
        let mut longest = settings.clone();
        let most = |value: SettingValue| value.durations().map(|range| range.most);
        for (id, value) in changes.iter().flat_map(|change| &change.values) {
            if most(*value) > longest.get(id).and_then(most) {
                longest.set(id, *value);
            }
        }
        longest
    }

    /// Returns the priorities at `at`, if one of `changes`, sorted by time, has replaced the initial ones by then.
    #[must_use]
    pub fn priorities_at(changes: &[Self], at: Time) -> Option<&[u16]> {
        changes.iter().rev().filter(|change| change.at <= at).find_map(|change| change.priorities.as_deref())
    }
}

/// What a recorded change of all nodes' configuration files is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeKind {
    /// A [`PlannedReconfiguration`].
    Rule,
    /// A [`PlannedReconfiguration`] that some node ignores, because it uses a quorum rule from its log.
    IgnoredRule,
    /// A [`SettingsChange`].
    Settings,
}
