//! The leader role, which runs phase 2 for each command and pipelines several commands.

use super::lease::heartbeat_timestamp;
use super::{
    ACCEPT, Accept, Accepted, Config, Heard, Heartbeat, MultiPaxos, Node, PREPARE, Report, Role, Slots,
    StepContext, Timer, Why, Write,
};
use crate::machines::LogClock;
use crate::model::{Command, Entry, Index, NodeId, NodeSet, Op, RequestId, Span, SpanRange};
use crate::quorum::{Tally, VoteResult};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ops::ControlFlow::{self, Break, Continue};

/// The maximum number of unchosen proposals that are resent with each heartbeat, oldest first.
const RESENT_PROPOSALS_MAX: usize = 8;

/// The state of a leader.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Leader {
    /// The slot of the next command.
    pub next: Index,
    /// The proposals that are in flight, or that are chosen but follow a gap.
    pub open: BTreeMap<Index, Proposal>,
    /// The commands that are waiting for room in the pipelining window.
    pub queue: VecDeque<Command>,
    /// The commands reported in phase 1 that the `fresh-first` flaw postpones until after new commands.
    pub deferred: Vec<Command>,
    /// The requests that the leader has to answer.
    pending_requests: BTreeSet<RequestId>,
    /// The requests from earlier ballots that this leader has proposed again.
    reproposed_requests: BTreeSet<RequestId>,
    /// The last slot that may have been chosen before this leader's ballot.
    pub(super) last_inherited_slot: Index,
    /// The next slot at the time of the last heartbeat. All earlier slots should be chosen by the next
    /// heartbeat.
    next_slot_at_last_heartbeat: Index,
    /// The oldest slot that is still unchosen a heartbeat interval after its proposal (0 if none), and the number
    /// of further heartbeats for which it has stayed so.
    oldest_stalled_slot: (Index, u32),
    /// Generates timestamp entries for state machines that read the time from the log.
    clock: LogClock,
    /// The send time of the last heartbeat that each node has acknowledged. Empty unless leases are enabled.
    pub(super) acked_heartbeat_times: Vec<u32>,
}

/// A proposal for a slot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Proposal {
    /// The nodes that have accepted the proposal.
    pub accepts: Tally,
    /// Whether the command is known to be chosen.
    pub chosen: bool,
}

impl Proposal {
    fn new(chosen: bool) -> Self {
        Self { accepts: Tally::new(ACCEPT), chosen }
    }
}

impl MultiPaxos {
    /// Becomes leader after a quorum has promised. Any command that a member of the quorum has accepted may have
    /// been chosen, so the leader proposes it again.
    pub(super) fn become_leader(
        &mut self,
        ctx: &mut StepContext<'_>,
        promises: NodeSet,
        reports: &BTreeMap<Index, Report>,
    ) {
        let node = &mut self.node;
        let (ballot, first) = (node.promised(), node.chosen_through + 1);
        let (weight, threshold) = ctx.config.rule.count(PREPARE, promises);
        ctx.because(Why::BecomeLeader { ballot, first, weight, threshold });
        let mut leader = Leader::new(ctx.config, first);
        let mut slots = Vec::new();
        if ctx.config.flaws.fresh_first {
            let reported = reports.range(first..).map(|(_, report)| report.entry.command);
            leader.deferred = reported.filter(|command| *command != Command::NOOP).collect();
            if !leader.deferred.is_empty() {
                ctx.because(Why::DeferReports { first, reported: leader.deferred.len() as u32 });
            }
        } else {
            let last = reports.last_key_value().map_or(node.chosen_through, |(slot, _)| *slot);
            for slot in first.through(last) {
                let (entry, chosen) = node.recover_slot(ctx, slot, reports.get(&slot).copied());
                slots.push((slot, entry));
                leader.reproposed_requests.insert(entry.command.request);
                leader.open.insert(slot, Proposal::new(chosen));
            }
            leader.next = first.max(last + 1);
            leader.last_inherited_slot = last.max(node.chosen_through);
        }
        ctx.cancel_timer(Timer::Election);
        ctx.set_timer(Timer::Heartbeat, ctx.config.set.heartbeat);
        if !slots.is_empty() {
            let held = slots.iter().copied().collect();
            ctx.persist(&mut node.durable, Write::Hold { slots: held, chosen: node.chosen_through });
        }
        for (slot, entry) in slots.into_iter().filter(|(_, entry)| entry.term == ballot.into()) {
            node.send_accept(ctx, slot, entry.command);
        }
        leader.execute_and_advance_window(node, ctx);
        // Announce the new leader even if there is nothing to propose.
        leader.send_heartbeats(node, ctx, 0);
        self.role = Role::Leader(leader);
    }

    /// Steps down when the leader gets too few replies. Otherwise, its heartbeats would keep the other nodes from
    /// electing a replacement.
    pub(super) fn step_down(&mut self, ctx: &mut StepContext<'_>) {
        self.become_follower(ctx, None);
        // The other nodes can stand for election first.
        let least = ctx.config.set.election.most;
        ctx.set_timer(Timer::Election, SpanRange { least, most: Span(2 * least.0) });
    }
}

