//! corosync's quorum rule. votequorum requires more than half of the expected votes (`calculate_quorum`,
//! `are_we_quorate`).
//!
//! All members of a ring must reach each other. In a partial partition, the membership protocol decides which nodes
//! to exclude, so the outcome is undetermined. A quorum device is not a member. It gives its votes to one of the
//! sides that reach it (corosync-qdevice(8)), and only the nodes that reach it count those votes. The device's
//! heuristics are not modelled.

use super::settings::{self, Settings};
use crate::scenario::{Refusal, Words, words};
use crate::survive::model::damage::{Damage, Places, Weights, each};
use crate::survive::model::finding::{Clause, Finding, Tally, Verdict, votes};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Cluster, Member, Step};

struct Corosync {
    settings: Settings,
    /// The votes of the members of the ring.
    votes: Weights,
    members: Weights,
    /// The votes of the quorum device.
    device: Weights,
    places: Vec<usize>,
    by_id: Vec<usize>,
    /// The total votes of the nodes that joined and later went down. They still count towards the `wait_for_all`
    /// requirement.
    down: u128,
}

/// A ring membership, which consists of the nodes at the given sites that have survived the given failures.
#[derive(Clone)]
struct Membership {
    damage: Damage,
    places: Places,
}

/// The state that the quorate side carries from one membership change to the next.
struct Memory {
    expected: u128,
    previous: Membership,
    /// The last membership that had a plain majority. The tie-breaker is its node with the lowest or highest ID.
    last_majority: Membership,
}

pub(super) fn new(cluster: &Cluster) -> Result<Box<dyn Rule>, Refusal> {
    Ok(Box::new(Corosync {
        settings: Settings::of(cluster)?,
        votes: Weights::new(cluster, |node| if node.arbiter { 0 } else { node.weight() }),
        members: Weights::count(cluster, |node| !node.arbiter),
        device: Weights::new(cluster, |node| if node.arbiter { node.weight() } else { 0 }),
        places: cluster.nodes.iter().map(Member::place).collect(),
        by_id: settings::by_id(cluster),
        down: cluster.nodes.iter().filter(|node| node.down && !node.started).map(Member::weight).sum(),
    }))
}

impl Corosync {
    /// Returns the vote tally for a side with `members` nodes. `two_node` depends on that count, not on the length
    /// of the nodelist.
    fn tally(&self, have: u128, expected: u128, members: u128) -> Tally {
        let tally = Tally::majority(have, expected);
        if self.settings.two_node && members <= 2 { Tally { need: 1, ..tally } } else { tally }
    }

    fn is_member(&self, node: usize, damage: &Damage, places: Places) -> bool {
        let place = self.places[node];
        self.members.of(node) > 0 && places >> place & 1 == 1 && !damage.has(node, place)
    }

    /// Returns whether `side` contains the tie-breaker, which is the first of `nodes` that was a member of `before`.
    fn has_first(&self, nodes: &[usize], before: &Membership, damage: &Damage, side: Places) -> bool {
        let first = nodes.iter().find(|node| self.is_member(**node, &before.damage, before.places));
        first.is_some_and(|node| self.is_member(*node, damage, side))
    }

    /// Returns the side that receives the quorum device's votes, or the empty set if no side does.
    fn chosen(&self, damage: &Damage, live: Places) -> Places {
        let Some(device) = &self.settings.device else { return 0 };
        let (members, reach) = (self.members.left(damage), damage.reach(self.places[device.node]));
        let rank = |side: &Places| {
            let preferred = device.preferred.iter().position(|node| self.is_member(*node, damage, *side));
            (members.sum(*side), members.sum(side & reach), usize::MAX - preferred.unwrap_or(usize::MAX))
        };
        damage.components(live).filter(|side| side & reach != 0).max_by_key(rank).unwrap_or(0)
    }

    fn wins_tie(&self, tally: Tally, memory: &Memory, damage: &Damage, side: Places) -> bool {
        let Some(nodes) = self.settings.tie_breakers.as_ref().filter(|_| tally.have == tally.all / 2) else {
            return false;
        };
        let before = self.members.left(&memory.previous.damage).sum(memory.previous.places);
        // The departed members might form a majority on their own.
        let gone = before.saturating_sub(self.members.left(damage).sum(side));
        let among = if self.settings.are_listed { &memory.previous } else { &memory.last_majority };
        gone < tally.need && self.has_first(nodes, among, damage, side)
    }

    /// Determines which of the `eligible` sides are quorate after a membership change.
    fn settle(&self, damage: &Damage, eligible: Places, memory: &Memory) -> Finding {
        let (left, present) = (self.votes.left(damage), self.members.left(damage));
        let live = present.places;
        let (chosen, device) = (self.chosen(damage, live), self.device.left(damage).all());
        let mut finding = Finding::stops(self.tally(0, memory.expected, 0), votes);
        for side in damage.components(live).filter(|side| side & eligible != 0) {
            let extra = if side == chosen { device } else { 0 };
            let members = present.sum(side);
            let tally = self.tally(left.sum(side) + extra, memory.expected, members);
            let is_tie_won = !tally.is_met() && self.wins_tie(tally, memory, damage, side);
            if tally.is_met() || is_tie_won {
                let clause: Clause = match (is_tie_won, extra) {
                    (true, _) => tie,
                    (false, 0) => votes,
                    (false, _) => with_device,
                };
                let needs_device =
                    extra > 0 && !self.tally(left.sum(side), memory.expected, members).is_met();
                let device = self.settings.device.as_ref().filter(|_| needs_device);
                let quorate = device.map_or(side, |device| side & damage.reach(self.places[device.node]));
                let others = finding.serving;
                finding = Finding::goes_on(tally, clause, quorate | others, live);
                if others != 0 {
                    finding.verdict = Verdict::BothSides;
                    if self.settings.two_node && self.members.total > 2 {
                        finding.clause = small_side;
                    }
                } else if each(side).any(|place| side & !damage.reach(place) != 0) {
                    finding.verdict = Verdict::Undetermined;
                }
            } else if finding.serving == 0 && tally.have > finding.tally.have {
                finding.tally = tally;
            }
        }
        finding
    }

