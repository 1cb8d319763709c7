//! A shorthand for tests that drive a session.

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
