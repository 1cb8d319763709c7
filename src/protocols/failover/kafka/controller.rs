//! The Kafka controller, which stores the ISR, fences unresponsive brokers and elects leaders.

use super::spec::{AlterIsr, Heartbeat, Message, Metadata, Set, Timer, Why};
use super::{KafkaDiskRecord, PartitionMetadata, StepContext};
use crate::failover::config::Config;
use crate::failover::disk::{Disk, Write};
use crate::failover::shipping::Shared;
use crate::model::{Ballot, Index, LocalTime, NodeId, NodeSet, Span};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Controller {
    disk: Disk<KafkaDiskRecord>,
    /// The time of each broker's last heartbeat.
    last_heartbeat_at: Vec<LocalTime>,
}

impl PartitionMetadata {
    fn set_isr(&mut self, isr: NodeSet, config: &Config<Set>) {
        let is_stopped = config.settings.eligible && isr.len() < config.min_isr();
        self.eligible_leaders =
            if is_stopped { self.eligible_leaders.or(self.isr).minus(isr) } else { NodeSet::EMPTY };
        self.isr = isr;
    }

    /// Takes a broker out of the ISR. Without eligible leader replicas, the last member stays.
    fn remove_from_isr(&mut self, broker: NodeId, config: &Config<Set>) {
        let rest = self.isr.minus(NodeSet::only(broker));
        if config.settings.eligible || !rest.is_empty() {
            self.set_isr(rest, config);
        }
        self.has_leader &= self.epoch.node() != broker;
    }

    /// Returns the brokers that are eligible in a clean leader election.
    fn clean_election_candidates(&self) -> NodeSet {
        let last = NodeSet::only(self.epoch.node());
        [self.isr, self.eligible_leaders].into_iter().find(|set| !set.is_empty()).unwrap_or(last)
    }

    /// The brokers that may be elected when the leader is gone.
    pub(super) fn successors(&self, config: &Config<Set>) -> NodeSet {
        let (mut next, gone) = (self.clone(), self.leader().into_iter().collect());
        self.leader().into_iter().for_each(|leader| next.remove_from_isr(leader, config));
        let is_vacant = next.clean_election_candidates().minus(self.fenced).minus(gone).is_empty();
        if is_vacant && config.settings.unclean { config.servers } else { next.clean_election_candidates() }
    }

    /// Elects a leader if there is none. Logs are not compared. `forced` is the choice of an operator.
    fn maybe_elect(&mut self, ctx: &mut StepContext<'_>, forced: Option<NodeId>) {
        let config = ctx.config;
        let clean = self.clean_election_candidates();
        let first_live = |set: NodeSet| set.minus(self.fenced).iter().next();
        let unclean = || forced.or(first_live(config.servers).filter(|_| config.settings.unclean));
        let Some(leader) = first_live(clean).or_else(unclean).filter(|_| !self.has_leader) else { return };
        if !self.isr.contains(leader) {
            self.set_isr(NodeSet::only(leader), config);
        }
        (self.epoch, self.has_leader) = (Ballot::new(self.epoch.round() + 1, leader), true);
        if clean.contains(leader) {
            ctx.because(Why::Elect { leader, epoch: self.epoch });
        } else {
            ctx.because(Why::ElectUnclean { leader, epoch: self.epoch });
            self.eligible_leaders = NodeSet::EMPTY;
        }
    }
}

impl Controller {
    pub(crate) fn boot(mut disk: Disk<KafkaDiskRecord>, ctx: &mut StepContext<'_>) -> Self {
        let brokers = ctx.config.servers;
        ctx.because(Shared::Start { last: Index(0) });
        if disk.record.partition.version == 0 {
            let (epoch, broker_incarnations) =
                (Ballot::new(1, ctx.config.initial_primary), vec![0; brokers.len()]);
            let partition = PartitionMetadata {
                version: 1,
                epoch,
                has_leader: true,
                isr: brokers,
                broker_incarnations,
                ..PartitionMetadata::default()
            };
            ctx.persist(
                &mut disk,
                Write::Record(KafkaDiskRecord { partition, ..KafkaDiskRecord::default() }),
            );
        }
        ctx.set_timer(Timer::Session, ctx.config.settings.session);
        Self { disk, last_heartbeat_at: vec![ctx.now; brokers.len()] }
    }

