//! Chooses a voting round of each of two runs, and builds their votes bars. Each bar is measured in its own run, and is
//! read to the end of its round, so a round that is only late is shown as won.

use super::run::{RoundsWindow, RunExplainer};
use crate::explain::{Focus, Subject};
use crate::model::{Lang, NodeId, NodeSet, Span, Text, Time, said};
use crate::rounds::{Round, RoundResult, VoterResponse};
use crate::scenario::LocalizedText;
use crate::wording::ms;
use std::cmp::Reverse;

/// The maximum number of rounds that are compared with the other run.
const COMPARED_MAX: usize = 200;
/// A round counts as held up if it takes this many times as long as its counterpart.
const HELD_UP_FACTOR: u64 = 3;

/// The data for a bar chart of one voting round: each voter's weight and response, and the quorum threshold.
#[derive(Clone, Debug, PartialEq)]
pub struct VotesBar {
    /// The voting round's display title, such as "Election, term 2".
    pub title: LocalizedText,
    /// The node that counts the votes.
    pub requester: NodeId,
    /// The index of the trace record that starts the round.
    pub start_record: usize,
    /// The start and end times of the round. An open round ends where the trace was read to.
    pub period: (Time, Time),
    /// One segment for each voter. Voters whose votes were counted come first.
    pub segments: Vec<VoterSegment>,
    /// The votes that were counted, and those of all voters.
    pub votes: (u32, u32),
    /// The number of votes needed to win the round, or `None` if a written rule decides whose votes are needed.
    pub votes_needed: Option<u32>,
    /// How the round ends.
    pub result: RoundResult,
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

impl VoterSegment {
    /// Returns what became of the vote, in a word or two.
    #[must_use]
    pub const fn outcome(&self) -> Text {
        match self.answer {
            VoterResponse::Yes => text!("counted"),
            VoterResponse::Late => text!("late"),
            VoterResponse::No => text!("says no"),
            VoterResponse::Down => text!("down"),
            VoterResponse::Cut => text!("cut off"),
            VoterResponse::Lost => text!("lost"),
            VoterResponse::DiskStalled => text!("disk stalled"),
            VoterResponse::Waiting => text!("no reply"),
        }
    }

    /// Returns whether something keeps the vote from being counted, however long the round waits.
    #[must_use]
    pub const fn is_blocked(&self) -> bool {
        !matches!(self.answer, VoterResponse::Yes | VoterResponse::Late | VoterResponse::Waiting)
    }
}

impl VotesBar {
    /// Returns the time from the start of the round to its end.
    #[must_use]
    pub fn length(&self) -> Span {
        self.period.1 - self.period.0
    }

    /// Returns the round's title with its start and the node that counts.
    #[must_use]
    pub fn heading(&self, lang: Lang) -> String {
        said!(
            lang,
            "“{title}” at {ms} ms, counted by {node}",
            title = self.title,
            node = self.requester,
            ms = ms(Span(self.period.0.0))
        )
    }

    /// Returns the count and the result, such as "2 of 5 ✗".
    #[must_use]
    pub fn summary(&self, lang: Lang) -> String {
        let text = match self.result {
            RoundResult::Won => text!("{votes} of {total} ✓"),
            RoundResult::Refused | RoundResult::Abandoned => text!("{votes} of {total} ✗"),
            RoundResult::Open => text!("{votes} of {total} so far"),
        };
        text.with(lang, &[("votes", &self.votes.0), ("total", &self.votes.1)])
    }

    /// Returns the bar as text.
    #[must_use]
    pub fn describe(&self, lang: Lang) -> String {
        let (marks, is_weighted) = (lang.marks(), self.segments.iter().any(|one| one.votes != 1));
        let groups = self.segments.chunk_by(|one, next| one.answer == next.answer).map(|group| {
            let name = |one: &VoterSegment| {
                if is_weighted { format!("{} ({})", one.node, one.votes) } else { one.node.to_string() }
            };
            [
                group[0].outcome().get(lang),
                marks.colon,
                &Vec::from_iter(group.iter().map(name)).join(marks.list),
            ]
            .concat()
        });
        let needed = self.votes_needed.map(|needed| said!(lang, "needed: {needed}", needed));
        said!(
            lang,
            "{heading}: {summary} after {time} ({voters}).",
            heading = self.heading(lang),
            summary = self.summary(lang),
            time = crate::critical_path::format_length(self.length()),
            voters = Vec::from_iter(needed.into_iter().chain(groups)).join(marks.semicolon)
        )
    }
}

/// How clearly two bars differ, from the most to the least.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Contrast {
    /// Only one of the rounds is won in good time, and the other fails or is held up.
    Decisive,
    /// Both are won, although a voter is blocked.
    BlockedVoter,
    /// Both are won, with other weights, thresholds or voters.
    Count,
    /// The weights or thresholds differ, but they do not decide the result.
    Undecided,
}

