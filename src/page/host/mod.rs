//! The state shared by all panels: the open session, the language and the colour theme.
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

/// The page's colour theme.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub(crate) enum Theme {
    /// Follows the operating system's setting.
    #[default]
    Auto,
    /// Dark on light.
    Light,
    /// Light on dark.
    Dark,
}

/// A request from a panel to the page shell, for anything that is not a session action.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Wish {
    /// Request an animation frame, as something has to be computed or painted.
    Frame,
    /// Show a short message.
    Toast(AttrValue),
    /// Show an error message, with a retry button if there is a callback.
    Complaint(AttrValue, Option<yew::Callback<()>>),
    /// Download the wasm part that contains the scenario editing code.
    Change,
    /// Show a dialog.
    Show(Shown),
    /// Show an inspector tab. On a phone, this opens the inspector's sheet.
    Reveal(Tab),
    /// Search for a counterexample, and open it when it is found.
    Failure,
    /// Show the diagram in the Details view, closing anything that covers it.
    Stage,
    /// Switch to the Watch view, closing anything that covers it.
    Watch,
    /// Show the lesson editor, at this story step if given.
    Lesson(Option<usize>),
    /// Open a file of any kind, or several files that describe one cluster.
    Open(js_sys::Array),
    /// Check a history from a file.
    History(web_sys::File),
}

/// The minimum and maximum multiplier for the time that a caption is shown.
const PACES: (f64, f64) = (0.25, 4.0);

/// A drawing callback. It is called once in every animation frame in which the playhead, the size or the theme has
/// changed.
pub(crate) type Painter = Rc<dyn Fn(&Session)>;

/// A handle to the state shared by all panels. Cloning is cheap, and two handles are equal if they refer to the
/// same state.
#[derive(Clone)]
pub(crate) struct Host {
    inner: Rc<Inner>,
}

struct Inner {
    page: Page,
    session: RefCell<Session>,
    /// User commands that arrived while the session was borrowed, and are performed when the borrow ends.
    waiting: RefCell<Vec<Intent>>,
    /// Scenario edits that are waiting for the lazily loaded editing code to arrive.
    later: RefCell<Vec<Intent>>,
    /// A swipe or a node drag that arrived before the editing code was loaded.
    swiped: Cell<Option<Parting>>,
    /// The selected diagram view, or `None` to let the story choose.
    view: Cell<Option<View>>,
    painters: RefCell<Vec<(u32, Painter)>>,
    next: Cell<u32>,
    /// Whether panels may show outdated information.
    stale: Cell<bool>,
    /// Whether the paint callbacks must be called even if the playhead has not moved.
    repaint: Cell<bool>,
    naming: RefCell<names::Naming>,
    lang: Cell<Lang>,
    theme: Cell<Theme>,
    colours: Cell<u32>,
    /// The multiplier for the time that a caption is shown.
    pace: Cell<f64>,
    /// Whether the run is narrated, so that the user can answer questions and attempt goals.
    answers: Cell<bool>,
    /// Whether the open cluster was imported from the user's own file.
    is_imported: Cell<bool>,
    import_notes: RefCell<Vec<Words>>,
    /// The names and addresses of the last imported nodes. They are never stored or shared.
    import_names: RefCell<Vec<(String, Vec<String>)>>,
    /// Whether the page is waiting for the JavaScript interpreter to load.
    is_fetching: Cell<bool>,
    /// The index of the trace record that the user last jumped to.
    sought: Cell<Option<usize>>,
    handled: handled::Handled,
    /// The story's current caption, which stays visible when the Details view is opened.
    said: RefCell<Option<said::Said>>,
    caption_on_stage: RefCell<String>,
    embedded: bool,
    wish: Callback<Wish>,
    /// The entry points of the editing code, once it is loaded.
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

    /// Returns the page that the host belongs to.
    pub(crate) fn page(&self) -> &Page {
        &self.inner.page
    }

