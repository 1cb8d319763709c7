//! The status of a property in a run, and the event that decided it.

use super::{NodeId, PropertySpec, Text, Time, Witness};

/// The kind of claim that a property makes about a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PropertyKind {
    /// A safety property, which must hold after every event.
    Always,
    /// A liveness property, which must become true within a deadline once the run's conditions stop changing.
    /// Otherwise, the run is stuck.
    Eventually,
    /// A reachability property, which records whether the run ever reached some situation.
    Sometimes,
}

/// A liveness property ([`PropertyKind::Eventually`]) that was not satisfied by its deadline.
#[derive(Clone, Debug, PartialEq)]
pub struct MissedDeadline {
    /// The liveness property that missed its deadline.
    pub property: &'static PropertySpec,
    /// The time at which its deadline passed.
    pub at: Time,
    /// The explanation of what progress was missing when the deadline passed.
    pub witness: Witness,
}

/// The result of checking a property on the run so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PropertyStatus {
    /// Not decided yet. A [`PropertyKind::Always`] property has held so far, and any other kind has not been
    /// satisfied yet.
    Open,
    /// The property was violated. The number is an index into the run's list of violations.
    Broken(usize),
    /// The property missed its deadline. The number is an index into the run's list of missed deadlines.
    Stuck(usize),
    /// The property was satisfied. This status is final.
    True {
        /// The time at which the property was satisfied.
        at: Time,
        /// The index of the event that satisfied the property.
        event: u32,
        /// The node that satisfied the property, or `None` if it is not about a single node.
        node: Option<NodeId>,
    },
}

/// A period of a run in which a check is inconclusive, so its property counts as neither satisfied nor violated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InconclusivePeriod {
    /// The property whose check is inconclusive.
    pub property: &'static PropertySpec,
    /// The time and index of the period's first event.
    pub from: (Time, u32),
    /// The time and index of the first event after the period, or `None` if the period has not ended.
    pub until: Option<(Time, u32)>,
    /// Why the check is inconclusive.
    pub why: Text,
}

impl InconclusivePeriod {
    /// Marks a property as unchecked for the whole run, because a node is Byzantine.
    pub(crate) const fn skipped_for_byzantine(property: &'static PropertySpec) -> Self {
        let why = text!("this check needs the true state of every node, and at least one node is Byzantine");
        Self { property, from: (Time(0), 0), until: None, why }
    }

    /// The explanation shown when a liveness deadline is not checked because timers only fire manually.
    pub const MANUAL_TIMERS_REASON: Text =
        text!("timers only fire manually in this run, so no node or client retries in time");

    /// Marks a deadline as unchecked for the whole run, because timers only fire manually.
    #[must_use]
    pub const fn skipped_for_manual_timers(property: &'static PropertySpec) -> Self {
        Self { property, from: (Time(0), 0), until: None, why: Self::MANUAL_TIMERS_REASON }
    }

    /// Whether the check does not apply to the run at all, and has not merely given up.
    #[must_use]
    pub fn is_skipped(&self) -> bool {
        // Events are numbered from 1, so a check that gave up never starts at event 0.
        self.from == (Time(0), 0) && self.until.is_none()
    }

    /// Whether the event with this index falls within the period.
    #[must_use]
    pub fn covers(&self, event: u32) -> bool {
        self.from.1 <= event && self.until.is_none_or(|(_, until)| event < until)
    }
}

/// A property and its status in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PropertyResult {
    /// The property's metadata.
    pub word: &'static PropertySpec,
    /// Whether this is a safety, liveness or reachability property.
    pub kind: PropertyKind,
    /// The result of the check.
    pub fate: PropertyStatus,
    /// The deadline of a pending [`PropertyKind::Eventually`] property.
    pub due: Option<Time>,
    /// Whether the property concerns the responses to clients instead of the nodes' state.
    pub of_clients: bool,
    /// Whether the protocol guarantees the property. If not, a violation is instructive but is not a bug.
    pub guaranteed: bool,
}
