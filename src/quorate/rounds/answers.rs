//! Determines the outcome of a round for each voter.

use super::declarations::NamedArgs;
use super::{MessageRole, Round, RoundMessage, Rounds};
use crate::model::{NodeId, NodeSet};
use crate::sim::{LossReason, SimulatedRun};

/// How a voter responded in a round, or why no response arrived.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoterResponse {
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

impl VoterResponse {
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

    pub(crate) const fn from_loss(loss: LossReason) -> Self {
        match loss {
            LossReason::Down => Self::Down,
            LossReason::Cut => Self::Cut,
            LossReason::Chance | LossReason::Broken | LossReason::Hand => Self::Lost,
        }
    }
}

impl Rounds {
    /// Returns the response of each node that can vote in a round or was sent a request, in node order. The flag is
    /// true if the reply was lost rather than the request.
    #[must_use]
    pub fn voter_responses(
        &self,
        round: &Round,
        run: &dyn SimulatedRun,
    ) -> Vec<(NodeId, VoterResponse, bool)> {
        let (trace, spec, tally) = (run.trace(), run.spec(), round.tally());
        let end = self.last_record(round);
        let mut answers: Vec<Option<(VoterResponse, bool)>> = vec![None; self.crashes.len()];
        let mut asked_at = vec![round.start_record; self.crashes.len()];
        let mut has_request = NodeSet::EMPTY;
        let is_vote = round.has_broadcast_votes();
        let receiver = tally.map(|tally| tally.node).or(round.requester());
        for message in self.messages_of(round) {
            let is_reply = is_vote || message.role != MessageRole::Request;
            if message.role == MessageRole::Copy
                || is_reply && receiver.is_some_and(|node| node != message.to)
            {
                continue;
            }
            let voter = if is_reply { message.from } else { message.to };
            let answer = match (message.loss_reason(trace), message.end_record) {
                (Some(loss), _) => VoterResponse::from_loss(loss),
                (None, None) => {
                    // A reply in flight arrives even if its sender has crashed since.
                    if is_reply {
                        asked_at[voter.index()] = usize::MAX;
                    }
                    VoterResponse::Waiting
                }
                _ if message.role == MessageRole::Refusal || is_vote && message.says_no(spec) => {
                    VoterResponse::No
                }
                _ if tally.is_none() => VoterResponse::Yes,
                (None, Some(arrival)) if is_reply && arrival > end && acknowledges(message, round, run) => {
                    VoterResponse::Late
                }
                (None, Some(arrival)) => {
                    asked_at[voter.index()] = arrival;
                    has_request.insert(voter);
                    VoterResponse::Waiting
                }
            };
            // The last attempt determines the response. However, a late vote is final, and a pending retry does not
            // replace a rejection.
            let known = answers[voter.index()].map(|(known, _)| known);
            let stays = known == Some(VoterResponse::Late)
                || answer == VoterResponse::Waiting
                    && known.is_some_and(|known| known == VoterResponse::No || tally.is_none());
            if !stays {
                answers[voter.index()] =
                    Some((answer, is_reply && !is_vote && message.loss_reason(trace).is_some()));
            }
        }
        let (yes, voters) = tally
            .map_or((NodeSet::EMPTY, NodeSet::EMPTY), |tally| (tally.count.granted_by, tally.count.voters));
        let waits_for_disk = |node: NodeId| {
            // A broadcast vote and the requester's own vote need no request.
            (has_request.contains(node) || is_vote || receiver == Some(node))
                && asked_at[node.index()] <= end
                && trace.records().get(end).is_some_and(|last| run.has_stalled_writes(node, last.at()))
        };
        let answer = |node: NodeId| {
            let known =
                answers[node.index()].or(voters.contains(node).then_some((VoterResponse::Waiting, false)));
            Some(match known {
                _ if yes.contains(node) => (node, VoterResponse::Yes, false),
                Some((VoterResponse::Waiting, _)) if self.is_down(node, asked_at[node.index()], end) => {
                    (node, VoterResponse::Down, false)
                }
                Some((VoterResponse::Waiting, _)) if waits_for_disk(node) => {
                    (node, VoterResponse::DiskStalled, false)
                }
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
pub(crate) fn acknowledges(reply: &RoundMessage, round: &Round, run: &dyn SimulatedRun) -> bool {
    let index =
        round.kind.and_then(|kind| NamedArgs::from_message(run.spec(), reply.contents).log_index(kind));
    index.is_none() || index >= round.log_index
}
