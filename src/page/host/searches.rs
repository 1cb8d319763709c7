//! Manages the background searches, at most one of each kind. A search continues while its dialog is closed.

use crate::platform::dom;
use crate::platform::worker::{Heard, Job};
use quorate::scenario::Words;
use quorate::task::{CheckOrder, Order, Report};
use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};
use yew::prelude::*;

/// A kind of background search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// Find a schedule in which the open scenario violates a property.
    Find,
    /// Explore all states of a system.
    Explore,
    /// Check a history for linearizability.
    Check,
    /// Compare several protocols under the same conditions.
    Compare,
    /// Run the open scenario many times.
    Sweep,
}

impl Kind {
    /// All kinds, in display order.
    pub(crate) const ALL: [Self; 5] = [Self::Find, Self::Explore, Self::Check, Self::Compare, Self::Sweep];
}

/// Whether a search is still running, or how it ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stands {
    Going,
    /// The search ran to completion.
    Done,
    /// The user stopped the search.
    Cancelled,
    /// The search's web worker failed to start or crashed.
    Failed,
}

/// A search with its latest state.
#[derive(Clone)]
pub(crate) struct Search {
    /// The request that was sent to the worker.
    pub(crate) order: Rc<Order>,
    /// The display name of the scenario, model or file that is being searched.
    pub(crate) subject: Rc<Words>,
    /// The latest progress report or result from the search's worker.
    pub(crate) report: Option<Rc<Report>>,
    /// For a protocol comparison, the downtime of each protocol measured so far.
    pub(crate) downtimes: Rc<[quorate::compare::Downtime]>,
    pub(crate) stands: Stands,
    /// The wall-clock time from the start of the search to the latest report, in ms.
    pub(crate) elapsed_ms: f64,
    /// The worker's elapsed time when its progress count last increased, in ms. It is used to compute a rate.
    pub(crate) counted_ms: f64,
    started: f64,
}

/// A handle to all background searches. Cloning is cheap, and two handles are equal if they refer to the same state.
#[derive(Clone, Default)]
pub(crate) struct Searches(Rc<Inner>);

#[derive(Default)]
struct Inner {
    slots: [Slot; 5],
    /// Whether a counterexample opens automatically when it is found.
    opens_failure: Cell<bool>,
    watchers: RefCell<Vec<(u32, Callback<()>)>>,
    next: Cell<u32>,
}

#[derive(Default)]
struct Slot {
    search: RefCell<Option<Search>>,
    job: RefCell<Option<Job>>,
    /// Whether the user has seen the result.
    seen: Cell<bool>,
}

impl PartialEq for Searches {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Searches {
    fn slot(&self, kind: Kind) -> &Slot {
        &self.0.slots[kind as usize]
    }

    /// Starts a search, which replaces the last one of its kind.
    pub(crate) fn start(&self, kind: Kind, order: Order, subject: Words) {
        self.start_with(kind, order, None, subject);
    }

    /// Starts checking the history in a file. Only the worker reads the file, because it may be large.
    pub(crate) fn check(
        &self,
        file: &web_sys::File,
        format: Option<&str>,
        model: Option<&str>,
        initial: Option<&str>,
    ) {
        let (format, model) = (format.map(str::to_owned), model.map(str::to_owned));
        let order = CheckOrder { text: String::new(), format, model };
        let order = Order::Check(initial.into_iter().fold(order, CheckOrder::with_initial));
        self.start_with(Kind::Check, order, Some(file), Words::new(file.name(), ""));
    }

    fn start_with(&self, kind: Kind, order: Order, file: Option<&web_sys::File>, subject: Words) {
        let slot = self.slot(kind);
        let inner: Weak<Inner> = Rc::downgrade(&self.0);
        let job = Job::start_with(&order, file, move |heard| {
            if let Some(inner) = inner.upgrade() {
                Self(inner).hear(kind, heard);
            }
        });
        let stands = if job.is_some() { Stands::Going } else { Stands::Failed };
        let (order, subject, started) = (Rc::new(order), Rc::new(subject), dom::now_ms());
        *slot.search.borrow_mut() = Some(Search {
            order,
            subject,
            report: None,
            downtimes: Rc::default(),
            stands,
            elapsed_ms: 0.0,
            counted_ms: 0.0,
            started,
        });
        slot.seen.set(false);
        // This drops the previous worker, which stops it.
        slot.job.replace(job);
        self.tell();
    }

