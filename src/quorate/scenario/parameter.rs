//! The numeric parameters of a scenario that a user can drag: fault times, weights, thresholds and settings.

use super::Scenario;
use crate::model::{NodeId, Setting, SettingKind, SettingValue, Span, Time};
use crate::quorum::WEIGHT_MAX;
use crate::sim::Fault;
use std::ops::RangeInclusive;

/// The minimum duration to which a user can shorten a fault by dragging its start or end.
const FAULT_DURATION_MIN: Span = Span::ms(1);

/// A numeric parameter of a scenario. Times are in µs. Faults, phases and settings are identified by index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Parameter {
    /// The start time of a fault, keeping its duration fixed.
    Fault(usize),
    /// The start time of a fault, keeping its end time fixed.
    Start(usize),
    /// The end time of a fault. A time after the end of the run makes the fault permanent.
    End(usize),
    /// The weight of a node. Default thresholds are recomputed when it changes, unless they are pinned.
    Weight(NodeId),
    /// The quorum threshold of the phase with this index, or of all phases if `None`. Setting a threshold pins it,
    /// so it is no longer recomputed when the weights change.
    Threshold(Option<usize>),
    /// The protocol setting with this index. Its value is a number, a duration, the index of a choice, or 0 or 1
    /// for a switch.
    Setting(usize),
}

impl Parameter {
    /// Returns the index of the parameter's fault, or `None` for a weight, threshold or setting.
    #[must_use]
    pub const fn fault(self) -> Option<usize> {
        match self {
            Self::Fault(place) | Self::Start(place) | Self::End(place) => Some(place),
            Self::Weight(_) | Self::Threshold(_) | Self::Setting(_) => None,
        }
    }

    pub(crate) fn fault_in(self, scenario: &Scenario) -> Option<Fault> {
        scenario.faults.get(self.fault()?).cloned()
    }

