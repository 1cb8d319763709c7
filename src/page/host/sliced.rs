//! Runs long computations in short time slices between frames.

use super::{ByAddress, Host};
use crate::platform::dom;
use quorate::model::Time;
use quorate::scenario::{Census, Claim};
use quorate::session::{Lab, Session};
use quorate::sim::Cluster;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// How long a background computation may run before it yields to the browser, in ms.
const SLICE_MS: f64 = 4.0;

/// An incremental computation. Each call does a little work, and the last call returns the result.
pub(crate) type Work<T> = Box<dyn FnMut(&Session) -> Option<T>>;

/// Returns the trace digest of the displayed run, or `None` while a run is being computed.
fn complete(session: &Session) -> Option<u64> {
    session.computing().is_none().then(|| session.run().trace().digest())
}

/// Returns a cache key that changes when a run is replaced or grows, and when all runs have been computed.
pub(crate) fn run_key(session: &Session, run: &dyn Cluster) -> (usize, u64, bool) {
    // Two runs with the same trace may have different plans, so the key includes the run's memory address.
    (std::ptr::from_ref(run).addr(), run.trace().digest(), session.computing().is_none())
}

/// Calls `step` until it returns a result, yielding to the browser after each time slice.
pub(crate) async fn in_slices<T>(mut step: impl FnMut() -> Option<T>) -> T {
    loop {
        let start = dom::now_ms();
        while dom::now_ms() - start < SLICE_MS {
            if let Some(result) = step() {
                return result;
            }
        }
        dom::next_task().await;
    }
}

/// Finds the time at which the condition `claim` next becomes true in a displayed run. The search restarts if the
/// run changes. Returns `None` if the scenario changes, and `Some(None)` if there is no such time.
pub(crate) async fn next_true(host: &Host, claim: Claim, lab: fn(&Session) -> &Lab) -> Option<Option<Time>> {
    let (scenario, mut search) = (host.read(|session| Rc::clone(lab(session).scenario())), None);
    let mut step = |session: &Session| {
        if !Rc::ptr_eq(&scenario, lab(session).scenario()) {
            return Some(None);
        }
        let run = lab(session).run();
        let key = run_key(session, run);
        search.take_if(|(known, _)| *known != key);
        let (_, census) = search.get_or_insert_with(|| (key, Census::new(&[claim], run)));
        census.advance(run).then(|| Some(claim.next_true(census, run)))
    };
    in_slices(|| host.read(&mut step)).await
}

/// Runs a task in time slices and returns its result for the current run and `key`, or `None` until it is ready.
/// `begin` creates the task once the run is complete, and returns `None` if there is nothing to do.
#[hook]
pub(crate) fn use_sliced<K, T, B>(host: &Host, key: K, begin: B) -> Option<Rc<T>>
where
    K: Clone + PartialEq + 'static,
    T: 'static,
    B: FnOnce(&Session) -> Option<Work<T>> + 'static,
{
    // While a live run grows, the previous result is kept until the next one is ready.
    let growing = host.read(|session| {
        let is_growing = session.is_live() && session.playback().playing;
        is_growing.then(|| ByAddress(Rc::clone(session.focused().scenario())))
    });
    let key = (host.read(complete), (growing, key));
    let result = use_state(|| None);
    let (host, told) = (host.clone(), result.setter());
    use_effect_with(key.clone(), move |key| {
        let (key, wanted) = (key.clone(), Rc::new(()));
        if let Some(mut work) = key.0.and_then(|_| host.read(begin)) {
            let wanted = Rc::downgrade(&wanted);
            spawn_local(async move {
                let mut step = |session: &Session| match wanted.strong_count() {
                    0 => Some(None),
                    // Wait, because the run can be replaced, and even restored, before the next render cancels the
                    // task.
                    _ if complete(session) != key.0 => None,
                    _ => work(session).map(Some),
                };
                if let Some(found) = in_slices(|| host.read(&mut step)).await {
                    told.set(Some((key, Rc::new(found))));
                }
            });
        }
        move || drop(wanted)
    });
    result
        .as_ref()
        .filter(|(known, _)| known.1 == key.1 && (known.0 == key.0 || key.1.0.is_some()))
        .map(|(_, found)| Rc::clone(found))
}
