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
//! Every node has a whole weight from 0 to 255, and every phase has a threshold. A set of nodes is a quorum
//! of a phase if its weight reaches the threshold ([`Rule`]). All answers are exact, and none enumerates the
//! 2ⁿ sets of nodes: only the weight of a set matters, so tables of at most 101 × 25,756 entries are enough
//! for every cluster of up to 101 nodes.
//!
//! | question | function | method |
//! |---|---|---|
//! | has the phase reached a quorum? | [`Tally::record`], [`Rule::quorum_value`] | adding weights |
//! | can a quorum of one rule miss one of another? | [`apart`] | the largest weight that a quorum of one rule leaves to the other |
//! | can two quorums miss each other? | [`meeting`] | is there a set with a weight in [t₁, total − t₂]? |
//! | who can halt the cluster, and who can fork it? | [`thirds`], [`fork_sides`] | all sets of up to 20 nodes; subset sum |
//! | which crashes are survived? | [`survival`] | removing the heaviest, or the lightest, nodes first |
//! | which quorums have no superfluous node? | [`smallest_quorums`], [`minimal_quorums`], [`minimal_profile`] | a search that never enters a dead end |
//! | does this vote ever matter? | [`power`], [`swings`] | the number of sets by weight, with one node divided out |
//! | how likely is it that a quorum is up? | [`availability`], [`live_sets_by_size`] | the probability, or number of sets, by weight |
//!
//! [`verdict`] collects these answers for a panel.
//!
//! Some quorum systems are not based on votes, such as a grid, a tree or a projective plane. A phase can have
//! such a rule ([`Rule::with`], [`Expr`]), and a decision diagram answers the same questions about it. `Strategist` finds out
//! how often each quorum should be asked, for votes and for other rules, by linear programming (feature
//! `strategies`). [`spec`] reads questions as JSON, and a [`Row`](spec::Row) answers them in JSON.
//!
//! Larger weights, such as those of validators, are [`Stake`]s. [`small_weights`] looks for a rule with the same
//! quorums, and a [`Question`](spec::Question) is answered with or without one, for up to 1,000 nodes.
//!
//! # What is left out
//!
//! A best strategy is computed for one share of reads in all
//! requests, not for several at once.
//!
//! # References
//!
//! - D. K. Gifford, *Weighted Voting for Replicated Data*, SOSP 1979: weights, r + w > votes.
//! - H. Garcia-Molina and D. Barbara, *How to Assign Votes in a Distributed System*, JACM 1985:
//!   different votes, same quorums; votes that never matter.
//! - J. F. Banzhaf, *Weighted Voting Doesn't Work*, Rutgers Law Review 19, 1965: power is swings.
//! - H. Howard, D. Malkhi, A. Spiegelman, *Flexible Paxos*, OPODIS 2016: only quorums of different
//!   phases must meet.
//! - M. Whittaker et al., *Read-Write Quorum Systems Made Practical*, PaPoC 2021: rules as expressions, the definitions
//!   of resilience, load, capacity, network load and latency.
//! - M. Naor and A. Wool, *The Load, Capacity, and Availability of Quorum Systems*, SIAM Journal on Computing 27, 1998.

mod alive;
mod count;
// Only the search for strategies uses all functions of diagrams.
#[cfg_attr(not(feature = "strategies"), allow(dead_code))]
mod diagram;
mod expr;
mod facts;
#[cfg(feature = "strategies")]
mod market;
mod meet;
mod minimal;
mod others;
mod power;
mod question;
mod ready;
mod report;
mod ring;
mod small;
pub mod spec;
mod stake;
mod stake_diagram;
mod stake_report;
#[cfg(test)]
mod stake_tests;
mod stale;
#[cfg(feature = "strategies")]
mod strategy;
mod subset_sum;
mod survive;
mod tally;
#[cfg(all(test, feature = "strategies"))]
mod tests;
mod thirds;
mod verdict;
mod wish;
#[cfg(feature = "strategies")]
mod worth;

pub use crate::model::{Expr, Phase, Rule, WEIGHT_MAX};
pub use alive::{availability, live_sets_by_size};
pub use diagram::Unanswered;
pub use meet::{Meeting, apart, meeting};
pub use minimal::{MINIMAL_LISTED_MAX, MinimalProfile, minimal_profile, minimal_quorums, smallest_quorums};
pub use others::{answerable, fill, rules};
pub use power::{power, swings};
pub use ready::{Part, System};
pub use ring::{Keepers, Ring};
pub use small::small_weights;
pub use stake::Stake;
pub use stale::missed;
#[cfg(feature = "strategies")]
pub use strategy::{Strategist, Strategy};
pub use survive::{Survival, survival, survival_by_votes};
pub use tally::{Standing, Tally};
pub use thirds::{Thirds, fork_sides, thirds};
pub use verdict::{MustMeet, PhaseVerdict, SMALLEST_SHOWN_MAX, Verdict, verdict};
pub use wish::{Measure, NodeCost, Wish};
