//! Runs outside code natively. A panic unwinds. A loop cannot be stopped, so another thread names it and ends the program.

use super::{ENDLESS, Place};
use quorate::model::Lang;
use std::io::{self, Write};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use std::{env, process, thread};

/// The time between two looks of the watchdog. It counts looks, so that a suspended program is not blamed.
const LOOK: Duration = Duration::from_millis(100);
const LOOKS_MAX: u32 = 50;
/// The variable that turns the watchdog off.
const PATIENT: &str = "QUORATE_PATIENT";

/// The outside code that a thread runs, and the number of looks that have found it there.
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

/// Starts the watchdog of this thread; it ends with the thread.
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

/// Runs `work`, and returns the error that ended it.
pub(super) fn run(place: Place, work: &mut dyn FnMut()) -> Option<String> {
    let enter =
        |place| RUNNING.with(|running| std::mem::replace(&mut *lock(running), Running { place, looks: 0 }));
    let outer = enter(Some(place));
    let ended = catch_unwind(AssertUnwindSafe(work));
    enter(outer.place);
    ended.err().map(|_| String::new())
}

/// Tells the guard that long work is getting on.
pub(crate) fn progress() {
    RUNNING.with(|running| lock(running).looks = 0);
}

/// Whether a panic is also printed as usual: if it ends the program, or a backtrace is wanted. A search repeats a panic
/// very often, so only the first gets one.
pub(super) fn prints_panics() -> bool {
    static HAS_PRINTED: AtomicBool = AtomicBool::new(false);
    let is_wanted = env::var_os("RUST_BACKTRACE").is_some_and(|wanted| wanted != "0");
    cfg!(panic = "abort") || is_wanted && !HAS_PRINTED.swap(true, Ordering::Relaxed)
}
