//! Draws a story and its captions, as a looping animation or as a grid of panels.
//!
//! The loop shows each step for as long as it takes to read. It skips the time between two steps, except for the last
//! messages that lead to the next one. Its size therefore depends on the story, and not on the length of the run.

use super::animation::SvgAnimation;
use super::caption::CaptionLayout;
use super::poster::frame_at;
use super::stage::translated;
use super::{ClusterDiagram, DiagramInput, Picture, Shape};
use crate::model::{Lang, Span, Time, said};
use crate::scenario::{ReaderTask, Scenario, View};
use crate::sim::{RunPosition, SimulatedRun};
use crate::tell::{Narration, NarrationStep, poster, reading_ms, slowdown_start};

/// The number of message hops to animate before each story step, which covers a request and its reply.
const HOPS_BEFORE_STEP: usize = 2;
/// The playback time of one message delay. All hops finish within the reading time of the shortest caption.
const HOP_DURATION: Span = Span::ms(600);
/// The minimum time for which the animation shows a story step, in ms.
const STEP_DISPLAY_MS_MIN: f64 = 2_200.0;
/// The smallest width of a panel, the height of its diagram, and the gap between panels, in pixels.
const PANEL_WIDTH_MIN: f64 = 340.0;
const PANEL_HEIGHT: f64 = 380.0;
const PANEL_GAP: f64 = 10.0;

/// A story step, with its texts in one language.
struct LocalizedStoryStep {
    narration_step: NarrationStep,
    view: View,
    sentence: String,
    detail: String,
    /// The right answer to a question and its explanation; empty for other steps.
    answer: String,
    explanation: String,
}

/// Returns the story steps that a finished run reaches, or `None` if there are none. Goals are skipped because an
/// image is not interactive.
fn reached_steps(scenario: &Scenario, run: &dyn SimulatedRun, lang: Lang) -> Option<Vec<LocalizedStoryStep>> {
    let names = scenario.names(lang);
    let step = |stop: &NarrationStep| {
        let index = stop.said.story_step_index()?;
        let (answer, explanation) = match &scenario.story.get(index)?.task {
            ReaderTask::Listen => (String::new(), ""),
            ReaderTask::Answer(question) => (
                said!(lang, "Answer: {answer}", answer = question.right().get(lang)),
                question.then.get(lang),
            ),
            ReaderTask::Reach(_) => return None,
        };
        let caption = stop.caption(scenario, run, lang);
        Some(LocalizedStoryStep {
            narration_step: *stop,
            view: scenario.story[index].view,
            sentence: names.apply(&caption.text),
            detail: names.apply(&caption.small),
            answer: names.apply_to_authored(&answer),
            explanation: names.apply_to_authored(explanation),
        })
    };
    let steps: Vec<LocalizedStoryStep> =
        Narration::of(scenario, &scenario.story, true, run).steps().iter().filter_map(step).collect();
    (!steps.is_empty()).then_some(steps)
}

/// The story as text, for screen readers.
fn transcript(steps: &[LocalizedStoryStep]) -> String {
    let texts = steps.iter().flat_map(|step| [&step.sentence, &step.detail, &step.answer, &step.explanation]);
    texts.map(String::as_str).filter(|text| !text.is_empty()).collect::<Vec<_>>().join("\n")
}

/// Returns the periods after `since` in which the last messages before a narration step are in flight, earliest first.
fn preceding_hops(run: &dyn SimulatedRun, since: Time, mut stop: NarrationStep) -> Vec<(Time, Time)> {
    let mut hops = Vec::new();
    while hops.len() < HOPS_BEFORE_STEP {
        // A client's reply is an event of its own, after the arrival of the message that caused it.
        let before = NarrationStep { event: stop.event.saturating_sub(1), ..stop };
        let starts = [slowdown_start(run, &stop).max(since), slowdown_start(run, &before)];
        let Some(at) = starts.into_iter().find(|at| since <= *at && *at + Span(1) < stop.at) else { break };
        // Start 1 µs later, because the diagram hides messages at the instant at which they are sent.
        hops.insert(0, (at + Span(1), stop.at));
        stop = NarrationStep { at, event: run.trace().events_until(at), ..stop };
    }
    hops
}

/// A start time and the layers shown from then on: the background, the messages, the nodes and the foreground.
type Keyframe = (Time, [Vec<Shape>; 4]);

