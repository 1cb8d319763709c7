//! The failover rule for MySQL with semi-synchronous replication. MySQL has no automatic failover, so an operator
//! is assumed to promote the most advanced replica when no replica can reach the source.

use super::facts::ASYNC_REPLICAS;
use super::{SEMI_SYNC_ENABLED, TIMEOUT, WAIT_FOR_REPLICA_COUNT, WAIT_NO_REPLICA, WAIT_POINT};
use crate::model::NodeSet;
use crate::scenario::{InputError, LocalizedText, words};
use crate::survive::model::Cluster;
use crate::survive::model::durability::DurabilityFix;
use crate::survive::model::finding::{AvailabilityVerdict, QuorumCount};
use crate::survive::model::options::OptionReader;
use crate::survive::systems::failover::{
    FailoverPolicy, FailoverState, NodeConnectivity, describe_no_successor, describe_unchanged_primary,
    nodes_where, take_nodes, tally_from_counts,
};

/// A timeout of an hour or more is treated as infinite.
const INFINITE_TIMEOUT_MS: u32 = 3_600_000;
const DEFAULT_TIMEOUT_MS: u32 = 10_000;

pub(super) struct MySqlFailover {
    /// The number of replicas that a commit waits for, or 0 if semi-synchronous replication is off.
    pub required_acks: u32,
    /// The timeout after which the source falls back to asynchronous replication, or `None` if it never does.
    pub timeout_ms: Option<u32>,
    /// Whether the source keeps waiting when too few replicas are connected.
    waits_without_replicas: bool,
    /// How long commits wait when too few replicas are connected, even if the timeout is treated as infinite.
    commit_stall_ms: u32,
    waits_after_commit: bool,
    /// The servers that acknowledge commits when they are replicas.
    semi_sync_servers: NodeSet,
    /// Whether those servers are a guess.
    are_servers_assumed: bool,
}

impl MySqlFailover {
    pub(crate) fn new(cluster: &Cluster) -> Result<Self, InputError> {
        let options = OptionReader(cluster);
        let count = options.number(WAIT_FOR_REPLICA_COUNT, 1, 1, 100)?;
        let timeout_ms = options.number(TIMEOUT, DEFAULT_TIMEOUT_MS, 0, u32::MAX)?;
        let waits_without_replicas = options.choice(WAIT_NO_REPLICA)? == "ON";
        Ok(Self {
            required_acks: count * u32::from(options.flag(SEMI_SYNC_ENABLED)?),
            timeout_ms: (timeout_ms < INFINITE_TIMEOUT_MS || !waits_without_replicas).then_some(timeout_ms),
            waits_without_replicas,
            commit_stall_ms: timeout_ms * u32::from(waits_without_replicas),
            waits_after_commit: options.choice(WAIT_POINT)? == "AFTER_COMMIT",
            semi_sync_servers: nodes_where(&cluster.nodes, |node| !node.nosync),
            are_servers_assumed: cluster.assumptions.iter().any(|id| id == ASYNC_REPLICAS.id),
        })
    }
}

fn format_duration(ms: u32) -> LocalizedText {
    match ms {
        120_000.. => words!("{count} min", count = ms.div_ceil(60_000)),
        1_000.. => words!("{count} s", count = ms.div_ceil(1_000)),
        _ => words!("{ms} ms", ms),
    }
}

fn describe_required_acks(
    _: LocalizedText,
    QuorumCount { available: have, required: need, .. }: QuorumCount,
) -> LocalizedText {
    words!("Commits wait for semi-synchronous replicas ({need} needed, {have} reachable)", have, need)
}

fn describe_promotion(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("An operator promotes the most advanced replica")
}

fn describe_unfenced_source(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("An operator promotes the most advanced replica, but the old source still accepts writes")
}

