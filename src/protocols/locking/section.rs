//! A lock client's critical section, which executes queued requests one at a time under the lock.

use super::messages::{Open, Opened, Refused, Stored, Write};
use super::{Locking, Role, Terms, Timer, Why};
use crate::model::{Command, Key, Lease, LocalTime, NodeId, Op, Outcome, Span, SpanRange, Turn};
use std::collections::VecDeque;

/// The maximum number of queued requests at a client.
const LINE_MAX: usize = 256;
/// The number of failed attempts to acquire the lock after which a client asks the storage server whether another
/// client has already executed its request.
const CHECK_EVERY: u8 = 2;
/// The maximum number of requests executed under one grant, so that other clients also get the lock.
pub(super) const UNDER_ONE_GRANT: u8 = 4;

/// A lease that was granted to the client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Hold {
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
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Stage {
    /// The lock client has no request to execute.
    Idle,
    /// The client waits for the lock.
    Asking,
    /// The client is executing a read, which needs no lock.
    Reading,
    /// The client holds the lock, and asks the storage for the stored value.
    Opening(Hold),
    /// The client holds the lock and is working before it writes.
    Working(Hold),
    /// The client has sent this write, and waits for the answer.
    Writing(Hold, Op),
}

/// A lock client's request queue and its progress through the critical section.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Section {
    line: VecDeque<Command>,
    stage: Stage,
    /// The number of times that the client has retried acquiring the lock for its first request.
    waits: u8,
    /// The number of requests completed under the current grant.
    done: u8,
    /// The number of writes that were sent under the current grant.
    writes: u32,
    /// The lock that the client has just released. The client waits for its retry timer before requesting this lock
    /// again, as a rejected client would.
    rests: Option<Key>,
}

/// The lock operations that the protocol must perform next for a client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Then {
    /// The lease to release.
    pub back: Option<Hold>,
    /// The lock to acquire.
    pub ask: Option<Key>,
}

impl Default for Section {
    fn default() -> Self {
        Self { line: VecDeque::new(), stage: Stage::Idle, waits: 0, done: 0, writes: 0, rests: None }
    }
}

impl Section {
    /// Returns the value that the first queued request writes.
    pub(super) fn wanted(&self) -> Option<crate::model::Value> {
        self.line.front()?.op.value()
    }

    /// Returns the lease that the client believes it holds.
    #[must_use]
    pub const fn hold(&self) -> Option<Hold> {
        match self.stage {
            Stage::Opening(hold) | Stage::Working(hold) | Stage::Writing(hold, _) => Some(hold),
            Stage::Idle | Stage::Asking | Stage::Reading => None,
        }
    }

    /// Returns the client's lease in the protocol-independent form that the property checks use.
    #[must_use]
    pub fn lease(&self) -> Option<Lease> {
        let writes = self.writes;
        self.hold().map(|Hold { key, token, until, over }| Lease { key, token, until, over, writes })
    }

    /// The lock for which the client waits.
    #[must_use]
    pub fn waits(&self) -> Option<Key> {
        self.line.front().filter(|_| self.stage == Stage::Asking).and_then(|command| command.op.key())
    }

    /// Returns the numeric code of the client's displayed role: lock holder, waiting for the lock, or neither.
    #[must_use]
    pub fn role(&self) -> u8 {
        match (self.hold(), self.waits()) {
            (Some(_), _) => Role::Holder as u8,
            (None, Some(_)) => Role::Waiting as u8,
            (None, None) => Role::Client as u8,
        }
    }

    /// Returns the number of queued requests.
    #[must_use]
    pub fn waiting(&self) -> u32 {
        self.line.len() as u32
    }

    /// Checks the client's clock at the start of each step, and abandons the work if the lease has expired. The
    /// final write is deliberately exempt, to model a delay between checking and writing. Another check would
    /// narrow that gap but could not close it.
    pub fn look<P: Locking>(&mut self, timer: Option<Timer>, turn: &mut Turn<'_, P>) -> Then {
        if let Stage::Opening(hold) | Stage::Working(hold) | Stage::Writing(hold, _) = &mut self.stage {
            hold.over |= turn.now >= hold.until;
        }
        match (self.stage, timer) {
            (_, Some(Timer::Work | Timer::Lease)) => Then::default(),
            (Stage::Opening(hold) | Stage::Working(hold), _) if hold.over => self.lose(hold, turn),
            _ => Then::default(),
        }
    }

