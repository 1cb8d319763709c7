//! The timing settings that can change while a cluster runs, and their values in real systems.

use super::Details;
use crate::model::{Setting, SettingGroup, SettingValue, Settings, Span, SpanRange};

/// What a protocol declares about its durations.
#[derive(Clone, Copy, Debug)]
pub struct Timing {
    /// The IDs of at most two settings that the playground shows beside the votes, the main timeout first. If empty, it shows
    /// the first two that can change during a run.
    pub main: &'static [&'static str],
    /// Whether the second of them is the interval of the heartbeats that keep the first from expiring.
    pub has_heartbeat: bool,
    /// Returns the safety properties that rely on a lease or a timeout, each with the ID of a setting that must not change.
    pub relies_on: fn(&Settings) -> &'static [(&'static str, &'static str)],
    /// The IDs of the durations that are part of the replicated state, and so cannot change during a run.
    pub fixed: &'static [&'static str],
    /// The timing of real systems.
    pub presets: &'static [TimingPreset],
}

/// The default timing of a real system.
#[derive(Clone, Copy, Debug)]
pub struct TimingPreset {
    /// The system's name.
    pub system: &'static str,
    /// The ID, the least and the greatest value in ms of each duration that differs from the protocol's default.
    pub values: &'static [(&'static str, u64, u64)],
}

impl Timing {
    /// No heartbeat and no real systems.
    pub const NONE: Self =
        Self { main: &[], has_heartbeat: false, relies_on: |_| &[], fixed: &[], presets: &[] };
    /// An election timeout and a heartbeat, named as in Raft.
    pub(crate) const ELECTIONS: Self = Self::with_heartbeat(&["election", "heartbeat"]);

    pub(crate) const fn with_heartbeat(main: &'static [&'static str; 2]) -> Self {
        Self { main, has_heartbeat: true, ..Self::NONE }
    }
}

impl Details {
    /// Returns the settings that can change during a run.
    pub fn live_settings(&self) -> impl Iterator<Item = &'static Setting> + Clone + use<> {
        let fixed = self.timing.fixed;
        self.spec.settings.iter().filter(move |setting| {
            setting.group == SettingGroup::Timing
                && setting.kind.default_value().durations().is_some()
                && !fixed.contains(&setting.id)
        })
    }

    /// Returns the ID of the main timeout, if there is one.
    #[must_use]
    pub fn main_timeout(&self) -> Option<&'static str> {
        self.timing.main.first().copied().or_else(|| Some(self.live_settings().next()?.id))
    }

    /// Returns the settings that the playground shows beside the votes, the main timeout first.
    #[must_use]
    pub fn main_timing_settings(&self) -> Vec<&'static Setting> {
        match self.timing.main {
            [] => self.live_settings().take(2).collect(),
            ids => ids.iter().filter_map(|id| self.live_settings().find(|own| own.id == *id)).collect(),
        }
    }

    /// Returns the settings with which the protocol's sandbox starts.
    #[must_use]
    pub fn sandbox_settings(&self) -> Settings {
        let mut settings = Settings::defaults(self.spec.settings);
        self.sandbox.settings.iter().for_each(|(id, value)| settings.set(id, *value));
        settings
    }

    /// Returns the settings with a real system's timing, or those of the sandbox if there is no `preset`.
    #[must_use]
    pub fn preset_settings(&self, preset: Option<&TimingPreset>) -> Settings {
        let Some(preset) = preset else { return self.sandbox_settings() };
        let mut settings = Settings::defaults(self.spec.settings);
        for (id, least, most) in preset.values {
            let range = SpanRange { least: Span::ms(*least), most: Span::ms(*most) };
            let is_range = matches!(settings.get(id), Some(SettingValue::Range(_)));
            settings
                .set(id, if is_range { SettingValue::Range(range) } else { SettingValue::Span(range.least) });
        }
        settings
    }
}
