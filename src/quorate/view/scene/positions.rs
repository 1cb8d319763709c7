//! Computes the positions of a scene's elements. Clients, node groups and the side panel form a row, or a column on
//! a phone. The layout uses scene units and picks the largest zoom at which nothing overlaps. If the scene does not
//! fit at zoom 1, elements shrink as far as legible text allows, then cards lose rows, and finally nodes become
//! plain circles.
//!
//! `www/first.js` duplicates this layout for the playground's initial diagram.

use super::aside::SceneSidePanel;
use super::geometry::{FONT_SIZE_MIN, Point, Rect, direction, estimate_text_width};
use super::pattern::{self, Vec2};
use super::{DETAILED_NODES_MAX, LAZY_BUILDERS, Scene, SceneGroup};
use crate::model::picture::{GroupArrangement as Pattern, GroupFrame, NodeShape};
use crate::model::{NodeId, NodeSet};
use std::ops::RangeInclusive;

/// The diagram width in pixels below which the compact layout for phones is used.
pub(crate) const NARROW_WIDTH_PX: f64 = 560.0;
/// Below this height in pixels, a narrow picture is not enlarged, because its labels need the room.
const SHORT_HEIGHT_PX: f64 = 330.0;
/// The scale and the maximum height (in scene units) of a ring of nodes that is shrunk to leave room for the log table.
const SQUEEZED_RING_SCALE_AND_HEIGHT: (f64, f64) = (0.6, 150.0);
/// The maximum number of nodes for which plain circles still show full names.
const NAMED_CIRCLES_MAX: usize = 9;
/// The minimum scale at which nodes are drawn with their state.
pub(super) const READABLE_SCALE_MIN: f64 = 0.56;
/// The maximum width of a name before it is shortened, in ems.
pub(crate) const NAME_MAX: f64 = 12.5;
/// The minimum scale at which clients are drawn beside plain circles.
const CLIENTS_SCALE_MIN: f64 = 0.3;
const PLAIN_CIRCLE_RADIUS: f64 = 14.0;
/// The ratio between successive zoom levels when searching for a fit.
pub(super) const ZOOM_STEP: f64 = 0.96;
/// How many times larger the diagram must become before the layout switches from its preferred direction
/// (horizontal or vertical) to the other.
const AXIS_SWITCH_ZOOM_GAIN: f64 = 1.3;
/// The minimum width of the log table, in slots, if the scenario specifies initial logs.
const INITIAL_LOG_SLOTS_MIN: u8 = 9;
const LIVE_FONT_SIZE_MIN_PX: f64 = 12.0;
/// The margin at each edge of the diagram.
const MARGIN: f64 = 12.0;

/// The dimensions of the diagram's elements, in scene units.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct ElementSizes {
    /// The factor by which the elements have been scaled down, at most 1.
    pub scale: f64,
    /// The font size of ordinary text.
    pub font: f64,
    /// The radius of a server.
    pub radius: f64,
    /// The width of a card, the height of its head, and that of a row.
    pub card_width: f64,
    pub header_height: f64,
    pub row_height: f64,
    /// The width and height of a log slot, including the gap beside it.
    pub log_slot: Point,
    pub client: Point,
    /// The height of a group's title.
    pub title_height: f64,
    pub box_padding: f64,
    pub progress_bar_height: f64,
}

const REGULAR_SIZES: ElementSizes = ElementSizes {
    scale: 1.0,
    font: 15.0,
    radius: 34.0,
    card_width: 206.0,
    header_height: 40.0,
    row_height: 33.0,
    log_slot: (50.0, 48.0),
    client: (112.0, 84.0),
    title_height: 32.0,
    box_padding: 14.0,
    progress_bar_height: 12.0,
};
const COMPACT_SIZES: ElementSizes = ElementSizes {
    font: 13.5,
    radius: 25.0,
    card_width: 122.0,
    header_height: 42.0,
    row_height: 27.0,
    log_slot: (44.0, 30.0),
    client: (96.0, 62.0),
    ..REGULAR_SIZES
};

impl ElementSizes {
    /// Scales the sizes down. Elements that contain text only shrink as far as the text stays legible.
    fn scaled(self, scale: f64) -> Self {
        let font = (self.font * scale).max(FONT_SIZE_MIN);
        let of = |length: f64, letters: f64| (length * scale).max(letters * font);
        Self {
            scale,
            font,
            radius: of(self.radius, 1.6),
            card_width: of(self.card_width, 9.0),
            header_height: of(self.header_height, 2.66),
            row_height: of(self.row_height, 1.95),
            log_slot: (of(self.log_slot.0, 2.8), of(self.log_slot.1, 1.9)),
            client: (of(self.client.0, 6.6), of(self.client.1, 4.5)),
            title_height: of(self.title_height, 1.9),
            box_padding: self.box_padding * scale,
            progress_bar_height: of(self.progress_bar_height, 0.8),
        }
    }
}

