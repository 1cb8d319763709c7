//! The time bar of an image or a figure: a title, the bar to scale, and a row for each part.

use super::caption::CaptionLayout;
use super::{Picture, Shape};
use crate::critical_path::{OutageRange, Part, PartKind, TimeBar, TimedRun, format_length};
use crate::model::{Lang, Names, Span, Time, said};
use crate::scenario::Scenario;
use crate::sim::SimulatedRun;
use crate::verdict::RunSummary;
use crate::view::scene::geometry::{ellipsize, estimate_text_width};

const MARGIN_PX: f64 = 10.0;
const BAR_HEIGHT_PX: f64 = 26.0;
/// The least width of a part, so that it stays visible.
const PART_WIDTH_MIN_PX: f64 = 2.0;
const FILL_OPACITY: &str = "0.4";
const ROW_HEIGHT_PX: f64 = 18.0;
const ROW_WIDTH_MAX_PX: f64 = 520.0;
const FONT_SIZE_PX: f64 = 13.0;
/// The height in an image, above which the shortest parts get no row.
const IMAGE_HEIGHT_MAX_PX: f64 = 600.0;

/// A drawn time bar.
pub struct TimeDrawing {
    /// The shapes, which begin at the top.
    pub shape: Shape,
    /// The height that the shapes use, in px.
    pub height: f64,
    /// The text for screen readers.
    pub description: String,
}

impl TimeDrawing {
    /// Draws the bar that [`TimedRun::bar_at`] chooses for a finished run, within `size` in px.
    #[must_use]
    pub fn new(
        scenario: &Scenario,
        run: &dyn SimulatedRun,
        at: Option<Time>,
        size: (f64, f64),
        lang: Lang,
    ) -> Self {
        let summary = RunSummary::of(run);
        let bar = TimedRun::new(scenario, run, &summary).and_then(|run| run.bar_at(at));
        Self::of_bar(&scenario.names(lang), bar.map(|(bar, _)| bar), None, Span(0), size, lang)
    }

    /// Draws a bar. If `scale` is longer than the bar, it is the time that the whole width stands for.
    pub(super) fn of_bar(
        names: &Names,
        bar: Option<TimeBar>,
        range: Option<OutageRange>,
        scale: Span,
        (width, height_max): (f64, f64),
        lang: Lang,
    ) -> Self {
        let mut caption = CaptionLayout::new(width, 4.0);
        let title = bar
            .as_ref()
            .map_or_else(|| said!(lang, "There is no write or outage to show."), |bar| bar.title(lang));
        let title = names.apply(&title);
        let mut shapes = vec![caption.add_paragraph(&title, 15.0, "var(--ink)").with("font-weight", "700")];
        let Some(bar) = bar else {
            return Self {
                shape: Shape::group("", shapes),
                height: caption.bottom + MARGIN_PX,
                description: title,
            };
        };
        let notes = bar.describe_then(lang).into_iter().chain(range.map(|range| range.describe(lang)));
        let notes = Vec::from_iter(notes).join(lang.marks().space);
        shapes.push(caption.add_paragraph(&notes, FONT_SIZE_PX, "var(--ink-2)"));
        let top = caption.bottom + 8.0;
        let name = |part: &Part| names.apply(part.name.get(lang));
        shapes.extend(draw_parts(&bar, &name, scale, top, width));

        // The parts after an outage have a heading. If the rows do not fit, each stretch sums up its shortest parts.
        let (top, mut longest) =
            (top + BAR_HEIGHT_PX + 8.0, Vec::from_iter(bar.parts.iter().chain(&bar.then)));
        let (room, headings) =
            (((height_max - top) / ROW_HEIGHT_PX) as usize, usize::from(!bar.then.is_empty()));
        if longest.len() + headings > room {
            longest.sort_by_cached_key(|part| u64::MAX - part.length().0);
            longest.truncate(room.saturating_sub(1 + 2 * headings));
        }
        let mut rows = Vec::new();
        for (heading, parts) in [(None, &bar.parts), (Some(said!(lang, "After the outage:")), &bar.then)] {
            rows.extend(heading.filter(|_| !parts.is_empty()).map(|heading| (None, heading, None)));
            let (listed, omitted): (Vec<_>, Vec<_>) = parts.iter().partition(|part| longest.contains(part));
            rows.extend(listed.into_iter().map(|part| (Some(part.kind), name(part), Some(part.length()))));
            let rest = Span(omitted.iter().map(|part| part.length().0).sum());
            rows.extend((!omitted.is_empty()).then(|| (None, said!(lang, "other parts"), Some(rest))));
        }
        let height = top + rows.len() as f64 * ROW_HEIGHT_PX + MARGIN_PX;
        shapes.extend(
            (0..).zip(rows).map(|(index, row)| draw_row(row, top + f64::from(index) * ROW_HEIGHT_PX, width)),
        );
        let description = [title, notes, names.apply(&bar.describe_parts(lang))].join(" ");
        Self { shape: Shape::group("", shapes).at([("font-size", FONT_SIZE_PX)]), height, description }
    }
}

