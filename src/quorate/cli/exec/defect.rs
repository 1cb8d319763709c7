//! The ways in which a node process can misbehave, and the limits used to detect them.

use crate::model::{Lang, Text, said};
use std::process::ExitStatus;
use std::time::{Duration, Instant};

/// The longest line on standard output, in bytes.
pub(super) const LINE_BYTES_MAX: usize = 4 << 20;
/// The limit in bytes on a node's unread input and, separately, on its in-flight messages.
pub(super) const BACKLOG_BYTES_MAX: usize = 16 << 20;
/// The maximum number of characters to quote from a line of a node's output.
const QUOTED_CHARS_MAX: usize = 200;

pub(super) enum NodeMisbehaviour {
    /// The node printed an invalid line. Holds the line and the reason.
    InvalidLine(String, Text),
    LineTooLong,
    FloodsStdout,
    FloodsStderr,
    InitTimeout(Duration),
    Unresponsive(Duration),
    NotReadingStdin,
    Exited(ExitStatus),
}

impl NodeMisbehaviour {
    pub(crate) fn describe(&self, node: &str, lang: Lang) -> String {
        match self {
            Self::InvalidLine(line, why) => {
                said!(
                    lang,
                    "{node} printed an invalid line ({why}): {line}",
                    node,
                    why = *why,
                    line = truncate_line(line)
                )
            }
            Self::LineTooLong => {
                said!(lang, "{node} printed a line of more than {mib} MiB.", node, mib = LINE_BYTES_MAX >> 20)
            }
            Self::FloodsStdout => {
                said!(
                    lang,
                    "{node} is flooding standard output. Check whether it sends messages in an infinite \
                     loop.",
                    node
                )
            }
            Self::FloodsStderr => {
                said!(
                    lang,
                    "{node} is flooding standard error. Check whether it logs in an infinite loop.",
                    node
                )
            }
            Self::InitTimeout(time) => said!(
                lang,
                "{node} did not send `init_ok` within {seconds} s. End each message with a newline and \
                 flush the output, or increase --timeout.",
                node,
                seconds = time.as_secs_f64()
            ),
            Self::Unresponsive(time) => {
                said!(
                    lang,
                    "{node} is not responding. It sent nothing for {seconds} s after receiving a request.",
                    node,
                    seconds = time.as_secs_f64()
                )
            }
            Self::NotReadingStdin => said!(
                lang,
                "{node} is not reading its standard input ({mib} MiB queued).",
                node,
                mib = BACKLOG_BYTES_MAX >> 20
            ),
            Self::Exited(status) => said!(lang, "{node} exited unexpectedly ({status}).", node, status),
        }
    }
}

pub(super) fn truncate_line(line: &str) -> String {
    line.char_indices()
        .nth(QUOTED_CHARS_MAX)
        .map_or_else(|| line.to_owned(), |(end, _)| format!("{}…", &line[..end]))
}

/// A rate limiter that allows short bursts but detects sustained flooding.
pub(super) struct TokenBucket {
    tokens: f64,
    burst: f64,
    per_second: f64,
    last_refill: Instant,
}

impl TokenBucket {
    /// For the lines on standard output.
    pub(crate) fn for_stdout_lines() -> Self {
        Self::new(20_000, 2_000)
    }

    /// For the bytes on standard error.
    pub(crate) fn for_stderr_bytes() -> Self {
        Self::new(16 << 20, 2 << 20)
    }

    fn new(burst: u32, per_second: u32) -> Self {
        Self {
            tokens: burst.into(),
            burst: burst.into(),
            per_second: per_second.into(),
            last_refill: Instant::now(),
        }
    }

    pub(crate) fn add(&mut self, count: usize) {
        self.tokens += count as f64;
    }

    /// Takes `count` tokens, and returns whether enough were available.
    pub(crate) fn take(&mut self, count: usize) -> bool {
        let passed = std::mem::replace(&mut self.last_refill, Instant::now()).elapsed();
        self.tokens = self.burst.min(self.tokens + passed.as_secs_f64() * self.per_second) - count as f64;
        self.tokens >= 0.0
    }
}
