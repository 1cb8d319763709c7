//! The learner: finds out which commands are chosen, and executes them in order.

use super::{
    Chosen, Heard, Heartbeat, Leader, Learn, MultiPaxos, Node, Role, Slots, Snapshot, Turn, Why, Write,
};
use crate::machines::Machine;
use crate::model::{Ballot, Command, Entry, Index, NodeId};
use std::sync::Arc;

/// The maximum number of slots in one reply.
const BATCH: usize = 64;

/// The slots that a leader has reported as chosen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Told {
    /// The leader's ballot. The report applies only to commands accepted in this ballot.
    pub ballot: Ballot,
    /// The last slot up to which all are chosen.
    pub chosen: Index,
    /// A bitmap of the chosen slots after the first gap. Bit 0 represents slot `chosen + 2`.
    pub behind: u64,
}

impl Told {
    /// Merges a report from the same ballot, or replaces this report with one from a higher ballot.
    fn hear(&mut self, news: Self) {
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
    pub(super) fn on_heartbeat(&mut self, turn: &mut Turn<'_>, beat: &Heartbeat) {
        let Heartbeat { ballot, chosen, behind, at } = *beat;
        let leader = ballot.node();
        self.follow(turn, ballot);
        let node = &mut self.node;
        if ballot > node.promised() {
            turn.persist(&mut node.durable, Write::Promised(ballot));
        }
        turn.because(Why::HearHeartbeat { leader, ballot });
        if at > 0 && turn.config.lease.is_some() {
            node.bind(turn.config, turn.now, Some(leader));
            turn.send(leader, Heard { ballot, at });
        }
        node.hear_chosen(turn, Told { ballot, chosen, behind });
        if node.chosen < chosen {
            node.ask(turn, leader);
        }
    }

    /// Stores and executes chosen slots, starting at the first slot that the node is missing. Slots after a gap are
    /// ignored.
    pub(super) fn on_chosen(&mut self, turn: &mut Turn<'_>, from: NodeId, slots: &Slots) {
        let first = self.node.chosen + 1;
        let news = slots.as_slice().iter().filter(|(slot, _)| *slot >= first);
        let news: Vec<(Index, Entry)> = first
            .onward()
            .zip(news)
            .take_while(|(due, (slot, _))| due == slot)
            .map(|(_, slot)| *slot)
            .collect();
        let Some((last, _)) = news.last().copied() else {
            turn.because(Why::KnewChosen { from });
            return;
        };
        turn.because(Why::LearnChosen { from, first, last });
        let highest = news.iter().map(|(_, entry)| entry.term).max().unwrap_or_default().into();
        if highest > self.node.promised() {
            self.give_way(turn, highest, from);
        }
        let node = &mut self.node;
        let held = news.iter().copied().collect();
        turn.persist(&mut node.durable, Write::Hold { slots: held, chosen: last });
        for (slot, entry) in &news {
            node.settle(turn, *slot, entry.command, None);
        }
        node.execute(turn, None);
        if slots.as_slice().len() == BATCH {
            node.ask(turn, from);
        }
    }

    /// Replaces the node's state by a snapshot, if the snapshot is newer.
    pub(super) fn on_snapshot(&mut self, turn: &mut Turn<'_>, from: NodeId, snapshot: &Snapshot) {
        let Snapshot { base, machine, .. } = snapshot;
        let (index, node) = (base.index, &mut self.node);
        if index <= node.chosen {
            turn.because(Why::KnewChosen { from });
            return;
        }
        turn.because(Why::InstallSnapshot { from, index });
        turn.persist(&mut node.durable, Write::Install(*base, Arc::clone(machine)));
        node.machine = Machine::clone(machine);
        node.chosen = index;
        node.ahead = node.ahead.split_off(&(index + 1));
        node.execute(turn, None);
        if let Role::Candidate(candidate) = &mut self.role {
            candidate.on_snapshot(node, turn, index);
        }
    }
}

impl Node {
    /// Requests the chosen slots that this node is missing.
    fn ask(&self, turn: &mut Turn<'_>, whom: NodeId) {
        let (ballot, first) = (self.promised(), self.chosen + 1);
        turn.because(Why::AskChosen { whom, first });
        turn.send(whom, Learn { ballot, first });
    }

