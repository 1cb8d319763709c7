//! Decides what is open at the start: the scenario in the address, the one open last time, or the first
//! protocol's sandbox.

use crate::host::Host;
use crate::host::mode::field;
use crate::host::storage::{self, Kept};
use crate::host::student::{Students, owner};
use crate::platform::dom;
use crate::script;
use crate::words::{self, say};
use quorate::catalogue::PROTOCOLS;
use quorate::class::original_of;
use quorate::model::{Lang, Text, Time};
use quorate::scenario::{
    Refusal, Scenario, from_link_with_any_state, is_live_link, names_original, original_in, read,
};
use quorate::session::{Action, Session, Starting};

/// A scenario, and the moment at which it is opened.
pub(crate) type Found = (Scenario, Option<Time>);

/// The session at the start, and a sentence if something else could not be opened.
pub(crate) struct Opened {
    pub(crate) session: Session,
    /// Whether the address asked for this scenario.
    pub(crate) asked: bool,
    pub(crate) complaint: Option<String>,
    /// If the session stands in for one that could not be downloaded, the function that tells the reader.
    pub(crate) stand_in: Option<fn(&Host)>,
}

impl Opened {
    const fn new(session: Session, asked: bool) -> Self {
        Self { session, asked, complaint: None, stand_in: None }
    }
}

/// Why an embed shows no run.
pub(crate) enum OpenError {
    /// A download failed, so a retry may succeed.
    Download(Text),
    /// The writer has made a mistake.
    Invalid(String),
}

impl From<String> for OpenError {
    fn from(why: String) -> Self {
        Self::Invalid(why)
    }
}

impl OpenError {
    pub(crate) fn sentence(self, lang: Lang) -> String {
        match self {
            Self::Download(why) => why.get(lang).to_owned(),
            Self::Invalid(why) => why,
        }
    }
}

/// Opens a session. A short run is complete at once, as an embed that is out of sight gets no animation frames.
fn start((scenario, at): Found, is_live: bool) -> Session {
    let mut starting = if is_live {
        Starting::live(scenario, at, dom::now_ms)
    } else {
        Starting::new(scenario, at, dom::now_ms)
    };
    while starting.advance() {}
    let mut session = starting.finish();
    play_if_live(&mut session);
    session
}

/// Starts a live run that has just been opened, unless its state is being set or reduced motion is preferred.
pub(crate) fn play_if_live(session: &mut Session) {
    if session.is_live() && !session.is_setting_state() && !dom::reduced_motion() {
        session.steer(Action::Play);
    }
}

/// Whether neither the address nor an earlier visit names a scenario, so that the [`sandbox`] is opened. A playground for
/// a third-party protocol opens its author's first scenario instead.
pub(crate) fn is_first_visit() -> bool {
    dom::fragment().is_empty() && !storage::has_session() && PROTOCOLS[0].guest_path().is_none()
}

/// The sandbox of the first protocol.
pub(crate) fn sandbox() -> Opened {
    Opened::new(start((Scenario::sandbox(&PROTOCOLS[0]), None), true), false)
}

/// The first scenario of the gallery.
fn first() -> Opened {
    let entry = PROTOCOLS.first().expect("the catalogue has a protocol");
    let known = entry.scenarios.first().and_then(|(id, _)| read(id));
    let scenario = known.unwrap_or_else(|| Scenario::plain(entry, 5));
    Opened::new(start((scenario, None), false), false)
}

/// Opens the scenario in an address that [has no original](has_original).
pub(crate) fn without_original(found: Found) -> Opened {
    Opened::new(start(found, is_live_link(&dom::fragment())), true)
}

/// Whether the address names an original, or the lesson of a goal.
pub(crate) fn has_original() -> bool {
    names_original(&dom::fragment())
}

/// The original of the scenario in the address, if that is a changed copy.
pub(crate) fn original() -> Option<Box<Scenario>> {
    made_from(&dom::fragment(), &dom::entry_state().unwrap_or_default())
}

