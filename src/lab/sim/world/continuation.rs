//! A copy of a finished run that continues past its end.

use super::World;
use crate::model::{Cell, NodeId, Op, Protocol, Time};
use crate::sim::core::Event;
use crate::sim::{Nodes, Recorder};

/// A copy of a cluster at the end of its run. Faults that have begun keep their scheduled ends. No other fault begins,
/// nobody intervenes, and clients only repeat the requests that they have already made.
pub trait Continuation {
    /// Carries out the next event at or before `until`, and returns its cost in ordinary steps; 0 if there is none.
    fn step(&mut self, until: Time, recorder: &mut Recorder) -> u32;
    /// Makes a client send a request at a time up to which all events are carried out. Without `op`, the client chooses
    /// its next request, if it has one left. Without `node`, it asks the node that it would ask next.
    fn request(
        &mut self,
        client: u16,
        op: Option<Op>,
        node: Option<NodeId>,
        at: Time,
        recorder: &mut Recorder,
    );
    /// Restarts a node from its disk, if it has crashed.
    fn recover(&mut self, node: NodeId);
    /// The nodes. One that has crashed shows its state when it went down.
    fn nodes(&self) -> &dyn Nodes;
    /// Appends the state that a node holds besides a log.
    fn cells(&self, node: NodeId, out: &mut Vec<Cell>);
}

/// A world, and the end of the run that it was copied from.
pub(in crate::sim) struct Continued<P: Protocol>(pub World<P>, pub Time);

impl<P: Protocol> Continuation for Continued<P> {
    fn step(&mut self, until: Time, recorder: &mut Recorder) -> u32 {
        let Self(world, end) = self;
        let Some(event) = world.next_event(until) else { return 0 };
        let is_new = matches!(event, Event::Issue { .. } | Event::Hand { .. } | Event::Change { .. })
            || matches!(event, Event::Fault { which, .. } if world.faults()[usize::from(which)].from > *end);
        if !is_new {
            world.core.events += 1;
            world.happen(event, Some(recorder));
        }
        P::STEP_COST
    }

    fn request(
        &mut self,
        client: u16,
        op: Option<Op>,
        node: Option<NodeId>,
        at: Time,
        recorder: &mut Recorder,
    ) {
        let core = &mut self.0.core;
        core.now = at;
        let Some(op) = op else { return core.issue(client, Some(recorder)) };
        let asker = &mut core.clients[usize::from(client)];
        let pending = asker.ask(op, node.unwrap_or(asker.next_node()), at);
        core.ask(client, pending, Some(recorder));
    }

    fn recover(&mut self, node: NodeId) {
        self.0.restart(node, None);
    }

    fn nodes(&self) -> &dyn Nodes {
        &self.0
    }

    fn cells(&self, node: NodeId, out: &mut Vec<Cell>) {
        self.0.node(node).cells(self.0.config(), out);
    }
}
