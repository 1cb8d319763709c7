//! What-ifs, the outcome bar and sweeps simulate a live run past the playhead, because an edit may take several timeouts
//! to show its effect.

use crate::model::{SettingValue, Time};
use crate::scenario::{
    DURATION_MAX, LOOK_AHEAD_TIMEOUTS, Parameter, Scenario, SweepSpec, from_json, to_json,
};
use crate::session::Session;
use crate::sweep::Sweep;
use std::ops::{Range, RangeInclusive};

impl Session {
    /// During a what-if in a live run, returns the period after the time played that the comparison includes.
    #[must_use]
    pub fn look_ahead(&self) -> Option<Range<Time>> {
        let live =
            self.live.as_ref().filter(|_| self.what_changed().is_some() || self.comparisons.has_work())?;
        Some(live.played_until..Time(live.scenario_before_edit.as_ref()?.duration.0))
    }

    /// Returns the values of a parameter that the outcome bar tries. A live run omits those whose effect could lie beyond
    /// its end.
    #[must_use]
    pub fn values_to_try(&self, parameter: Parameter) -> Option<RangeInclusive<u64>> {
        let scenario = self.focused().scenario();
        let ((least, most), value) = (parameter.range(scenario)?.into_inner(), parameter.value(scenario)?);
        let limit = match (self.look_ahead(), parameter, parameter.setting(scenario, value)) {
            (Some(ahead), Parameter::Fault(_) | Parameter::Start(_), _) => ahead.start.0,
            (Some(ahead), _, Some((_, SettingValue::Span(_)))) => {
                (ahead.end - ahead.start).0 / LOOK_AHEAD_TIMEOUTS
            }
            _ => most,
        };
        let [least, most] =
            [least, most.min(limit).max(value)].map(|end| self.clamp_to_preserve_roles(parameter, end));
        Some(least..=most)
    }

    /// Extends a live run's sweep, given as a scenario document, by the longest look-ahead of any value that it tries.
    /// Returns `None` if the run is not live or the sweep is invalid.
    #[must_use]
    pub fn extend_sweep(&self, document: &str) -> Option<String> {
        let (end, scenario) = (Time(self.live.as_ref()?.duration().0), from_json(document).ok()?);
        let (spec, mut longest) = (scenario.sweep.as_deref()?, scenario.look_ahead());
        // One field at a time, because there may be very many combinations.
        for field in spec.vary.clone() {
            let one = SweepSpec {
                vary: [field].into_iter().collect(),
                seeds: 1,
                published: Vec::new(),
                ..spec.clone()
            };
            let sweep = Sweep::of(&scenario, &one).ok()?;
            let varied = (0..sweep.run_count()).filter_map(|run| sweep.scenario(run).ok());
            longest = varied.fold(longest, |longest, (_, own)| longest.max(own.look_ahead()));
        }
        let duration = DURATION_MAX.min(end + longest - Time(0));
        Some(to_json(&Scenario { duration, ..scenario }))
    }
}
