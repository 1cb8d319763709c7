//! A process with all its descendants, which are paused, terminated and killed together.

#[cfg(unix)]
mod unix;
#[cfg(not(unix))]
mod windows;

#[cfg(unix)]
pub(super) use unix::{Group, Reaper};
#[cfg(not(unix))]
pub(super) use windows::{Group, Reaper};

pub(super) const CAN_PAUSE: bool = cfg!(unix);
pub(super) const CAN_TERMINATE: bool = cfg!(unix);
