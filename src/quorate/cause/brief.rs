//! The causes within one run, each short enough for the one sentence of a figure.

use super::run::{Run, joined};
use crate::explain::ms;
use crate::model::{NodeId, NodeSet, Time};
use crate::rounds::Round;
use crate::scenario::{Scenario, Words, words};
use crate::sim::Cluster;
use crate::verdict::Request;

/// A finished run that can be asked for causes.
pub(crate) struct Brief<'a>(Run<'a>);

/// The round for which a request has waited.
pub(crate) struct Wait {
    /// The voter that completes the round.
    pub voter: NodeId,
    pub ms: u64,
    pub clause: Words,
}

impl<'a> Brief<'a> {
    pub(crate) fn new(scenario: &'a Scenario, run: &'a dyn Cluster) -> Self {
        Self(Run::new(scenario, run))
    }

    /// Whether a number of votes decides each round, and no custom or joint rule.
    fn counts_votes(&self) -> bool {
        self.0.scenario.quorums.is_none() && self.0.scenario.changes.is_empty()
    }

    /// Says who is in doubt from one time until another.
    pub(crate) fn doubt(&self, from: Time, until: Time) -> Option<Words> {
        self.0.doubt(from, until)
    }

    /// The node that takes over without a lost write.
    pub(crate) fn leader_without(&self, write: &Request) -> Option<NodeId> {
        self.0.leader_without(write)
    }

    /// Says what becomes of a client whose lease has expired during a fault, and when.
    pub(crate) fn expired_lease(&self) -> Option<(Words, Time)> {
        self.0.step_after_expiry().map(|step| (self.0.step(step), self.0.time(step)))
    }

    /// The longest round that the node which answers a request runs in the meantime.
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

    /// Describes the first election within a period that all candidates lose although their voters together form a quorum.
    /// The time is that of the last vote or result.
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
