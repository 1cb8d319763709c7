//! A scenario's timing and priorities at a moment of its run, and what they imply.

use super::{LocalizedText, Scenario, words};
use crate::model::{PropertyKind, SettingValue, Settings, Span, Time};
use crate::sim::SettingsChange;
use crate::wording::timing::durations;

impl Scenario {
    /// Returns the settings that are in force at a time.
    #[must_use]
    pub fn settings_at(&self, at: Time) -> Settings {
        SettingsChange::settings_at(&self.settings_changes, &self.settings, at)
    }

    pub(super) fn successive_settings(&self) -> impl Iterator<Item = Settings> {
        SettingsChange::successive_settings(&self.settings_changes, &self.settings)
    }

    /// Returns whether the priorities change during the run.
    pub(crate) fn changes_priorities(&self) -> bool {
        self.settings_changes.iter().any(|change| change.priorities.is_some())
    }

    /// Returns the priorities that are in force at a time. Nodes beyond the end of the list have the default.
    pub(crate) fn priorities_at(&self, at: Time) -> &[u16] {
        SettingsChange::priorities_at(&self.settings_changes, at).unwrap_or(&self.priorities)
    }

    /// Sets a setting for the whole run, so that no later change overrides it. Returns whether anything changed.
    pub(crate) fn set_setting(&mut self, id: &'static str, value: SettingValue) -> bool {
        let differs = self.settings.get(id) != Some(value);
        self.settings.set(id, value);
        if differs {
            self.remove_changes_of(id);
        }
        differs
    }

    /// Removes every change of a setting during the run.
    pub(crate) fn remove_changes_of(&mut self, id: &str) {
        self.settings_changes.iter_mut().for_each(|change| change.values.retain(|(own, _)| *own != id));
        self.settings_changes.retain(|change| !change.is_empty());
    }

    /// Returns the longest value of the protocol's main timeout with which a timer may be running at `at`.
    pub(crate) fn main_timeout_at(&self, at: Time) -> Span {
        let Some(id) = self.entry.main_timeout() else {
            return Span(0);
        };
        let longest = |value: Option<SettingValue>| value.and_then(|own| own.durations()).map(|own| own.most);
        let (mut current, mut earlier) = (longest(self.settings.get(id)).unwrap_or_default(), Span(0));
        for change in self.settings_changes.iter().take_while(|change| change.at <= at) {
            if let Some(new) =
                longest(change.values.iter().find(|(own, _)| *own == id).map(|(_, value)| *value))
            {
                earlier = earlier.max(if change.at + current > at { current } else { Span(0) });
                current = new;
            }
        }
        current.max(earlier)
    }

    /// Says that heartbeats are too rare to keep the timeout from expiring, if that is so at `at`.
    pub(crate) fn describe_slow_heartbeat(&self, at: Time) -> Option<LocalizedText> {
        let ids = Some(self.entry.timing)
            .filter(|timing| timing.has_heartbeat && !self.timers_by_hand && self.weights.len() > 1)?
            .main;
        let settings = self.settings_at(at);
        let [timeout, heartbeat] = [0, 1].map(|index| settings.get(ids.get(index)?)?.durations());
        let (timeout, heartbeat) =
            timeout.zip(heartbeat).filter(|(timeout, heartbeat)| heartbeat.least >= timeout.least)?;
        let [timeout, heartbeat] =
            [timeout, heartbeat].map(|range| LocalizedText::each(|lang| durations(range, lang)));
        Some(words!(
            "Heartbeats come every {heartbeat}, but a node times out after {timeout} of silence.",
            heartbeat,
            timeout
        ))
    }

    /// Says that heartbeats are too rare at the end of the run, unless they are just as rare in `original`.
    #[must_use]
    pub fn describe_final_slow_heartbeat(&self, original: Option<&Self>) -> Option<LocalizedText> {
        let at_end = |scenario: &Self| scenario.describe_slow_heartbeat(Time(scenario.duration.0));
        at_end(self).filter(|text| original.and_then(at_end).as_ref() != Some(text))
    }

    /// Names a safety property that would be guaranteed if the timing did not change during the run, and says why it is not.
    pub(crate) fn describe_lost_guarantee(&self) -> Option<LocalizedText> {
        let plan = Some(self.plan()).filter(|plan| plan.changes_timing())?;
        let steady = crate::sim::Plan { settings_changes: Vec::new(), ..plan.clone() };
        let promises = |id, plan| self.entry.promises(id, plan, &self.settings);
        let (_, lost) = self.entry.property_specs().into_iter().find(|(kind, property)| {
            *kind == PropertyKind::Always && promises(property.id, &steady) && !promises(property.id, &plan)
        })?;
        Some(words!(
            "“{name}” relies on a lease or a timeout, so it is not guaranteed after this change of timing.",
            name = lost.name
        ))
    }
}
