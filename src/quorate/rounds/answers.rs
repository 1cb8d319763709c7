//! Determines the outcome of a round for each voter.

use super::vocabulary::Facts;
use super::{Message, Part, Round, Rounds};
use crate::model::{NodeId, NodeSet, Tone};
use crate::sim::{Cluster, FaultSpec, Loss};

/// How a voter responded in a round, or why no response arrived.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Answer {
    /// The vote was counted. In a round without a tally, the node received the request and did not reject it.
    Yes,
    /// The vote arrived after the round had ended.
    Late,
    /// The voter rejected the request.
    No,
    /// The voter was down, or the requester was down when the reply arrived.
    Down,
    /// The request or the reply was dropped because the link was cut.
    Cut,
    /// The request or the reply was lost in another way.
    Lost,
    /// No reply has arrived yet.
    Waiting,
    /// The voter had not replied, and its disk was stalled.
    DiskStalled,
}

impl Answer {
    /// Returns the name used in JSON.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Yes => "yes",
            Self::Late => "late",
            Self::No => "no",
            Self::Down => "down",
            Self::Cut => "cut",
            Self::Lost => "lost",
            Self::Waiting => "waiting",
            Self::DiskStalled => "disk-stalled",
        }
    }

    pub(crate) const fn of_loss(loss: Loss) -> Self {
        match loss {
            Loss::Down => Self::Down,
            Loss::Cut => Self::Cut,
            Loss::Chance | Loss::Broken | Loss::Hand => Self::Lost,
        }
    }
}

impl Rounds {
    /// Returns the response of each node that can vote in a round or was sent a request, in node order. The flag is
    /// true if the reply was lost rather than the request.
    #[must_use]
    pub fn answers(&self, round: &Round, run: &dyn Cluster) -> Vec<(NodeId, Answer, bool)> {
        let (trace, spec, tally) = (run.trace(), run.spec(), round.tally());
        let end = self.last_record(round);
        let mut answers: Vec<Option<(Answer, bool)>> = vec![None; self.crashes.len()];
        let mut asked_at = vec![round.start; self.crashes.len()];
        let is_vote = round.has_broadcast_votes();
        let receiver = tally.map(|tally| tally.node).or(round.asker());
        for message in round.messages.iter().map(|message| &self.messages[*message]) {
            let is_reply = is_vote || message.part != Part::Request;
            if message.part == Part::Copy || is_reply && receiver.is_some_and(|node| node != message.to) {
                continue;
            }
            let voter = if is_reply { message.from } else { message.to };
            let says_no = || is_vote && spec.messages[usize::from(message.fact.code)].tone == Tone::No;
            let answer = match (message.loss(trace), message.end) {
                (Some(loss), _) => Answer::of_loss(loss),
                (None, None) => {
                    // A reply in flight arrives even if its sender has crashed since.
                    if is_reply {
                        asked_at[voter.index()] = usize::MAX;
                    }
                    Answer::Waiting
                }
                _ if message.part == Part::Refusal || says_no() => Answer::No,
                _ if tally.is_none() => Answer::Yes,
                (None, Some(arrival)) if is_reply && arrival > end && acknowledges(message, round, run) => {
                    Answer::Late
                }
                (None, Some(arrival)) => {
                    asked_at[voter.index()] = arrival;
                    Answer::Waiting
                }
            };
            // The last attempt determines the response. However, a late vote is final, and a pending retry does not
            // replace a rejection.
            let known = answers[voter.index()].map(|(known, _)| known);
            let stays = known == Some(Answer::Late)
                || answer == Answer::Waiting
                    && known.is_some_and(|known| known == Answer::No || tally.is_none());
            if !stays {
                answers[voter.index()] =
                    Some((answer, is_reply && !is_vote && message.loss(trace).is_some()));
            }
        }
        let (yes, voters) =
            tally.map_or((NodeSet::EMPTY, NodeSet::EMPTY), |tally| (tally.count.yes, tally.count.voters));
        let waits_for_disk = |node: NodeId| {
            let stalls = |fault: &FaultSpec| {
                trace.records().get(end).is_some_and(|last| fault.stalls_disk(node, last.at()))
            };
            asked_at[node.index()] <= end && run.faults().iter().any(stalls)
        };
        let answer = |node: NodeId| {
            let known = answers[node.index()].or(voters.contains(node).then_some((Answer::Waiting, false)));
            Some(match known {
                _ if yes.contains(node) => (node, Answer::Yes, false),
                Some((Answer::Waiting, _)) if self.is_down(node, asked_at[node.index()], end) => {
                    (node, Answer::Down, false)
                }
                Some((Answer::Waiting, _)) if waits_for_disk(node) => (node, Answer::DiskStalled, false),
                known => (node, known?.0, known?.1),
            })
        };
        NodeId::all(answers.len()).filter_map(answer).collect()
    }

    /// Returns whether a node is down at any trace record from `from` to `until`.
    fn is_down(&self, node: NodeId, from: usize, until: usize) -> bool {
        let crashes = &self.crashes[node.index()];
        let before = crashes.partition_point(|(record, _)| *record <= from);
        let since = crashes[before.saturating_sub(1)..].iter().take_while(|(record, _)| *record <= until);
        from <= until && since.into_iter().any(|(_, is_down)| *is_down)
    }
}

/// Returns whether a reply acknowledges the log entry of its round, rather than only earlier entries.
pub(crate) fn acknowledges(reply: &Message, round: &Round, run: &dyn Cluster) -> bool {
    let index = round.kind.and_then(|kind| Facts::of_message(run.spec(), reply.fact).index(kind));
    index.is_none() || index >= round.index
}
