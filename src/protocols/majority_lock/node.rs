//! A majority lock node, which can be any combination of a lock server, a client and the storage server.

use super::{ACQUIRE, Flaws, Granting, SPEC, Set, Turn, Why as Own};
use crate::inside::shifted;
use crate::locking::messages::{Acquire, Granted, Held, Release};
use crate::locking::{
    self, Disk, Hold, Locking, Message, Put, Role, SERVER, Section, Storage, Terms, Then, Timer, Why,
    redirect, write,
};
use crate::model::declare::fields;
use crate::model::picture::{Body, Card, Chip, Group, Layout};
use crate::model::{
    self, Arg, ArgKind, Cell, CellState, Command, Fact, Field, Gathering, Index, Input, Inspection, Key,
    LocalTime, NodeId, NodeSet, Protocol, Setup, Span, SpanRange, Spec, WritePath,
};
use crate::quorum::{Rule, Standing, Tally};
use crate::sent_on::SentOn;
use std::collections::BTreeMap;

/// The maximum number of times that the random backoff range doubles.
const SPLITS_MAX: u8 = 5;

/// The configuration of a run.
#[derive(Clone, Debug)]
pub struct Config {
    rule: Rule,
    pub(super) terms: Terms,
    set: Set,
    flaws: Flaws,
}

/// A lock server's record of a lease that it has granted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Grant {
    /// The client that holds the grant.
    to: NodeId,
    /// The sequence number of the client's attempt to acquire the lock. A release must carry the same number.
    token: u32,
    /// When the grant expires, by the server's own clock.
    until: LocalTime,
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
    Own(Put),
    /// A server grants a lock (`Some`) or releases it (`None`).
    Grant(Key, Option<Grant>),
}

/// A client's attempt to acquire a lock from a quorum of servers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Attempt {
    key: Key,
    /// The attempt's sequence number, which identifies the grant when it is released.
    token: u32,
    /// When the attempt began, by the client's clock. The lease is measured from this time.
    since: LocalTime,
    tally: Tally,
}

/// A node of the majority lock, acting as a lock server, a client, the storage server or several of these.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MajorityLock {
    me: NodeId,
    disk: Durable,
    section: Section,
    attempt: Option<Attempt>,
    /// The number of consecutive attempts that got some grants but no quorum, because other clients were competing.
    splits: u8,
    /// Whether this node is the storage that the locks protect.
    stores: bool,
    /// Whether this node is a server that grants locks.
    serves: bool,
    /// The requests that this node has redirected because it is not a lock client.
    sent_on: SentOn<u32>,
}

impl Locking for MajorityLock {
    const ORDERED: bool = false;

    fn say(message: Message) -> Message {
        message
    }
    fn time(timer: Timer) -> Timer {
        timer
    }
    fn note(put: Put) -> Write {
        Write::Own(put)
    }
    fn stored(disk: &Disk, command: Command, turn: &mut Turn<'_>) {
        turn.decide(Index(disk.store.version()), command);
    }
}

/// Encodes the reason for a majority lock action as a trace record. Its numeric code is offset past those of the
/// shared locking code.
fn own(why: Own) -> Fact {
    shifted(why.into(), Why::WORDS.len() as u8)
}

impl Protocol for MajorityLock {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;

    fn configure(setup: &Setup<'_>) -> Config {
        let (set, flaws) = (Set::of(setup.settings), Flaws::of(setup.settings));
        let terms = Terms::new(setup.dealt(), setup.settings, false);
        Config {
            rule: locking::granting(Self::SPEC, setup),
            terms: Terms { late_writes: flaws.late_writes, ..terms },
            set,
            flaws,
        }
    }

    fn counts_by(config: &Config, _node: NodeId) -> Option<&Rule> {
        Some(&config.rule)
    }

