//! Every change of a register builds on the one before it.

use crate::check::{Property, RegisterWriteTracker};
use crate::model::{
    Arg, ArgKind, Ballot, Command, Key, NodeSet, Op, Packed, PropertySpec, RegisterVersion, RequestId, Value,
    Witness,
};
use crate::quorum::Phase;
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;

/// A state of a register is *chosen* once a quorum of the accept phase has it on disk. Every state of a
/// higher ballot is then derived from it or from a later one ("there exists a chain of changes linking them
/// together", CASPaxos §2.2), and each state is the result of applying a client's change to the one before.
#[derive(Clone, Debug, Hash)]
pub(crate) struct ChangeChain {
    prepare_phase: Phase,
    accept_phase: Phase,
    write_tracker: RegisterWriteTracker,
    accepted_states_by_key: BTreeMap<Key, BTreeMap<Ballot, AcceptedState>>,
}

/// The number of states that are remembered for each register; older ones are dropped.
const STATES_PER_REGISTER_MAX: usize = 64;

/// A register state that at least one acceptor has accepted, as tracked by the safety check.
#[derive(Clone, Copy, Debug, Hash)]
struct AcceptedState {
    parent_ballot: Ballot,
    last_change_request: RequestId,
    value: Option<Value>,
    accepted_by: NodeSet,
    is_chosen: bool,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "change-chain",
    name: text!("Chain of changes"),
    statement: text!(
        "once a quorum has accepted a state, every later state is derived from it by a sequence of changes"
    ),
};

impl ChangeChain {
    /// Creates the check. `prepare_phase` and `accept_phase` are the indices of the two Paxos phases in the
    /// protocol's list of quorum phases.
    #[must_use]
    pub(crate) fn new(prepare_phase: Phase, accept_phase: Phase) -> Self {
        Self {
            prepare_phase,
            accept_phase,
            write_tracker: RegisterWriteTracker::default(),
            accepted_states_by_key: BTreeMap::new(),
        }
    }

    /// Describes a violation in which the register state proposed in ballot `late` was not derived from the state
    /// already chosen in ballot `chosen`.
    fn skipped_state_witness(
        &self,
        nodes: &dyn Nodes,
        key: Key,
        (chosen, late): (Ballot, Ballot),
    ) -> Option<Witness> {
        let states = self.accepted_states_by_key.get(&key)?;
        let (first, second) = (states.get(&chosen)?, states.get(&late)?);
        let one = first.accepted_by;
        let apart = NodeSet::full(nodes.count()).minus(one);
        let prepared = nodes.rule().is_quorum(self.prepare_phase, apart).then(|| {
            let Some(all) = nodes.quorums() else { return Some(apart) };
            let own = all
                .iter()
                .rfind(|quorum| (quorum.phase, quorum.epoch) == (self.prepare_phase, late.pack()))?;
            own.members.and(one).is_empty().then_some(own.members)
        });
        let (missed, apart) = prepared.flatten().map_or((false, apart), |own| (true, own));
        let text = if missed {
            text!(
                "The chosen state {key} = {first} was lost. {one} accepted it in ballot {chosen}, but the \
                 proposer of ballot {late} derived {key} = {second} from an older state. This was possible \
                 because {apart} can form a prepare quorum without {one}."
            )
        } else {
            text!(
                "The chosen state {key} = {first} was lost. {one} accepted it in ballot {chosen}, but the \
                 proposer of ballot {late} derived {key} = {second} from an older state."
            )
        };
        let args = vec![
            ("key", Arg::Packed(ArgKind::Key, key.pack())),
            ("first", Arg::from(first.value)),
            ("chosen", Arg::from(chosen)),
            ("one", Arg::Nodes(one)),
            ("second", Arg::from(second.value)),
            ("late", Arg::from(late)),
            ("apart", Arg::Nodes(apart)),
        ];
        let quorums = missed.then_some((one, apart));
        Some(Witness { text, args, nodes: one.or(second.accepted_by), cells: Vec::new(), quorums })
    }

    /// Returns a witness if a state is not the result of applying the client's change to the previous state.
    fn check_change_was_requested(&self, step: &ObservedStep<'_>, held: &RegisterVersion) -> Option<Witness> {
        let before = self.accepted_states_by_key.get(&held.key).and_then(|states| states.get(&held.from));
        let (by, old) = match before {
            Some(state) => (state.last_change_request, state.value),
            None if held.from == Ballot::ZERO => (RequestId::default(), None),
            // The state before is so old that it was dropped.
            None => return None,
        };
        // A read preserves the ID of the last change, which may be arbitrarily old, so skip the search for its request.
        let mut requested = step.requested.iter().rev();
        let command = if held.by == by { None } else { requested.find(|command| command.request == held.by) };
        let fits = match command.map(|command: &Command| command.op) {
            _ if held.by == by => held.value == old,
            Some(Op::Write { value, .. }) => held.value == Some(value),
            Some(Op::Cas { expect, value, .. }) => old == Some(expect) && held.value == Some(value),
            Some(_) | None => false,
        };
        (!fits).then(|| Witness {
            args: vec![
                ("node", Arg::from(step.node)),
                ("key", Arg::Packed(ArgKind::Key, held.key.pack())),
                ("value", Arg::from(held.value)),
                ("late", Arg::from(held.version)),
                ("old", Arg::from(old)),
                ("from", Arg::from(held.from)),
            ],
            nodes: NodeSet::only(step.node),
            ..Witness::plain(text!(
                "{node} accepted a change that no client requested, from {key} = {old} in ballot {from} to \
                 {key} = {value} in ballot {late}."
            ))
        })
    }
}

