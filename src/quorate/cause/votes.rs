//! Determines why a round fails or is slow: what became of each missing vote, and what ended the round.

use super::reason::{Ending, Obstacle, RoundName, Shortfall, Wait, Win};
use super::run::{RoundsWindow, RunExplainer};
use crate::model::rounds::RequiredReplies;
use crate::model::{MessageTone, NodeId, NodeSet, NoticeLevel, Time};
use crate::rounds::{MessageRole, Round, RoundMessage, RoundResult, Tally, VoterResponse};
use crate::sim::{LossReason, RecordDetail, RecordFilter, RecordKind};

/// The number of round trips after which a silent voter is no longer expected to reply.
const OVERDUE_ROUND_TRIPS: u64 = 3;

impl RunExplainer<'_> {
    /// Returns why a message was lost, or `None` if it arrived or is still in flight.
    pub(super) fn loss_reason(&self, message: &RoundMessage) -> Option<Obstacle> {
        let (from, to) = (message.from, message.to);
        let period = (self.record_time(message.send_record), self.record_time(message.end_record?));
        let (cut, stop) =
            (|| self.link_blocking_fault(from, to, period), |node| self.stopping_fault(node, period));
        let fault = match message.loss_reason(self.cluster.trace())? {
            LossReason::Hand => return Some(Obstacle::Dropped),
            LossReason::Cut => cut(),
            LossReason::Down => stop(to),
            LossReason::Chance => self.packet_loss_at(from, to, period.0),
            LossReason::Broken => stop(to).or_else(|| stop(from)).or_else(cut),
        };
        Some(fault.map_or(Obstacle::Lost, Obstacle::Fault))
    }

    /// Returns whether a message arrives within the window from which it was read.
    pub(super) fn arrives(&self, message: &RoundMessage) -> bool {
        message.end_record.is_some() && message.loss_reason(self.cluster.trace()).is_none()
    }

    /// The time at which a message arrives, even if that is after the end of the run.
    fn arrival_time(&self, message: &RoundMessage) -> Time {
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

impl RoundsWindow<'_> {
    /// Returns the voters counted in a round. A twin's vote counts as the vote of the node that it duplicates.
    pub(super) fn counted_voters(&self, round: &Round) -> NodeSet {
        round
            .tally()
            .map_or(NodeSet::EMPTY, |tally| self.run.cluster.rule().identities(tally.count.granted_by))
    }

    fn name(&self, round: &Round, tally: &Tally) -> RoundName {
        RoundName {
            key: self.round_key(round),
            title: self.round_title(round),
            node: tally.node,
            until: self.period(round).1,
        }
    }

    /// Returns whose votes win a round, or `None` if it is not won.
    pub(super) fn win(&self, round: &Round) -> Option<Win> {
        let tally = round.tally().filter(|tally| tally.result == RoundResult::Won)?;
        let (count, voters) = (&tally.count, self.counted_voters(round));
        Some(Win {
            round: self.name(round, tally),
            voters,
            votes: count.votes,
            needed: count.needed,
            total: count.total,
        })
    }

    /// Returns why a round is not won. Returns `None` if it is won, or only needs a little more time.
    pub(super) fn shortfall(&self, round: &Round) -> Option<Shortfall> {
        let tally = round.tally().filter(|tally| tally.result != RoundResult::Won)?;
        if round.is_all_to_all() && !round.has_broadcast_votes() && tally.count.granted_by.is_empty() {
            // The replies went to another leader, and this node has only taken over.
            return None;
        }
        let ending = self.ending(round, tally);
        let obstacles = self.decisive_obstacles(round, tally, ending);
        let refusal = obstacles
            .iter()
            .find_map(|(_, own)| if let Obstacle::Refused(rule) = own { *rule } else { None });
        // A primary component is refused by its own members, who count their votes.
        let conclusion = tally
            .end_record
            .filter(|_| ending == Ending::Refused)
            .and_then(|end| self.run.rule_record_in_same_event(end));
        let is_component = round.kind?.required_replies == RequiredReplies::PrimaryComponent;
        let refusal = if is_component { conclusion } else { refusal.or(conclusion) };
        let refusal = refusal
            .filter(|rule| self.run.record_importance(*rule) > NoticeLevel::Routine)
            .map(|rule| self.run.step(rule));
        let is_explained = !obstacles.is_empty()
            || refusal.is_some()
            || matches!(ending, Ending::Stopped(_) | Ending::Overtaken(_));
        is_explained.then(|| Shortfall {
            round: self.name(round, tally),
            votes: tally.count.votes,
            needed: tally.count.needed,
            ending,
            obstacles,
            refusal,
        })
    }

    fn ending(&self, round: &Round, tally: &Tally) -> Ending {
        let (trace, (from, until)) = (self.run.cluster.trace(), self.period(round));
        let input = tally.end_record.map(|end| &trace.event(trace.event_of(end))[0]);
        match (self.run.stopping_fault(tally.node, (from, until)), input) {
            _ if tally.result == RoundResult::Refused => Ending::Refused,
            (Some(fault), _) => Ending::Stopped(fault),
            (None, Some(input)) if input.kind == RecordKind::Arrive && input.peer != tally.node => {
                Ending::Overtaken(input.peer)
            }
            (None, Some(input)) if matches!(input.kind, RecordKind::Timer | RecordKind::Hand) => {
                Ending::TimedOut(until - from)
            }
            (None, _) => Ending::Open,
        }
    }

    /// Returns the simplest set of missing votes that rules out a quorum.
    fn decisive_obstacles(&self, round: &Round, tally: &Tally, ending: Ending) -> Vec<(NodeId, Obstacle)> {
        let (count, (from, until), mut missing) =
            (&tally.count, self.period(round), self.missing_votes(round));
        // Replies that are lost because the requester is down are not the voters' doing.
        missing.retain(|(_, own)| own.fault().is_none_or(|fault| ending != Ending::Stopped(fault)));
        let rules_out = |some: &Vec<(NodeId, Obstacle)>| {
            count.total.saturating_sub(some.iter().map(|(node, _)| count.weight_of(*node)).sum())
                < count.needed
        };
        let only = |is_wanted: &dyn Fn(Obstacle) -> bool| {
            Vec::from_iter(missing.iter().copied().filter(|(_, own)| is_wanted(*own)))
        };
        let (is_late, is_refusal) = (
            |own| matches!(own, Obstacle::Late(..)),
            |own| matches!(own, Obstacle::Refused(_) | Obstacle::OtherValue),
        );
        let is_permanent = |own| !is_late(own) && own != Obstacle::Silent;
        let has_waited = matches!(ending, Ending::TimedOut(_))
            || (until - from).0 > OVERDUE_ROUND_TRIPS * self.run.cluster.plan().round_trip().0;
        let candidates = [
            only(&|own| is_permanent(own) && !is_refusal(own)),
            only(&is_refusal),
            only(&is_permanent),
            // A late vote is only to blame if the requester runs out of time, or if a fault holds it back.
            only(&|own| {
                is_permanent(own)
                    || is_late(own)
                        && match ending {
                            Ending::TimedOut(_) => true,
                            Ending::Open | Ending::Stopped(_) => own.fault().is_some(),
                            Ending::Refused | Ending::Overtaken(_) => false,
                        }
            }),
            only(&|own| is_permanent(own) || has_waited && own == Obstacle::Silent),
        ];
        let refusals = || if ending == Ending::Refused { only(&is_refusal) } else { Vec::new() };
        candidates.into_iter().find(rules_out).unwrap_or_else(refusals)
    }

    /// Returns each voter that was not counted in a round, with the reason, unless its vote is merely on its way.
    pub(super) fn missing_votes(&self, round: &Round) -> Vec<(NodeId, Obstacle)> {
        let Some(tally) = round.tally() else { return Vec::new() };
        let (voters, counted) = (tally.count.voters, self.counted_voters(round));
        let answers = self.all.voter_responses(round, self.run.cluster).into_iter();
        let missing = answers
            .filter(|(node, ..)| !counted.contains(*node) && (voters.is_empty() || voters.contains(*node)));
        missing
            .filter_map(|(node, answer, _)| Some((node, self.obstacle(round, tally, node, answer)?)))
            .collect()
    }

    fn obstacle(
        &self,
        round: &Round,
        tally: &Tally,
        voter: NodeId,
        answer: VoterResponse,
    ) -> Option<Obstacle> {
        let (run, period) = (self.run, self.period(round));
        let is_reply =
            |message: &RoundMessage| round.has_broadcast_votes() || message.role != MessageRole::Request;
        let own = self.messages(round).filter(|message| match is_reply(message) {
            true => (message.from, message.to) == (voter, tally.node) && message.role != MessageRole::Copy,
            false => message.to == voter,
        });
        let lost = own.clone().rev().find_map(|message| run.loss_reason(message));
        let reply = own.clone().rfind(|message| is_reply(message) && run.loss_reason(message).is_none());
        let stop = run.stopping_fault(voter, period).map(Obstacle::Fault);
        let late = |message: &RoundMessage| {
            let delay = own
                .clone()
                .find_map(|one| run.delaying_fault(one.from, one.to, run.record_time(one.send_record)));
            let arrival = run.arrival_time(message);
            (arrival >= period.1).then(|| Obstacle::Late(arrival - period.0, delay))
        };
        match answer {
            VoterResponse::Yes => None,
            // A reply that finds the requester down has come too late.
            VoterResponse::Down
                if lost.and_then(Obstacle::fault).is_some_and(|fault| fault.stops_node(tally.node)) =>
            {
                own.clone().rfind(|message| is_reply(message)).and_then(late)
            }
            VoterResponse::Down | VoterResponse::Cut | VoterResponse::Lost => lost.or(stop),
            VoterResponse::No => {
                // A refusal that arrives after the requester has given up is only a late reply.
                let too_late = reply.filter(|reply| {
                    tally.result == RoundResult::Abandoned && run.arrival_time(reply) > period.1
                });
                let rule = || run.rule_record_that_sent(own.clone().find(|message| is_reply(message))?);
                Some(too_late.and_then(late).unwrap_or_else(|| Obstacle::Refused(rule())))
            }
            VoterResponse::Late | VoterResponse::Waiting | VoterResponse::DiskStalled => {
                let is_sent = reply.is_some_and(|reply| run.record_time(reply.send_record) <= period.1);
                let stall = run.disk_stall_of(voter, (period.1, period.1)).map(Obstacle::Fault);
                let fault = stop.or(lost.filter(|own| own.fault().is_some())).or(stall).filter(|_| !is_sent);
                // The requester may not even contact a voter whose link is cut.
                let silence = || {
                    run.link_blocking_fault(tally.node, voter, period)
                        .map_or(Obstacle::Silent, Obstacle::Fault)
                };
                let in_flight = reply.or(own.clone().next()).and_then(late);
                self.dissent(round, tally, voter)
                    .or(fault)
                    .or(in_flight)
                    .or_else(|| reply.is_none().then(silence))
            }
        }
    }

    /// Returns the refusal of a voter that broadcasts a vote against the proposal, or for another one.
    fn dissent(&self, round: &Round, tally: &Tally, voter: NodeId) -> Option<Obstacle> {
        let mut votes = self.messages(round).filter(|one| {
            round.has_broadcast_votes() && self.run.record_time(one.send_record) <= self.period(round).1
        });
        let counted =
            votes.clone().find(|one| tally.count.granted_by.contains(one.from)).map(|one| one.contents);
        let vote = votes.find(|one| one.from == voter)?;
        if self.run.cluster.spec().messages[usize::from(vote.contents.code)].tone == MessageTone::No {
            return Some(Obstacle::Refused(self.run.rule_record_that_sent(vote)));
        }
        (counted?.code == vote.contents.code && counted?.args != vote.contents.args)
            .then_some(Obstacle::OtherValue)
    }

    /// Returns the wait in the longest round that one of `requesters` starts at or after `from`, and wins.
    pub(super) fn longest_wait(&self, from: Time, requesters: NodeSet) -> Option<Wait> {
        let won = self.all.rounds.iter().filter(|round| {
            round.is_won() && self.period(round).0 >= from && !round.requesters.and(requesters).is_empty()
        });
        let round = won.max_by_key(|round| self.period(round).1 - self.period(round).0)?;
        let (run, period, Tally { node, count, .. }) = (self.run, self.period(round), round.tally()?);
        let voter = self
            .messages(round)
            .filter(|one| one.is_counted && one.to == *node)
            .max_by_key(|one| one.end_record)?
            .from;
        let mut exchanged = self
            .messages(round)
            .filter(|one| [(one.from, one.to), (one.to, one.from)].contains(&(voter, *node)));
        let delay = exchanged.find_map(|one| {
            run.loss_reason(one).and_then(Obstacle::fault).or(run.delaying_fault(
                one.from,
                one.to,
                run.record_time(one.send_record),
            ))
        });
        let others = self
            .missing_votes(round)
            .into_iter()
            .filter_map(|(_, own)| own.fault().filter(|fault| fault.from <= period.1));
        let faults = run
            .stopping_fault(voter, period)
            .or(run.disk_stall_of(voter, period))
            .or(delay)
            .into_iter()
            .chain(others)
            .collect();
        let has_threshold = run.scenario.quorums.is_none() && run.scenario.changes.is_empty();
        let count = has_threshold.then_some((count.needed, count.total));
        (voter != *node).then(|| Wait { node: *node, voter, length: period.1 - period.0, count, faults })
    }
}
