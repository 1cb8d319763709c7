//! Builds the scene, which describes what the cluster diagram shows at one point in time and where each element
//! goes. It uses the types in [`crate::model::picture`] and is drawn by [`crate::draw::Stage`].
//!
//! When space is limited, the layout removes detail before it shrinks text below 11 px. It first drops rows from the
//! cards, and then replaces the cards with circles. `tests/scenario/pictures.rs` checks that the diagram shows
//! everything that a caption mentions.
//!
//! | what | file |
//! |---|---|
//! | nodes and their cards | `actors` |
//! | each server's epoch and vote | `voters` |
//! | clients and their requests | `clients`, `snapshots` |
//! | logs, aligned by index; the chosen value; levels | `aside` |
//! | quorums of the run; the quorums alone | `quorums`; `trial`, `survivors` |
//! | who holds a write, and who may be promoted | `succession` |
//! | logs that conflict with the committed one | `divergence` |
//! | the votes for a bar beside the picture | `count` |
//! | the weights behind signed votes, and evidence | `stakes` |
//! | sides of a partition, cut and slow links | `network` |
//! | sites and the links between them | `sites` |
//! | what a small figure leaves out and adds | `figure` |
//! | positions | `places`, `pattern`, `plots`, `walls` |

pub(crate) mod actors;
pub(crate) mod aside;
pub(crate) mod clients;
pub(crate) mod count;
mod divergence;
mod figure;
pub(crate) mod geometry;
pub(crate) mod network;
mod pattern;
pub(crate) mod places;
pub(crate) mod plots;
pub(crate) mod quorums;
pub(crate) mod sites;
mod snapshots;
pub(crate) mod stakes;
mod succession;
pub(crate) mod survivors;
mod trial;
mod voters;
mod walls;
pub(crate) mod wording;

use crate::model::late::{Functions, Late};
use crate::model::picture::{Body, Frame as Framed, Group, Logs};
use crate::model::{NodeId, NodeSet, Rule};
use crate::sim::{Frame, NodeFrame};
use actors::{Actor, Line};
use aside::{Aside, Table};
use clients::Client;
pub(crate) use figure::has_one_threshold;
use network::{Link, Side};
use quorums::Quorums;
pub(crate) use trial::{Subject, picked_groups};
use wording::{Tag, Wording};

/// The maximum number of nodes that are drawn with their state. Larger clusters are drawn as plain circles.
pub(crate) const DETAILED_MAX: usize = 15;

/// Lazily loaded functions for features that the playground's initial diagram does not need, such as sites,
/// partitions, stakes and the quorums-only view.
struct Builders {
    sites: fn(&Wording, &Frame, &[Side], &mut Vec<Link>) -> sites::Sites,
    plots: fn(&places::Needs) -> Option<places::Places>,
    stakes: fn(&Wording, &Frame) -> stakes::Stakes,
    succession: fn(&Wording, &Frame, bool, &mut Scene),
    divergence: fn(&Wording, &Frame, &mut Scene),
    levels: fn(&Wording, &Frame) -> aside::Aside,
    locate_clients: fn(&Wording, &mut Scene),
    partition: fn(&mut places::Places, &places::Needs),
    snapshot: fn(&Wording, &Frame, &mut Scene),
    trial: fn(&Wording, &Frame, NodeSet, Subject) -> Scene,
    tails: fn(&Wording, &Frame, &mut Scene),
    voters: fn(&Wording, &Frame, &mut Scene),
    figure: fn(&Wording, &Frame, &mut Scene),
}

impl Functions for Builders {
    const TABLE: &'static Self = &Self {
        sites: sites::of,
        plots: plots::place,
        stakes: stakes::of,
        succession: succession::add,
        divergence: divergence::add,
        levels: aside::levels,
        locate_clients: clients::locate,
        partition: walls::part,
        snapshot: snapshots::add,
        trial: trial::of,
        tails: aside::add_tails,
        voters: voters::add,
        figure: figure::simplify,
    };
}

static BUILDERS: Late<Builders> = Late::empty();

/// Registers the lazy scene builders when their wasm part is loaded.
pub(crate) fn fill() {
    BUILDERS.fill();
}

/// The contents of the cluster diagram at one point in time.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Scene {
    /// All nodes, in order.
    pub actors: Vec<Actor>,
    pub groups: Vec<Crew>,
    pub clients: Vec<Client>,
    pub aside: Aside,
    pub quorums: Quorums,
    /// The sides of a partition; empty if there is none.
    pub sides: Vec<Side>,
    pub links: Vec<Link>,
    pub sites: Vec<sites::Ground>,
    pub trunks: Vec<sites::Trunk>,
    /// The last values in each node's log, which appear below the node if there is no log table.
    pub tails: Vec<(NodeId, Vec<Tag>)>,
    /// Whether the scene is a small figure embedded in another page.
    pub is_figure: bool,
    /// Whether each server has its epoch in its circle and its vote below it.
    pub has_voters: bool,
}

