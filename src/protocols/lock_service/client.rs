//! A lock client, which acquires a lock from the servers, renews its lease and releases it. [`CriticalSection`]
//! handles its accesses to the storage server.

use super::{Config, LockService, Message, Timer, Turn};
use crate::locking::messages::{Acquire, Release};
use crate::locking::{self, Disk, Hold, Put, Section, Then, Why, write};
use crate::model::{Key, LocalTime, NodeId, Span};

/// The state that a client loses in a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Client {
    pub(super) section: Section,
    /// The pending request to acquire the lock.
    asked: Option<Asked>,
    /// A request for a lock that the client no longer needs. If the grant still arrives, the client releases it.
    unneeded: Option<Asked>,
    /// The pending request to renew the lease.
    renewal: Option<Asked>,
    /// The pending request to release a lock.
    giving: Option<Asked>,
    /// The server to which the client sends its requests.
    server: NodeId,
}

/// An unanswered request to the lock servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Asked {
    seq: u32,
    /// When the client first sent the request, by its own clock. The lease is measured from this time.
    since: LocalTime,
    key: Key,
    /// The fencing token of the lock to renew or release, or 0 when acquiring a new lock.
    token: u32,
}

impl Asked {
    const fn acquire(self) -> Message {
        let Self { key, seq, token, .. } = self;
        Message::Lock(locking::Message::Acquire(Acquire { key, seq, token }))
    }

    const fn release(self) -> Message {
        let Self { key, seq, token, .. } = self;
        Message::Lock(locking::Message::Release(Release { key, seq, token }))
    }
}

impl Client {
    /// Creates a client that contacts `server` first.
    pub(super) fn new(server: NodeId) -> Self {
        Self { section: Section::default(), asked: None, unneeded: None, renewal: None, giving: None, server }
    }

    pub(super) fn on_timer(&mut self, disk: &mut Disk, turn: &mut Turn<'_>, timer: locking::Timer) {
        let then = match timer {
            locking::Timer::Work => {
                self.section.on_work(&turn.config.terms, turn);
                return;
            }
            locking::Timer::Lease => self.section.on_lease(turn),
            locking::Timer::KeepAlive => return self.keep_alive(disk, turn),
            locking::Timer::Retry => return self.on_retry(disk, turn),
        };
        self.follow(disk, turn, then);
    }

    /// Handles the retry timer, which fires if a request went unanswered or the lock was held.
    fn on_retry(&mut self, disk: &mut Disk, turn: &mut Turn<'_>) {
        let giving = self.giving;
        if giving.is_some() || self.asked.is_some() {
            // A server that does not answer may be gone, so the next one is asked.
            let servers = turn.config.terms.crew.servers;
            let later = servers.iter().find(|server| *server > self.server);
            self.server = later.or(servers.iter().next()).unwrap_or(self.server);
        }
        match (self.section.on_retry(&turn.config.terms, turn), self.asked) {
            (Some(then), _) => self.follow(disk, turn, then),
            (None, Some(asked)) => self.ask(turn, asked),
            (None, None) => {
                let ask = self.section.waits();
                self.follow(disk, turn, Then { back: None, ask });
            }
        }
        if let Some(giving) = giving.filter(|giving| self.giving == Some(*giving)) {
            // Resend the release until the server confirms it. Otherwise, other clients would wait for an unused lock.
            turn.send(self.server, giving.release());
            turn.set_timer(Timer::Lock(locking::Timer::Retry), turn.config.terms.retry);
        }
    }

    /// Releases and acquires locks as the critical section requests.
    pub(super) fn follow(&mut self, disk: &mut Disk, turn: &mut Turn<'_>, then: Then) {
        if let Some(Hold { key, token, .. }) = then.back {
            self.renewal = None;
            let giving = Asked { seq: Self::count(disk, turn), since: turn.now, key, token };
            self.giving = Some(giving);
            turn.send(self.server, giving.release());
            turn.set_timer(Timer::Lock(locking::Timer::Retry), turn.config.terms.retry);
        }
        if then.ask.is_some() || self.section.waits().is_none() {
            // The work for which the lock was requested is done.
            self.unneeded = self.asked.take().or(self.unneeded);
        }
        if let Some(key) = then.ask {
            let asked = Asked { seq: Self::count(disk, turn), since: turn.now, key, token: 0 };
            self.asked = Some(asked);
            self.ask(turn, asked);
        }
    }

    /// The client's next request number. It is written to disk, so that it is not used again after a crash.
    fn count(disk: &mut Disk, turn: &mut Turn<'_>) -> u32 {
        let seq = disk.seq.saturating_add(1);
        write(disk, Put::Seq(seq), turn);
        seq
    }

