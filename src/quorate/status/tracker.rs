//! Caches the summary and status of a live run, and recomputes them only when they may have changed.

use super::{LiveStep, Now, Status};
use crate::model::late::{Functions, Late};
use crate::model::picture::Layout;
use crate::scenario::Scenario;
use crate::sim::{Cluster, Frame};
use crate::verdict::{Recent, RunSummary};

/// Lazily loaded functions that are not in the initial wasm download.
struct Later {
    follow: fn(&mut Tracker, &Scenario, &Layout, &dyn Cluster, &Frame) -> Option<Status>,
    describe: fn(&Layout, &dyn Cluster, &Frame) -> Option<LiveStep>,
}

impl Functions for Later {
    const TABLE: &'static Self = &Self { follow: Tracker::follow, describe: super::steps::describe };
}

static LATER: Late<Later> = Late::empty();

/// Registers the status functions in a build whose wasm is split into parts.
pub fn fill() {
    LATER.fill();
}

#[derive(Default)]
pub(crate) struct Tracker {
    recent: Option<Recent>,
    status: Option<Status>,
    /// The event for which the status was computed, and whether a violation happens at that time. It is `None`
    /// after the run is replaced.
    key: Option<(u32, bool)>,
}

impl Tracker {
    pub(crate) const fn status(&self) -> Option<&Status> {
        self.status.as_ref()
    }

    pub(crate) fn summary(&self) -> Option<&RunSummary> {
        Some(&self.recent.as_ref()?.summary)
    }

    /// Marks the status as outdated because the run is being replaced. The old status is kept until the new run is
    /// ready.
    pub(crate) const fn invalidate(&mut self) {
        self.key = None;
    }

    /// Updates the status for `frame`, and returns the previous status if its text has changed.
    pub(crate) fn update(
        &mut self,
        scenario: &Scenario,
        layout: &Layout,
        run: &dyn Cluster,
        frame: &Frame,
    ) -> Option<Status> {
        (LATER.get()?.follow)(self, scenario, layout, run, frame)
    }

    /// Describes the presentation step at `frame`, if there is one.
    pub(crate) fn step(layout: &Layout, run: &dyn Cluster, frame: &Frame) -> Option<LiveStep> {
        (LATER.get()?.describe)(layout, run, frame)
    }

    /// Restores the status that was displayed before the run was extended.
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
