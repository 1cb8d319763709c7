//! One incarnation of a node process: its `init` handshake, health checks and clean shutdown.

use super::defect::{BACKLOG_BYTES_MAX, NodeMisbehaviour, TokenBucket};
use super::pipes::StdoutLine;
use super::process::Process;
use super::wire::{self, NodeRoster};
use crate::model::NodeId;
use std::time::{Duration, Instant};

/// The maximum number of bytes to queue for a node that is paused or starting. This is below the backlog limit, so
/// that the node has room to catch up.
const BUFFERED_INPUT_BYTES_MAX: usize = BACKLOG_BYTES_MAX / 2;

/// How long a node has to exit after SIGTERM before it is killed.
pub(super) const SHUTDOWN_GRACE_PERIOD: Duration = Duration::from_secs(5);

/// A clean shutdown in progress.
pub(super) struct ProcessShutdown {
    started_at: Instant,
    /// Whether the node loses its disk afterwards.
    pub wipes_disk: bool,
}

pub(super) struct RunningNode {
    pub process: Process,
    pub is_paused: bool,
    pub shutdown: Option<ProcessShutdown>,
    /// Whether the node's standard output has ended and been fully processed.
    is_stdout_drained: bool,
    /// The number of requests to this node that have timed out since the last reply.
    pub consecutive_timeouts: u32,
    /// The input lines queued until the node sends `init_ok`, or `None` once it has done so.
    pre_init_buffer: Option<String>,
    /// When the router began waiting for the node's `init_ok`, or for any output after a request.
    silent_since: Option<Instant>,
    output_rate_limiter: TokenBucket,
    /// The number of lines that the node may print beyond its rate limit for each line that it receives.
    output_lines_per_input: usize,
}

impl RunningNode {
    /// Wraps a newly started process and sends it the `init` message.
    pub(crate) fn new(process: Process, id: NodeId, roster: NodeRoster) -> Self {
        process.send(&wire::init_message(id, roster));
        Self {
            process,
            is_paused: false,
            shutdown: None,
            is_stdout_drained: false,
            consecutive_timeouts: 0,
            pre_init_buffer: Some(String::new()),
            silent_since: Some(Instant::now()),
            output_rate_limiter: TokenBucket::for_stdout_lines(),
            output_lines_per_input: 2 * roster.size,
        }
    }

    pub(crate) fn is_ready(&self) -> bool {
        self.pre_init_buffer.is_none()
    }

    pub(crate) fn on_init_ok(&mut self) {
        self.silent_since = None;
        self.pre_init_buffer.take().unwrap_or_default().lines().for_each(|line| self.process.send(line));
    }

    pub(crate) fn on_line(&mut self, line: &StdoutLine) -> Result<(), NodeMisbehaviour> {
        self.is_stdout_drained = line.is_last;
        if self.is_ready() && !line.text.is_empty() {
            self.silent_since = None;
        }
        if self.output_rate_limiter.take(1) { Ok(()) } else { Err(NodeMisbehaviour::FloodsStdout) }
    }

    /// Sends a line to the node, or queues it until `init_ok`. Returns `false` if the queue is full.
    pub(crate) fn deliver(&mut self, line: &str) -> bool {
        match &mut self.pre_init_buffer {
            Some(held) if held.len() < BUFFERED_INPUT_BYTES_MAX => held.extend([line, "\n"]),
            Some(_) => return false,
            None => return self.deliver_at_once(line),
        }
        true
    }

    /// Like [`Self::deliver`], but does not wait for `init_ok`.
    pub(crate) fn deliver_at_once(&mut self, line: &str) -> bool {
        let has_room = self.process.stdin.backlog_bytes()
            <= if self.is_paused { BUFFERED_INPUT_BYTES_MAX } else { BACKLOG_BYTES_MAX };
        if has_room {
            self.output_rate_limiter.add(self.output_lines_per_input);
            self.process.send(line);
        }
        has_room
    }

    pub(crate) fn on_request(&mut self) {
        self.silent_since.get_or_insert_with(Instant::now);
    }

    /// Sends SIGTERM, unless the node is shutting down already.
    pub(crate) fn shut_down(&mut self, wipes_disk: bool) {
        let shutdown = self.shutdown.get_or_insert_with(|| {
            self.process.group.terminate();
            ProcessShutdown { started_at: Instant::now(), wipes_disk }
        });
        shutdown.wipes_disk |= wipes_disk;
    }

    pub(crate) fn is_stopping(&self) -> bool {
        self.shutdown.is_some()
    }

    /// Returns whether the clean shutdown is complete, including any child processes that share the node's output.
    pub(crate) fn has_stopped(&mut self) -> bool {
        self.is_stopping() && self.is_stdout_drained && self.process.has_exited()
    }

    /// Returns whether the shutdown has taken longer than [`SHUTDOWN_GRACE_PERIOD`].
    pub(crate) fn is_shutdown_overdue(&self) -> bool {
        self.shutdown.as_ref().is_some_and(|shutdown| shutdown.started_at.elapsed() > SHUTDOWN_GRACE_PERIOD)
    }

    /// Resets the unresponsiveness timer. Called when a fault starts or ends, because the fault may explain the
    /// silence.
    pub(crate) fn reset_silence_timer(&mut self) {
        self.silent_since = (!self.is_ready()).then(Instant::now);
    }

    /// Returns how long the router has been waiting for output from the node. Returns `None` for an initialised
    /// node during a fault, because a correct node may then stay silent.
    pub(crate) fn silence_duration(&self, is_fault_free: bool) -> Option<Duration> {
        let is_due = !self.is_paused && (is_fault_free || !self.is_ready());
        self.silent_since.filter(|_| is_due).map(|since| since.elapsed())
    }

    pub(crate) fn check_health(
        &mut self,
        timeout: Duration,
        is_fault_free: bool,
    ) -> Result<(), NodeMisbehaviour> {
        if self.is_stopping() {
            Ok(())
        } else if let Ok(Some(status)) = self.process.group.leader.try_wait() {
            Err(NodeMisbehaviour::Exited(status))
        } else if self.silence_duration(is_fault_free) > Some(timeout) {
            Err(if self.is_ready() {
                NodeMisbehaviour::Unresponsive(timeout)
            } else {
                NodeMisbehaviour::InitTimeout(timeout)
            })
        } else if !self.is_paused && self.process.stdin.backlog_bytes() > BACKLOG_BYTES_MAX {
            Err(NodeMisbehaviour::NotReadingStdin)
        } else {
            Ok(())
        }
    }
}
