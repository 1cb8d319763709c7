//! The nodes of a scene: their names, roles and cards.

use super::super::{HUES, names};
use super::DETAILED_NODES_MAX;
use super::quorums::is_client;
use super::wording::{FormattedChip, SceneFormatter};
use crate::model::picture::{Card, Chip, Layout, LogDisplay, NodeShape};
use crate::model::{ArgKind, DEFAULT_PRIORITY, Lang, NodeId, RoleSpec, Text, Time, said};
use crate::sim::{Frame, Health, NodeFrame, Plan, RecordKind, SimulatedRun};

/// The maximum number of stored values shown on a node's card (its state box in the diagram) if the protocol does
/// not define the card.
const DEFAULT_CARD_CELLS_MAX: usize = 2;
/// The maximum number of rows in a node's state card, and of value chips in each row.
const ROWS_MAX: usize = 8;
/// The maximum weight that is drawn as one dot per vote.
const VOTE_DOTS_MAX: u8 = 9;

/// Everything that the diagram displays for one node.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SceneNode {
    pub id: NodeId,
    pub name: String,
    /// The text for screen readers, which includes everything drawn for the node.
    pub accessible_name: String,
    pub health: Health,
    pub has_stalled_disk: bool,
    /// How prominently the node's role is drawn: 0 for a role such as follower, 1 for a candidate and 2 for a leader.
    pub role_rank: u8,
    pub hue: u8,
    /// Whether the node competes with another node in the same epoch, and therefore has its own colour.
    pub is_rival_candidate: bool,
    pub is_leader: bool,
    /// Whether the node remains leader until it is replaced, which is shown with a crown.
    pub has_leader_crown: bool,
    pub is_byzantine: bool,
    pub is_twin: bool,
    pub weight: u8,
    /// Whether the node's votes are drawn as dots. This requires weighted votes that are few enough to count at a
    /// glance.
    pub has_vote_dots: bool,
    /// A label for the node's special configuration, such as "arbiter", or for its weight if votes are weighted.
    pub config_label: Option<String>,
    /// The node's role or health. Like `epoch`, this is `None` if it is not worth showing.
    pub role: Option<String>,
    pub epoch: Option<String>,
    /// For a node whose roles form a fixed sequence, the index of its current stage and the number of stages. They
    /// are drawn as a progress indicator.
    pub step_progress: Option<(usize, usize)>,
    pub card_rows: Vec<FormattedCardRow>,
}

/// A row of a node's card, formatted for display.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct FormattedCardRow {
    pub label: String,
    pub tags: Vec<FormattedChip>,
    pub progress_bar: Option<f64>,
    /// The index in `tags` at which the marker for a read snapshot is drawn, if any.
    pub snapshot_cut_index: Option<usize>,
    pub is_detail: bool,
}

impl FormattedCardRow {
    /// The row for screen readers; `None` if it is empty.
    pub(crate) fn accessible_text(&self) -> Option<String> {
        let texts: Vec<&str> = self.tags.iter().map(|tag| tag.text.as_str()).collect();
        (!texts.is_empty()).then(|| format!("{} {}", self.label, texts.join(" ")).trim().to_owned())
    }
}

