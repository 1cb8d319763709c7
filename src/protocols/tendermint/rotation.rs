//! The order of the proposers: each validator has as many turns as it has stake, spread evenly.

use crate::model::NodeId;
use std::cmp::Reverse;
use std::sync::OnceLock;

/// CometBFT's weighted round-robin, for a fixed set of validators.
#[derive(Clone, Debug)]
pub(super) struct Rotation {
    stakes: Box<[u8]>,
    /// The turns until all priorities are 0 again. They are worked out when a run first needs them.
    period: OnceLock<Vec<NodeId>>,
}

impl Rotation {
    pub(super) fn new(stakes: &[u8]) -> Self {
        Self { stakes: stakes.into(), period: OnceLock::new() }
    }

    /// The proposer after this many turns. Each height takes a turn, and so does each further round.
    pub(super) fn proposer(&self, turns: usize) -> NodeId {
        let period = self.period.get_or_init(|| {
            let (total, mut priorities) = (self.total().max(1), vec![0; self.stakes.len()]);
            (0..total).map(|_| self.turn(&mut priorities)).collect()
        });
        period[turns % period.len()]
    }

    /// Every priority grows by its stake. The highest one, or the first of these, proposes and falls by the total.
    pub(super) fn turn(&self, priorities: &mut [i32]) -> NodeId {
        priorities.iter_mut().zip(&self.stakes).for_each(|(priority, stake)| *priority += i32::from(*stake));
        let highest = (0..priorities.len()).min_by_key(|node| Reverse(priorities[*node])).unwrap_or(0);
        priorities[highest] -= self.total();
        NodeId::at(highest)
    }

    fn total(&self) -> i32 {
        self.stakes.iter().copied().map(i32::from).sum()
    }
}
