//! Changes of timing and priorities from the playhead on, and the playback speed that follows the timeouts.

use super::controls::AMENDED_CHANGE_AGE_MAX;
use crate::model::{DEFAULT_PRIORITY, NodeSet, SettingValue, Settings, Time};
use crate::scenario::{CHANGES_MAX, PRIORITY_MAX, Scenario};
use crate::session::changes::EditScope;
use crate::session::{Applied, GestureId, Rejected, Session, Speed};
use crate::sim::SettingsChange;

/// At normal speed, the longest wall-clock time that the main timeout takes, in µs.
const TIMEOUT_WALL_US_MAX: f64 = 8e6;
/// The limit of the normal speed, so that a run lasts for a few minutes before it reaches its greatest duration.
const NORMAL_RATIO_MAX: f64 = 3.0;

/// A change of every node's configuration, from the playhead on.
#[derive(Clone, Copy, Debug)]
pub enum TimingEdit {
    /// Sets one of the [settings that can change during a run](crate::catalogue::Details::live_settings).
    Set(&'static str, SettingValue),
    /// Sets all of them as in the protocol's [preset](crate::catalogue::Timing::presets) with this index, or as in its sandbox.
    Preset(Option<usize>),
    /// Returns all of them to their values at the start of the run.
    Reset,
    /// Gives these nodes a higher priority than all others, or else the default priority.
    Prefer(NodeSet, bool),
}

impl TimingEdit {
    /// Returns the field of the scenario that must be editable for this edit.
    #[must_use]
    pub const fn field(self) -> &'static str {
        if matches!(self, Self::Prefer(..)) { "priorities" } else { "settings" }
    }
}

impl Session {
    /// Returns the ratio of simulated time to wall-clock time that **1×** means at the playhead of a live run.
    #[must_use]
    pub fn normal_live_ratio(&self) -> f64 {
        let timeout = self.scenario.main_timeout_at(self.playback.target_time);
        (timeout.0 as f64 / TIMEOUT_WALL_US_MAX).clamp(Speed::LIVE_RATIO, NORMAL_RATIO_MAX)
    }

    /// Returns the focused run's settings at the playhead.
    #[must_use]
    pub fn settings_at_playhead(&self) -> Settings {
        self.focused().scenario.settings_at(self.playback.target_time)
    }

    /// Returns the edit that makes `nodes` the preferred leaders, or that ends this preference if they have it. Returns
    /// `None` if none of them can lead, or if priorities cannot be changed from the playhead on.
    #[must_use]
    pub fn edit_to_prefer(&self, nodes: NodeSet) -> Option<TimingEdit> {
        let (scenario, run, at) = (&self.focused().scenario, self.run(), self.playback.target_time);
        let is_allowed =
            scenario.entry.heeds.priorities && self.are_actions_live() && self.may_edit("priorities");
        let can_lead = |node: &_| scenario.can_lead(*node) && run.inspect(*node).log.is_some();
        let nodes: NodeSet = nodes.iter().filter(can_lead).collect();
        let priority = |node| run.plan().priority_at(node, at);
        let lowest = nodes.iter().map(priority).min().filter(|_| is_allowed && scenario.cluster.is_none())?;
        let mut others = scenario.nodes().filter(|node| !nodes.contains(*node));
        Some(TimingEdit::Prefer(
            nodes,
            lowest <= DEFAULT_PRIORITY || others.any(|node| priority(node) >= lowest),
        ))
    }

    /// Removes the changes after `at`, or all of them, except those of the author of an embed that restricts edits.
    pub(in crate::session) fn remove_changes_after(&self, scenario: &mut Scenario, at: Option<Time>) {
        scenario.changes.retain(|change| Some(change.at) <= at || self.is_locked_change(change));
        scenario
            .settings_changes
            .retain(|change| Some(change.at) <= at || self.is_locked_settings_change(change));
    }

    fn is_locked_settings_change(&self, change: &SettingsChange) -> bool {
        self.editable_fields.is_some() && self.opened_scenario.settings_changes.contains(change)
    }

