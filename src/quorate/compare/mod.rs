//! Compares protocols under the same scenario: the same nodes, weights, links, disks, clocks, faults and
//! clients.
//!
//! Problem: articles compare protocols by their descriptions, seldom under the same faults. Idea: a scenario
//! is converted for each protocol ([`crate::scenario::Scenario::under`]), run to its end, and measured in the
//! same way ([`Figures`]). Interventions on single messages and timers only make sense in one protocol and
//! stay with it.
//!
//! | what | where |
//! |---|---|
//! | outcomes of requests over time | [`Deeds`] |
//! | messages in a row behind an answer | `chain` |
//! | acknowledged writes that were lost | [`lost_values`] |
//! | all figures of a run | [`Figures`] |
//!
//! ```
//! use quorate::{catalogue::PROTOCOLS, compare::Comparison, scenario::Scenario};
//! let scenario = Scenario::plain(&PROTOCOLS[0], 3);
//! let mut comparison = Comparison::new(&scenario, &[&PROTOCOLS[0], &PROTOCOLS[1]]);
//! while comparison.advance(10_000) {}
//! let figures: Vec<_> = comparison.rows().iter().filter_map(|row| row.figures.as_ref()).collect();
//! assert_eq!(figures.len(), 2);
//! assert!(figures[0].answered > 0 && figures[0].violations.is_empty());
//! ```

mod availability;
mod chain;
mod deeds;
mod downtime;
mod figures;
#[cfg(test)]
mod tests;

pub(crate) use availability::Availability;
pub use deeds::{Bucket, Deed, Deeds};
#[doc(hidden)]
pub use downtime::Downtime;
pub use figures::{Figures, HEADER_BYTES, WORD_BYTES, bytes};

use crate::catalogue::Entry;
use crate::model::Value;
use crate::scenario::Scenario;
use crate::sim::{Cluster, Progress};
use crate::verdict::{Outcome, RunSummary};

/// The values of the acknowledged writes that are lost: no disk has them, or the cluster went on without them.
#[must_use]
pub fn lost_values(run: &dyn Cluster) -> Vec<Value> {
    RunSummary::of(run).lost_values()
}

/// A protocol in a comparison.
pub struct Row {
    /// The protocol.
    pub entry: &'static Entry,
    /// The scenario as converted for it.
    pub scenario: Scenario,
    /// The figures; `None` until the run is finished.
    pub figures: Option<Figures>,
}

/// A comparison of several protocols under the same conditions. They are run one after the other.
pub struct Comparison {
    rows: Vec<Row>,
    /// The outcome and the availability of each finished row.
    results: Vec<(Outcome, Availability)>,
    run: Option<Box<dyn Cluster>>,
}

impl Comparison {
    /// Prepares a comparison. Protocols that the scenario itself sets up keep their settings; the others have
    /// their usual ones.
    #[must_use]
    pub fn new(scenario: &Scenario, entries: &[&'static Entry]) -> Self {
        let row = |entry: &&'static Entry| Row { entry, scenario: set_up(scenario, entry), figures: None };
        Self { rows: entries.iter().map(row).collect(), results: Vec::new(), run: None }
    }

    /// Continues for about as much work as this number of events takes. Returns whether there is more to do.
    pub fn advance(&mut self, events: u32) -> bool {
        self.advance_with(events, &mut |_, _| {})
    }

    /// The same, and passes each run to a function when it is finished.
    pub(crate) fn advance_with(
        &mut self,
        events: u32,
        on_finish: &mut dyn FnMut(&Scenario, &dyn Cluster),
    ) -> bool {
        let Some(row) = self.rows.iter_mut().find(|row| row.figures.is_none()) else { return false };
        let run = self.run.get_or_insert_with(|| row.scenario.run());
        if run.advance(events) != Progress::Running {
            row.figures = Some(Figures::of(&**run));
            let summary = RunSummary::of(&**run);
            self.results.push((summary.verdict.outcome(), Availability::of(&summary)));
            on_finish(&row.scenario, &**run);
            self.run = None;
        }
        self.rows.iter().any(|row| row.figures.is_none())
    }

    /// The protocols, in the order in which they were given.
    #[must_use]
    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// The finished rows: each protocol's id, figures, outcome and availability.
    pub(crate) fn finished(
        &self,
    ) -> impl Iterator<Item = (&'static str, &Figures, Outcome, &Availability)> + Clone {
        let rows = self.rows.iter().zip(&self.results);
        rows.filter_map(|(row, (outcome, availability))| {
            Some((row.entry.id, row.figures.as_ref()?, *outcome, availability))
        })
    }

    /// The share of all runs that is computed, from 0 to 1.
    #[must_use]
    pub fn part(&self) -> f64 {
        let done = self.rows.iter().filter(|row| row.figures.is_some()).count() as f64;
        let now = self.run.as_ref().map_or(0.0, |run| run.computed().0 as f64 / run.end().0.max(1) as f64);
        (done + now) / self.rows.len().max(1) as f64
    }
}

/// The scenario for a protocol. If the scenario itself sets up this protocol, first or beside, its settings
/// are kept.
fn set_up(scenario: &Scenario, entry: &'static Entry) -> Scenario {
    if scenario.entry == entry {
        return scenario.alone();
    }
    match scenario.swapped() {
        Some(other) if other.entry == entry => other.alone(),
        Some(_) | None => scenario.under(entry),
    }
}