    fn boot(durable: Durable, turn: &mut Turn<'_>) -> Self {
        let me = turn.me;
        let crew = &turn.config.terms.crew;
        let (stores, serves) = (me == crew.storage, crew.servers.contains(me));
        let node = Self {
            me,
            disk: durable,
            section: Section::default(),
            attempt: None,
            splits: 0,
            stores,
            serves,
            sent_on: SentOn::default(),
        };
        turn.because(Why::Start { token: node.highest() });
        node
    }

    fn step(&mut self, input: Input<Self>, turn: &mut Turn<'_>) {
        let timer = if let Input::Timer(timer) = input { Some(timer) } else { None };
        let then = self.section.look(timer, turn);
        self.follow(turn, then);
        let terms = &turn.config.terms;
        let then = match input {
            Input::Message { from, message } => self.on_message(turn, from, message),
            Input::Timer(Timer::Work) => {
                self.section.on_work(terms, turn);
                Then::default()
            }
            Input::Timer(Timer::Lease) => self.section.on_lease(turn),
            Input::Timer(Timer::Retry) => {
                let then = self.section.on_retry(terms, turn);
                then.unwrap_or_else(|| self.on_retry(turn))
            }
            Input::Timer(Timer::KeepAlive) => {
                turn.because(Why::IgnoreTimer {});
                Then::default()
            }
            Input::Request { id, op } if terms.crew.clients.contains(self.me) => {
                self.section.on_request(terms, Command { request: id, op }, turn)
            }
            Input::Request { id, .. } => {
                redirect(&mut self.sent_on, &terms.crew, id, turn);
                Then::default()
            }
        };
        self.follow(turn, then);
        debug_assert!(
            self.attempt.is_none() || self.section.waits().is_some(),
            "tries to get a lock that it does not wait for"
        );
    }

    fn write_path(&self, config: &Config, me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        let crew = &config.terms.crew;
        let participants = NodeSet::only(crew.storage);
        WritePath { is_server: crew.clients.contains(me), participants, ..WritePath::QUORUM }
    }

    fn inspect(&self) -> Inspection<'_> {
        let token = self.section.hold().map(|hold| hold.token);
        let role = match (self.serves, self.stores) {
            (true, _) => SERVER + Granting::Server as u8,
            (false, true) => Role::Storage as u8,
            (false, false) => self.section.role(),
        };
        let granted = self.disk.grants.values().map(|grant| grant.token).max();
        Inspection {
            role,
            epoch: token.or(granted.filter(|_| self.serves)).unwrap_or(self.highest()),
            lease: self.section.lease(),
            waits: self.section.waits(),
            access: self.disk.own.access,
            ..Inspection::default()
        }
    }

    fn layout(config: &Config) -> Layout {
        let crew = &config.terms.crew;
        let servers = Group::new(crew.servers, Body::Card).titled(text!("lock servers"));
        let layout = Layout::default().quorum(ACQUIRE, text!("granted to {by}"));
        locking::picture::layout(layout, crew, servers)
    }

    fn card(&self, config: &Config, now: LocalTime, card: &mut Card) {
        if self.serves {
            let grant = self.disk.grants.values().find(|grant| now < grant.until);
            let left = grant.map_or(0, |grant| grant.until.0 - now.0);
            // Tokens of different clients may be equal, so the colour is that of the client.
            let holder = grant.map(|grant| Chip::of(grant.to).coloured(u32::from(grant.to.0)));
            card.bar(text!("granted to"), holder, left as f64 / config.set.lease.0.max(1) as f64);
        }
        let own = (&self.section, &self.disk.own);
        locking::picture::card::<Self>(&config.terms.crew, self.me, own, (config.set.lease, now), card);
    }

    fn gathering(&self, _config: &Config) -> Option<Gathering> {
        let Attempt { token, tally, .. } = self.attempt.as_ref()?;
        Some(Gathering { phase: ACQUIRE as u8, epoch: *token, yes: tally.yes(), no: tally.no() })
    }

    fn fields(&self, config: &Config, out: &mut Vec<Field>) {
        for grant in self.disk.grants.values() {
            fields! { out;
                Disk "granted to" = grant.to,
                Disk "granted until (ms)" = Arg::Wide(grant.until.0 / 1_000),
            }
        }
        locking::fields(&config.terms, self.me, &self.section, &self.disk.own, out);
    }

    fn cells(&self, _config: &Config, out: &mut Vec<Cell>) {
        out.extend(self.disk.grants.iter().map(|(key, grant)| Cell {
            group: text!("cell.locks", "Locks"),
            name: Arg::Key(*key),
            value: Arg::from(grant.to),
            version: Some(Arg::Packed(ArgKind::Number, grant.token)),
            state: CellState::Settled,
        }));
        locking::cells(&self.section, &self.disk.own, out);
    }
}

