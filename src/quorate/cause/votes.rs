//! Determines why a round fails: what became of each missing vote, and what ended the round.

use super::reason::{Reason, so};
use super::run::{RoundsWindow, RunExplainer};
use crate::model::rounds::RequiredReplies;
use crate::model::{Lang, NodeId, NodeSet, NoticeLevel, Span, Time, said};
use crate::rounds::{MessageRole, Round, RoundMessage, RoundResult, Tally, VoterResponse};
use crate::scenario::LocalizedText;
use crate::sim::{LossReason, RecordDetail, RecordFilter, RecordKind};
use crate::verdict::Impairment;
use crate::wording::{as_clause, fault, listed_with_and, ms, votes};

/// The number of round trips after which a silent voter is no longer expected to reply.
const OVERDUE_ROUND_TRIPS: u64 = 3;

/// Why a vote is missing.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Obstacle {
    /// A fault stops the voter, stalls its disk, or blocks the request or the reply.
    Fault(Impairment),
    /// The request or the reply is dropped manually.
    Dropped,
    /// The network loses the request or the reply without any fault.
    Lost,
    /// The voter refuses. Holds the trace index of the rule that it applied.
    Refused(Option<usize>),
    /// The voter broadcasts a vote for another proposal.
    OtherValue,
    /// A message arrives this long after the round began, which is too late. A fault may have delayed it.
    Late(Span, Option<Impairment>),
    /// No vote has come from the voter.
    Silent,
}

impl Obstacle {
    pub(super) const fn fault(self) -> Option<Impairment> {
        match self {
            Self::Fault(fault) => Some(fault),
            Self::Late(_, fault) => fault,
            Self::Dropped | Self::Lost | Self::Refused(_) | Self::OtherValue | Self::Silent => None,
        }
    }
}

/// A round that does not get its votes.
pub(super) struct Shortfall {
    pub reason: Reason,
    /// The faults that the reason names.
    pub faults: Vec<Impairment>,
    /// Whether the votes would have come, but the requester's timer fires first.
    pub is_too_slow: bool,
}