/// How much of a scene is drawn.
#[derive(Clone, Copy)]
struct SceneDetailLevel {
    has_side_panel: bool,
    /// Whether the ring of nodes may be flattened, and the clients moved into any free space, to make room for the
    /// log table.
    may_squeeze_ring: bool,
    /// The maximum number of rows per card, or `None` to draw nodes as plain circles.
    card_rows_max: Option<usize>,
}

/// The properties of a scene that determine its layout.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct LayoutInput {
    /// The size of the diagram in pixels.
    pub(super) size: Point,
    pub(super) zoom_max: f64,
    pub(super) groups: Vec<GroupLayoutInput>,
    /// For each node, the width of its name at font size 1, and its weight if that is shown.
    pub(super) name_widths_and_weights: Vec<(f64, u8)>,
    /// For each client, the nodes on its side of a partition.
    pub(super) client_sides: Vec<NodeSet>,
    /// The kind of side panel and its number of rows.
    pub(super) side_panel: Option<(SidePanelKind, usize)>,
    pub(super) partition_sides: Vec<NodeSet>,
    /// The nodes of each site, and the width of its name at font size 1.
    pub(super) sites: Vec<(NodeSet, f64)>,
    /// For each client, the node at whose site it is drawn.
    pub(super) client_home_nodes: Vec<Option<NodeId>>,
    /// The nodes whose last entries are shown as chips if there is no room for the log table.
    pub(super) nodes_with_logs: NodeSet,
    /// Whether links are drawn between the sites.
    pub(super) has_site_links: bool,
    /// Whether any link between sites is cut without a partition line to show it.
    pub(super) has_cut_site_links: bool,
    pub(super) is_figure: bool,
    pub(super) shows_epochs_and_votes: bool,
    pub(super) is_live: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum SidePanelKind {
    /// The log table, with its minimum width in slots.
    Logs(u8),
    ChosenValue,
    ValueChart,
    SignedVotes,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct GroupLayoutInput {
    pub(super) nodes: NodeSet,
    pub(super) node_shape: NodeShape,
    pub(super) arrangement: Pattern,
    pub(super) is_boxed: bool,
    pub(super) has_title: bool,
    /// The largest number of card rows that any member has.
    pub(super) card_rows: usize,
    pub(super) progress_bars: usize,
    pub(super) footer_rows: usize,
}

/// The computed positions and sizes of all elements in a scene.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct ScenePositions {
    /// The number of pixels per scene unit. All other lengths are in scene units.
    pub zoom: f64,
    pub size: Point,
    pub sizes: ElementSizes,
    pub is_compact: bool,
    /// Whether the nodes are plain circles.
    pub uses_plain_circles: bool,
    /// The maximum number of rows in a card or a group's footer.
    pub card_rows_max: usize,
    /// The bounds and shape of each node.
    pub node_shapes: Vec<(Rect, NodeShape)>,
    /// The bounds of each group, including its title and footer.
    pub groups: Vec<Rect>,
    /// The boxes of the sites, each with the index of its site.
    pub sites: Vec<(usize, Rect)>,
    pub clients: Vec<Rect>,
    pub side_panel: Option<Rect>,
    /// The segments of the line that separates the sides of a partition.
    pub partition_line: Vec<(Point, Point)>,
    pub is_partition_line_straight: bool,
}

/// One block in the layout's row or column: the clients, a node group or the side panel.
pub(super) struct LayoutBlock {
    /// The position of each member in the unit square.
    points: Vec<Vec2>,
    /// The space reserved for each member.
    pub cell_size: Vec2,
    node_y_offset: f64,
    /// The padding to the left of and above the block's members, in scene units.
    padding_before: Vec2,
    padding_after: Vec2,
    /// The distance between the first and the last member, on each axis.
    span: Vec2,
    /// The extra length along the layout's main axis that the block takes if there is enough room, in scene units.
    preferred_extra_span: f64,
    min_and_preferred_gap: (f64, f64),
}

impl LayoutBlock {
    /// Creates a block with a single member.
    fn single(cell_size: Vec2, preferred_extra_span: f64, min_and_preferred_gap: (f64, f64)) -> Self {
        Self {
            points: vec![[0.5; 2]],
            cell_size,
            node_y_offset: 0.0,
            padding_before: [0.0; 2],
            padding_after: [0.0; 2],
            span: [0.0; 2],
            preferred_extra_span,
            min_and_preferred_gap,
        }
    }

    fn extent(&self, axis: usize) -> f64 {
        self.padding_before[axis] + self.span[axis] + self.cell_size[axis] + self.padding_after[axis]
    }
}

