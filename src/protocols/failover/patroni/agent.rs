//! A member: its database, and the agent that keeps the lease, follows the leader, or demotes it.

use super::race::Race;
use super::spec::{
    Acquire, Failover, Failsafe, FailsafeSeen, Message, Poll, Release, Renew, Set, Timer, View, Why,
};
use super::synchronous::Synchronous;
use super::{Keys, Patroni, Turn};
use crate::failover::config::Config;
use crate::failover::disk::{Disk, Write};
use crate::failover::primary::Concern;
use crate::failover::replica::Replica;
use crate::failover::shipping::{self, Shared};
use crate::model::{Command, Index, Input, LocalTime, NodeId, NodeSet, Outcome, Span};

/// A database with its agent.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Member {
    pub replica: Replica<Keys>,
    pub synchronous: Synchronous,
    pub race: Option<Race>,
    /// The time at which it sent the last request that has renewed its lease.
    renewed: LocalTime,
    /// The start of a failsafe check, and the members that have not answered it.
    check: Option<(LocalTime, NodeSet)>,
    /// The time until which it takes a primary without a lease for the leader.
    failsafe_until: LocalTime,
    /// The revision at which it has requested the lease in this round of its loop.
    requested: Option<u32>,
}

impl Member {
    pub fn boot(disk: Disk<Keys>, turn: &mut Turn<'_>) -> Self {
        let (replica, synchronous) = (Replica::boot(disk, turn), Synchronous::default());
        let mut member = Self {
            replica,
            synchronous,
            race: None,
            renewed: LocalTime(0),
            check: None,
            failsafe_until: LocalTime(0),
            requested: None,
        };
        member.cycle(turn);
        member
    }

    pub fn step(&mut self, turn: &mut Turn<'_>, input: Input<Patroni>) {
        match input {
            Input::Message { from, message } => self.on_message(turn, from, message),
            Input::Timer(timer) => self.on_timer(turn, timer),
            Input::Request { id, op } => self.on_request(turn, Command { request: id, op }),
        }
        let (among, waits) = self.synchronous.acknowledgers(turn.config);
        self.replica.answer(turn, Outcome::Done, |primary, write| !waits || primary.is_held(write, among));
    }

    /// Panics if its state contradicts the keys that it has read.
    pub fn invariants(&self, me: NodeId, config: &Config<Set>) {
        self.replica.invariants(me, config);
        self.keys().invariants(config);
        assert!(self.is_sync_key_true(), "the database waits for a standby that the store does not name");
        assert!(
            self.requested <= Some(self.keys().revision),
            "has requested the lease at an unknown revision"
        );
        assert!(
            self.replica.primary().is_none() || me == config.first || config.promotable().contains(me),
            "was promoted despite `nofailover`"
        );
    }

    pub const fn keys(&self) -> Keys {
        self.replica.disk.record
    }

    /// The length of its log in bytes.
    pub fn position(&self, config: &Config<Set>) -> u64 {
        if config.sets().all(|set| set.bytes == config.set.bytes) {
            return u64::from(self.replica.last().0) * u64::from(config.set.bytes);
        }
        let entries = self.replica.disk.log.iter_from(Index(1));
        entries.map(|entry| u64::from(config.set_for(entry.command.op).bytes)).sum()
    }

    /// Whether a primary without a lease has lately asked it to stay.
    pub fn is_in_failsafe(&self, now: LocalTime) -> bool {
        now < self.failsafe_until
    }

    fn on_message(&mut self, turn: &mut Turn<'_>, from: NodeId, message: Message) {
        match message {
            Message::Shipping(message) => self.replica.on_message(turn, from, message),
            Message::View(view) if view.keys.revision >= self.keys().revision => self.on_view(turn, &view),
            Message::Probe(probe) => self.on_probe(turn, from, &probe),
            Message::Status(status) => self.on_status(turn, from, status),
            Message::Failsafe(ping)
                if self.replica.primary().is_none() && ping.epoch == self.keys().epoch =>
            {
                turn.because(Why::StayWith { primary: from });
                (self.failsafe_until, self.race) = (turn.now + turn.config.set.ttl, None);
                turn.send(from, FailsafeSeen { epoch: ping.epoch, sent: ping.sent });
            }
            Message::FailsafeSeen(answer) => self.on_failsafe_seen(turn, from, answer.sent),
            Message::View(_)
            | Message::Failsafe(_)
            | Message::Poll(_)
            | Message::Renew(_)
            | Message::Acquire(_)
            | Message::Release(_)
            | Message::Failover(_) => turn.because(Shared::Late { from }),
        }
    }

    fn on_timer(&mut self, turn: &mut Turn<'_>, timer: Timer) {
        match timer {
            Timer::Loop => self.cycle(turn),
            Timer::Lease if self.replica.primary().is_some() => self.on_unrenewed(turn),
            Timer::Race if self.race.is_some() => self.finish_race(turn),
            Timer::Promote if !turn.config.promotable().contains(turn.me) => turn.because(Why::NoFailover {}),
            Timer::Promote => {
                turn.because(Why::AskForFailover {});
                turn.tell(turn.config.controllers, Failover { epoch: self.keys().epoch });
            }
            Timer::Shipping(shipping::Timer::Fetch) => self.replica.on_fetch_timer(turn),
            // A commit whose wait is cancelled succeeds, with a warning.
            Timer::Shipping(shipping::Timer::Expire) => _ = self.replica.on_expire(turn, Outcome::Done),
            Timer::Lease | Timer::Race => turn.because(Shared::IgnoredTimer {}),
        }
    }

