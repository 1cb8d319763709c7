//! The status of a live run at the playhead: which node leads, whether requests succeed and, if not, why.
//!
//! The facts come from the summary of the run so far. The recovery check is not used, because it simulates the
//! future. Requests are only reported as succeeding if one has succeeded since the last fault, outage or leader
//! change.
//!
//! Only the last few seconds are summarised (`verdict::RecentSummary`), so the cost does not grow with the run. A status must
//! be both true and readable, so playback waits if the status would otherwise change within 1.5 seconds.

crate::model::translations!(crate::status);

pub(crate) mod changes;
mod earlier;
mod facts;
mod figures;
pub(crate) mod steps;
mod suggestion;
mod timing;
mod tracker;
mod wording;

pub use changes::{ChangeNote, describe_change};
pub use figures::{LiveFigures, WriteRoute};
pub use steps::LiveStep;
pub use suggestion::Suggestion;
pub(crate) use tracker::StatusTracker;
pub use tracker::fill;
pub use wording::introduction;

use crate::model::picture::Layout;
use crate::model::{NodeSet, OutageCause, Value};
use crate::scenario::{LocalizedText, Scenario};
use crate::sim::{Frame, SimulatedRun};
use crate::verdict::{ElectionCount, Elections, ImpairmentKind, RunSummary, SummaryWindow};

/// The overall state of the cluster at the playhead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServiceState {
    /// No node has been the leader yet.
    Starting,
    /// There is no known outage, but no request has confirmed that the cluster works.
    Unconfirmed,
    /// Requests succeed.
    Serving,
    /// There is no known outage, but requests keep failing.
    Failing,
    /// No node can complete a new request.
    Outage(OutageCause),
    /// A single-value protocol has chosen this value.
    Chosen(Value),
    /// The average on which all running nodes agree, in hundredths, or `None` while their values differ.
    Averaging(Option<i64>),
    /// The violation with this index happens exactly at the playhead.
    Violated(usize),
}

impl ServiceState {
    /// Whether requests cannot succeed, or keep failing.
    #[must_use]
    pub const fn is_blocked(self) -> bool {
        matches!(self, Self::Outage(_) | Self::Failing)
    }
}

/// The two sides of a partition, only one of which can serve requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PartitionSides {
    /// The servers on the side that stays available.
    pub available: NodeSet,
    /// The running servers on the side of the partition that cannot serve requests.
    pub excluded: NodeSet,
    /// The available side's votes and the total votes, if quorums are based on votes.
    pub votes: Option<(u32, u32)>,
}

/// The facts about the cluster at the playhead. They are coarse, so that they rarely change.
#[derive(Clone, Debug, PartialEq)]
pub struct StatusFacts {
    /// The overall state of the cluster.
    pub state: ServiceState,
    /// The running leaders, other than the stale ones.
    pub leaders: NodeSet,
    /// The running nodes that believe that they lead, but have been replaced or reach no quorum.
    pub stale_leaders: NodeSet,
    /// The leaders, stale or not, that acknowledge writes by themselves once they stop waiting for their replicas.
    pub falling_back: NodeSet,
    /// The faults that are in effect.
    pub faults: Vec<ImpairmentKind>,
    /// The sides of a partition.
    pub sides: Option<PartitionSides>,
    /// The running transaction participants that cannot learn whether to commit or abort because of an outage.
    pub in_doubt: NodeSet,
    /// The shard that has an outage, if the cluster has several shards.
    pub shard: Option<NodeSet>,
    /// Why a new proposal round could not succeed under the current faults. It is only set after a value has been
    /// chosen.
    pub new_round_blocker: Option<OutageCause>,
    /// Whether requests are failing, and the last one to time out was sent to a node that is stopped or excluded.
    pub is_client_misdirected: bool,
    /// A clause that describes a round that failed to reach a quorum under the current faults.
    pub failed_round: Option<LocalizedText>,
    /// The slow or lossy links that make elections or requests fail, if they keep failing.
    pub network_cause: Option<OutageCause>,
    /// The sites that writes wait for, while they succeed.
    pub route: Option<WriteRoute>,
    /// The time of a write and the crashes that the cluster can still survive.
    pub figures: LiveFigures,
    /// The elections since the start of the run, or `None` if the protocol has no stable leader.
    pub elections: Option<ElectionCount>,
    /// The index of the first violation, if it has happened by now.
    pub violation: Option<usize>,
}

/// The facts about a live run at the playhead, and the text that the page displays for them.
#[derive(Clone, Debug, PartialEq)]
pub struct LiveStatus {
    /// The facts from which the text is generated.
    pub facts: StatusFacts,
    /// The main sentence. Like `detail`, it refers to nodes by ID.
    pub headline: LocalizedText,
    /// The sentences below the headline.
    pub detail: LocalizedText,
    /// The actions that the sandbox suggests to the user next, such as crashing the leader. The best is first.
    pub suggestions: Vec<Suggestion>,
    /// The figures before the latest change of weights or network conditions.
    pub earlier_figures: Option<LiveFigures>,
    /// The state of the latest change of weights.
    pub change_note: Option<ChangeNote>,
}

/// The inputs from which the status at the playhead is computed.
struct StatusContext<'a> {
    scenario: &'a Scenario,
    layout: &'a Layout,
    run: &'a dyn SimulatedRun,
    frame: &'a Frame,
    summary: &'a RunSummary,
    window: &'a SummaryWindow,
    /// The guarantee that the run's changes of timing remove.
    lost_guarantee: Option<&'a LocalizedText>,
    elections: &'a Elections,
}
