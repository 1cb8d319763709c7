//! The part of a scenario that makes it play the run of a real cluster instead of simulating one.

use super::Scenario;
use crate::check::linear::Texts;
use crate::sim::Cluster;
use std::fmt;

/// The names that a recording has for things that a run only knows by number.
#[derive(Debug)]
pub struct Legend {
    /// The names of `S1`, `S2`, …
    pub nodes: Vec<String>,
    /// The names of `c1`, `c2`, …
    pub clients: Texts,
    /// The names of `x`, `y`, …
    pub keys: Texts,
    /// The values `a`, `b`, …
    pub values: Texts,
}

/// Starts the run. It is a value, so that a page only loads its code with the first recording.
type Play = Box<dyn Fn(&Scenario) -> Box<dyn Cluster> + Send + Sync>;

/// The run of a real cluster. A recording is only equal to itself.
pub struct Recording {
    /// The names in the file.
    pub legend: Legend,
    /// The places and names of its nodes.
    pub(crate) layout: crate::model::picture::Layout,
    pub(crate) play: Play,
}

impl PartialEq for Recording {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl fmt::Debug for Recording {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Recording").finish_non_exhaustive()
    }
}
