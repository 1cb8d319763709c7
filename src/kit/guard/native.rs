//! Runs third-party code in native builds. Panics are caught by unwinding. An infinite loop cannot be interrupted,
//! so a watchdog thread reports it and exits the process.

use super::{CallSite, INFINITE_LOOP_TEXT};
use quorate::model::Lang;
use std::io::{self, Write};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use std::{env, process, thread};

/// The watchdog's polling interval. The watchdog counts polls instead of measuring time, so that a suspended
/// process is not mistaken for a hung one.
const WATCHDOG_INTERVAL: Duration = Duration::from_millis(100);
const WATCHDOG_POLLS_MAX: u32 = 50;
/// The environment variable that disables the watchdog.
const NO_WATCHDOG_ENV_VAR: &str = "QUORATE_PATIENT";

/// The third-party call that a thread is executing, and the number of watchdog polls since the call started or last
/// reported progress.
#[derive(Default)]
struct WatchdogState {
    call_site: Option<CallSite>,
    poll_count: u32,
}

thread_local! {
    static WATCHDOG_STATE: Arc<Mutex<WatchdogState>> = spawn_watchdog();
}

fn lock(running: &Mutex<WatchdogState>) -> MutexGuard<'_, WatchdogState> {
    running.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Starts a watchdog for the current thread. The watchdog exits when the thread does.
fn spawn_watchdog() -> Arc<Mutex<WatchdogState>> {
    let running = Arc::default();
    let weak = Arc::downgrade(&running);
    thread::spawn(move || {
        while let Some(running) = weak.upgrade() {
            thread::sleep(WATCHDOG_INTERVAL);
            let mut running = lock(&running);
            let Some(place) = running.call_site else { continue };
            running.poll_count += 1;
            if running.poll_count > WATCHDOG_POLLS_MAX && env::var_os(NO_WATCHDOG_ENV_VAR).is_none() {
                let why = place.defect(INFINITE_LOOP_TEXT, "").sentence(Lang::En);
                let page = "The playground can interrupt infinite loops. Open the run there, or search there for \
                     the schedule that causes the loop.";
                let _ = writeln!(
                    io::stderr(),
                    "{why}\n{page}\nTo keep waiting, for example while debugging, set {NO_WATCHDOG_ENV_VAR}=1."
                );
                process::exit(1);
            }
        }
    });
    running
}

/// Runs `work` and returns `Some` if it panicked. The string is empty, because the panic hook stores the message.
pub(super) fn run(call_site: CallSite, work: &mut dyn FnMut()) -> Option<String> {
    let enter = |call_site| {
        WATCHDOG_STATE.with(|running| {
            std::mem::replace(&mut *lock(running), WatchdogState { call_site, poll_count: 0 })
        })
    };
    let outer = enter(Some(call_site));
    let ended = catch_unwind(AssertUnwindSafe(work));
    enter(outer.call_site);
    ended.err().map(|_| String::new())
}

/// Resets the watchdog, so that a long computation is not mistaken for an infinite loop.
pub(crate) fn progress() {
    WATCHDOG_STATE.with(|running| lock(running).poll_count = 0);
}

/// Returns whether a caught panic should also be printed, which is the case if panics abort the process or a
/// backtrace was requested. Only the first backtrace is printed, because a search triggers the same panic many
/// times.
pub(super) fn prints_panics() -> bool {
    static HAS_PRINTED: AtomicBool = AtomicBool::new(false);
    let is_wanted = env::var_os("RUST_BACKTRACE").is_some_and(|wanted| wanted != "0");
    cfg!(panic = "abort") || is_wanted && !HAS_PRINTED.swap(true, Ordering::Relaxed)
}
