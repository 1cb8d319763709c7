//! Compares the summaries of runs, and puts their facts into words.
//!
//! `facts` lists what matters about a run, `diff` finds where two runs differ, and `describe` says it. The first two
//! have no words, and the last makes no decisions.

crate::model::translations!(crate::explain);

mod describe;
mod diff;
mod facts;

pub use describe::{BEFORE_AND_NOW, cause, describe, describe_as, values};
pub use diff::{Difference, Effect, diff};
pub use facts::{Fact, Requests, configuration_facts, facts};
