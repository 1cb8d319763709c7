//! Checks the story of a scenario that has been opened, by whichever way and at any size. A mistake gets a notice; the
//! scenario stays open, so that its author can mend it.

use crate::host::Host;
use crate::host::sliced::in_slices;
use crate::words::{self, say};
use quorate::scenario::{Review, Scenario, Words, is_short, read};
use quorate::sim::Progress;
use std::rc::Rc;

/// The amount of work on the run between two looks at the clock.
const SLICE: u32 = 512;

/// Names the first mistake in the story of `opened`, unless its author is at work or something else is open by then.
pub(super) async fn notify_of_mistake(host: Host, opened: Rc<Scenario>) {
    let is_wanted = || host.read(|session| !session.is_written() && Rc::ptr_eq(session.opened(), &opened));
    // Tests check the stories of the gallery.
    if opened.story.is_empty() || !is_wanted() || read(&opened.id).as_ref() == Some(&*opened) {
        return;
    }
    if let Some(why) = mistake(&opened, is_wanted).await {
        let lang = host.lang();
        host.complain(say(words::lesson::MEND, lang, &[("why", why.get(lang))]));
    }
}

/// Of a large run, which no story tells, only the solutions are read.
async fn mistake(scenario: &Scenario, is_wanted: impl Fn() -> bool) -> Option<Words> {
    if let Some(refusal) = scenario.invalid_solution() {
        return Some(Words::each(|lang| refusal.sentence(lang)));
    }
    let mut run = scenario.run();
    in_slices(|| match run.advance(SLICE) {
        _ if !is_short(&*run) || !is_wanted() => Some(None),
        Progress::Running => None,
        Progress::Done => Some(Some(())),
        Progress::TooLong => Some(None),
    })
    .await?;
    let mut review = Review::new(scenario, &*run);
    in_slices(|| (!is_wanted() || review.advance(scenario, &*run)).then_some(())).await;
    is_wanted().then(|| review.untrue(scenario, &*run))?
}