fn capture_keyframe(start: Time, stage: &ClusterDiagram, messages: Vec<Shape>) -> Keyframe {
    let drawing = stage.drawing();
    let layers = [
        drawing.under.clone(),
        vec![Shape::group("", messages)],
        drawing.node_and_client_shapes(),
        drawing.over.clone(),
    ];
    (
        start,
        layers.map(|shapes| shapes.into_iter().map(|shape| drawing.scale_to_pixels(vec![shape])).collect()),
    )
}

/// Combines keyframes into an animation. Each shape is written once, however many keyframes contain it.
fn combine_keyframes(keyframes: &[Keyframe], animation: &mut SvgAnimation) -> Shape {
    let mut shapes = Vec::new();
    for layer in 0..4 {
        for index in 0..keyframes.iter().map(|(_, layers)| layers[layer].len()).max().unwrap_or(0) {
            let state = |(start, layers): &Keyframe| {
                (*start, layers[layer].get(index).cloned().unwrap_or_else(|| Shape::group("", Vec::new())))
            };
            shapes.extend(animation.animate_states(keyframes.iter().map(state).collect()));
        }
    }
    Shape::group("pic-stage", shapes)
}

fn reading_time(text: &str) -> Span {
    Span(if text.is_empty() { 0 } else { (reading_ms(text).max(STEP_DISPLAY_MS_MIN) * 1_000.0) as u64 })
}

impl Picture {
    /// Draws the story of a finished run as a looping animation. Viewers who prefer reduced motion see the poster's
    /// step. Returns `None` if the run reaches no step.
    pub(crate) fn draw_story_animation(
        &self,
        scenario: &Scenario,
        run: &mut dyn SimulatedRun,
    ) -> Option<String> {
        let steps = reached_steps(scenario, run, self.lang)?;
        let mut starts = vec![Time(0)];
        for (index, step) in steps.iter().enumerate() {
            starts.push(starts[index] + reading_time(&step.sentence) + reading_time(&step.answer));
        }
        let still = poster(scenario, run)
            .and_then(|narration_step| steps.iter().position(|step| step.narration_step == narration_step));
        let still = starts[still.map_or(steps.len(), |index| index + 1)];
        let mut animation = SvgAnimation::in_real_time(starts[steps.len()], Time(still.0.saturating_sub(1)));

        let (layout, mut stage, mut keyframes) = (scenario.layout(), ClusterDiagram::default(), Vec::new());
        for (index, LocalizedStoryStep { narration_step, view, .. }) in steps.iter().enumerate() {
            let (mut start, shown) = (starts[index], narration_step.story_highlights(scenario));
            let since = steps[..index].last().map_or(scenario.start, |before| before.narration_step.at);
            for hop in
                preceding_hops(run, since, *narration_step).into_iter().filter(|_| *view == View::Scene)
            {
                let frame = frame_at(RunPosition::Time(hop.0), run);
                stage.set(&DiagramInput { shown, ..self.diagram_input(&layout, run, &frame) });
                let end = start + HOP_DURATION;
                let messages = animation.animate_in_flight(stage.arrows(), hop, (start, end));
                if !messages.is_empty() {
                    keyframes.push(capture_keyframe(start, &stage, messages));
                    start = end;
                }
            }
            let frame = frame_at(narration_step.moment(run), run);
            let message = narration_step.anchor_message(scenario, &frame);
            let sight =
                DiagramInput { shown, message, view: *view, ..self.diagram_input(&layout, run, &frame) };
            let mut messages = super::svg::SvgPen::default();
            stage.set(&sight);
            stage.paint(&mut messages, &sight, false);
            keyframes.push(capture_keyframe(start, &stage, messages.shapes));
        }
        let diagram = combine_keyframes(&keyframes, &mut animation);
        let (captions, height) = self.animate_captions(&steps, &starts, &mut animation);
        Some(self.render_captioned(
            vec![diagram, captions],
            height,
            Some(animation),
            self.scenario_title(scenario),
            &transcript(&steps),
        ))
    }

