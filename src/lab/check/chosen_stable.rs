//! A chosen value stays chosen, and only chosen values are learned.

use super::Property;
use super::acceptances::Acceptances;
use crate::model::{Arg, Ballot, Command, NodeSet, PropertySpec, Witness};
use crate::quorum::Phase;
use crate::sim::{Nodes, ObservedStep};

/// A value is *chosen* once a quorum of the accept phase has accepted it in one ballot, on disk. No other
/// value may be chosen later (Paxos Made Simple, P2), and learners may learn only the chosen value.
#[derive(Clone, Debug, Hash)]
pub struct ChosenStable {
    prepare_phase: Phase,
    accept_phase: Phase,
    acceptances: Acceptances,
    chosen: Option<(Ballot, Command)>,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "chosen-stable",
    name: text!("Chosen value is stable"),
    statement: text!(
        "once a quorum has accepted a value in one ballot, no other value is ever chosen or learned"
    ),
};

impl ChosenStable {
    /// `prepare_phase` and `accept_phase` are indices into the protocol's list of phases.
    #[must_use]
    pub fn new(prepare_phase: Phase, accept_phase: Phase) -> Self {
        Self { prepare_phase, accept_phase, acceptances: Acceptances::default(), chosen: None }
    }

    /// Reports a violation if a new acceptance gives `proposal` a quorum although a different value was already chosen.
    fn check_accepted(&mut self, nodes: &dyn Nodes, proposal: (Ballot, Command)) -> Option<Witness> {
        let rule = nodes.rule();
        if !rule.is_quorum(self.accept_phase, self.acceptances.acceptors_of(proposal)) {
            return None;
        }
        match self.chosen {
            Some(first) if first.1 != proposal.1 => Some(self.chosen_twice_witness(nodes, first, proposal)),
            Some(_) => None,
            None => {
                self.chosen = Some(proposal);
                None
            }
        }
    }

    fn chosen_twice_witness(
        &self,
        nodes: &dyn Nodes,
        first: (Ballot, Command),
        second: (Ballot, Command),
    ) -> Witness {
        let (one, two) = (self.acceptances.acceptors_of(first), self.acceptances.acceptors_of(second));
        // The nodes that did not accept the first value could promise the second ballot without reporting it.
        let apart = NodeSet::full(nodes.count()).minus(one);
        let may_miss = nodes.rule().is_quorum(self.prepare_phase, apart);
        let prepared = may_miss.then(|| {
            let Some(all) = nodes.quorums() else { return Some(apart) };
            let own = super::stall_cause::last_quorum_of(
                &all,
                self.prepare_phase,
                second.0.node(),
                second.0.bits(),
            )?;
            own.members.and(one).is_empty().then_some(own.members)
        });
        let (missed, apart) = prepared.flatten().map_or((false, apart), |own| (true, own));
        let text = if first.0 == second.0 {
            text!(
                "Ballot {early} was used twice. First “{first}” was chosen by {one}, and then “{second}” \
                 was chosen by {two}."
            )
        } else if missed {
            text!(
                "“{first}” was chosen in ballot {early} by {one}, and then “{second}” was chosen in ballot \
                 {late} by {two}. The second proposer could bypass {one} by using a prepare quorum \
                 ({apart}) in which no node had accepted “{first}”."
            )
        } else if may_miss {
            text!(
                "“{first}” was chosen in ballot {early} by {one}, and then “{second}” was chosen in ballot \
                 {late} by {two}."
            )
        } else {
            text!(
                "“{first}” was chosen in ballot {early} by {one}, and then “{second}” was chosen in ballot \
                 {late} by {two}. Every prepare quorum overlaps the first group ({one}), so an acceptor \
                 broke or forgot a promise, or its reply was ignored."
            )
        };
        Witness {
            text,
            args: vec![
                ("first", value_arg(first.1)),
                ("early", Arg::from(first.0)),
                ("one", Arg::Nodes(one)),
                ("second", value_arg(second.1)),
                ("late", Arg::from(second.0)),
                ("two", Arg::Nodes(two)),
                ("apart", Arg::Nodes(apart)),
            ],
            nodes: one.or(two),
            cells: Vec::new(),
            quorums: missed.then_some((one, apart)),
        }
    }

    /// Reports a violation if a node has learned a value that is not the chosen value.
    fn check_learned(
        &mut self,
        nodes: &dyn Nodes,
        step: &ObservedStep<'_>,
        command: Command,
    ) -> Option<Witness> {
        // A second chosen value would have been found when it was chosen.
        if self.chosen.is_some_and(|(_, chosen)| chosen == command) {
            return None;
        }
        let rule = nodes.rule();
        // The value's acceptors may have become a quorum in the meantime, because the weights were edited.
        let enough = |(_, acceptors): &(Ballot, NodeSet)| rule.is_quorum(self.accept_phase, *acceptors);
        let chosen = self.acceptances.ballots_for_value(command).find(enough);
        if let Some((number, _)) = chosen {
            return self.check_accepted(nodes, (number, command));
        }
        let acceptors = self.acceptances.ballots_for_value(command);
        let count_votes = |set: NodeSet| rule.own_count(self.accept_phase, set);
        let (number, most) = acceptors.max_by_key(|(_, set)| count_votes(*set).0).unwrap_or_default();
        let (weight, needed) = count_votes(most);
        let text = text!(
            "{node} learned “{second}”, which has not been chosen. That value got the most votes in ballot \
             {number}, but the nodes that accepted it ({most}) have only {weight} of the {needed} votes \
             needed."
        );
        let args = vec![
            ("node", Arg::from(step.node)),
            ("second", value_arg(command)),
            ("number", Arg::from(number)),
            ("most", Arg::Nodes(most)),
            ("weight", Arg::from(weight)),
            ("needed", Arg::from(needed)),
        ];
        let nodes = most.or(NodeSet::only(step.node));
        Some(Witness { text, args, nodes, cells: Vec::new(), quorums: None })
    }
}

impl Property for ChosenStable {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        let accepted = self.acceptances.record_acceptance(nodes, step);
        let violation = accepted.and_then(|proposal| self.check_accepted(nodes, proposal));
        violation.or_else(|| {
            step.decided.iter().find_map(|(_, entry)| self.check_learned(nodes, step, entry.command))
        })
    }
}

fn value_arg(command: Command) -> Arg {
    Arg::from(command.op.value())
}
