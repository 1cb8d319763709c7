//! The order of the proposers: each validator has as many turns as it has stake, spread evenly.

use crate::model::NodeId;
use std::cmp::Reverse;
use std::sync::OnceLock;

/// CometBFT's weighted round-robin, for a fixed set of validators.
#[derive(Clone, Debug)]
pub(super) struct ProposerRotation {
    stakes: Box<[u8]>,
    /// One full cycle of proposers, after which all priorities are 0 again. Computed lazily.
    proposer_cycle: OnceLock<Vec<NodeId>>,
}

impl ProposerRotation {
    pub(super) fn new(stakes: &[u8]) -> Self {
        Self { stakes: stakes.into(), proposer_cycle: OnceLock::new() }
    }

    /// Returns the proposer at position `turns` in the rotation, which is the number of committed blocks plus the
    /// round number.
    pub(super) fn proposer(&self, turns: usize) -> NodeId {
        let period = self.proposer_cycle.get_or_init(|| {
            let (total, mut priorities) = (self.total_stake().max(1), vec![0; self.stakes.len()]);
            (0..total).map(|_| self.next_proposer(&mut priorities)).collect()
        });
        period[turns % period.len()]
    }

    /// Adds each validator's stake to its priority and returns the validator with the highest priority, preferring
    /// the first in a tie. That validator's priority is reduced by the total stake.
    pub(super) fn next_proposer(&self, priorities: &mut [i32]) -> NodeId {
        priorities.iter_mut().zip(&self.stakes).for_each(|(priority, stake)| *priority += i32::from(*stake));
        let highest = (0..priorities.len()).min_by_key(|node| Reverse(priorities[*node])).unwrap_or(0);
        priorities[highest] -= self.total_stake();
        NodeId::at(highest)
    }

    fn total_stake(&self) -> i32 {
        self.stakes.iter().copied().map(i32::from).sum()
    }
}
