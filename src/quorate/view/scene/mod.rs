//! Builds the scene, which describes what the cluster diagram shows at one point in time and where each element
//! goes. It uses the types in [`crate::model::picture`] and is drawn by [`crate::draw::ClusterDiagram`].
//!
//! When space is limited, the layout removes detail before it shrinks text below 11 px. It first drops rows from the
//! cards, and then replaces the cards with circles. `tests/scenario/pictures.rs` checks that the diagram shows
//! everything that a caption mentions.
//!
//! | what | file |
//! |---|---|
//! | nodes and their cards | `actors` |
//! | each server's vote | `voters` |
//! | clients and their requests | `clients`, `snapshots` |
//! | logs, aligned by index; the chosen value; levels | `aside` |
//! | annotations: quorums of the run; the quorums alone | `quorums`; `quorum_view`, `survivors` |
//! | who holds a write, and who may be promoted | `failover` |
//! | logs that conflict with the committed one | `divergence` |
//! | the votes for a bar beside the picture | `count` |
//! | the weights behind signed votes, and evidence | `stakes` |
//! | sides of a partition, cut and slow links | `network` |
//! | sites and the links between them | `sites` |
//! | what a small figure leaves out and adds | `figure` |
//! | positions | `positions`, `pattern`, `site_layout`, `partition_layout` |

pub(crate) mod actors;
pub(crate) mod aside;
pub(crate) mod clients;
pub(crate) mod count;
mod divergence;
mod failover;
mod figure;
pub(crate) mod geometry;
pub(crate) mod network;
mod partition_layout;
mod pattern;
pub(crate) mod positions;
mod quorum_view;
pub(crate) mod quorums;
pub(crate) mod site_layout;
pub(crate) mod sites;
mod snapshots;
pub(crate) mod stakes;
pub(crate) mod survivors;
mod voters;
pub(crate) mod wording;

use crate::model::late::{FunctionTable, LazyTable};
use crate::model::picture::{GroupFrame as Framed, LogDisplay, NodeGroup, NodeShape};
use crate::model::{NodeId, NodeSet, Rule};
use crate::sim::{Frame, NodeFrame};
pub(crate) use actors::counting_hue;
use actors::{FormattedCardRow, SceneNode};
use aside::{SceneLogTable, SceneSidePanel};
use clients::SceneClient;
pub(crate) use failover::promotion_obstacle;
pub(crate) use figure::has_one_threshold;
use network::{PartitionSide, SceneLink};
pub(crate) use quorum_view::{QuorumViewMode, user_selected_groups};
use quorums::SceneQuorums;
use wording::{FormattedChip, SceneFormatter};

/// The maximum number of nodes that are drawn with their state. Larger clusters are drawn as plain circles.
pub(crate) const DETAILED_NODES_MAX: usize = 15;

/// Lazily loaded functions for features that the playground's initial diagram does not need, such as sites,
/// partitions, stakes and the quorums-only view.
struct LazySceneBuilders {
    build_sites: fn(&SceneFormatter, &Frame, &[PartitionSide], &mut Vec<SceneLink>) -> sites::SitesAndLinks,
    lay_out_sites: fn(&positions::LayoutInput) -> Option<positions::ScenePositions>,
    build_stakes: fn(&SceneFormatter, &Frame) -> stakes::StakePanel,
    build_quorums: fn(&SceneFormatter, &Frame, &[PartitionSide], NodeSet, Option<usize>) -> SceneQuorums,
    add_failover: fn(&SceneFormatter, &Frame, bool, &mut Scene),
    mark_diverged_entries: fn(&SceneFormatter, &Frame, &mut Scene),
    value_chart: fn(&SceneFormatter, &Frame) -> aside::SceneSidePanel,
    side_quorum_status: fn(&SceneFormatter, &Frame, NodeSet) -> network::QuorumStatus,
    assign_client_sides: fn(&SceneFormatter, &mut Scene),
    lay_out_partition: fn(&mut positions::ScenePositions, &positions::LayoutInput),
    add_snapshot: fn(&SceneFormatter, &Frame, &mut Scene),
    build_quorum_view: fn(&SceneFormatter, &Frame, NodeSet, QuorumViewMode) -> Scene,
    add_log_tails: fn(&SceneFormatter, &Frame, &mut Scene),
    add_votes: fn(&SceneFormatter, &Frame, &mut Scene),
    simplify_to_figure: fn(&SceneFormatter, &Frame, &mut Scene),
}

impl FunctionTable for LazySceneBuilders {
    const TABLE: &'static Self = &Self {
        build_sites: sites::build_sites,
        lay_out_sites: site_layout::lay_out_sites,
        build_stakes: stakes::build_stake_panel,
        build_quorums: quorums::build_quorums,
        add_failover: failover::add_failover_annotations,
        mark_diverged_entries: divergence::mark_diverged_entries,
        value_chart: aside::value_chart,
        side_quorum_status: network::side_quorum_status,
        assign_client_sides: clients::assign_partition_sides,
        lay_out_partition: partition_layout::lay_out_partition,
        add_snapshot: snapshots::add_snapshot_reads,
        build_quorum_view: quorum_view::build_quorum_view,
        add_log_tails: aside::add_log_tails,
        add_votes: voters::add_votes,
        simplify_to_figure: figure::simplify,
    };
}

