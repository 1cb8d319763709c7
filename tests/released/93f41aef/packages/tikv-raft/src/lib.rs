//! TiKV's `raft` crate as a protocol of Quorate. The crate makes every decision. This adapter is the application around
//! it: it writes the disk, sends the messages, applies the log to a key-value store, and answers the clients.

mod engine;
mod wire;
mod words;

use engine::{Call, Disk, Engine, Hard, Options, Soft};
use quorate_kit::Replayed;
use quorate_kit::machines::Machine;
use quorate_kit::model::{Entry, QuorumProgress, Rule, StateCell};
use quorate_kit::{prelude::*, text};
use std::collections::BTreeSet;
use wire::Message;
use words::{Flaws, MAJORITY, Reads, Role, Set, Timer, Why};

/// Everything that is fixed for a run.
#[derive(Clone, Debug)]
pub struct Config {
    options: Options,
    /// The rule that the crate counts by.
    majority: Rule,
    set: Set,
    flaws: Flaws,
}

/// A node of the crate, with its application.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    engine: Replayed<Engine>,
    soft: Soft,
    disk: Disk,
    store: Machine,
    applied: u32,
    /// The requests that this node answers when it applies them.
    proposed: BTreeSet<RequestId>,
    /// The reads that wait for an index to be applied.
    reads: Vec<(u32, Command)>,
    /// The number of requests since the start.
    requests: u64,
}

impl Protocol for Node {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Config = Config;

    const SPEC: &'static Spec = &words::SPEC;
    const BY_QUORUM: bool = true;

    fn configure(setup: &Setup<'_>) -> Config {
        let set = Set::of(setup.settings);
        let heads: Vec<u8> = setup.placement_weights().iter().map(|weight| u8::from(*weight > 0)).collect();
        let majority = Rule::new(&heads, &Self::SPEC.default_thresholds(&heads));
        let lease = set.reads == Reads::Lease;
        let options = Options {
            voters: majority.voters(),
            learners: NodeSet::full(heads.len()).minus(majority.voters()),
            election_tick: (set.election.least.0 / set.heartbeat.0).max(2) as usize,
            pre_vote: set.pre_vote,
            check_quorum: set.check_quorum || lease,
            lease,
        };
        Config { options, majority, set, flaws: Flaws::of(setup.settings) }
    }

    fn counts_by(config: &Config, _: NodeId) -> Option<&Rule> {
        Some(&config.majority)
    }

    fn boot(disk: Disk, ctx: &mut StepContext<'_, Self>) -> Self {
        let mut node = Self {
            engine: Replayed::new((ctx.me, ctx.config.options, disk.clone())),
            soft: Soft { role: Role::Follower, leader: None, yes: NodeSet::EMPTY, no: NodeSet::EMPTY },
            disk,
            store: Machine::default(),
            applied: 0,
            proposed: BTreeSet::new(),
            reads: Vec::new(),
            requests: 0,
        };
        ctx.set_timer(Timer::Tick, ctx.config.set.heartbeat);
        node.call(Call::Look, ctx);
        node
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_, Self>) {
        match input {
            Input::Message { message: Message::Raft(wire), .. } => self.call(Call::Step(wire), ctx),
            Input::Message { message: Message::Persisted(number, _), .. } => {
                self.call(Call::Persisted(number), ctx)
            }
            Input::Timer(Timer::Election) => self.call(Call::Campaign, ctx),
            Input::Timer(Timer::Tick) => {
                ctx.set_timer(Timer::Tick, ctx.config.set.heartbeat);
                self.call(Call::Tick, ctx);
            }
            Input::Request { id, op } => self.on_request(Command { request: id, op }, ctx),
        }
    }

    fn inspect(&self) -> Inspection<'_> {
        Inspection {
            role: self.soft.role as u8,
            epoch: self.disk.hard.term,
            leads: self.soft.role == Role::Leader,
            log: Some(&self.disk.log),
            commit: Index(self.disk.hard.commit),
            ..Inspection::default()
        }
    }

    fn gathering(&self, _: &Config) -> Option<QuorumProgress> {
        let Soft { role, yes, no, .. } = self.soft;
        (role == Role::Candidate).then_some(QuorumProgress {
            phase: MAJORITY as u8,
            epoch: self.disk.hard.term,
            yes,
            no,
        })
    }

    fn fields(&self, _: &Config, out: &mut Vec<InspectorField>) {
        let Hard { term, vote, commit } = self.disk.hard;
        fields!(out; Disk "term" = term, Disk "vote" = vote, Disk "commit" = commit);
        fields!(out; Memory "leader" = self.soft.leader, Memory "applied" = self.applied);
    }

    fn cells(&self, _: &Config, out: &mut Vec<StateCell>) {
        self.store.cells(out);
    }
}

