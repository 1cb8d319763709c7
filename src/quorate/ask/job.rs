//! Long-running jobs that the caller advances in short time slices.

use super::ApiError;
use crate::scenario::{Fields, InputError, LocalizedText};
use crate::search::Shard;
use serde_json::Value;
use std::time::Duration;

/// The amount of work in one time slice of a few ms, in the units of [`crate::sim::SimulatedRun::advance`].
pub(super) const WORK_PER_SLICE: u32 = 2_000;

/// The names of the job options for cancellation and progress callbacks. The caller of [`Job::advance`] handles
/// them, so jobs accept and ignore them.
pub(super) const CALLER_HANDLED_OPTIONS: [&str; 2] = ["signal", "onProgress"];

/// The interface that each kind of [`Job`] implements.
pub(super) trait IncrementalJob {
    fn advance(&mut self, elapsed: Duration) -> Result<bool, ApiError>;
    fn progress(&self) -> Value;
    fn answer(self: Box<Self>) -> Value;
}

/// A [`sweep`](super::sweep()) or a [`find`](super::find()) in progress. Dropping it cancels it.
///
/// ```
/// use quorate::ask;
/// let mut job = ask::sweep("raft/leader-crash", r#"{"vary": {"faults[0]": "0..1500/4"}}"#)?;
/// let begun = std::time::Instant::now();
/// while job.advance(begun.elapsed())? {}
/// assert_eq!(job.progress()["done"], 4);
/// assert_eq!(job.answer()["rows"][3]["vary"]["faults[0]"], 1500);
/// # Ok::<(), ask::ApiError>(())
/// ```
pub struct Job(pub(super) Box<dyn IncrementalJob>);

impl Job {
    /// Works for a few ms, and returns whether work is left. The library reads no clock, so the caller says how much
    /// time has `elapsed` since the job began.
    ///
    /// # Errors
    /// Fails if a sweep's values are valid individually but not in combination.
    pub fn advance(&mut self, elapsed: Duration) -> Result<bool, ApiError> {
        self.0.advance(elapsed)
    }

    /// Returns the job's progress as a JSON object.
    #[must_use]
    pub fn progress(&self) -> Value {
        self.0.progress()
    }

    /// Returns the result of the work done so far.
    #[must_use]
    pub fn answer(self) -> Value {
        self.0.answer()
    }
}

/// A description of the shard syntax, which follows "should be" in error messages.
pub(crate) const SHARD_SYNTAX_HINT: &str = "I/N, with I from 0 to N - 1 and N up to 4294967296, such as 0/4";

/// Parses a shard written as `I/N`.
pub(crate) fn parse_shard(text: &str) -> Option<Shard> {
    let (index, of) = text.split_once('/')?;
    Shard::new(index.parse().ok()?, of.parse().ok()?)
}

/// Reads the option `shard`, which defaults to the whole job.
pub(super) fn read_shard_option(options: &Fields<'_>) -> Result<Shard, InputError> {
    let Some(place) = options.get("shard") else { return Ok(Shard::WHOLE) };
    parse_shard(place.str_or_empty())
        .ok_or_else(|| place.error(LocalizedText::each(|_| SHARD_SYNTAX_HINT.to_owned())))
}
