//! Coordinates client reads and writes. Each operation has two phases, and any number of operations can run
//! concurrently.

use super::{
    Answer, Config, Durable, Message, Query, READ, Role, StepContext, Store, Stored, Tagged, Timer, WRITE,
    Why, Write,
};
use crate::model::{Ballot, Key, NodeId, NodeSet, Outcome, QuorumProgress, RequestId, Value};
use crate::quorum::Tally;
use std::collections::BTreeMap;

/// The client operations in progress. They are lost in a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct PendingOperations {
    in_progress: BTreeMap<RequestId, Operation>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Operation {
    key: Key,
    /// The value to write; `None` for a read.
    value_to_write: Option<Value>,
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
        replicas_with_newest: NodeSet,
    },
    /// Stores a value at a write quorum.
    Store { tagged: Tagged, acks: Tally },
}

impl Operation {
    fn tally(&self) -> &Tally {
        match &self.phase {
            Phase::Query { answers, .. } => answers,
            Phase::Store { acks, .. } => acks,
        }
    }

    fn request_message(&self, request: RequestId) -> Message {
        let key = self.key;
        match self.phase {
            Phase::Query { .. } => Query { request, key }.into(),
            Phase::Store { tagged: held, .. } => Store { request, key, held }.into(),
        }
    }
}

impl PendingOperations {
    pub(super) fn role(&self) -> Role {
        let role = |operation: &Operation| match operation.phase {
            Phase::Query { .. } => Role::Asking,
            Phase::Store { .. } => Role::Storing,
        };
        self.in_progress.values().map(role).max().unwrap_or(Role::Idle)
    }

    pub(super) fn quorum_progress(&self) -> Option<QuorumProgress> {
        let operation = self.in_progress.values().next()?;
        let tally = operation.tally();
        let tag = match operation.phase {
            Phase::Query { newest, .. } => newest.tag,
            Phase::Store { tagged, .. } => tagged.tag,
        };
        let phase = tally.phase() as u8;
        Some(QuorumProgress { phase, epoch: tag.bits(), yes: tally.yes(), no: tally.no() })
    }

    /// Returns the first pending operation's key, its value if it is a write, and the tagged value being stored if
    /// it is in phase 2.
    pub(super) fn first_pending(&self) -> Option<(Key, Option<Value>, Option<Tagged>)> {
        let Operation { key, value_to_write, phase } = self.in_progress.values().next()?;
        let tagged = if let Phase::Store { tagged, .. } = phase { Some(*tagged) } else { None };
        Some((*key, *value_to_write, tagged))
    }

    /// Returns whether a message is a reply to the current phase of the first pending operation, or `None` if no
    /// operation is pending.
    pub(super) fn awaits(&self, message: &Message) -> Option<bool> {
        let (first, operation) = self.in_progress.first_key_value()?;
        Some(matches!(
            (&operation.phase, message),
            (Phase::Query { .. }, Message::Answer(Answer { request, .. }))
            | (Phase::Store { .. }, Message::Stored(Stored { request, .. })) if request == first
        ))
    }

    pub(super) fn count(&self) -> u32 {
        self.in_progress.len() as u32
    }

    /// Starts a client operation: a write if `value_to_write` is `Some`, and a read otherwise.
    pub(super) fn begin(
        &mut self,
        ctx: &mut StepContext<'_>,
        disk: &mut Durable,
        request: RequestId,
        key: Key,
        value_to_write: Option<Value>,
    ) {
        if self.in_progress.contains_key(&request) {
            ctx.because(Why::UnderWay { key });
            return;
        }
        if self.in_progress.is_empty() {
            ctx.set_timer(Timer::Resend, ctx.config.settings.resend);
        }
        let Config { quorum_rule_was_edited, settings, flaws, .. } = *ctx.config;
        if let Some(value) = value_to_write
            .filter(|_| settings.single_writer && (!quorum_rule_was_edited || flaws.trusts_own_tag))
        {
            // No other node has ever written, so no replica can have a newer value than this node's own.
            let held = next_tag(ctx, disk, request, Ballot::ZERO, value);
            let tag = held.tag;
            ctx.because(match quorum_rule_was_edited {
                true => Why::WriteUnasked { key, tag, value },
                false => Why::WriteAlone { key, tag, value },
            });
            self.begin_store_phase(
                ctx,
                request,
                Operation { key, value_to_write, phase: new_store_phase(held) },
            );
            return;
        }
        ctx.because(match value_to_write {
            Some(value) => Why::AskBeforeWriting { key, value },
            None => Why::AskToRead { key },
        });
        let (answers, newest) = (Tally::new(READ), Tagged::default());
        let phase = Phase::Query { answers, newest, replicas_with_newest: NodeSet::EMPTY };
        let operation = Operation { key, value_to_write, phase };
        ctx.broadcast(ctx.config.replicas, operation.request_message(request));
        self.in_progress.insert(request, operation);
    }

    pub(super) fn on_answer(
        &mut self,
        ctx: &mut StepContext<'_>,
        disk: &mut Durable,
        from: NodeId,
        answer: &Answer,
    ) {
        let Answer { request, key, held } = *answer;
        let Some(Operation { phase: Phase::Query { answers, newest, replicas_with_newest }, .. }) =
            self.in_progress.get_mut(&request)
        else {
            ctx.because(Why::LateAnswer { key, from, tag: held.tag });
            return;
        };
        if held.tag > newest.tag {
            (*newest, *replicas_with_newest) = (held, NodeSet::EMPTY);
        }
        if held.tag == newest.tag {
            replicas_with_newest.insert(from);
        }
        answers.record(&ctx.config.rule, from, true);
        if answers.has_won(&ctx.config.rule) {
            self.advance_phase(ctx, disk, request);
        } else {
            ctx.because(Why::CountAnswer { key, from, tag: held.tag, value: held.value });
        }
    }