/// The original of the scenario in a link, given the link to it that the browser has `kept`, which may be empty.
fn made_from(link: &str, kept: &str) -> Option<Box<Scenario>> {
    original_of(link, from_link_with_any_state(kept).ok().flatten().map(|(scenario, _)| scenario))
        .or_else(|| original_in(link)?.ok())
        .map(Box::new)
}

/// Says why the original that the address names cannot be opened.
pub(crate) fn complaint_about_original(lang: Lang) -> Option<String> {
    let refusal = original_in(&dom::fragment())?.err()?;
    Some(say(words::ORIGINAL_NOT_OPENED, lang, &[("why", &refusal.sentence(lang))]))
}

/// Continues the goal, or the recording of its solution, that an address names.
pub(crate) fn task(fragment: &str) -> Option<Action> {
    let beat = |name| field(fragment, name).filter(|_| !is_live_link(fragment))?.parse().ok();
    beat("goal").map(Action::Try).or_else(|| beat("record").map(Action::RecordOn))
}

/// Whether a scenario or its original needs the interpreter, which is not there yet.
pub(crate) fn waits(scenario: &Scenario, original: Option<&Scenario>) -> bool {
    script::waits(scenario) || original.is_some_and(script::waits)
}

/// The student's copy of a handout to which a scenario belongs, if any.
fn signed<'a>(scenario: &'a Scenario, original: Option<&'a Scenario>) -> Option<&'a Scenario> {
    original.into_iter().chain([scenario]).find(|copy| owner(copy).is_some())
}

/// The unsigned handout to open instead of the address, if another student has left that in the browser's history.
pub(crate) fn withheld(
    scenario: &Scenario,
    original: Option<&Scenario>,
    students: &Students,
    lang: Lang,
) -> Option<Scenario> {
    let copy = signed(scenario, original).filter(|_| field(&dom::fragment(), "draft").is_some())?;
    students.has_left(owner(copy)?).then(|| script::homework::blank(copy, lang))
}

/// The session at the start, given what the address names. It fails if a script's interpreter cannot be fetched.
pub(crate) async fn opening(named: Result<Option<Found>, Refusal>, lang: Lang) -> Result<Opened, Text> {
    let resumed = async |found: Found, original: Option<Box<Scenario>>, link: &str, asked, complaint| {
        if waits(&found.0, original.as_deref()) {
            script::fetch().await?;
        }
        let mut session = start(found, is_live_link(link));
        original.map(Action::MadeFrom).into_iter().chain(task(link)).for_each(|action| session.apply(action));
        Ok(Opened { complaint, ..Opened::new(session, asked) })
    };
    let mut complaint = None;
    match named {
        Ok(Some(found)) => {
            let original = original();
            if let Some(blank) = withheld(&found.0, original.as_deref(), &Students::default(), lang) {
                return resumed((blank, None), None, "", false, None).await;
            }
            return resumed(found, original, &dom::fragment(), true, complaint_about_original(lang)).await;
        }
        Ok(None) => {}
        Err(refusal) => complaint = Some(say(words::NOT_OPENED, lang, &[("why", &refusal.sentence(lang))])),
    }
    match storage::session() {
        Some(Kept { found: Ok(found), made_from: kept, link }) => {
            let original = made_from(&link, &kept);
            // The next visitor may be another student.
            if let Some(copy) = signed(&found.0, original.as_deref()) {
                return resumed((script::homework::blank(copy, lang), None), None, "", false, complaint)
                    .await;
            }
            return resumed(found, original, &link, false, complaint).await;
        }
        Some(Kept { found: Err(refusal), .. }) => {
            storage::forget_session();
            let said = say(words::STORED_BAD, lang, &[("why", &refusal.sentence(lang))]);
            complaint = complaint.or(Some(said));
        }
        None => {}
    }
    Ok(Opened { complaint, ..first() })
}
