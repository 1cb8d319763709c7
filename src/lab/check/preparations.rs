//! The votes on transactions, used by several properties of atomic commitment.

use crate::model::{Ballot, NodeSet, Text};
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;

/// The votes cast on one transaction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct TransactionVotes {
    /// The nodes that must vote yes for the transaction to commit.
    pub(super) participants: NodeSet,
    /// The nodes that have been prepared so far.
    pub(super) yes_voters: NodeSet,
    /// Whether a node has acted on this transaction because it suspected a failure, or a node has
    /// restarted since its first vote.
    pub(super) is_failure_suspected: bool,
}

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct TransactionVoteTracker {
    votes_by_transaction: BTreeMap<Ballot, TransactionVotes>,
}

impl TransactionVoteTracker {
    /// Records the votes of the node that took a step. Call this before checking the decisions of the same step.
    pub(super) fn record_votes(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) {
        let now = nodes.inspect(step.node);
        if step.booted {
            self.votes_by_transaction.values_mut().for_each(|votes| votes.is_failure_suspected = true);
        }
        for tx in now.suspected {
            self.votes_by_transaction.entry(*tx).or_default().is_failure_suspected = true;
        }
        for seen in now.transactions {
            let votes = self.votes_by_transaction.entry(seen.id).or_default();
            votes.participants = seen.parties;
            // If one node of a group has applied the vote, a quorum of the group has it, so it
            // counts for the whole group.
            votes.yes_voters = votes.yes_voters.or(now.group).or(NodeSet::only(step.node));
        }
    }

    /// Records that a transaction was aborted before any node was prepared.
    pub(super) fn record_early_abort(&mut self, tx: Ballot) {
        self.votes_by_transaction.entry(tx).or_default().is_failure_suspected = true;
    }

    pub(super) fn get(&self, tx: Ballot) -> TransactionVotes {
        self.votes_by_transaction.get(&tx).copied().unwrap_or_default()
    }
}

/// Returns the text "committed" or "aborted".
pub(super) const fn decision_text(commit: bool) -> Text {
    if commit { text!("committed") } else { text!("aborted") }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{FakeCluster, entry};
    use crate::check::{AllPrepared, NoNeedlessAbort, Property};
    use crate::model::{
        Command, Entry, Inspection, Lang, NodeId, RegisterVersion, Transaction, TransactionStage,
    };
    use crate::quorum::Rule;

    /// Three nodes. The one that takes a step is prepared for the transactions, or acts on a suspicion.
    struct Managers {
        stage: FakeCluster,
        prepared: Vec<Transaction>,
        suspected: Vec<Ballot>,
    }

    impl Nodes for Managers {
        fn count(&self) -> usize {
            self.stage.count()
        }
        fn inspect(&self, node: NodeId) -> Inspection<'_> {
            let (transactions, suspected) = (&self.prepared, &self.suspected);
            Inspection { transactions, suspected, ..self.stage.inspect(node) }
        }
        fn accepted(&self, node: NodeId) -> Option<(Ballot, Command)> {
            self.stage.accepted(node)
        }
        fn held(&self, node: NodeId) -> Option<RegisterVersion> {
            self.stage.held(node)
        }
        fn up(&self) -> NodeSet {
            self.stage.up()
        }
        fn rule(&self) -> &Rule {
            self.stage.rule()
        }
    }

    const TX: Ballot = Ballot::new(2, NodeId(1));
    const OTHER: Ballot = Ballot::new(3, NodeId(1));

    /// Some nodes vote yes on `TX` and on `OTHER`, then a node acts on suspicions about some of these, and
    /// then S1 decides `TX`. Returns the property's witness, if any.
    fn decided(
        property: &mut dyn Property,
        yes: &[u8],
        suspected: &[Ballot],
        entry: Entry,
    ) -> Option<String> {
        let mut managers =
            Managers { stage: FakeCluster::new(&[1; 3], &[2]), prepared: Vec::new(), suspected: Vec::new() };
        for node in yes {
            let (command, stage) = (entry.command, TransactionStage::Prepared);
            let votes = Transaction {
                id: TX,
                command,
                parties: NodeSet::full(3),
                coordinator: NodeId(0),
                stage,
                keys: [None; 2],
                mine: false,
            };
            managers.prepared = vec![votes, Transaction { id: OTHER, ..votes }];
            assert_eq!(property.observe(&managers, &managers.stage.step(*node, &[])), None);
        }
        managers.prepared.clear();
        managers.suspected = suspected.to_vec();
        assert_eq!(property.observe(&managers, &managers.stage.step(1, &[])), None);
        managers.suspected.clear();
        let slots = [(TX.slot(3), entry)];
        let witness = property.observe(&managers, &managers.stage.step(0, &slots));
        witness.map(|witness| witness.sentence(Lang::En))
    }

    #[test]
    fn a_commit_needs_every_yes() {
        let said = decided(&mut AllPrepared::default(), &[0, 2], &[], entry(1, 7)).unwrap_or_default();
        assert!(said.ends_with("although S2 had not voted yes."), "{said}");
        assert!(decided(&mut AllPrepared::default(), &[], &[], entry(1, 7)).is_some(), "nobody has");
        assert_eq!(decided(&mut AllPrepared::default(), &[0, 1, 2], &[], entry(1, 7)), None);
        let abort = Entry { command: Command::NOOP, ..entry(1, 7) };
        assert_eq!(decided(&mut AllPrepared::default(), &[0], &[], abort), None, "an abort needs none");
    }

    #[test]
    fn a_suspicion_excuses_the_abort_of_what_it_is_about() {
        let abort = Entry { command: Command::NOOP, ..entry(1, 7) };
        for (suspected, excused) in [(vec![], false), (vec![OTHER], false), (vec![OTHER, TX], true)] {
            let said = decided(&mut NoNeedlessAbort::default(), &[0, 1, 2], &suspected, abort);
            assert_eq!(said.is_none(), excused, "{suspected:?}: {said:?}");
        }
    }
}
