//! Determines why votes are missing from a round, and which fault is responsible.

use super::run::{RoundsWindow, RunExplainer};
use crate::model::{MessageTone, NodeId, NodeSet, Span, Time};
use crate::rounds::{MessageRole, Round, RoundMessage, RoundResult, VoterResponse};
use crate::sim::{FaultSpec, LossReason, RecordDetail, RecordFilter, RecordKind};

/// Why a vote is missing.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum MissingVoteReason<'a> {
    /// The voter is down or paused, or its disk is stalled.
    VoterStopped(&'a FaultSpec),
    /// A fault blocks the request, or the reply if the flag is set.
    Blocked(&'a FaultSpec, bool),
    /// A fault blocks the requests to some voters and the replies from others.
    BlockedBothWays(&'a FaultSpec),
    /// The user drops the request manually, or the reply if the flag is set.
    DroppedManually(bool),
    /// The network loses the request, or the reply if the flag is set, although no injected fault is responsible.
    Lost(bool),
    /// The voter rejects the request. Holds the trace index of the rule that it applied.
    Refused(Option<usize>),
    /// The voter broadcasts a vote for another value. Holds the trace index of the rule that it applied.
    OtherValue(Option<usize>),
    /// A message arrives after the round has ended. Holds the time from the round's start to the arrival, whether
    /// the message is a reply, and the fault that delayed it.
    Late(Span, bool, Option<&'a FaultSpec>),
    /// The voter sends nothing.
    Silent,
    /// The vote has not arrived yet, but nothing is wrong with the voter or its links.
    Pending,
}

impl<'a> MissingVoteReason<'a> {
    pub(super) const fn fault(self) -> Option<&'a FaultSpec> {
        match self {
            Self::VoterStopped(fault) | Self::Blocked(fault, _) | Self::BlockedBothWays(fault) => Some(fault),
            Self::Late(.., fault) => fault,
            Self::DroppedManually(_)
            | Self::Lost(_)
            | Self::Refused(_)
            | Self::OtherValue(_)
            | Self::Silent
            | Self::Pending => None,
        }
    }

    /// Returns whether the vote would never have arrived, however long the requester had waited.
    pub(super) const fn is_permanent(self) -> bool {
        !matches!(self, Self::Late(..) | Self::Silent | Self::Pending)
    }
}

impl<'a> RunExplainer<'a> {
    /// Returns why a message was lost, or `None` if it arrived or is still in flight.
    pub(super) fn loss_reason(
        &self,
        message: &RoundMessage,
        is_reply: bool,
    ) -> Option<MissingVoteReason<'a>> {
        let (period, RoundMessage { from, to, .. }) =
            ((self.record_time(message.send_record), self.record_time(message.end_record?)), *message);
        let blocked = |fault| MissingVoteReason::Blocked(fault, is_reply);
        let cut = || self.link_blocking_fault(from, to, period).map(blocked);
        // If a reply is lost because the requester is down, the voter is not to blame.
        let stop = |node, is_voter: bool| {
            self.stopping_fault(node, period)
                .map(|fault| if is_voter { MissingVoteReason::VoterStopped(fault) } else { blocked(fault) })
        };
        let found = match message.loss_reason(self.cluster.trace())? {
            LossReason::Hand => Some(MissingVoteReason::DroppedManually(is_reply)),
            LossReason::Cut => cut(),
            LossReason::Down => stop(to, !is_reply),
            LossReason::Chance => self.packet_loss_at(period.0).map(blocked),
            LossReason::Broken => stop(to, !is_reply).or_else(|| stop(from, is_reply)).or_else(cut),
        };
        Some(found.unwrap_or(MissingVoteReason::Lost(is_reply)))
    }

    /// The time at which a message arrives, even if that is after the end of the run.
    pub(super) fn arrival_time(&self, message: &RoundMessage) -> Time {
        let sent = self.record(message.send_record);
        let due =
            if let RecordDetail::Send { takes, .. } = sent.detail() { sent.at() + takes } else { sent.at() };
        message.end_record.map_or(due, |end| self.record_time(end))
    }

    /// Returns the record of the rule that made a node send `message`. If a reply had to wait for the disk, the
    /// rule is in an earlier event.
    fn rule_record_that_sent(&self, message: &RoundMessage) -> Option<usize> {
        let earlier = RecordFilter::of(&[RecordKind::Because]).at(message.from);
        self.rule_record_in_same_event(message.send_record)
            .or_else(|| self.cluster.trace().last(0..message.send_record, &earlier, &mut |_, _| true))
    }
}

impl<'a> RoundsWindow<'a> {
    /// Returns the node that counts a round's votes, or the requester if there is no tally.
    pub(super) fn tallying_node(&self, round: &Round) -> Option<NodeId> {
        round.tally().map(|tally| tally.node).or(round.requester())
    }

    /// Returns the start and end times of a round.
    pub(super) fn period(&self, round: &Round) -> (Time, Time) {
        (
            self.run.record_time(round.start_record),
            self.run.record_time(self.rounds_and_messages.last_record(round)),
        )
    }

    pub(super) fn messages<'b>(
        &'b self,
        round: &'b Round,
    ) -> impl DoubleEndedIterator<Item = &'b RoundMessage> + Clone {
        round.messages.iter().map(|message| &self.rounds_and_messages.messages[*message])
    }

    /// Returns the voters counted in a round. A twin's vote counts as the vote of the node that it duplicates.
    pub(super) fn counted_voters(&self, round: &Round) -> NodeSet {
        round
            .tally()
            .map_or(NodeSet::EMPTY, |tally| self.run.cluster.rule().identities(tally.count.granted_by))
    }

    /// Returns each voter that was not counted in a round, with the reason.
    pub(super) fn missing_votes(&self, round: &Round) -> Vec<(NodeId, MissingVoteReason<'a>)> {
        let voters = round.tally().map(|tally| tally.count.voters).filter(|voters| !voters.is_empty());
        let answers = self.rounds_and_messages.voter_responses(round, self.run.cluster).into_iter();
        let counted = self.counted_voters(round);
        let missing = answers.filter(|(node, answer, _)| {
            *answer != VoterResponse::Yes
                && !counted.contains(*node)
                && voters.is_none_or(|all| all.contains(*node))
        });
        missing.map(|(node, answer, _)| (node, self.missing_vote_reason(round, node, answer))).collect()
    }

    /// Returns the voters whose votes could never have arrived, and their total weight.
    pub(super) fn unobtainable_votes(
        round: &Round,
        gaps: &[(NodeId, MissingVoteReason<'_>)],
    ) -> (NodeSet, u32) {
        let nodes: NodeSet =
            gaps.iter().filter(|(_, gap)| gap.is_permanent()).map(|(node, _)| *node).collect();
        (nodes, round.tally().map_or(0, |tally| nodes.iter().map(|node| tally.count.weight_of(node)).sum()))
    }

    pub(super) fn missing_vote_reason(
        &self,
        round: &Round,
        voter: NodeId,
        answer: VoterResponse,
    ) -> MissingVoteReason<'a> {
        let (run, tallying_node, period) =
            (self.run, self.tallying_node(round).unwrap_or(voter), self.period(round));
        let is_reply =
            |message: &RoundMessage| round.has_broadcast_votes() || message.role != MessageRole::Request;
        let own = self.messages(round).filter(|message| match is_reply(message) {
            true => (message.from, message.to) == (voter, tallying_node) && message.role != MessageRole::Copy,
            false => message.to == voter,
        });
        let lost = own.clone().rev().find_map(|message| run.loss_reason(message, is_reply(message)));
        let reply = own
            .clone()
            .rfind(|message| is_reply(message) && message.loss_reason(run.cluster.trace()).is_none());
        let stop = run.stopping_fault(voter, period).map(MissingVoteReason::VoterStopped);
        let late = |message: &RoundMessage| {
            let delay = own
                .clone()
                .find_map(|one| run.delaying_fault(one.from, one.to, run.record_time(one.send_record)));
            let arrival = run.arrival_time(message);
            (arrival >= period.1)
                .then(|| MissingVoteReason::Late(arrival - period.0, is_reply(message), delay))
        };
        let is_given_up = round
            .tally()
            .is_some_and(|tally| tally.result != RoundResult::Refused && tally.end_record.is_some());
        let counted = self
            .messages(round)
            .find(|one| round.tally().is_some_and(|tally| tally.count.granted_by.contains(one.from)));
        let vote = self
            .messages(round)
            .find(|one| one.from == voter && run.record_time(one.send_record) <= period.1);
        let dissent = vote.filter(|_| round.has_broadcast_votes()).and_then(|vote| {
            match run.cluster.spec().messages[usize::from(vote.contents.code)].tone == MessageTone::No {
                true => Some(MissingVoteReason::Refused(run.rule_record_that_sent(vote))),
                false => (counted?.contents.code == vote.contents.code
                    && counted?.contents.args != vote.contents.args)
                    .then(|| MissingVoteReason::OtherValue(run.rule_record_that_sent(vote))),
            }
        });
        let found = match answer {
            VoterResponse::Yes => None,
            VoterResponse::Waiting | VoterResponse::DiskStalled if dissent.is_some() => dissent,
            VoterResponse::Down | VoterResponse::Cut | VoterResponse::Lost => lost.or(stop),
            // A rejection that arrives after the requester has given up counts as a late reply.
            VoterResponse::No => {
                let too_late =
                    reply.filter(|reply| is_given_up && run.arrival_time(reply) > period.1).and_then(late);
                too_late.or_else(|| {
                    let first = own.clone().find(|message| is_reply(message));
                    Some(MissingVoteReason::Refused(first.and_then(|first| run.rule_record_that_sent(first))))
                })
            }
            VoterResponse::Late | VoterResponse::Waiting | VoterResponse::DiskStalled => {
                let is_sent = reply.is_some_and(|reply| run.record_time(reply.send_record) <= period.1);
                let silent = reply.is_none().then(|| self.silence_reason(voter, tallying_node, period));
                let lost = lost.filter(|gap| gap.fault().is_some() && !is_sent);
                stop.filter(|_| !is_sent)
                    .or(lost)
                    .or_else(|| {
                        run.disk_stall_of(voter, (period.1, period.1))
                            .filter(|_| !is_sent)
                            .map(MissingVoteReason::VoterStopped)
                    })
                    .or_else(|| reply.or(own.clone().next()).and_then(late))
                    .or(silent)
            }
        };
        found.unwrap_or(MissingVoteReason::Pending)
    }

    /// Returns why a voter sends nothing. The requester may not even contact the voter while a fault blocks their
    /// other messages.
    fn silence_reason(
        &self,
        voter: NodeId,
        tallying_node: NodeId,
        period: (Time, Time),
    ) -> MissingVoteReason<'a> {
        let (run, trace) = (self.run, self.run.cluster.trace());
        let cut = RecordFilter::of(&[]).and(RecordKind::Vanish, LossReason::Cut as u8).at(voter);
        let lost = trace.first(trace.after(period.0)..trace.after(period.1), &cut, &mut |_, record| {
            record.peer == tallying_node
        });
        lost.and_then(|_| run.link_blocking_fault(tallying_node, voter, period))
            .map_or(MissingVoteReason::Silent, |fault| MissingVoteReason::Blocked(fault, false))
    }
}
