//! At most one leader per epoch.

use super::Property;
use super::stall_cause::{actual_disjoint_quorums, last_quorum_of, possible_disjoint_quorums};
use crate::model::{Arg, Inspection, NodeId, NodeSet, PropertySpec, Text, Witness};
use crate::quorum::Phase;
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

/// The name and description of Raft's Election Safety property.
pub(crate) static ELECTION_SAFETY: PropertySpec = PropertySpec {
    id: "election-safety",
    name: text!("Election Safety"),
    statement: text!("at most one leader is elected in a term"),
};

const DEFAULT_EPOCH_NAME: Text = text!("term");

/// At most one node leads in each epoch.
#[derive(Clone, Debug, Hash)]
pub struct ElectionSafety {
    description: &'static PropertySpec,
    /// The protocol's word for an epoch, such as "term".
    epoch_name: UnhashedText,
    election_phase: Phase,
    leader_by_epoch: BTreeMap<u32, NodeId>,
    last_checked_leader: Option<(u32, NodeId)>,
}

/// A text that is left out of the hash, so that explored states do not depend on it.
#[derive(Clone, Copy, Debug)]
struct UnhashedText(Text);

impl Hash for UnhashedText {
    fn hash<H: Hasher>(&self, _state: &mut H) {}
}

impl ElectionSafety {
    /// Creates the property for a protocol that elects leaders with a quorum of `election_phase`.
    #[must_use]
    pub const fn new(election_phase: Phase) -> Self {
        let (description, epoch_name) = (&ELECTION_SAFETY, UnhashedText(DEFAULT_EPOCH_NAME));
        Self {
            description,
            epoch_name,
            election_phase,
            leader_by_epoch: BTreeMap::new(),
            last_checked_leader: None,
        }
    }

    /// Overrides the property's description and the word used for an epoch.
    #[must_use]
    pub const fn with_names(mut self, word: &'static PropertySpec, epoch: Text) -> Self {
        (self.description, self.epoch_name) = (word, UnhashedText(epoch));
        self
    }
}

impl Property for ElectionSafety {
    fn word(&self) -> &'static PropertySpec {
        self.description
    }

    fn is_of_honest_nodes(&self) -> bool {
        true
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        self.observe_inspected(nodes, &nodes.inspect(step.node), step).map(|witness| *witness)
    }

    fn observe_inspected(
        &mut self,
        nodes: &dyn Nodes,
        now: &Inspection<'_>,
        step: &ObservedStep<'_>,
    ) -> Option<Box<Witness>> {
        if !now.leads || self.last_checked_leader == Some((now.epoch, step.node)) {
            return None;
        }
        self.last_checked_leader = Some((now.epoch, step.node));
        let first = *self.leader_by_epoch.entry(now.epoch).or_insert(step.node);
        if first == step.node {
            return None;
        }
        let possible =
            possible_disjoint_quorums(nodes, (self.election_phase, first), (self.election_phase, step.node));
        let mut may_blame_voter = possible.is_none();
        let quorums = actual_disjoint_quorums(nodes, possible, |all| {
            let [one, other] =
                [first, step.node].map(|leader| last_quorum_of(all, self.election_phase, leader, now.epoch));
            one.zip(other).inspect(|_| may_blame_voter = true)
        });
        let mut args = vec![
            ("first", Arg::from(first)),
            ("second", Arg::from(step.node)),
            ("term", Arg::Word(self.epoch_name.0)),
            ("epoch", Arg::from(now.epoch)),
        ];
        let text = if let Some((a, b)) = quorums {
            args.extend([("one", Arg::Nodes(a)), ("other", Arg::Nodes(b))]);
            text!(
                "{first} and {second} were both elected in {term} {epoch}. The quorums ({one}) and \
                 ({other}) do not overlap, so no node had to vote twice."
            )
        } else if may_blame_voter {
            text!(
                "{first} and {second} were both elected in {term} {epoch}. Their quorums overlap, so some \
                 node voted twice in {term} {epoch}."
            )
        } else {
            text!(
                "{first} and {second} were both elected in {term} {epoch}. Quorums are not guaranteed to \
                 overlap in this configuration."
            )
        };
        Some(Box::new(Witness {
            text,
            args,
            nodes: [first, step.node].into_iter().collect::<NodeSet>(),
            cells: Vec::new(),
            quorums,
        }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::FakeCluster;

    #[test]
    fn one_leader_a_term_is_fine() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = ElectionSafety::new(0);
        for (node, epoch) in [(0, 1), (1, 2), (0, 3)] {
            stage.leads(node, epoch);
            assert_eq!(property.observe(&stage, &stage.step(node, &[])), None);
            assert_eq!(property.observe(&stage, &stage.step(node, &[])), None);
        }
    }

    #[test]
    fn two_leaders_in_a_term_are_found_and_explained() {
        for (thresholds, quorums) in [([1, 3], true), ([2, 2], false)] {
            let mut stage = FakeCluster::new(&[1; 3], &thresholds);
            let mut property = ElectionSafety::new(0);
            stage.leads(0, 4);
            assert_eq!(property.observe(&stage, &stage.step(0, &[])), None);
            stage.leads(2, 4);
            let witness = property.observe(&stage, &stage.step(2, &[])).expect("two leaders");
            assert_eq!(witness.nodes.to_string(), "{S1, S3}");
            assert_eq!(witness.quorums.is_some(), quorums);
            let sentence = witness.sentence(crate::model::Lang::En);
            assert!(sentence.starts_with("S1 and S3 were both elected in term 4"), "{sentence}");
            assert!(!witness.sentence(crate::model::Lang::Zh).contains('{'));
        }
    }
}
