//! Posters: the still images that stand in for embedded runs and figures.

use super::caption::CaptionLayout;
use super::{
    ClusterDiagram, DiagramInput, Picture, PictureContent, PictureSubject, SequenceExcerpt, SequenceFigure,
};
use crate::figure::Figure;
use crate::model::Time;
use crate::scenario::{Scenario, View};
use crate::sim::{Frame, RunPosition, SimulatedRun};
use crate::tell::{Narration, poster};

/// The height in pixels of an embedded figure's diagram, as (landscape, portrait).
const LANDSCAPE_AND_PORTRAIT_HEIGHTS: (f64, f64) = (280.0, 290.0);

impl Picture {
    /// Draws a finished run at time `at`, or at its most representative point if `at` is `None`. The view defaults
    /// to the story's view.
    #[doc(hidden)]
    pub fn draw_poster(
        &self,
        scenario: &Scenario,
        run: &mut dyn SimulatedRun,
        at: Option<Time>,
        view: Option<View>,
        excerpt: SequenceExcerpt,
    ) -> String {
        // In story mode, show the narration step's event instead of the last event with the same timestamp.
        let stop = match at {
            None => poster(scenario, run),
            Some(at) => {
                let narration = Narration::of(scenario, &scenario.story, true, run);
                narration
                    .steps()
                    .iter()
                    .find(|stop| stop.at == at && self.show == PictureContent::Watch)
                    .copied()
            }
        };
        let frame = frame_at(
            stop.map_or(RunPosition::Time(at.unwrap_or(scenario.start)), |stop| stop.moment(run)),
            run,
        );
        let seen = PictureSubject { scenario, run, frame: &frame, stop, won: None };
        self.draw_excerpt(&seen, Default::default(), view.unwrap_or_else(|| self.story_view(&seen)), excerpt)
    }

    /// Draws a figure's diagram with a sentence below it. The diagram shows time `at` if given, and otherwise time
    /// `about`, which the sentence describes.
    #[doc(hidden)]
    pub fn draw_figure(
        &self,
        scenario: &Scenario,
        run: &mut dyn SimulatedRun,
        (about, at, excerpt): (Time, Option<Time>, SequenceExcerpt),
        figure: &Figure,
        sentence: &str,
    ) -> String {
        let mut sequence = (figure.view() == View::Sequence)
            .then(|| SequenceFigure::new(figure, scenario, run, (about, at), excerpt));
        let at = sequence.as_ref().map_or(at.unwrap_or(about), SequenceFigure::end_time);
        let (layout, frame) = (scenario.layout(), frame_at(RunPosition::Time(at), run));
        let height = self.zoom()
            * if self.is_portrait() {
                LANDSCAPE_AND_PORTRAIT_HEIGHTS.1
            } else {
                LANDSCAPE_AND_PORTRAIT_HEIGHTS.0
            };
        let size = (self.width, height);
        let mut sight = DiagramInput {
            size,
            view: figure.view(),
            shows_quorum_overlap: figure.shows_quorum_overlap(),
            is_told: true,
            is_figure: true,
            excerpt,
            ..self.diagram_input(&layout, run, &frame)
        };
        let mut stage = ClusterDiagram::default();
        match &mut sequence {
            Some(sequence) => stage.show_drawing(sequence.draw_all_notes(&mut sight)),
            None => stage.set(&sight),
        };
        let mut caption = CaptionLayout::new(self.width, sight.size.1 + 6.0);
        let shapes = vec![
            stage.still_image(&sight),
            caption.add_paragraph(sentence, 15.0 * self.zoom(), "var(--ink)"),
        ];
        self.render_captioned(shapes, caption.bottom + 10.0, None, self.scenario_title(scenario), sentence)
    }
}

/// Moves a run to a moment and returns its state.
pub(super) fn frame_at(moment: RunPosition, run: &mut dyn SimulatedRun) -> Frame {
    let mut frame = Frame::default();
    run.seek(moment);
    run.frame(&mut frame);
    frame
}