fn contrast([one, other]: &[VotesBar; 2], is_about_votes: bool) -> Option<Contrast> {
    let nodes = |bar: &VotesBar, is_wanted: fn(&VoterSegment) -> bool| -> NodeSet {
        bar.segments.iter().filter(|own| is_wanted(own)).map(|own| own.node).collect()
    };
    let [blocked, counted] =
        [VoterSegment::is_blocked, |own: &VoterSegment| own.answer == VoterResponse::Yes]
            .map(|is_wanted: fn(&VoterSegment) -> bool| [one, other].map(|bar| nodes(bar, is_wanted)));
    let beats = |winner: &VotesBar, loser: &VotesBar| {
        let is_held_up =
            is_about_votes && loser.length().0 > HELD_UP_FACTOR * winner.length().0.max(Span::ms(2).0);
        let lacks_voter = loser.segments.iter().any(|own| own.is_blocked() && own.node != loser.requester);
        // An edit of votes also shifts the times of rounds, so another one may be open when its requester crashes.
        let is_cut_short = !is_about_votes && loser.result != RoundResult::Open;
        winner.result == RoundResult::Won
            && (is_held_up || loser.result != RoundResult::Won && (lacks_voter || is_cut_short))
    };
    let has_other_rule = (one.votes.1, one.votes_needed) != (other.votes.1, other.votes_needed);
    if beats(one, other) || beats(other, one) {
        Some(Contrast::Decisive)
    } else if one.result != RoundResult::Won || other.result != RoundResult::Won {
        has_other_rule.then_some(Contrast::Undecided)
    } else if blocked[0] != blocked[1] || has_other_rule && !blocked[0].is_empty() {
        Some(Contrast::BlockedVoter)
    } else {
        (has_other_rule || one.votes != other.votes || counted[0] != counted[1]).then_some(Contrast::Count)
    }
}