    /// Returns state that outlives the components that use it. See [`Page::state`].
    pub(crate) fn state<T: Default + 'static>(&self) -> Rc<T> {
        self.inner.page.state()
    }

    /// Calls a function with the session borrowed, and then performs any intents that were queued meanwhile.
    pub(crate) fn read<T>(&self, look: impl FnOnce(&Session) -> T) -> T {
        let out = look(&self.inner.session.borrow());
        self.catch_up();
        out
    }

    /// Performs a user command on the session, or shows why it was rejected. Panels and canvases are updated in the
    /// next frame.
    pub(crate) fn perform(&self, intent: Intent) {
        self.inner.waiting.borrow_mut().push(intent);
        self.catch_up();
    }

    /// Performs an `Action` by wrapping it in an intent.
    pub(crate) fn act(&self, action: Action) {
        self.perform(Intent::Act(action));
    }

    /// Suspends a live run if `begins` is true, or resumes it otherwise. Other runs are unaffected. See
    /// [`Session::suspend`].
    pub(crate) fn suspend(&self, begins: bool) {
        if self.read(Session::is_live) {
            self.perform(Intent::Live(LiveIntent::Suspend(begins)));
        }
    }

    /// Performs the queued user commands. If the session is borrowed, they stay queued until the borrow ends.
    fn catch_up(&self) {
        if self.inner.waiting.borrow().is_empty() {
            return;
        }
        let Ok(mut session) = self.inner.session.try_borrow_mut() else { return };
        // The open lesson, if its author is recording the solution to a goal.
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

    /// Refreshes the page after an edit, and notifies the user of anything that was rejected or omitted.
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

    /// Tells the session whether the page is in presentation mode. The session must not be borrowed. See
    /// [`Session::set_presented`].
    pub(super) fn set_presented(&self, is_presented: bool) {
        self.inner.session.borrow_mut().set_presented(is_presented);
    }

    /// Partitions or heals the network at the playhead, or moves a node to another site.
    pub(crate) fn part(&self, parting: Parting) {
        match self.inner.rest.get() {
            Some(rest) => (rest.part)(self, parting),
            None => {
                self.inner.swiped.set(Some(parting));
                self.fetch_rest();
            }
        }
    }

    /// Whether the open cluster was imported from the user's own file, in which case the page asks which site each
    /// node is in.
    pub(crate) fn is_imported(&self) -> &Cell<bool> {
        &self.inner.is_imported
    }

    /// Returns the notes on what the importer omitted or assumed for the open cluster.
    pub(crate) fn import_notes(&self) -> &RefCell<Vec<Words>> {
        &self.inner.import_notes
    }

    pub(crate) fn import_names(&self) -> &RefCell<Vec<(String, Vec<String>)>> {
        &self.inner.import_names
    }

    /// Returns the trace record that the user jumped to since the last selection. The session tracks only the
    /// event, which may have several records.
    pub(crate) fn sought(&self) -> Option<usize> {
        self.inner.sought.get()
    }

    /// Returns whether the page is waiting for the JavaScript interpreter to load.
    pub(crate) fn is_fetching(&self) -> bool {
        self.inner.is_fetching.get()
    }

    pub(crate) fn set_fetching(&self, is_fetching: bool) {
        self.inner.is_fetching.set(is_fetching);
        self.refresh();
    }

    pub(crate) fn watch(&self) {
        self.inner.wish.emit(Wish::Watch);
    }

    /// Returns whether the lazily loaded editing code is available.
    pub(crate) fn has_rest(&self) -> bool {
        self.inner.rest.get().is_some()
    }

    /// Starts downloading the editing code, unless it is already loaded.
    pub(crate) fn fetch_rest(&self) {
        if !self.has_rest() {
            self.inner.wish.emit(Wish::Change);
        }
    }

    /// Returns the selected diagram view, or `None` to let the story choose.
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

    /// Renders the context menu for an element of the diagram. Like the other `render_` methods, it renders nothing
    /// until the editing code is loaded.
    pub(crate) fn answer(&self, place: &Place) -> Html {
        self.inner.rest.get().map(|rest| (rest.answer)(self, place)).unwrap_or_default()
    }

    pub(crate) fn sequence(&self, props: SequenceProps) -> Html {
        self.inner.rest.get().map(|rest| (rest.sequence)(props)).unwrap_or_default()
    }

    /// Renders the markers of manual actions on a timeline.
    pub(crate) fn pins(&self, props: PinsProps) -> Html {
        self.inner.rest.get().map(|rest| (rest.pins)(props)).unwrap_or_default()
    }

    /// Renders the requests, leaders and outages on a timeline.
    pub(crate) fn outcomes(&self, props: OutcomesProps) -> Html {
        self.inner.rest.get().map(|rest| (rest.outcomes)(props)).unwrap_or_default()
    }

    /// Renders the table that compares the run with its original, and the list of edits.
    pub(crate) fn changes(&self, panel: &PanelProps) -> Html {
        self.inner.rest.get().map(|rest| (rest.changes)(panel)).unwrap_or_default()
    }

    /// Renders the presenter's controls below the caption of a live run.
    pub(crate) fn presenter(&self, panel: &PanelProps) -> Html {
        self.inner.rest.get().map(|rest| (rest.presenter)(panel)).unwrap_or_default()
    }

    /// Returns the sentence that explains why the edited run differs from the original.
    pub(crate) fn reason(&self, lang: Lang) -> String {
        self.inner.rest.get().map(|rest| (rest.reason)(self, lang)).unwrap_or_default()
    }

    /// Renders the outcome bar below a timeline, if there is a parameter to show.
    pub(crate) fn strip(&self, props: StripProps) -> Option<Html> {
        (self.inner.rest.get()?.strip)(props)
    }

    /// Returns a node that could fork the log on its own if it were Byzantine. This needs the editing code, which
    /// is loaded with the Byzantine protocols.
    pub(crate) fn lone_forker(&self, scenario: &Scenario) -> Option<NodeId> {
        (self.inner.rest.get()?.lone_forker)(scenario)
    }

    /// Returns the caption below the diagram in the Details view. This needs the editing code, which is loaded with
    /// that view.
    pub(crate) fn caption(&self, frame: &Frame, run: &dyn Cluster, told: Told, lang: Lang) -> Caption {
        self.inner.rest.get().map(|rest| (rest.caption)(frame, run, told, lang)).unwrap_or_default()
    }

    /// Renders the protocol setting that determines the run's outcome, or returns `None` if the nodes' voting
    /// weights alone determine it.
    pub(crate) fn deciding(&self, panel: &PanelProps) -> Option<Html> {
        (self.inner.rest.get()?.deciding)(panel)
    }

    /// Renders the current goal. The Details view also shows the goal's caption.
    pub(crate) fn goal(&self, panel: &PanelProps, is_bench: bool) -> Html {
        self.inner.rest.get().map(|rest| (rest.goal)(panel, is_bench)).unwrap_or_default()
    }

    /// Renders the user's earlier answer to the current question.
    pub(crate) fn earlier_answer(&self, panel: &PanelProps) -> Html {
        self.inner.rest.get().map(|rest| (rest.earlier_answer)(panel)).unwrap_or_default()
    }

    /// Renders the controls for the scenario fields that the current lesson goal lets the user change.
    pub(crate) fn tools(&self, panel: &PanelProps, on_mode: &Callback<Mode>) -> Html {
        self.inner.rest.get().map(|rest| (rest.tools)(panel, on_mode)).unwrap_or_default()
    }

    /// Registers the entry points of the editing code, and applies the edits that were waiting for it.
    pub(crate) fn take_rest(&self, rest: &'static Rest) {
        self.inner.rest.set(Some(rest));
        self.refresh();
        self.inner.waiting.borrow_mut().extend(self.inner.later.take());
        self.catch_up();
        self.inner.swiped.take().into_iter().for_each(|parting| self.part(parting));
    }

    /// Discards the deferred edits after the editing code failed to download. The user has already been notified.
    pub(super) fn forget_changes(&self) {
        self.inner.later.take();
        self.inner.swiped.take();
    }

    /// Returns the interface language.
    pub(crate) fn lang(&self) -> Lang {
        self.inner.lang.get()
    }

    /// Returns the selected colour theme.
    pub(crate) fn theme(&self) -> Theme {
        self.inner.theme.get()
    }

    /// Returns a number that changes whenever the user or the operating system changes the theme.
    pub(crate) fn colours(&self) -> u32 {
        self.inner.colours.get()
    }

    /// Returns whether the page is embedded in another page. An embed does not modify browser storage or the URL.
    pub(crate) fn is_embedded(&self) -> bool {
        self.inner.embedded
    }

    /// Allocates a gesture ID. Edits with the same ID are undone together.
    pub(crate) fn gesture(&self) -> u32 {
        let next = self.inner.next.get();
        self.inner.next.set(next.wrapping_add(1));
        next
    }

    /// Registers a callback for every frame that needs repainting, starting with the next frame. Dropping the guard
    /// unregisters it.
    #[must_use]
    pub(crate) fn on_paint(&self, painter: Painter) -> PaintGuard {
        let id = self.gesture();
        self.inner.painters.borrow_mut().push((id, painter));
        self.repaint();
        PaintGuard { host: Rc::downgrade(&self.inner), id }
    }

    /// Schedules all paint callbacks for the next frame, for example after a resize or a theme change.
    pub(crate) fn repaint(&self) {
        self.inner.repaint.set(true);
        self.inner.wish.emit(Wish::Frame);
    }

    /// Updates all panels and canvases in the next frame.
    pub(crate) fn refresh(&self) {
        self.inner.stale.set(true);
        self.repaint();
    }

    /// Shows a message for a few seconds.
    pub(crate) fn notify(&self, message: impl Into<AttrValue>) {
        self.inner.wish.emit(Wish::Toast(message.into()));
    }

    /// Shows an error message, which stays until the user closes it.
    pub(crate) fn complain(&self, message: impl Into<AttrValue>) {
        self.inner.wish.emit(Wish::Complaint(message.into(), None));
    }

    /// Reports a failed download, with a button that calls `retry`.
    pub(crate) fn offer_retry(&self, message: &'static str, retry: Callback<()>) {
        self.inner.wish.emit(Wish::Complaint(message.into(), Some(retry)));
    }

    /// Shows a dialog. Requesting the lesson editor while it is visible closes it.
    pub(crate) fn show(&self, shown: Shown) {
        self.inner.wish.emit(Wish::Show(shown));
    }

    /// Returns a click handler that shows a dialog.
    pub(crate) fn shows(&self, shown: Shown) -> Callback<MouseEvent> {
        self.inner.wish.reform(move |_| Wish::Show(shown))
    }

    pub(crate) fn reveal(&self, tab: Tab) {
        self.inner.wish.emit(Wish::Reveal(tab));
    }

    /// Searches for a counterexample, and opens it when it is found.
    pub(crate) fn show_failure(&self) {
        self.inner.wish.emit(Wish::Failure);
    }

    /// Shows the diagram in the Details view, closing anything that covers it.
    pub(crate) fn show_stage(&self) {
        self.inner.wish.emit(Wish::Stage);
    }

    /// Shows the lesson editor, at this story step if given.
    pub(crate) fn write_lesson(&self, step: Option<usize>) {
        self.inner.wish.emit(Wish::Lesson(step));
    }

    /// Opens a file of any kind, or several files that describe one cluster, and shows an error if that fails.
    /// Takes a `FileList` or an array.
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

    /// Sets whether the run is narrated, which lets the user answer questions and attempt goals.
    pub(super) fn set_answers(&self, answers: bool) {
        self.inner.answers.set(answers);
        self.say_who_reads();
    }

    /// Returns whether the run is narrated rather than shown in the Details view.
    pub(crate) fn is_told(&self) -> bool {
        self.inner.answers.get()
    }

    /// Multiplies the time for which each caption is shown by `factor`.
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

    /// Makes the canvases reread their colours and repaint.
    pub(super) fn recolour(&self) {
        self.inner.colours.set(self.gesture());
        self.refresh();
    }

    /// Advances the session by `wall_ms` of wall-clock time, and returns what has changed.
    pub(super) fn tick(&self, wall_ms: f64, in_time: impl FnMut() -> bool) -> Changed {
        let Ok(mut session) = self.inner.session.try_borrow_mut() else { return Changed::default() };
        let changed = session.tick(wall_ms, in_time);
        self.take_names(session.focused().layout());
        self.inner.repaint.set(self.inner.repaint.get() || changed.moment || changed.run);
        changed
    }

    /// Calls all paint callbacks if a repaint is needed.
    pub(super) fn paint(&self) {
        if self.inner.repaint.take() {
            // Clone the list, because a callback may register or unregister another one.
            let painters = self.inner.painters.borrow().clone();
            painters.iter().for_each(|(_, painter)| self.read(|session| painter(session)));
        }
    }

    /// Returns whether the panels must be updated immediately, and clears that flag.
    pub(super) fn take_stale(&self) -> bool {
        self.inner.stale.take()
    }
}

/// Unregisters a paint callback when dropped.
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