    /// Stops a search, keeping its latest report.
    pub(crate) fn cancel(&self, kind: Kind) {
        self.end(kind, Stands::Cancelled);
        self.slot(kind).seen.set(true);
        self.tell();
    }

    fn end(&self, kind: Kind, stands: Stands) {
        let slot = self.slot(kind);
        slot.job.take();
        if let Some(search) = slot.search.borrow_mut().as_mut().filter(|one| one.stands == Stands::Going) {
            search.stands = stands;
            search.elapsed_ms = dom::now_ms() - search.started;
        }
    }

    fn hear(&self, kind: Kind, heard: Heard) {
        match heard {
            Heard::Failed => self.end(kind, Stands::Failed),
            Heard::Said(said, downtimes) => {
                if let Some(search) = self.slot(kind).search.borrow_mut().as_mut() {
                    search.elapsed_ms = dom::now_ms() - search.started;
                    if counted(&said.report) > search.report.as_deref().map_or(0, counted) {
                        search.counted_ms = said.ms.into();
                    }
                    (search.report, search.downtimes) = (Some(Rc::new(said.report)), downtimes.into());
                }
                if !said.goes_on {
                    self.end(kind, Stands::Done);
                } else if dom::is_hidden() {
                    // The report is stored and shown when the page becomes visible again.
                    return;
                }
            }
        }
        self.tell();
    }

    fn tell(&self) {
        let watchers: Vec<_> = self.0.watchers.borrow().iter().map(|(_, watcher)| watcher.clone()).collect();
        watchers.iter().for_each(|watcher| watcher.emit(()));
    }

    /// Returns whether a counterexample opens automatically when it is found.
    pub(crate) fn opens_failure(&self) -> bool {
        self.0.opens_failure.get()
    }

    pub(crate) fn set_opens_failure(&self, opens: bool) {
        self.0.opens_failure.set(opens);
    }

    /// Returns the latest state of the search of this kind.
    pub(crate) fn look(&self, kind: Kind) -> Option<Search> {
        self.slot(kind).search.borrow().clone()
    }

    /// Marks a search's result as seen, unless the search is still running.
    pub(crate) fn see(&self, kind: Kind) {
        let slot = self.slot(kind);
        let over = slot.search.borrow().as_ref().is_some_and(|search| search.stands != Stands::Going);
        if over && !slot.seen.replace(true) {
            self.tell();
        }
    }

    /// Returns the first search that is running or has an unseen result.
    pub(crate) fn notable(&self) -> Option<(Kind, Search)> {
        let unseen = |kind: &Kind| !self.slot(*kind).seen.get();
        Kind::ALL.into_iter().filter(unseen).find_map(|kind| Some((kind, self.look(kind)?)))
    }

    fn watch(&self, watcher: Callback<()>) -> Watching {
        let id = self.0.next.get();
        self.0.next.set(id.wrapping_add(1));
        self.0.watchers.borrow_mut().push((id, watcher));
        Watching { inner: Rc::downgrade(&self.0), id }
    }
}

/// Returns a report's measure of progress, such as the number of schedules tried.
fn counted(report: &Report) -> u64 {
    match report {
        Report::Find(find) => find.tried,
        Report::Explore(explore) => explore.generated,
        Report::Compare(compare) => u64::from(compare.part),
        Report::Sweep(sweep) => sweep.done,
        Report::Check(_)
        | Report::WhatIf(_)
        | Report::Systems(_)
        | Report::Strategy(_)
        | Report::Refused(_) => 0,
    }
}

struct Watching {
    inner: Weak<Inner>,
    id: u32,
}

impl Drop for Watching {
    fn drop(&mut self) {
        if let Some(inner) = self.inner.upgrade() {
            inner.watchers.borrow_mut().retain(|(id, _)| *id != self.id);
        }
    }
}

/// Re-renders the component whenever a search changes.
#[hook]
pub(crate) fn use_searches(searches: &Searches) {
    let update = use_force_update();
    use_effect_with(searches.clone(), move |searches| {
        let watching = searches.watch(Callback::from(move |()| update.force_update()));
        move || drop(watching)
    });
}
