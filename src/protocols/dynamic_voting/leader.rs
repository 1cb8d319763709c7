//! The leader: finds out whether its component is primary, forms it, and orders the clients' requests.
//!
//! The leader is also a member and sends itself the same messages as the others, so its own replies wait for its
//! disk too.

use super::component::{ComponentHistory, ComponentVotes, NotPrimaryReason};
use super::detector::{FailureDetector, SETTLING_HEARTBEATS};
use super::messages::{Attempt, Form, Gather, JoinStatus, Refuse, Replicate, Report, Stored};
use super::store::{LogSuffix, ReplicaStore, Write};
use super::{ComponentMembership, Config, DynamicVoting, FormationStage, StepContext, Why};
use crate::model::{Ballot, Command, Entry, Index, Log, NodeId, NodeSet, Outcome, RequestId};
use std::collections::{BTreeMap, VecDeque};

/// The maximum number of entries in a `Replicate` message.
const BATCH_ENTRIES_MAX: usize = 64;

/// The state of a leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Leader {
    pub(super) epoch: Ballot,
    pub(super) members: NodeSet,
    pub(super) phase: Phase,
    /// The number of heartbeat intervals since the leader entered its current phase of forming a component, capped
    /// at [`SETTLING_HEARTBEATS`].
    ticks_in_phase: u8,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Phase {
    Gathering(BTreeMap<NodeId, Report>),
    Refused {
        reason: NotPrimaryReason,
        /// The node weights when the leader found that its component cannot be primary. If they change, the leader
        /// tries again.
        weights: Vec<u8>,
    },
    Attempting {
        votes: ComponentVotes,
        /// The newest log among the members, which becomes the new primary component's initial log.
        log: Log,
        /// The members that have not yet recorded the attempt, each with its commit index.
        awaited_members: BTreeMap<NodeId, Index>,
    },
    Serving {
        /// The replication progress of each member that has confirmed the new primary component.
        member_progress: BTreeMap<NodeId, MemberProgress>,
        /// The unanswered client requests, each with the index of its log entry, in log order.
        pending_requests: VecDeque<(Index, RequestId)>,
    },
}

/// A member's last stored index and commit index.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct MemberProgress {
    match_index: Index,
    commit: Index,
}

impl DynamicVoting {
    pub(super) fn become_leader(&mut self, ctx: &mut StepContext<'_>, members: NodeSet) {
        let highest = self.detector.highest_epoch(members).max(self.store.disk.joined_epoch);
        let epoch = Ballot::new(highest.round() + 1, ctx.me);
        ctx.because(Why::Propose { count: members.len() as u32, epoch });
        ctx.persist(&mut self.store.disk, Write::Join(epoch));
        self.membership = Some(ComponentMembership { members, stage: FormationStage::Reported });
        self.leader =
            Some(Leader { epoch, members, phase: Phase::Gathering(BTreeMap::new()), ticks_in_phase: 0 });
        ctx.broadcast(members, Gather { epoch, members, commit: self.store.commit_index });
    }
}

impl Leader {
    pub(super) fn on_report(
        &mut self,
        store: &ReplicaStore,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        report: Report,
    ) {
        let Self { epoch, members, .. } = *self;
        let Phase::Gathering(reports) = &mut self.phase else {
            return ctx.because(Why::IgnoredLate { from, epoch });
        };
        reports.insert(from, report);
        let missing = members.iter().filter(|node| !reports.contains_key(node)).count() as u32;
        if missing > 0 {
            return ctx.because(Why::CountAnswer { from, missing });
        }
        match check_can_form_primary(ctx.config, members, reports) {
            Ok((count, newest)) => {
                ctx.because(Why::Attempt { votes: count.votes, total: count.total });
                let mut log = store.disk.log.clone();
                newest.install(&mut log);
                let missing = reports.iter().map(|(node, report)| (*node, report.commit)).collect();
                self.phase = Phase::Attempting { votes: count, log, awaited_members: missing };
            }
            Err(reason) => {
                ctx.because(match reason {
                    NotPrimaryReason::NoMajority(ComponentVotes { votes, total }) => {
                        Why::NoMajority { votes, total }
                    }
                    NotPrimaryReason::NoMajorityOfAttempt(ComponentVotes { votes, total }) => {
                        Why::InDoubt { votes, total }
                    }
                    NotPrimaryReason::StaleData => Why::NoData {},
                });
                self.phase = Phase::Refused { reason, weights: ctx.config.electorate.weights().to_vec() };
            }
        }
        self.announce_phase(store, ctx);
    }

