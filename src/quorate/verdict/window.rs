//! A sliding window over a run, which makes the cost of summarising a live run independent of its length.

use crate::model::Time;
use crate::sim::{Cluster, Detail, Kind, PathChange};

/// The number of requests sent before the window that are still included, because they may be waiting for a reply.
const EARLIER_REQUESTS: usize = 8;

/// The part of a run after a start time, plus the earlier records and write paths needed to reconstruct the state
/// at that time. The default window is the whole run.
#[derive(Clone, Debug, Default)]
pub(crate) struct Window {
    pub(crate) from: Time,
    /// Whether any node was a leader before the window.
    pub(crate) has_led: bool,
    first_record: usize,
    first_path: usize,
    /// The trace indices of the records from before the window that are still needed: all faults, and each node's
    /// last role change and last crash.
    records: Vec<usize>,
    /// For each node, the last change before the window to what it needs to acknowledge a write, as an index into
    /// the run's `write_paths`.
    paths: Vec<usize>,
}

impl Window {
    /// Moves the start of the window. Moving it forward only reads the records in between.
    pub(crate) fn move_to(&mut self, run: &dyn Cluster, from: Time) {
        if from < self.from {
            *self = Self::default();
        }
        let (records, paths) = (run.trace().records(), run.write_paths());
        let first_record = records.partition_point(|record| record.at() < from);
        let first_path = paths.partition_point(|change| change.at < from);
        for index in
            run.trace().select(self.first_record..first_record, &[Kind::Fault, Kind::Role, Kind::Crash], &[])
        {
            let new = &records[index];
            self.has_led |= matches!(new.detail(), Detail::Role { leads: true, .. });
            self.records.retain(|old| {
                new.kind == Kind::Fault || (records[*old].kind, records[*old].node) != (new.kind, new.node)
            });
            self.records.push(index);
        }
        for index in self.first_path..first_path {
            self.paths.retain(|old| paths[*old].node != paths[index].node);
            self.paths.push(index);
        }
        (self.from, self.first_record, self.first_path) = (from, first_record, first_path);
    }

    /// Returns the trace indices of the window's records of the given kinds, up to the index `end`.
    pub(super) fn records(&self, run: &dyn Cluster, kinds: &[Kind], end: usize) -> Vec<usize> {
        let earlier =
            self.records.iter().copied().filter(|index| kinds.contains(&run.trace().records()[*index].kind));
        earlier.chain(run.trace().select(self.first_record..end.max(self.first_record), kinds, &[])).collect()
    }

    pub(super) fn paths<'a>(&self, run: &'a dyn Cluster) -> impl Iterator<Item = &'a PathChange> {
        let all = run.write_paths();
        self.paths.iter().map(|index| &all[*index]).chain(&all[self.first_path..])
    }

    /// Returns the history index of the window's first request.
    pub(super) fn first_request(&self, run: &dyn Cluster) -> usize {
        run.history()
            .operations()
            .partition_point(|one| one.called < self.from)
            .saturating_sub(EARLIER_REQUESTS)
    }

    pub(super) fn timeouts<'a>(&self, run: &'a dyn Cluster) -> &'a [crate::sim::Timeout] {
        let all = run.history().timeouts();
        &all[all.partition_point(|timeout| timeout.at < self.from)..]
    }
}
