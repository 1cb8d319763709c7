//! Links to what is open, and the page as a file that opens one.

use super::Host;
use super::mode::{Mode, field};
use crate::platform::dom;
use crate::words;
use quorate::model::{NodeId, Time};
use quorate::scenario::{LINK_MAX, Parameter, Scenario, of_goal, of_moment, of_original, to_link};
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

/// Makes a parameter from an index.
type Indexed = fn(u8) -> Parameter;

/// The parameters, as the field `strip` names them before an index: `start-1`.
const PARAMETERS: [(&str, Indexed); 7] = [
    ("fault", |index| Parameter::Fault(index.into())),
    ("start", |index| Parameter::Start(index.into())),
    ("end", |index| Parameter::End(index.into())),
    ("weight", |index| Parameter::Weight(NodeId(index))),
    ("thresholds", |_| Parameter::Threshold(None)),
    ("threshold", |index| Parameter::Threshold(Some(index.into()))),
    ("setting", |index| Parameter::Setting(index.into())),
];

/// The parameter whose strip a fragment asks for.
pub(crate) fn strip_in(fragment: &str) -> Option<Parameter> {
    let (name, index) = field(fragment, "strip")?.split_once('-')?;
    Some(PARAMETERS.iter().find(|(known, _)| *known == name)?.1(index.parse().ok()?))
}

/// Whether a link to the open scenario carries its original. An attempt at a goal carries its lesson instead, and neither a
/// lesson nor a student's work is an experiment.
pub(crate) fn has_original(session: &Session) -> bool {
    let (scenario, opened) = (session.scenario(), session.opened());
    session.is_edited()
        && !session.is_live()
        && session.goal().or(session.recorded()).is_none()
        && scenario.story.is_empty()
        && scenario.handout.is_none()
        && (scenario.entry, scenario.script()) == (opened.entry, opened.script())
}

/// The last original that was put into a link, and its field.
#[derive(Default)]
struct LastOriginal(RefCell<Option<(Rc<Scenario>, String)>>);

/// The link to an edited copy, with its original and the parameter of the strip, unless these make it too long to be opened.
pub(crate) fn link_with_original(host: &Host, scenario: &Rc<Scenario>, original: &Rc<Scenario>) -> String {
    /// The room for the moment and the mode.
    const SPARE: usize = 100;
    let (link, last) = (link_to(host, scenario, original), host.state::<LastOriginal>());
    let mut last = last.0.borrow_mut();
    last.take_if(|(known, _)| !Rc::ptr_eq(known, original));
    let (_, named) = last.get_or_insert_with(|| (Rc::clone(original), of_original(original)));
    let strip = PARAMETERS.iter().find_map(|(name, parameter)| {
        let index = (0..=u8::MAX).find(|index| Some(parameter(*index)) == host.handled().parameter.get())?;
        Some(format!("&strip={name}-{index}"))
    });
    if link.len() + named.len() + SPARE > LINK_MAX { link } else { link + named + &strip.unwrap_or_default() }
}

/// The link to the open scenario, without a moment, a mode or a goal.
pub(crate) fn link_to_open(host: &Host, session: &Session) -> String {
    let write = if has_original(session) { link_with_original } else { link_to };
    write(host, session.revision(), session.origin()) + live_field(session.is_live())
}

/// The field of a link that makes its run live, or nothing.
pub(crate) const fn live_field(is_live: bool) -> &'static str {
    if is_live { "&live=1" } else { "" }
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
    let link = link_to_open(host, session) + &of_moment(at);
    let goal = session.goal().filter(|_| !Rc::ptr_eq(lesson, session.scenario()));
    // A link opens in the view in which it was made. Without its story, a run would open with the details.
    let is_untold = Mode::of_link(session.scenario()) == Mode::Workbench && !session.is_live();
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
