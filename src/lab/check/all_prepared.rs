//! Checks property AC3 of atomic commitment, which requires a yes vote from every participant before a transaction
//! commits.

use super::Property;
use super::preparations::TransactionVoteTracker;
use crate::model::{Arg, Ballot, Command, Entry, NodeSet, PropertySpec, Witness};
use crate::sim::{Nodes, ObservedStep};

/// A transaction is committed only if all its participants have been prepared for it.
#[derive(Clone, Debug, Default, Hash)]
pub struct AllPrepared {
    vote_tracker: TransactionVoteTracker,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "commit-validity",
    name: text!("AC3: commit is unanimous"),
    statement: text!("a transaction commits only if every participant has voted yes"),
};

impl Property for AllPrepared {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        self.vote_tracker.record_votes(nodes, step);
        step.decided.iter().find_map(|(slot, Entry { command, .. })| {
            let tx = Ballot::of_slot(*slot, nodes.count());
            let known = self.vote_tracker.get(tx);
            let missing = known.participants.minus(known.yes_voters);
            if *command == Command::NOOP || !known.participants.is_empty() && missing.is_empty() {
                return None;
            }
            Some(Witness {
                text: if missing.is_empty() {
                    text!("{node} committed transaction {tx}, although no participant had voted yes.")
                } else {
                    text!("{node} committed transaction {tx}, although {missing} had not voted yes.")
                },
                args: vec![
                    ("node", Arg::from(step.node)),
                    ("tx", Arg::from(tx)),
                    ("missing", Arg::Nodes(missing)),
                ],
                nodes: NodeSet::only(step.node).or(missing),
                cells: Vec::new(),
                quorums: None,
            })
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{FakeCluster, entry};
    use crate::model::{Lang, NodeId};

    #[test]
    fn it_says_who_has_not_voted_yes() {
        let mut stage = FakeCluster::new(&[1; 3], &[3]);
        let mut property = AllPrepared::default();
        let tx = Ballot::new(1, NodeId(0));
        let decided = [(tx.slot(3), entry(1, 1))];
        let mut said = |stage: &FakeCluster, lang| {
            let witness = property.observe(stage, &stage.step(0, &decided));
            witness.map(|witness| witness.sentence(lang)).unwrap_or_default()
        };
        assert!(said(&stage, Lang::En).ends_with("although no participant had voted yes."));
        assert!(said(&stage, Lang::Zh).ends_with("没有任何参与者投过赞成票。"));
        stage.prepares(0, tx, [0, 2].map(NodeId).into_iter().collect());
        assert!(said(&stage, Lang::En).ends_with("although S3 had not voted yes."));
    }
}
