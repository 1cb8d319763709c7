//! Explains events within a single run, briefly enough for a figure's one-sentence caption.

use super::run::{Run, joined};
use crate::explain::ms;
use crate::model::{NodeId, NodeSet, Time};
use crate::rounds::Round;
use crate::scenario::{Scenario, Words, words};
use crate::sim::Cluster;
use crate::verdict::Request;

/// Produces short explanations of events in a finished run.
pub(crate) struct Brief<'a>(Run<'a>);

/// The time that a client request spent waiting for a quorum.
pub(crate) struct Wait {
    /// The voter whose reply completes the quorum.
    pub voter: NodeId,
    pub ms: u64,
    pub clause: Words,
}

impl<'a> Brief<'a> {
    pub(crate) fn new(scenario: &'a Scenario, run: &'a dyn Cluster) -> Self {
        Self(Run::new(scenario, run))
    }

    /// Returns whether every round is decided by a vote threshold, rather than by custom or joint quorums.
    fn counts_votes(&self) -> bool {
        self.0.scenario.quorums.is_none() && self.0.scenario.changes.is_empty()
    }

    /// Describes which transaction participants are in doubt during a period.
    pub(crate) fn doubt(&self, from: Time, until: Time) -> Option<Words> {
        self.0.doubt(from, until)
    }

    /// Returns the node that becomes leader without having the lost `write`.
    pub(crate) fn leader_without(&self, write: &Request) -> Option<NodeId> {
        self.0.leader_without(write)
    }

    /// Describes what happens to a client whose lease expired during a fault, and returns the time of that event.
    pub(crate) fn expired_lease(&self) -> Option<(Words, Time)> {
        self.0.step_after_expiry().map(|step| (self.0.step(step), self.0.time(step)))
    }

    /// Finds the longest round that the responding node runs while `request` is pending.
    pub(crate) fn wait(&self, request: &Request) -> Option<Wait> {
        let (from, (until, node, _)) = (request.operation.called, request.operation.returned?);
        let reading = self.0.read(from, until);
        let (round, voter) = reading.slowest(from, &|round| round.askers.contains(node))?;
        let (period, tally) = (reading.period(round), round.tally()?);
        let ms = ms(period.1 - period.0);
        let clause = match self.counts_votes() {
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
        (voter != tally.node).then_some(Wait { voter, ms, clause })
    }

    /// Describes the first election in a period that all candidates lose even though their voters together form a
    /// quorum. Also returns the time of the election's last vote or result.
    pub(crate) fn split_vote(&self, from: Time, until: Time) -> Option<(Words, Time)> {
        let reading = self.0.read(from, until);
        let elections = reading.all.rounds.iter().filter(|round| {
            round.index.is_none() && round.subject()[0].is_some() && reading.period(round).0 >= from
        });
        let key = |round: &Round| (round.kind.map(|kind| kind.requests), round.subject());
        elections.clone().find_map(|first| {
            let (mut voters, mut votes, mut shares, mut last) = (NodeSet::EMPTY, 0, Vec::new(), first.start);
            for round in elections.clone().filter(|round| key(round) == key(first)) {
                let tally = round.tally().filter(|tally| {
                    !round.is_won() && tally.end.is_some() && tally.count.yes.and(voters).is_empty()
                })?;
                (voters, votes) = (voters.or(tally.count.yes), votes + tally.count.votes);
                last = reading.messages(round).filter_map(|one| one.end).fold(last, usize::max);
                shares.push(words!("{node} gets {votes}", node = tally.node, votes = tally.count.votes));
            }
            let needed = first.tally()?.count.needed;
            (self.counts_votes() && shares.len() > 1 && votes >= needed).then(|| {
                let clause =
                    words!("of the {needed} votes needed, {shares}", needed, shares = joined(&shares));
                (clause, self.0.time(last))
            })
        })
    }
}
