//! Finds small weights that produce the same quorums as a set of large stakes.

use super::spec::THRESHOLD_MAX;
use super::stake::common_divisor;
use super::{Rule, Stake, WEIGHT_MAX};
use crate::model::{NODES_MAX, NodeId, NodeSet};

/// The work limit, in dynamic programming table entries, for each method of finding small weights that are
/// equivalent to large stakes.
const EFFORT_MAX: usize = 20_000_000;

/// The maximum number of times that [`WeightSearch::learn_from_counterexamples`] adjusts its candidate weights. It
/// would otherwise never end if no suitable weights exist.
const CORRECTIONS_MAX: usize = 5_000;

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
    if let Some(weights) = fitting(stakes.iter().map(|stake| stake.get())) {
        let beyond = weights.iter().copied().map(u32::from).sum::<u32>() + 1;
        let kept =
            |own: &u128| u32::try_from(*own).ok().filter(|own| *own <= THRESHOLD_MAX).unwrap_or(beyond);
        return Some(Rule::new(&weights, &thresholds.iter().map(kept).collect::<Vec<_>>()));
    }
    // Cap each stake at the largest threshold, because any excess has no effect and would distort the ratios.
    let enough = thresholds.iter().copied().max().unwrap_or(0);
    let stakes = stakes.iter().map(|stake| stake.get().min(enough)).collect();
    let mut search = Search { stakes, thresholds, effort: 0, best: None };
    search.divide();
    for step in [Search::scale, Search::correct, Search::lower] {
        search.effort = 0;
        step(&mut search);
    }
    search.best
}

fn fitting(numbers: impl Iterator<Item = u128>) -> Option<Vec<u8>> {
    numbers.map(|number| u8::try_from(number).ok()).collect()
}

/// Returns the key by which weights are compared: the largest weight, then the total. Smaller is better.
fn size(weights: &[u8]) -> (u8, usize) {
    (weights.iter().copied().max().unwrap_or(0), weights.iter().copied().map(usize::from).sum())
}

/// Proof that candidate weights are wrong, because a quorum weighs no more than a non-quorum.
struct Counterexample {
    quorum: NodeSet,
    short: NodeSet,
}

/// The sets with the least and the most stake among all sets of a given weight.
#[derive(Clone, Copy)]
struct Extremes {
    least: (u128, NodeSet),
    most: (u128, NodeSet),
}

struct Search {
    stakes: Vec<u128>,
    thresholds: Vec<u128>,
    effort: usize,
    best: Option<Rule>,
}

impl Search {
    /// Tries the stakes divided by their greatest common divisor.
    fn divide(&mut self) {
        let divisor = common_divisor(&self.stakes);
        if let Some(weights) = fitting(self.stakes.iter().map(|stake| stake / divisor)) {
            self.offer(&weights);
        }
    }

    /// Tries scaling and rounding the stakes, from coarse to fine.
    fn scale(&mut self) {
        let largest = self.stakes.iter().copied().max().unwrap_or(0).max(1);
        for top in 1..=u128::from(self.top()) {
            let rounded = self.stakes.iter().map(|stake| (stake * top + largest / 2) / largest);
            if self.effort > EFFORT_MAX || fitting(rounded).is_some_and(|own| self.offer(&own).is_none()) {
                return;
            }
        }
    }

    /// Learns weights from counterexamples, as a perceptron does. This finds what rounding loses, such as a tiny stake
    /// that breaks a tie.
    fn correct(&mut self) {
        let mut order: Vec<usize> = (0..self.stakes.len()).collect();
        order.sort_by_key(|node| self.stakes[*node]);
        let mut weights = vec![0u8; order.len()];
        for _ in 0..CORRECTIONS_MAX {
            let Some(Counterexample { quorum, short }) = self.offer(&weights) else { return };
            let moved = |(node, weight): (NodeId, &u8)| {
                weight.saturating_add_signed(i8::from(quorum.contains(node)) - i8::from(short.contains(node)))
            };
            let mut next: Vec<u8> = NodeId::all(order.len()).zip(&weights).map(moved).collect();
            // More stake never needs less weight, so sorting only brings the weights closer to a solution.
            next.sort_unstable();
            order.iter().zip(next).for_each(|(node, weight)| weights[*node] = weight);
            if self.effort > EFFORT_MAX || size(&weights).0 > self.top() {
                return;
            }
        }
    }

    /// Repeatedly decrements the weights of all nodes with the same stake, as long as the quorums stay the same.
    fn lower(&mut self) {
        let mut stakes = self.stakes.clone();
        stakes.sort_unstable();
        stakes.dedup();
        loop {
            let before = self.best.clone();
            for stake in &stakes {
                let Some(best) = self.best.as_ref().filter(|_| self.effort <= EFFORT_MAX) else { return };
                let less = |(weight, own): (&u8, &u128)| weight.saturating_sub(u8::from(own == stake));
                self.offer(&best.weights().iter().zip(&self.stakes).map(less).collect::<Vec<_>>());
            }
            if self.best == before {
                return;
            }
        }
    }

    /// The largest weight that is still worth trying.
    fn top(&self) -> u8 {
        self.best.as_ref().map_or(WEIGHT_MAX, |best| size(best.weights()).0)
    }

    /// Tests candidate weights, and keeps them if they are correct and the smallest so far. Returns a
    /// counterexample if they are wrong.
    fn offer(&mut self, weights: &[u8]) -> Option<Counterexample> {
        let by_weight = self.extremes(weights);
        let thresholds: Result<Vec<u32>, _> =
            self.thresholds.iter().map(|own| separate(&by_weight, *own)).collect();
        if let Ok(thresholds) = &thresholds
            && self.best.as_ref().is_none_or(|best| size(weights) < size(best.weights()))
        {
            self.best = Some(Rule::new(weights, thresholds));
        }
        thresholds.err()
    }

    /// Returns the sets with the least and most stake for each weight from 0 to the total, or `None` where no set
    /// has that weight.
    fn extremes(&mut self, weights: &[u8]) -> Vec<Option<Extremes>> {
        let mut table = vec![Some(Extremes { least: (0, NodeSet::EMPTY), most: (0, NodeSet::EMPTY) })];
        for ((node, weight), stake) in NodeId::all(weights.len()).zip(weights).zip(&self.stakes) {
            let (before, weight) = (table.len(), usize::from(*weight));
            let joined = |(sum, set): (u128, NodeSet)| (sum + stake, set.or(NodeSet::only(node)));
            table.resize(before + weight, None);
            self.effort += before;
            for sum in (0..before).rev() {
                let Some(without) = table[sum] else { continue };
                let (least, most) = (joined(without.least), joined(without.most));
                let known = table[sum + weight].get_or_insert(Extremes { least, most });
                if least.0 < known.least.0 {
                    known.least = least;
                }
                if most.0 > known.most.0 {
                    known.most = most;
                }
            }
        }
        table
    }
}

/// Finds the weight threshold that accepts exactly the same sets as the stake threshold.
fn separate(by_weight: &[Option<Extremes>], threshold: u128) -> Result<u32, Counterexample> {
    let sets = || by_weight.iter().enumerate().filter_map(|(weight, sets)| Some((weight, sets.as_ref()?)));
    let Some((needed, lightest)) = sets().find(|(_, sets)| sets.most.0 >= threshold) else {
        return Ok(by_weight.len() as u32);
    };
    match sets().rfind(|(weight, sets)| *weight >= needed && sets.least.0 < threshold) {
        Some((_, heaviest)) => Err(Counterexample { quorum: lightest.most.1, short: heaviest.least.1 }),
        None => Ok(needed as u32),
    }
}
