//! The liveness properties. They explain a stall in terms of the last primary component, because there is no fixed
//! quorum threshold.

use super::super::component::{Component, ComponentVotes, Electorate};
use super::super::{Office, SPEC};
use crate::check::{Eventually, ProgressRequirements, TimelyReplies, WaitState};
use crate::model::{Arg, Ballot, NodeId, NodeSet, PropertySpec, Time, Witness};
use crate::sim::{Nodes, ObservedClientEvent, ObservedStep};

/// Checks that, once faults stop, a primary component forms whose leader can reach all its members.
#[derive(Clone, Debug)]
pub(crate) struct PrimaryEventuallyForms {
    electorate: Electorate,
    wait: WaitState,
}

/// Wraps [`TimelyReplies`] to explain missing replies in terms of dynamic voting.
#[derive(Clone, Debug)]
pub(crate) struct PrimaryTimelyReplies {
    electorate: Electorate,
    timely_replies: TimelyReplies,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "primary-in-time",
    name: text!("A primary component forms"),
    statement: text!("once faults stop, a primary component forms within a time limit"),
};

impl PrimaryEventuallyForms {
    pub(in super::super) const fn new(electorate: Electorate) -> Self {
        Self { electorate, wait: WaitState::Nothing }
    }
}

impl Eventually for PrimaryEventuallyForms {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>, calm: bool) -> bool {
        let before = self.wait;
        if calm && component_led_by(nodes, step.node).is_some() {
            self.wait = WaitState::Over;
        } else if calm && before == WaitState::Nothing {
            self.wait = WaitState::Since(step.at);
        }
        self.wait != before
    }

    fn wait(&self) -> WaitState {
        self.wait
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let mut witness = Witness::plain(DESCRIPTION.statement);
        witness.args.push(("what", Arg::Word(text!("There is no primary component:"))));
        Some(explain_missing_primary(witness, &self.electorate, nodes))
    }

    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        Some(Box::new(self.clone()))
    }
}

impl PrimaryTimelyReplies {
    pub(in super::super) const fn new(electorate: Electorate) -> Self {
        Self { electorate, timely_replies: TimelyReplies::new(ProgressRequirements::new(&SPEC, &[])) }
    }
}

impl Eventually for PrimaryTimelyReplies {
    fn word(&self) -> &'static PropertySpec {
        self.timely_replies.word()
    }

    fn of_clients(&self) -> bool {
        true
    }

    fn heard(&mut self, heard: &ObservedClientEvent<'_>, calm: Time) {
        self.timely_replies.heard(heard, calm);
    }

    fn wait(&self) -> WaitState {
        self.timely_replies.wait()
    }

    fn in_vain(&self) -> bool {
        self.timely_replies.in_vain()
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let mut witness = self.timely_replies.lacks(nodes)?;
        // Keep the description of the request, but discard the generic reason.
        witness.args.retain(|(name, _)| ["what", "client", "seq", "node", "at", "open"].contains(name));
        let mut witness = witness.about_clients();
        let Some(primary) = nodes.up().iter().find_map(|node| component_led_by(nodes, node)) else {
            return Some(explain_missing_primary(witness, &self.electorate, nodes));
        };
        witness.args.push(("primary", Arg::Nodes(primary)));
        witness.nodes = NodeSet::full(nodes.count()).minus(primary);
        witness.text = if witness.nodes.is_empty() && !nodes.stalled_disks().is_empty() {
            witness.args.push(("stalled", Arg::Nodes(nodes.stalled_disks())));
            text!("{what} all nodes are in the primary component, but disk writes are stalled on {stalled}.")
        } else if witness.nodes.is_empty() {
            text!("{what} all nodes are in the primary component, so the problem is not a missing quorum.")
        } else {
            witness.args.push(("down", Arg::Nodes(witness.nodes)));
            text!(
                "{what} only the primary component ({primary}) serves clients, and it does not include \
                 {down}."
            )
        };
        Some(witness)
    }

    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        Some(Box::new(self.clone()))
    }
}

/// Returns the members of the primary component that a node leads, if it can reach all of them.
fn component_led_by(nodes: &dyn Nodes, node: NodeId) -> Option<NodeSet> {
    let now = nodes.inspect(node);
    let in_touch = nodes.rule().identities(nodes.in_touch(node));
    (now.leads && now.component.minus(in_touch).is_empty()).then_some(now.component)
}

/// Returns the latest primary component formed by any node in `among`, without the members that are known to have left.
fn last_primary(nodes: &dyn Nodes, among: NodeSet) -> Component {
    let known = || among.iter().map(|node| nodes.inspect(node));
    let epoch = known().map(|now| now.epoch).max().unwrap_or(0);
    let all = NodeSet::full(nodes.count());
    let staying =
        known().filter(|now| now.epoch == epoch).fold(all, |staying, now| staying.and(now.component));
    // The others may have left it, or never have been members: their votes do not count either way.
    Component { epoch: Ballot::from_bits(epoch), members: all, departed: all.minus(staying) }
}

/// Extends `witness`, the report of a liveness failure, with the reason why no primary component can form.
fn explain_missing_primary(mut witness: Witness, electorate: &Electorate, nodes: &dyn Nodes) -> Witness {
    let electorate = electorate.with_rule(nodes.rule());
    // An arbiter leads no component, so it does not link the nodes with data around it.
    let with_data = electorate.data_nodes();
    let is_centre =
        |node: &NodeId| with_data.contains(*node) || nodes.in_touch(*node).and(with_data).is_empty();
    let connected_groups = nodes.up().iter().filter(is_centre).map(|node| nodes.in_touch(node));
    let connected_groups =
        connected_groups.map(|circle| (nodes.rule().identities(circle), last_primary(nodes, circle)));
    // The side that knows of the latest component, and has most of it, is closest to forming the next.
    let best = connected_groups
        .max_by_key(|(circle, last)| (last.epoch, electorate.count_votes(last, *circle).votes, circle.len()));
    let Some((circle, last)) = best else {
        witness.args.push(("circle", Arg::Nodes(NodeSet::EMPTY)));
        return Witness { text: text!("{what} no node is up."), ..witness };
    };
    let ComponentVotes { votes, total } = electorate.count_votes(&last, circle);
    let has_role = |role: Office| circle.iter().any(|node| nodes.inspect(node).role == role as u8);
    let text = if has_role(Office::InDoubt) {
        text!(
            "{what} an earlier attempt to form a primary component may have succeeded, and the connected \
             nodes ({circle}) lack a majority of its votes."
        )
    } else if last.remaining_members().is_empty() && !electorate.is_quorum(&last, circle) {
        text!(
            "{what} all members of the last primary component have left it, and only some nodes ({circle}) \
             have returned."
        )
    } else if !electorate.is_quorum(&last, circle) {
        text!(
            "{what} the connected nodes ({circle}) lack a majority. They have only {votes} of the {total} \
             votes in their last known primary component ({last})."
        )
    } else if has_role(Office::Stale) || circle.and(with_data).is_empty() {
        text!("{what} none of the connected nodes ({circle}) has the latest data.")
    } else {
        let text = text!(
            "{what} the connected nodes have enough votes from the last primary component, but no \
             membership change completes."
        );
        return Witness { text, ..witness };
    };
    witness.args.extend([
        ("circle", Arg::Nodes(circle)),
        ("votes", Arg::from(votes)),
        ("total", Arg::from(total)),
        ("last", Arg::Nodes(last.remaining_members())),
    ]);
    Witness { text, nodes: last.remaining_members().minus(circle), ..witness }
}
