//! Validity: every value comes from a client's request.

use super::Property;
use super::versions::RegisterWriteTracker;
use crate::model::{
    Arg, Command, Inspection, NodeId, NodeSet, Op, PropertySpec, RegisterVersion, RequestId, Text, Value,
    Witness,
};
use crate::sim::{Nodes, ObservedStep};

/// Only commands that a client requested are proposed or decided, and only their values are held in
/// registers. Commands that a leader adds itself, such as a no-op, are allowed.
///
/// The list of requests is indexed incrementally as it grows.
#[derive(Clone, Debug, Hash, Default)]
pub struct Validity {
    /// For each client and sequence number, the request's index in the list of all requests.
    request_indices: Vec<Vec<u32>>,
    indexed_request_count: usize,
    register_writes: RegisterWriteTracker,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "validity",
    name: text!("Validity"),
    statement: text!("only values submitted by a client are proposed, decided or stored"),
};

impl Validity {
    /// Creates the property in its initial state.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    fn index_new_requests(&mut self, requested: &[Command]) {
        for (index, Command { request, .. }) in requested.iter().enumerate().skip(self.indexed_request_count)
        {
            let (client, seq) = (usize::from(request.client.0), request.seq as usize);
            if self.request_indices.len() <= client {
                self.request_indices.resize(client + 1, Vec::new());
            }
            let indices = &mut self.request_indices[client];
            if indices.len() <= seq {
                indices.resize(seq + 1, u32::MAX);
            }
            indices[seq] = index as u32;
        }
        self.indexed_request_count = requested.len();
    }

    fn request_index(&self, RequestId { client, seq }: RequestId) -> Option<usize> {
        let places = self.request_indices.get(usize::from(client.0))?;
        places.get(seq as usize).map(|place| *place as usize)
    }

    /// Returns whether a stored version's value was really written by the request that the version refers to.
    fn was_written(&self, requested: &[Command], held: &RegisterVersion) -> bool {
        let writes = |command: &&Command| command.op.value() == held.value;
        let found = self.request_index(held.by).and_then(|index| requested.get(index)).filter(writes);
        found.is_some()
            || held.value.is_none() && held.by == RequestId::default()
            || requested.iter().filter(|command| command.request == held.by).any(|command| writes(&command))
    }

    fn was_requested(&self, requested: &[Command], command: &Command) -> bool {
        let found = self.request_index(command.request).and_then(|index| requested.get(index));
        // The full scan only happens just before a violation is reported, or if a client has reused a sequence number.
        found == Some(command) || requested.contains(command)
    }
}

/// Whether the command is one that a leader adds itself, without a client's request.
fn is_leader_generated(command: &Command) -> bool {
    command.request == Command::NOOP.request
        && (matches!(command.op, Op::Noop | Op::Clock { .. } | Op::End { .. }) || command.op.is_empty_block())
}

/// Whether an acceptor held the command when the run began.
fn was_initially_accepted(nodes: &dyn Nodes, command: &Command) -> bool {
    nodes.initial_states().iter().any(|node| node.accepted_command() == Some(*command))
}

impl Property for Validity {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn is_of_honest_nodes(&self) -> bool {
        true
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        self.observe_inspected(nodes, &nodes.inspect(step.node), step).map(|witness| *witness)
    }

    fn observe_inspected(
        &mut self,
        nodes: &dyn Nodes,
        now: &Inspection<'_>,
        step: &ObservedStep<'_>,
    ) -> Option<Box<Witness>> {
        if self.indexed_request_count != step.requested.len() {
            self.index_new_requests(step.requested);
        }
        if let Some(held) = self.register_writes.notice(nodes, step)
            && !self.was_written(step.requested, &held)
        {
            return Some(invalid_value_witness(
                step.node,
                held.value,
                text!("{node} stores “{value}”, which no client ever submitted."),
            ));
        }
        if now.proposed.is_none() && step.decided.is_empty() {
            return None;
        }
        let proposed = now.proposed.map(|(_, command)| command);
        let decided = step.decided.iter().map(|(_, entry)| entry.command);
        let unrequested = proposed
            .into_iter()
            .chain(decided)
            .filter(|command| !is_leader_generated(command) && !self.was_requested(step.requested, command))
            .find(|command| !was_initially_accepted(nodes, command))?;
        let is_decided = step.decided.iter().any(|(_, entry)| entry.command == unrequested);
        let text = if is_decided {
            text!("{node} decided “{value}”, which no client ever submitted.")
        } else {
            text!("{node} proposed “{value}”, which no client ever submitted.")
        };
        Some(invalid_value_witness(step.node, unrequested.op.value(), text))
    }
}

fn invalid_value_witness(node: NodeId, value: Option<Value>, text: Text) -> Box<Witness> {
    Box::new(Witness {
        args: vec![("node", Arg::from(node)), ("value", Arg::from(value))],
        nodes: NodeSet::only(node),
        ..Witness::plain(text)
    })
}
