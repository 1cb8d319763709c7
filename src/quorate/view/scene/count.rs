//! The voting state at the playhead, for the votes bar beside the diagram.

use super::wording::Wording;
use super::{BUILDERS, Scene, Subject, network, quorums};
use crate::model::picture::Layout;
use crate::model::{Lang, NodeSet, PhaseWord, Spec};
use crate::sim::{Cluster, Frame, Health};

/// Whether giving a node more votes can change a run. It cannot if replicas are promoted from outside, if every node must
/// agree, if nobody is waited for, or if the weights are initial values rather than votes.
#[must_use]
pub fn weights_matter(spec: &Spec, layout: &Layout) -> bool {
    let needs_all = !spec.phases.is_empty() && spec.phases.iter().all(PhaseWord::is_unanimous);
    !(needs_all || layout.promotes || layout.ignores_votes || layout.has_numbers)
}

/// The nodes that have voted yes, the crashed nodes and the sides of any partition.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Count {
    /// The quorums shown in the diagram, each with its hue, from oldest to newest.
    pub quorums: Vec<(NodeSet, u8)>,
    /// The nodes that have crashed.
    pub down: NodeSet,
    /// The sides of a partition; empty if there is none.
    pub sides: Vec<NodeSet>,
}

impl Count {
    /// Computes the voting state for the scene at `frame`, or for the quorums-only diagram if `is_quorum_view` is set.
    #[must_use]
    pub fn of(layout: &Layout, run: &dyn Cluster, frame: &Frame, is_trial: bool) -> Self {
        let words = Wording::new(run, layout, Lang::default());
        let shown = |all: quorums::Quorums| {
            all.shown.iter().map(|quorum| (run.rule().identities(quorum.members), quorum.hue)).collect()
        };
        if is_trial {
            return Self {
                quorums: shown(Scene::of_quorums(&words, frame, NodeSet::EMPTY, Subject::Trial).quorums),
                ..Self::default()
            };
        }
        let sides = network::sides(&words, frame);
        let quorums = match BUILDERS.get().filter(|_| words.spec.byzantine.is_some()) {
            Some(late) => (late.stakes)(&words, frame).quorums,
            None => quorums::of(&words, frame, &sides, NodeSet::EMPTY, None),
        };
        Self {
            quorums: shown(quorums),
            down: frame
                .nodes
                .iter()
                .filter(|node| node.health == Health::Crashed)
                .map(|node| node.id)
                .collect(),
            sides: sides.iter().map(|side| side.nodes).collect(),
        }
    }
}
