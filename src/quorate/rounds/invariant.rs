//! States how a tally agrees with its answers, in any range of a trace.
//!
//! 1. It needs at least one vote.
//! 2. Its votes are the weight of the nodes in `granted_by`, which are those whose response is "yes".
//! 3. It has the votes that it needs if it is won, and fewer if it is open.
//! 4. It includes the node's own vote if the node counts that without a message.
//!
//! A tally shows the count that its node acted on, which leads to three exemptions:
//!
//! - A flaw that counts a vote twice, counts heads or lowers the threshold may violate 2 and 3.
//! - Once dynamic voting has gathered all reports, it counts the votes that the nodes hold in an earlier primary
//!   component. These are not the weight of `granted_by`.
//! - A node that has a twin may violate 3, because it also receives the replies to the other instance's requests.

use super::{MessageRole, Round, RoundResult, Rounds, Tally, VoterResponse};
use crate::model::rounds::RequiredReplies;
use crate::model::{MessageTone, NodeSet};
use crate::sim::SimulatedRun;

impl Rounds {
    /// Removes the tallies of nodes that are not waiting for votes, or whose votes precede the range.
    pub(super) fn drop_tallies_without_count(&mut self) {
        for round in &mut self.rounds {
            let is_signed = round.has_broadcast_votes();
            // If no rule opens the round, its first request in the range may be a retry.
            let may_be_partial =
                self.records.start > 0 && round.kind.is_some_and(|kind| kind.round_start_rules.is_empty());
            round.tallies.retain(|Tally { result, count, .. }| match (result, count.votes >= count.needed) {
                // The node has stopped waiting for replicas, or its requests still wait for the disk.
                _ if count.needed == 0 => false,
                (RoundResult::Won, has_enough) => has_enough || is_signed || !may_be_partial,
                // The node holds a quorum, but lacks the proposal or an earlier slot, or is not the new primary.
                (RoundResult::Open | RoundResult::Abandoned | RoundResult::Refused, has_enough) => {
                    !(is_signed && has_enough)
                }
            });
        }
    }

    /// Returns the part of the invariant that a tally violates, if any. It does not exempt flaws.
    #[must_use]
    pub fn violated_invariant(
        &self,
        round: &Round,
        tally: &Tally,
        run: &dyn SimulatedRun,
    ) -> Option<&'static str> {
        let (kind, count) = (round.kind?, &tally.count);
        let weight: u32 = count.granted_by.iter().map(|node| count.weight_of(node)).sum();
        let is_reweighed =
            kind.required_replies == RequiredReplies::PrimaryComponent && tally.end_record.is_some();
        let responses = self.voter_responses(round, run).into_iter();
        let yes: NodeSet = responses.filter(|own| own.1 == VoterResponse::Yes).map(|own| own.0).collect();
        let is_shown = round.tally().is_some_and(|shown| shown.node == tally.node);
        let has_enough = count.votes >= count.needed;
        let has_twin = run.rule().liars().contains(tally.node);
        // Another value may have more votes than the node's own if it has voted nil, or if some node lies.
        let is_honest = run.rule().liars().is_empty() && run.trace().lies().is_empty();
        let has_voted = !round.is_all_to_all()
            || is_honest
                && round.messages.iter().map(|id| &self.messages[*id]).any(|vote| {
                    (vote.from, vote.role) == (tally.node, MessageRole::Request)
                        && tally.end_record.is_none_or(|end| vote.send_record < end)
                        && run.spec().messages[usize::from(vote.contents.code)].tone != MessageTone::No
                });
        let counts_itself = kind.counts_own_vote && has_voted && count.voters.contains(tally.node);
        let parts = [
            (count.needed > 0, "it needs votes"),
            (count.votes == weight || is_reweighed, "its votes are the weight of its voters"),
            (!is_shown || yes == count.granted_by, "its voters are those that answer yes"),
            (tally.result != RoundResult::Won || has_enough || has_twin, "it is won with enough votes"),
            (tally.result != RoundResult::Open || !has_enough || has_twin, "it is open with too few votes"),
            (!counts_itself || count.granted_by.contains(tally.node), "it includes the node's own vote"),
        ];
        parts.into_iter().find(|(holds, _)| !holds).map(|(_, part)| part)
    }
}
