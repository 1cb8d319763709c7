//! The coordinator role, which sends a client's request to the key's replicas and waits for a quorum.

use super::replica::Replica;
use super::{Get, Got, Inquire, Message, Named, Purpose, Put, READ, Stored, Timer, Turn, WRITE, Why, shelf};
use crate::model::{
    Ballot, ClientId, Command, Context, Gathering, Index, Key, NodeId, NodeSet, Op, Outcome, Packed, Phase,
    RequestId, Value, Version, Weight,
};
use crate::quorum::{Keepers, Standing, Tally};
use std::collections::BTreeMap;

/// The number of retries after which the coordinator drops a request. By then, the client has tried another node.
const TRIES_MAX: u8 = 8;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Coordinator {
    jobs: Vec<Job>,
    /// The writes acknowledged to each client, as the highest sequence number and a bitmap of the 64 numbers before it.
    done: BTreeMap<ClientId, (u32, u64)>,
}

/// A client request that this node is coordinating.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Job {
    request: RequestId,
    key: Key,
    work: Work,
    /// The replicas that have replied, directly or through a fallback node.
    tally: Tally,
    /// The fallback nodes in use, each paired with the replica that it replaces.
    stand_ins: Vec<(NodeId, NodeId)>,
    /// Whether the shared retry timer was already running when the request began. If so, its next expiry is too
    /// early to count as a timeout.
    young: bool,
    tries: u8,
    answered: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Work {
    Write(Version),
    Read {
        /// All versions that were found, merged.
        found: Vec<Version>,
        /// The IDs of the versions that each replica returned, used for read repair.
        had: Vec<(NodeId, Vec<Ballot>)>,
        /// The version IDs that replicas reported before sending the versions themselves.
        named: BTreeMap<NodeId, Vec<Ballot>>,
    },
}

impl Job {
    fn message(&self, owner: NodeId) -> Message {
        match &self.work {
            Work::Write(version) => Put { version: version.clone(), owner, purpose: Purpose::Write }.into(),
            Work::Read { .. } => Get { key: self.key, request: self.request, owner }.into(),
        }
    }

    /// Returns the replicas that have not replied, in preference-list order.
    fn missing(&self, turn: &Turn<'_>) -> Vec<NodeId> {
        let silent =
            turn.config.of(self.key).keepers.iter().filter(|keeper| !self.tally.yes().contains(**keeper));
        silent.copied().collect()
    }

    /// Resends the request to each replica that has not replied, and to a new fallback node for each if fallbacks
    /// are allowed.
    fn send_again(&mut self, turn: &mut Turn<'_>, stand_ins: bool) {
        for owner in self.missing(turn) {
            turn.send(owner, self.message(owner));
            let free = turn
                .config
                .of(self.key)
                .others
                .iter()
                .find(|other| stand_ins && !self.stand_ins.iter().any(|(taken, _)| taken == *other));
            // A fallback for a non-voting replica would not help to reach a quorum.
            let counts = turn.config.set.weak == 0 || turn.config.of(self.key).rule.voters().contains(owner);
            if let Some(other) = free.copied().filter(|_| counts) {
                turn.because(Why::AskStandIn { stand_in: other, owner, key: self.key });
                self.stand_ins.push((other, owner));
                turn.send(other, self.message(owner));
            }
        }
    }
}

impl Coordinator {
    pub(super) fn is_busy(&self) -> bool {
        self.jobs.iter().any(|job| !job.answered)
    }

    pub(super) fn open(&self) -> usize {
        self.jobs.iter().filter(|job| !job.answered).count()
    }

    pub(super) fn gathering(&self, epoch: u32) -> Option<Gathering> {
        let job = self.jobs.iter().find(|job| !job.answered)?;
        let (phase, epoch) = match &job.work {
            Work::Write(version) => (WRITE, version.event.bits()),
            Work::Read { .. } => (READ, epoch),
        };
        Some(Gathering { phase: phase as u8, epoch, yes: job.tally.yes(), no: NodeSet::EMPTY })
    }

    /// Returns whether `message` is a new reply to the oldest pending request. Returns `None` for a list of version
    /// IDs, which counts only if those versions are available.
    pub(super) fn awaits(&self, message: &Message) -> Option<bool> {
        let job = self.jobs.iter().find(|job| !job.answered)?;
        let is_new = |key: Key, owner| key == job.key && !job.tally.yes().contains(owner);
        match (&job.work, message) {
            (Work::Write(version), Message::Stored(it)) => {
                Some(it.purpose == Purpose::Write && it.event == version.event && is_new(it.key, it.owner))
            }
            (Work::Read { .. }, Message::Got(it)) => {
                Some(it.request == job.request && is_new(it.key, it.owner))
            }
            (Work::Read { .. }, Message::Named(it)) if it.request == job.request => None,
            (_, _) => Some(false),
        }
    }

