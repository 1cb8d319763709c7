//! Puts off Ctrl-C and its like, so that a subcommand can stop its nodes or print what it has.

use signal_hook::consts::{SIGINT, SIGTERM, TERM_SIGNALS};
use signal_hook::flag;
use std::ffi::c_int;
use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::SeqCst};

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
        let signals = [SIGINT, SIGTERM];
        let interrupt = Self::of(signals)?;
        for signal in signals {
            // Handlers run in the order of their registration, so the first signal is not yet released.
            flag::register(signal, Arc::clone(&interrupt.is_released))?;
        }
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
}

impl Drop for Interrupt {
    fn drop(&mut self) {
        self.is_released.store(true, SeqCst);
    }
}