    fn on_request(&mut self, turn: &mut Turn<'_>, command: Command) {
        if self.replica.admits(turn, command, Some(self.replica.last())) {
            let set = turn.config.set_for(command.op);
            let copies = usize::from(set.waits_for_standby());
            self.replica.append(
                turn,
                command,
                Concern { copies, is_hidden: true, patience: set.cancel_after },
            );
        }
    }

    /// One round of the agent's loop.
    fn cycle(&mut self, turn: &mut Turn<'_>) {
        turn.because(Why::Cycle {});
        self.requested = None;
        turn.set_timer(Timer::Loop, turn.config.set.loop_wait);
        match self.replica.primary() {
            Some(_) => self.renew(turn),
            None => turn.tell(turn.config.controllers, Poll { epoch: self.keys().epoch }),
        }
    }

    pub fn renew(&self, turn: &mut Turn<'_>) {
        let (Keys { epoch, revision, .. }, standbys) = (self.keys(), self.synchronous.proposed);
        turn.tell(
            turn.config.controllers,
            Renew { epoch, revision, sent: turn.now, position: self.position(turn.config), standbys },
        );
    }

    /// Requests the lease, at most once per revision and round of its loop. The store replies to each request with a
    /// view, so one request per view would multiply duplicated messages without limit.
    pub fn acquire(&mut self, turn: &mut Turn<'_>) {
        let Keys { epoch, revision, .. } = self.keys();
        if self.requested.replace(revision) == Some(revision) {
            return turn.because(Why::AwaitLease {});
        }
        turn.because(Why::AskForLease {});
        turn.tell(
            turn.config.controllers,
            Acquire { epoch, revision, sent: turn.now, position: self.position(turn.config) },
        );
    }

    pub fn release(&mut self, turn: &mut Turn<'_>) {
        self.replica.detach(turn);
        turn.tell(
            turn.config.controllers,
            Release { epoch: self.keys().epoch, position: self.position(turn.config) },
        );
    }

    /// Adopts keys that are no older than its own.
    pub fn adopt(&mut self, turn: &mut Turn<'_>, keys: Keys) {
        if keys.revision > self.keys().revision {
            (self.synchronous.proposed, self.race) = (None, None);
        }
        if keys != self.keys() {
            turn.persist(&mut self.replica.disk, Write::Record(keys));
        }
    }

    fn on_view(&mut self, turn: &mut Turn<'_>, view: &View) {
        let (keys, me) = (view.keys, turn.me);
        // A grant that it has seen before may be from an earlier life, whose proposals are still on their way.
        let is_granted = view.is_granted && keys.revision > self.keys().revision;
        // The first grant begins no new timeline, but a fetch that came before it has gone unanswered.
        let is_first = self.keys().revision <= 1 && keys.revision > 1;
        turn.because(Why::ReadKeys { leader: keys.leader() });
        self.adopt(turn, keys);
        let leads = self.replica.primary().is_some() && self.replica.epoch() == keys.epoch;
        match keys.leader() {
            Some(leader) if leader != me => {
                if self.replica.upstream() != Some(leader) || self.replica.epoch() < keys.epoch || is_first {
                    self.replica.become_follower(turn, leader, keys.epoch);
                }
            }
            Some(_) if keys.candidate.is_some() && !leads => self.release(turn),
            Some(_) if is_granted || leads => {
                let is_in_time = view.renewed.is_some_and(|sent| self.extend(turn, sent));
                if is_granted && is_in_time {
                    self.replica.become_primary(turn, keys.epoch);
                    self.synchronous = Synchronous::default();
                } else if leads {
                    self.adjust_standbys(turn);
                    self.probe(turn, keys.candidate.into_iter().collect());
                }
            }
            Some(_) => self.acquire(turn),
            None if leads => self.acquire(turn),
            None if self.is_in_failsafe(turn.now) => {}
            None => self.begin_race(turn),
        }
    }

    /// Lets the primary go on for one more round after a request that it sent then. Returns whether that is still ahead.
    fn extend(&mut self, turn: &mut Turn<'_>, sent: LocalTime) -> bool {
        self.renewed = self.renewed.max(sent).min(turn.now);
        let until = self.renewed + turn.config.set.loop_wait + turn.config.set.retry_timeout;
        if until > turn.now {
            self.check = None;
            turn.set_timer(Timer::Lease, until - turn.now);
        }
        until > turn.now
    }

    fn on_unrenewed(&mut self, turn: &mut Turn<'_>) {
        if !turn.config.set.failsafe || self.check.take().is_some() {
            turn.because(Why::GiveUpLease {});
            return self.replica.detach(turn);
        }
        let (others, now) = (self.keys().members.minus(NodeSet::only(turn.me)), turn.now);
        turn.because(Why::CheckFailsafe {});
        turn.tell(others, Failsafe { epoch: self.replica.epoch(), sent: now });
        turn.set_timer(Timer::Lease, Span(turn.config.set.retry_timeout.0 / 2));
        self.check = Some((now, others));
        if others.is_empty() {
            self.extend(turn, now);
        }
    }

    fn on_failsafe_seen(&mut self, turn: &mut Turn<'_>, from: NodeId, sent: LocalTime) {
        let Some((_, silent)) = self.check.as_mut().filter(|(began, _)| *began == sent) else {
            return turn.because(Shared::Late { from });
        };
        turn.because(Why::CountMember { from });
        if silent.remove(from) && silent.is_empty() {
            self.extend(turn, sent);
        }
    }
}