    /// Draws the animation's progress bar and captions. Also returns the height of the whole image.
    fn animate_captions(
        &self,
        steps: &[LocalizedStoryStep],
        starts: &[Time],
        animation: &mut SvgAnimation,
    ) -> (Shape, f64) {
        let (top, size) =
            (self.diagram_height() + 10.0, self.zoom() * if self.is_portrait() { 16.0 } else { 19.0 });
        let pitch = (self.width * 0.8 / steps.len() as f64).min(28.0);
        let mark = |index: usize, colour: &str| {
            let x = self.width / 2.0 + pitch * (index as f64 + 0.1 - steps.len() as f64 / 2.0);
            Shape::rect("", (x, top), (pitch * 0.8, 4.0), 2.0).with("fill", colour)
        };
        let (mut sentences, mut answers, mut bottom) = (Vec::new(), Vec::new(), top);
        for (index, (step, start)) in steps.iter().zip(starts).enumerate() {
            let mut caption = CaptionLayout::new(self.width, top + 16.0);
            let shapes =
                vec![mark(index, "var(--accent)"), caption.add_paragraph(&step.sentence, size, "var(--ink)")];
            sentences.push((*start, Shape::group("", shapes)));
            answers.push((*start, Shape::group("", Vec::new())));
            if !step.answer.is_empty() {
                answers.push((
                    *start + reading_time(&step.sentence),
                    caption.add_paragraph(&step.answer, size, "var(--good)"),
                ));
            }
            bottom = bottom.max(caption.bottom);
        }
        let marks = (0..steps.len()).map(|index| mark(index, "var(--down)")).collect();
        (
            Shape::group(
                "",
                [marks, animation.animate_states(sentences), animation.animate_states(answers)].concat(),
            ),
            bottom + 14.0,
        )
    }

    /// Draws the story of a finished run as numbered panels, in as many rows as the width requires. `None` if the run
    /// reaches no step.
    pub(crate) fn draw_story_panels(
        &self,
        scenario: &Scenario,
        run: &mut dyn SimulatedRun,
    ) -> Option<String> {
        let (steps, layout) = (reached_steps(scenario, run, self.lang)?, scenario.layout());
        let columns_max = (((self.width - PANEL_GAP) / (PANEL_WIDTH_MIN + PANEL_GAP)) as usize).max(1);
        let columns = steps.len().div_ceil(steps.len().div_ceil(columns_max));
        let width = (self.width - PANEL_GAP) / columns as f64 - PANEL_GAP;
        let (mut shapes, mut top) = (Vec::new(), PANEL_GAP);
        for (row, steps) in steps.chunks(columns).enumerate() {
            let (mut panels, mut height) = (Vec::new(), 0.0);
            for (step, number) in steps.iter().zip(row * columns + 1..) {
                let (frame, shown) = (
                    frame_at(step.narration_step.moment(run), run),
                    step.narration_step.story_highlights(scenario),
                );
                let size = (width, PANEL_HEIGHT);
                let message = step.narration_step.anchor_message(scenario, &frame);
                let sight = DiagramInput {
                    size,
                    shown,
                    message,
                    view: step.view,
                    zoom: 1.0,
                    ..self.diagram_input(&layout, run, &frame)
                };
                let (mut stage, mut caption) =
                    (ClusterDiagram::default(), CaptionLayout::new(width, PANEL_HEIGHT + 6.0));
                stage.set(&sight);
                panels.push(vec![
                    stage.still_image(&sight),
                    caption.add_paragraph(&format!("{number}. {}", step.sentence), 15.0, "var(--ink)"),
                    caption.add_paragraph(&step.detail, 13.0, "var(--ink-2)"),
                    caption.add_paragraph(&step.answer, 15.0, "var(--good)"),
                    caption.add_paragraph(&step.explanation, 13.0, "var(--ink-2)"),
                ]);
                height = f64::max(height, caption.bottom + PANEL_GAP);
            }
            for (column, mut panel) in panels.into_iter().enumerate() {
                let border = Shape::new("rect", "").at([("width", width), ("height", height), ("rx", 8.0)]);
                panel.push(border.with("fill", "none").with("stroke", "var(--down)"));
                shapes.push(translated(
                    Shape::group("", panel),
                    (PANEL_GAP + column as f64 * (width + PANEL_GAP), top),
                ));
            }
            top += height + PANEL_GAP;
        }
        Some(self.render_captioned(shapes, top, None, self.scenario_title(scenario), &transcript(&steps)))
    }
}