/// Returns the smallest zoom. A live run has no captions to help the reader, so its smallest text is larger.
fn pixels_per_unit_min(is_live: bool) -> f64 {
    if is_live { LIVE_FONT_SIZE_MIN_PX / FONT_SIZE_MIN } else { 1.0 }
}

impl LayoutInput {
    /// Collects the layout input for a diagram of `size` pixels. If `has_steppers` is set, each server has buttons
    /// below it.
    pub(crate) fn from_scene(scene: &Scene, size: Point, zoom_max: f64, has_steppers: bool) -> Self {
        let group = |scene_group: &SceneGroup| {
            let members = || scene_group.group.nodes.iter().filter_map(|node| scene.nodes.get(node.index()));
            let bars = |actor: &super::SceneNode| {
                actor.card_rows.iter().filter(|line| line.progress_bar.is_some()).count()
            };
            GroupLayoutInput {
                nodes: scene_group.group.nodes,
                node_shape: scene_group.group.body,
                arrangement: scene_group.group.places.clone(),
                is_boxed: scene_group.group.frame != GroupFrame::None,
                has_title: scene_group.title.is_some(),
                card_rows: members()
                    .map(|actor| actor.card_rows.len() + usize::from(actor.step_progress.is_some()))
                    .fold(has_steppers.into(), usize::max),
                progress_bars: members().map(bars).max().unwrap_or(0),
                footer_rows: scene_group.footer_rows.len() + usize::from(scene_group.log.is_some()),
            }
        };
        let unit = pixels_per_unit_min(scene.is_live);
        Self {
            size: (size.0 / unit, size.1 / unit),
            zoom_max: (zoom_max / unit).max(zoom_max.min(1.0)),
            groups: scene.groups.iter().map(group).collect(),
            name_widths_and_weights: scene
                .nodes
                .iter()
                .map(|actor| {
                    (
                        estimate_text_width(&actor.name, 1.0),
                        actor.config_label.as_ref().map_or(1, |_| actor.weight),
                    )
                })
                .collect(),
            client_sides: scene.clients.iter().map(|client| client.partition_side).collect(),
            side_panel: match &scene.side_panel {
                SceneSidePanel::Nothing => None,
                SceneSidePanel::Logs(table) => Some((
                    SidePanelKind::Logs(if table.has_initial_logs { INITIAL_LOG_SLOTS_MIN } else { 5 }),
                    table.rows.len(),
                )),
                SceneSidePanel::ChosenValue(_) => Some((SidePanelKind::ChosenValue, 1)),
                SceneSidePanel::ValueChart(..) => Some((SidePanelKind::ValueChart, 1)),
                SceneSidePanel::SignedVotes(_) => Some((SidePanelKind::SignedVotes, 1)),
            },
            partition_sides: scene.partition_sides.iter().map(|side| side.nodes).collect(),
            sites: scene
                .sites
                .iter()
                .map(|own| (own.site.nodes, estimate_text_width(&own.site.name, 1.0)))
                .collect(),
            client_home_nodes: scene.clients.iter().map(|client| client.home_node).collect(),
            nodes_with_logs: scene.log_tails.iter().map(|(node, _)| *node).collect(),
            has_site_links: !scene.site_links.is_empty(),
            has_cut_site_links: scene.site_links.iter().any(|link| link.is_cut && !link.has_partition_line),
            is_figure: scene.is_figure,
            shows_epochs_and_votes: scene.shows_epochs_and_votes,
            is_live: scene.is_live,
        }
    }

    /// Computes the layout with the most detail that is still legible.
    pub(crate) fn compute_positions(&self) -> ScenePositions {
        let by_sites = LAZY_BUILDERS
            .get()
            .filter(|_| !self.sites.is_empty())
            .and_then(|builders| (builders.lay_out_sites)(self));
        let mut positions = by_sites.or_else(|| self.lay_out_by_groups()).unwrap_or_default();
        if let Some(builders) =
            LAZY_BUILDERS.get().filter(|_| positions.node_shapes.len() == self.name_widths_and_weights.len())
        {
            (builders.lay_out_partition)(&mut positions, self);
        }
        let unit = pixels_per_unit_min(self.is_live);
        positions.zoom *= unit;
        // In a low frame, the logs matter more than a live run's larger text and circles.
        let lacks_logs = self.sites.is_empty() && self.side_panel.is_some() && positions.side_panel.is_none();
        if self.is_live && self.size.1 < SHORT_HEIGHT_PX && lacks_logs {
            let size = (self.size.0 * unit, self.size.1 * unit);
            let smaller = Self { is_live: false, size, zoom_max: self.zoom_max * unit, ..self.clone() }
                .compute_positions();
            positions = if smaller.side_panel.is_some() { smaller } else { positions };
        }
        positions
    }

