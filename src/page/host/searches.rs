//! Manages the background searches, at most one of each kind. A search continues while its dialog is closed.

use crate::platform::dom;
use crate::platform::worker::{WorkerEvent, WorkerHandle};
use quorate::scenario::{LocalizedText, Scenario};
use quorate::task::{CheckRequest, TaskReport, TaskRequest};
use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};
use yew::prelude::*;

/// A kind of background search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SearchKind {
    /// Find a schedule in which the open scenario violates a property.
    FindCounterexample,
    /// Explore all states of a system.
    ExploreStates,
    /// Check a history for linearizability.
    CheckHistory,
    /// Compare several protocols under the same conditions.
    CompareProtocols,
    /// Run the open scenario many times.
    Sweep,
}

impl SearchKind {
    /// All kinds, in display order.
    pub(crate) const ALL: [Self; 5] = [
        Self::FindCounterexample,
        Self::ExploreStates,
        Self::CheckHistory,
        Self::CompareProtocols,
        Self::Sweep,
    ];
}

/// Whether a search is still running, or how it ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SearchStatus {
    Running,
    /// The search ran to completion.
    Done,
    /// The user stopped the search.
    Cancelled,
    /// The search's web worker failed to start or crashed.
    Failed,
}

/// A search with its latest state.
#[derive(Clone)]
pub(crate) struct BackgroundSearch {
    /// The request that was sent to the worker.
    pub(crate) request: Rc<TaskRequest>,
    /// The display name of the scenario, model or file that is being searched.
    pub(crate) title: Rc<LocalizedText>,
    /// The scenario that was open at the start, if the search is about it.
    pub(crate) scenario: Option<Rc<Scenario>>,
    /// The latest progress report or result from the search's worker.
    pub(crate) report: Option<Rc<TaskReport>>,
    pub(crate) status: SearchStatus,
    /// The wall-clock time from the start of the search to the latest report, in ms.
    pub(crate) elapsed_ms: f64,
    /// The worker's elapsed time when its progress count last increased, in ms. It is used to compute a rate.
    pub(crate) last_progress_ms: f64,
    started_at_ms: f64,
}

/// A handle to all background searches. Cloning is cheap, and two handles are equal if they refer to the same state.
#[derive(Clone, Default)]
pub(crate) struct Searches(Rc<SearchesInner>);

#[derive(Default)]
struct SearchesInner {
    slots_by_kind: [SearchSlot; 5],
    /// Whether a counterexample opens automatically when it is found.
    auto_opens_counterexample: Cell<bool>,
    subscribers: RefCell<Vec<(u32, Callback<()>)>>,
    next_subscriber_id: Cell<u32>,
}

#[derive(Default)]
struct SearchSlot {
    search: RefCell<Option<BackgroundSearch>>,
    job: RefCell<Option<WorkerHandle>>,
    /// Whether the user has seen the result.
    is_result_seen: Cell<bool>,
}

impl PartialEq for Searches {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Searches {
    fn slot(&self, kind: SearchKind) -> &SearchSlot {
        &self.0.slots_by_kind[kind as usize]
    }

    /// Starts a search, which replaces the last one of its kind. `scenario` is the open one, if the search is about it.
    pub(crate) fn start(
        &self,
        kind: SearchKind,
        request: TaskRequest,
        subject: LocalizedText,
        scenario: Option<Rc<Scenario>>,
    ) {
        self.start_with_file(kind, request, None, subject, scenario);
    }

    /// Starts checking the history in a file. Only the worker reads the file, because it may be large.
    pub(crate) fn start_history_check(&self, file: &web_sys::File, request: CheckRequest) {
        self.start_with_file(
            SearchKind::CheckHistory,
            TaskRequest::Check(request),
            Some(file),
            LocalizedText::new(file.name(), ""),
            None,
        );
    }

    fn start_with_file(
        &self,
        kind: SearchKind,
        request: TaskRequest,
        file: Option<&web_sys::File>,
        title: LocalizedText,
        scenario: Option<Rc<Scenario>>,
    ) {
        let slot = self.slot(kind);
        let inner: Weak<SearchesInner> = Rc::downgrade(&self.0);
        let job = WorkerHandle::start_with_file(&request, file, move |event| {
            if let Some(inner) = inner.upgrade() {
                Self(inner).on_worker_event(kind, event);
            }
        });
        let status = if job.is_some() { SearchStatus::Running } else { SearchStatus::Failed };
        let (request, title, started_at_ms) = (Rc::new(request), Rc::new(title), dom::now_ms());
        *slot.search.borrow_mut() = Some(BackgroundSearch {
            request,
            title,
            scenario,
            report: None,
            status,
            elapsed_ms: 0.0,
            last_progress_ms: 0.0,
            started_at_ms,
        });
        slot.is_result_seen.set(false);
        // This drops the previous worker, which stops it.
        slot.job.replace(job);
        self.notify_subscribers();
    }