    /// Whether the request is under way. A request that was already answered is removed, so that it can be
    /// tried again.
    fn is_under_way(&mut self, turn: &mut Turn<'_>, request: RequestId) -> bool {
        let Some(place) = self.jobs.iter().position(|job| job.request == request) else { return false };
        if self.jobs[place].answered {
            self.jobs.remove(place);
            return false;
        }
        turn.because(Why::UnderWay { key: self.jobs[place].key });
        true
    }

    pub(super) fn on_read(&mut self, turn: &mut Turn<'_>, request: RequestId, key: Key) {
        if nobody_counts(turn, key, READ) {
            turn.because(Why::NobodyCounts { key });
            turn.reply(request, Outcome::Refused);
            return;
        }
        if self.is_under_way(turn, request) {
            return;
        }
        let needed = turn.config.of(key).rule.needed(READ);
        turn.because(Why::CoordinateRead { key, needed });
        let work = Work::Read { found: Vec::new(), had: Vec::new(), named: BTreeMap::new() };
        self.begin(turn, request, key, work);
        let Keepers { keepers, rule, .. } = turn.config.of(key);
        if turn.config.set.weak > 0 && keepers.len() > rule.voters().len() {
            turn.tell(rule.voters(), Inquire { key, request });
        }
    }

    #[allow(clippy::too_many_arguments, reason = "a request with what its client hands in, and where")]
    pub(super) fn on_write(
        &mut self,
        turn: &mut Turn<'_>,
        replica: &mut Replica,
        request: RequestId,
        key: Key,
        value: Value,
        context: Option<&Context>,
    ) {
        if nobody_counts(turn, key, WRITE) && !self.is_done(request) {
            turn.because(Why::NobodyCounts { key });
            turn.reply(request, Outcome::Unknown);
            return;
        }
        if self.is_under_way(turn, request) {
            return;
        }
        if self.is_done(request) {
            turn.because(Why::DoneAlready { key, value });
            match replica.made_by(key, request) {
                Some(version) => turn.reply_with(request, Outcome::Done, seen_in([version])),
                None => turn.reply(request, Outcome::Done),
            }
            return;
        }
        let needed = turn.config.of(key).rule.needed(WRITE);
        let version = if let Some(known) = replica.made_by(key, request) {
            turn.because(Why::WriteAgain { version: known.event, key, value, needed });
            known.clone()
        } else {
            let event = replica.issue(turn, key);
            let context = context.cloned().unwrap_or_default();
            let blind = context.seen.is_empty();
            let at = if blind { turn.now.0 } else { turn.now.0.max(context.at + 1) };
            let version = Version { key, event, past: context.seen, value, request, at };
            turn.because(if blind {
                Why::WriteBlind { version: event, key, value, needed }
            } else {
                Why::CoordinateWrite { version: event, key, value, needed }
            });
            version
        };
        self.begin(turn, request, key, Work::Write(version));
    }

    /// Returns whether this node has acknowledged the write. Old writes may be forgotten.
    fn is_done(&self, request: RequestId) -> bool {
        let Some((last, before)) = self.done.get(&request.client) else { return false };
        match last.checked_sub(request.seq) {
            Some(0) => true,
            Some(back @ 1..=64) => before >> (back - 1) & 1 == 1,
            Some(_) | None => false,
        }
    }

    fn note_done(&mut self, request: RequestId) {
        let (last, before) = self.done.entry(request.client).or_default();
        match request.seq.checked_sub(*last) {
            Some(0) => {}
            Some(ahead) => {
                // Shift the previous highest sequence number, if any, into the bitmap.
                let bit = u64::from(*last > 0);
                *before = before.checked_shl(ahead).unwrap_or(0) | bit.checked_shl(ahead - 1).unwrap_or(0);
                *last = request.seq;
            }
            None if *last - request.seq <= 64 => *before |= 1 << (*last - request.seq - 1),
            None => {}
        }
    }

