//! A Kafka broker. It takes its role from the controller's metadata and, as leader, advances the high watermark and
//! proposes ISR changes.

use super::spec::{Acks, AlterIsr, ForceElection, Heartbeat, Message, Set, ShutDown, Timer, Why};
use super::{Kafka, Partition, Record, Turn};
use crate::failover::config::{Config, Divergence};
use crate::failover::disk::{Disk, Write};
use crate::failover::primary::Concern;
use crate::failover::replica::Replica;
use crate::failover::shipping::{self, Shared};
use crate::model::{
    Command, Index, Input, LocalTime, NodeId, NodeSet, OutageCause, Outcome, Span, WritePath,
};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Broker {
    pub replica: Replica<Record>,
    /// Whether the broker's previous incarnation shut down cleanly.
    was_clean: bool,
    /// The latest partition metadata received from the controller.
    known: Partition,
    lead: Option<Lead>,
}

/// The state that only the leader has.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Lead {
    /// The leader's last log index when its epoch began.
    start: Index,
    /// The ISR that the leader has proposed for the next metadata version.
    proposed: Option<NodeSet>,
    /// For each broker, the last time at which it was fully caught up with the leader.
    caught_up: Vec<LocalTime>,
    /// For each broker, the log index that it must reach next, and the time at which the leader's log ended there.
    targets: Vec<(Index, LocalTime)>,
}

impl Broker {
    pub fn boot(disk: Disk<Record>, turn: &mut Turn<'_>) -> Self {
        let (mut replica, known) = (Replica::boot(disk, turn), Partition::default());
        let Record { life, is_clean, .. } = replica.disk.record;
        replica.incarnation = replica.incarnation.max(life + 1);
        turn.persist(
            &mut replica.disk,
            Write::Record(Record { life: replica.incarnation, ..Record::default() }),
        );
        let mut broker = Self { replica, was_clean: is_clean, known, lead: None };
        broker.maybe_truncate_to_watermark(turn);
        broker.send_heartbeat(turn);
        turn.set_timer(Timer::Writeback, turn.config.set.writeback);
        broker
    }

    pub fn step(&mut self, turn: &mut Turn<'_>, input: Input<Kafka>) {
        match input {
            Input::Message { from, message } => self.on_message(turn, from, message),
            Input::Timer(timer) => self.on_timer(turn, timer),
            Input::Request { id, op } => self.on_request(turn, Command { request: id, op }),
        }
        self.advance_watermark(turn);
    }

    pub fn leave(&mut self, turn: &mut Turn<'_>) {
        self.replica.flush(turn);
        // An incarnation that never registered must not mask an earlier unclean shutdown.
        let record =
            Record { is_clean: self.was_clean || self.known.version > 0, ..self.replica.disk.record.clone() };
        turn.persist(&mut self.replica.disk, Write::Record(record));
        turn.tell(turn.config.controllers, ShutDown { epoch: self.known.epoch });
    }

    pub fn write_path(&self, config: &Config<Set>) -> WritePath {
        let path = WritePath { controllers: (config.controllers, 1), ..WritePath::ALONE };
        let Some(lead) = self.lead.as_ref().filter(|_| config.set.acks == Acks::All) else { return path };
        let (in_sync, needed) = (self.known.isr.len() as u32, config.min_isr() as u32);
        WritePath {
            participants: self.known.isr.or(lead.proposed.unwrap_or_default()),
            obstacle: (in_sync < needed).then_some(OutageCause::TooFewInSync { in_sync, needed }),
            ..path
        }
    }

    /// Panics if the broker's role contradicts the metadata that it has received.
    pub fn invariants(&self, me: NodeId, config: &Config<Set>) {
        self.replica.invariants(me, config);
        let leader = self.replica.primary().map(|_| me).or(self.replica.upstream());
        assert!(leader == self.known.leader(), "disagrees with its metadata about the leader");
        assert!(self.lead.is_some() == (leader == Some(me)), "the leader's state does not match the role");
        assert!(
            self.known.lives.get(me.index()).is_none_or(|life| *life == self.replica.incarnation),
            "uses the metadata of another incarnation"
        );
        if let Some(lead) = &self.lead {
            assert!(lead.start <= self.replica.last(), "the leader has truncated its log");
            assert!(lead.proposed.is_none_or(|isr| isr.contains(me)), "proposes an ISR without itself");
        }
    }