impl Node {
    /// Hands a request to the crate, which forwards it to the leader.
    fn on_request(&mut self, command: Command, ctx: &mut StepContext<'_, Self>) {
        let Some(mut data) = wire::encode(command) else {
            return ctx.reply(command.request, Outcome::Refused);
        };
        self.requests += 1;
        if let Some(value) = self.store.read(command.op).filter(|_| ctx.config.flaws.reads_locally) {
            ctx.reply(command.request, value);
        } else if self.soft.leader.is_none() {
            ctx.reply(command.request, Outcome::Redirect(None));
        } else if matches!(command.op, Op::Read { .. }) && ctx.config.set.reads != Reads::Log {
            // The crate tells reads apart by their context, so a client's retry gets a new one.
            data.extend([wire::id(ctx.me), ctx.now.0, self.requests].map(u64::to_le_bytes).concat());
            self.call(Call::ReadIndex(data), ctx);
        } else {
            self.proposed.insert(command.request);
            self.call(Call::Propose(data), ctx);
        }
    }

    /// Calls the crate, and does the work that it asks for.
    fn call(&mut self, call: Call, ctx: &mut StepContext<'_, Self>) {
        let ready = self.engine.step(call);
        let before = (std::mem::replace(&mut self.soft, ready.soft), self.disk.hard);
        let stored =
            ready.write.as_ref().and_then(|(_, write)| write.entries.last().map(|(index, _)| *index));
        if let Some((number, write)) = ready.write {
            ctx.persist(&mut self.disk, write);
            ctx.send(ctx.me, Message::Persisted(number, self.disk.hard.term));
        }
        self.explain(before, stored, ctx);
        for wire in ready.messages {
            ctx.send(wire::node(wire.message.to).expect("a recipient"), Message::Raft(wire));
        }
        if matches!(self.soft.role, Role::Leader | Role::Learner) {
            ctx.cancel_timer(Timer::Election);
        } else if ready.is_reset {
            ctx.set_timer(Timer::Election, ctx.config.set.election);
        }
        self.reads.extend(ready.reads);
        self.apply(ready.committed, ctx);
    }

    fn apply(&mut self, committed: Vec<(u32, Entry)>, ctx: &mut StepContext<'_, Self>) {
        for (index, entry) in committed {
            let outcome = self.store.apply(&entry.command);
            self.applied = index;
            ctx.decide(Index(index), entry);
            if self.proposed.remove(&entry.command.request) {
                ctx.reply(entry.command.request, outcome);
            }
        }
        for (index, read) in self.reads.extract_if(.., |(index, _)| *index <= self.applied) {
            ctx.because(Why::Read { index });
            ctx.reply(read.request, self.store.read(read.op).unwrap_or(Outcome::Refused));
        }
    }

    /// Names the changes that a call has made.
    fn explain(&self, (soft, hard): (Soft, Hard), stored: Option<u32>, ctx: &mut StepContext<'_, Self>) {
        let (Soft { role, leader, .. }, Hard { term, vote, commit }) = (self.soft, self.disk.hard);
        let became = match role {
            Role::PreCandidate => Some(Why::PreCampaign {}),
            Role::Candidate => Some(Why::Campaign { term }),
            Role::Leader => Some(Why::Lead { term }),
            Role::Follower | Role::Learner => leader.map(|_| Why::Follow { leader, term }),
        };
        let has_voted = (term, vote) != (hard.term, hard.vote) && vote.is_some_and(|vote| vote != ctx.me);
        let changes = [
            became.filter(|_| (role, leader, term) != (soft.role, soft.leader, hard.term)),
            has_voted.then_some(Why::Vote { candidate: vote, term }),
            stored.map(|index| Why::Store { index }),
            (commit > hard.commit).then_some(Why::Commit { index: commit }),
        ];
        changes.into_iter().flatten().for_each(|why| ctx.because(why));
    }
}

#[test]
fn the_scenarios_do_what_they_claim() {
    quorate_kit::Playground::of::<Node>().assert_claims();
}

#[test]
fn a_short_search_finds_the_flaw_and_nothing_else() {
    quorate_kit::Playground::of::<Node>().assert_safe(100);
}
