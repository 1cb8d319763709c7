//! The sentence of the story, kept so that opening the details does not change it.

use super::Host;
use quorate::model::{Lang, Time};
use quorate::scenario::Scenario;
use quorate::session::Session;
use quorate::view::Caption;
use std::rc::Rc;

/// A sentence, with the run, the moment and the language of which it is true.
pub(super) struct Said {
    caption: Caption,
    scenario: Rc<Scenario>,
    of: (Time, u32, Lang),
}

impl Host {
    /// The sentence below the picture of the details.
    pub(crate) fn caption_on_stage(&self) -> &std::cell::RefCell<String> {
        &self.inner.caption_on_stage
    }

    /// Keeps the sentence about the moment on show, or forgets the last one.
    pub(crate) fn keep_sentence(&self, session: &Session, caption: Option<Caption>) {
        let of = (session.frame().at, session.frame().event, self.lang());
        self.inner.said.replace(caption.map(|caption| Said {
            caption,
            scenario: Rc::clone(session.scenario()),
            of,
        }));
    }

    /// That sentence, until another moment or run has been on show.
    pub(crate) fn kept_sentence(&self, session: &Session) -> Option<Caption> {
        let (mut said, now) =
            (self.inner.said.borrow_mut(), (session.frame().at, session.frame().event, self.lang()));
        said.take_if(|said| said.of != now || !Rc::ptr_eq(&said.scenario, session.scenario()));
        said.as_ref().map(|said| said.caption.clone())
    }
}
