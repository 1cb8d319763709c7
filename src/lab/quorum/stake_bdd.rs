//! A binary decision diagram (BDD) for one threshold over stakes, used to count quorums exactly.
//!
//! The levels are the nodes, from heaviest to lightest. A state represents all amounts of missing stake that the
//! remaining nodes can supply in the same ways, so the diagram's size depends on how varied the stakes are, not on
//! how large. Unlike [`bdd`](super::bdd), this is not limited by the capacity of a
//! [`NodeSet`](crate::model::NodeSet).

use super::count::BigCount;
use crate::model::CompactSort;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The maximum number of vertices (states) in a stake BDD. Construction fails if more are needed.
const STATES_MAX: usize = 400_000;

/// The maximum number of additions when counting quorums by size.
const QUORUM_COUNT_ADDITIONS_MAX: usize = 2_000_000;

/// The index, in every BDD level, of the terminal state in which the remaining nodes cannot complete a quorum.
const STATE_QUORUM_IMPOSSIBLE: usize = 0;
const STATE_QUORUM_REACHED: usize = 1;

/// More than any sum of stakes.
const INFINITE_STAKE: i128 = i128::MAX / 2;

pub(super) struct StakeBdd {
    /// The node that each level decides on.
    node_order: Vec<usize>,
    /// The states of each level. Each state holds its successors in the next level, first without the level's node
    /// and then with it.
    levels: Vec<Vec<[usize; 2]>>,
    root: usize,
}

/// A BDD vertex (state), and the range of stake still needed for a quorum that the vertex represents.
#[derive(Clone, Copy)]
struct MissingStakeRange {
    state: usize,
    from: i128,
    to: i128,
}

struct StakeBddBuilder {
    stakes: Vec<i128>,
    levels: Vec<Vec<[usize; 2]>>,
    /// For each BDD level, the range of missing stake that each vertex represents, keyed by the range's upper bound.
    ranges_by_level: Vec<BTreeMap<i128, MissingStakeRange>>,
    remaining_state_budget: usize,
}

impl StakeBddBuilder {
    /// Finds or creates the state in which `missing` stake is still needed at `level`. `rest` is the total stake of
    /// the nodes from that level onwards.
    fn get_or_build_state(&mut self, level: usize, rest: i128, missing: i128) -> Option<MissingStakeRange> {
        if missing <= 0 {
            return Some(MissingStakeRange { state: STATE_QUORUM_REACHED, from: -INFINITE_STAKE, to: 0 });
        }
        if missing > rest {
            return Some(MissingStakeRange {
                state: STATE_QUORUM_IMPOSSIBLE,
                from: rest + 1,
                to: INFINITE_STAKE,
            });
        }
        if let Some((_, known)) =
            self.ranges_by_level[level].range(missing..).next().filter(|(_, span)| span.from <= missing)
        {
            return Some(*known);
        }
        self.remaining_state_budget = self.remaining_state_budget.checked_sub(1)?;
        let stake = self.stakes[level];
        let without = self.get_or_build_state(level + 1, rest - stake, missing)?;
        let with = self.get_or_build_state(level + 1, rest - stake, missing - stake)?;
        let (from, to) = (without.from.max(with.from + stake), without.to.min(with.to + stake));
        let span = MissingStakeRange { state: self.levels[level].len(), from, to };
        self.levels[level].push([without.state, with.state]);
        self.ranges_by_level[level].insert(to, span);
        Some(span)
    }
}

impl StakeBdd {
    /// Builds the diagram for a threshold of at least 1, or returns `None` if it is too large.
    pub(crate) fn new(stakes: &[u128], threshold: u128) -> Option<Self> {
        let mut node_order: Vec<usize> = (0..stakes.len()).collect();
        node_order.compact_sort_by_key(|node| Reverse(stakes[*node]));
        let mut builder = StakeBddBuilder {
            stakes: node_order.iter().map(|node| stakes[*node] as i128).collect(),
            levels: vec![vec![[STATE_QUORUM_IMPOSSIBLE; 2], [STATE_QUORUM_REACHED; 2]]; node_order.len()],
            ranges_by_level: vec![BTreeMap::new(); node_order.len()],
            remaining_state_budget: STATES_MAX,
        };
        let root = builder.get_or_build_state(0, builder.stakes.iter().sum(), threshold as i128)?.state;
        Some(Self { node_order, levels: builder.levels, root })
    }

    /// The probability that a quorum is up, if each node is up with this probability.
    pub(crate) fn availability(&self, up: f64) -> f64 {
        let chances = self.levels.iter().rev().fold(vec![0.0, 1.0], |next, states| {
            states.iter().map(|[without, with]| (1.0 - up) * next[*without] + up * next[*with]).collect()
        });
        f64::min(chances[self.root], 1.0)
    }