/// Returns the bars of the original and of the edited run that differ most clearly while the headline's subject is
/// decided. If a request, an outage or the result waits for that round, also returns its end in the edited run.
pub(super) fn pair_rounds(
    runs: [&RunExplainer<'_>; 2],
    focus: Option<&Focus>,
    is_about_votes: bool,
) -> Option<([VotesBar; 2], Option<Time>)> {
    let side = usize::from(focus.is_none_or(|focus| !focus.is_of_original));
    let (end, parted) =
        (runs[side].summary.end, runs[0].cluster.trace().first_difference_time(runs[1].cluster.trace()));
    let waiting = focus.and_then(|focus| match &focus.subject {
        Subject::Loss(one) | Subject::Request(one) | Subject::Reply(one) => {
            Some((one.operation.called, one.ended_at().unwrap_or(end)))
        }
        Subject::Outage(period) => Some((
            runs[side].summary.outages.iter().find(|own| own.covers(period.from))?.start_time(),
            period.until,
        )),
        Subject::Violation
        | Subject::Result
        | Subject::Point(_)
        | Subject::Takeover(_)
        | Subject::Rules(..) => None,
    });
    let (from, until) =
        waiting.unwrap_or((parted.unwrap_or_default(), focus.and_then(|focus| focus.at).unwrap_or(end)));
    let windows = runs.map(|run| run.read_rounds(from, run.summary.end));
    let (own, other) = (&windows[side], &windows[1 - side]);
    let rounds = own.all.rounds.iter().filter(|round| round.tally().is_some() && own.period(round).1 >= from);
    let pairs = rounds.take(COMPARED_MAX).filter_map(|round| {
        let (counterpart, is_same_round) = other.counterpart(round, own.period(round).0)?;
        let mut rounds = [counterpart, round];
        rounds.rotate_left(1 - side);
        let bars = [windows[0].votes_bar(rounds[0])?, windows[1].votes_bar(rounds[1])?];
        let (contrast, is_later) = (contrast(&bars, is_about_votes)?, own.period(round).0 > until);
        // After an edit of timing, other voters are counted by chance.
        (is_about_votes || contrast < Contrast::Count && !is_later && is_same_round).then_some((
            (is_later, contrast, !is_same_round),
            rounds,
            bars,
        ))
    });
    // Of equally clear rounds, the one closest to a violation says the most about it.
    let is_violation = focus.is_some_and(|focus| focus.subject == Subject::Violation);
    let ((is_later, contrast, _), rounds, mut bars) =
        pairs.min_by_key(|(rank @ (is_later, ..), rounds, _)| {
            (*rank, (is_violation && !is_later).then_some(Reverse(rounds[side].start_record)))
        })?;
    for ((bar, window), round) in bars.iter_mut().zip(&windows).zip(rounds) {
        bar.title = window.round_title(round);
    }
    let is_awaited = focus.is_some_and(|focus| {
        matches!(focus.subject, Subject::Request(_) | Subject::Outage(_) | Subject::Result)
    });
    let decided_at = match bars[1].result {
        _ if is_later || contrast != Contrast::Decisive || !is_awaited => None,
        RoundResult::Won | RoundResult::Refused => Some(bars[1].period.1),
        // The step that abandons a round already begins the next one.
        RoundResult::Abandoned => Some(Time(bars[1].period.1.0.saturating_sub(1))),
        RoundResult::Open => None,
    };
    Some((bars, decided_at))
}

impl RoundsWindow<'_> {
    /// Returns the round of the same kind that is most like a round of another run, and whether it has the same requester
    /// and subject, such as the term and the log index.
    fn counterpart(&self, round: &Round, start: Time) -> Option<(&Round, bool)> {
        let kind = |round: &Round| round.kind.map(|kind| kind.requests);
        let requester = |round: &Round| round.requester().filter(|_| !round.is_all_to_all());
        let differences = |own: &Round| {
            ((own.key(), own.log_index) != (round.key(), round.log_index), requester(own) != requester(round))
        };
        let alike = self.all.rounds.iter().filter(|own| own.tally().is_some() && kind(own) == kind(round));
        let best = alike.min_by_key(|own| {
            let distance = self.run.record_time(own.start_record).0.abs_diff(start.0);
            // Rounds that begin at the same moment correspond, whatever their numbers.
            (distance > 0 || differences(own).1, differences(own), distance)
        })?;
        Some((best, differences(best) == (false, false)))
    }

    /// Builds the bar of a round, without its title.
    fn votes_bar(&self, round: &Round) -> Option<VotesBar> {
        let (tally, counted) = (round.tally()?, self.counted_voters(round));
        // A round that is won during a joint change has two quorums, which one bar cannot show.
        let (from, until) = self.period(round);
        let paths =
            self.run.cluster.write_paths().iter().filter(|own| own.node == tally.node && own.at <= until);
        let during =
            paths.clone().filter(|own| own.at >= from).chain(paths.clone().rfind(|own| own.at < from));
        during.into_iter().all(|own| own.rule.next().is_none() || !round.is_won()).then_some(())?;
        let segment = |(node, answer, is_reply): (NodeId, VoterResponse, bool)| {
            // The voter may be up, although its reply arrives after the requester has gone down.
            let answer = if is_reply && answer == VoterResponse::Down { VoterResponse::Lost } else { answer };
            let answer = if counted.contains(node) { VoterResponse::Yes } else { answer };
            VoterSegment { node, votes: tally.count.weight_of(node), answer }
        };
        let answers = self.all.voter_responses(round, self.run.cluster).into_iter();
        let mut segments = Vec::from_iter(
            answers.filter(|(node, ..)| tally.count.voters.or(counted).contains(*node)).map(segment),
        );
        segments.sort_by_cached_key(|segment| segment.answer as u64);
        Some(VotesBar {
            title: LocalizedText::default(),
            requester: tally.node,
            start_record: round.start_record,
            period: (from, until),
            segments,
            votes: (tally.count.votes, tally.count.total),
            votes_needed: self.has_threshold().then_some(tally.count.needed),
            result: tally.result,
        })
    }
}
