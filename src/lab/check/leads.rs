//! Checks that a leader that can reach a quorum is elected in time.

use super::goals::{Eventually, Wait};
use super::lack::{Ground, highest};
use crate::model::{PropertyWord, Time, Witness};
use crate::quorum::Phase;
use crate::sim::{Nodes, Step};

/// A liveness property that requires a leader that can reach a quorum, once conditions stop changing.
#[derive(Clone, Debug)]
pub struct Leads {
    ground: Ground,
    commit: Phase,
    /// The time of the first node event after faults stopped, and the highest epoch of any node at that time.
    since: Option<(Time, u32)>,
    there: bool,
}

static WORD: PropertyWord = PropertyWord {
    id: "leader-in-time",
    name: text!("Timely election"),
    statement: text!("once faults stop, a leader that can reach a quorum emerges within a time limit"),
};

impl Leads {
    /// Creates the property for a protocol whose leaders need a quorum for `commit_phase`.
    #[must_use]
    pub const fn new(ground: Ground, commit: Phase) -> Self {
        Self { ground, commit, since: None, there: false }
    }
}

impl Eventually for Leads {
    fn word(&self) -> &'static PropertyWord {
        &WORD
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>, calm: bool) -> bool {
        if !calm || self.there {
            return false;
        }
        let begins = self.since.is_none();
        if begins {
            self.since = Some((step.at, highest(nodes)));
        }
        if nodes.inspect(step.node).leads {
            self.there = nodes.rule_of(step.node).is_quorum(self.commit, nodes.in_touch(step.node));
        }
        begins || self.there
    }

    fn wait(&self) -> Wait {
        match self.since {
            _ if self.there => Wait::Over,
            Some((since, _)) => Wait::Since(since),
            None => Wait::Nothing,
        }
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let what = text!("The cluster has no working leader:");
        Some(self.ground.stuck(nodes, what, Vec::new(), None, self.since.map(|(_, epoch)| epoch)))
    }

    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        Some(Box::new(self.clone()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{GROUND, Stage};
    use crate::model::Lang;

    #[test]
    fn a_leader_counts_from_the_calm_on_and_with_a_quorum_in_touch() {
        let mut stage = Stage::new(&[1; 3], &[2, 2]);
        let mut property = Leads::new(GROUND, 1);
        stage.leads(0, 1);
        property.observe(&stage, &stage.step(0, &[]), false);
        assert_eq!(property.wait(), Wait::Nothing);
        stage.role(1, 2, false);
        property.observe(&stage, &stage.step(1, &[]), true);
        assert_eq!(property.wait(), Wait::Since(Time(0)));
        stage.role(1, 5, false);
        let said = property.lacks(&stage).map(|witness| witness.sentence(Lang::En)).unwrap_or_default();
        assert!(said.ends_with("the term rose from 2 to 5 without any attempt succeeding."), "{said}");
        property.observe(&stage, &stage.step(0, &[]), true);
        assert_eq!(property.wait(), Wait::Over);
    }

    #[test]
    fn a_leader_without_a_quorum_in_touch_is_none() {
        let mut stage = Stage::new(&[1; 3], &[2, 4]);
        let mut property = Leads::new(GROUND, 1);
        stage.leads(0, 1);
        property.observe(&stage, &stage.step(0, &[]), true);
        assert_eq!(property.wait(), Wait::Since(Time(0)));
    }
}
