//! Tests: the litmus tests of the papers, unusual networks, switches and flaws, and storms.

mod clients;
mod disks;
mod elections;
mod figure_7;
mod figure_8;
mod members;
mod network;
mod reads;
mod slips;
mod snapshots;
mod storms;
mod transfer;
mod words;

use super::{
    AppendEntries, Appended, Durable, Entries, InstallSnapshot, Message, PreVote, PreVoted, Raft, Rejected,
    RequestVote, Role, TimeoutNow, Timer, Voted,
};
use crate::model::{
    ClientId, Command, Entry, EntryId, Index, NodeId, RequestId, SettingValue, Settings, Term,
};
use crate::rig::{Rig, s, write};

/// A cluster with equal weights in which all properties are checked.
fn cluster(nodes: usize, tune: impl FnOnce(&mut Settings)) -> Rig<Raft> {
    Rig::with_settings(nodes, tune).watch_all().after_each(Raft::assert_invariants)
}

fn flaw(id: &'static str) -> impl FnOnce(&mut Settings) {
    move |settings| settings.set_flaw(id, true)
}

fn switch(id: &'static str) -> impl FnOnce(&mut Settings) {
    move |settings| settings.set(id, SettingValue::Switch(true))
}

/// The name of an entry.
const fn entry(term: u32, index: u32) -> EntryId {
    EntryId { term: Term(term), index: Index(index) }
}

/// A disk with one entry for each of these terms. The command of an entry follows from its index and term.
fn disk(term: u32, terms: &[u32]) -> Durable {
    let entries = (1..).zip(terms).map(|(index, term)| Entry {
        term: Term(*term),
        command: Command {
            request: RequestId { client: ClientId(1), seq: 100 * *term + index },
            op: write(100 * *term + index),
        },
    });
    Durable { term: Term(term), log: entries.collect(), ..Durable::default() }
}

/// The terms of a server's log.
fn terms(rig: &Rig<Raft>, node: NodeId) -> Vec<u32> {
    rig.node(node).server.durable.log.iter_from(Index(1)).map(|entry| entry.term.0).collect()
}

fn term(rig: &Rig<Raft>, node: NodeId) -> u32 {
    rig.node(node).server.durable.term.0
}

fn leads(rig: &Rig<Raft>, node: NodeId) -> bool {
    rig.inspect(node).leads
}

/// Makes a server leader with the votes of some servers. These have not heard from the new leader yet.
fn elect(rig: &mut Rig<Raft>, leader: NodeId, voters: &[NodeId]) {
    rig.drop_all();
    rig.timeout(leader, Timer::Election);
    for voter in voters {
        if rig.in_flight_names(leader, *voter).contains(&"PreVote") {
            rig.deliver(leader, *voter);
            rig.deliver(*voter, leader);
        }
    }
    for voter in voters {
        while rig.try_deliver(leader, *voter) && !rig.in_flight_names(*voter, leader).contains(&"VoteGranted")
        {
        }
        rig.try_deliver(*voter, leader);
    }
    let terms: Vec<u32> = rig.ids().map(|node| term(rig, node)).collect();
    assert!(leads(rig, leader), "{leader} was not elected; terms {terms:?}");
}

/// A leader that all have elected. Its no-op is committed everywhere, and no messages are on their way.
fn settled(rig: &mut Rig<Raft>, leader: NodeId) {
    rig.timeout(leader, Timer::Election);
    rig.deliver_all();
    beat(rig, leader);
    assert!(leads(rig, leader));
    rig.ids().for_each(|node| assert_eq!(rig.inspect(node).commit, rig.inspect(leader).commit));
}

/// Sends a heartbeat, and delivers all messages that follow from it.
fn beat(rig: &mut Rig<Raft>, leader: NodeId) {
    rig.timeout(leader, Timer::Heartbeat);
    rig.deliver_all();
}

fn role(rig: &Rig<Raft>, node: NodeId) -> &Role {
    &rig.node(node).role
}
