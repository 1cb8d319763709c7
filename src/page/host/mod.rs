//! The state shared by all panels: the open session, and the page's language and colours.
//!
//! Panels use `Host` to read the session, queue user actions (`Intent`) and open components from higher layers, such as
//! dialogs, which they cannot import directly. `Host` also stores state that must outlive a component.

pub(crate) mod asked;
mod handled;
pub(crate) mod links;
pub(crate) mod mode;
mod names;
mod page;
mod props;
mod rest;
mod said;
pub(crate) mod searches;
mod shown;
pub(crate) mod sliced;
pub(crate) mod storage;
pub(crate) mod student;
mod tab;

pub(crate) use page::Page;
pub(crate) use props::{ByAddress, PanelProps};
pub(crate) use rest::{OutcomesProps, Parting, PinsProps, Place, Rest, SequenceProps, StripProps};
pub(crate) use shown::{Shown, Step};
pub(crate) use tab::Tab;

use crate::host::mode::Mode;
use crate::words::{self, number, say};
use quorate::model::{Lang, NodeId};
use quorate::scenario::{Scenario, View, Words};
use quorate::session::{Action, Changed, Intent, LiveIntent, Session};
use quorate::sim::{Cluster, Frame};
use quorate::tell::Reader;
use quorate::view::{Caption, Told};
use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};
use yew::{AttrValue, Callback, Html, MouseEvent};

/// The colours of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub(crate) enum Theme {
    /// As set in the operating system.
    #[default]
    Auto,
    /// Dark on light.
    Light,
    /// Light on dark.
    Dark,
}

/// A request of a panel to the page that is not an action of the session.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Wish {
    /// Request an animation frame, as something has to be computed or painted.
    Frame,
    /// Show a short message.
    Toast(AttrValue),
    /// Show why something could not be done, with a button if it can be retried.
    Complaint(AttrValue, Option<yew::Callback<()>>),
    /// Fetch the part of the page that can change a scenario.
    Change,
    /// Show a dialog.
    Show(Shown),
    /// Show a tab of the inspector; on a phone, its sheet.
    Reveal(Tab),
    /// Search for a failure, and open it when it is found.
    Failure,
    /// Show the stage of the workbench, with nothing over it.
    Stage,
    /// Show the run as it is watched, with nothing over it.
    Watch,
    /// Show the editor of the lesson, at this step if given.
    Lesson(Option<usize>),
    /// Open a file of any kind, or several files that describe one cluster.
    Open(js_sys::Array),
    /// Check a history from a file.
    History(web_sys::File),
}

/// The shortest and the longest reading time, relative to the usual.
const PACES: (f64, f64) = (0.25, 4.0);

/// A function that paints. It is called once in every animation frame in which the moment, the size or the
/// colours have changed.
pub(crate) type Painter = Rc<dyn Fn(&Session)>;

/// The state shared by all panels. Clones are cheap and refer to the same state; two hosts are equal if they
/// do.
#[derive(Clone)]
pub(crate) struct Host {
    inner: Rc<Inner>,
}

struct Inner {
    page: Page,
    session: RefCell<Session>,
    /// Intents that arrived while the session was being read.
    waiting: RefCell<Vec<Intent>>,
    /// Changes that arrived before the part of the page that can make them.
    later: RefCell<Vec<Intent>>,
    /// A swipe that arrived before that part.
    swiped: Cell<Option<Parting>>,
    /// The view of the stage that was asked for; `None`: that of the story.
    view: Cell<Option<View>>,
    painters: RefCell<Vec<(u32, Painter)>>,
    next: Cell<u32>,
    /// Whether panels may show outdated information.
    stale: Cell<bool>,
    /// Whether painters must be called although the moment is the same.
    repaint: Cell<bool>,
    naming: RefCell<names::Naming>,
    lang: Cell<Lang>,
    theme: Cell<Theme>,
    colours: Cell<u32>,
    /// The reading time, relative to the usual.
    pace: Cell<f64>,
    /// Whether the reader can answer questions and try goals.
    answers: Cell<bool>,
    /// Whether the open cluster comes from a file of the person's own.
    is_imported: Cell<bool>,
    import_notes: RefCell<Vec<Words>>,
    /// The names and addresses of the last imported nodes. They are never stored or shared.
    import_names: RefCell<Vec<(String, Vec<String>)>>,
    /// Whether somebody waits for the interpreter.
    is_fetching: Cell<bool>,
    /// The record of the trace that was sought last.
    sought: Cell<Option<usize>>,
    handled: handled::Handled,
    /// The sentence of the story, which stays when the details are opened.
    said: RefCell<Option<said::Said>>,
    caption_on_stage: RefCell<String>,
    embedded: bool,
    wish: Callback<Wish>,
    /// The functions of the rest of the page, once it is there.
    rest: Cell<Option<&'static Rest>>,
}