    pub(crate) const fn partition(&self) -> &PartitionMetadata {
        &self.disk.record.partition
    }

    pub(crate) fn on_timer(&mut self, ctx: &mut StepContext<'_>, timer: Timer) {
        if timer != Timer::Session {
            return ctx.because(Shared::IgnoredTimer {});
        }
        let (session, now) = (ctx.config.settings.session, ctx.now);
        let live = ctx.config.servers.minus(self.partition().fenced);
        let oldest = live.iter().min_by_key(|broker| self.last_heartbeat_at[broker.index()]);
        let silence = oldest.map_or(Span(0), |broker| now - self.last_heartbeat_at[broker.index()]);
        match oldest.filter(|_| silence >= session) {
            Some(broker) => self.fence(ctx, broker),
            None => ctx.because(Why::SessionsHold {}),
        }
        ctx.set_timer(Timer::Session, Span(session.0.saturating_sub(silence.0).max(1_000)));
    }

    pub(crate) fn on_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: Message) {
        let mut partition = self.partition().clone();
        match message {
            Message::Heartbeat(heartbeat) => self.on_heartbeat(ctx, from, &heartbeat),
            Message::AlterIsr(proposal) => self.on_alter_isr(ctx, from, &proposal),
            Message::ShutDown(_) => self.fence(ctx, from),
            Message::ForceElection(_) if partition.has_leader || partition.fenced.contains(from) => {
                ctx.because(Why::RefuseElection { broker: from });
            }
            Message::ForceElection(order) if order.epoch == partition.epoch => {
                partition.maybe_elect(ctx, Some(from));
                self.publish_metadata(ctx, partition);
            }
            Message::ForceElection(_) | Message::Metadata(_) | Message::Shipping(_) => {
                ctx.because(Shared::Late { from })
            }
        }
    }

    fn on_heartbeat(&mut self, ctx: &mut StepContext<'_>, broker: NodeId, heartbeat: &Heartbeat) {
        let mut partition = self.partition().clone();
        let before = std::mem::replace(&mut partition.broker_incarnations[broker.index()], heartbeat.life);
        let has_restarted = before != heartbeat.life && before > 0;
        // Only one incarnation has a session at a time. This also rejects a late heartbeat of an earlier one.
        if has_restarted && !partition.fenced.contains(broker) {
            return ctx.because(Why::RefuseRegistration { broker });
        }
        self.last_heartbeat_at[broker.index()] = ctx.now;
        if !partition.fenced.remove(broker) && before == heartbeat.life {
            ctx.because(Why::RenewSession { broker });
            return ctx.send(broker, Metadata { partition });
        }
        ctx.because(Why::Register { broker });
        // After an unclean shutdown, a broker may have lost entries.
        if has_restarted && !heartbeat.is_clean {
            partition.eligible_leaders.remove(broker);
        }
        partition.maybe_elect(ctx, None);
        self.publish_metadata(ctx, partition);
    }

    fn on_alter_isr(&mut self, ctx: &mut StepContext<'_>, from: NodeId, proposal: &AlterIsr) {
        let mut partition = self.partition().clone();
        if partition.leader() != Some(from) || proposal.version != partition.version {
            ctx.because(Shared::Late { from });
            return ctx.send(from, Metadata { partition });
        }
        // Increment the version even if the ISR is unchanged, so that the leader knows that its proposal was processed.
        partition.set_isr(proposal.isr.minus(partition.fenced), ctx.config);
        ctx.because(Why::RecordIsr { size: partition.isr.len() as u32 });
        self.publish_metadata(ctx, partition);
    }

    fn fence(&mut self, ctx: &mut StepContext<'_>, broker: NodeId) {
        ctx.because(Why::Fence { broker });
        let mut partition = self.partition().clone();
        partition.fenced.insert(broker);
        partition.remove_from_isr(broker, ctx.config);
        partition.maybe_elect(ctx, None);
        self.publish_metadata(ctx, partition);
    }

    /// Persists the next version of the partition metadata and sends it to all brokers.
    fn publish_metadata(&mut self, ctx: &mut StepContext<'_>, mut partition: PartitionMetadata) {
        partition.version += 1;
        ctx.persist(
            &mut self.disk,
            Write::Record(KafkaDiskRecord { partition: partition.clone(), ..KafkaDiskRecord::default() }),
        );
        ctx.broadcast(ctx.config.servers, Metadata { partition });
    }
}
