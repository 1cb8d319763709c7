//! Decides what is open at the start: the scenario in the address, the one open last time, or the first of
//! the gallery.

use crate::host::mode::field;
use crate::platform::dom;
use crate::platform::sliced::in_slices;
use crate::platform::storage::{self, Kept};
use crate::words::{self, say};
use quorate::catalogue::PROTOCOLS;
use quorate::model::{Lang, Time};
use quorate::scenario::{Refusal, Scenario, from_link, lesson_of, read};
use quorate::session::{Action, Session, Starting};

/// A scenario, and the moment at which it is opened.
type Found = (Scenario, Option<Time>);

/// The actions that continue earlier work, and the function that carries them out: the first download lacks it.
type Resumed = (Vec<Action>, fn(&mut Session, Action));

/// The session at the start, and a sentence if something else could not be opened.
pub(crate) struct Opened {
    pub(crate) session: Session,
    /// Whether the address asked for this scenario.
    pub(crate) asked: bool,
    pub(crate) complaint: Option<String>,
}

/// The same before anything is computed.
pub(crate) struct Opening {
    found: Found,
    resumed: Option<Resumed>,
    asked: bool,
    complaint: Option<String>,
}

impl Opening {
    /// Opens the session in this task.
    pub(crate) fn at_once(self) -> Opened {
        let (starting, finish) = self.start();
        finish(starting)
    }

    /// Opens the session in several tasks, as code that runs for the first time is slow.
    pub(crate) async fn in_slices(self) -> Opened {
        dom::sleep(0).await;
        let (mut starting, finish) = self.start();
        dom::sleep(0).await;
        in_slices(|| (!starting.advance()).then_some(())).await;
        let opened = finish(starting);
        dom::sleep(0).await;
        opened
    }

    fn start(self) -> (Starting, impl FnOnce(Starting) -> Opened) {
        let Self { found: (scenario, at), resumed, asked, complaint } = self;
        let finish = move |starting: Starting| {
            let mut session = starting.finish();
            if let Some((actions, apply)) = resumed {
                actions.into_iter().for_each(|action| apply(&mut session, action));
            }
            Opened { session, asked, complaint }
        };
        (Starting::new(scenario, at, dom::now_ms), finish)
    }
}

/// The fragment of the address, with its `#`.
pub(crate) fn fragment() -> String {
    dom::window().and_then(|window| window.location().hash().ok()).unwrap_or_default()
}

/// Whether neither the address nor an earlier visit names a scenario, so that the [`first`] one is opened.
pub(crate) fn is_first_visit() -> bool {
    fragment().is_empty() && !storage::has_session()
}

/// The first scenario of the gallery; `None` if there is no protocol.
pub(crate) fn first() -> Option<Opening> {
    let entry = PROTOCOLS.first()?;
    let known = entry.scenarios.first().and_then(|(id, _)| read(id));
    let scenario = known.unwrap_or_else(|| Scenario::plain(entry, 5));
    Some(Opening { found: (scenario, None), resumed: None, asked: false, complaint: None })
}

/// The original of the scenario in the address, if that is a changed copy.
pub(crate) fn original() -> Option<Box<Scenario>> {
    let known = dom::entry_state().and_then(|link| linked(&link));
    // The link to an attempt at a goal contains its lesson.
    known.or_else(|| lesson_of(&fragment()).map(Box::new))
}

fn linked(link: &str) -> Option<Box<Scenario>> {
    from_link(link).ok().flatten().map(|(scenario, _)| Box::new(scenario))
}

/// Continues the goal, or the recording of its solution, that an address names.
pub(crate) fn task(fragment: &str) -> Option<Action> {
    let beat = |name| field(fragment, name)?.parse().ok();
    beat("goal").map(Action::Try).or_else(|| beat("record").map(Action::RecordOn))
}

/// The scenario to open at the start, given what the address names; `None` if there is no protocol.
pub(crate) fn opening(named: Result<Option<Found>, Refusal>, lang: Lang) -> Option<Opening> {
    let resumed = |found, original: Option<Box<Scenario>>, task: Option<Action>, asked, complaint| {
        let actions = original.map(Action::MadeFrom).into_iter().chain(task).collect();
        Some(Opening { found, resumed: Some((actions, Session::apply)), asked, complaint })
    };
    let mut complaint = None;
    match named {
        Ok(Some(found)) => return resumed(found, original(), task(&fragment()), true, None),
        Ok(None) => {}
        Err(refusal) => complaint = Some(say(words::NOT_OPENED, lang, &[("why", &refusal.sentence(lang))])),
    }
    match storage::session() {
        Some(Kept { found: Ok(found), made_from, task }) => {
            return resumed(found, linked(&made_from), task, false, complaint);
        }
        Some(Kept { found: Err(refusal), .. }) => {
            storage::forget_session();
            let said = say(words::STORED_BAD, lang, &[("why", &refusal.sentence(lang))]);
            complaint = complaint.or(Some(said));
        }
        None => {}
    }
    Some(Opening { complaint, ..first()? })
}
