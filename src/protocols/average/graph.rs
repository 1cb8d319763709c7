//! The communication graph and the weight (share) of each link.

use super::Scheme;
use super::eigen::{convergence_factor, second_and_largest_eigenvalues};
use crate::model::{Mass, NodeId, NodeSet};

/// The shape of a graph.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// Each node is linked to the one before and the one after.
    Ring,
    /// The nodes form a line, in which each node is linked to the next.
    Path,
    /// All nodes are linked to the first.
    Star,
    /// All nodes are linked to each other.
    Complete,
    /// A grid that is as square as possible; the last row may be shorter.
    Grid,
    /// A random tree, plus each remaining link with a probability of 30 %. The field is the random seed.
    Random(u32),
    /// A graph drawn by the user: bit j(j−1)/2 + i is the link between nodes i < j, counted from 0.
    Drawn(u128),
}

/// The weight of a link, as a fraction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Share {
    /// The numerator.
    pub over: i64,
    /// The denominator.
    pub under: i64,
}

impl Share {
    /// Multiplies `number` by this fraction, rounding towards zero. The rounding is symmetric, so one end of a link
    /// gains exactly what the other loses.
    #[must_use]
    pub(crate) fn of(self, number: i64) -> i64 {
        (i128::from(number) * i128::from(self.over) / i128::from(self.under.max(1))) as i64
    }

    fn to_f64(self) -> f64 {
        self.over as f64 / self.under as f64
    }
}

/// An undirected graph.
///
/// ```
/// use quorate_protocols::average::{Graph, Scheme, Shape};
/// let ring = Graph::new(5, Shape::Ring);
/// assert_eq!(ring.degree(0), 2);
/// let factor = ring.factor(Scheme::Metropolis);
/// assert!((factor - 0.809_017).abs() < 1e-6);
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Graph {
    neighbours: Vec<NodeSet>,
}

impl Graph {
    /// Creates a graph with the given number of nodes and the given shape.
    #[must_use]
    pub fn new(nodes: usize, shape: Shape) -> Self {
        let mut graph = Self { neighbours: vec![NodeSet::EMPTY; nodes] };
        let width = (1..=nodes).find(|width| width * width >= nodes).unwrap_or(1);
        let mut rng_state = match shape {
            Shape::Random(seed) => u64::from(seed),
            Shape::Ring | Shape::Path | Shape::Star | Shape::Complete | Shape::Grid | Shape::Drawn(_) => 0,
        };
        for b in 1..nodes {
            match shape {
                Shape::Ring | Shape::Path => graph.add_link(b - 1, b),
                Shape::Star => graph.add_link(0, b),
                Shape::Complete => (0..b).for_each(|a| graph.add_link(a, b)),
                Shape::Grid => {
                    if b % width != 0 {
                        graph.add_link(b - 1, b);
                    }
                    if b >= width {
                        graph.add_link(b - width, b);
                    }
                }
                Shape::Random(_) => {
                    graph.add_link(random_below(&mut rng_state, b as u64) as usize, b);
                    (0..b)
                        .filter(|_| random_below(&mut rng_state, 10) < 3)
                        .for_each(|a| graph.add_link(a, b));
                }
                Shape::Drawn(bits) => {
                    let drawn =
                        |a: usize| bits.checked_shr((b * (b - 1) / 2 + a) as u32).unwrap_or(0) & 1 == 1;
                    (0..b).filter(|a| drawn(*a)).for_each(|a| graph.add_link(a, b));
                }
            }
        }
        if shape == Shape::Ring && nodes > 2 {
            graph.add_link(0, nodes - 1);
        }
        graph
    }

    fn add_link(&mut self, a: usize, b: usize) {
        self.neighbours[a].insert(NodeId::at(b));
        self.neighbours[b].insert(NodeId::at(a));
    }

    /// The number of nodes.
    #[must_use]
    fn nodes(&self) -> usize {
        self.neighbours.len()
    }