    pub(super) fn on_attempted(&mut self, store: &ReplicaStore, ctx: &mut StepContext<'_>, from: NodeId) {
        let Phase::Attempting { awaited_members, .. } = &mut self.phase else {
            return ctx.because(Why::IgnoredLate { from, epoch: self.epoch });
        };
        awaited_members.remove(&from);
        if !awaited_members.is_empty() {
            return ctx.because(Why::CountAnswer { from, missing: awaited_members.len() as u32 });
        }
        ctx.because(Why::Form { count: self.members.len() as u32 });
        self.phase = Phase::Serving { member_progress: BTreeMap::new(), pending_requests: VecDeque::new() };
        self.announce_phase(store, ctx);
    }

    pub(super) fn on_request(
        &mut self,
        store: &mut ReplicaStore,
        ctx: &mut StepContext<'_>,
        command: Command,
    ) {
        let Phase::Serving { member_progress, pending_requests } = &mut self.phase else {
            ctx.because(Why::NotPrimary {});
            return ctx.reply(command.request, Outcome::Redirect(None));
        };
        if pending_requests.iter().any(|(_, request)| *request == command.request) {
            return ctx.because(Why::WaitsAlready {});
        }
        // A request that an earlier component has logged is logged again. The registers apply it once.
        let index = store.disk.log.last_index() + 1;
        ctx.because(Why::Order { index });
        ctx.persist(&mut store.disk, Write::Append(vec![Entry { term: self.epoch.into(), command }]));
        pending_requests.push_back((index, command.request));
        let ready: NodeSet = member_progress.keys().copied().filter(|to| *to != ctx.me).collect();
        ready.iter().for_each(|to| self.maybe_send_phase_message(store, ctx, to));
        ctx.send(ctx.me, Stored { epoch: self.epoch, upto: index, commit: store.commit_index });
    }

    pub(super) fn on_stored(
        &mut self,
        store: &mut ReplicaStore,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        stored: &Stored,
    ) {
        let Phase::Serving { member_progress, pending_requests } = &mut self.phase else {
            return ctx.because(Why::IgnoredLate { from, epoch: self.epoch });
        };
        let before = member_progress.get(&from).map(|known| known.match_index);
        let known = member_progress.entry(from).or_default();
        *known = MemberProgress {
            match_index: known.match_index.max(stored.upto),
            commit: known.commit.max(stored.commit),
        };
        ctx.because(Why::CountStored { from, upto: known.match_index });
        // A member that is not behind has already been sent each entry as it was appended.
        let is_behind = before
            .is_none_or(|before| known.match_index.since(before) as usize >= BATCH_ENTRIES_MAX)
            && known.match_index < store.disk.log.last_index();
        let with_data = ctx.config.electorate.data_nodes();
        let stored_by = member_progress.iter().filter(|(node, _)| with_data.contains(**node));
        let everywhere = stored_by.map(|(_, known)| known.match_index).min().unwrap_or_default();
        // Arbiters must have formed the component too, because they tell a later component which nodes have the data.
        if member_progress.len() == self.members.len() && everywhere > store.commit_index {
            ctx.because(Why::Commit { upto: everywhere });
            while let Some(outcome) = store.apply_next(ctx, everywhere) {
                if let Some(&(_, request)) =
                    pending_requests.front().filter(|(index, _)| *index == store.commit_index)
                {
                    pending_requests.pop_front();
                    ctx.reply(request, outcome);
                }
            }
        }
        if is_behind && from != ctx.me {
            self.maybe_send_phase_message(store, ctx, from);
        }
    }

    /// Returns whether an operator has changed the weights since this leader found that its component cannot be
    /// primary.
    pub(super) fn is_refusal_outdated(&self, config: &Config) -> bool {
        matches!(&self.phase, Phase::Refused { weights, .. } if weights != config.electorate.weights())
    }

