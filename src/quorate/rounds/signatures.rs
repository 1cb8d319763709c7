//! Reads the votes of Byzantine protocols from the signatures that each node holds.
//!
//! The messages of a round do not determine its tallies, because nodes relay each other's signatures, and a node
//! counts its own before sending it.

use super::RoundKeyValues;
use super::declarations::NamedArgs;
use super::reader::RoundReader;
use crate::model::rounds::{RequiredReplies, RoundKind};
use crate::model::{Index, NodeId, NodeSet};
use std::collections::BTreeMap;

/// The signers of one value in one round, as known to one node.
pub(super) struct SignedValue {
    pub key: RoundKeyValues,
    pub is_nil: bool,
    pub signers: NodeSet,
}

/// Returns whether an argument that identifies a round is the round of a signed vote, rather than its slot.
fn is_round_arg(name: &str) -> bool {
    matches!(name, "view" | "round")
}

impl RoundReader<'_> {
    /// Returns the votes that a node holds after the current event in the rounds that match `key`. If `key` lacks
    /// the slot, that is the slot that the node is in at trace record `place`.
    pub(super) fn signed_values(
        &self,
        kind: &RoundKind,
        node: NodeId,
        key: RoundKeyValues,
        place: usize,
    ) -> Vec<SignedValue> {
        let RequiredReplies::Quorum(phase) = kind.required_replies else { return Vec::new() };
        let (all, names) = (self.run.signatures(node), kind.identifying_args);
        let arg = |is_round| names.iter().position(|name| is_round_arg(name) == is_round);
        // A node may enter a slot and reach a quorum for it in one event.
        let current = |name| {
            let earlier = self.trace.records()[self.event_records.start.min(place)..place].iter();
            let named =
                earlier.rev().find_map(|record| NamedArgs::from_rule(self.spec, record.rule()?).get(name));
            named.unwrap_or(self.nodes[node.index()].role_state.1)
        };
        let slot = Index(arg(false).map_or(0, |arg| key[arg].unwrap_or_else(|| current(names[arg]))));
        let round = arg(true).and_then(|arg| key[arg]);
        // After a restart, a node reports the signatures that it has kept.
        let boot = self.found_rounds.crashes[node.index()].iter().rfind(|(_, is_crash)| !is_crash);
        let events = boot.map_or(0, |(record, _)| self.trace.event_of(*record))..=self.trace.event_of(place);
        let mut values = BTreeMap::<_, NodeSet>::new();
        for own in
            all[all.partition_point(|own| own.step.0 < slot)..].iter().take_while(|own| own.step.0 == slot)
        {
            let is_of_round =
                usize::from(own.step.2) == phase && round.is_none_or(|round| round == own.step.1);
            if is_of_round && events.contains(&own.event) {
                values.entry((own.step.1, own.command)).or_default().insert(own.signer);
            }
        }
        let key = |round| {
            std::array::from_fn(|arg| Some(if is_round_arg(names.get(arg)?) { round } else { slot.0 }))
        };
        let value = |((round, command), signers): ((u32, Option<_>), NodeSet)| SignedValue {
            key: key(round),
            is_nil: command.is_none(),
            signers,
        };
        values.into_iter().map(value).collect()
    }

    /// Returns the votes on which a node acts when it reports a quorum at trace record `place`. The rule may not
    /// name the round, but it reports the weight.
    pub(super) fn signed_quorum(&self, kind: &RoundKind, node: NodeId, place: usize) -> Option<SignedValue> {
        let rule = NamedArgs::from_rule(self.spec, self.trace.records()[place].rule()?);
        let reported = kind.vote_count_arg.and_then(|name| rule.get(name));
        let weights = self.quorum_rule(self.nodes[node.index()].write_path_index);
        let values = self.signed_values(kind, node, rule.round_key(kind), place).into_iter();
        values.filter(|value| !value.is_nil).max_by_key(|value| {
            let weight = weights.weight(value.signers).0;
            (Some(weight) == reported, weight, value.signers.contains(weights.identity(node)))
        })
    }
}
