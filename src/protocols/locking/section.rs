//! A lock client's critical section, which executes queued requests one at a time under the lock.

use super::messages::{Open, Opened, Refused, Stored, Write};
use super::{Locking, LockingConfig, Role, Timer, Why};
use crate::model::{Command, Key, Lease, LocalTime, NodeId, Op, Outcome, Span, SpanRange, StepContext};
use std::collections::VecDeque;

/// The maximum number of queued requests at a client.
const QUEUED_REQUESTS_MAX: usize = 256;
/// The number of failed attempts to acquire the lock after which a client asks the storage server whether another
/// client has already executed its request.
const RETRIES_PER_COMPLETION_CHECK: u8 = 2;
/// The maximum number of requests executed under one grant, so that other clients also get the lock.
pub(super) const REQUESTS_PER_GRANT_MAX: u8 = 4;

/// A lease that was granted to the client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct HeldLease {
    /// The key that identifies the lock.
    pub key: Key,
    /// The token that identifies this grant of the lock. The client sends it with each storage request, where it
    /// may be used for fencing.
    pub token: u32,
    /// The end of the lease, by the client's own clock.
    pub until: LocalTime,
    /// Whether the lease had expired when the client last checked its clock.
    pub over: bool,
}

/// The client's progress with its first queued request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
enum CriticalSectionStage {
    /// The lock client has no request to execute.
    #[default]
    Idle,
    /// The client waits for the lock.
    AwaitingLock,
    /// The client is executing a read, which needs no lock.
    Reading,
    /// The client holds the lock, and asks the storage for the stored value.
    ReadingUnderLock(HeldLease),
    /// The client holds the lock and is working before it writes.
    Working(HeldLease),
    /// The client has sent this write, and waits for the answer.
    Writing(HeldLease, Op),
}

/// A lock client's request queue and its progress through the critical section.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct CriticalSection {
    request_queue: VecDeque<Command>,
    stage: CriticalSectionStage,
    /// The number of times that the client has retried acquiring the lock for its first request.
    acquire_retries: u8,
    /// The number of requests completed under the current grant.
    completed_under_grant: u8,
    /// The number of writes that were sent under the current grant.
    writes_under_grant: u32,
    /// The lock that the client has just released. The client waits for its retry timer before requesting this lock
    /// again, as a rejected client would.
    just_released: Option<Key>,
}

/// The lock operations that the protocol must perform next for a client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct LockActions {
    /// The lease to release.
    pub back: Option<HeldLease>,
    /// The lock to acquire.
    pub ask: Option<Key>,
}

impl CriticalSection {
    /// Returns the value that the first queued request writes.
    pub(super) fn value_to_write(&self) -> Option<crate::model::Value> {
        self.request_queue.front()?.op.value()
    }

    /// Returns the lease that the client believes it holds.
    #[must_use]
    pub(crate) const fn held_lease(&self) -> Option<HeldLease> {
        match self.stage {
            CriticalSectionStage::ReadingUnderLock(hold)
            | CriticalSectionStage::Working(hold)
            | CriticalSectionStage::Writing(hold, _) => Some(hold),
            CriticalSectionStage::Idle
            | CriticalSectionStage::AwaitingLock
            | CriticalSectionStage::Reading => None,
        }
    }

    /// Returns the client's lease in the protocol-independent form that the property checks use.
    #[must_use]
    pub(crate) fn lease(&self) -> Option<Lease> {
        let writes = self.writes_under_grant;
        self.held_lease().map(|HeldLease { key, token, until, over }| Lease {
            key,
            token,
            until,
            over,
            writes,
        })
    }

    /// The lock for which the client waits.
    #[must_use]
    pub(crate) fn awaited_lock(&self) -> Option<Key> {
        self.request_queue
            .front()
            .filter(|_| self.stage == CriticalSectionStage::AwaitingLock)
            .and_then(|command| command.op.key())
    }

    /// Returns the numeric code of the client's displayed role: lock holder, waiting for the lock, or neither.
    #[must_use]
    pub(crate) fn role(&self) -> u8 {
        match (self.held_lease(), self.awaited_lock()) {
            (Some(_), _) => Role::Holder as u8,
            (None, Some(_)) => Role::Waiting as u8,
            (None, None) => Role::Client as u8,
        }
    }