impl Node {
    /// The entry that a new leader puts into a slot that it has not executed yet, and whether this entry is
    /// known to be chosen.
    fn recover_slot(&self, ctx: &mut StepContext<'_>, slot: Index, report: Option<Report>) -> (Entry, bool) {
        let ballot = self.promised();
        let told = self.durable.held(slot).filter(|_| self.is_reported_chosen(slot)).copied();
        let known = report.filter(|report| report.chosen).map(|report| report.entry);
        if let Some(entry) = told.or(known) {
            ctx.because(Why::KnowChosen { slot, value: entry.command.op.value() });
            return (entry, true);
        }
        let command = if let Some(Report { entry, .. }) = report {
            let (earlier, value) = (entry.term.into(), entry.command.op.value());
            ctx.because(Why::ProposeAgain { slot, ballot, earlier, value });
            entry.command
        } else {
            ctx.because(Why::FillGap { slot, ballot });
            Command::NOOP
        };
        (Entry { term: ballot.into(), command }, false)
    }

    /// Sends `Accept` to the other nodes (phase 2a). The leader sends its own acceptance to itself as a message, so
    /// that it also waits for the disk.
    fn send_accept(&self, ctx: &mut StepContext<'_>, slot: Index, command: Command) {
        let (ballot, chosen) = (self.promised(), self.chosen_through);
        ctx.broadcast(ctx.config.others(ctx.me), Accept { ballot, slot, command, chosen });
        ctx.send(ctx.me, Accepted { ballot, slot });
    }
}

impl Leader {
    fn new(config: &Config, first: Index) -> Self {
        Self {
            next: first,
            last_inherited_slot: first - 1,
            next_slot_at_last_heartbeat: first,
            acked_heartbeat_times: if config.lease.is_some() {
                vec![0; config.rule.nodes()]
            } else {
                Vec::new()
            },
            ..Self::default()
        }
    }

    fn send_heartbeats(&self, node: &Node, ctx: &mut StepContext<'_>, at: u32) {
        let (ballot, chosen) = (node.promised(), node.chosen_through);
        let behind = self.open.range(chosen + 2..chosen + 66).filter(|(_, proposal)| proposal.chosen);
        let behind = behind.fold(0, |bits, (slot, _)| bits | 1 << (*slot - chosen - 2));
        ctx.broadcast(ctx.config.others(ctx.me), Heartbeat { ballot, chosen, behind, at });
    }

    pub(super) fn on_client_request(
        &mut self,
        node: &mut Node,
        ctx: &mut StepContext<'_>,
        id: RequestId,
        op: Op,
    ) {
        let (client, seq) = (u32::from(id.client.0) + 1, id.seq);
        if let Some(outcome) = node.machine.answer(id, op) {
            ctx.because(Why::AnswerRetry { client, seq });
            ctx.reply(id, outcome);
            return;
        }
        if let Some(outcome) = self.read_under_lease(node, ctx, op) {
            ctx.because(Why::ReadUnderLease { client, seq, chosen: node.chosen_through });
            ctx.reply(id, outcome);
            return;
        }
        if !self.pending_requests.insert(id) || self.reproposed_requests.contains(&id) {
            ctx.because(Why::AwaitRetry { client, seq });
            return;
        }
        self.queue.extend(self.clock.stamp(&node.machine, op, ctx.now));
        self.queue.push_back(Command { request: id, op });
        self.propose_queued(node, ctx);
        if !self.queue.is_empty() {
            ctx.because(Why::AwaitWindow { client, seq, window: ctx.config.set.window });
        }
        self.propose_deferred(node, ctx);
    }

    /// Proposes the waiting commands, as far as the window allows.
    fn propose_queued(&mut self, node: &mut Node, ctx: &mut StepContext<'_>) {
        while self.next <= node.chosen_through + ctx.config.set.window
            && let Some(command) = self.queue.pop_front()
        {
            let RequestId { client, seq } = command.request;
            if seq != 0 {
                let (client, slot, ballot) = (u32::from(client.0) + 1, self.next, node.promised());
                ctx.because(Why::Propose { client, seq, slot, ballot });
            }
            self.propose(node, ctx, command);
        }
    }

    /// Proposes the commands recovered in phase 1 that the `fresh-first` flaw postponed until after new client
    /// commands.
    fn propose_deferred(&mut self, node: &mut Node, ctx: &mut StepContext<'_>) {
        for command in std::mem::take(&mut self.deferred) {
            self.propose(node, ctx, command);
        }
    }

