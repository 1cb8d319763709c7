//! The state shared by all panels: the open session, the language and the colour theme.
//!
//! Panels use `Host` to read the session, perform the user's commands and open components from higher layers, such as
//! dialogs, which they cannot import directly. `Host` also stores state that must outlive a component.

mod active_parameter;
mod dialog_kind;
mod disclosure;
mod lazy_functions;
pub(crate) mod links;
pub(crate) mod mode;
mod names;
mod page;
mod props;
pub(crate) mod searches;
pub(crate) mod sliced;
pub(crate) mod storage;
pub(crate) mod student;
mod tab;
pub(crate) mod url_options;

pub(crate) use dialog_kind::{ClassroomDialog, DialogKind};
pub(crate) use disclosure::Disclosure;
pub(crate) use lazy_functions::{
    ActionMarkersProps, ContextMenuAnchor, GoalProps, LazyFunctions, OutcomeBarProps, OutcomesProps,
    SequenceProps, TopologyGesture,
};
pub(crate) use page::Page;
pub(crate) use props::{ByAddress, PanelDialogProps, PanelProps};
pub(crate) use tab::InspectorTab;

use crate::words::{self, format_number, localize};
use quorate::model::{Lang, Time};
use quorate::scenario::{LocalizedText, View};
use quorate::session::{Command, DirtyFlags, GestureId, Playback, Session};
use quorate::tell::Reader;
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

/// The label and the action of a button in a toast.
pub(crate) type ToastButton = (AttrValue, Callback<()>);

/// A request from a panel to the page shell, for anything that is not a session action.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ShellRequest {
    /// Request an animation frame, as something has to be computed or painted.
    AnimationFrame,
    /// Show a short message.
    ShowToast(AttrValue),
    /// Show an error message, with a retry button if there is a callback.
    ShowError(AttrValue, Option<ToastButton>),
    /// Download the wasm part that contains the scenario editing code.
    LoadEditingCode,
    ShowDialog(DialogKind),
    ShowInspectorTab(InspectorTab),
    /// Search for a counterexample, and open it when it is found.
    FindCounterexample,
    /// Show the diagram in the Details view, closing anything that covers it.
    ShowDiagram,
    /// Switch to the Watch view, closing anything that covers it.
    ShowWatchView,
    /// Show the lesson editor, at this story step if given.
    ShowLessonEditor(Option<usize>),
    /// Open a file of any kind, or several files that describe one cluster.
    OpenFiles(js_sys::Array),
    /// Check a history from a file.
    CheckHistoryFile(web_sys::File),
}

/// The minimum and maximum multiplier for the time that a caption is shown.
const READING_TIME_FACTOR_RANGE: (f64, f64) = (0.25, 4.0);

/// A drawing callback. It is called once in every animation frame in which the playhead, the size or the theme has
/// changed.
pub(crate) type PaintCallback = Rc<dyn Fn(&Session)>;

/// A handle to the state shared by all panels. Cloning is cheap, and two handles are equal if they refer to the
/// same state.
#[derive(Clone)]
pub(crate) struct Host {
    inner: Rc<HostInner>,
}

