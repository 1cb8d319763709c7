//! A Patroni member: a database, and the agent that renews the lease, follows the leader or demotes the database.

use super::race::LeaderRace;
use super::spec::{
    Acquire, Failover, Failsafe, FailsafeSeen, Message, Poll, Release, Renew, Set, Timer, View, Why,
};
use super::synchronous::SyncReplication;
use super::{EtcdKeys, Patroni, StepContext};
use crate::failover::config::Config;
use crate::failover::disk::{Disk, Write};
use crate::failover::primary::WriteConcern;
use crate::failover::replica::Replica;
use crate::failover::shipping::{self, Shared};
use crate::model::{Command, Index, Input, LocalTime, NodeId, NodeSet, Outcome, Span, SpanRange};

/// A PostgreSQL database and its Patroni agent.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Member {
    pub replica: Replica<EtcdKeys>,
    pub sync_replication: SyncReplication,
    pub leader_race: Option<LeaderRace>,
    /// When the member sent its last successful lease renewal.
    lease_renewed_at: LocalTime,
    /// When a primary that cannot renew its lease asked all members to keep following it (failsafe mode), and the
    /// members that have not replied.
    failsafe_check: Option<(LocalTime, NodeSet)>,
    /// The time until which the member accepts a primary without a lease as the leader.
    failsafe_until: LocalTime,
    /// The etcd revision at which this member requested the leader lease in the current iteration of Patroni's main
    /// loop, if it did.
    lease_request_revision: Option<u32>,
}

impl Member {
    pub(crate) fn boot(disk: Disk<EtcdKeys>, ctx: &mut StepContext<'_>) -> Self {
        let (replica, sync_replication) = (Replica::boot(disk, ctx), SyncReplication::default());
        let mut member = Self {
            replica,
            sync_replication,
            leader_race: None,
            lease_renewed_at: LocalTime(0),
            failsafe_check: None,
            failsafe_until: LocalTime(0),
            lease_request_revision: None,
        };
        member.run_ha_cycle(ctx);
        // Real members start at different times, so their loops are out of step.
        if member.cached_etcd_keys().revision == 0 && ctx.me != ctx.config.initial_primary {
            ctx.set_timer(Timer::Loop, SpanRange { least: Span(1), most: ctx.config.settings.loop_wait });
        }
        member
    }

    pub fn step(&mut self, ctx: &mut StepContext<'_>, input: Input<Patroni>) {
        match input {
            Input::Message { from, message } => self.on_message(ctx, from, message),
            Input::Timer(timer) => self.on_timer(ctx, timer),
            Input::Request { id, op } => self.on_request(ctx, Command { request: id, op }),
        }
        let (among, waits) = self.sync_replication.standbys_to_wait_for(ctx.config);
        self.replica.reply_to_writes(ctx, Outcome::Done, |primary, write| {
            !waits || primary.has_enough_copies(write, among)
        });
    }

    /// Panics if the member's state contradicts the keys that it has read from the store.
    pub(crate) fn assert_invariants(&self, me: NodeId, config: &Config<Set>) {
        self.replica.assert_invariants(me, config);
        self.cached_etcd_keys().assert_invariants(config);
        assert!(self.is_sync_key_accurate(), "the database waits for a standby that the store does not name");
        assert!(
            self.lease_request_revision <= Some(self.cached_etcd_keys().revision),
            "has requested the lease at an unknown revision"
        );
        assert!(
            self.replica.primary().is_none()
                || me == config.initial_primary
                || config.promotable().contains(me),
            "was promoted despite `nofailover`"
        );
    }

    pub(crate) const fn cached_etcd_keys(&self) -> EtcdKeys {
        self.replica.disk.record
    }

    /// Returns the length of the member's log in bytes.
    pub(crate) fn wal_position(&self, config: &Config<Set>) -> u64 {
        if config.all_settings().all(|set| set.bytes == config.settings.bytes) {
            return u64::from(self.replica.last_index().0) * u64::from(config.settings.bytes);
        }
        let entries = self.replica.disk.log.iter_from(Index(1));
        entries.map(|entry| u64::from(config.settings_for(entry.command.op).bytes)).sum()
    }

    /// Returns whether a primary without a lease has recently asked this member to keep following it.
    pub(crate) fn is_in_failsafe(&self, now: LocalTime) -> bool {
        now < self.failsafe_until
    }