    /// Returns the top-level JSON field that contains the parameter.
    #[must_use]
    pub const fn json_field(self) -> &'static str {
        match self {
            Self::Fault(_) | Self::Start(_) | Self::End(_) => "faults",
            Self::Weight(_) => "weights",
            Self::Threshold(_) => "thresholds",
            Self::Setting(_) => "settings",
        }
    }

    /// Returns all parameters of a scenario, each with its JSON path.
    pub(crate) fn all(scenario: &Scenario) -> Vec<(String, Self)> {
        let (spec, mut all) = (scenario.spec(), Vec::new());
        for node in scenario.nodes() {
            all.push((format!("weights[{}]", node.index()), Self::Weight(node)));
        }
        if !spec.phases.is_empty() {
            all.push(("thresholds".to_owned(), Self::Threshold(None)));
        }
        for (index, phase) in spec.phases.iter().enumerate() {
            all.push((format!("thresholds.{}", phase.id), Self::Threshold(Some(index))));
        }
        // A site-wide fault is a single entry in the file.
        let faults =
            (0..scenario.faults.len()).filter(|index| scenario.fault_group_range(*index).start == *index);
        for (item, index) in faults.enumerate() {
            for (field, time) in
                [("", Self::Fault(index)), (".from", Self::Start(index)), (".until", Self::End(index))]
            {
                all.push((format!("faults[{item}]{field}"), time));
            }
        }
        for (index, setting) in spec.settings.iter().enumerate() {
            all.push((format!("settings.{}", setting.id), Self::Setting(index)));
        }
        all
    }

    /// Returns the parameter at a JSON path.
    pub(crate) fn at_path(path: &str, scenario: &Scenario) -> Option<Self> {
        Self::all(scenario).into_iter().find(|(own, _)| own == path).map(|(_, parameter)| parameter)
    }

    /// Returns the parameter's setting and `value` converted to its type, or `None` if the parameter is not a
    /// setting or the value is invalid.
    #[must_use]
    pub fn setting(self, scenario: &Scenario, value: u64) -> Option<(&'static Setting, SettingValue)> {
        let Self::Setting(index) = self else { return None };
        let setting =
            scenario.spec().settings.get(index).filter(|setting| setting_range(setting).contains(&value))?;
        let value = match setting.kind {
            SettingKind::Span { .. } => SettingValue::Span(Span(value)),
            SettingKind::Switch { .. } => SettingValue::Switch(value > 0),
            SettingKind::Number { .. } => SettingValue::Number(value as u32),
            SettingKind::Choice { .. } => SettingValue::Choice(value as u8),
            SettingKind::Range { .. } | SettingKind::Links => return None,
        };
        Some((setting, value))
    }

    /// Clamps a value to the parameter's valid range.
    pub(crate) fn clamp(self, scenario: &Scenario, value: u64) -> u64 {
        let range = match self {
            Self::Weight(_) => Some(0..=WEIGHT_MAX.into()),
            Self::Setting(index) => scenario.spec().settings.get(index).map(setting_range),
            Self::Fault(_) | Self::Start(_) | Self::End(_) | Self::Threshold(_) => self.range(scenario),
        };
        range.map_or(0, |range| value.clamp(*range.start(), *range.end()))
    }

    /// Returns the parameter's current value, or `None` if the scenario does not have this parameter.
    #[must_use]
    pub fn value(self, scenario: &Scenario) -> Option<u64> {
        let after_end = scenario.duration.0 + 1;
        Some(match self {
            Self::Fault(_) | Self::Start(_) => self.fault_in(scenario)?.from.0,
            Self::End(_) => self.fault_in(scenario)?.until.map_or(after_end, |until| until.0.min(after_end)),
            Self::Weight(node) => (*scenario.weights.get(node.index())?).into(),
            Self::Threshold(phase) => (*scenario.thresholds.get(phase.unwrap_or(0))?).into(),
            Self::Setting(index) => match scenario.settings.get(scenario.spec().settings.get(index)?.id)? {
                SettingValue::Span(span) => span.0,
                SettingValue::Switch(is_on) => is_on.into(),
                SettingValue::Number(number) => number.into(),
                SettingValue::Choice(choice) => choice.into(),
                SettingValue::Range(_) | SettingValue::Links(_) => return None,
            },
        })
    }

    /// Returns the range of values worth trying, which includes the current value. A weight ranges up to one more
    /// than the sum of all other weights.
    #[must_use]
    pub fn range(self, scenario: &Scenario) -> Option<RangeInclusive<u64>> {
        let (value, end) = (self.value(scenario)?, scenario.duration.0);
        let total: u64 = scenario.weights.iter().copied().map(u64::from).sum();
        let (least, most) = match self {
            Self::Fault(_) => (0, end.saturating_sub(FAULT_DURATION_MIN.0)),
            Self::Start(place) => {
                (0, Self::End(place).value(scenario)?.min(end).saturating_sub(FAULT_DURATION_MIN.0))
            }
            Self::End(place) => (Self::Start(place).value(scenario)? + FAULT_DURATION_MIN.0, end + 1),
            Self::Weight(_) => (0, (total - value + 1).min(WEIGHT_MAX.into())),
            Self::Threshold(_) => (1, total),
            Self::Setting(index) => {
                let setting = &scenario.spec().settings[index];
                let (least, most) = setting_range(setting).into_inner();
                // The numeric settings in `key_setting_ids` are replica counts.
                let is_deciding = scenario.key_setting_ids().any(|id| id == setting.id);
                match setting.kind {
                    SettingKind::Span { .. } => (least, most.min(end)),
                    SettingKind::Number { .. } if is_deciding => {
                        (least, most.min(scenario.weights.len() as u64 - 1))
                    }
                    SettingKind::Number { .. }
                    | SettingKind::Switch { .. }
                    | SettingKind::Choice { .. }
                    | SettingKind::Range { .. }
                    | SettingKind::Links => (least, most),
                }
            }
        };
        Some(least.min(value)..=most.max(value))
    }

    /// Returns a copy of the scenario with the parameter set to `value`, or `None` if the parameter does not exist
    /// or the value is invalid.
    #[must_use]
    pub fn with(self, scenario: &Scenario, value: u64) -> Option<Scenario> {
        self.value(scenario)?;
        let (mut changed, at) = (scenario.clone(), Time(value));
        match self {
            Self::Fault(place) => changed.set_fault(place, self.fault_in(scenario)?.moved_to(at)),
            Self::Start(place) => changed.set_fault(place, self.fault_in(scenario)?.with_start(at)),
            Self::End(place) => {
                let until = Some(at).filter(|until| until.0 <= scenario.duration.0);
                changed.set_fault(place, self.fault_in(scenario)?.with_end(until));
            }
            Self::Weight(node) => changed.set_weight_and_update_thresholds(node, u8::try_from(value).ok()?),
            Self::Threshold(phase) => {
                changed.pin_threshold(phase, u32::try_from(value).ok().filter(|votes| *votes > 0)?)
            }
            Self::Setting(_) => {
                let (setting, value) = self.setting(scenario, value)?;
                changed.set_setting(setting.id, value);
                if changed.quorums.is_some() && changed.quorum_system_error().is_some() {
                    changed.quorums = None;
                }
            }
        }
        let is_backwards = |fault: Fault| fault.until.is_some_and(|until| until <= fault.from);
        (!self.fault_in(&changed).is_some_and(is_backwards)).then_some(changed)
    }
}

/// Returns the valid range of a protocol setting, with its values encoded as integers.
fn setting_range(setting: &Setting) -> RangeInclusive<u64> {
    match setting.kind {
        SettingKind::Span { least, most, .. } => least.0..=most.0,
        SettingKind::Number { least, most, .. } => least.into()..=most.into(),
        SettingKind::Choice { options, .. } => 0..=options.len().saturating_sub(1) as u64,
        SettingKind::Switch { .. } | SettingKind::Range { .. } | SettingKind::Links => 0..=1,
    }
}
