//! Coordinates client reads and writes. Each operation has two phases, and any number of operations can run
//! concurrently.

use super::{
    Answer, Config, Durable, Message, Query, READ, Role, Store, Stored, Tagged, Timer, Turn, WRITE, Why,
    Write,
};
use crate::model::{Ballot, Gathering, Key, NodeId, NodeSet, Outcome, RequestId, Value};
use crate::quorum::Tally;
use std::collections::BTreeMap;

/// The client operations in progress. They are lost in a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Operations {
    under_way: BTreeMap<RequestId, Operation>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Operation {
    key: Key,
    /// The value to write; `None` for a read.
    write: Option<Value>,
    phase: Phase,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Phase {
    /// Asks a read quorum for its values and tags.
    Query {
        answers: Tally,
        /// The value with the highest version tag among the replies so far.
        newest: Tagged,
        /// The replicas that have replied with the tag of `newest`.
        agree: NodeSet,
    },
    /// Stores a value at a write quorum.
    Store { held: Tagged, acks: Tally },
}

impl Operation {
    fn tally(&self) -> &Tally {
        match &self.phase {
            Phase::Query { answers, .. } => answers,
            Phase::Store { acks, .. } => acks,
        }
    }

    fn message(&self, request: RequestId) -> Message {
        let key = self.key;
        match self.phase {
            Phase::Query { .. } => Query { request, key }.into(),
            Phase::Store { held, .. } => Store { request, key, held }.into(),
        }
    }
}

impl Operations {
    pub(super) fn role(&self) -> Role {
        let role = |operation: &Operation| match operation.phase {
            Phase::Query { .. } => Role::Asking,
            Phase::Store { .. } => Role::Storing,
        };
        self.under_way.values().map(role).max().unwrap_or(Role::Idle)
    }

    pub(super) fn gathering(&self) -> Option<Gathering> {
        let operation = self.under_way.values().next()?;
        let tally = operation.tally();
        let tag = match operation.phase {
            Phase::Query { newest, .. } => newest.tag,
            Phase::Store { held, .. } => held.tag,
        };
        let phase = tally.phase() as u8;
        Some(Gathering { phase, epoch: tag.bits(), yes: tally.yes(), no: tally.no() })
    }

    /// Returns the first pending operation's key, its value if it is a write, and the tagged value being stored if
    /// it is in phase 2.
    pub(super) fn first(&self) -> Option<(Key, Option<Value>, Option<Tagged>)> {
        let Operation { key, write, phase } = self.under_way.values().next()?;
        let held = if let Phase::Store { held, .. } = phase { Some(*held) } else { None };
        Some((*key, *write, held))
    }

    /// Returns whether a message is a reply to the current phase of the first pending operation, or `None` if no
    /// operation is pending.
    pub(super) fn awaits(&self, message: &Message) -> Option<bool> {
        let (first, operation) = self.under_way.first_key_value()?;
        Some(matches!(
            (&operation.phase, message),
            (Phase::Query { .. }, Message::Answer(Answer { request, .. }))
            | (Phase::Store { .. }, Message::Stored(Stored { request, .. })) if request == first
        ))
    }

    pub(super) fn count(&self) -> u32 {
        self.under_way.len() as u32
    }

    /// Starts a client operation: a write if `value_to_write` is `Some`, and a read otherwise.
    pub(super) fn begin(
        &mut self,
        turn: &mut Turn<'_>,
        disk: &mut Durable,
        request: RequestId,
        key: Key,
        write: Option<Value>,
    ) {
        if self.under_way.contains_key(&request) {
            turn.because(Why::UnderWay { key });
            return;
        }
        if self.under_way.is_empty() {
            turn.set_timer(Timer::Resend, turn.config.set.resend);
        }
        let Config { edited, set, flaws, .. } = *turn.config;
        if let Some(value) = write.filter(|_| set.single_writer && (!edited || flaws.trusts_own_tag)) {
            // No other node has ever written, so no replica can have a newer value than this node's own.
            let held = next_tag(turn, disk, request, Ballot::ZERO, value);
            let tag = held.tag;
            turn.because(match edited {
                true => Why::WriteUnasked { key, tag, value },
                false => Why::WriteAlone { key, tag, value },
            });
            self.store(turn, request, Operation { key, write, phase: stored(held) });
            return;
        }
        turn.because(match write {
            Some(value) => Why::AskBeforeWriting { key, value },
            None => Why::AskToRead { key },
        });
        let (answers, newest) = (Tally::new(READ), Tagged::default());
        let phase = Phase::Query { answers, newest, agree: NodeSet::EMPTY };
        let operation = Operation { key, write, phase };
        turn.tell(turn.config.replicas, operation.message(request));
        self.under_way.insert(request, operation);
    }

    pub(super) fn on_answer(
        &mut self,
        turn: &mut Turn<'_>,
        disk: &mut Durable,
        from: NodeId,
        answer: &Answer,
    ) {
        let Answer { request, key, held } = *answer;
        let Some(Operation { phase: Phase::Query { answers, newest, agree }, .. }) =
            self.under_way.get_mut(&request)
        else {
            turn.because(Why::LateAnswer { key, from, tag: held.tag });
            return;
        };
        if held.tag > newest.tag {
            (*newest, *agree) = (held, NodeSet::EMPTY);
        }
        if held.tag == newest.tag {
            agree.insert(from);
        }
        answers.record(&turn.config.rule, from, true);
        if answers.has_won(&turn.config.rule) {
            self.go_on(turn, disk, request);
        } else {
            turn.because(Why::CountAnswer { key, from, tag: held.tag, value: held.value });
        }
    }

    /// Continues an operation after a quorum has answered: begins its next phase, or ends it.
    fn go_on(&mut self, turn: &mut Turn<'_>, disk: &mut Durable, request: RequestId) {
        let Some(Operation { key, write, phase }) = self.under_way.get(&request).cloned() else { return };
        match (phase, write) {
            (Phase::Query { newest, .. }, Some(value)) => {
                let held = next_tag(turn, disk, request, newest.tag, value);
                turn.because(Why::WriteNewer { key, newest: newest.tag, tag: held.tag, value });
                self.store(turn, request, Operation { key, write, phase: stored(held) });
            }
            (Phase::Query { newest, agree, .. }, None) => {
                self.has_read(turn, request, key, newest, agree);
            }
            (Phase::Store { held, .. }, Some(value)) => {
                turn.because(Why::Written { key, tag: held.tag, value });
                self.finish(turn, request, Outcome::Done);
            }
            (Phase::Store { held, .. }, None) => {
                turn.because(Why::Read { key, tag: held.tag, value: held.value });
                self.finish(turn, request, Outcome::Value(held.value));
            }
        }
    }

    /// Handles the end of a read's query phase. The newest value must be stored at a write quorum before it is
    /// returned, so that no later read finds an older value.
    fn has_read(
        &mut self,
        turn: &mut Turn<'_>,
        request: RequestId,
        key: Key,
        newest: Tagged,
        agree: NodeSet,
    ) {
        let Tagged { tag, value, .. } = newest;
        let is_held = turn.config.rule.is_quorum(WRITE, agree);
        if turn.config.flaws.no_write_back || turn.config.set.fast_reads && is_held {
            turn.because(match turn.config.flaws.no_write_back {
                true => Why::ReadBlindly { key, tag, value },
                false => Why::ReadAgreed { key, tag, value },
            });
            self.finish(turn, request, Outcome::Value(value));
            return;
        }
        turn.because(Why::WriteBack { key, tag, value });
        self.store(turn, request, Operation { key, write: None, phase: stored(newest) });
    }

    /// Begins an operation's second phase by asking all replicas to store its tagged value.
    fn store(&mut self, turn: &mut Turn<'_>, request: RequestId, operation: Operation) {
        turn.tell(turn.config.replicas, operation.message(request));
        self.under_way.insert(request, operation);
    }

    pub(super) fn on_stored(
        &mut self,
        turn: &mut Turn<'_>,
        disk: &mut Durable,
        from: NodeId,
        answer: &Stored,
    ) {
        let Stored { request, key, tag } = *answer;
        let acks = match self.under_way.get_mut(&request) {
            Some(Operation { phase: Phase::Store { held, acks }, .. }) if held.tag == tag => acks,
            Some(_) | None => {
                turn.because(Why::LateStored { key, from, tag });
                return;
            }
        };
        acks.record(&turn.config.rule, from, true);
        if acks.has_won(&turn.config.rule) {
            self.go_on(turn, disk, request);
        } else {
            turn.because(Why::CountStored { key, from, tag });
        }
    }

    fn finish(&mut self, turn: &mut Turn<'_>, request: RequestId, outcome: Outcome) {
        self.under_way.remove(&request);
        turn.reply(request, outcome);
        if self.under_way.is_empty() {
            turn.cancel_timer(Timer::Resend);
        }
    }

    /// Resends requests to the replicas that have not replied, because messages may be lost.
    pub(super) fn on_resend(&mut self, turn: &mut Turn<'_>, disk: &mut Durable) {
        if self.under_way.is_empty() {
            turn.because(Why::IgnoredResend {});
            return;
        }
        // If a user has changed the quorums, the replicas that have answered may be a quorum by now.
        let has_won =
            |(_, operation): &(&RequestId, &Operation)| operation.tally().has_won(&turn.config.rule);
        let won: Vec<RequestId> =
            self.under_way.iter().filter(has_won).map(|(request, _)| *request).collect();
        won.iter().for_each(|request| self.go_on(turn, disk, *request));
        if self.under_way.is_empty() {
            return;
        }
        turn.because(Why::AskAgain { operations: self.count() });
        turn.set_timer(Timer::Resend, turn.config.set.resend);
        for (request, operation) in &self.under_way {
            let silent = turn.config.replicas.minus(operation.tally().yes());
            turn.tell(silent, operation.message(*request));
        }
    }
}

fn stored(held: Tagged) -> Phase {
    Phase::Store { held, acks: Tally::new(WRITE) }
}

/// Tags `value` with a tag above `newest` and above every tag that this node has used. Two writes by one node must
/// never share a tag, even if they are concurrent or separated by a crash.
fn next_tag(turn: &mut Turn<'_>, disk: &mut Durable, by: RequestId, newest: Ballot, value: Value) -> Tagged {
    let number = newest.round().max(disk.number).saturating_add(1);
    turn.persist(disk, Write::Number(number));
    Tagged { tag: Ballot::new(number, turn.me), by, value: Some(value) }
}
