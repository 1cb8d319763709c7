//! Draws a point in a run as an SVG file that contains the cluster diagram, the timeline's lanes or both, and a
//! text description.

use super::film::{Film, NAME};
use super::svg::{Strokes, Theme, Writer, escaped};
use super::{
    Bars, Excerpt, Shape, Sight, Stage, broken, flag, hatches, name_size, named, pane, pane_label, round,
    sign, ticks,
};
use crate::model::picture::Layout;
use crate::model::{Fingerprint, Lang, Time};
use crate::scenario::{Scenario, View};
use crate::sim::{Cluster, Flight, Frame, Moment};
use crate::tell::{Stop, Tale};
use crate::view::{self, Caption, History, Lanes, TallyRing, Told, WindowMark};
use std::hash::Hasher as _;

pub(super) const DESK: f64 = 13.0;
/// The height of a landscape diagram as a fraction of its width.
const FLAT: f64 = 0.56;
/// The width below which a diagram uses portrait orientation, and its height-to-width ratio in that case.
const UPRIGHT: (f64, f64) = (560.0, 1.2);
/// The width at which a diagram has zoom 1.
const USUAL: f64 = 1_000.0;
/// The maximum number of nodes for which the timeline's lanes are drawn tall enough for labels.
const WIDE_LANES: usize = 11;

/// The parts of a run that a picture shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Show {
    /// The simplified diagram used in stories, with the nodes, votes and leader.
    Watch,
    /// The diagram with all node labels.
    Stage,
    /// A lane for each node, over the whole run.
    Lanes,
    /// The diagram with the lanes below it.
    Both,
}

/// The options for rendering a run as an SVG image.
#[derive(Clone, Copy, Debug)]
pub struct Picture {
    /// The parts of the run to show.
    pub show: Show,
    /// Light or dark colours.
    pub theme: Theme,
    /// The language of the texts.
    pub lang: Lang,
    /// The width in pixels. The height follows from it.
    pub width: f64,
    /// Whether the image has an opaque background instead of a transparent one.
    pub has_ground: bool,
}

/// The point in a run to draw. The run must already be positioned at that point.
pub struct Seen<'a> {
    /// The scenario whose run is drawn.
    pub scenario: &'a Scenario,
    /// The scenario's run.
    pub run: &'a dyn Cluster,
    /// The state of the cluster at the time being drawn.
    pub frame: &'a Frame,
    /// The narration step at the time being drawn, if any.
    pub stop: Option<Stop>,
    /// The quorum that the displayed event completed. This may be `None`, because the renderer finds the quorum in
    /// the run.
    pub won: Option<TallyRing>,
}

impl Picture {
    /// Renders a point in a run as an SVG file. The same input always produces the same bytes.
    #[must_use]
    pub fn draw(&self, seen: &Seen) -> String {
        self.draw_with(seen, History::default())
    }

    /// Like [`draw`](Self::draw), but reuses a lane history that is already fully or partly computed.
    #[must_use]
    pub fn draw_with(&self, seen: &Seen, history: History) -> String {
        self.draw_as(seen, history, self.staged_view(seen))
    }

    /// Returns the kind of diagram that the scenario's story selects for the time being drawn.
    pub(super) fn staged_view(&self, seen: &Seen) -> View {
        let stop = seen.stop.filter(|stop| self.is_told() && stop.at == seen.frame.at);
        let beat = stop.and_then(|stop| stop.said.beat());
        beat.and_then(|beat| seen.scenario.staging(beat)).map_or(View::Scene, |staging| staging.view)
    }

    /// Like [`draw_with`](Self::draw_with), but uses `view` instead of the view that the story selects.
    #[must_use]
    pub fn draw_as(&self, seen: &Seen, history: History, view: View) -> String {
        self.draw_excerpt(seen, history, view, Excerpt::default())
    }

