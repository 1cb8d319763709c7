//! A lock client, which acquires a lock from the servers, renews its lease and releases it. [`CriticalSection`]
//! handles its accesses to the storage server.

use super::{Config, LockService, Message, StepContext, Timer};
use crate::locking::messages::{Acquire, Release};
use crate::locking::{self, CriticalSection, Disk, HeldLease, LockActions, LockDiskWrite, Why, write};
use crate::model::{Key, LocalTime, NodeId, Span};

/// The state that a client loses in a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Client {
    pub(super) critical_section: CriticalSection,
    /// The pending request to acquire the lock.
    pending_acquire: Option<PendingLockRequest>,
    /// A request for a lock that the client no longer needs. If the grant still arrives, the client releases it.
    abandoned_acquire: Option<PendingLockRequest>,
    /// The pending request to renew the lease.
    pending_renewal: Option<PendingLockRequest>,
    /// The pending request to release a lock.
    pending_release: Option<PendingLockRequest>,
    /// The server to which the client sends its requests.
    server: NodeId,
}

/// An unanswered request to the lock servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct PendingLockRequest {
    seq: u32,
    /// When the client first sent the request, by its own clock. The lease is measured from this time.
    first_sent_at: LocalTime,
    key: Key,
    /// The fencing token of the lock to renew or release, or 0 when acquiring a new lock.
    token: u32,
}

impl PendingLockRequest {
    const fn acquire_message(self) -> Message {
        let Self { key, seq, token, .. } = self;
        Message::Lock(locking::Message::Acquire(Acquire { key, seq, token }))
    }

    const fn release_message(self) -> Message {
        let Self { key, seq, token, .. } = self;
        Message::Lock(locking::Message::Release(Release { key, seq, token }))
    }
}

impl Client {
    /// Creates a client that contacts `server` first.
    pub(super) fn new(server: NodeId) -> Self {
        Self {
            critical_section: CriticalSection::default(),
            pending_acquire: None,
            abandoned_acquire: None,
            pending_renewal: None,
            pending_release: None,
            server,
        }
    }

    pub(super) fn on_timer(&mut self, disk: &mut Disk, ctx: &mut StepContext<'_>, timer: locking::Timer) {
        let actions = match timer {
            locking::Timer::Work => {
                self.critical_section.on_work(&ctx.config.locking, ctx);
                return;
            }
            locking::Timer::Lease => self.critical_section.on_lease(ctx),
            locking::Timer::KeepAlive => return self.keep_alive(disk, ctx),
            locking::Timer::Retry => return self.on_retry(disk, ctx),
        };
        self.perform_lock_actions(disk, ctx, actions);
    }

    /// Handles the retry timer, which fires if a request went unanswered or the lock was held.
    fn on_retry(&mut self, disk: &mut Disk, ctx: &mut StepContext<'_>) {
        let release = self.pending_release;
        if release.is_some() || self.pending_acquire.is_some() {
            // A server that does not answer may be gone, so the next one is asked.
            let servers = ctx.config.locking.crew.servers;
            let later = servers.iter().find(|server| *server > self.server);
            self.server = later.or(servers.iter().next()).unwrap_or(self.server);
        }
        match (self.critical_section.on_retry(&ctx.config.locking, ctx), self.pending_acquire) {
            (Some(actions), _) => self.perform_lock_actions(disk, ctx, actions),
            (None, Some(request)) => self.send_acquire(ctx, request),
            (None, None) => {
                let ask = self.critical_section.awaited_lock();
                self.perform_lock_actions(disk, ctx, LockActions { back: None, ask });
            }
        }
        if let Some(release) = release.filter(|release| self.pending_release == Some(*release)) {
            // Resend the release until the server confirms it. Otherwise, other clients would wait for an unused lock.
            ctx.send(self.server, release.release_message());
            ctx.set_timer(Timer::Lock(locking::Timer::Retry), ctx.config.locking.retry);
        }
    }

    /// Releases and acquires locks as the critical section requests.
    pub(super) fn perform_lock_actions(
        &mut self,
        disk: &mut Disk,
        ctx: &mut StepContext<'_>,
        actions: LockActions,
    ) {
        if let Some(HeldLease { key, token, .. }) = actions.back {
            self.pending_renewal = None;
            let release =
                PendingLockRequest { seq: Self::allocate_seq(disk, ctx), first_sent_at: ctx.now, key, token };
            self.pending_release = Some(release);
            ctx.send(self.server, release.release_message());
            ctx.set_timer(Timer::Lock(locking::Timer::Retry), ctx.config.locking.retry);
        }
        if actions.ask.is_some() || self.critical_section.awaited_lock().is_none() {
            // The work for which the lock was requested is done.
            self.abandoned_acquire = self.pending_acquire.take().or(self.abandoned_acquire);
        }
        if let Some(key) = actions.ask {
            let request = PendingLockRequest {
                seq: Self::allocate_seq(disk, ctx),
                first_sent_at: ctx.now,
                key,
                token: 0,
            };
            self.pending_acquire = Some(request);
            self.send_acquire(ctx, request);
        }
    }

    /// The client's next request number. It is written to disk, so that it is not used again after a crash.
    fn allocate_seq(disk: &mut Disk, ctx: &mut StepContext<'_>) -> u32 {
        let seq = disk.seq.saturating_add(1);
        write(disk, LockDiskWrite::Seq(seq), ctx);
        seq
    }

