//! Draws a moment of a run as an SVG file: the stage, the lanes or both, with a description in words.

use super::film::{Film, NAME};
use super::pen::{Label, Pen as _};
use super::svg::{Strokes, Theme, Writer, escaped};
use super::{
    Bars, Flights, Look, Shape, around, broken, flag, hatches, links, name, name_size, node, pane,
    pane_label, round, sign, ticks,
};
use crate::model::{Fingerprint, Lang, NodeSet, Time};
use crate::scenario::Scenario;
use crate::sim::{Cluster, Flight, Frame, Moment};
use crate::tell::{Stop, Tale};
use crate::view::{
    self, Caption, History, Ink, Inset, LINKED_MAX, Labels, Lanes, NARROW, NodeMark, Ring, TallyRing, Told,
    WindowMark,
};
use std::collections::BTreeSet;
use std::hash::Hasher as _;

/// The font size on a desktop screen, and while a story is told.
pub(super) const DESK: f64 = 13.0;
const TELLING: f64 = 15.0;
/// The height of a stage, as a share of its width.
const FLAT: f64 = 0.56;
/// A narrow stage is as high as it is wide, up to this height.
const LOW: f64 = 400.0;
/// The most lanes that are high enough for labels.
const WIDE_LANES: usize = 11;

/// The parts of a run that a picture shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Show {
    /// The stage as in a story: nodes, votes and the leader.
    Watch,
    /// The stage with all labels of the nodes.
    Stage,
    /// A lane for each node, over the whole run.
    Lanes,
    /// The stage with the lanes below it.
    Both,
}

/// The options of a picture.
#[derive(Clone, Copy, Debug)]
pub struct Picture {
    /// The parts that it shows.
    pub show: Show,
    /// Light or dark colours.
    pub theme: Theme,
    /// The language of the texts.
    pub lang: Lang,
    /// The width in pixels. The height follows from it.
    pub width: f64,
    /// Whether it has a background of its own, or lets the surrounding page show through.
    pub has_ground: bool,
}

/// A moment of a scenario's run, to which the run was moved.
pub struct Seen<'a> {
    /// The scenario.
    pub scenario: &'a Scenario,
    /// Its run.
    pub run: &'a dyn Cluster,
    /// The moment.
    pub frame: &'a Frame,
    /// The stop of the tale, if the moment is one.
    pub stop: Option<Stop>,
    /// The quorum that the event completed, with all its votes.
    pub won: Option<TallyRing>,
}

impl Picture {
    /// The moment as an SVG file. The same moment always gives the same bytes.
    #[must_use]
    pub fn draw(&self, seen: &Seen) -> String {
        self.draw_with(seen, History::default())
    }

    /// Like [`draw`](Self::draw), with lanes that were read before, or a part of them.
    #[must_use]
    pub fn draw_with(&self, seen: &Seen, history: History) -> String {
        let stage = |height| self.stage(seen, height);
        self.file(seen, history, None, stage, &self.title(seen), &self.described(seen))
    }

    /// A part of a run as an animated SVG file. For viewers without motion it shows the present moment of
    /// `run`.
    pub fn film(&self, scenario: &Scenario, run: &mut dyn Cluster, from: Time, until: Time) -> String {
        let (mut frame, still) = (Frame::default(), run.moment().0);
        run.frame(&mut frame);
        let mut film = Film::new(from, until, still);
        let ring = self.ring(&frame, self.height());
        let has_stage = self.show != Show::Lanes;
        let stage = if has_stage { self.scenes(run, &mut film, &ring) } else { Shape::default() };
        run.seek(Moment::Time(still));
        let run = &*run;
        let stops = Tale::of(scenario, &scenario.story, true, run);
        let told = stops.stops().iter().filter(|stop| (from..=until).contains(&stop.at));
        let told: Vec<String> = told.map(|stop| stop.caption(scenario, run, self.lang).text).collect();
        let seen = Seen { scenario, run, frame: &frame, stop: None, won: None };
        let title = format!("{} · {}–{} ms", self.name(&seen), round(from.as_ms()), round(until.as_ms()));
        let words = if told.is_empty() { self.described(&seen) } else { told.join("\n") };
        self.file(&seen, History::default(), Some(film), |_| stage, &title, &words)
    }

    /// The height of the stage in pixels.
    fn height(&self) -> f64 {
        (self.width * FLAT).max(self.width.min(LOW)).round()
    }

