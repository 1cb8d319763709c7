//! Systems with a primary, replicas, and a separate mechanism that chooses the next primary.
//!
//! The first server that runs is the primary. An arbiter is a sentinel, a member of Patroni's store or a Kafka
//! controller. These clusters are small, so each case is worked out node by node, one step after the other.

crate::model::translations!(crate::survive::systems::failover);

mod history;
mod net;
mod rule;
pub(super) mod run;

pub(super) use history::Failover;
pub(super) use net::Net;

use crate::model::{NodeId, NodeSet};
use crate::scenario::{Words, words};
use crate::survive::model::durability::Remedy;
use crate::survive::model::facts::{Fact, Scope};
use crate::survive::model::finding::{Clause, Tally, Verdict};
use crate::survive::model::{Loss, Member, phrases};
use serde_json::Value;

/// The system-specific part of the rule.
pub(super) trait Controller {
    /// The state in which the cluster settles on this network.
    fn settle(&self, net: &Net, before: &State) -> State;
    /// As `Rule::sentence`.
    fn sentence(&self) -> Words;
    /// As `Rule::notes`.
    fn notes(&self) -> Vec<Words> {
        Vec::new()
    }
    /// As `Rule::warnings`.
    fn warnings(&self) -> Vec<Words> {
        Vec::new()
    }
    /// How clients are impaired in a state that accepts writes.
    fn impairment(&self, _net: &Net, _state: &State) -> Option<Words> {
        None
    }
    /// How much a primary loses that has crashed, or is cut off and still runs, in a case with this verdict.
    fn window(&self, is_cut_off: bool, verdict: Verdict) -> Option<Words>;
    /// As `Rule::remedy`.
    fn remedy(&self) -> Option<Remedy>;
    /// As `Rule::data_caveat`.
    fn data_caveat(&self) -> Option<Words> {
        None
    }
    /// As `Rule::assumptions`.
    fn assumptions(&self) -> Vec<Words> {
        Vec::new()
    }
    /// As `Rule::tunings`.
    fn tunings(&self) -> Vec<(&'static str, Value)> {
        Vec::new()
    }
    /// The replicas that the settings refer to by name.
    fn named(&self) -> NodeSet {
        NodeSet::EMPTY
    }
    /// The conditions under which a primary that shuts down cleanly loses no write.
    fn drain_condition(&self) -> Option<Words> {
        None
    }
    /// Whether any member of the arbiters' quorum can serve a server. Otherwise, the server must reach their leader.
    fn forwards(&self) -> bool {
        true
    }
    /// Whether a primary that stops cleanly first sends what it has to the replicas that it reaches.
    fn drains(&self) -> bool {
        true
    }
}

/// A cluster that has settled.
#[derive(Clone, Copy)]
pub(super) struct State {
    /// The latest primary, which may be down.
    pub primary: NodeId,
    /// The replicas that the system considers in sync with the primary.
    pub in_sync: NodeSet,
    /// The servers that were registered in the store when the primary last used it.
    pub registered: NodeSet,
    /// Whether semi-synchronous replication is off since a promotion.
    pub is_promoted: bool,
    /// The replicas that may have shared a write with the previous primary, which the present one lacks.
    pub lost_with: Option<NodeSet>,
    pub verdict: Verdict,
    pub tally: Tally,
    pub clause: Clause,
}

impl State {
    /// The state before any failure.
    pub fn new(primary: NodeId, in_sync: NodeSet) -> Self {
        Self {
            primary,
            in_sync,
            registered: in_sync.or(NodeSet::only(primary)),
            is_promoted: false,
            lost_with: None,
            verdict: Verdict::Writes,
            tally: Tally::default(),
            clause: primary_stays,
        }
    }

    /// Whether two states differ at most in how they are explained.
    pub fn is_like(&self, other: &Self) -> bool {
        let key = |own: &Self| {
            (own.primary, own.in_sync, own.registered, own.is_promoted, own.lost_with, own.verdict)
        };
        key(self) == key(other)
    }

    pub const fn with(&self, verdict: Verdict, tally: Tally, clause: Clause) -> Self {
        Self { verdict, tally, clause, lost_with: None, ..*self }
    }

    /// The primary stays, and takes writes if the tally is met.
    pub const fn stays(&self, tally: Tally, clause: Clause) -> Self {
        self.with(if tally.is_met() { Verdict::Writes } else { Verdict::Blocks }, tally, clause)
    }

    /// Another server becomes the primary, and takes writes if the tally is met.
    pub const fn passes_to(&self, primary: NodeId, tally: Tally, clause: Clause) -> Self {
        let verdict = if tally.is_met() { Verdict::FailsOver } else { Verdict::Blocks };
        Self { primary, ..self.with(verdict, tally, clause) }
    }
}

pub(super) const fn tally(have: usize, all: usize, need: usize) -> Tally {
    Tally { have: have as u128, all: all as u128, need: need as u128 }
}

/// The nodes that pass a test.
pub(super) fn select(nodes: &[Member], test: impl Fn(&Member) -> bool) -> NodeSet {
    NodeId::all(nodes.len()).filter(|id| test(&nodes[id.index()])).collect()
}

/// The first `count` nodes, if there are enough.
pub(super) fn first(count: u32, nodes: NodeSet) -> Option<NodeSet> {
    (nodes.len() >= count as usize).then(|| nodes.iter().take(count as usize).collect())
}

pub(super) fn primary_stays(_: Words, Tally { have, all, need }: Tally) -> Words {
    if need == 0 {
        return words!("The primary does not change, and it can accept writes without replicas");
    }
    words!("The primary stays. It reaches {have} of {all} replicas and needs {need}", have, all, need)
}

pub(super) fn no_successor(_: Words, _: Tally) -> Words {
    words!("No reachable replica can be promoted")
}

pub(super) fn undetermined(_: Words, _: Tally) -> Words {
    words!("Some nodes cannot reach each other, so timing decides whether a stable primary is elected")
}

pub(super) const CONTROLLER_SITES: Fact =
    Fact::named("controller-sites", |_| words!("the sites of the quorum members"))
        .assuming(|_| words!("Quorum members without a site are assumed to be outside the servers' sites."))
        .open_while(|cluster, _| {
            !cluster.sites.is_empty() && cluster.at(None).any(|node| cluster.nodes[node].arbiter)
        })
        .affecting(Scope::When(|_, steps| {
            steps
                .iter()
                .flat_map(|step| &step.losses)
                .any(|loss| matches!(loss, Loss::Site(_) | Loss::Link(..)))
        }));

/// The subject is a setting.
pub(super) const CONFLICT: Fact = Fact::named("conflict", phrases::name)
    .assuming(|name| words!("`{name}` has several values in the input, and the last one is used.", name))
    .affecting(Scope::Everything);
