//! Checks that decisions reach all nodes in time.

use super::goals::{Eventually, WaitState};
use super::stall_cause::ProgressRequirements;
use crate::model::{Arg, Index, Inspection, NodeId, NodeSet, PropertySpec, Time, Witness};
use crate::sim::{Nodes, ObservedStep};

/// A liveness property that requires every honest, running node in a given set to learn each decision.
///
/// Only one slot of a log is tracked at a time. Once all nodes have it, tracking moves to the last decided slot. A
/// node that has a slot also has all earlier slots, so the cost of a step does not depend on the length of the log.
#[derive(Clone, Debug)]
pub struct TimelyPropagation {
    requirements: ProgressRequirements,
    /// The nodes that have to learn decisions.
    required_nodes: NodeSet,
    /// For each node, one past the last slot that it has decided, or 0 if it has decided none.
    next_slots: Vec<Index>,
    /// One past the highest slot that any node has decided, and the time of that decision.
    highest_next_slot: (Index, Time),
    /// One past the decided slot that all nodes must learn next (0 if there is none), and the time at which the
    /// wait for them began.
    tracked_slot: (Index, Time),
    /// The nodes that have not learned the tracked slot.
    lagging_nodes: NodeSet,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "known-in-time",
    name: text!("Timely propagation"),
    statement: text!("once faults stop, every running node learns each decision within a time limit"),
};

impl TimelyPropagation {
    /// Requires all nodes of `required_nodes` to learn decisions.
    #[must_use]
    pub const fn new(requirements: ProgressRequirements, required_nodes: NodeSet) -> Self {
        Self {
            requirements,
            required_nodes,
            next_slots: Vec::new(),
            highest_next_slot: (Index(0), Time(0)),
            tracked_slot: (Index(0), Time(0)),
            lagging_nodes: NodeSet::EMPTY,
        }
    }

    /// Starts tracking the last decided slot, and finds the nodes that have not learned it.
    fn track_latest_slot(&mut self, at: Time) {
        let lacks = |(place, reached): (usize, &Index)| {
            (*reached < self.highest_next_slot.0).then(|| NodeId::at(place))
        };
        self.lagging_nodes = self
            .next_slots
            .iter()
            .enumerate()
            .filter_map(lacks)
            .collect::<NodeSet>()
            .and(self.required_nodes);
        self.tracked_slot = (self.highest_next_slot.0, at);
    }
}

