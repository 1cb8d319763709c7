//! The cluster diagram. Draws a point in a run as a scene, a sequence diagram or a quorum view, and hit-tests the
//! result. The playground, `quorate render`, posters and thumbnails all use this module.

mod arrows;
mod aside;
mod bodies;
mod ground;
mod labels;
mod parts;
mod room;
mod row;
mod sequence;
mod sites;
mod stakes;
mod ties;
mod versions;

pub(super) use arrows::Arrow;
pub use sequence::{CrashPosition, Sequence, SequenceFigure};
pub use ties::{Tie, tied};

use super::{Pen, Shape, round};
use crate::model::late::{Functions, Late};
use crate::model::picture::Layout;
use crate::model::{ClientId, Lang, NodeId, NodeSet, Time};
use crate::scenario::View;
use crate::sim::{Cluster, Frame, MessageName};
use crate::view::scene::aside::Aside;
use crate::view::scene::geometry::{Point, Rect, along, beside};
use crate::view::scene::places::{Needs, Places};
use crate::view::scene::stakes::Stakes;
use crate::view::scene::wording::Wording;
use crate::view::scene::{DETAILED_MAX, Scene, Subject};
use arrows::Arrows;
use room::{BORDER, Room};

/// The distance within which a tap hits a link or a partition line.
const REACH: f64 = 14.0;

/// The sequence of numeric values that each node has held.
type Levels = [(NodeId, Vec<f64>)];

/// A drawing and the positions of its nodes.
type Placed = (Places, Drawing);

/// Drawing functions that are loaded lazily, because the playground's first frame does not need them.
struct Painters {
    sequence: fn(&Wording, &Sight) -> Drawing,
    row: fn(&Wording, &Scene, Point) -> Option<Placed>,
    sites: fn(&mut Sheet) -> (Vec<Shape>, Vec<Thing>),
    sides: fn(&mut Sheet) -> (Shape, Shape),
    stakes: fn(&mut Sheet, &Stakes, &Rect) -> Vec<Shape>,
    levels: fn(&mut Sheet, &Levels, usize, &Rect) -> Vec<Shape>,
    tails: fn(&mut Sheet) -> Vec<Shape>,
    versions: fn(&mut Sheet) -> Vec<Shape>,
}

impl Functions for Painters {
    const TABLE: &'static Self = &Self {
        sequence: sequence::draw,
        row: row::draw,
        sites: |sheet| sheet.sites(),
        sides: |sheet| sheet.sides(),
        stakes: |sheet, stakes, area| sheet.stakes(stakes, area),
        levels: |sheet, lines, changes, area| sheet.levels(lines, changes, area),
        tails: |sheet| sheet.tails(),
        versions: |sheet| sheet.versions(),
    };
}

static PAINTERS: Late<Painters> = Late::empty();

/// Registers the lazily loaded functions, which makes all views available when the wasm is split into parts.
#[doc(hidden)]
pub fn fill() {
    PAINTERS.fill();
    crate::tell::fill();
    crate::view::scene::fill();
}

