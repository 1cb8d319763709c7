//! Compares several protocols under the same scenario.

use super::{Report, Work};
use crate::compare::{Comparison, Downtime, Figures};
use crate::model::sliced::Sliced;
use crate::scenario::{Words, from_json, words};
use serde::{Deserialize, Serialize};

/// A request to compare several protocols under one scenario.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CompareOrder {
    /// The scenario as a JSON document.
    pub document: String,
    /// The names of the protocols.
    pub protocols: Vec<String>,
}

/// The progress and results of a protocol comparison.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CompareReport {
    /// The overall progress, in thousandths.
    pub part: u16,
    /// Each protocol's name, with its metrics once its run has finished.
    pub rows: Vec<(String, Option<Figures>)>,
}

/// The simulation work per time slice, in the units of [`crate::sim::Cluster::advance`].
const SLICE: u32 = 4_000;

/// Creates the task that compares the protocols.
///
/// # Errors
/// Fails if the document is not a valid scenario, or if a protocol is unknown.
pub(super) fn begin(order: &CompareOrder) -> Result<Box<dyn Work>, Words> {
    let scenario = from_json(&order.document).map_err(|why| Words::each(|lang| why.sentence(lang)))?;
    let mut entries = Vec::new();
    for name in &order.protocols {
        let unknown = || words!("Unknown protocol “{name}”.", name);
        entries.push(scenario.comparable().into_iter().find(|entry| entry.id == name).ok_or_else(unknown)?);
    }
    Ok(Box::new(Comparing {
        comparison: Comparison::new(&scenario, &entries),
        downtimes: Vec::new(),
        repeating: None,
    }))
}

/// A comparison in progress. Each protocol's run is followed by extra runs that measure its downtime.
struct Comparing {
    comparison: Comparison,
    downtimes: Vec<Downtime>,
    repeating: Option<Sliced<Downtime>>,
}

impl Work for Comparing {
    fn advance(&mut self) -> bool {
        let Self { comparison, downtimes, repeating } = self;
        if let Some(mut work) = repeating.take() {
            match work.advance() {
                Some(downtime) => downtimes.push(downtime),
                None => *repeating = Some(work),
            }
        } else {
            comparison
                .advance_with(SLICE, &mut |scenario, run| *repeating = Some(Downtime::of(scenario, run)));
        }
        downtimes.len() < comparison.rows().len()
    }

    fn report(&self) -> Report {
        let row = |row: &crate::compare::Row| (row.entry.spec.id.to_owned(), row.figures.clone());
        Report::Compare(CompareReport {
            part: (self.comparison.part() * 1e3) as u16,
            rows: self.comparison.rows().iter().map(row).collect(),
        })
    }

    fn downtimes(&self) -> &[Downtime] {
        &self.downtimes
    }
}