impl PartialEq for Host {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.inner, &other.inner)
    }
}

impl Host {
    pub(super) fn new(
        page: Page,
        session: Session,
        lang: Lang,
        theme: Theme,
        embedded: bool,
        wish: Callback<Wish>,
    ) -> Self {
        let inner = Inner {
            page,
            session: RefCell::new(session),
            waiting: RefCell::default(),
            later: RefCell::default(),
            swiped: Cell::new(None),
            view: Cell::new(None),
            painters: RefCell::default(),
            next: Cell::new(1),
            stale: Cell::new(true),
            repaint: Cell::new(true),
            naming: RefCell::default(),
            lang: Cell::new(lang),
            theme: Cell::new(theme),
            colours: Cell::new(0),
            pace: Cell::new(storage::pace()),
            answers: Cell::new(false),
            is_imported: Cell::new(false),
            import_notes: RefCell::default(),
            import_names: RefCell::default(),
            is_fetching: Cell::new(false),
            sought: Cell::new(None),
            handled: handled::Handled::default(),
            said: RefCell::default(),
            caption_on_stage: RefCell::default(),
            embedded,
            wish,
            rest: Cell::new(None),
        };
        let host = Self { inner: Rc::new(inner) };
        host.say_who_reads();
        host
    }

    /// The page to which the host belongs.
    pub(crate) fn page(&self) -> &Page {
        &self.inner.page
    }

