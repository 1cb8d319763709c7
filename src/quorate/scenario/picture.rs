//! What a scenario adds to its protocol's picture: the names of the nodes, the shape of its quorums, and the view of each
//! step of its story.

use super::{Beat, Quorums, Scenario, What, Words};
use crate::model::picture::{Frame, Group, Layout, Places};
use crate::model::{Expr, Lang, Names, NodeId, NodeSet, Setup};
use crate::quorum::System;

/// A way to look at a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum View {
    /// The nodes with their state, at one moment.
    #[default]
    Scene,
    /// A sequence diagram of the messages up to that moment.
    Sequence,
    /// The quorums alone, without the run.
    Quorums,
}

impl View {
    /// All views, with their names in documents, addresses and options.
    pub const NAMED: [(&'static str, Self); 3] =
        [("scene", Self::Scene), ("sequence", Self::Sequence), ("quorums", Self::Quorums)];
}

/// How a step of a story is shown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Staging {
    /// The step's sentence, and the number of earlier steps with the same: by these it is found wherever it is moved.
    pub(super) step: (Words, usize),
    /// The view.
    pub view: View,
    /// Whether the step is the story's telling moment, which posters show.
    pub is_poster: bool,
    /// For a goal: why it is reached.
    pub why: Words,
}

impl Scenario {
    /// The layout of the picture: that of the protocol, in the shape of the quorum system and with the nodes' names.
    #[must_use]
    pub fn layout(&self) -> Layout {
        let rule = self.rule();
        let mut layout = match &self.recording {
            Some(recording) => recording.layout.clone(),
            None => self.entry.layout(&Setup::new(&rule, &self.settings)),
        };
        if self.recording.is_none() {
            layout.names = self.names.iter().take(self.weights.len()).cloned().collect();
        }
        if let Some(late) = super::format::document::READERS.get().filter(|_| self.has_aliases()) {
            for &lang in Lang::ALL {
                layout.aliases.push((lang, (late.aliases)(self, lang)));
            }
        }
        layout.narrates_votes = self.story.iter().filter_map(|beat| beat.cue).any(|cue| {
            let What::Rule { rule, .. } = cue.when.what else { return false };
            self.spec().rules.get(usize::from(rule)).is_some_and(|rule| Some(rule.name) == layout.vote_rule)
        });
        let mut layout = layout.completed(self.weights.len());
        if let Some(quorums) = &self.quorums {
            let voters =
                rule.others().iter().flatten().fold(NodeSet::EMPTY, |all, rule| all.or(rule.nodes()));
            let shaped = |group: Group| match group.nodes.and(voters) == voters {
                true => shape(group, voters, quorums),
                false => vec![group],
            };
            layout.groups = std::mem::take(&mut layout.groups).into_iter().flat_map(shaped).collect();
        }
        rule.with_twins(&self.twins).twins().fold(layout, |layout, (node, twin)| layout.with_twin(node, twin))
    }

    /// Whether other weights would give any node another name, role or shard. Some protocols assign these by which nodes
    /// have votes.
    pub(crate) fn is_recast_by(&self, weights: &[u8]) -> bool {
        let has_same_voters =
            self.weights.iter().zip(weights).all(|(own, other)| (*own == 0) == (*other == 0));
        !has_same_voters
            && self.quorums.is_none()
            && weights.len() == self.weights.len()
            && Self { weights: weights.to_vec(), ..self.unsaid() }.layout().groups != self.layout().groups
    }

    /// The names of the nodes: the scenario's own, or else those of their jobs.
    #[must_use]
    pub fn names(&self, lang: Lang) -> Names {
        self.layout().names(lang)
    }

    /// The names that the document gives, without those of the nodes' jobs.
    #[cfg(feature = "cli")]
    pub(crate) fn given_names(&self, lang: Lang) -> Names {
        let mut layout = Layout::default();
        (layout.names, layout.aliases) = (self.names.clone(), self.layout().aliases);
        layout.names(lang)
    }

    /// How the step with this index is shown; `None`: as a scene.
    #[must_use]
    pub fn staging(&self, beat: usize) -> Option<&Staging> {
        self.staged(&self.story, beat)
    }