    fn begin(&mut self, turn: &mut Turn<'_>, request: RequestId, key: Key, work: Work) {
        let phase = if matches!(work, Work::Write(_)) { WRITE } else { READ };
        let tally = Tally::new(phase);
        let (stand_ins, young) = (Vec::new(), !self.jobs.is_empty());
        let job = Job { request, key, work, tally, stand_ins, young, tries: 0, answered: false };
        if !young {
            turn.set_timer(Timer::Retry, turn.config.set.retry);
        }
        turn.config.of(key).keepers.iter().for_each(|keeper| turn.send(*keeper, job.message(*keeper)));
        self.jobs.push(job);
    }

    pub(super) fn on_stored(&mut self, turn: &mut Turn<'_>, from: NodeId, answer: &Stored) {
        let Stored { key, event, owner, .. } = *answer;
        let of_version = |(place, job): (usize, &Job)| match &job.work {
            Work::Write(version) if (version.key, version.event) == (key, event) => {
                Some((place, version.value, seen_in([version])))
            }
            Work::Write(_) | Work::Read { .. } => None,
        };
        let Some((place, value, context)) = self.jobs.iter().enumerate().find_map(of_version) else {
            turn.because(Why::IgnoredAnswer { from, key });
            return;
        };
        let job = &mut self.jobs[place];
        let keepers = turn.config.of(key);
        let standing = job.tally.record(&keepers.rule, owner, true);
        let (weight, needed) = keepers.rule.own_count(WRITE, job.tally.yes());
        match standing {
            Standing::Won => {
                job.answered = true;
                turn.because(Why::Written { version: event, key, value, weight });
                turn.decide(
                    slot(turn, key, event),
                    Command { request: job.request, op: Op::Write { key, value } },
                );
                turn.reply_with(job.request, Outcome::Done, context);
                let request = job.request;
                self.note_done(request);
            }
            Standing::Pending | Standing::Lost if from == owner => {
                turn.because(Why::CountStored { from, version: event, weight, needed });
            }
            Standing::Pending | Standing::Lost => {
                turn.because(Why::CountHeld { from, owner, weight, needed });
            }
        }
        self.close_if_all_answered(turn, place);
    }

    pub(super) fn on_got(&mut self, turn: &mut Turn<'_>, from: NodeId, answer: &Got) {
        let Got { key, request, owner, ref versions } = *answer;
        let job = self.jobs.iter_mut().enumerate().find(|(_, job)| (job.request, job.key) == (request, key));
        let Some((place, Job { work: Work::Read { found, had, .. }, tally, answered, .. })) = job else {
            turn.because(Why::IgnoredAnswer { from, key });
            return;
        };
        versions.iter().for_each(|version| shelf::merge(found, version, turn.config.by_clock()));
        if from == owner && !had.iter().any(|(known, _)| *known == from) {
            had.push((from, versions.iter().map(|version| version.event).collect()));
        }
        let rule = &turn.config.of(key).rule;
        let standing = tally.record(rule, owner, true);
        let (weight, needed) = rule.own_count(READ, tally.yes());
        let count = versions.len() as u32;
        match standing {
            Standing::Won if !*answered => {
                let found = found.clone();
                self.answer_read(turn, place, found, weight);
            }
            Standing::Won | Standing::Pending | Standing::Lost => {
                turn.because(Why::CountFound { from, count, weight, needed });
                self.maybe_answer_by_names(turn, place);
            }
        }
        self.close_if_all_answered(turn, place);
    }

    pub(super) fn on_named(
        &mut self,
        turn: &mut Turn<'_>,
        from: NodeId,
        Named { key, request, events }: Named,
    ) {
        let job = self.jobs.iter_mut().enumerate().find(|(_, job)| (job.request, job.key) == (request, key));
        let Some((place, Job { work: Work::Read { named, .. }, tally, answered: false, .. })) = job else {
            turn.because(Why::IgnoredAnswer { from, key });
            return;
        };
        named.entry(from).or_insert(events);
        let heard = tally.yes().or(named.keys().copied().collect());
        let (weight, needed) = turn.config.of(key).rule.own_count(READ, heard);
        turn.because(Why::CountNames { from, key, weight, needed });
        self.maybe_answer_by_names(turn, place);
    }

    /// Replies to a read once all versions reported by a quorum have arrived from any replica.
    fn maybe_answer_by_names(&mut self, turn: &mut Turn<'_>, place: usize) {
        let Job { key, work, tally, answered, .. } = &self.jobs[place];
        if let (Work::Read { found, named, .. }, false) = (work, answered)
            && !named.is_empty()
        {
            let is_there =
                |event: &Ballot| found.iter().any(|it| it.event == *event || it.past.includes(*event));
            let served =
                named.iter().filter(|(_, events)| events.iter().all(is_there)).map(|(node, _)| *node);
            let (rule, served) = (&turn.config.of(*key).rule, tally.yes().or(served.collect()));
            if rule.is_quorum(READ, served) {
                let (weight, _) = rule.own_count(READ, served);
                turn.because(Why::FoundCurrent { key: *key, weight });
                self.answer_read(turn, place, found.clone(), weight);
            }
        }
    }

