//! The numbers of a scenario that a person drags: the times of a fault, a weight, a threshold.

use super::Scenario;
use crate::model::{NodeId, Span, Time};
use crate::quorum::WEIGHT_MAX;
use crate::sim::Fault;
use std::ops::RangeInclusive;

/// The shortest fault that dragging makes.
const FAULT_LEAST: Span = Span::ms(1);

/// A number of a scenario. Times are in µs, and faults and phases are given by their index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Parameter {
    /// The start of a fault, whose length stays.
    Fault(usize),
    /// The start of a fault, whose end stays.
    Start(usize),
    /// The end of a fault. After the end of the run, the fault lasts for good.
    End(usize),
    /// The weight of a node. A usual threshold follows it, unless it is pinned.
    Weight(NodeId),
    /// The threshold of a phase, or of all phases. Setting it pins it.
    Threshold(Option<usize>),
}

impl Parameter {
    /// The index of its fault; `None` if it is about votes.
    #[must_use]
    pub const fn fault(self) -> Option<usize> {
        match self {
            Self::Fault(place) | Self::Start(place) | Self::End(place) => Some(place),
            Self::Weight(_) | Self::Threshold(_) => None,
        }
    }

    pub(crate) fn fault_in(self, scenario: &Scenario) -> Option<&Fault> {
        Some(&scenario.faults.get(self.fault()?)?.fault)
    }

    /// Its value in a scenario; `None` if that has no such thing.
    #[must_use]
    pub fn value(self, scenario: &Scenario) -> Option<u64> {
        let for_good = scenario.duration.0 + 1;
        Some(match self {
            Self::Fault(_) | Self::Start(_) => self.fault_in(scenario)?.from.0,
            Self::End(_) => self.fault_in(scenario)?.until.map_or(for_good, |until| until.0.min(for_good)),
            Self::Weight(node) => (*scenario.weights.get(node.index())?).into(),
            Self::Threshold(phase) => (*scenario.thresholds.get(phase.unwrap_or(0))?).into(),
        })
    }

    /// The values that are worth trying, the present one among them. A weight goes up to more than all others together.
    #[must_use]
    pub fn range(self, scenario: &Scenario) -> Option<RangeInclusive<u64>> {
        let (value, end) = (self.value(scenario)?, scenario.duration.0);
        let total: u64 = scenario.weights.iter().copied().map(u64::from).sum();
        let (least, most) = match self {
            Self::Fault(_) => (0, end.saturating_sub(FAULT_LEAST.0)),
            Self::Start(place) => {
                (0, Self::End(place).value(scenario)?.min(end).saturating_sub(FAULT_LEAST.0))
            }
            Self::End(place) => (Self::Start(place).value(scenario)? + FAULT_LEAST.0, end + 1),
            Self::Weight(_) => (0, (total - value + 1).min(WEIGHT_MAX.into())),
            Self::Threshold(_) => (1, total),
        };
        Some(least.min(value)..=most.max(value))
    }

    /// The scenario with another value; `None` if it has no such thing, or the value is not valid there.
    #[must_use]
    pub fn with(self, scenario: &Scenario, value: u64) -> Option<Scenario> {
        self.value(scenario)?;
        let (mut changed, at) = (scenario.clone(), Time(value));
        match self {
            Self::Fault(place) => changed.set_fault(place, self.fault_in(scenario)?.moved_to(at)),
            Self::Start(place) => {
                changed.set_fault(place, Fault { from: at, ..self.fault_in(scenario)?.clone() })
            }
            Self::End(place) => {
                let until = Some(at).filter(|until| until.0 <= scenario.duration.0);
                changed.set_fault(place, Fault { until, ..self.fault_in(scenario)?.clone() });
            }
            Self::Weight(node) => changed.weigh(node, u8::try_from(value).ok()?),
            Self::Threshold(phase) => {
                changed.pin(phase, u32::try_from(value).ok().filter(|votes| *votes > 0)?)
            }
        }
        let is_backwards = |fault: &Fault| fault.until.is_some_and(|until| until <= fault.from);
        (!self.fault_in(&changed).is_some_and(is_backwards)).then_some(changed)
    }
}
