//! Chooses the scenario to open at start-up: the one in the URL, the one from the last visit, or the first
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

/// A scenario and its initial playhead position.
pub(crate) type Found = (Scenario, Option<Time>);

/// The session to start with, and an error message if the requested scenario could not be opened.
pub(crate) struct Opened {
    pub(crate) session: Session,
    /// Whether the URL named this scenario.
    pub(crate) asked: bool,
    pub(crate) complaint: Option<String>,
    /// A function that notifies the user, if this session is a fallback for one that could not be downloaded.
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
    /// The embed's URL or scenario is invalid.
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

/// Starts a session. A short run is computed immediately because an off-screen embed gets no animation frames.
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

/// Opens the sandbox of the first protocol.
pub(crate) fn sandbox() -> Opened {
    Opened::new(start((Scenario::sandbox(&PROTOCOLS[0]), None), true), false)
}

/// Opens the first scenario in the gallery.
fn first() -> Opened {
    let entry = PROTOCOLS.first().expect("the catalogue has a protocol");
    let known = entry.scenarios.first().and_then(|(id, _)| read(id));
    let scenario = known.unwrap_or_else(|| Scenario::plain(entry, 5));
    Opened::new(start((scenario, None), false), false)
}

/// Starts a session for the scenario in the URL, when the link [includes no unedited original](has_original) to
/// compare with.
pub(crate) fn without_original(found: Found) -> Opened {
    Opened::new(start(found, is_live_link(&dom::fragment())), true)
}

/// Returns whether the URL also includes the unedited scenario or lesson from which its scenario was derived.
pub(crate) fn has_original() -> bool {
    names_original(&dom::fragment())
}

/// Returns the original of the scenario in the URL, if that scenario is an edited copy.
pub(crate) fn original() -> Option<Box<Scenario>> {
    made_from(&dom::fragment(), &dom::entry_state().unwrap_or_default())
}

/// Returns the original of the scenario in `link`. `kept` is the link to the original that the browser has stored,
/// and may be empty.
fn made_from(link: &str, kept: &str) -> Option<Box<Scenario>> {
    original_of(link, from_link_with_any_state(kept).ok().flatten().map(|(scenario, _)| scenario))
        .or_else(|| original_in(link)?.ok())
        .map(Box::new)
}

/// Returns an error message if the original named in the URL cannot be opened.
pub(crate) fn complaint_about_original(lang: Lang) -> Option<String> {
    let refusal = original_in(&dom::fragment())?.err()?;
    Some(say(words::ORIGINAL_NOT_OPENED, lang, &[("why", &refusal.sentence(lang))]))
}

/// Returns the action that resumes the goal attempt or solution recording named in a URL fragment.
pub(crate) fn task(fragment: &str) -> Option<Action> {
    let beat = |name| field(fragment, name).filter(|_| !is_live_link(fragment))?.parse().ok();
    beat("goal").map(Action::Try).or_else(|| beat("record").map(Action::RecordOn))
}

/// Returns whether a scenario or its original needs the JavaScript interpreter and it has not loaded yet.
pub(crate) fn waits(scenario: &Scenario, original: Option<&Scenario>) -> bool {
    script::waits(scenario) || original.is_some_and(script::waits)
}

/// Returns the original or the scenario itself, whichever is a student's signed copy of an assignment.
fn signed<'a>(scenario: &'a Scenario, original: Option<&'a Scenario>) -> Option<&'a Scenario> {
    original.into_iter().chain([scenario]).find(|copy| owner(copy).is_some())
}

/// Returns a blank assignment to open instead, if the URL is a draft that a signed-out student left in the browser
/// history.
pub(crate) fn withheld(
    scenario: &Scenario,
    original: Option<&Scenario>,
    students: &Students,
    lang: Lang,
) -> Option<Scenario> {
    let copy = signed(scenario, original).filter(|_| field(&dom::fragment(), "draft").is_some())?;
    students.has_left(owner(copy)?).then(|| script::homework::blank(copy, lang))
}

/// Creates the initial session from the result of parsing the URL. Fails if a script's interpreter cannot be fetched.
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
