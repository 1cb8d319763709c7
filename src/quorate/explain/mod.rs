//! Compares an edited run with its original.
//!
//! 1. `facts` extracts comparable facts from a run's summary, such as its lost writes and its longest outage.
//!    `traits` assigns each kind of fact a rank, a topic, a colour and a tolerance.
//! 2. `diff` pairs each fact with the same fact of the other run. Such a pair is called an *aspect*.
//! 3. `comparison` selects the main improvement (the *gain*) and the main regression (the *cost*).
//! 4. `subject` finds the request, outage or event that each of them concerns.
//!
//! This module reads only summaries. [`crate::wording`] describes the differences, and [`crate::cause`] reads the traces
//! for their evidence.

mod comparison;
mod diff;
mod facts;
mod subject;
mod traits;

pub use comparison::RunComparison;
pub(crate) use comparison::{failures, first_tries, successes};
pub use diff::ChangeEffect;
pub(crate) use diff::{Difference, diff};
pub(crate) use diff::{LISTED_MAX, is_equivalent};
pub(crate) use facts::configuration_facts;
pub use facts::{Requests, RunFact, facts};
pub(crate) use subject::{Focus, Period, Subject, new_failures, unfinished};
pub use traits::severity;
pub(crate) use traits::{Tone, Topic};

/// The one check for every reason and every contrast, such as “now” or “no longer”. A statement may be shown if it holds
/// in the run that it is about and, if it answers an edit, not in the other run.
pub(crate) fn may_be_said<Run>(own: Run, other: Option<Run>, holds_in: impl Fn(Run) -> bool) -> bool {
    holds_in(own) && !other.is_some_and(holds_in)
}
