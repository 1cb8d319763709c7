//! Posters: the still images that stand in for embedded runs and figures.

use super::caption::Caption;
use super::{Excerpt, Picture, Seen, SequenceFigure, Show, Sight, Stage};
use crate::figure::Figure;
use crate::model::Time;
use crate::scenario::{Scenario, View};
use crate::sim::{Cluster, Frame, Moment};
use crate::tell::{Tale, poster};

/// The height of a figure's diagram in a column of text, and on a phone.
const FIGURE_HEIGHT: (f64, f64) = (280.0, 290.0);

impl Picture {
    /// Draws a finished run at a time, or else at its most telling moment. The view defaults to that of the story.
    #[doc(hidden)]
    pub fn poster(
        &self,
        scenario: &Scenario,
        run: &mut dyn Cluster,
        at: Option<Time>,
        view: Option<View>,
        excerpt: Excerpt,
    ) -> String {
        // While a story is told, the picture stops at the event of the stop, not at the last event of that
        // time.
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

    /// Draws the diagram of a figure with a sentence below it. It shows the time `at`, or else the one that
    /// the sentence is `about`.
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
