//! The learner: finds out which value was chosen, by counting the acceptors that have accepted each proposal.

use super::{ACCEPT, Learn, StepContext, Timer, Why};
use crate::model::{Ballot, Command, Index, NodeId};
use crate::quorum::{Tally, VoteResult};
use std::collections::BTreeMap;

/// The maximum number of ballots tallied at once. Older ballots can be dropped, because newer ballots propose any
/// chosen value again.
const TALLIED_BALLOTS_MAX: usize = 8;

/// The number of queries that may reveal no new ballot before the node starts a proposal to learn the outcome.
const FAILED_QUERIES_MAX: u8 = 2;

/// A learner. It forgets everything in a crash, and then asks the acceptors.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Learner {
    decided: Option<Command>,
    tallies: BTreeMap<Ballot, ProposalTally>,
    /// The number of queries to the acceptors since the learner last saw a new ballot.
    query_count: u8,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct ProposalTally {
    command: Command,
    accepts: Tally,
}

impl Learner {
    pub(super) fn boot(&mut self, ctx: &mut StepContext<'_>) {
        if ctx.config.settings.catch_up {
            ctx.set_timer(Timer::Learn, ctx.config.settings.learn);
        }
    }

    pub(super) const fn decided(&self) -> Option<Command> {
        self.decided
    }

    /// Counts an acceptance for its ballot: acceptances of different ballots must not be added up.
    pub(super) fn on_accepted(
        &mut self,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        ballot: Ballot,
        command: Command,
    ) {
        let value = command.op.value();
        if self.decided.is_some() {
            ctx.because(Why::KnownAlready { from, value });
            return;
        }
        let tallied_ballot = self.ballot_to_tally(ctx, ballot, command);
        if tallied_ballot != ballot {
            ctx.because(Why::CountAcross { from, ballot, other: tallied_ballot });
        }
        let count = self.tallies.entry(tallied_ballot).or_insert_with(|| {
            self.query_count = 0;
            ProposalTally { command, accepts: Tally::new(ACCEPT) }
        });
        match count.accepts.record(&ctx.config.rule, from, true) {
            VoteResult::Pending | VoteResult::Lost => {
                ctx.because(Why::CountAccepted { from, ballot, value });
            }
            VoteResult::Won => {
                let command = count.command;
                ctx.because(Why::LearnChosen { ballot, value: command.op.value() });
                *self = Self { decided: Some(command), ..Self::default() };
                ctx.decide(Index(0), command);
                ctx.cancel_timer(Timer::Learn);
            }
        }
        while self.tallies.len() > TALLIED_BALLOTS_MAX {
            self.tallies.pop_first();
        }
    }

    /// Returns the ballot under which an acceptance is tallied. This is its own ballot unless the
    /// `counts-across-ballots` flaw is enabled.
    fn ballot_to_tally(&self, ctx: &StepContext<'_>, ballot: Ballot, command: Command) -> Ballot {
        let same = || self.tallies.iter().find(|(_, count)| count.command == command);
        match ctx.config.flaws.counts_across_ballots {
            true => same().map_or(ballot, |(first, _)| *first),
            false => ballot,
        }
    }

    pub(super) fn on_learn_timer(&mut self, ctx: &mut StepContext<'_>) {
        if self.decided.is_some() || !ctx.config.learners.contains(ctx.me) {
            ctx.because(Why::IgnoredLearn {});
            return;
        }
        self.query_count = self.query_count.saturating_add(1).min(FAILED_QUERIES_MAX + 1);
        ctx.because(Why::AskAcceptors {});
        ctx.set_timer(Timer::Learn, ctx.config.settings.learn);
        ctx.broadcast(ctx.config.acceptors, Learn {});
    }

    /// Returns whether repeated queries have found accepted proposals but no chosen value.
    pub(super) fn has_exhausted_queries(&self) -> bool {
        self.query_count > FAILED_QUERIES_MAX && !self.tallies.is_empty()
    }

    pub(super) fn reset_query_count(&mut self) {
        self.query_count = 0;
    }
}