    /// Adds a change at the playhead. Quick steps and actions during a pause amend the last change instead.
    pub(in crate::session) fn edit_timing(
        &mut self,
        edit: TimingEdit,
        gesture: Option<GestureId>,
    ) -> Result<Applied, Rejected> {
        if !self.may_edit(edit.field()) || !self.are_actions_live() {
            return Err(Rejected::Locked(edit.field()));
        }
        let (now, scenario) = (self.playback.target_time, &self.focused().scenario);
        let (settings, priorities) = wanted_configuration(edit, scenario, now);
        if difference(scenario, now, &settings, &priorities).is_empty() {
            return Ok(Applied::Unchanged);
        }
        let past = scenario.settings_changes.partition_point(|change| change.at <= now);
        let amended = past.checked_sub(1).filter(|last| {
            let change = &scenario.settings_changes[*last];
            now - change.at <= self.merging_time(gesture, AMENDED_CHANGE_AGE_MAX)
                && !self.is_locked_settings_change(change)
        });
        let locked_later =
            scenario.settings_changes[past..].iter().filter(|change| self.is_locked_settings_change(change));
        let later = Vec::from_iter(locked_later.cloned());
        if amended.unwrap_or(past) + later.len() >= CHANGES_MAX {
            return Err(Rejected::TooManyChanges);
        }
        let applied = self.edit_focused_side(EditScope::FromPlayhead, gesture, &|scenario, playhead| {
            let at = amended.map_or(playhead.at, |last| scenario.settings_changes[last].at);
            scenario.settings_changes.truncate(amended.unwrap_or(past));
            let change =
                Some(difference(scenario, at, &settings, &priorities)).filter(|change| !change.is_empty());
            scenario.settings_changes.extend(change.into_iter().chain(later.iter().cloned()));
            true
        })?;
        if amended.is_some() {
            self.when_computed(move |session| session.seek_after_amendment(now));
        }
        Ok(applied)
    }
}

/// Returns the settings and the priorities at `now` after an edit.
fn wanted_configuration(edit: TimingEdit, scenario: &Scenario, now: Time) -> (Settings, Vec<u16>) {
    let (mut settings, mut priorities) = (scenario.settings_at(now), scenario.priorities_at(now).to_vec());
    match edit {
        TimingEdit::Set(id, value) => settings.set(id, value),
        TimingEdit::Preset(index) => {
            settings = scenario
                .entry
                .preset_settings(index.and_then(|index| scenario.entry.timing.presets.get(index)));
        }
        TimingEdit::Reset => settings.clone_from(&scenario.settings),
        TimingEdit::Prefer(nodes, is_preferred) => {
            priorities.resize(scenario.weights.len(), DEFAULT_PRIORITY);
            let others =
                scenario.nodes().filter(|node| !nodes.contains(*node)).map(|node| priorities[node.index()]);
            let above = (others.fold(DEFAULT_PRIORITY, u16::max) + 1).min(PRIORITY_MAX);
            for node in scenario.nodes().filter(|node| nodes.contains(*node)) {
                priorities[node.index()] = if is_preferred { above } else { DEFAULT_PRIORITY };
            }
            while priorities.pop_if(|priority| *priority == DEFAULT_PRIORITY).is_some() {}
        }
    }
    (settings, priorities)
}

/// Returns the change at `at` that leads to these settings and priorities.
fn difference(scenario: &Scenario, at: Time, settings: &Settings, priorities: &[u16]) -> SettingsChange {
    let before = scenario.settings_at(at);
    let values = scenario.entry.live_settings().filter_map(|setting| {
        let value = settings.get(setting.id).filter(|value| setting.kind.allows_duration(*value))?;
        (before.get(setting.id) != Some(value)).then_some((setting.id, value))
    });
    let priorities = (scenario.priorities_at(at) != priorities).then(|| priorities.to_vec());
    SettingsChange { at, values: values.collect(), priorities }
}
