//! Validates the story of every scenario that is opened, whatever its source or size. An error is shown as a
//! notice, and the scenario stays open so that its author can fix it.

use super::app::loading::fetch_next;
use crate::host::Host;
use crate::host::asked::View;
use crate::host::sliced::in_slices;
use crate::words::{self, say};
use quorate::scenario::{Review, Scenario, Words, is_short, read};
use quorate::sim::Progress;
use std::rc::Rc;

/// The amount of simulation work between checks of the wall clock.
const SLICE: u32 = 512;

/// Shows the warnings about `opened` and the first error in its story, unless the lesson is being edited or another
/// scenario has been opened in the meantime.
pub(super) async fn notify_of_mistake(host: Host, opened: Rc<Scenario>) {
    let is_wanted = || host.read(|session| !session.is_written() && Rc::ptr_eq(session.opened(), &opened));
    if !is_wanted() {
        return;
    }
    let (warnings, lang) = (opened.warnings(), host.lang());
    if !warnings.is_empty() {
        let texts: Vec<&str> = warnings.iter().map(|why| why.get(lang)).collect();
        host.complain(texts.join(lang.marks().space));
    }
    // A Sequence figure omits the notes that its run does not reach.
    if host.page().asked().view == Some(View::Sequence) && host.page().asked().is_figure {
        return;
    }
    // The gallery's stories are already checked by tests.
    if opened.story.is_empty() || read(&opened.id).as_ref() == Some(&*opened) {
        return;
    }
    // Load the next lesson's protocol first, because `next` would otherwise look invalid.
    if fetch_next(&opened).await.is_err() {
        return;
    }
    if let Some(why) = mistake(&opened, is_wanted).await {
        let lang = host.lang();
        host.complain(say(words::lesson::MEND, lang, &[("why", why.get(lang))]));
    }
}

/// Returns the first error in the story. A large run is computed only until it is known to be too long for a story.
async fn mistake(scenario: &Scenario, is_wanted: impl Fn() -> bool) -> Option<Words> {
    if let Some(refusal) = scenario.invalid_solution() {
        return Some(Words::each(|lang| refusal.sentence(lang)));
    }
    let mut run = scenario.run();
    in_slices(|| (run.advance(SLICE) != Progress::Running || !is_short(&*run) || !is_wanted()).then_some(()))
        .await;
    if !is_short(&*run) {
        return scenario.story_warning(&*run).filter(|_| is_wanted());
    }
    let mut review = Review::new(scenario, &*run);
    in_slices(|| (!is_wanted() || review.advance(scenario, &*run)).then_some(())).await;
    is_wanted().then(|| review.untrue(scenario, &*run))?
}
