//! Puts off Ctrl-C and its like, so that a subcommand can stop its nodes or print what it has.

use super::terminal::Escaping;
use signal_hook::consts::{SIGINT, SIGTERM, TERM_SIGNALS};
use signal_hook::flag;
use std::ffi::c_int;
use std::io::{self, ErrorKind, Write};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::SeqCst};
use std::thread;
use std::time::Duration;

/// Signals within this time are one: npm's wrapper and `timeout` pass on what the whole group has got.
const ECHO: Duration = Duration::from_millis(200);

/// Signals end the command again once this is dropped.
#[derive(Default)]
pub(super) struct Interrupt {
    /// The latest signal, or 0.
    signal: Arc<AtomicUsize>,
    is_released: Arc<AtomicBool>,
}

impl Interrupt {
    /// Catches every signal that would end the command.
    pub fn catch() -> io::Result<Self> {
        let signals = TERM_SIGNALS.iter().copied();
        #[cfg(unix)]
        let signals = signals.chain([signal_hook::consts::SIGHUP]);
        Self::of(signals)
    }

    /// Catches one Ctrl-C or SIGTERM; a second one ends the command at once. SIGHUP is left to `nohup`.
    pub fn catch_once() -> io::Result<Self> {
        let interrupt = Self::of([SIGINT, SIGTERM])?;
        let (signal, is_released) = (Arc::clone(&interrupt.signal), Arc::clone(&interrupt.is_released));
        thread::Builder::new().spawn(move || {
            while !is_released.load(SeqCst) {
                let is_caught = signal.load(SeqCst) != 0;
                thread::sleep(ECHO);
                is_released.fetch_or(is_caught, SeqCst);
            }
        })?;
        Ok(interrupt)
    }

    fn of(signals: impl IntoIterator<Item = c_int>) -> io::Result<Self> {
        let interrupt = Self::default();
        for signal in signals {
            flag::register_conditional_default(signal, Arc::clone(&interrupt.is_released))?;
            flag::register_usize(signal, Arc::clone(&interrupt.signal), signal as usize)?;
        }
        Ok(interrupt)
    }

    pub fn is_caught(&self) -> bool {
        self.exit_code().is_some()
    }

    /// The exit code that a shell gives for the signal that was caught: 130 for Ctrl-C.
    pub fn exit_code(&self) -> Option<u8> {
        Some(self.signal.load(SeqCst) as u8).filter(|signal| *signal != 0).map(|signal| 128 + signal)
    }

    /// Ends the process by the signal that was caught, as only that stops a loop in a shell. Where signals cannot do
    /// that, returns the exit code.
    pub fn pass_on(&self) -> u8 {
        #[cfg(unix)]
        let _ = signal_hook::low_level::emulate_default_handler(self.signal.load(SeqCst) as c_int);
        self.exit_code().unwrap_or_default()
    }

    /// An output that goes on to standard error if Ctrl-C has also ended the reader of its pipe.
    pub fn rescuing<W: Write>(&self, out: W) -> impl Write {
        Rescuing(self, out)
    }
}

struct Rescuing<'a, W>(&'a Interrupt, W);

impl<W> Rescuing<'_, W> {
    /// Whether an error is that of a reader that Ctrl-C has ended. Some programs' pipes are sockets.
    fn has_ended_reader(&self, error: &io::Error) -> bool {
        self.0.is_caught() && matches!(error.kind(), ErrorKind::BrokenPipe | ErrorKind::ConnectionReset)
    }
}

impl<W: Write> Write for Rescuing<'_, W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        match self.1.write_all(bytes).and_then(|()| if self.0.is_caught() { self.1.flush() } else { Ok(()) })
        {
            Err(error) if self.has_ended_reader(&error) => Escaping(io::stderr()).write(bytes),
            written => written.map(|()| bytes.len()),
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        self.1.flush().or_else(|error| if self.has_ended_reader(&error) { Ok(()) } else { Err(error) })
    }
}

impl Drop for Interrupt {
    fn drop(&mut self) {
        self.is_released.store(true, SeqCst);
    }
}
