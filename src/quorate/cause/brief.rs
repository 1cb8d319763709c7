//! Explains events within a single run, briefly enough for a figure's one-sentence caption.

use super::run::{RunExplainer, join_clauses};
use crate::explain::ms;
use crate::model::{NodeId, NodeSet, Time};
use crate::rounds::Round;
use crate::scenario::{LocalizedText, Scenario, words};
use crate::sim::SimulatedRun;
use crate::verdict::RequestSummary;

/// Produces short explanations of events in a finished run.
pub(crate) struct BriefExplainer<'a>(RunExplainer<'a>);

/// The time that a client request spent waiting for a quorum.
pub(crate) struct QuorumWait {
    /// The voter whose reply completes the quorum.
    pub last_voter: NodeId,
    pub duration_ms: u64,
    pub description: LocalizedText,
}

impl<'a> BriefExplainer<'a> {
    pub(crate) fn new(scenario: &'a Scenario, run: &'a dyn SimulatedRun) -> Self {
        Self(RunExplainer::new(scenario, run))
    }

    /// Returns whether every round is decided by a vote threshold, rather than by custom or joint quorums.
    fn uses_vote_thresholds(&self) -> bool {
        self.0.scenario.quorums.is_none() && self.0.scenario.changes.is_empty()
    }

    /// Describes which transaction participants are in doubt during a period.
    pub(crate) fn describe_in_doubt_nodes(&self, from: Time, until: Time) -> Option<LocalizedText> {
        self.0.describe_in_doubt_nodes(from, until)
    }

    /// Returns the node that becomes leader without having the lost `write`.
    pub(crate) fn leader_missing_write(&self, write: &RequestSummary) -> Option<NodeId> {
        self.0.leader_missing_write(write)
    }

    /// Describes what happens to a client whose lease expired during a fault, and returns the time of that event.
    pub(crate) fn describe_expired_lease(&self) -> Option<(LocalizedText, Time)> {
        self.0.action_after_lease_expiry().map(|step| (self.0.describe_step(step), self.0.record_time(step)))
    }

    /// Finds the longest round that the responding node runs while `request` is pending.
    pub(crate) fn longest_quorum_wait(&self, request: &RequestSummary) -> Option<QuorumWait> {
        let (from, (until, node, _)) = (request.operation.called, request.operation.returned?);
        let reading = self.0.read_rounds(from, until);
        let (round, voter) = reading.slowest_won_round(from, &|round| round.requesters.contains(node))?;
        let (period, tally) = (reading.period(round), round.tally()?);
        let ms = ms(period.1 - period.0);
        let description = match self.uses_vote_thresholds() {
            false => {
                words!("{node} waits {ms} ms for {voter} to complete a quorum", node = tally.node, ms, voter)
            }
            true => words!(
                "{node} needs {needed} of {total} votes, and waits {ms} ms for {voter}",
                node = tally.node,
                needed = tally.count.needed,
                total = tally.count.total,
                ms,
                voter
            ),
        };
        (voter != tally.node).then_some(QuorumWait { last_voter: voter, duration_ms: ms, description })
    }

    /// Describes the first election in a period that all candidates lose even though their voters together form a
    /// quorum. Also returns the time of the election's last vote or result.
    pub(crate) fn describe_split_vote(&self, from: Time, until: Time) -> Option<(LocalizedText, Time)> {
        let reading = self.0.read_rounds(from, until);
        let elections = reading.rounds_and_messages.rounds.iter().filter(|round| {
            round.log_index.is_none() && round.key()[0].is_some() && reading.period(round).0 >= from
        });
        let key = |round: &Round| (round.kind.map(|kind| kind.requests), round.key());
        elections.clone().find_map(|first| {
            let (mut voters, mut votes, mut shares, mut last) =
                (NodeSet::EMPTY, 0, Vec::new(), first.start_record);
            for round in elections.clone().filter(|round| key(round) == key(first)) {
                let tally = round.tally().filter(|tally| {
                    !round.is_won()
                        && tally.end_record.is_some()
                        && tally.count.granted_by.and(voters).is_empty()
                })?;
                (voters, votes) = (voters.or(tally.count.granted_by), votes + tally.count.votes);
                last = reading.messages(round).filter_map(|one| one.end_record).fold(last, usize::max);
                shares.push(words!("{node} gets {votes}", node = tally.node, votes = tally.count.votes));
            }
            let needed = first.tally()?.count.needed;
            (self.uses_vote_thresholds() && shares.len() > 1 && votes >= needed).then(|| {
                let clause =
                    words!("of the {needed} votes needed, {shares}", needed, shares = join_clauses(&shares));
                (clause, self.0.record_time(last))
            })
        })
    }
}