/// The input for drawing a diagram: a point in a run, and the display options.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct Sight<'a> {
    /// The layout of the run's scenario.
    pub layout: &'a Layout,
    /// The run, positioned at the point to draw.
    pub run: &'a dyn Cluster,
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
    #[doc(hidden)]
    pub is_blamed: bool,
    /// The index of a violation whose nodes and quorums are highlighted.
    pub violation: Option<usize>,
    /// The selected message.
    pub message: Option<MessageName>,
    /// The nodes that count as down in [`View::Quorums`]. In a figure, these are the nodes whose up or down state
    /// is inverted relative to `frame`.
    pub down: NodeSet,
    /// For each of the two candidate quorums that the reader can edit in a figure, the nodes whose membership was
    /// toggled. `None` if the quorums are not editable.
    #[doc(hidden)]
    pub picks: Option<[NodeSet; 2]>,
    /// Whether the quorum view has buttons that change each node's votes.
    pub has_steppers: bool,
    /// Whether a bar beside the picture shows the votes, so that the picture needs no bars of its own.
    pub has_votes_beside: bool,
    /// Whether a table beside the picture shows the logs, so that the picture leaves them out.
    pub has_logs_beside: bool,
    /// Whether the picture is a small figure in another page, which must explain itself.
    #[doc(hidden)]
    pub is_figure: bool,
    /// Whether a figure of [`View::Quorums`] always shows how two quorums overlap, instead of one quorum and the
    /// nodes that may crash.
    #[doc(hidden)]
    pub shows_overlap: bool,
    /// Whether a narrated scene shows each server's epoch and vote. Defaults to whether the story narrates votes.
    #[doc(hidden)]
    pub shows_voters: bool,
    /// Whether a narrated scene shows heartbeats.
    #[doc(hidden)]
    pub shows_heartbeats: bool,
    /// The logical clocks to show in [`View::Sequence`].
    pub clocks: Clocks,
    /// The step in the sequence view whose causal past is highlighted.
    pub step: Option<Moment>,
    /// The selected round or reply in the sequence view.
    #[doc(hidden)]
    pub chosen: Option<Target>,
    /// The part of the run that the sequence view shows.
    #[doc(hidden)]
    pub excerpt: Excerpt<'a>,
    /// Whether the sequence view may grow as tall as it needs, as it does in a standalone file.
    pub(super) grows: bool,
}

/// The part of a run that a sequence diagram shows.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Excerpt<'a> {
    /// The start time, or `None` to start with the message exchange that leads to the displayed time.
    pub since: Option<Time>,
    /// The comma-separated names of the messages to omit.
    pub hide: &'a str,
}

/// Identifies an event in a sequence diagram by the index of its participant's lane and its simulated time.
pub type Moment = (usize, Time);

/// The logical clocks that a sequence diagram shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Clocks {
    /// No clocks.
    #[default]
    None,
    /// Lamport clocks.
    Lamport,
    /// Vector clocks.
    Vector,
}

impl<'a> Sight<'a> {
    /// Creates the input for a fully detailed scene of the given size.
    #[must_use]
    pub fn new(
        layout: &'a Layout,
        run: &'a dyn Cluster,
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
            is_blamed: false,
            violation,
            message,
            down,
            picks: None,
            has_steppers,
            has_votes_beside: false,
            has_logs_beside: false,
            is_figure: false,
            shows_overlap: false,
            shows_heartbeats: false,
            shows_voters: layout.narrates_votes,
            clocks,
            step,
            chosen: None,
            excerpt: Excerpt::default(),
            grows: false,
        }
    }
}

/// An element of the diagram that can be clicked or tapped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Target {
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
    Step(Moment),
    /// A site, such as a data centre, identified by its index in the scenario's sites.
    Site(usize),
    /// The network link between two sites, identified by their indices.
    Trunk(usize, usize),
    /// A node's reply in the sequence diagram, identified by the event in which the node decided on it.
    #[doc(hidden)]
    Answer(u32),
    /// A round in the sequence diagram, identified by the index of its first trace record.
    #[doc(hidden)]
    Round(usize),
    /// The checkbox that adds a node to one of the two candidate quorums in a figure. The number is the quorum's
    /// index, 0 or 1.
    #[doc(hidden)]
    Member(NodeId, usize),
}

/// An interactive element of the diagram, with its shape and accessible name.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Thing {
    /// The element that this item represents.
    pub target: Target,
    /// The item's name for screen readers.
    pub name: String,
    /// A group that contains the item's shapes.
    pub shape: Shape,
}

/// The static layers of a diagram, which exclude the moving messages. Coordinates are in unzoomed drawing units.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Drawing {
    /// The number of pixels per drawing unit.
    pub zoom: f64,
    /// The layers below the messages.
    pub under: Vec<Shape>,
    /// The interactive items, which are drawn above the messages.
    pub things: Vec<Thing>,
    /// The text layers, which are drawn on top.
    pub over: Vec<Shape>,
    /// Sentences that describe the layers for screen readers.
    pub spoken: Vec<String>,
    /// The drawing's height in pixels, if it was allowed to grow.
    pub(super) height: Option<f64>,
}

