//! Figures for documentation: a scenario with one field that the reader can change.
//!
//! The field and its values use the same syntax as a sweep. Each value produces a scenario, whose run is summarised
//! in an [`OutcomeStatement`]. [`OutcomeBarSearch`] merges values with the same kind of statement into the ranges
//! of the outcome bar.
//!
//! | View | Source of the picture |
//! |---|---|
//! | Scene | The usual pipeline, after `view/scene/figure.rs` has simplified the scene |
//! | Quorums | `figure::QuorumPicture`, which also gives the sentence, so that both follow the reader's taps |
//! | Sequence | `draw::StillSequence`, which also draws images and embeds |

crate::model::translations!(crate::figure);

mod bar;
mod captions;
mod control;
mod field;
mod notes;
mod quorums;
mod statement;
#[cfg(feature = "cli")]
mod verify;

pub use bar::{OutcomeBarSearch, OutcomeBarSegment};
pub use control::parameter_name;
pub use control::{FigureControl, suggest_vary_attribute};
pub use field::VariedField;
pub use quorums::QuorumPicture;
pub use statement::OutcomeStatement;

use crate::model::Time;
use crate::scenario::{LocalizedText, Parameter, Scenario, View, words};
use crate::sim::{RecordFilter, RecordKind, SimulatedRun};
use std::ops::RangeInclusive;

/// An interactive figure for documentation, made of a scenario and an optional control with which the reader
/// changes one of its fields.
#[derive(Clone, Debug)]
pub struct Figure {
    base_scenario: Scenario,
    control: Option<FigureControl>,
    /// For each value of the figure's control, the index of its caption in the scenario's `captions`, if it has one.
    caption_index_by_value: Vec<Option<usize>>,
    view: View,
    /// The time that the author asked the figure to show.
    requested_time: Option<Time>,
}

/// Returns at most `most` of the indices below `count`, including the first and the last.
pub(crate) fn evenly_spaced(count: usize, most: usize) -> impl Iterator<Item = usize> {
    (0..count.min(most))
        .map(move |sample| if count > most { sample * (count - 1) / (most - 1) } else { sample })
}

impl Figure {
    /// Makes a figure from the attribute `vary`, which is `none` or a field with its values.
    ///
    /// # Errors
    /// Returns a message if the field cannot be varied, a value gives an invalid scenario, or a caption does not
    /// match the values.
    pub fn new(scenario: &Scenario, vary: &str, view: View) -> Result<Self, LocalizedText> {
        if scenario.beside.is_some() {
            return Err(words!("A figure shows one run, so its scenario must not have `beside`."));
        }
        let base_scenario = Scenario { cluster: None, ..scenario.clone() };
        let control =
            (vary.trim() != "none").then(|| FigureControl::new(&base_scenario, vary)).transpose()?;
        let caption_index_by_value = captions::assign_to_values(&base_scenario.captions, control.as_ref())?;
        Ok(Self { base_scenario, control, caption_index_by_value, view, requested_time: None })
    }

    /// Makes the figure that an image or an embed of the Sequence view shows. It has no control and no captions, and
    /// ends at the time `at`, if given.
    #[must_use]
    pub fn still_sequence(scenario: &Scenario, at: Option<Time>) -> Self {
        let base_scenario = Scenario { cluster: None, captions: Vec::new(), ..scenario.clone() };
        Self {
            base_scenario,
            control: None,
            caption_index_by_value: vec![None],
            view: View::Sequence,
            requested_time: at,
        }
    }

    /// Returns whether a statement covers events after the time at which a sequence diagram must end.
    #[must_use]
    fn ends_before(&self, statement: &OutcomeStatement, run: &dyn SimulatedRun) -> bool {
        use RecordKind::{Call, Change, Fault, Return, Role};
        let (trace, filter) = (run.trace(), RecordFilter::of(&[Call, Return, Fault, Change, Role]));
        self.requested_time.filter(|at| self.view == View::Sequence && *at < statement.at).is_some_and(|at| {
            trace.first(trace.after(at)..trace.records().len(), &filter, &mut |_, _| true).is_some()
                || run.violations().iter().any(|violation| violation.at > at)
        })
    }