    fn lay_out_by_groups(&self) -> Option<ScenePositions> {
        let fit = |has_side_panel: bool, card_rows_max: Option<usize>| {
            let (greatest, least) = match card_rows_max {
                None => (
                    if self.size.0 < NARROW_WIDTH_PX { self.zoom_max } else { self.zoom_max.max(1.4) },
                    if has_side_panel { CLIENTS_SCALE_MIN } else { 0.01 },
                ),
                Some(_) if self.name_widths_and_weights.len() > DETAILED_NODES_MAX => return None,
                Some(_) => (self.zoom_max, READABLE_SCALE_MIN),
            };
            let is_low = self.size.0 < NARROW_WIDTH_PX && self.size.1 < SHORT_HEIGHT_PX;
            let greatest = if is_low { greatest.min(0.92) } else { greatest };
            self.fit_at_largest_zoom(
                least..=greatest,
                SceneDetailLevel { has_side_panel, may_squeeze_ring: false, card_rows_max },
            )
        };
        let card_rows_max =
            self.groups.iter().map(|group| group.card_rows.max(group.footer_rows)).fold(1, usize::max);
        let detailed = |has_side_panel| {
            (1..=card_rows_max).rev().find_map(|card_rows_max| fit(has_side_panel, Some(card_rows_max)))
        };
        // Stake bars stay readable for any number of nodes.
        let has_bars = matches!(self.side_panel, Some((SidePanelKind::SignedVotes, _)));
        let is_spare = self.side_panel.is_some() && !has_bars;
        // If the scenario specifies initial logs, they matter most, so the nodes lose their detail first.
        let with_given_logs = || self.has_initial_logs().then(|| fit(true, None))?;
        detailed(true)
            .or_else(|| self.lay_out_squeezed_ring())
            .or_else(|| {
                self.with_equal_sizes()?.lay_out_by_groups().filter(|equal| equal.side_panel.is_some())
            })
            .or_else(|| with_given_logs().filter(|positions| positions.sizes.scale >= READABLE_SCALE_MIN))
            .or_else(|| is_spare.then(|| detailed(false))?)
            .or_else(|| has_bars.then(|| fit(true, None))?)
            .or_else(|| fit(false, None))
    }

    /// Returns this input with nodes that do not grow with their weights, if that may make room for the logs.
    fn with_equal_sizes(&self) -> Option<Self> {
        let mut equal = self.clone();
        equal.name_widths_and_weights.iter_mut().for_each(|(_, weight)| *weight = 1);
        Some(equal).filter(|equal| {
            equal != self && !self.is_figure && matches!(self.side_panel, Some((SidePanelKind::Logs(_), _)))
        })
    }

    fn has_initial_logs(&self) -> bool {
        matches!(self.side_panel, Some((SidePanelKind::Logs(INITIAL_LOG_SLOTS_MIN), _)))
    }

    /// Returns whether a ring of plain circles may be flattened to leave room for the initial logs.
    fn may_flatten_ring(&self, detail: SceneDetailLevel) -> bool {
        detail.has_side_panel && detail.card_rows_max.is_none() && self.has_initial_logs()
    }

    /// Whether the scene is one ring of a few nodes, with at most two clients.
    fn is_small_ring(&self) -> bool {
        matches!(&self.groups[..], [only] if only.arrangement == Pattern::Ring && (3..=5).contains(&only.nodes.len()))
            && self.client_sides.len() <= 2
    }

    /// Fits a small ring and its logs into a short diagram. Three nodes go above their logs, and more nodes go
    /// beside them.
    fn lay_out_squeezed_ring(&self) -> Option<ScenePositions> {
        let detail =
            SceneDetailLevel { has_side_panel: true, may_squeeze_ring: true, card_rows_max: Some(1) };
        (self.is_small_ring() && matches!(self.side_panel, Some((SidePanelKind::Logs(..=5), _)))).then(
            || {
                self.fit_along_axis(
                    usize::from(self.name_widths_and_weights.len() == 3),
                    SQUEEZED_RING_SCALE_AND_HEIGHT.0,
                    detail,
                )
            },
        )?
    }

    /// Lays out the scene at the largest zoom in `zooms` that fits. Uses a row, or a column in a portrait diagram,
    /// unless the other direction allows a much larger zoom.
    fn fit_at_largest_zoom(
        &self,
        zooms: RangeInclusive<f64>,
        detail: SceneDetailLevel,
    ) -> Option<ScenePositions> {
        let main = usize::from(self.size.0 < NARROW_WIDTH_PX && self.size.1 > 0.7 * self.size.0);
        let down_to = |main: usize, least: f64| {
            let all = std::iter::successors(Some(*zooms.end()), |zoom| Some(zoom * ZOOM_STEP));
            all.take_while(|zoom| *zoom >= least).find_map(|zoom| self.fit_along_axis(main, zoom, detail))
        };
        let usual = down_to(main, *zooms.start());
        let least = usual
            .as_ref()
            .map_or(*zooms.start(), |usual| usual.zoom * usual.sizes.scale * AXIS_SWITCH_ZOOM_GAIN);
        down_to(1 - main, least).or(usual)
    }

