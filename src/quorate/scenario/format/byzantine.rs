//! The JSON format of Byzantine nodes, their twins and their falsified messages.

use super::document::require_readers;
use super::form::*;
use crate::model::{Forgery, Lie, NODES_MAX, NodeId, NodeSet};
use crate::scenario::LIES_MAX;
use crate::sim::NTH_MAX;

/// The suffixes that turn a node's name into its twin's name. Text editors may replace the apostrophe with the
/// other two.
const TWIN_SUFFIXES: [char; 3] = ['\'', '′', '’'];

/// One entry of the `liars` list in a scenario file.
struct ByzantineEntry {
    twin: NodeId,
}

object! {
    /// A node that lies.
    struct ByzantineEntryForm: ByzantineEntry, |fields, run|
    [ByzantineEntry { twin }] => {
        /// The node that runs as two instances with the same identity. The twin of `S1` is called `S1'`.
        twin: NodeForm;
    }
}

const BYZANTINE_ENTRIES_FORM: ListForm<ByzantineEntryForm> = ListForm(ByzantineEntryForm, 0, NODES_MAX / 2);

forms! {
    /// The liars, as the nodes that have a twin.
    pub(super) struct ByzantineNodesForm: Vec<NodeId> {
        read(place, run) => (require_readers(place)?.read_byzantine_nodes)(place, run);
        write(twins, run) => BYZANTINE_ENTRIES_FORM.write(&twins.iter().map(|twin| ByzantineEntry { twin: *twin }).collect(), run);
        schema(run) => BYZANTINE_ENTRIES_FORM.schema(run);
    }
}

pub(super) const LIES_FORM: ListForm<LieForm> = ListForm(LieForm, 0, LIES_MAX);

variants! {
    /// A falsified message or reply.
    pub(super) struct LieForm: Lie as "lie", |run|
    [Lie::Message { from, to, kind, nth, how: change }] => {
        /// Makes this Byzantine node or twin falsify one of its messages.
        from: ByzantineSenderForm;
        /// The receiver.
        to: NodeForm, wrong if to == from => words!("a node other than `from`");
        /// The message type, as shown in the trace.
        kind: ForgeableMessageForm;
        /// The sequence number among messages of this type between the two nodes, as shown in the trace (for
        /// example, `#3`).
        nth: IntegerForm(1, NTH_MAX).or(1);
        /// How the message is falsified. Either its value is replaced with `X`, or its round, view, term or
        /// ballot is increased or decreased by one.
        change: ChoiceForm(Forgery::NAMED);
    }
    [Lie::Answers { from: answers }] => {
        /// Makes this Byzantine node or twin reply to every read with the value `X`.
        answers: ByzantineSenderForm;
    }
}

forms! {
    /// A liar or its twin.
    struct ByzantineSenderForm: NodeId {
        read(place, run) => match NodeForm.read(place, run)? {
            node if run.is_byzantine(node) => Ok(node),
            _ => Err(place.error(words!("a node in `liars` or its twin (a Byzantine node cannot sign for an honest node)"))),
        };
        write(node, run) => NodeForm.write(node, run);
        schema(run) => NodeForm.schema(run);
    }

    /// The name of a message that its sender signs.
    struct ForgeableMessageForm: &'static str {
        read(place, run) => {
            let kinds = run.message_kinds();
            let kind = kinds[place.read_choice(&kinds)?];
            run.unforgeable_message_error(kind).map_or(Ok(kind), |expected| Err(place.error(expected)))
        };
        write(kind, _) => (*kind).into();
        schema(_) => json!({ "type": "string" });
    }
}

pub(super) fn read(place: &JsonCursor<'_>, run: &Scenario) -> Result<Vec<NodeId>, InputError> {
    let mut twins = Vec::new();
    for item in place.read_list(0, BYZANTINE_ENTRIES_FORM.2)? {
        let ByzantineEntry { twin } = ByzantineEntryForm.read(&item, run)?;
        if twins.contains(&twin) {
            return Err(item.error(words!("a node that is not already in the list")));
        }
        twins.push(twin);
    }
    let count = run.weights.len() + twins.len();
    if count > NODES_MAX {
        let expected = words!(
            "a shorter list (each Byzantine node adds a twin, and the limit is {NODES_MAX} nodes in total)",
            NODES_MAX
        );
        return Err(place.limit_error(expected, words!("{count} nodes in total", count)));
    }
    Ok(twins)
}

/// Parses the name of a Byzantine node's twin, such as `S1'`. Returns `None` if the name has no twin suffix.
pub(super) fn read_twin(place: &JsonCursor<'_>, run: &Scenario) -> Option<Result<NodeId, InputError>> {
    // The trace numbers twins after the nodes.
    let mut twins = run
        .twins
        .iter()
        .filter(|node| run.twin(**node).is_some_and(|twin| twin.to_string() == place.str_or_empty()));
    if let Some(node) = twins.next().filter(|_| !run.names.iter().any(|name| name == place.str_or_empty())) {
        return Some(Err(place.error(words!(
            "written as \"{node}'\" because it refers to the twin of a Byzantine node",
            node = super::names::unambiguous_id(*node, run)
        ))));
    }
    let name = place.str_or_empty().strip_suffix(TWIN_SUFFIXES)?;
    let is_named = |node: &&NodeId| {
        [super::names::name_or_id(**node, run), super::names::unambiguous_id(**node, run)]
            .iter()
            .any(|own| own == name)
    };
    let twin = run.twins.iter().find(is_named).and_then(|node| run.twin(*node));
    Some(twin.ok_or_else(|| place.error(words!("a node, or the twin of a node in `liars`"))))
}

/// Returns an error if `nodes` contains a twin.
pub(super) fn reject_twins(
    place: &JsonCursor<'_>,
    nodes: NodeSet,
    run: &Scenario,
) -> Result<NodeSet, InputError> {
    let has_twin = !nodes.minus(NodeSet::full(run.weights.len())).is_empty();
    if has_twin {
        Err(place.error(words!(
            "a list of original nodes (the twin that simulates a Byzantine node cannot have its own \
                 site or role)"
        )))
    } else {
        Ok(nodes)
    }
}
