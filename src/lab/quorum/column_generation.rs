//! Finds the optimal strategy for choosing quorums by column generation.
//!
//! The optimal strategy solves a linear programme with one variable per quorum (Naor and Wool 1998; Whittaker et
//! al. 2021), but there are too many quorums to list. The dual programme has one *price* per node, and the cost of
//! the cheapest quorums at these prices is a lower bound for every strategy. The search therefore starts with a few
//! quorums, computes the optimal prices for them, adds a quorum that is cheaper than all of them, and repeats. A
//! decision diagram finds the cheapest quorum quickly. Interchangeable nodes share a price and take turns in the
//! strategy.
//!
//! When no cheaper quorum remains, the prices prove that the strategy is optimal. No result is returned without
//! this proof.

use super::Measure::{self, Latency, Load, Network};
use super::bdd::Bdd;
use super::spec::{READ, WRITE};
use super::stake::common_divisor;
use super::{NodeCost, Phase, QuorumAnalysisError};
use crate::model::NodeSet;
use microlp::{ComparisonOp, LinearExpr, OptimizationDirection, Problem, Solution, SolveOutcome, Variable};

/// The maximum number of column generation iterations in the search for an optimal quorum strategy.
const ITERATIONS_MAX: usize = 500;
const VISITED_VERTICES_MAX: usize = 1_000_000_000;

/// The largest relative gap between a strategy and its lower bound at which the strategy counts as optimal.
const OPTIMALITY_TOLERANCE: f64 = 1e-7;

/// A column of the linear programme. It represents a quorum, and all quorums obtained from it by swapping
/// interchangeable nodes.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct CandidateQuorum {
    phase: Phase,
    quorum: NodeSet,
    latency: f64,
}

/// The dual variables (prices) of the linear programme for the optimal quorum strategy, in one iteration.
pub(super) struct DualPrices {
    /// For each group of interchangeable nodes, the dual variable (price) of the load constraint on one of its nodes.
    node_price_by_group: Vec<f64>,
    /// The dual variables (prices) of load, network load and latency, in that order. The price of the load is
    /// divided among the nodes.
    price_by_measure: [f64; 3],
}

/// Whether the strategy optimiser ignores, minimises or limits a metric such as load or latency.
#[derive(Clone, Copy)]
enum MeasureGoal {
    Unconstrained,
    Minimize,
    AtMost(f64),
}

/// An optimal strategy, and the dual prices that prove its optimality.
pub(super) struct OptimalSolution {
    quorum_probabilities: Vec<(CandidateQuorum, f64)>,
    pub load_network_latency: [f64; 3],
    prices: DualPrices,
}

/// The input to the search for an optimal strategy.
pub(super) struct ColumnGeneration<'a> {
    /// The nodes, partitioned into groups of interchangeable nodes.
    pub symmetry_groups: Vec<NodeSet>,
    pub costs: &'a [NodeCost],
    /// The fractions of requests that are reads and writes.
    pub read_write_fractions: [f64; 2],
    /// For reads and for writes, a list of latency bounds, each with a BDD of the node sets in which a quorum
    /// responds within that bound.
    pub quorums_by_latency: [Vec<(f64, Bdd)>; 2],
}

