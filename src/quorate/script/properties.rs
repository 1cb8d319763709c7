//! The properties that are checked for scripts. The shared properties explain a violation in terms of a correct
//! protocol, so their messages are rewritten here to state only what was observed.

use super::QUORUM_PHASE;
use super::node::ScriptNode;
use crate::catalogue::{Details, Listed, Problem, ProtocolSummary};
use crate::check::linear::Model;
use crate::check::{
    AGREEMENT, Agreement, ClientAnswered, CoveragePoint, ElectionSafety, Goals, LeaderCompleteness,
    LeaderReplaced, LogMatching, Property, WellBehaved,
};
use crate::model::{Arg, NodeId, NodeSet, PropertySpec, Term, Witness};
use crate::sim::{Nodes, ObservedStep};
use std::hash::Hash;

impl Listed for ScriptNode {
    const DETAILS: Details = Details {
        about: ProtocolSummary { solves: &[Problem::Register], ..Details::of::<Self>().about },
        properties: || {
            vec![
                Box::new(WellBehaved),
                Box::new(AdaptedProperty(ScriptElectionSafety::new(), explain_two_leaders)),
                Box::new(AdaptedProperty(LogMatching::new(), explain_log_mismatch)),
                Box::new(AdaptedProperty(
                    LeaderCompleteness::new(QUORUM_PHASE, QUORUM_PHASE),
                    filter_log_violation,
                )),
                Box::new(AdaptedProperty(Agreement::new(&AGREEMENT), explain_conflicting_decisions)),
            ]
        },
        goals: |_| Goals {
            // Liveness deadlines are derived from a protocol's timeouts, which a script does not declare.
            eventually: Vec::new(),
            sometimes: vec![
                Box::new(CoveragePoint::leader_elected()),
                Box::new(LeaderReplaced::default()),
                Box::new(CoveragePoint::decided(false)),
                Box::new(ClientAnswered),
            ],
        },
        model: Some(Model::Kv),
        ..Details::of::<Self>()
    };
}

/// A property check that is shared with the built-in protocols, with a function that rewords or suppresses its
/// violations for scripts.
#[derive(Clone)]
struct AdaptedProperty<P>(P, fn(Witness, &dyn Nodes, &ObservedStep<'_>) -> Option<Witness>);

impl<P: Hash> Hash for AdaptedProperty<P> {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        self.0.hash(state);
    }
}

impl<P: Property + Clone + Hash + 'static> Property for AdaptedProperty<P> {
    fn word(&self) -> &'static PropertySpec {
        self.0.word()
    }

    fn is_of_honest_nodes(&self) -> bool {
        self.0.is_of_honest_nodes()
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        self.1(self.0.observe(nodes, step)?, nodes, step)
    }
}

/// Election safety for scripts. A node that is a quorum by itself reports leadership before its term is on disk,
/// and so before any other node can know. If it restarts and no node has that term, the election is disregarded.
#[derive(Clone, Hash)]
struct ScriptElectionSafety {
    safety: ElectionSafety,
    /// The last leader that was a quorum by itself, with its term and the checker's state before its election.
    self_elected_leader: Option<(NodeId, u32, ElectionSafety)>,
}

impl ScriptElectionSafety {
    const fn new() -> Self {
        Self { safety: ElectionSafety::new(QUORUM_PHASE), self_elected_leader: None }
    }
}

impl Property for ScriptElectionSafety {
    fn word(&self) -> &'static PropertySpec {
        self.safety.word()
    }

    fn is_of_honest_nodes(&self) -> bool {
        true
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        let now = nodes.inspect(step.node);
        let is_unknown = |term| NodeId::all(nodes.count()).all(|node| nodes.inspect(node).epoch < term);
        let lost = self
            .self_elected_leader
            .take_if(|(node, term, _)| step.booted && *node == step.node && is_unknown(*term));
        if let Some((.., before)) = lost {
            self.safety = before;
        }
        let is_new = self
            .self_elected_leader
            .as_ref()
            .is_none_or(|(node, term, _)| (*node, *term) != (step.node, now.epoch));
        if now.leads && is_new && nodes.rule().is_quorum(QUORUM_PHASE, NodeSet::only(step.node)) {
            self.self_elected_leader = Some((step.node, now.epoch, self.safety.clone()));
        }
        self.safety.observe(nodes, step)
    }
}