impl MajorityLock {
    fn on_message(&mut self, turn: &mut Turn<'_>, from: NodeId, message: Message) -> Then {
        let terms = &turn.config.terms;
        match message {
            Message::Acquire(ask) if self.serves => self.on_acquire(turn, from, &ask),
            Message::Release(ask) if self.serves => self.on_release(turn, from, &ask),
            Message::Open(ask) if self.stores => {
                Storage::on_open(&mut self.disk.own, terms, from, &ask, turn);
            }
            Message::Write(ask) if self.stores => {
                Storage::on_write(&mut self.disk.own, terms, from, &ask, turn);
            }
            Message::Granted(answer) => return self.on_granted(turn, from, answer.token),
            Message::Held(answer) => self.on_held(turn, from, answer.seq),
            Message::Opened(answer) => return self.section.on_opened(terms, from, &answer, turn),
            Message::Stored(answer) => return self.section.on_stored(terms, from, &answer, turn),
            Message::Acquire(_)
            | Message::Release(_)
            | Message::Open(_)
            | Message::Write(_)
            | Message::Released(_)
            | Message::Redirect(_)
            | Message::Refused(_) => return locking::ignore(from, turn),
        }
        Then::default()
    }

    // Lock server handlers.

    /// Grants the lock to one client at a time. A grant ends when its time is over by this server's clock.
    fn on_acquire(&mut self, turn: &mut Turn<'_>, from: NodeId, ask: &Acquire) {
        let Acquire { key, seq: token, .. } = *ask;
        let held = self.disk.grants.get(&key).copied().filter(|grant| turn.now < grant.until);
        match held {
            Some(grant) if grant.to != from || token < grant.token => {
                turn.because(Why::SayHeld { to: from });
                turn.send(from, Held { seq: token });
                return;
            }
            // The client asks again for a lock that it already has.
            Some(grant) if grant.token == token => {}
            // A client that begins a new attempt has given up its earlier ones.
            Some(_) | None => {
                let grant = Grant { to: from, token, until: turn.now + turn.config.set.lease };
                turn.persist(&mut self.disk, Write::Grant(key, Some(grant)));
            }
        }
        turn.because(Why::Grant { to: from, token });
        turn.send(from, Granted { seq: token, token });
    }

    fn on_release(&mut self, turn: &mut Turn<'_>, from: NodeId, ask: &Release) {
        let Release { key, token, .. } = *ask;
        let held = self.disk.grants.get(&key);
        let is_owner = held.is_some_and(|grant| (grant.to, grant.token) == (from, token));
        if !is_owner && (held.is_none() || !turn.config.flaws.careless_release) {
            turn.because(Why::NotOwner { from });
            return;
        }
        turn.because(if is_owner { Why::TakeBack { from } } else { Why::TakeUnchecked { from } });
        turn.persist(&mut self.disk, Write::Grant(key, None));
    }

    // Client handlers.

