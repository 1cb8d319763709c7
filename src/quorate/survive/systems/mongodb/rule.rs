//! MongoDB's quorum rule. An election needs a majority of the voters. A majority write needs the same number of
//! data-bearing voters, or all of them if there are fewer (`ReplSetConfig::_calculateMajorities`).
//!
//! A candidate must reach its voters directly. Writes can travel indirectly, because secondaries replicate from
//! each other by default, although not through an arbiter. Progress reports return along the same chain and prevent
//! the primary from stepping down.

use crate::scenario::{Refusal, Words, words};
use crate::survive::model::check::{refusal, wrong_nodes};
use crate::survive::model::damage::{Damage, Weights, each, such};
use crate::survive::model::durability::Remedy;
use crate::survive::model::finding::{Finding, Tally, Verdict, votes};
use crate::survive::model::options::Options;
use crate::survive::model::rule::{Rule, led, no_voter};
use crate::survive::model::{Cluster, Member, Step, phrases};

/// The maximum number of voters that MongoDB allows.
pub(in crate::survive) const VOTERS_MAX: usize = 7;

struct MongoDb {
    votes: Weights,
    writable: Weights,
    electable: Weights,
    data: Weights,
    /// The node index, site and priority of each member that can become primary.
    candidates: Vec<(usize, usize, f64)>,
    /// Whether writes wait for a majority, rather than only for the primary.
    waits: bool,
    /// Whether `w: majority` is assumed rather than configured. The replica set's actual default may differ.
    assumes_majority: bool,
}

pub(super) fn new(cluster: &Cluster) -> Result<Box<dyn Rule>, Refusal> {
    if let Some(index) = cluster.nodes.iter().position(|node| node.arbiter && node.weight() == 0) {
        return Err(refusal(&format!("nodes[{index}].votes"), 0, words!("1 for an arbiter")));
    }
    let waits = !writes_alone(cluster) && Options(cluster).choice("w")? == "majority";
    let is_voter = |node: &Member| node.weight() > 0 && cluster.system.counts(node);
    let set = MongoDb {
        votes: Weights::count(cluster, is_voter),
        writable: Weights::count(cluster, |node| is_voter(node) && !node.arbiter),
        electable: Weights::count(cluster, Member::can_lead),
        data: Weights::count(cluster, |node| !node.arbiter),
        candidates: (cluster.nodes.iter().enumerate())
            .filter(|(_, node)| node.started && node.can_lead())
            .map(|(index, node)| (index, node.place(), node.priority))
            .collect(),
        waits,
        assumes_majority: !cluster.options.contains_key("w"),
    };
    let voters = cluster.nodes.iter().filter(|node| node.weight() > 0).count();
    if voters > VOTERS_MAX {
        let expected =
            words!("a list with at most {VOTERS_MAX} voters, which is MongoDB's limit", VOTERS_MAX);
        return Err(wrong_nodes(expected, voters));
    }
    if set.electable.total == 0 {
        return Err(wrong_nodes(words!("a list with at least 1 member that can be primary"), 0));
    }
    Ok(Box::new(set))
}

/// Whether writes need only the primary.
pub(super) fn writes_alone(cluster: &Cluster) -> bool {
    cluster.options.get("w").is_some_and(|w| *w == 1 || w == "1")
}

impl MongoDb {
    const fn majority(&self) -> u128 {
        self.votes.total / 2 + 1
    }

    fn write_majority(&self) -> u128 {
        self.majority().min(self.writable.total)
    }
}

fn with_data(who: Words, tally: Tally) -> Words {
    tally.words(
        who,
        text!("{who} has {have} of {all} data-bearing voters and needs {need} for a majority write"),
    )
}

fn no_candidate(_: Words, _: Tally) -> Words {
    words!("No remaining member can become primary")
}

