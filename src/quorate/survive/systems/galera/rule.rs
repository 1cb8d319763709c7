//! Galera's quorum rule. A component is primary if twice its weight, plus the weight of the nodes that left
//! cleanly, exceeds the weight of the last primary component (`gcomm::pc::Proto::have_quorum`).
//!
//! A node relays messages between two nodes whose link has failed, so a component need not be fully connected.

use crate::scenario::{Refusal, Words, words};
use crate::survive::model::damage::{Damage, Places, Weights};
use crate::survive::model::finding::{Clause, Finding, Tally, Verdict};
use crate::survive::model::rule::{Rule, no_voter};
use crate::survive::model::{Cluster, Member, Step};

struct Galera {
    weights: Weights,
    nodes: Weights,
    data: Weights,
}

pub(super) fn new(cluster: &Cluster) -> Result<Box<dyn Rule>, Refusal> {
    Ok(Box::new(Galera {
        weights: Weights::new(cluster, Member::weight),
        nodes: Weights::count(cluster, |_| true),
        data: Weights::count(cluster, |node| !node.arbiter),
    }))
}

impl Galera {
    /// Returns the weight tally of the initial primary component, which excludes nodes that never started.
    fn first(&self) -> Tally {
        let all = self.weights.left(&Damage::default()).all();
        Tally::majority(all, all)
    }
}

fn crashed(who: Words, tally: Tally) -> Words {
    tally.words(who, text!("{who} has {have} of the last primary component's {all} votes and needs {need}"))
}

fn stopped(who: Words, tally: Tally) -> Words {
    if tally.all == 0 {
        return words!(
            "All voting nodes have shut down cleanly, so an operator must bootstrap a new primary component"
        );
    }
    tally.words(
        who,
        text!(
            "{who} has {have} of the {all} votes that still count after the clean shutdown and needs {need}"
        ),
    )
}

fn no_data(_: Words, _: Tally) -> Words {
    words!("No data node remains in the primary component")
}

impl Rule for Galera {
    fn judge(&self, steps: &[Step]) -> Finding {
        let mut damage = Damage::default();
        let (mut primary, mut tally): (Places, _) = (self.nodes.left(&damage).places, self.first());
        let mut clause: Clause = crashed;
        let mut is_stretched = false;
        for step in steps {
            if !tally.is_met() {
                break;
            }
            damage.take(step);
            let (left, live) = (self.weights.left(&damage), self.nodes.left(&damage).places);
            // Galera's condition on weights, 2 × present + departed > previous, is equivalent to a majority of
            // previous − departed, where “departed” counts the nodes that left cleanly.
            let counted = if step.clean { left.sum(primary) } else { tally.have };
            primary = damage.components(primary & live).max_by_key(|side| left.sum(*side)).unwrap_or(0);
            tally = Tally::majority(left.sum(primary), counted);
            clause = if step.clean { stopped } else { crashed };
            let relayed = |place| damage.reach_through(damage.reach(place) & primary, primary);
            is_stretched |= damage.viewpoints(primary).any(|place| relayed(place) != primary);
        }
        let data = self.data.left(&damage).places;
        match tally.is_met() {
            false => Finding::stops(tally, clause),
            true if primary & data == 0 => Finding::stops(tally, no_data),
            true if is_stretched => {
                Finding { verdict: Verdict::Undetermined, ..Finding::stops(tally, clause) }
            }
            true => Finding::goes_on(tally, clause, primary, data),
        }
    }

    fn worst_orders(&self) -> Vec<Vec<usize>> {
        vec![self.weights.heaviest(), self.data.heaviest()]
    }

    fn sentence(&self) -> Words {
        let Tally { all, need, .. } = self.first();
        if all == 0 {
            return no_voter();
        }
        words!(
            "Galera needs more than half of the last primary component's weight, initially {need} of {all}.",
            need,
            all
        )
    }

    fn notes(&self, cluster: &Cluster) -> Vec<Words> {
        let mut notes = vec![
            words!("A non-primary component also rejects reads, unless `wsrep_dirty_reads` is enabled."),
            words!(
                "After the primary component is lost, either all of its members must return or an operator must bootstrap a new one. Returning after a crash requires `pc.recovery`, which is enabled by default. The simulation recovers as soon as a majority returns."
            ),
        ];
        if cluster.sites.len() > 2 {
            notes.push(words!("If the link between two sites fails, a third site relays their messages."));
        }
        notes
    }

    fn has_memory(&self) -> bool {
        true
    }
}