    /// Proposes a new command in the next slot (phase 2a).
    fn propose(&mut self, node: &mut Node, ctx: &mut StepContext<'_>, command: Command) {
        let slot = self.next;
        self.next += 1;
        self.open.insert(slot, Proposal::new(false));
        let slots = Slots::One((slot, Entry { term: node.promised().into(), command }));
        ctx.persist(&mut node.durable, Write::Hold { slots, chosen: node.chosen_through });
        node.send_accept(ctx, slot, command);
    }

    /// Counts an acceptance. A command that a quorum has accepted is chosen.
    pub(super) fn on_accepted(
        &mut self,
        node: &mut Node,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        Accepted { ballot, slot }: Accepted,
    ) {
        let gap = node.chosen_through + 1;
        let Some(proposal) = self.open.get_mut(&slot) else {
            ctx.because(Why::KnewAccepted { from, slot, ballot });
            return;
        };
        let standing = proposal.accepts.record(&ctx.config.rule, from, true);
        if standing != VoteResult::Won || proposal.chosen {
            ctx.because(Why::CountAccepted { from, slot, ballot });
            return;
        }
        proposal.chosen = true;
        let value = node.durable.held(slot).and_then(|entry| entry.command.op.value());
        ctx.because(if slot == gap || ctx.config.flaws.skips_gaps {
            Why::Choose { slot, ballot, value }
        } else {
            Why::ChooseBehindGap { slot, ballot, value, gap }
        });
        self.execute_and_advance_window(node, ctx);
    }

    /// Executes the chosen commands up to the first gap, and proposes queued commands that now fit in the window.
    fn execute_and_advance_window(&mut self, node: &mut Node, ctx: &mut StepContext<'_>) {
        node.execute(ctx, Some(self));
        self.open = self.open.split_off(&(node.chosen_through + 1));
        self.propose_queued(node, ctx);
    }

    /// Sends heartbeats, and repeats old proposals. Returns `Break` if a proposal has waited for too long.
    pub(super) fn on_heartbeat_timer(
        &mut self,
        node: &mut Node,
        ctx: &mut StepContext<'_>,
    ) -> ControlFlow<()> {
        self.propose_deferred(node, ctx);
        let (ballot, chosen, set) = (node.promised(), node.chosen_through, &ctx.config.set);
        ctx.because(Why::SendHeartbeats { ballot, chosen });
        ctx.set_timer(Timer::Heartbeat, set.heartbeat);
        self.send_heartbeats(node, ctx, heartbeat_timestamp(ctx.config, ctx.now));
        let due = std::mem::replace(&mut self.next_slot_at_last_heartbeat, self.next);
        let late = self.open.range(..due).filter(|(_, proposal)| !proposal.chosen);
        let oldest = late.clone().next().map_or(Index(0), |(slot, _)| *slot);
        let heartbeats = if oldest == self.oldest_stalled_slot.0 {
            self.oldest_stalled_slot.1.saturating_add(1)
        } else {
            0
        };
        self.oldest_stalled_slot = (oldest, heartbeats);
        if oldest > Index(0) && u64::from(heartbeats) * set.heartbeat.0 >= set.election.most.0 {
            ctx.because(Why::MakeRoom { slot: oldest, ballot });
            return Break(());
        }
        for (slot, proposal) in late.take(RESENT_PROPOSALS_MAX) {
            let (slot, answered) = (*slot, proposal.accepts.yes());
            let Some(Entry { command, .. }) = node.durable.held(slot).copied() else { continue };
            ctx.because(Why::SendAgain { slot, ballot });
            ctx.broadcast(
                ctx.config.others(ctx.me).minus(answered),
                Accept { ballot, slot, command, chosen },
            );
        }
        Continue(())
    }

    /// Removes a request from the pending set, and returns whether it was there and therefore needs a reply.
    pub(super) fn take_pending_request(&mut self, request: RequestId) -> bool {
        self.pending_requests.remove(&request)
    }

    /// Records the latest heartbeat that a node has acknowledged.
    pub(super) fn on_heartbeat_ack(
        &mut self,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        Heard { ballot, at }: Heard,
    ) {
        if let Some(heard) = self.acked_heartbeat_times.get_mut(from.index()) {
            *heard = at.max(*heard);
            ctx.because(Why::CountHeard { from, ballot });
        } else {
            ctx.because(Why::IgnoreLate { from, ballot });
        }
    }

    #[cfg(test)]
    pub(super) fn assert_invariants(&self, node: &Node, config: &Config) {
        let Node { durable, chosen_through, .. } = node;
        assert!(self.open.keys().all(|slot| slot > chosen_through), "proposes what is executed");
        assert!(self.next > *chosen_through, "would propose in a slot that is executed");
        assert!(self.queue.is_empty() || self.next > *chosen_through + config.set.window, "waits needlessly");
        if !config.flaws.fresh_first {
            assert!(
                (*chosen_through + 1).through(self.next.before()).all(|slot| self.open.contains_key(&slot)),
                "forgets a slot"
            );
            assert!(self.next > durable.log.last_index(), "would propose where it has accepted");
            assert!(durable.beyond.is_empty(), "leaves a gap");
        }
    }
}
