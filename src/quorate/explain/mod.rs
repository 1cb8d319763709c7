//! Compares the summaries of runs, and puts their facts into words.
//!
//! `facts` lists what matters about a run, and `traits` says how much. `diff` finds where two runs differ, `comparison` chooses
//! what to report, and `subject` finds the request, outage or event that this is about. `describe`, `headline` and `table` put
//! their results into words. The reason for a difference comes from [`crate::cause`], which reads the trace.

crate::model::translations!(crate::explain);

mod comparison;
mod describe;
mod diff;
mod facts;
mod headline;
mod subject;
mod table;
mod traits;

pub use comparison::{Comparison, Luck};
pub use describe::{BEFORE_AND_NOW, cause, describe, describe_as, impairment, request, values};
pub(crate) use describe::{duration, listed, listed_with_and, ms, sentence};
pub use diff::{Difference, Effect, diff};
pub use facts::{Fact, Requests, configuration_facts, facts};
pub(crate) use headline::SAME_OUTCOME;
pub(crate) use subject::{Focus, Period, Subject};
pub use table::Row;
pub(crate) use traits::Tone;
#[doc(hidden)]
pub use traits::severity;
