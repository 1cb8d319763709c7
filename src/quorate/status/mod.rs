//! What is true of a live run at the playhead: who leads, whether requests succeed, and otherwise what is missing.
//!
//! The facts come from the summary of the run so far, and never from the recovery check, which sees the future. Requests
//! are only said to succeed if one has done so since the last fault, outage or change of leader.

crate::model::translations!(crate::status);

mod facts;
mod suggestion;
mod wording;

pub use suggestion::Suggestion;
pub use wording::introduction;

use crate::model::late::{Functions, Late};
use crate::model::picture::Layout;
use crate::model::{NodeSet, OutageCause, Time, Value};
use crate::scenario::{Scenario, Words};
use crate::sim::{Cluster, Frame};
use crate::verdict::{ImpairmentKind, RunSummary};

/// The main fact about a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// No node has been the leader yet.
    Starting,
    /// Nothing is known to be missing, but no request has shown that yet.
    Unconfirmed,
    /// Requests succeed.
    Serving,
    /// Nothing is known to be missing, but requests keep failing.
    Failing,
    /// No node has what it needs for a new request.
    Outage(OutageCause),
    /// The one value of the run has been chosen.
    Chosen(Value),
    /// The number on which all running nodes agree, in hundredths; `None` while they differ.
    Averaging(Option<i64>),
    /// The violation with this index happens at this very moment.
    Violated(usize),
}

/// The two sides of a partition, of which only one has what it needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Sides {
    /// The servers that carry on.
    pub available: NodeSet,
    /// The other running servers.
    pub excluded: NodeSet,
    /// The votes of the available side, and of all nodes, if votes decide.
    pub votes: Option<(u32, u32)>,
}

/// The facts about a moment. They are coarse, so that they rarely change.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Facts {
    /// The main fact.
    pub state: State,
    /// The running leaders, other than the stale ones.
    pub leaders: NodeSet,
    /// The running nodes that believe that they lead, but have been replaced or reach no quorum.
    pub stale_leaders: NodeSet,
    /// The faults that are in effect.
    pub faults: Vec<ImpairmentKind>,
    /// The sides of a partition.
    pub sides: Option<Sides>,
    /// The running participants that an outage keeps in doubt.
    pub in_doubt: NodeSet,
    /// The first round that has failed for lack of a quorum in the present outage, as a clause.
    pub failed_round: Option<Words>,
    /// The index of the first violation, if it has happened by now.
    pub violation: Option<usize>,
}

/// The facts about a moment, and what the page says about them.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Status {
    /// The facts.
    pub facts: Facts,
    /// The main sentence. Like the detail, it has the IDs of nodes.
    pub headline: Words,
    /// The sentences below it.
    pub detail: Words,
    /// What to try next.
    pub suggestion: Suggestion,
}

/// A moment of a live run.
struct Now<'a> {
    scenario: &'a Scenario,
    layout: &'a Layout,
    run: &'a dyn Cluster,
    frame: &'a Frame,
    summary: &'a RunSummary,
}

/// The code that the first download of the page does without.
struct Later {
    summary: fn(&dyn Cluster) -> RunSummary,
    status: fn(&Now<'_>) -> Status,
}

impl Functions for Later {
    const TABLE: &'static Self = &Self {
        summary: RunSummary::so_far,
        status: |now| {
            let facts = now.facts();
            let [headline, detail] = now.wording(&facts);
            Status { headline, detail, suggestion: now.suggestion(&facts), facts }
        },
    };
}

static LATER: Late<Later> = Late::empty();

/// Makes the status available in a page that is split into parts.
pub fn fill() {
    LATER.fill();
}

/// Keeps the summary and the status of a live run, and computes them only when they can have changed.
#[derive(Default)]
pub(crate) struct Tracker {
    summary: Option<RunSummary>,
    status: Option<Status>,
    /// The event that the status is about, and the time if a violation happens just then; `None` if the run has changed since.
    key: Option<(u32, Option<Time>)>,
}

impl Tracker {
    pub(crate) const fn status(&self) -> Option<&Status> {
        self.status.as_ref()
    }

    pub(crate) const fn summary(&self) -> Option<&RunSummary> {
        self.summary.as_ref()
    }

    /// Notes that the run has grown or was replaced.
    pub(crate) const fn invalidate(&mut self) {
        self.key = None;
    }

    /// Follows the run to a moment, and returns whether the sentences have changed.
    pub(crate) fn update(
        &mut self,
        scenario: &Scenario,
        layout: &Layout,
        run: &dyn Cluster,
        frame: &Frame,
    ) -> bool {
        let violated = run.violations().iter().map(|violation| violation.at).find(|at| *at == frame.at);
        let key = Some((frame.event, violated));
        let Some(later) = LATER.get().filter(|_| self.key != key) else { return false };
        if std::mem::replace(&mut self.key, key).is_none() {
            self.summary = None;
        }
        let summary = self.summary.get_or_insert_with(|| (later.summary)(run));
        let status = (later.status)(&Now { scenario, layout, run, frame, summary });
        let is_same = self
            .status()
            .is_some_and(|old| (&old.headline, &old.detail) == (&status.headline, &status.detail));
        self.status = Some(status);
        !is_same
    }
}
