//! CometBFT's quorum rule. A block needs ⌊2T/3⌋ + 1 of the total voting power T (`VoteSet.addVerifiedVote`).
//!
//! Votes spread by gossip, so validators need not reach each other directly.

use crate::scenario::{Refusal, Words, words};
use crate::survive::model::damage::{Damage, Weights};
use crate::survive::model::finding::{Finding, Tally, Verdict};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Cluster, Member, Step, phrases};

struct CometBft {
    powers: Weights,
    nodes: Weights,
}

pub(super) fn new(cluster: &Cluster) -> Result<Box<dyn Rule>, Refusal> {
    Ok(Box::new(CometBft {
        powers: Weights::new(cluster, Member::weight),
        nodes: Weights::count(cluster, |_| true),
    }))
}

impl CometBft {
    const fn tally(&self, have: u128) -> Tally {
        Tally { have, all: self.powers.total, need: self.powers.total * 2 / 3 + 1 }
    }
}

fn power(who: Words, tally: Tally) -> Words {
    tally.words(who, text!("{who} has {have} of {all} units of voting power and needs {need}"))
}

/// Returns a set of validators that can fork the chain. Validators are added in descending order of power, until
/// the others can be split into two sides that each reach `need` with the set's votes.
///
/// The split is greedy: each remaining validator, heaviest first, joins the lighter side. A better split may exist,
/// so the set is not necessarily minimal.
fn forkers(powers: &Weights, need: u128) -> Option<Vec<usize>> {
    let nodes = powers.heaviest();
    let can_fork = |count: &usize| {
        let (liars, honest) = nodes.split_at(*count);
        let shared: u128 = liars.iter().map(|node| powers.of(*node)).sum();
        let deal = |(lighter, heavier): (u128, u128), node: &usize| {
            let grown = lighter + powers.of(*node);
            (grown.min(heavier), grown.max(heavier))
        };
        shared + honest.iter().fold((0, 0), deal).0 >= need
    };
    (1..=nodes.len()).find(can_fork).map(|count| nodes[..count].to_vec())
}

impl Rule for CometBft {
    fn judge(&self, steps: &[Step]) -> Finding {
        let damage = Damage::of(steps);
        let (left, live) = (self.powers.left(&damage), self.nodes.left(&damage).places);
        let strongest = damage.components(live).map(|side| (left.sum(side), side)).max();
        let Some((have, side)) = strongest else { return Finding::stops(self.tally(0), power) };
        let tally = self.tally(have);
        match tally.is_met() {
            true => Finding::goes_on(tally, power, side, live),
            false => Finding { verdict: Verdict::Halts, ..Finding::stops(tally, power) },
        }
    }

    fn worst_orders(&self) -> Vec<Vec<usize>> {
        vec![self.powers.heaviest()]
    }

    fn sentence(&self) -> Words {
        let Tally { all, need, .. } = self.tally(0);
        words!("CometBFT needs more than two thirds of the voting power: {need} of {all}.", need, all)
    }

    fn notes(&self, cluster: &Cluster) -> Vec<Words> {
        let Tally { all, need, .. } = self.tally(0);
        // Any two quorums share at least this much voting power, all of which must double-sign to cause a fork.
        let fork = 2 * need - all;
        let names = |nodes: Vec<usize>| {
            phrases::all_of(nodes.iter().map(|node| phrases::name(&cluster.nodes[*node].name)).collect())
        };
        let example = forkers(&self.powers, need).map(names);
        let example = example.map(|who| words!("For example, this set can cause it: {who}.", who));
        let halting = self.powers.left(&Damage::default()).all().checked_sub(need).map(|spare| {
            words!(
                "Validators with a combined voting power of {halt} can halt the chain by not voting. A smallest such set is {who}.",
                halt = spare + 1,
                who = names(self.powers.breaking(need))
            )
        });
        let forking = words!(
            "A fork requires double-signing by validators with a combined voting power of at least {fork}.",
            fork
        );
        let reads = words!("A halted chain still serves queries about committed blocks.");
        halting.into_iter().chain([phrases::then(forking, example.unwrap_or_default()), reads]).collect()
    }
}