    /// Answers with the chosen slots that this node knows.
    pub(super) fn on_learn(&self, turn: &mut Turn<'_>, from: NodeId, first: Index) {
        if first < self.durable.log.first_index() {
            self.send_snapshot(turn, from);
            return;
        }
        let known = self.durable.held_from(first).take_while(|(slot, _)| *slot <= self.chosen).take(BATCH);
        let slots: Slots = known.collect();
        if let Some((last, _)) = slots.as_slice().last() {
            turn.because(Why::TellChosen { to: from, first, last: *last });
            turn.send(from, Chosen { ballot: self.promised(), slots });
        } else {
            turn.because(Why::NothingToTell { to: from, first });
        }
    }

    /// Executes the commands that the leader reports as chosen.
    pub(super) fn hear_chosen(&mut self, turn: &mut Turn<'_>, news: Told) {
        self.told.hear(news);
        let (first, ballot) = (self.chosen + 1, news.ballot);
        if self.was_told(first) {
            turn.because(Why::HearChosen { leader: ballot.node(), first, ballot });
        }
        self.execute(turn, None);
    }

    /// Returns whether a leader has reported this node's entry in `slot` as chosen. Comparing ballots suffices,
    /// because each ballot proposes only one command per slot.
    pub(super) fn was_told(&self, slot: Index) -> bool {
        let of_ballot = |entry: &Entry| entry.term == self.told.ballot.into();
        self.told.covers(slot) && self.durable.held(slot).is_some_and(of_ballot)
    }

    /// Whether the node knows a slot to be chosen. A leader uses the acceptances that it has counted.
    fn is_chosen(&self, slot: Index, leader: Option<&Leader>) -> bool {
        match leader {
            Some(leader) => leader.open.get(&slot).is_some_and(|proposal| proposal.chosen),
            None => self.was_told(slot),
        }
    }

    /// Executes the commands that are known to be chosen, up to the first gap. A leader answers its clients.
    pub(super) fn execute(&mut self, turn: &mut Turn<'_>, mut leader: Option<&mut Leader>) {
        while self.is_chosen(self.chosen + 1, leader.as_deref()) {
            let slot = self.chosen + 1;
            let Some(Entry { command, .. }) = self.durable.held(slot).copied() else { break };
            self.settle(turn, slot, command, leader.as_deref_mut());
        }
        if turn.config.flaws.skips_gaps {
            self.skip_gaps(turn, leader);
        }
        let kept = self.chosen - self.durable.log.base().index;
        if turn.config.set.snapshot > 0 && kept >= turn.config.set.snapshot {
            let index = self.chosen;
            turn.because(Why::TakeSnapshot { index, slots: kept });
            turn.persist(&mut self.durable, Write::Compact(index, Arc::new(self.machine.clone())));
        }
    }

    /// Marks the next slot as chosen and executes it, unless the `skips-gaps` flaw has already done so.
    pub(super) fn settle(
        &mut self,
        turn: &mut Turn<'_>,
        slot: Index,
        command: Command,
        leader: Option<&mut Leader>,
    ) {
        self.chosen = slot;
        if !self.ahead.remove(&slot) {
            self.apply(turn, slot, command, leader);
        }
    }

    fn apply(&mut self, turn: &mut Turn<'_>, slot: Index, command: Command, leader: Option<&mut Leader>) {
        let outcome = self.machine.apply(&command);
        turn.decide(slot, command);
        if leader.is_some_and(|leader| leader.owes_answer(command.request)) {
            turn.reply(command.request, outcome);
        }
    }

    /// Implements the `skips-gaps` flaw by executing chosen commands even though earlier ones are missing.
    fn skip_gaps(&mut self, turn: &mut Turn<'_>, mut leader: Option<&mut Leader>) {
        let gap = self.chosen + 1;
        let behind: Vec<(Index, Entry)> = self.durable.held_from(gap + 1).collect();
        for (slot, entry) in behind {
            if self.is_chosen(slot, leader.as_deref()) && self.ahead.insert(slot) {
                turn.because(Why::SkipGap { slot, gap, value: entry.command.op.value() });
                self.apply(turn, slot, entry.command, leader.as_deref_mut());
            }
        }
    }
}
