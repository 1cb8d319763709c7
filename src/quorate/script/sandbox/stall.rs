//! Notices a script that is stuck inside one built-in.
//!
//! The linked QuickJS cannot be interrupted there, nor can a thread be killed, so a program can only leave the thread
//! behind, or say so and exit. On the web, fuel stops just the node.

use super::THREAD_STACK_BYTES;
use std::cell::OnceCell;
use std::panic::resume_unwind;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::sync::{Arc, OnceLock, Weak};
use std::thread;
use std::time::Duration;

/// The seconds after which an event that has not ended counts as stalled.
pub const STALL_SECONDS: u32 = 20;

/// The seconds after which isolated work is given up although its events end: built-ins can make each of them slow.
const ISOLATED_SECONDS_MAX: u32 = 600;

const LOOK: Duration = Duration::from_secs(1);

static HANDLER: OnceLock<fn()> = OnceLock::new();

thread_local! {
    /// Goes up when this thread enters a script and when it leaves one, so it is odd inside.
    static CROSSINGS: OnceCell<Arc<AtomicUsize>> = const { OnceCell::new() };
}

/// Has `handler` called on another thread if a script stalls. Call this before any script runs; the first call counts.
pub fn on_stall(handler: fn()) {
    HANDLER.get_or_init(|| handler);
}

/// Does `work`, which runs a script.
pub(super) fn watch<T>(work: impl FnOnce() -> T) -> T {
    let cross = || CROSSINGS.with(|crossings| crossings.get_or_init(watched_counter).fetch_add(1, Relaxed));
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

/// Ends with the watched thread.
fn monitor(crossings: &Weak<AtomicUsize>, handler: fn()) {
    let mut looks = Looks::default();
    while let Some(count) = crossings.upgrade().map(|crossings| crossings.load(Relaxed)) {
        if looks.has_stalled(count) {
            handler();
        }
        thread::sleep(LOOK);
    }
}

/// Does `work` on a thread of its own; `None` if a script stalls there, or takes too long in all. The handler is not called for that.
pub(super) fn isolated<T: Send + 'static>(work: impl FnOnce() -> T + Clone + Send + 'static) -> Option<T> {
    let (crossings, (sender, receiver)) = (Arc::<AtomicUsize>::default(), channel());
    let (own_crossings, own_work) = (Arc::clone(&crossings), work.clone());
    let spawned = thread::Builder::new().stack_size(THREAD_STACK_BYTES).spawn(move || {
        CROSSINGS.with(|crossings| _ = crossings.set(own_crossings));
        // Nobody receives after a stall.
        _ = sender.send(own_work());
    });
    let Ok(worker) = spawned else { return Some(work()) };
    let mut looks = Looks::default();
    for _ in (0..ISOLATED_SECONDS_MAX).take_while(|_| !looks.has_stalled(crossings.load(Relaxed))) {
        match receiver.recv_timeout(LOOK) {
            Ok(result) => return Some(result),
            Err(RecvTimeoutError::Timeout) => {}
            Err(RecvTimeoutError::Disconnected) => resume_unwind(worker.join().err()?),
        }
    }
    None
}

/// Looks at the crossings of a thread. They are counted in place of time, so that a suspended process does not look stalled.
#[derive(Default)]
struct Looks {
    last: usize,
    unchanged: u32,
}

impl Looks {
    fn has_stalled(&mut self, crossings: usize) -> bool {
        self.unchanged = if crossings == self.last && crossings % 2 == 1 { self.unchanged + 1 } else { 0 };
        self.last = crossings;
        self.unchanged == STALL_SECONDS
    }
}
