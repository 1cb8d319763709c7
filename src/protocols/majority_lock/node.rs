//! A majority lock node, which can be any combination of a lock server, a client and the storage server.

use super::{ACQUIRE, Flaws, Granting, SPEC, Set, StepContext, Why as Own};
use crate::inside::with_code_offset;
use crate::locking::messages::{Acquire, Granted, Held, Release};
use crate::locking::{
    self, CriticalSection, Disk, HeldLease, LockActions, LockDiskWrite, Locking, LockingConfig, Message,
    Role, SERVER_ROLE_OFFSET, Storage, Timer, Why, redirect, write,
};
use crate::model::declare::fields;
use crate::model::picture::{Card, Chip, Layout, NodeGroup, NodeShape};
use crate::model::{
    self, Arg, ArgKind, CellState, Command, Fact, Index, Input, Inspection, InspectorField, Key, LocalTime,
    NodeId, NodeSet, Protocol, QuorumProgress, Setup, Span, SpanRange, Spec, StateCell, WritePath,
};
use crate::quorum::{Rule, Tally, VoteResult};
use crate::redirects::RedirectTracker;
use std::collections::BTreeMap;

/// The maximum number of times that the random backoff range doubles.
const BACKOFF_DOUBLINGS_MAX: u8 = 5;

/// The configuration of a run.
#[derive(Clone, Debug)]
pub struct Config {
    rule: Rule,
    pub(super) locking: LockingConfig,
    settings: Set,
    flaws: Flaws,
}

/// A lock server's record of a lease that it has granted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Grant {
    /// The client that holds the grant.
    holder: NodeId,
    /// The sequence number of the client's attempt to acquire the lock. A release must carry the same number.
    token: u32,
    /// When the grant expires, by the server's own clock.
    expires_at: LocalTime,
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// The state of a client or of the storage.
    pub own: Disk,
    /// The grants of a server: one for each lock.
    grants: BTreeMap<Key, Grant>,
}

/// One write to disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Write {
    /// A write by a client or the storage server.
    Own(LockDiskWrite),
    /// A server grants a lock (`Some`) or releases it (`None`).
    Grant(Key, Option<Grant>),
}

/// A client's attempt to acquire a lock from a quorum of servers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct AcquireAttempt {
    key: Key,
    /// The attempt's sequence number, which identifies the grant when it is released.
    token: u32,
    /// When the attempt began, by the client's clock. The lease is measured from this time.
    started_at: LocalTime,
    tally: Tally,
}

/// A node of the majority lock, acting as a lock server, a client, the storage server or several of these.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct MajorityLock {
    me: NodeId,
    disk: Durable,
    critical_section: CriticalSection,
    attempt: Option<AcquireAttempt>,
    /// The number of consecutive attempts that got some grants but no quorum, because other clients were competing.
    consecutive_split_votes: u8,
    /// Whether this node is the storage that the locks protect.
    is_storage: bool,
    /// Whether this node is a server that grants locks.
    is_lock_server: bool,
    /// The requests that this node has redirected because it is not a lock client.
    redirects: RedirectTracker<u32>,
}

impl Locking for MajorityLock {
    const ORDERED: bool = false;

    fn say(message: Message) -> Message {
        message
    }
    fn time(timer: Timer) -> Timer {
        timer
    }
    fn note(put: LockDiskWrite) -> Write {
        Write::Own(put)
    }
    fn stored(disk: &Disk, command: Command, ctx: &mut StepContext<'_>) {
        ctx.decide(Index(disk.store.version()), command);
    }
}

/// Encodes the reason for a majority lock action as a trace record. Its numeric code is offset past those of the
/// shared locking code.
fn encode_action_reason(why: Own) -> Fact {
    with_code_offset(why.into(), Why::WORDS.len() as u8)
}

impl Protocol for MajorityLock {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;

    fn configure(setup: &Setup<'_>) -> Config {
        let (settings, flaws) = (Set::of(setup.settings), Flaws::of(setup.settings));
        let lock_config = LockingConfig::new(setup.placement_weights(), setup.settings, false);
        Config {
            rule: locking::grant_quorum_rule(Self::SPEC, setup),
            locking: LockingConfig { late_writes: flaws.late_writes, ..lock_config },
            settings,
            flaws,
        }
    }

    fn counts_by(config: &Config, _node: NodeId) -> Option<&Rule> {
        Some(&config.rule)
    }