    /// Returns the number of queued requests.
    #[must_use]
    pub(crate) fn queued_request_count(&self) -> u32 {
        self.request_queue.len() as u32
    }

    /// Checks the client's clock at the start of each step, and abandons the work if the lease has expired. The
    /// final write is deliberately exempt, to model a delay between checking and writing. Another check would
    /// narrow that gap but could not close it.
    pub(crate) fn check_lease_expiry<P: Locking>(
        &mut self,
        timer: Option<Timer>,
        ctx: &mut StepContext<'_, P>,
    ) -> LockActions {
        if let CriticalSectionStage::ReadingUnderLock(hold)
        | CriticalSectionStage::Working(hold)
        | CriticalSectionStage::Writing(hold, _) = &mut self.stage
        {
            hold.over |= ctx.now >= hold.until;
        }
        match (self.stage, timer) {
            (_, Some(Timer::Work | Timer::Lease)) => LockActions::default(),
            (CriticalSectionStage::ReadingUnderLock(hold) | CriticalSectionStage::Working(hold), _)
                if hold.over =>
            {
                self.handle_lost_lease(hold, ctx)
            }
            _ => LockActions::default(),
        }
    }

    /// Queues a request, and starts it if the client is idle.
    pub(crate) fn on_request<P: Locking>(
        &mut self,
        config: &LockingConfig,
        command: Command,
        ctx: &mut StepContext<'_, P>,
    ) -> LockActions {
        let known = self.request_queue.iter().any(|other| other.request == command.request);
        match command.op {
            Op::Read { .. } | Op::Write { .. } | Op::Cas { .. } if known => {
                ctx.because(Why::Awaited { waiting: self.queued_request_count() });
                return LockActions::default();
            }
            Op::Read { .. } | Op::Write { .. } | Op::Cas { .. }
                if self.request_queue.len() < QUEUED_REQUESTS_MAX => {}
            // Do not reply, because another node may have queued an earlier attempt of this request and may still
            // execute it.
            Op::Read { .. } | Op::Write { .. } | Op::Cas { .. } => {
                ctx.because(Why::PassOver { waiting: self.queued_request_count() });
                return LockActions::default();
            }
            Op::Noop
            | Op::Clock { .. }
            | Op::End { .. }
            | Op::ReadAt { .. }
            | Op::Acquire { .. }
            | Op::Prolong { .. }
            | Op::Release { .. }
            | Op::Pair { .. }
            | Op::Reweigh { .. }
            | Op::Tree(_) => {
                ctx.because(Why::RefuseRequest {});
                ctx.reply(command.request, Outcome::Refused);
                return LockActions::default();
            }
        }
        self.request_queue.push_back(command);
        ctx.because(Why::Queue { waiting: self.queued_request_count() });
        if self.stage == CriticalSectionStage::Idle {
            self.start_next_request(config, ctx)
        } else {
            LockActions::default()
        }
    }

    /// Starts the first queued request.
    fn start_next_request<P: Locking>(
        &mut self,
        config: &LockingConfig,
        ctx: &mut StepContext<'_, P>,
    ) -> LockActions {
        self.stage = CriticalSectionStage::Idle;
        let Some(command) = self.request_queue.front().copied() else { return LockActions::default() };
        if let Op::Read { .. } = command.op {
            self.stage = CriticalSectionStage::Reading;
            self.send_storage_read(config, command, 0, ctx);
            return LockActions::default();
        }
        (self.stage, self.acquire_retries) = (CriticalSectionStage::AwaitingLock, 0);
        let ask = command.op.key();
        if self.just_released.is_some() && self.just_released == ask {
            ctx.because(Why::LetOthers {});
            return LockActions::default();
        }
        self.just_released = None;
        LockActions { back: None, ask }
    }

    fn send_storage_read<P: Locking>(
        &self,
        config: &LockingConfig,
        command: Command,
        token: u32,
        ctx: &mut StepContext<'_, P>,
    ) {
        let (key, request) = (command.op.key().unwrap_or_default(), command.request);
        ctx.send(config.crew.storage, P::say(Open { key, token, request }.into()));
        ctx.set_timer(P::time(Timer::Retry), config.retry);
    }