    /// Resends unanswered messages to the other members, and sends them the commit index.
    pub(super) fn resend(
        &mut self,
        store: &ReplicaStore,
        detector: &FailureDetector,
        ctx: &mut StepContext<'_>,
    ) {
        self.ticks_in_phase = SETTLING_HEARTBEATS.min(self.ticks_in_phase + 1);
        // Until then, the answers may still be on their way.
        let is_overdue = self.ticks_in_phase == SETTLING_HEARTBEATS;
        for to in self.members.minus(NodeSet::only(ctx.me)).iter() {
            let is_due = match &self.phase {
                Phase::Gathering(_) | Phase::Attempting { .. } => is_overdue,
                // A refusal is acknowledged only by the member's next heartbeat.
                Phase::Refused { .. } => {
                    is_overdue
                        && detector
                            .last_heartbeat_of(to)
                            .is_none_or(|heartbeat| heartbeat.progress != JoinStatus::Settled)
                }
                Phase::Serving { member_progress, .. } => is_overdue || member_progress.contains_key(&to),
            };
            if is_due {
                self.maybe_send_phase_message(store, ctx, to);
            }
        }
    }

    /// Tells all members of the phase that has just begun.
    fn announce_phase(&mut self, store: &ReplicaStore, ctx: &mut StepContext<'_>) {
        self.ticks_in_phase = 0;
        self.members.iter().for_each(|to| self.maybe_send_phase_message(store, ctx, to));
    }

    /// Sends a member the current phase's message, if it still needs it.
    fn maybe_send_phase_message(&self, store: &ReplicaStore, ctx: &mut StepContext<'_>, to: NodeId) {
        let Self { epoch, members, .. } = *self;
        let holds_data = ctx.config.electorate.data_nodes().contains(to);
        match &self.phase {
            Phase::Gathering(reports) if reports.contains_key(&to) => {}
            Phase::Gathering(_) => ctx.send(to, Gather { epoch, members, commit: store.commit_index }),
            Phase::Refused { reason, .. } => ctx.send(to, Refuse { epoch, lack: *reason }),
            Phase::Attempting { votes, log, awaited_members } => {
                let Some(commit) = awaited_members.get(&to) else { return };
                let log = if holds_data {
                    LogSuffix::from_log(log, *commit, usize::MAX)
                } else {
                    LogSuffix::default()
                };
                ctx.send(to, Attempt { epoch, count: *votes, log });
            }
            Phase::Serving { member_progress, .. } => {
                let Some(known) = member_progress.get(&to) else { return ctx.send(to, Form { epoch }) };
                if holds_data
                    && (known.match_index < store.disk.log.last_index() || known.commit < store.commit_index)
                {
                    let log = LogSuffix::from_log(&store.disk.log, known.match_index, BATCH_ENTRIES_MAX);
                    ctx.send(to, Replicate { epoch, log, commit: store.commit_index });
                }
            }
        }
    }
}

/// Decides from all members' reports whether they may attempt to form a primary component. Returns their votes in
/// the last primary component and the suffix of the newest log.
fn check_can_form_primary<'a>(
    config: &Config,
    members: NodeSet,
    reports: &'a BTreeMap<NodeId, Report>,
) -> Result<(ComponentVotes, &'a LogSuffix), NotPrimaryReason> {
    let electorate = &config.electorate;
    let ComponentHistory { last_primary, attempts } =
        ComponentHistory::merged(&reports.iter().map(|(node, report)| (*node, &report.history)).collect());
    let count = electorate.count_votes(&last_primary, members);
    if !electorate.is_quorum(&last_primary, members) {
        return Err(NotPrimaryReason::NoMajority(count));
    }
    let missed = attempts.iter().find(|attempt| !electorate.is_quorum(attempt, members));
    if let Some(attempt) = missed.filter(|_| !config.flaws.forgets_attempt) {
        return Err(NotPrimaryReason::NoMajorityOfAttempt(electorate.count_votes(attempt, members)));
    }
    // An attempt commits nothing until all its members have formed it, so any log from the epoch of `last_primary` or later
    // has all committed entries.
    let current = reports.iter().filter(|(node, report)| {
        electorate.data_nodes().contains(**node) && report.log_epoch >= last_primary.epoch
    });
    let newest =
        current.map(|(_, report)| report).max_by_key(|report| (report.log_epoch, report.log.last_index()));
    newest.map(|report| (count, &report.log)).ok_or(NotPrimaryReason::StaleData)
}