    /// State that outlives the components that use it: see [`Page::state`].
    pub(crate) fn state<T: Default + 'static>(&self) -> Rc<T> {
        self.inner.page.state()
    }

    /// Reads the session.
    pub(crate) fn read<T>(&self, look: impl FnOnce(&Session) -> T) -> T {
        let out = look(&self.inner.session.borrow());
        self.catch_up();
        out
    }

    /// Carries out an intent, or says why it is refused. Panels and painters are updated in the next frame.
    pub(crate) fn perform(&self, intent: Intent) {
        self.inner.waiting.borrow_mut().push(intent);
        self.catch_up();
    }

    /// The same for an action.
    pub(crate) fn act(&self, action: Action) {
        self.perform(Intent::Act(action));
    }

    /// See [`Session::suspend`].
    pub(crate) fn suspend(&self, begins: bool) {
        if self.read(Session::is_live) {
            self.perform(Intent::Live(LiveIntent::Suspend(begins)));
        }
    }

    /// Carries out the waiting intents. If the session is being read, they are carried out after that.
    fn catch_up(&self) {
        if self.inner.waiting.borrow().is_empty() {
            return;
        }
        let Ok(mut session) = self.inner.session.try_borrow_mut() else { return };
        // The lesson whose goal's solution is being recorded, if any.
        let recorded = session.recorded().map(|_| Rc::clone(session.opened()));
        for intent in self.inner.waiting.take() {
            if let Intent::Act(Action::SeekRecord(record)) = intent {
                self.inner.sought.set(Some(record));
            } else if let Intent::Act(Action::Select(_)) = intent {
                self.inner.sought.set(None);
                self.inner.handled.parameter.take();
            }
            let change = if let Intent::Act(action) = intent {
                session.steer(action).map(Intent::Act)
            } else if let Intent::Live(LiveIntent::Suspend(begins)) = intent {
                session.suspend(begins);
                None
            } else {
                Some(intent)
            };
            match (change, self.inner.rest.get()) {
                (None, _) => {}
                (Some(intent), Some(rest)) => (rest.change)(self, &mut session, intent),
                (Some(intent), None) => {
                    self.inner.later.borrow_mut().push(intent);
                    self.inner.wish.emit(Wish::Change);
                }
            }
        }
        let is_left = recorded.is_some_and(|opened| !Rc::ptr_eq(&opened, session.opened()));
        drop(session);
        if is_left {
            self.notify(words::lesson::RECORD_LEFT.get(self.lang()));
        }
        self.report();
    }

    /// Shows the result of a change, and says what was refused or left out.
    fn report(&self) {
        let mut session = self.inner.session.borrow_mut();
        let (fixed, is_cut, left_out) = (session.take_fixed(), session.take_cut(), session.take_left_out());
        self.take_names(session.focused().layout());
        drop(session);
        self.refresh();
        let lang = self.lang();
        if is_cut {
            self.notify(words::lesson::LESSON_CUT.get(lang));
        }
        if left_out > 0 {
            self.notify(say(words::LEFT_OUT, lang, &[("n", &left_out.to_string())]));
        }

        if fixed.is_some() {
            let is_author = self.read(|session| session.recording().is_some());
            let what = self.inner.rest.get().map(|rest| (rest.fields)(self, lang)).unwrap_or_default();
            self.complain(match (is_author, what.as_str()) {
                _ if self.read(Session::plays_recording) => {
                    words::recording::RECORDING_FIXED.get(lang).to_owned()
                }
                (true, _) => words::lesson::RECORD_FIXED.get(lang).to_owned(),
                (false, "") => words::EMBED_FIXED.get(lang).to_owned(),
                (false, what) => say(words::GOAL_FIXED, lang, &[("what", what)]),
            });
        }
    }

    /// Clears the undo and redo lists. The session must not be borrowed.
    pub(crate) fn clear_history(&self) {
        self.inner.session.borrow_mut().clear_history();
    }

    /// See [`Session::set_presented`]. The session must not be borrowed.
    pub(super) fn set_presented(&self, is_presented: bool) {
        self.inner.session.borrow_mut().set_presented(is_presented);
    }

    /// Splits or heals the network from now on.
    pub(crate) fn part(&self, parting: Parting) {
        match self.inner.rest.get() {
            Some(rest) => (rest.part)(self, parting),
            None => {
                self.inner.swiped.set(Some(parting));
                self.fetch_rest();
            }
        }
    }

    /// Whether the open cluster comes from a file of the person's own, so that the page asks for its sites.
    pub(crate) fn is_imported(&self) -> &Cell<bool> {
        &self.inner.is_imported
    }

    /// What was left out or assumed when the open cluster was read from a file.
    pub(crate) fn import_notes(&self) -> &RefCell<Vec<Words>> {
        &self.inner.import_notes
    }

    pub(crate) fn import_names(&self) -> &RefCell<Vec<(String, Vec<String>)>> {
        &self.inner.import_names
    }

    /// The record of the trace that was sought since the last selection. The session only knows its event.
    pub(crate) fn sought(&self) -> Option<usize> {
        self.inner.sought.get()
    }

    /// Whether somebody waits for the interpreter.
    pub(crate) fn is_fetching(&self) -> bool {
        self.inner.is_fetching.get()
    }

    pub(crate) fn set_fetching(&self, is_fetching: bool) {
        self.inner.is_fetching.set(is_fetching);
        self.refresh();
    }

    /// Shows the run as it is watched.
    pub(crate) fn watch(&self) {
        self.inner.wish.emit(Wish::Watch);
    }

    /// Whether the rest of the page is there.
    pub(crate) fn has_rest(&self) -> bool {
        self.inner.rest.get().is_some()
    }

    /// Fetches the rest of the page, if it is not there yet.
    pub(crate) fn fetch_rest(&self) {
        if !self.has_rest() {
            self.inner.wish.emit(Wish::Change);
        }
    }

    /// The view of the stage that was asked for; `None`: that of the story.
    pub(crate) fn view(&self) -> Option<View> {
        self.inner.view.get()
    }

    pub(crate) fn set_view(&self, view: Option<View>) {
        self.inner.view.set(view);
        if view.is_some() {
            self.fetch_rest();
        }
        self.refresh();
    }

    /// The menu beside something in the picture. Empty until the rest of the page is there, like `goal` and
    /// `tools`.
    pub(crate) fn answer(&self, place: &Place) -> Html {
        self.inner.rest.get().map(|rest| (rest.answer)(self, place)).unwrap_or_default()
    }

    /// The Sequence view.
    pub(crate) fn sequence(&self, props: SequenceProps) -> Html {
        self.inner.rest.get().map(|rest| (rest.sequence)(props)).unwrap_or_default()
    }

    /// The interventions on a timeline.
    pub(crate) fn pins(&self, props: PinsProps) -> Html {
        self.inner.rest.get().map(|rest| (rest.pins)(props)).unwrap_or_default()
    }

    /// The requests, leaders and outages on a timeline.
    pub(crate) fn outcomes(&self, props: OutcomesProps) -> Html {
        self.inner.rest.get().map(|rest| (rest.outcomes)(props)).unwrap_or_default()
    }

    /// The table that compares the run with its original, and the list of the edits.
    pub(crate) fn changes(&self, panel: &PanelProps) -> Html {
        self.inner.rest.get().map(|rest| (rest.changes)(panel)).unwrap_or_default()
    }

    /// What a presenter has below the caption of a live run.
    pub(crate) fn presenter(&self, panel: &PanelProps) -> Html {
        self.inner.rest.get().map(|rest| (rest.presenter)(panel)).unwrap_or_default()
    }

    /// The sentence below the headline of a comparison.
    pub(crate) fn reason(&self, lang: Lang) -> String {
        self.inner.rest.get().map(|rest| (rest.reason)(self, lang)).unwrap_or_default()
    }

    /// The strip below a timeline, if there is a parameter to show.
    pub(crate) fn strip(&self, props: StripProps) -> Option<Html> {
        (self.inner.rest.get()?.strip)(props)
    }

    /// The node that can fork the log alone, if it lies. Protocols with liars come with the rest of the page.
    pub(crate) fn lone_forker(&self, scenario: &Scenario) -> Option<NodeId> {
        (self.inner.rest.get()?.lone_forker)(scenario)
    }

    /// The sentence below the picture of the details, which come with the rest of the page.
    pub(crate) fn caption(&self, frame: &Frame, run: &dyn Cluster, told: Told, lang: Lang) -> Caption {
        self.inner.rest.get().map(|rest| (rest.caption)(frame, run, told, lang)).unwrap_or_default()
    }

    /// The setting that decides the run, if votes alone do not.
    pub(crate) fn deciding(&self, panel: &PanelProps) -> Option<Html> {
        (self.inner.rest.get()?.deciding)(panel)
    }

    /// The reader's goal; in the workbench with its sentence.
    pub(crate) fn goal(&self, panel: &PanelProps, is_bench: bool) -> Html {
        self.inner.rest.get().map(|rest| (rest.goal)(panel, is_bench)).unwrap_or_default()
    }

    /// The reader's earlier answer to the present question.
    pub(crate) fn earlier_answer(&self, panel: &PanelProps) -> Html {
        self.inner.rest.get().map(|rest| (rest.earlier_answer)(panel)).unwrap_or_default()
    }

    /// The tools for changing what the goal allows.
    pub(crate) fn tools(&self, panel: &PanelProps, on_mode: &Callback<Mode>) -> Html {
        self.inner.rest.get().map(|rest| (rest.tools)(panel, on_mode)).unwrap_or_default()
    }

    /// Takes the functions of the rest of the page, and carries out the changes that waited for it.
    pub(crate) fn take_rest(&self, rest: &'static Rest) {
        self.inner.rest.set(Some(rest));
        self.refresh();
        self.inner.waiting.borrow_mut().extend(self.inner.later.take());
        self.catch_up();
        self.inner.swiped.take().into_iter().for_each(|parting| self.part(parting));
    }

    /// Drops the waiting changes after the rest of the page could not be fetched. The person has been told.
    pub(super) fn forget_changes(&self) {
        self.inner.later.take();
        self.inner.swiped.take();
    }

    /// The language of the page.
    pub(crate) fn lang(&self) -> Lang {
        self.inner.lang.get()
    }

    /// The chosen colours.
    pub(crate) fn theme(&self) -> Theme {
        self.inner.theme.get()
    }

    /// A number that changes whenever the colours do, by choice or with the system.
    pub(crate) fn colours(&self) -> u32 {
        self.inner.colours.get()
    }

    /// Whether the page is embedded in another one; it then does not touch storage or address.
    pub(crate) fn is_embedded(&self) -> bool {
        self.inner.embedded
    }

    /// A new number for a gesture. Edits with the same number are undone together.
    pub(crate) fn gesture(&self) -> u32 {
        let next = self.inner.next.get();
        self.inner.next.set(next.wrapping_add(1));
        next
    }

    /// Calls a painter in every frame with changes, until the guard is dropped. The first call comes in the
    /// next frame.
    #[must_use]
    pub(crate) fn on_paint(&self, painter: Painter) -> PaintGuard {
        let id = self.gesture();
        self.inner.painters.borrow_mut().push((id, painter));
        self.repaint();
        PaintGuard { host: Rc::downgrade(&self.inner), id }
    }

    /// Calls all painters in the next frame, because the size or the colours have changed.
    pub(crate) fn repaint(&self) {
        self.inner.repaint.set(true);
        self.inner.wish.emit(Wish::Frame);
    }

    /// Updates all panels and painters in the next frame.
    pub(crate) fn refresh(&self) {
        self.inner.stale.set(true);
        self.repaint();
    }

    /// Shows a message for a few seconds.
    pub(crate) fn notify(&self, message: impl Into<AttrValue>) {
        self.inner.wish.emit(Wish::Toast(message.into()));
    }

    /// Shows why something could not be done; the message stays until it is closed.
    pub(crate) fn complain(&self, message: impl Into<AttrValue>) {
        self.inner.wish.emit(Wish::Complaint(message.into(), None));
    }

    /// Says that a download has failed, with a button that calls `retry`.
    pub(crate) fn offer_retry(&self, message: &'static str, retry: Callback<()>) {
        self.inner.wish.emit(Wish::Complaint(message.into(), Some(retry)));
    }

    /// Shows a dialog. Asking for the editor of the lesson while it is in sight closes it.
    pub(crate) fn show(&self, shown: Shown) {
        self.inner.wish.emit(Wish::Show(shown));
    }

    /// A click handler that shows a dialog.
    pub(crate) fn shows(&self, shown: Shown) -> Callback<MouseEvent> {
        self.inner.wish.reform(move |_| Wish::Show(shown))
    }

    /// Shows a tab of the inspector.
    pub(crate) fn reveal(&self, tab: Tab) {
        self.inner.wish.emit(Wish::Reveal(tab));
    }

    /// Searches for a failure, and opens it when it is found.
    pub(crate) fn show_failure(&self) {
        self.inner.wish.emit(Wish::Failure);
    }

    /// Shows the stage of the workbench, with nothing over it.
    pub(crate) fn show_stage(&self) {
        self.inner.wish.emit(Wish::Stage);
    }

    /// Shows the editor of the lesson, at this step if given.
    pub(crate) fn write_lesson(&self, step: Option<usize>) {
        self.inner.wish.emit(Wish::Lesson(step));
    }

    /// Opens a file of any kind or the files of one cluster, or says why not. Takes a `FileList` or an array.
    pub(crate) fn open_files(&self, files: &wasm_bindgen::JsValue) {
        // The list is copied, because it changes with the element or event that it belongs to.
        self.inner.wish.emit(Wish::Open(js_sys::Array::from(files)));
    }

    /// Checks a history in the background and shows the verdict.
    pub(crate) fn judge(&self, file: web_sys::File) {
        self.inner.wish.emit(Wish::History(file));
    }

    pub(super) fn set_lang(&self, lang: Lang) {
        self.inner.lang.set(lang);
        self.say_who_reads();
    }

    fn say_who_reads(&self) {
        let (pace, answers) = (self.inner.pace.get(), self.inner.answers.get());
        self.act(Action::Read(Reader { lang: self.lang(), pace, answers }));
    }

    /// Sets whether the reader can answer questions and try goals, which is so while the run is told.
    pub(super) fn set_answers(&self, answers: bool) {
        self.inner.answers.set(answers);
        self.say_who_reads();
    }

    /// Whether the run is told, and not shown in the workbench.
    pub(crate) fn is_told(&self) -> bool {
        self.inner.answers.get()
    }

    /// Multiplies the reading time by a factor.
    pub(crate) fn set_pace(&self, factor: f64) {
        let pace = (self.inner.pace.get() * factor).clamp(PACES.0, PACES.1);
        self.inner.pace.set(pace);
        storage::keep_pace(pace);
        self.say_who_reads();
        let n = number(1.0 / pace, 1);
        self.notify(say(words::READING_SPEED, self.lang(), &[("n", &n)]));
    }

    pub(super) fn set_theme(&self, theme: Theme) {
        self.inner.theme.set(theme);
        self.recolour();
    }

    /// Tells the pictures that the colours have changed.
    pub(super) fn recolour(&self) {
        self.inner.colours.set(self.gesture());
        self.refresh();
    }

    /// Lets wall time pass, and returns what has changed.
    pub(super) fn tick(&self, wall_ms: f64, in_time: impl FnMut() -> bool) -> Changed {
        let Ok(mut session) = self.inner.session.try_borrow_mut() else { return Changed::default() };
        let changed = session.tick(wall_ms, in_time);
        self.take_names(session.focused().layout());
        self.inner.repaint.set(self.inner.repaint.get() || changed.moment || changed.run);
        changed
    }

    /// Calls all painters, if anything that they show has changed.
    pub(super) fn paint(&self) {
        if self.inner.repaint.take() {
            // A painter may add or remove another one.
            let painters = self.inner.painters.borrow().clone();
            painters.iter().for_each(|(_, painter)| self.read(|session| painter(session)));
        }
    }

    /// Whether something was done since the last call, so that the panels must be updated at once.
    pub(super) fn take_stale(&self) -> bool {
        self.inner.stale.take()
    }
}

/// Keeps a painter registered until it is dropped.
pub(crate) struct PaintGuard {
    host: Weak<Inner>,
    id: u32,
}

impl Drop for PaintGuard {
    fn drop(&mut self) {
        if let Some(inner) = self.host.upgrade() {
            inner.painters.borrow_mut().retain(|(id, _)| *id != self.id);
        }
    }
}
