//! Patroni's failover rule, based on `ha.py` and `postgresql/sync.py` in Patroni 4.1.
//!
//! The primary must renew a lease in the configuration store, or else it demotes itself. When the lease expires,
//! the standbys race for it. In the synchronous modes, only a standby with every acknowledged commit can win.

use super::clauses;
use super::standbys::{Selection, StandbyNames};
use crate::model::{NodeId, NodeSet};
use crate::scenario::{Refusal, Words, words};
use crate::survive::model::durability::Remedy;
use crate::survive::model::finding::{Clause, Tally, Verdict};
use crate::survive::model::options::Options;
use crate::survive::model::{Cluster, Member, phrases};
use crate::survive::systems::failover::{
    Controller, Net, State, first, no_successor, primary_stays, select, tally, undetermined,
};
use serde_json::Value;

pub(super) struct Patroni {
    pub mode: &'static str,
    pub commit: &'static str,
    pub is_strict: bool,
    pub is_failsafe: bool,
    pub is_paused: bool,
    /// `synchronous_node_count`.
    pub sync_count: usize,
    /// The number of standbys that `synchronous_standby_names` requires. It is 0 if Patroni manages that parameter.
    pub named_count: usize,
    /// The standbys in `synchronous_standby_names`, in order of preference.
    named: Vec<NodeSet>,
    pub max_lag_bytes: u32,
    ttl_s: u32,
    first_primary: Option<NodeId>,
    /// The known synchronous standbys of the initial primary.
    sync: NodeSet,
    nosync: NodeSet,
    nofailover: NodeSet,
    lagging: NodeSet,
    /// The running nodes that share a machine with a stopped database.
    beside_stopped: NodeSet,
}

impl Patroni {
    pub fn new(cluster: &Cluster) -> Result<Self, Refusal> {
        let (options, nodes) = (Options(cluster), &cluster.nodes);
        let mode = options.choice("synchronous_mode")?;
        let names = options.read(StandbyNames::OPTION, StandbyNames::default(), |place| {
            let text = cluster.options.get(StandbyNames::OPTION).and_then(Value::as_str);
            text.and_then(StandbyNames::parse).ok_or_else(|| {
                place.refuse(words!("a list of standbys, such as “*”, “a, b” or “ANY 1 (a, b)”"))
            })
        })?;
        let max_lag_bytes = options.number("maximum_lag_on_failover", 1 << 20, 0, u32::MAX)?;
        let first_primary = select(nodes, |node| node.started && !node.arbiter).iter().next();
        let sync =
            select(nodes, |node| node.sync && !node.arbiter).minus(first_primary.into_iter().collect());
        let default_count = if mode == "on" { sync.len().max(1) as u32 } else { 1 };
        let is_beside_stopped = |node: &Member| {
            node.started
                && nodes.iter().any(|own| !own.started && !own.arbiter && own.machine() == node.machine())
        };
        Ok(Self {
            mode,
            commit: options.choice("synchronous_commit")?,
            is_strict: options.flag("synchronous_mode_strict")?,
            is_failsafe: options.flag("failsafe_mode")?,
            is_paused: options.flag("pause")?,
            sync_count: options.number("synchronous_node_count", default_count, 1, u32::MAX)? as usize,
            named_count: if mode == "off" { names.count } else { 0 },
            named: names.tiers(nodes),
            max_lag_bytes,
            ttl_s: options.number("ttl", 30, 1, u32::MAX)?,
            first_primary,
            sync,
            nosync: select(nodes, |node| node.nosync),
            nofailover: select(nodes, |node| node.priority == 0.0),
            lagging: select(nodes, |node| node.lag > max_lag_bytes.into()),
            beside_stopped: select(nodes, is_beside_stopped),
        })
    }

    /// Whether a commit waits for a standby.
    pub fn waits(&self) -> bool {
        (self.mode != "off" || self.named_count > 0) && !["local", "off"].contains(&self.commit)
    }

    /// The synchronous standbys of a primary, given the standbys that stream from it.
    pub fn synchronous(&self, primary: NodeId, streaming: NodeSet) -> Selection {
        if self.mode == "off" {
            let tiers: Vec<NodeSet> = self.named.iter().map(|tier| tier.and(streaming)).collect();
            return Selection::of(self.named_count, &tiers);
        }
        let eligible = streaming.minus(self.nosync);
        let preferred = eligible.minus(self.nofailover);
        let known =
            if self.first_primary == Some(primary) { self.sync.and(eligible) } else { NodeSet::EMPTY };
        if self.mode == "quorum" {
            Selection::of(self.sync_count.max(preferred.or(known).len()), &[preferred, known, eligible])
        } else {
            Selection::of(self.sync_count, &[known, preferred, eligible])
        }
    }

