//! Runs long computations in short time slices between frames.

use super::{ByAddress, Host};
use crate::platform::dom;
use quorate::model::Time;
use quorate::scenario::{Claim, OccurrenceIndex};
use quorate::session::{DisplayedRun, Session};
use quorate::sim::SimulatedRun;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// How long a background computation may run before it yields to the browser, in ms.
const TIME_SLICE_MS: f64 = 4.0;

/// An incremental computation. Each call does a little work, and the last call returns the result.
pub(crate) type IncrementalTask<T> = Box<dyn FnMut(&Session) -> Option<T>>;

/// Returns the trace digest of the displayed run, or `None` while a run is being computed.
fn completed_run_digest(session: &Session) -> Option<u64> {
    session.computing().is_none().then(|| session.run().trace().digest())
}

/// Returns a cache key that changes when a run is replaced or grows, and when all runs have been computed.
pub(crate) fn run_cache_key(session: &Session, run: &dyn SimulatedRun) -> (usize, u64, bool) {
    // Two runs with the same trace may have different plans, so the key includes the run's memory address.
    (std::ptr::from_ref(run).addr(), run.trace().digest(), session.computing().is_none())
}

/// Calls `step` until it returns a result, yielding to the browser after each time slice.
pub(crate) async fn run_time_sliced<T>(mut step: impl FnMut() -> Option<T>) -> T {
    loop {
        let start = dom::now_ms();
        while dom::now_ms() - start < TIME_SLICE_MS {
            if let Some(result) = step() {
                return result;
            }
        }
        dom::yield_to_browser().await;
    }
}

/// Finds the time at which the condition `claim` next becomes true in a displayed run. The search restarts if the
/// run changes. Returns `None` if the scenario changes, and `Some(None)` if there is no such time.
pub(crate) async fn next_time_claim_holds(
    host: &Host,
    claim: Claim,
    select_run: fn(&Session) -> &DisplayedRun,
) -> Option<Option<Time>> {
    let (scenario, mut search) = (host.read(|session| Rc::clone(select_run(session).scenario())), None);
    let mut step = |session: &Session| {
        if !Rc::ptr_eq(&scenario, select_run(session).scenario()) {
            return Some(None);
        }
        let run = select_run(session).run();
        let key = run_cache_key(session, run);
        search.take_if(|(known, _)| *known != key);
        let (_, census) = search.get_or_insert_with(|| (key, OccurrenceIndex::new(&[claim], run)));
        census.advance(run).then(|| Some(claim.next_true(census, run)))
    };
    run_time_sliced(|| host.read(&mut step)).await
}

/// Runs a task in time slices and returns its result for the current run and `key`, or `None` until it is ready.
/// `begin` creates the task once the run is complete, and returns `None` if there is nothing to do.
#[hook]
pub(crate) fn use_time_sliced<K, T, B>(host: &Host, key: K, begin: B) -> Option<Rc<T>>
where
    K: Clone + PartialEq + 'static,
    T: 'static,
    B: FnOnce(&Session) -> Option<IncrementalTask<T>> + 'static,
{
    // While a live run grows, the previous result is kept until the next one is ready.
    let growing = host.read(|session| {
        let is_growing = session.is_live() && session.playback().playing;
        is_growing.then(|| ByAddress(Rc::clone(session.focused().scenario())))
    });
    let key = (host.read(completed_run_digest), (growing, key));
    let result = use_state(|| None);
    let (host, set_result) = (host.clone(), result.setter());
    use_effect_with(key.clone(), move |key| {
        let (key, alive) = (key.clone(), Rc::new(()));
        if let Some(mut work) = key.0.and_then(|_| host.read(begin)) {
            let alive = Rc::downgrade(&alive);
            spawn_local(async move {
                let mut step = |session: &Session| match alive.strong_count() {
                    0 => Some(None),
                    // Wait, because the run can be replaced, and even restored, before the next render cancels the
                    // task.
                    _ if completed_run_digest(session) != key.0 => None,
                    _ => work(session).map(Some),
                };
                if let Some(found) = run_time_sliced(|| host.read(&mut step)).await {
                    set_result.set(Some((key, Rc::new(found))));
                }
            });
        }
        move || drop(alive)
    });
    result
        .as_ref()
        .filter(|(known, _)| known.1 == key.1 && (known.0 == key.0 || key.1.0.is_some()))
        .map(|(_, found)| Rc::clone(found))
}
