//! Searches for a linearization of the client history. The search runs once per run, in time slices between frames.

use crate::host::Host;
use crate::host::sliced::{Work, use_sliced};
use quorate::session::Session;
use quorate::view::{Known, Ordering};
use std::rc::Rc;
use yew::prelude::*;

/// The number of calls and replies processed between checks of the time budget. It is small because each one can be
/// slow if many operations overlap.
const SLICE: usize = 10;

fn begin(session: &Session) -> Option<Work<Known>> {
    let (run, scenario) = (session.run(), session.focused().scenario());
    let model = scenario.entry.model_in(&scenario.settings, run.plan(), run.end())?;
    let mut ordering = (!session.is_large()).then(|| Ordering::new(model, run.history(), run.end()))?;
    Some(Box::new(move |session| ordering.advance(session.run().history(), SLICE)))
}

/// Returns the linearization of the current run, which is empty while the search is in progress.
#[hook]
pub(crate) fn use_known(host: &Host) -> Rc<Known> {
    use_sliced(host, (), begin).unwrap_or_default()
}