    /// Continues an operation after a quorum has answered: begins its next phase, or ends it.
    fn advance_phase(&mut self, ctx: &mut StepContext<'_>, disk: &mut Durable, request: RequestId) {
        let Some(Operation { key, value_to_write, phase }) = self.in_progress.get(&request).cloned() else {
            return;
        };
        match (phase, value_to_write) {
            (Phase::Query { newest, .. }, Some(value)) => {
                let tagged = next_tag(ctx, disk, request, newest.tag, value);
                ctx.because(Why::WriteNewer { key, newest: newest.tag, tag: tagged.tag, value });
                self.begin_store_phase(
                    ctx,
                    request,
                    Operation { key, value_to_write, phase: new_store_phase(tagged) },
                );
            }
            (Phase::Query { newest, replicas_with_newest, .. }, None) => {
                self.finish_read_query(ctx, request, key, newest, replicas_with_newest);
            }
            (Phase::Store { tagged, .. }, Some(value)) => {
                ctx.because(Why::Written { key, tag: tagged.tag, value });
                self.finish(ctx, request, Outcome::Done);
            }
            (Phase::Store { tagged, .. }, None) => {
                ctx.because(Why::Read { key, tag: tagged.tag, value: tagged.value });
                self.finish(ctx, request, Outcome::Value(tagged.value));
            }
        }
    }

    /// Handles the end of a read's query phase. The newest value must be stored at a write quorum before it is
    /// returned, so that no later read finds an older value.
    fn finish_read_query(
        &mut self,
        ctx: &mut StepContext<'_>,
        request: RequestId,
        key: Key,
        newest: Tagged,
        agree: NodeSet,
    ) {
        let Tagged { tag, value, .. } = newest;
        let is_held = ctx.config.rule.is_quorum(WRITE, agree);
        if ctx.config.flaws.no_write_back || ctx.config.settings.fast_reads && is_held {
            ctx.because(match ctx.config.flaws.no_write_back {
                true => Why::ReadBlindly { key, tag, value },
                false => Why::ReadAgreed { key, tag, value },
            });
            self.finish(ctx, request, Outcome::Value(value));
            return;
        }
        ctx.because(Why::WriteBack { key, tag, value });
        self.begin_store_phase(
            ctx,
            request,
            Operation { key, value_to_write: None, phase: new_store_phase(newest) },
        );
    }

    /// Begins an operation's second phase by asking all replicas to store its tagged value.
    fn begin_store_phase(&mut self, ctx: &mut StepContext<'_>, request: RequestId, operation: Operation) {
        ctx.broadcast(ctx.config.replicas, operation.request_message(request));
        self.in_progress.insert(request, operation);
    }

    pub(super) fn on_stored(
        &mut self,
        ctx: &mut StepContext<'_>,
        disk: &mut Durable,
        from: NodeId,
        answer: &Stored,
    ) {
        let Stored { request, key, tag } = *answer;
        let acks = match self.in_progress.get_mut(&request) {
            Some(Operation { phase: Phase::Store { tagged, acks }, .. }) if tagged.tag == tag => acks,
            Some(_) | None => {
                ctx.because(Why::LateStored { key, from, tag });
                return;
            }
        };
        acks.record(&ctx.config.rule, from, true);
        if acks.has_won(&ctx.config.rule) {
            self.advance_phase(ctx, disk, request);
        } else {
            ctx.because(Why::CountStored { key, from, tag });
        }
    }

    fn finish(&mut self, ctx: &mut StepContext<'_>, request: RequestId, outcome: Outcome) {
        self.in_progress.remove(&request);
        ctx.reply(request, outcome);
        if self.in_progress.is_empty() {
            ctx.cancel_timer(Timer::Resend);
        }
    }

    /// Resends requests to the replicas that have not replied, because messages may be lost.
    pub(super) fn on_resend(&mut self, ctx: &mut StepContext<'_>, disk: &mut Durable) {
        if self.in_progress.is_empty() {
            ctx.because(Why::IgnoredResend {});
            return;
        }
        // If a user has changed the quorums, the replicas that have answered may be a quorum by now.
        let has_won = |(_, operation): &(&RequestId, &Operation)| operation.tally().has_won(&ctx.config.rule);
        let won: Vec<RequestId> =
            self.in_progress.iter().filter(has_won).map(|(request, _)| *request).collect();
        won.iter().for_each(|request| self.advance_phase(ctx, disk, *request));
        if self.in_progress.is_empty() {
            return;
        }
        ctx.because(Why::AskAgain { operations: self.count() });
        ctx.set_timer(Timer::Resend, ctx.config.settings.resend);
        for (request, operation) in &self.in_progress {
            let silent = ctx.config.replicas.minus(operation.tally().yes());
            ctx.broadcast(silent, operation.request_message(*request));
        }
    }
}

fn new_store_phase(tagged: Tagged) -> Phase {
    Phase::Store { tagged, acks: Tally::new(WRITE) }
}

/// Tags `value` with a tag above `newest` and above every tag that this node has used. Two writes by one node must
/// never share a tag, even if they are concurrent or separated by a crash.
fn next_tag(
    ctx: &mut StepContext<'_>,
    disk: &mut Durable,
    by: RequestId,
    newest: Ballot,
    value: Value,
) -> Tagged {
    let number = newest.round().max(disk.number).saturating_add(1);
    ctx.persist(disk, Write::Number(number));
    Tagged { tag: Ballot::new(number, ctx.me), by, value: Some(value) }
}