    /// The neighbours of a node.
    #[must_use]
    pub(crate) fn neighbours(&self, node: usize) -> NodeSet {
        self.neighbours.get(node).copied().unwrap_or_default()
    }

    /// The number of neighbours of a node.
    #[must_use]
    pub fn degree(&self, node: usize) -> i64 {
        self.neighbours(node).len() as i64
    }

    /// Returns a function that maps two neighbours to the weight of their link. With push-sum, this is the fraction
    /// that the second node sends to the first.
    pub(crate) fn shares(&self, scheme: Scheme) -> impl Fn(usize, usize) -> Share + '_ {
        let greatest = (0..self.nodes()).map(|node| self.degree(node)).max().unwrap_or(0);
        let best = match scheme {
            Scheme::BestConstant => self.best_constant(),
            Scheme::MaxDegree
            | Scheme::MaxDegreeLazy
            | Scheme::Metropolis
            | Scheme::MetropolisLazy
            | Scheme::Uniform
            | Scheme::PushSum => 0,
        };
        move |a, b| {
            let pair = self.degree(a).max(self.degree(b));
            match scheme {
                Scheme::MaxDegree => Share { over: 1, under: greatest },
                Scheme::MaxDegreeLazy => Share { over: 1, under: 1 + greatest },
                Scheme::Metropolis => Share { over: 1, under: pair },
                Scheme::MetropolisLazy => Share { over: 1, under: 1 + pair },
                Scheme::Uniform => Share { over: 1, under: self.nodes() as i64 },
                Scheme::BestConstant => Share { over: best, under: Mass::UNIT },
                Scheme::PushSum => Share { over: 1, under: 1 + self.degree(b) },
            }
        }
    }

    /// Returns the uniform link weight that converges fastest ([`Scheme::BestConstant`]), in billionths.
    #[must_use]
    pub(crate) fn best_constant(&self) -> i64 {
        let (slow, fast) = second_and_largest_eigenvalues(&self.laplacian());
        let best = if slow + fast > 0.0 { 2.0 / (slow + fast) } else { 0.0 };
        (best * Mass::UNIT as f64 + 0.5) as i64
    }

    /// Returns the convergence factor, by which the distance from the mean asymptotically shrinks each round. The
    /// values converge only if it is below 1. It is the second-largest eigenvalue magnitude of the link weight
    /// matrix.
    #[must_use]
    pub fn factor(&self, scheme: Scheme) -> f64 {
        let nodes = self.nodes();
        let share_of = self.shares(scheme);
        let mut matrix = vec![vec![0.0; nodes]; nodes];
        for (a, row) in matrix.iter_mut().enumerate() {
            let mut kept = 1.0;
            for b in self.neighbours(a).iter().map(NodeId::index) {
                let share = share_of(a, b).to_f64();
                kept -= share;
                // The matrix of push-sum is not symmetric; this one has the same eigenvalues.
                row[b] =
                    if scheme == Scheme::PushSum { (share * share_of(b, a).to_f64()).sqrt() } else { share };
            }
            row[a] = if scheme == Scheme::PushSum { share_of(a, a).to_f64() } else { kept };
        }
        convergence_factor(&matrix)
    }

    fn laplacian(&self) -> Vec<Vec<f64>> {
        let entry = |a: usize, b: usize| match (a == b, self.neighbours(a).contains(NodeId::at(b))) {
            (true, _) => self.degree(a) as f64,
            (false, true) => -1.0,
            (false, false) => 0.0,
        };
        (0..self.nodes()).map(|a| (0..self.nodes()).map(|b| entry(a, b)).collect()).collect()
    }
}

/// A random number below `bound` (splitmix64), the same on all machines.
fn random_below(state: &mut u64, bound: u64) -> u64 {
    *state = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let mut z = *state;
    z = (z ^ z >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ z >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
    (z ^ z >> 31) % bound.max(1)
}
