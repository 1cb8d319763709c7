//! Checks property AC1 of atomic commitment, which requires all nodes that decide on a transaction to reach the
//! same decision.

use super::Property;
use super::preparations::decision_text;
use super::stall_cause::actual_disjoint_quorums;
use crate::model::{Arg, ArgKind, Ballot, Command, Entry, Index, NodeId, Packed, PropertySpec, Witness};
use crate::quorum::{Phase, check_intersection};
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;

/// No node commits a transaction that another node aborts. A decision's slot is the transaction number
/// ([`Ballot::slot`]), and an abort is represented as a no-op.
#[derive(Clone, Debug, Default, Hash)]
pub struct CommitAgreement {
    /// The two phases whose quorums must overlap.
    overlapping_phases: Option<(Phase, Phase)>,
    /// For each slot, the first node that decided, and whether it committed.
    first_decisions: BTreeMap<Index, (NodeId, bool)>,
}

/// The name and description of the commit agreement property (AC1).
pub static COMMIT_AGREEMENT: PropertySpec = PropertySpec {
    id: "commit-agreement",
    name: text!("AC1: agreement"),
    statement: text!("no node commits a transaction that another node aborts"),
};

impl CommitAgreement {
    /// Creates the property for a protocol in which the quorums of phases `a` and `b` must overlap. If they are
    /// disjoint, the witness of a violation reports them.
    #[must_use]
    pub const fn requiring_overlap(a: Phase, b: Phase) -> Self {
        Self { overlapping_phases: Some((a, b)), first_decisions: BTreeMap::new() }
    }
}

impl Property for CommitAgreement {
    fn word(&self) -> &'static PropertySpec {
        &COMMIT_AGREEMENT
    }

    fn is_of_honest_nodes(&self) -> bool {
        true
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        step.decided.iter().find_map(|(slot, Entry { command, .. })| {
            let commit = *command != Command::NOOP;
            let (one, before) = *self.first_decisions.entry(*slot).or_insert((step.node, commit));
            if before == commit {
                return None;
            }
            let mut args = vec![
                ("one", Arg::from(one)),
                ("other", Arg::from(step.node)),
                ("tx", Arg::Packed(ArgKind::Ballot, Ballot::of_slot(*slot, nodes.count()).pack())),
                ("first", Arg::Word(decision_text(before))),
                ("second", Arg::Word(decision_text(commit))),
            ];
            let quorums = self.overlapping_phases.and_then(|(a, b)| {
                actual_disjoint_quorums(nodes, check_intersection(nodes.rule(), a, b).disjoint, |all| {
                    let tx = Ballot::of_slot(*slot, nodes.count()).pack();
                    let of =
                        |phase| all.iter().filter(move |quorum| (quorum.phase, quorum.epoch) == (phase, tx));
                    let prepared = of(a).next_back()?;
                    Some((prepared, of(b).find(|quorum| quorum.by != prepared.by)?))
                })
            });
            let text = match quorums {
                None => text!("{one} {first} transaction {tx}, but {other} {second} it."),
                Some((a, b)) => {
                    args.extend([("a", Arg::Nodes(a)), ("b", Arg::Nodes(b))]);
                    text!(
                        "{one} {first} transaction {tx}, but {other} {second} it. This is possible because \
                         the quorums ({a}) and ({b}) do not overlap."
                    )
                }
            };
            let nodes = [one, step.node].into_iter().collect();
            Some(Witness { text, args, nodes, cells: Vec::new(), quorums })
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{FakeCluster, command};

    #[test]
    fn one_commits_and_another_aborts() {
        let stage = FakeCluster::new(&[1; 3], &[2, 1]);
        for (mut property, because) in [
            (CommitAgreement::default(), "."),
            (CommitAgreement::requiring_overlap(0, 1), ". This is possible because the quorums ("),
        ] {
            for node in [0, 1, 0] {
                assert_eq!(
                    property.observe(&stage, &stage.step(node, &[(Index(4), command(1).into())])),
                    None
                );
            }
            let witness =
                property.observe(&stage, &stage.step(2, &[(Index(4), Command::NOOP.into())])).expect("both");
            let sentence = witness.sentence(crate::model::Lang::En);
            let told = format!("S1 committed transaction 2.S2, but S3 aborted it{because}");
            assert!(sentence.starts_with(&told), "{sentence}");
        }
    }
}
