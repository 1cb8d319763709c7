//! The learner: finds out which commands are chosen, and executes them in order.

use super::{
    Chosen, Heard, Heartbeat, Leader, Learn, MultiPaxos, Node, Role, Slots, Snapshot, StepContext, Why, Write,
};
use crate::machines::Machine;
use crate::model::{Ballot, Command, Entry, Index, NodeId};
use std::sync::Arc;

/// The maximum number of slots in one reply.
const BATCH_SLOTS_MAX: usize = 64;

/// The slots that a leader has reported as chosen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct ChosenSlotsReport {
    /// The leader's ballot. The report applies only to commands accepted in this ballot.
    pub ballot: Ballot,
    /// The last slot up to which all are chosen.
    pub chosen: Index,
    /// A bitmap of the chosen slots after the first gap. Bit 0 represents slot `chosen + 2`.
    pub behind: u64,
}

impl ChosenSlotsReport {
    /// Merges a report from the same ballot, or replaces this report with one from a higher ballot.
    fn merge(&mut self, news: Self) {
        if news.ballot > self.ballot {
            *self = news;
        } else if news.ballot == self.ballot {
            let chosen = self.chosen.max(news.chosen);
            let from = |told: Self| told.behind.checked_shr(chosen - told.chosen).unwrap_or(0);
            *self = Self { chosen, behind: from(*self) | from(news), ..news };
        }
    }

    fn covers(&self, slot: Index) -> bool {
        let place = slot.since(self.chosen).checked_sub(2);
        slot <= self.chosen || place.is_some_and(|place| self.behind.checked_shr(place).unwrap_or(0) & 1 == 1)
    }
}

impl MultiPaxos {
    pub(super) fn on_heartbeat(&mut self, ctx: &mut StepContext<'_>, heartbeat: &Heartbeat) {
        let Heartbeat { ballot, chosen, behind, at } = *heartbeat;
        let leader = ballot.node();
        self.follow_leader(ctx, ballot);
        let node = &mut self.node;
        if ballot > node.promised() {
            ctx.persist(&mut node.durable, Write::Promised(ballot));
        }
        ctx.because(Why::HearHeartbeat { leader, ballot });
        if at > 0 && ctx.config.lease.is_some() {
            node.grant_lease(ctx.config, ctx.now, Some(leader));
            ctx.send(leader, Heard { ballot, at });
        }
        node.on_chosen_report(ctx, ChosenSlotsReport { ballot, chosen, behind });
        if node.chosen_through < chosen {
            node.request_chosen_slots(ctx, leader);
        }
    }

    /// Stores and executes chosen slots, starting at the first slot that the node is missing. Slots after a gap are
    /// ignored.
    pub(super) fn on_chosen(&mut self, ctx: &mut StepContext<'_>, from: NodeId, slots: &Slots) {
        let first = self.node.chosen_through + 1;
        let news = slots.as_slice().iter().filter(|(slot, _)| *slot >= first);
        let news: Vec<(Index, Entry)> = first
            .onward()
            .zip(news)
            .take_while(|(due, (slot, _))| due == slot)
            .map(|(_, slot)| *slot)
            .collect();
        let Some((last, _)) = news.last().copied() else {
            ctx.because(Why::KnewChosen { from });
            return;
        };
        ctx.because(Why::LearnChosen { from, first, last });
        let highest = news.iter().map(|(_, entry)| entry.term).max().unwrap_or_default().into();
        if highest > self.node.promised() {
            self.yield_to_higher_ballot(ctx, highest, from);
        }
        let node = &mut self.node;
        let held = news.iter().copied().collect();
        ctx.persist(&mut node.durable, Write::Hold { slots: held, chosen: last });
        for (slot, entry) in &news {
            node.execute_slot(ctx, *slot, entry.command, None);
        }
        node.execute(ctx, None);
        if slots.as_slice().len() == BATCH_SLOTS_MAX {
            node.request_chosen_slots(ctx, from);
        }
    }

    /// Replaces the node's state by a snapshot, if the snapshot is newer.
    pub(super) fn on_snapshot(&mut self, ctx: &mut StepContext<'_>, from: NodeId, snapshot: &Snapshot) {
        let Snapshot { base, machine, .. } = snapshot;
        let (index, node) = (base.index, &mut self.node);
        if index <= node.chosen_through {
            ctx.because(Why::KnewChosen { from });
            return;
        }
        ctx.because(Why::InstallSnapshot { from, index });
        ctx.persist(&mut node.durable, Write::Install(*base, Arc::clone(machine)));
        node.machine = Machine::clone(machine);
        node.chosen_through = index;
        node.executed_after_gap = node.executed_after_gap.split_off(&(index + 1));
        node.execute(ctx, None);
        if let Role::Candidate(candidate) = &mut self.role {
            candidate.on_snapshot(node, ctx, index);
        }
    }
}