    fn on_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: Message) {
        match message {
            Message::Shipping(message) => self.replica.on_message(ctx, from, message),
            Message::View(view) if view.keys.revision >= self.cached_etcd_keys().revision => {
                self.on_etcd_keys_received(ctx, &view)
            }
            Message::Probe(probe) => self.on_probe(ctx, from, &probe),
            Message::Status(status) => self.on_status(ctx, from, status),
            Message::Failsafe(ping)
                if self.replica.primary().is_none() && ping.epoch == self.cached_etcd_keys().epoch =>
            {
                ctx.because(Why::StayWith { primary: from });
                (self.failsafe_until, self.leader_race) = (ctx.now + ctx.config.settings.ttl, None);
                ctx.send(from, FailsafeSeen { epoch: ping.epoch, sent: ping.sent });
            }
            Message::FailsafeSeen(answer) => self.on_failsafe_ack(ctx, from, answer.sent),
            Message::View(_)
            | Message::Failsafe(_)
            | Message::Poll(_)
            | Message::Renew(_)
            | Message::Acquire(_)
            | Message::Release(_)
            | Message::Failover(_) => ctx.because(Shared::Late { from }),
        }
    }

    fn on_timer(&mut self, ctx: &mut StepContext<'_>, timer: Timer) {
        match timer {
            Timer::Loop => self.run_ha_cycle(ctx),
            Timer::Lease if self.replica.primary().is_some() => self.on_renewal_timeout(ctx),
            Timer::Race if self.leader_race.is_some() => self.finish_race(ctx),
            Timer::Promote if !ctx.config.promotable().contains(ctx.me) => ctx.because(Why::NoFailover {}),
            Timer::Promote => {
                ctx.because(Why::AskForFailover {});
                ctx.broadcast(ctx.config.controllers, Failover { epoch: self.cached_etcd_keys().epoch });
            }
            Timer::Shipping(shipping::Timer::Fetch) => self.replica.on_fetch_timer(ctx),
            // A commit whose wait is cancelled succeeds, with a warning.
            Timer::Shipping(shipping::Timer::Expire) => _ = self.replica.on_write_timeout(ctx, Outcome::Done),
            Timer::Lease | Timer::Race => ctx.because(Shared::IgnoredTimer {}),
        }
    }

    fn on_request(&mut self, ctx: &mut StepContext<'_>, command: Command) {
        if self.replica.admit_write_or_reply(ctx, command, Some(self.replica.last_index())) {
            let set = ctx.config.settings_for(command.op);
            let required_copies = usize::from(set.waits_for_standby());
            self.replica.append(
                ctx,
                command,
                WriteConcern { required_copies, is_hidden_until_acked: true, timeout: set.cancel_after },
            );
        }
    }

    /// Runs one iteration of the agent's high-availability loop.
    fn run_ha_cycle(&mut self, ctx: &mut StepContext<'_>) {
        ctx.because(Why::Cycle {});
        self.lease_request_revision = None;
        ctx.set_timer(Timer::Loop, ctx.config.settings.loop_wait);
        match self.replica.primary() {
            Some(_) => {
                // A proposal waits for the database's disk, so the lease must not depend on it.
                if let proposal @ Some(_) = self.sync_replication.proposed_sync_key {
                    self.renew_lease(ctx, proposal);
                }
                self.renew_lease(ctx, None);
            }
            None => ctx.broadcast(ctx.config.controllers, Poll { epoch: self.cached_etcd_keys().epoch }),
        }
    }

    /// Renews the lease, and proposes `standbys` as the sync key if they are given.
    pub(crate) fn renew_lease(&self, ctx: &mut StepContext<'_>, standbys: Option<NodeSet>) {
        let EtcdKeys { epoch, revision, .. } = self.cached_etcd_keys();
        ctx.broadcast(
            ctx.config.controllers,
            Renew { epoch, revision, sent: ctx.now, position: self.wal_position(ctx.config), standbys },
        );
    }

    /// Asks etcd for the leader lease, at most once per revision and iteration of Patroni's main loop. Each reply
    /// can trigger another request, so without this limit duplicated messages would multiply indefinitely.
    pub(crate) fn request_lease(&mut self, ctx: &mut StepContext<'_>) {
        let EtcdKeys { epoch, revision, .. } = self.cached_etcd_keys();
        if self.lease_request_revision.replace(revision) == Some(revision) {
            return ctx.because(Why::AwaitLease {});
        }
        ctx.because(Why::AskForLease {});
        ctx.broadcast(
            ctx.config.controllers,
            Acquire { epoch, revision, sent: ctx.now, position: self.wal_position(ctx.config) },
        );
    }

    pub(crate) fn release_lease(&mut self, ctx: &mut StepContext<'_>) {
        self.replica.detach(ctx);
        ctx.broadcast(
            ctx.config.controllers,
            Release { epoch: self.cached_etcd_keys().epoch, position: self.wal_position(ctx.config) },
        );
    }

    /// Replaces the member's cached copy of the cluster state in etcd. `keys` must not be older than the cached copy.
    pub(crate) fn adopt_keys(&mut self, ctx: &mut StepContext<'_>, keys: EtcdKeys) {
        if keys.revision > self.cached_etcd_keys().revision {
            (self.sync_replication.proposed_sync_key, self.leader_race) = (None, None);
        }
        if keys != self.cached_etcd_keys() {
            ctx.persist(&mut self.replica.disk, Write::Record(keys));
        }
    }

    fn on_etcd_keys_received(&mut self, ctx: &mut StepContext<'_>, view: &View) {
        let (keys, me) = (view.keys, ctx.me);
        // A grant that was seen before may belong to an earlier incarnation, whose proposals are still in flight.
        let is_granted = view.is_granted && keys.revision > self.cached_etcd_keys().revision;
        // The first grant begins no new timeline, but a fetch that came before it has gone unanswered.
        let is_first = self.cached_etcd_keys().revision <= 1 && keys.revision > 1;
        ctx.because(Why::ReadKeys { leader: keys.leader() });
        self.adopt_keys(ctx, keys);
        let leads = self.replica.primary().is_some() && self.replica.epoch() == keys.epoch;
        match keys.leader() {
            Some(leader) if leader != me => {
                if self.replica.upstream() != Some(leader) || self.replica.epoch() < keys.epoch || is_first {
                    self.replica.become_follower(ctx, leader, keys.epoch);
                }
            }
            Some(_) if keys.failover_candidate.is_some() && !leads => self.release_lease(ctx),
            Some(_) if is_granted || leads => {
                let is_in_time = view.renewed.is_some_and(|sent| self.extend_demotion_deadline(ctx, sent));
                if is_granted && is_in_time {
                    self.replica.become_primary(ctx, keys.epoch);
                    self.sync_replication = SyncReplication::default();
                } else if leads {
                    self.adjust_standbys(ctx);
                    self.probe_positions(ctx, keys.failover_candidate.into_iter().collect());
                }
            }
            Some(_) => self.request_lease(ctx),
            None if leads => self.request_lease(ctx),
            None if self.is_in_failsafe(ctx.now) => {}
            None => self.begin_race(ctx),
        }
    }

    /// Extends the primary's demotion deadline, counting from a successful request sent at `sent`. Returns whether
    /// the deadline is still in the future.
    fn extend_demotion_deadline(&mut self, ctx: &mut StepContext<'_>, sent: LocalTime) -> bool {
        self.lease_renewed_at = self.lease_renewed_at.max(sent).min(ctx.now);
        let until = self.lease_renewed_at + ctx.config.settings.loop_wait + ctx.config.settings.retry_timeout;
        if until > ctx.now {
            self.failsafe_check = None;
            ctx.set_timer(Timer::Lease, until - ctx.now);
        }
        until > ctx.now
    }

    fn on_renewal_timeout(&mut self, ctx: &mut StepContext<'_>) {
        if !ctx.config.settings.failsafe || self.failsafe_check.take().is_some() {
            ctx.because(Why::GiveUpLease {});
            return self.replica.detach(ctx);
        }
        let (others, now) = (self.cached_etcd_keys().members.minus(NodeSet::only(ctx.me)), ctx.now);
        ctx.because(Why::CheckFailsafe {});
        ctx.broadcast(others, Failsafe { epoch: self.replica.epoch(), sent: now });
        ctx.set_timer(Timer::Lease, Span(ctx.config.settings.retry_timeout.0 / 2));
        self.failsafe_check = Some((now, others));
        if others.is_empty() {
            self.extend_demotion_deadline(ctx, now);
        }
    }

    fn on_failsafe_ack(&mut self, ctx: &mut StepContext<'_>, from: NodeId, sent: LocalTime) {
        let Some((_, silent)) = self.failsafe_check.as_mut().filter(|(began, _)| *began == sent) else {
            return ctx.because(Shared::Late { from });
        };
        ctx.because(Why::CountMember { from });
        if silent.remove(from) && silent.is_empty() {
            self.extend_demotion_deadline(ctx, sent);
        }
    }
}
