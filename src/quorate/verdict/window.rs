//! A sliding window over a run, which makes the cost of summarising a live run independent of its length.

use crate::model::Time;
use crate::sim::{RecordDetail, RecordKind, SimulatedRun, WritePathChange};

/// The number of requests sent before the window that are still included, because they may be waiting for a reply.
const REQUESTS_KEPT_BEFORE_WINDOW: usize = 8;

/// The part of a run after a start time, plus the earlier records and write paths needed to reconstruct the state
/// at that time. The default window is the whole run.
#[derive(Clone, Debug, Default)]
pub(crate) struct SummaryWindow {
    pub(crate) from: Time,
    /// Whether any node was a leader before the window.
    pub(crate) had_earlier_leader: bool,
    first_record: usize,
    first_write_path: usize,
    /// The trace indices of the records from before the window that are still needed: all faults, and each node's
    /// last role change and last crash.
    earlier_records: Vec<usize>,
    /// For each node, the last change before the window to what it needs to acknowledge a write, as an index into
    /// the run's `write_paths`.
    earlier_write_paths: Vec<usize>,
}

impl SummaryWindow {
    /// Moves the start of the window. Moving it forward only reads the records in between.
    pub(crate) fn move_to(&mut self, run: &dyn SimulatedRun, from: Time) {
        if from < self.from {
            *self = Self::default();
        }
        let (records, paths) = (run.trace().records(), run.write_paths());
        let first_record = records.partition_point(|record| record.at() < from);
        let first_path = paths.partition_point(|change| change.at < from);
        for index in run.trace().select(
            self.first_record..first_record,
            &[RecordKind::Fault, RecordKind::Role, RecordKind::Crash],
            &[],
        ) {
            let new = &records[index];
            self.had_earlier_leader |= matches!(new.detail(), RecordDetail::Role { leads: true, .. });
            self.earlier_records.retain(|old| {
                new.kind == RecordKind::Fault
                    || (records[*old].kind, records[*old].node) != (new.kind, new.node)
            });
            self.earlier_records.push(index);
        }
        for index in self.first_write_path..first_path {
            self.earlier_write_paths.retain(|old| paths[*old].node != paths[index].node);
            self.earlier_write_paths.push(index);
        }
        (self.from, self.first_record, self.first_write_path) = (from, first_record, first_path);
    }

    /// Returns the trace indices of the window's records of the given kinds, up to the index `end`.
    pub(super) fn record_indices(
        &self,
        run: &dyn SimulatedRun,
        kinds: &[RecordKind],
        end: usize,
    ) -> Vec<usize> {
        let earlier = self
            .earlier_records
            .iter()
            .copied()
            .filter(|index| kinds.contains(&run.trace().records()[*index].kind));
        earlier.chain(run.trace().select(self.first_record..end.max(self.first_record), kinds, &[])).collect()
    }

    pub(super) fn write_paths<'a>(
        &self,
        run: &'a dyn SimulatedRun,
    ) -> impl Iterator<Item = &'a WritePathChange> {
        let all = run.write_paths();
        self.earlier_write_paths.iter().map(|index| &all[*index]).chain(&all[self.first_write_path..])
    }

    /// Returns the history index of the window's first request.
    pub(super) fn first_request(&self, run: &dyn SimulatedRun) -> usize {
        run.history()
            .operations()
            .partition_point(|one| one.called < self.from)
            .saturating_sub(REQUESTS_KEPT_BEFORE_WINDOW)
    }

    pub(super) fn timeouts<'a>(&self, run: &'a dyn SimulatedRun) -> &'a [crate::sim::TimedOutAttempt] {
        let all = run.history().timeouts();
        &all[all.partition_point(|timeout| timeout.at < self.from)..]
    }
}
