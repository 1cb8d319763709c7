//! Process trees on Windows, which has no signals to pause or terminate processes, and does not reparent orphans.

use std::io;
use std::process::{Child, Command};

/// A process and its descendants, which are all killed when this value is dropped.
pub(crate) struct Group {
    pub leader: Child,
}

impl Group {
    pub(crate) fn spawn(command: &mut Command) -> io::Result<Self> {
        Ok(Self { leader: command.spawn()? })
    }

    /// Does nothing and is never called, because processes cannot be paused on Windows. See [`super::CAN_PAUSE`].
    pub(crate) fn set_paused(&self, _: bool) {}

    /// Does nothing and is never called, because Windows has no signal for a clean shutdown. See
    /// [`super::CAN_TERMINATE`].
    pub(crate) fn terminate(&self) {}
}

impl Drop for Group {
    fn drop(&mut self) {
        let _ = Command::new("taskkill").args(["/T", "/F", "/PID", &self.leader.id().to_string()]).output();
        let _ = self.leader.kill().and_then(|()| self.leader.wait());
    }
}

pub(crate) struct Reaper;

impl Reaper {
    pub(crate) fn new() -> Self {
        Self
    }
}