    /// Compares the standbys that can acknowledge a commit with the number that it needs.
    fn copies(&self, net: &Net, standbys: NodeSet) -> Tally {
        if self.mode == "off" && self.waits() {
            return net.copies(standbys.and(self.named()), self.named_count as u32);
        }
        // If no standby is eligible, strict mode sets `synchronous_standby_names` to `*`, which matches any standby.
        net.copies(standbys, (self.waits() && self.is_strict).into())
    }

    /// Returns the next state for a primary that holds the lease.
    fn with_lease(&self, net: &Net, before: &State) -> State {
        let streaming = net.replicas(before.primary);
        let in_sync = if self.mode == "off" { streaming } else { streaming.and(net.registered) };
        let copies = self.copies(net, streaming);
        let clause = if self.mode == "off" && self.waits() { clauses::acknowledged } else { primary_stays };
        State { in_sync, registered: net.registered, ..before.stays(copies, clause) }
    }

    /// Returns the next state for a primary that keeps running without the store, and therefore cannot change its
    /// synchronous standbys.
    fn without_store(&self, net: &Net, before: &State) -> State {
        let (reach, streaming) = (net.reach(before.primary), net.replicas(before.primary));
        let (copies, sync) = (self.copies(net, streaming), self.synchronous(before.primary, before.in_sync));
        let need = if self.mode != "off" && self.waits() { sync.size.min(self.sync_count) } else { 0 };
        if sync.most_in(streaming) < need {
            before.stays(tally(sync.most_in(streaming), sync.size, need), clauses::acknowledged)
        } else if !copies.is_met() {
            before.stays(copies, clauses::acknowledged)
        } else if sync.fewest_in(streaming) < need {
            before.with(Verdict::StandbyDepends, copies, clauses::frozen)
        } else if self.is_paused && streaming.is_empty() && !net.registered.is_empty() {
            before.with(Verdict::Undetermined, copies, clauses::not_replaced)
        } else if self.is_paused {
            before.stays(copies, clauses::not_demoted)
        } else if self.beside_stopped.minus(reach).is_empty() {
            before.stays(copies, clauses::failsafe)
        } else {
            before.with(Verdict::Undetermined, copies, clauses::stopped_member)
        }
    }

    /// Returns the standbys that can win the leader lease. If there are none, returns the count and the explanation
    /// that say why.
    fn candidates(&self, net: &Net, before: &State, sync: Selection) -> Result<NodeSet, (Tally, Clause)> {
        let (allowed, otherwise): (NodeSet, Clause) = match self.mode {
            "off" => (net.servers, no_successor),
            "quorum" if sync.size > 0 => (before.in_sync, no_successor),
            _ => (sync.possible, clauses::no_synchronous),
        };
        let filters: [(NodeSet, Clause); 5] = [
            (net.up, no_successor),
            (net.registered, if self.is_failsafe { clauses::failsafe_fails } else { clauses::no_lease }),
            (allowed, otherwise),
            (net.servers.minus(self.nofailover), clauses::tagged),
            (net.servers.minus(self.lagging), clauses::lagging),
        ];
        let mut left = net.servers;
        for (passing, clause) in filters {
            left = left.and(passing);
            if left.is_empty() {
                return Err((tally(0, 1, 1), clause));
            }
        }
        if self.mode != "quorum" {
            return Ok(left);
        }
        // The standbys with which a candidate compares its position must overlap every set that can acknowledge a
        // commit.
        let need = sync.size.saturating_sub(self.sync_count) + 1;
        let compared = |node| net.reach(node).and(sync.certain).minus(self.nofailover).len();
        match left.iter().map(compared).max().unwrap_or(0) {
            most if most < need => Err((tally(most, sync.size, need), clauses::too_few_compared)),
            _ => Ok(left.iter().filter(|node| compared(*node) >= need).collect()),
        }
    }

    /// Returns the standbys that may have acknowledged a commit that the new primary lacks, or `None` if no commit
    /// is lost.
    fn lost_with(&self, net: &Net, before: &State, sync: Selection, new: NodeId) -> Option<NodeSet> {
        // A candidate ignores a `nofailover` member, even if that member is ahead.
        let ignored = net.servers.minus(net.reach(new)).or(self.nofailover);
        if net.reach(new).contains(before.primary) {
            None
        } else if !self.waits() {
            Some(NodeSet::EMPTY)
        } else if self.mode == "off" && sync.size == self.named_count && sync.most_in(ignored) == sync.size {
            let others = sync.possible.minus(sync.certain).and(ignored);
            first((sync.size - sync.certain.len()) as u32, others).map(|others| others.or(sync.certain))
        } else {
            before.in_sync.minus(ignored).is_empty().then_some(before.in_sync)
        }
    }

