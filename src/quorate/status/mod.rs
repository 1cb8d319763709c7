//! What is true of a live run at the playhead: who leads, whether requests succeed, and otherwise what is missing.
//!
//! The facts come from the summary of the run so far, and never from the recovery check, which sees the future. Requests
//! are only said to succeed if one has done so since the last fault, outage or change of leader.
//!
//! Only the last few seconds are summarised (`verdict::Recent`), so the cost does not grow with the run. A status must
//! be both true and readable, so playback waits if the status would otherwise change within 1.5 seconds.

crate::model::translations!(crate::status);

mod facts;
pub(crate) mod steps;
mod suggestion;
mod tracker;
mod wording;

pub use steps::LiveStep;
pub use suggestion::Suggestion;
pub(crate) use tracker::Tracker;
pub use tracker::fill;
pub use wording::introduction;

use crate::model::picture::Layout;
use crate::model::{NodeSet, OutageCause, Value};
use crate::scenario::{Scenario, Words};
use crate::sim::{Cluster, Frame};
use crate::verdict::{ImpairmentKind, RunSummary, Window};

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
    /// The shard that has an outage, if there are several.
    pub shard: Option<NodeSet>,
    /// What a new round would lack, once a value has been chosen.
    pub lack: Option<OutageCause>,
    /// Whether requests are failing, and the last one to time out was sent to a node that is stopped or excluded.
    pub is_misdirected: bool,
    /// A round that has failed for lack of a quorum under the present faults, as a clause.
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
    window: &'a Window,
}
