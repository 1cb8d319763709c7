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
//! | Sequence | `draw::SequenceFigure`, which chooses the rounds that fit and places the story's notes |

crate::model::translations!(crate::figure);

mod bar;
mod captions;
mod control;
mod field;
mod notes;
mod quorums;
mod statement;

pub use bar::{BarRange, BarSearch};
pub use control::{Control, vary_of};
pub use field::Field;
pub use quorums::QuorumPicture;
pub use statement::Statement;

use crate::model::Time;
use crate::scenario::{Parameter, Scenario, View, Words, words};
use crate::sim::Cluster;

/// An interactive figure for documentation, made of a scenario and an optional control with which the reader
/// changes one of its fields.
#[derive(Clone, Debug)]
pub struct Figure {
    written: Scenario,
    control: Option<Control>,
    /// For each value of the figure's control, the index of its caption in the scenario's `captions`, if it has one.
    caption_of: Vec<Option<usize>>,
    view: View,
    /// The time that the author asked the figure to show.
    moment: Option<Time>,
}

impl Figure {
    /// Makes a figure from the attribute `vary`, which is `none` or a field with its values.
    ///
    /// # Errors
    /// Returns a message if the field cannot be varied, a value gives an invalid scenario, or a caption does not
    /// match the values.
    pub fn new(scenario: &Scenario, vary: &str, view: View) -> Result<Self, Words> {
        if scenario.beside.is_some() {
            return Err(words!("A figure shows one run, so its scenario must not have `beside`."));
        }
        let written = Scenario { cluster: None, ..scenario.clone() };
        let control = (vary.trim() != "none").then(|| Control::new(&written, vary)).transpose()?;
        let caption_of = captions::assign(&written.captions, control.as_ref())?;
        Ok(Self { written, control, caption_of, view, moment: None })
    }

    /// Returns the figure's control, or `None` if `vary` is `none`.
    #[must_use]
    pub const fn control(&self) -> Option<&Control> {
        self.control.as_ref()
    }

    /// Returns the kind of diagram that the figure shows.
    #[must_use]
    pub const fn view(&self) -> View {
        self.view
    }

    /// Returns whether the figure illustrates the overlap of two quorums instead of crash tolerance.
    #[must_use]
    pub fn shows_overlap(&self) -> bool {
        self.control()
            .is_some_and(|control| matches!(control.field, Field::Parameter(Parameter::Threshold(_))))
    }

    /// Returns the index of the control's value that is closest to the value in the base scenario.
    #[must_use]
    pub fn initial(&self) -> usize {
        self.control().map_or(0, |control| control.initial)
    }

    /// Returns the scenario for the value at `index`. The author's texts and claims are kept only if the value
    /// leaves the scenario unchanged.
    #[must_use]
    pub fn scenario(&self, index: usize) -> Scenario {
        let changed = self.control().and_then(|control| control.scenario(index).ok());
        let changed = changed.map(|changed| changed.with_site_order(&self.written.site_names()));
        changed.filter(|changed| *changed != self.written.unsaid()).unwrap_or_else(|| self.written.clone())
    }

    /// Warns if the control adds nodes that the scenario's `names` or `sites` leave out.
    #[must_use]
    pub fn warning(&self) -> Option<Words> {
        let control = self.control().filter(|control| control.field == Field::Nodes)?;
        let most =
            (0..control.count()).filter_map(|index| control.number(index)).fold(0.0, f64::max) as usize;
        let Scenario { names, sites, weights, .. } = &self.written;
        (most > weights.len() && !(names.is_empty() && sites.is_empty())).then(|| {
            words!("`vary` goes up to {most} nodes, but the added nodes have no name or site. Write the scenario for the largest cluster.", most)
        })
    }

    /// Summarises the finished run of one of the figure's scenarios.
    #[must_use]
    pub fn statement(&self, scenario: &Scenario, run: &dyn Cluster) -> Statement {
        let varies_votes = self.control().is_some_and(|control| {
            matches!(
                control.field,
                Field::Nodes | Field::Parameter(Parameter::Weight(_) | Parameter::Threshold(_))
            )
        });
        let is_about_quorums = run.faults().is_empty()
            && (self.view == View::Quorums || varies_votes && scenario.interventions.is_empty());
        self.about_picture(scenario, run, Statement::of(self, scenario, run, is_about_quorums))
    }
}
