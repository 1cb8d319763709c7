//! The JSON format of the nodes' starting state. Its invariants are checked after the whole document has been read.

use super::conditions::ByNode;
use super::form::*;
use super::vocabulary::{is_value_name, value_name};
use crate::model::Term;
use crate::scenario::state::{HOLE, NodeState};
use crate::scenario::{Found, LOG_MAX, TERM_MAX, keep_nodes};
use serde_json::Value;

const TERM: Whole<u32> = Whole(1, TERM_MAX);
const ENTRIES: List<LogEntry> = List(LogEntry, 0, LOG_MAX);
pub(in crate::scenario) const STATES: ByNode<OwnFields> = ByNode(OwnFields);

object! {
    /// The starting state of a node.
    struct NodeStateForm: NodeState, |fields, run|
    [NodeState { term, voted_for, leader, commit, promised, accepted }] => {
        /// Raft: the current term. Defaults to the highest term that has an entry or a leader.
        term: Whole(0, TERM_MAX).optional();
        /// Raft: the vote in that term. Votes that the state implies are filled in.
        voted_for: Node.optional();
        /// Raft: whether the node already leads that term.
        leader: Flag.or(false);
        /// Raft: the commit index.
        commit: Whole(0, LOG_MAX as u32).or(0);
        /// Paxos: the highest ballot promised. Defaults to the highest ballot that any node has accepted.
        promised: Whole(0, TERM_MAX).optional();
        /// Paxos: the proposal accepted last.
        accepted: ProposalForm.optional();
    }
}

object! {
    /// A proposal.
    struct ProposalForm: (u32, String), |fields, run|
    [(ballot, value)] => {
        /// The ballot number.
        ballot: TERM;
        /// The proposed value.
        value: GivenValue;
    }
}

forms! {
    /// The state of a node, with only the fields that its protocol has.
    pub(in crate::scenario) struct OwnFields: NodeState {
        read(place, run) => {
            let state = NodeStateForm.read(place, run)?;
            if state.within(&run.state_kinds()) == state {
                return Ok(state);
            }
            let expected = words!("limited to this protocol's fields (Raft: `term`, `voted_for`, `leader`, `commit`; Paxos: `promised`, `accepted`; others: none)");
            Err(Refusal { found: Found::Value(words!("a field of another protocol")), ..place.refuse(expected) })
        };
        write(state, run) => NodeStateForm.write(&state.within(&run.state_kinds()), run);
        schema(run) => NodeStateForm.schema(run);
    }

    /// The name of an accepted value.
    struct GivenValue: String {
        read(place, _) => Some(place.word().to_owned()).filter(|name| is_value_name(name)).ok_or_else(|| place.refuse(value_name()));
        write(name, _) => name.as_str().into();
        schema(_) => json!({ "type": "string", "minLength": 1, "maxLength": crate::scenario::NAME_MAX });
    }

    /// The logs that nodes start with, by node.
    pub(in crate::scenario) struct Logs: Vec<Vec<Term>> {
        read(place, run) => {
            if !run.takes_logs() {
                let refusal = place.refuse(words!("omitted, because this protocol has no log"));
                return Err(Refusal { found: Found::Value(words!("initial logs")), ..refusal });
            }
            let mut logs = ByNode(ENTRIES).read(place, run)?;
            logs.iter_mut().for_each(|log| keep_nodes(log, LOG_MAX));
            keep_nodes(&mut logs, run.weights.len());
            Ok(logs)
        };
        write(logs, run) => ByNode(ENTRIES).write(logs, run);
        schema(run) => ByNode(ENTRIES).schema(run);
    }

    /// The term of an entry, or `null` for an empty slot.
    struct LogEntry: Term {
        read(place, run) => if place.value().is_none_or(Value::is_null) { Ok(HOLE) } else { TERM.read(place, run).map(Term) };
        write(term, run) => if *term == HOLE { Json::Leaf(Value::Null) } else { TERM.write(&term.0, run) };
        schema(run) => json!({ "anyOf": [TERM.schema(run), { "type": "null" }] });
    }
}
