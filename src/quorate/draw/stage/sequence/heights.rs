//! Chooses the orientation and the height of a still diagram. Time runs to the right if everything fits in one row,
//! and otherwise downwards. All values of a figure's control share the choice, so that the page does not jump.

use super::super::{DiagramInput, SequenceExcerpt};
use super::still::Footer;
use super::{StillSequence, frame, notes};
use crate::figure::Figure;
use crate::model::Lang;
use crate::model::picture::Layout;
use crate::sim::{Frame, RunPosition, SimulatedRun};

/// The maximum number of a control's values that are measured, and of the trace records of their runs. A value that
/// is not measured and needs more room scrolls.
const SAMPLES_MAX: usize = 17;
const SAMPLE_RECORDS_MAX: usize = 100_000;

/// The heights in pixels that a diagram needs at one width, including its legend.
#[derive(Clone, Copy)]
pub(super) struct StillHeights {
    /// The least and the preferred height if time runs to the right, or `None` if the diagram is too long for that.
    row: Option<(f64, f64)>,
    /// The height if time runs downwards.
    column: f64,
}

impl StillHeights {
    /// Returns whether time runs downwards in a picture of this height.
    pub(super) fn is_vertical(self, height: f64) -> bool {
        self.row.is_none_or(|(least, _)| least > height)
    }

    fn max(self, other: Self) -> Self {
        let row = self.row.zip(other.row).map(|(one, other)| (one.0.max(other.0), one.1.max(other.1)));
        Self { row, column: self.column.max(other.column) }
    }
}

/// The diagrams of some values of a figure's control.
pub struct FigureSamples(Vec<(Layout, Box<dyn SimulatedRun>, StillSequence)>);

/// A width and a language.
pub(super) type HeightsKey = (f64, Lang);

impl FigureSamples {
    /// Simulates the initial value, both ends of the control, and then values that halve the gaps. Returns `None` if
    /// the figure has no control.
    #[must_use]
    pub fn new(figure: &Figure, excerpt: SequenceExcerpt) -> Option<Self> {
        let last = figure.control()?.value_count() - 1;
        let halves = (1..SAMPLES_MAX as u8 - 1).map(|part| last * usize::from(part.reverse_bits()) / 256);
        let (mut indices, mut runs, mut records) = (Vec::new(), Vec::new(), 0);
        let values: Vec<usize> = if last < SAMPLES_MAX { (1..last).collect() } else { halves.collect() };
        for index in [figure.initial_index(), 0, last].into_iter().chain(values) {
            if indices.contains(&index) || records > SAMPLE_RECORDS_MAX {
                continue;
            }
            let scenario = figure.scenario(index);
            let (mut run, _) = scenario.run_with_size_limit();
            let still = StillSequence::new(
                figure,
                &scenario,
                &*run,
                figure.describe_outcome(&scenario, &*run).at,
                excerpt,
            );
            run.seek(RunPosition::Time(still.end_time()));
            records += run.trace().records().len();
            indices.push(index);
            runs.push((scenario.layout(), run, still));
        }
        Some(Self(runs))
    }

    fn heights(&self, sight: &DiagramInput) -> Option<StillHeights> {
        let frame = Frame::default();
        let all = self.0.iter().map(|(layout, run, still)| {
            still.heights(&DiagramInput::new(layout, &**run, &frame, sight.lang, sight.size))
        });
        all.reduce(StillHeights::max)
    }
}

impl StillSequence {
    /// Returns the height in pixels in which the whole diagram is best shown at the width of `sight`.
    #[must_use]
    pub fn preferred_height(&self, sight: &DiagramInput) -> f64 {
        let heights = self.heights(sight);
        heights.row.map_or(heights.column, |(_, preferred)| preferred).ceil()
    }

    pub(super) fn heights(&self, sight: &DiagramInput) -> StillHeights {
        if let Some(shared) = self.samples.as_ref().and_then(|samples| samples.heights(sight)) {
            return shared;
        }
        let key = (sight.size.0, sight.lang);
        if let Some((_, known)) = self.heights.get().filter(|(known, _)| *known == key) {
            return known;
        }
        let [row, column] =
            [false, true].map(|is_vertical| self.arrange(sight, is_vertical, None, Footer::TimeBar));
        let fits = !row.overflows()
            && row.diagram.notes.len() as f64 * notes::BOX_WIDTH_RANGE.0 <= row.geometry.viewport_end;
        let heights = (frame::height_min(&row.diagram), row.geometry.breadth);
        let total = |height: f64| height * row.zoom + row.legend_height();
        let heights = StillHeights {
            row: fits.then(|| (total(heights.0), total(heights.1))),
            column: column.layout.end * column.zoom + column.legend_height(),
        };
        self.heights.set(Some((key, heights)));
        heights
    }
}
