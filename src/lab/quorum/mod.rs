//! Quorum rules, and the properties that follow from them.
//!
//! # Problem
//!
//! A protocol waits for "enough" nodes: a *quorum*. If nodes have different votes, or phases have different
//! thresholds, it is no longer obvious whether two quorums that must share a node do so, how many crashes can
//! be survived, or whether a vote counts at all.
//!
//! # Idea
//!
//! Every node has an integer weight from 0 to 255, and every phase has a threshold. A set of nodes is a quorum of a
//! phase if its weight reaches the threshold ([`Rule`]). All results are exact, yet none enumerates the 2ⁿ sets of
//! nodes. Only a set's weight matters, so tables of at most 101 × 25,756 entries suffice for up to 101 nodes.
//!
//! | question | function | method |
//! |---|---|---|
//! | has the phase reached a quorum? | [`Tally::record`], [`Rule::quorum_value`] | adding weights |
//! | can a quorum of one rule miss one of another? | [`find_disjoint_quorums`] | the largest weight that a quorum of one rule leaves to the other |
//! | can two quorums miss each other? | [`check_intersection`] | is there a set with a weight in [t₁, total − t₂]? |
//! | who can halt the cluster, and who can fork it? | [`halt_and_fork_sets`], [`fork_sides`] | all sets of up to 20 nodes; subset sum |
//! | which crashes are survived? | [`survival`] | removing the heaviest, or the lightest, nodes first |
//! | which quorums have no superfluous node? | [`smallest_quorums`], [`minimal_quorums`], [`minimal_profile`] | a search that never enters a dead end |
//! | does this vote ever matter? | [`power`], [`swings`] | the number of sets by weight, with one node divided out |
//! | how likely is it that a quorum is up? | [`availability`], [`live_sets_by_size`] | the probability, or number of sets, by weight |
//!
//! [`verdict`] collects these results for display in the playground.
//!
//! Some quorum systems, such as grids, trees and projective planes, are not based on votes. A phase can use an
//! expression for them ([`Rule::with`], [`Expr`]), which is analysed with a decision diagram. For both kinds of
//! rule, `StrategyOptimizer` uses linear programming to find how often each quorum should be used (feature `strategies`).
//! [`spec`] parses JSON queries, and a [`RuleQuery`](spec::RuleQuery) answers them in JSON.
//!
//! Larger weights, such as those of validators, are [`Stake`]s. [`small_weights`] searches for an equivalent rule
//! with small weights. A [`QuorumQuery`](spec::QuorumQuery) can be answered even if there is none, for up to 1,000
//! nodes.
//!
//! # What is left out
//!
//! An optimal strategy is computed for a single read fraction, not for a distribution of them.
//!
//! # References
//!
//! - D. K. Gifford, *Weighted Voting for Replicated Data*, SOSP 1979: weights, r + w > votes.
//! - H. Garcia-Molina and D. Barbara, *How to Assign Votes in a Distributed System*, JACM 1985:
//!   different votes, same quorums; votes that never matter.
//! - J. F. Banzhaf, *Weighted Voting Doesn't Work*, Rutgers Law Review 19, 1965: voting power, measured in swing votes.
//! - H. Howard, D. Malkhi, A. Spiegelman, *Flexible Paxos*, OPODIS 2016: only quorums of different phases must overlap.
//! - M. Whittaker et al., *Read-Write Quorum Systems Made Practical*, PaPoC 2021: rules as expressions, the definitions
//!   of resilience, load, capacity, network load and latency.
//! - M. Naor and A. Wool, *The Load, Capacity, and Availability of Quorum Systems*, SIAM Journal on Computing 27, 1998.

mod alive;
mod count;
// Some BDD functions are used only by the strategy search.
#[cfg_attr(not(feature = "strategies"), allow(dead_code))]
mod bdd;
mod byzantine_bounds;
#[cfg(feature = "strategies")]
mod column_generation;
mod expr;
mod expr_analysis;
mod facts;
mod intersection;
mod minimal;
mod power;
mod query;
mod report;
mod ring;
pub mod spec;
mod stake;
mod stake_bdd;
mod stake_report;
#[cfg(test)]
mod stake_tests;
mod stale;
#[cfg(feature = "strategies")]
mod strategy;
#[cfg(feature = "strategies")]
mod strategy_report;
mod strategy_request;
mod subset_sum;
mod survive;
mod tally;
#[cfg(all(test, feature = "strategies"))]
mod tests;
mod verdict;
mod weight_reduction;
mod well_known;

pub use crate::model::{Expr, Phase, Rule, WEIGHT_MAX};
pub use alive::{availability, live_sets_by_size};
pub use bdd::QuorumAnalysisError;
pub use byzantine_bounds::{HaltAndForkSets, fork_sides, halt_and_fork_sets};
pub use expr_analysis::{answerable, register_expr_analysis, rules};
pub use intersection::{IntersectionCheck, check_intersection, find_disjoint_quorums};
pub(crate) use minimal::MINIMAL_LISTED_MAX;
pub use minimal::{MinimalQuorumStats, minimal_profile, minimal_quorums, smallest_quorums};
pub use power::{power, swings};
pub use ring::{PreferenceList, Ring};
pub use stake::Stake;
pub use stale::stale_read_probability;
#[cfg(feature = "strategies")]
pub use strategy::{Strategy, StrategyOptimizer};
pub use strategy_request::{Measure, NodeCost, StrategyRequest};
pub use survive::{QuorumCrashTolerance, crash_tolerance_by_weight, survival};
pub use tally::{Tally, VoteResult};
pub use verdict::{PhaseAnalysis, PhasePairOverlap, QuorumAnalysis, verdict};
pub use weight_reduction::small_weights;
pub use well_known::{SystemParameter, WellKnownSystem};
