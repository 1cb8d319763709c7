//! Checks properties separately for each replication group in a cluster with several logs.

pub(super) mod snapshots;

use crate::check::Property;
use crate::model::{
    Ballot, Command, Inspection, LocalTime, NodeId, NodeSet, PropertySpec, RegisterVersion, Witness,
};
use crate::quorum::Rule;
use crate::sim::{Nodes, ObservedStep};
use std::hash::{Hash, Hasher};

/// Checks a property for each group of nodes ([`Inspection::group`]) in isolation.
pub(crate) struct PerGroupProperty {
    property_template: Box<dyn Property>,
    groups: Vec<GroupCheck>,
    /// The cluster-wide quorum rule from which each group's quorum rule was derived, kept to detect changes.
    cluster_rule: Option<Rule>,
}

struct GroupCheck {
    nodes: NodeSet,
    rule: Rule,
    property: Box<dyn Property>,
}

impl PerGroupProperty {
    /// Creates a check that runs a separate copy of `property` for each replication group.
    #[must_use]
    pub(crate) fn new(property: impl Property + 'static) -> Self {
        Self { property_template: Box::new(property), groups: Vec::new(), cluster_rule: None }
    }
}

impl Clone for PerGroupProperty {
    fn clone(&self) -> Self {
        let group = |GroupCheck { nodes, rule, property }: &GroupCheck| GroupCheck {
            nodes: *nodes,
            rule: rule.clone(),
            property: property.boxed(),
        };
        let groups = self.groups.iter().map(group).collect();
        Self {
            property_template: self.property_template.boxed(),
            groups,
            cluster_rule: self.cluster_rule.clone(),
        }
    }
}

impl Hash for PerGroupProperty {
    fn hash<H: Hasher>(&self, state: &mut H) {
        for GroupCheck { nodes, property, .. } in &self.groups {
            nodes.hash(state);
            property.remember(state);
        }
    }
}

impl Property for PerGroupProperty {
    fn word(&self) -> &'static PropertySpec {
        self.property_template.word()
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        let (own, whole) = (nodes.inspect(step.node).group, nodes.rule());
        if self.cluster_rule.as_ref() != Some(whole) {
            self.groups.iter_mut().for_each(|group| group.rule = whole.restricted_to(group.nodes));
            self.cluster_rule = Some(whole.clone());
        }
        let place = self.groups.iter().position(|group| group.nodes == own).unwrap_or_else(|| {
            self.groups.push(GroupCheck {
                nodes: own,
                rule: whole.restricted_to(own),
                property: self.property_template.boxed(),
            });
            self.groups.len() - 1
        });
        let GroupCheck { rule, property, .. } = &mut self.groups[place];
        property.observe(&SingleGroupNodes { nodes, group: own, rule }, step)
    }
}

/// A view of the cluster in which only the nodes of one group have any state.
struct SingleGroupNodes<'a> {
    nodes: &'a dyn Nodes,
    group: NodeSet,
    rule: &'a Rule,
}

impl Nodes for SingleGroupNodes<'_> {
    fn count(&self) -> usize {
        self.nodes.count()
    }
    fn quorums(&self) -> Option<Vec<crate::sim::CompletedQuorum>> {
        let mut all = self.nodes.quorums()?;
        all.retain(|quorum| self.group.contains(quorum.by));
        Some(all)
    }

    fn inspect(&self, node: NodeId) -> Inspection<'_> {
        if self.group.contains(node) { self.nodes.inspect(node) } else { Inspection::default() }
    }
    fn accepted(&self, node: NodeId) -> Option<(Ballot, Command)> {
        self.nodes.accepted(node).filter(|_| self.group.contains(node))
    }
    fn held(&self, node: NodeId) -> Option<RegisterVersion> {
        self.nodes.held(node).filter(|_| self.group.contains(node))
    }
    fn up(&self) -> NodeSet {
        self.nodes.up().and(self.group)
    }
    fn clock(&self, node: NodeId) -> LocalTime {
        self.nodes.clock(node)
    }
    fn rule(&self) -> &Rule {
        self.rule
    }
    fn rule_of(&self, node: NodeId) -> Rule {
        self.nodes.rule_of(node).restricted_to(self.group)
    }
    fn rules(&self) -> Vec<Rule> {
        self.nodes.rules().iter().map(|rule| rule.restricted_to(self.group)).collect()
    }
    fn in_touch(&self, node: NodeId) -> NodeSet {
        self.nodes.in_touch(node).and(self.group)
    }
    fn reached_by(&self, node: NodeId) -> NodeSet {
        self.nodes.reached_by(node).and(self.group)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::FakeCluster;
    use crate::check::{ElectionSafety, PropertyState};

    #[test]
    fn two_groups_may_have_a_leader_of_one_term_and_one_group_may_not() {
        let mut stage = FakeCluster::new(&[1; 6], &[4, 4]);
        for node in 0..6 {
            stage.group(node, if node < 3 { &[0, 1, 2] } else { &[3, 4, 5] });
        }
        let mut property = PerGroupProperty::new(ElectionSafety::new(0));
        for node in [0, 3] {
            stage.leads(node, 1);
            assert_eq!(property.observe(&stage, &stage.step(node, &[])), None);
        }
        stage.leads(4, 1);
        let mut copy = property.boxed();
        for property in [&mut property as &mut dyn Property, &mut *copy] {
            let witness = property.observe(&stage, &stage.step(4, &[])).expect("two leaders of one group");
            assert_eq!(witness.nodes.to_string(), "{S4, S5}");
        }
    }
}
