//! The property specific to this protocol. Shared properties are in [`crate::check`].

use crate::check::Property;
use crate::model::{Arg, Inspection, NodeSet, PropertySpec, SignedVote, Witness};
use crate::sim::{Nodes, ObservedStep};

/// Checks that a validator precommits or commits only with votes from a quorum of distinct signers.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct ValidCertificates {
    /// The last certificate checked for each validator. It is not checked again, because the stakes may have changed.
    last_checked: Vec<Option<(SignedVote, NodeSet)>>,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "certified",
    name: text!("Valid quorum certificates"),
    statement: text!(
        "a validator locks on or commits a block only after a quorum of distinct validators has voted for \
         it"
    ),
};

impl Property for ValidCertificates {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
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
        if self.last_checked.is_empty() {
            self.last_checked.resize(nodes.count(), None);
        }
        let last = self.last_checked.get_mut(step.node.index())?;
        let &(vote, signers) = now.certificate.filter(|certificate| Some(*certificate) != last.as_ref())?;
        *last = Some((vote, signers));
        let (stake, needed) = nodes.rule().count(vote.phase.into(), signers);
        (stake < needed).then(|| {
            Box::new(Witness {
                args: vec![
                    ("height", Arg::from(vote.slot)),
                    ("node", Arg::from(step.node)),
                    ("signers", Arg::Nodes(signers)),
                    ("stake", Arg::from(stake)),
                    ("needed", Arg::from(needed)),
                ],
                nodes: NodeSet::only(step.node),
                ..Witness::plain(text!(
                    "At height {height}, {node} treated the votes from {signers} as a quorum. Their total \
                     stake is {stake}, but a quorum needs {needed}."
                ))
            })
        })
    }
}