    fn on_message(&mut self, turn: &mut Turn<'_>, from: NodeId, message: Message) {
        match message {
            Message::Metadata(metadata) => self.on_metadata(turn, from, metadata.partition),
            Message::Shipping(message) => {
                let is_current = matches!(message, shipping::Message::Fetch(ref fetch) if fetch.epoch == self.replica.epoch());
                self.replica.on_message(turn, from, message);
                if is_current {
                    self.maybe_expand(turn, from);
                }
            }
            Message::Heartbeat(_)
            | Message::AlterIsr(_)
            | Message::ShutDown(_)
            | Message::ForceElection(_) => {
                turn.because(Shared::Late { from });
            }
        }
    }

    fn on_timer(&mut self, turn: &mut Turn<'_>, timer: Timer) {
        match timer {
            Timer::Heartbeat => {
                turn.because(Why::SendHeartbeat {});
                self.send_heartbeat(turn);
                self.maybe_shrink(turn);
            }
            Timer::Writeback => {
                self.replica.flush(turn);
                turn.set_timer(Timer::Writeback, turn.config.set.writeback);
            }
            Timer::Promote => {
                turn.because(Why::AskForElection {});
                turn.tell(turn.config.controllers, ForceElection { epoch: self.known.epoch });
            }
            Timer::Shipping(shipping::Timer::Fetch) => self.replica.on_fetch_timer(turn),
            Timer::Shipping(shipping::Timer::Expire) => _ = self.replica.on_expire(turn, Outcome::Unknown),
            Timer::Session => turn.because(Shared::IgnoredTimer {}),
        }
    }

    fn on_request(&mut self, turn: &mut Turn<'_>, command: Command) {
        if !self.replica.admits(turn, command, self.lead.as_ref().map(|_| self.replica.disk.watermark)) {
            return;
        }
        let (set, size) = (turn.config.set_for(command.op), self.known.isr.len());
        if set.acks == Acks::All && size < turn.config.min_isr() {
            turn.because(Why::NotEnoughReplicas { size: size as u32, needed: turn.config.min_isr() as u32 });
            return turn.reply(command.request, Outcome::Refused);
        }
        let concern =
            Concern { copies: usize::from(set.acks == Acks::All), is_hidden: false, patience: set.delivery };
        self.replica.append(turn, command, concern);
    }

    fn on_metadata(&mut self, turn: &mut Turn<'_>, from: NodeId, partition: Partition) {
        let is_of_this_life = partition.lives.get(turn.me.index()) == Some(&self.replica.disk.record.life);
        if !is_of_this_life || partition.version <= self.known.version {
            return turn.because(Shared::Late { from });
        }
        turn.because(Why::LearnIsr { size: partition.isr.len() as u32 });
        let is_new = (partition.epoch, partition.has_leader) != (self.known.epoch, self.known.has_leader);
        self.known = partition;
        match (self.known.leader(), &mut self.lead) {
            (_, Some(lead)) if !is_new => lead.proposed = None,
            _ if !is_new => {}
            (Some(leader), _) if leader == turn.me => {
                self.replica.become_primary(turn, self.known.epoch);
                let (start, brokers) = (self.replica.last(), turn.config.servers.len());
                let (caught_up, targets) = (vec![turn.now; brokers], vec![(start, turn.now); brokers]);
                self.lead = Some(Lead { start, proposed: None, caught_up, targets });
            }
            (leader, _) => {
                self.lead = None;
                self.replica.detach(turn);
                if let Some(leader) = leader {
                    self.maybe_truncate_to_watermark(turn);
                    self.replica.become_follower(turn, leader, self.known.epoch);
                }
            }
        }
    }

