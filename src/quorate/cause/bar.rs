//! Builds the votes bars that show the deciding round in each run, and matches a round with its counterpart in
//! another run.

use super::run::{RoundsWindow, RunExplainer};
use crate::model::{Lang, Names, NodeId, Time};
use crate::rounds::{MessageRole, Round, RoundResult, VoteCount, VoterResponse};
use crate::scenario::{LocalizedText, words};
use crate::sim::{FaultType, RecordKind};
use crate::view::scene::wording::SceneFormatter;
use crate::view::sequence::SequenceFormatter;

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
    pub title: LocalizedText,
    /// The node that counts the votes.
    pub requester: NodeId,
    /// The index of the trace record that starts the round.
    pub start_record: usize,
    /// The start and end times of the round.
    pub period: (Time, Time),
    /// One segment for each voter. Voters whose votes were counted come first.
    pub segments: Vec<VoterSegment>,
    /// The number of votes needed to win the round.
    pub votes_needed: u32,
    /// Whether the requester acted on a quorum.
    pub is_won: bool,
    /// A short caption for the vote count, such as "2 of 5, needs 3".
    pub summary: LocalizedText,
    /// What the requester does with the votes. Empty if the protocol does not describe this.
    pub outcome_note: LocalizedText,
}

/// One voter's segment in the bar chart of a voting round.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct VoterSegment {
    /// The voter.
    pub node: NodeId,
    /// The voter's weight.
    pub votes: u32,
    /// The outcome of the request to this voter.
    pub answer: VoterResponse,
    /// The content of the voter's reply. Empty if the protocol does not describe it.
    pub reply_note: LocalizedText,
}

/// A key that identifies a round across runs.
#[derive(Clone, Copy)]
pub(super) struct RoundKey {
    /// The type of the voting round, identified by its English title template.
    kind: Option<&'static str>,
    requester: Option<NodeId>,
    identifying_args_and_log_index: ([Option<u32>; 3], Option<u32>),
    started_at: Time,
}

/// The round that an explanation refers to.
pub(super) struct ExplainedRound {
    pub key: RoundKey,
    votes_bar: VotesBar,
    /// The title of the round that the requester starts on winning this one. Empty if there is none.
    next_round_title: LocalizedText,
    /// When the round is won, if `votes_bar` shows it at an earlier time.
    won_later_at: Option<Time>,
    pub is_from_original_run: bool,
}

impl ExplainedRound {
    pub(super) const fn is_replication(&self) -> bool {
        self.key.identifying_args_and_log_index.1.is_some()
    }

    pub(super) const fn requester(&self) -> NodeId {
        self.votes_bar.requester
    }

    pub(super) const fn start_time(&self) -> Time {
        self.key.started_at
    }

    pub(super) const fn end_time(&self) -> Time {
        self.votes_bar.period.1
    }

    pub(super) const fn is_won(&self) -> bool {
        self.votes_bar.is_won
    }

    pub(super) fn has_same_title_and_result(&self, other: &Self) -> bool {
        (&self.votes_bar.title, self.votes_bar.is_won) == (&other.votes_bar.title, other.votes_bar.is_won)
    }

