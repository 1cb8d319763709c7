//! The failover rule for one Kafka partition.
//!
//! The controller elects the first live member of the ISR, and only the controller can change the ISR. A leader that is
//! cut off from the controller does not learn that it has been replaced.

use crate::model::{NodeId, NodeSet};
use crate::scenario::{InputError, JsonCursor, LocalizedText, words};
use crate::survive::model::durability::DurabilityFix;
use crate::survive::model::finding::{AvailabilityVerdict, QuorumCount};
use crate::survive::model::options::OptionReader;
use crate::survive::model::partitions::TopicPartition;
use crate::survive::model::{Cluster, phrases};
use crate::survive::systems::failover::{FailoverPolicy, FailoverState, NodeConnectivity, tally_from_counts};

pub(super) const ACKS: &str = "acks";
pub(super) const MIN_ISR: &str = "min.insync.replicas";
pub(super) const UNCLEAN_ELECTION: &str = "unclean.leader.election.enable";
pub(super) const MIN_ISR_MAX: u32 = 100;
/// Kafka's internal topics. Their coordinators always wait for the whole ISR, regardless of the producers' `acks`.
pub(super) const INTERNAL_TOPIC_NAMES: [&str; 3] =
    ["__consumer_offsets", "__transaction_state", "__share_group_state"];

/// The replicas and settings of a partition.
#[derive(Clone)]
pub(super) struct KafkaPartition {
    pub acks: &'static str,
    /// The effective `min.insync.replicas`, which is capped at the number of replicas.
    pub min_isr: u32,
    /// Whether the configured `min.insync.replicas` applies to writes and exceeds the number of replicas.
    pub is_min_isr_capped: bool,
    pub allows_unclean_election: bool,
    /// The replicas, in order of preference as leader.
    pub leader_preference: Vec<NodeId>,
    pub replicas: NodeSet,
    /// The ISR before any failure. No other replica ever joins it as a follower.
    pub isr: NodeSet,
    /// The leader before any failure.
    pub leader: Option<NodeId>,
}

impl KafkaPartition {
    /// Creates a partition with a replica on every broker.
    pub(crate) fn new(cluster: &Cluster) -> Result<Self, InputError> {
        let brokers = NodeId::all(cluster.nodes.len()).filter(|id| !cluster.nodes[id.index()].arbiter);
        Self::from_replicas(cluster, brokers.collect(), NodeSet::EMPTY, &OptionReader(cluster))
    }

    /// Resolves the replicas and settings of a partition that the cluster lists. Paths in errors are relative to
    /// the partition.
    pub(crate) fn from_partition(cluster: &Cluster, partition: &TopicPartition) -> Result<Self, InputError> {
        let id = |name: &String| cluster.index_of(name).map(NodeId::at);
        JsonCursor::with_path("options", &partition.options.clone().into())
            .read_fields(&[MIN_ISR, UNCLEAN_ELECTION])?;
        let mut settings =
            Cluster { options: cluster.options.clone(), ..Cluster::new(cluster.system, Vec::new()) };
        settings.options.extend(partition.options.clone());
        if INTERNAL_TOPIC_NAMES.contains(&partition.topic.as_str()) {
            settings.options.insert(ACKS.into(), "all".into());
        }
        let order = partition.replicas.iter().filter_map(id).collect();
        let own = Self::from_replicas(
            cluster,
            order,
            partition.lagging.iter().filter_map(id).collect(),
            &OptionReader(&settings),
        )?;
        let in_sync = |name| id(name).filter(|id| own.isr.contains(*id)).or(own.leader);
        Ok(Self { leader: partition.leader.as_ref().and_then(in_sync), ..own })
    }

    fn from_replicas(
        cluster: &Cluster,
        leader_preference: Vec<NodeId>,
        lagging: NodeSet,
        options: &OptionReader<'_>,
    ) -> Result<Self, InputError> {
        let (acks, minimum) = (options.choice(ACKS)?, options.number(MIN_ISR, 1, 1, MIN_ISR_MAX)?);
        let isr = || {
            leader_preference
                .iter()
                .copied()
                .filter(|id| cluster.nodes[id.index()].started && !lagging.contains(*id))
        };
        Ok(Self {
            acks,
            min_isr: minimum.min(leader_preference.len() as u32),
            is_min_isr_capped: acks == "all" && minimum as usize > leader_preference.len(),
            allows_unclean_election: options.flag(UNCLEAN_ELECTION)?,
            replicas: leader_preference.iter().copied().collect(),
            isr: isr().collect(),
            leader: isr().next(),
            leader_preference,
        })
    }