    fn file(
        &self,
        seen: &Seen,
        history: History,
        mut film: Option<Film>,
        stage: impl FnOnce(f64) -> Shape,
        title: &str,
        words: &str,
    ) -> String {
        let mut writer = Writer::new(self.theme);
        let mut height = 0.0;
        if self.show != Show::Lanes {
            height = self.height();
            self.put_ground(&mut writer, (0.0, height), "var(--paper)");
            writer.put(&stage(height), if self.is_told() { TELLING } else { DESK });
        }
        if matches!(self.show, Show::Lanes | Show::Both) {
            let (lanes, high) = self.lanes(seen, history, height, film.as_mut());
            self.put_ground(&mut writer, (height, high), "var(--panel)");
            writer.put(&lanes, DESK);
            height += high;
        }
        // CSS rules in an SVG inside a page apply to the whole page, so the rules and classes get a name
        // unique to this picture.
        let (rules, shapes) = writer.finish(&format!(".{NAME}"));
        let rules = rules + &film.map(|film| film.rules()).unwrap_or_default();
        let mut digest = Fingerprint::after(0);
        digest.write(rules.as_bytes());
        digest.write(shapes.as_bytes());
        let name = format!("quorate-{:08x}", digest.finish() as u32);
        let [rules, shapes] = [rules, shapes].map(|text| text.replace(NAME, &name));
        let lang = self.lang.code();
        let (width, height) = (round(self.width), round(height));
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"{name}\" width=\"{width}\" height=\"{height}\" \
             viewBox=\"0 0 {width} {height}\" role=\"img\" lang=\"{lang}\">\n\
             <title>{}</title>\n<desc>{}</desc>\n<style>{rules}</style>\n{shapes}\n</svg>\n",
            escaped(title),
            escaped(words),
        )
    }

    /// Colours a part of the picture, from `top` down.
    fn put_ground(&self, writer: &mut Writer, (top, height): (f64, f64), colour: &str) {
        if self.has_ground {
            let ground = Shape::new("rect", "").at([("y", top), ("width", self.width), ("height", height)]);
            writer.put(&ground.with("fill", colour), DESK);
        }
    }

    /// The title of the scenario, or else the name of the protocol.
    fn name<'a>(&self, seen: &Seen<'a>) -> &'a str {
        let title = seen.scenario.title.get(self.lang);
        if title.is_empty() { seen.run.spec().name.get(self.lang) } else { title }
    }

    /// The title of the picture: `The leader crashes · 1010 ms`.
    fn title(&self, seen: &Seen) -> String {
        format!("{} · {} ms", self.name(seen), round(seen.frame.at.as_ms()))
    }

    /// The stop of the tale at this moment, if a story is shown.
    fn stop<'a>(&self, seen: &'a Seen) -> Option<&'a Stop> {
        seen.stop.as_ref().filter(|stop| self.is_told() && stop.event == seen.frame.event)
    }

    /// The description for screen readers: the page's sentence about the moment, and every node.
    fn described(&self, seen: &Seen) -> String {
        let Seen { scenario, run, frame, .. } = seen;
        // The sentence of the stop, or else a description of what is happening.
        let caption = self.stop(seen).map(|stop| stop.caption(scenario, *run, self.lang));
        let Caption { text, small, alert, .. } =
            caption.unwrap_or_else(|| view::caption(frame, *run, Told::Stepping, self.lang));
        let text = if text.is_empty() { scenario.text.get(self.lang).to_owned() } else { text };
        let nodes: Vec<String> =
            frame.nodes.iter().map(|node| view::names::node(run.spec(), node, self.lang)).collect();
        let parts = [text, small, alert.unwrap_or_default(), nodes.join("; ")];
        let stop = self.lang.marks().stop;
        let ended = |part: String| {
            if part.ends_with(['.', '?', '!', ':', '。', '？', '！', '：']) { part } else { part + stop }
        };
        parts.into_iter().filter(|part| !part.is_empty()).map(ended).collect::<Vec<_>>().join("\n")
    }

    /// Whether the picture shows only what a story mentions.
    fn is_told(&self) -> bool {
        self.show == Show::Watch
    }

    /// The positions of the nodes on a stage of this height.
    fn ring(&self, frame: &Frame, height: f64) -> Ring {
        let scale = if self.is_told() && self.width >= NARROW { TELLING / DESK } else { 1.0 };
        // Leaves room at the top for the crown of a leader.
        let top = if self.is_told() { 40.0 * scale } else { 8.0 };
        let weights: Vec<u8> = frame.nodes.iter().map(|node| node.weight).collect();
        Ring::new(self.width, height, &weights, Inset { top, side: 8.0, bottom: 8.0, scale })
    }

    /// The stage at this height.
    fn stage(&self, seen: &Seen, height: f64) -> Shape {
        let Seen { run, frame, .. } = seen;
        let ring = self.ring(frame, height);
        let mut marks = view::node_marks(frame, *run, &ring, self.lang, self.is_told());
        // A quorum that was just completed is drawn whole, until its consequences are shown.
        let (stop, mut won) = (self.stop(seen), None);
        if let Some(stop) = stop {
            let show = stop.show(seen.scenario);
            marks
                .iter_mut()
                .filter(|mark| show.contains(mark.id))
                .for_each(|mark| mark.class.push_str(" shown"));
            won = seen.won.clone();
        }
        let holds_back = won.is_some();
        if let Some(mark) = won.as_ref().and_then(|won| marks.iter_mut().find(|mark| mark.id == won.gatherer))
        {
            mark.tally = won;
        }
        let mut strokes = Strokes::default();
        let look = Look {
            lang: self.lang,
            still: false,
            scale: ring.scale,
            chosen: None,
            told: self.is_told(),
            holds_back,
        };
        let mut flights = Flights::default();
        flights.spare(&marks, &ring, self.is_told());
        flights.draw(&mut strokes, &ring, frame, run.spec(), look);
        let (words, bodies) = marks.iter().map(|mark| parts(mark, self.lang)).unzip();
        self.set(linked(frame, *run, &ring), strokes.shapes, words, bodies)
    }

    /// The layers of the stage, from bottom to top.
    fn set(&self, links: Vec<Shape>, flights: Vec<Shape>, words: Vec<Shape>, bodies: Vec<Shape>) -> Shape {
        let nodes = vec![Shape::group("", words), Shape::group("", bodies)];
        let layers = vec![
            Shape::group("pic-links", links),
            Shape::group("", flights),
            Shape::group("pic-nodes", nodes),
        ];
        Shape::group(if self.is_told() { "pic-stage told" } else { "pic-stage" }, layers)
    }

    /// The stage, animated over a part of the run.
    fn scenes(&self, run: &mut dyn Cluster, film: &mut Film, ring: &Ring) -> Shape {
        let (spec, mut frame, mut flights) = (run.spec(), Frame::default(), Vec::<Flight>::new());
        let mut links: Vec<(Time, Shape)> = Vec::new();
        let mut known = BTreeSet::new();
        let mut nodes = vec![(Vec::new(), Vec::new()); ring.seats.len()];
        for at in film.moments(run.trace()) {
            run.seek(Moment::Time(at));
            run.frame(&mut frame);
            links.push((at, Shape::group("", linked(&frame, run, ring))));
            for (mark, (words, bodies)) in
                view::node_marks(&frame, run, ring, self.lang, self.is_told()).iter().zip(&mut nodes)
            {
                let (word, body) = parts(mark, self.lang);
                words.push((at, word));
                bodies.push((at, body));
            }
            let is_shown =
                |flight: &&Flight| !(self.is_told() && view::ink(spec, &flight.brief) == Ink::Grey);
            for flight in frame.flights.iter().filter(is_shown) {
                if known.insert(flight.name()) {
                    flights.push(*flight);
                }
            }
        }
        film.pace(&flights);
        let (mut labels, mut strokes) = (Labels::default(), Strokes::default());
        let has_labels = ring.seats.len() <= LINKED_MAX;
        let draw = |flight: &Flight| {
            let (code, ink) = (flight.brief.code, view::ink(spec, &flight.brief));
            let text = spec.messages.get(usize::from(code)).map_or("", |word| word.label.get(self.lang));
            let label = Label { code, text, ink, scale: ring.scale };
            let size = strokes.label_size(&label);
            let part = has_labels.then(|| labels.part(ring, flight, size, flight.sent, false)).flatten();
            film.flight(flight, ring, &label, part)
        };
        let flights = flights.iter().filter_map(draw).collect();
        let links = film.sequence(links);
        let (words, bodies): (Vec<_>, Vec<_>) =
            nodes.into_iter().map(|(words, bodies)| (film.sequence(words), film.sequence(bodies))).unzip();
        self.set(links, flights, words.concat(), bodies.concat())
    }

    /// The lanes, beginning at height `top`, and their own height.
    fn lanes(&self, seen: &Seen, mut history: History, top: f64, film: Option<&mut Film>) -> (Shape, f64) {
        let Seen { scenario, run, frame, .. } = seen;
        let (count, end) = (frame.nodes.len(), run.end());
        let room = count as f64 * if count > WIDE_LANES { 18.0 } else { 34.0 };
        let (from, until) = film.as_ref().map_or((Time(0), end), |film| (film.from, film.until));
        let shown = (from.0 as f64, until.0.max(1) as f64);
        let lanes = Lanes::new(self.width, room, count, shown, 1.0);
        history.follow(*run);
        let mut strokes = Strokes::default();
        let bars = Bars {
            lanes: &lanes,
            band: 0.0..lanes.height(),
            history: &history,
            trace: run.trace(),
            spec: run.spec(),
            lang: self.lang,
        };
        bars.draw(&mut strokes, &mut Vec::new());
        let (high, now) = (lanes.height(), lanes.x(frame.at));
        // The veil over the future, and the line at the present moment.
        let future = Shape::new("rect", "").at([("width", lanes.width), ("height", high)]);
        let future = future.with("fill", "var(--panel)").with("opacity", "0.62");
        let head = Shape::path("", format!("M0 -{}V{}", round(super::AXIS), round(high)));
        let head = head.with("stroke", "var(--accent)").with("stroke-width", "2");
        let [future, head] = match film {
            Some(film) => [future, head].map(|shape| film.passing(shape, (lanes.x(from), lanes.x(until)))),
            None => {
                [future, head].map(|shape| shape.with("transform", format!("translate({} 0)", round(now))))
            }
        };
        strokes.shapes.push(future);
        let broken_at = run.violations().iter().map(|broken| (lanes.x(broken.at), false));
        let wrong: Vec<(f64, bool)> = broken_at
            .chain(run.stuck().iter().map(|stuck| (lanes.x(stuck.at), true)))
            .filter(|(x, _)| (lanes.left..=lanes.width).contains(x))
            .collect();
        let faults = scenario.faults.iter().map(|planned| (&planned.fault, planned.enabled));
        let faults = view::windows(faults, &lanes, end, self.lang);
        let breaks = wrong.iter().map(|(x, stuck)| broken(&lanes, *x, *stuck));
        let windows = breaks.chain(faults.iter().map(|mark| window(mark, lanes.scale))).collect();
        // Clips the lanes, so that nothing covers the names.
        let left = lanes.left - 1.0;
        let clip = Shape {
            inside: vec![Shape::group("", strokes.shapes), Shape::group("pic-windows", windows)],
            ..Shape::new("svg", "")
        };
        let clip = clip
            .at([("x", left), ("width", lanes.width - left), ("height", high)])
            .with("viewBox", format!("{} 0 {} {}", round(left), round(lanes.width - left), round(high)));
        let names = frame.nodes.iter().flat_map(|node| name(&lanes, node.id, node.weight)).collect();
        let names = Shape::group("pic-names", names).at([("font-size", name_size(&lanes))]);
        let flags = wrong.iter().map(|(x, stuck)| {
            let class = if *stuck { "pic-flag stuck" } else { "pic-flag" };
            Shape::group(class, vec![Shape::path("", if *stuck { sign(*x) } else { flag(*x) })])
        });
        let axis = Shape::group("pic-ticks", ticks(&lanes).into_iter().chain(flags).collect());
        let rows = vec![
            Shape { inside: hatches(), ..Shape::new("defs", "") },
            clip,
            Shape::group("pic-windows", vec![names]),
            head,
        ];
        let rows = Shape::group("", rows).with("transform", format!("translate(0 {})", round(super::AXIS)));
        let whole = Shape::group("pic-time", vec![axis, rows])
            .with("transform", format!("translate(0 {})", round(top)));
        (whole, (high + super::AXIS).ceil())
    }
}

/// The labels around a node, and the node itself.
fn parts(mark: &NodeMark, lang: Lang) -> (Shape, Shape) {
    (around(mark, lang), Shape::group(mark.class.clone(), node(mark)))
}

/// The links at a moment.
fn linked(frame: &Frame, run: &dyn Cluster, ring: &Ring) -> Vec<Shape> {
    let neighbours: Vec<NodeSet> = frame.nodes.iter().map(|node| run.neighbours(node.id)).collect();
    links(ring, &view::cuts(frame), &neighbours)
}

/// The window of a fault, with its name in the first box.
fn window(mark: &WindowMark, scale: f64) -> Shape {
    let mut inside: Vec<Shape> = mark.panes.iter().map(|at| pane(mark, at)).collect();
    inside.extend(mark.panes.first().map(|at| pane_label(at, scale, mark.labels())));
    Shape::group(mark.class.clone(), inside)
}
