//! The cluster diagram. Draws a point in a run as a scene, a sequence diagram or a quorum view, and hit-tests the
//! result. The playground, `quorate render`, posters and thumbnails all use this module.
//!
//! A scene that stands still, such as a story's step or an image, is *annotated*: quorums are bands with labels, and
//! messages are arrows whose labels are placed where there is room. In any other scene, only messages and timers move.

mod arrows;
mod aside;
mod background;
mod bodies;
mod labels;
mod mentions;
mod primitives;
mod quorum_row;
mod room;
mod sequence;
mod sites;
mod stakes;
mod versions;

pub(super) use arrows::MessageArrow;
pub use mentions::{DiagramMention, find_mentions};
pub use sequence::{CrashPosition, FigureSamples, SequenceDrawing, StillSequence};

use super::{Pen, Shape, round};
use crate::model::late::{FunctionTable, LazyTable};
use crate::model::picture::Layout;
use crate::model::{ClientId, Lang, NodeId, NodeSet, Time};
use crate::scenario::View;
use crate::sim::{Frame, MessageName, SimulatedRun};
use crate::view::scene::aside::SceneSidePanel;
use crate::view::scene::geometry::{Point, Rect, distance_to_segment, lerp_point};
use crate::view::scene::positions::{LayoutInput, ScenePositions};
use crate::view::scene::stakes::StakePanel;
use crate::view::scene::wording::SceneFormatter;
use crate::view::scene::{DETAILED_NODES_MAX, QuorumViewMode, Scene};
use arrows::MessageLayer;
use room::{COVER_BORDER_COST, LabelPlacer};

/// The distance within which a tap hits a link or a partition line.
const TAP_RADIUS_PX: f64 = 14.0;

/// The sequence of numeric values that each node has held.
type ValueSeries = [(NodeId, Vec<f64>)];

/// A drawing and the positions of its nodes.
type PlacedDrawing = (ScenePositions, Drawing);

/// Drawing functions that are loaded lazily, because the playground's first frame does not need them.
struct LazyPainters {
    draw_quorum_row: fn(&SceneFormatter, &Scene, Point) -> Option<PlacedDrawing>,
    draw_sites: fn(&mut DrawingBuilder) -> (Vec<Shape>, Vec<InteractiveItem>),
    draw_partition: fn(&mut DrawingBuilder) -> (Shape, Shape),
    draw_quorums: fn(&mut DrawingBuilder) -> (Shape, Shape),
    lay_out_arrows: fn(&mut MessageLayer, &MessageLayer, bool, LabelPlacer, Time),
    draw_stakes: fn(&mut DrawingBuilder, &StakePanel, &Rect) -> Vec<Shape>,
    draw_value_chart: fn(&mut DrawingBuilder, &ValueSeries, usize, &Rect) -> Vec<Shape>,
    annotate_log_tails: fn(&mut DrawingBuilder) -> Vec<Shape>,
    draw_versions: fn(&mut DrawingBuilder) -> Vec<Shape>,
}

impl FunctionTable for LazyPainters {
    const TABLE: &'static Self = &Self {
        draw_quorum_row: quorum_row::draw,
        draw_sites: |sheet| sheet.draw_sites(),
        draw_partition: |sheet| sheet.draw_partition(),
        draw_quorums: |sheet| sheet.draw_quorums(),
        lay_out_arrows: MessageLayer::lay_out,
        draw_stakes: |sheet, stakes, area| sheet.draw_stakes(stakes, area),
        draw_value_chart: |sheet, lines, changes, area| sheet.draw_value_chart(lines, changes, area),
        annotate_log_tails: |sheet| sheet.annotate_log_tails(),
        draw_versions: |sheet| sheet.draw_versions(),
    };
}

static LAZY_PAINTERS: LazyTable<LazyPainters> = LazyTable::empty();

