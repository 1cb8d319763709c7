//! Lets a scenario play back a recording of a real cluster instead of running a simulation.

use super::Scenario;
use crate::check::linear::Texts;
use crate::sim::SimulatedRun;
use std::fmt;

/// Maps a run's numbered nodes, clients, keys and values to their names in the recording.
#[derive(Debug)]
pub struct Legend {
    /// The recorded names of the nodes `S1`, `S2`, …
    pub nodes: Vec<String>,
    /// The recorded names of the clients `c1`, `c2`, …
    pub clients: Texts,
    /// The recorded names of the keys `x`, `y`, …
    pub keys: Texts,
    /// The recorded values that the run shows as `a`, `b`, …
    pub values: Texts,
}

/// Starts the playback. This is a closure, so that the page loads the playback code only when a recording is opened.
type StartPlayback = Box<dyn Fn(&Scenario) -> Box<dyn SimulatedRun> + Send + Sync>;

/// A recorded run of a real cluster. Recordings are compared by identity.
pub struct Recording {
    /// The original names of the nodes, clients, keys and values in the recorded file.
    pub legend: Legend,
    /// The positions and names of the recorded nodes in the diagram.
    pub(crate) layout: crate::model::picture::Layout,
    pub(crate) start_playback: StartPlayback,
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
