//! The JSON format of Byzantine nodes, their twins and their falsified messages.

use super::document::needed;
use super::form::*;
use crate::model::{Forgery, Lie, NODES_MAX, NodeId, NodeSet};
use crate::scenario::LIES_MAX;
use crate::sim::NTH_MAX;

/// The suffixes that turn a node's name into its twin's name. Text editors may replace the apostrophe with the
/// other two.
const PRIMES: [char; 3] = ['\'', '′', '’'];

/// One entry of the `liars` list in a scenario file.
struct Liar {
    twin: NodeId,
}

object! {
    /// A node that lies.
    struct LiarForm: Liar, |fields, run|
    [Liar { twin }] => {
        /// The node that runs as two instances with the same identity. The twin of `S1` is called `S1'`.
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
    /// A falsified message or reply.
    pub(super) struct LieForm: Lie as "lie", |run|
    [Lie::Message { from, to, kind, nth, how: change }] => {
        /// Makes this Byzantine node or twin falsify one of its messages.
        from: Teller;
        /// The receiver.
        to: Node, wrong if to == from => words!("a node other than `from`");
        /// The message type, as shown in the trace.
        kind: OwnMessage;
        /// The sequence number among messages of this type between the two nodes, as shown in the trace (for
        /// example, `#3`).
        nth: Whole(1, NTH_MAX).or(1);
        /// How the message is falsified. Either its value is replaced with `X`, or its round, view, term or
        /// ballot is increased or decreased by one.
        change: Choice(Forgery::NAMED);
    }
    [Lie::Answers { from: answers }] => {
        /// Makes this Byzantine node or twin reply to every read with the value `X`.
        answers: Teller;
    }
    else _ => Object::default().into();
}

forms! {
    /// A liar or its twin.
    struct Teller: NodeId {
        read(place, run) => match Node.read(place, run)? {
            node if run.is_liar(node) => Ok(node),
            _ => Err(place.refuse(words!("a node in `liars` or its twin (a Byzantine node cannot sign for an honest node)"))),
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
            return Err(item.refuse(words!("a node that is not already in the list")));
        }
        twins.push(twin);
    }
    if run.weights.len() + twins.len() > NODES_MAX {
        return Err(place.refuse(words!(
            "a shorter list (each Byzantine node adds a twin, and the limit is {NODES_MAX} nodes in total)",
            NODES_MAX
        )));
    }
    Ok(twins)
}

/// Parses the name of a Byzantine node's twin, such as `S1'`. Returns `None` if the name has no twin suffix.
pub(super) fn twin_at(place: &Place<'_>, run: &Scenario) -> Option<Result<NodeId, Refusal>> {
    // The trace numbers twins after the nodes.
    let mut twins =
        run.twins.iter().filter(|node| run.twin(**node).is_some_and(|twin| twin.to_string() == place.word()));
    if let Some(node) = twins.next().filter(|_| !run.names.iter().any(|name| name == place.word())) {
        return Some(Err(place.refuse(words!(
            "written as \"{node}'\" because it refers to the twin of a Byzantine node",
            node = super::names::reference(*node, run)
        ))));
    }
    let name = place.word().strip_suffix(PRIMES)?;
    let is_named = |node: &&NodeId| {
        [super::names::written(**node, run), super::names::reference(**node, run)]
            .iter()
            .any(|own| own == name)
    };
    let twin = run.twins.iter().find(is_named).and_then(|node| run.twin(*node));
    Some(twin.ok_or_else(|| place.refuse(words!("a node, or the twin of a node in `liars`"))))
}

/// Returns an error if `nodes` contains a twin.
pub(super) fn originals(place: &Place<'_>, nodes: NodeSet, run: &Scenario) -> Result<NodeSet, Refusal> {
    let has_twin = !nodes.minus(NodeSet::full(run.weights.len())).is_empty();
    if has_twin {
        Err(place.refuse(words!(
            "a list of original nodes (the twin that simulates a Byzantine node cannot have its own \
                 site or role)"
        )))
    } else {
        Ok(nodes)
    }
}