/// Builds the display state of every node in a frame.
pub(super) fn build_nodes(words: &SceneFormatter, frame: &Frame, is_narrated: bool) -> Vec<SceneNode> {
    let SceneFormatter { spec, lang, .. } = *words;
    let Plan { rule, topology, .. } = words.run.plan();
    // Arranging nodes by site mixes the groups, so only the role label shows what a node does.
    let is_mixed = words.layout.groups.len() > 1 && !topology.sites.is_empty();
    let scene_node = |node: &NodeFrame| {
        let role = spec.roles.get(usize::from(node.role));
        let rank = role.map_or(0, |word| word.rank);
        let group = words.layout.groups.iter().find(|group| group.nodes.contains(node.id));
        let peers =
            || frame.nodes.iter().filter(|other| group.is_some_and(|group| group.nodes.contains(other.id)));
        let is_unequal = peers().any(|other| other.weight != node.weight) || node.weight > 1;
        let steps = group.map_or(&[][..], |group| group.steps);
        let step = steps.iter().position(|roles| role.is_some_and(|role| roles.contains(&role.id)));
        let stands_out = rank > 0 || node.health != Health::Up;
        let duty = node_config_label(words, node, frame.at);
        let card_rows = if frame.nodes.len() <= DETAILED_NODES_MAX {
            format_card_rows(words, node.id)
        } else {
            Vec::new()
        };
        let parts = std::iter::once(words.names.apply(&names::node(spec, node, lang))).chain(duty.clone());
        let site = topology.site_of(node.id).map(|site| site.name.clone());
        let disk = names::disk_status(words.run.faults(), node, frame.at, lang);
        let parts = parts.chain(site).chain(disk.clone());
        let spoken: Vec<String> =
            parts.chain(card_rows.iter().filter_map(FormattedCardRow::accessible_text)).collect();
        let rival = rival_hue(words, frame, node);
        // A client uses the colour of its chips, because other nodes' cards refer to it by that colour.
        let hue = match group.is_some_and(|group| group.body == NodeShape::Client) {
            true => card_rows.iter().flat_map(|line| &line.tags).map(|tag| tag.hue).max().unwrap_or(0),
            false => rival.unwrap_or(words.epoch_hue(node.epoch)),
        };
        SceneNode {
            id: node.id,
            name: words.names.of(node.id),
            accessible_name: spoken.join(lang.marks().comma),
            health: node.health,
            has_stalled_disk: disk.is_some(),
            role_rank: rank.min(2),
            hue,
            is_rival_candidate: rival.is_some(),
            is_leader: node.leads,
            has_leader_crown: node.leads && role.is_some_and(RoleSpec::is_stable_leader),
            is_byzantine: rule.liars().contains(node.id),
            is_twin: rule.identity(node.id) != node.id,
            weight: node.weight,
            has_vote_dots: is_unequal
                && !spec.phases.is_empty()
                && peers().all(|other| other.weight <= VOTE_DOTS_MAX),
            config_label: duty.or_else(|| {
                (is_unequal && !spec.phases.is_empty())
                    .then(|| said!(lang, "{votes} votes", votes = node.weight))
            }),
            role: disk.or_else(|| {
                (stands_out || !is_narrated || is_mixed || step.is_some()).then(|| role_label(words, node))
            }),
            epoch: words
                .epoch_label(node.epoch)
                .filter(|_| node.health == Health::Up && (stands_out || !is_narrated)),
            step_progress: (!steps.is_empty()).then_some((step.unwrap_or(1), steps.len())),
            card_rows,
        }
    };
    frame.nodes.iter().map(scene_node).collect()
}

/// Returns a node's role or health. The role of a transaction's participant names the transaction, because the others
/// may be at a different one.
fn role_label(words: &SceneFormatter, node: &NodeFrame) -> String {
    let role = words.names.apply(names::role(words.spec, node, words.lang));
    match words.layout.has_transaction_epochs && node.epoch != 0 && node.health == Health::Up {
        true => format!("{role} T{}", crate::model::Ballot::from_bits(node.epoch).round()),
        false => role,
    }
}

/// Returns the rows of a node's card that a live run leaves out of its diagram.
#[must_use]
pub fn node_details(layout: &Layout, run: &dyn SimulatedRun, node: NodeId, lang: Lang) -> Vec<String> {
    let rows = format_card_rows(&SceneFormatter::new(run, layout, lang), node);
    rows.iter().filter(|row| row.is_detail).filter_map(FormattedCardRow::accessible_text).collect()
}

/// Shows a server's epoch in place of its config label, which joins the role. Vote dots already show small weights.
pub(super) fn move_epoch_into_circle(
    words: &SceneFormatter,
    node: &NodeFrame,
    at: Time,
    actor: &mut SceneNode,
) {
    // Where replicas are promoted from outside, their epochs decide nothing.
    actor.epoch = words.any_epoch_label(node.epoch).filter(|_| !words.layout.has_external_promotion);
    let is_needed = !actor.has_vote_dots || node_config_label(words, node, at).is_some();
    if let Some(label) = actor.config_label.as_ref().filter(|_| is_needed && actor.epoch.is_some()) {
        actor.role = Some(actor.role.as_ref().map_or(label.clone(), |role| format!("{role} · {label}")));
    }
}

/// Returns the colour of the votes that a node collects.
pub(crate) fn counting_hue(words: &SceneFormatter, frame: &Frame, node: NodeId) -> u8 {
    let own = &frame.nodes[node.index()];
    // Clients count their epochs separately.
    match is_client(words, node) {
        true => super::super::hue(ArgKind::Number, u32::from(node.0)),
        false => rival_hue(words, frame, own).unwrap_or(words.epoch_hue(own.epoch).max(1)),
    }
}

