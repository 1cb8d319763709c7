//! The Kafka controller, which stores the ISR, fences unresponsive brokers and elects leaders.

use super::spec::{AlterIsr, Heartbeat, Message, Metadata, Set, Timer, Why};
use super::{Partition, Record, Turn};
use crate::failover::config::Config;
use crate::failover::disk::{Disk, Write};
use crate::failover::shipping::Shared;
use crate::model::{Ballot, Index, LocalTime, NodeId, NodeSet, Span};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Controller {
    disk: Disk<Record>,
    /// The time of each broker's last heartbeat.
    heard: Vec<LocalTime>,
}

impl Partition {
    fn set_isr(&mut self, isr: NodeSet, config: &Config<Set>) {
        let is_stopped = config.set.eligible && isr.len() < config.min_isr();
        self.eligible = if is_stopped { self.eligible.or(self.isr).minus(isr) } else { NodeSet::EMPTY };
        self.isr = isr;
    }

    /// Takes a broker out of the ISR. Without eligible leader replicas, the last member stays.
    fn remove(&mut self, broker: NodeId, config: &Config<Set>) {
        let rest = self.isr.minus(NodeSet::only(broker));
        if config.set.eligible || !rest.is_empty() {
            self.set_isr(rest, config);
        }
        self.has_leader &= self.epoch.node() != broker;
    }

    /// Returns the brokers that are eligible in a clean leader election.
    fn clean(&self) -> NodeSet {
        let last = NodeSet::only(self.epoch.node());
        [self.isr, self.eligible].into_iter().find(|set| !set.is_empty()).unwrap_or(last)
    }

    /// The brokers that may be elected when the leader is gone.
    pub(super) fn successors(&self, config: &Config<Set>) -> NodeSet {
        let (mut next, gone) = (self.clone(), self.leader().into_iter().collect());
        self.leader().into_iter().for_each(|leader| next.remove(leader, config));
        let is_vacant = next.clean().minus(self.fenced).minus(gone).is_empty();
        if is_vacant && config.set.unclean { config.servers } else { next.clean() }
    }

    /// Elects a leader if there is none. Logs are not compared. `forced` is the choice of an operator.
    fn maybe_elect(&mut self, turn: &mut Turn<'_>, forced: Option<NodeId>) {
        let config = turn.config;
        let clean = self.clean();
        let first_live = |set: NodeSet| set.minus(self.fenced).iter().next();
        let unclean = || forced.or(first_live(config.servers).filter(|_| config.set.unclean));
        let Some(leader) = first_live(clean).or_else(unclean).filter(|_| !self.has_leader) else { return };
        if !self.isr.contains(leader) {
            self.set_isr(NodeSet::only(leader), config);
        }
        (self.epoch, self.has_leader) = (Ballot::new(self.epoch.round() + 1, leader), true);
        if clean.contains(leader) {
            turn.because(Why::Elect { leader, epoch: self.epoch });
        } else {
            turn.because(Why::ElectUnclean { leader, epoch: self.epoch });
            self.eligible = NodeSet::EMPTY;
        }
    }
}

impl Controller {
    pub fn boot(mut disk: Disk<Record>, turn: &mut Turn<'_>) -> Self {
        let brokers = turn.config.servers;
        turn.because(Shared::Start { last: Index(0) });
        if disk.record.partition.version == 0 {
            let (epoch, lives) = (Ballot::new(1, turn.config.first), vec![0; brokers.len()]);
            let partition = Partition {
                version: 1,
                epoch,
                has_leader: true,
                isr: brokers,
                lives,
                ..Partition::default()
            };
            turn.persist(&mut disk, Write::Record(Record { partition, ..Record::default() }));
        }
        turn.set_timer(Timer::Session, turn.config.set.session);
        Self { disk, heard: vec![turn.now; brokers.len()] }
    }

    pub const fn partition(&self) -> &Partition {
        &self.disk.record.partition
    }