impl Property for ChangeChain {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        let held = self.write_tracker.notice(nodes, step)?;
        let RegisterVersion { key, version, from, by, value } = held;
        if let Some(odd) = self.check_change_was_requested(step, &held) {
            return Some(odd);
        }
        let states = self.accepted_states_by_key.entry(key).or_default();
        let new = AcceptedState {
            parent_ballot: from,
            last_change_request: by,
            value,
            accepted_by: NodeSet::EMPTY,
            is_chosen: false,
        };
        let state = states.entry(version).or_insert(new);
        state.accepted_by.insert(step.node);
        let was_chosen = std::mem::replace(
            &mut state.is_chosen,
            nodes.rule().is_quorum(self.accept_phase, state.accepted_by),
        );
        let becomes_chosen = state.is_chosen && !was_chosen;
        // Looks for a chosen state between this one and the one it was derived from. If this one has just
        // become chosen, looks also for a later state that was derived from an earlier one.
        let (low, high) = (from.min(version), version);
        let passed = states.range(low..high).find(|(between, state)| **between > from && state.is_chosen);
        let passed = passed.map(|(between, _)| (*between, version));
        let later = || {
            let mut later = states.range(version..).filter(|(late, _)| **late > version);
            later.find(|(_, state)| state.parent_ballot < version).map(|(late, _)| (version, *late))
        };
        let broken = passed.or_else(|| if becomes_chosen { later() } else { None });
        let witness = broken.and_then(|pair| self.skipped_state_witness(nodes, key, pair));
        if let Some(states) = self.accepted_states_by_key.get_mut(&key)
            && states.len() > STATES_PER_REGISTER_MAX
        {
            states.pop_first();
        }
        witness
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{FakeCluster, command};
    use crate::model::NodeId;

    /// Plays accepted states to the property, given as (node, ballot, ballot it was derived from, value).
    /// There are three nodes with majority quorums, and all ballots are those of S1.
    fn broken(held: &[(u8, u32, u32, u32)]) -> Option<Witness> {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = ChangeChain::new(0, 1);
        let asked: Vec<Command> = (0..9).map(command).collect();
        let number = |round: u32| if round == 0 { Ballot::ZERO } else { Ballot::new(round, NodeId(0)) };
        held.iter().find_map(|(node, round, from, value)| {
            let asked_by = command(*value).request;
            let held = RegisterVersion {
                key: Key(0),
                version: number(*round),
                from: number(*from),
                by: asked_by,
                value: Some(Value(*value)),
            };
            stage.holds(*node, held);
            property.observe(&stage, &ObservedStep { requested: &asked, ..stage.step(*node, &[]) })
        })
    }

    #[test]
    fn a_chain_is_whole() {
        assert_eq!(broken(&[(0, 1, 0, 1), (1, 1, 0, 1), (1, 2, 1, 2), (2, 2, 1, 2), (2, 3, 2, 3)]), None);
        // A state that no quorum has accepted may be skipped, and be accepted late.
        assert_eq!(broken(&[(0, 1, 0, 1), (1, 2, 0, 2), (2, 2, 0, 2), (0, 3, 2, 3)]), None);
    }

    #[test]
    fn a_change_that_passes_over_a_chosen_one_breaks_it_whichever_is_seen_first() {
        let witness = broken(&[(0, 1, 0, 1), (1, 1, 0, 1), (2, 2, 0, 2)]).expect("1 is passed over");
        assert_eq!(witness.nodes, NodeSet::full(3));
        let late = broken(&[(0, 1, 0, 1), (2, 2, 0, 2), (1, 1, 0, 1)]).expect("1 is chosen later");
        assert_eq!(late.text, witness.text);
    }

    #[test]
    fn a_state_that_nobody_asked_for_breaks_it() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = ChangeChain::new(0, 1);
        let by = command(1).request;
        stage.holds(
            0,
            RegisterVersion {
                version: Ballot::new(1, NodeId(0)),
                by,
                value: Some(Value(2)),
                ..RegisterVersion::default()
            },
        );
        let asked = [command(1)];
        let step = ObservedStep { requested: &asked, ..stage.step(0, &[]) };
        assert!(property.observe(&stage, &step).is_some());
    }
}
