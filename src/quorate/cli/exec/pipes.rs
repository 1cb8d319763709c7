//! Handles the standard input, output and error of a node process, using bounded memory.

use super::defect::{LINE_BYTES_MAX, NodeMisbehaviour, TokenBucket};
use super::traceback::excerpt;
use crate::cli::output::write_error;
use crate::cli::print_diagnostic;
use std::collections::VecDeque;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::path::PathBuf;
use std::process::ChildStdin;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::mpsc::{Sender, channel};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;

/// A ring buffer that holds the last bytes of an output stream.
#[derive(Clone)]
pub(super) struct OutputTail {
    bytes: Arc<Mutex<VecDeque<u8>>>,
    capacity: usize,
}

impl OutputTail {
    pub(crate) fn new(capacity: usize) -> Self {
        Self { bytes: Arc::default(), capacity }
    }

    /// Returns the final `last` lines and any earlier tracebacks. The very last line may be incomplete.
    pub(crate) fn lines(&self, last: usize) -> Vec<String> {
        let mut bytes = self.bytes.lock().unwrap_or_else(PoisonError::into_inner);
        excerpt(&String::from_utf8_lossy(bytes.make_contiguous()), last)
    }
}

/// A reader that keeps the tail of what it reads.
pub(super) struct TailCapturingReader<R>(pub R, pub OutputTail);

impl<R: Read> Read for TailCapturingReader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let Self(pipe, OutputTail { bytes, capacity }) = self;
        let count = pipe.read(buffer)?;
        let mut tail = bytes.lock().unwrap_or_else(PoisonError::into_inner);
        tail.extend(&buffer[..count]);
        let excess = tail.len().saturating_sub(*capacity);
        tail.drain(..excess);
        Ok(count)
    }
}

/// A line on standard output.
pub(super) struct StdoutLine {
    pub text: String,
    /// Whether the line ended at the end of the stream rather than at a newline. If so, the text is empty or
    /// possibly truncated.
    pub is_last: bool,
}

/// Reads standard output until it ends, or `pass_on` returns false.
pub(super) fn read_lines(
    pipe: &mut impl Read,
    pass_on: impl Fn(StdoutLine) -> bool,
) -> Result<(), NodeMisbehaviour> {
    let (mut pipe, mut line) = (BufReader::new(pipe), Vec::new());
    loop {
        // Treat a read error as the end of the stream.
        let _ = pipe.by_ref().take(LINE_BYTES_MAX as u64 + 1).read_until(b'\n', &mut line);
        if line.len() > LINE_BYTES_MAX {
            return Err(NodeMisbehaviour::LineTooLong);
        }
        let text = String::from_utf8_lossy(&line).trim_start_matches('\u{feff}').trim().to_owned();
        let is_last = !line.ends_with(b"\n");
        if !pass_on(StdoutLine { text, is_last }) || is_last {
            return Ok(());
        }
        line.clear();
    }
}

/// Reads standard error until it ends.
pub(super) fn read_stderr(
    pipe: &mut impl Read,
    mut copy: Option<(File, PathBuf)>,
) -> Result<(), NodeMisbehaviour> {
    let (mut rate_limiter, mut buffer) = (TokenBucket::for_stderr_bytes(), vec![0; 64 << 10]);
    while let Ok(count @ 1..) = pipe.read(&mut buffer) {
        if !rate_limiter.take(count) {
            return Err(NodeMisbehaviour::FloodsStderr);
        }
        if let Some((file, path)) = &mut copy
            && let Err(error) = file.write_all(&buffer[..count])
        {
            print_diagnostic(&write_error(path, &error));
            copy = None;
        }
    }
    Ok(())
}

/// A non-blocking queue that feeds a process's standard input.
pub(super) struct StdinQueue {
    lines: Sender<String>,
    /// The number of bytes not yet written to the pipe.
    backlog_bytes: Arc<AtomicUsize>,
}

impl StdinQueue {
    pub(crate) fn new(mut pipe: ChildStdin) -> io::Result<Self> {
        let (lines, waiting) = channel::<String>();
        let inbox = Self { lines, backlog_bytes: Arc::default() };
        let backlog = Arc::clone(&inbox.backlog_bytes);
        thread::Builder::new().spawn(move || {
            for line in waiting.iter().take_while(|line| pipe.write_all(line.as_bytes()).is_ok()) {
                backlog.fetch_sub(line.len(), Relaxed);
            }
        })?;
        Ok(inbox)
    }

    pub(crate) fn backlog_bytes(&self) -> usize {
        self.backlog_bytes.load(Relaxed)
    }

    pub(crate) fn push(&self, line: &str) {
        self.backlog_bytes.fetch_add(line.len() + 1, Relaxed);
        // Ignore errors. A node that closes its input is detected when it exits or stops responding.
        let _ = self.lines.send(format!("{line}\n"));
    }
}