/// The diagram of a run. It persists between frames, so that nodes and labels keep their positions.
#[derive(Default)]
pub struct Stage {
    scene: Scene,
    needs: Needs,
    places: Places,
    /// The highlighted nodes, the nodes blamed for a violation, and the language.
    marks: (NodeSet, NodeSet, Lang),
    room: Room,
    arrows: Arrows,
    drawing: Drawing,
    /// The number of interactive items that are not messages.
    still: usize,
}

impl Stage {
    /// Updates the diagram to show a point in a run. Returns whether the [drawing](Self::drawing) changed.
    pub fn set(&mut self, sight: &Sight) -> bool {
        let words = Wording::new(sight.run, sight.layout, sight.lang);
        if sight.view == View::Sequence {
            let drawing = PAINTERS.get().map(|late| (late.sequence)(&words, sight)).unwrap_or_default();
            return self.replace(Places::default(), drawing);
        }
        let is_trial = sight.view == View::Quorums;
        let subject = match (sight.is_figure, sight.shows_overlap) {
            (false, _) => Subject::Trial,
            (true, true) => Subject::Overlap,
            (true, false) => Subject::Tolerance,
        };
        let mut scene = match is_trial {
            true => Scene::of_quorums(
                &words,
                sight.frame,
                sight.down,
                sight.picks.map_or(subject, Subject::Groups),
            ),
            false => Scene::of(&words, sight.frame, sight.is_told, sight.violation),
        };
        let late = PAINTERS.get().filter(|_| sight.is_figure && is_trial);
        if let Some((places, drawing)) = late.and_then(|late| (late.row)(&words, &scene, sight.size)) {
            return self.replace(places, drawing);
        }
        if sight.is_figure && !is_trial {
            scene.simplify(&words, sight.frame);
        } else if sight.shows_voters && sight.is_told && !is_trial {
            scene.add_voters(&words, sight.frame);
        }
        if sight.has_votes_beside {
            scene.drop_bars();
        }
        if sight.has_logs_beside && matches!(scene.aside, Aside::Logs(_)) {
            (scene.aside, scene.tails) = (Aside::Nothing, Vec::new());
        }
        let has_steppers = is_trial && sight.has_steppers;
        let needs = Needs::of(&scene, sight.size, sight.zoom, has_steppers);
        let accused = sight.violation.and_then(|place| sight.run.violations().get(place));
        let accused = accused.map(|broken| broken.witness.nodes).or(sight.is_blamed.then_some(sight.shown));
        let marks = (sight.shown, accused.unwrap_or_default(), sight.lang);
        let is_new = (&needs, &scene, marks) != (&self.needs, &self.scene, self.marks);
        if needs != self.needs {
            (self.places, self.arrows) = (needs.places(), Arrows::default());
            self.needs = needs;
        }
        let old = std::mem::take(&mut self.arrows);
        if !is_trial {
            self.arrows.set(&words, sight, &scene, &self.places);
        }
        if is_new {
            (self.scene, self.marks) = (scene, marks);
            self.draw(&words, has_steppers, sight.frame.at);
        }
        self.arrows.place(&old, self.room.clone(), sight.frame.at);
        let messages: Vec<Thing> = self.arrows.things(&words).collect();
        let have_moved = self.drawing.things[self.still..] != messages;
        self.drawing.things.truncate(self.still);
        self.drawing.things.extend(messages);
        is_new || have_moved
    }

    /// Shows the drawing of a [`SequenceFigure`]. Returns whether it differs from the one before.
    #[doc(hidden)]
    pub fn show(&mut self, drawing: Drawing) -> bool {
        self.replace(Places::default(), drawing)
    }

    /// Replaces the drawing and discards all state from the previous one. Returns whether the drawing changed.
    fn replace(&mut self, places: Places, drawing: Drawing) -> bool {
        let is_new = drawing != self.drawing;
        *self = Self { places, drawing, ..Self::default() };
        is_new
    }

