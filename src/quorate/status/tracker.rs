//! Caches the summary and status of a live run, and recomputes them only when they may have changed.

use super::earlier::prepend_earlier;
use super::{LiveFigures, LiveStatus, LiveStep, StatusContext};
use crate::model::Time;
use crate::model::late::{FunctionTable, LazyTable};
use crate::model::picture::Layout;
use crate::scenario::{LocalizedText, Scenario};
use crate::sim::{Frame, SimulatedRun};
use crate::verdict::{Elections, RecentSummary, RunSummary};
use std::cell::OnceCell;

/// Lazily loaded functions that are not in the initial wasm download.
struct StatusFunctions {
    update_status:
        fn(&mut StatusTracker, &Scenario, &Layout, &dyn SimulatedRun, &Frame) -> Option<LiveStatus>,
    describe_step: fn(&Layout, &dyn SimulatedRun, &Frame) -> Option<LiveStep>,
}

impl FunctionTable for StatusFunctions {
    const TABLE: &'static Self =
        &Self { update_status: StatusTracker::recompute_status, describe_step: super::steps::describe };
}

static STATUS_FUNCTIONS: LazyTable<StatusFunctions> = LazyTable::empty();

/// Registers the status functions in a build whose wasm is split into parts.
pub fn fill() {
    STATUS_FUNCTIONS.register();
    crate::view::register_round_describer();
}

#[derive(Default)]
pub(crate) struct StatusTracker {
    recent_summary: Option<RecentSummary>,
    /// A summary of the whole run, which is computed on demand, and at most once for each position of the window.
    whole_summary: OnceCell<RunSummary>,
    elections: Elections,
    lost_guarantee: Option<LocalizedText>,
    status: Option<LiveStatus>,
    /// The event for which the status was computed, and whether a violation happens at that time. It is `None`
    /// after the run is replaced.
    cache_key: Option<(u32, bool)>,
    /// The figures before the latest changes, with their time.
    earlier_figures: Option<(Time, LiveFigures)>,
    /// The index of the current change of weights, with the warning about its quorums.
    overlap_risk: Option<(usize, Option<LocalizedText>)>,
}

impl StatusTracker {
    pub(crate) const fn status(&self) -> Option<&LiveStatus> {
        self.status.as_ref()
    }

    /// Returns a summary of `run` since `from`, as it was known at `until`.
    pub(crate) fn summary_between(
        &self,
        run: &dyn SimulatedRun,
        from: Time,
        until: Time,
    ) -> Option<RunSummary> {
        let recent = self.recent_summary.as_ref()?;
        let (mut summary, start) = (recent.summary.clipped_to(from, until), recent.window.from);
        let is_cut = summary.outages.first().is_some_and(|outage| outage.start_time() <= start);
        if start > Time(0) && (from < start || is_cut) {
            let whole = self.whole_summary.get_or_init(|| RunSummary::without_recovery_check(run));
            prepend_earlier(&mut summary, whole.clipped_to(from, until), start);
        }
        Some(summary)
    }

    /// Marks the status as outdated because the run is being replaced. The old status is kept until the new run is
    /// ready.
    pub(crate) const fn invalidate(&mut self) {
        self.cache_key = None;
    }

    /// Updates the status for `frame`, and returns the previous status if its text has changed.
    pub(crate) fn update(
        &mut self,
        scenario: &Scenario,
        layout: &Layout,
        run: &dyn SimulatedRun,
        frame: &Frame,
    ) -> Option<LiveStatus> {
        (STATUS_FUNCTIONS.get()?.update_status)(self, scenario, layout, run, frame)
    }

    /// Describes the presentation step at `frame`, if there is one.
    pub(crate) fn describe_step(layout: &Layout, run: &dyn SimulatedRun, frame: &Frame) -> Option<LiveStep> {
        (STATUS_FUNCTIONS.get()?.describe_step)(layout, run, frame)
    }

    /// Restores the status that was displayed before the run was extended.
    pub(crate) fn restore(&mut self, status: LiveStatus) {
        self.status = Some(status);
    }

    fn recompute_status(
        &mut self,
        scenario: &Scenario,
        layout: &Layout,
        run: &dyn SimulatedRun,
        frame: &Frame,
    ) -> Option<LiveStatus> {
        if self.cache_key.is_none() {
            (self.recent_summary, self.earlier_figures, self.overlap_risk) = Default::default();
            (self.elections, self.lost_guarantee) =
                (Elections::default(), scenario.describe_lost_guarantee());
        }
        let recent = self.recent_summary.get_or_insert_default();
        let key = Some((frame.event, run.violations().iter().any(|violation| violation.at == frame.at)));
        let window_start = recent.window.from;
        if !recent.update(run, frame.at) && self.cache_key == key {
            return None;
        }
        if self.cache_key.is_none() || window_start != recent.window.from {
            self.whole_summary.take();
        }
        self.elections.update(run);
        let now = StatusContext {
            scenario,
            layout,
            run,
            frame,
            summary: &recent.summary,
            window: &recent.window,
            elections: &self.elections,
            lost_guarantee: self.lost_guarantee.as_ref(),
        };
        let facts = now.collect_facts();
        let [headline, detail] = now.headline_and_detail(&facts);
        let is_same =
            self.status.as_ref().is_some_and(|old| old.headline == headline && old.detail == detail);
        self.cache_key = key;
        self.earlier_figures = now.time_before_changes().map(|at| {
            self.earlier_figures.filter(|(known, _)| *known == at).unwrap_or_else(|| (at, now.figures_at(at)))
        });
        self.overlap_risk = now.current_change().map(|current| {
            let known = self.overlap_risk.take().filter(|(index, _)| *index == current.index);
            known.unwrap_or_else(|| (current.index, now.describe_overlap_risk(current.change)))
        });
        let status = LiveStatus {
            headline,
            detail,
            suggestions: now.suggestions(&facts),
            earlier_figures: self.earlier_figures.map(|(_, figures)| figures),
            change_note: now
                .change_note(facts.state, self.overlap_risk.as_ref().and_then(|(_, risk)| risk.as_ref())),
            facts,
        };
        self.status.replace(status).filter(|_| !is_same)
    }
}
