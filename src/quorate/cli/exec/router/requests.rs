//! Routes client requests to the nodes, and their replies back to the clients.

use super::{Router, RouterEvent};
use crate::cli::exec::clients::MaelstromRequest;
use crate::cli::exec::recorder::OPERATIONS_MAX;
use crate::cli::exec::wire::{self, Completion, client_name};
use crate::model::{NodeId, Text, Time};
use serde_json::Value;

impl Router<'_> {
    /// Returns the time of the next request, unless it would exceed the run's duration or operation limit.
    pub(super) fn next_request_time(&self) -> Option<Time> {
        self.clients
            .next_request_time()
            .filter(|at| *at < self.config.end && self.clients.requests_issued < OPERATIONS_MAX)
    }

    pub(super) fn issue_request(&mut self) {
        let now = self.now();
        let Some(request) = self.clients.issue(now) else { return };
        self.recorder.record_invocation(now, request);
        let delay = self.network.client_delay();
        self.schedule(now + delay, RouterEvent::Request(request));
        self.schedule(request.deadline, RouterEvent::Timeout(request));
    }

    pub(super) fn on_request(&mut self, request: MaelstromRequest) {
        let body = request.operation.request_body(request.key, request.msg_id);
        let line = wire::encode_message(
            &client_name(request.maelstrom_client_index),
            &self.config.roster.name(request.node),
            &body,
        );
        if let Some(node) = self.nodes.get_mut(&request.node)
            && !node.is_stopping()
            && node.deliver(&line)
        {
            node.on_request();
        } else {
            // Like a refused connection: no node has seen the request.
            self.send_reply(request, request.node, Completion::Fail);
        }
    }

    /// Handles a node's reply to the Maelstrom client with index `lane`. Any node may reply to a request, and late
    /// or repeated replies are ignored.
    pub(super) fn on_reply(&mut self, from: NodeId, lane: usize, body: &Value) -> Result<(), Text> {
        let msg_id = wire::as_integer(&body["in_reply_to"])
            .filter(|msg_id| self.clients.has_sent(lane, *msg_id))
            .ok_or(text!("`in_reply_to` must be the `msg_id` of a request"))?;
        let request =
            self.clients.pending().find(|open| (open.maelstrom_client_index, open.msg_id) == (lane, msg_id));
        if let Some(request) = request {
            self.nodes.entry(request.node).and_modify(|node| node.consecutive_timeouts = 0);
            self.workload.observe(request.operation, body);
            if body["type"] == "error" && wire::as_integer(&body["code"]).is_none() {
                self.node_missing_error_code.get_or_insert(from);
            }
            if !self.workload.read_returned_set {
                self.send_reply(request, from, request.operation.parse_reply(body)?);
            }
        }
        Ok(())
    }

    fn send_reply(&mut self, request: MaelstromRequest, from: NodeId, completion: Completion) {
        let at = self.now() + self.network.client_delay();
        self.schedule(at, RouterEvent::Reply(request, from, completion));
    }

    pub(super) fn on_timeout(&mut self, request: MaelstromRequest) {
        if self.complete(request, request.node, Completion::Unknown) {
            self.nodes.entry(request.node).and_modify(|node| node.consecutive_timeouts += 1);
        }
    }

    /// Completes and records a request. Returns whether it was still pending.
    pub(super) fn complete(
        &mut self,
        request: MaelstromRequest,
        node: NodeId,
        completion: Completion,
    ) -> bool {
        let now = self.now();
        let was_open = self.clients.complete(request, &completion, now);
        if was_open {
            self.operation_counts.record(request.operation, &completion);
            self.recorder.record_completion(now, request, node, completion);
        }
        was_open
    }
}
