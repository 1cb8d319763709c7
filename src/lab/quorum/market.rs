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
use super::diagram::Diagram;
use super::spec::{READ, WRITE};
use super::{NodeCost, Phase, Unanswered};
use crate::model::NodeSet;
use microlp::{ComparisonOp, LinearExpr, OptimizationDirection, Problem, Solution, SolveOutcome, Variable};

/// The maximum number of column generation iterations in the search for an optimal quorum strategy.
const ROUNDS_MAX: usize = 500;
const QUESTIONS_MAX: usize = 1_000_000_000;

/// The largest relative gap between a strategy and its lower bound at which the strategy counts as optimal.
const PROVEN: f64 = 1e-7;

/// A column of the linear programme. It represents a quorum, and all quorums obtained from it by swapping
/// interchangeable nodes.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Offer {
    phase: Phase,
    quorum: NodeSet,
    latency: f64,
}

/// The dual variables (prices) of the linear programme for the optimal quorum strategy, in one iteration.
pub(super) struct Prices {
    /// For each group of interchangeable nodes, the dual variable (price) of the load constraint on one of its nodes.
    node: Vec<f64>,
    /// The dual variables (prices) of load, network load and latency, in that order. The price of the load is
    /// divided among the nodes.
    measure: [f64; 3],
}

/// Whether the strategy optimiser ignores, minimises or limits a metric such as load or latency.
#[derive(Clone, Copy)]
enum Role {
    Free,
    Least,
    Most(f64),
}

/// An optimal strategy, and the dual prices that prove its optimality.
pub(super) struct Found {
    asked: Vec<(Offer, f64)>,
    pub worth: [f64; 3],
    prices: Prices,
}

/// The input to the search for an optimal strategy.
pub(super) struct Market<'a> {
    /// The nodes, partitioned into groups of interchangeable nodes.
    pub groups: Vec<NodeSet>,
    pub costs: &'a [NodeCost],
    /// The fractions of requests that are reads and writes.
    pub shares: [f64; 2],
    /// For reads and for writes, a list of latency bounds, each with a BDD of the node sets in which a quorum
    /// responds within that bound.
    pub offers: [Vec<(f64, Diagram)>; 2],
}