    fn send_acquire(&self, ctx: &mut StepContext<'_>, request: PendingLockRequest) {
        ctx.because(Why::Ask { seq: request.seq });
        ctx.send(self.server, request.acquire_message());
        ctx.set_timer(Timer::Lock(locking::Timer::Retry), ctx.config.locking.retry);
    }

    fn keep_alive(&mut self, disk: &mut Disk, ctx: &mut StepContext<'_>) {
        let Some(HeldLease { key, token, .. }) = self.critical_section.held_lease().filter(|hold| !hold.over)
        else {
            ctx.because(Why::IgnoreTimer {});
            return;
        };
        ctx.because(Why::KeepAlive { token });
        let renewal =
            PendingLockRequest { seq: Self::allocate_seq(disk, ctx), first_sent_at: ctx.now, key, token };
        self.pending_renewal = Some(renewal);
        ctx.send(self.server, renewal.acquire_message());
        self.set_keep_alive_timer(ctx);
    }

    fn set_keep_alive_timer(&self, ctx: &mut StepContext<'_>) {
        let third = Span((ctx.config.settings.lease.0 / 3).max(1));
        ctx.set_timer(Timer::Lock(locking::Timer::KeepAlive), third);
    }

    /// Returns when a lease expires by this client's clock. The lease is measured from the request rather than the
    /// reply, because it may have begun that early.
    fn lease_expiry(config: &Config, now: LocalTime, since: LocalTime) -> LocalTime {
        if config.flaws.no_margin {
            return now + config.settings.lease;
        }
        since + Span(config.settings.lease.0.saturating_sub(config.settings.margin.0))
    }

    pub(super) fn on_granted(
        &mut self,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        seq: u32,
        token: u32,
    ) -> LockActions {
        if let Some(PendingLockRequest { first_sent_at, key, .. }) =
            self.pending_acquire.take_if(|request| request.seq == seq)
        {
            self.server = from;
            let until = Self::lease_expiry(ctx.config, ctx.now, first_sent_at);
            let hold = HeldLease { key, token, until, over: ctx.now >= until };
            if hold.over {
                ctx.because(Why::TooLate { token });
                return self.critical_section.start_over(hold, ctx);
            }
            self.critical_section.granted(&ctx.config.locking, hold, ctx);
            self.set_keep_alive_timer(ctx);
            return LockActions::default();
        }
        if let Some(PendingLockRequest { key, .. }) =
            self.abandoned_acquire.take_if(|unneeded| unneeded.seq == seq)
        {
            ctx.because(Why::Unneeded { token });
            return LockActions {
                back: Some(HeldLease { key, token, until: ctx.now, over: true }),
                ask: None,
            };
        }
        match (self.pending_renewal.take_if(|renewal| renewal.seq == seq), self.critical_section.held_lease())
        {
            (Some(PendingLockRequest { first_sent_at, .. }), Some(hold)) if hold.token == token => {
                self.critical_section
                    .extend_lease(Self::lease_expiry(ctx.config, ctx.now, first_sent_at), ctx);
                LockActions::default()
            }
            (Some(_) | None, _) => locking::ignore(from, ctx),
        }
    }

    pub(super) fn on_lock_held(&mut self, ctx: &mut StepContext<'_>, from: NodeId, seq: u32) -> LockActions {
        if self.pending_acquire.take_if(|request| request.seq == seq).is_some() {
            self.server = from;
            ctx.because(Why::FindHeld { seq });
            ctx.set_timer(Timer::Lock(locking::Timer::Retry), ctx.config.locking.retry);
            return LockActions::default();
        }
        match (self.pending_renewal.take_if(|renewal| renewal.seq == seq), self.critical_section.held_lease())
        {
            (Some(_), Some(hold)) => self.critical_section.handle_lost_lease(hold, ctx),
            (Some(_) | None, _) => locking::ignore(from, ctx),
        }
    }

    pub(super) fn on_released(&mut self, ctx: &mut StepContext<'_>, from: NodeId, seq: u32) -> LockActions {
        self.pending_release.take_if(|release| release.seq == seq);
        locking::ignore(from, ctx)
    }

    /// Sends a request of any kind again, to the server that the redirect names.
    pub(super) fn on_redirect(
        &mut self,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        seq: u32,
        to: Option<NodeId>,
    ) {
        let is_it = |request: &PendingLockRequest| request.seq == seq;
        let asks = self
            .pending_acquire
            .filter(is_it)
            .or(self.pending_renewal.filter(is_it))
            .map(PendingLockRequest::acquire_message);
        let Some(message) =
            asks.or(self.pending_release.filter(is_it).map(PendingLockRequest::release_message))
        else {
            locking::ignore::<LockService>(from, ctx);
            return;
        };
        ctx.because(Why::FollowRedirect { from, to });
        let Some(to) = to.filter(|to| *to != from) else { return };
        self.server = to;
        ctx.send(to, message);
    }

    /// Asserts the invariants that hold regardless of which messages arrive.
    pub(super) fn assert_invariants(&self) {
        debug_assert!(
            self.pending_acquire.is_none() || self.critical_section.awaited_lock().is_some(),
            "asks for a lock that nobody waits for"
        );
        debug_assert!(
            self.pending_renewal.is_none() || self.critical_section.held_lease().is_some(),
            "prolongs a lease that it does not have"
        );
    }
}