/// Draws a whole sequence diagram. It has its own table, because embeds do not need it.
struct SequencePainter(fn(&SceneFormatter, &DiagramInput) -> Drawing);

impl FunctionTable for SequencePainter {
    const TABLE: &'static Self = &Self(sequence::draw);
}

static SEQUENCE_PAINTER: LazyTable<SequencePainter> = LazyTable::empty();

/// Registers the lazily loaded functions, which makes all views available when the wasm is split into parts.
pub fn fill() {
    SEQUENCE_PAINTER.register();
    crate::view::register_round_describer();
    register_scene_painters();
}

/// Like [`fill`], but without the Sequence view.
pub fn register_scene_painters() {
    LAZY_PAINTERS.register();
    crate::tell::register_lazy_functions();
    crate::view::scene::register_scene_builders();
}

/// The input for drawing a diagram: a point in a run, and the display options.
#[derive(Clone, Copy)]
pub struct DiagramInput<'a> {
    /// The layout of the run's scenario.
    pub layout: &'a Layout,
    /// The run, positioned at the point to draw.
    pub run: &'a dyn SimulatedRun,
    /// The state of the cluster at the time being drawn.
    pub frame: &'a Frame,
    /// The language of the texts.
    pub lang: Lang,
    /// The width and height of the picture, in pixels.
    pub size: (f64, f64),
    /// The maximum zoom. At zoom 1, ordinary text is 15 px high. Text is never smaller than 11 px.
    pub zoom: f64,
    /// The kind of diagram to draw.
    pub view: View,
    /// Whether a story is being narrated, in which case heartbeats and idle roles are hidden.
    pub is_told: bool,
    /// The nodes to highlight because the caption refers to them.
    pub shown: NodeSet,
    /// Whether the caption says that the highlighted nodes acted incorrectly. If so, they are marked like the nodes
    /// in a violation.
    pub blames_shown_nodes: bool,
    /// The index of a violation whose nodes and quorums are highlighted.
    pub violation: Option<usize>,
    /// The selected message.
    pub message: Option<MessageName>,
    /// The nodes that count as down in [`View::Quorums`]. In a figure, these are the nodes whose up or down state
    /// is inverted relative to `frame`.
    pub down: NodeSet,
    /// For each of the two candidate quorums that the reader can edit in a figure, the nodes whose membership was
    /// toggled. `None` if the quorums are not editable.
    pub toggled_quorum_members: Option<[NodeSet; 2]>,
    /// Whether the quorum view has buttons that change each node's votes.
    pub has_steppers: bool,
    /// Whether a bar beside the picture shows the votes, so that the picture needs no bars of its own.
    pub has_votes_beside: bool,
    /// Whether a table beside the picture shows the logs, so that the picture leaves them out.
    pub has_logs_beside: bool,
    /// Whether the picture is a small figure in another page, which must explain itself.
    pub is_figure: bool,
    /// Whether a figure of [`View::Quorums`] always shows how two quorums overlap, instead of one quorum and the
    /// nodes that may crash.
    pub shows_quorum_overlap: bool,
    /// Whether a narrated scene shows each server's epoch and vote. Defaults to whether the story narrates votes.
    pub shows_voters: bool,
    /// Whether the run is live. Its scene shows heartbeats and each server's epoch, even if it is narrated.
    pub is_live: bool,
    /// For a scene without annotations, the nodes whose votes the current round has counted, and their hue. It is
    /// `None` for an annotated scene.
    pub counted: Option<(NodeSet, u8)>,
    /// Whether the run is playing. Messages then come and go too quickly to get the focus.
    pub is_playing: bool,
    /// Whether messages stay halfway along their paths, which is then where they get the focus.
    pub prefers_reduced_motion: bool,
    /// The logical clocks to show in [`View::Sequence`].
    pub clocks: Clocks,
    /// The step in the sequence view whose causal past is highlighted.
    pub step: Option<SequenceStepId>,
    /// The selected round or reply in the sequence view.
    pub selected: Option<TapTarget>,
    /// The part of the run that the sequence view shows.
    pub excerpt: SequenceExcerpt<'a>,
    /// Whether time runs downwards in the sequence view even if the picture is wide.
    pub is_sequence_vertical: bool,
}