    fn ask(&self, turn: &mut Turn<'_>, asked: Asked) {
        turn.because(Why::Ask { seq: asked.seq });
        turn.send(self.server, asked.acquire());
        turn.set_timer(Timer::Lock(locking::Timer::Retry), turn.config.terms.retry);
    }

    fn keep_alive(&mut self, disk: &mut Disk, turn: &mut Turn<'_>) {
        let Some(Hold { key, token, .. }) = self.section.hold().filter(|hold| !hold.over) else {
            turn.because(Why::IgnoreTimer {});
            return;
        };
        turn.because(Why::KeepAlive { token });
        let renewal = Asked { seq: Self::count(disk, turn), since: turn.now, key, token };
        self.renewal = Some(renewal);
        turn.send(self.server, renewal.acquire());
        self.set_keep_alive(turn);
    }

    fn set_keep_alive(&self, turn: &mut Turn<'_>) {
        let third = Span((turn.config.set.lease.0 / 3).max(1));
        turn.set_timer(Timer::Lock(locking::Timer::KeepAlive), third);
    }

    /// Returns when a lease expires by this client's clock. The lease is measured from the request rather than the
    /// reply, because it may have begun that early.
    fn until(config: &Config, now: LocalTime, since: LocalTime) -> LocalTime {
        if config.flaws.no_margin {
            return now + config.set.lease;
        }
        since + Span(config.set.lease.0.saturating_sub(config.set.margin.0))
    }

    pub(super) fn on_granted(&mut self, turn: &mut Turn<'_>, from: NodeId, seq: u32, token: u32) -> Then {
        if let Some(Asked { since, key, .. }) = self.asked.take_if(|asked| asked.seq == seq) {
            self.server = from;
            let until = Self::until(turn.config, turn.now, since);
            let hold = Hold { key, token, until, over: turn.now >= until };
            if hold.over {
                turn.because(Why::TooLate { token });
                return self.section.start_over(hold, turn);
            }
            self.section.granted(&turn.config.terms, hold, turn);
            self.set_keep_alive(turn);
            return Then::default();
        }
        if let Some(Asked { key, .. }) = self.unneeded.take_if(|unneeded| unneeded.seq == seq) {
            turn.because(Why::Unneeded { token });
            return Then { back: Some(Hold { key, token, until: turn.now, over: true }), ask: None };
        }
        match (self.renewal.take_if(|renewal| renewal.seq == seq), self.section.hold()) {
            (Some(Asked { since, .. }), Some(hold)) if hold.token == token => {
                self.section.prolonged(Self::until(turn.config, turn.now, since), turn);
                Then::default()
            }
            (Some(_) | None, _) => locking::ignore(from, turn),
        }
    }

    pub(super) fn on_held(&mut self, turn: &mut Turn<'_>, from: NodeId, seq: u32) -> Then {
        if self.asked.take_if(|asked| asked.seq == seq).is_some() {
            self.server = from;
            turn.because(Why::FindHeld { seq });
            turn.set_timer(Timer::Lock(locking::Timer::Retry), turn.config.terms.retry);
            return Then::default();
        }
        match (self.renewal.take_if(|renewal| renewal.seq == seq), self.section.hold()) {
            (Some(_), Some(hold)) => self.section.lose(hold, turn),
            (Some(_) | None, _) => locking::ignore(from, turn),
        }
    }

    pub(super) fn on_released(&mut self, turn: &mut Turn<'_>, from: NodeId, seq: u32) -> Then {
        self.giving.take_if(|giving| giving.seq == seq);
        locking::ignore(from, turn)
    }

    /// Sends a request of any kind again, to the server that the redirect names.
    pub(super) fn on_redirect(&mut self, turn: &mut Turn<'_>, from: NodeId, seq: u32, to: Option<NodeId>) {
        let is_it = |asked: &Asked| asked.seq == seq;
        let asks = self.asked.filter(is_it).or(self.renewal.filter(is_it)).map(Asked::acquire);
        let Some(message) = asks.or(self.giving.filter(is_it).map(Asked::release)) else {
            locking::ignore::<LockService>(from, turn);
            return;
        };
        turn.because(Why::FollowRedirect { from, to });
        let Some(to) = to.filter(|to| *to != from) else { return };
        self.server = to;
        turn.send(to, message);
    }

    /// Asserts the invariants that hold regardless of which messages arrive.
    pub(super) fn invariants(&self) {
        debug_assert!(
            self.asked.is_none() || self.section.waits().is_some(),
            "asks for a lock that nobody waits for"
        );
        debug_assert!(
            self.renewal.is_none() || self.section.hold().is_some(),
            "prolongs a lease that it does not have"
        );
    }
}