    /// Truncates the log to the high watermark, as Kafka did before 0.11, if the `truncates-to-watermark` flaw is
    /// enabled.
    fn maybe_truncate_to_watermark(&mut self, turn: &mut Turn<'_>) {
        if turn.config.shipping.divergence == Divergence::Overlook {
            self.replica.truncate(turn, self.replica.disk.watermark);
        }
    }

    fn send_heartbeat(&self, turn: &mut Turn<'_>) {
        let beat = Heartbeat {
            epoch: self.known.epoch,
            life: self.replica.disk.record.life,
            is_clean: self.was_clean,
        };
        turn.tell(turn.config.controllers, beat);
        turn.set_timer(Timer::Heartbeat, turn.config.heartbeat().min(Span(turn.config.set.lag.0 / 2)));
    }

    /// Advances the high watermark to the last index stored by both the current and the proposed ISR, and
    /// acknowledges the completed writes.
    fn advance_watermark(&mut self, turn: &mut Turn<'_>) {
        let (Some(lead), Some(primary)) = (&self.lead, self.replica.primary()) else { return };
        let followers = self.known.isr.or(lead.proposed.unwrap_or_default()).minus(NodeSet::only(turn.me));
        let matched = |node| primary.progress.get(&node).map_or(Index(0), |progress| progress.matched);
        let held = followers.iter().map(matched).fold(self.replica.last(), Index::min);
        if held > self.replica.disk.watermark && self.known.isr.len() >= turn.config.min_isr() {
            turn.because(Why::AdvanceWatermark { watermark: held });
            turn.persist(&mut self.replica.disk, Write::Watermark(held));
        }
        let watermark = self.replica.disk.watermark;
        self.replica
            .answer(turn, Outcome::Done, |_, write| write.concern.copies == 0 || write.index <= watermark);
    }

    /// Records a follower's progress, and proposes adding it to the ISR once it has every entry that may be committed.
    fn maybe_expand(&mut self, turn: &mut Turn<'_>, follower: NodeId) {
        let progress = self.replica.primary().and_then(|primary| primary.progress.get(&follower));
        let (Some(lead), Some(progress)) = (&mut self.lead, progress) else { return };
        let (place, last) = (follower.index(), self.replica.last());
        // A late fetch of an earlier incarnation may report entries that the follower has since lost (KIP-903).
        if progress.connection < self.known.lives[place] {
            return;
        }
        if progress.matched >= lead.targets[place].0 {
            lead.caught_up[place] = if progress.matched == last { turn.now } else { lead.targets[place].1 };
            lead.targets[place] = (last, turn.now);
        }
        let has_all = progress.matched >= self.replica.disk.watermark.max(lead.start);
        if has_all && lead.proposed.is_none() && !self.known.isr.or(self.known.fenced).contains(follower) {
            turn.because(Why::Expand { follower });
            lead.caught_up[place] = turn.now;
            self.propose(turn, self.known.isr.or(NodeSet::only(follower)));
        }
    }

    /// Proposes an ISR without the lagging followers, or resends the pending proposal.
    fn maybe_shrink(&mut self, turn: &mut Turn<'_>) {
        let Some(lead) = &self.lead else { return };
        let lags =
            |node: &NodeId| *node != turn.me && turn.now - lead.caught_up[node.index()] > turn.config.set.lag;
        let lagging: NodeSet = self.known.isr.iter().filter(lags).collect();
        if let Some(isr) = lead.proposed {
            self.propose(turn, isr);
        } else if !lagging.is_empty() {
            lagging.iter().for_each(|follower| turn.because(Why::Shrink { follower }));
            self.propose(turn, self.known.isr.minus(lagging));
        }
    }

    fn propose(&mut self, turn: &mut Turn<'_>, isr: NodeSet) {
        self.lead.iter_mut().for_each(|lead| lead.proposed = Some(isr));
        turn.tell(
            turn.config.controllers,
            AlterIsr { epoch: self.known.epoch, version: self.known.version, isr },
        );
    }
}
