//! Patroni's failover rule, based on `ha.py` and `postgresql/sync.py` in Patroni 4.1.
//!
//! The primary must renew a lease in the configuration store, or else it demotes itself. When the lease expires,
//! the standbys race for it. In the synchronous modes, only a standby with every acknowledged commit can win.

use super::explanations;
use super::standbys::{StandbyNames, SyncStandbySet};
use crate::model::{NodeId, NodeSet};
use crate::scenario::{InputError, LocalizedText, words};
use crate::survive::model::durability::DurabilityFix;
use crate::survive::model::finding::{AvailabilityVerdict, ClauseFormatter, QuorumCount};
use crate::survive::model::options::OptionReader;
use crate::survive::model::{Cluster, Member, phrases};
use crate::survive::systems::failover::{
    FailoverPolicy, FailoverState, NodeConnectivity, describe_no_successor, describe_unchanged_primary,
    describe_undetermined_primary, nodes_where, take_nodes, tally_from_counts,
};
use serde_json::Value;

pub(super) struct PatroniFailover {
    pub synchronous_mode: &'static str,
    pub synchronous_commit: &'static str,
    pub is_sync_mode_strict: bool,
    pub is_failsafe: bool,
    pub is_paused: bool,
    pub synchronous_node_count: usize,
    /// The number of standbys that `synchronous_standby_names` requires. It is 0 if Patroni manages that parameter.
    pub named_standbys_required: usize,
    /// The standbys in `synchronous_standby_names`, in order of preference.
    named_standbys: Vec<NodeSet>,
    pub max_lag_bytes: u32,
    ttl_s: u32,
    initial_primary: Option<NodeId>,
    /// The known synchronous standbys of the initial primary.
    initial_sync_standbys: NodeSet,
    nosync: NodeSet,
    nofailover: NodeSet,
    lagging_standbys: NodeSet,
    /// The running nodes that share a machine with a stopped database.
    colocated_with_stopped_db: NodeSet,
}

impl PatroniFailover {
    pub(crate) fn new(cluster: &Cluster) -> Result<Self, InputError> {
        let (options, nodes) = (OptionReader(cluster), &cluster.nodes);
        let synchronous_mode = options.choice("synchronous_mode")?;
        let names = options.read(StandbyNames::OPTION, StandbyNames::default(), |place| {
            let text = cluster.options.get(StandbyNames::OPTION).and_then(Value::as_str);
            text.and_then(StandbyNames::parse).ok_or_else(|| {
                place.error(words!("a list of standbys, such as “*”, “a, b” or “ANY 1 (a, b)”"))
            })
        })?;
        let max_lag_bytes = options.number("maximum_lag_on_failover", 1 << 20, 0, u32::MAX)?;
        let initial_primary = nodes_where(nodes, |node| node.started && !node.arbiter).iter().next();
        let initial_sync_standbys = nodes_where(nodes, |node| node.sync && !node.arbiter)
            .minus(initial_primary.into_iter().collect());
        let default_count =
            if synchronous_mode == "on" { initial_sync_standbys.len().max(1) as u32 } else { 1 };
        let is_beside_stopped = |node: &Member| {
            node.started
                && nodes
                    .iter()
                    .any(|own| !own.started && !own.arbiter && own.machine_name() == node.machine_name())
        };
        Ok(Self {
            synchronous_mode,
            synchronous_commit: options.choice("synchronous_commit")?,
            is_sync_mode_strict: options.flag("synchronous_mode_strict")?,
            is_failsafe: options.flag("failsafe_mode")?,
            is_paused: options.flag("pause")?,
            synchronous_node_count: options.number("synchronous_node_count", default_count, 1, u32::MAX)?
                as usize,
            named_standbys_required: if synchronous_mode == "off" { names.required_acks } else { 0 },
            named_standbys: names.preference_tiers(nodes),
            max_lag_bytes,
            ttl_s: options.number("ttl", 30, 1, u32::MAX)?,
            initial_primary,
            initial_sync_standbys,
            nosync: nodes_where(nodes, |node| node.nosync),
            nofailover: nodes_where(nodes, |node| node.priority == 0.0),
            lagging_standbys: nodes_where(nodes, |node| node.lag > max_lag_bytes.into()),
            colocated_with_stopped_db: nodes_where(nodes, is_beside_stopped),
        })
    }

    /// Whether a commit waits for a standby.
    fn waits_for_standby(&self) -> bool {
        (self.synchronous_mode != "off" || self.named_standbys_required > 0)
            && !["local", "off"].contains(&self.synchronous_commit)
    }

