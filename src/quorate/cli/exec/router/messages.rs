//! Routes each message that a node prints to its destination.

use super::{Event, Router};
use crate::cli::exec::defect::{BACKLOG_MAX, Defect};
use crate::cli::exec::network::{Fate, Link};
use crate::cli::exec::process::Printed;
use crate::cli::exec::wire::{self, Address, Message};
use crate::model::{NodeId, Text};
use serde_json::Value;

/// A message on its way between two nodes.
pub(super) struct Packet {
    link: Link,
    line: String,
    is_lost: bool,
    /// The message's index in the recording, or `None` if it was omitted.
    place: Option<usize>,
}

impl Router<'_> {
    pub(super) fn on_printed(&mut self, Printed { node: from, pid, line }: Printed) -> Result<(), Defect> {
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
            return Err(Defect::Nonsense(line.text, why));
        }
        if self.under_way[from.index()] > BACKLOG_MAX { Err(Defect::Floods) } else { Ok(()) }
    }

    fn dispatch(&mut self, from: NodeId, line: &str) -> Result<(), Text> {
        let message = Message::parse(line, self.conditions.roster)?;
        match message.dest {
            Address::Node(to) => self.send((from, to), line, &message.body),
            Address::Client(lane) => self.on_reply(from, lane, &message.body)?,
            Address::Service(service) => self.call_service(from, service, &message)?,
            Address::Init if message.body["type"] == "init_ok" => {
                self.nodes.entry(from).and_modify(|node| node.on_init_ok());
            }
            Address::Init => return Err(text!("the reply to `init` must be `init_ok`")),
        }
        Ok(())
    }

    fn send(&mut self, link: Link, line: &str, body: &Value) {
        let now = self.now();
        for fate in self.network.send(link, now) {
            let place = self.recorder.send(now, link, body, fate);
            self.under_way[link.0.index()] += line.len();
            self.schedule(
                fate.at,
                Event::Message(Packet { link, line: line.to_owned(), is_lost: fate.is_lost, place }),
            );
        }
    }

    pub(super) fn on_arrival(&mut self, packet: &Packet) {
        let (from, to) = packet.link;
        self.under_way[from.index()] -= packet.line.len();
        let is_delivered = !packet.is_lost
            && !self.network.weather.cuts(from, to)
            && self.nodes.get_mut(&to).is_some_and(|node| node.deliver(&packet.line));
        if let Some(place) = packet.place {
            self.recorder.arrive(place, Fate { at: self.now(), is_lost: !is_delivered });
        }
    }

    /// Handles a request to a Maelstrom service. Faults do not affect services, and the reply is delivered
    /// immediately because a node may need it to answer `init`.
    fn call_service(&mut self, from: NodeId, service: &'static str, request: &Message) -> Result<(), Text> {
        let client = Address::parse(&request.src, self.conditions.roster).unwrap_or(Address::Node(from));
        let reply = self.services.answer(service, client, &request.body);
        let to = match client {
            Address::Client(lane) => return self.on_reply(from, lane, &reply),
            Address::Node(to) => to,
            Address::Init | Address::Service(_) => from,
        };
        if let Some(node) = self.nodes.get_mut(&to) {
            node.deliver_at_once(&wire::line(service, &request.src, &reply));
        }
        Ok(())
    }
}