impl Market<'_> {
    /// Returns the load on each node in `group` if this quorum serves every request of its phase.
    fn load(&self, offer: &Offer, group: usize) -> f64 {
        let members = self.groups[group];
        let asked = offer.quorum.and(members).len() as f64 / members.len() as f64;
        asked * self.load_of_one(offer.phase, group)
    }

    fn load_of_one(&self, phase: Phase, group: usize) -> f64 {
        let cost =
            self.groups[group].iter().next().map_or_else(NodeCost::default, |node| self.costs[node.index()]);
        self.shares[phase] / if phase == READ { cost.read_capacity } else { cost.write_capacity }
    }

    fn network(&self, offer: &Offer) -> f64 {
        self.shares[offer.phase] * offer.quorum.len() as f64
    }

    fn latency(&self, offer: &Offer) -> f64 {
        self.shares[offer.phase] * offer.latency
    }

    /// Finds the optimal strategy, or returns `None` if no strategy satisfies the limits. The search starts from
    /// the `known` quorums and appends those that it generates.
    pub fn best(
        &self,
        least: Measure,
        most: &[(Measure, f64)],
        known: &mut Vec<Offer>,
    ) -> Result<Option<Found>, Unanswered> {
        let mut roles = [Role::Free; 3];
        if let Some(((measure, limit), others)) = most.split_last() {
            // If even the minimum exceeds the limit, no strategy exists. Otherwise, the quorums that achieve the
            // minimum form a feasible starting point.
            let Some(found) = self.best(*measure, others, known)? else { return Ok(None) };
            let reached = found.worth[*measure as usize];
            if reached > limit * (1.0 + PROVEN) {
                return Ok(None);
            }
            for (measure, limit) in most {
                roles[*measure as usize] = Role::Most(limit.max(found.worth[*measure as usize]));
            }
        } else {
            let even = Prices { node: vec![1.0; self.groups.len()], measure: [1.0; 3] };
            let first = [READ, WRITE].map(|phase| self.cheapest(phase, &even).0);
            known.extend(first.into_iter().filter(|offer| !known.contains(offer)).collect::<Vec<_>>());
        }
        roles[least as usize] = Role::Least;
        let mut bids = self.bids(known, roles)?;
        let questions = self.offers.iter().flatten().map(|(_, quorums)| quorums.questions()).sum::<usize>();
        for _ in 0..ROUNDS_MAX.min(QUESTIONS_MAX / questions.max(1)) {
            let prices = bids.prices();
            let mut floor = 0.0;
            let mut cheaper = Vec::new();
            for phase in [READ, WRITE] {
                let (offer, cost) = self.cheapest(phase, &prices);
                let own = known.iter().filter(|offer| offer.phase == phase);
                let cheapest_known = own.map(|offer| self.cost(offer, &prices)).fold(f64::INFINITY, f64::min);
                floor += cost;
                if cost < cheapest_known * (1.0 - PROVEN / 100.0) && !known.contains(&offer) {
                    cheaper.push(offer);
                }
            }
            if cheaper.is_empty() {
                for (role, price) in roles.iter().zip(&prices.measure) {
                    floor -= if let Role::Most(limit) = role { limit * price } else { 0.0 };
                }
                let found = self.strategy(known, roles, prices)?;
                let reached = found.worth[least as usize];
                let proven = (reached - floor).abs() <= PROVEN * reached.abs();
                return if proven { Ok(Some(found)) } else { Err(Unanswered::Unproven) };
            }
            for offer in cheaper {
                bids = bids.with(self, &offer)?;
                known.push(offer);
            }
        }
        Err(Unanswered::TooLarge)
    }

    fn cost(&self, offer: &Offer, prices: &Prices) -> f64 {
        let load = (0..self.groups.len())
            .map(|group| prices.node[group] * self.groups[group].len() as f64 * self.load(offer, group));
        load.sum::<f64>()
            + prices.measure[Network as usize] * self.network(offer)
            + prices.measure[Latency as usize] * self.latency(offer)
    }

    /// Returns the quorum of `phase` with the lowest cost under the dual prices, and that cost.
    fn cheapest(&self, phase: Phase, prices: &Prices) -> (Offer, f64) {
        let mut node_prices = vec![0.0; self.costs.len()];
        for (group, members) in self.groups.iter().enumerate() {
            let load = prices.node[group] * self.load_of_one(phase, group);
            for node in members.iter() {
                node_prices[node.index()] = load + prices.measure[Network as usize] * self.shares[phase];
            }
        }
        let mut best = (Offer { phase, quorum: NodeSet::EMPTY, latency: 0.0 }, f64::INFINITY);
        for (latency, quorums) in &self.offers[phase] {
            let Some((cost, quorum)) = quorums.cheapest(&node_prices) else { continue };
            let offer = Offer { phase, quorum, latency: *latency };
            let cost = cost + prices.measure[Latency as usize] * self.latency(&offer);
            if cost < best.1 {
                best = (offer, cost);
            }
        }
        best
    }

    /// Solves the dual programme, which finds the prices that maximise the cost of the cheapest known quorums. That
    /// cost is a lower bound for all strategies that use only these quorums.
    fn bids(&self, known: &[Offer], roles: [Role; 3]) -> Result<Bids, Unanswered> {
        let mut problem = Problem::new(OptimizationDirection::Maximize);
        let cheapest = [READ, WRITE].map(|_| problem.add_var(1.0, (f64::NEG_INFINITY, f64::INFINITY)));
        let measures = roles.map(|role| match role {
            Role::Free => problem.add_var(0.0, (0.0, 0.0)),
            Role::Least => problem.add_var(0.0, (1.0, 1.0)),
            Role::Most(limit) => problem.add_var(-limit, (0.0, f64::INFINITY)),
        });
        let nodes: Vec<Variable> =
            self.groups.iter().map(|_| problem.add_var(0.0, (0.0, f64::INFINITY))).collect();
        let mut shared_out = LinearExpr::empty();
        shared_out.add(measures[Load as usize], -1.0);
        for (node, members) in nodes.iter().zip(&self.groups) {
            shared_out.add(*node, members.len() as f64);
        }
        problem.add_constraint(shared_out, ComparisonOp::Eq, 0.0);
        let variables = Variables { cheapest, measures, nodes };
        for offer in known {
            problem.add_constraint(variables.bid(self, offer), ComparisonOp::Le, 0.0);
        }
        Ok(Bids { solution: solved(problem.solve())?, variables })
    }

    /// Finds the best strategy that uses only the `known` quorums.
    fn strategy(&self, known: &[Offer], roles: [Role; 3], prices: Prices) -> Result<Found, Unanswered> {
        let mut problem = Problem::new(OptimizationDirection::Minimize);
        let bounds = |role| match role {
            Role::Free | Role::Least => (0.0, f64::INFINITY),
            Role::Most(limit) => (0.0, limit),
        };
        let measures =
            roles.map(|role| problem.add_var(f64::from(matches!(role, Role::Least)), bounds(role)));
        let shares: Vec<Variable> = known.iter().map(|_| problem.add_var(0.0, (0.0, 1.0))).collect();
        // Each measure's variable is an upper bound on the value that the chosen quorums produce.
        let mut at_most = |measure: Measure, of: &dyn Fn(&Offer) -> f64| {
            let mut sum = LinearExpr::empty();
            sum.add(measures[measure as usize], -1.0);
            for (offer, share) in known.iter().zip(&shares) {
                sum.add(*share, of(offer));
            }
            problem.add_constraint(sum, ComparisonOp::Le, 0.0);
        };
        for group in 0..self.groups.len() {
            at_most(Load, &|offer| self.load(offer, group));
        }
        at_most(Network, &|offer| self.network(offer));
        at_most(Latency, &|offer| self.latency(offer));
        for phase in [READ, WRITE] {
            let mut sum = LinearExpr::empty();
            for (_, share) in known.iter().zip(&shares).filter(|(offer, _)| offer.phase == phase) {
                sum.add(*share, 1.0);
            }
            problem.add_constraint(sum, ComparisonOp::Eq, 1.0);
        }
        let solution = solved(problem.solve())?;
        let asked: Vec<(Offer, f64)> = known
            .iter()
            .zip(&shares)
            .map(|(offer, share)| (offer.clone(), solution.var_value(*share)))
            .filter(|(_, share)| *share > 1e-12)
            .collect();
        let sum =
            |of: &dyn Fn(&Offer) -> f64| asked.iter().map(|(offer, share)| share * of(offer)).sum::<f64>();
        let loads = (0..self.groups.len()).map(|group| sum(&|offer| self.load(offer, group)));
        let worth =
            [loads.fold(0.0, f64::max), sum(&|offer| self.network(offer)), sum(&|offer| self.latency(offer))];
        Ok(Found { asked, worth, prices })
    }

    /// Returns the optimal load as an exact fraction, assuming that every node has capacity 1.
    pub fn exact(&self, found: &Found) -> Option<(u64, u64)> {
        // The solver's rounding error depends on the system, so try several tolerances. Any result is verified exactly.
        [1e-6, 1e-8, 1e-10].into_iter().find_map(|slack| self.proven(found, slack))
    }

    /// Returns the load as a fraction if integer arithmetic can prove it. The cheapest quorums at integer prices
    /// give a lower bound, and no node may exceed that bound under integer shares.
    fn proven(&self, found: &Found, slack: f64) -> Option<(u64, u64)> {
        let [reads, all] = whole(&[self.shares[READ], 1.0], slack)?[..] else { return None };
        let shares = [reads, all - reads];
        let prices = whole(&found.prices.node, slack)?;
        let mut node_prices = vec![0.0; self.costs.len()];
        for (members, price) in self.groups.iter().zip(&prices) {
            members.iter().for_each(|node| node_prices[node.index()] = *price as f64);
        }
        // No strategy has a smaller load than floor / base.
        let mut floor = 0;
        for phase in [READ, WRITE] {
            let (_, quorums) = self.offers[phase].first()?;
            floor += shares[phase] * quorums.cheapest(&node_prices)?.0 as i128;
        }
        let base = all * node_prices.iter().sum::<f64>() as i128;

        let parts: Vec<f64> =
            std::iter::once(1.0).chain(found.asked.iter().map(|(_, share)| *share)).collect();
        let parts = whole(&parts, slack)?;
        let (every, parts) = parts.split_first()?;
        let asked = || found.asked.iter().map(|(offer, _)| offer).zip(parts);
        let adds_up = |phase| {
            asked().filter(|(offer, _)| offer.phase == phase).map(|(_, part)| part).sum::<i128>() == *every
        };
        let reached = self.groups.iter().all(|members| {
            let load = |(offer, part): (&Offer, &i128)| {
                shares[offer.phase] * part * offer.quorum.and(*members).len() as i128
            };
            asked().map(load).sum::<i128>() * base <= floor * all * every * members.len() as i128
        });
        let proven = base > 0 && adds_up(READ) && adds_up(WRITE) && reached;
        let (mut common, mut rest) = (base, floor);
        while rest != 0 {
            (common, rest) = (rest, common % rest);
        }
        proven.then(|| ((floor / common) as u64, (base / common) as u64))
    }

    /// Expands a solution into the concrete quorums of one phase, each with its fraction of the requests.
    pub fn by_turns(&self, phase: Phase, found: &Found) -> Vec<(NodeSet, f64)> {
        let offers = found.asked.iter().filter(|(offer, _)| offer.phase == phase);
        let mut turns: Vec<(NodeSet, f64)> =
            offers.flat_map(|(offer, share)| self.turns(offer.quorum, *share)).collect();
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
    fn turns(&self, quorum: NodeSet, share: f64) -> Vec<(NodeSet, f64)> {
        // The start ranges from 0 to 1. The selected quorum changes only at these values.
        let part = |members: &NodeSet| quorum.and(*members).len() as f64 / members.len() as f64;
        let mut starts = vec![0.0, 1.0];
        for members in &self.groups {
            starts.extend((1..members.len()).map(|node| 1.0 - (node as f64 * part(members)).fract()));
        }
        starts.sort_by(f64::total_cmp);
        starts.dedup_by(|later, earlier| *later - *earlier < 1e-9);
        let turns = starts.windows(2).map(|turn| {
            let start = f64::midpoint(turn[0], turn[1]);
            let mut set = NodeSet::EMPTY;
            for members in &self.groups {
                let at = |node: usize| (start + node as f64 * part(members)).floor();
                let asked = members.iter().enumerate().filter(|(node, _)| at(node + 1) > at(*node));
                set = set.or(asked.map(|(_, node)| node).collect());
            }
            (set, share * (turn[1] - turn[0]))
        });
        turns.collect()
    }
}

