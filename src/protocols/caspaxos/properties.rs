//! Every change of a register builds on the one before it.

use crate::check::{Property, Written};
use crate::model::{
    Arg, ArgKind, Ballot, Command, Held, Key, NodeSet, Op, Packed, PropertyWord, RequestId, Value, Witness,
};
use crate::quorum::Phase;
use crate::sim::{Nodes, Step};
use std::collections::BTreeMap;

/// A state of a register is *chosen* once a quorum of the accept phase has it on disk. Every state of a
/// higher ballot is then derived from it or from a later one ("there exists a chain of changes linking them
/// together", CASPaxos §2.2), and each state is the result of applying a client's change to the one before.
#[derive(Clone, Debug, Hash)]
pub struct ChangeChain {
    prepare: Phase,
    accept: Phase,
    written: Written,
    registers: BTreeMap<Key, BTreeMap<Ballot, State>>,
}

/// The number of states that are remembered for each register; older ones are dropped.
const STATES_MAX: usize = 64;

/// A register state that at least one acceptor has accepted, as tracked by the safety check.
#[derive(Clone, Copy, Debug, Hash)]
struct State {
    from: Ballot,
    by: RequestId,
    value: Option<Value>,
    accepters: NodeSet,
    chosen: bool,
}

static WORD: PropertyWord = PropertyWord {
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
    pub fn new(prepare: Phase, accept: Phase) -> Self {
        Self { prepare, accept, written: Written::default(), registers: BTreeMap::new() }
    }

    /// Describes a violation in which the register state proposed in ballot `late` was not derived from the state
    /// already chosen in ballot `chosen`.
    fn skips(&self, nodes: &dyn Nodes, key: Key, (chosen, late): (Ballot, Ballot)) -> Option<Witness> {
        let states = self.registers.get(&key)?;
        let (first, second) = (states.get(&chosen)?, states.get(&late)?);
        let one = first.accepters;
        let apart = NodeSet::full(nodes.count()).minus(one);
        let prepared = nodes.rule().is_quorum(self.prepare, apart).then(|| {
            let Some(all) = nodes.quorums() else { return Some(apart) };
            let own =
                all.iter().rfind(|quorum| (quorum.phase, quorum.epoch) == (self.prepare, late.pack()))?;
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
            ("first", value(first.value)),
            ("chosen", ballot(chosen)),
            ("one", Arg::Nodes(one)),
            ("second", value(second.value)),
            ("late", ballot(late)),
            ("apart", Arg::Nodes(apart)),
        ];
        let quorums = missed.then_some((one, apart));
        Some(Witness { text, args, nodes: one.or(second.accepters), cells: Vec::new(), quorums })
    }

    /// Returns a witness if a state is not the result of applying the client's change to the previous state.
    fn is_odd(&self, step: &Step<'_>, held: &Held) -> Option<Witness> {
        let before = self.registers.get(&held.key).and_then(|states| states.get(&held.from));
        let (by, old) = match before {
            Some(state) => (state.by, state.value),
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
            text: text!(
                "{node} accepted a change that no client requested, from {key} = {old} in ballot {from} to \
                 {key} = {value} in ballot {late}."
            ),
            args: vec![
                ("node", Arg::from(step.node)),
                ("key", Arg::Packed(ArgKind::Key, held.key.pack())),
                ("value", value(held.value)),
                ("late", ballot(held.version)),
                ("old", value(old)),
                ("from", ballot(held.from)),
            ],
            nodes: NodeSet::only(step.node),
            cells: Vec::new(),
            quorums: None,
        })
    }
}

impl Property for ChangeChain {
    fn word(&self) -> &'static PropertyWord {
        &WORD
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>) -> Option<Witness> {
        let held = self.written.notice(nodes, step)?;
        let Held { key, version, from, by, value } = held;
        if let Some(odd) = self.is_odd(step, &held) {
            return Some(odd);
        }
        let states = self.registers.entry(key).or_default();
        let new = State { from, by, value, accepters: NodeSet::EMPTY, chosen: false };
        let state = states.entry(version).or_insert(new);
        state.accepters.insert(step.node);
        let was_chosen =
            std::mem::replace(&mut state.chosen, nodes.rule().is_quorum(self.accept, state.accepters));
        let becomes_chosen = state.chosen && !was_chosen;
        // Looks for a chosen state between this one and the one it was derived from. If this one has just
        // become chosen, looks also for a later state that was derived from an earlier one.
        let (low, high) = (from.min(version), version);
        let passed = states.range(low..high).find(|(between, state)| **between > from && state.chosen);
        let passed = passed.map(|(between, _)| (*between, version));
        let later = || {
            let mut later = states.range(version..).filter(|(late, _)| **late > version);
            later.find(|(_, state)| state.from < version).map(|(late, _)| (version, *late))
        };
        let broken = passed.or_else(|| if becomes_chosen { later() } else { None });
        let witness = broken.and_then(|pair| self.skips(nodes, key, pair));
        if let Some(states) = self.registers.get_mut(&key)
            && states.len() > STATES_MAX
        {
            states.pop_first();
        }
        witness
    }
}

fn value(value: Option<Value>) -> Arg {
    Arg::from(value)
}

const fn ballot(ballot: Ballot) -> Arg {
    Arg::Packed(ArgKind::Ballot, ballot.bits())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{Stage, command};
    use crate::model::NodeId;

    /// Plays accepted states to the property, given as (node, ballot, ballot it was derived from, value).
    /// There are three nodes with majority quorums, and all ballots are those of S1.
    fn broken(held: &[(u8, u32, u32, u32)]) -> Option<Witness> {
        let mut stage = Stage::new(&[1; 3], &[2, 2]);
        let mut property = ChangeChain::new(0, 1);
        let asked: Vec<Command> = (0..9).map(command).collect();
        let number = |round: u32| if round == 0 { Ballot::ZERO } else { Ballot::new(round, NodeId(0)) };
        held.iter().find_map(|(node, round, from, value)| {
            let asked_by = command(*value).request;
            let held = Held {
                key: Key(0),
                version: number(*round),
                from: number(*from),
                by: asked_by,
                value: Some(Value(*value)),
            };
            stage.holds(*node, held);
            property.observe(&stage, &Step { requested: &asked, ..stage.step(*node, &[]) })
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
        let mut stage = Stage::new(&[1; 3], &[2, 2]);
        let mut property = ChangeChain::new(0, 1);
        let by = command(1).request;
        stage.holds(
            0,
            Held { version: Ballot::new(1, NodeId(0)), by, value: Some(Value(2)), ..Held::default() },
        );
        let asked = [command(1)];
        let step = Step { requested: &asked, ..stage.step(0, &[]) };
        assert!(property.observe(&stage, &step).is_some());
    }
}
