//! Determines why votes are missing from a round, and which fault is responsible.

use super::run::{Reading, Run};
use crate::model::{NodeId, NodeSet, Span, Time, Tone};
use crate::rounds::{Answer, Message, Part, Round, RoundResult};
use crate::sim::{Detail, FaultSpec, Kind, Loss, Sieve};

/// Why a vote is missing.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Gap<'a> {
    /// The voter is down or paused, or its disk is stalled.
    Stopped(&'a FaultSpec),
    /// A fault blocks the request, or the reply if the flag is set.
    Blocked(&'a FaultSpec, bool),
    /// A fault blocks the requests to some voters and the replies from others.
    Severed(&'a FaultSpec),
    /// The user drops the request manually, or the reply if the flag is set.
    Dropped(bool),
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

impl<'a> Gap<'a> {
    pub(super) const fn fault(self) -> Option<&'a FaultSpec> {
        match self {
            Self::Stopped(fault) | Self::Blocked(fault, _) | Self::Severed(fault) => Some(fault),
            Self::Late(.., fault) => fault,
            Self::Dropped(_)
            | Self::Lost(_)
            | Self::Refused(_)
            | Self::OtherValue(_)
            | Self::Silent
            | Self::Pending => None,
        }
    }

    /// Returns whether the vote would never have arrived, however long the requester had waited.
    pub(super) const fn is_final(self) -> bool {
        !matches!(self, Self::Late(..) | Self::Silent | Self::Pending)
    }
}

impl<'a> Run<'a> {
    /// Returns why a message was lost, or `None` if it arrived or is still in flight.
    pub(super) fn loss_of(&self, message: &Message, is_reply: bool) -> Option<Gap<'a>> {
        let (period, Message { from, to, .. }) =
            ((self.time(message.sent), self.time(message.end?)), *message);
        let blocked = |fault| Gap::Blocked(fault, is_reply);
        let cut = || self.cut_of(from, to, period).map(blocked);
        // If a reply is lost because the requester is down, the voter is not to blame.
        let stop = |node, is_voter: bool| {
            self.stop_of(node, period)
                .map(|fault| if is_voter { Gap::Stopped(fault) } else { blocked(fault) })
        };
        let found = match message.loss(self.cluster.trace())? {
            Loss::Hand => Some(Gap::Dropped(is_reply)),
            Loss::Cut => cut(),
            Loss::Down => stop(to, !is_reply),
            Loss::Chance => self.loss_at(period.0).map(blocked),
            Loss::Broken => stop(to, !is_reply).or_else(|| stop(from, is_reply)).or_else(cut),
        };
        Some(found.unwrap_or(Gap::Lost(is_reply)))
    }

    /// The time at which a message arrives, even if that is after the end of the run.
    pub(super) fn arrival(&self, message: &Message) -> Time {
        let sent = self.record(message.sent);
        let due = if let Detail::Send { takes, .. } = sent.detail() { sent.at() + takes } else { sent.at() };
        message.end.map_or(due, |end| self.time(end))
    }

    /// Returns the record of the rule that made a node send `message`. If a reply had to wait for the disk, the
    /// rule is in an earlier event.
    fn reason_for(&self, message: &Message) -> Option<usize> {
        let earlier = Sieve::of(&[Kind::Because]).at(message.from);
        self.rule_beside(message.sent)
            .or_else(|| self.cluster.trace().last(0..message.sent, &earlier, &mut |_, _| true))
    }
}

impl<'a> Reading<'a> {
    /// Returns the node that counts a round's votes, or the requester if there is no tally.
    pub(super) fn counter(&self, round: &Round) -> Option<NodeId> {
        round.tally().map(|tally| tally.node).or(round.asker())
    }

    /// Returns the start and end times of a round.
    pub(super) fn period(&self, round: &Round) -> (Time, Time) {
        (self.run.time(round.start), self.run.time(self.all.last_record(round)))
    }

    pub(super) fn messages<'b>(
        &'b self,
        round: &'b Round,
    ) -> impl DoubleEndedIterator<Item = &'b Message> + Clone {
        round.messages.iter().map(|message| &self.all.messages[*message])
    }

    /// Returns the voters counted in a round. A twin's vote counts as the vote of the node that it duplicates.
    pub(super) fn counted_voters(&self, round: &Round) -> NodeSet {
        round.tally().map_or(NodeSet::EMPTY, |tally| self.run.cluster.rule().identities(tally.count.yes))
    }

    /// Returns each voter that was not counted in a round, with the reason.
    pub(super) fn gaps(&self, round: &Round) -> Vec<(NodeId, Gap<'a>)> {
        let voters = round.tally().map(|tally| tally.count.voters).filter(|voters| !voters.is_empty());
        let answers = self.all.answers(round, self.run.cluster).into_iter();
        let counted = self.counted_voters(round);
        let missing = answers.filter(|(node, answer, _)| {
            *answer != Answer::Yes && !counted.contains(*node) && voters.is_none_or(|all| all.contains(*node))
        });
        missing.map(|(node, answer, _)| (node, self.gap(round, node, answer))).collect()
    }

    /// Returns the voters whose votes could never have arrived, and their total weight.
    pub(super) fn ruled_out(round: &Round, gaps: &[(NodeId, Gap<'_>)]) -> (NodeSet, u32) {
        let nodes: NodeSet = gaps.iter().filter(|(_, gap)| gap.is_final()).map(|(node, _)| *node).collect();
        (nodes, round.tally().map_or(0, |tally| nodes.iter().map(|node| tally.count.weight_of(node)).sum()))
    }

    fn gap(&self, round: &Round, voter: NodeId, answer: Answer) -> Gap<'a> {
        let (run, counter, period) = (self.run, self.counter(round).unwrap_or(voter), self.period(round));
        let is_reply = |message: &Message| round.has_broadcast_votes() || message.part != Part::Request;
        let own = self.messages(round).filter(|message| match is_reply(message) {
            true => (message.from, message.to) == (voter, counter) && message.part != Part::Copy,
            false => message.to == voter,
        });
        let lost = own.clone().rev().find_map(|message| run.loss_of(message, is_reply(message)));
        let reply =
            own.clone().rfind(|message| is_reply(message) && message.loss(run.cluster.trace()).is_none());
        let stop = run.stop_of(voter, period).map(Gap::Stopped);
        let late = |message: &Message| {
            let delay = own.clone().find_map(|one| run.delay_of(one.from, one.to, run.time(one.sent)));
            let arrival = run.arrival(message);
            (arrival >= period.1).then(|| Gap::Late(arrival - period.0, is_reply(message), delay))
        };
        let is_given_up =
            round.tally().is_some_and(|tally| tally.result != RoundResult::Refused && tally.end.is_some());
        let counted = self
            .messages(round)
            .find(|one| round.tally().is_some_and(|tally| tally.count.yes.contains(one.from)));
        let vote = self.messages(round).find(|one| one.from == voter && run.time(one.sent) <= period.1);
        let dissent = vote.filter(|_| round.has_broadcast_votes()).and_then(|vote| {
            match run.cluster.spec().messages[usize::from(vote.fact.code)].tone == Tone::No {
                true => Some(Gap::Refused(run.reason_for(vote))),
                false => (counted?.fact.code == vote.fact.code && counted?.fact.args != vote.fact.args)
                    .then(|| Gap::OtherValue(run.reason_for(vote))),
            }
        });
        let found = match answer {
            Answer::Yes => None,
            Answer::Waiting | Answer::DiskStalled if dissent.is_some() => dissent,
            Answer::Down | Answer::Cut | Answer::Lost => lost.or(stop),
            // A rejection that arrives after the requester has given up counts as a late reply.
            Answer::No => {
                let too_late =
                    reply.filter(|reply| is_given_up && run.arrival(reply) > period.1).and_then(late);
                too_late.or_else(|| {
                    let first = own.clone().find(|message| is_reply(message));
                    Some(Gap::Refused(first.and_then(|first| run.reason_for(first))))
                })
            }
            Answer::Late | Answer::Waiting | Answer::DiskStalled => {
                let is_sent = reply.is_some_and(|reply| run.time(reply.sent) <= period.1);
                let silent = reply.is_none().then(|| self.silence(voter, counter, period));
                let lost = lost.filter(|gap| gap.fault().is_some() && !is_sent);
                stop.filter(|_| !is_sent)
                    .or(lost)
                    .or_else(|| {
                        run.disk_stall_of(voter, (period.1, period.1)).filter(|_| !is_sent).map(Gap::Stopped)
                    })
                    .or_else(|| reply.or(own.clone().next()).and_then(late))
                    .or(silent)
            }
        };
        found.unwrap_or(Gap::Pending)
    }

    /// Returns why a voter sends nothing. The requester may not even contact the voter while a fault blocks their
    /// other messages.
    fn silence(&self, voter: NodeId, counter: NodeId, period: (Time, Time)) -> Gap<'a> {
        let (run, trace) = (self.run, self.run.cluster.trace());
        let cut = Sieve::of(&[]).and(Kind::Vanish, Loss::Cut as u8).at(voter);
        let lost = trace.first(trace.after(period.0)..trace.after(period.1), &cut, &mut |_, record| {
            record.peer == counter
        });
        lost.and_then(|_| run.cut_of(counter, voter, period))
            .map_or(Gap::Silent, |fault| Gap::Blocked(fault, false))
    }
}