    /// Returns a layout with the element sizes for `zoom` but no positions yet. `card_rows_max` is `None` if nodes
    /// are drawn as plain circles.
    pub(super) fn empty_layout(&self, zoom: f64, card_rows_max: Option<usize>) -> ScenePositions {
        let (zoom, scale) = (zoom.max(1.0), zoom.min(1.0));
        let size = (self.size.0 / zoom, self.size.1 / zoom);
        let is_compact = self.shows_epochs_and_votes
            || self.size.0 < NARROW_WIDTH_PX
            || self.size.1 < 330.0 * self.zoom_max;
        let mut sizes = if is_compact { COMPACT_SIZES } else { REGULAR_SIZES }.scaled(scale);
        let (uses_plain_circles, card_rows_max) = (card_rows_max.is_none(), card_rows_max.unwrap_or(0));
        if uses_plain_circles {
            sizes.radius = PLAIN_CIRCLE_RADIUS * scale;
        } else if self.shows_epochs_and_votes {
            // A circle holds two lines, and a log entry shows its epoch.
            sizes.radius = sizes.font * if self.size.0 < NARROW_WIDTH_PX { 1.9 } else { 2.2 };
            sizes.log_slot.1 = sizes.log_slot.1.max(REGULAR_SIZES.log_slot.1 * scale);
        } else if self.is_live {
            sizes.radius = sizes.radius.max(sizes.font * 2.1);
        }
        if is_compact && self.size.0 >= NARROW_WIDTH_PX {
            sizes.card_width *= 1.08;
        }
        let node_shapes = vec![(Rect::default(), NodeShape::Server); self.name_widths_and_weights.len()];
        ScenePositions {
            zoom,
            size,
            sizes,
            is_compact,
            uses_plain_circles,
            card_rows_max,
            node_shapes,
            ..ScenePositions::default()
        }
    }

    /// Returns the number of clients that fit.
    pub(super) fn visible_client_count(&self, positions: &ScenePositions) -> usize {
        let most = if positions.is_compact { 3 } else { 4 };
        if positions.sizes.scale < CLIENTS_SCALE_MIN { 0 } else { self.client_sides.len().min(most) }
    }

    fn fit_along_axis(&self, main: usize, zoom: f64, detail: SceneDetailLevel) -> Option<ScenePositions> {
        let SceneDetailLevel { has_side_panel, may_squeeze_ring, card_rows_max } = detail;
        let mut positions = self.empty_layout(zoom, card_rows_max);
        let (sizes, size, cross) = (positions.sizes, [positions.size.0, positions.size.1], 1 - main);
        let (scale, room, clients) =
            (sizes.scale, size[cross] - 2.0 * MARGIN, self.visible_client_count(&positions));
        // On a phone, two clients have room in the corners above a ring.
        let in_corners =
            (main == 1 || may_squeeze_ring) && self.is_small_ring() && !self.may_flatten_ring(detail);
        let mut blocks = Vec::new();
        if clients > 0 && !in_corners {
            let cell = [sizes.client.0, sizes.client.1];
            let mut block =
                LayoutBlock::single(cell, 0.0, if main == 0 { (20.0, 110.0) } else { (8.0, 50.0) });
            block.points = pattern::member_positions(&Pattern::Line, clients, cross, clients);
            block.span[cross] = ((clients - 1) as f64 * (cell[cross] + 50.0)).min(room - cell[cross]);
            pattern::min_span_without_overlap(&block.points, cell, main, block.span[cross], false)?;
            blocks.push(block);
        }
        let first = blocks.len();
        for group in &self.groups {
            blocks.push(self.group_block(group, &mut positions, main, room, detail)?);
        }
        let side_panel = self.side_panel.filter(|_| has_side_panel);
        if let (Some((kind, card_rows_max)), Some(last)) = (side_panel, blocks.last_mut()) {
            last.min_and_preferred_gap = if main == 0 { (30.0, 90.0) } else { (6.0, 24.0) };
            let is_short = kind == SidePanelKind::Logs(5) && (may_squeeze_ring || self.groups.len() > 1);
            let kind = if is_short { SidePanelKind::Logs(4) } else { kind };
            blocks.push(side_panel_block(kind, card_rows_max, self, &sizes, main, room));
        }
        let areas = distribute_space(&mut blocks, main, size, scale)?;
        let centre = |block: &LayoutBlock, area: &Rect, point: &Vec2| {
            let along = |axis: usize| {
                block.padding_before[axis] + block.cell_size[axis] / 2.0 + point[axis] * block.span[axis]
            };
            (area.left() + along(0), area.top() + along(1) + block.node_y_offset)
        };
        if first > 0 {
            positions.clients = blocks[0]
                .points
                .iter()
                .map(|point| Rect::from_centre(centre(&blocks[0], &areas[0], point), sizes.client))
                .collect();
        } else {
            let y = areas[0].top() + sizes.client.1 / 2.0;
            let corners = [MARGIN + sizes.client.0 / 2.0, size[0] - MARGIN - sizes.client.0 / 2.0];
            positions.clients =
                corners.into_iter().take(clients).map(|x| Rect::from_centre((x, y), sizes.client)).collect();
        }
        for ((group, block), area) in self.groups.iter().zip(&blocks[first..]).zip(&areas[first..]) {
            for (node, point) in group.nodes.iter().zip(&block.points) {
                let (body, _) = &mut positions.node_shapes[node.index()];
                (body.x, body.y) = centre(block, area, point);
            }
            positions.groups.push(*area);
        }
        positions.side_panel = side_panel.and(areas.last().copied());
        if let Some(logs) = positions.side_panel.as_mut().filter(|_| may_squeeze_ring && main == 0) {
            // Place the clients above the logs.
            if logs.h + sizes.client.1 > room {
                return None;
            }
            logs.y += sizes.client.1 / 2.0;
            for (client, x) in
                positions.clients.iter_mut().zip([logs.x + logs.w / 4.0, logs.x - logs.w / 4.0])
            {
                (client.x, client.y) = (x, logs.top() - client.h / 2.0 - 6.0);
            }
        }
        Some(positions)
    }

