//! Indexes a protocol's round declarations by the message and rule codes in its trace.

use super::{MessageRole, RoundKeyValues};
use crate::model::rounds::{NameList, RoundKind};
use crate::model::{ArgKind, Fact, MessageTone, Spec};
use crate::sim::{RecordFilter, RecordKind};

/// The effect of a protocol rule on a round. Multiple effects are applied in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RuleEffect {
    CountsVote,
    WinsRound,
    LosesRound,
    AbandonsRound,
    OpensRound,
}

/// The names and kinds of the arguments of a message or rule.
type ArgSchema = &'static [(&'static str, ArgKind)];

/// A message or a fired protocol rule from the trace, whose arguments can be looked up by name.
#[derive(Clone, Copy)]
pub(super) struct NamedArgs(ArgSchema, Fact);

impl NamedArgs {
    pub(super) fn from_message(spec: &Spec, fact: Fact) -> Self {
        Self(spec.messages.get(usize::from(fact.code)).map_or(&[], |word| word.args), fact)
    }

    pub(super) fn from_rule(spec: &Spec, fact: Fact) -> Self {
        Self(spec.rules.get(usize::from(fact.code)).map_or(&[], |word| word.args), fact)
    }

    pub(super) const fn code(self) -> u8 {
        self.1.code
    }

    fn get_with_kind(self, name: &str) -> Option<(ArgKind, u32)> {
        self.0
            .iter()
            .zip(self.1.args)
            .find(|((own, _), _)| *own == name)
            .map(|((_, kind), word)| (*kind, word))
    }

    pub(super) fn get(self, name: &str) -> Option<u32> {
        self.get_with_kind(name).map(|(_, word)| word)
    }

    pub(super) fn round_key(self, kind: &RoundKind) -> RoundKeyValues {
        std::array::from_fn(|place| self.get(kind.identifying_args.get(place)?))
    }

    /// The log index of a reply or rule.
    pub(super) fn log_index(self, kind: &RoundKind) -> Option<u32> {
        kind.log_args?.reply_index_args.iter().find_map(|name| self.get(name))
    }

    /// The indices of the first and the last entry of a request.
    pub(super) fn entry_range(self, kind: &RoundKind) -> Option<(u32, u32)> {
        let log = kind.log_args?;
        let first = self.get(log.first_entry_arg.0)?.saturating_add(log.first_entry_arg.1);
        Some((first, first.saturating_add(self.get(log.entry_count_arg).unwrap_or(1)).saturating_sub(1)))
    }

    /// Counts the arguments that have the same name but different values in `self` and `other`.
    pub(super) fn count_mismatches(self, other: Self) -> usize {
        let own = self.0.iter().zip(self.1.args);
        own.filter(|((name, _), word)| other.get(name).is_some_and(|theirs| theirs != *word)).count()
    }
}

/// Returns the kind and value of a message's argument.
pub(crate) fn message_arg(spec: &Spec, message: Fact, name: &str) -> Option<(ArgKind, u32)> {
    NamedArgs::from_message(spec, message).get_with_kind(name)
}

/// Returns the kind and value of a rule's argument.
pub(crate) fn rule_arg(spec: &Spec, rule: Fact, name: &str) -> Option<(ArgKind, u32)> {
    NamedArgs::from_rule(spec, rule).get_with_kind(name)
}

/// Returns whether two round keys are equal in every position that is known in both.
pub(super) fn keys_match(one: RoundKeyValues, other: RoundKeyValues) -> bool {
    one.iter().zip(other).all(|(one, other)| one.zip(other).is_none_or(|(one, other)| one == other))
}

/// Maps each message and rule to the round declarations that mention it.
pub(super) struct RoundDeclarations {
    roles_by_message: Vec<Vec<(&'static RoundKind, MessageRole)>>,
    effects_by_rule: Vec<Vec<(&'static RoundKind, RuleEffect)>>,
    /// For each protocol rule, indexed by its code, whether sequence diagrams show a note when it fires.
    rule_has_note: Vec<bool>,
    /// Whether heartbeats are treated as ordinary messages when reconstructing rounds, instead of being skipped.
    pub includes_heartbeats: bool,
}

impl RoundDeclarations {
    pub(super) fn from_spec(spec: &'static Spec) -> Self {
        fn declarations_mentioning<T: Copy, const N: usize>(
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
            [
                (kind.requests, MessageRole::Request),
                (kind.granting_replies, MessageRole::Grant),
                (kind.rejections, MessageRole::Refusal),
            ]
        };
        let acts = |kind: &RoundKind| {
            [
                (kind.vote_counting_rules, RuleEffect::CountsVote),
                (kind.quorum_reached_rules, RuleEffect::WinsRound),
                (kind.round_failed_rules, RuleEffect::LosesRound),
                (kind.round_abandoned_rules, RuleEffect::AbandonsRound),
                (kind.round_start_rules, RuleEffect::OpensRound),
            ]
        };
        Self {
            roles_by_message: spec
                .messages
                .iter()
                .map(|word| declarations_mentioning(spec, word.name, parts))
                .collect(),
            effects_by_rule: spec
                .rules
                .iter()
                .map(|word| declarations_mentioning(spec, word.name, acts))
                .collect(),
            includes_heartbeats: false,
            rule_has_note: spec.rules.iter().map(|word| spec.rule_note(word.name).is_some()).collect(),
        }
    }

    pub(super) fn message_roles(&self, message: Fact) -> &[(&'static RoundKind, MessageRole)] {
        self.roles_by_message.get(usize::from(message.code)).map_or(&[], Vec::as_slice)
    }

    pub(super) fn rule_effects(&self, rule: Fact) -> &[(&'static RoundKind, RuleEffect)] {
        self.effects_by_rule.get(usize::from(rule.code)).map_or(&[], Vec::as_slice)
    }

    /// Whether a message is a request of this kind.
    pub(super) fn is_request_of(&self, message: Fact, kind: &RoundKind) -> bool {
        self.message_roles(message)
            .iter()
            .any(|(own, part)| *part == MessageRole::Request && std::ptr::eq(*own, kind))
    }

    pub(super) fn has_diagram_note(&self, rule: Fact) -> bool {
        self.rule_has_note.get(usize::from(rule.code)).is_some_and(|is_noted| *is_noted)
    }

    /// Returns a filter for the records that can affect a round, so that ranges with only heartbeats are skipped.
    pub(super) fn record_filter(&self, spec: &Spec) -> RecordFilter {
        let mut filter =
            RecordFilter::of(&[RecordKind::Vanish, RecordKind::Role, RecordKind::Boot, RecordKind::Crash]);
        for (word, code) in spec.messages.iter().zip(0..=u8::MAX) {
            if self.includes_heartbeats || word.tone != MessageTone::Routine {
                filter = filter.and(RecordKind::Send, code).and(RecordKind::Arrive, code);
            }
        }
        for ((acts, is_noted), code) in self.effects_by_rule.iter().zip(&self.rule_has_note).zip(0..=u8::MAX)
        {
            if *is_noted || !acts.is_empty() {
                filter = filter.and(RecordKind::Because, code);
            }
        }
        filter
    }
}