    /// The same for a step of another version of the story.
    pub(super) fn staged(&self, story: &[Beat], beat: usize) -> Option<&Staging> {
        let (say, earlier) = step(story, beat)?;
        self.stagings.iter().find(|staging| staging.step.0 == *say && staging.step.1 == earlier)
    }

    /// Replaces the story. A step that only got another sentence is still shown as it was.
    pub(crate) fn set_story(&mut self, story: Vec<Beat>) {
        let reworded = self.story.iter().zip(&story).filter(|(old, new)| old.say != new.say).count();
        let known = if self.story.len() == story.len() && reworded == 1 { &self.story } else { &story };
        self.stagings = stagings_of(&story, |beat| self.staged(known, beat).cloned());
        self.story = story;
    }

    /// Drops the stagings of steps that are gone, and puts the others in the order of the story.
    pub(super) fn fit_stagings(&mut self) {
        self.stagings = stagings_of(&self.story, |beat| self.staging(beat).cloned());
    }
}

/// See [`Staging::step`].
fn step(story: &[Beat], beat: usize) -> Option<(&Words, usize)> {
    let say = &story.get(beat)?.say;
    Some((say, story[..beat].iter().filter(|earlier| earlier.say == *say).count()))
}

/// Ties stagings, which are given by the index of their step, to the steps of a story.
pub(super) fn stagings_of(story: &[Beat], given: impl Fn(usize) -> Option<Staging>) -> Vec<Staging> {
    let tied = |beat| {
        let (staging, (say, earlier)) = (given(beat)?, step(story, beat)?);
        Some(Staging { step: (say.clone(), earlier), ..staging })
    };
    (0..story.len()).filter_map(tied).collect()
}

/// A group in the shape of the quorums, whose `voters` are all among its members.
fn shape(group: Group, voters: NodeSet, quorums: &Quorums) -> Vec<Group> {
    let boxes = |parts: Vec<NodeSet>| {
        let part = |nodes: NodeSet, frame| {
            let mut part = group.clone().framed(frame);
            (part.nodes, part.name, part.title) = (nodes, None, None);
            part
        };
        let rest = Some(group.nodes.minus(voters)).filter(|rest| !rest.is_empty());
        let parts = parts.into_iter().map(|nodes| part(nodes, Frame::Box));
        parts.chain(rest.map(|nodes| part(nodes, Frame::None))).collect()
    };
    let runs = |sizes: &[usize]| {
        let mut nodes = voters.iter();
        sizes.iter().map(|size| nodes.by_ref().take(*size).collect()).collect::<Vec<NodeSet>>()
    };
    let places = match quorums {
        Quorums::System(System::Grid { rows, columns }) => Places::Rows(vec![*columns; *rows]),
        Quorums::System(System::Wall { rows }) => Places::Rows(rows.clone()),
        Quorums::System(System::Tree { .. }) => Places::Tree,
        Quorums::System(System::Wheel { .. }) => Places::Wheel,
        Quorums::System(System::Sites { n }) => return boxes(runs(&[*n, *n, 1])),
        Quorums::System(System::Hierarchy { branches }) if branches.len() > 1 => {
            return boxes(runs(&vec![voters.len() / branches[0]; branches[0]]));
        }
        Quorums::System(System::Hierarchy { .. } | System::Plane { .. }) => return vec![group],
        Quorums::Rules(rules) => match rules.iter().find_map(|(_, rule)| parts(rule, voters)) {
            Some(parts) => return boxes(parts),
            None => return vec![group],
        },
    };
    vec![group.placed(places)]
}

/// The parts of a rule, if they divide the voters into a few groups.
fn parts(rule: &Expr, voters: NodeSet) -> Option<Vec<NodeSet>> {
    let Expr::Choose(_, of) = rule else { return None };
    let parts: Vec<NodeSet> = of.iter().map(Expr::nodes).collect();
    let is_divided =
        rule.nodes() == voters && parts.iter().map(|part| part.len()).sum::<usize>() == voters.len();
    (is_divided && parts.len() < voters.len()).then_some(parts)
}

/// Whether a name could be taken for the id of another node.
pub(crate) fn hides_an_id(name: &str, node: NodeId) -> bool {
    Names::ids(name).any(|(_, other)| other != node || name != node.to_string())
}