/// Says why each voter is missing. If the round is too slow, its sentence already covers the votes that are on their way.
fn describe_obstacles(missing: &[(NodeId, Obstacle)], is_too_slow: bool, lang: Lang) -> Vec<String> {
    let faults = Vec::from_iter(missing.iter().filter_map(|(_, own)| Some(own.fault()?.kind)));
    let voters = |is_wanted: &dyn Fn(&Obstacle) -> bool| -> NodeSet {
        missing.iter().filter(|(_, own)| is_wanted(own)).map(|(node, _)| *node).collect()
    };
    let refusers = voters(&|own| matches!(own, Obstacle::Refused(_)));
    let others = [
        (refusers, if refusers.len() == 1 { text!("{nodes} refuses") } else { text!("{nodes} refuse") }),
        (voters(&|own| *own == Obstacle::OtherValue), text!("the vote of {nodes} is for something else")),
        (voters(&|own| *own == Obstacle::Dropped), text!("messages to or from {nodes} are dropped manually")),
        (voters(&|own| *own == Obstacle::Lost), text!("messages to or from {nodes} are lost")),
        (
            voters(&|own| !is_too_slow && matches!(own, Obstacle::Silent | Obstacle::Late(_, None))),
            text!("no vote comes from {nodes} in time"),
        ),
    ];
    let others = others.into_iter().filter(|(nodes, _)| !nodes.is_empty());
    let others = others.map(|(nodes, text)| text.with(lang, &[("nodes", &listed_with_and(nodes, lang))]));
    fault::states(&faults, lang).into_iter().chain(others).collect()
}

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

    /// Returns why a round is not won. Returns `None` if it is won, only needs more time, or its requester stops.
    pub(super) fn shortfall(&self, round: &Round) -> Option<Shortfall> {
        let (run, trace, (from, until)) = (self.run, self.run.cluster.trace(), self.period(round));
        let tally = round.tally().filter(|tally| tally.result != RoundResult::Won)?;
        let (node, count, is_refused) = (tally.node, &tally.count, tally.result == RoundResult::Refused);
        let input = tally.end_record.map(|end| trace.event(trace.event_of(end))[0].kind);
        let has_timed_out = !is_refused && matches!(input, Some(RecordKind::Timer | RecordKind::Hand));
        let is_overdue =
            has_timed_out || (until - from).0 > OVERDUE_ROUND_TRIPS * run.cluster.plan().round_trip().0;
        let missing = self.missing_votes(round, tally);
        let blocked = missing.iter().filter(|(_, own)| match own {
            Obstacle::Late(_, delay) => has_timed_out || delay.is_some() && input.is_none(),
            Obstacle::Silent => is_overdue,
            Obstacle::Fault(_)
            | Obstacle::Dropped
            | Obstacle::Lost
            | Obstacle::Refused(_)
            | Obstacle::OtherValue => true,
        });
        let left = count.total.saturating_sub(blocked.map(|(voter, _)| count.weight_of(*voter)).sum());
        let quorum_time = has_timed_out.then(|| time_until_quorum(tally, &missing)).flatten();
        // Without any vote, the replies may have gone to another leader, from which this node has only taken over.
        let has_taken_over =
            round.is_all_to_all() && !round.has_broadcast_votes() && count.granted_by.is_empty();
        let is_explained =
            is_refused || left < count.needed && run.stopping_fault(node, (from, until)).is_none();
        (is_explained && (!has_taken_over || quorum_time.is_some())).then_some(())?;

        let faults = Vec::from_iter(missing.iter().filter_map(|(_, own)| own.fault()));
        let refusal =
            missing.iter().find_map(|(_, own)| if let Obstacle::Refused(rule) = own { *rule } else { None });
        let conclusion =
            tally.end_record.filter(|_| is_refused).and_then(|end| run.rule_record_in_same_event(end));
        // A primary component is refused by its own members, who count their votes.
        let is_component = round.kind?.required_replies == RequiredReplies::PrimaryComponent;
        let refusal = if is_component { conclusion } else { refusal.or(conclusion) }.filter(|rule| {
            (is_component || faults.is_empty()) && run.record_importance(*rule) > NoticeLevel::Routine
        });
        let title = self.round_title(round);
        let clause = LocalizedText::each(|lang| {
            let title = title.get(lang);
            let effect = match (quorum_time, refusal) {
                (Some(late), _) => said!(
                    lang,
                    "the votes for “{title}” take at least {late} ms, but {node} gives up after {ms} ms",
                    title,
                    late = ms(late),
                    node,
                    ms = ms(until - from)
                ),
                (None, Some(step)) => {
                    return said!(
                        lang,
                        "“{title}” fails: {step}",
                        title,
                        step = as_clause(&run.describe_step(step, lang))
                    );
                }
                (None, None) if self.has_threshold() => {
                    votes::shortfall(node, count.votes, count.needed, title, lang)
                }
                (None, None) => said!(lang, "{node} gets no quorum for “{title}”", node, title),
            };
            so(&describe_obstacles(&missing, quorum_time.is_some(), lang), effect, lang)
        });
        let messages = self.all.messages_of(round).map(|one| one.end_record.unwrap_or(one.send_record));
        let records = [round.start_record].into_iter().chain(tally.end_record).chain(refusal).chain(messages);
        let reason = Reason { adds_to_cause: true, ..run.cite(records, &faults, clause) };
        Some(Shortfall { reason, faults, is_too_slow: quorum_time.is_some() })
    }

    /// Returns whether a number of votes makes a quorum. Under a written rule, it matters whose votes they are.
    pub(super) fn has_threshold(&self) -> bool {
        self.run.cluster.rule().phase_exprs().iter().all(Option::is_none)
    }

    /// Returns each voter that was not counted in a round, with the reason.
    fn missing_votes(&self, round: &Round, tally: &Tally) -> Vec<(NodeId, Obstacle)> {
        let (voters, counted) = (tally.count.voters, self.counted_voters(round));
        let answers = self.all.voter_responses(round, self.run.cluster).into_iter();
        let missing = answers
            .filter(|(node, ..)| !counted.contains(*node) && (voters.is_empty() || voters.contains(*node)));
        missing
            .map(|(node, answer, _)| {
                (node, self.obstacle(round, tally, node, answer).unwrap_or(Obstacle::Silent))
            })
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
        let own = self.all.messages_of(round).filter(|message| match is_reply(message) {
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
            VoterResponse::Down | VoterResponse::Cut | VoterResponse::Lost => stop.or(lost),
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
                // If several nodes send requests, the voter may wait for the first request of each.
                let first_of = |sender| own.clone().find(|one| one.from == sender);
                let request =
                    round.requesters.iter().filter_map(first_of).max_by_key(|one| run.arrival_time(one));
                let in_flight = reply.or(request).and_then(late);
                self.dissent(round, tally, voter)
                    .or(fault)
                    .or(in_flight)
                    .or_else(|| reply.is_none().then(silence))
            }
        }
    }

    /// Returns the refusal of a voter that broadcasts a vote against the proposal, or for another one.
    fn dissent(&self, round: &Round, tally: &Tally, voter: NodeId) -> Option<Obstacle> {
        let mut votes = self.all.messages_of(round).filter(|one| {
            round.has_broadcast_votes() && self.run.record_time(one.send_record) <= self.period(round).1
        });
        let counted =
            votes.clone().find(|one| tally.count.granted_by.contains(one.from)).map(|one| one.contents);
        let vote = votes.find(|one| one.from == voter)?;
        if vote.says_no(self.run.cluster.spec()) {
            return Some(Obstacle::Refused(self.run.rule_record_that_sent(vote)));
        }
        (counted?.code == vote.contents.code && counted?.args != vote.contents.args)
            .then_some(Obstacle::OtherValue)
    }
}

/// Returns how long a round would have to wait for its late votes to add up to the number that it needs.
fn time_until_quorum(tally: &Tally, missing: &[(NodeId, Obstacle)]) -> Option<Span> {
    let late = missing.iter().filter_map(|(node, own)| {
        if let Obstacle::Late(time, _) = own { Some((*node, *time)) } else { None }
    });
    let votes_by = |time: Span| {
        late.clone().filter(|(_, own)| *own <= time).map(|(node, _)| tally.count.weight_of(node)).sum::<u32>()
    };
    late.clone()
        .map(|(_, time)| time)
        .filter(|time| tally.count.votes + votes_by(*time) >= tally.count.needed)
        .min()
}
