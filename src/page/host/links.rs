//! Links to what is open, and the page as a file that opens one.

use super::Host;
use super::mode::Mode;
use crate::platform::dom;
use crate::words;
use quorate::model::Time;
use quorate::scenario::{Scenario, of_goal, of_moment, to_link};
use quorate::session::{Session, titled};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;

/// The number of links that are kept: that of the open scenario, with and without a title, and its original's.
const LINKS_KEPT: usize = 3;

/// A scenario and its original, and the link to the scenario.
type Link = ([Rc<Scenario>; 2], String);

/// The links that were used last.
#[derive(Default)]
struct Recent(RefCell<Vec<Link>>);

/// The link to a scenario that was made from `original`. It is kept, as writing a large one takes long.
pub(crate) fn link_to(host: &Host, scenario: &Rc<Scenario>, original: &Rc<Scenario>) -> String {
    let recent = host.state::<Recent>();
    let mut links = recent.0.borrow_mut();
    let known = links.iter().position(|([one, of], _)| Rc::ptr_eq(one, scenario) && Rc::ptr_eq(of, original));
    let link = match known {
        Some(place) => links.remove(place).1,
        None => to_link(&titled(scenario, original), None),
    };
    links.truncate(LINKS_KEPT - 1);
    links.insert(0, ([Rc::clone(scenario), Rc::clone(original)], link.clone()));
    link
}

/// The end of a link that continues a goal. It includes the lesson if the scenario is a changed copy of it.
pub(crate) fn goal(host: &Host, scenario: &Rc<Scenario>, lesson: &Rc<Scenario>, beat: usize) -> String {
    if Rc::ptr_eq(scenario, lesson) {
        format!("&goal={beat}")
    } else {
        of_goal(&link_to(host, lesson, lesson), beat)
    }
}

/// The link to the open scenario, at the moment `at` if given. An attempt at a goal includes its lesson.
pub(crate) fn link(host: &Host, session: &Session, at: Option<Time>) -> String {
    let lesson = session.origin();
    let link = link_to(host, session.scenario(), lesson) + &of_moment(at);
    let goal = session.goal().filter(|_| !Rc::ptr_eq(lesson, session.scenario()));
    // A link opens in the view in which it was made. Without its story, a run would open with the details.
    let is_untold = Mode::of_link(session.scenario()) == Mode::Workbench;
    let open = match (host.is_told(), is_untold) {
        (true, true) => "&open=watch",
        // An author's link is for the lesson's readers.
        (false, false) if !session.is_written() => "&open=workbench",
        _ => "",
    };
    let Some(goal) = goal else { return link + open };
    let open = if host.is_told() { "" } else { "&open=workbench" };
    link + open + &of_goal(&link_to(host, lesson, lesson), goal)
}

/// Saves the whole page as one file that opens with a fragment.
pub(crate) fn save_page(host: &Host, fragment: String, name: String) {
    let host = host.clone();
    spawn_local(async move {
        let Some(page) = dom::one_file(&fragment, "").await else {
            return host.complain(words::NO_PAGE.get(host.lang()));
        };
        let _ = dom::save_pieces(&format!("quorate-{name}.html"), "text/html", &page);
    });
}