    /// The synchronous standbys of a primary, given the standbys that stream from it.
    pub(crate) fn sync_standbys(&self, primary: NodeId, streaming: NodeSet) -> SyncStandbySet {
        if self.synchronous_mode == "off" {
            let tiers: Vec<NodeSet> = self.named_standbys.iter().map(|tier| tier.and(streaming)).collect();
            return SyncStandbySet::from_tiers(self.named_standbys_required, &tiers);
        }
        let eligible = streaming.minus(self.nosync);
        let preferred = eligible.minus(self.nofailover);
        let known = if self.initial_primary == Some(primary) {
            self.initial_sync_standbys.and(eligible)
        } else {
            NodeSet::EMPTY
        };
        if self.synchronous_mode == "quorum" {
            SyncStandbySet::from_tiers(
                self.synchronous_node_count.max(preferred.or(known).len()),
                &[preferred, known, eligible],
            )
        } else {
            SyncStandbySet::from_tiers(self.synchronous_node_count, &[known, preferred, eligible])
        }
    }

    /// Compares the standbys that can acknowledge a commit with the number that it needs.
    fn standby_tally(&self, net: &NodeConnectivity, standbys: NodeSet) -> QuorumCount {
        if self.synchronous_mode == "off" && self.waits_for_standby() {
            return net.replica_tally(standbys.and(self.named()), self.named_standbys_required as u32);
        }
        // If no standby is eligible, strict mode sets `synchronous_standby_names` to `*`, which matches any standby.
        net.replica_tally(standbys, (self.waits_for_standby() && self.is_sync_mode_strict).into())
    }

    /// Returns the next state for a primary that holds the lease.
    fn state_with_lease(&self, net: &NodeConnectivity, before: &FailoverState) -> FailoverState {
        let streaming = net.reachable_replicas(before.primary);
        let in_sync_replicas =
            if self.synchronous_mode == "off" { streaming } else { streaming.and(net.registered_servers) };
        let copies = self.standby_tally(net, streaming);
        let clause = if self.synchronous_mode == "off" && self.waits_for_standby() {
            explanations::commits_wait_for_standbys
        } else {
            describe_unchanged_primary
        };
        FailoverState {
            in_sync_replicas,
            registered_servers: net.registered_servers,
            ..before.keep_primary(copies, clause)
        }
    }

    /// Returns the next state for a primary that keeps running without the store, and therefore cannot change its
    /// synchronous standbys.
    fn state_without_store(&self, net: &NodeConnectivity, before: &FailoverState) -> FailoverState {
        let (reach, streaming) = (net.reachable_from(before.primary), net.reachable_replicas(before.primary));
        let (copies, sync) =
            (self.standby_tally(net, streaming), self.sync_standbys(before.primary, before.in_sync_replicas));
        let need = if self.synchronous_mode != "off" && self.waits_for_standby() {
            sync.size.min(self.synchronous_node_count)
        } else {
            0
        };
        if sync.max_overlap(streaming) < need {
            before.keep_primary(
                tally_from_counts(sync.max_overlap(streaming), sync.size, need),
                explanations::commits_wait_for_standbys,
            )
        } else if !copies.is_met() {
            before.keep_primary(copies, explanations::commits_wait_for_standbys)
        } else if sync.min_overlap(streaming) < need {
            before.with_verdict(
                AvailabilityVerdict::DependsOnStandby,
                copies,
                explanations::cannot_replace_sync_standby,
            )
        } else if self.is_paused && streaming.is_empty() && !net.registered_servers.is_empty() {
            before.with_verdict(
                AvailabilityVerdict::Undetermined,
                copies,
                explanations::maintenance_keeps_isolated_primary,
            )
        } else if self.is_paused {
            before.keep_primary(copies, explanations::maintenance_prevents_demotion)
        } else if self.colocated_with_stopped_db.minus(reach).is_empty() {
            before.keep_primary(copies, explanations::failsafe_keeps_primary)
        } else {
            before.with_verdict(
                AvailabilityVerdict::Undetermined,
                copies,
                explanations::failsafe_may_need_stopped_member,
            )
        }
    }

