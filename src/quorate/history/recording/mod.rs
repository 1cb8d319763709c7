//! Recordings: runs of real clusters, with their messages, roles and failures as well as their clients' history.
//!
//! Problem: pictures, the narrator and the checks are written for simulated runs. Idea: they only know a run as a
//! [`Cluster`](crate::sim::Cluster). The [`Reader`] turns the lines of a file into the records that the simulator
//! would write, and the system's names into the description of a protocol. The result is a [`Scenario`] whose run
//! plays these records. The lines of clients are those of a [history](super).
//!
//! What is left out: logs, timers and quorums, and objects other than registers.
//!
//! `docs/book/en/reference/formats.md` describes the format.

mod clients;
mod head;
mod line;
mod literals;
mod names;
mod player;
mod reader;
mod tape;

pub use reader::Reader;
#[cfg(feature = "cli")]
pub(crate) use {
    line::NAME_MAX,
    names::CODES_MAX,
    reader::{LINES_MAX, UNDER_WAY_MAX},
};

use super::BadHistory;
use crate::check::linear::Model;
use crate::scenario::Scenario;

/// The object that the clients of a recorded system use.
const MODEL: Model = Model::Kv;

/// Whether a file that begins with this text is meant to be a recording, even a broken one.
#[must_use]
pub fn is_recording(text: &str) -> bool {
    let first = text.trim_start().lines().next().unwrap_or_default();
    first.split("\"recording\"").skip(1).any(|after| after.trim_start().starts_with(':'))
}

/// Reads a recording at once.
///
/// # Errors
/// If a line is broken. The message names the line and what was expected.
///
/// ```
/// let file = br#"{"recording": 1, "system": "Ping", "nodes": ["east", "west"]}
/// {"at": 2, "type": "send", "from": "east", "to": "west", "message": "Hello", "arrives": 30}"#;
/// let scenario = quorate::history::recording::read(file)?;
/// assert_eq!(scenario.spec().messages[0].name, "Hello");
/// # Ok::<(), quorate::history::BadHistory>(())
/// ```
pub fn read(bytes: &[u8]) -> Result<Scenario, BadHistory> {
    let mut reader = Reader::default();
    reader.feed(bytes)?;
    reader.finish()
}
