//! The failover rule for one Kafka partition.
//!
//! The controller elects the first live member of the ISR, and only the controller can change the ISR. A leader that is
//! cut off from the controller does not learn that it has been replaced.

use crate::model::{NodeId, NodeSet};
use crate::scenario::{Place, Refusal, Words, words};
use crate::survive::model::durability::Remedy;
use crate::survive::model::finding::{Tally, Verdict};
use crate::survive::model::options::Options;
use crate::survive::model::partitions::Partition;
use crate::survive::model::{Cluster, phrases};
use crate::survive::systems::failover::{Controller, Net, State, tally};

pub(super) const ACKS: &str = "acks";
pub(super) const MIN_ISR: &str = "min.insync.replicas";
pub(super) const UNCLEAN: &str = "unclean.leader.election.enable";
pub(super) const MIN_ISR_MAX: u32 = 100;
/// Kafka's internal topics. Their coordinators always wait for the whole ISR, regardless of the producers' `acks`.
pub(super) const INTERNAL: [&str; 3] = ["__consumer_offsets", "__transaction_state", "__share_group_state"];

/// The replicas and settings of a partition.
#[derive(Clone)]
pub(super) struct Kafka {
    pub acks: &'static str,
    /// The effective `min.insync.replicas`, which is capped at the number of replicas.
    pub min_isr: u32,
    /// Whether the configured `min.insync.replicas` applies to writes and exceeds the number of replicas.
    pub is_capped: bool,
    pub is_unclean: bool,
    /// The replicas, in order of preference as leader.
    pub order: Vec<NodeId>,
    pub replicas: NodeSet,
    /// The ISR before any failure. No other replica ever joins it as a follower.
    pub isr: NodeSet,
    /// The leader before any failure.
    pub leader: Option<NodeId>,
}

impl Kafka {
    /// Creates a partition with a replica on every broker.
    pub fn new(cluster: &Cluster) -> Result<Self, Refusal> {
        let brokers = NodeId::all(cluster.nodes.len()).filter(|id| !cluster.nodes[id.index()].arbiter);
        Self::on(cluster, brokers.collect(), NodeSet::EMPTY, &Options(cluster))
    }

    /// Resolves the replicas and settings of a partition that the cluster lists. Paths in errors are relative to
    /// the partition.
    pub fn of(cluster: &Cluster, partition: &Partition) -> Result<Self, Refusal> {
        let id = |name: &String| cluster.index_of(name).map(NodeId::at);
        Place::named("options", &partition.options.clone().into()).fields(&[MIN_ISR, UNCLEAN])?;
        let mut settings =
            Cluster { options: cluster.options.clone(), ..Cluster::new(cluster.system, Vec::new()) };
        settings.options.extend(partition.options.clone());
        if INTERNAL.contains(&partition.topic.as_str()) {
            settings.options.insert(ACKS.into(), "all".into());
        }
        let order = partition.replicas.iter().filter_map(id).collect();
        let own =
            Self::on(cluster, order, partition.lagging.iter().filter_map(id).collect(), &Options(&settings))?;
        let in_sync = |name| id(name).filter(|id| own.isr.contains(*id)).or(own.leader);
        Ok(Self { leader: partition.leader.as_ref().and_then(in_sync), ..own })
    }

    fn on(
        cluster: &Cluster,
        order: Vec<NodeId>,
        lagging: NodeSet,
        options: &Options<'_>,
    ) -> Result<Self, Refusal> {
        let (acks, minimum) = (options.choice(ACKS)?, options.number(MIN_ISR, 1, 1, MIN_ISR_MAX)?);
        let isr =
            || order.iter().copied().filter(|id| cluster.nodes[id.index()].started && !lagging.contains(*id));
        Ok(Self {
            acks,
            min_isr: minimum.min(order.len() as u32),
            is_capped: acks == "all" && minimum as usize > order.len(),
            is_unclean: options.flag(UNCLEAN)?,
            replicas: order.iter().copied().collect(),
            isr: isr().collect(),
            leader: isr().next(),
            order,
        })
    }

    /// Whether a write waits for the whole ISR.
    pub fn waits(&self) -> bool {
        self.acks == "all"
    }

    /// The ISR size that a write needs.
    pub fn need(&self) -> usize {
        if self.waits() { self.min_isr as usize } else { 1 }
    }

    /// Returns the indices of the partition's brokers, with the leader first and the others in order of preference.
    pub fn brokers(&self) -> Vec<usize> {
        let followers = self.order.iter().copied().filter(|id| Some(*id) != self.leader);
        self.leader.into_iter().chain(followers).map(NodeId::index).collect()
    }

    /// The state before any failure.
    pub fn start(&self) -> State {
        let primary = self.leader.unwrap_or(self.order[0]);
        State::new(primary, self.isr.minus(NodeSet::only(primary)))
    }

    fn copies(&self, followers: NodeSet) -> Tally {
        tally(1 + followers.len(), self.order.len(), self.need())
    }

    fn preferred(&self, candidates: NodeSet) -> Option<NodeId> {
        self.order.iter().copied().find(|id| candidates.contains(*id))
    }
}