/// The part of a run that a sequence diagram shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SequenceExcerpt<'a> {
    /// The start time, or `None` to start after the cluster's start-up.
    pub since: Option<Time>,
    /// The comma-separated names of the messages to omit.
    pub hidden_messages: &'a str,
}

/// Identifies an event in a sequence diagram by the index of its participant's lane and its simulated time.
pub type SequenceStepId = (usize, Time);

/// The logical clocks that a sequence diagram shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Clocks {
    /// No clocks.
    #[default]
    None,
    /// Lamport clocks.
    Lamport,
    /// Vector clocks.
    Vector,
}

impl<'a> DiagramInput<'a> {
    /// Creates the input for a fully detailed scene of the given size.
    #[must_use]
    pub fn new(
        layout: &'a Layout,
        run: &'a dyn SimulatedRun,
        frame: &'a Frame,
        lang: Lang,
        size: (f64, f64),
    ) -> Self {
        let (shown, down, violation, message, step) = Default::default();
        let (view, clocks, is_told, has_steppers) = Default::default();
        Self {
            layout,
            run,
            frame,
            lang,
            size,
            zoom: 1.0,
            view,
            is_told,
            shown,
            blames_shown_nodes: false,
            violation,
            message,
            down,
            toggled_quorum_members: None,
            has_steppers,
            has_votes_beside: false,
            has_logs_beside: false,
            is_figure: false,
            shows_quorum_overlap: false,
            is_live: false,
            counted: None,
            is_playing: false,
            prefers_reduced_motion: false,
            shows_voters: layout.narrates_votes,
            clocks,
            step,
            selected: None,
            excerpt: SequenceExcerpt::default(),
            is_sequence_vertical: false,
        }
    }
}

/// An element of the diagram that can be clicked or tapped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TapTarget {
    /// A node.
    Node(NodeId),
    /// A client of the scenario.
    Client(ClientId),
    /// The link between two nodes.
    Link(NodeId, NodeId),
    /// The line that marks a partition.
    Wall,
    /// A message in flight.
    Message(MessageName),
    /// The button that adds a vote to a node (`true`) or removes one (`false`).
    Votes(NodeId, bool),
    /// An event on a participant's lane in the sequence diagram.
    Step(SequenceStepId),
    /// A site, such as a data centre, identified by its index in the scenario's sites.
    Site(usize),
    /// The network link between two sites, identified by their indices.
    Trunk(usize, usize),
    /// A node's reply in the sequence diagram, identified by the event in which the node decided on it.
    Reply(u32),
    /// A round in the sequence diagram, identified by the index of its first trace record.
    Round(usize),
    /// The checkbox that adds a node to one of the two candidate quorums in a figure. The number is the quorum's
    /// index, 0 or 1.
    GroupCheckbox(NodeId, usize),
}

/// An interactive element of the diagram, with its shape and accessible name.
#[derive(Clone, Debug, PartialEq)]
pub struct InteractiveItem {
    /// The element that this item represents.
    pub target: TapTarget,
    /// The item's name for screen readers.
    pub name: String,
    /// A group that contains the item's shapes.
    pub shape: Shape,
}

/// The static layers of a diagram, which exclude the moving messages. Coordinates are in unzoomed drawing units.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Drawing {
    /// The number of pixels per drawing unit.
    pub zoom: f64,
    /// The layers below the messages.
    pub under: Vec<Shape>,
    /// The interactive items, which are drawn above the messages.
    pub things: Vec<InteractiveItem>,
    /// The text layers, which are drawn on top.
    pub over: Vec<Shape>,
    /// Sentences that describe the layers for screen readers.
    pub spoken: Vec<String>,
}