impl Picture {
    /// Draws a time bar as an SVG file. An outage also gets its range in other runs.
    pub(super) fn draw_time_bar(
        &self,
        scenario: &Scenario,
        run: &dyn SimulatedRun,
        at: Option<Time>,
    ) -> String {
        let summary = RunSummary::of(run);
        let timed = TimedRun::new(scenario, run, &summary);
        let (bar, outage) = timed.and_then(|run| run.bar_at(at)).unzip();
        let range = timed.zip(outage.flatten()).and_then(|(run, outage)| run.range(outage)?.finish());
        let size = (self.width / self.zoom(), IMAGE_HEIGHT_MAX_PX);
        let TimeDrawing { shape, height, description } =
            TimeDrawing::of_bar(&scenario.names(self.lang), bar, range, Span(0), size, self.lang);
        let shapes = vec![shape.with("transform", format!("scale({:.4})", self.zoom()))];
        self.render_captioned(shapes, height * self.zoom(), None, self.scenario_title(scenario), &description)
    }
}

/// Returns the colour of a part, as in the playground.
const fn colour(kind: PartKind) -> &'static str {
    match kind {
        PartKind::Message => "var(--t1)",
        PartKind::Timer => "var(--timer)",
        PartKind::Disk => "var(--t3)",
        PartKind::Client => "var(--edge)",
        PartKind::Fault => "var(--bad)",
    }
}

/// Draws the parts side by side, each with the longest label that fits. Those after an outage are only outlined.
fn draw_parts(
    bar: &TimeBar,
    name: &dyn Fn(&Part) -> String,
    scale: Span,
    top: f64,
    width: f64,
) -> Vec<Shape> {
    let gap_before = |part: &Part| if part.from == bar.until { 8.0 } else { f64::from(part.from > bar.from) };
    let parts = bar.parts.iter().chain(&bar.then);
    let fixed: f64 = parts.clone().map(|part| gap_before(part) + PART_WIDTH_MIN_PX).sum();
    let px_per_us = (width - 2.0 * MARGIN_PX - fixed).max(0.0) / scale.max(bar.end() - bar.from).0 as f64;
    let (mut shapes, mut x) = (Vec::new(), MARGIN_PX);
    for part in parts {
        let (left, wide) = (x + gap_before(part), PART_WIDTH_MIN_PX + part.length().0 as f64 * px_per_us);
        let rect = Shape::rect("", (left, top), (wide, BAR_HEIGHT_PX), 3.0);
        let length = format_length(part.length());
        shapes.push(match part.from < bar.until {
            true => rect.with("fill", colour(part.kind)).with("opacity", FILL_OPACITY),
            false => rect.with("fill", "none").with("stroke", colour(part.kind)),
        });
        let labels = [format!("{} {length}", name(part)), length];
        let label = labels.into_iter().find(|label| estimate_text_width(label, FONT_SIZE_PX) <= wide);
        let middle = (left + wide / 2.0, top + 17.5);
        shapes.extend(label.map(|label| {
            Shape::words("", middle, label).with("text-anchor", "middle").with("fill", "var(--ink)")
        }));
        x = left + wide;
    }
    shapes
}

/// Draws a row with the colour, the name and the length of a part.
fn draw_row((kind, name, length): (Option<PartKind>, String, Option<Span>), top: f64, width: f64) -> Shape {
    let wide = (width - 2.0 * MARGIN_PX).min(ROW_WIDTH_MAX_PX);
    let (left, baseline) = ((width - wide) / 2.0, top + 13.0);
    let (length, indent) =
        (length.map(format_length).unwrap_or_default(), if kind.is_some() { 17.0 } else { 0.0 });
    // The estimate is for bold text.
    let name =
        ellipsize(&name, FONT_SIZE_PX * 0.85, wide - indent - estimate_text_width(&length, FONT_SIZE_PX));
    let swatch = Shape::rect("", (left, top + 3.0), (11.0, 11.0), 2.0);
    let mut shapes =
        Vec::from_iter(kind.map(|kind| swatch.with("fill", colour(kind)).with("opacity", FILL_OPACITY)));
    shapes.push(Shape::words("", (left + indent, baseline), name));
    shapes.push(Shape::words("", (left + wide, baseline), length).with("text-anchor", "end"));
    Shape::group("", shapes).with("fill", if kind.is_some() { "var(--ink)" } else { "var(--ink-2)" })
}
