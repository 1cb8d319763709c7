//! Draws a point in a run as an SVG file that contains the cluster diagram, the timeline's lanes or both, and a
//! text description.

use super::animation::{NAME_PLACEHOLDER, SvgAnimation};
use super::poster::draw_diagram;
use super::svg::{SvgPen, SvgWriter, Theme, escape_xml};
use super::{
    ClusterDiagram, DiagramInput, LaneRenderer, SequenceExcerpt, Shape, StillSequence, fault_box,
    fault_box_label, hatches, lane_label, lane_name, name_size, round, stop_sign_path, ticks,
    violation_flag_path, violation_line,
};
use crate::figure::Figure;
use crate::model::picture::Layout;
use crate::model::{Fingerprint, Lang, Time};
use crate::scenario::{LocalizedText, Scenario, View};
use crate::sim::{Frame, InFlightMessage, RunPosition, SimulatedRun};
use crate::tell::{Narration, NarrationStep};
use crate::view::{self, Caption, CaptionMode, LaneHistory, Lanes, TimelineFaultBar};
use std::hash::Hasher as _;

/// The height of a landscape diagram as a fraction of its width.
const LANDSCAPE_HEIGHT_RATIO: f64 = 0.56;
/// The width below which a diagram uses portrait orientation, and its height-to-width ratio in that case.
const PORTRAIT_WIDTH_AND_RATIO: (f64, f64) = (560.0, 1.2);
/// The width at which a diagram has zoom 1.
pub(super) const UNZOOMED_WIDTH_PX: f64 = 1_000.0;
/// The maximum number of nodes for which the timeline's lanes are drawn tall enough for labels.
const TALL_LANES_MAX: usize = 11;

/// The parts of a run that a picture shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "cli", derive(clap::ValueEnum))]
pub enum PictureContent {
    /// The diagram as shown in the Watch view, with names, votes and the leader.
    Watch,
    /// The diagram with full node details.
    Stage,
    /// The timeline, with a lane for each node.
    Lanes,
    /// The diagram with the timeline below it.
    Both,
    /// The time bar of a write or an outage.
    #[cfg_attr(feature = "cli", value(skip))]
    Time,
}

/// The options for rendering a run as an SVG image.
#[derive(Clone, Copy, Debug)]
pub struct Picture {
    /// The parts of the run to show.
    pub show: PictureContent,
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
pub struct PictureSubject<'a> {
    /// The scenario whose run is drawn.
    pub scenario: &'a Scenario,
    /// The scenario's run.
    pub run: &'a dyn SimulatedRun,
    /// The state of the cluster at the time being drawn.
    pub frame: &'a Frame,
    /// The narration step at the time being drawn, if any.
    pub stop: Option<NarrationStep>,
}

impl Picture {
    /// Renders a point in a run as an SVG file. The same input always produces the same bytes.
    #[must_use]
    pub fn draw(&self, subject: &PictureSubject) -> String {
        self.draw_as(subject, self.story_view(subject))
    }

    /// Returns the kind of diagram that the scenario's story selects for the time being drawn.
    pub(super) fn story_view(&self, subject: &PictureSubject) -> View {
        let stop = subject.stop.filter(|stop| self.is_story_mode() && stop.at == subject.frame.at);
        let story_step = stop.and_then(|stop| stop.said.story_step_index());
        story_step
            .and_then(|story_step| subject.scenario.story.get(story_step))
            .map_or(View::Scene, |step| step.view)
    }

    /// Like [`draw`](Self::draw), but uses `view` instead of the view that the story selects.
    #[must_use]
    pub(crate) fn draw_as(&self, subject: &PictureSubject, view: View) -> String {
        let still = (view == View::Sequence).then(|| {
            let figure = Figure::still_sequence(subject.scenario, Some(subject.frame.at));
            let (still, sentence) = StillSequence::with_sentence(
                &figure,
                subject.scenario,
                subject.run,
                SequenceExcerpt::default(),
            );
            // The outcome would give away the answer to a story's question.
            let is_told =
                self.narration_step(subject).is_some_and(|stop| stop.said.story_step_index().is_some());
            (still, if is_told { LocalizedText::default() } else { sentence })
        });
        self.draw_view(subject, view, still)
    }

