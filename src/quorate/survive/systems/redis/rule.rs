//! The failover rule for Redis with Sentinel. Once `quorum` sentinels consider the primary down, a majority elects
//! a leader. That leader promotes the replica with the best priority, and breaks ties by the highest replication
//! offset (`sentinel.c`). The old primary is not fenced.

use crate::model::{NodeId, NodeSet};
use crate::scenario::{Refusal, Words, words};
use crate::survive::model::durability::Remedy;
use crate::survive::model::finding::{Tally, Verdict};
use crate::survive::model::options::Options;
use crate::survive::model::{Cluster, phrases};
use crate::survive::systems::failover::{
    Controller, Net, State, first, no_successor, primary_stays, tally, undetermined,
};
use serde_json::Value;

/// Redis' default for `min-replicas-max-lag`.
pub(super) const MAX_LAG_S: u32 = 10;

pub(super) struct Redis {
    pub quorum: u32,
    /// The effective `min-replicas-to-write`. It is 0 if the check is disabled, which is also the case if the
    /// maximum lag is 0.
    pub min_replicas: u32,
    pub max_lag_s: u32,
    pub wait: u32,
    pub sentinels: u32,
    pub down_after_ms: u32,
    pub appends: bool,
    servers: u32,
    has_candidate: bool,
    priorities: Vec<f64>,
}

impl Redis {
    pub fn new(cluster: &Cluster) -> Result<Self, Refusal> {
        let options = Options(cluster);
        let sentinels = cluster.nodes.iter().filter(|node| node.arbiter).count() as u32;
        let max_lag_s = options.number("min-replicas-max-lag", MAX_LAG_S, 0, u32::MAX)?;
        let running = || cluster.nodes.iter().filter(|node| node.started && !node.arbiter);
        Ok(Self {
            quorum: options.number("quorum", sentinels / 2 + 1, 1, 15)?,
            min_replicas: options.number("min-replicas-to-write", 0, 0, 100)? * u32::from(max_lag_s > 0),
            max_lag_s,
            wait: options.number("wait", 0, 0, 100)?,
            sentinels,
            down_after_ms: options.number("down-after-milliseconds", 30_000, 1, u32::MAX)?,
            appends: options.flag("appendonly")?,
            servers: running().count() as u32,
            has_candidate: running().skip(1).any(|node| node.priority > 0.0),
            priorities: cluster.nodes.iter().map(|node| node.priority).collect(),
        })
    }

    fn votes_needed(&self) -> usize {
        self.quorum.max(self.sentinels / 2 + 1) as usize
    }

    /// Returns the sentinels that can start a failover, because they reach a quorum of sentinels that consider the
    /// primary down.
    fn challengers(&self, net: &Net, primary: NodeId) -> NodeSet {
        let suspecting = net.arbiters.and(net.up).minus(net.reach(primary));
        suspecting
            .iter()
            .filter(|own| net.reach(*own).and(suspecting).len() >= self.quorum as usize)
            .collect()
    }

    /// Returns the reachable replicas with the best priority, from which `sentinel` would choose by replication
    /// offset. The set is empty if the sentinel cannot be elected.
    fn choice(&self, net: &Net, sentinel: NodeId) -> NodeSet {
        let is_elected = net.reach(sentinel).and(net.arbiters).len() >= self.votes_needed();
        let (seen, priority) = (net.replicas(sentinel), |node: &NodeId| self.priorities[node.index()]);
        let best = seen.iter().map(|node| priority(&node)).fold(0.0, f64::max);
        seen.iter().filter(|node| is_elected && best > 0.0 && priority(node) == best).collect()
    }

    /// The servers that may replace a primary.
    fn successors(&self, net: &Net, primary: NodeId) -> NodeSet {
        self.challengers(net, primary).iter().flat_map(|sentinel| self.choice(net, sentinel).iter()).collect()
    }

    fn copies(&self, net: &Net, primary: NodeId) -> Tally {
        net.copies(net.replicas(primary), self.min_replicas.max(self.wait))
    }

    /// Counts the replicas of a newly promoted primary. A replica follows it only if a sentinel can reconfigure
    /// that replica.
    fn copies_after(&self, net: &Net, promoted: NodeId) -> Tally {
        net.copies(followers(net, promoted), self.min_replicas.max(self.wait))
    }
}

/// Returns the other servers that both the promoted replica and at least one sentinel can reach.
fn followers(net: &Net, promoted: NodeId) -> NodeSet {
    let told = net.arbiters.and(net.up).iter().fold(NodeSet::EMPTY, |told, own| told.or(net.reach(own)));
    net.replicas(promoted).and(told)
}

fn promoted(_: Words, Tally { have, all, need }: Tally) -> Words {
    if need == 0 {
        return words!("The sentinels promote a replica");
    }
    words!("The new primary has {have} of {all} replicas and needs {need}", have, all, need)
}

fn unfenced(_: Words, _: Tally) -> Words {
    words!("The sentinels promote a replica, but the old primary still accepts writes")
}