impl Node {
    /// Requests the chosen slots that this node is missing.
    fn request_chosen_slots(&self, ctx: &mut StepContext<'_>, whom: NodeId) {
        let (ballot, first) = (self.promised(), self.chosen_through + 1);
        ctx.because(Why::AskChosen { whom, first });
        ctx.send(whom, Learn { ballot, first });
    }

    /// Answers with the chosen slots that this node knows.
    pub(super) fn on_learn(&self, ctx: &mut StepContext<'_>, from: NodeId, first: Index) {
        if first < self.durable.log.first_index() {
            self.send_snapshot(ctx, from);
            return;
        }
        let known = self
            .durable
            .held_from(first)
            .take_while(|(slot, _)| *slot <= self.chosen_through)
            .take(BATCH_SLOTS_MAX);
        let slots: Slots = known.collect();
        if let Some((last, _)) = slots.as_slice().last() {
            ctx.because(Why::TellChosen { to: from, first, last: *last });
            ctx.send(from, Chosen { ballot: self.promised(), slots });
        } else {
            ctx.because(Why::NothingToTell { to: from, first });
        }
    }

    /// Executes the commands that the leader reports as chosen.
    pub(super) fn on_chosen_report(&mut self, ctx: &mut StepContext<'_>, news: ChosenSlotsReport) {
        self.reported_chosen.merge(news);
        let (first, ballot) = (self.chosen_through + 1, news.ballot);
        if self.is_reported_chosen(first) {
            ctx.because(Why::HearChosen { leader: ballot.node(), first, ballot });
        }
        self.execute(ctx, None);
    }

    /// Returns whether a leader has reported this node's entry in `slot` as chosen. Comparing ballots suffices,
    /// because each ballot proposes only one command per slot.
    pub(super) fn is_reported_chosen(&self, slot: Index) -> bool {
        let of_ballot = |entry: &Entry| entry.term == self.reported_chosen.ballot.into();
        self.reported_chosen.covers(slot) && self.durable.held(slot).is_some_and(of_ballot)
    }

    /// Whether the node knows a slot to be chosen. A leader uses the acceptances that it has counted.
    fn is_chosen(&self, slot: Index, leader: Option<&Leader>) -> bool {
        match leader {
            Some(leader) => leader.open.get(&slot).is_some_and(|proposal| proposal.chosen),
            None => self.is_reported_chosen(slot),
        }
    }

    /// Executes the commands that are known to be chosen, up to the first gap. A leader answers its clients.
    pub(super) fn execute(&mut self, ctx: &mut StepContext<'_>, mut leader: Option<&mut Leader>) {
        while self.is_chosen(self.chosen_through + 1, leader.as_deref()) {
            let slot = self.chosen_through + 1;
            let Some(Entry { command, .. }) = self.durable.held(slot).copied() else { break };
            self.execute_slot(ctx, slot, command, leader.as_deref_mut());
        }
        if ctx.config.flaws.skips_gaps {
            self.skip_gaps(ctx, leader);
        }
        let kept = self.chosen_through - self.durable.log.base().index;
        if ctx.config.set.snapshot > 0 && kept >= ctx.config.set.snapshot {
            let index = self.chosen_through;
            ctx.because(Why::TakeSnapshot { index, slots: kept });
            ctx.persist(&mut self.durable, Write::Compact(index, Arc::new(self.machine.clone())));
        }
    }

    /// Marks the next slot as chosen and executes it, unless the `skips-gaps` flaw has already done so.
    pub(super) fn execute_slot(
        &mut self,
        ctx: &mut StepContext<'_>,
        slot: Index,
        command: Command,
        leader: Option<&mut Leader>,
    ) {
        self.chosen_through = slot;
        if !self.executed_after_gap.remove(&slot) {
            self.apply(ctx, slot, command, leader);
        }
    }

    fn apply(
        &mut self,
        ctx: &mut StepContext<'_>,
        slot: Index,
        command: Command,
        leader: Option<&mut Leader>,
    ) {
        let outcome = self.machine.apply(&command);
        ctx.decide(slot, command);
        if leader.is_some_and(|leader| leader.take_pending_request(command.request)) {
            ctx.reply(command.request, outcome);
        }
    }

    /// Implements the `skips-gaps` flaw by executing chosen commands even though earlier ones are missing.
    fn skip_gaps(&mut self, ctx: &mut StepContext<'_>, mut leader: Option<&mut Leader>) {
        let gap = self.chosen_through + 1;
        let behind: Vec<(Index, Entry)> = self.durable.held_from(gap + 1).collect();
        for (slot, entry) in behind {
            if self.is_chosen(slot, leader.as_deref()) && self.executed_after_gap.insert(slot) {
                ctx.because(Why::SkipGap { slot, gap, value: entry.command.op.value() });
                self.apply(ctx, slot, entry.command, leader.as_deref_mut());
            }
        }
    }
}