    /// Whether a write waits for the whole ISR.
    pub(crate) fn waits_for_isr(&self) -> bool {
        self.acks == "all"
    }

    /// The ISR size that a write needs.
    pub(crate) fn required_isr_size(&self) -> usize {
        if self.waits_for_isr() { self.min_isr as usize } else { 1 }
    }

    /// Returns the indices of the partition's brokers, with the leader first and the others in order of preference.
    pub(crate) fn brokers(&self) -> Vec<usize> {
        let followers = self.leader_preference.iter().copied().filter(|id| Some(*id) != self.leader);
        self.leader.into_iter().chain(followers).map(NodeId::index).collect()
    }

    /// The state before any failure.
    pub(crate) fn initial_state(&self) -> FailoverState {
        let primary = self.leader.unwrap_or(self.leader_preference[0]);
        FailoverState::new(primary, self.isr.minus(NodeSet::only(primary)))
    }

    fn isr_tally(&self, followers: NodeSet) -> QuorumCount {
        tally_from_counts(1 + followers.len(), self.leader_preference.len(), self.required_isr_size())
    }

    fn preferred_leader(&self, candidates: NodeSet) -> Option<NodeId> {
        self.leader_preference.iter().copied().find(|id| candidates.contains(*id))
    }
}

/// Returns the setting changes that would protect acknowledged writes to these partitions.
pub(super) fn data_loss_remedy(partitions: &[KafkaPartition]) -> Option<DurabilityFix> {
    let (mut options, mut effects) = (Vec::new(), Vec::new());
    if !partitions.iter().all(KafkaPartition::waits_for_isr) {
        options.push((ACKS, "all".into()));
        effects.push(words!("Producers then wait until all in-sync replicas have each write."));
        // With a smaller ISR, a minimum of 2 would let a single failure stop writes.
        if partitions.iter().filter(|own| own.min_isr == 1).map(|own| own.isr.len()).min() > Some(2) {
            options.push((MIN_ISR, 2.into()));
            effects.push(words!("A leader with no in-sync follower rejects writes."));
        }
    }
    if partitions.iter().any(|own| own.allows_unclean_election) {
        options.push((UNCLEAN_ELECTION, false.into()));
        effects.push(words!("A partition that loses its whole ISR then stays offline."));
    }
    Some(DurabilityFix { options, explanation: effects.into_iter().reduce(phrases::join_sentences)? })
}

pub(super) fn power_failure_note() -> LocalizedText {
    words!(
        "The table does not cover power failures, in which the last member of the ISR can lose unflushed writes. Eligible leader replicas (ELR) with min.insync.replicas=2 protect against one such failure."
    )
}

fn describe_isr_size(who: LocalizedText, tally: QuorumCount) -> LocalizedText {
    tally.fill_template(who, text!("The ISR has {have} of {all} replicas, and a write needs {need}"))
}

fn describe_new_leader(who: LocalizedText, tally: QuorumCount) -> LocalizedText {
    phrases::join_sentences(words!("The controller elects a new leader."), describe_isr_size(who, tally))
}

fn describe_unfenced_leader(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("The controller elects a new leader but cannot notify the old leader")
}

fn describe_blocked_isr_shrink(
    _: LocalizedText,
    QuorumCount { available: have, total: all, .. }: QuorumCount,
) -> LocalizedText {
    words!("Only {have} of {all} in-sync replicas respond, and no controller can shrink the ISR", have, all)
}

fn describe_no_leader(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("The leader is down, and no in-sync replica can reach an active controller")
}

fn describe_offline_partition(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("The partition is already offline because it has no leader")
}

