//! Checks the story of a scenario that has been opened, by whichever way and at any size. A mistake gets a notice; the
//! scenario stays open, so that its author can mend it.

use crate::host::Host;
use crate::platform::sliced::in_slices;
use crate::words::{self, say};
use quorate::scenario::{Review, Scenario, Words, read};
use std::rc::Rc;

/// Names the first mistake in the story of `opened`, unless its author is at work or something else is open by then.
pub(super) async fn notify_of_mistake(host: Host, opened: Rc<Scenario>) {
    let is_wanted = || host.read(|session| !session.is_written() && Rc::ptr_eq(session.opened(), &opened));
    // Tests check the stories of the gallery.
    if opened.story.is_empty() || !is_wanted() || read(&opened.id).as_ref() == Some(&*opened) {
        return;
    }
    if let Some(why) = mistake(&opened).await.filter(|_| is_wanted()) {
        let lang = host.lang();
        host.complain(say(words::lesson::MEND, lang, &[("why", why.get(lang))]));
    }
}

async fn mistake(scenario: &Scenario) -> Option<Words> {
    if let Some(refusal) = scenario.invalid_solution() {
        return Some(Words::each(|lang| refusal.sentence(lang)));
    }
    let (mut review, run) = Review::quick(scenario)?;
    in_slices(|| review.advance(scenario, &*run).then_some(())).await;
    review.untrue(scenario, &*run)
}
