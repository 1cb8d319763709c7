//! Puts off Ctrl-C and its like until the nodes are stopped.

use signal_hook::consts::TERM_SIGNALS;
use signal_hook::flag;
use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::SeqCst};

#[derive(Default)]
pub(super) struct Interrupt {
    /// The latest signal, or 0.
    signal: Arc<AtomicUsize>,
    is_released: Arc<AtomicBool>,
}

impl Interrupt {
    pub fn catch() -> io::Result<Self> {
        let interrupt = Self::default();
        let signals = TERM_SIGNALS.iter().copied();
        #[cfg(unix)]
        let signals = signals.chain([signal_hook::consts::SIGHUP]);
        for signal in signals {
            flag::register_conditional_default(signal, Arc::clone(&interrupt.is_released))?;
            flag::register_usize(signal, Arc::clone(&interrupt.signal), signal as usize)?;
        }
        Ok(interrupt)
    }

    pub fn signal(&self) -> Option<u8> {
        Some(self.signal.load(SeqCst) as u8).filter(|signal| *signal != 0)
    }

    /// Lets signals end the command again. Returns the one that was caught.
    pub fn release(self) -> Option<u8> {
        self.is_released.store(true, SeqCst);
        self.signal()
    }
}