/// Returns the setting changes that would protect acknowledged writes to these partitions.
pub(super) fn remedy(partitions: &[Kafka]) -> Option<Remedy> {
    let (mut options, mut effects) = (Vec::new(), Vec::new());
    if !partitions.iter().all(Kafka::waits) {
        options.push((ACKS, "all".into()));
        effects.push(words!("Producers then wait until all in-sync replicas have each write."));
        // With a smaller ISR, a minimum of 2 would let a single failure stop writes.
        if partitions.iter().filter(|own| own.min_isr == 1).map(|own| own.isr.len()).min() > Some(2) {
            options.push((MIN_ISR, 2.into()));
            effects.push(words!("A leader with no in-sync follower rejects writes."));
        }
    }
    if partitions.iter().any(|own| own.is_unclean) {
        options.push((UNCLEAN, false.into()));
        effects.push(words!("A partition that loses its whole ISR then stays offline."));
    }
    Some(Remedy { options, effect: effects.into_iter().reduce(phrases::then)? })
}

pub(super) fn power_failure() -> Words {
    words!(
        "The table does not cover power failures, in which the last member of the ISR can lose unflushed writes. Eligible leader replicas (ELR) with min.insync.replicas=2 protect against one such failure."
    )
}

fn isr_size(_: Words, Tally { have, all, need }: Tally) -> Words {
    words!("The ISR has {have} of {all} replicas, and a write needs {need}", have, all, need)
}

fn elected(who: Words, tally: Tally) -> Words {
    phrases::then(words!("The controller elects a new leader."), isr_size(who, tally))
}

fn unfenced(_: Words, _: Tally) -> Words {
    words!("The controller elects a new leader but cannot notify the old leader")
}

fn cannot_shrink(_: Words, Tally { have, all, .. }: Tally) -> Words {
    words!("Only {have} of {all} in-sync replicas respond, and no controller can shrink the ISR", have, all)
}

fn no_leader(_: Words, _: Tally) -> Words {
    words!("The leader is down, and no in-sync replica can reach an active controller")
}

fn offline(_: Words, _: Tally) -> Words {
    words!("The partition is already offline because it has no leader")
}

impl Controller for Kafka {
    fn settle(&self, net: &Net, before: &State) -> State {
        if self.leader.is_none() {
            return before.with(Verdict::Stops, tally(0, self.order.len(), 1), offline);
        }
        let (old, live, isr) = (before.primary, net.registered, before.in_sync);
        let followers = |leader: NodeId| net.replicas(leader).and(live).and(self.isr);
        if live.contains(old) {
            let in_sync = followers(old);
            return State { in_sync, ..before.stays(self.copies(in_sync), isr_size) };
        }
        let unclean = || self.preferred(live).filter(|_| self.is_unclean);
        let Some(new) = self.preferred(live.and(isr)).or_else(unclean) else {
            let reached = tally(1 + net.replicas(old).and(isr).len(), 1 + isr.len(), 1 + isr.len());
            return match net.up.contains(old) {
                true if self.waits() && !reached.is_met() => before.stays(reached, cannot_shrink),
                true => before.stays(self.copies(isr), isr_size),
                false => before.with(Verdict::Stops, tally(0, 1 + isr.len(), 1), no_leader),
            };
        };
        let mut state = before.passes_to(new, self.copies(followers(new)), elected);
        // The old leader keeps acknowledging writes if it does not have to wait for a follower.
        if net.up.contains(old) && (!self.waits() || isr.is_empty() && self.min_isr == 1) {
            (state.verdict, state.clause) = (Verdict::BothSides, unfenced);
        }
        let lost_with = if self.waits() { (!isr.contains(new)).then_some(isr) } else { Some(NodeSet::EMPTY) };
        State { in_sync: followers(new), lost_with, ..state }
    }

    /// Reports when consumers stall. The high watermark waits for the whole ISR, and does not advance while the ISR
    /// is below its minimum size (`Partition.maybeIncrementLeaderHW`).
    fn impairment(&self, net: &Net, state: &State) -> Option<Words> {
        let is_stalled = 1 + state.in_sync.len() < self.min_isr as usize
            || !state.in_sync.minus(net.reach(state.primary)).is_empty();
        is_stalled.then(|| {
            words!("With acks=1, records are accepted, but consumers cannot read them until replicas return.")
        })
    }

    fn warnings(&self) -> Vec<Words> {
        Vec::from_iter((!self.waits() && self.min_isr > 1).then(|| {
            words!("With acks=1, consumers see no new records while the ISR is below min.insync.replicas.")
        }))
    }

    fn data_caveat(&self) -> Option<Words> {
        if self.is_unclean {
            return Some(words!("Unclean elections are on, so losing a whole ISR can lose writes."));
        }
        (self.waits() && self.min_isr == 1 && self.order.len() > 2)
            .then(|| words!("With min.insync.replicas=1, the leader may have the only copy of a write."))
    }

    fn sentence(&self) -> Words {
        match self.waits() {
            true => words!(
                "With acks=all, Kafka acknowledges a write once all in-sync replicas (the ISR) have it. The minimum ISR size is {need}.",
                need = self.min_isr
            ),
            false => words!("With acks=1, a write needs only the leader. Internal topics use acks=all."),
        }
    }

    fn assumptions(&self) -> Vec<Words> {
        self.is_capped.then(|| words!("min.insync.replicas exceeds the replication factor, so it is capped at {need}, as in Kafka 3.7 and later. Earlier versions reject every write with acks=all.", need = self.min_isr)).into_iter().collect()
    }

    fn notes(&self) -> Vec<Words> {
        vec![words!("The results are for one partition that has a replica on every broker."), power_failure()]
    }

    fn window(&self, _: bool, _: Verdict) -> Option<Words> {
        self.waits().then(|| words!("An unclean election chooses a replica outside the ISR."))
    }

    fn forwards(&self) -> bool {
        false
    }

    fn drains(&self) -> bool {
        false
    }

    fn remedy(&self) -> Option<Remedy> {
        remedy(std::slice::from_ref(self))
    }
}
