//! Validity: every value comes from a client's request.

use super::Property;
use super::versions::Written;
use crate::model::{
    Arg, Command, Held, Inspection, NodeId, NodeSet, Op, PropertyWord, RequestId, Text, Value, Witness,
};
use crate::sim::{Nodes, Step};

/// Only commands that a client requested are proposed or decided, and only their values are held in
/// registers. Commands that a leader adds itself, such as a no-op, are allowed.
///
/// The list of requests is indexed incrementally as it grows.
#[derive(Clone, Debug, Hash, Default)]
pub struct Validity {
    /// For each client and sequence number, the request's index in the list of all requests.
    places: Vec<Vec<u32>>,
    read: usize,
    written: Written,
}

static WORD: PropertyWord = PropertyWord {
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

    fn read(&mut self, requested: &[Command]) {
        for (place, Command { request, .. }) in requested.iter().enumerate().skip(self.read) {
            let (client, seq) = (usize::from(request.client.0), request.seq as usize);
            if self.places.len() <= client {
                self.places.resize(client + 1, Vec::new());
            }
            let places = &mut self.places[client];
            if places.len() <= seq {
                places.resize(seq + 1, u32::MAX);
            }
            places[seq] = place as u32;
        }
        self.read = requested.len();
    }

    fn place(&self, RequestId { client, seq }: RequestId) -> Option<usize> {
        let places = self.places.get(usize::from(client.0))?;
        places.get(seq as usize).map(|place| *place as usize)
    }

    /// Returns whether a stored version's value was really written by the request that the version refers to.
    fn was_written(&self, requested: &[Command], held: &Held) -> bool {
        let writes = |command: &&Command| command.op.value() == held.value;
        let found = self.place(held.by).and_then(|place| requested.get(place)).filter(writes);
        found.is_some()
            || held.value.is_none() && held.by == RequestId::default()
            || requested.iter().filter(|command| command.request == held.by).any(|command| writes(&command))
    }

    fn was_requested(&self, requested: &[Command], command: &Command) -> bool {
        let found = self.place(command.request).and_then(|place| requested.get(place));
        // The full scan only happens just before a violation is reported, or if a client has reused a sequence number.
        found == Some(command) || requested.contains(command)
    }
}

/// Whether the command is one that a leader adds itself, without a client's request.
fn is_own(command: &Command) -> bool {
    command.request == Command::NOOP.request
        && (matches!(command.op, Op::Noop | Op::Clock { .. } | Op::End { .. }) || command.op.is_empty_block())
}

/// Whether an acceptor held the command when the run began.
fn is_initial(nodes: &dyn Nodes, command: &Command) -> bool {
    nodes.rule().topology().initial.iter().any(|node| node.accepted_command() == Some(*command))
}

impl Property for Validity {
    fn word(&self) -> &'static PropertyWord {
        &WORD
    }

    fn is_of_honest_nodes(&self) -> bool {
        true
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>) -> Option<Witness> {
        self.observe_inspected(nodes, &nodes.inspect(step.node), step).map(|witness| *witness)
    }

    fn observe_inspected(
        &mut self,
        nodes: &dyn Nodes,
        now: &Inspection<'_>,
        step: &Step<'_>,
    ) -> Option<Box<Witness>> {
        if self.read != step.requested.len() {
            self.read(step.requested);
        }
        if let Some(held) = self.written.notice(nodes, step)
            && !self.was_written(step.requested, &held)
        {
            return Some(witness(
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
        let stray = proposed
            .into_iter()
            .chain(decided)
            .filter(|command| !is_own(command) && !self.was_requested(step.requested, command))
            .find(|command| !is_initial(nodes, command))?;
        let is_decided = step.decided.iter().any(|(_, entry)| entry.command == stray);
        let text = if is_decided {
            text!("{node} decided “{value}”, which no client ever submitted.")
        } else {
            text!("{node} proposed “{value}”, which no client ever submitted.")
        };
        Some(witness(step.node, stray.op.value(), text))
    }
}

fn witness(node: NodeId, value: Option<Value>, text: Text) -> Box<Witness> {
    Box::new(Witness {
        text,
        args: vec![("node", Arg::from(node)), ("value", Arg::from(value))],
        nodes: NodeSet::only(node),
        cells: Vec::new(),
        quorums: None,
    })
}