/// A group of nodes from the layout, with its title and footer.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Crew {
    pub group: Group,
    pub title: Option<String>,
    /// The log shown in the footer of a replicated group.
    pub log: Option<Table>,
    pub lines: Vec<Line>,
}

impl Scene {
    /// Builds the scene for a frame. If `is_narrated` is set, details that a story would not mention are omitted.
    /// `violation` is the index of a violation whose quorums should be shown.
    pub(crate) fn of(words: &Wording, frame: &Frame, is_told: bool, violation: Option<usize>) -> Self {
        let mut actors = actors::of(words, frame, is_told);
        let crew = |(place, group): (usize, &Group)| {
            let mut crew = Crew::bare(words, place, group.clone());
            let ahead = |node: &&NodeFrame| (node.leads, node.epoch, node.commit, node.last);
            let members = frame.nodes.iter().rev().filter(|node| group.nodes.contains(node.id));
            if let Some(speaker) = members.max_by_key(ahead).filter(|_| group.frame == Framed::Replicated) {
                crew.log = aside::logs(words, frame, NodeSet::only(speaker.id));
                crew.lines = std::mem::take(&mut actors[speaker.id.index()].lines);
                group.nodes.iter().for_each(|node| actors[node.index()].lines.clear());
            }
            crew
        };
        let groups: Vec<Crew> = words.layout.groups.iter().enumerate().map(crew).collect();
        let has_figures = groups.iter().all(|crew| crew.group.body != Body::Client);
        let sides = network::sides(words, frame);
        let mut links = network::links(words, frame, &sides);
        let (sites, trunks) =
            BUILDERS.get().map(|late| (late.sites)(words, frame, &sides, &mut links)).unwrap_or_default();
        let down = sites.iter().filter(|ground| ground.is_down);
        let lost = down.fold(NodeSet::EMPTY, |lost, ground| lost.or(ground.site.nodes));
        let mut scene = Self {
            clients: if has_figures { clients::of(words, frame) } else { Vec::new() },
            aside: aside::of(words, frame),
            quorums: quorums::of(words, frame, &sides, lost, violation),
            links,
            sites,
            trunks,
            actors,
            groups,
            sides,
            tails: Vec::new(),
            is_figure: false,
            has_voters: false,
        };
        if let Some(late) = BUILDERS.get().filter(|_| words.layout.promotes) {
            (late.succession)(words, frame, is_told, &mut scene);
        }
        if let Some(late) = BUILDERS.get().filter(|_| words.layout.logs == Logs::Counters) {
            (late.divergence)(words, frame, &mut scene);
        }
        if let Some(late) = BUILDERS.get() {
            (late.locate_clients)(words, &mut scene);
        }
        if let Some(late) = BUILDERS.get().filter(|_| words.layout.snapshot_rule.is_some()) {
            (late.snapshot)(words, frame, &mut scene);
        }
        if let Some(late) = BUILDERS.get().filter(|_| !scene.sites.is_empty()) {
            (late.tails)(words, frame, &mut scene);
        }
        scene
    }

    /// Simplifies the scene for use as a small figure.
    pub(crate) fn simplify(&mut self, words: &Wording, frame: &Frame) {
        if let Some(late) = BUILDERS.get() {
            (late.figure)(words, frame, self);
        }
    }

    /// Shows each server's epoch and vote.
    pub(crate) fn add_voters(&mut self, words: &Wording, frame: &Frame) {
        if let Some(late) = BUILDERS.get() {
            (late.voters)(words, frame, self);
        }
    }

    /// Replaces the side panel's stake bars with quorum outlines in the diagram, unless the panel shows the
    /// evidence for a fork.
    pub(crate) fn drop_bars(&mut self) {
        if let Aside::Stakes(stakes) = &mut self.aside
            && stakes.proof.is_none()
        {
            (self.quorums, self.aside) = (std::mem::take(&mut stakes.quorums), Aside::Nothing);
        }
    }
}

impl Crew {
    fn bare(words: &Wording, place: usize, group: Group) -> Self {
        Self { group, title: words.layout.title(place, words.lang), log: None, lines: Vec::new() }
    }
}

/// Returns the quorum rule that a node uses.
fn rule_of<'a>(words: &Wording<'a>, node: &'a NodeFrame) -> &'a Rule {
    node.rule.as_ref().unwrap_or(words.run.rule())
}

/// Returns the quorum rules in effect in a frame, one for each set of voters. If nodes disagree, the rule from the
/// latest epoch is used.
fn rules<'a>(words: &Wording<'a>, frame: &'a Frame) -> Vec<&'a Rule> {
    let mut nodes: Vec<&NodeFrame> = frame.nodes.iter().filter(|node| node.weight > 0).collect();
    nodes.sort_by_cached_key(|node| u64::from(u32::MAX - node.epoch));
    let mut rules: Vec<&Rule> = Vec::new();
    for rule in nodes.into_iter().map(|node| rule_of(words, node)) {
        if rule.phases() > 0
            && rules.iter().all(|known| *known != rule && known.voters().and(rule.voters()).is_empty())
        {
            rules.push(rule);
        }
    }
    rules
}
