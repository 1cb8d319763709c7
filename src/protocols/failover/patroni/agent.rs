//! A Patroni member: a database, and the agent that renews the lease, follows the leader or demotes the database.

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

/// A PostgreSQL database and its Patroni agent.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Member {
    pub replica: Replica<Keys>,
    pub synchronous: Synchronous,
    pub race: Option<Race>,
    /// When the member sent its last successful lease renewal.
    renewed: LocalTime,
    /// When a primary that cannot renew its lease asked all members to keep following it (failsafe mode), and the
    /// members that have not replied.
    check: Option<(LocalTime, NodeSet)>,
    /// The time until which the member accepts a primary without a lease as the leader.
    failsafe_until: LocalTime,
    /// The etcd revision at which this member requested the leader lease in the current iteration of Patroni's main
    /// loop, if it did.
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

    /// Panics if the member's state contradicts the keys that it has read from the store.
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

    /// Returns the length of the member's log in bytes.
    pub fn position(&self, config: &Config<Set>) -> u64 {
        if config.sets().all(|set| set.bytes == config.set.bytes) {
            return u64::from(self.replica.last().0) * u64::from(config.set.bytes);
        }
        let entries = self.replica.disk.log.iter_from(Index(1));
        entries.map(|entry| u64::from(config.set_for(entry.command.op).bytes)).sum()
    }

    /// Returns whether a primary without a lease has recently asked this member to keep following it.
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

    /// Runs one iteration of the agent's high-availability loop.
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

    /// Asks etcd for the leader lease, at most once per revision and iteration of Patroni's main loop. Each reply
    /// can trigger another request, so without this limit duplicated messages would multiply indefinitely.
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

    /// Replaces the member's cached copy of the cluster state in etcd. `keys` must not be older than the cached copy.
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
        // A grant that was seen before may belong to an earlier incarnation, whose proposals are still in flight.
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

    /// Extends the primary's demotion deadline, counting from a successful request sent at `sent`. Returns whether
    /// the deadline is still in the future.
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