    /// Enters the critical section after a grant, by starting the lease timer and reading from the storage server.
    pub(crate) fn granted<P: Locking>(
        &mut self,
        config: &LockingConfig,
        hold: HeldLease,
        ctx: &mut StepContext<'_, P>,
    ) {
        let Some(command) = self.request_queue.front().copied() else { return };
        let left = Span(hold.until.0.saturating_sub(ctx.now.0));
        ctx.because(Why::Hold { token: hold.token, left: span_to_ms(left) });
        (self.stage, self.completed_under_grant, self.writes_under_grant) =
            (CriticalSectionStage::ReadingUnderLock(hold), 0, 0);
        ctx.set_timer(P::time(Timer::Lease), SpanRange::exactly(left));
        self.send_storage_read(config, command, hold.token, ctx);
    }

    /// Extends the lease to `until` after a successful renewal.
    pub(crate) fn extend_lease<P: Locking>(&mut self, until: LocalTime, ctx: &mut StepContext<'_, P>) {
        if let CriticalSectionStage::ReadingUnderLock(hold)
        | CriticalSectionStage::Working(hold)
        | CriticalSectionStage::Writing(hold, _) = &mut self.stage
        {
            hold.until = until;
            hold.over = ctx.now >= until;
            let left = Span(until.0.saturating_sub(ctx.now.0));
            ctx.because(Why::Prolong { token: hold.token, left: span_to_ms(left) });
            ctx.set_timer(P::time(Timer::Lease), SpanRange::exactly(left));
        }
    }

    /// Handles the storage server's reply to `Open`, which contains the stored value.
    pub(crate) fn on_opened<P: Locking>(
        &mut self,
        config: &LockingConfig,
        from: NodeId,
        answer: &Opened,
        ctx: &mut StepContext<'_, P>,
    ) -> LockActions {
        let Opened { token, request, value, before } = *answer;
        let first = self.request_queue.front().copied().filter(|first| first.request == request);
        match (self.stage, first) {
            // Another client has carried out the request meanwhile.
            (CriticalSectionStage::AwaitingLock, Some(_)) if token == 0 && before.is_some() => {
                ctx.because(Why::DoneMeanwhile {});
                self.finish_request(config, before.unwrap_or(Outcome::Done), ctx)
            }
            (CriticalSectionStage::Reading, Some(_)) if token == 0 => {
                ctx.because(Why::ReadBack { value });
                self.finish_request(config, Outcome::Value(value), ctx)
            }
            (CriticalSectionStage::ReadingUnderLock(hold), Some(first)) if token == hold.token => {
                match (before, first.op) {
                    (Some(outcome), _) => {
                        ctx.because(Why::DoneBefore { token });
                        self.finish_request(config, outcome, ctx)
                    }
                    (None, Op::Cas { expect, .. }) if value != Some(expect) => {
                        // There is no work to do. The storage has to remember that the request was answered in
                        // this way.
                        ctx.because(Why::FindOther { token, value });
                        self.send_write(config, hold, first, ctx);
                        LockActions::default()
                    }
                    (None, _) => {
                        ctx.because(Why::Work { token, value });
                        self.stage = CriticalSectionStage::Working(hold);
                        ctx.cancel_timer(P::time(Timer::Retry));
                        ctx.set_timer(P::time(Timer::Work), config.work);
                        LockActions::default()
                    }
                }
            }
            _ => ignore(from, ctx),
        }
    }

    /// Handles the work timer by sending the write to the storage server.
    pub(crate) fn on_work<P: Locking>(&mut self, config: &LockingConfig, ctx: &mut StepContext<'_, P>) {
        let (CriticalSectionStage::Working(hold), Some(command)) =
            (self.stage, self.request_queue.front().copied())
        else {
            ctx.because(Why::IgnoreTimer {});
            return;
        };
        let token = hold.token;
        ctx.because(if hold.over { Why::WriteLate { token } } else { Why::Write { token } });
        let (key, value) = (hold.key, command.op.value().unwrap_or_default());
        // The client has already compared the value, when it read it under the lock.
        self.send_write(config, hold, Command { op: Op::Write { key, value }, ..command }, ctx);
    }