/// The diagram of a run. It persists between frames, so that nodes and labels keep their positions.
#[derive(Default)]
pub struct ClusterDiagram {
    scene: Scene,
    layout_input: LayoutInput,
    positions: ScenePositions,
    /// The highlighted nodes, the nodes blamed for a violation, and the language.
    highlights: (NodeSet, NodeSet, Lang),
    label_placer: LabelPlacer,
    arrows: MessageLayer,
    drawing: Drawing,
    /// The number of interactive items that are not messages.
    static_item_count: usize,
}

impl ClusterDiagram {
    /// Updates the diagram to show a point in a run. Returns whether the [drawing](Self::drawing) changed.
    pub fn set(&mut self, sight: &DiagramInput) -> bool {
        let words = SceneFormatter::new(sight.run, sight.layout, sight.lang);
        if sight.view == View::Sequence {
            let drawing = SEQUENCE_PAINTER.get().map(|draw| draw.0(&words, sight)).unwrap_or_default();
            return self.replace_drawing(ScenePositions::default(), drawing);
        }
        let is_quorum_view = sight.view == View::Quorums;
        let subject = match (sight.is_figure, sight.shows_quorum_overlap) {
            (false, _) => QuorumViewMode::Interactive,
            (true, true) => QuorumViewMode::Overlap,
            (true, false) => QuorumViewMode::FaultTolerance,
        };
        let scene = match is_quorum_view {
            true => Scene::quorums_only(
                &words,
                sight.frame,
                sight.down,
                sight.toggled_quorum_members.map_or(subject, QuorumViewMode::EditableGroups),
            ),
            false => build_scene(&words, sight),
        };
        let painters = LAZY_PAINTERS.get().filter(|_| sight.is_figure && is_quorum_view);
        if let Some((places, drawing)) =
            painters.and_then(|painters| (painters.draw_quorum_row)(&words, &scene, sight.size))
        {
            return self.replace_drawing(places, drawing);
        }
        let has_steppers = is_quorum_view && sight.has_steppers;
        let needs = LayoutInput::from_scene(&scene, sight.size, sight.zoom, has_steppers);
        let accused = sight.violation.and_then(|place| sight.run.violations().get(place));
        let accused =
            accused.map(|broken| broken.witness.nodes).or(sight.blames_shown_nodes.then_some(sight.shown));
        let marks = (sight.shown, accused.unwrap_or_default(), sight.lang);
        let is_new = (&needs, &scene, marks) != (&self.layout_input, &self.scene, self.highlights);
        if needs != self.layout_input {
            (self.positions, self.arrows) = (needs.compute_positions(), MessageLayer::default());
            self.layout_input = needs;
        }
        let old = std::mem::take(&mut self.arrows);
        if !is_quorum_view {
            self.arrows.update(&words, sight, &scene, &self.positions);
        }
        if is_new {
            (self.scene, self.highlights) = (scene, marks);
            self.draw(&words, has_steppers, sight.frame.at);
        }
        if let Some(painters) = LAZY_PAINTERS.get().filter(|_| self.arrows.is_annotated) {
            (painters.lay_out_arrows)(
                &mut self.arrows,
                &old,
                is_new,
                self.label_placer.clone(),
                sight.frame.at,
            );
        }
        let messages = if sight.is_playing { Vec::new() } else { self.arrows.focusable_items(&words, sight) };
        let have_moved = self.drawing.things[self.static_item_count..] != messages;
        self.drawing.things.truncate(self.static_item_count);
        self.drawing.things.extend(messages);
        is_new || have_moved
    }

    /// Replaces the drawing and discards all state from the previous one. Returns whether the drawing changed.
    fn replace_drawing(&mut self, positions: ScenePositions, drawing: Drawing) -> bool {
        let is_new = drawing != self.drawing;
        *self = Self { positions, drawing, ..Self::default() };
        is_new
    }