    /// Returns the standbys that can win the leader lease. If there are none, returns the count and the explanation
    /// that say why.
    fn promotion_candidates(
        &self,
        net: &NodeConnectivity,
        before: &FailoverState,
        sync: SyncStandbySet,
    ) -> Result<NodeSet, (QuorumCount, ClauseFormatter)> {
        let (allowed, otherwise): (NodeSet, ClauseFormatter) = match self.synchronous_mode {
            "off" => (net.servers, describe_no_successor),
            "quorum" if sync.size > 0 => (before.in_sync_replicas, describe_no_successor),
            _ => (sync.possible_members, explanations::no_sync_standby),
        };
        let filters: [(NodeSet, ClauseFormatter); 5] = [
            (net.running, describe_no_successor),
            (
                net.registered_servers,
                if self.is_failsafe {
                    explanations::failsafe_member_unreachable
                } else {
                    explanations::no_lease_holder
                },
            ),
            (allowed, otherwise),
            (net.servers.minus(self.nofailover), explanations::candidates_tagged_nofailover),
            (net.servers.minus(self.lagging_standbys), explanations::candidates_exceed_max_lag),
        ];
        let mut left = net.servers;
        for (passing, clause) in filters {
            left = left.and(passing);
            if left.is_empty() {
                return Err((tally_from_counts(0, 1, 1), clause));
            }
        }
        if self.synchronous_mode != "quorum" {
            return Ok(left);
        }
        // The standbys with which a candidate compares its position must overlap every set that can acknowledge a
        // commit.
        let need = sync.size.saturating_sub(self.synchronous_node_count) + 1;
        let compared = |node| net.reachable_from(node).and(sync.known_members).minus(self.nofailover).len();
        match left.iter().map(compared).max().unwrap_or(0) {
            most if most < need => {
                Err((tally_from_counts(most, sync.size, need), explanations::too_few_quorum_standbys))
            }
            _ => Ok(left.iter().filter(|node| compared(*node) >= need).collect()),
        }
    }

    /// Returns the standbys that may have acknowledged a commit that the new primary lacks, or `None` if no commit
    /// is lost.
    fn standbys_with_lost_commit(
        &self,
        net: &NodeConnectivity,
        before: &FailoverState,
        sync: SyncStandbySet,
        new: NodeId,
    ) -> Option<NodeSet> {
        // A candidate ignores a `nofailover` member, even if that member is ahead.
        let ignored = net.servers.minus(net.reachable_from(new)).or(self.nofailover);
        if net.reachable_from(new).contains(before.primary) {
            None
        } else if !self.waits_for_standby() {
            Some(NodeSet::EMPTY)
        } else if self.synchronous_mode == "off"
            && sync.size == self.named_standbys_required
            && sync.max_overlap(ignored) == sync.size
        {
            let others = sync.possible_members.minus(sync.known_members).and(ignored);
            take_nodes((sync.size - sync.known_members.len()) as u32, others)
                .map(|others| others.or(sync.known_members))
        } else {
            before.in_sync_replicas.minus(ignored).is_empty().then_some(before.in_sync_replicas)
        }
    }

    /// Returns the state after the lease has expired and the standbys have raced for it.
    fn run_leader_race(&self, net: &NodeConnectivity, before: &FailoverState) -> FailoverState {
        let sync = self.sync_standbys(before.primary, before.in_sync_replicas);
        let eligible = match self.promotion_candidates(net, before, sync) {
            Ok(eligible) => eligible,
            Err((tally, clause)) => {
                // In quorum mode, a demoted primary can provide the missing vote, unless it is ahead.
                let may_vote = tally.total > 1
                    && tally.margin() == -1
                    && !net.reachable_replicas(before.primary).and(net.registered_servers).is_empty();
                return match may_vote {
                    true => before.with_verdict(
                        AvailabilityVerdict::Undetermined,
                        tally,
                        describe_undetermined_primary,
                    ),
                    false => before.with_verdict(AvailabilityVerdict::Unavailable, tally, clause),
                };
            }
        };
        let new = net.choose_new_primary(eligible).unwrap_or(before.primary);
        let in_sync_replicas = net.reachable_replicas(new).and(net.registered_servers);
        let copies = self.standby_tally(net, in_sync_replicas);
        let mut state = before.fail_over_to(new, copies, explanations::standby_promoted);
        // A standby yields to one that is further ahead, even if that one cannot acquire the lease.
        let rivals = match self.synchronous_mode {
            "off" => net.servers.minus(NodeSet::only(before.primary)),
            "on" if sync.size == 1 => NodeSet::EMPTY,
            _ => sync.possible_members,
        };
        let rivals = rivals.minus(eligible).minus(self.nofailover).minus(self.lagging_standbys);
        if self.synchronous_mode == "on" && sync.min_overlap(eligible) == 0 && copies.is_met() {
            let counted =
                tally_from_counts(eligible.len(), sync.possible_members.len(), sync.possible_members.len());
            state = state.with_verdict(
                AvailabilityVerdict::DependsOnStandby,
                counted,
                explanations::unknown_sync_standby,
            );
        } else if eligible.iter().any(|node| !net.reachable_from(node).and(rivals).is_empty()) {
            state =
                state.with_verdict(AvailabilityVerdict::Undetermined, copies, describe_undetermined_primary);
        } else if eligible.and(before.in_sync_replicas).is_empty() && copies.is_met() {
            state = state.with_verdict(
                AvailabilityVerdict::Undetermined,
                copies,
                explanations::candidates_stopped_replicating,
            );
        }
        let replicas_with_lost_write = self.standbys_with_lost_commit(net, before, sync, new);
        FailoverState {
            in_sync_replicas,
            registered_servers: net.registered_servers,
            replicas_with_lost_write,
            ..state
        }
    }
}

