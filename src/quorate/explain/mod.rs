//! Compares an edited run with its original, and describes the differences.
//!
//! 1. `facts` extracts comparable facts from a run's summary, such as its lost writes and its longest outage.
//!    `traits` assigns each kind of fact a rank, a topic and a tolerance.
//! 2. `diff` pairs each fact with the same fact of the other run. Such a pair is called an *aspect*.
//! 3. `comparison` selects the main improvement (the *gain*) and the main regression (the *cost*).
//! 4. `subject` finds the request, outage or event that each of them concerns.
//! 5. `describe`, `headline` and `table` produce the text.
//!
//! This module reads only summaries. [`crate::cause`] reads the trace to explain why the runs differ.

crate::model::translations!(crate::explain);

mod comparison;
mod describe;
mod diff;
mod facts;
mod headline;
mod subject;
mod table;
mod traits;

pub use comparison::{Luck, RunComparison};
pub use describe::{BEFORE_AND_NOW, cause, describe, describe_as, impairment, request, values};
pub(crate) use describe::{duration, listed, listed_with_and, ms, sentence};
pub use diff::{ChangeEffect, Difference, diff};
pub use facts::{Requests, RunFact, configuration_facts, facts};
pub(crate) use headline::SAME_OUTCOME;
pub(crate) use subject::{Focus, Period, Subject};
pub use table::ChangeRow;
pub(crate) use traits::Tone;
#[doc(hidden)]
pub use traits::severity;
