//! Saves the story's current caption, so that it stays the same when the Details view is opened.

use super::Host;
use quorate::model::{Lang, Time};
use quorate::scenario::Scenario;
use quorate::session::Session;
use quorate::view::Caption;
use std::rc::Rc;

/// A caption, with the scenario, playhead position and language for which it is valid.
pub(super) struct Said {
    caption: Caption,
    scenario: Rc<Scenario>,
    of: (Time, u32, Lang),
}

impl Host {
    /// Returns the caption below the diagram in the Details view.
    pub(crate) fn caption_on_stage(&self) -> &std::cell::RefCell<String> {
        &self.inner.caption_on_stage
    }

    /// Saves the caption for the current playhead position, or clears it if `caption` is `None`.
    pub(crate) fn keep_sentence(&self, session: &Session, caption: Option<Caption>) {
        let of = (session.frame().at, session.frame().event, self.lang());
        self.inner.said.replace(caption.map(|caption| Said {
            caption,
            scenario: Rc::clone(session.scenario()),
            of,
        }));
    }

    /// Returns the saved caption. It is discarded once the playhead, the scenario or the language has changed.
    pub(crate) fn kept_sentence(&self, session: &Session) -> Option<Caption> {
        let (mut said, now) =
            (self.inner.said.borrow_mut(), (session.frame().at, session.frame().event, self.lang()));
        said.take_if(|said| said.of != now || !Rc::ptr_eq(&said.scenario, session.scenario()));
        said.as_ref().map(|said| said.caption.clone())
    }
}
