//! Long computations as values: an order that can be sent to a worker, and a task that carries it out in
//! slices and reports its progress.
//!
//! Problem: a search takes seconds or minutes, while the page must go on playing and responding. Idea: orders
//! and reports are plain values that can be sent between the page and a worker. A [`Task`] computes a little
//! at a time, so its caller decides how long it runs without a break. The page's worker, the tests and the
//! tools all use this code.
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

/// A long computation to carry out.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Order {
    /// Search for a failure around a scenario, and simplify it.
    Find(FindOrder),
    /// Explore all reachable states.
    Explore(ExploreOrder),
    /// Check a history that was recorded elsewhere.
    Check(CheckOrder),
    /// Compare several protocols.
    Compare(CompareOrder),
    /// Carry out the sweep of a document.
    Sweep(SweepOrder),
    /// Try other values of one thing in a scenario.
    #[allow(deprecated, reason = "the variant was released")]
    WhatIf(WhatIfOrder),
    /// Compare quorum systems.
    Systems(SystemsOrder),
    /// Find the best strategy of a scenario's quorums.
    Strategy(StrategyOrder),
}

/// The progress or the result of a task. Each report is complete in itself, so a missed one does no harm.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Report {
    /// A search for a failure.
    Find(FindReport),
    /// An exploration.
    Explore(ExploreReport),
    /// The check of a history.
    Check(CheckReport),
    /// A comparison.
    Compare(CompareReport),
    /// A sweep.
    Sweep(SweepReport),
    /// The outcomes of other values.
    #[allow(deprecated, reason = "the variant was released")]
    WhatIf(WhatIfReport),
    /// The costs of quorum systems.
    Systems(SystemsReport),
    /// The best strategy.
    Strategy(Best),
    /// The order cannot be carried out, with the reason in a sentence.
    Refused(Words),
}

/// A report, and whether there will be another.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Said {
    /// The progress or the result.
    pub report: Report,
    /// Whether the task continues.
    pub goes_on: bool,
    /// Wall time since the start of the task, in ms.
    pub ms: u32,
}

/// A computation that is carried out in slices.
trait Work {
    /// Computes for some milliseconds at most. Returns whether there is more to do.
    fn advance(&mut self) -> bool;
    /// The progress or the result so far.
    fn report(&self) -> Report;
    /// The downtimes of a comparison, as far as they are known.
    fn downtimes(&self) -> &[crate::compare::Downtime] {
        &[]
    }
}

/// An order that is being carried out.
pub struct Task(Box<dyn Work>);

impl Task {
    /// Begins an order. An invalid order gives a task whose only report is a refusal.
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

    /// Computes for some milliseconds at most. Returns whether there is more to do.
    pub fn advance(&mut self) -> bool {
        self.0.advance()
    }

    /// The progress or the result so far.
    #[must_use]
    pub fn report(&self) -> Report {
        self.0.report()
    }

    /// The downtime of each row of a comparison, as far as it is known. [`CompareReport`] cannot gain fields.
    #[doc(hidden)]
    #[must_use]
    pub fn downtimes(&self) -> &[crate::compare::Downtime] {
        self.0.downtimes()
    }
}

/// A refusal in every language.
fn said(why: Refusal) -> Words {
    Words::each(|lang| why.sentence(lang))
}

/// An order that was invalid, with the reason.
struct Refused(Words);

impl Work for Refused {
    fn advance(&mut self) -> bool {
        false
    }

    fn report(&self) -> Report {
        Report::Refused(self.0.clone())
    }
}

/// A copy of a value that was serialized and read again, as between the page and a worker.
#[cfg(test)]
fn crossed<T: Serialize + serde::de::DeserializeOwned>(value: &T) -> T {
    serde_json::from_value(serde_json::to_value(value).expect("a value")).expect("what was written")
}
