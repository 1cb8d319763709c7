//! A sentinel: it watches the primary, agrees with the others that it is down, and if elected, promotes a replica.

use super::spec::{Down, Hello, Info, IsDown, Message, Ping, ReplicaOf, Set, Timer, Why};
use super::{Record, Turn};
use crate::failover::config::Config;
use crate::failover::disk::{Disk, Write};
use crate::failover::shipping::Shared;
use crate::model::{Ballot, Index, LocalTime, NodeId, NodeSet, Span, SpanRange};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The number of ticks for which a reply from a server or sentinel remains valid.
const FRESH: u64 = 5;
/// The number of ticks to wait before reconfiguring a server that has the wrong role, so that news of a later
/// failover can arrive.
const PATIENCE: u64 = 8;
/// The number of ticks after which an election is abandoned.
const ELECTION: u64 = 10;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Sentinel {
    disk: Disk<Record>,
    watch: Watch,
    /// Whether the next tick sends a `Hello`, which happens on every second tick.
    greets: bool,
}

/// A sentinel's monitoring state, which is reset when the primary changes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Watch {
    /// When the primary last replied and reported itself as primary.
    alive: LocalTime,
    /// The time since which this sentinel has considered the primary down.
    down_since: Option<LocalTime>,
    /// The other sentinels that consider the primary down, each with the time of its reply.
    agreeing: BTreeMap<NodeId, LocalTime>,
    servers: BTreeMap<NodeId, Seen>,
    /// When this sentinel last began a failover or voted for another sentinel's.
    attempted: Option<LocalTime>,
    failover: Option<Failover>,
}

/// A Redis server's latest `INFO` reply, as recorded by a sentinel.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Seen {
    at: LocalTime,
    info: Info,
    /// The time since which the server has not been following the current primary.
    astray_since: Option<LocalTime>,
}

/// A failover that this sentinel has begun.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Failover {
    Electing { epoch: u32, votes: NodeSet },
    Promoting(Ballot),
}

impl Sentinel {
    pub fn boot(mut disk: Disk<Record>, turn: &mut Turn<'_>) -> Self {
        turn.because(Shared::Start { last: Index(0) });
        if disk.record.current == 0 {
            let first = Record { current: 1, config: Ballot::new(1, turn.config.first), ..Record::default() };
            turn.persist(&mut disk, Write::Record(first));
        }
        turn.set_timer(Timer::Tick, SpanRange { least: Span(1), most: turn.config.set.beats(1) });
        Self { disk, watch: Watch { alive: turn.now, ..Watch::default() }, greets: true }
    }

    /// Returns the server that this sentinel considers primary and the epoch of its promotion, packed into a ballot.
    pub const fn config(&self) -> Ballot {
        self.disk.record.config
    }

    /// Returns whether this sentinel considers the primary down.
    pub const fn suspects(&self) -> bool {
        self.watch.down_since.is_some()
    }

    /// Returns whether a replica cannot be promoted, because its priority is 0 or it was disconnected for too long
    /// before the primary went down.
    pub fn bars(&self, replica: NodeId, config: &Config<Set>, now: LocalTime) -> bool {
        let tolerated =
            10 * config.set.down_after.0 + self.watch.down_since.map_or(0, |since| (now - since).0);
        config.priorities[replica.index()] == 0
            || self.watch.servers.get(&replica).is_some_and(|seen| seen.info.down_for.0 > tolerated)
    }

    /// Panics if the sentinel's epochs or failover state are inconsistent.
    pub fn invariants(&self, me: NodeId, config: &Config<Set>) {
        let Record { current, vote, config: primary, .. } = self.disk.record;
        assert!(vote.round().max(primary.round()) <= current, "knows an epoch after its current one");
        assert!(config.servers.contains(primary.node()), "monitors a node that is not a server");
        let Some(failover) = self.watch.failover else { return };
        assert!(self.watch.attempted.is_some(), "a failover has no timeout");
        match failover {
            Failover::Electing { epoch, votes } => {
                assert!(votes.contains(me) && epoch <= vote.round(), "is a candidate without its own vote");
                assert!(votes.minus(config.controllers).is_empty(), "counts the vote of a server");
            }
            Failover::Promoting(next) => {
                assert!(next.round() > primary.round(), "promotes a replica in an old epoch");
                let replicas = config.promotable().and(config.others(primary.node()));
                assert!(replicas.contains(next.node()), "promotes a server that is not eligible");
            }
        }
    }

