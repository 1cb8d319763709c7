//! One life of a node: its handshake, the watch on its health, and its clean stop.

use super::defect::{BACKLOG_MAX, Defect, TokenBucket};
use super::pipes::Line;
use super::process::Process;
use super::wire::{self, Roster};
use crate::model::NodeId;
use std::time::{Duration, Instant};

/// The most bytes that are kept for a node that is paused or starting. It needs room to catch up.
const HELD_MAX: usize = BACKLOG_MAX / 2;

/// The time from SIGTERM to the kill.
pub(super) const GRACE: Duration = Duration::from_secs(5);

/// A clean stop that is under way.
pub(super) struct Shutdown {
    since: Instant,
    /// Whether the node loses its disk afterwards.
    pub amnesia: bool,
}

pub(super) struct Node {
    pub process: Process,
    pub is_paused: bool,
    pub shutdown: Option<Shutdown>,
    /// Whether all that it has printed has been handled.
    is_drained: bool,
    /// The number of its latest requests that have all timed out.
    pub unanswered: u32,
    /// The lines that wait for its `init_ok`; `None` after that.
    held: Option<String>,
    /// Since when it owes an `init_ok`, or any message after a request.
    silent_since: Option<Instant>,
    allowance: TokenBucket,
    /// The lines that it may print for each that it gets, beyond its allowance.
    fan_out: usize,
}

impl Node {
    /// Sends `init`.
    pub fn new(process: Process, id: NodeId, roster: Roster) -> Self {
        process.send(&wire::init(id, roster));
        Self {
            process,
            is_paused: false,
            shutdown: None,
            is_drained: false,
            unanswered: 0,
            held: Some(String::new()),
            silent_since: Some(Instant::now()),
            allowance: TokenBucket::of_lines(),
            fan_out: 2 * roster.size,
        }
    }

    pub fn is_ready(&self) -> bool {
        self.held.is_none()
    }

    pub fn on_init_ok(&mut self) {
        self.silent_since = None;
        self.held.take().unwrap_or_default().lines().for_each(|line| self.process.send(line));
    }

    pub fn on_line(&mut self, line: &Line) -> Result<(), Defect> {
        self.is_drained = line.is_last;
        if self.is_ready() && !line.text.is_empty() {
            self.silent_since = None;
        }
        if self.allowance.take(1) { Ok(()) } else { Err(Defect::Floods) }
    }

    /// Returns whether there was room for the line.
    pub fn deliver(&mut self, line: &str) -> bool {
        match &mut self.held {
            Some(held) if held.len() < HELD_MAX => held.extend([line, "\n"]),
            Some(_) => return false,
            None => return self.deliver_at_once(line),
        }
        true
    }

    /// Like [`Self::deliver`], even before `init_ok`.
    pub fn deliver_at_once(&mut self, line: &str) -> bool {
        let has_room = self.process.inbox.backlog() <= if self.is_paused { HELD_MAX } else { BACKLOG_MAX };
        if has_room {
            self.allowance.add(self.fan_out);
            self.process.send(line);
        }
        has_room
    }

    pub fn on_request(&mut self) {
        self.silent_since.get_or_insert_with(Instant::now);
    }

    /// Sends SIGTERM, unless the node is shutting down already.
    pub fn shut_down(&mut self, amnesia: bool) {
        let shutdown = self.shutdown.get_or_insert_with(|| {
            self.process.group.terminate();
            Shutdown { since: Instant::now(), amnesia }
        });
        shutdown.amnesia |= amnesia;
    }

    pub fn is_stopping(&self) -> bool {
        self.shutdown.is_some()
    }

    /// Whether it has shut down, with all children that print for it.
    pub fn has_stopped(&mut self) -> bool {
        self.is_stopping() && self.is_drained && self.process.has_exited()
    }

    /// Whether it has had its [`GRACE`].
    pub fn is_overdue(&self) -> bool {
        self.shutdown.as_ref().is_some_and(|shutdown| shutdown.since.elapsed() > GRACE)
    }

    /// A fault has begun or ended, which excuses its silence so far.
    pub fn excuse(&mut self) {
        self.silent_since = (!self.is_ready()).then(Instant::now);
    }

    /// For how long it has owed a message. During a fault, a correct node may have nothing to say.
    pub fn silence(&self, is_calm: bool) -> Option<Duration> {
        let is_due = !self.is_paused && (is_calm || !self.is_ready());
        self.silent_since.filter(|_| is_due).map(|since| since.elapsed())
    }

    pub fn check(&mut self, timeout: Duration, is_calm: bool) -> Result<(), Defect> {
        if self.is_stopping() {
            Ok(())
        } else if let Ok(Some(status)) = self.process.group.leader.try_wait() {
            Err(Defect::Died(status))
        } else if self.silence(is_calm) > Some(timeout) {
            Err(if self.is_ready() { Defect::Silent(timeout) } else { Defect::NoInit(timeout) })
        } else if !self.is_paused && self.process.inbox.backlog() > BACKLOG_MAX {
            Err(Defect::NotReading)
        } else {
            Ok(())
        }
    }
}
