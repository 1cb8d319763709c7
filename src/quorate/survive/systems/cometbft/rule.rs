//! CometBFT: a block takes ⌊2T/3⌋ + 1 of the total power T (`VoteSet.addVerifiedVote`).
//!
//! Votes spread by gossip, so validators need not reach each other directly.

use crate::scenario::{Words, words};
use crate::survive::model::damage::{Damage, Weights};
use crate::survive::model::finding::{Finding, Tally, Verdict};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Cluster, Member, Step, phrases};

pub(super) struct CometBft {
    powers: Weights,
    nodes: Weights,
}

impl CometBft {
    pub fn new(cluster: &Cluster) -> Self {
        Self { powers: Weights::new(cluster, Member::weight), nodes: Weights::count(cluster, |_| true) }
    }

    const fn tally(&self, have: u128) -> Tally {
        Tally { have, all: self.powers.total, need: self.powers.total * 2 / 3 + 1 }
    }
}

fn power(who: Words, Tally { have, all, need }: Tally) -> Words {
    words!("{who} has {have} of {all} units of voting power and needs {need}", who, have, all, need)
}

/// The fewest validators that have this much power together.
fn fewest(cluster: &Cluster, mut power: u128) -> Words {
    let mut nodes: Vec<&Member> = cluster.nodes.iter().collect();
    nodes.sort_by_key(|node| u128::MAX - node.weight());
    let is_needed = |node: &&Member| {
        let is_short = power > 0;
        power = power.saturating_sub(node.weight());
        is_short
    };
    phrases::all_of(nodes.into_iter().take_while(is_needed).map(|node| phrases::name(&node.name)).collect())
}

/// Validators who can fork the chain: the heaviest, until the others fall into two sides that each have `need` with them.
///
/// The others are dealt to the lighter side, the heaviest first. A better split may exist, so these need not be the fewest.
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
        // Two quorums share at least this much, and all of it has signed twice.
        let (halt, fork) = (all - need + 1, 2 * need - all);
        let name = |node: usize| phrases::name(&cluster.nodes[node].name);
        let who =
            forkers(&self.powers, need).map(|nodes| phrases::all_of(nodes.into_iter().map(name).collect()));
        let example = who.map(|who| words!("For example, this set can cause it: {who}.", who));
        vec![
            words!(
                "Validators with a combined voting power of {halt} can halt the chain by not voting. A smallest such set is {who}.",
                halt,
                who = fewest(cluster, halt)
            ),
            phrases::then(
                words!(
                    "A fork requires double-signing by validators with a combined voting power of at least {fork}.",
                    fork
                ),
                example.unwrap_or_default(),
            ),
            words!("A halted chain still serves queries about committed blocks."),
        ]
    }
}