    /// Releases and acquires locks as the critical section requests.
    fn follow(&mut self, turn: &mut Turn<'_>, then: Then) {
        if let Some(Hold { key, token, .. }) = then.back {
            self.give_back(turn, key, token);
            if then.ask.is_none() {
                turn.set_timer(Timer::Retry, turn.config.terms.retry);
            }
        }
        let is_past = then.ask.is_some() || self.section.waits().is_none();
        if let Some(Attempt { key, token, .. }) = self.attempt.take_if(|_| is_past) {
            // The work for which the lock was requested is done.
            self.give_back(turn, key, token);
        }
        let Some(key) = then.ask else { return };
        let token = self.disk.own.seq.saturating_add(1);
        write(&mut self.disk.own, Put::Seq(token), turn);
        turn.because(Why::Ask { seq: token });
        self.attempt = Some(Attempt { key, token, since: turn.now, tally: Tally::new(ACQUIRE) });
        for server in turn.config.terms.crew.servers.iter() {
            turn.send(server, Acquire { key, seq: token, token: 0 });
        }
        turn.set_timer(Timer::Retry, turn.config.terms.retry);
    }

    /// Releases a lock at all servers, because even a server whose reply has not arrived may have granted it.
    fn give_back(&self, turn: &mut Turn<'_>, key: Key, token: u32) {
        for server in turn.config.terms.crew.servers.iter() {
            turn.send(server, Release { key, seq: token, token });
        }
    }

    fn on_granted(&mut self, turn: &mut Turn<'_>, from: NodeId, token: u32) -> Then {
        let Some(attempt) = self.attempt.as_mut().filter(|attempt| attempt.token == token) else {
            return locking::ignore(from, turn);
        };
        let standing = attempt.tally.record(&turn.config.rule, from, true);
        let (weight, threshold) = turn.config.rule.own_count(ACQUIRE, attempt.tally.yes());
        turn.because(own(Own::CountGrant { from, weight, threshold }));
        if standing != Standing::Won {
            return Then::default();
        }
        let Some(Attempt { key, since, .. }) = self.attempt.take() else { return Then::default() };
        // The lease is shorter by the time since the client asked, and by a margin for the clocks.
        let until = match turn.config.flaws.no_margin {
            true => turn.now + turn.config.set.lease,
            false => since + Span(turn.config.set.lease.0.saturating_sub(turn.config.set.margin.0)),
        };
        self.splits = 0;
        let hold = Hold { key, token, until, over: turn.now >= until };
        if hold.over {
            turn.because(Why::TooLate { token });
            return self.section.start_over(hold, turn);
        }
        turn.because(own(Own::WinMajority { token, weight, threshold }));
        self.section.granted(&turn.config.terms, hold, turn);
        Then::default()
    }

    fn on_held(&mut self, turn: &mut Turn<'_>, from: NodeId, token: u32) {
        let Some(attempt) = self.attempt.as_mut().filter(|attempt| attempt.token == token) else {
            locking::ignore::<Self>(from, turn);
            return;
        };
        turn.because(own(Own::CountHeld { from, token }));
        if attempt.tally.record(&turn.config.rule, from, false) == Standing::Lost {
            let (key, split) = (attempt.key, !attempt.tally.yes().is_empty());
            self.attempt = None;
            turn.because(own(Own::LoseMajority { token }));
            self.give_back(turn, key, token);
            // The client waits for a random time. If other clients got the missing grants, the range becomes
            // longer with each attempt, up to the time of a lease, so that the competing clients do not
            // collide again. If one client has the lock, a longer range would not help.
            self.splits = if split { self.splits.saturating_add(1).min(SPLITS_MAX) } else { 0 };
            let SpanRange { least, most } = turn.config.terms.retry;
            let longer = Span(most.0.saturating_mul(1 << self.splits)).min(turn.config.set.lease).max(most);
            turn.set_timer(Timer::Retry, SpanRange { least, most: longer });
        }
    }

    /// Handles the retry timer, which ends either an attempt or the backoff between attempts.
    fn on_retry(&mut self, turn: &mut Turn<'_>) -> Then {
        if let Some(Attempt { key, token, .. }) = self.attempt.take() {
            turn.because(own(Own::GiveUpAttempt { token }));
            self.give_back(turn, key, token);
        }
        Then { back: None, ask: self.section.waits() }
    }

    /// Returns the highest token that the storage server has seen.
    fn highest(&self) -> u32 {
        self.disk.own.highest.values().copied().max().unwrap_or(0)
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