    fn boot(durable: Durable, ctx: &mut StepContext<'_>) -> Self {
        let me = ctx.me;
        let roles = &ctx.config.locking.crew;
        let (is_storage, is_lock_server) = (me == roles.storage, roles.servers.contains(me));
        let node = Self {
            me,
            disk: durable,
            critical_section: CriticalSection::default(),
            attempt: None,
            consecutive_split_votes: 0,
            is_storage,
            is_lock_server,
            redirects: RedirectTracker::default(),
        };
        ctx.because(Why::Start { token: node.disk.own.highest_token() });
        node
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        let timer = if let Input::Timer(timer) = input { Some(timer) } else { None };
        let actions = self.critical_section.check_lease_expiry(timer, ctx);
        self.perform_lock_actions(ctx, actions);
        let lock_config = &ctx.config.locking;
        let actions = match input {
            Input::Message { from, message } => self.on_message(ctx, from, message),
            Input::Timer(Timer::Work) => {
                self.critical_section.on_work(lock_config, ctx);
                LockActions::default()
            }
            Input::Timer(Timer::Lease) => self.critical_section.on_lease(ctx),
            Input::Timer(Timer::Retry) => {
                let actions = self.critical_section.on_retry(lock_config, ctx);
                actions.unwrap_or_else(|| self.on_retry(ctx))
            }
            Input::Timer(Timer::KeepAlive) => {
                ctx.because(Why::IgnoreTimer {});
                LockActions::default()
            }
            Input::Request { id, op } if lock_config.crew.clients.contains(self.me) => {
                self.critical_section.on_request(lock_config, Command { request: id, op }, ctx)
            }
            Input::Request { id, .. } => {
                redirect(&mut self.redirects, &lock_config.crew, id, ctx);
                LockActions::default()
            }
        };
        self.perform_lock_actions(ctx, actions);
        debug_assert!(
            self.attempt.is_none() || self.critical_section.awaited_lock().is_some(),
            "tries to get a lock that it does not wait for"
        );
    }

    fn diskless_nodes(config: &Config) -> NodeSet {
        config.locking.crew.dedicated_clients()
    }

    fn write_path(&self, config: &Config, me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        let roles = &config.locking.crew;
        let participants = NodeSet::only(roles.storage);
        WritePath { is_server: roles.clients.contains(me), participants, ..WritePath::QUORUM }
    }

    fn inspect(&self) -> Inspection<'_> {
        let token = self.critical_section.held_lease().map(|hold| hold.token);
        let role = match (self.is_lock_server, self.is_storage) {
            (true, _) => SERVER_ROLE_OFFSET + Granting::Server as u8,
            (false, true) => Role::Storage as u8,
            (false, false) => self.critical_section.role(),
        };
        let granted = self.disk.grants.values().map(|grant| grant.token).max();
        Inspection {
            role,
            epoch: token.or(granted.filter(|_| self.is_lock_server)).unwrap_or(self.disk.own.highest_token()),
            lease: self.critical_section.lease(),
            waits: self.critical_section.awaited_lock(),
            access: self.disk.own.access,
            ..Inspection::default()
        }
    }

    fn layout(config: &Config) -> Layout {
        let roles = &config.locking.crew;
        let servers = NodeGroup::new(roles.servers, NodeShape::Card).titled(text!("lock servers"));
        let layout = Layout::default().quorum(ACQUIRE, text!("granted to {by}"));
        locking::picture::layout(layout, roles, servers)
    }

    fn card(&self, config: &Config, now: LocalTime, card: &mut Card) {
        if self.is_lock_server {
            let grant = self.disk.grants.values().find(|grant| now < grant.expires_at);
            let left = grant.map_or(0, |grant| grant.expires_at.0 - now.0);
            // Tokens of different clients may be equal, so the colour is that of the client.
            let holder = grant.map(|grant| Chip::of(grant.holder).coloured(u32::from(grant.holder.0)));
            card.bar(text!("granted to"), holder, left as f64 / config.settings.lease.0.max(1) as f64);
        }
        let own = (&self.critical_section, &self.disk.own);
        locking::picture::fill_card::<Self>(
            &config.locking.crew,
            self.me,
            own,
            (config.settings.lease, now),
            card,
        );
    }

    fn gathering(&self, _config: &Config) -> Option<QuorumProgress> {
        let AcquireAttempt { token, tally, .. } = self.attempt.as_ref()?;
        Some(QuorumProgress { phase: ACQUIRE as u8, epoch: *token, yes: tally.yes(), no: tally.no() })
    }

    fn fields(&self, config: &Config, out: &mut Vec<InspectorField>) {
        for grant in self.disk.grants.values() {
            fields! { out;
                Disk "granted to" = grant.holder,
                Disk "granted until (ms)" = Arg::Wide(grant.expires_at.0 / 1_000),
            }
        }
        locking::fields(&config.locking, self.me, &self.critical_section, &self.disk.own, out);
    }

    fn cells(&self, _config: &Config, out: &mut Vec<StateCell>) {
        out.extend(self.disk.grants.iter().map(|(key, grant)| StateCell {
            group: text!("cell.locks", "Locks"),
            name: Arg::Key(*key),
            value: Arg::from(grant.holder),
            version: Some(Arg::Packed(ArgKind::Number, grant.token)),
            state: CellState::Settled,
        }));
        locking::cells(&self.critical_section, &self.disk.own, out);
    }
}

