//! The stage: draws the scene of a moment, its sequence diagram or its quorums, and finds what is at a point of them.
//! The page, `quorate render`, posters and thumbnails all show this drawing.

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

/// The distance within which a link or the wall can be tapped, in pixels.
const REACH: f64 = 14.0;

/// The numbers that each node has held.
type Levels = [(NodeId, Vec<f64>)];

/// A drawing with its positions.
type Placed = (Places, Drawing);

/// The drawings that the first picture of the page does without.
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

/// Makes all views available in a page that is split into parts.
#[doc(hidden)]
pub fn fill() {
    PAINTERS.fill();
    crate::tell::fill();
    crate::view::scene::fill();
}

/// A moment of a run, and the way in which it is looked at.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct Sight<'a> {
    /// The layout of the run's scenario.
    pub layout: &'a Layout,
    /// The run, which was moved to the moment.
    pub run: &'a dyn Cluster,
    /// The moment.
    pub frame: &'a Frame,
    /// The language of the texts.
    pub lang: Lang,
    /// The width and height of the picture, in pixels.
    pub size: (f64, f64),
    /// The greatest zoom; at 1, ordinary text is 15 px high. No text is ever under 11 px.
    pub zoom: f64,
    /// The view.
    pub view: View,
    /// Whether a story is told, so that heartbeats and idle roles are left out.
    pub is_told: bool,
    /// The nodes that a sentence is about.
    pub shown: NodeSet,
    /// Whether the sentence is about a wrong step of these nodes, which are then marked like those of a violation.
    #[doc(hidden)]
    pub is_blamed: bool,
    /// The index of a violation whose nodes and quorums are pointed out.
    pub violation: Option<usize>,
    /// The selected message.
    pub message: Option<MessageName>,
    /// The nodes that count as down in [`View::Quorums`]. In a figure, those whose state is the opposite of the frame's.
    pub down: NodeSet,
    /// If the reader of a figure picks two groups in that view, the nodes that were toggled in each.
    #[doc(hidden)]
    pub picks: Option<[NodeSet; 2]>,
    /// Whether that view has buttons for the votes.
    pub has_steppers: bool,
    /// Whether a bar beside the picture shows the votes, so that the picture needs no bars of its own.
    pub has_votes_beside: bool,
    /// Whether a table beside the picture shows the logs, so that the picture leaves them out.
    pub has_logs_beside: bool,
    /// Whether the picture is a small figure in another page, which must explain itself.
    #[doc(hidden)]
    pub is_figure: bool,
    /// Whether a figure of [`View::Quorums`] always shows two quorums, and never one with the nodes that may crash.
    #[doc(hidden)]
    pub shows_overlap: bool,
    /// Whether a narrated scene shows each server's epoch and vote. By default it does if the story narrates votes.
    #[doc(hidden)]
    pub shows_voters: bool,
    /// Whether a narrated scene shows heartbeats.
    #[doc(hidden)]
    pub shows_heartbeats: bool,
    /// The clocks in [`View::Sequence`].
    pub clocks: Clocks,
    /// The step of that view whose past is pointed out.
    pub step: Option<Moment>,
    /// The round or answer of that view that is selected.
    #[doc(hidden)]
    pub chosen: Option<Target>,
    /// The part of the run that this view shows.
    #[doc(hidden)]
    pub excerpt: Excerpt<'a>,
    /// Whether this view takes the height that it needs, as in a file of its own.
    pub(super) grows: bool,
}

/// The part of a run that a sequence diagram shows.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Excerpt<'a> {
    /// The time at which it begins; `None`: where the exchange begins that leads to its moment.
    pub since: Option<Time>,
    /// The names of the messages that it leaves out, separated by commas.
    pub hide: &'a str,
}

/// A step in a sequence diagram: its lane and its time.
pub type Moment = (usize, Time);

/// The logical clocks that a sequence diagram shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Clocks {
    /// None.
    #[default]
    None,
    /// Lamport's clocks.
    Lamport,
    /// Vector clocks.
    Vector,
}

