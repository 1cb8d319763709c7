//! Builds the votes bars that show a round which only one of two runs wins.

use super::pair::RoundPairs;
use super::reason::RoundName;
use super::run::RoundsWindow;
use crate::model::{NodeId, Time};
use crate::rounds::{Round, VoterResponse};
use crate::scenario::LocalizedText;
use crate::wording::votes;

/// The voting round that caused a difference between two runs.
#[derive(Clone, Debug, PartialEq)]
pub struct DecidingRound {
    /// The round's votes in the original run and in the edited run. Exactly one of them is won.
    pub bars: [VotesBar; 2],
}

/// The data for a bar chart of one voting round: each voter's weight and response, and the quorum threshold.
#[derive(Clone, Debug, PartialEq)]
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
    /// A short caption for the vote count, such as "2 of 5 ✗".
    pub summary: LocalizedText,
}

/// One voter's segment in the bar chart of a voting round.
#[derive(Clone, Debug, PartialEq)]
pub struct VoterSegment {
    /// The voter.
    pub node: NodeId,
    /// The voter's weight.
    pub votes: u32,
    /// The outcome of the request to this voter.
    pub answer: VoterResponse,
}

impl RoundPairs<'_> {
    /// Returns the bars of a round, unless both runs have the same result.
    pub(super) fn deciding_round(&self, name: &RoundName) -> Option<DecidingRound> {
        let [before, now] =
            [&self.original, &self.edited].map(|window| window.votes_bar(window.find(name.key)?));
        Some([before?, now?])
            .filter(|[before, now]| before.is_won != now.is_won && before.requester == now.requester)
            .map(|bars| DecidingRound { bars })
    }
}

impl RoundsWindow<'_> {
    fn votes_bar(&self, round: &Round) -> Option<VotesBar> {
        let (tally, counted, is_won) = (round.tally()?, self.counted_voters(round), round.is_won());
        let segment = |(node, answer, is_reply): (NodeId, VoterResponse, bool)| {
            // The voter may be up, although its reply arrives after the requester has gone down.
            let answer = if is_reply && answer == VoterResponse::Down { VoterResponse::Late } else { answer };
            let answer = if counted.contains(node) { VoterResponse::Yes } else { answer };
            VoterSegment { node, votes: tally.count.weight_of(node), answer }
        };
        let answers = self.all.voter_responses(round, self.run.cluster).into_iter();
        let mut segments = Vec::from_iter(
            answers.filter(|(node, ..)| tally.count.voters.or(counted).contains(*node)).map(segment),
        );
        segments.sort_by_cached_key(|segment| segment.answer as u64);
        Some(VotesBar {
            title: self.round_title(round),
            requester: tally.node,
            start_record: round.start_record,
            period: self.period(round),
            segments,
            votes_needed: tally.count.needed,
            is_won,
            summary: LocalizedText::each(|lang| {
                votes::result(tally.count.votes, tally.count.total, is_won, lang)
            }),
        })
    }
}