    pub fn on_timer(&mut self, turn: &mut Turn<'_>, timer: Timer) {
        if timer != Timer::Tick {
            return turn.because(Shared::IgnoredTimer {});
        }
        let (set, config) = (&turn.config.set, self.config());
        // Sentinels tick out of step, so that their elections seldom split the vote.
        turn.set_timer(Timer::Tick, SpanRange { least: Span(set.beats(1).0 * 4 / 5), most: set.beats(1) });
        turn.because(Why::Watch {});
        turn.tell(turn.config.servers, Ping { config });
        self.greets = !self.greets;
        if !self.greets {
            self.greet(turn);
        }
        if self.watch.down_since.is_none() && turn.now - self.watch.alive > set.down_after {
            turn.because(Why::SubjectivelyDown { primary: config.node() });
            self.watch.down_since = Some(turn.now);
        }
        self.time_failover(turn);
        if self.watch.down_since.is_some() && !self.maybe_begin_failover(turn) {
            self.ask(turn);
        }
    }

    pub fn on_message(&mut self, turn: &mut Turn<'_>, from: NodeId, message: Message) {
        match message {
            Message::Info(info) => self.on_info(turn, from, info),
            Message::Hello(hello) => self.on_hello(turn, from, &hello),
            Message::IsDown(question) => self.on_is_down(turn, from, &question),
            Message::Down(answer) if answer.config.node() == self.config().node() => {
                self.on_down(turn, from, &answer)
            }
            Message::Down(_) | Message::Ping(_) | Message::ReplicaOf(_) | Message::Shipping(_) => {
                turn.because(Shared::Late { from });
            }
        }
    }

    fn on_info(&mut self, turn: &mut Turn<'_>, server: NodeId, info: Info) {
        let (config, now) = (self.config(), turn.now);
        turn.because(Why::NoteReport { from: server });
        if let Some(Failover::Promoting(next)) = self.watch.failover
            && next.node() == server
            && info.primary == server
        {
            self.switch(turn, next);
            self.greet(turn);
            return turn.tell(
                turn.config.others(server).minus(NodeSet::only(config.node())),
                ReplicaOf { config: next },
            );
        }
        let is_astray = info.primary != config.node();
        if server == config.node() && !is_astray {
            (self.watch.alive, self.watch.down_since) = (now, None);
        }
        let before = self.watch.servers.get(&server).and_then(|seen| seen.astray_since);
        let astray_since = is_astray.then(|| before.unwrap_or(now));
        self.watch.servers.insert(server, Seen { at: now, info, astray_since });
        let is_calm =
            self.watch.down_since.is_none() && self.watch.failover.is_none() && server != config.node();
        if is_calm && astray_since.is_some_and(|since| now - since > turn.config.set.beats(PATIENCE)) {
            turn.because(Why::Correct { server, primary: config.node() });
            turn.send(server, ReplicaOf { config });
        }
    }

    fn on_hello(&mut self, turn: &mut Turn<'_>, from: NodeId, hello: &Hello) {
        turn.because(Why::NoteReport { from });
        let record = self.disk.record;
        if hello.current > record.current {
            turn.persist(&mut self.disk, Write::Record(Record { current: hello.current, ..record }));
        }
        if hello.config > record.config {
            self.switch(turn, hello.config);
        }
    }

    fn on_is_down(&mut self, turn: &mut Turn<'_>, from: NodeId, question: &IsDown) {
        let (record, config) = (self.disk.record, question.config);
        if config.node() != record.config.node() {
            return turn.because(Shared::Late { from });
        }
        if let Some(epoch) =
            question.election.filter(|epoch| *epoch >= record.current && *epoch > record.vote.round())
        {
            turn.because(Why::Vote { candidate: from, epoch });
            turn.persist(
                &mut self.disk,
                Write::Record(Record { current: epoch, vote: Ballot::new(epoch, from), ..record }),
            );
            self.watch.attempted = Some(turn.now);
        } else {
            turn.because(Why::Report { to: from });
        }
        turn.send(
            from,
            Down { config, is_down: self.watch.down_since.is_some(), vote: self.disk.record.vote },
        );
    }

    fn on_down(&mut self, turn: &mut Turn<'_>, from: NodeId, answer: &Down) {
        turn.because(Why::NoteReport { from });
        match answer.is_down {
            true => self.watch.agreeing.insert(from, turn.now),
            false => self.watch.agreeing.remove(&from),
        };
        if let Some(Failover::Electing { epoch, votes }) = &mut self.watch.failover
            && answer.vote == Ballot::new(*epoch, turn.me)
        {
            votes.insert(from);
            self.maybe_promote(turn);
        } else if self.watch.down_since.is_some() {
            self.maybe_begin_failover(turn);
        }
    }