    fn draw(&mut self, words: &Wording, has_steppers: bool, now: Time) {
        let Self { scene, places, marks: (shown, accused, _), .. } = &*self;
        let mut sheet =
            Sheet { words, scene, places, room: self.room.next(places.whole()), drawing: Drawing::default() };
        if places.bodies.len() == scene.actors.len() {
            let mut groups = sheet.groups();
            let (sites, of_sites) = PAINTERS.get().map(|late| (late.sites)(&mut sheet)).unwrap_or_default();
            sheet.nodes(*shown, *accused, has_steppers);
            let aside = sheet.aside();
            sheet.clients();
            places.wall.iter().for_each(|ends| sheet.room.add_line((*ends).into(), BORDER, None));
            self.arrows.add_lines(&mut sheet.room, now);
            let notes = sheet.notes(has_steppers);
            let (sides, verdicts) = match PAINTERS.get() {
                Some(late) => (late.sides)(&mut sheet),
                None => (Shape::group("", Vec::new()), Shape::group("", Vec::new())),
            };
            let (quorums, captions) = sheet.quorums();
            let (links, delays) = sheet.links();
            sheet.drawing.things.extend(of_sites);
            groups.inside.extend(sites);
            sheet.drawing.under = vec![groups, sides, quorums, links, aside];
            sheet.drawing.over = vec![notes, verdicts, captions, delays];
        }
        let Sheet { mut room, drawing, .. } = sheet;
        room.finish();
        (self.still, self.room, self.drawing) =
            (drawing.things.len(), room, Drawing { zoom: places.zoom.max(0.01), ..drawing });
    }

    /// Returns the current drawing.
    #[must_use]
    pub const fn drawing(&self) -> &Drawing {
        &self.drawing
    }

    /// Draws the messages and timers, in drawing units. The frame may be slightly later than the one passed to
    /// `set`. If `is_still` is set for reduced motion, messages are drawn halfway along their paths.
    pub fn paint(&self, pen: &mut impl Pen, sight: &Sight, is_still: bool) {
        if sight.view == View::Scene && self.places.bodies.len() == sight.frame.nodes.len() {
            self.arrows.paint(pen, sight, &self.places, is_still);
        }
    }

    /// Returns the complete diagram, including its messages, as a still image in pixel coordinates.
    #[must_use]
    pub fn still(&self, sight: &Sight) -> Shape {
        let (drawing, mut strokes) = (&self.drawing, super::svg::Strokes::default());
        self.paint(&mut strokes, sight, false);
        let shapes = [drawing.under.clone(), strokes.shapes, drawing.bodies(), drawing.over.clone()].concat();
        Shape::group("pic-stage", vec![drawing.scaled(shapes)])
    }

    pub(super) fn arrows(&self) -> &[Arrow] {
        &self.arrows.all
    }