    fn answer_read(&mut self, turn: &mut Turn<'_>, place: usize, found: Vec<Version>, weight: Weight) {
        let job = &mut self.jobs[place];
        job.answered = true;
        let (request, key) = (job.request, job.key);
        let mut values: Vec<Value> = Vec::new();
        for version in &found {
            // A write that was tried at two nodes has two versions, but counts as one value.
            if !values.contains(&version.value) {
                values.push(version.value);
            }
        }
        let outcome = match values[..] {
            [] => {
                turn.because(Why::ReadNothing { key, weight });
                Outcome::Value(None)
            }
            [value] => {
                let version = found.last().map_or(Ballot::ZERO, |version| version.event);
                turn.because(Why::ReadOne { key, value, version, weight });
                Outcome::Value(Some(value))
            }
            [first, second, ..] => {
                let count = values.len() as u32;
                turn.because(Why::ReadSiblings { key, first, second, count });
                Outcome::Siblings { first, second, more: u8::try_from(count - 2).unwrap_or(u8::MAX) }
            }
        };
        turn.reply_with(request, outcome, seen_in(&found));
    }

    /// Finishes a request once all replicas have replied, and repairs the replicas that were out of date.
    fn close_if_all_answered(&mut self, turn: &mut Turn<'_>, place: usize) {
        let job = &self.jobs[place];
        if job.answered && job.missing(turn).is_empty() {
            self.close(turn, place);
        }
    }

    fn close(&mut self, turn: &mut Turn<'_>, place: usize) {
        let job = self.jobs.remove(place);
        if self.jobs.is_empty() {
            turn.cancel_timer(Timer::Retry);
        }
        let Work::Read { found, had, .. } = job.work else { return };
        if !turn.config.set.read_repair {
            return;
        }
        for (keeper, events) in had {
            for version in found.iter().filter(|version| !events.contains(&version.event)) {
                turn.because(Why::Repair { keeper, version: version.event, key: version.key });
                let version = version.clone();
                turn.send(keeper, Put { version, owner: keeper, purpose: Purpose::Repair });
            }
        }
    }

    pub(super) fn on_retry(&mut self, turn: &mut Turn<'_>) {
        if self.jobs.is_empty() {
            turn.because(Why::NothingOpen {});
            return;
        }
        for place in (0..self.jobs.len()).rev() {
            let job = &mut self.jobs[place];
            let missing = job.missing(turn);
            let (key, first) = (job.key, missing.first().copied());
            if std::mem::take(&mut job.young) {
                turn.because(Why::StillWaits { key });
                continue;
            }
            job.tries += 1;
            if job.answered {
                // If a replica has not acknowledged a write, a fallback node stores it and keeps trying to hand it off.
                turn.because(Why::LeaveOut { key, keeper: first });
                if matches!(job.work, Work::Write(_)) {
                    job.send_again(turn, turn.config.set.sloppy && job.stand_ins.is_empty());
                }
                self.close(turn, place);
            } else if job.tries > TRIES_MAX {
                turn.because(Why::GiveUp { key });
                self.close(turn, place);
            } else {
                turn.because(Why::AskAgain { key, keeper: first });
                job.send_again(turn, turn.config.set.sloppy);
            }
        }
        if !self.jobs.is_empty() {
            turn.set_timer(Timer::Retry, turn.config.set.retry);
        }
    }
}

/// Returns whether the phase uses weighted voting and all replicas of the key have zero weight.
fn nobody_counts(turn: &Turn<'_>, key: Key, phase: Phase) -> bool {
    let rule = &turn.config.of(key).rule;
    rule.other(phase).is_none() && rule.total() == Weight(0)
}

/// Returns the causal context of a client that has seen the given versions.
fn seen_in<'a>(versions: impl IntoIterator<Item = &'a Version>) -> Context {
    let mut context = Context::default();
    for version in versions {
        context.join(&Context { seen: version.clock(), at: version.at });
    }
    context
}

/// Encodes a write's key and version ID as a unique index, under which the acknowledged write is reported to the
/// property checks.
fn slot(turn: &Turn<'_>, key: Key, event: Ballot) -> Index {
    Index(key.pack() << 24 | event.slot(turn.config.nodes).0 & 0xff_ffff)
}
