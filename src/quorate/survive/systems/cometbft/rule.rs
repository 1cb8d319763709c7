//! CometBFT's quorum rule. A block needs ⌊2T/3⌋ + 1 of the total voting power T (`VoteSet.addVerifiedVote`).
//!
//! Votes spread by gossip, so validators need not reach each other directly.

use crate::scenario::{InputError, LocalizedText, words};
use crate::survive::model::failure_state::{FailureState, NodeWeights};
use crate::survive::model::finding::{AvailabilityVerdict, QuorumCount, RuleEvaluation};
use crate::survive::model::rule::AvailabilityRule;
use crate::survive::model::{Cluster, FailureStep, Member, phrases};

struct CometBftRule {
    voting_powers: NodeWeights,
    node_counts: NodeWeights,
}

pub(super) fn new(cluster: &Cluster) -> Result<Box<dyn AvailabilityRule>, InputError> {
    Ok(Box::new(CometBftRule {
        voting_powers: NodeWeights::new(cluster, Member::effective_votes),
        node_counts: NodeWeights::from_predicate(cluster, |_| true),
    }))
}

impl CometBftRule {
    const fn tally(&self, available: u128) -> QuorumCount {
        QuorumCount {
            available,
            total: self.voting_powers.total,
            required: self.voting_powers.total * 2 / 3 + 1,
        }
    }
}

fn describe_voting_power(who: LocalizedText, tally: QuorumCount) -> LocalizedText {
    tally.fill_template(who, text!("{who} has {have} of {all} units of voting power and needs {need}"))
}

/// Returns a set of validators that can fork the chain. Validators are added in descending order of power, until
/// the others can be split into two sides that each reach `need` with the set's votes.
///
/// The split is greedy: each remaining validator, heaviest first, joins the lighter side. A better split may exist,
/// so the set is not necessarily minimal.
fn find_forking_validators(powers: &NodeWeights, need: u128) -> Option<Vec<usize>> {
    let nodes = powers.heaviest_first();
    let can_fork = |count: &usize| {
        let (byzantine_nodes, honest) = nodes.split_at(*count);
        let shared: u128 = byzantine_nodes.iter().map(|node| powers.weight_of(*node)).sum();
        let add_to_lighter_side = |(lighter, heavier): (u128, u128), node: &usize| {
            let grown = lighter + powers.weight_of(*node);
            (grown.min(heavier), grown.max(heavier))
        };
        shared + honest.iter().fold((0, 0), add_to_lighter_side).0 >= need
    };
    (1..=nodes.len()).find(can_fork).map(|count| nodes[..count].to_vec())
}

impl AvailabilityRule for CometBftRule {
    fn evaluate(&self, steps: &[FailureStep]) -> RuleEvaluation {
        let damage = FailureState::from_steps(steps);
        let (left, live) =
            (self.voting_powers.surviving(&damage), self.node_counts.surviving(&damage).live_sites);
        let strongest = damage.connected_components(live).map(|side| (left.sum(side), side)).max();
        let Some((have, side)) = strongest else {
            return RuleEvaluation::unavailable(self.tally(0), describe_voting_power);
        };
        let tally = self.tally(have);
        match tally.is_met() {
            true => RuleEvaluation::available_at(tally, describe_voting_power, side, live),
            false => RuleEvaluation {
                verdict: AvailabilityVerdict::ReadOnly,
                ..RuleEvaluation::unavailable(tally, describe_voting_power)
            },
        }
    }

    fn worst_failure_orders(&self) -> Vec<Vec<usize>> {
        vec![self.voting_powers.heaviest_first()]
    }

    fn describe(&self) -> LocalizedText {
        let QuorumCount { total: all, required: need, .. } = self.tally(0);
        words!("CometBFT needs more than two thirds of the voting power: {need} of {all}.", need, all)
    }

    fn notes(&self, cluster: &Cluster) -> Vec<LocalizedText> {
        let QuorumCount { total, required, .. } = self.tally(0);
        // Any two quorums share at least this much voting power, all of which must double-sign to cause a fork.
        let fork = 2 * required - total;
        let names = |nodes: Vec<usize>| cluster.format_node_list(&nodes);
        let example = find_forking_validators(&self.voting_powers, required).map(names);
        let example = example.map(|who| words!("For example, this set can cause it: {who}.", who));
        let halting = self.voting_powers.surviving(&FailureState::default()).total().checked_sub(required).map(|spare| {
            words!(
                "Validators with a combined voting power of {halt} can halt the chain by not voting. A smallest such set is {who}.",
                halt = spare + 1,
                who = names(self.voting_powers.smallest_blocking_set(required))
            )
        });
        let forking = words!(
            "A fork requires double-signing by validators with a combined voting power of at least {fork}.",
            fork
        );
        let reads = words!("A halted chain still serves queries about committed blocks.");
        halting
            .into_iter()
            .chain([phrases::join_sentences(forking, example.unwrap_or_default()), reads])
            .collect()
    }
}