struct Variables {
    /// The solver variables for the cost of the cheapest known read quorum and write quorum.
    cheapest: [Variable; 2],
    measures: [Variable; 3],
    nodes: Vec<Variable>,
}

impl Variables {
    /// Builds the constraint that a phase's minimum cost is at most this quorum's cost, as an expression that must
    /// not exceed 0.
    fn bid(&self, market: &Market, offer: &Offer) -> LinearExpr {
        let mut sum = LinearExpr::empty();
        sum.add(self.cheapest[offer.phase], 1.0);
        for (group, node) in self.nodes.iter().enumerate() {
            sum.add(*node, -market.load(offer, group) * market.groups[group].len() as f64);
        }
        sum.add(self.measures[Network as usize], -market.network(offer));
        sum.add(self.measures[Latency as usize], -market.latency(offer));
        sum
    }
}

/// The solution of the dual linear programme for the candidate quorums generated so far.
struct Bids {
    variables: Variables,
    solution: Solution,
}

impl Bids {
    fn prices(&self) -> Prices {
        let value = |variable: &Variable| self.solution.var_value(*variable).max(0.0);
        Prices {
            node: self.variables.nodes.iter().map(value).collect(),
            measure: self.variables.measures.each_ref().map(value),
        }
    }

    fn with(self, market: &Market, offer: &Offer) -> Result<Self, Unanswered> {
        let bid = self.variables.bid(market, offer);
        Ok(Self { solution: solved(self.solution.add_constraint(bid, ComparisonOp::Le, 0.0))?, ..self })
    }
}

fn solved(outcome: Result<SolveOutcome, microlp::Error>) -> Result<Solution, Unanswered> {
    let outcome = outcome.map_err(|_| Unanswered::Unproven)?;
    outcome.into_solution().map_err(|_| Unanswered::Unproven)
}

/// Scales the values to small integers with the same ratios, if possible.
fn whole(values: &[f64], slack: f64) -> Option<Vec<i128>> {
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