    fn send_write<P: Locking>(
        &mut self,
        config: &LockingConfig,
        hold: HeldLease,
        command: Command,
        ctx: &mut StepContext<'_, P>,
    ) {
        self.stage = CriticalSectionStage::Writing(hold, command.op);
        self.writes_under_grant = self.writes_under_grant.saturating_add(1);
        ctx.send(config.crew.storage, P::say(Write { token: hold.token, command }.into()));
        ctx.set_timer(P::time(Timer::Retry), config.retry);
    }

    /// Handles the storage server's confirmation of a write.
    pub(crate) fn on_stored<P: Locking>(
        &mut self,
        config: &LockingConfig,
        from: NodeId,
        answer: &Stored,
        ctx: &mut StepContext<'_, P>,
    ) -> LockActions {
        let Stored { token, request, outcome } = *answer;
        let first = self.request_queue.front().is_some_and(|first| first.request == request);
        match self.stage {
            CriticalSectionStage::Writing(hold, _) if first && hold.token == token => {
                ctx.because(Why::Finish { token });
                self.finish_request(config, outcome, ctx)
            }
            CriticalSectionStage::Idle
            | CriticalSectionStage::AwaitingLock
            | CriticalSectionStage::Reading
            | CriticalSectionStage::ReadingUnderLock(_)
            | CriticalSectionStage::Working(_)
            | CriticalSectionStage::Writing(..) => ignore(from, ctx),
        }
    }

    /// Handles a rejection by the storage server, which has seen a higher token. The client has therefore lost the
    /// lock.
    pub(crate) fn on_refused<P: Locking>(
        &mut self,
        from: NodeId,
        refused: &Refused,
        ctx: &mut StepContext<'_, P>,
    ) -> LockActions {
        let Refused { token, highest } = *refused;
        match self.held_lease() {
            Some(hold) if hold.token == token => {
                ctx.because(Why::Fenced { token, highest });
                self.start_over(hold, ctx)
            }
            _ => ignore(from, ctx),
        }
    }

    /// Handles the expiry of the lease by the client's clock. If a write is already in flight, the client waits for
    /// its reply.
    pub(crate) fn on_lease<P: Locking>(&mut self, ctx: &mut StepContext<'_, P>) -> LockActions {
        match self.stage {
            CriticalSectionStage::ReadingUnderLock(hold) | CriticalSectionStage::Working(hold) => {
                self.handle_lost_lease(hold, ctx)
            }
            CriticalSectionStage::Writing(hold, op) => {
                ctx.because(Why::LeaseOver { token: hold.token });
                self.stage = CriticalSectionStage::Writing(HeldLease { over: true, ..hold }, op);
                LockActions::default()
            }
            CriticalSectionStage::Idle
            | CriticalSectionStage::AwaitingLock
            | CriticalSectionStage::Reading => {
                ctx.because(Why::IgnoreTimer {});
                LockActions::default()
            }
        }
    }

    /// Reports that the lease has expired and restarts the current request.
    pub(crate) fn handle_lost_lease<P: Locking>(
        &mut self,
        hold: HeldLease,
        ctx: &mut StepContext<'_, P>,
    ) -> LockActions {
        ctx.because(Why::LoseLease { token: hold.token });
        self.start_over(hold, ctx)
    }

    /// Restarts the current request after the lease has ended, following a pause in which other clients can acquire
    /// the lock. The caller must release the lock and set the retry timer.
    pub(crate) fn start_over<P: Locking>(
        &mut self,
        hold: HeldLease,
        ctx: &mut StepContext<'_, P>,
    ) -> LockActions {
        (self.stage, self.just_released) = (CriticalSectionStage::AwaitingLock, Some(hold.key));
        cancel_timers(ctx);
        ctx.because(Why::LetOthers {});
        LockActions { back: Some(hold), ask: None }
    }