impl FailoverPolicy for PatroniFailover {
    fn settle(&self, net: &NodeConnectivity, before: &FailoverState) -> FailoverState {
        let is_primary =
            net.running.contains(before.primary) && before.verdict != AvailabilityVerdict::Unavailable;
        let reaches_all = before.registered_servers.minus(net.reachable_from(before.primary)).is_empty();
        if net.registered_servers.contains(before.primary) {
            self.state_with_lease(net, before)
        } else if is_primary && (self.is_paused || self.is_failsafe && reaches_all) {
            self.state_without_store(net, before)
        } else if self.is_paused {
            before.with_verdict(
                AvailabilityVerdict::Unavailable,
                tally_from_counts(0, 1, 1),
                explanations::maintenance_prevents_promotion,
            )
        } else {
            self.run_leader_race(net, before)
        }
    }

    fn named(&self) -> NodeSet {
        self.named_standbys.iter().fold(NodeSet::EMPTY, |all, tier| all.or(*tier))
    }

    fn sentence(&self) -> LocalizedText {
        let lease = if self.is_paused {
            words!("Patroni is in maintenance mode, so it does not fail over.")
        } else if self.is_failsafe {
            words!("Patroni's primary must renew its lease in the store, or reach every other member.")
        } else {
            words!("Patroni's primary must renew its lease in the store.")
        };
        let commits = if !self.waits_for_standby() {
            words!("Commits do not wait for a standby.")
        } else if self.synchronous_mode == "off" {
            words!(
                "Commits wait for {count} of synchronous_standby_names.",
                count = self.named_standbys_required
            )
        } else if self.is_sync_mode_strict {
            words!("Commits always wait for at least one standby.")
        } else {
            words!("Commits wait for a standby. If none is left, commits have a single copy.")
        };
        phrases::join_sentences(lease, commits)
    }

    fn assumptions(&self) -> Vec<LocalizedText> {
        let uses_wildcard = self.synchronous_mode != "off"
            && self.waits_for_standby()
            && self.is_sync_mode_strict
            && !self.nosync.is_empty();
        Vec::from_iter(uses_wildcard.then(|| words!("As in Patroni 4.1, a nosync standby is assumed to acknowledge commits in strict mode if no other standby is left. Later versions may block writes instead.")))
    }

    fn notes(&self) -> Vec<LocalizedText> {
        let mut notes = vec![words!(
            "The table does not cover two other ways to lose a commit: its wait for a standby is cancelled, or Patroni hangs on an asynchronous primary that has no watchdog."
        )];
        if !self.is_failsafe {
            notes.push(words!("With failsafe_mode enabled, the primary keeps accepting writes while the store is unavailable, provided that it reaches every other member."));
        }
        if self.synchronous_mode == "on" && !self.initial_sync_standbys.is_empty() {
            notes.push(words!("Patroni may choose other synchronous standbys later."));
        }
        notes
    }

    fn window(&self, is_cut_off: bool, _: AvailabilityVerdict) -> Option<LocalizedText> {
        Some(match is_cut_off {
            true => words!("The old primary continues for up to {ttl} s (ttl).", ttl = self.ttl_s),
            false => words!(
                "The new primary may be missing up to {bytes} bytes (maximum_lag_on_failover), plus everything written since the lease was last renewed.",
                bytes = self.max_lag_bytes
            ),
        })
    }

    fn tunings(&self) -> Vec<(&'static str, Value)> {
        let failsafe = (!self.is_failsafe).then(|| ("failsafe_mode", true.into()));
        failsafe.into_iter().chain(self.is_paused.then(|| ("pause", false.into()))).collect()
    }

    fn remedy(&self) -> Option<DurabilityFix> {
        let mode = (self.synchronous_mode == "off").then(|| ("synchronous_mode", "on".into()));
        let commit =
            ["local", "off"].contains(&self.synchronous_commit).then(|| ("synchronous_commit", "on".into()));
        let options: Vec<_> = mode.into_iter().chain(commit).collect();
        let explanation =
            words!("Commits then wait for a synchronous standby, and only that one can be promoted.");
        (!options.is_empty()).then_some(DurabilityFix { options, explanation })
    }
}
