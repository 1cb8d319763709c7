//! At most one leader per epoch.

use super::Property;
use super::lack::{apart, gathered, of_this_run};
use crate::model::{Arg, Inspection, NodeId, NodeSet, PropertyWord, Text, Witness};
use crate::quorum::Phase;
use crate::sim::{Nodes, Step};
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

/// The name and description of Raft's Election Safety property.
pub static ELECTION_SAFETY: PropertyWord = PropertyWord {
    id: "election-safety",
    name: text!("Election Safety"),
    statement: text!("at most one leader is elected in a term"),
};

const TERM: Text = text!("term");

/// At most one node leads in each epoch.
#[derive(Clone, Debug, Hash)]
pub struct ElectionSafety {
    word: &'static PropertyWord,
    /// The protocol's word for an epoch, such as "term".
    epoch: Named,
    elect: Phase,
    leaders: BTreeMap<u32, NodeId>,
    latest: Option<(u32, NodeId)>,
}

/// A text that is left out of the hash, so that explored states do not depend on it.
#[derive(Clone, Copy, Debug)]
struct Named(Text);

impl Hash for Named {
    fn hash<H: Hasher>(&self, _state: &mut H) {}
}

impl ElectionSafety {
    /// Creates the property for a protocol that elects leaders with a quorum of `election_phase`.
    #[must_use]
    pub const fn new(elect: Phase) -> Self {
        let (word, epoch) = (&ELECTION_SAFETY, Named(TERM));
        Self { word, epoch, elect, leaders: BTreeMap::new(), latest: None }
    }

    /// Overrides the property's description and the word used for an epoch.
    #[must_use]
    pub const fn called(mut self, word: &'static PropertyWord, epoch: Text) -> Self {
        (self.word, self.epoch) = (word, Named(epoch));
        self
    }
}

impl Property for ElectionSafety {
    fn word(&self) -> &'static PropertyWord {
        self.word
    }

    fn is_of_honest_nodes(&self) -> bool {
        true
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>) -> Option<Witness> {
        self.observe_inspected(nodes, &nodes.inspect(step.node), step).map(|witness| *witness)
    }

    fn observe_inspected(
        &mut self,
        nodes: &dyn Nodes,
        now: &Inspection<'_>,
        step: &Step<'_>,
    ) -> Option<Box<Witness>> {
        if !now.leads || self.latest == Some((now.epoch, step.node)) {
            return None;
        }
        self.latest = Some((now.epoch, step.node));
        let first = *self.leaders.entry(now.epoch).or_insert(step.node);
        if first == step.node {
            return None;
        }
        let possible = apart(nodes, (self.elect, first), (self.elect, step.node));
        let mut may_blame_voter = possible.is_none();
        let quorums = of_this_run(nodes, possible, |all| {
            let [one, other] = [first, step.node].map(|leader| gathered(all, self.elect, leader, now.epoch));
            one.zip(other).inspect(|_| may_blame_voter = true)
        });
        let mut args = vec![
            ("first", Arg::from(first)),
            ("second", Arg::from(step.node)),
            ("term", Arg::Word(self.epoch.0)),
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
    use crate::check::stage::Stage;

    #[test]
    fn one_leader_a_term_is_fine() {
        let mut stage = Stage::new(&[1; 3], &[2, 2]);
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
            let mut stage = Stage::new(&[1; 3], &thresholds);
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