impl FailoverPolicy for KafkaPartition {
    fn settle(&self, net: &NodeConnectivity, before: &FailoverState) -> FailoverState {
        if self.leader.is_none() {
            return before.with_verdict(
                AvailabilityVerdict::Unavailable,
                tally_from_counts(0, self.leader_preference.len(), 1),
                describe_offline_partition,
            );
        }
        let (old, live, isr) = (before.primary, net.registered_servers, before.in_sync_replicas);
        let followers = |leader: NodeId| net.reachable_replicas(leader).and(live).and(self.isr);
        if live.contains(old) {
            let in_sync_replicas = followers(old);
            return FailoverState {
                in_sync_replicas,
                ..before.keep_primary(self.isr_tally(in_sync_replicas), describe_isr_size)
            };
        }
        let unclean = || self.preferred_leader(live).filter(|_| self.allows_unclean_election);
        let Some(new) = self.preferred_leader(live.and(isr)).or_else(unclean) else {
            let reached = tally_from_counts(
                1 + net.reachable_replicas(old).and(isr).len(),
                1 + isr.len(),
                1 + isr.len(),
            );
            return match net.running.contains(old) {
                true if self.waits_for_isr() && !reached.is_met() => {
                    before.keep_primary(reached, describe_blocked_isr_shrink)
                }
                true => before.keep_primary(self.isr_tally(isr), describe_isr_size),
                false => before.with_verdict(
                    AvailabilityVerdict::Unavailable,
                    tally_from_counts(0, 1 + isr.len(), 1),
                    describe_no_leader,
                ),
            };
        };
        let mut state = before.fail_over_to(new, self.isr_tally(followers(new)), describe_new_leader);
        // The old leader keeps acknowledging writes if it does not have to wait for a follower.
        if net.running.contains(old) && (!self.waits_for_isr() || isr.is_empty() && self.min_isr == 1) {
            (state.verdict, state.explanation) = (AvailabilityVerdict::SplitBrain, describe_unfenced_leader);
        }
        let replicas_with_lost_write =
            if self.waits_for_isr() { (!isr.contains(new)).then_some(isr) } else { Some(NodeSet::EMPTY) };
        FailoverState { in_sync_replicas: followers(new), replicas_with_lost_write, ..state }
    }

    /// Reports when consumers stall. The high watermark waits for the whole ISR, and does not advance while the ISR
    /// is below its minimum size (`Partition.maybeIncrementLeaderHW`).
    fn impairment(&self, net: &NodeConnectivity, state: &FailoverState) -> Option<LocalizedText> {
        let is_stalled = 1 + state.in_sync_replicas.len() < self.min_isr as usize
            || !state.in_sync_replicas.minus(net.reachable_from(state.primary)).is_empty();
        is_stalled.then(|| {
            words!("With acks=1, records are accepted, but consumers cannot read them until replicas return.")
        })
    }

    fn warnings(&self) -> Vec<LocalizedText> {
        Vec::from_iter((!self.waits_for_isr() && self.min_isr > 1).then(|| {
            words!("With acks=1, consumers see no new records while the ISR is below min.insync.replicas.")
        }))
    }

    fn data_caveat(&self) -> Option<LocalizedText> {
        if self.allows_unclean_election {
            return Some(words!("Unclean elections are on, so losing a whole ISR can lose writes."));
        }
        (self.waits_for_isr() && self.min_isr == 1 && self.leader_preference.len() > 2)
            .then(|| words!("With min.insync.replicas=1, the leader may have the only copy of a write."))
    }

    fn sentence(&self) -> LocalizedText {
        match self.waits_for_isr() {
            true => words!(
                "With acks=all, Kafka acknowledges a write once all in-sync replicas (the ISR) have it. The minimum ISR size is {need}.",
                need = self.min_isr
            ),
            false => words!("With acks=1, a write needs only the leader. Internal topics use acks=all."),
        }
    }

    fn assumptions(&self) -> Vec<LocalizedText> {
        self.is_min_isr_capped.then(|| words!("min.insync.replicas exceeds the replication factor, so it is capped at {need}, as in Kafka 3.7 and later. Earlier versions reject every write with acks=all.", need = self.min_isr)).into_iter().collect()
    }

    fn notes(&self) -> Vec<LocalizedText> {
        vec![
            words!("The results are for one partition that has a replica on every broker."),
            power_failure_note(),
        ]
    }

    fn window(&self, _: bool, _: AvailabilityVerdict) -> Option<LocalizedText> {
        self.waits_for_isr().then(|| words!("An unclean election chooses a replica outside the ISR."))
    }

    fn forwards(&self) -> bool {
        false
    }

    fn drains(&self) -> bool {
        false
    }

    fn remedy(&self) -> Option<DurabilityFix> {
        data_loss_remedy(std::slice::from_ref(self))
    }
}