    /// Sets the sizes of a group's nodes. Returns the cell size for one member, and the node's vertical offset from
    /// the centre of its cell.
    pub(super) fn size_group_nodes(
        &self,
        group: &GroupLayoutInput,
        positions: &mut ScenePositions,
        is_roomy: bool,
        has_chips: bool,
    ) -> (Vec2, f64) {
        let sizes = positions.sizes;
        let (scale, rows) = (sizes.scale, group.card_rows.min(positions.card_rows_max));
        let body = if positions.uses_plain_circles { NodeShape::Server } else { group.node_shape };
        let is_named = self.name_widths_and_weights.len() <= NAMED_CIRCLES_MAX && scale >= READABLE_SCALE_MIN;
        let mut cell: Vec2 = [0.0; 2];
        let weights =
            group.nodes.iter().map(|node| f64::from(self.name_widths_and_weights[node.index()].1.max(1)));
        let (lightest, heaviest) =
            weights.fold((f64::MAX, 1.0), |(least, most), own| (own.min(least), own.max(most)));
        for node in group.nodes.iter() {
            let (name, weight) = self.name_widths_and_weights[node.index()];
            // The area grows with the weight, as far as there is room.
            let weight = f64::from(weight.max(1));
            let whole_name = name.min(NAME_MAX) * FONT_SIZE_MIN;
            let size = if positions.uses_plain_circles {
                let wide = if is_named {
                    (name.min(7.0) * (FONT_SIZE_MIN + 2.0) + 2.0).max(whole_name)
                } else {
                    0.0
                };
                (wide.max(2.0 * sizes.radius), 2.0 * sizes.radius)
            } else if body == NodeShape::Server {
                let most = if self.shows_epochs_and_votes || self.is_live {
                    1.15
                } else if self.is_figure {
                    1.75
                } else {
                    1.45
                };
                let height = 2.0 * sizes.radius * (weight / lightest).sqrt().min(most);
                let wide = (name * (sizes.font + 2.0) + 20.0 * scale).min(10.0 * sizes.font);
                (height.max(wide).max(whole_name), height)
            } else {
                let rim = if body == NodeShape::Storage { 24.0 } else { 6.0 };
                let height = sizes.header_height
                    + rows as f64 * sizes.row_height
                    + group.progress_bars as f64 * sizes.progress_bar_height
                    + rim * scale;
                let wide = if is_roomy { sizes.card_width * 1.41 } else { sizes.card_width };
                let figure = if body == NodeShape::Client { 1.5 * sizes.font } else { 0.0 };
                let head = whole_name + figure + if positions.is_compact { 16.0 } else { 28.0 } * scale - 3.0;
                ((wide * (weight / heaviest).max(0.76)).max(8.0 * FONT_SIZE_MIN).max(head), height)
            };
            positions.node_shapes[node.index()] = (Rect::from_centre((0.0, 0.0), size), body);
            cell = [cell[0].max(size.0), cell[1].max(size.1)];
        }
        // A server has a crown above it, and its role and chips below.
        let (above, below, beside) = match (positions.uses_plain_circles, body == NodeShape::Server) {
            (true, _) if is_named => (9.0 * scale, 2.0 * scale, 4.0 * scale),
            (true, _) => (2.0 * scale, 2.0 * scale, 4.0 * scale),
            (false, true) => {
                let lines = if positions.is_compact || self.is_live { 1.45 } else { 2.4 }
                    + if rows > 0 || has_chips { 1.9 } else { 0.0 };
                (20.0 * scale, lines * sizes.font, 30.0 * scale)
            }
            (false, false) if self.is_figure => (4.0 * scale, 4.0 * scale, 14.0 * scale),
            (false, false) => (7.0 * scale, 7.0 * scale, 14.0 * scale),
        };
        ([cell[0] + beside, cell[1] + above + below], (above - below) / 2.0)
    }

