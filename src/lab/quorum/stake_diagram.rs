//! A binary decision diagram (BDD) for one threshold over stakes, used to count quorums exactly.
//!
//! The levels are the nodes, from heaviest to lightest. A state represents all amounts of missing stake that the
//! remaining nodes can supply in the same ways, so the diagram's size depends on how varied the stakes are, not on
//! how large. Unlike [`bdd`](super::bdd), this is not limited by the capacity of a
//! [`NodeSet`](crate::model::NodeSet).

use super::count::Count;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The maximum number of vertices (states) in a stake BDD. Construction fails if more are needed.
const STATES_MAX: usize = 400_000;

/// The maximum number of additions when counting quorums by size.
const ADDITIONS_MAX: usize = 2_000_000;

/// The index, in every BDD level, of the terminal state in which the remaining nodes cannot complete a quorum.
const LOST: usize = 0;
const WON: usize = 1;

/// More than any sum of stakes.
const ENDLESS: i128 = i128::MAX / 2;

pub(super) struct StakeDiagram {
    /// The node that each level decides on.
    order: Vec<usize>,
    /// The states of each level. Each state holds its successors in the next level, first without the level's node
    /// and then with it.
    levels: Vec<Vec<[usize; 2]>>,
    root: usize,
}

/// A BDD vertex (state), and the range of stake still needed for a quorum that the vertex represents.
#[derive(Clone, Copy)]
struct Span {
    state: usize,
    from: i128,
    to: i128,
}

struct Builder {
    stakes: Vec<i128>,
    levels: Vec<Vec<[usize; 2]>>,
    /// For each BDD level, the range of missing stake that each vertex represents, keyed by the range's upper bound.
    spans: Vec<BTreeMap<i128, Span>>,
    room: usize,
}

impl Builder {
    /// Finds or creates the state in which `missing` stake is still needed at `level`. `rest` is the total stake of
    /// the nodes from that level onwards.
    fn span(&mut self, level: usize, rest: i128, missing: i128) -> Option<Span> {
        if missing <= 0 {
            return Some(Span { state: WON, from: -ENDLESS, to: 0 });
        }
        if missing > rest {
            return Some(Span { state: LOST, from: rest + 1, to: ENDLESS });
        }
        if let Some((_, known)) =
            self.spans[level].range(missing..).next().filter(|(_, span)| span.from <= missing)
        {
            return Some(*known);
        }
        self.room = self.room.checked_sub(1)?;
        let stake = self.stakes[level];
        let without = self.span(level + 1, rest - stake, missing)?;
        let with = self.span(level + 1, rest - stake, missing - stake)?;
        let (from, to) = (without.from.max(with.from + stake), without.to.min(with.to + stake));
        let span = Span { state: self.levels[level].len(), from, to };
        self.levels[level].push([without.state, with.state]);
        self.spans[level].insert(to, span);
        Some(span)
    }
}

impl StakeDiagram {
    /// Builds the diagram for a threshold of at least 1, or returns `None` if it is too large.
    pub fn new(stakes: &[u128], threshold: u128) -> Option<Self> {
        let mut order: Vec<usize> = (0..stakes.len()).collect();
        order.sort_by_key(|node| Reverse(stakes[*node]));
        let mut builder = Builder {
            stakes: order.iter().map(|node| stakes[*node] as i128).collect(),
            levels: vec![vec![[LOST; 2], [WON; 2]]; order.len()],
            spans: vec![BTreeMap::new(); order.len()],
            room: STATES_MAX,
        };
        let root = builder.span(0, builder.stakes.iter().sum(), threshold as i128)?.state;
        Some(Self { order, levels: builder.levels, root })
    }

    /// The probability that a quorum is up, if each node is up with this probability.
    pub fn availability(&self, up: f64) -> f64 {
        let chances = self.levels.iter().rev().fold(vec![0.0, 1.0], |next, states| {
            states.iter().map(|[without, with]| (1.0 - up) * next[*without] + up * next[*with]).collect()
        });
        f64::min(chances[self.root], 1.0)
    }

    /// Returns each node's Banzhaf power index, as in [`power`](super::power()).
    pub fn power(&self) -> Vec<f64> {
        // reached[level][state]: the number of sets of earlier nodes that lead to the state.
        let mut reached = vec![self.start(1.0)];
        for (level, states) in self.levels.iter().enumerate() {
            let mut next = vec![0.0; self.width(level + 1)];
            for (children, ways) in states.iter().zip(&reached[level]) {
                children.iter().for_each(|child| next[*child] += ways);
            }
            reached.push(next);
        }
        let mut swings = vec![0.0; self.order.len()];
        let mut quorums = vec![Count::default(), Count::one()];
        for (level, states) in self.levels.iter().enumerate().rev() {
            let turned = |([without, with], ways): (&[usize; 2], &f64)| {
                ways * quorums[*with].above(&quorums[*without])
            };
            swings[self.order[level]] = states.iter().zip(&reached[level]).map(turned).sum();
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
    pub fn minimal_profile(&self) -> (Count, Option<usize>) {
        let mut found = (Count::default(), None);
        let mut sets = self.start((Count::one(), Some(0)));
        for (level, states) in self.levels.iter().enumerate() {
            let mut next = vec![(Count::default(), None); self.width(level + 1)];
            for (children, (count, largest)) in states.iter().zip(&sets).skip(WON + 1) {
                for (added, child) in children.iter().enumerate() {
                    let into = if *child == WON { &mut found } else { &mut next[*child] };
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
    pub fn minimal_quorums(&self) -> Vec<Vec<usize>> {
        let mut found = Vec::new();
        self.extend(0, self.root, &mut Vec::new(), &mut found);
        found.iter_mut().for_each(|quorum| quorum.sort_unstable());
        found.sort_unstable_by(|one, other| (one.len(), one).cmp(&(other.len(), other)));
        found
    }

    fn extend(&self, level: usize, state: usize, chosen: &mut Vec<usize>, found: &mut Vec<Vec<usize>>) {
        match state {
            LOST => {}
            WON => found.push(chosen.clone()),
            _ => {
                let [without, with] = self.levels[level][state];
                self.extend(level + 1, without, chosen, found);
                chosen.push(self.order[level]);
                self.extend(level + 1, with, chosen, found);
                chosen.pop();
            }
        }
    }

    /// For each size from 0 on, the number of sets that contain a quorum; `None` if that takes too long.
    pub fn live_by_size(&self) -> Option<Vec<Count>> {
        let mut sets = self.start(BTreeMap::from([(0, Count::one())]));
        let mut room = ADDITIONS_MAX;
        for (level, states) in self.levels.iter().enumerate() {
            let mut next = vec![BTreeMap::<usize, Count>::new(); self.width(level + 1)];
            for (children, by_size) in states.iter().zip(&sets).skip(LOST + 1) {
                room = room.checked_sub(2 * by_size.len())?;
                for (added, child) in children.iter().enumerate() {
                    for (size, count) in by_size {
                        *next[*child].entry(size + added).or_default() += count;
                    }
                }
            }
            sets = next;
        }
        Some((0..=self.order.len()).map(|size| sets[WON].remove(&size).unwrap_or_default()).collect())
    }

    /// Returns a value for each state of the first level: `value` for the root, and the default for the others.
    fn start<T: Clone + Default>(&self, value: T) -> Vec<T> {
        let mut values = vec![T::default(); self.width(0)];
        values[self.root] = value;
        values
    }

    fn width(&self, level: usize) -> usize {
        self.levels.get(level).map_or(WON + 1, Vec::len)
    }
}