impl Rule for MongoDb {
    fn judge(&self, steps: &[Step]) -> Finding {
        let damage = Damage::of(steps);
        let (left, writable) = (self.votes.left(&damage), self.writable.left(&damage));
        let (candidates, data) = (self.electable.left(&damage).places, self.data.left(&damage).places);
        let elected = |reach| Tally::majority(left.sum(reach), self.votes.total);
        if candidates == 0 {
            return Finding::stops(elected(left.places), no_candidate);
        }
        let finding = led(&damage, candidates, data, votes, elected);
        let confirmed = |place| Tally {
            have: writable.sum(damage.component(place, data)),
            all: self.writable.total,
            need: self.write_majority(),
        };
        if finding.verdict == Verdict::Stops {
            let stays = |place: &usize| {
                // An arbiter has no replication progress that other members could relay.
                let relayed = writable.sum(damage.component(*place, data) & !damage.reach(*place));
                Tally::majority(left.sum(damage.reach(*place)) + relayed, self.votes.total).is_met()
                    && (!self.waits || confirmed(*place).is_met())
            };
            return each(candidates).find(stays).map_or(finding, |place| Finding {
                verdict: Verdict::NoSuccessor,
                tally: elected(damage.reach(place)),
                from: Some(place),
                ..finding
            });
        } else if !self.waits {
            return finding;
        }
        let primaries = such(candidates, |place| elected(damage.reach(place)).is_met());
        let able = such(primaries, |place| confirmed(place).is_met());
        let stuck = each(primaries & !able).max_by_key(|place| confirmed(*place).have);
        let Some(place) = stuck else { return finding };
        Finding {
            verdict: if able == 0 { Verdict::ElectsOnly } else { Verdict::WritesDepend },
            tally: confirmed(place),
            clause: with_data,
            serving: able,
            from: (able != 0).then_some(place),
        }
    }

    fn sole_holders(&self, steps: &[Step]) -> Option<Vec<usize>> {
        // A primary that stops cleanly first lets a secondary catch up.
        let (_, earlier) = steps.split_last().filter(|(last, _)| !self.waits && !last.clean)?;
        let (before, after) = (Damage::of(earlier), Damage::of(steps));
        let leads = |damage: &Damage, node, place| {
            !damage.has(node, place) && self.votes.left(damage).sum(damage.reach(place)) >= self.majority()
        };
        let able = self.candidates.iter().filter(|(node, place, _)| leads(&before, *node, *place));
        // In a stable replica set, the primary has the highest priority.
        let highest = able.clone().map(|(.., priority)| *priority).fold(0.0, f64::max);
        let mut primaries = able.filter(|(.., priority)| *priority == highest);
        let (deposed, ..) = primaries.find(|(node, place, _)| !leads(&after, *node, *place))?;
        self.judge(steps).verdict.writes().then(|| vec![*deposed])
    }

    fn remedy(&self) -> Option<Remedy> {
        Some(Remedy::waiting(vec![("w", "majority".into())]))
    }

    fn worst_orders(&self) -> Vec<Vec<usize>> {
        vec![self.writable.heaviest(), self.votes.heaviest(), self.electable.heaviest()]
    }

    fn data_kept(&self) -> Words {
        if self.assumes_majority { words!("loses no majority write") } else { words!("loses no write") }
    }

    fn data_caveat(&self) -> Option<Words> {
        self.assumes_majority.then(|| {
            words!(
                "None of these failures loses a write with w: majority, unless you force a reconfiguration or all disks are lost. Any failover can roll back a write with w: 1."
            )
        })
    }

    fn sentence(&self) -> Words {
        if self.votes.total == 0 {
            return no_voter();
        }
        let (need, all) = (self.majority(), self.votes.total);
        let election = words!("MongoDB needs {need} of {all} votes to elect a primary.", need, all);
        let (need, all) = (self.write_majority(), self.writable.total);
        let write = match self.waits {
            true => words!("A majority write needs {need} of {all} data-bearing voters.", need, all),
            false => words!("A write with w: 1 needs only the primary."),
        };
        phrases::then(election, write)
    }

    fn notes(&self, _: &Cluster) -> Vec<Words> {
        // `ReplSetConfig::isImplicitDefaultWriteConcernMajority`
        let is_majority = self.writable.total == self.votes.total || self.writable.total > self.majority();
        vec![match is_majority {
            true => words!("This replica set's default write concern is w: majority."),
            false => words!("This replica set's default write concern is w: 1, because of its arbiters."),
        }]
    }
}
