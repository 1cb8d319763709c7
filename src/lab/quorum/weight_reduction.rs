//! Finds small weights that produce the same quorums as a set of large stakes.

use super::spec::THRESHOLD_MAX;
use super::stake::common_divisor;
use super::{Rule, Stake, WEIGHT_MAX};
use crate::model::{NODES_MAX, NodeId, NodeSet};

/// The work limit, in dynamic programming table entries, for each method of finding small weights that are
/// equivalent to large stakes.
const TABLE_ENTRIES_MAX: usize = 20_000_000;

/// The maximum number of times that [`SmallWeightSearch::learn_from_counterexamples`] adjusts its candidate weights. It
/// would otherwise never end if no suitable weights exist.
const WEIGHT_ADJUSTMENTS_MAX: usize = 5_000;

/// A rule that has exactly the same quorums as these stakes, in each phase. As in [`Rule::new`], a threshold of 0
/// counts as 1, and one above the total leaves its phase without a quorum.
///
/// Stakes up to [`WEIGHT_MAX`] are used unchanged. For larger stakes, the result is the smallest that a bounded
/// search finds, which may not be optimal. It is verified for all sets of nodes, and is the same on every machine.
///
/// Returns `None` if there are more than [`NODES_MAX`] nodes or the search gave up. In the latter case, suitable
/// weights may still exist, although they rarely do for more than about a dozen unrelated stakes.
///
/// ```
/// use quorate_lab::quorum::{Rule, Stake, small_weights};
/// let stakes = [4_000, 3_500, 901].map(Stake::new);
/// assert_eq!(small_weights(&stakes, &[Stake::new(4_201)]), Some(Rule::majority(3, 1)));
/// ```
#[must_use]
pub fn small_weights(stakes: &[Stake], thresholds: &[Stake]) -> Option<Rule> {
    if stakes.len() > NODES_MAX {
        return None;
    }
    let thresholds: Vec<u128> = thresholds.iter().map(|threshold| threshold.get().max(1)).collect();
    if let Some(weights) = try_into_weights(stakes.iter().map(|stake| stake.get())) {
        let beyond = weights.iter().copied().map(u32::from).sum::<u32>() + 1;
        let kept =
            |own: &u128| u32::try_from(*own).ok().filter(|own| *own <= THRESHOLD_MAX).unwrap_or(beyond);
        return Some(Rule::new(&weights, &thresholds.iter().map(kept).collect::<Vec<_>>()));
    }
    // Cap each stake at the largest threshold, because any excess has no effect and would distort the ratios.
    let enough = thresholds.iter().copied().max().unwrap_or(0);
    let stakes = stakes.iter().map(|stake| stake.get().min(enough)).collect();
    let mut search = SmallWeightSearch { stakes, thresholds, table_entries_computed: 0, best_rule: None };
    search.try_dividing_by_gcd();
    for step in [
        SmallWeightSearch::try_scaling,
        SmallWeightSearch::learn_from_counterexamples,
        SmallWeightSearch::try_decrementing,
    ] {
        search.table_entries_computed = 0;
        step(&mut search);
    }
    search.best_rule
}

fn try_into_weights(numbers: impl Iterator<Item = u128>) -> Option<Vec<u8>> {
    numbers.map(|number| u8::try_from(number).ok()).collect()
}

/// Returns the key by which weights are compared: the largest weight, then the total. Smaller is better.
fn max_and_total_weight(weights: &[u8]) -> (u8, usize) {
    (weights.iter().copied().max().unwrap_or(0), weights.iter().copied().map(usize::from).sum())
}

/// Proof that candidate weights are wrong, because a quorum weighs no more than a non-quorum.
struct WeightCounterexample {
    quorum: NodeSet,
    non_quorum: NodeSet,
}

/// The sets with the least and the most stake among all sets of a given weight.
#[derive(Clone, Copy)]
struct StakeExtremes {
    min_stake_set: (u128, NodeSet),
    max_stake_set: (u128, NodeSet),
}

struct SmallWeightSearch {
    stakes: Vec<u128>,
    thresholds: Vec<u128>,
    table_entries_computed: usize,
    best_rule: Option<Rule>,
}

impl SmallWeightSearch {
    /// Tries the stakes divided by their greatest common divisor.
    fn try_dividing_by_gcd(&mut self) {
        let divisor = common_divisor(&self.stakes);
        if let Some(weights) = try_into_weights(self.stakes.iter().map(|stake| stake / divisor)) {
            self.try_weights(&weights);
        }
    }

    /// Tries scaling and rounding the stakes, from coarse to fine.
    fn try_scaling(&mut self) {
        let largest = self.stakes.iter().copied().max().unwrap_or(0).max(1);
        for top in 1..=u128::from(self.max_useful_weight()) {
            let rounded = self.stakes.iter().map(|stake| (stake * top + largest / 2) / largest);
            if self.table_entries_computed > TABLE_ENTRIES_MAX
                || try_into_weights(rounded).is_some_and(|own| self.try_weights(&own).is_none())
            {
                return;
            }
        }
    }

