//! The deciding round as a votes bar for each run, and the counterpart of a round in another run.

use super::run::{Reading, Run};
use crate::model::{Lang, Names, NodeId, Time};
use crate::rounds::{Answer, Count, Part, Round, RoundResult};
use crate::scenario::{Words, words};
use crate::sim::Kind;
use crate::view::scene::wording::Wording;
use crate::view::sequence::Texts;

/// The round that decided a finding.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct DecidingRound {
    /// Its votes in the original run and in the edited one. At least one of them has the round.
    pub bars: [Option<VotesBar>; 2],
}

/// The votes of a round in one run.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct VotesBar {
    /// The heading of the round.
    pub title: Words,
    /// The node that counts the votes.
    pub asker: NodeId,
    /// The record with which the round begins.
    pub start: usize,
    /// Its start and its end.
    pub period: (Time, Time),
    /// The voters, those that were counted first.
    pub shares: Vec<Share>,
    /// The votes that are needed.
    pub needed: u32,
    /// Whether the asker acted on a quorum.
    pub is_won: bool,
    /// The tally in a few words.
    pub summary: Words,
    /// What the asker does with the votes, if the protocol has a note for that.
    pub note: Words,
}

/// One voter in a votes bar.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Share {
    /// The voter.
    pub node: NodeId,
    /// Its weight.
    pub votes: u32,
    /// What became of its answer.
    pub answer: Answer,
    /// What its answer says, if the protocol has a note for that.
    pub note: Words,
}

/// What identifies a round across runs.
#[derive(Clone, Copy)]
pub(super) struct Key {
    /// The English heading of its kind.
    kind: Option<&'static str>,
    asker: Option<NodeId>,
    subject: ([Option<u32>; 3], Option<u32>),
    at: Time,
}

/// A round that an account is about.
pub(super) struct Shown {
    pub key: Key,
    bar: VotesBar,
    /// The heading of the round that the asker begins with these votes.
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

    /// Whether a round of another run has the same heading and result.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        (&self.bar.title, self.bar.is_won) == (&other.bar.title, other.bar.is_won)
    }

    /// The round beside its counterpart in another run.
    pub(super) fn beside(self, other: Option<&Run<'_>>) -> DecidingRound {
        let reading = other.map(|other| other.read_around(self.key.at));
        // The shards of a transaction hold elections for the same terms.
        let has_own_voter = |other: &Self| {
            other.bar.shares.iter().any(|one| self.bar.shares.iter().any(|own| own.node == one.node))
        };
        let other =
            reading.and_then(|reading| reading.shown(reading.find(self.key, true)?)).filter(has_own_voter);
        let both = if self.is_of_original { [Some(self), other] } else { [other, Some(self)] };
        // If one bar says what its asker does with the votes, the other has to say that too.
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

    /// The counterpart of a round of another run: one of the same kind and asker, with the same subject or the same start. If
    /// it `may_have_other_asker`, the same subject is enough, as with two candidates for one term.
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

    /// Makes a text with the words of a sequence diagram, but with the IDs of nodes.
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

    /// The note of a rule in the event of a record.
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

    /// Whether a round that is open at the end of this reading gets its votes afterwards.
    fn is_won_later(&self, round: &Round) -> bool {
        self.run
            .read_around(self.period(round).1)
            .all
            .rounds
            .iter()
            .any(|own| own.start == round.start && own.is_won())
    }

    /// A round as a votes bar; `None` if it has no tally.
    pub(super) fn shown(&self, round: &Round) -> Option<Shown> {
        let (tally, counted) = (round.tally()?, self.counted_voters(round));
        let share = |(node, answer, is_reply): (NodeId, Answer, bool)| {
            // The voter is up, and its reply only comes after the asker has gone down.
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
