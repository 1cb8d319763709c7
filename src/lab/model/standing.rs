//! The standing of a property in a run: its kind, and the event that decided it.

use super::{NodeId, PropertyWord, Text, Time, Witness};

/// The kind of claim that a property makes about a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PropertyKind {
    /// It holds at every moment; one bad event breaks it.
    Always,
    /// Once the conditions of the run no longer change, it comes true within a bounded time; if it does not,
    /// the run is stuck.
    Eventually,
    /// It may come true. If it does, the run has reached that point.
    Sometimes,
}

/// An [`PropertyKind::Eventually`] that did not come true in time.
#[derive(Clone, Debug, PartialEq)]
pub struct Stuck {
    /// The property.
    pub property: &'static PropertyWord,
    /// The time at which its deadline passed.
    pub at: Time,
    /// The explanation of what was missing at that time.
    pub witness: Witness,
}

/// The result of checking a property, as far as the run is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// Undecided: an [`PropertyKind::Always`] has held so far; a property of another kind has not come true
    /// so far.
    Open,
    /// It broke; the number is an index into the run's list of violations.
    Broken(usize),
    /// It did not come true in time; the number is an index into the run's list of stuck properties.
    Stuck(usize),
    /// It came true, which is final.
    True {
        /// The time at which it came true.
        at: Time,
        /// The event that made it true, by its place in the run.
        event: u32,
        /// The node at which it came true; `None` if it is not about a single node.
        node: Option<NodeId>,
    },
}

/// A stretch of a run in which it cannot be told whether a property holds: it counts as neither true nor
/// broken there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Undecided {
    /// The property.
    pub property: &'static PropertyWord,
    /// The start: its time and its event, by its place in the run.
    pub from: (Time, u32),
    /// The end: its time and the first event that is no longer part of the stretch. `None` if it lasts as far
    /// as the run is known.
    pub until: Option<(Time, u32)>,
    /// The reason.
    pub why: Text,
}

impl Undecided {
    /// A whole run in which a property is not checked, because a node lies.
    pub(crate) const fn skipped(property: &'static PropertyWord) -> Self {
        let why = text!("this check needs the true state of every node, and at least one node is Byzantine");
        Self { property, from: (Time(0), 0), until: None, why }
    }

    /// The reason of [`Self::without_timers`].
    #[doc(hidden)]
    pub const NO_TIMERS: Text =
        text!("timers only fire manually in this run, so no node or client retries in time");

    /// A deadline that is not checked, because timers only fire manually.
    #[doc(hidden)]
    #[must_use]
    pub const fn without_timers(property: &'static PropertyWord) -> Self {
        Self { property, from: (Time(0), 0), until: None, why: Self::NO_TIMERS }
    }

    /// Whether the check does not apply to the run at all, and has not merely given up.
    #[must_use]
    pub fn is_skipped(&self) -> bool {
        // Events are counted from 1, so a check that gives up does so later.
        self.from == (Time(0), 0) && self.until.is_none()
    }

    /// Whether an event, given by its place in the run, falls into the stretch.
    #[must_use]
    pub fn covers(&self, event: u32) -> bool {
        self.from.1 <= event && self.until.is_none_or(|(_, until)| event < until)
    }
}

/// A property of a run and what became of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Standing {
    /// The names of the property.
    pub word: &'static PropertyWord,
    /// The kind of claim that it makes.
    pub kind: PropertyKind,
    /// The result of checking it.
    pub fate: Fate,
    /// The deadline of an [`PropertyKind::Eventually`] that is being waited for.
    pub due: Option<Time>,
    /// Whether it is about the answers that clients got rather than about the state of nodes.
    pub of_clients: bool,
    /// Whether the protocol promises it. If not, a violation is a lesson and no defect.
    pub promised: bool,
}