fn explain_log_mismatch(mut witness: Witness, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
    let entry = |(node, index): &(NodeId, _)| {
        nodes.inspect(*node).held(*index).map(|entry| (entry.term, entry.command.op))
    };
    if let [one, other, ..] = &witness.cells[..]
        && one.1 == other.1
        && entry(one) == entry(other)
    {
        witness.text = text!(
            "{both} have entries with the same term at index {place}, but the entries differ in `id` or \
             another field."
        );
        witness.args.extend([("both", witness.nodes.into()), ("place", one.1.into())]);
    }
    filter_log_violation(witness, nodes, step)
}

fn explain_two_leaders(mut witness: Witness, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
    let (term, all) = (nodes.inspect(step.node).epoch, nodes.quorums().unwrap_or_default());
    let voters =
        |leader| Some(all.iter().find(|quorum| (quorum.by, quorum.epoch) == (leader, term))?.members);
    let both = witness
        .nodes
        .iter()
        .try_fold(NodeSet::full(nodes.count()), |both, leader| Some(both.and(voters(leader)?)));
    match both {
        Some(NodeSet::EMPTY) if witness.quorums.is_some() => return Some(witness),
        _ if term == 0 => {
            witness.text = text!(
                "{first} and {second} both became leader. Neither reports a `term`, so they count as \
                 leaders of the same term."
            )
        }
        None | Some(NodeSet::EMPTY) => {
            witness.text = text!("{first} and {second} both became the leader of term {epoch}.")
        }
        Some(both) => {
            witness.text = text!(
                "{first} and {second} both became the leader of term {epoch}, and each counted a vote from \
                 {both}. Did {both} vote twice, or was a stale or denied vote counted?"
            );
            witness.args.push(("both", both.into()));
        }
    }
    Some(Witness { quorums: None, ..witness })
}

/// Suppresses a violation of Raft's log properties if no entry has a term, or if one node is a quorum by itself.
/// Such a node reports a term or commit before it is on disk, and may legitimately lose it in a crash.
fn filter_log_violation(witness: Witness, nodes: &dyn Nodes, _: &ObservedStep<'_>) -> Option<Witness> {
    let has_terms = |node| nodes.inspect(node).log.is_some_and(|log| log.last_term() > Term(0));
    let is_quorum = |node| nodes.rule().is_quorum(QUORUM_PHASE, NodeSet::only(node));
    let all = || NodeId::all(nodes.count());
    (all().any(has_terms) && !all().any(is_quorum)).then_some(witness)
}

fn explain_conflicting_decisions(
    mut witness: Witness,
    _: &dyn Nodes,
    _: &ObservedStep<'_>,
) -> Option<Witness> {
    let value = |(_, arg): &(_, Arg)| if let Arg::Op(op) = arg { op.value() } else { None };
    let values: Vec<_> = witness.args.iter().filter_map(value).collect();
    witness.cells.retain(|(_, slot)| slot.0 > 0);
    let has_values = matches!(values[..], [one, other] if one != other);
    witness.text = match (witness.cells.is_empty(), witness.nodes.len(), has_values) {
        (true, 1, _) => text!("{one} changed its decision."),
        (true, _, true) => text!("{one} decided {first}, and {other} decided {second}."),
        (true, _, false) => text!("{one} and {other} decided different values."),
        (false, 1, _) => text!("{one} changed its committed entry at index {slot}."),
        (false, _, true) => text!("At index {slot}, {one} committed {first} and {other} committed {second}."),
        (false, _, false) => text!("{one} and {other} committed different entries at index {slot}."),
    };
    Some(witness)
}
