//! Routes each message that a node prints to its destination.

use super::{Router, RouterEvent};
use crate::cli::exec::defect::{BACKLOG_BYTES_MAX, NodeMisbehaviour};
use crate::cli::exec::network::{DeliveryOutcome, Link};
use crate::cli::exec::process::NodeOutputLine;
use crate::cli::exec::wire::{self, Address, MaelstromMessage};
use crate::model::{NodeId, Text};
use serde_json::Value;

/// A message on its way between two nodes.
pub(super) struct Packet {
    link: Link,
    line: String,
    is_lost: bool,
    /// The message's index in the recording, or `None` if it was omitted.
    recording_index: Option<usize>,
}

impl Router<'_> {
    pub(super) fn on_node_output(
        &mut self,
        NodeOutputLine { node: from, pid, line }: NodeOutputLine,
    ) -> Result<(), NodeMisbehaviour> {
        let Some(node) = self.nodes.get_mut(&from).filter(|node| node.process.group.leader.id() == pid)
        else {
            // Discard the line, because the process that printed it has been killed.
            return Ok(());
        };
        let line = line?;
        node.on_line(&line)?;
        let may_be_cut_off = line.is_last && node.is_stopping();
        if !line.text.is_empty()
            && let Err(why) = self.dispatch(from, &line.text)
            && !may_be_cut_off
        {
            return Err(NodeMisbehaviour::InvalidLine(line.text, why));
        }
        if self.in_flight_bytes[from.index()] > BACKLOG_BYTES_MAX {
            Err(NodeMisbehaviour::FloodsStdout)
        } else {
            Ok(())
        }
    }

    fn dispatch(&mut self, from: NodeId, line: &str) -> Result<(), Text> {
        let message = MaelstromMessage::parse(line, self.config.roster)?;
        match message.dest {
            Address::Node(to) => self.send((from, to), line, &message.body),
            Address::Client(lane) => self.on_reply(from, lane, &message.body)?,
            Address::Service(service) => self.call_service(from, service, &message)?,
            Address::InitClient if message.body["type"] == "init_ok" => {
                self.nodes.entry(from).and_modify(|node| node.on_init_ok());
            }
            Address::InitClient => return Err(text!("the reply to `init` must be `init_ok`")),
        }
        Ok(())
    }

    fn send(&mut self, link: Link, line: &str, body: &Value) {
        let now = self.now();
        for outcome in self.network.send(link, now) {
            let recording_index = self.recorder.record_send(now, link, body, outcome);
            self.in_flight_bytes[link.0.index()] += line.len();
            self.schedule(
                outcome.at,
                RouterEvent::Message(Packet {
                    link,
                    line: line.to_owned(),
                    is_lost: outcome.is_lost,
                    recording_index,
                }),
            );
        }
    }

    pub(super) fn on_arrival(&mut self, packet: &Packet) {
        let (from, to) = packet.link;
        self.in_flight_bytes[from.index()] -= packet.line.len();
        let is_delivered = !packet.is_lost
            && !self.network.active_faults.cuts(from, to)
            && self.nodes.get_mut(&to).is_some_and(|node| node.deliver(&packet.line));
        if let Some(recording_index) = packet.recording_index {
            self.recorder
                .record_delivery(recording_index, DeliveryOutcome { at: self.now(), is_lost: !is_delivered });
        }
    }

    /// Handles a request to a Maelstrom service. Faults do not affect services, and the reply is delivered
    /// immediately because a node may need it to answer `init`.
    fn call_service(
        &mut self,
        from: NodeId,
        service: &'static str,
        request: &MaelstromMessage,
    ) -> Result<(), Text> {
        let client = Address::parse(&request.src, self.config.roster).unwrap_or(Address::Node(from));
        let reply = self.services.handle_request(service, client, &request.body);
        let to = match client {
            Address::Client(lane) => return self.on_reply(from, lane, &reply),
            Address::Node(to) => to,
            Address::InitClient | Address::Service(_) => from,
        };
        if let Some(node) = self.nodes.get_mut(&to) {
            node.deliver_at_once(&wire::encode_message(service, &request.src, &reply));
        }
        Ok(())
    }
}
