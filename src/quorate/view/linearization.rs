//! Incrementally searches for a linearization, which is an order of the operations that is consistent with the
//! replies to clients.

use crate::check::linear::{ClientHistoryChecker, IncrementalHistoryCheck, Model, OnlineVerdict};
use crate::model::Time;
use crate::sim::History;

/// A linearization of a run's operations, up to the first reply that cannot be linearized.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PartialLinearization {
    /// The operations, by index in the history, in the order in which they take effect.
    pub order: Vec<u32>,
    /// The linearization point of each operation in µs, or `None` if the operation does not take effect.
    pub points: Vec<Option<u64>>,
    /// A set of operations that cannot be linearized.
    pub unordered: Vec<u32>,
    /// The operation index and time of the first reply that cannot be linearized.
    pub stuck: Option<(u32, Time)>,
}

/// An incremental search for a linearization.
pub struct LinearizationFinder {
    model: Model,
    checker: IncrementalHistoryCheck,
    /// Holds the non-linearizable operations once they are found. The search then restarts to linearize everything
    /// before them.
    partial_result: PartialLinearization,
}

impl LinearizationFinder {
    /// Starts a search over the operations in `history` up to the time `until`. `model` specifies the kind of
    /// object that they operate on.
    #[must_use]
    pub fn new(model: Model, history: &History, until: Time) -> Self {
        Self {
            model,
            checker: IncrementalHistoryCheck::new(model, history, until),
            partial_result: PartialLinearization::default(),
        }
    }

    /// Processes up to `events` more calls and replies, and returns the result once the search has finished. Every
    /// call must pass the same history.
    pub fn advance(&mut self, history: &History, events: usize) -> Option<PartialLinearization> {
        let is_finished = self.checker.advance(history, events);
        let clients: &ClientHistoryChecker = self.checker.clients();
        if self.partial_result.stuck.is_none() && clients.run().so_far() == OnlineVerdict::Not {
            let failure = clients.run().failure()?;
            let stuck = history.operations().get(failure.stuck as usize);
            let until = stuck.and_then(|operation| operation.returned).map_or(Time(0), |(at, ..)| at);
            (self.partial_result.unordered, self.partial_result.stuck) =
                (failure.unordered, Some((failure.stuck, until)));
            // Everything before the failing reply is linearizable.
            self.checker = IncrementalHistoryCheck::new(self.model, history, Time(until.0.saturating_sub(1)));
            return None;
        }
        is_finished.then(|| {
            let (order, points) = (clients.run().order(), clients.run().points());
            PartialLinearization { order, points, ..std::mem::take(&mut self.partial_result) }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::find;
    use crate::sim::Progress;

    #[test]
    fn slices_of_any_size_give_the_same() {
        for (id, is_broken) in [("raft/leader-crash", false), ("abd/no-write-back", true)] {
            let scenario = find(id).expect("a scenario of the gallery");
            let mut run = scenario.run();
            while run.advance(10_000) == Progress::Running {}
            let model =
                scenario.entry.model_in(&scenario.settings, run.plan(), run.end()).expect("registers");
            let order = |events| {
                let mut ordering = LinearizationFinder::new(model, run.history(), run.end());
                std::iter::repeat_with(|| ordering.advance(run.history(), events)).flatten().next()
            };
            let whole = order(usize::MAX).expect("it comes to its end");
            assert_eq!(whole.stuck.is_some(), is_broken, "{id}");
            assert!(!whole.order.is_empty() && order(7) == Some(whole), "{id}");
        }
    }
}
