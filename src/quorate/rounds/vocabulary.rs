//! Indexes a protocol's round declarations by the message and rule codes in its trace.

use super::{Part, Subject};
use crate::model::rounds::{NameList, RoundKind};
use crate::model::{ArgKind, Fact, Spec, Tone};
use crate::sim::{Kind, Sieve};

/// The effect of a protocol rule on a round. Multiple effects are applied in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Act {
    Counts,
    Wins,
    Loses,
    GivesUp,
    Opens,
}

/// The names and kinds of the arguments of a message or rule.
type Names = &'static [(&'static str, ArgKind)];

/// A message or a fired protocol rule from the trace, whose arguments can be looked up by name.
#[derive(Clone, Copy)]
pub(super) struct Facts(Names, Fact);

impl Facts {
    pub(super) fn of_message(spec: &Spec, fact: Fact) -> Self {
        Self(spec.messages.get(usize::from(fact.code)).map_or(&[], |word| word.args), fact)
    }

    pub(super) fn of_rule(spec: &Spec, fact: Fact) -> Self {
        Self(spec.rules.get(usize::from(fact.code)).map_or(&[], |word| word.args), fact)
    }

    pub(super) const fn code(self) -> u8 {
        self.1.code
    }

    fn typed(self, name: &str) -> Option<(ArgKind, u32)> {
        self.0
            .iter()
            .zip(self.1.args)
            .find(|((own, _), _)| *own == name)
            .map(|((_, kind), word)| (*kind, word))
    }

    pub(super) fn get(self, name: &str) -> Option<u32> {
        self.typed(name).map(|(_, word)| word)
    }

    /// Returns the first argument that is a client value.
    pub(super) fn value(self) -> Option<u32> {
        self.0.iter().zip(self.1.args).find(|((_, kind), _)| *kind == ArgKind::Value).map(|(_, word)| word)
    }

    pub(super) fn subject(self, kind: &RoundKind) -> Subject {
        std::array::from_fn(|place| self.get(kind.subject.get(place)?))
    }

    /// The log index of a reply or rule.
    pub(super) fn index(self, kind: &RoundKind) -> Option<u32> {
        kind.log?.index.iter().find_map(|name| self.get(name))
    }

    /// The indices of the first and the last entry of a request.
    pub(super) fn entries(self, kind: &RoundKind) -> Option<(u32, u32)> {
        let log = kind.log?;
        let first = self.get(log.first.0)?.saturating_add(log.first.1);
        Some((first, first.saturating_add(self.get(log.count).unwrap_or(1)).saturating_sub(1)))
    }

    /// Counts the arguments that have the same name but different values in `self` and `other`.
    pub(super) fn differences(self, other: Self) -> usize {
        let own = self.0.iter().zip(self.1.args);
        own.filter(|((name, _), word)| other.get(name).is_some_and(|theirs| theirs != *word)).count()
    }
}

/// Returns the kind and value of a message's argument.
pub(crate) fn message_fact(spec: &Spec, message: Fact, name: &str) -> Option<(ArgKind, u32)> {
    Facts::of_message(spec, message).typed(name)
}

/// Returns the kind and value of a rule's argument.
pub(crate) fn rule_fact(spec: &Spec, rule: Fact, name: &str) -> Option<(ArgKind, u32)> {
    Facts::of_rule(spec, rule).typed(name)
}

/// Returns whether two round keys are equal in every position that is known in both.
pub(super) fn agree(one: Subject, other: Subject) -> bool {
    one.iter().zip(other).all(|(one, other)| one.zip(other).is_none_or(|(one, other)| one == other))
}

/// Maps each message and rule to the round declarations that mention it.
pub(super) struct Vocabulary {
    messages: Vec<Vec<(&'static RoundKind, Part)>>,
    rules: Vec<Vec<(&'static RoundKind, Act)>>,
    /// For each protocol rule, indexed by its code, whether sequence diagrams show a note when it fires.
    noted: Vec<bool>,
    /// Whether heartbeats are treated as ordinary messages when reconstructing rounds, instead of being skipped.
    pub reads_heartbeats: bool,
}

impl Vocabulary {
    pub(super) fn of(spec: &'static Spec) -> Self {
        fn mentions<T: Copy, const N: usize>(
            spec: &'static Spec,
            name: &str,
            lists: fn(&RoundKind) -> [(NameList, T); N],
        ) -> Vec<(&'static RoundKind, T)> {
            let mut found = Vec::new();
            for place in 0..N {
                for kind in spec.rounds.iter().flat_map(|table| table.kinds) {
                    let (names, what) = lists(kind)[place];
                    found.extend(names.contains(&name).then_some((kind, what)));
                }
            }
            found
        }
        let parts = |kind: &RoundKind| {
            [(kind.requests, Part::Request), (kind.grants, Part::Grant), (kind.refusals, Part::Refusal)]
        };
        let acts = |kind: &RoundKind| {
            [
                (kind.counts, Act::Counts),
                (kind.wins, Act::Wins),
                (kind.loses, Act::Loses),
                (kind.gives_up, Act::GivesUp),
                (kind.opens, Act::Opens),
            ]
        };
        Self {
            messages: spec.messages.iter().map(|word| mentions(spec, word.name, parts)).collect(),
            rules: spec.rules.iter().map(|word| mentions(spec, word.name, acts)).collect(),
            reads_heartbeats: false,
            noted: spec.rules.iter().map(|word| spec.note(word.name).is_some()).collect(),
        }
    }

    pub(super) fn parts(&self, message: Fact) -> &[(&'static RoundKind, Part)] {
        self.messages.get(usize::from(message.code)).map_or(&[], Vec::as_slice)
    }

    pub(super) fn acts(&self, rule: Fact) -> &[(&'static RoundKind, Act)] {
        self.rules.get(usize::from(rule.code)).map_or(&[], Vec::as_slice)
    }

    /// Whether a message is a request of this kind.
    pub(super) fn asks(&self, message: Fact, kind: &RoundKind) -> bool {
        self.parts(message).iter().any(|(own, part)| *part == Part::Request && std::ptr::eq(*own, kind))
    }

    pub(super) fn is_noted(&self, rule: Fact) -> bool {
        self.noted.get(usize::from(rule.code)).is_some_and(|is_noted| *is_noted)
    }

    /// Returns a filter for the records that can affect a round, so that ranges with only heartbeats are skipped.
    pub(super) fn sieve(&self, spec: &Spec) -> Sieve {
        let mut sieve = Sieve::of(&[Kind::Vanish, Kind::Role, Kind::Boot, Kind::Crash]);
        for (word, code) in spec.messages.iter().zip(0..=u8::MAX) {
            if self.reads_heartbeats || word.tone != Tone::Routine {
                sieve = sieve.and(Kind::Send, code).and(Kind::Arrive, code);
            }
        }
        for ((acts, is_noted), code) in self.rules.iter().zip(&self.noted).zip(0..=u8::MAX) {
            if *is_noted || !acts.is_empty() {
                sieve = sieve.and(Kind::Because, code);
            }
        }
        sieve
    }
}