    /// Returns the message, partition line or link at a point given in pixels. Links are found even if they are not
    /// drawn.
    #[must_use]
    pub fn at(&self, sight: &Sight, is_still: bool, (x, y): (f64, f64)) -> Option<Target> {
        let Places { zoom, bodies, wall, .. } = &self.places;
        if sight.view != View::Scene || bodies.len() != sight.frame.nodes.len() {
            return None;
        }
        let (point, reach) = ((x / zoom, y / zoom), REACH / zoom);
        let message = self.arrows.at(sight, &self.places, is_still, point, reach).map(Target::Message);
        let wall =
            || wall.iter().any(|(from, to)| beside(point, *from, *to) <= reach).then_some(Target::Wall);
        let link = || {
            let nodes = NodeId::all(if bodies.len() <= DETAILED_MAX { bodies.len() } else { 0 });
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
                    beside(point, self.places.body(one).centre(), self.places.body(other).centre()),
                    Target::Link(one, other),
                )
            };
            pairs
                .map(far)
                .filter(|(far, _)| *far <= reach)
                .min_by(|one, other| one.0.total_cmp(&other.0))
                .map(|(_, link)| link)
        };
        message.or_else(wall).or_else(link)
    }

    /// Returns a target's bounds in pixels, as left, top, width and height.
    #[must_use]
    pub fn area(&self, sight: &Sight, target: Target) -> Option<[f64; 4]> {
        let places = &self.places;
        let spot = |point: Point| Rect::at(point, (16.0, 16.0));
        let area = match target {
            Target::Node(node) | Target::Votes(node, _) | Target::Member(node, _) => {
                places.bodies.get(node.index())?.0
            }
            Target::Client(id) => {
                *places.clients.get(self.scene.clients.iter().position(|client| client.id == id)?)?
            }
            Target::Link(one, other) => {
                let [one, other] = [one, other].map(|node| places.body(node));
                spot(((one.x + other.x) / 2.0, (one.y + other.y) / 2.0))
            }
            Target::Wall => spot(places.wall.first()?.0),
            Target::Message(name) => self.arrows.area(sight, places, name)?,
            Target::Step(_) | Target::Answer(_) | Target::Round(_) => return None,
            Target::Site(site) => self.site(site)?,
            Target::Trunk(one, other) => {
                spot(along(self.site(one)?.centre(), self.site(other)?.centre(), 0.5))
            }
        };
        Some([area.left(), area.top(), area.w, area.h].map(|length| length * places.zoom))
    }

    fn site(&self, site: usize) -> Option<Rect> {
        self.places.sites.iter().find(|(own, _)| *own == site).map(|(_, area)| *area)
    }

    /// Returns the node at a point given in pixels, or the site there if there is no node.
    #[must_use]
    pub fn under(&self, (x, y): (f64, f64)) -> Option<Target> {
        let Places { zoom, bodies, sites, .. } = &self.places;
        let point = (x / zoom, y / zoom);
        let node = bodies.iter().position(|(body, _)| body.contains(point));
        let site =
            || sites.iter().find(|(_, area)| area.contains(point)).map(|(site, _)| Target::Site(*site));
        node.map(|node| Target::Node(NodeId::at(node))).or_else(site)
    }

    /// The centre of a node, in pixels.
    #[must_use]
    pub fn centre(&self, node: NodeId) -> (f64, f64) {
        let body = self.places.body(node);
        (body.x * self.places.zoom, body.y * self.places.zoom)
    }

    /// Returns the nodes to the left of the line from `from` to `to`, which are given in pixels.
    #[must_use]
    pub fn beside(&self, from: (f64, f64), to: (f64, f64)) -> NodeSet {
        let is_left = |node: &NodeId| {
            let (x, y) = self.centre(*node);
            (to.0 - from.0) * (y - from.1) < (to.1 - from.1) * (x - from.0)
        };
        NodeId::all(self.places.bodies.len()).filter(is_left).collect()
    }

    /// Returns the sides of the displayed partition, or an empty list if there is none.
    #[must_use]
    pub fn sides(&self) -> Vec<NodeSet> {
        self.scene.sides.iter().map(|side| side.nodes).collect()
    }
}

impl Drawing {
    pub(super) fn bodies(&self) -> Vec<Shape> {
        let is_seen = |thing: &&Thing| matches!(thing.target, Target::Node(_) | Target::Client(_));
        self.things.iter().filter(is_seen).map(|thing| thing.shape.clone()).collect()
    }

    /// Wraps shapes in a group that scales drawing units to pixels.
    pub(super) fn scaled(&self, shapes: Vec<Shape>) -> Shape {
        Shape::group("", shapes).with("transform", format!("scale({:.4})", self.zoom))
    }
}

/// Builds the `Drawing` of a scene.
struct Sheet<'a> {
    words: &'a Wording<'a>,
    scene: &'a Scene,
    places: &'a Places,
    room: Room,
    drawing: Drawing,
}

/// Adds a transform that translates a shape to the given point.
pub(super) fn moved(shape: Shape, (x, y): Point) -> Shape {
    shape.with("transform", format!("translate({} {})", round(x), round(y)))
}
