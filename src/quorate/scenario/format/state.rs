//! The JSON format of the nodes' starting state. Its invariants are checked after the whole document has been read.

use super::conditions::PerNodeForm;
use super::document::require_readers;
use super::form::*;
use super::vocabulary::{describe_valid_value_name, is_value_name};
use crate::model::Term;
use crate::scenario::state::{LOG_HOLE, NodeState};
use crate::scenario::{FoundInput, LOG_MAX, TERM_MAX, trim_per_node_values};
use serde_json::Value;

const TERM_FORM: IntegerForm<u32> = IntegerForm(1, TERM_MAX);
const LOG_FORM: ListForm<LogEntryForm> = ListForm(LogEntryForm, 0, LOG_MAX);
pub(in crate::scenario) const NODE_STATES_FORM: PerNodeForm<ProtocolNodeStateForm> =
    PerNodeForm(ProtocolNodeStateForm);

object! {
    /// The starting state of a node.
    struct NodeStateForm: NodeState, |fields, run|
    [NodeState { term, voted_for, leader, commit, promised, accepted }] => {
        /// Raft: the current term. Defaults to the highest term that has an entry or a leader.
        term: IntegerForm(0, TERM_MAX).optional();
        /// Raft: the vote in that term. Votes that the state implies are filled in.
        voted_for: NodeForm.optional();
        /// Raft: whether the node already leads that term.
        leader: BoolForm.or(false);
        /// Raft: the commit index.
        commit: IntegerForm(0, LOG_MAX as u32).or(0);
        /// Paxos: the highest ballot promised. Defaults to the highest ballot that any node has accepted.
        promised: IntegerForm(0, TERM_MAX).optional();
        /// Paxos: the proposal accepted last.
        accepted: ProposalForm.optional();
    }
}

object! {
    /// A proposal.
    struct ProposalForm: (u32, String), |fields, run|
    [(ballot, value)] => {
        /// The ballot number.
        ballot: TERM_FORM;
        /// The proposed value.
        value: AcceptedValueForm;
    }
}

forms! {
    /// The state of a node, with only the fields that its protocol has.
    pub(in crate::scenario) struct ProtocolNodeStateForm: NodeState {
        read(place, run) => (require_readers(place)?.read_node_state)(place, run);
        write(state, run) => NodeStateForm.write(&state.restricted_to(&run.state_kinds()), run);
        schema(run) => NodeStateForm.schema(run);
    }

    /// The name of an accepted value.
    struct AcceptedValueForm: String {
        read(place, _) => Some(place.str_or_empty().to_owned()).filter(|name| is_value_name(name)).ok_or_else(|| place.error(describe_valid_value_name()));
        write(name, _) => name.as_str().into();
        schema(_) => json!({ "type": "string", "minLength": 1, "maxLength": crate::scenario::NAME_MAX });
    }

    /// The logs that nodes start with, by node.
    pub(in crate::scenario) struct LogsForm: Vec<Vec<Term>> {
        read(place, run) => {
            if !run.accepts_initial_logs() {
                let refusal = place.error(words!("omitted, because this protocol has no log"));
                return Err(InputError { found: FoundInput::Value(words!("initial logs")), ..refusal });
            }
            let mut logs = PerNodeForm(LOG_FORM).read(place, run)?;
            logs.iter_mut().for_each(|log| trim_per_node_values(log, LOG_MAX));
            trim_per_node_values(&mut logs, run.weights.len());
            Ok(logs)
        };
        write(logs, run) => PerNodeForm(LOG_FORM).write(logs, run);
        schema(run) => PerNodeForm(LOG_FORM).schema(run);
    }

    /// The term of an entry, or `null` for an empty slot.
    struct LogEntryForm: Term {
        read(place, run) => if place.value().is_none_or(Value::is_null) { Ok(LOG_HOLE) } else { TERM_FORM.read(place, run).map(Term) };
        write(term, run) => if *term == LOG_HOLE { Json::Leaf(Value::Null) } else { TERM_FORM.write(&term.0, run) };
        schema(run) => json!({ "anyOf": [TERM_FORM.schema(run), { "type": "null" }] });
    }
}

/// Reads the state of a node, and rejects the fields of other protocols.
pub(super) fn read_node_state(place: &JsonCursor<'_>, run: &Scenario) -> Result<NodeState, InputError> {
    let state = NodeStateForm.read(place, run)?;
    if state.restricted_to(&run.state_kinds()) == state {
        return Ok(state);
    }
    let expected = words!(
        "limited to this protocol's fields (Raft: `term`, `voted_for`, `leader`, `commit`; Paxos: `promised`, `accepted`; others: none)"
    );
    Err(InputError {
        found: FoundInput::Value(words!("a field of another protocol")),
        ..place.error(expected)
    })
}
