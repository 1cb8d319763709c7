//! Searches for a linearization of the client history. The search runs once per run, in time slices between frames.

use crate::host::Host;
use crate::host::sliced::{IncrementalTask, use_time_sliced};
use quorate::session::Session;
use quorate::view::{LinearizationFinder, PartialLinearization};
use std::rc::Rc;
use yew::prelude::*;

/// The number of calls and replies processed between checks of the time budget. It is small because each one can be
/// slow if many operations overlap.
const EVENTS_PER_BATCH: usize = 10;

fn start_linearization_search(session: &Session) -> Option<IncrementalTask<PartialLinearization>> {
    let (run, scenario) = (session.run(), session.focused().scenario());
    let model = scenario.entry.model_in(&scenario.settings, run.plan(), run.end())?;
    let mut ordering =
        (!session.is_large()).then(|| LinearizationFinder::new(model, run.history(), run.end()))?;
    Some(Box::new(move |session| ordering.advance(session.run().history(), EVENTS_PER_BATCH)))
}

/// Returns the linearization of the current run, which is empty while the search is in progress.
#[hook]
pub(crate) fn use_linearization(host: &Host) -> Rc<PartialLinearization> {
    use_time_sliced(host, (), start_linearization_search).unwrap_or_default()
}
