//! Liars in documents: the names of their twins, and their lies.

use super::document::needed;
use super::form::*;
use crate::model::{Forgery, Lie, NODES_MAX, NodeId, NodeSet};
use crate::scenario::LIES_MAX;
use crate::sim::NTH_MAX;

/// The signs after a node's name that make it its twin's. Editors turn the first into the others.
const PRIMES: [char; 3] = ['\'', '′', '’'];

/// A liar as it is read.
struct Liar {
    twin: NodeId,
}

object! {
    /// A node that lies.
    struct LiarForm: Liar, |fields, run|
    [Liar { twin }] => {
        /// The node that runs twice under one identity. The twin of `S1` is called `S1'`.
        twin: Node;
    }
}

const LIARS: List<LiarForm> = List(LiarForm, 0, NODES_MAX / 2);

forms! {
    /// The liars, as the nodes that have a twin.
    pub(super) struct Liars: Vec<NodeId> {
        read(place, run) => (needed(place)?.liars)(place, run);
        write(twins, run) => LIARS.write(&twins.iter().map(|twin| Liar { twin: *twin }).collect(), run);
        schema(run) => LIARS.schema(run);
    }
}

pub(super) const LIES: List<LieForm> = List(LieForm, 0, LIES_MAX);

variants! {
    /// A lie.
    pub(super) struct LieForm: Lie as "lie", |run|
    [Lie::Message { from, to, kind, nth, how: change }] => {
        /// This liar or twin changes one of its messages.
        from: Teller;
        /// The receiver.
        to: Node, wrong if to == from => words!("another node than `from`");
        /// The message, by its name in the trace.
        kind: OwnMessage;
        /// Its number among the messages of this kind between the two nodes, as in the trace: `#3`.
        nth: Whole(1, NTH_MAX).or(1);
        /// It gets the value `X`, or a round, view, term or ballot that is one more or one less.
        change: Choice(Forgery::NAMED);
    }
    [Lie::Answers { from: answers }] => {
        /// This liar or twin answers every read with the value `X`.
        answers: Teller;
    }
    else _ => Object::default().into();
}

forms! {
    /// A liar or its twin.
    struct Teller: NodeId {
        read(place, run) => match Node.read(place, run)? {
            node if run.is_liar(node) => Ok(node),
            _ => Err(place.refuse(words!("one of the `liars` or its twin (a liar cannot sign for an honest node)"))),
        };
        write(node, run) => Node.write(node, run);
        schema(run) => Node.schema(run);
    }

    /// The name of a message that its sender signs.
    struct OwnMessage: &'static str {
        read(place, run) => {
            let kinds = run.message_kinds();
            let kind = kinds[place.choice(&kinds)?];
            run.unsignable(kind).map_or(Ok(kind), |expected| Err(place.refuse(expected)))
        };
        write(kind, _) => (*kind).into();
        schema(_) => json!({ "type": "string" });
    }
}

pub(super) fn read(place: &Place<'_>, run: &Scenario) -> Result<Vec<NodeId>, Refusal> {
    let mut twins = Vec::new();
    for item in place.items(0, LIARS.2)? {
        let Liar { twin } = LiarForm.read(&item, run)?;
        if twins.contains(&twin) {
            return Err(item.refuse(words!("a node that is not yet in the list")));
        }
        twins.push(twin);
    }
    if run.weights.len() + twins.len() > NODES_MAX {
        return Err(place.refuse(words!("so few that nodes and twins are at most {NODES_MAX}", NODES_MAX)));
    }
    Ok(twins)
}

/// Reads the name of a twin; `None` if it does not end like one.
pub(super) fn twin_at(place: &Place<'_>, run: &Scenario) -> Option<Result<NodeId, Refusal>> {
    // The trace numbers twins after the nodes.
    let mut twins =
        run.twins.iter().filter(|node| run.twin(**node).is_some_and(|twin| twin.to_string() == place.word()));
    if let Some(node) = twins.next().filter(|_| !run.names.iter().any(|name| name == place.word())) {
        return Some(Err(place.refuse(words!("the name of this twin, \"{node}'\"", node))));
    }
    let name = place.word().strip_suffix(PRIMES)?;
    let is_named =
        |node: &&NodeId| [super::names::written(**node, run), node.to_string()].iter().any(|own| own == name);
    let twin = run.twins.iter().find(is_named).and_then(|node| run.twin(*node));
    Some(twin.ok_or_else(|| place.refuse(words!("a node, or the twin of one of the `liars`"))))
}

/// Refuses twins where only nodes can stand.
pub(super) fn originals(place: &Place<'_>, nodes: NodeSet, run: &Scenario) -> Result<NodeSet, Refusal> {
    let has_twin = !nodes.minus(NodeSet::full(run.weights.len())).is_empty();
    if has_twin {
        Err(place.refuse(words!("without twins, which have no site or duty of their own")))
    } else {
        Ok(nodes)
    }
}