    fn draw(&mut self, formatter: &SceneFormatter, has_steppers: bool, now: Time) {
        let Self { scene, positions, highlights: (shown, accused, _), .. } = &*self;
        let mut builder = DrawingBuilder {
            formatter,
            scene,
            positions,
            label_placer: self.label_placer.for_next_frame(positions.bounds()),
            drawing: Drawing::default(),
        };
        if positions.node_shapes.len() == scene.nodes.len() {
            let mut groups = builder.draw_groups();
            let (sites, site_items) =
                LAZY_PAINTERS.get().map(|painters| (painters.draw_sites)(&mut builder)).unwrap_or_default();
            builder.draw_nodes(*shown, *accused, has_steppers);
            let aside = builder.draw_side_panel();
            builder.draw_clients();
            positions
                .partition_line
                .iter()
                .for_each(|ends| builder.label_placer.add_line((*ends).into(), COVER_BORDER_COST, None));
            if self.arrows.is_annotated {
                self.arrows.register_obstacles(&mut builder.label_placer, now);
            }
            let notes = builder.draw_server_labels(has_steppers);
            let [(sides, verdicts), (quorums, captions)] = match LAZY_PAINTERS.get() {
                Some(painters) => {
                    [painters.draw_partition, painters.draw_quorums].map(|draw| draw(&mut builder))
                }
                None => [(); 2].map(|()| (Shape::group("", Vec::new()), Shape::group("", Vec::new()))),
            };
            let (links, delays) = builder.draw_links();
            builder.drawing.things.extend(site_items);
            groups.inside.extend(sites);
            builder.drawing.under = vec![groups, sides, quorums, builder.draw_counted_halos(), links, aside];
            builder.drawing.over = vec![notes, verdicts, captions, delays];
        }
        let DrawingBuilder { mut label_placer, drawing, .. } = builder;
        label_placer.clear_arrows_and_previous_labels();
        (self.static_item_count, self.label_placer, self.drawing) =
            (drawing.things.len(), label_placer, Drawing { zoom: positions.zoom.max(0.01), ..drawing });
    }

    /// Returns the current drawing.
    #[must_use]
    pub const fn drawing(&self) -> &Drawing {
        &self.drawing
    }

    /// Draws the messages and timers, in drawing units. The frame may be slightly later than the one passed to
    /// `set`. If `is_still` is set for reduced motion, messages are drawn halfway along their paths.
    pub fn paint(&self, pen: &mut impl Pen, sight: &DiagramInput, is_still: bool) {
        if sight.view == View::Scene && self.positions.node_shapes.len() == sight.frame.nodes.len() {
            self.arrows.paint(pen, sight, &self.positions, &self.label_placer, is_still);
        }
    }

    /// Returns the complete diagram, including its messages, as a still image in pixel coordinates.
    #[must_use]
    pub fn still_image(&self, sight: &DiagramInput) -> Shape {
        let (drawing, mut strokes) = (&self.drawing, super::svg::SvgPen::default());
        self.paint(&mut strokes, sight, false);
        let shapes =
            [drawing.under.clone(), strokes.shapes, drawing.node_and_client_shapes(), drawing.over.clone()]
                .concat();
        Shape::group("pic-stage", vec![drawing.scale_to_pixels(shapes)])
    }

    pub(super) fn arrows(&self) -> &[MessageArrow] {
        &self.arrows.arrows
    }

