//! Saves the story's current caption, so that it stays the same when the Details view is opened.

use super::Host;
use quorate::model::{Lang, Time};
use quorate::scenario::Scenario;
use quorate::session::Session;
use quorate::view::Caption;
use std::rc::Rc;

/// A caption, with the scenario, playhead position and language for which it is valid.
pub(super) struct SavedCaption {
    caption: Caption,
    scenario: Rc<Scenario>,
    cache_key: (Time, u32, Lang),
}

impl Host {
    /// Returns the caption below the diagram in the Details view.
    pub(crate) fn diagram_caption(&self) -> &std::cell::RefCell<String> {
        &self.inner.diagram_caption
    }

    /// Saves the caption for the current playhead position, or clears it if `caption` is `None`.
    pub(crate) fn save_caption(&self, session: &Session, caption: Option<Caption>) {
        let cache_key = (session.frame().at, session.frame().event, self.lang());
        self.inner.saved_caption.replace(caption.map(|caption| SavedCaption {
            caption,
            scenario: Rc::clone(session.scenario()),
            cache_key,
        }));
    }

    /// Returns the saved caption. It is discarded once the playhead, the scenario or the language has changed.
    pub(crate) fn saved_caption(&self, session: &Session) -> Option<Caption> {
        let (mut saved, now) =
            (self.inner.saved_caption.borrow_mut(), (session.frame().at, session.frame().event, self.lang()));
        saved.take_if(|saved| saved.cache_key != now || !Rc::ptr_eq(&saved.scenario, session.scenario()));
        saved.as_ref().map(|saved| saved.caption.clone())
    }
}