    /// Like [`draw_as`](Self::draw_as), but takes the sequence diagram and its closing sentence ready-made.
    pub(super) fn draw_view(
        &self,
        subject: &PictureSubject,
        view: View,
        still: Option<(StillSequence, LocalizedText)>,
    ) -> String {
        let (layout, (still, sentence)) = (subject.scenario.layout(), still.unzip());
        let mut sight = DiagramInput { view, ..self.diagram_input(&layout, subject.run, subject.frame) };
        sight.shown = self
            .narration_step(subject)
            .map(|stop| stop.highlighted_nodes(subject.scenario, subject.run))
            .unwrap_or_default();
        sight.blames_shown_nodes =
            self.narration_step(subject).is_some_and(|stop| stop.blames_highlighted_nodes(sight.shown));
        sight.message = subject.stop.and_then(|stop| stop.anchor_message(subject.scenario, subject.frame));
        let (diagram, spoken) = draw_diagram(&sight, still.as_ref());
        let sentence = sentence.as_ref().map_or("", |sentence| sentence.get(self.lang));
        let description = [&self.accessible_description(subject, &spoken), sentence].join("\n");
        let diagram = self.add_sentence(diagram, sentence);
        self.render_svg(
            subject,
            LaneHistory::default(),
            None,
            diagram,
            &self.title(subject),
            description.trim_end(),
        )
    }

    /// Renders part of a run as an animated SVG file. Viewers who prefer reduced motion see the current position of
    /// `run`.
    #[must_use]
    pub fn film(&self, scenario: &Scenario, run: &mut dyn SimulatedRun, from: Time, until: Time) -> String {
        let (mut frame, still) = (Frame::default(), run.moment().0);
        run.frame(&mut frame);
        let mut animation = SvgAnimation::new(from, until, still);
        let layout = scenario.layout();
        let stage = if self.show == PictureContent::Lanes {
            Shape::default()
        } else {
            self.animate_diagram(&layout, run, &mut animation)
        };
        run.seek(RunPosition::Time(still));
        let run = &*run;
        let stops = Narration::of(scenario, &scenario.story, true, run);
        let captions = stops.steps().iter().filter(|stop| (from..=until).contains(&stop.at));
        let captions: Vec<String> =
            captions.map(|stop| stop.caption(scenario, run, self.lang).text).collect();
        let subject = PictureSubject { scenario, run, frame: &frame, stop: None };
        let title = format!(
            "{} · {}–{} ms",
            self.scenario_title(scenario),
            round(from.as_ms()),
            round(until.as_ms())
        );
        let description = if captions.is_empty() {
            self.accessible_description(&subject, &[])
        } else {
            layout.names(self.lang).apply(&captions.join("\n"))
        };
        self.render_svg(
            &subject,
            LaneHistory::default(),
            Some(animation),
            (stage, self.diagram_height()),
            &title,
            &description,
        )
    }

    /// Returns the height of the diagram in pixels.
    pub(super) fn diagram_height(&self) -> f64 {
        (self.width * if self.is_portrait() { PORTRAIT_WIDTH_AND_RATIO.1 } else { LANDSCAPE_HEIGHT_RATIO })
            .round()
    }

    pub(super) fn is_portrait(&self) -> bool {
        self.width < PORTRAIT_WIDTH_AND_RATIO.0
    }

    pub(super) fn zoom(&self) -> f64 {
        (self.width / UNZOOMED_WIDTH_PX).max(1.0)
    }

    pub(super) fn render_svg(
        &self,
        subject: &PictureSubject,
        history: LaneHistory,
        mut animation: Option<SvgAnimation>,
        (stage, stage_height): (Shape, f64),
        title: &str,
        description: &str,
    ) -> String {
        let mut writer = SvgWriter::new(self.theme, animation.is_some());
        let mut height = 0.0;
        if self.show != PictureContent::Lanes {
            height = stage_height;
            self.write_background(&mut writer, (0.0, height), "var(--paper)");
            writer.write(&stage);
        }
        if matches!(self.show, PictureContent::Lanes | PictureContent::Both) {
            let (lanes, high) = self.draw_lanes(subject, history, height, animation.as_mut());
            self.write_background(&mut writer, (height, high), "var(--panel)");
            writer.write(&lanes);
            height += high;
        }
        self.finish_document(writer, height, animation, title, description)
    }

