//! The liveness properties. They explain a stall in terms of the last primary component, because there is no fixed
//! quorum threshold.

use super::super::component::{Component, Count, Electorate};
use super::super::{Office, SPEC};
use crate::check::{Answers, Eventually, Ground, Wait};
use crate::model::{Arg, Ballot, NodeId, NodeSet, PropertyWord, Time, Witness};
use crate::sim::{Heard, Nodes, Step};

/// Checks that, once faults stop, a primary component forms whose leader can reach all its members.
#[derive(Clone, Debug)]
pub struct PrimaryForms {
    electorate: Electorate,
    wait: Wait,
}

/// Wraps [`Answers`] to explain missing replies in terms of dynamic voting.
#[derive(Clone, Debug)]
pub struct PrimaryAnswers {
    electorate: Electorate,
    answers: Answers,
}

static WORD: PropertyWord = PropertyWord {
    id: "primary-in-time",
    name: text!("A primary component forms"),
    statement: text!("once faults stop, a primary component forms within a time limit"),
};

impl PrimaryForms {
    pub(in super::super) const fn new(electorate: Electorate) -> Self {
        Self { electorate, wait: Wait::Nothing }
    }
}

impl Eventually for PrimaryForms {
    fn word(&self) -> &'static PropertyWord {
        &WORD
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>, calm: bool) -> bool {
        let before = self.wait;
        if calm && led_by(nodes, step.node).is_some() {
            self.wait = Wait::Over;
        } else if calm && before == Wait::Nothing {
            self.wait = Wait::Since(step.at);
        }
        self.wait != before
    }

    fn wait(&self) -> Wait {
        self.wait
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let mut witness = Witness::plain(WORD.statement);
        witness.args.push(("what", Arg::Word(text!("There is no primary component:"))));
        Some(explained(witness, &self.electorate, nodes))
    }

    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        Some(Box::new(self.clone()))
    }
}

impl PrimaryAnswers {
    pub(in super::super) const fn new(electorate: Electorate) -> Self {
        Self { electorate, answers: Answers::new(Ground { phases: &[], epoch: SPEC.epoch, torn: None }) }
    }
}

impl Eventually for PrimaryAnswers {
    fn word(&self) -> &'static PropertyWord {
        self.answers.word()
    }

    fn of_clients(&self) -> bool {
        true
    }

    fn heard(&mut self, heard: &Heard<'_>, calm: Time) {
        self.answers.heard(heard, calm);
    }

    fn wait(&self) -> Wait {
        self.answers.wait()
    }

    fn in_vain(&self) -> bool {
        self.answers.in_vain()
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let mut witness = self.answers.lacks(nodes)?;
        // Keep the description of the request, but discard the generic reason.
        witness.args.retain(|(name, _)| ["what", "client", "seq", "node", "at", "open"].contains(name));
        let mut witness = witness.about_clients();
        let Some(primary) = nodes.up().iter().find_map(|node| led_by(nodes, node)) else {
            return Some(explained(witness, &self.electorate, nodes));
        };
        witness.args.push(("primary", Arg::Nodes(primary)));
        witness.nodes = NodeSet::full(nodes.count()).minus(primary);
        witness.text = if witness.nodes.is_empty() {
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
fn led_by(nodes: &dyn Nodes, node: NodeId) -> Option<NodeSet> {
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
    Component { epoch: Ballot::from_bits(epoch), members: all, left: all.minus(staying) }
}

/// Extends `witness`, the report of a liveness failure, with the reason why no primary component can form.
fn explained(mut witness: Witness, electorate: &Electorate, nodes: &dyn Nodes) -> Witness {
    let electorate = electorate.under(nodes.rule());
    // An arbiter leads no component, so it does not link the nodes with data around it.
    let with_data = electorate.with_data();
    let is_centre =
        |node: &NodeId| with_data.contains(*node) || nodes.in_touch(*node).and(with_data).is_empty();
    let circles = nodes.up().iter().filter(is_centre).map(|node| nodes.in_touch(node));
    let circles = circles.map(|circle| (nodes.rule().identities(circle), last_primary(nodes, circle)));
    // The side that knows of the latest component, and has most of it, is closest to forming the next.
    let best = circles
        .max_by_key(|(circle, last)| (last.epoch, electorate.count(last, *circle).votes, circle.len()));
    let Some((circle, last)) = best else {
        witness.args.push(("circle", Arg::Nodes(NodeSet::EMPTY)));
        return Witness { text: text!("{what} no node is up."), ..witness };
    };
    let Count { votes, total } = electorate.count(&last, circle);
    let has_role = |role: Office| circle.iter().any(|node| nodes.inspect(node).role == role as u8);
    let text = if has_role(Office::InDoubt) {
        text!(
            "{what} an earlier attempt to form a primary component may have succeeded, and the connected \
             nodes ({circle}) lack a majority of its votes."
        )
    } else if last.staying().is_empty() && !electorate.is_quorum(&last, circle) {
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
        ("last", Arg::Nodes(last.staying())),
    ]);
    Witness { text, nodes: last.staying().minus(circle), ..witness }
}
