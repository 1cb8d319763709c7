//! Finds the rounds and steps that figures, the narrator and the live panel mention.

use super::run::RunExplainer;
use crate::model::{NodeId, NodeSet, NoticeLevel, Span, Time};
use crate::rounds::{Round, RoundResult, VoterResponse};
use crate::scenario::{LocalizedText, Scenario};
use crate::sim::{RecordFilter, SimulatedRun};
use crate::verdict::{ImpairmentKind, RequestSummary, RunResult};
use crate::view::sequence::window;
use crate::wording::{ms, votes};

/// The maximum number of trace records that a live run reads, so that the cost does not depend on the length of an outage.
const LIVE_RECORDS_MAX: usize = 1_000;

/// An election that all candidates lose, although their voters together form a quorum.
pub(crate) struct SplitVote {
    /// The votes of each candidate.
    pub shares: Vec<(NodeId, u32)>,
    pub needed: u32,
    /// The time of the election's last vote or result.
    pub at: Time,
}

/// The time that a round waits for the voter that completes its quorum.
pub(crate) struct Wait {
    pub voter: NodeId,
    pub length: Span,
    pub clause: LocalizedText,
}

impl RunExplainer<'_> {
    /// Finds the longest round that the responding node runs while `request` is pending.
    pub(crate) fn longest_quorum_wait(&self, request: &RequestSummary) -> Option<Wait> {
        let (from, (until, node, _)) = (request.operation.called, request.operation.returned?);
        let reading = self.read_rounds(from, until);
        let length = |round: &Round| reading.period(round).1 - reading.period(round).0;
        let won = reading.all.rounds.iter().filter(|round| {
            round.is_won() && reading.period(round).0 >= from && round.requesters.contains(node)
        });
        let round = won.max_by_key(|round| length(round))?;
        let tally = round.tally()?;
        let votes = reading.all.messages_of(round).filter(|one| one.is_counted && one.to == tally.node);
        let voter = votes.max_by_key(|one| one.end_record).filter(|last| last.from != tally.node)?.from;
        let has_threshold = self.scenario.quorums.is_none() && self.scenario.changes.is_empty();
        let (count, length) =
            (has_threshold.then_some((tally.count.needed, tally.count.total)), length(round));
        let clause = LocalizedText::each(|lang| votes::wait(tally.node, voter, ms(length), count, lang));
        Some(Wait { voter, length, clause })
    }

    /// Returns the step in which a client whose lease expired while it was paused learns the outcome of its work.
    pub(crate) fn step_after_lease_expiry(&self) -> Option<(LocalizedText, Time)> {
        let holders = &self.summary.lock_holders;
        holders.iter().find_map(|tenure| {
            let (holder, expired) = (tenure.node, tenure.until?.0);
            let pause = self
                .stopping_fault(holder, (expired, expired))
                .filter(|own| own.kind == ImpairmentKind::Paused(holder))?;
            let resumed = pause.until.filter(|_| tenure.from.0 < pause.from)?;
            let again = holders.iter().find(|own| own.node == holder && own.from.0 > resumed);
            let end = window::first_record(self.cluster, again.map_or(self.summary.end, |own| own.from.0));
            let steps = RecordFilter::of(&[]).and_rules(self.cluster.spec(), NoticeLevel::Notable).at(holder);
            let start = window::first_record(self.cluster, resumed).min(end);
            let step = self.cluster.trace().last(start..end, &steps, &mut |_, _| true)?;
            Some((LocalizedText::each(|lang| self.describe_step(step, lang)), self.record_time(step)))
        })
    }

    /// Finds the first split vote in a period. Custom and joint quorums have no threshold that the votes could add up to.
    pub(crate) fn split_vote(&self, from: Time, until: Time) -> Option<SplitVote> {
        (self.scenario.quorums.is_none() && self.scenario.changes.is_empty()).then_some(())?;
        let reading = self.read_rounds(from, until);
        let elections = reading.all.rounds.iter().filter(|round| {
            round.log_index.is_none() && round.key()[0].is_some() && reading.period(round).0 >= from
        });
        let key = |round: &Round| (round.kind.map(|kind| kind.requests), round.key());
        elections.clone().find_map(|first| {
            let (mut voters, mut shares, mut last) = (NodeSet::EMPTY, Vec::new(), first.start_record);
            for round in elections.clone().filter(|round| key(round) == key(first)) {
                let tally = round.tally().filter(|tally| {
                    !round.is_won()
                        && tally.end_record.is_some()
                        && tally.count.granted_by.and(voters).is_empty()
                })?;
                voters = voters.or(tally.count.granted_by);
                last = reading.all.messages_of(round).filter_map(|one| one.end_record).fold(last, usize::max);
                let answers = reading.all.voter_responses(round, self.cluster).into_iter();
                let late = answers.filter(|(_, answer, _)| *answer == VoterResponse::Late);
                shares.push((
                    tally.node,
                    tally.count.votes + late.map(|(node, ..)| tally.count.weight_of(node)).sum::<u32>(),
                ));
            }
            let (needed, votes) =
                (first.tally()?.count.needed, shares.iter().map(|(_, votes)| votes).sum::<u32>());
            (shares.len() > 1 && votes >= needed).then(|| SplitVote {
                shares,
                needed,
                at: self.record_time(last),
            })
        })
    }

    /// Returns the event in which a proposer selects the value that is eventually chosen, which ends its prepare round.
    pub(crate) fn value_selection_event(&self) -> Option<u32> {
        let Some((RunResult::Chosen(_), at)) = self.summary.result else { return None };
        let (reading, trace) = (self.read_rounds_around(at), self.cluster.trace());
        let accept =
            reading.all.rounds.iter().rfind(|round| round.is_won() && reading.period(round).0 < at)?;
        let prepare = reading.round_won_in_event(trace.event_of(accept.start_record)).unwrap_or(accept);
        Some(trace.event_of(prepare.tally()?.end_record?))
    }
}

/// Describes the failed voting round that came closest to a quorum between `from` and `until` in a live run. Only the start
/// of a long period is examined.
pub(crate) fn closest_failed_round(
    scenario: &Scenario,
    cluster: &dyn SimulatedRun,
    (from, until): (Time, Time),
) -> Option<LocalizedText> {
    let (first, last) = (cluster.trace().after(from), cluster.trace().after(until));
    let last = if last > first + LIVE_RECORDS_MAX {
        window::event_start(cluster, first + LIVE_RECORDS_MAX)
    } else {
        last
    };
    let run = RunExplainer::with_summary(scenario, cluster, Default::default());
    let reading = run.read_records(first..last);
    let failed = reading.all.rounds.iter().filter_map(|round| {
        let tally = round
            .tally()
            .filter(|tally| tally.result != RoundResult::Won && tally.count.votes < tally.count.needed)?;
        Some((tally.end_record?, round, tally))
    });
    let (end, round, tally) =
        failed.min_by_key(|(end, _, tally)| (tally.count.needed - tally.count.votes, *end))?;
    let (title, waited) =
        (reading.round_title(round), run.record_time(end) - run.record_time(round.start_record));
    Some(LocalizedText::each(|lang| {
        votes::given_up(tally.node, tally.count.votes, tally.count.needed, title.get(lang), waited, lang)
    }))
}
