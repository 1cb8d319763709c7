//! Tells a person at a terminal that long work goes on. The work continues even if standard error is closed.

use std::io::{self, IsTerminal, Write};
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::thread;
use std::time::{Duration, Instant};

/// The time between two messages.
pub(super) const SAY_EVERY: Duration = Duration::from_secs(2);

/// For work that is done in steps.
pub(super) struct Ticker {
    /// The time of the last message; `None` if nobody watches.
    said: Option<Instant>,
}

impl Ticker {
    pub fn start() -> Self {
        Self { said: io::stderr().is_terminal().then(Instant::now) }
    }

    /// Prints a line, if it is time for one.
    pub fn tick(&mut self, line: impl FnOnce() -> String) {
        if self.said.is_some_and(|said| said.elapsed() >= SAY_EVERY) {
            self.said = Some(Instant::now());
            say(&line());
        }
    }
}

/// Does work that has no steps. `line` words the seconds that have passed.
pub(super) fn meanwhile<T>(line: impl Fn(u64) -> String + Send, work: impl FnOnce() -> T) -> T {
    if !io::stderr().is_terminal() {
        return work();
    }
    let (began, (working, is_over)) = (Instant::now(), channel::<()>());
    thread::scope(|scope| {
        scope.spawn(move || {
            while is_over.recv_timeout(SAY_EVERY) == Err(RecvTimeoutError::Timeout) {
                say(&line(began.elapsed().as_secs()));
            }
        });
        let _working = working;
        work()
    })
}

fn say(line: &str) {
    let _ = writeln!(io::stderr(), "{}", super::escaped(line));
}
