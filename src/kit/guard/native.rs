//! Runs third-party code in native builds. Panics are caught by unwinding. An infinite loop cannot be interrupted,
//! so a watchdog thread reports it and exits the process.

use super::{ENDLESS, Place};
use quorate::model::Lang;
use std::io::{self, Write};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use std::{env, process, thread};

/// The watchdog's polling interval. The watchdog counts polls instead of measuring time, so that a suspended
/// process is not mistaken for a hung one.
const LOOK: Duration = Duration::from_millis(100);
const LOOKS_MAX: u32 = 50;
/// The environment variable that disables the watchdog.
const PATIENT: &str = "QUORATE_PATIENT";

/// The third-party call that a thread is executing, and the number of watchdog polls since the call started or last
/// reported progress.
#[derive(Default)]
struct Running {
    place: Option<Place>,
    looks: u32,
}

thread_local! {
    static RUNNING: Arc<Mutex<Running>> = watched();
}

fn lock(running: &Mutex<Running>) -> MutexGuard<'_, Running> {
    running.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Starts a watchdog for the current thread. The watchdog exits when the thread does.
fn watched() -> Arc<Mutex<Running>> {
    let running = Arc::default();
    let weak = Arc::downgrade(&running);
    thread::spawn(move || {
        while let Some(running) = weak.upgrade() {
            thread::sleep(LOOK);
            let mut running = lock(&running);
            let Some(place) = running.place else { continue };
            running.looks += 1;
            if running.looks > LOOKS_MAX && env::var_os(PATIENT).is_none() {
                let why = place.defect(ENDLESS, "").sentence(Lang::En);
                let page = "The playground can interrupt infinite loops. Open the run there, or search there for \
                     the schedule that causes the loop.";
                let _ = writeln!(
                    io::stderr(),
                    "{why}\n{page}\nTo keep waiting, for example while debugging, set {PATIENT}=1."
                );
                process::exit(1);
            }
        }
    });
    running
}

/// Runs `work` and returns `Some` if it panicked. The string is empty, because the panic hook stores the message.
pub(super) fn run(place: Place, work: &mut dyn FnMut()) -> Option<String> {
    let enter =
        |place| RUNNING.with(|running| std::mem::replace(&mut *lock(running), Running { place, looks: 0 }));
    let outer = enter(Some(place));
    let ended = catch_unwind(AssertUnwindSafe(work));
    enter(outer.place);
    ended.err().map(|_| String::new())
}

/// Resets the watchdog, so that a long computation is not mistaken for an infinite loop.
pub(crate) fn progress() {
    RUNNING.with(|running| lock(running).looks = 0);
}

/// Returns whether a caught panic should also be printed, which is the case if panics abort the process or a
/// backtrace was requested. Only the first backtrace is printed, because a search triggers the same panic many
/// times.
pub(super) fn prints_panics() -> bool {
    static HAS_PRINTED: AtomicBool = AtomicBool::new(false);
    let is_wanted = env::var_os("RUST_BACKTRACE").is_some_and(|wanted| wanted != "0");
    cfg!(panic = "abort") || is_wanted && !HAS_PRINTED.swap(true, Ordering::Relaxed)
}
