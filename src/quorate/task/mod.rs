//! Long-running background computations. A request can be sent to a web worker, where a task executes it in time
//! slices and reports its progress.
//!
//! A search can take minutes, but the playground must stay responsive. Requests and reports are therefore plain
//! values that can be passed between the page and a worker. A [`Task`] does a small amount of work per call, so the
//! caller decides when to yield. The web worker, the tests and the tools all use this code.
//!
//! ```
//! use quorate::task::{CheckOrder, Order, Report, Task};
//! let text = r#"{"process":0,"type":"invoke","f":"write","value":1}"#;
//! let order = Order::Check(CheckOrder { text: text.into(), format: None, model: None });
//! let mut task = Task::new(&order);
//! while task.advance() {}
//! assert!(matches!(task.report(), Report::Check(_) | Report::Refused(_)));
//! ```

crate::model::translations!(crate::task);

mod check;
mod compare;
#[cfg_attr(not(test), deprecated = "use `sweep::Sweep`")]
mod compat;
mod explore;
mod find;
mod strategy;
mod sweep;
mod systems;

pub use check::{Answer, Bar, CheckOrder, CheckReport, is_history};
pub use compare::{CompareOrder, CompareReport};
#[allow(deprecated, reason = "they keep their paths")]
pub use compat::{Fate, Tone, Varied, WhatIfOrder, WhatIfReport, stretches, tones, worst};
pub use explore::{BOUNDS, ExploreOrder, ExploreReport, Judged, Line, Reached, What, usual_bounds};
pub use find::{FindOrder, FindReport, Found, Size, Stage};
pub use strategy::{Best, StrategyOrder, Turns, asked_phases};
pub use sweep::{Repeated, SweepOrder, SweepReport, SweepRow, opened};
pub use systems::{Cost, SystemsOrder, SystemsReport, systems};

use crate::scenario::{Refusal, Words};
use serde::{Deserialize, Serialize};

/// A request for a long-running computation.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Order {
    /// Search variations of a scenario for a counterexample, and shrink it.
    Find(FindOrder),
    /// Explore all reachable states.
    Explore(ExploreOrder),
    /// Check a history that was recorded elsewhere.
    Check(CheckOrder),
    /// Compare several protocols.
    Compare(CompareOrder),
    /// Run the parameter sweep that a scenario file defines.
    Sweep(SweepOrder),
    /// Try other values for one parameter of a scenario.
    #[allow(deprecated, reason = "the variant was released")]
    WhatIf(WhatIfOrder),
    /// Compare quorum systems.
    Systems(SystemsOrder),
    /// Find the load-optimal strategy for choosing among a scenario's quorums.
    Strategy(StrategyOrder),
}

/// The progress or result of a task. Each report is self-contained, so it is safe to skip reports.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Report {
    /// The report of a counterexample search.
    Find(FindReport),
    /// The report of a state space exploration.
    Explore(ExploreReport),
    /// The report of a linearizability check.
    Check(CheckReport),
    /// The report of a protocol comparison.
    Compare(CompareReport),
    /// The report of a parameter sweep.
    Sweep(SweepReport),
    /// The outcomes of rerunning a scenario with other values for one of its parameters.
    #[allow(deprecated, reason = "the variant was released")]
    WhatIf(WhatIfReport),
    /// The costs of quorum systems.
    Systems(SystemsReport),
    /// The load-optimal quorum strategy.
    Strategy(Best),
    /// The request cannot be executed, for the given reason.
    Refused(Words),
}

/// A progress update from a task, which contains a report and says whether more updates will follow.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Said {
    /// The progress or the result.
    pub report: Report,
    /// Whether the task continues.
    pub goes_on: bool,
    /// Wall time since the start of the task, in ms.
    pub ms: u32,
}

/// A computation that runs in short time slices.
trait Work {
    /// Works for at most a few milliseconds, and returns whether any work remains.
    fn advance(&mut self) -> bool;
    /// The progress or the result so far.
    fn report(&self) -> Report;
    /// Returns the downtimes measured so far, if this task is a protocol comparison.
    fn downtimes(&self) -> &[crate::compare::Downtime] {
        &[]
    }
}

/// A computation in progress, which executes a request in short time slices.
pub struct Task(Box<dyn Work>);

impl Task {
    /// Starts a task. If the request is invalid, the task only reports the error.
    #[must_use]
    pub fn new(order: &Order) -> Self {
        let work = match order {
            Order::Find(order) => find::begin(order),
            Order::Explore(order) => explore::begin(order),
            Order::Check(order) => Ok(check::begin(order)),
            Order::Compare(order) => compare::begin(order),
            Order::Sweep(order) => sweep::begin(order),
            #[allow(deprecated, reason = "the variant was released")]
            Order::WhatIf(order) => compat::begin(order),
            Order::Systems(order) => systems::begin(order),
            Order::Strategy(order) => strategy::begin(order),
        };
        Self(work.unwrap_or_else(|why| Box::new(Refused(why))))
    }

    /// Works for at most a few milliseconds, and returns whether any work remains.
    pub fn advance(&mut self) -> bool {
        self.0.advance()
    }

    /// The progress or the result so far.
    #[must_use]
    pub fn report(&self) -> Report {
        self.0.report()
    }

    /// Returns the downtimes measured so far for the rows of a comparison. They are separate from [`CompareReport`]
    /// because adding a field would break the public API.
    #[doc(hidden)]
    #[must_use]
    pub fn downtimes(&self) -> &[crate::compare::Downtime] {
        self.0.downtimes()
    }
}

/// Formats an input error in every supported language.
fn said(why: Refusal) -> Words {
    Words::each(|lang| why.sentence(lang))
}

/// A task that only reports why its request was invalid.
struct Refused(Words);

impl Work for Refused {
    fn advance(&mut self) -> bool {
        false
    }

    fn report(&self) -> Report {
        Report::Refused(self.0.clone())
    }
}

/// Serialises and deserialises a value, as happens when it passes between the page and a worker.
#[cfg(test)]
fn crossed<T: Serialize + serde::de::DeserializeOwned>(value: &T) -> T {
    serde_json::from_value(serde_json::to_value(value).expect("a value")).expect("what was written")
}
