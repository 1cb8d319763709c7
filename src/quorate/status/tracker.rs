//! Keeps the summary and the status of a live run, and computes them only when they can have changed.

use super::{LiveStep, Now, Status};
use crate::model::late::{Functions, Late};
use crate::model::picture::Layout;
use crate::scenario::Scenario;
use crate::sim::{Cluster, Frame};
use crate::verdict::{Recent, RunSummary};

/// The code that the first download of the page does without.
struct Later {
    follow: fn(&mut Tracker, &Scenario, &Layout, &dyn Cluster, &Frame) -> Option<Status>,
    describe: fn(&Layout, &dyn Cluster, &Frame) -> Option<LiveStep>,
}

impl Functions for Later {
    const TABLE: &'static Self = &Self { follow: Tracker::follow, describe: super::steps::describe };
}

static LATER: Late<Later> = Late::empty();

/// Makes the status available in a page that is split into parts.
pub fn fill() {
    LATER.fill();
}

#[derive(Default)]
pub(crate) struct Tracker {
    recent: Option<Recent>,
    status: Option<Status>,
    /// The event that the status is about, and whether a violation happens just then; `None` if the run was replaced.
    key: Option<(u32, bool)>,
}

impl Tracker {
    pub(crate) const fn status(&self) -> Option<&Status> {
        self.status.as_ref()
    }

    pub(crate) fn summary(&self) -> Option<&RunSummary> {
        Some(&self.recent.as_ref()?.summary)
    }

    /// Notes that the run is being replaced. The old status stays until the new run is there.
    pub(crate) const fn invalidate(&mut self) {
        self.key = None;
    }

    /// Follows the run to a moment, and returns the previous status if the sentences have changed.
    pub(crate) fn update(
        &mut self,
        scenario: &Scenario,
        layout: &Layout,
        run: &dyn Cluster,
        frame: &Frame,
    ) -> Option<Status> {
        (LATER.get()?.follow)(self, scenario, layout, run, frame)
    }

    /// The step at a moment, if there is one.
    pub(crate) fn step(layout: &Layout, run: &dyn Cluster, frame: &Frame) -> Option<LiveStep> {
        (LATER.get()?.describe)(layout, run, frame)
    }

    /// Brings back the status that this moment had before the run grew.
    pub(crate) fn restore(&mut self, status: Status) {
        self.status = Some(status);
    }

    fn follow(
        &mut self,
        scenario: &Scenario,
        layout: &Layout,
        run: &dyn Cluster,
        frame: &Frame,
    ) -> Option<Status> {
        self.recent.take_if(|_| self.key.is_none());
        let recent = self.recent.get_or_insert_default();
        let key = Some((frame.event, run.violations().iter().any(|violation| violation.at == frame.at)));
        if !recent.follow(run, frame.at) && self.key == key {
            return None;
        }
        let now = Now { scenario, layout, run, frame, summary: &recent.summary, window: &recent.window };
        let facts = now.facts();
        let [headline, detail] = now.wording(&facts);
        let is_same =
            self.status.as_ref().is_some_and(|old| old.headline == headline && old.detail == detail);
        self.key = key;
        self.status
            .replace(Status { headline, detail, suggestion: now.suggestion(&facts), facts })
            .filter(|_| !is_same)
    }
}