/// Returns a distinct colour for a candidate whose epoch already has a leader or an earlier candidate.
pub(super) fn rival_hue(words: &SceneFormatter, frame: &Frame, node: &NodeFrame) -> Option<u8> {
    let spec = words.spec;
    let own = node.gathering.filter(|_| !node.leads && spec.byzantine.is_none())?;
    // Ballots from different nodes already have different colours.
    if spec.epoch.kind != ArgKind::Number || !spec.roles.iter().any(RoleSpec::is_stable_leader) {
        return None;
    }
    let group = words.layout.groups.iter().find(|group| group.nodes.contains(node.id))?;
    let trace = words.run.trace();
    let began = |id| (trace.last_before(trace.records_until(frame.event), id, &[RecordKind::Role]), id);
    let is_ahead = |other: &&NodeFrame| match other.leads {
        true => other.epoch == own.epoch,
        false => {
            other.gathering.is_some_and(|other| other.epoch == own.epoch) && began(other.id) < began(node.id)
        }
    };
    let ahead = frame.nodes.iter().filter(|other| group.nodes.contains(other.id)).filter(is_ahead).count();
    // Skip the colours that the next epochs will use.
    (ahead > 0 && group.body == NodeShape::Server)
        .then(|| (words.epoch_hue(own.epoch) + 2 + (ahead as u8 - 1) % 3) % HUES + 1)
}

/// Returns a label for a twin, a Byzantine node, an arbiter or a node with a custom priority.
fn node_config_label(words: &SceneFormatter, node: &NodeFrame, at: Time) -> Option<String> {
    let (rule, lang) = (&words.run.plan().rule, words.lang);
    let topology = &words.run.plan().topology;
    let duty = match words.run.plan().priority_at(node.id, at) {
        _ if rule.identity(node.id) != node.id => said!(lang, "twin"),
        _ if rule.liars().contains(node.id) => said!(lang, "Byzantine"),
        _ if topology.arbiters.contains(node.id) => said!(lang, "arbiter"),
        DEFAULT_PRIORITY => return None,
        priority => said!(lang, "priority {priority}", priority),
    };
    Some(if node.weight == 1 {
        duty
    } else {
        said!(lang, "{duty}, {votes} votes", duty, votes = node.weight)
    })
}

fn format_card_rows(words: &SceneFormatter, node: NodeId) -> Vec<FormattedCardRow> {
    let mut card = words.run.card(node);
    if card.rows.is_empty() {
        card = default_card(words, node);
    }
    let line = |row: &crate::model::picture::NodeCardRow| FormattedCardRow {
        label: words.names.apply(row.label.get(words.lang)),
        tags: row.chips.iter().take(ROWS_MAX).map(|chip| words.format_chip(chip)).collect(),
        // Round the value so that tiny changes do not cause a redraw.
        progress_bar: row.bar.map(|share| (share.clamp(0.0, 1.0) * 100.0).round() / 100.0),
        snapshot_cut_index: row.snapshot_chip_index,
        is_detail: row.is_detail,
    };
    card.rows.iter().take(ROWS_MAX).map(line).collect()
}

/// Returns the card for a node that does not define one. It is empty if the node's log is shown. Otherwise, it
/// shows the node's first state cells or, failing that, its decided or accepted value.
fn default_card(words: &SceneFormatter, node: NodeId) -> Card {
    let (mut card, mut cells, inspection) = (Card::default(), Vec::new(), words.run.inspect(node));
    if inspection.log.is_some() && words.layout.logs != LogDisplay::Hidden {
        return card;
    }
    words.run.cells(node, &mut cells);
    let is_one = cells.iter().all(|cell| cell.name == cells[0].name);
    let chips = cells.iter().take(DEFAULT_CARD_CELLS_MAX).map(|cell| {
        let mut chip = match is_one {
            true => Chip::of(cell.value),
            false => Chip::of(cell.name).and(cell.value).worded(Text::same("{0} = {1}")),
        };
        chip.state = cell.state;
        chip
    });
    let mut chips: Vec<Chip> = chips.collect();
    if chips.is_empty() {
        let decided = inspection.decided.and_then(|command| command.op.value()).map(Chip::of);
        let accepted = inspection
            .accepted
            .map(|(ballot, command)| Chip::epoch(ballot).and(command.op.value()).pending());
        chips.extend(decided.or(accepted));
    }
    // A recording has no state to show.
    if !chips.is_empty() || !words.spec.rules.is_empty() {
        card.row(Text::same(""), chips);
    }
    card
}