    /// Returns each node's Banzhaf power index, as in [`power`](super::power()).
    pub(crate) fn voting_power(&self) -> Vec<f64> {
        // reached[level][state]: the number of sets of earlier nodes that lead to the state.
        let mut reached = vec![self.first_level_values(1.0)];
        for (level, states) in self.levels.iter().enumerate() {
            let mut next = vec![0.0; self.state_count(level + 1)];
            for (children, ways) in states.iter().zip(&reached[level]) {
                children.iter().for_each(|child| next[*child] += ways);
            }
            reached.push(next);
        }
        let mut swings = vec![0.0; self.node_order.len()];
        let mut quorums = vec![BigCount::default(), BigCount::one()];
        for (level, states) in self.levels.iter().enumerate().rev() {
            let turned = |([without, with], ways): (&[usize; 2], &f64)| {
                ways * quorums[*with].difference_as_f64(&quorums[*without])
            };
            swings[self.node_order[level]] = states.iter().zip(&reached[level]).map(turned).sum();
            let both = |[without, with]: &[usize; 2]| {
                let mut sum = quorums[*without].clone();
                sum += &quorums[*with];
                sum
            };
            quorums = states.iter().map(both).collect();
        }
        let all = swings.iter().sum::<f64>().max(1.0);
        swings.iter().map(|own| own / all).collect()
    }

    /// Returns the number of minimal quorums and the size of the largest. A set is minimal if and only if it first
    /// reaches the threshold with its lightest member, which is considered last.
    pub(crate) fn minimal_quorum_stats(&self) -> (BigCount, Option<usize>) {
        let mut found = (BigCount::default(), None);
        let mut sets = self.first_level_values((BigCount::one(), Some(0)));
        for (level, states) in self.levels.iter().enumerate() {
            let mut next = vec![(BigCount::default(), None); self.state_count(level + 1)];
            for (children, (count, largest)) in states.iter().zip(&sets).skip(STATE_QUORUM_REACHED + 1) {
                for (added, child) in children.iter().enumerate() {
                    let into = if *child == STATE_QUORUM_REACHED { &mut found } else { &mut next[*child] };
                    into.0 += count;
                    into.1 = into.1.max(largest.map(|size| size + added));
                }
            }
            sets = next;
        }
        found
    }

    /// Lists all minimal quorums, sorted by size and then by nodes. The caller must first check that there are not
    /// too many.
    pub(crate) fn minimal_quorums(&self) -> Vec<Vec<usize>> {
        let mut found = Vec::new();
        self.collect_minimal_quorums(0, self.root, &mut Vec::new(), &mut found);
        found.iter_mut().for_each(|quorum| quorum.compact_sort());
        found.compact_sort_by(|one, other| (one.len(), one).cmp(&(other.len(), other)));
        found
    }

    fn collect_minimal_quorums(
        &self,
        level: usize,
        state: usize,
        chosen: &mut Vec<usize>,
        found: &mut Vec<Vec<usize>>,
    ) {
        match state {
            STATE_QUORUM_IMPOSSIBLE => {}
            STATE_QUORUM_REACHED => found.push(chosen.clone()),
            _ => {
                let [without, with] = self.levels[level][state];
                self.collect_minimal_quorums(level + 1, without, chosen, found);
                chosen.push(self.node_order[level]);
                self.collect_minimal_quorums(level + 1, with, chosen, found);
                chosen.pop();
            }
        }
    }

    /// For each size from 0 on, the number of sets that contain a quorum; `None` if that takes too long.
    pub(crate) fn quorum_counts_by_size(&self) -> Option<Vec<BigCount>> {
        let mut sets = self.first_level_values(BTreeMap::from([(0, BigCount::one())]));
        let mut budget = QUORUM_COUNT_ADDITIONS_MAX;
        for (level, states) in self.levels.iter().enumerate() {
            let mut next = vec![BTreeMap::<usize, BigCount>::new(); self.state_count(level + 1)];
            for (children, by_size) in states.iter().zip(&sets).skip(STATE_QUORUM_IMPOSSIBLE + 1) {
                budget = budget.checked_sub(2 * by_size.len())?;
                for (added, child) in children.iter().enumerate() {
                    for (size, count) in by_size {
                        *next[*child].entry(size + added).or_default() += count;
                    }
                }
            }
            sets = next;
        }
        Some(
            (0..=self.node_order.len())
                .map(|size| sets[STATE_QUORUM_REACHED].remove(&size).unwrap_or_default())
                .collect(),
        )
    }

    /// Returns a value for each state of the first level: `value` for the root, and the default for the others.
    fn first_level_values<T: Clone + Default>(&self, value: T) -> Vec<T> {
        let mut values = vec![T::default(); self.state_count(0)];
        values[self.root] = value;
        values
    }

    fn state_count(&self, level: usize) -> usize {
        self.levels.get(level).map_or(STATE_QUORUM_REACHED + 1, Vec::len)
    }
}