impl FailoverPolicy for MySqlFailover {
    fn settle(&self, net: &NodeConnectivity, before: &FailoverState) -> FailoverState {
        let (old, count) =
            (before.primary, if before.is_async_after_promotion { 0 } else { self.required_acks });
        let (reached, is_up) = (net.reachable_replicas(old), net.running.contains(old));
        let need = if self.timeout_ms.is_some() { 0 } else { count };
        let is_mixed = need > 0 && !reached.minus(self.semi_sync_servers).is_empty();
        let copies =
            net.replica_tally(if is_mixed { reached.and(self.semi_sync_servers) } else { reached }, need);
        let left = net.running.minus(NodeSet::only(old));
        let successor = net
            .choose_new_primary(left.and(before.in_sync_replicas))
            .or_else(|| net.choose_new_primary(left));
        let Some(new) = successor.filter(|_| reached.is_empty()) else {
            let clause = if is_mixed { describe_required_acks } else { describe_unchanged_primary };
            return match is_up {
                true => FailoverState { in_sync_replicas: reached, ..before.keep_primary(copies, clause) },
                false => before.with_verdict(
                    AvailabilityVerdict::Unavailable,
                    tally_from_counts(0, net.servers.len() - 1, 1),
                    describe_no_successor,
                ),
            };
        };
        let mut state =
            before.fail_over_to(new, net.replica_tally(net.reachable_replicas(new), 0), describe_promotion);
        let acknowledging = before.in_sync_replicas.and(self.semi_sync_servers);
        let had_timed_out = self.timeout_ms.is_some() && acknowledging.len() < count as usize;
        let continues_alone = is_up && copies.is_met();
        if continues_alone {
            (state.verdict, state.explanation) = (AvailabilityVerdict::SplitBrain, describe_unfenced_source);
        }
        let awaited = if continues_alone || had_timed_out { 0 } else { count };
        let replicas_with_lost_write = take_nodes(awaited, acknowledging.minus(net.reachable_from(new)));
        FailoverState {
            in_sync_replicas: net.reachable_replicas(new),
            is_async_after_promotion: true,
            replicas_with_lost_write,
            ..state
        }
    }

    fn sentence(&self) -> LocalizedText {
        if self.required_acks == 0 {
            return words!("MySQL acknowledges a commit before any replica has it.");
        }
        let limit = match self.timeout_ms {
            None => words!("A timeout of an hour or more is treated as infinite."),
            Some(ms) if self.waits_without_replicas => {
                words!("It stops waiting after {time}.", time = format_duration(ms))
            }
            Some(_) => words!("It stops waiting after a timeout, or if too few are connected."),
        };
        words!(
            "MySQL waits for a commit to reach {count} of the replicas. {limit}",
            count = self.required_acks,
            limit
        )
    }

    fn drains(&self) -> bool {
        false
    }

    fn impairment(&self, _: &NodeConnectivity, state: &FailoverState) -> Option<LocalizedText> {
        let is_short = !state.is_async_after_promotion
            && state.in_sync_replicas.and(self.semi_sync_servers).len() < self.required_acks as usize;
        (is_short && self.commit_stall_ms > 0).then(|| {
            words!(
                "Commits wait {time}, then become asynchronous.",
                time = format_duration(self.commit_stall_ms)
            )
        })
    }

    fn warnings(&self) -> Vec<LocalizedText> {
        let mut all = Vec::new();
        // A stall that ends with the timeout changes no verdict, so no footnote would mention it.
        all.extend(self.are_servers_assumed.then(|| (ASYNC_REPLICAS.describe)("")));
        // The largest value is the usual way to disable the timeout.
        if self.required_acks > 0 && (DEFAULT_TIMEOUT_MS + 1..u32::MAX).contains(&self.commit_stall_ms) {
            let time = format_duration(self.commit_stall_ms);
            all.push(words!("With too few replicas, `{TIMEOUT}` blocks commits for {time}.", TIMEOUT, time));
        }
        if self.required_acks > 0 && self.waits_after_commit {
            all.push(words!("With AFTER_COMMIT, a failover can lose data that clients have already read."));
        }
        all
    }

    fn assumptions(&self) -> Vec<LocalizedText> {
        vec![words!(
            "MySQL does not fail over automatically. The results assume that an operator or a tool promotes the most advanced replica when no replica can reach the source, and leaves semi-synchronous replication off on the new source."
        )]
    }

    fn window(&self, is_cut_off: bool, _: AvailabilityVerdict) -> Option<LocalizedText> {
        let ms = self.timeout_ms.filter(|_| is_cut_off && self.required_acks > 0)?;
        if !self.waits_without_replicas {
            return Some(words!("The old source acknowledges commits once its replicas have disconnected."));
        }
        Some(words!("After {ms} ms, the old source silently acknowledges commits without any replica.", ms))
    }

    fn remedy(&self) -> Option<DurabilityFix> {
        let enabled = (self.required_acks == 0).then(|| (SEMI_SYNC_ENABLED, true.into()));
        let timeout =
            self.timeout_ms.filter(|ms| *ms < INFINITE_TIMEOUT_MS).map(|_| (TIMEOUT, u32::MAX.into()));
        let waits = (!self.waits_without_replicas).then(|| (WAIT_NO_REPLICA, "ON".into()));
        let options: Vec<_> = enabled.into_iter().chain(timeout).chain(waits).collect();
        let explanation = words!("Commits then block until enough semi-synchronous replicas have them.");
        (!options.is_empty()).then_some(DurabilityFix { options, explanation })
    }
}