    /// Returns the message, partition line or link at a point given in pixels. Links are found even if they are not
    /// drawn.
    #[must_use]
    pub fn hit_test(&self, sight: &DiagramInput, is_still: bool, (x, y): (f64, f64)) -> Option<TapTarget> {
        let ScenePositions { zoom, node_shapes, partition_line, .. } = &self.positions;
        if sight.view != View::Scene || node_shapes.len() != sight.frame.nodes.len() {
            return None;
        }
        let (point, reach) = ((x / zoom, y / zoom), TAP_RADIUS_PX / zoom);
        let message =
            self.arrows.hit_test(sight, &self.positions, is_still, point, reach).map(TapTarget::Message);
        let partition_line = || {
            partition_line
                .iter()
                .any(|(from, to)| distance_to_segment(point, *from, *to) <= reach)
                .then_some(TapTarget::Wall)
        };
        let link = || {
            let nodes =
                NodeId::all(if node_shapes.len() <= DETAILED_NODES_MAX { node_shapes.len() } else { 0 });
            let pairs = nodes.flat_map(|one| {
                sight
                    .run
                    .neighbours(one)
                    .iter()
                    .filter(move |other| one < *other)
                    .map(move |other| (one, other))
            });
            let far = |(one, other): (NodeId, NodeId)| {
                (
                    distance_to_segment(
                        point,
                        self.positions.node_bounds(one).centre(),
                        self.positions.node_bounds(other).centre(),
                    ),
                    TapTarget::Link(one, other),
                )
            };
            pairs
                .map(far)
                .filter(|(far, _)| *far <= reach)
                .min_by(|one, other| one.0.total_cmp(&other.0))
                .map(|(_, link)| link)
        };
        message.or_else(partition_line).or_else(link)
    }

    /// Returns a target's bounds in pixels, as left, top, width and height.
    #[must_use]
    pub fn area(&self, sight: &DiagramInput, target: TapTarget) -> Option<[f64; 4]> {
        let places = &self.positions;
        let spot = |point: Point| Rect::from_centre(point, (16.0, 16.0));
        let area = match target {
            TapTarget::Node(node) | TapTarget::Votes(node, _) | TapTarget::GroupCheckbox(node, _) => {
                places.node_shapes.get(node.index())?.0
            }
            TapTarget::Client(id) => {
                *places.clients.get(self.scene.clients.iter().position(|client| client.id == id)?)?
            }
            TapTarget::Link(one, other) => {
                let [one, other] = [one, other].map(|node| places.node_bounds(node));
                spot(((one.x + other.x) / 2.0, (one.y + other.y) / 2.0))
            }
            TapTarget::Wall => spot(places.partition_line.first()?.0),
            TapTarget::Message(name) => self.arrows.message_bounds(sight, places, name)?,
            TapTarget::Step(_) | TapTarget::Reply(_) | TapTarget::Round(_) => return None,
            TapTarget::Site(site) => self.site_bounds(site)?,
            TapTarget::Trunk(one, other) => {
                spot(lerp_point(self.site_bounds(one)?.centre(), self.site_bounds(other)?.centre(), 0.5))
            }
        };
        Some([area.left(), area.top(), area.w, area.h].map(|length| length * places.zoom))
    }

    fn site_bounds(&self, site: usize) -> Option<Rect> {
        self.positions.sites.iter().find(|(own, _)| *own == site).map(|(_, area)| *area)
    }

    /// Returns the node at a point given in pixels, or the site there if there is no node.
    #[must_use]
    pub fn node_or_site_at(&self, (x, y): (f64, f64)) -> Option<TapTarget> {
        let ScenePositions { zoom, node_shapes, sites, .. } = &self.positions;
        let point = (x / zoom, y / zoom);
        let node = node_shapes.iter().position(|(body, _)| body.contains(point));
        let site =
            || sites.iter().find(|(_, area)| area.contains(point)).map(|(site, _)| TapTarget::Site(*site));
        node.map(|node| TapTarget::Node(NodeId::at(node))).or_else(site)
    }

    /// The centre of a node, in pixels.
    #[must_use]
    pub fn centre(&self, node: NodeId) -> (f64, f64) {
        let body = self.positions.node_bounds(node);
        (body.x * self.positions.zoom, body.y * self.positions.zoom)
    }