    /// Handles the retry timer for requests to the storage server. Returns `None` if the caller must retry
    /// acquiring the lock instead.
    pub(crate) fn on_retry<P: Locking>(
        &mut self,
        config: &LockingConfig,
        ctx: &mut StepContext<'_, P>,
    ) -> Option<LockActions> {
        let Some(command) = self.request_queue.front().copied() else {
            self.just_released = None;
            ctx.because(Why::IgnoreTimer {});
            return Some(LockActions::default());
        };
        match self.stage {
            // The client has waited after it gave the lock back, and has not asked yet.
            CriticalSectionStage::AwaitingLock if self.just_released.take().is_some() => return None,
            CriticalSectionStage::AwaitingLock => {
                self.acquire_retries = self.acquire_retries.saturating_add(1);
                if self.acquire_retries.is_multiple_of(RETRIES_PER_COMPLETION_CHECK) {
                    // A request may be sent to several clients, so another one may have carried it out by
                    // now.
                    let (key, request) = (command.op.key().unwrap_or_default(), command.request);
                    ctx.send(config.crew.storage, P::say(Open { key, token: 0, request }.into()));
                }
                return None;
            }
            CriticalSectionStage::Reading => {
                ctx.because(Why::AskStorage {});
                self.send_storage_read(config, command, 0, ctx);
            }
            // The client learns under its next lease whether the write was stored.
            CriticalSectionStage::Writing(hold, _) if hold.over && !config.late_writes => {
                return Some(self.handle_lost_lease(hold, ctx));
            }
            CriticalSectionStage::ReadingUnderLock(hold) => {
                ctx.because(Why::AskStorage {});
                self.send_storage_read(config, command, hold.token, ctx);
            }
            CriticalSectionStage::Writing(hold, op) => {
                let token = hold.token;
                ctx.because(if hold.over { Why::WriteAgainLate { token } } else { Why::AskStorage {} });
                self.send_write(config, hold, Command { op, ..command }, ctx);
            }
            CriticalSectionStage::Idle | CriticalSectionStage::Working(_) => ctx.because(Why::IgnoreTimer {}),
        }
        Some(LockActions::default())
    }

    /// Replies to the first queued request and starts the next one.
    fn finish_request<P: Locking>(
        &mut self,
        config: &LockingConfig,
        outcome: Outcome,
        ctx: &mut StepContext<'_, P>,
    ) -> LockActions {
        let back = self.held_lease();
        if let Some(command) = self.request_queue.pop_front() {
            ctx.reply(command.request, outcome);
        }
        self.completed_under_grant = self.completed_under_grant.saturating_add(u8::from(back.is_some()));
        if let (Some(hold), Some(next)) =
            (back.filter(|hold| !hold.over), self.request_queue.front().copied())
            && self.completed_under_grant < REQUESTS_PER_GRANT_MAX
            && next.op.value().is_some()
            && next.op.key() == Some(hold.key)
        {
            // The client would have to ask for the same lock again, so it keeps the lock.
            ctx.because(Why::CarryOn { token: hold.token });
            self.stage = CriticalSectionStage::ReadingUnderLock(hold);
            ctx.cancel_timer(P::time(Timer::Work));
            self.send_storage_read(config, next, hold.token, ctx);
            return LockActions::default();
        }
        cancel_timers(ctx);
        self.just_released = back.map(|hold| hold.key).or(self.just_released);
        let actions = self.start_next_request(config, ctx);
        if self.just_released.is_some()
            && matches!(self.stage, CriticalSectionStage::Idle | CriticalSectionStage::AwaitingLock)
        {
            ctx.set_timer(P::time(Timer::Retry), config.retry);
        }
        LockActions { back, ..actions }
    }
}

/// Cancels all of the client's timers.
fn cancel_timers<P: Locking>(ctx: &mut StepContext<'_, P>) {
    [Timer::Retry, Timer::Work, Timer::Lease, Timer::KeepAlive]
        .into_iter()
        .for_each(|timer| ctx.cancel_timer(P::time(timer)));
}

/// Ignores a reply to a request that is no longer pending.
pub(crate) fn ignore<P: Locking>(from: NodeId, ctx: &mut StepContext<'_, P>) -> LockActions {
    ctx.because(Why::Ignore { from });
    LockActions::default()
}

fn span_to_ms(left: Span) -> u32 {
    u32::try_from(left.0 / 1_000).unwrap_or(u32::MAX)
}
