//! Process trees. Windows has no signals to pause or terminate processes, and hands no orphans to an ancestor.

use std::io;
use std::process::{Child, Command};

/// Killed on drop.
pub struct Group {
    pub leader: Child,
}

impl Group {
    pub fn spawn(command: &mut Command) -> io::Result<Self> {
        Ok(Self { leader: command.spawn()? })
    }

    /// Never called: see [`super::CAN_PAUSE`].
    pub fn set_paused(&self, _: bool) {}

    /// Never called: see [`super::CAN_TERMINATE`].
    pub fn terminate(&self) {}
}

impl Drop for Group {
    fn drop(&mut self) {
        let _ = Command::new("taskkill").args(["/T", "/F", "/PID", &self.leader.id().to_string()]).output();
        let _ = self.leader.kill().and_then(|()| self.leader.wait());
    }
}

pub struct Reaper;

impl Reaper {
    pub fn new() -> Self {
        Self
    }
}
