//! Validates the story of every scenario that is opened, whatever its source or size. An error is shown as a
//! notice, and the scenario stays open so that its author can fix it.

use super::app::loading::fetch_next_lesson;
use crate::host::Host;
use crate::host::sliced::run_time_sliced;
use crate::host::url_options::EmbedView;
use crate::words::{self, localize};
use quorate::scenario::{LocalizedText, Scenario, StoryChecker, is_short, read};
use quorate::sim::Progress;
use std::rc::Rc;

/// The amount of simulation work between checks of the wall clock.
const WORK_PER_SLICE: u32 = 512;

/// Shows the warnings about `opened` and the first error in its story, unless the lesson is being edited or another
/// scenario has been opened in the meantime.
pub(super) async fn report_story_errors(host: Host, opened: Rc<Scenario>) {
    let is_wanted = || host.read(|session| !session.is_authoring() && Rc::ptr_eq(session.opened(), &opened));
    if !is_wanted() {
        return;
    }
    // A student cannot correct a handout.
    if opened.handout.is_none() {
        show_warnings(&host, &opened);
    }
    // A Sequence figure omits the notes that its run does not reach.
    let options = host.page().url_options();
    if opened.story.is_empty() || options.is_figure && options.view == Some(EmbedView::Sequence) {
        return;
    }
    // The gallery's stories are already checked by tests.
    if read(&opened.id).as_ref() == Some(&*opened) {
        return;
    }
    // Load the next lesson's protocol first, because `next` would otherwise look invalid.
    if fetch_next_lesson(&opened).await.is_err() {
        return;
    }
    if let Some(why) = find_story_error(&opened, is_wanted).await {
        let lang = host.lang();
        host.show_error(localize(words::lesson::MEND, lang, &[("why", why.get(lang))]));
    }
}

/// Shows how the run may differ from its file. Only an embed names an ambiguity here, because the full page asks.
fn show_warnings(host: &Host, scenario: &Scenario) {
    let lang = host.lang();
    if host.page().url_options().is_embedded
        && let Some(first) = scenario.ambiguities().first()
    {
        host.show_error(first.notice.get(lang).to_owned());
    }
    scenario.unused_input().iter().for_each(|why| host.show_error(why.get(lang).to_owned()));
}

/// Returns the first error in the story. A large run is computed only until it is known to be too long for a story.
async fn find_story_error(scenario: &Scenario, is_wanted: impl Fn() -> bool) -> Option<LocalizedText> {
    if let Some(error) = scenario.invalid_solution() {
        return Some(LocalizedText::each(|lang| error.sentence(lang)));
    }
    let mut run = scenario.run();
    run_time_sliced(|| {
        (run.advance(WORK_PER_SLICE) != Progress::Running || !is_short(&*run) || !is_wanted()).then_some(())
    })
    .await;
    if !is_short(&*run) {
        return scenario.story_warning(&*run).filter(|_| is_wanted());
    }
    let mut review = StoryChecker::new(scenario, &*run);
    run_time_sliced(|| (!is_wanted() || review.advance(scenario, &*run)).then_some(())).await;
    is_wanted().then(|| review.first_error(scenario, &*run))?
}