impl MajorityLock {
    fn on_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: Message) -> LockActions {
        let lock_config = &ctx.config.locking;
        match message {
            Message::Acquire(ask) if self.is_lock_server => self.on_acquire(ctx, from, &ask),
            Message::Release(ask) if self.is_lock_server => self.on_release(ctx, from, &ask),
            Message::Open(ask) if self.is_storage => {
                Storage::on_open(&mut self.disk.own, lock_config, from, &ask, ctx);
            }
            Message::Write(ask) if self.is_storage => {
                Storage::on_write(&mut self.disk.own, lock_config, from, &ask, ctx);
            }
            Message::Granted(answer) => return self.on_granted(ctx, from, answer.token),
            Message::Held(answer) => self.on_lock_held(ctx, from, answer.seq),
            Message::Opened(answer) => {
                return self.critical_section.on_opened(lock_config, from, &answer, ctx);
            }
            Message::Stored(answer) => {
                return self.critical_section.on_stored(lock_config, from, &answer, ctx);
            }
            Message::Acquire(_)
            | Message::Release(_)
            | Message::Open(_)
            | Message::Write(_)
            | Message::Released(_)
            | Message::Redirect(_)
            | Message::Refused(_) => return locking::ignore(from, ctx),
        }
        LockActions::default()
    }

    // Lock server handlers.

    /// Grants the lock to one client at a time. A grant ends when its time is over by this server's clock.
    fn on_acquire(&mut self, ctx: &mut StepContext<'_>, from: NodeId, ask: &Acquire) {
        let Acquire { key, seq: token, .. } = *ask;
        let held = self.disk.grants.get(&key).copied().filter(|grant| ctx.now < grant.expires_at);
        match held {
            Some(grant) if grant.holder != from || token < grant.token => {
                ctx.because(Why::SayHeld { to: from });
                ctx.send(from, Held { seq: token });
                return;
            }
            // The client asks again for a lock that it already has.
            Some(grant) if grant.token == token => {}
            // A client that begins a new attempt has given up its earlier ones.
            Some(_) | None => {
                let grant = Grant { holder: from, token, expires_at: ctx.now + ctx.config.settings.lease };
                ctx.persist(&mut self.disk, Write::Grant(key, Some(grant)));
            }
        }
        ctx.because(Why::Grant { to: from, token });
        ctx.send(from, Granted { seq: token, token });
    }

    fn on_release(&mut self, ctx: &mut StepContext<'_>, from: NodeId, ask: &Release) {
        let Release { key, token, .. } = *ask;
        let held = self.disk.grants.get(&key);
        let is_owner = held.is_some_and(|grant| (grant.holder, grant.token) == (from, token));
        if !is_owner && (held.is_none() || !ctx.config.flaws.careless_release) {
            ctx.because(Why::NotOwner { from });
            return;
        }
        ctx.because(if is_owner { Why::TakeBack { from } } else { Why::TakeUnchecked { from } });
        ctx.persist(&mut self.disk, Write::Grant(key, None));
    }

    // Client handlers.

    /// Releases and acquires locks as the critical section requests.
    fn perform_lock_actions(&mut self, ctx: &mut StepContext<'_>, actions: LockActions) {
        if let Some(HeldLease { key, token, .. }) = actions.back {
            self.broadcast_release(ctx, key, token);
            if actions.ask.is_none() {
                ctx.set_timer(Timer::Retry, ctx.config.locking.retry);
            }
        }
        let is_past = actions.ask.is_some() || self.critical_section.awaited_lock().is_none();
        if let Some(AcquireAttempt { key, token, .. }) = self.attempt.take_if(|_| is_past) {
            // The work for which the lock was requested is done.
            self.broadcast_release(ctx, key, token);
        }
        let Some(key) = actions.ask else { return };
        let token = self.disk.own.seq.saturating_add(1);
        write(&mut self.disk.own, LockDiskWrite::Seq(token), ctx);
        ctx.because(Why::Ask { seq: token });
        self.attempt = Some(AcquireAttempt { key, token, started_at: ctx.now, tally: Tally::new(ACQUIRE) });
        ctx.broadcast(ctx.config.locking.crew.servers, Acquire { key, seq: token, token: 0 });
        ctx.set_timer(Timer::Retry, ctx.config.locking.retry);
    }

    /// Releases a lock at all servers, because even a server whose reply has not arrived may have granted it.
    fn broadcast_release(&self, ctx: &mut StepContext<'_>, key: Key, token: u32) {
        ctx.broadcast(ctx.config.locking.crew.servers, Release { key, seq: token, token });
    }

    fn on_granted(&mut self, ctx: &mut StepContext<'_>, from: NodeId, token: u32) -> LockActions {
        let Some(attempt) = self.attempt.as_mut().filter(|attempt| attempt.token == token) else {
            return locking::ignore(from, ctx);
        };
        let standing = attempt.tally.record(&ctx.config.rule, from, true);
        let (weight, threshold) = ctx.config.rule.own_count(ACQUIRE, attempt.tally.yes());
        ctx.because(encode_action_reason(Own::CountGrant { from, weight, threshold }));
        if standing != VoteResult::Won {
            return LockActions::default();
        }
        let Some(AcquireAttempt { key, started_at, .. }) = self.attempt.take() else {
            return LockActions::default();
        };
        // The lease is shorter by the time since the client asked, and by a margin for the clocks.
        let until = match ctx.config.flaws.no_margin {
            true => ctx.now + ctx.config.settings.lease,
            false => {
                started_at + Span(ctx.config.settings.lease.0.saturating_sub(ctx.config.settings.margin.0))
            }
        };
        self.consecutive_split_votes = 0;
        let hold = HeldLease { key, token, until, over: ctx.now >= until };
        if hold.over {
            ctx.because(Why::TooLate { token });
            return self.critical_section.start_over(hold, ctx);
        }
        ctx.because(encode_action_reason(Own::WinMajority { token, weight, threshold }));
        self.critical_section.granted(&ctx.config.locking, hold, ctx);
        LockActions::default()
    }

    fn on_lock_held(&mut self, ctx: &mut StepContext<'_>, from: NodeId, token: u32) {
        let Some(attempt) = self.attempt.as_mut().filter(|attempt| attempt.token == token) else {
            locking::ignore::<Self>(from, ctx);
            return;
        };
        ctx.because(encode_action_reason(Own::CountHeld { from, token }));
        if attempt.tally.record(&ctx.config.rule, from, false) == VoteResult::Lost {
            let (key, split) = (attempt.key, !attempt.tally.yes().is_empty());
            self.attempt = None;
            ctx.because(encode_action_reason(Own::LoseMajority { token }));
            self.broadcast_release(ctx, key, token);
            // The client waits for a random time. If other clients got the missing grants, the range becomes
            // longer with each attempt, up to the time of a lease, so that the competing clients do not
            // collide again. If one client has the lock, a longer range would not help.
            self.consecutive_split_votes = if split {
                self.consecutive_split_votes.saturating_add(1).min(BACKOFF_DOUBLINGS_MAX)
            } else {
                0
            };
            let SpanRange { least, most } = ctx.config.locking.retry;
            let longer = Span(most.0.saturating_mul(1 << self.consecutive_split_votes))
                .min(ctx.config.settings.lease)
                .max(most);
            ctx.set_timer(Timer::Retry, SpanRange { least, most: longer });
        }
    }

    /// Handles the retry timer, which ends either an attempt or the backoff between attempts.
    fn on_retry(&mut self, ctx: &mut StepContext<'_>) -> LockActions {
        if let Some(AcquireAttempt { key, token, .. }) = self.attempt.take() {
            ctx.because(encode_action_reason(Own::GiveUpAttempt { token }));
            self.broadcast_release(ctx, key, token);
        }
        LockActions { back: None, ask: self.critical_section.awaited_lock() }
    }
}

impl model::Durable for Durable {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match *write {
            Write::Own(put) => self.own.apply(&put),
            Write::Grant(key, Some(grant)) => {
                self.grants.insert(key, grant);
            }
            Write::Grant(key, None) => {
                self.grants.remove(&key);
            }
        }
    }

    fn accesses(&self) -> u32 {
        self.own.accesses()
    }
}