    /// Starts an election if a quorum considers the primary down and there was no recent failover attempt. Returns
    /// whether it started one.
    fn maybe_begin_failover(&mut self, turn: &mut Turn<'_>) -> bool {
        let (set, now, record) = (&turn.config.set, turn.now, self.disk.record);
        let count =
            1 + self.watch.agreeing.values().filter(|at| now - **at <= set.beats(FRESH)).count() as u32;
        let is_recent = self.watch.attempted.is_some_and(|at| (now - at).0 < 2 * set.failover_timeout.0);
        if count < set.quorum || is_recent || self.watch.failover.is_some() {
            return false;
        }
        let epoch = record.current + 1;
        turn.because(Why::ObjectivelyDown { primary: record.config.node(), count, epoch });
        turn.persist(
            &mut self.disk,
            Write::Record(Record { current: epoch, vote: Ballot::new(epoch, turn.me), ..record }),
        );
        self.watch.attempted = Some(now);
        self.watch.failover = Some(Failover::Electing { epoch, votes: NodeSet::only(turn.me) });
        self.ask(turn);
        self.maybe_promote(turn);
        true
    }

    fn maybe_promote(&mut self, turn: &mut Turn<'_>) {
        let Some(Failover::Electing { epoch, votes }) = self.watch.failover else { return };
        if votes.len() < (turn.config.controllers.len() / 2 + 1).max(turn.config.set.quorum as usize) {
            return;
        }
        let next = self.best_replica(turn).map(|replica| Ballot::new(epoch, replica));
        self.watch.failover = next.map(Failover::Promoting);
        match next {
            Some(config) => {
                turn.because(Why::Select { replica: config.node(), votes: votes.len() as u32 });
                turn.send(config.node(), ReplicaOf { config });
            }
            None => turn.because(Why::NoGoodReplica {}),
        }
    }

    /// Selects the replica to promote from those that are responsive and eligible, by priority and then by
    /// replication offset. Pings count towards the offset.
    fn best_replica(&self, turn: &Turn<'_>) -> Option<NodeId> {
        let (set, now) = (&turn.config.set, turn.now);
        let priority = |node: &NodeId| turn.config.priorities[node.index()];
        let is_good = |(node, seen): &(&NodeId, &Seen)| {
            let answers = now - seen.at <= set.beats(FRESH).min(set.down_after);
            **node != self.config().node() && answers && !self.bars(**node, turn.config, now)
        };
        let rank = |(node, Seen { info, .. }): &(&NodeId, &Seen)| {
            (priority(node), info.offset, Reverse(info.missed_pings), Reverse(**node))
        };
        self.watch.servers.iter().filter(is_good).max_by_key(rank).map(|(node, _)| *node)
    }

    /// Resends the promotion command, or aborts the failover if it has timed out.
    fn time_failover(&mut self, turn: &mut Turn<'_>) {
        let (Some(failover), Some(began)) = (self.watch.failover, self.watch.attempted) else { return };
        let set = &turn.config.set;
        let limit = match failover {
            Failover::Electing { .. } => set.beats(ELECTION).min(set.failover_timeout),
            Failover::Promoting(_) => set.failover_timeout,
        };
        if turn.now - began > limit {
            turn.because(Why::Abort {});
            self.watch.failover = None;
        } else if let Failover::Promoting(config) = failover {
            turn.send(config.node(), ReplicaOf { config });
        }
    }

    fn switch(&mut self, turn: &mut Turn<'_>, config: Ballot) {
        turn.because(Why::Switch { primary: config.node(), epoch: config.round() });
        let record = Record { config, ..self.disk.record };
        turn.persist(&mut self.disk, Write::Record(record));
        self.watch = Watch { alive: turn.now, ..Watch::default() };
    }

    fn ask(&self, turn: &mut Turn<'_>) {
        let election =
            if let Some(Failover::Electing { epoch, .. }) = self.watch.failover { Some(epoch) } else { None };
        turn.tell(peers(turn), IsDown { config: self.config(), election });
    }

    fn greet(&self, turn: &mut Turn<'_>) {
        turn.tell(peers(turn), Hello { config: self.config(), current: self.disk.record.current });
    }
}

fn peers(turn: &Turn<'_>) -> NodeSet {
    turn.config.controllers.minus(NodeSet::only(turn.me))
}
