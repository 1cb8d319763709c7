//! Builds the votes bars that show the deciding round in each run, and matches a round with its counterpart in
//! another run.

use super::run::{Reading, Run};
use crate::model::{Lang, Names, NodeId, Time};
use crate::rounds::{Answer, Count, Part, Round, RoundResult};
use crate::scenario::{Words, words};
use crate::sim::Kind;
use crate::view::scene::wording::Wording;
use crate::view::sequence::Texts;

/// The voting round that caused a difference between two runs.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct DecidingRound {
    /// The round's votes in the original run and in the edited run. At least one is `Some`.
    pub bars: [Option<VotesBar>; 2],
}

/// The data for a bar chart of one voting round: each voter's weight and response, and the quorum threshold.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct VotesBar {
    /// The voting round's display title, such as "Election, term 2".
    pub title: Words,
    /// The node that counts the votes.
    pub asker: NodeId,
    /// The index of the trace record that starts the round.
    pub start: usize,
    /// The start and end times of the round.
    pub period: (Time, Time),
    /// One segment for each voter. Voters whose votes were counted come first.
    pub shares: Vec<Share>,
    /// The number of votes needed to win the round.
    pub needed: u32,
    /// Whether the requester acted on a quorum.
    pub is_won: bool,
    /// A short caption for the vote count, such as "2 of 5, needs 3".
    pub summary: Words,
    /// What the requester does with the votes. Empty if the protocol does not describe this.
    pub note: Words,
}

/// One voter's segment in the bar chart of a voting round.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Share {
    /// The voter.
    pub node: NodeId,
    /// The voter's weight.
    pub votes: u32,
    /// The outcome of the request to this voter.
    pub answer: Answer,
    /// The content of the voter's reply. Empty if the protocol does not describe it.
    pub note: Words,
}

/// A key that identifies a round across runs.
#[derive(Clone, Copy)]
pub(super) struct Key {
    /// The type of the voting round, identified by its English title template.
    kind: Option<&'static str>,
    asker: Option<NodeId>,
    subject: ([Option<u32>; 3], Option<u32>),
    at: Time,
}

/// The round that an explanation refers to.
pub(super) struct Shown {
    pub key: Key,
    bar: VotesBar,
    /// The title of the round that the requester starts on winning this one. Empty if there is none.
    next: Words,
    pub is_of_original: bool,
}

impl Shown {
    pub(super) const fn is_replication(&self) -> bool {
        self.key.subject.1.is_some()
    }

    pub(super) const fn asker(&self) -> NodeId {
        self.bar.asker
    }

    pub(super) const fn began(&self) -> Time {
        self.key.at
    }

    pub(super) const fn ended(&self) -> Time {
        self.bar.period.1
    }

    pub(super) const fn is_won(&self) -> bool {
        self.bar.is_won
    }

    pub(super) fn is_like(&self, other: &Self) -> bool {
        (&self.bar.title, self.bar.is_won) == (&other.bar.title, other.bar.is_won)
    }

    /// Pairs the round with its counterpart in another run.
    pub(super) fn beside(self, other: Option<&Run<'_>>) -> DecidingRound {
        let reading = other.map(|other| other.read_around(self.key.at));
        // Require a common voter, because different shards hold elections with the same term numbers.
        let has_own_voter = |other: &Self| {
            other.bar.shares.iter().any(|one| self.bar.shares.iter().any(|own| own.node == one.node))
        };
        let other =
            reading.and_then(|reading| reading.shown(reading.find(self.key, true)?)).filter(has_own_voter);
        let both = if self.is_of_original { [Some(self), other] } else { [other, Some(self)] };
        // If one bar says what the requester does with the votes, the other bar must do so too.
        let has_note = both.iter().flatten().any(|one| !one.bar.note.en.is_empty());
        let bar = |Self { bar, next, .. }| {
            if has_note && bar.note.en.is_empty() { VotesBar { note: next, ..bar } } else { bar }
        };
        DecidingRound { bars: both.map(|one| one.map(bar)) }
    }
}

