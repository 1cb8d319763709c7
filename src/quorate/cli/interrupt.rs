//! Defers Ctrl-C and other termination signals, so that a subcommand can stop its nodes or print partial results.

use super::terminal::{EscapingWriter, is_stdout_closed};
use signal_hook::consts::{SIGINT, SIGTERM, TERM_SIGNALS};
use signal_hook::flag;
use std::ffi::c_int;
use std::io::{self, Write};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::SeqCst};
use std::thread;
use std::time::Duration;

/// Signals within this interval count as one, because npm's wrapper and `timeout` forward a signal that the whole
/// process group has already received.
const DUPLICATE_SIGNAL_WINDOW: Duration = Duration::from_millis(200);

/// Catches termination signals while it exists. Dropping it restores their default behaviour.
#[derive(Default)]
pub(super) struct SignalGuard {
    /// The number of the most recently caught signal, or 0 if none has been caught.
    signal: Arc<AtomicUsize>,
    uses_default_handler: Arc<AtomicBool>,
}

impl SignalGuard {
    /// Catches every signal that would end the command.
    pub(crate) fn catch() -> io::Result<Self> {
        let signals = TERM_SIGNALS.iter().copied();
        #[cfg(unix)]
        let signals = signals.chain([signal_hook::consts::SIGHUP]);
        Self::register(signals)
    }

    /// Catches one Ctrl-C or SIGTERM; a second one ends the command at once. SIGHUP is left to `nohup`.
    pub(crate) fn catch_once() -> io::Result<Self> {
        let interrupt = Self::register([SIGINT, SIGTERM])?;
        let (signal, is_released) =
            (Arc::clone(&interrupt.signal), Arc::clone(&interrupt.uses_default_handler));
        thread::Builder::new().spawn(move || {
            while !is_released.load(SeqCst) {
                let is_caught = signal.load(SeqCst) != 0;
                thread::sleep(DUPLICATE_SIGNAL_WINDOW);
                is_released.fetch_or(is_caught, SeqCst);
            }
        })?;
        Ok(interrupt)
    }

    fn register(signals: impl IntoIterator<Item = c_int>) -> io::Result<Self> {
        let interrupt = Self::default();
        for signal in signals {
            flag::register_conditional_default(signal, Arc::clone(&interrupt.uses_default_handler))?;
            flag::register_usize(signal, Arc::clone(&interrupt.signal), signal as usize)?;
        }
        Ok(interrupt)
    }

    pub(crate) fn is_caught(&self) -> bool {
        self.exit_code().is_some()
    }

    /// The exit code that a shell gives for the signal that was caught: 130 for Ctrl-C.
    pub(crate) fn exit_code(&self) -> Option<u8> {
        Some(self.signal.load(SeqCst) as u8).filter(|signal| *signal != 0).map(|signal| 128 + signal)
    }

    /// Terminates the process with the caught signal, because only that stops a shell loop. On platforms where this
    /// is impossible, returns the exit code instead.
    pub(crate) fn reraise(&self) -> u8 {
        #[cfg(unix)]
        let _ = signal_hook::low_level::emulate_default_handler(self.signal.load(SeqCst) as c_int);
        self.exit_code().unwrap_or_default()
    }

    /// Wraps `out` so that output goes to standard error if Ctrl-C has also killed the reader of the pipe.
    pub(crate) fn with_stderr_fallback<W: Write>(&self, out: W) -> impl Write {
        StderrFallbackWriter(self, out)
    }
}

struct StderrFallbackWriter<'a, W>(&'a SignalGuard, W);

impl<W: Write> Write for StderrFallbackWriter<'_, W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.1.write_all(bytes)?;
        if self.0.is_caught() {
            self.1.flush()?;
            if is_stdout_closed() {
                return EscapingWriter(io::stderr()).write(bytes);
            }
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.1.flush()
    }
}

impl Drop for SignalGuard {
    fn drop(&mut self) {
        self.uses_default_handler.store(true, SeqCst);
    }
}