    /// Like [`draw_as`](Self::draw_as), but `excerpt` selects the part of the run that a sequence diagram shows.
    pub(super) fn draw_excerpt(&self, seen: &Seen, history: History, view: View, excerpt: Excerpt) -> String {
        let (layout, mut stage) = (seen.scenario.layout(), Stage::default());
        let mut sight = Sight { view, excerpt, grows: true, ..self.sight(&layout, seen.run, seen.frame) };
        sight.shown =
            self.stop(seen).map(|stop| stop.highlighted(seen.scenario, seen.run)).unwrap_or_default();
        sight.is_blamed = self.stop(seen).is_some_and(|stop| stop.blames(sight.shown));
        sight.message = seen.stop.and_then(|stop| stop.message(seen.scenario, seen.frame));
        stage.set(&sight);
        let words = self.described(seen, &stage.drawing().spoken);
        let height = stage.drawing().height.unwrap_or(self.height());
        self.file(seen, history, None, (stage.still(&sight), height), &self.title(seen), &words)
    }

    /// Renders part of a run as an animated SVG file. Viewers who prefer reduced motion see the current position of
    /// `run`.
    pub fn film(&self, scenario: &Scenario, run: &mut dyn Cluster, from: Time, until: Time) -> String {
        let (mut frame, still) = (Frame::default(), run.moment().0);
        run.frame(&mut frame);
        let mut film = Film::new(from, until, still);
        let layout = scenario.layout();
        let stage =
            if self.show == Show::Lanes { Shape::default() } else { self.scenes(&layout, run, &mut film) };
        run.seek(Moment::Time(still));
        let run = &*run;
        let stops = Tale::of(scenario, &scenario.story, true, run);
        let told = stops.stops().iter().filter(|stop| (from..=until).contains(&stop.at));
        let told: Vec<String> = told.map(|stop| stop.caption(scenario, run, self.lang).text).collect();
        let seen = Seen { scenario, run, frame: &frame, stop: None, won: None };
        let title = format!("{} · {}–{} ms", self.name(scenario), round(from.as_ms()), round(until.as_ms()));
        let words = if told.is_empty() {
            self.described(&seen, &[])
        } else {
            layout.names(self.lang).apply(&told.join("\n"))
        };
        self.file(&seen, History::default(), Some(film), (stage, self.height()), &title, &words)
    }

    /// Returns the height of the diagram in pixels.
    pub(super) fn height(&self) -> f64 {
        (self.width * if self.is_upright() { UPRIGHT.1 } else { FLAT }).round()
    }

    pub(super) fn is_upright(&self) -> bool {
        self.width < UPRIGHT.0
    }

    pub(super) fn zoom(&self) -> f64 {
        (self.width / USUAL).max(1.0)
    }

    fn file(
        &self,
        seen: &Seen,
        history: History,
        mut film: Option<Film>,
        (stage, stage_height): (Shape, f64),
        title: &str,
        words: &str,
    ) -> String {
        let mut writer = Writer::new(self.theme, film.is_some());
        let mut height = 0.0;
        if self.show != Show::Lanes {
            height = stage_height;
            self.put_ground(&mut writer, (0.0, height), "var(--paper)");
            writer.put(&stage, DESK);
        }
        if matches!(self.show, Show::Lanes | Show::Both) {
            let (lanes, high) = self.lanes(seen, history, height, film.as_mut());
            self.put_ground(&mut writer, (height, high), "var(--panel)");
            writer.put(&lanes, DESK);
            height += high;
        }
        self.document(writer, height, film, title, words)
    }

    /// Renders an SVG file from the shapes of diagrams and their captions.
    pub(super) fn captioned(
        &self,
        shapes: Vec<Shape>,
        height: f64,
        film: Option<Film>,
        title: &str,
        words: &str,
    ) -> String {
        let mut writer = Writer::new(self.theme, film.is_some());
        self.put_ground(&mut writer, (0.0, height.ceil()), "var(--paper)");
        writer.put(&Shape::group("", shapes), DESK);
        self.document(writer, height.ceil(), film, title, words)
    }

