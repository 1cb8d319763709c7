//! Shorthands for tests that drive a session.

use quorate::class::edition_with_goal;
use quorate::scenario::{Scenario, find};
use quorate::session::{Command, Session};

/// Performs commands whose result the test does not need.
pub trait Apply {
    /// Performs a command. As in the page, a rejected command changes nothing.
    fn apply(&mut self, command: impl Into<Command>);
}

impl Apply for Session {
    fn apply(&mut self, command: impl Into<Command>) {
        _ = self.perform(command.into());
    }
}

/// The released edition of Raft's tour, whose three goals need a partition, a weight and a threshold.
pub fn tour_with_goals() -> Scenario {
    let tour = find("raft/in-both").expect("a scenario");
    edition_with_goal("#scenario=raft/in-both&goal=8", tour).expect("an edition")
}
