//! Runs one protocol inside another: the effects of the inner node become effects of the outer one.

use crate::model::{
    Durable, Effect, Effects, Entry, Fact, Index, MessageWord, Outcome, Protocol, RequestId, RoleWord, Turn,
};
use crate::model::{Flaw, Notice, RuleWord, Setting, TimerWord};

/// Converts the messages, timers, writes and rules of an inner protocol `I` to those of an outer protocol `O`.
pub struct Shell<I: Protocol, O: Protocol> {
    /// Wraps an inner message in an outer message.
    pub say: fn(I::Message) -> O::Message,
    /// Wraps an inner timer in an outer timer.
    pub time: fn(I::Timer) -> O::Timer,
    /// Wraps an inner disk write in an outer disk write.
    pub note: fn(<I::Durable as Durable>::Write) -> <O::Durable as Durable>::Write,
    /// The index at which the inner protocol's rules (the explanations of its actions) begin in the outer
    /// protocol's rule table.
    pub rules: u8,
}

/// An inner node's output that the outer node has to handle.
pub enum Told {
    /// An answer to a client.
    Reply(RequestId, Outcome),
    /// The inner protocol has committed this entry at this log index.
    Decide(Index, Entry),
}

impl<I: Protocol, O: Protocol> Shell<I, O> {
    /// Forwards an inner node's effects in order, except for replies and decisions, which are passed to `on_output`.
    pub fn pass(
        &self,
        effects: &mut Effects<I>,
        turn: &mut Turn<'_, O>,
        mut hear: impl FnMut(&mut Turn<'_, O>, Told),
    ) {
        for effect in effects.drain() {
            turn.out.push(match effect {
                Effect::Send { to, message } => Effect::Send { to, message: (self.say)(message) },
                Effect::SetTimer { timer, range } => Effect::SetTimer { timer: (self.time)(timer), range },
                Effect::CancelTimer(timer) => Effect::CancelTimer((self.time)(timer)),
                Effect::Persist(write) => Effect::Persist((self.note)(write)),
                Effect::Because(fact) => Effect::Because(shifted(fact, self.rules)),
                Effect::Decide { slot, entry } => {
                    hear(turn, Told::Decide(slot, entry));
                    continue;
                }
                Effect::Reply { request, outcome, .. } => {
                    hear(turn, Told::Reply(request, outcome));
                    continue;
                }
            });
        }
    }
}

/// Shifts the numeric type code of a traced message or protocol rule by `by`, because the inner protocol's codes
/// follow those of the outer protocol.
#[must_use]
pub const fn shifted(fact: Fact, by: u8) -> Fact {
    Fact { code: fact.code.saturating_add(by), args: fact.args }
}

macro_rules! joined {
    ($name:ident, $word:ty, $doc:literal) => {
        #[doc = $doc]
        #[must_use]
        pub const fn $name<const N: usize>(first: &[$word], second: &[$word]) -> [$word; N] {
            let mut all = [first[0]; N];
            let mut place = 0;
            while place < N {
                all[place] = if place < first.len() { first[place] } else { second[place - first.len()] };
                place += 1;
            }
            all
        }
    };
}

joined!(joined_rules, RuleWord, "Two tables of rules as one.");

/// Copies an embedded protocol's rule descriptions, lowering their importance from `Notable` to `Step` so that its
/// events are not highlighted.
#[must_use]
pub const fn quiet<const N: usize>(rules: &[RuleWord]) -> [RuleWord; N] {
    let mut all = [rules[0]; N];
    let mut place = 0;
    while place < N {
        all[place] = rules[place];
        if let Notice::Notable = all[place].notice {
            all[place].notice = Notice::Step;
        }
        place += 1;
    }
    all
}

joined!(joined_messages, MessageWord, "Two tables of messages as one.");
joined!(joined_timers, TimerWord, "Two tables of timers as one.");
joined!(joined_settings, Setting, "Two tables of settings as one.");
joined!(joined_flaws, Flaw, "Two tables of flaws as one.");
joined!(joined_roles, RoleWord, "Two tables of roles as one.");
