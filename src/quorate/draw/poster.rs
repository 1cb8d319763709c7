//! Posters: the still images that stand in for embedded runs and figures.

use super::caption::Caption;
use super::{Excerpt, Picture, Seen, SequenceFigure, Show, Sight, Stage};
use crate::figure::Figure;
use crate::model::Time;
use crate::scenario::{Scenario, View};
use crate::sim::{Cluster, Frame, Moment};
use crate::tell::{Tale, poster};

/// The height in pixels of an embedded figure's diagram, as (landscape, portrait).
const FIGURE_HEIGHT: (f64, f64) = (280.0, 290.0);

impl Picture {
    /// Draws a finished run at time `at`, or at its most representative point if `at` is `None`. The view defaults
    /// to the story's view.
    #[doc(hidden)]
    pub fn poster(
        &self,
        scenario: &Scenario,
        run: &mut dyn Cluster,
        at: Option<Time>,
        view: Option<View>,
        excerpt: Excerpt,
    ) -> String {
        // In story mode, show the narration step's event instead of the last event with the same timestamp.
        let stop = match at {
            None => poster(scenario, run),
            Some(at) => {
                let tale = Tale::of(scenario, &scenario.story, true, run);
                tale.stops().iter().find(|stop| stop.at == at && self.show == Show::Watch).copied()
            }
        };
        let frame =
            frame_at(stop.map_or(Moment::Time(at.unwrap_or(scenario.start)), |stop| stop.moment(run)), run);
        let seen = Seen { scenario, run, frame: &frame, stop, won: None };
        self.draw_excerpt(&seen, Default::default(), view.unwrap_or_else(|| self.staged_view(&seen)), excerpt)
    }

    /// Draws a figure's diagram with a sentence below it. The diagram shows time `at` if given, and otherwise time
    /// `about`, which the sentence describes.
    #[doc(hidden)]
    pub fn figure(
        &self,
        scenario: &Scenario,
        run: &mut dyn Cluster,
        (about, at, excerpt): (Time, Option<Time>, Excerpt),
        figure: &Figure,
        sentence: &str,
    ) -> String {
        let mut sequence = (figure.view() == View::Sequence)
            .then(|| SequenceFigure::new(figure, scenario, run, (about, at), excerpt));
        let at = sequence.as_ref().map_or(at.unwrap_or(about), SequenceFigure::moment);
        let (layout, frame) = (scenario.layout(), frame_at(Moment::Time(at), run));
        let height = self.zoom() * if self.is_upright() { FIGURE_HEIGHT.1 } else { FIGURE_HEIGHT.0 };
        let size = (self.width, height);
        let mut sight = Sight {
            size,
            view: figure.view(),
            shows_overlap: figure.shows_overlap(),
            is_told: true,
            is_figure: true,
            excerpt,
            ..self.sight(&layout, run, &frame)
        };
        let mut stage = Stage::default();
        match &mut sequence {
            Some(sequence) => stage.show(sequence.draw_all_notes(&mut sight)),
            None => stage.set(&sight),
        };
        let mut caption = Caption::new(self.width, sight.size.1 + 6.0);
        let shapes = vec![stage.still(&sight), caption.add(sentence, 15.0 * self.zoom(), "var(--ink)")];
        self.captioned(shapes, caption.bottom + 10.0, None, self.name(scenario), sentence)
    }
}

/// Moves a run to a moment and returns its state.
pub(super) fn frame_at(moment: Moment, run: &mut dyn Cluster) -> Frame {
    let mut frame = Frame::default();
    run.seek(moment);
    run.frame(&mut frame);
    frame
}