    /// Queues a request, and starts it if the client is idle.
    pub fn on_request<P: Locking>(
        &mut self,
        terms: &Terms,
        command: Command,
        turn: &mut Turn<'_, P>,
    ) -> Then {
        let known = self.line.iter().any(|other| other.request == command.request);
        match command.op {
            Op::Read { .. } | Op::Write { .. } | Op::Cas { .. } if known => {
                turn.because(Why::Awaited { waiting: self.waiting() });
                return Then::default();
            }
            Op::Read { .. } | Op::Write { .. } | Op::Cas { .. } if self.line.len() < LINE_MAX => {}
            // Do not reply, because another node may have queued an earlier attempt of this request and may still
            // execute it.
            Op::Read { .. } | Op::Write { .. } | Op::Cas { .. } => {
                turn.because(Why::PassOver { waiting: self.waiting() });
                return Then::default();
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
                turn.because(Why::RefuseRequest {});
                turn.reply(command.request, Outcome::Refused);
                return Then::default();
            }
        }
        self.line.push_back(command);
        turn.because(Why::Queue { waiting: self.waiting() });
        if self.stage == Stage::Idle { self.next(terms, turn) } else { Then::default() }
    }

    /// Starts the first queued request.
    fn next<P: Locking>(&mut self, terms: &Terms, turn: &mut Turn<'_, P>) -> Then {
        self.stage = Stage::Idle;
        let Some(command) = self.line.front().copied() else { return Then::default() };
        if let Op::Read { .. } = command.op {
            self.stage = Stage::Reading;
            self.send_open(terms, command, 0, turn);
            return Then::default();
        }
        (self.stage, self.waits) = (Stage::Asking, 0);
        let ask = command.op.key();
        if self.rests.is_some() && self.rests == ask {
            turn.because(Why::LetOthers {});
            return Then::default();
        }
        self.rests = None;
        Then { back: None, ask }
    }

    fn send_open<P: Locking>(&self, terms: &Terms, command: Command, token: u32, turn: &mut Turn<'_, P>) {
        let (key, request) = (command.op.key().unwrap_or_default(), command.request);
        turn.send(terms.crew.storage, P::say(Open { key, token, request }.into()));
        turn.set_timer(P::time(Timer::Retry), terms.retry);
    }

    /// Enters the critical section after a grant, by starting the lease timer and reading from the storage server.
    pub fn granted<P: Locking>(&mut self, terms: &Terms, hold: Hold, turn: &mut Turn<'_, P>) {
        let Some(command) = self.line.front().copied() else { return };
        let left = Span(hold.until.0.saturating_sub(turn.now.0));
        turn.because(Why::Hold { token: hold.token, left: left_ms(left) });
        (self.stage, self.done, self.writes) = (Stage::Opening(hold), 0, 0);
        turn.set_timer(P::time(Timer::Lease), SpanRange::exactly(left));
        self.send_open(terms, command, hold.token, turn);
    }

    /// Extends the lease to `until` after a successful renewal.
    pub fn prolonged<P: Locking>(&mut self, until: LocalTime, turn: &mut Turn<'_, P>) {
        if let Stage::Opening(hold) | Stage::Working(hold) | Stage::Writing(hold, _) = &mut self.stage {
            hold.until = until;
            hold.over = turn.now >= until;
            let left = Span(until.0.saturating_sub(turn.now.0));
            turn.because(Why::Prolong { token: hold.token, left: left_ms(left) });
            turn.set_timer(P::time(Timer::Lease), SpanRange::exactly(left));
        }
    }

