//! One incarnation of a node process: its `init` handshake, health checks and clean shutdown.

use super::defect::{BACKLOG_MAX, Defect, TokenBucket};
use super::pipes::Line;
use super::process::Process;
use super::wire::{self, Roster};
use crate::model::NodeId;
use std::time::{Duration, Instant};

/// The maximum number of bytes to queue for a node that is paused or starting. This is below the backlog limit, so
/// that the node has room to catch up.
const HELD_MAX: usize = BACKLOG_MAX / 2;

/// How long a node has to exit after SIGTERM before it is killed.
pub(super) const GRACE: Duration = Duration::from_secs(5);

/// A clean shutdown in progress.
pub(super) struct Shutdown {
    since: Instant,
    /// Whether the node loses its disk afterwards.
    pub amnesia: bool,
}

pub(super) struct Node {
    pub process: Process,
    pub is_paused: bool,
    pub shutdown: Option<Shutdown>,
    /// Whether the node's standard output has ended and been fully processed.
    is_drained: bool,
    /// The number of requests to this node that have timed out since the last reply.
    pub unanswered: u32,
    /// The input lines queued until the node sends `init_ok`, or `None` once it has done so.
    held: Option<String>,
    /// When the router began waiting for the node's `init_ok`, or for any output after a request.
    silent_since: Option<Instant>,
    allowance: TokenBucket,
    /// The number of lines that the node may print beyond its rate limit for each line that it receives.
    fan_out: usize,
}

impl Node {
    /// Wraps a newly started process and sends it the `init` message.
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

    /// Sends a line to the node, or queues it until `init_ok`. Returns `false` if the queue is full.
    pub fn deliver(&mut self, line: &str) -> bool {
        match &mut self.held {
            Some(held) if held.len() < HELD_MAX => held.extend([line, "\n"]),
            Some(_) => return false,
            None => return self.deliver_at_once(line),
        }
        true
    }

    /// Like [`Self::deliver`], but does not wait for `init_ok`.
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

    /// Returns whether the clean shutdown is complete, including any child processes that share the node's output.
    pub fn has_stopped(&mut self) -> bool {
        self.is_stopping() && self.is_drained && self.process.has_exited()
    }

    /// Returns whether the shutdown has taken longer than [`SHUTDOWN_GRACE_PERIOD`].
    pub fn is_overdue(&self) -> bool {
        self.shutdown.as_ref().is_some_and(|shutdown| shutdown.since.elapsed() > GRACE)
    }

    /// Resets the unresponsiveness timer. Called when a fault starts or ends, because the fault may explain the
    /// silence.
    pub fn excuse(&mut self) {
        self.silent_since = (!self.is_ready()).then(Instant::now);
    }

    /// Returns how long the router has been waiting for output from the node. Returns `None` for an initialised
    /// node during a fault, because a correct node may then stay silent.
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
