//! Searches for an order that explains the clients' answers, once per run and between frames.

use crate::host::Host;
use crate::host::sliced::{Work, use_sliced};
use quorate::session::Session;
use quorate::view::{Known, Ordering};
use std::rc::Rc;
use yew::prelude::*;

/// Calls and answers between two looks at the clock. A few can take long if many operations overlap.
const SLICE: usize = 10;

fn begin(session: &Session) -> Option<Work<Known>> {
    let (run, scenario) = (session.run(), session.focused().scenario());
    let model = scenario.entry.model_in(&scenario.settings, run.plan(), run.end())?;
    let mut ordering = (!session.is_large()).then(|| Ordering::new(model, run.history(), run.end()))?;
    Some(Box::new(move |session| ordering.advance(session.run().history(), SLICE)))
}

/// The order for the present run; empty while it is being searched.
#[hook]
pub(crate) fn use_known(host: &Host) -> Rc<Known> {
    use_sliced(host, (), begin).unwrap_or_default()
}
