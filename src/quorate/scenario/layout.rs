//! The scenario-specific parts of the diagram: node names and the arrangement of the quorum system.

use super::{EventPattern, Quorums, Scenario, StoryStep};
use crate::model::picture::{GroupArrangement, GroupFrame, Layout, NodeGroup};
use crate::model::{Expr, Lang, Names, NodeId, NodeSet, Setup};
use crate::quorum::WellKnownSystem;

/// The kind of diagram that displays a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum View {
    /// A diagram of the nodes and their state at the current playback time.
    #[default]
    Scene,
    /// A sequence diagram of the messages up to the current playback time.
    Sequence,
    /// A diagram of the quorum system, which does not depend on the run.
    Quorums,
}

impl View {
    /// All views, with the names used in scenario files, URLs and command-line options.
    pub const NAMED: [(&'static str, Self); 3] =
        [("scene", Self::Scene), ("sequence", Self::Sequence), ("quorums", Self::Quorums)];
}

impl Scenario {
    /// Returns the protocol's diagram layout, with the scenario's node names and the nodes arranged to match its
    /// quorum system.
    #[must_use]
    pub fn layout(&self) -> Layout {
        let rule = self.rule();
        let mut layout = match &self.recording {
            Some(recording) => recording.layout.clone(),
            None => self.entry.layout(&Setup::new(&rule, &self.topology(), &self.settings)),
        };
        if self.recording.is_none() {
            layout.names = self.names.iter().take(self.weights.len()).cloned().collect();
        }
        if let Some(late) = super::format::document::READERS.get().filter(|_| self.has_aliases()) {
            for &lang in Lang::ALL {
                layout.aliases.push((lang, (late.aliases)(self, lang)));
            }
        }
        layout.narrates_votes = self.story.iter().filter_map(StoryStep::trigger_claim).any(|claim| {
            let EventPattern::Rule { rule, .. } = claim.what else { return false };
            self.spec().rules.get(usize::from(rule)).is_some_and(|rule| Some(rule.name) == layout.vote_rule)
        });
        let mut layout = layout.completed(self.weights.len());
        if let Some(quorums) = &self.quorums {
            let voters =
                rule.phase_exprs().iter().flatten().fold(NodeSet::EMPTY, |all, rule| all.or(rule.nodes()));
            let shaped = |group: NodeGroup| match group.nodes.and(voters) == voters {
                true => arrange_by_quorum_system(group, voters, quorums),
                false => vec![group],
            };
            layout.groups = std::mem::take(&mut layout.groups).into_iter().flat_map(shaped).collect();
        }
        rule.with_twins(&self.twins).twins().fold(layout, |layout, (node, twin)| layout.with_twin(node, twin))
    }

    /// Whether other weights would give any node another name, role or shard. Some protocols assign these by which nodes
    /// have votes.
    pub(crate) fn weights_change_roles(&self, weights: &[u8]) -> bool {
        let has_same_voters =
            self.weights.iter().zip(weights).all(|(own, other)| (*own == 0) == (*other == 0));
        !has_same_voters
            && self.quorums.is_none()
            && weights.len() == self.weights.len()
            && Self { weights: weights.to_vec(), ..self.without_annotations() }.layout().groups
                != self.layout().groups
    }

    /// Returns the display names of the nodes. A node without a custom name is named after its function in the
    /// protocol.
    #[must_use]
    pub fn names(&self, lang: Lang) -> Names {
        self.layout().names(lang)
    }

    /// Returns only the custom names from the scenario file, without the protocol's default names.
    #[cfg(feature = "cli")]
    pub(crate) fn custom_names(&self, lang: Lang) -> Names {
        let mut layout = Layout::default();
        (layout.names, layout.aliases) = (self.names.clone(), self.layout().aliases);
        layout.names(lang)
    }
}

/// Arranges a group of nodes to show the structure of the quorum system. The group must contain all `voters`.
fn arrange_by_quorum_system(group: NodeGroup, voters: NodeSet, quorums: &Quorums) -> Vec<NodeGroup> {
    let boxes = |parts: Vec<NodeSet>| {
        let part = |nodes: NodeSet, frame| {
            let mut part = group.clone().framed(frame);
            (part.nodes, part.name, part.title) = (nodes, None, None);
            part
        };
        let rest = Some(group.nodes.minus(voters)).filter(|rest| !rest.is_empty());
        let parts = parts.into_iter().map(|nodes| part(nodes, GroupFrame::Box));
        parts.chain(rest.map(|nodes| part(nodes, GroupFrame::None))).collect()
    };
    let runs = |sizes: &[usize]| {
        let mut nodes = voters.iter();
        sizes.iter().map(|size| nodes.by_ref().take(*size).collect()).collect::<Vec<NodeSet>>()
    };
    let places = match quorums {
        Quorums::System(WellKnownSystem::Grid { rows, columns }) => {
            GroupArrangement::Rows(vec![*columns; *rows])
        }
        Quorums::System(WellKnownSystem::Wall { rows }) => GroupArrangement::Rows(rows.clone()),
        Quorums::System(WellKnownSystem::Tree { .. }) => GroupArrangement::Tree,
        Quorums::System(WellKnownSystem::Wheel { .. }) => GroupArrangement::Wheel,
        Quorums::System(WellKnownSystem::Sites { n }) => return boxes(runs(&[*n, *n, 1])),
        Quorums::System(WellKnownSystem::Hierarchy { branches }) if branches.len() > 1 => {
            return boxes(runs(&vec![voters.len() / branches[0]; branches[0]]));
        }
        Quorums::System(WellKnownSystem::Hierarchy { .. } | WellKnownSystem::Plane { .. }) => {
            return vec![group];
        }
        Quorums::Rules(rules) => match rules.iter().find_map(|(_, rule)| voter_groups(rule, voters)) {
            Some(parts) => return boxes(parts),
            None => return vec![group],
        },
    };
    vec![group.placed(places)]
}

/// Returns the node sets of a rule's top-level operands, if they partition the voters into groups.
fn voter_groups(rule: &Expr, voters: NodeSet) -> Option<Vec<NodeSet>> {
    let Expr::Choose(_, of) = rule else { return None };
    let parts: Vec<NodeSet> = of.iter().map(Expr::nodes).collect();
    let is_divided =
        rule.nodes() == voters && parts.iter().map(|part| part.len()).sum::<usize>() == voters.len();
    (is_divided && parts.len() < voters.len()).then_some(parts)
}

/// Whether a name could be taken for the id of another node.
pub(crate) fn shadows_node_id(name: &str, node: NodeId) -> bool {
    Names::ids(name).any(|(_, other)| other != node || name != node.to_string())
}