fn too_few(_: Words, Tally { have, all, need }: Tally) -> Words {
    if need > all {
        return words!("A failover needs {need} sentinels, but the cluster has only {all}", need, all);
    }
    words!("A failover needs {need} of {all} sentinels, but can get only {have}", have, all, need)
}

impl Controller for Redis {
    fn settle(&self, net: &Net, before: &State) -> State {
        let (old, successors) = (before.primary, self.successors(net, before.primary));
        let Some(new) = net.choose(successors) else {
            if net.up.contains(old) {
                let state = before.stays(self.copies(net, old), primary_stays);
                return State { in_sync: net.replicas(old), ..state };
            }
            let most = net.arbiters.iter().map(|own| net.reach(own).and(net.arbiters).len()).max();
            let votes = tally(most.unwrap_or(0), net.arbiters.len(), self.votes_needed());
            return before.with(Verdict::Stops, votes, if votes.is_met() { no_successor } else { too_few });
        };
        let (copies, challengers) = (self.copies_after(net, new), self.challengers(net, old));
        let is_alike = |other| self.copies_after(net, other).is_met() == copies.is_met();
        let is_stable =
            |new| self.successors(net, new).is_empty() && net.reach(new).and(net.reach(old)).is_empty();
        // A sentinel that cannot finish a failover may still take the votes of those that could.
        let able: NodeSet = challengers.iter().filter(|own| !self.choice(net, *own).is_empty()).collect();
        let has_spoiler = challengers.minus(able).iter().any(|own| {
            able.iter().any(|other| !net.reach(own).and(net.reach(other)).and(net.arbiters).is_empty())
        });
        let mut state = before.passes_to(new, copies, promoted);
        if has_spoiler || !successors.iter().all(|other| is_alike(other) && is_stable(other)) {
            (state.verdict, state.clause) = (Verdict::Undetermined, undetermined);
        } else if net.up.contains(old) && self.copies(net, old).is_met() {
            state.verdict = if copies.is_met() { Verdict::BothSides } else { Verdict::OneSide };
            state.clause = unfenced;
        }
        let passed_over = before.in_sync.minus(successors);
        // Replicas on the old primary's side come first, because they still acknowledge its writes.
        let lost_with =
            first(self.wait, passed_over.and(net.reach(old))).or_else(|| first(self.wait, passed_over));
        State {
            in_sync: followers(net, new),
            lost_with: lost_with.filter(|_| before.verdict.writes()),
            ..state
        }
    }

    fn sentence(&self) -> Words {
        let (need, all, wait) = (self.votes_needed(), self.sentinels, self.wait);
        let writes = match wait {
            0 => words!("Redis acknowledges a write before any replica has it."),
            _ => words!("A write counts as acknowledged after WAIT {wait}.", wait),
        };
        let failover = match self.has_candidate {
            false => words!("Redis cannot fail over, because each replica is down or has priority 0."),
            true if self.quorum > all => words!("Redis never fails over, because `quorum` is too high."),
            true => words!("A failover needs {need} of {all} sentinels.", need, all),
        };
        phrases::then(writes, failover)
    }

    fn notes(&self) -> Vec<Words> {
        vec![words!(
            "If the primary restarts within down-after-milliseconds ({ms}), it remains the primary. Its replicas then discard any writes that it had not saved to disk.",
            ms = self.down_after_ms
        )]
    }

    fn drain_condition(&self) -> Option<Words> {
        Some(words!(
            "A clean shutdown protects writes only on Redis 7.0 or later, and only if the replicas catch up within `shutdown-timeout`."
        ))
    }

    fn window(&self, is_cut_off: bool, verdict: Verdict) -> Option<Words> {
        // With enough replicas on its side, the old primary never rejects writes.
        let goes_on = matches!(verdict, Verdict::BothSides | Verdict::OneSide);
        let (count, lag) = (if goes_on { 0 } else { self.min_replicas }, self.max_lag_s);
        is_cut_off.then(|| match count {
            0 => words!(
                "The old primary loses every write that it acknowledges during the partition, however long that lasts."
            ),
            _ => words!(
                "The old primary stops after about {lag} s, and loses the writes of that time.", lag
            ),
        })
    }

    fn tunings(&self) -> Vec<(&'static str, Value)> {
        let majority = self.sentinels / 2 + 1;
        (self.quorum > majority).then(|| ("quorum", majority.into())).into_iter().collect()
    }

    fn remedy(&self) -> Option<Remedy> {
        let lag = if self.max_lag_s == 0 { MAX_LAG_S } else { self.max_lag_s };
        (self.min_replicas == 0 && self.servers > 1).then(|| Remedy {
            options: vec![
                ("min-replicas-to-write", (self.servers / 2).into()),
                ("min-replicas-max-lag", lag.into()),
            ],
            effect: words!("An isolated primary then loses at most about {lag} s of writes, because a primary with too few replicas rejects writes.", lag),
        })
    }
}