    /// Pairs the round with its counterpart in another run.
    pub(super) fn pair_with_counterpart(self, other: Option<&RunExplainer<'_>>) -> DecidingRound {
        let reading = other.map(|other| other.read_rounds_around(self.key.started_at));
        // Require a common voter, because different shards hold elections with the same term numbers.
        let has_own_voter = |other: &Self| {
            other
                .votes_bar
                .segments
                .iter()
                .any(|one| self.votes_bar.segments.iter().any(|own| own.node == one.node))
        };
        let counterpart_in =
            |reading: &RoundsWindow<'_>| reading.explained_round(reading.find_counterpart(self.key, true)?);
        let other = reading.and_then(|reading| {
            let whole = counterpart_in(&reading).filter(has_own_voter)?;
            // If the counterpart waits at least as long for its votes, show both rounds at the same moment.
            let is_as_slow = whole.start_time() <= self.start_time()
                && self.won_later_at.is_some_and(|at| at <= whole.end_time());
            if is_as_slow {
                counterpart_in(&reading.run.read_rounds(self.start_time(), self.end_time())).or(Some(whole))
            } else {
                Some(whole)
            }
        });
        let both = if self.is_from_original_run { [Some(self), other] } else { [other, Some(self)] };
        // If one bar says what the requester does with the votes, the other bar must do so too.
        let has_note = both.iter().flatten().any(|one| !one.votes_bar.outcome_note.en.is_empty());
        let votes_bar = |Self { votes_bar, next_round_title, .. }| {
            if has_note && votes_bar.outcome_note.en.is_empty() {
                VotesBar { outcome_note: next_round_title, ..votes_bar }
            } else {
                votes_bar
            }
        };
        DecidingRound { bars: both.map(|one| one.map(votes_bar)) }
    }
}