    /// Sizes a group's nodes and returns its layout block, or `None` if it needs more than `room` across the main axis.
    fn group_block(
        &self,
        need: &GroupLayoutInput,
        places: &mut ScenePositions,
        main: usize,
        room: f64,
        detail @ SceneDetailLevel { has_side_panel: has_aside, may_squeeze_ring: is_squeezed, .. }: SceneDetailLevel,
    ) -> Option<LayoutBlock> {
        let (sizes, cross, count) = (places.sizes, 1 - main, need.nodes.len());
        let scale = sizes.scale;
        let mut pattern = need.arrangement.clone();
        // A ring of three nodes would leave no room for another group and the logs below it.
        let is_crowded = count == 3
            && self.groups.len() == 2
            && matches!(self.side_panel, Some((SidePanelKind::Logs(_), _)));
        if pattern == Pattern::Ring && (need.is_boxed || is_crowded) && main == 1 || count < 3 {
            pattern = Pattern::Line;
        }
        // In a figure, a few proposers or acceptors form a single line, with room for long values.
        let is_short =
            self.is_figure && count <= 3 && matches!(self.side_panel, Some((SidePanelKind::ChosenValue, _)));
        let is_roomy =
            places.is_compact && pattern == Pattern::Line && if main == 1 { count <= 2 } else { is_short };
        let has_chips = !has_aside && !need.nodes.and(self.nodes_with_logs).is_empty();
        let (cell, drop) = self.size_group_nodes(need, places, is_roomy, has_chips);
        let inset = if need.is_boxed { sizes.box_padding } else { 0.0 };
        let foot = need.footer_rows.min(places.card_rows_max) as f64 * (sizes.row_height + 3.0);
        let before = [inset, if need.has_title { sizes.title_height } else { inset }];
        let after = [inset, inset / 2.0 + foot];
        let room = if is_short && main == 0 { room + 1.5 * MARGIN } else { room };
        let across = room - before[cross] - after[cross] - cell[cross];
        let abreast = if is_short { count } else { (across / cell[cross]).max(0.0) as usize + 1 };
        let points = pattern::member_positions(&pattern, count, cross, abreast);
        let is_ring = matches!(pattern, Pattern::Ring | Pattern::Wheel);
        let wanted = |axis: usize| match (is_ring, need.is_boxed) {
            (true, false) if is_squeezed && main == 0 => SQUEEZED_RING_SCALE_AND_HEIGHT.1,
            (true, false) => count as f64 * 80.0,
            (true, true) => count as f64 * 42.0,
            // Leave room for a label between two servers.
            (false, false) if need.node_shape == NodeShape::Server && count <= 3 => {
                pattern::span_for_spacing(&points, axis, cell[axis] + 96.0)
            }
            (false, _) => pattern::span_for_spacing(&points, axis, cell[axis] + 44.0),
        };
        let mut span = [0.0; 2];
        span[cross] = Some(wanted(cross).min(across)).filter(|span| *span >= 0.0)?;
        let least =
            pattern::min_span_without_overlap(&points, cell, main, span[cross], places.uses_plain_circles)?;
        // On a phone, cards above a log table need the height for their rows.
        let needs_height = places.is_compact
            && need.node_shape == NodeShape::Card
            && matches!(self.side_panel, Some((SidePanelKind::Logs(_), _)));
        let is_flat = self.may_flatten_ring(detail) || self.is_live || needs_height;
        let aspect = [0.8, if is_flat { 0.3 } else { 0.55 }][main];
        span[main] = if is_ring && !is_squeezed { least.max(span[cross] * aspect) } else { least };
        let roomy = if is_ring { (span[cross] * [1.35, 1.0][main]).max(least * 1.7) } else { wanted(main) };
        let gap = match (main, places.uses_plain_circles) {
            (_, true) => (16.0, 60.0),
            (0, false) if is_crowded => (50.0, 250.0),
            (0, false) => (110.0, 250.0),
            (_, false) => (34.0, 90.0),
        };
        let want = (roomy - span[main]).max(0.0);
        let mut part = LayoutBlock {
            points,
            cell_size: cell,
            node_y_offset: drop,
            padding_before: before,
            padding_after: after,
            span,
            preferred_extra_span: want,
            min_and_preferred_gap: gap,
        };
        if foot > 0.0 {
            // The footer has its own minimum width.
            let lacking = ([330.0 * scale, room][main] - part.extent(0)).max(0.0) / 2.0;
            (part.padding_before[0], part.padding_after[0]) = (inset + lacking, inset + lacking);
        }
        Some(part)
    }
}