    /// Stops a search, keeping its latest report.
    pub(crate) fn cancel(&self, kind: SearchKind) {
        self.finish(kind, SearchStatus::Cancelled);
        self.slot(kind).is_result_seen.set(true);
        self.notify_subscribers();
    }

    fn finish(&self, kind: SearchKind, status: SearchStatus) {
        let slot = self.slot(kind);
        slot.job.take();
        if let Some(search) =
            slot.search.borrow_mut().as_mut().filter(|one| one.status == SearchStatus::Running)
        {
            search.status = status;
            search.elapsed_ms = dom::now_ms() - search.started_at_ms;
        }
    }

    fn on_worker_event(&self, kind: SearchKind, event: WorkerEvent) {
        match event {
            WorkerEvent::Failed => self.finish(kind, SearchStatus::Failed),
            WorkerEvent::Report(update) => {
                if let Some(search) = self.slot(kind).search.borrow_mut().as_mut() {
                    search.elapsed_ms = dom::now_ms() - search.started_at_ms;
                    if progress_count(&update.report) > search.report.as_deref().map_or(0, progress_count) {
                        search.last_progress_ms = update.ms.into();
                    }
                    search.report = Some(Rc::new(update.report));
                }
                if !update.goes_on {
                    self.finish(kind, SearchStatus::Done);
                } else if dom::is_page_hidden() {
                    // The report is stored and shown when the page becomes visible again.
                    return;
                }
            }
        }
        self.notify_subscribers();
    }

    fn notify_subscribers(&self) {
        let watchers: Vec<_> =
            self.0.subscribers.borrow().iter().map(|(_, watcher)| watcher.clone()).collect();
        watchers.iter().for_each(|watcher| watcher.emit(()));
    }

    /// Returns whether a counterexample opens automatically when it is found.
    pub(crate) fn auto_opens_counterexample(&self) -> bool {
        self.0.auto_opens_counterexample.get()
    }

    pub(crate) fn set_auto_open_counterexample(&self, opens: bool) {
        self.0.auto_opens_counterexample.set(opens);
    }

    /// Returns the latest state of the search of this kind.
    pub(crate) fn get(&self, kind: SearchKind) -> Option<BackgroundSearch> {
        self.slot(kind).search.borrow().clone()
    }

    /// Marks a search's result as seen, unless the search is still running.
    pub(crate) fn mark_seen(&self, kind: SearchKind) {
        let slot = self.slot(kind);
        let over = slot.search.borrow().as_ref().is_some_and(|search| search.status != SearchStatus::Running);
        if over && !slot.is_result_seen.replace(true) {
            self.notify_subscribers();
        }
    }

    /// Returns the first search that is running or has an unseen result.
    pub(crate) fn first_running_or_unseen(&self) -> Option<(SearchKind, BackgroundSearch)> {
        let unseen = |kind: &SearchKind| !self.slot(*kind).is_result_seen.get();
        SearchKind::ALL.into_iter().filter(unseen).find_map(|kind| Some((kind, self.get(kind)?)))
    }

    fn subscribe(&self, watcher: Callback<()>) -> SearchSubscription {
        let id = self.0.next_subscriber_id.get();
        self.0.next_subscriber_id.set(id.wrapping_add(1));
        self.0.subscribers.borrow_mut().push((id, watcher));
        SearchSubscription { inner: Rc::downgrade(&self.0), id }
    }
}

/// Returns a report's measure of progress, such as the number of schedules tried.
fn progress_count(report: &TaskReport) -> u64 {
    match report {
        TaskReport::Find(find) => find.tried,
        TaskReport::Explore(explore) => explore.generated,
        TaskReport::Compare(compare) => u64::from(compare.part),
        TaskReport::Sweep(sweep) => sweep.done,
        TaskReport::Check(_) | TaskReport::Systems(_) | TaskReport::Strategy(_) | TaskReport::Refused(_) => 0,
    }
}

struct SearchSubscription {
    inner: Weak<SearchesInner>,
    id: u32,
}

impl Drop for SearchSubscription {
    fn drop(&mut self) {
        if let Some(inner) = self.inner.upgrade() {
            inner.subscribers.borrow_mut().retain(|(id, _)| *id != self.id);
        }
    }
}

/// Re-renders the component whenever a search changes.
#[hook]
pub(crate) fn use_searches(searches: &Searches) {
    let update = use_force_update();
    use_effect_with(searches.clone(), move |searches| {
        let subscription = searches.subscribe(Callback::from(move |()| update.force_update()));
        move || drop(subscription)
    });
}