static LAZY_BUILDERS: LazyTable<LazySceneBuilders> = LazyTable::empty();

/// Registers the lazy scene builders when their wasm part is loaded.
pub(crate) fn register_scene_builders() {
    LAZY_BUILDERS.register();
}

/// The contents of the cluster diagram at one point in time.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Scene {
    /// All nodes, in order.
    pub nodes: Vec<SceneNode>,
    pub groups: Vec<SceneGroup>,
    pub clients: Vec<SceneClient>,
    pub side_panel: SceneSidePanel,
    pub quorums: SceneQuorums,
    /// The sides of a partition; empty if there is none.
    pub partition_sides: Vec<PartitionSide>,
    pub links: Vec<SceneLink>,
    pub sites: Vec<sites::SceneSite>,
    pub site_links: Vec<sites::SceneSiteLink>,
    /// The last values in each node's log, which appear below the node if there is no log table.
    pub log_tails: Vec<(NodeId, Vec<FormattedChip>)>,
    /// Whether the scene is a small figure embedded in another page.
    pub is_figure: bool,
    /// Whether each server has its epoch in its circle and its vote below it.
    pub shows_epochs_and_votes: bool,
    /// Whether the scene is of a live run, in which each server has its epoch in its circle.
    pub is_live: bool,
    /// The nodes whose votes the current round has counted, and the hue of their halos.
    pub counted: (NodeSet, u8),
}

/// A group of nodes from the layout, with its title and footer.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SceneGroup {
    pub group: NodeGroup,
    pub title: Option<String>,
    /// The log shown in the footer of a replicated group.
    pub log: Option<SceneLogTable>,
    pub footer_rows: Vec<FormattedCardRow>,
}

impl Scene {
    /// Builds the scene for a frame. If `is_narrated` is set, details that a story would not mention are omitted.
    pub(crate) fn from_frame(words: &SceneFormatter, frame: &Frame, is_narrated: bool) -> Self {
        let mut nodes = actors::build_nodes(words, frame, is_narrated);
        let scene_group = |(place, group): (usize, &NodeGroup)| {
            let mut scene_group = SceneGroup::without_footer(words, place, group.clone());
            let ahead = |node: &&NodeFrame| (node.leads, node.epoch, node.commit, node.last);
            let members = frame.nodes.iter().rev().filter(|node| group.nodes.contains(node.id));
            if let Some(representative) =
                members.max_by_key(ahead).filter(|_| group.frame == Framed::Replicated)
            {
                scene_group.log = aside::log_table(words, frame, NodeSet::only(representative.id));
                scene_group.footer_rows = std::mem::take(&mut nodes[representative.id.index()].card_rows);
                group.nodes.iter().for_each(|node| nodes[node.index()].card_rows.clear());
            }
            scene_group
        };
        let groups: Vec<SceneGroup> = words.layout.groups.iter().enumerate().map(scene_group).collect();
        let has_client_icons = groups.iter().all(|scene_group| scene_group.group.body != NodeShape::Client);
        let partition_sides = network::partition_sides(words, frame);
        let mut links = network::visible_links(words, frame, &partition_sides);
        let (sites, site_links) = LAZY_BUILDERS
            .get()
            .map(|builders| (builders.build_sites)(words, frame, &partition_sides, &mut links))
            .unwrap_or_default();
        let mut scene = Self {
            clients: if has_client_icons { clients::build_clients(words, frame) } else { Vec::new() },
            side_panel: aside::build_side_panel(words, frame),
            links,
            sites,
            site_links,
            nodes,
            groups,
            partition_sides,
            ..Self::default()
        };
        if let Some(builders) = LAZY_BUILDERS.get().filter(|_| words.layout.has_external_promotion) {
            (builders.add_failover)(words, frame, is_narrated, &mut scene);
        }
        if let Some(builders) = LAZY_BUILDERS.get().filter(|_| words.layout.logs == LogDisplay::Counters) {
            (builders.mark_diverged_entries)(words, frame, &mut scene);
        }
        if let Some(builders) = LAZY_BUILDERS.get() {
            (builders.assign_client_sides)(words, &mut scene);
        }
        if let Some(builders) = LAZY_BUILDERS.get().filter(|_| words.layout.snapshot_read_rule.is_some()) {
            (builders.add_snapshot)(words, frame, &mut scene);
        }
        if let Some(builders) = LAZY_BUILDERS.get().filter(|_| !scene.sites.is_empty()) {
            (builders.add_log_tails)(words, frame, &mut scene);
        }
        scene
    }