impl<'a> Sight<'a> {
    /// The scene of a moment with all details, in a picture of a size.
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

/// Something in the picture that can be tapped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Target {
    /// A node.
    Node(NodeId),
    /// A client of the scenario.
    Client(ClientId),
    /// The link between two nodes.
    Link(NodeId, NodeId),
    /// The wall of a partition.
    Wall,
    /// A message in flight.
    Message(MessageName),
    /// The button that gives a node one vote more, or one fewer.
    Votes(NodeId, bool),
    /// A step in the sequence diagram.
    Step(Moment),
    /// A site, by its index.
    Site(usize),
    /// The link between two sites.
    Trunk(usize, usize),
    /// A node's answer in the sequence diagram, by the event in which the node decided on it.
    #[doc(hidden)]
    Answer(u32),
    /// A round in the sequence diagram, by the record with which it begins.
    #[doc(hidden)]
    Round(usize),
    /// The checkbox that puts a node into the first or second group of a figure.
    #[doc(hidden)]
    Member(NodeId, usize),
}

/// A target as it is drawn.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Thing {
    /// What it is.
    pub target: Target,
    /// Its name for screen readers.
    pub name: String,
    /// A group with its shapes.
    pub shape: Shape,
}

/// A picture without the messages, in units of its own.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Drawing {
    /// The pixels per unit.
    pub zoom: f64,
    /// The layers below the messages.
    pub under: Vec<Shape>,
    /// What can be tapped, above the messages.
    pub things: Vec<Thing>,
    /// The layers of words above that.
    pub over: Vec<Shape>,
    /// What the layers show, in sentences for screen readers.
    pub spoken: Vec<String>,
    /// The height that it takes in pixels, if it was allowed to grow.
    pub(super) height: Option<f64>,
}

/// The picture of a run. It is kept from frame to frame, so that nothing jumps.
#[derive(Default)]
pub struct Stage {
    scene: Scene,
    needs: Needs,
    places: Places,
    /// The nodes that are pointed out, and the language.
    marks: (NodeSet, NodeSet, Lang),
    room: Room,
    arrows: Arrows,
    drawing: Drawing,
    /// The number of things that are no messages.
    still: usize,
}

impl Stage {
    /// Draws a moment. Returns whether the [drawing](Self::drawing) has changed.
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

    /// Shows a drawing that needs no memory of the one before. Returns whether it differs from that.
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

    /// The drawing of the last moment that was set.
    #[must_use]
    pub const fn drawing(&self) -> &Drawing {
        &self.drawing
    }

    /// Draws what moves, in the units of the drawing: messages and timers. The frame may be a little later than the
    /// moment that was set. If it `is_still`, for reduced motion, messages stand half-way.
    pub fn paint(&self, pen: &mut impl Pen, sight: &Sight, is_still: bool) {
        if sight.view == View::Scene && self.places.bodies.len() == sight.frame.nodes.len() {
            self.arrows.paint(pen, sight, &self.places, is_still);
        }
    }

    /// The whole picture of the moment that was set, with its messages, in pixels.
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

    /// The message, wall or link at a point, in pixels. Links need not be drawn to be found.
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

    /// The area of a target in pixels: left, top, width and height.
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

    /// The node, or else the site, whose area has a point, in pixels.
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

    /// The nodes on one side of the line through two points, in pixels.
    #[must_use]
    pub fn beside(&self, from: (f64, f64), to: (f64, f64)) -> NodeSet {
        let is_left = |node: &NodeId| {
            let (x, y) = self.centre(*node);
            (to.0 - from.0) * (y - from.1) < (to.1 - from.1) * (x - from.0)
        };
        NodeId::all(self.places.bodies.len()).filter(is_left).collect()
    }

    /// The sides of the partition on show; empty if there is none.
    #[must_use]
    pub fn sides(&self) -> Vec<NodeSet> {
        self.scene.sides.iter().map(|side| side.nodes).collect()
    }
}

impl Drawing {
    /// The shapes of the things that can be seen.
    pub(super) fn bodies(&self) -> Vec<Shape> {
        let is_seen = |thing: &&Thing| matches!(thing.target, Target::Node(_) | Target::Client(_));
        self.things.iter().filter(is_seen).map(|thing| thing.shape.clone()).collect()
    }

    /// Some of its shapes as a group that is measured in pixels.
    pub(super) fn scaled(&self, shapes: Vec<Shape>) -> Shape {
        Shape::group("", shapes).with("transform", format!("scale({:.4})", self.zoom))
    }
}

/// A drawing that is being made.
struct Sheet<'a> {
    words: &'a Wording<'a>,
    scene: &'a Scene,
    places: &'a Places,
    room: Room,
    drawing: Drawing,
}

/// The attribute that moves a group to a point.
pub(super) fn moved(shape: Shape, (x, y): Point) -> Shape {
    shape.with("transform", format!("translate({} {})", round(x), round(y)))
}