impl Reading<'_> {
    pub(super) fn key(&self, round: &Round) -> Key {
        let kind = round.kind.map(|kind| kind.heading.en);
        let asker = round.asker().filter(|_| !round.is_all_to_all());
        Key { kind, asker, subject: (round.subject(), round.index), at: self.run.time(round.start) }
    }

    /// Finds the counterpart of a round from another run. It must have the same kind and requester, and either the
    /// same subject or the same start time. With `allow_other_requester`, the same kind and subject are enough, as
    /// for two candidates in one term.
    pub(super) fn find(&self, key: Key, may_have_other_asker: bool) -> Option<&Round> {
        let misfit = |round: &Round| {
            let own = self.key(round);
            let (is_asker, is_subject) = (own.asker == key.asker, own.subject == key.subject);
            let fits = is_asker && (is_subject || own.at == key.at)
                || is_subject && may_have_other_asker && round.index.is_none();
            (own.kind == key.kind && own.kind.is_some() && fits)
                .then(|| (!is_asker, own.at != key.at, own.at.0.abs_diff(key.at.0)))
        };
        self.all
            .rounds
            .iter()
            .filter_map(|round| Some((misfit(round)?, round)))
            .min_by_key(|(misfit, _)| *misfit)
            .map(|(_, round)| round)
    }

    /// Builds a text in every language, using the sequence diagram's wording but node IDs instead of names.
    pub(super) fn text(&self, make: &dyn Fn(&Texts<'_>) -> String) -> Words {
        Words::each(|lang: Lang| {
            let mut words = Wording::new(self.run.cluster, &self.run.layout, lang);
            words.names = Names::default();
            make(&Texts::new(&words, &self.all))
        })
    }

    pub(super) fn title(&self, round: &Round) -> Words {
        self.text(&|texts| texts.title(round))
    }

    /// Returns the short sequence-diagram annotation, such as "steps down", for a protocol rule applied in the same
    /// event as the trace record at index `record`.
    fn note(&self, record: Option<usize>) -> Words {
        let trace = self.run.cluster.trace();
        let Some(event) = record.map(|record| trace.event_of(record)) else { return Words::default() };
        let spec = self.run.cluster.spec();
        let mut records = trace.records_until(event.saturating_sub(1))..trace.records_until(event);
        let noted = records.find_map(|index| {
            let rule = self.run.record(index).rule()?;
            spec.note(spec.rules.get(usize::from(rule.code))?.name).map(|_| (index, rule))
        });
        let text = |(index, rule)| {
            self.text(&|texts| texts.note(self.run.record(index).node, rule, index).unwrap_or_default())
        };
        noted.map(text).unwrap_or_default()
    }

    /// Returns whether a round that is still open at the end of this trace window is won afterwards.
    fn is_won_later(&self, round: &Round) -> bool {
        self.run
            .read_around(self.period(round).1)
            .all
            .rounds
            .iter()
            .any(|own| own.start == round.start && own.is_won())
    }

    /// Builds the votes bar and key of a round, or returns `None` if the round has no tally.
    pub(super) fn shown(&self, round: &Round) -> Option<Shown> {
        let (tally, counted) = (round.tally()?, self.counted_voters(round));
        let share = |(node, answer, is_reply): (NodeId, Answer, bool)| {
            // The voter is up, but its reply arrives after the requester has gone down.
            let answer = if is_reply && answer == Answer::Down { Answer::Late } else { answer };
            let answer = if counted.contains(node) { Answer::Yes } else { answer };
            let reply = self
                .messages(round)
                .rfind(|one| one.from == node && matches!(one.part, Part::Grant | Part::Refusal));
            let arrival = reply
                .filter(|_| matches!(answer, Answer::Yes | Answer::No))
                .and_then(|reply| self.all.messages[reply.request?].end);
            Share { node, votes: tally.count.weight_of(node), answer, note: self.note(arrival) }
        };
        let answers = self.all.answers(round, self.run.cluster).into_iter();
        let mut shares: Vec<Share> =
            answers.filter(|(node, ..)| tally.count.voters.or(counted).contains(*node)).map(share).collect();
        shares.sort_by_cached_key(|share| share.answer as u64);
        let is_won = tally.result == RoundResult::Won;
        let (node, Count { votes, total, needed, .. }) = (tally.node, &tally.count);
        let summary = match tally.end.map(|end| self.run.record(end).kind) {
            _ if is_won => self.text(&|texts| texts.summary(round)),
            Some(Kind::Crash) => {
                words!("{node} crashes ✗", node)
            }
            None if self.is_won_later(round) => {
                words!("{votes} of {total} in time ✗", votes = *votes, total = *total)
            }
            Some(_) | None => words!(
                "{votes} of {total}, needs {needed} ✗",
                votes = *votes,
                total = *total,
                needed = *needed
            ),
        };
        let event = |record: usize| self.run.cluster.trace().event_of(record);
        let follows = |next: &&Round| {
            is_won && next.start > round.start && Some(event(next.start)) == tally.end.map(event)
        };
        let next = self.all.rounds.iter().find(follows).map(|next| self.title(next)).unwrap_or_default();
        let bar = VotesBar {
            title: self.title(round),
            asker: tally.node,
            start: round.start,
            period: self.period(round),
            shares,
            needed: tally.count.needed,
            is_won,
            summary,
            note: self.note(tally.end.filter(|_| is_won)),
        };
        Some(Shown { key: self.key(round), bar, next, is_of_original: self.run.is_original })
    }
}