impl RoundsWindow<'_> {
    pub(super) fn round_key(&self, round: &Round) -> RoundKey {
        let kind = round.kind.map(|kind| kind.heading.en);
        let requester = round.requester().filter(|_| !round.is_all_to_all());
        RoundKey {
            kind,
            requester,
            identifying_args_and_log_index: (round.key(), round.log_index),
            started_at: self.run.record_time(round.start_record),
        }
    }

    /// Finds the counterpart of a round from another run. It must have the same kind and requester, and either the
    /// same subject or the same start time. With `allow_other_requester`, the same kind and subject are enough, as
    /// for two candidates in one term.
    pub(super) fn find_counterpart(&self, key: RoundKey, allow_other_requester: bool) -> Option<&Round> {
        let distance = |round: &Round| {
            let own = self.round_key(round);
            let (is_asker, is_subject) = (
                own.requester == key.requester,
                own.identifying_args_and_log_index == key.identifying_args_and_log_index,
            );
            let fits = is_asker && (is_subject || own.started_at == key.started_at)
                || is_subject && allow_other_requester && round.log_index.is_none();
            (own.kind == key.kind && own.kind.is_some() && fits).then(|| {
                (!is_asker, own.started_at != key.started_at, own.started_at.0.abs_diff(key.started_at.0))
            })
        };
        self.rounds_and_messages
            .rounds
            .iter()
            .filter_map(|round| Some((distance(round)?, round)))
            .min_by_key(|(distance, _)| *distance)
            .map(|(_, round)| round)
    }

    /// Builds a text in every language, using the sequence diagram's wording but node IDs instead of names.
    pub(super) fn localized_text(&self, make: &dyn Fn(&SequenceFormatter<'_>) -> String) -> LocalizedText {
        LocalizedText::each(|lang: Lang| {
            let mut words = SceneFormatter::new(self.run.cluster, &self.run.layout, lang);
            words.names = Names::default();
            make(&SequenceFormatter::new(&words, &self.rounds_and_messages))
        })
    }

    pub(super) fn round_title(&self, round: &Round) -> LocalizedText {
        self.localized_text(&|texts| texts.round_title(round))
    }

    /// Returns the short sequence-diagram annotation, such as "steps down", for a protocol rule applied in the same
    /// event as the trace record at index `record`.
    fn protocol_rule_annotation(&self, record: Option<usize>) -> LocalizedText {
        let trace = self.run.cluster.trace();
        let Some(event) = record.map(|record| trace.event_of(record)) else {
            return LocalizedText::default();
        };
        let spec = self.run.cluster.spec();
        let mut records = trace.records_until(event.saturating_sub(1))..trace.records_until(event);
        let noted = records.find_map(|index| {
            let rule = self.run.record(index).rule()?;
            spec.rule_note(spec.rules.get(usize::from(rule.code))?.name).map(|_| (index, rule))
        });
        let text = |(index, rule)| {
            self.localized_text(&|texts| {
                texts.rule_note(self.run.record(index).node, rule, index).unwrap_or_default()
            })
        };
        noted.map(text).unwrap_or_default()
    }

    /// Returns when a round that is still open at the end of this trace window is won, if it is.
    fn won_later_at(&self, round: &Round) -> Option<Time> {
        self.run
            .read_rounds_around(self.period(round).1)
            .rounds_and_messages
            .rounds
            .iter()
            .find(|own| own.start_record == round.start_record && own.is_won())
            .and_then(|own| own.tally()?.end_record)
            .map(|end| self.run.record_time(end))
    }

    /// Builds the votes bar and key of a round, or returns `None` if the round has no tally.
    pub(super) fn explained_round(&self, round: &Round) -> Option<ExplainedRound> {
        let (tally, counted) = (round.tally()?, self.counted_voters(round));
        // The bar of a failed round blames the same disks as the text that explains it.
        let waits_for_disk = |node: NodeId| {
            !round.is_won()
                && self
                    .missing_vote_reason(round, node, VoterResponse::Waiting)
                    .fault()
                    .is_some_and(|fault| fault.kind == FaultType::DiskStall { node })
        };
        let share = |(node, answer, is_reply): (NodeId, VoterResponse, bool)| {
            // The voter is up, but its reply arrives after the requester has gone down.
            let answer = if is_reply && answer == VoterResponse::Down { VoterResponse::Late } else { answer };
            let answer = if counted.contains(node) {
                VoterResponse::Yes
            } else if answer == VoterResponse::Waiting && waits_for_disk(node) {
                VoterResponse::DiskStalled
            } else {
                answer
            };
            let reply = self.messages(round).rfind(|one| {
                one.from == node && matches!(one.role, MessageRole::Grant | MessageRole::Refusal)
            });
            let arrival = reply
                .filter(|_| matches!(answer, VoterResponse::Yes | VoterResponse::No))
                .and_then(|reply| self.rounds_and_messages.messages[reply.request?].end_record);
            VoterSegment {
                node,
                votes: tally.count.weight_of(node),
                answer,
                reply_note: self.protocol_rule_annotation(arrival),
            }
        };
        let answers = self.rounds_and_messages.voter_responses(round, self.run.cluster).into_iter();
        let mut segments: Vec<VoterSegment> =
            answers.filter(|(node, ..)| tally.count.voters.or(counted).contains(*node)).map(share).collect();
        segments.sort_by_cached_key(|share| share.answer as u64);
        let is_won = tally.result == RoundResult::Won;
        let (node, VoteCount { votes, total, needed, .. }) = (tally.node, &tally.count);
        let won_later_at = if tally.end_record.is_none() { self.won_later_at(round) } else { None };
        let summary = match tally.end_record.map(|end| self.run.record(end).kind) {
            _ if is_won => self.localized_text(&|texts| texts.tally_summary(round)),
            Some(RecordKind::Crash) => {
                words!("{node} crashes ✗", node)
            }
            None if won_later_at.is_some() => {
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
        let follows = |next_round_title: &&Round| {
            is_won
                && next_round_title.start_record > round.start_record
                && Some(event(next_round_title.start_record)) == tally.end_record.map(event)
        };
        let next_round_title = self
            .rounds_and_messages
            .rounds
            .iter()
            .find(follows)
            .map(|next_round_title| self.round_title(next_round_title))
            .unwrap_or_default();
        let votes_bar = VotesBar {
            title: self.round_title(round),
            requester: tally.node,
            start_record: round.start_record,
            period: self.period(round),
            segments,
            votes_needed: tally.count.needed,
            is_won,
            summary,
            outcome_note: self.protocol_rule_annotation(tally.end_record.filter(|_| is_won)),
        };
        Some(ExplainedRound {
            key: self.round_key(round),
            votes_bar,
            next_round_title,
            won_later_at,
            is_from_original_run: self.run.is_original,
        })
    }
}
