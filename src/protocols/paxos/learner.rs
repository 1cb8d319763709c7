//! The learner: finds out which value was chosen, by counting the acceptors that have accepted each proposal.

use super::{ACCEPT, Learn, Timer, Turn, Why};
use crate::model::{Ballot, Command, Index, NodeId};
use crate::quorum::{Standing, Tally};
use std::collections::BTreeMap;

/// The maximum number of ballots tallied at once. Older ballots can be dropped, because newer ballots propose any
/// chosen value again.
const BALLOTS_MAX: usize = 8;

/// The number of queries that may reveal no new ballot before the node starts a proposal to learn the outcome.
const VAIN_MAX: u8 = 2;

/// A learner. It forgets everything in a crash, and then asks the acceptors.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Learner {
    decided: Option<Command>,
    counts: BTreeMap<Ballot, Count>,
    /// The number of queries to the acceptors since the learner last saw a new ballot.
    asked: u8,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Count {
    command: Command,
    accepts: Tally,
}

impl Learner {
    pub(super) fn boot(&mut self, turn: &mut Turn<'_>) {
        if turn.config.set.catch_up {
            turn.set_timer(Timer::Learn, turn.config.set.learn);
        }
    }

    pub(super) const fn decided(&self) -> Option<Command> {
        self.decided
    }

    /// Counts an acceptance for its ballot: acceptances of different ballots must not be added up.
    pub(super) fn on_accepted(
        &mut self,
        turn: &mut Turn<'_>,
        from: NodeId,
        ballot: Ballot,
        command: Command,
    ) {
        let value = command.op.value();
        if self.decided.is_some() {
            turn.because(Why::KnownAlready { from, value });
            return;
        }
        let place = self.place(turn, ballot, command);
        if place != ballot {
            turn.because(Why::CountAcross { from, ballot, other: place });
        }
        let count = self.counts.entry(place).or_insert_with(|| {
            self.asked = 0;
            Count { command, accepts: Tally::new(ACCEPT) }
        });
        match count.accepts.record(&turn.config.rule, from, true) {
            Standing::Pending | Standing::Lost => {
                turn.because(Why::CountAccepted { from, ballot, value });
            }
            Standing::Won => {
                let command = count.command;
                turn.because(Why::LearnChosen { ballot, value: command.op.value() });
                *self = Self { decided: Some(command), ..Self::default() };
                turn.decide(Index(0), command);
                turn.cancel_timer(Timer::Learn);
            }
        }
        while self.counts.len() > BALLOTS_MAX {
            self.counts.pop_first();
        }
    }

    /// Returns the ballot under which an acceptance is tallied. This is its own ballot unless the
    /// `counts-across-ballots` flaw is enabled.
    fn place(&self, turn: &Turn<'_>, ballot: Ballot, command: Command) -> Ballot {
        let same = || self.counts.iter().find(|(_, count)| count.command == command);
        match turn.config.flaws.counts_across_ballots {
            true => same().map_or(ballot, |(first, _)| *first),
            false => ballot,
        }
    }

    pub(super) fn on_learn_timer(&mut self, turn: &mut Turn<'_>) {
        if self.decided.is_some() || !turn.config.learners.contains(turn.me) {
            turn.because(Why::IgnoredLearn {});
            return;
        }
        self.asked = self.asked.saturating_add(1).min(VAIN_MAX + 1);
        turn.because(Why::AskAcceptors {});
        turn.set_timer(Timer::Learn, turn.config.set.learn);
        turn.tell(turn.config.acceptors, Learn {});
    }

    /// Returns whether repeated queries have found accepted proposals but no chosen value.
    pub(super) fn asked_in_vain(&self) -> bool {
        self.asked > VAIN_MAX && !self.counts.is_empty()
    }

    pub(super) fn asked_anew(&mut self) {
        self.asked = 0;
    }
}
