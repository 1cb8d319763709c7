//! Detects a script that is stuck inside a built-in function.
//!
//! Native QuickJS cannot be interrupted there, and threads cannot be killed. A program can therefore only abandon
//! the thread, or report the stall and exit. On the web, fuel metering stops just the affected node.

use super::THREAD_STACK_BYTES;
use std::cell::OnceCell;
use std::panic::resume_unwind;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::sync::{Arc, OnceLock, Weak};
use std::thread;
use std::time::Duration;

/// The number of seconds after which an unfinished event counts as stalled.
pub(crate) const STALL_SECONDS: u32 = 20;

/// The total time limit for isolated work, in seconds. Built-in functions can make every event slow without any of
/// them stalling.
const ISOLATED_SECONDS_MAX: u32 = 600;

const CHECK_INTERVAL: Duration = Duration::from_secs(1);

static STALL_HANDLER: OnceLock<fn()> = OnceLock::new();

thread_local! {
    /// Incremented whenever this thread enters or leaves a script, so it is odd while a script is running.
    static SCRIPT_ENTRY_EXIT_COUNT: OnceCell<Arc<AtomicUsize>> = const { OnceCell::new() };
}

/// Registers a handler that is called on another thread if a script stalls. Call this before any script runs. Only
/// the first call has an effect.
pub fn on_stall(handler: fn()) {
    STALL_HANDLER.get_or_init(|| handler);
}

/// Calls `work`, which runs a script, with stall detection.
pub(super) fn run_monitored<T>(work: impl FnOnce() -> T) -> T {
    let cross =
        || SCRIPT_ENTRY_EXIT_COUNT.with(|counter| counter.get_or_init(start_monitor).fetch_add(1, Relaxed));
    cross();
    let result = work();
    cross();
    result
}

fn start_monitor() -> Arc<AtomicUsize> {
    let counter = Arc::default();
    if let Some(&handler) = STALL_HANDLER.get() {
        let watched = Arc::downgrade(&counter);
        // If no thread can be started, scripts run unwatched.
        let _ = thread::Builder::new().spawn(move || monitor(&watched, handler));
    }
    counter
}

/// Calls `handler` if the monitored thread stalls. Returns when that thread exits.
fn monitor(counter: &Weak<AtomicUsize>, handler: fn()) {
    let mut detector = StallDetector::default();
    while let Some(count) = counter.upgrade().map(|counter| counter.load(Relaxed)) {
        if detector.has_stalled(count) {
            handler();
        }
        thread::sleep(CHECK_INTERVAL);
    }
}

/// Runs `work` on a separate thread. Returns `None`, without calling the stall handler, if a script stalls or the
/// total time limit is exceeded.
pub(super) fn run_isolated<T: Send + 'static>(
    work: impl FnOnce() -> T + Clone + Send + 'static,
) -> Option<T> {
    let (counter, (sender, receiver)) = (Arc::<AtomicUsize>::default(), channel());
    let (own_crossings, own_work) = (Arc::clone(&counter), work.clone());
    let spawned = thread::Builder::new().stack_size(THREAD_STACK_BYTES).spawn(move || {
        SCRIPT_ENTRY_EXIT_COUNT.with(|counter| _ = counter.set(own_crossings));
        // Nobody receives after a stall.
        _ = sender.send(own_work());
    });
    let Ok(worker) = spawned else { return Some(work()) };
    let mut detector = StallDetector::default();
    for _ in (0..ISOLATED_SECONDS_MAX).take_while(|_| !detector.has_stalled(counter.load(Relaxed))) {
        match receiver.recv_timeout(CHECK_INTERVAL) {
            Ok(result) => return Some(result),
            Err(RecvTimeoutError::Timeout) => {}
            Err(RecvTimeoutError::Disconnected) => resume_unwind(worker.join().err()?),
        }
    }
    None
}

/// Detects a stall by sampling a thread's entry and exit counter. It counts samples instead of time, so that a
/// suspended process does not appear stalled.
#[derive(Default)]
struct StallDetector {
    last_count: usize,
    unchanged_samples: u32,
}

impl StallDetector {
    fn has_stalled(&mut self, counter: usize) -> bool {
        self.unchanged_samples =
            if counter == self.last_count && counter % 2 == 1 { self.unchanged_samples + 1 } else { 0 };
        self.last_count = counter;
        self.unchanged_samples == STALL_SECONDS
    }
}