    /// Adds the bands of the quorums and their labels. `violation` is the index of a violation whose quorums should be
    /// shown.
    pub(crate) fn annotate(&mut self, words: &SceneFormatter, frame: &Frame, violation: Option<usize>) {
        let Some(builders) = LAZY_BUILDERS.get().filter(|_| !words.layout.has_external_promotion) else {
            return;
        };
        let down = self.sites.iter().filter(|site| site.is_down);
        let lost = down.fold(NodeSet::EMPTY, |lost, site| lost.or(site.site.nodes));
        // Keep the labels of diverged logs and of missed writes.
        let SceneQuorums { shown, notes, .. } = std::mem::take(&mut self.quorums);
        self.quorums = (builders.build_quorums)(words, frame, &self.partition_sides, lost, violation);
        self.quorums.shown.extend(shown);
        self.quorums.notes.extend(notes);
    }

    /// Puts each server's epoch into its circle. A crashed server keeps its last epoch.
    pub(crate) fn add_epochs(&mut self, words: &SceneFormatter, frame: &Frame) {
        // A script may have no use for epochs.
        if words.spec.id == crate::script::ID
            && !self.shows_epochs_and_votes
            && frame.nodes.iter().all(|node| node.epoch == 0)
        {
            return;
        }
        for group in self.groups.iter().filter(|own| own.group.body == NodeShape::Server) {
            for node in group.group.nodes.iter().map(|node| &frame.nodes[node.index()]) {
                actors::move_epoch_into_circle(words, node, frame.at, &mut self.nodes[node.id.index()]);
            }
        }
    }

    /// Simplifies the scene for use as a small figure.
    pub(crate) fn simplify(&mut self, words: &SceneFormatter, frame: &Frame) {
        if let Some(builders) = LAZY_BUILDERS.get() {
            (builders.simplify_to_figure)(words, frame, self);
        }
    }

    /// Shows each server's vote.
    pub(crate) fn add_votes(&mut self, words: &SceneFormatter, frame: &Frame) {
        if let Some(builders) = LAZY_BUILDERS.get() {
            (builders.add_votes)(words, frame, self);
        }
    }

    /// Replaces the side panel's stake bars with quorum outlines in the diagram, unless the panel shows the
    /// evidence for a fork.
    pub(crate) fn replace_stake_bars_with_quorums(&mut self) {
        if let SceneSidePanel::SignedVotes(stakes) = &mut self.side_panel
            && stakes.evidence.is_none()
        {
            (self.quorums, self.side_panel) = (std::mem::take(&mut stakes.quorums), SceneSidePanel::Nothing);
        }
    }

    /// Keeps the facts that a live run needs. Logs that would scroll below the nodes of a Byzantine protocol go into a
    /// table, if the side panel is free.
    pub(crate) fn make_live(&mut self, words: &SceneFormatter, frame: &Frame) {
        self.is_live = true;
        self.nodes.iter_mut().for_each(|node| node.card_rows.retain(|row| !row.is_detail));
        let is_free = words.spec.byzantine.is_some() && self.side_panel == SceneSidePanel::Nothing;
        let table = (is_free && frame.nodes.len() <= DETAILED_NODES_MAX)
            .then(|| aside::log_table(words, frame, NodeSet::full(frame.nodes.len())));
        if let Some(table) = table.flatten() {
            self.side_panel = SceneSidePanel::Logs(table);
            self.nodes.iter_mut().for_each(|node| node.card_rows.clear());
        }
    }
}

impl SceneGroup {
    fn without_footer(words: &SceneFormatter, place: usize, group: NodeGroup) -> Self {
        Self { group, title: words.layout.title(place, words.lang), log: None, footer_rows: Vec::new() }
    }
}

/// Returns the quorum rule that a node uses.
fn node_quorum_rule<'a>(words: &SceneFormatter<'a>, node: &'a NodeFrame) -> &'a Rule {
    node.rule.as_ref().unwrap_or(words.run.rule())
}

/// Returns the quorum rules in effect in a frame, one for each set of voters. If nodes disagree, the rule from the
/// latest epoch is used, and within it the rule of the longest log.
fn active_quorum_rules<'a>(words: &SceneFormatter<'a>, frame: &'a Frame) -> Vec<&'a Rule> {
    quorum_rules_of(words, frame, NodeSet::full(frame.nodes.len()))
}

/// Like `active_quorum_rules`, but asks only the nodes in `among`.
fn quorum_rules_of<'a>(words: &SceneFormatter<'a>, frame: &'a Frame, among: NodeSet) -> Vec<&'a Rule> {
    let mut nodes =
        Vec::from_iter(frame.nodes.iter().filter(|node| node.weight > 0 && among.contains(node.id)));
    nodes.sort_by_cached_key(|node| u64::from(u32::MAX - node.epoch) << 32 | u64::from(u32::MAX - node.last));
    let mut rules: Vec<&Rule> = Vec::new();
    for rule in nodes.into_iter().map(|node| node_quorum_rule(words, node)) {
        if rule.phases() > 0
            && rules.iter().all(|known| *known != rule && known.voters().and(rule.voters()).is_empty())
        {
            rules.push(rule);
        }
    }
    rules
}