    fn remember(&self, memory: &mut Memory, damage: &Damage, finding: &Finding) {
        let now = Membership { damage: damage.clone(), places: finding.serving };
        let members = self.members.left(damage).sum(now.places);
        let has_shrunk = members < self.members.left(&memory.previous.damage).sum(memory.previous.places);
        // After a tie, the `last_man_standing` timer runs only on the side with the lowest ID.
        let recounts = self.settings.last_man_standing
            && has_shrunk
            && (finding.tally.is_met()
                || self.has_first(&self.by_id, &memory.last_majority, damage, now.places));
        if recounts {
            memory.expected = members;
        }
        if recounts || finding.tally.is_met() {
            memory.last_majority = now.clone();
        }
        memory.previous = now;
    }
}

fn tie(who: Words, Tally { have, all, .. }: Tally) -> Words {
    words!("{who} has {have} of {all} votes and includes the tie-breaker node", who, have, all)
}

fn with_device(who: Words, tally: Tally) -> Words {
    tally.words(who, text!("{who} has {have} of {all} votes, including the quorum device, and needs {need}"))
}

fn small_side(who: Words, _: Tally) -> Words {
    words!("{who} is quorate, because with two_node a side of one or two nodes needs only 1 vote", who)
}

fn waiting(_: Words, Tally { have, all, .. }: Tally) -> Words {
    words!(
        "wait_for_all requires all {all} votes before the first quorum, but the cluster has seen only {have}",
        have,
        all
    )
}

impl Rule for Corosync {
    fn judge(&self, steps: &[Step]) -> Finding {
        let (mut damage, expected) = (Damage::default(), self.settings.expected_votes);
        let all = Membership { damage: Damage::default(), places: Places::MAX };
        let mut memory = Memory { expected, previous: all.clone(), last_majority: all };
        let mut finding = self.settle(&damage, Places::MAX, &memory);
        if self.settings.wait_for_all && finding.tally.have + self.down < expected {
            return Finding::stops(Tally { need: expected, ..finding.tally }, waiting);
        }
        // A side that has lost its quorum can regain it only if `wait_for_all` is off, and either the quorum device
        // switches to that side or the side shrinks to two nodes.
        let can_return =
            (self.settings.device.is_some() || self.settings.two_node) && !self.settings.wait_for_all;
        let mut is_open = false;
        for step in steps {
            if finding.serving == 0 && !can_return {
                break;
            }
            if self.has_memory() {
                is_open |= finding.verdict == Verdict::Undetermined;
                self.remember(&mut memory, &damage, &finding);
            }
            damage.take(step);
            finding = self.settle(&damage, if can_return { Places::MAX } else { finding.serving }, &memory);
        }
        if is_open && finding.verdict.writes() {
            finding.verdict = Verdict::Undetermined;
        }
        finding
    }

    fn worst_orders(&self) -> Vec<Vec<usize>> {
        let heaviest = self.votes.heaviest();
        let tie_breakers = self.settings.tie_breakers.iter().flatten().copied();
        let special =
            tie_breakers.filter(|node| self.members.of(*node) > 0).take(1).chain(self.device.heaviest());
        let after = |first| {
            [first].into_iter().chain(heaviest.iter().copied().filter(|node| *node != first)).collect()
        };
        special.map(after).chain([heaviest.clone(), self.members.heaviest()]).collect()
    }

    fn data_caveat(&self) -> Option<Words> {
        Some(words!(
            "corosync stores no data. Durability depends on the services that use it and on fencing."
        ))
    }

    fn sentence(&self) -> Words {
        let Tally { all, need, .. } = self.tally(0, self.settings.expected_votes, self.members.total);
        let text = match self.settings.tie_breakers {
            Some(_) => text!(
                "corosync needs {need} of {all} votes, or half of the votes including the tie-breaker node."
            ),
            None if self.settings.two_node && self.members.total > 2 => text!(
                "corosync needs {need} of {all} votes. However, with two_node, a side of one or two nodes needs only 1 vote."
            ),
            None => text!("corosync needs {need} of {all} votes."),
        };
        Words::with(&text, &[("need", &need), ("all", &all)])
    }

    fn notes(&self, _: &Cluster) -> Vec<Words> {
        let Settings { wait_for_all, last_man_standing, window_ms, .. } = self.settings;
        let mut notes = self.settings.notes.clone();
        if wait_for_all {
            notes.push(words!(
                "With wait_for_all, a starting cluster is not quorate until all nodes have been up at the same time."
            ));
        }
        if last_man_standing {
            notes.push(words!(
                "With last_man_standing, the results for successive failures apply if the failures are more than {window_ms} ms apart.",
                window_ms
            ));
        }
        notes
    }

    fn has_memory(&self) -> bool {
        self.settings.last_man_standing || self.settings.tie_breakers.is_some()
    }

    fn tells_nodes_apart(&self) -> bool {
        self.settings.tie_breakers.is_some()
    }

    fn rests_on_fencing(&self) -> bool {
        self.settings.two_node && self.members.total >= 2
    }
}
