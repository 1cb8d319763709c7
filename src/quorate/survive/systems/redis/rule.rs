//! The failover rule for Redis with Sentinel. Once `quorum` sentinels consider the primary down, a majority elects
//! a leader. That leader promotes the replica with the best priority, and breaks ties by the highest replication
//! offset (`sentinel.c`). The old primary is not fenced.

use crate::model::{NodeId, NodeSet};
use crate::scenario::{InputError, LocalizedText, words};
use crate::survive::model::durability::DurabilityFix;
use crate::survive::model::finding::{AvailabilityVerdict, QuorumCount};
use crate::survive::model::options::OptionReader;
use crate::survive::model::{Cluster, phrases};
use crate::survive::systems::failover::{
    FailoverPolicy, FailoverState, NodeConnectivity, describe_no_successor, describe_unchanged_primary,
    describe_undetermined_primary, take_nodes, tally_from_counts,
};
use serde_json::Value;

/// Redis' default for `min-replicas-max-lag`.
pub(super) const DEFAULT_MAX_LAG_S: u32 = 10;

pub(super) struct RedisFailover {
    pub quorum: u32,
    /// The effective `min-replicas-to-write`. It is 0 if the check is disabled, which is also the case if the
    /// maximum lag is 0.
    pub min_replicas_to_write: u32,
    pub max_lag_s: u32,
    pub wait_replica_count: u32,
    pub sentinel_count: u32,
    pub down_after_ms: u32,
    pub is_append_only: bool,
    running_server_count: u32,
    has_promotable_replica: bool,
    priorities: Vec<f64>,
}

impl RedisFailover {
    pub(crate) fn new(cluster: &Cluster) -> Result<Self, InputError> {
        let options = OptionReader(cluster);
        let sentinel_count = cluster.nodes.iter().filter(|node| node.arbiter).count() as u32;
        let max_lag_s = options.number("min-replicas-max-lag", DEFAULT_MAX_LAG_S, 0, u32::MAX)?;
        let running = || cluster.nodes.iter().filter(|node| node.started && !node.arbiter);
        Ok(Self {
            quorum: options.number("quorum", sentinel_count / 2 + 1, 1, 15)?,
            min_replicas_to_write: options.number("min-replicas-to-write", 0, 0, 100)?
                * u32::from(max_lag_s > 0),
            max_lag_s,
            wait_replica_count: options.number("wait", 0, 0, 100)?,
            sentinel_count,
            down_after_ms: options.number("down-after-milliseconds", 30_000, 1, u32::MAX)?,
            is_append_only: options.flag("appendonly")?,
            running_server_count: running().count() as u32,
            has_promotable_replica: running().skip(1).any(|node| node.priority > 0.0),
            priorities: cluster.nodes.iter().map(|node| node.priority).collect(),
        })
    }

    fn votes_needed(&self) -> usize {
        self.quorum.max(self.sentinel_count / 2 + 1) as usize
    }

    /// Returns the sentinels that can start a failover, because they reach a quorum of sentinels that consider the
    /// primary down.
    fn failover_initiators(&self, net: &NodeConnectivity, primary: NodeId) -> NodeSet {
        let suspecting = net.arbiters.and(net.running).minus(net.reachable_from(primary));
        suspecting
            .iter()
            .filter(|own| net.reachable_from(*own).and(suspecting).len() >= self.quorum as usize)
            .collect()
    }

    /// Returns the reachable replicas with the best priority, from which `sentinel` would choose by replication
    /// offset. The set is empty if the sentinel cannot be elected.
    fn promotion_candidates(&self, net: &NodeConnectivity, sentinel: NodeId) -> NodeSet {
        let is_elected = net.reachable_from(sentinel).and(net.arbiters).len() >= self.votes_needed();
        let (seen, priority) =
            (net.reachable_replicas(sentinel), |node: &NodeId| self.priorities[node.index()]);
        let best = seen.iter().map(|node| priority(&node)).fold(0.0, f64::max);
        seen.iter().filter(|node| is_elected && best > 0.0 && priority(node) == best).collect()
    }

    /// The servers that may replace a primary.
    fn possible_successors(&self, net: &NodeConnectivity, primary: NodeId) -> NodeSet {
        self.failover_initiators(net, primary)
            .iter()
            .flat_map(|sentinel| self.promotion_candidates(net, sentinel).iter())
            .collect()
    }

    fn replica_tally(&self, net: &NodeConnectivity, replicas: NodeSet) -> QuorumCount {
        net.replica_tally(replicas, self.min_replicas_to_write.max(self.wait_replica_count))
    }
}

/// Returns the other servers that both the promoted replica and at least one sentinel can reach. A replica follows
/// a new primary only if a sentinel can reconfigure it.
fn reconfigurable_replicas(net: &NodeConnectivity, promoted: NodeId) -> NodeSet {
    let reached = net
        .arbiters
        .and(net.running)
        .iter()
        .fold(NodeSet::EMPTY, |reached, own| reached.or(net.reachable_from(own)));
    net.reachable_replicas(promoted).and(reached)
}

fn describe_promotion(who: LocalizedText, tally: QuorumCount) -> LocalizedText {
    if tally.required == 0 {
        return words!("The sentinels promote a replica");
    }
    tally.fill_template(who, text!("The new primary has {have} of {all} replicas and needs {need}"))
}

fn describe_unfenced_primary(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("The sentinels promote a replica, but the old primary still accepts writes")
}