    /// Returns the state after the lease has expired and the standbys have raced for it.
    fn race(&self, net: &Net, before: &State) -> State {
        let sync = self.synchronous(before.primary, before.in_sync);
        let able = match self.candidates(net, before, sync) {
            Ok(able) => able,
            Err((tally, clause)) => {
                // In quorum mode, a demoted primary can provide the missing vote, unless it is ahead.
                let may_vote = tally.all > 1
                    && tally.margin() == -1
                    && !net.replicas(before.primary).and(net.registered).is_empty();
                return match may_vote {
                    true => before.with(Verdict::Undetermined, tally, undetermined),
                    false => before.with(Verdict::Stops, tally, clause),
                };
            }
        };
        let new = net.choose(able).unwrap_or(before.primary);
        let in_sync = net.replicas(new).and(net.registered);
        let copies = self.copies(net, in_sync);
        let mut state = before.passes_to(new, copies, clauses::promoted);
        // A standby yields to one that is further ahead, even if that one cannot acquire the lease.
        let rivals = match self.mode {
            "off" => net.servers.minus(NodeSet::only(before.primary)),
            "on" if sync.size == 1 => NodeSet::EMPTY,
            _ => sync.possible,
        };
        let rivals = rivals.minus(able).minus(self.nofailover).minus(self.lagging);
        if self.mode == "on" && sync.fewest_in(able) == 0 && copies.is_met() {
            let counted = tally(able.len(), sync.possible.len(), sync.possible.len());
            state = state.with(Verdict::StandbyDepends, counted, clauses::unknown_synchronous);
        } else if able.iter().any(|node| !net.reach(node).and(rivals).is_empty()) {
            state = state.with(Verdict::Undetermined, copies, undetermined);
        } else if able.and(before.in_sync).is_empty() && copies.is_met() {
            state = state.with(Verdict::Undetermined, copies, clauses::stale);
        }
        let lost_with = self.lost_with(net, before, sync, new);
        State { in_sync, registered: net.registered, lost_with, ..state }
    }
}

impl Controller for Patroni {
    fn settle(&self, net: &Net, before: &State) -> State {
        let is_primary = net.up.contains(before.primary) && before.verdict != Verdict::Stops;
        let reaches_all = before.registered.minus(net.reach(before.primary)).is_empty();
        if net.registered.contains(before.primary) {
            self.with_lease(net, before)
        } else if is_primary && (self.is_paused || self.is_failsafe && reaches_all) {
            self.without_store(net, before)
        } else if self.is_paused {
            before.with(Verdict::Stops, tally(0, 1, 1), clauses::not_promoted)
        } else {
            self.race(net, before)
        }
    }

    fn named(&self) -> NodeSet {
        self.named.iter().fold(NodeSet::EMPTY, |all, tier| all.or(*tier))
    }

    fn sentence(&self) -> Words {
        let lease = if self.is_paused {
            words!("Patroni is in maintenance mode, so it does not fail over.")
        } else if self.is_failsafe {
            words!("Patroni's primary must renew its lease in the store, or reach every other member.")
        } else {
            words!("Patroni's primary must renew its lease in the store.")
        };
        let commits = if !self.waits() {
            words!("Commits do not wait for a standby.")
        } else if self.mode == "off" {
            words!("Commits wait for {count} of synchronous_standby_names.", count = self.named_count)
        } else if self.is_strict {
            words!("Commits always wait for at least one standby.")
        } else {
            words!("Commits wait for a standby. If none is left, commits have a single copy.")
        };
        phrases::then(lease, commits)
    }

    fn assumptions(&self) -> Vec<Words> {
        let uses_wildcard = self.mode != "off" && self.waits() && self.is_strict && !self.nosync.is_empty();
        Vec::from_iter(uses_wildcard.then(|| words!("As in Patroni 4.1, a nosync standby is assumed to acknowledge commits in strict mode if no other standby is left. Later versions may block writes instead.")))
    }

    fn notes(&self) -> Vec<Words> {
        let mut notes = vec![words!(
            "The table does not cover two other ways to lose a commit: its wait for a standby is cancelled, or Patroni hangs on an asynchronous primary that has no watchdog."
        )];
        if !self.is_failsafe {
            notes.push(words!("With failsafe_mode enabled, the primary keeps accepting writes while the store is unavailable, provided that it reaches every other member."));
        }
        if self.mode == "on" && !self.sync.is_empty() {
            notes.push(words!("Patroni may choose other synchronous standbys later."));
        }
        notes
    }

    fn window(&self, is_cut_off: bool, _: Verdict) -> Option<Words> {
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

    fn remedy(&self) -> Option<Remedy> {
        let mode = (self.mode == "off").then(|| ("synchronous_mode", "on".into()));
        let commit = ["local", "off"].contains(&self.commit).then(|| ("synchronous_commit", "on".into()));
        let options: Vec<_> = mode.into_iter().chain(commit).collect();
        let effect =
            words!("Commits then wait for a synchronous standby, and only that one can be promoted.");
        (!options.is_empty()).then_some(Remedy { options, effect })
    }
}