    /// Handles the storage server's reply to `Open`, which contains the stored value.
    pub fn on_opened<P: Locking>(
        &mut self,
        terms: &Terms,
        from: NodeId,
        answer: &Opened,
        turn: &mut Turn<'_, P>,
    ) -> Then {
        let Opened { token, request, value, before } = *answer;
        let first = self.line.front().copied().filter(|first| first.request == request);
        match (self.stage, first) {
            // Another client has carried out the request meanwhile.
            (Stage::Asking, Some(_)) if token == 0 && before.is_some() => {
                turn.because(Why::DoneMeanwhile {});
                self.finish(terms, before.unwrap_or(Outcome::Done), turn)
            }
            (Stage::Reading, Some(_)) if token == 0 => {
                turn.because(Why::ReadBack { value });
                self.finish(terms, Outcome::Value(value), turn)
            }
            (Stage::Opening(hold), Some(first)) if token == hold.token => match (before, first.op) {
                (Some(outcome), _) => {
                    turn.because(Why::DoneBefore { token });
                    self.finish(terms, outcome, turn)
                }
                (None, Op::Cas { expect, .. }) if value != Some(expect) => {
                    // There is no work to do. The storage has to remember that the request was answered in
                    // this way.
                    turn.because(Why::FindOther { token, value });
                    self.send_write(terms, hold, first, turn);
                    Then::default()
                }
                (None, _) => {
                    turn.because(Why::Work { token, value });
                    self.stage = Stage::Working(hold);
                    turn.cancel_timer(P::time(Timer::Retry));
                    turn.set_timer(P::time(Timer::Work), terms.work);
                    Then::default()
                }
            },
            _ => ignore(from, turn),
        }
    }

    /// Handles the work timer by sending the write to the storage server.
    pub fn on_work<P: Locking>(&mut self, terms: &Terms, turn: &mut Turn<'_, P>) {
        let (Stage::Working(hold), Some(command)) = (self.stage, self.line.front().copied()) else {
            turn.because(Why::IgnoreTimer {});
            return;
        };
        let token = hold.token;
        turn.because(if hold.over { Why::WriteLate { token } } else { Why::Write { token } });
        let (key, value) = (hold.key, command.op.value().unwrap_or_default());
        // The client has already compared the value, when it read it under the lock.
        self.send_write(terms, hold, Command { op: Op::Write { key, value }, ..command }, turn);
    }

    fn send_write<P: Locking>(
        &mut self,
        terms: &Terms,
        hold: Hold,
        command: Command,
        turn: &mut Turn<'_, P>,
    ) {
        self.stage = Stage::Writing(hold, command.op);
        self.writes = self.writes.saturating_add(1);
        turn.send(terms.crew.storage, P::say(Write { token: hold.token, command }.into()));
        turn.set_timer(P::time(Timer::Retry), terms.retry);
    }

    /// Handles the storage server's confirmation of a write.
    pub fn on_stored<P: Locking>(
        &mut self,
        terms: &Terms,
        from: NodeId,
        answer: &Stored,
        turn: &mut Turn<'_, P>,
    ) -> Then {
        let Stored { token, request, outcome } = *answer;
        let first = self.line.front().is_some_and(|first| first.request == request);
        match self.stage {
            Stage::Writing(hold, _) if first && hold.token == token => {
                turn.because(Why::Finish { token });
                self.finish(terms, outcome, turn)
            }
            Stage::Idle
            | Stage::Asking
            | Stage::Reading
            | Stage::Opening(_)
            | Stage::Working(_)
            | Stage::Writing(..) => ignore(from, turn),
        }
    }

    /// Handles a rejection by the storage server, which has seen a higher token. The client has therefore lost the
    /// lock.
    pub fn on_refused<P: Locking>(
        &mut self,
        from: NodeId,
        refusal: &Refused,
        turn: &mut Turn<'_, P>,
    ) -> Then {
        let Refused { token, highest } = *refusal;
        match self.hold() {
            Some(hold) if hold.token == token => {
                turn.because(Why::Fenced { token, highest });
                self.start_over(hold, turn)
            }
            _ => ignore(from, turn),
        }
    }

    /// Handles the expiry of the lease by the client's clock. If a write is already in flight, the client waits for
    /// its reply.
    pub fn on_lease<P: Locking>(&mut self, turn: &mut Turn<'_, P>) -> Then {
        match self.stage {
            Stage::Opening(hold) | Stage::Working(hold) => self.lose(hold, turn),
            Stage::Writing(hold, op) => {
                turn.because(Why::LeaseOver { token: hold.token });
                self.stage = Stage::Writing(Hold { over: true, ..hold }, op);
                Then::default()
            }
            Stage::Idle | Stage::Asking | Stage::Reading => {
                turn.because(Why::IgnoreTimer {});
                Then::default()
            }
        }
    }

    /// Reports that the lease has expired and restarts the current request.
    pub fn lose<P: Locking>(&mut self, hold: Hold, turn: &mut Turn<'_, P>) -> Then {
        turn.because(Why::LoseLease { token: hold.token });
        self.start_over(hold, turn)
    }