fn describe_too_few_sentinels(who: LocalizedText, tally: QuorumCount) -> LocalizedText {
    if tally.required > tally.total {
        return tally
            .fill_template(who, text!("A failover needs {need} sentinels, but the cluster has only {all}"));
    }
    tally.fill_template(who, text!("A failover needs {need} of {all} sentinels, but can get only {have}"))
}

impl FailoverPolicy for RedisFailover {
    fn settle(&self, net: &NodeConnectivity, before: &FailoverState) -> FailoverState {
        let (old, successors) = (before.primary, self.possible_successors(net, before.primary));
        let old_copies = self.replica_tally(net, net.reachable_replicas(old));
        let Some(new) = net.choose_new_primary(successors) else {
            if net.running.contains(old) {
                let state = before.keep_primary(old_copies, describe_unchanged_primary);
                return FailoverState { in_sync_replicas: net.reachable_replicas(old), ..state };
            }
            let most = net.arbiters.iter().map(|own| net.reachable_from(own).and(net.arbiters).len()).max();
            let votes = tally_from_counts(most.unwrap_or(0), net.arbiters.len(), self.votes_needed());
            return before.with_verdict(
                AvailabilityVerdict::Unavailable,
                votes,
                if votes.is_met() { describe_no_successor } else { describe_too_few_sentinels },
            );
        };
        let (copies, challengers) =
            (self.replica_tally(net, reconfigurable_replicas(net, new)), self.failover_initiators(net, old));
        let is_alike =
            |other| self.replica_tally(net, reconfigurable_replicas(net, other)).is_met() == copies.is_met();
        let is_stable = |new| {
            self.possible_successors(net, new).is_empty()
                && net.reachable_from(new).and(net.reachable_from(old)).is_empty()
        };
        // A sentinel that cannot finish a failover may still take the votes of those that could.
        let able: NodeSet =
            challengers.iter().filter(|own| !self.promotion_candidates(net, *own).is_empty()).collect();
        let has_spoiler = challengers.minus(able).iter().any(|own| {
            able.iter().any(|other| {
                !net.reachable_from(own).and(net.reachable_from(other)).and(net.arbiters).is_empty()
            })
        });
        let mut state = before.fail_over_to(new, copies, describe_promotion);
        if has_spoiler || !successors.iter().all(|other| is_alike(other) && is_stable(other)) {
            (state.verdict, state.explanation) =
                (AvailabilityVerdict::Undetermined, describe_undetermined_primary);
        } else if net.running.contains(old) && old_copies.is_met() {
            state.verdict = if copies.is_met() {
                AvailabilityVerdict::SplitBrain
            } else {
                AvailabilityVerdict::AvailableOnOneSide
            };
            state.explanation = describe_unfenced_primary;
        }
        let passed_over = before.in_sync_replicas.minus(successors);
        // Replicas on the old primary's side come first, because they still acknowledge its writes.
        let lost_with = take_nodes(self.wait_replica_count, passed_over.and(net.reachable_from(old)))
            .or_else(|| take_nodes(self.wait_replica_count, passed_over));
        FailoverState {
            in_sync_replicas: reconfigurable_replicas(net, new),
            replicas_with_lost_write: lost_with.filter(|_| before.verdict.accepts_writes()),
            ..state
        }
    }

    fn sentence(&self) -> LocalizedText {
        let (need, all, wait) = (self.votes_needed(), self.sentinel_count, self.wait_replica_count);
        let writes = match wait {
            0 => words!("Redis acknowledges a write before any replica has it."),
            _ => words!("A write counts as acknowledged after WAIT {wait}.", wait),
        };
        let failover = match self.has_promotable_replica {
            false => words!("Redis cannot fail over, because each replica is down or has priority 0."),
            true if self.quorum > all => words!("Redis never fails over, because `quorum` is too high."),
            true => words!("A failover needs {need} of {all} sentinels.", need, all),
        };
        phrases::join_sentences(writes, failover)
    }

    fn notes(&self) -> Vec<LocalizedText> {
        vec![words!(
            "If the primary restarts within down-after-milliseconds ({ms}), it remains the primary. Its replicas then discard any writes that it had not saved to disk.",
            ms = self.down_after_ms
        )]
    }

    fn drain_condition(&self) -> Option<LocalizedText> {
        Some(words!(
            "A clean shutdown protects writes only on Redis 7.0 or later, and only if the replicas catch up within `shutdown-timeout`."
        ))
    }

    fn window(&self, is_cut_off: bool, verdict: AvailabilityVerdict) -> Option<LocalizedText> {
        // With enough replicas on its side, the old primary never rejects writes.
        let keeps_writing =
            matches!(verdict, AvailabilityVerdict::SplitBrain | AvailabilityVerdict::AvailableOnOneSide);
        let (count, lag) = (if keeps_writing { 0 } else { self.min_replicas_to_write }, self.max_lag_s);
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
        let majority = self.sentinel_count / 2 + 1;
        (self.quorum > majority).then(|| ("quorum", majority.into())).into_iter().collect()
    }

    fn remedy(&self) -> Option<DurabilityFix> {
        let lag = if self.max_lag_s == 0 { DEFAULT_MAX_LAG_S } else { self.max_lag_s };
        (self.min_replicas_to_write == 0 && self.running_server_count > 1).then(|| DurabilityFix {
            options: vec![
                ("min-replicas-to-write", (self.running_server_count / 2).into()),
                ("min-replicas-max-lag", lag.into()),
            ],
            explanation: words!("An isolated primary then loses at most about {lag} s of writes, because a primary with too few replicas rejects writes.", lag),
        })
    }
}
