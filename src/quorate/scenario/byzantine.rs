//! The Byzantine nodes of a scenario: their twins, the messages that they can falsify, and whether they can cause a
//! fork.

use super::{LocalizedText, Scenario, words};
use crate::catalogue::Entry;
use crate::model::{Lie, NODES_MAX, NodeId, NodeSet, Phase};
use crate::quorum::{HaltAndForkSets, fork_sides, halt_and_fork_sets};

impl Scenario {
    /// Returns the number of simulated nodes, including twins. Faults, claims and clients can refer to any of them.
    #[must_use]
    pub fn instances(&self) -> usize {
        self.weights.len() + self.twins.len()
    }

    /// Returns the ID of a Byzantine node's twin, which is a second instance with the same identity, or `None` if
    /// it has no twin.
    #[must_use]
    pub(crate) fn twin(&self, node: NodeId) -> Option<NodeId> {
        self.twins.iter().position(|own| *own == node).map(|place| NodeId::at(self.weights.len() + place))
    }

    /// Returns whether a node can be given a twin. It must not already have or be one, and the run must be below
    /// the node limit.
    #[must_use]
    pub fn can_get_twin(&self, node: NodeId) -> bool {
        node.index() < self.weights.len() && !self.twins.contains(&node) && self.instances() < NODES_MAX
    }

    /// Returns whether a node is Byzantine, meaning that it has a twin or is a twin.
    #[must_use]
    pub fn is_byzantine(&self, node: NodeId) -> bool {
        self.twins.contains(&node) || (self.weights.len()..self.instances()).contains(&node.index())
    }

    /// Returns whether a lie is valid in this scenario. Its sender must be Byzantine and must be the signer of the
    /// message.
    #[must_use]
    pub fn can_tell(&self, lie: Lie) -> bool {
        let Lie::Message { from, to, kind, .. } = lie else { return self.is_byzantine(lie.teller()) };
        self.is_byzantine(from)
            && to != from
            && to.index() < self.instances()
            && self.unforgeable_message_error(kind).is_none()
    }

    /// Returns the text for an error if a Byzantine node cannot falsify messages of this kind, or `None` if it can.
    pub(super) fn unforgeable_message_error(&self, kind: &str) -> Option<LocalizedText> {
        let is_own = |entry: &Entry| {
            let spec = entry.spec;
            spec.messages.iter().any(|word| word.name == kind)
                && spec.byzantine.is_none_or(|own| !own.passed_on.contains(&kind))
        };
        let can = is_own(self.entry) || self.beside.as_ref().is_some_and(|beside| is_own(beside.entry));
        (!can).then(|| {
            words!(
                "a message that the Byzantine node itself signs (it cannot tamper with forwarded messages)"
            )
        })
    }

    /// Removes the falsified messages that are no longer possible in this scenario.
    pub(crate) fn remove_invalid_lies(&mut self) {
        self.lies = self.lies.iter().copied().filter(|lie| self.can_tell(*lie)).collect();
    }

    /// Returns the pairs of phases whose quorums must overlap.
    fn overlapping_phase_pairs(&self) -> Vec<(Phase, Phase)> {
        self.spec().must_meet.iter().map(|pair| (pair.a, pair.b)).collect()
    }

    /// Returns which nodes could halt the cluster by staying silent, and which could fork it by lying.
    #[must_use]
    pub fn halting_and_forking_nodes(&self) -> HaltAndForkSets {
        halt_and_fork_sets(&self.votes(), &self.overlapping_phase_pairs())
    }

    /// Returns two groups of honest nodes that each form a quorum together with the given Byzantine nodes, or
    /// `None` if those nodes cannot cause a fork.
    #[must_use]
    pub fn fork_sides(&self, byzantine_nodes: NodeSet) -> Option<[NodeSet; 2]> {
        fork_sides(&self.votes(), &self.overlapping_phase_pairs(), byzantine_nodes)
    }

    /// Chooses the nodes with which to demonstrate a fork. It takes the first of these that can cause one: the
    /// scenario's Byzantine nodes, the heaviest node, or the lightest sufficient set of nodes.
    #[must_use]
    pub fn forkers(&self, thirds: &HaltAndForkSets) -> Option<NodeSet> {
        let heaviest = self.heaviest_node().map(NodeSet::only);
        let named = [Some(self.twins.iter().copied().collect()), heaviest].into_iter().flatten();
        named
            .filter(|byzantine_nodes: &NodeSet| self.fork_sides(*byzantine_nodes).is_some())
            .chain(thirds.fork)
            .next()
    }

    /// Returns whether adding a twin for each of the given Byzantine nodes keeps the run within the node limit.
    #[must_use]
    pub fn has_room_for(&self, byzantine_nodes: NodeSet) -> bool {
        self.weights.len() + byzantine_nodes.len() <= NODES_MAX
    }

    /// Returns the same cluster with the given Byzantine nodes, and without faults, falsified messages, manual
    /// actions, clients or a story.
    #[must_use]
    pub fn with_liars(&self, byzantine_nodes: NodeSet) -> Self {
        let (twins, (lies, manual_actions, clients)) = (byzantine_nodes.iter().collect(), Default::default());
        let mut fault_free = Self {
            twins,
            lies,
            manual_actions,
            clients,
            cluster: None,
            ..self.without_second_run().without_annotations()
        };
        fault_free.faults.clear();
        fault_free
    }
}