    /// Returns an SVG path, in drawing units, of the working links of `node` that the scene leaves out.
    #[must_use]
    pub fn undrawn_links(&self, sight: &DiagramInput, node: NodeId) -> String {
        let (places, nodes) = (&self.positions, &sight.frame.nodes);
        let is_shown =
            sight.view == View::Scene && !sight.is_figure && places.node_shapes.len() == nodes.len();
        let Some(own) = nodes.get(node.index()).filter(|_| is_shown && nodes.len() <= DETAILED_NODES_MAX)
        else {
            return String::new();
        };
        let is_drawn = |peer: NodeId| {
            self.scene.links.iter().any(|link| [(node, peer), (peer, node)].contains(&(link.from, link.to)))
        };
        let edge = |from, to| places.edge_towards(from, to);
        let peers = sight
            .run
            .neighbours(node)
            .minus(own.unreachable)
            .iter()
            .filter(|peer| *peer != node && !is_drawn(*peer));
        peers.map(|peer| primitives::polyline_path([edge(node, peer), edge(peer, node)])).collect()
    }

    /// Returns the nodes to the left of the line from `from` to `to`, which are given in pixels.
    #[must_use]
    pub fn nodes_left_of(&self, from: (f64, f64), to: (f64, f64)) -> NodeSet {
        let is_left = |node: &NodeId| {
            let (x, y) = self.centre(*node);
            (to.0 - from.0) * (y - from.1) < (to.1 - from.1) * (x - from.0)
        };
        NodeId::all(self.positions.node_shapes.len()).filter(is_left).collect()
    }

    /// Returns the sides of the displayed partition, or an empty list if there is none.
    #[must_use]
    pub fn sides(&self) -> Vec<NodeSet> {
        self.scene.partition_sides.iter().map(|side| side.nodes).collect()
    }
}

/// Builds the scene of [`View::Scene`].
fn build_scene(words: &SceneFormatter, sight: &DiagramInput) -> Scene {
    let (frame, is_annotated) = (sight.frame, sight.counted.is_none());
    let mut scene = Scene::from_frame(words, frame, sight.is_told);
    if is_annotated {
        scene.annotate(words, frame, sight.violation);
    }
    if sight.is_figure {
        scene.simplify(words, frame);
    } else if sight.shows_voters && sight.is_told {
        scene.add_votes(words, frame);
    }
    if sight.is_live || scene.shows_epochs_and_votes {
        scene.add_epochs(words, frame);
    }
    if sight.has_votes_beside {
        scene.replace_stake_bars_with_quorums();
    }
    if sight.is_live {
        scene.make_live(words, frame);
    }
    if sight.has_logs_beside && matches!(scene.side_panel, SceneSidePanel::Logs(_)) {
        (scene.side_panel, scene.log_tails) = (SceneSidePanel::Nothing, Vec::new());
    }
    if let Some(counted) = sight.counted {
        (scene.quorums, scene.counted) = (Default::default(), counted);
    }
    scene
}

impl Drawing {
    pub(super) fn node_and_client_shapes(&self) -> Vec<Shape> {
        let is_seen =
            |thing: &&InteractiveItem| matches!(thing.target, TapTarget::Node(_) | TapTarget::Client(_));
        self.things.iter().filter(is_seen).map(|thing| thing.shape.clone()).collect()
    }

    /// Wraps shapes in a group that scales drawing units to pixels.
    pub(super) fn scale_to_pixels(&self, shapes: Vec<Shape>) -> Shape {
        Shape::group("", shapes).with("transform", format!("scale({:.4})", self.zoom))
    }
}

/// Builds the `Drawing` of a scene.
struct DrawingBuilder<'a> {
    formatter: &'a SceneFormatter<'a>,
    scene: &'a Scene,
    positions: &'a ScenePositions,
    label_placer: LabelPlacer,
    drawing: Drawing,
}

/// Adds a transform that translates a shape to the given point.
pub(super) fn translated(shape: Shape, (x, y): Point) -> Shape {
    shape.with("transform", format!("translate({} {})", round(x), round(y)))
}
