//! Notices a script that is stuck inside one built-in.
//!
//! The linked QuickJS cannot be interrupted there, nor can a thread be killed, so all that a program can do is say so
//! and exit. On the web, fuel stops just the node.

use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::{Arc, OnceLock, Weak};
use std::thread;
use std::time::Duration;

/// The seconds after which an event that has not ended counts as stalled.
pub const STALL_SECONDS: u32 = 20;

static HANDLER: OnceLock<fn()> = OnceLock::new();

thread_local! {
    /// Goes up when this thread enters a script and when it leaves one, so it is odd inside.
    static CROSSINGS: Arc<AtomicUsize> = watched_counter();
}

/// Has `handler` called on another thread if a script stalls. Call this before any script runs; the first call counts.
pub fn on_stall(handler: fn()) {
    HANDLER.get_or_init(|| handler);
}

/// Does `work`, which runs a script.
pub(super) fn watch<T>(work: impl FnOnce() -> T) -> T {
    let cross = || CROSSINGS.with(|crossings| crossings.fetch_add(1, Relaxed));
    cross();
    let result = work();
    cross();
    result
}

fn watched_counter() -> Arc<AtomicUsize> {
    let crossings = Arc::default();
    if let Some(&handler) = HANDLER.get() {
        let watched = Arc::downgrade(&crossings);
        // If no thread can be started, scripts run unwatched.
        let _ = thread::Builder::new().spawn(move || monitor(&watched, handler));
    }
    crossings
}

/// Ends with the watched thread. It counts its own sleeps, so that a suspended process does not look stalled.
fn monitor(crossings: &Weak<AtomicUsize>, handler: fn()) {
    let (mut last, mut seconds) = (0, 0);
    while let Some(count) = crossings.upgrade().map(|crossings| crossings.load(Relaxed)) {
        seconds = if count == last && count % 2 == 1 { seconds + 1 } else { 0 };
        last = count;
        if seconds == STALL_SECONDS {
            handler();
        }
        thread::sleep(Duration::from_secs(1));
    }
}
