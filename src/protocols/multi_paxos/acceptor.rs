//! The acceptor role, which stores promises and accepted commands. One promise covers all slots.

use super::{
    Accept, Accepted, ChosenSlotsReport, MultiPaxos, Node, Prepare, Promise, Role, Slots, Snapshot,
    StepContext, Timer, Why, Write,
};
use crate::model::{Ballot, Entry, Index, NodeId};
use std::sync::Arc;

/// The maximum distance from the last filled slot to a newly accepted slot. It is limited because the gap between
/// them must be filled.
const SLOT_GAP_MAX: u32 = 1 << 16;

impl MultiPaxos {
    pub(super) fn on_prepare(&mut self, ctx: &mut StepContext<'_>, from: NodeId, request: &Prepare) {
        let Prepare { ballot, first } = *request;
        if ballot == self.node.promised() {
            ctx.because(Why::PromiseAgain { ballot });
        } else {
            self.yield_to_higher_ballot(ctx, ballot, from);
            // Restart the election timer, so that the candidate has time to win.
            ctx.set_timer(Timer::Election, ctx.config.set.election);
            ctx.persist(&mut self.node.durable, Write::Promised(ballot));
            let reported = self.node.durable.held_from(first).count() as u32;
            ctx.because(if reported == 0 {
                Why::Promise { ballot, first }
            } else {
                Why::PromiseReporting { ballot, first, reported }
            });
        }
        self.node.send_promise(ctx, from, first);
    }

    pub(super) fn on_accept(&mut self, ctx: &mut StepContext<'_>, request: &Accept) {
        let Accept { ballot, slot, command, chosen } = *request;
        self.follow_leader(ctx, ballot);
        let node = &mut self.node;
        let last = node.last_filled_slot();
        if slot.since(last) > SLOT_GAP_MAX {
            ctx.because(Why::RefuseFar { slot, last });
            return;
        }
        let (value, before) = (command.op.value(), node.durable.held(slot).copied());
        let entry = Entry { term: ballot.into(), command };
        let known = slot <= node.chosen_through && before.is_none_or(|before| before.command == command);
        if known || before == Some(entry) {
            ctx.because(Why::AcceptAgain { slot, ballot, value });
            if ballot > node.promised() {
                ctx.persist(&mut node.durable, Write::Promised(ballot));
            }
        } else {
            let slots = Slots::One((slot, entry));
            ctx.persist(&mut node.durable, Write::Hold { slots, chosen: node.chosen_through });
            ctx.because(match before.filter(|before| before.command != command) {
                None => Why::Accept { slot, ballot, value },
                Some(before) => Why::AcceptInstead { slot, ballot, value, before: before.command.op.value() },
            });
        }
        ctx.send(ballot.node(), Accepted { ballot, slot });
        node.on_chosen_report(ctx, ChosenSlotsReport { ballot, chosen, behind: 0 });
    }

    /// Follows the leader of a ballot that is not below the promise.
    pub(super) fn follow_leader(&mut self, ctx: &mut StepContext<'_>, ballot: Ballot) {
        let leader = ballot.node();
        if ballot > self.node.promised() {
            self.yield_to_higher_ballot(ctx, ballot, leader);
        }
        if self.role != (Role::Follower { leader: Some(leader) }) {
            ctx.because(Why::Follow { leader, ballot });
            self.become_follower(ctx, Some(leader));
        }
        ctx.set_timer(Timer::Election, ctx.config.set.election);
    }
}

impl Node {
    /// Sends the accepted commands to the candidate that owns the promised ballot, which may be this node (phase 1b).
    pub(super) fn send_promise(&self, ctx: &mut StepContext<'_>, to: NodeId, first: Index) {
        let (ballot, begin) = (self.promised(), self.durable.log.first_index());
        if first < begin {
            // The entries that the candidate needs are compacted away. All of them were chosen.
            self.send_snapshot(ctx, to);
        }
        let first = first.max(begin);
        let slots = self.durable.held_from(first).collect();
        ctx.send(to, Promise { ballot, first, chosen: self.chosen_through, slots });
    }

    /// Sends the state that replaces the compacted slots, if there are any.
    pub(super) fn send_snapshot(&self, ctx: &mut StepContext<'_>, to: NodeId) {
        if let Some(machine) = &self.durable.snapshot {
            let base = self.durable.log.base();
            ctx.because(Why::SendSnapshot { to, index: base.index });
            ctx.send(to, Snapshot { ballot: self.promised(), base, machine: Arc::clone(machine) });
        }
    }
}
