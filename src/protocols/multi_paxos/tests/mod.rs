//! Tests: the papers' examples, unusual networks, leases and snapshots, flaws, and storms.

mod clients;
mod gaps;
mod leases;
mod network;
mod slips;
mod snapshots;
mod storms;
mod words;

use super::{
    ACCEPT, Accept, Accepted, Chosen, Durable, Heard, Heartbeat, Learn, Message, MultiPaxos, Nack, PREPARE,
    Prepare, Promise, Role, Slots, Snapshot, Timer,
};
use crate::check::{Agreement, STATE_MACHINE_SAFETY};
use crate::model::{
    Ballot, ClientId, Command, Entry, Index, NodeId, Op, Outcome, RequestId, SettingValue, Settings, Value,
};
use crate::rig::{Rig, s, write};

/// A cluster with equal weights in which all properties are checked.
fn cluster(nodes: usize, tune: impl FnOnce(&mut Settings)) -> Rig<MultiPaxos> {
    Rig::with_settings(nodes, tune).watch_all().after_each(MultiPaxos::invariants)
}

fn number(id: &'static str, number: u32) -> impl FnOnce(&mut Settings) {
    move |settings| settings.set(id, SettingValue::Number(number))
}

/// The ballot of a node with the given round.
fn ballot(round: u32, node: NodeId) -> Ballot {
    Ballot::new(round, node)
}

/// The command that tests put into a slot in a ballot.
fn command(slot: u32) -> Command {
    Command { request: RequestId { client: ClientId(1), seq: slot }, op: write(slot) }
}

/// Slots accepted in a ballot, each with its own command.
fn held(ballot: Ballot, slots: impl IntoIterator<Item = u32>) -> Slots {
    slots
        .into_iter()
        .map(|slot| (Index(slot), Entry { term: ballot.into(), command: command(slot) }))
        .collect()
}

/// A disk with these slots. The slots up to `chosen` are known to be chosen.
fn disk(ballot: Ballot, slots: impl IntoIterator<Item = u32>, chosen: u32) -> Durable {
    let mut disk = Durable::default();
    let write = super::Write::Hold { slots: held(ballot, slots), chosen: Index(chosen) };
    crate::model::Durable::apply(&mut disk, &write);
    disk
}

/// Makes a node leader with the promises of some nodes. These have not heard from the new leader yet.
fn elect(rig: &mut Rig<MultiPaxos>, leader: NodeId, others: &[NodeId]) {
    rig.timeout(leader, Timer::Election);
    for other in others {
        while rig.in_flight_names(leader, *other).contains(&"Prepare") {
            rig.deliver(leader, *other);
        }
        rig.try_deliver(*other, leader);
    }
    assert!(rig.inspect(leader).leads, "{leader} was not elected: {:?}", rig.fired_rules(leader));
}

/// A leader that all have elected and heard, with no messages on their way.
fn settled(rig: &mut Rig<MultiPaxos>, leader: NodeId) {
    rig.timeout(leader, Timer::Election);
    rig.deliver_all();
    assert!(rig.inspect(leader).leads);
}

/// A heartbeat and all that it causes.
fn beat(rig: &mut Rig<MultiPaxos>, leader: NodeId) {
    rig.timeout(leader, Timer::Heartbeat);
    rig.deliver_all();
}

fn chosen(rig: &Rig<MultiPaxos>, node: NodeId) -> u32 {
    rig.node(node).node.chosen_through.0
}
