//! Runs one protocol inside another: the effects of the inner node become effects of the outer one.

use crate::model::{
    Durable, Effect, Effects, Entry, Fact, Index, NoticeLevel, Outcome, Protocol, RequestId, RuleSpec,
    StepContext,
};

/// Converts the messages, timers, writes and rules of an inner protocol `I` to those of an outer protocol `O`.
pub(crate) struct InnerProtocolAdapter<I: Protocol, O: Protocol> {
    /// Wraps an inner message in an outer message.
    pub wrap_message: fn(I::Message) -> O::Message,
    /// Wraps an inner timer in an outer timer.
    pub wrap_timer: fn(I::Timer) -> O::Timer,
    /// Wraps an inner disk write in an outer disk write.
    pub wrap_write: fn(<I::Durable as Durable>::Write) -> <O::Durable as Durable>::Write,
    /// The index at which the inner protocol's rules (the explanations of its actions) begin in the outer
    /// protocol's rule table.
    pub rule_code_offset: u8,
}

/// An inner node's output that the outer node has to handle.
pub(crate) enum InnerOutput {
    /// An answer to a client.
    Reply(RequestId, Outcome),
    /// The inner protocol has committed this entry at this log index.
    Decide(Index, Entry),
}

impl<I: Protocol, O: Protocol> InnerProtocolAdapter<I, O> {
    /// Forwards an inner node's effects in order, except for replies and decisions, which are passed to `on_output`.
    pub(crate) fn forward_effects(
        &self,
        effects: &mut Effects<I>,
        ctx: &mut StepContext<'_, O>,
        mut on_output: impl FnMut(&mut StepContext<'_, O>, InnerOutput),
    ) {
        for effect in effects.drain() {
            ctx.out.push(match effect {
                Effect::Send { to, message } => Effect::Send { to, message: (self.wrap_message)(message) },
                Effect::SetTimer { timer, range } => {
                    Effect::SetTimer { timer: (self.wrap_timer)(timer), range }
                }
                Effect::CancelTimer(timer) => Effect::CancelTimer((self.wrap_timer)(timer)),
                Effect::Persist(write) => Effect::Persist((self.wrap_write)(write)),
                Effect::Because(fact) => Effect::Because(with_code_offset(fact, self.rule_code_offset)),
                Effect::Decide { slot, entry } => {
                    on_output(ctx, InnerOutput::Decide(slot, entry));
                    continue;
                }
                Effect::Reply { request, outcome, .. } => {
                    on_output(ctx, InnerOutput::Reply(request, outcome));
                    continue;
                }
            });
        }
    }
}

/// Shifts the numeric type code of a traced message or protocol rule by `by`, because the inner protocol's codes
/// follow those of the outer protocol.
#[must_use]
pub(crate) const fn with_code_offset(fact: Fact, by: u8) -> Fact {
    Fact { code: fact.code.saturating_add(by), args: fact.args }
}

/// Concatenates two tables whose lengths add up to `N`.
#[must_use]
pub(crate) const fn joined<T: Copy, const N: usize>(first: &[T], second: &[T]) -> [T; N] {
    let mut all = [first[0]; N];
    let mut place = 0;
    while place < N {
        all[place] = if place < first.len() { first[place] } else { second[place - first.len()] };
        place += 1;
    }
    all
}

/// Copies an embedded protocol's rule descriptions, lowering their importance from `Notable` to `Step` so that its
/// events are not highlighted.
#[must_use]
pub(crate) const fn demote_notable_rules<const N: usize>(rules: &[RuleSpec]) -> [RuleSpec; N] {
    let mut all = [rules[0]; N];
    let mut place = 0;
    while place < N {
        all[place] = rules[place];
        if let NoticeLevel::Notable = all[place].notice {
            all[place].notice = NoticeLevel::Step;
        }
        place += 1;
    }
    all
}