    /// Restarts the current request after the lease has ended, following a pause in which other clients can acquire
    /// the lock. The caller must release the lock and set the retry timer.
    pub fn start_over<P: Locking>(&mut self, hold: Hold, turn: &mut Turn<'_, P>) -> Then {
        (self.stage, self.rests) = (Stage::Asking, Some(hold.key));
        quiet(turn);
        turn.because(Why::LetOthers {});
        Then { back: Some(hold), ask: None }
    }

    /// Handles the retry timer for requests to the storage server. Returns `None` if the caller must retry
    /// acquiring the lock instead.
    pub fn on_retry<P: Locking>(&mut self, terms: &Terms, turn: &mut Turn<'_, P>) -> Option<Then> {
        let Some(command) = self.line.front().copied() else {
            self.rests = None;
            turn.because(Why::IgnoreTimer {});
            return Some(Then::default());
        };
        match self.stage {
            // The client has waited after it gave the lock back, and has not asked yet.
            Stage::Asking if self.rests.take().is_some() => return None,
            Stage::Asking => {
                self.waits = self.waits.saturating_add(1);
                if self.waits.is_multiple_of(CHECK_EVERY) {
                    // A request may be sent to several clients, so another one may have carried it out by
                    // now.
                    let (key, request) = (command.op.key().unwrap_or_default(), command.request);
                    turn.send(terms.crew.storage, P::say(Open { key, token: 0, request }.into()));
                }
                return None;
            }
            Stage::Reading => {
                turn.because(Why::AskStorage {});
                self.send_open(terms, command, 0, turn);
            }
            // The client learns under its next lease whether the write was stored.
            Stage::Writing(hold, _) if hold.over && !terms.late_writes => return Some(self.lose(hold, turn)),
            Stage::Opening(hold) => {
                turn.because(Why::AskStorage {});
                self.send_open(terms, command, hold.token, turn);
            }
            Stage::Writing(hold, op) => {
                let token = hold.token;
                turn.because(if hold.over { Why::WriteAgainLate { token } } else { Why::AskStorage {} });
                self.send_write(terms, hold, Command { op, ..command }, turn);
            }
            Stage::Idle | Stage::Working(_) => turn.because(Why::IgnoreTimer {}),
        }
        Some(Then::default())
    }

    /// Replies to the first queued request and starts the next one.
    fn finish<P: Locking>(&mut self, terms: &Terms, outcome: Outcome, turn: &mut Turn<'_, P>) -> Then {
        let back = self.hold();
        if let Some(command) = self.line.pop_front() {
            turn.reply(command.request, outcome);
        }
        self.done = self.done.saturating_add(u8::from(back.is_some()));
        if let (Some(hold), Some(next)) = (back.filter(|hold| !hold.over), self.line.front().copied())
            && self.done < UNDER_ONE_GRANT
            && next.op.value().is_some()
            && next.op.key() == Some(hold.key)
        {
            // The client would have to ask for the same lock again, so it keeps the lock.
            turn.because(Why::CarryOn { token: hold.token });
            self.stage = Stage::Opening(hold);
            turn.cancel_timer(P::time(Timer::Work));
            self.send_open(terms, next, hold.token, turn);
            return Then::default();
        }
        quiet(turn);
        self.rests = back.map(|hold| hold.key).or(self.rests);
        let then = self.next(terms, turn);
        if self.rests.is_some() && matches!(self.stage, Stage::Idle | Stage::Asking) {
            turn.set_timer(P::time(Timer::Retry), terms.retry);
        }
        Then { back, ..then }
    }
}

/// Cancels all of the client's timers.
fn quiet<P: Locking>(turn: &mut Turn<'_, P>) {
    [Timer::Retry, Timer::Work, Timer::Lease, Timer::KeepAlive]
        .into_iter()
        .for_each(|timer| turn.cancel_timer(P::time(timer)));
}

/// Ignores a reply to a request that is no longer pending.
pub fn ignore<P: Locking>(from: NodeId, turn: &mut Turn<'_, P>) -> Then {
    turn.because(Why::Ignore { from });
    Then::default()
}

fn left_ms(left: Span) -> u32 {
    u32::try_from(left.0 / 1_000).unwrap_or(u32::MAX)
}