    /// Renders an SVG file from the shapes of diagrams and their captions.
    pub(super) fn render_captioned(
        &self,
        shapes: Vec<Shape>,
        height: f64,
        animation: Option<SvgAnimation>,
        title: &str,
        description: &str,
    ) -> String {
        let mut writer = SvgWriter::new(self.theme, animation.is_some());
        self.write_background(&mut writer, (0.0, height.ceil()), "var(--paper)");
        writer.write(&Shape::group("", shapes));
        self.finish_document(writer, height.ceil(), animation, title, description)
    }

    /// Wraps the written shapes in the root element, with their styles, a title and a description.
    fn finish_document(
        &self,
        writer: SvgWriter,
        height: f64,
        animation: Option<SvgAnimation>,
        title: &str,
        description: &str,
    ) -> String {
        // CSS rules in an SVG inside a page apply to the whole page, so the rules and classes get a name
        // unique to this picture.
        let (rules, shapes) = writer.finish(&format!(".{NAME_PLACEHOLDER}"));
        let rules = rules + &animation.map(|animation| animation.css_rules()).unwrap_or_default();
        let mut digest = Fingerprint::after(0);
        digest.write(rules.as_bytes());
        digest.write(shapes.as_bytes());
        let name = format!("quorate-{:08x}", digest.finish() as u32);
        let [rules, shapes] = [rules, shapes].map(|text| text.replace(NAME_PLACEHOLDER, &name));
        let style = if rules.is_empty() { rules } else { format!("<style>{rules}</style>\n") };
        let lang = self.lang.code();
        let (width, height) = (round(self.width), round(height));
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"{name}\" width=\"{width}\" height=\"{height}\" \
             viewBox=\"0 0 {width} {height}\" role=\"img\" lang=\"{lang}\">\n\
             <title>{}</title>\n<desc>{}</desc>\n{style}{shapes}\n</svg>\n",
            escape_xml(title),
            escape_xml(description),
        )
    }

    /// Fills a horizontal band of the background, starting at `top`, unless the image is transparent.
    fn write_background(&self, writer: &mut SvgWriter, (top, height): (f64, f64), colour: &str) {
        if self.has_ground {
            let background =
                Shape::new("rect", "").at([("y", top), ("width", self.width), ("height", height)]);
            writer.write(&background.with("fill", colour));
        }
    }

    /// The title of the scenario, or else the name of the protocol.
    pub(super) fn scenario_title<'a>(&self, scenario: &'a Scenario) -> &'a str {
        let title = scenario.title.get(self.lang);
        if title.is_empty() { scenario.spec().name.get(self.lang) } else { title }
    }

    /// The title of the picture: `The leader crashes · 1010 ms`.
    fn title(&self, subject: &PictureSubject) -> String {
        format!("{} · {} ms", self.scenario_title(subject.scenario), round(subject.frame.at.as_ms()))
    }

    /// Returns the narration step for the event being drawn, or `None` if there is none or the image is not in
    /// story mode.
    fn narration_step<'a>(&self, subject: &'a PictureSubject) -> Option<&'a NarrationStep> {
        subject.stop.as_ref().filter(|stop| self.is_story_mode() && stop.event == subject.frame.event)
    }

    /// Returns the description for screen readers, which covers the current caption, every node and the items in
    /// `drawn`.
    fn accessible_description(&self, subject: &PictureSubject, drawn: &[String]) -> String {
        let PictureSubject { scenario, run, frame, .. } = subject;
        // Use the narration step's caption, or fall back to a description of the current event.
        let caption = self.narration_step(subject).map(|stop| stop.caption(scenario, *run, self.lang));
        let Caption { text, small, alert, .. } =
            caption.unwrap_or_else(|| view::caption(frame, *run, CaptionMode::Stepping, self.lang));
        let names = scenario.names(self.lang);
        let text = if text.is_empty() { names.mark_as_authored(scenario.text.get(self.lang)) } else { text };
        let nodes: Vec<String> =
            frame.nodes.iter().map(|node| view::names::node(run.spec(), node, self.lang)).collect();
        let parts = [text, small, alert.unwrap_or_default(), nodes.join("; ")].map(|part| names.apply(&part));
        let parts = parts.into_iter().chain([names.apply_to_authored(&drawn.join("; "))]);
        let stop = self.lang.marks().stop;
        let ended = |part: String| {
            if part.ends_with(['.', '?', '!', ':', '。', '？', '！', '：']) { part } else { part + stop }
        };
        parts.filter(|part| !part.is_empty()).map(ended).collect::<Vec<_>>().join("\n")
    }

    /// Whether the picture shows only what a story mentions.
    fn is_story_mode(&self) -> bool {
        self.show == PictureContent::Watch
    }

    pub(super) fn diagram_input<'a>(
        &self,
        layout: &'a Layout,
        run: &'a dyn SimulatedRun,
        frame: &'a Frame,
    ) -> DiagramInput<'a> {
        let sight = DiagramInput::new(layout, run, frame, self.lang, (self.width, self.diagram_height()));
        DiagramInput { zoom: self.zoom(), is_told: self.is_story_mode(), ..sight }
    }

    /// Animates the diagram over part of the run.
    fn animate_diagram(
        &self,
        layout: &Layout,
        run: &mut dyn SimulatedRun,
        animation: &mut SvgAnimation,
    ) -> Shape {
        let (mut frame, mut stage) = (Frame::default(), ClusterDiagram::default());
        let (mut flights, mut arrows) =
            (Vec::<InFlightMessage>::new(), Vec::<(f64, super::stage::MessageArrow)>::new());
        // The states over time of the layers below the messages, of the interactive items, and of the layers above.
        let mut parts: [Vec<Vec<(Time, Shape)>>; 3] = Default::default();
        for at in animation.frame_times(run.trace()) {
            run.seek(RunPosition::Time(at));
            run.frame(&mut frame);
            stage.set(&self.diagram_input(layout, run, &frame));
            let drawing = stage.drawing();
            for (states, shapes) in parts.iter_mut().zip([
                drawing.under.clone(),
                drawing.node_and_client_shapes(),
                drawing.over.clone(),
            ]) {
                states.resize(states.len().max(shapes.len()), Vec::new());
                states
                    .iter_mut()
                    .zip(shapes)
                    .for_each(|(states, shape)| states.push((at, drawing.scale_to_pixels(vec![shape]))));
            }
            flights.extend(frame.flights.iter().filter(|flight| flight.sent == at || at == animation.from));
            for arrow in stage
                .arrows()
                .iter()
                .filter(|arrow| arrow.visible_during.1.0 > at.0 + 1 && arrow.visible_during.0 <= at)
            {
                match arrows.iter_mut().rev().take(64).find(|(_, known)| known.is_same_message(arrow)) {
                    Some((_, known)) => known.visible_during.1 = arrow.visible_during.1,
                    None => arrows.push((drawing.zoom, arrow.clone())),
                }
            }
            // A request is drawn until its reply arrives.
            let is_over = |known: &super::stage::MessageArrow| {
                known.visible_during.1.0 == u64::MAX
                    && !stage.arrows().iter().any(|now| now.is_same_message(known))
            };
            arrows
                .iter_mut()
                .filter(|(_, known)| is_over(known))
                .for_each(|(_, known)| known.visible_during.1 = at);
        }
        animation.fit_duration(&flights);
        let [under, things, over] = parts.map(|layers| {
            layers.into_iter().flat_map(|states| animation.animate_states(states)).collect::<Vec<_>>()
        });
        let message = |(zoom, arrow): &(f64, _)| {
            Shape::group("", animation.animate_message(arrow)).with("transform", format!("scale({zoom:.4})"))
        };
        Shape::group("pic-stage", [under, arrows.iter().map(message).collect(), things, over].concat())
    }

    /// Draws the lanes starting at the y coordinate `top`. Returns the shape and its height.
    fn draw_lanes(
        &self,
        subject: &PictureSubject,
        mut history: LaneHistory,
        top: f64,
        animation: Option<&mut SvgAnimation>,
    ) -> (Shape, f64) {
        let PictureSubject { scenario, run, frame, .. } = subject;
        let (count, end) = (frame.nodes.len(), run.end());
        let room = count as f64 * if count > TALL_LANES_MAX { 18.0 } else { 34.0 };
        let (from, until) =
            animation.as_ref().map_or((Time(0), end), |animation| (animation.from, animation.until));
        let shown = (from.0 as f64, until.0.max(1) as f64);
        let lanes = Lanes::new(self.width, room, count, shown, 1.0);
        history.follow(*run);
        let mut strokes = SvgPen::default();
        let bars = LaneRenderer {
            lanes: &lanes,
            band: 0.0..lanes.height(),
            history: &history,
            trace: run.trace(),
            spec: run.spec(),
            lang: self.lang,
        };
        bars.draw(&mut strokes, &mut Vec::new(), &scenario.names(self.lang));
        let (high, now) = (lanes.height(), lanes.x(frame.at));
        // An overlay that dims the future, and the playhead.
        let future = Shape::new("rect", "").at([("width", lanes.width), ("height", high)]);
        let future = future.with("fill", "var(--panel)").with("opacity", "0.62");
        let head = Shape::path("", format!("M0 -{}V{}", round(super::AXIS_HEIGHT_PX), round(high)));
        let head = head.with("stroke", "var(--accent)").with("stroke-width", "2");
        let [future, head] =
            match animation {
                Some(animation) => [future, head]
                    .map(|shape| animation.slide_with_time(shape, (lanes.x(from), lanes.x(until)))),
                None => [future, head]
                    .map(|shape| shape.with("transform", format!("translate({} 0)", round(now)))),
            };
        strokes.shapes.push(future);
        let broken_at = run.violations().iter().map(|broken| (lanes.x(broken.at), false));
        let wrong: Vec<(f64, bool)> = broken_at
            .chain(run.stuck().iter().map(|stuck| (lanes.x(stuck.at), true)))
            .filter(|(x, _)| (lanes.left..=lanes.width).contains(x))
            .collect();
        let (mut faults, known) =
            (view::fault_windows(&scenario.faults, &lanes, end, self.lang), scenario.names(self.lang));
        faults.iter_mut().for_each(|mark| mark.label = known.apply(&mark.label));
        let breaks = wrong.iter().map(|(x, stuck)| violation_line(&lanes, *x, *stuck));
        let windows = breaks.chain(faults.iter().map(|mark| draw_fault(mark, lanes.scale))).collect();
        // Clips the lanes, so that nothing covers the names.
        let left = lanes.left - 1.0;
        let clip = Shape {
            inside: vec![Shape::group("", strokes.shapes), Shape::group("pic-windows", windows)],
            ..Shape::new("svg", "")
        };
        let clip = clip
            .at([("x", left), ("width", lanes.width - left), ("height", high)])
            .with("viewBox", format!("{} 0 {} {}", round(left), round(lanes.width - left), round(high)));
        let all = Vec::from_iter(frame.nodes.iter().map(|node| known.of(node.id)));
        let names = frame
            .nodes
            .iter()
            .flat_map(|node| lane_label(&lanes, node.id, &lane_name(&lanes, node.id, &all), node.weight))
            .collect();
        let names = Shape::group("pic-names", names).at([("font-size", name_size(&lanes))]);
        let flags = wrong.iter().map(|(x, stuck)| {
            let class = if *stuck { "pic-flag stuck" } else { "pic-flag" };
            Shape::group(
                class,
                vec![Shape::path("", if *stuck { stop_sign_path(*x) } else { violation_flag_path(*x) })],
            )
        });
        let axis = Shape::group("pic-ticks", ticks(&lanes).into_iter().chain(flags).collect());
        let rows = vec![
            Shape { inside: hatches(), ..Shape::new("defs", "") },
            clip,
            Shape::group("pic-windows", vec![names]),
            head,
        ];
        let rows = Shape::group("", rows)
            .with("transform", format!("translate(0 {})", round(super::AXIS_HEIGHT_PX)));
        let whole = Shape::group("pic-time", vec![axis, rows])
            .with("transform", format!("translate(0 {})", round(top)));
        (whole, (high + super::AXIS_HEIGHT_PX).ceil())
    }
}

/// Draws a fault's boxes, with its name in the first box.
fn draw_fault(mark: &TimelineFaultBar, scale: f64) -> Shape {
    let mut inside: Vec<Shape> = mark.panes.iter().map(|at| fault_box(mark, at)).collect();
    inside.extend(mark.panes.first().map(|at| fault_box_label(at, scale, mark.labels())));
    Shape::group(mark.class.clone(), inside)
}