struct HostInner {
    page: Page,
    session: RefCell<Session>,
    /// User commands that arrived while the session was borrowed, and are performed when the borrow ends.
    queued_commands: RefCell<Vec<Command>>,
    /// Commands that are waiting for the lazily loaded editing code to arrive.
    deferred_edits: RefCell<Vec<Command>>,
    /// A swipe or a node drag that arrived before the editing code was loaded.
    deferred_topology_gesture: Cell<Option<TopologyGesture>>,
    /// The selected diagram view, or `None` to let the story choose.
    selected_view: Cell<Option<View>>,
    paint_callbacks: RefCell<Vec<(u32, PaintCallback)>>,
    next_id: Cell<u32>,
    /// Whether panels may show outdated information.
    panels_are_stale: Cell<bool>,
    /// Whether the paint callbacks must be called even if the playhead has not moved.
    needs_repaint: Cell<bool>,
    name_cache: RefCell<names::NameCache>,
    lang: Cell<Lang>,
    theme: Cell<Theme>,
    theme_version: Cell<u32>,
    /// The multiplier for the time that a caption is shown.
    reading_time_factor: Cell<f64>,
    /// Whether the run is narrated, so that the user can answer questions and attempt goals.
    is_narrated: Cell<bool>,
    /// Whether the open cluster was imported from the user's own file.
    is_cluster_imported: Cell<bool>,
    import_notes: RefCell<Vec<LocalizedText>>,
    /// The names and addresses of the last imported nodes. They are never stored or shared.
    imported_node_names: RefCell<Vec<(String, Vec<String>)>>,
    /// The number of downloads that the user is waiting for, such as the JavaScript interpreter.
    awaited_downloads: Cell<u32>,
    /// The index of the trace record that the user last jumped to.
    last_seek_record: Cell<Option<usize>>,
    active_parameter: active_parameter::ActiveParameter,
    disclosure: Disclosure,
    diagram_caption: RefCell<String>,
    is_embedded: bool,
    on_request: Callback<ShellRequest>,
    /// The entry points of the editing code, once it is loaded.
    lazy_functions: Cell<Option<&'static LazyFunctions>>,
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
        is_embedded: bool,
        on_request: Callback<ShellRequest>,
    ) -> Self {
        let inner = HostInner {
            page,
            session: RefCell::new(session),
            queued_commands: RefCell::default(),
            deferred_edits: RefCell::default(),
            deferred_topology_gesture: Cell::new(None),
            selected_view: Cell::new(None),
            paint_callbacks: RefCell::default(),
            next_id: Cell::new(1),
            panels_are_stale: Cell::new(true),
            needs_repaint: Cell::new(true),
            name_cache: RefCell::default(),
            lang: Cell::new(lang),
            theme: Cell::new(theme),
            theme_version: Cell::new(0),
            reading_time_factor: Cell::new(storage::load_reading_time_factor()),
            is_narrated: Cell::new(false),
            is_cluster_imported: Cell::new(false),
            import_notes: RefCell::default(),
            imported_node_names: RefCell::default(),
            awaited_downloads: Cell::new(0),
            last_seek_record: Cell::new(None),
            active_parameter: active_parameter::ActiveParameter::default(),
            disclosure: Disclosure::default(),
            diagram_caption: RefCell::default(),
            is_embedded,
            on_request,
            lazy_functions: Cell::new(None),
        };
        let host = Self { inner: Rc::new(inner) };
        host.sync_reader_settings();
        host.reset_disclosure();
        host
    }

    /// Returns the page that the host belongs to.
    pub(crate) fn page(&self) -> &Page {
        &self.inner.page
    }

    /// Returns state that outlives the components that use it. See [`Page::state`].
    pub(crate) fn shared_state<T: Default + 'static>(&self) -> Rc<T> {
        self.inner.page.state()
    }

    /// Calls a function with the session borrowed, and then performs any commands that were queued meanwhile.
    pub(crate) fn read<T>(&self, read: impl FnOnce(&Session) -> T) -> T {
        let out = read(&self.inner.session.borrow());
        self.flush_commands();
        out
    }

    /// Performs a user command on the session, or shows why it was rejected. Panels and canvases are updated in the
    /// next frame.
    pub(crate) fn perform(&self, command: impl Into<Command>) {
        self.enqueue(command.into());
    }

    /// The body of [`Self::perform`], which is compiled only once.
    fn enqueue(&self, command: Command) {
        self.inner.queued_commands.borrow_mut().push(command);
        self.flush_commands();
    }

    /// Returns a callback that passes this host and its own argument to `handle`.
    pub(crate) fn callback<T: 'static>(&self, handle: impl Fn(&Self, T) + 'static) -> Callback<T> {
        let host = self.clone();
        Callback::from(move |input| handle(&host, input))
    }

    /// Returns a click handler that performs a command.
    pub(crate) fn perform_on_click(&self, command: Command) -> Callback<MouseEvent> {
        self.callback(move |host, _| host.perform(command.clone()))
    }

    /// Pauses the run and moves the playhead to `at`.
    pub(crate) fn pause_at(&self, at: Time) {
        self.perform(Playback::Pause);
        self.perform(Playback::Seek(at));
    }

    /// Suspends a live run if `begins` is true, or resumes it otherwise. Other runs are unaffected. See
    /// [`Playback::Suspend`].
    pub(crate) fn set_live_suspended(&self, begins: bool) {
        if self.read(Session::is_live) {
            self.perform(Playback::Suspend(begins));
        }
    }

    /// Performs the queued user commands. If the session is borrowed, they stay queued until the borrow ends.
    fn flush_commands(&self) {
        if self.inner.queued_commands.borrow().is_empty() {
            return;
        }
        let Ok(mut session) = self.inner.session.try_borrow_mut() else { return };
        for command in self.inner.queued_commands.take() {
            match (command, self.inner.lazy_functions.get()) {
                (Command::Playback(command), _) => {
                    if let Playback::SeekRecord(record) = command {
                        self.inner.last_seek_record.set(Some(record));
                    } else if let Playback::Select(_) = command {
                        self.inner.last_seek_record.set(None);
                        self.inner.active_parameter.parameter.take();
                    }
                    session.perform_playback(command);
                }
                (command, Some(player)) => (player.perform)(self, &mut session, command),
                (command, None) => {
                    self.inner.deferred_edits.borrow_mut().push(command);
                    self.inner.on_request.emit(ShellRequest::LoadEditingCode);
                }
            }
        }
        self.update_names(session.focused().layout());
        drop(session);
        self.refresh();
    }

    /// Clears the undo and redo lists. The session must not be borrowed.
    pub(crate) fn clear_undo_history(&self) {
        self.inner.session.borrow_mut().clear_history();
    }

    /// Tells the session whether the page is in presentation mode. The session must not be borrowed. See
    /// [`Session::set_presented`].
    pub(super) fn set_presentation_mode(&self, is_presented: bool) {
        self.inner.session.borrow_mut().set_presented(is_presented);
    }

    /// Partitions or heals the network at the playhead, or moves a node to another site.
    pub(crate) fn apply_topology_gesture(&self, gesture: TopologyGesture) {
        match self.inner.lazy_functions.get() {
            Some(rest) => (rest.apply_topology_gesture)(self, gesture),
            None => {
                self.inner.deferred_topology_gesture.set(Some(gesture));
                self.load_editing_code();
            }
        }
    }

    /// Whether the open cluster was imported from the user's own file, in which case the page asks which site each
    /// node is in.
    pub(crate) fn is_cluster_imported(&self) -> &Cell<bool> {
        &self.inner.is_cluster_imported
    }

    /// Returns the notes on what the importer omitted or assumed for the open cluster.
    pub(crate) fn import_notes(&self) -> &RefCell<Vec<LocalizedText>> {
        &self.inner.import_notes
    }

    pub(crate) fn imported_node_names(&self) -> &RefCell<Vec<(String, Vec<String>)>> {
        &self.inner.imported_node_names
    }

    /// Returns the trace record that the user jumped to since the last selection. The session tracks only the
    /// event, which may have several records.
    pub(crate) fn last_seek_record(&self) -> Option<usize> {
        self.inner.last_seek_record.get()
    }

    /// Returns the caption below the diagram in the Details view.
    pub(crate) fn diagram_caption(&self) -> &RefCell<String> {
        &self.inner.diagram_caption
    }

    /// Returns whether the user is waiting for a download.
    pub(crate) fn is_downloading(&self) -> bool {
        self.inner.awaited_downloads.get() > 0
    }

    /// Shows that the page is loading until `download` has finished, and returns its result.
    pub(crate) async fn await_download<T>(&self, download: impl Future<Output = T>) -> T {
        self.inner.awaited_downloads.update(|count| count + 1);
        self.refresh();
        let result = download.await;
        self.inner.awaited_downloads.update(|count| count - 1);
        self.refresh();
        result
    }

    pub(crate) fn show_watch_view(&self) {
        self.inner.on_request.emit(ShellRequest::ShowWatchView);
    }

    /// Starts downloading the editing code, unless it is already loaded.
    pub(crate) fn load_editing_code(&self) {
        if self.lazy().is_none() {
            self.inner.on_request.emit(ShellRequest::LoadEditingCode);
        }
    }

    /// Returns the selected diagram view, or `None` to let the story choose.
    pub(crate) fn selected_view(&self) -> Option<View> {
        self.inner.selected_view.get()
    }

    pub(crate) fn set_view(&self, view: Option<View>) {
        self.inner.selected_view.set(view);
        if view.is_some() {
            self.load_editing_code();
        }
        self.refresh();
    }

    /// Returns the entry points of the editing code, once it is loaded.
    pub(crate) fn lazy(&self) -> Option<&'static LazyFunctions> {
        self.inner.lazy_functions.get()
    }

    /// Renders something with the lazily loaded code, or nothing until that is there.
    pub(crate) fn render_lazily(&self, render: impl FnOnce(&LazyFunctions) -> Html) -> Html {
        self.lazy().map(render).unwrap_or_default()
    }

    /// Registers the entry points of the editing code, and applies the edits that were waiting for it.
    pub(crate) fn register_lazy_functions(&self, rest: &'static LazyFunctions) {
        self.inner.lazy_functions.set(Some(rest));
        self.refresh();
        self.inner.queued_commands.borrow_mut().extend(self.inner.deferred_edits.take());
        self.flush_commands();
        self.inner
            .deferred_topology_gesture
            .take()
            .into_iter()
            .for_each(|gesture| self.apply_topology_gesture(gesture));
    }

    /// Discards the deferred edits after the editing code failed to download. The user has already been notified.
    pub(super) fn discard_deferred_edits(&self) {
        self.inner.deferred_edits.take();
        self.inner.deferred_topology_gesture.take();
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
    pub(crate) fn theme_version(&self) -> u32 {
        self.inner.theme_version.get()
    }

    /// Returns whether the page is embedded in another page. An embed does not modify browser storage or the URL.
    pub(crate) fn is_embedded(&self) -> bool {
        self.inner.is_embedded
    }

    /// Allocates a gesture ID. Edits with the same ID are undone together.
    pub(crate) fn new_gesture_id(&self) -> GestureId {
        let next = self.inner.next_id.get();
        self.inner.next_id.set(next.wrapping_add(1));
        next
    }

    /// Registers a callback for every frame that needs repainting, starting with the next frame. Dropping the guard
    /// unregisters it.
    #[must_use]
    pub(crate) fn on_paint(&self, painter: PaintCallback) -> PaintGuard {
        let id = self.new_gesture_id();
        self.inner.paint_callbacks.borrow_mut().push((id, painter));
        self.repaint();
        PaintGuard { host: Rc::downgrade(&self.inner), id }
    }

    /// Schedules all paint callbacks for the next frame, for example after a resize or a theme change.
    pub(crate) fn repaint(&self) {
        self.inner.needs_repaint.set(true);
        self.inner.on_request.emit(ShellRequest::AnimationFrame);
    }

    /// Updates all panels and canvases in the next frame.
    pub(crate) fn refresh(&self) {
        self.inner.panels_are_stale.set(true);
        self.repaint();
    }

    /// Shows a message for a few seconds.
    pub(crate) fn notify(&self, message: impl Into<AttrValue>) {
        self.inner.on_request.emit(ShellRequest::ShowToast(message.into()));
    }

    /// Shows an error message, which stays until the user closes it.
    pub(crate) fn show_error(&self, message: impl Into<AttrValue>) {
        self.inner.on_request.emit(ShellRequest::ShowError(message.into(), None));
    }

    /// Shows an error message with a button that resolves it.
    pub(crate) fn offer(
        &self,
        message: impl Into<AttrValue>,
        label: impl Into<AttrValue>,
        on_press: Callback<()>,
    ) {
        self.inner.on_request.emit(ShellRequest::ShowError(message.into(), Some((label.into(), on_press))));
    }

    /// Shows a dialog. Requesting the lesson editor while it is visible closes it.
    pub(crate) fn show_dialog(&self, dialog: DialogKind) {
        self.inner.on_request.emit(ShellRequest::ShowDialog(dialog));
    }

    /// Returns a click handler that shows a dialog.
    pub(crate) fn show_dialog_on_click(&self, dialog: DialogKind) -> Callback<MouseEvent> {
        self.inner.on_request.reform(move |_| ShellRequest::ShowDialog(dialog))
    }

    pub(crate) fn show_inspector_tab(&self, tab: InspectorTab) {
        self.inner.on_request.emit(ShellRequest::ShowInspectorTab(tab));
    }

    /// Searches for a counterexample, and opens it when it is found.
    pub(crate) fn find_counterexample(&self) {
        self.inner.on_request.emit(ShellRequest::FindCounterexample);
    }

    /// Shows the diagram in the Details view, closing anything that covers it.
    pub(crate) fn show_diagram(&self) {
        self.inner.on_request.emit(ShellRequest::ShowDiagram);
    }

    /// Shows the lesson editor, at this story step if given.
    pub(crate) fn show_lesson_editor(&self, step: Option<usize>) {
        self.inner.on_request.emit(ShellRequest::ShowLessonEditor(step));
    }

    /// Opens a file of any kind, or several files that describe one cluster, and shows an error if that fails.
    /// Takes a `FileList` or an array.
    pub(crate) fn open_files(&self, files: &wasm_bindgen::JsValue) {
        // The list is copied, because it changes with the element or event that it belongs to.
        self.inner.on_request.emit(ShellRequest::OpenFiles(js_sys::Array::from(files)));
    }

    /// Checks a history in the background and shows the verdict.
    pub(crate) fn check_history_file(&self, file: web_sys::File) {
        self.inner.on_request.emit(ShellRequest::CheckHistoryFile(file));
    }

    pub(super) fn set_lang(&self, lang: Lang) {
        self.inner.lang.set(lang);
        self.sync_reader_settings();
    }

    fn sync_reader_settings(&self) {
        let (pace, answers) = (self.inner.reading_time_factor.get(), self.inner.is_narrated.get());
        self.perform(Playback::Read(Reader { lang: self.lang(), pace, answers }));
    }

    /// Sets whether the run is narrated, which lets the user answer questions and attempt goals.
    pub(super) fn set_narrated(&self, is_narrated: bool) {
        self.inner.is_narrated.set(is_narrated);
        self.sync_reader_settings();
    }

    /// Returns whether the run is narrated rather than shown in the Details view.
    pub(crate) fn is_narrated(&self) -> bool {
        self.inner.is_narrated.get()
    }

    /// Returns whether the page shows a time bar, or keeps room for one.
    pub(crate) fn has_time_bar(&self) -> bool {
        !self.is_embedded() && self.read(Session::has_time_bar)
    }

    /// Returns the multiplier for the time that a caption is shown.
    pub(crate) fn reading_time_factor(&self) -> f64 {
        self.inner.reading_time_factor.get()
    }

    pub(crate) fn set_reading_time_factor(&self, factor: f64) {
        let pace = factor.clamp(READING_TIME_FACTOR_RANGE.0, READING_TIME_FACTOR_RANGE.1);
        self.inner.reading_time_factor.set(pace);
        storage::save_reading_time_factor(pace);
        self.sync_reader_settings();
    }

    /// Multiplies the time for which each caption is shown by `factor`, and tells the user the new speed.
    pub(crate) fn scale_reading_time(&self, factor: f64) {
        self.set_reading_time_factor(self.reading_time_factor() * factor);
        let n = format_number(1.0 / self.reading_time_factor(), 1);
        self.notify(localize(words::READING_SPEED, self.lang(), &[("n", &n)]));
    }

    pub(super) fn set_theme(&self, theme: Theme) {
        self.inner.theme.set(theme);
        self.on_theme_changed();
    }

    /// Makes the canvases reread their colours and repaint.
    pub(super) fn on_theme_changed(&self) {
        self.inner.theme_version.set(self.new_gesture_id());
        self.refresh();
    }

    /// Advances the session by `wall_ms` of wall-clock time, and returns what has changed.
    pub(super) fn tick(&self, wall_ms: f64, in_time: impl FnMut() -> bool) -> DirtyFlags {
        let Ok(mut session) = self.inner.session.try_borrow_mut() else { return DirtyFlags::default() };
        let changed = session.tick(wall_ms, in_time);
        self.update_names(session.focused().layout());
        self.inner.needs_repaint.set(self.inner.needs_repaint.get() || changed.moment || changed.run);
        changed
    }

    /// Calls all paint callbacks if a repaint is needed.
    pub(super) fn paint(&self) {
        if self.inner.needs_repaint.take() {
            // Clone the list, because a callback may register or unregister another one.
            let painters = self.inner.paint_callbacks.borrow().clone();
            painters.iter().for_each(|(_, painter)| self.read(|session| painter(session)));
        }
    }

    /// Returns whether the panels must be updated immediately, and clears that flag.
    pub(super) fn take_stale_flag(&self) -> bool {
        self.inner.panels_are_stale.take()
    }
}

/// Unregisters a paint callback when dropped.
pub(crate) struct PaintGuard {
    host: Weak<HostInner>,
    id: u32,
}

impl Drop for PaintGuard {
    fn drop(&mut self) {
        if let Some(inner) = self.host.upgrade() {
            inner.paint_callbacks.borrow_mut().retain(|(id, _)| *id != self.id);
        }
    }
}