    pub fn on_timer(&mut self, turn: &mut Turn<'_>, timer: Timer) {
        if timer != Timer::Session {
            return turn.because(Shared::IgnoredTimer {});
        }
        let (session, now) = (turn.config.set.session, turn.now);
        let live = turn.config.servers.minus(self.partition().fenced);
        let oldest = live.iter().min_by_key(|broker| self.heard[broker.index()]);
        let silence = oldest.map_or(Span(0), |broker| now - self.heard[broker.index()]);
        match oldest.filter(|_| silence >= session) {
            Some(broker) => self.fence(turn, broker),
            None => turn.because(Why::SessionsHold {}),
        }
        turn.set_timer(Timer::Session, Span(session.0.saturating_sub(silence.0).max(1_000)));
    }

    pub fn on_message(&mut self, turn: &mut Turn<'_>, from: NodeId, message: Message) {
        let mut partition = self.partition().clone();
        match message {
            Message::Heartbeat(beat) => self.on_heartbeat(turn, from, &beat),
            Message::AlterIsr(proposal) => self.on_alter_isr(turn, from, &proposal),
            Message::ShutDown(_) => self.fence(turn, from),
            Message::ForceElection(_) if partition.has_leader || partition.fenced.contains(from) => {
                turn.because(Why::RefuseElection { broker: from });
            }
            Message::ForceElection(order) if order.epoch == partition.epoch => {
                partition.maybe_elect(turn, Some(from));
                self.record(turn, partition);
            }
            Message::ForceElection(_) | Message::Metadata(_) | Message::Shipping(_) => {
                turn.because(Shared::Late { from })
            }
        }
    }

    fn on_heartbeat(&mut self, turn: &mut Turn<'_>, broker: NodeId, beat: &Heartbeat) {
        let mut partition = self.partition().clone();
        let before = std::mem::replace(&mut partition.lives[broker.index()], beat.life);
        let has_restarted = before != beat.life && before > 0;
        // Only one incarnation has a session at a time. This also rejects a late heartbeat of an earlier one.
        if has_restarted && !partition.fenced.contains(broker) {
            return turn.because(Why::RefuseRegistration { broker });
        }
        self.heard[broker.index()] = turn.now;
        if !partition.fenced.remove(broker) && before == beat.life {
            turn.because(Why::RenewSession { broker });
            return turn.send(broker, Metadata { partition });
        }
        turn.because(Why::Register { broker });
        // After an unclean shutdown, a broker may have lost entries.
        if has_restarted && !beat.is_clean {
            partition.eligible.remove(broker);
        }
        partition.maybe_elect(turn, None);
        self.record(turn, partition);
    }

    fn on_alter_isr(&mut self, turn: &mut Turn<'_>, from: NodeId, proposal: &AlterIsr) {
        let mut partition = self.partition().clone();
        if partition.leader() != Some(from) || proposal.version != partition.version {
            turn.because(Shared::Late { from });
            return turn.send(from, Metadata { partition });
        }
        // Increment the version even if the ISR is unchanged, so that the leader knows that its proposal was processed.
        partition.set_isr(proposal.isr.minus(partition.fenced), turn.config);
        turn.because(Why::RecordIsr { size: partition.isr.len() as u32 });
        self.record(turn, partition);
    }

    fn fence(&mut self, turn: &mut Turn<'_>, broker: NodeId) {
        turn.because(Why::Fence { broker });
        let mut partition = self.partition().clone();
        partition.fenced.insert(broker);
        partition.remove(broker, turn.config);
        partition.maybe_elect(turn, None);
        self.record(turn, partition);
    }

    /// Persists the next version of the partition metadata and sends it to all brokers.
    fn record(&mut self, turn: &mut Turn<'_>, mut partition: Partition) {
        partition.version += 1;
        turn.persist(
            &mut self.disk,
            Write::Record(Record { partition: partition.clone(), ..Record::default() }),
        );
        turn.tell(turn.config.servers, Metadata { partition });
    }
}
