//! Searches step by step for an order that explains the answers to clients.

use crate::check::linear::{Clients, Following, Model, SoFar};
use crate::model::Time;
use crate::sim::History;

/// An order of the operations of a run, as far as there is one.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Known {
    /// The operations, by index in the history, in the order in which they take effect.
    pub order: Vec<u32>,
    /// For each operation, when it takes effect, in µs; `None` if it does not.
    pub points: Vec<Option<u64>>,
    /// A set of operations that no order explains.
    pub unordered: Vec<u32>,
    /// The first answer that no order explains: its operation and its time.
    pub stuck: Option<(u32, Time)>,
}

/// A search for an order that has not finished.
pub struct Ordering {
    model: Model,
    following: Following,
    /// The operations that do not fit, once known. The search then continues for an order of everything
    /// before them.
    known: Known,
}

impl Ordering {
    /// Starts to search for an order of the operations in `history` up to a time; `model` says what kind of
    /// object they are applied to.
    #[must_use]
    pub fn new(model: Model, history: &History, until: Time) -> Self {
        Self { model, following: Following::new(model, history, until), known: Known::default() }
    }

    /// Continues the search by this many calls and answers. Returns the order when it is found. The history
    /// must be the same as before.
    pub fn advance(&mut self, history: &History, events: usize) -> Option<Known> {
        let is_late = self.following.advance(history, events);
        let clients: &Clients = self.following.clients();
        if self.known.stuck.is_none() && clients.run().so_far() == SoFar::Not {
            let failure = clients.run().failure()?;
            let stuck = history.operations().get(failure.stuck as usize);
            let until = stuck.and_then(|operation| operation.returned).map_or(Time(0), |(at, ..)| at);
            (self.known.unordered, self.known.stuck) = (failure.unordered, Some((failure.stuck, until)));
            // An order exists for everything before the answer that does not fit.
            self.following = Following::new(self.model, history, Time(until.0.saturating_sub(1)));
            return None;
        }
        is_late.then(|| {
            let (order, points) = (clients.run().order(), clients.run().points());
            Known { order, points, ..std::mem::take(&mut self.known) }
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
                let mut ordering = Ordering::new(model, run.history(), run.end());
                std::iter::repeat_with(|| ordering.advance(run.history(), events)).flatten().next()
            };
            let whole = order(usize::MAX).expect("it comes to its end");
            assert_eq!(whole.stuck.is_some(), is_broken, "{id}");
            assert!(!whole.order.is_empty() && order(7) == Some(whole), "{id}");
        }
    }
}
