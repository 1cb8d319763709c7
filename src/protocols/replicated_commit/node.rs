//! The node, which is a Raft server in one shard. While it is the leader, it also represents the shard in two-phase
//! commit.

use super::{
    Config, Durable, Inquire, Leading, Message, Office, Prepare, SPEC, Server, Timer, Turn, Vote, Why,
};
use crate::model::declare::fields;
use crate::model::{
    Cell, Command, Field, Gathering, Input, Inspection, Key, NodeId, Numbering, Op, Protocol, Rule, Setup,
    Spec, Value,
};

/// A node that runs two-phase commit across Raft-replicated shards.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ReplicatedCommit {
    pub(super) server: Server,
    /// The state that the node has only while it leads its shard.
    pub(super) office: Option<Office>,
}

impl Protocol for ReplicatedCommit {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;
    const BY_QUORUM: bool = true;

    fn configure(setup: &Setup<'_>) -> Config {
        Config::new(setup)
    }

    /// Returns the quorum rule of the node's shard, because each shard forms its own quorums.
    fn counts_by(config: &Config, node: NodeId) -> Option<&Rule> {
        let rule = &config.log_of(node).rule;
        Some(rule)
    }

    fn numbering(config: &Config, from: NodeId, to: NodeId, message: &Message) -> Numbering {
        let Message::Raft(message) = message else { return Numbering::Next };
        crate::raft::Raft::numbering(config.log_of(from), from, to, message)
    }

    /// Returns a sample client operation: a transaction that writes `count` to a register in each of the first two
    /// shards.
    fn asks(count: u8) -> Op {
        Op::Pair { a: Key(0), b: Key(1), value: Value(count.into()) }
    }

    fn boot(durable: Durable, turn: &mut Turn<'_>) -> Self {
        Self { server: Server::boot(durable, turn), office: None }
    }

    fn step(&mut self, input: Input<Self>, turn: &mut Turn<'_>) {
        let Self { server, office } = self;
        server.suspected.clear();
        match (input, office.as_mut()) {
            (Input::Message { from, message }, _) => self.on_message(turn, from, message),
            (Input::Request { id, op }, office) => {
                server.on_request(turn, Command { request: id, op }, office)
            }
            (Input::Timer(Timer::Raft(timer)), office) => server.step(turn, Input::Timer(timer), office),
            (Input::Timer(Timer::Retry), Some(office)) => office.on_retry(server, turn),
            (Input::Timer(Timer::Doubt), Some(office)) => office.on_doubt(server, turn),
            (Input::Timer(Timer::Retry | Timer::Doubt), None) => turn.because(Why::IgnoredTimer {}),
        }
        self.keep_office(turn);
        self.invariants();
    }

    fn inspect(&self) -> Inspection<'_> {
        let seen = self.server.raft.inspect();
        let shard = self.server.shard();
        let role = match &self.office {
            Some(office) if !office.open.is_empty() => Leading::Coordinating.role(),
            Some(_) if !shard.prepared().is_empty() => Leading::InDoubt.role(),
            Some(_) | None => seen.role,
        };
        Inspection {
            role,
            transactions: shard.prepared(),
            stored: shard.stored(),
            group: shard.partition().nodes,
            suspected: &self.server.suspected,
            ..seen
        }
    }

    fn layout(config: &Config) -> crate::model::picture::Layout {
        super::picture::layout(config)
    }

    fn card(&self, _config: &Config, _now: crate::model::LocalTime, card: &mut crate::model::picture::Card) {
        let seen = self.inspect();
        super::picture::card(self.server.shard(), seen.held(seen.commit).map(|entry| entry.command.op), card);
    }

    fn gathering(&self, config: &Config) -> Option<Gathering> {
        self.server.raft.gathering(config.log_of(self.server.me))
    }

    fn awaits(&self, message: &Message) -> Option<bool> {
        // Only the shard's own log gathers quorums.
        let Message::Raft(message) = message else { return Some(false) };
        self.server.raft.awaits(message)
    }

    fn fields(&self, config: &Config, out: &mut Vec<Field>) {
        let shard = config.shard_of(self.server.me).unwrap_or(0) as u8;
        fields! { out;
            Memory "shard" = u32::from(shard) + 1,
            Memory "replicas" = config.group(shard),
        }
        if let Some(office) = &self.office {
            fields! { out;
                Memory "transactions coordinated" = office.open.len() as u32,
                Memory "waiting for locks" = office.waiting.len() as u32,
            }
        }
        for (_, leader) in self.server.leaders.into_iter().flatten() {
            fields! { out; Memory "other shard's leader" = leader }
        }
        self.server.raft.fields(config.log_of(self.server.me), out);
    }

    fn cells(&self, config: &Config, out: &mut Vec<Cell>) {
        self.server.raft.cells(config.log_of(self.server.me), out);
    }
}

impl ReplicatedCommit {
    fn on_message(&mut self, turn: &mut Turn<'_>, from: NodeId, message: Message) {
        let Self { server, office } = self;
        // Raft's messages stay within a shard, and all others go between shards.
        let other = turn.config.shard_of(from);
        if (other == turn.config.shard_of(server.me)) != matches!(message, Message::Raft(_)) {
            turn.because(Why::IgnoredStranger { from });
            return;
        }
        // These messages are sent only by the leader of a shard; an outcome may come from any node. A message
        // that a leader sent before it was deposed may arrive late.
        if let Message::Prepare(Prepare { term, .. })
        | Message::Vote(Vote { term, .. })
        | Message::Inquire(Inquire { term, .. }) = message
            && let Some(leader) = other.and_then(|place| server.leaders.get_mut(place))
        {
            *leader = (*leader).max(Some((term, from)));
        }
        match (message, office.as_mut()) {
            (Message::Raft(message), office) => server.step(turn, Input::Message { from, message }, office),
            (Message::Prepare(ask), Some(office)) => office.on_prepare(server, turn, from, &ask),
            (Message::Vote(Vote { tx, yes, .. }), Some(office)) => {
                office.on_vote(server, turn, from, tx, yes)
            }
            (Message::Ended(news), Some(office)) => office.on_ended(server, turn, from, &news),
            (Message::Inquire(inquiry), Some(office)) => office.on_inquire(server, turn, from, inquiry),
            // Applied entries never change, so a node that is not the leader may tell an outcome, too.
            (Message::Inquire(Inquire { tx, .. }), None) if server.answer_known(turn, from, tx) => {}
            (Message::Inquire(_) | Message::Prepare(_) | Message::Vote(_) | Message::Ended(_), None) => {
                turn.because(Why::DoesNotLead { from });
            }
        }
    }

    /// Creates or drops the leader state when Raft leadership changes. A leader then resumes the requests whose
    /// locks have been released.
    fn keep_office(&mut self, turn: &mut Turn<'_>) {
        let Self { server, office } = self;
        if let Some(old) = office.take_if(|office| !server.leads() || office.term != server.term()) {
            old.leave(turn);
        }
        if server.leads() {
            let office = office.get_or_insert_with(|| Office::new(server, turn));
            office.go_on(server, turn);
            office.keep_timers(server, turn);
        }
    }

    /// Checks conditions that must always hold, whatever messages arrive.
    fn invariants(&self) {
        let term = self.office.as_ref().map(|office| office.term);
        debug_assert_eq!(
            term,
            self.server.leads().then(|| self.server.term()),
            "holds an office that is not its own"
        );
    }
}
