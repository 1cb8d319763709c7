//! Prints progress messages during long operations if standard error is a terminal. Write errors are ignored.

use std::io::{self, IsTerminal, Write};
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::thread;
use std::time::{Duration, Instant};

pub(super) const PROGRESS_INTERVAL: Duration = Duration::from_secs(2);

/// Prints rate-limited progress messages for work that is done in steps.
pub(super) struct ProgressTicker {
    /// When the last message was printed, or `None` if standard error is not a terminal.
    last_printed_at: Option<Instant>,
}

impl ProgressTicker {
    pub(crate) fn start() -> Self {
        Self { last_printed_at: io::stderr().is_terminal().then(Instant::now) }
    }

    /// Prints a progress message if enough time has passed since the previous message.
    pub(crate) fn tick(&mut self, line: impl FnOnce() -> String) {
        if self.last_printed_at.is_some_and(|said| said.elapsed() >= PROGRESS_INTERVAL) {
            self.last_printed_at = Some(Instant::now());
            print_progress(&line());
        }
    }
}

/// Runs blocking `work` while another thread prints progress messages. `line` formats a message from the elapsed
/// seconds.
pub(super) fn with_progress<T>(line: impl Fn(u64) -> String + Send, work: impl FnOnce() -> T) -> T {
    if !io::stderr().is_terminal() {
        return work();
    }
    let (began, (working, is_over)) = (Instant::now(), channel::<()>());
    thread::scope(|scope| {
        scope.spawn(move || {
            while is_over.recv_timeout(PROGRESS_INTERVAL) == Err(RecvTimeoutError::Timeout) {
                print_progress(&line(began.elapsed().as_secs()));
            }
        });
        let _working = working;
        work()
    })
}

fn print_progress(line: &str) {
    let _ = writeln!(io::stderr(), "{}", super::escape_controls(line));
}