impl Eventually for TimelyPropagation {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>, calm: bool) -> bool {
        self.observe_inspected(nodes, &nodes.inspect(step.node), step, calm)
    }

    fn observe_inspected(
        &mut self,
        nodes: &dyn Nodes,
        now: &Inspection<'_>,
        step: &ObservedStep<'_>,
        _calm: bool,
    ) -> bool {
        if self.next_slots.is_empty() {
            self.next_slots.resize(nodes.count(), Index(0));
        }
        let Some(reached) = self.next_slots.get_mut(step.node.index()) else { return false };
        if step.booted && *reached > Index(0) {
            // The node has lost what it had applied in memory.
            *reached = Index(0);
            self.lagging_nodes.insert(step.node);
            self.lagging_nodes = self.lagging_nodes.and(self.required_nodes);
            self.tracked_slot.1 = step.at;
        }
        // Slots in a snapshot are not decided one by one at this node.
        let snapshot = now.log.map_or(Index(0), |log| log.base().index);
        let skipped = (snapshot > Index(0)).then_some(snapshot);
        let Some(slot) = step.decided.iter().map(|(slot, _)| *slot).chain(skipped).max() else {
            return step.booted;
        };
        *reached = (slot + 1).max(*reached);
        let reached = *reached;
        if reached > self.highest_next_slot.0 {
            self.highest_next_slot = (reached, step.at);
        }
        if reached >= self.tracked_slot.0 {
            self.lagging_nodes.remove(step.node);
        }
        if self.lagging_nodes.is_empty() && self.tracked_slot.0 < self.highest_next_slot.0 {
            self.track_latest_slot(self.highest_next_slot.1);
        }
        true
    }

    fn wait(&self) -> WaitState {
        if self.lagging_nodes.is_empty() { WaitState::Nothing } else { WaitState::Since(self.tracked_slot.1) }
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let missing = self.lagging_nodes.and(nodes.up()).minus(nodes.rule().liars());
        let Some(first) = missing.iter().next() else {
            self.lagging_nodes = NodeSet::EMPTY;
            return None;
        };
        let slot = self.tracked_slot.0.before();
        let has_log = nodes.inspect(first).log.is_some();
        let what = match (has_log, missing.len()) {
            (true, 1) => {
                text!("{missing} has not learned the entry at index {slot}, which was committed by {at} ms:")
            }
            (true, _) => {
                text!("{missing} have not learned the entry at index {slot}, which was committed by {at} ms:")
            }
            (false, 1) => text!("{missing} has not learned the value decided at {at} ms:"),
            (false, _) => text!("{missing} have not learned the value decided at {at} ms:"),
        };
        let args = vec![
            ("missing", Arg::Nodes(missing)),
            ("slot", Arg::from(slot)),
            ("at", Arg::Wide(self.tracked_slot.1.0 / 1_000)),
            ("first", Arg::from(first)),
        ];
        let mut witness = self.requirements.stuck(nodes, what, args, Some(first), None);
        witness.nodes = witness.nodes.or(missing);
        if has_log {
            witness.cells = missing.iter().map(|node| (node, slot)).collect();
        }
        Some(witness.about_lagging(missing))
    }

    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        Some(Box::new(self.clone()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{FakeCluster, TEST_REQUIREMENTS, command};

    fn decide(property: &mut TimelyPropagation, stage: &FakeCluster, node: u8, slot: u32, at: u64) {
        let decided = [(Index(slot), command(slot).into())];
        property.observe(stage, &ObservedStep { at: Time::ms(at), ..stage.step(node, &decided) }, true);
    }

    #[test]
    fn the_last_slot_is_waited_for_until_all_have_it() {
        let stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = TimelyPropagation::new(TEST_REQUIREMENTS, NodeSet::full(3));
        assert_eq!(property.wait(), WaitState::Nothing);
        for (node, slot, at) in [(0, 1, 10), (0, 2, 20), (1, 1, 25)] {
            decide(&mut property, &stage, node, slot, at);
            assert_eq!(property.wait(), WaitState::Since(Time::ms(10)), "slot 1 is not everywhere");
        }
        decide(&mut property, &stage, 2, 2, 30);
        assert_eq!(property.wait(), WaitState::Since(Time::ms(20)), "slot 2 is not at S2");
        let witness = property.lacks(&stage).expect("S2 is up");
        assert_eq!((witness.nodes, witness.cells), (NodeSet::only(NodeId(1)), vec![(NodeId(1), Index(2))]));
        decide(&mut property, &stage, 1, 2, 40);
        assert_eq!(property.wait(), WaitState::Nothing);
    }

    #[test]
    fn who_starts_again_has_to_learn_again_and_who_need_not_know_is_not_waited_for() {
        let stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = TimelyPropagation::new(TEST_REQUIREMENTS, NodeSet::full(2));
        decide(&mut property, &stage, 0, 1, 10);
        decide(&mut property, &stage, 1, 1, 11);
        assert_eq!(property.wait(), WaitState::Nothing);
        let boot = ObservedStep { at: Time::ms(30), booted: true, ..stage.step(1, &[]) };
        property.observe(&stage, &boot, true);
        assert_eq!(property.wait(), WaitState::Since(Time::ms(30)));
        decide(&mut property, &stage, 1, 1, 35);
        assert_eq!(property.wait(), WaitState::Nothing);
    }
}