    /// Returns the sentence below a still picture of the times `shown`. It is empty if it may be about other times.
    /// A figure with a control or captions is about the outcome, and labels such a sentence instead.
    pub(crate) fn closing_sentence(
        &self,
        statement: &OutcomeStatement,
        run: &dyn SimulatedRun,
        shown: RangeInclusive<Time>,
    ) -> LocalizedText {
        let is_shown = statement.at >= *shown.start()
            && statement::summed_up_times(run).iter().all(|at| shown.contains(at));
        let is_about_outcome = self.control.is_some() || !self.base_scenario.captions.is_empty();
        match (statement.sentence.clone(), self.ends_before(statement, run)) {
            (sentence, false) if is_shown || is_about_outcome => sentence,
            (sentence, _) if is_about_outcome && !sentence.en.is_empty() => {
                words!("Outcome of the whole run: {sentence}", sentence)
            }
            _ => LocalizedText::default(),
        }
    }

    /// Returns the figure's control, or `None` if `vary` is `none`.
    #[must_use]
    pub const fn control(&self) -> Option<&FigureControl> {
        self.control.as_ref()
    }

    /// Returns the kind of diagram that the figure shows.
    #[must_use]
    pub(crate) const fn view(&self) -> View {
        self.view
    }

    /// Returns whether the figure illustrates the overlap of two quorums instead of crash tolerance.
    #[must_use]
    pub fn shows_quorum_overlap(&self) -> bool {
        self.control()
            .is_some_and(|control| matches!(control.field, VariedField::Parameter(Parameter::Threshold(_))))
    }

    /// Returns the index of the control's value that is closest to the value in the base scenario.
    #[must_use]
    pub fn initial_index(&self) -> usize {
        self.control().map_or(0, |control| control.initial_index)
    }

    /// Returns the scenario for the value at `index`. The author's texts and claims are kept only if the value
    /// leaves the scenario unchanged.
    #[must_use]
    pub fn scenario(&self, index: usize) -> Scenario {
        let changed = self.control().and_then(|control| control.scenario_for_value(index).ok());
        let changed = changed.map(|changed| changed.with_site_order(&self.base_scenario.site_names()));
        changed
            .filter(|changed| *changed != self.base_scenario.without_annotations())
            .unwrap_or_else(|| self.base_scenario.clone())
    }

    /// Warns if the control adds nodes that the scenario's `names` or `sites` leave out.
    #[must_use]
    pub fn warning(&self) -> Option<LocalizedText> {
        let control = self.control().filter(|control| control.field == VariedField::Nodes)?;
        let most = (0..control.value_count())
            .filter_map(|index| control.numeric_value(index))
            .fold(0.0, f64::max) as usize;
        let Scenario { names, sites, weights, .. } = &self.base_scenario;
        (most > weights.len() && !(names.is_empty() && sites.is_empty())).then(|| {
            words!("`vary` goes up to {most} nodes, but the added nodes have no name or site. Write the scenario for the largest cluster.", most)
        })
    }

    /// Returns how many of the figure's runs can be simulated within a few seconds.
    fn affordable_run_count(&self) -> usize {
        const SIMULATED_MS_MAX: f64 = 1_500_000.0;
        const RUNS_MIN: usize = 8;
        ((SIMULATED_MS_MAX / self.base_scenario.duration.as_ms()) as usize).max(RUNS_MIN)
    }

    /// Returns the statement for the value at `index`, with the author's caption and the time at which the figure
    /// rests, and whether it covers events after that time. `diagram_end` takes the time that the statement is about,
    /// and returns the time at which the Sequence view is complete.
    pub fn statement_at_rest(
        &self,
        index: usize,
        scenario: &Scenario,
        run: &dyn SimulatedRun,
        diagram_end: impl FnOnce(Time) -> Time,
    ) -> (OutcomeStatement, bool) {
        let statement = self.apply_caption(index, self.describe_outcome(scenario, run));
        let ends_before = self.ends_before(&statement, run);
        let end = if self.view == View::Sequence { diagram_end(statement.at) } else { statement.at };
        (
            OutcomeStatement { at: self.requested_time.unwrap_or(end).min(run.computed()), ..statement },
            ends_before,
        )
    }

    /// Summarises the finished run of one of the figure's scenarios.
    #[must_use]
    pub fn describe_outcome(&self, scenario: &Scenario, run: &dyn SimulatedRun) -> OutcomeStatement {
        let varies_votes = self.control().is_some_and(|control| {
            matches!(
                control.field,
                VariedField::Nodes | VariedField::Parameter(Parameter::Weight(_) | Parameter::Threshold(_))
            )
        });
        let is_about_quorums = run.faults().is_empty()
            && (self.view == View::Quorums || varies_votes && scenario.manual_actions.is_empty());
        self.statement_for_diagram(
            scenario,
            run,
            OutcomeStatement::from_run(self, scenario, run, is_about_quorums),
        )
    }
}
