//! Liars in a scenario: their twins, the lies that they can tell, and whether they can fork.

use super::{Scenario, Words, words};
use crate::catalogue::Entry;
use crate::model::{Lie, NODES_MAX, NodeId, NodeSet, Phase};
use crate::quorum::{Thirds, fork_sides, thirds};

impl Scenario {
    /// The number of nodes that run, twins included. Faults, claims and clients can name each of them.
    #[must_use]
    pub fn instances(&self) -> usize {
        self.weights.len() + self.twins.len()
    }

    /// The twin of a node, if it has one.
    #[must_use]
    pub fn twin(&self, node: NodeId) -> Option<NodeId> {
        self.twins.iter().position(|own| *own == node).map(|place| NodeId::at(self.weights.len() + place))
    }

    /// Whether a node has no twin and is none, and the run has room for another.
    #[must_use]
    pub fn can_get_twin(&self, node: NodeId) -> bool {
        node.index() < self.weights.len() && !self.twins.contains(&node) && self.instances() < NODES_MAX
    }

    /// Whether a node has a twin, or is one.
    #[must_use]
    pub fn is_liar(&self, node: NodeId) -> bool {
        self.twins.contains(&node) || (self.weights.len()..self.instances()).contains(&node.index())
    }

    /// Whether a lie can be told here: a liar tells it, in a message that it signs itself.
    #[must_use]
    pub fn can_tell(&self, lie: Lie) -> bool {
        let Lie::Message { from, to, kind, .. } = lie else { return self.is_liar(lie.teller()) };
        self.is_liar(from) && to != from && to.index() < self.instances() && self.unsignable(kind).is_none()
    }

    /// What a message should be for a liar to change it, if that of this name is not.
    pub(super) fn unsignable(&self, kind: &str) -> Option<Words> {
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

    /// Drops the lies that can no longer be told.
    pub(crate) fn fit_lies(&mut self) {
        self.lies = self.lies.iter().copied().filter(|lie| self.can_tell(*lie)).collect();
    }

    /// The pairs of phases whose quorums must meet.
    fn meeting_phases(&self) -> Vec<(Phase, Phase)> {
        self.spec().must_meet.iter().map(|pair| (pair.a, pair.b)).collect()
    }

    /// Who could halt the cluster by staying silent, and who could fork it by lying.
    #[must_use]
    pub fn thirds(&self) -> Thirds {
        thirds(&self.votes(), &self.meeting_phases())
    }

    /// Two sides of honest nodes that are both quorums with these liars; `None` if they cannot fork.
    #[must_use]
    pub fn fork_sides(&self, liars: NodeSet) -> Option<[NodeSet; 2]> {
        fork_sides(&self.votes(), &self.meeting_phases(), liars)
    }

    /// The nodes whose fork is the one to show: the liars if they can fork, or else the heaviest node if it can, or
    /// else the lightest nodes that can.
    #[must_use]
    pub fn forkers(&self, thirds: &Thirds) -> Option<NodeSet> {
        let heaviest = self.heaviest().map(NodeSet::only);
        let named = [Some(self.twins.iter().copied().collect()), heaviest].into_iter().flatten();
        named.filter(|liars: &NodeSet| self.fork_sides(*liars).is_some()).chain(thirds.fork).next()
    }

    /// Whether a run has room for the twins of these liars.
    #[must_use]
    pub fn has_room_for(&self, liars: NodeSet) -> bool {
        self.weights.len() + liars.len() <= NODES_MAX
    }

    /// The same cluster with other liars, and without all that happens to it.
    #[must_use]
    pub fn with_liars(&self, liars: NodeSet) -> Self {
        let (twins, (lies, interventions, clients)) = (liars.iter().collect(), Default::default());
        let mut calm = Self { twins, lies, interventions, clients, cluster: None, ..self.alone().unsaid() };
        calm.set_faults(Vec::new());
        calm
    }
}
