//! Routes client requests to the nodes, and their replies back to the clients.

use super::{Event, Router};
use crate::cli::exec::clients::Request;
use crate::cli::exec::recorder::OPERATIONS_MAX;
use crate::cli::exec::wire::{self, Completion, client_name};
use crate::model::{NodeId, Text, Time};
use serde_json::Value;

impl Router<'_> {
    /// Returns the time of the next request, unless it would exceed the run's duration or operation limit.
    pub(super) fn next_turn(&self) -> Option<Time> {
        self.clients
            .next_turn()
            .filter(|at| *at < self.conditions.end && self.clients.issued < OPERATIONS_MAX)
    }

    pub(super) fn issue(&mut self) {
        let now = self.now();
        let Some(request) = self.clients.issue(now) else { return };
        self.recorder.invoke(now, request);
        let delay = self.network.client_delay();
        self.schedule(now + delay, Event::Request(request));
        self.schedule(request.deadline, Event::Timeout(request));
    }

    pub(super) fn on_request(&mut self, request: Request) {
        let body = request.call.body(request.key, request.msg_id);
        let line = wire::line(&client_name(request.lane), &self.conditions.roster.name(request.node), &body);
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
        let msg_id = wire::whole(&body["in_reply_to"])
            .filter(|msg_id| self.clients.has_sent(lane, *msg_id))
            .ok_or(text!("`in_reply_to` must be the `msg_id` of a request"))?;
        let request = self.clients.pending().find(|open| (open.lane, open.msg_id) == (lane, msg_id));
        if let Some(request) = request {
            self.nodes.entry(request.node).and_modify(|node| node.unanswered = 0);
            self.workload.observe(request.call, body);
            if body["type"] == "error" && wire::whole(&body["code"]).is_none() {
                self.codeless.get_or_insert(from);
            }
            if !self.workload.has_read_set {
                self.send_reply(request, from, request.call.completion(body)?);
            }
        }
        Ok(())
    }

    fn send_reply(&mut self, request: Request, from: NodeId, completion: Completion) {
        let at = self.now() + self.network.client_delay();
        self.schedule(at, Event::Reply(request, from, completion));
    }

    pub(super) fn on_timeout(&mut self, request: Request) {
        if self.complete(request, request.node, Completion::Info) {
            self.nodes.entry(request.node).and_modify(|node| node.unanswered += 1);
        }
    }

    /// Completes and records a request. Returns whether it was still pending.
    pub(super) fn complete(&mut self, request: Request, node: NodeId, completion: Completion) -> bool {
        let now = self.now();
        let was_open = self.clients.complete(request, &completion, now);
        if was_open {
            self.tally.count(request.call, &completion);
            self.recorder.complete(now, request, node, completion);
        }
        was_open
    }
}