impl ColumnGeneration<'_> {
    /// Returns the load on each node in `group` if this quorum serves every request of its phase.
    fn node_load(&self, candidate: &CandidateQuorum, group: usize) -> f64 {
        let members = self.symmetry_groups[group];
        let asked = candidate.quorum.and(members).len() as f64 / members.len() as f64;
        asked * self.node_load_if_always_used(candidate.phase, group)
    }

    fn node_load_if_always_used(&self, phase: Phase, group: usize) -> f64 {
        let cost = self.symmetry_groups[group]
            .iter()
            .next()
            .map_or_else(NodeCost::default, |node| self.costs[node.index()]);
        self.read_write_fractions[phase]
            / if phase == READ { cost.read_capacity } else { cost.write_capacity }
    }

    fn network_load(&self, candidate: &CandidateQuorum) -> f64 {
        self.read_write_fractions[candidate.phase] * candidate.quorum.len() as f64
    }

    fn weighted_latency(&self, candidate: &CandidateQuorum) -> f64 {
        self.read_write_fractions[candidate.phase] * candidate.latency
    }

    /// Finds the optimal strategy, or returns `None` if no strategy satisfies the limits. The search starts from
    /// the `known` quorums and appends those that it generates.
    pub(crate) fn optimize(
        &self,
        objective: Measure,
        limits: &[(Measure, f64)],
        known: &mut Vec<CandidateQuorum>,
    ) -> Result<Option<OptimalSolution>, QuorumAnalysisError> {
        let mut roles = [MeasureGoal::Unconstrained; 3];
        if let Some(((measure, limit), others)) = limits.split_last() {
            // If even the minimum exceeds the limit, no strategy exists. Otherwise, the quorums that achieve the
            // minimum form a feasible starting point.
            let Some(found) = self.optimize(*measure, others, known)? else { return Ok(None) };
            let reached = found.load_network_latency[*measure as usize];
            if reached > limit * (1.0 + OPTIMALITY_TOLERANCE) {
                return Ok(None);
            }
            for (measure, limit) in limits {
                roles[*measure as usize] =
                    MeasureGoal::AtMost(limit.max(found.load_network_latency[*measure as usize]));
            }
        } else {
            let even = DualPrices {
                node_price_by_group: vec![1.0; self.symmetry_groups.len()],
                price_by_measure: [1.0; 3],
            };
            let first = [READ, WRITE].map(|phase| self.cheapest_quorum(phase, &even).0);
            known
                .extend(first.into_iter().filter(|candidate| !known.contains(candidate)).collect::<Vec<_>>());
        }
        roles[objective as usize] = MeasureGoal::Minimize;
        let mut dual = self.solve_dual(known, roles)?;
        let questions = self
            .quorums_by_latency
            .iter()
            .flatten()
            .map(|(_, quorums)| quorums.decision_count())
            .sum::<usize>();
        for _ in 0..ITERATIONS_MAX.min(VISITED_VERTICES_MAX / questions.max(1)) {
            let prices = dual.prices();
            let mut lower_bound = 0.0;
            let mut cheaper = Vec::new();
            for phase in [READ, WRITE] {
                let (candidate, cost) = self.cheapest_quorum(phase, &prices);
                let own = known.iter().filter(|candidate| candidate.phase == phase);
                let cheapest_known = own
                    .map(|candidate| self.cost_at_prices(candidate, &prices))
                    .fold(f64::INFINITY, f64::min);
                lower_bound += cost;
                if cost < cheapest_known * (1.0 - OPTIMALITY_TOLERANCE / 100.0) && !known.contains(&candidate)
                {
                    cheaper.push(candidate);
                }
            }
            if cheaper.is_empty() {
                for (role, price) in roles.iter().zip(&prices.price_by_measure) {
                    lower_bound -= if let MeasureGoal::AtMost(limit) = role { limit * price } else { 0.0 };
                }
                let found = self.solve_primal(known, roles, prices)?;
                let reached = found.load_network_latency[objective as usize];
                let proven = (reached - lower_bound).abs() <= OPTIMALITY_TOLERANCE * reached.abs();
                return if proven { Ok(Some(found)) } else { Err(QuorumAnalysisError::Unproven) };
            }
            for candidate in cheaper {
                dual = dual.with_candidate(self, &candidate)?;
                known.push(candidate);
            }
        }
        Err(QuorumAnalysisError::TooLarge)
    }

    fn cost_at_prices(&self, candidate: &CandidateQuorum, prices: &DualPrices) -> f64 {
        let load = (0..self.symmetry_groups.len()).map(|group| {
            prices.node_price_by_group[group]
                * self.symmetry_groups[group].len() as f64
                * self.node_load(candidate, group)
        });
        load.sum::<f64>()
            + prices.price_by_measure[Network as usize] * self.network_load(candidate)
            + prices.price_by_measure[Latency as usize] * self.weighted_latency(candidate)
    }

    /// Returns the quorum of `phase` with the lowest cost under the dual prices, and that cost.
    fn cheapest_quorum(&self, phase: Phase, prices: &DualPrices) -> (CandidateQuorum, f64) {
        let mut node_prices = vec![0.0; self.costs.len()];
        for (group, members) in self.symmetry_groups.iter().enumerate() {
            let load = prices.node_price_by_group[group] * self.node_load_if_always_used(phase, group);
            for node in members.iter() {
                node_prices[node.index()] =
                    load + prices.price_by_measure[Network as usize] * self.read_write_fractions[phase];
            }
        }
        let mut best = (CandidateQuorum { phase, quorum: NodeSet::EMPTY, latency: 0.0 }, f64::INFINITY);
        for (latency, quorums) in &self.quorums_by_latency[phase] {
            let Some((cost, quorum)) = quorums.cheapest_quorum(&node_prices) else { continue };
            let candidate = CandidateQuorum { phase, quorum, latency: *latency };
            let cost = cost + prices.price_by_measure[Latency as usize] * self.weighted_latency(&candidate);
            if cost < best.1 {
                best = (candidate, cost);
            }
        }
        best
    }

    /// Solves the dual programme, which finds the prices that maximise the cost of the cheapest known quorums. That
    /// cost is a lower bound for all strategies that use only these quorums.
    fn solve_dual(
        &self,
        known: &[CandidateQuorum],
        roles: [MeasureGoal; 3],
    ) -> Result<DualSolution, QuorumAnalysisError> {
        let mut problem = Problem::new(OptimizationDirection::Maximize);
        let min_quorum_cost = [READ, WRITE].map(|_| problem.add_var(1.0, (f64::NEG_INFINITY, f64::INFINITY)));
        let measure_prices = roles.map(|role| match role {
            MeasureGoal::Unconstrained => problem.add_var(0.0, (0.0, 0.0)),
            MeasureGoal::Minimize => problem.add_var(0.0, (1.0, 1.0)),
            MeasureGoal::AtMost(limit) => problem.add_var(-limit, (0.0, f64::INFINITY)),
        });
        let node_prices: Vec<Variable> =
            self.symmetry_groups.iter().map(|_| problem.add_var(0.0, (0.0, f64::INFINITY))).collect();
        let mut shared_out = LinearExpr::empty();
        shared_out.add(measure_prices[Load as usize], -1.0);
        for (node, members) in node_prices.iter().zip(&self.symmetry_groups) {
            shared_out.add(*node, members.len() as f64);
        }
        problem.add_constraint(shared_out, ComparisonOp::Eq, 0.0);
        let variables = DualVariables { min_quorum_cost, measure_prices, node_prices };
        for candidate in known {
            problem.add_constraint(variables.cost_constraint(self, candidate), ComparisonOp::Le, 0.0);
        }
        Ok(DualSolution { solution: require_solution(problem.solve())?, variables })
    }

    /// Finds the best strategy that uses only the `known` quorums.
    fn solve_primal(
        &self,
        known: &[CandidateQuorum],
        roles: [MeasureGoal; 3],
        prices: DualPrices,
    ) -> Result<OptimalSolution, QuorumAnalysisError> {
        let mut problem = Problem::new(OptimizationDirection::Minimize);
        let bounds = |role| match role {
            MeasureGoal::Unconstrained | MeasureGoal::Minimize => (0.0, f64::INFINITY),
            MeasureGoal::AtMost(limit) => (0.0, limit),
        };
        let measures =
            roles.map(|role| problem.add_var(f64::from(matches!(role, MeasureGoal::Minimize)), bounds(role)));
        let shares: Vec<Variable> = known.iter().map(|_| problem.add_var(0.0, (0.0, 1.0))).collect();
        // Each measure's variable is an upper bound on the value that the chosen quorums produce.
        let mut at_most = |measure: Measure, of: &dyn Fn(&CandidateQuorum) -> f64| {
            let mut sum = LinearExpr::empty();
            sum.add(measures[measure as usize], -1.0);
            sum.extend(known.iter().zip(&shares).map(|(candidate, share)| (*share, of(candidate))));
            problem.add_constraint(sum, ComparisonOp::Le, 0.0);
        };
        for group in 0..self.symmetry_groups.len() {
            at_most(Load, &|candidate| self.node_load(candidate, group));
        }
        at_most(Network, &|candidate| self.network_load(candidate));
        at_most(Latency, &|candidate| self.weighted_latency(candidate));
        for phase in [READ, WRITE] {
            let own = known.iter().zip(&shares).filter(|(candidate, _)| candidate.phase == phase);
            let sum: LinearExpr = own.map(|(_, share)| (*share, 1.0)).collect();
            problem.add_constraint(sum, ComparisonOp::Eq, 1.0);
        }
        let solution = require_solution(problem.solve())?;
        let quorum_probabilities: Vec<(CandidateQuorum, f64)> = known
            .iter()
            .zip(&shares)
            .map(|(candidate, share)| (candidate.clone(), solution.var_value(*share)))
            .filter(|(_, share)| *share > 1e-12)
            .collect();
        let sum = |of: &dyn Fn(&CandidateQuorum) -> f64| {
            quorum_probabilities.iter().map(|(candidate, share)| share * of(candidate)).sum::<f64>()
        };
        let loads =
            (0..self.symmetry_groups.len()).map(|group| sum(&|candidate| self.node_load(candidate, group)));
        let load_network_latency = [
            loads.fold(0.0, f64::max),
            sum(&|candidate| self.network_load(candidate)),
            sum(&|candidate| self.weighted_latency(candidate)),
        ];
        Ok(OptimalSolution { quorum_probabilities, load_network_latency, prices })
    }

    /// Returns the optimal load as an exact fraction, assuming that every node has capacity 1.
    pub(crate) fn exact_load_fraction(&self, found: &OptimalSolution) -> Option<(u64, u64)> {
        // The solver's rounding error depends on the system, so try several tolerances. Any result is verified exactly.
        [1e-6, 1e-8, 1e-10].into_iter().find_map(|slack| self.prove_load_fraction(found, slack))
    }

    /// Returns the load as a fraction if integer arithmetic can prove it. The cheapest quorums at integer prices
    /// give a lower bound, and no node may exceed that bound under integer shares.
    fn prove_load_fraction(&self, found: &OptimalSolution, slack: f64) -> Option<(u64, u64)> {
        let [reads, all] = scale_to_integers(&[self.read_write_fractions[READ], 1.0], slack)?[..] else {
            return None;
        };
        let shares = [reads, all - reads];
        let prices = scale_to_integers(&found.prices.node_price_by_group, slack)?;
        let mut node_prices = vec![0.0; self.costs.len()];
        for (members, price) in self.symmetry_groups.iter().zip(&prices) {
            members.iter().for_each(|node| node_prices[node.index()] = *price as f64);
        }
        // No strategy has a smaller load than floor / base.
        let mut lower_bound = 0;
        for phase in [READ, WRITE] {
            let (_, quorums) = self.quorums_by_latency[phase].first()?;
            lower_bound += shares[phase] * quorums.cheapest_quorum(&node_prices)?.0 as i128;
        }
        let base = all * node_prices.iter().sum::<f64>() as i128;

        let parts: Vec<f64> =
            std::iter::once(1.0).chain(found.quorum_probabilities.iter().map(|(_, share)| *share)).collect();
        let parts = scale_to_integers(&parts, slack)?;
        let (every, parts) = parts.split_first()?;
        let asked = || found.quorum_probabilities.iter().map(|(candidate, _)| candidate).zip(parts);
        let adds_up = |phase| {
            asked().filter(|(candidate, _)| candidate.phase == phase).map(|(_, part)| part).sum::<i128>()
                == *every
        };
        let reached = self.symmetry_groups.iter().all(|members| {
            let load = |(candidate, part): (&CandidateQuorum, &i128)| {
                shares[candidate.phase] * part * candidate.quorum.and(*members).len() as i128
            };
            asked().map(load).sum::<i128>() * base <= lower_bound * all * every * members.len() as i128
        });
        let proven = base > 0 && adds_up(READ) && adds_up(WRITE) && reached;
        let common = common_divisor(&[base.unsigned_abs(), lower_bound.unsigned_abs()]) as i128;
        proven.then(|| ((lower_bound / common) as u64, (base / common) as u64))
    }

    /// Expands a solution into the concrete quorums of one phase, each with its fraction of the requests.
    pub(crate) fn quorum_distribution(&self, phase: Phase, found: &OptimalSolution) -> Vec<(NodeSet, f64)> {
        let candidates = found.quorum_probabilities.iter().filter(|(candidate, _)| candidate.phase == phase);
        let mut turns: Vec<(NodeSet, f64)> = candidates
            .flat_map(|(candidate, share)| self.expand_symmetric_quorums(candidate.quorum, *share))
            .collect();
        turns.sort_by_key(|(quorum, _)| *quorum);
        turns.dedup_by(|(later, more), (earlier, share)| {
            let same = later == earlier;
            *share += if same { *more } else { 0.0 };
            same
        });
        turns
    }

    /// Expands a candidate into concrete quorums, weighted so that all nodes in a group are used equally often. It
    /// lines up each group's nodes and selects them at equal distances from a common offset (systematic sampling,
    /// Madow 1949).
    fn expand_symmetric_quorums(&self, quorum: NodeSet, share: f64) -> Vec<(NodeSet, f64)> {
        // The start ranges from 0 to 1. The selected quorum changes only at these values.
        let part = |members: &NodeSet| quorum.and(*members).len() as f64 / members.len() as f64;
        let mut starts = vec![0.0, 1.0];
        for members in &self.symmetry_groups {
            starts.extend((1..members.len()).map(|node| 1.0 - (node as f64 * part(members)).fract()));
        }
        starts.sort_by(f64::total_cmp);
        starts.dedup_by(|later, earlier| *later - *earlier < 1e-9);
        let turns = starts.windows(2).map(|turn| {
            let start = f64::midpoint(turn[0], turn[1]);
            let mut set = NodeSet::EMPTY;
            for members in &self.symmetry_groups {
                let at = |node: usize| (start + node as f64 * part(members)).floor();
                let asked = members.iter().enumerate().filter(|(node, _)| at(node + 1) > at(*node));
                set = set.or(asked.map(|(_, node)| node).collect());
            }
            (set, share * (turn[1] - turn[0]))
        });
        turns.collect()
    }
}

