//! Checks property AC4 of atomic commitment, which requires a commit if all participants vote yes and no failure is
//! suspected.

use super::Property;
use super::preparations::TransactionVoteTracker;
use crate::model::{Arg, Ballot, Command, Entry, NodeSet, PropertySpec, Witness};
use crate::sim::{Nodes, ObservedStep};

/// A transaction that all participants voted yes on is not aborted, unless a node was suspected of having
/// failed. A suspicion counts only for the transaction that it concerns.
#[derive(Clone, Debug, Default, Hash)]
pub struct NoNeedlessAbort {
    vote_tracker: TransactionVoteTracker,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "no-needless-abort",
    name: text!("AC4: no abort without cause"),
    statement: text!(
        "if every participant votes yes and no node is suspected of having failed, the transaction commits"
    ),
};

impl Property for NoNeedlessAbort {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        self.vote_tracker.record_votes(nodes, step);
        step.decided.iter().find_map(|(slot, Entry { command, .. })| {
            let tx = Ballot::of_slot(*slot, nodes.count());
            let known = self.vote_tracker.get(tx);
            let all = !known.participants.is_empty() && known.participants.minus(known.yes_voters).is_empty();
            if *command == Command::NOOP && known.participants.is_empty() {
                // The transaction can no longer commit, so nodes that prepare later are allowed to abort it.
                self.vote_tracker.record_early_abort(tx);
            }
            if *command != Command::NOOP || known.is_failure_suspected || !all {
                return None;
            }
            Some(Witness {
                args: vec![("node", Arg::from(step.node)), ("tx", Arg::from(tx))],
                nodes: NodeSet::only(step.node),
                ..Witness::plain(text!(
                    "{node} aborted transaction {tx}, although every participant voted yes and no node was \
                     suspected of having failed."
                ))
            })
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{FakeCluster, command};
    use crate::model::{Lang, NodeId};

    const TX: Ballot = Ballot::new(2, NodeId(1));

    /// These nodes vote yes, then one may act on a suspicion, and then the command is decided.
    fn decided(yes: &[u8], suspicious: Option<u8>, command: Command) -> Option<Witness> {
        let (mut stage, mut property) = (FakeCluster::new(&[1; 3], &[2]), NoNeedlessAbort::default());
        let parties = NodeSet::full(3);
        for node in yes {
            stage.prepares(*node, TX, parties);
            assert_eq!(property.observe(&stage, &stage.step(*node, &[])), None);
        }
        if let Some(node) = suspicious {
            stage.suspects(node, &[TX]);
            assert_eq!(property.observe(&stage, &stage.step(node, &[])), None);
            stage.suspects(node, &[]);
        }
        property.observe(&stage, &stage.step(0, &[(TX.slot(3), command.into())]))
    }

    #[test]
    fn an_abort_after_every_yes_needs_a_suspicion() {
        let witness = decided(&[0, 1, 2], None, Command::NOOP).expect("an abort without cause");
        let told = "S1 aborted transaction 2.S2, although every participant voted yes";
        assert!(witness.sentence(Lang::En).starts_with(told), "{}", witness.sentence(Lang::En));
        assert_eq!(decided(&[0, 1, 2], Some(1), Command::NOOP), None, "somebody was suspected");
        assert_eq!(decided(&[0, 2], None, Command::NOOP), None, "S2 may have voted no");
        assert_eq!(decided(&[], None, Command::NOOP), None);
        assert_eq!(decided(&[0, 1, 2], None, command(7)), None, "a commit");
    }

    /// A suspicion about another transaction is no excuse, but a restart is one.
    #[test]
    fn only_what_is_about_it_excuses() {
        for (other, booted) in [(true, false), (false, true), (false, false)] {
            let (mut stage, mut property) = (FakeCluster::new(&[1; 2], &[2]), NoNeedlessAbort::default());
            for node in [0, 1] {
                stage.prepares(node, TX, NodeSet::full(2));
                property.observe(&stage, &stage.step(node, &[]));
            }
            let elsewhere = [Ballot::new(1, NodeId(0))];
            stage.suspects(0, if other { &elsewhere } else { &[] });
            property.observe(&stage, &stage.step(0, &[]));
            property.observe(&stage, &ObservedStep { booted, ..stage.step(1, &[]) });
            let abort = property.observe(&stage, &stage.step(1, &[(TX.slot(2), Command::NOOP.into())]));
            assert_eq!(abort.is_some(), !booted, "{other} {booted}");
        }
    }
}
