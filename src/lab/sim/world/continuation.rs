//! A copy of a finished run that continues past its end.

use super::World;
use crate::model::{NodeId, Op, Protocol, StateCell, Time};
use crate::sim::core::SimEvent;
use crate::sim::{Nodes, Recorder};

/// A copy of a cluster at the end of its run. Active faults still end as scheduled, but no new fault begins and no
/// manual action is applied. Clients only retry the requests that they have already made.
pub trait RunContinuation {
    /// Processes the next event at or before `until`. Returns its relative CPU cost, where a typical event costs 1,
    /// or 0 if there is no event left.
    fn step(&mut self, until: Time, recorder: &mut Recorder) -> u32;
    /// Makes a client send a request at time `at`. All events up to that time must already have been processed. If
    /// `op` is `None`, the client chooses its next request, if it has any left. If `node` is `None`, the client
    /// picks the node as usual.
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
    /// Returns the nodes. A crashed node shows its state at the time of the crash.
    fn nodes(&self) -> &dyn Nodes;
    /// Appends a node's state, other than its log, to `out`.
    fn cells(&self, node: NodeId, out: &mut Vec<StateCell>);
}

/// A copy of a `World`, and the end time of the run that it was copied from.
pub(in crate::sim) struct ContinuedWorld<P: Protocol>(pub World<P>, pub Time);

impl<P: Protocol> RunContinuation for ContinuedWorld<P> {
    fn step(&mut self, until: Time, recorder: &mut Recorder) -> u32 {
        let Self(world, end) = self;
        let Some(event) = world.next_event(until) else { return 0 };
        let is_new = matches!(
            event,
            SimEvent::IssueRequest { .. } | SimEvent::ManualAction { .. } | SimEvent::Reconfigure { .. }
        ) || matches!(event, SimEvent::Fault { index, .. } if world.faults()[usize::from(index)].from > *end);
        if !is_new {
            world.core.event_count += 1;
            world.handle_event(event, Some(recorder));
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
        let Some(op) = op else { return core.issue_request(client, Some(recorder)) };
        let requester = &mut core.clients[usize::from(client)];
        let pending = requester.start_request(op, node.unwrap_or(requester.next_node()), at);
        core.send_request(client, pending, Some(recorder));
    }

    fn recover(&mut self, node: NodeId) {
        self.0.restart(node, None);
    }

    fn nodes(&self) -> &dyn Nodes {
        &self.0
    }

    fn cells(&self, node: NodeId, out: &mut Vec<StateCell>) {
        self.0.node(node).cells(self.0.config(), out);
    }
}