    /// Wraps the written shapes in the root element, with their styles, a title and a description.
    fn document(&self, writer: Writer, height: f64, film: Option<Film>, title: &str, words: &str) -> String {
        // CSS rules in an SVG inside a page apply to the whole page, so the rules and classes get a name
        // unique to this picture.
        let (rules, shapes) = writer.finish(&format!(".{NAME}"));
        let rules = rules + &film.map(|film| film.rules()).unwrap_or_default();
        let mut digest = Fingerprint::after(0);
        digest.write(rules.as_bytes());
        digest.write(shapes.as_bytes());
        let name = format!("quorate-{:08x}", digest.finish() as u32);
        let [rules, shapes] = [rules, shapes].map(|text| text.replace(NAME, &name));
        let style = if rules.is_empty() { rules } else { format!("<style>{rules}</style>\n") };
        let lang = self.lang.code();
        let (width, height) = (round(self.width), round(height));
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"{name}\" width=\"{width}\" height=\"{height}\" \
             viewBox=\"0 0 {width} {height}\" role=\"img\" lang=\"{lang}\">\n\
             <title>{}</title>\n<desc>{}</desc>\n{style}{shapes}\n</svg>\n",
            escaped(title),
            escaped(words),
        )
    }

    /// Fills a horizontal band of the background, starting at `top`, unless the image is transparent.
    fn put_ground(&self, writer: &mut Writer, (top, height): (f64, f64), colour: &str) {
        if self.has_ground {
            let ground = Shape::new("rect", "").at([("y", top), ("width", self.width), ("height", height)]);
            writer.put(&ground.with("fill", colour), DESK);
        }
    }

    /// The title of the scenario, or else the name of the protocol.
    pub(super) fn name<'a>(&self, scenario: &'a Scenario) -> &'a str {
        let title = scenario.title.get(self.lang);
        if title.is_empty() { scenario.spec().name.get(self.lang) } else { title }
    }

    /// The title of the picture: `The leader crashes · 1010 ms`.
    fn title(&self, seen: &Seen) -> String {
        format!("{} · {} ms", self.name(seen.scenario), round(seen.frame.at.as_ms()))
    }

    /// Returns the narration step for the event being drawn, or `None` if there is none or the image is not in
    /// story mode.
    fn stop<'a>(&self, seen: &'a Seen) -> Option<&'a Stop> {
        seen.stop.as_ref().filter(|stop| self.is_told() && stop.event == seen.frame.event)
    }

    /// Returns the description for screen readers, which covers the current caption, every node and the items in
    /// `drawn`.
    fn described(&self, seen: &Seen, drawn: &[String]) -> String {
        let Seen { scenario, run, frame, .. } = seen;
        // Use the narration step's caption, or fall back to a description of the current event.
        let caption = self.stop(seen).map(|stop| stop.caption(scenario, *run, self.lang));
        let Caption { text, small, alert, .. } =
            caption.unwrap_or_else(|| view::caption(frame, *run, Told::Stepping, self.lang));
        let names = scenario.names(self.lang);
        let text = if text.is_empty() { names.quoted(scenario.text.get(self.lang)) } else { text };
        let nodes: Vec<String> =
            frame.nodes.iter().map(|node| view::names::node(run.spec(), node, self.lang)).collect();
        let parts = [text, small, alert.unwrap_or_default(), nodes.join("; ")].map(|part| names.apply(&part));
        let parts = parts.into_iter().chain([names.authored(&drawn.join("; "))]);
        let stop = self.lang.marks().stop;
        let ended = |part: String| {
            if part.ends_with(['.', '?', '!', ':', '。', '？', '！', '：']) { part } else { part + stop }
        };
        parts.filter(|part| !part.is_empty()).map(ended).collect::<Vec<_>>().join("\n")
    }

    /// Whether the picture shows only what a story mentions.
    fn is_told(&self) -> bool {
        self.show == Show::Watch
    }

    pub(super) fn sight<'a>(&self, layout: &'a Layout, run: &'a dyn Cluster, frame: &'a Frame) -> Sight<'a> {
        let sight = Sight::new(layout, run, frame, self.lang, (self.width, self.height()));
        Sight { zoom: self.zoom(), is_told: self.is_told(), ..sight }
    }

    /// Animates the diagram over part of the run.
    fn scenes(&self, layout: &Layout, run: &mut dyn Cluster, film: &mut Film) -> Shape {
        let (mut frame, mut stage) = (Frame::default(), Stage::default());
        let (mut flights, mut arrows) = (Vec::<Flight>::new(), Vec::<(f64, super::stage::Arrow)>::new());
        // The states over time of the layers below the messages, of the interactive items, and of the layers above.
        let mut parts: [Vec<Vec<(Time, Shape)>>; 3] = Default::default();
        for at in film.moments(run.trace()) {
            run.seek(Moment::Time(at));
            run.frame(&mut frame);
            stage.set(&self.sight(layout, run, &frame));
            let drawing = stage.drawing();
            for (states, shapes) in
                parts.iter_mut().zip([drawing.under.clone(), drawing.bodies(), drawing.over.clone()])
            {
                states.resize(states.len().max(shapes.len()), Vec::new());
                states
                    .iter_mut()
                    .zip(shapes)
                    .for_each(|(states, shape)| states.push((at, drawing.scaled(vec![shape]))));
            }
            flights.extend(frame.flights.iter().filter(|flight| flight.sent == at || at == film.from));
            for arrow in stage.arrows().iter().filter(|arrow| arrow.seen.1.0 > at.0 + 1 && arrow.seen.0 <= at)
            {
                match arrows.iter_mut().rev().take(64).find(|(_, known)| known.is(arrow)) {
                    Some((_, known)) => known.seen.1 = arrow.seen.1,
                    None => arrows.push((drawing.zoom, arrow.clone())),
                }
            }
            // A request is drawn until its reply arrives.
            let is_over = |known: &super::stage::Arrow| {
                known.seen.1.0 == u64::MAX && !stage.arrows().iter().any(|now| now.is(known))
            };
            arrows.iter_mut().filter(|(_, known)| is_over(known)).for_each(|(_, known)| known.seen.1 = at);
        }
        film.pace(&flights);
        let [under, things, over] = parts
            .map(|layers| layers.into_iter().flat_map(|states| film.sequence(states)).collect::<Vec<_>>());
        let message = |(zoom, arrow): &(f64, _)| {
            Shape::group("", film.message(arrow)).with("transform", format!("scale({zoom:.4})"))
        };
        Shape::group("pic-stage", [under, arrows.iter().map(message).collect(), things, over].concat())
    }

    /// Draws the lanes starting at the y coordinate `top`. Returns the shape and its height.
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
        bars.draw_named(&mut strokes, &mut Vec::new(), &scenario.names(self.lang));
        let (high, now) = (lanes.height(), lanes.x(frame.at));
        // An overlay that dims the future, and the playhead.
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
        let faults = scenario.fault_specs();
        let (mut faults, known) =
            (view::fault_windows(&faults, &lanes, end, self.lang), scenario.names(self.lang));
        faults.iter_mut().for_each(|mark| mark.label = known.apply(&mark.label));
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
        let names = frame
            .nodes
            .iter()
            .flat_map(|node| named(&lanes, node.id, &known.of(node.id), node.weight))
            .collect();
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

/// Draws a fault's boxes, with its name in the first box.
fn window(mark: &WindowMark, scale: f64) -> Shape {
    let mut inside: Vec<Shape> = mark.panes.iter().map(|at| pane(mark, at)).collect();
    inside.extend(mark.panes.first().map(|at| pane_label(at, scale, mark.labels())));
    Shape::group(mark.class.clone(), inside)
}