/// Returns the layout block for the side panel.
pub(super) fn side_panel_block(
    kind: SidePanelKind,
    rows: usize,
    input: &LayoutInput,
    sizes: &ElementSizes,
    main: usize,
    room: f64,
) -> LayoutBlock {
    let (slot, rows, font) = (sizes.log_slot, rows as f64, sizes.font);
    // A row of a log is at least as high as a chip.
    let low = 1.85 * font;
    let (cell, want) = match (kind, main) {
        (SidePanelKind::Logs(slots), 0) => {
            let height = (3.7 * font + rows * slot.1).min(room).max(3.7 * font + rows * low);
            // A long name takes no room from the slots.
            let surplus = input
                .name_widths_and_weights
                .iter()
                .fold(0.0, |most, (name, _)| (name.min(NAME_MAX) - 7.0).max(most));
            ([surplus * 2.0 * FONT_SIZE_MIN + 3.7 * font + f64::from(slots) * slot.0, height], 4.0 * slot.0)
        }
        (SidePanelKind::Logs(_), _) => {
            // The legend of a live run has a second line.
            let legend = if input.is_live { 1.2 * font } else { 0.0 };
            ([room.min(60.0 + 12.0 * slot.0), 3.2 * font + rows * low + legend], rows * 8.0)
        }
        (SidePanelKind::ChosenValue, 0) => ([8.5 * font, 96.0], 0.0),
        (SidePanelKind::ChosenValue, _) => ([220.0, 2.4 * font], 0.0),
        (SidePanelKind::ValueChart, 0) => ([260.0 * sizes.scale, room.min(320.0)], 140.0),
        (SidePanelKind::ValueChart, _) => ([room.min(480.0), 130.0], 60.0),
        (SidePanelKind::SignedVotes, 0) => ([20.0 * font, room.min(380.0)], 110.0),
        (SidePanelKind::SignedVotes, _) => ([room.min(480.0), 15.0 * font], 60.0),
    };
    LayoutBlock::single(cell, want, (0.0, 0.0))
}

/// Gives every block and gap the same fraction of its preferred extra space. Returns the bounds of each block, or
/// `None` if they do not fit.
fn distribute_space(blocks: &mut [LayoutBlock], main: usize, size: Vec2, scale: f64) -> Option<Vec<Rect>> {
    blocks.iter_mut().for_each(|block| block.min_and_preferred_gap.0 *= scale);
    blocks.last_mut()?.min_and_preferred_gap = (0.0, 0.0);
    let least: f64 = blocks.iter().map(|block| block.extent(main) + block.min_and_preferred_gap.0).sum();
    let wanted: f64 = blocks
        .iter()
        .map(|block| {
            block.preferred_extra_span + block.min_and_preferred_gap.1 - block.min_and_preferred_gap.0
        })
        .sum();
    let spare = size[main] - 2.0 * MARGIN - least;
    if spare < 0.0 || blocks.iter().any(|block| block.extent(1 - main) > size[1 - main]) {
        return None;
    }
    let share = (spare / wanted.max(1.0)).min(1.0);
    let mut at = MARGIN + (spare - share * wanted) / 2.0;
    let area = |block: &mut LayoutBlock| {
        block.span[main] += share * block.preferred_extra_span;
        let mut centre = size.map(|length| length / 2.0);
        centre[main] = at + block.extent(main) / 2.0;
        at += block.extent(main)
            + block.min_and_preferred_gap.0
            + share * (block.min_and_preferred_gap.1 - block.min_and_preferred_gap.0);
        Rect::from_centre((centre[0], centre[1]), (block.extent(0), block.extent(1)))
    };
    Some(blocks.iter_mut().map(area).collect())
}

impl ScenePositions {
    /// Returns the bounds of the whole diagram.
    pub(crate) fn bounds(&self) -> Rect {
        Rect::from_corners((0.0, 0.0), self.size)
    }

    pub(crate) fn node_bounds(&self, node: NodeId) -> Rect {
        self.node_shapes.get(node.index()).map(|(body, _)| *body).unwrap_or_default()
    }

    /// Returns the point of a node's outline that faces another node.
    pub(crate) fn edge_towards(&self, from: NodeId, to: NodeId) -> Point {
        let body = self.node_bounds(from);
        body.edge_point(direction(body.centre(), self.node_bounds(to).centre()), self.is_round(from))
    }

    /// Whether a node is a circle.
    pub(crate) fn is_round(&self, node: NodeId) -> bool {
        self.node_shapes.get(node.index()).is_some_and(|(_, body)| *body == NodeShape::Server)
    }
}