    /// Learns weights from counterexamples, as a perceptron does. This finds what rounding loses, such as a tiny stake
    /// that breaks a tie.
    fn learn_from_counterexamples(&mut self) {
        let mut order: Vec<usize> = (0..self.stakes.len()).collect();
        order.sort_by_key(|node| self.stakes[*node]);
        let mut weights = vec![0u8; order.len()];
        for _ in 0..WEIGHT_ADJUSTMENTS_MAX {
            let Some(WeightCounterexample { quorum, non_quorum }) = self.try_weights(&weights) else {
                return;
            };
            let moved = |(node, weight): (NodeId, &u8)| {
                weight.saturating_add_signed(
                    i8::from(quorum.contains(node)) - i8::from(non_quorum.contains(node)),
                )
            };
            let mut next: Vec<u8> = NodeId::all(order.len()).zip(&weights).map(moved).collect();
            // More stake never needs less weight, so sorting only brings the weights closer to a solution.
            next.sort_unstable();
            order.iter().zip(next).for_each(|(node, weight)| weights[*node] = weight);
            if self.table_entries_computed > TABLE_ENTRIES_MAX
                || max_and_total_weight(&weights).0 > self.max_useful_weight()
            {
                return;
            }
        }
    }

    /// Repeatedly decrements the weights of all nodes with the same stake, as long as the quorums stay the same.
    fn try_decrementing(&mut self) {
        let mut stakes = self.stakes.clone();
        stakes.sort_unstable();
        stakes.dedup();
        loop {
            let before = self.best_rule.clone();
            for stake in &stakes {
                let Some(best) =
                    self.best_rule.as_ref().filter(|_| self.table_entries_computed <= TABLE_ENTRIES_MAX)
                else {
                    return;
                };
                let less = |(weight, own): (&u8, &u128)| weight.saturating_sub(u8::from(own == stake));
                self.try_weights(&best.weights().iter().zip(&self.stakes).map(less).collect::<Vec<_>>());
            }
            if self.best_rule == before {
                return;
            }
        }
    }

    /// The largest weight that is still worth trying.
    fn max_useful_weight(&self) -> u8 {
        self.best_rule.as_ref().map_or(WEIGHT_MAX, |best| max_and_total_weight(best.weights()).0)
    }

    /// Tests candidate weights, and keeps them if they are correct and the smallest so far. Returns a
    /// counterexample if they are wrong.
    fn try_weights(&mut self, weights: &[u8]) -> Option<WeightCounterexample> {
        let by_weight = self.stake_extremes_by_weight(weights);
        let thresholds: Result<Vec<u32>, _> =
            self.thresholds.iter().map(|own| find_equivalent_threshold(&by_weight, *own)).collect();
        if let Ok(thresholds) = &thresholds
            && self
                .best_rule
                .as_ref()
                .is_none_or(|best| max_and_total_weight(weights) < max_and_total_weight(best.weights()))
        {
            self.best_rule = Some(Rule::new(weights, thresholds));
        }
        thresholds.err()
    }

    /// Returns the sets with the least and most stake for each weight from 0 to the total, or `None` where no set
    /// has that weight.
    fn stake_extremes_by_weight(&mut self, weights: &[u8]) -> Vec<Option<StakeExtremes>> {
        let mut table = vec![Some(StakeExtremes {
            min_stake_set: (0, NodeSet::EMPTY),
            max_stake_set: (0, NodeSet::EMPTY),
        })];
        for ((node, weight), stake) in NodeId::all(weights.len()).zip(weights).zip(&self.stakes) {
            let (before, weight) = (table.len(), usize::from(*weight));
            let joined = |(sum, set): (u128, NodeSet)| (sum + stake, set.or(NodeSet::only(node)));
            table.resize(before + weight, None);
            self.table_entries_computed += before;
            for sum in (0..before).rev() {
                let Some(without) = table[sum] else { continue };
                let (min_stake_set, max_stake_set) =
                    (joined(without.min_stake_set), joined(without.max_stake_set));
                let known = table[sum + weight].get_or_insert(StakeExtremes { min_stake_set, max_stake_set });
                if min_stake_set.0 < known.min_stake_set.0 {
                    known.min_stake_set = min_stake_set;
                }
                if max_stake_set.0 > known.max_stake_set.0 {
                    known.max_stake_set = max_stake_set;
                }
            }
        }
        table
    }
}

/// Finds the weight threshold that accepts exactly the same sets as the stake threshold.
fn find_equivalent_threshold(
    by_weight: &[Option<StakeExtremes>],
    threshold: u128,
) -> Result<u32, WeightCounterexample> {
    let sets = || by_weight.iter().enumerate().filter_map(|(weight, sets)| Some((weight, sets.as_ref()?)));
    let Some((needed, lightest)) = sets().find(|(_, sets)| sets.max_stake_set.0 >= threshold) else {
        return Ok(by_weight.len() as u32);
    };
    match sets().rfind(|(weight, sets)| *weight >= needed && sets.min_stake_set.0 < threshold) {
        Some((_, heaviest)) => Err(WeightCounterexample {
            quorum: lightest.max_stake_set.1,
            non_quorum: heaviest.min_stake_set.1,
        }),
        None => Ok(needed as u32),
    }
}