struct DualVariables {
    /// The solver variables for the cost of the cheapest known read quorum and write quorum.
    min_quorum_cost: [Variable; 2],
    measure_prices: [Variable; 3],
    node_prices: Vec<Variable>,
}

impl DualVariables {
    /// Builds the constraint that a phase's minimum cost is at most this quorum's cost, as an expression that must
    /// not exceed 0.
    fn cost_constraint(&self, search: &ColumnGeneration, candidate: &CandidateQuorum) -> LinearExpr {
        let mut sum = LinearExpr::empty();
        sum.add(self.min_quorum_cost[candidate.phase], 1.0);
        for (group, node) in self.node_prices.iter().enumerate() {
            sum.add(*node, -search.node_load(candidate, group) * search.symmetry_groups[group].len() as f64);
        }
        sum.add(self.measure_prices[Network as usize], -search.network_load(candidate));
        sum.add(self.measure_prices[Latency as usize], -search.weighted_latency(candidate));
        sum
    }
}

/// The solution of the dual linear programme for the candidate quorums generated so far.
struct DualSolution {
    variables: DualVariables,
    solution: Solution,
}

impl DualSolution {
    fn prices(&self) -> DualPrices {
        let value = |variable: &Variable| self.solution.var_value(*variable).max(0.0);
        DualPrices {
            node_price_by_group: self.variables.node_prices.iter().map(value).collect(),
            price_by_measure: self.variables.measure_prices.each_ref().map(value),
        }
    }

    fn with_candidate(
        self,
        search: &ColumnGeneration,
        candidate: &CandidateQuorum,
    ) -> Result<Self, QuorumAnalysisError> {
        let constraint = self.variables.cost_constraint(search, candidate);
        let outcome = self.solution.add_constraint(constraint, ComparisonOp::Le, 0.0);
        Ok(Self { solution: require_solution(outcome.map(|(outcome, _)| outcome))?, ..self })
    }
}

fn require_solution(outcome: Result<SolveOutcome, microlp::Error>) -> Result<Solution, QuorumAnalysisError> {
    let outcome = outcome.map_err(|_| QuorumAnalysisError::Unproven)?;
    outcome.into_solution().map_err(|_| QuorumAnalysisError::Unproven)
}

/// Scales the values to small integers with the same ratios, if possible.
fn scale_to_integers(values: &[f64], slack: f64) -> Option<Vec<i128>> {
    let mut by = 1.0;
    for value in values {
        let off = |factor: f64| (value * by * factor - (value * by * factor).round()).abs();
        by *= (1..=5_000).map(f64::from).find(|factor| off(*factor) < slack)?;
        if by > 1e8 {
            return None;
        }
    }
    Some(values.iter().map(|value| (value * by).round() as i128).collect())
}
