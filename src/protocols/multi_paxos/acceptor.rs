//! The acceptor role, which stores promises and accepted commands. One promise covers all slots.

use super::{
    Accept, Accepted, MultiPaxos, Node, Prepare, Promise, Role, Slots, Snapshot, Timer, Told, Turn, Why,
    Write,
};
use crate::model::{Ballot, Entry, Index, NodeId};
use std::sync::Arc;

/// The maximum distance from the last filled slot to a newly accepted slot. It is limited because the gap between
/// them must be filled.
const FAR: u32 = 1 << 16;

impl MultiPaxos {
    pub(super) fn on_prepare(&mut self, turn: &mut Turn<'_>, from: NodeId, ask: &Prepare) {
        let Prepare { ballot, first } = *ask;
        if ballot == self.node.promised() {
            turn.because(Why::PromiseAgain { ballot });
        } else {
            self.give_way(turn, ballot, from);
            // Restart the election timer, so that the candidate has time to win.
            turn.set_timer(Timer::Election, turn.config.set.election);
            turn.persist(&mut self.node.durable, Write::Promised(ballot));
            let reported = self.node.durable.held_from(first).count() as u32;
            turn.because(if reported == 0 {
                Why::Promise { ballot, first }
            } else {
                Why::PromiseReporting { ballot, first, reported }
            });
        }
        self.node.promise(turn, from, first);
    }

    pub(super) fn on_accept(&mut self, turn: &mut Turn<'_>, ask: &Accept) {
        let Accept { ballot, slot, command, chosen } = *ask;
        self.follow(turn, ballot);
        let node = &mut self.node;
        let last = node.last_held();
        if slot.since(last) > FAR {
            turn.because(Why::RefuseFar { slot, last });
            return;
        }
        let (value, before) = (command.op.value(), node.durable.held(slot).copied());
        let entry = Entry { term: ballot.into(), command };
        let known = slot <= node.chosen && before.is_none_or(|before| before.command == command);
        if known || before == Some(entry) {
            turn.because(Why::AcceptAgain { slot, ballot, value });
            if ballot > node.promised() {
                turn.persist(&mut node.durable, Write::Promised(ballot));
            }
        } else {
            let slots = Slots::One((slot, entry));
            turn.persist(&mut node.durable, Write::Hold { slots, chosen: node.chosen });
            turn.because(match before.filter(|before| before.command != command) {
                None => Why::Accept { slot, ballot, value },
                Some(before) => Why::AcceptInstead { slot, ballot, value, before: before.command.op.value() },
            });
        }
        turn.send(ballot.node(), Accepted { ballot, slot });
        node.hear_chosen(turn, Told { ballot, chosen, behind: 0 });
    }

    /// Follows the leader of a ballot that is not below the promise.
    pub(super) fn follow(&mut self, turn: &mut Turn<'_>, ballot: Ballot) {
        let leader = ballot.node();
        if ballot > self.node.promised() {
            self.give_way(turn, ballot, leader);
        }
        if self.role != (Role::Follower { leader: Some(leader) }) {
            turn.because(Why::Follow { leader, ballot });
            self.become_follower(turn, Some(leader));
        }
        turn.set_timer(Timer::Election, turn.config.set.election);
    }
}

impl Node {
    /// Sends the accepted commands to the candidate that owns the promised ballot, which may be this node (phase 1b).
    pub(super) fn promise(&self, turn: &mut Turn<'_>, to: NodeId, first: Index) {
        let (ballot, begin) = (self.promised(), self.durable.log.first_index());
        if first < begin {
            // The entries that the candidate needs are compacted away. All of them were chosen.
            self.send_snapshot(turn, to);
        }
        let first = first.max(begin);
        let slots = self.durable.held_from(first).collect();
        turn.send(to, Promise { ballot, first, chosen: self.chosen, slots });
    }

    /// Sends the state that replaces the compacted slots, if there are any.
    pub(super) fn send_snapshot(&self, turn: &mut Turn<'_>, to: NodeId) {
        if let Some(machine) = &self.durable.snapshot {
            let base = self.durable.log.base();
            turn.because(Why::SendSnapshot { to, index: base.index });
            turn.send(to, Snapshot { ballot: self.promised(), base, machine: Arc::clone(machine) });
        }
    }
}
