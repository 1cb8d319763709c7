//! Compares the summaries of runs, and puts their facts into words.
//!
//! `facts` lists what matters about a run, `diff` finds where two runs differ, and `comparison` and `reason` choose what to
//! report. None of them has words. `describe`, `headline`, `evidence` and `table` put their results into words.

crate::model::translations!(crate::explain);

mod causes;
mod comparison;
mod describe;
mod diff;
mod evidence;
mod facts;
mod headline;
mod reason;
mod table;

pub use comparison::Comparison;
pub use describe::{BEFORE_AND_NOW, cause, describe, describe_as, impairment, request, values};
pub(crate) use describe::{ms, sentence};
pub use diff::{Difference, Effect, diff};
pub use facts::{Fact, Requests, configuration_facts, facts};
pub(crate) use headline::SAME_OUTCOME;
pub use table::Row;
