//! Single-replica invariants. They hold after every step, regardless of received messages and enabled flaws.

use super::store::Durable;
use super::{COMMIT, Config, PREPARE, Pbft};
use crate::model::{Index, NodeId, SignedVote};
use std::collections::BTreeSet;

impl Pbft {
    /// Panics if an invariant is violated, which indicates a bug in this module.
    pub(super) fn assert_invariants(&self, me: NodeId, config: &Config) {
        self.assert_vote_invariants(me, config);
        self.assert_view_invariants(me, config);
    }

    fn assert_vote_invariants(&self, me: NodeId, config: &Config) {
        let Durable { view, is_changing_view, signed_votes, prepared, stable_checkpoint, .. } = &self.disk;
        let steps: BTreeSet<_> = signed_votes.iter().map(SignedVote::step).collect();
        assert!(steps.len() == signed_votes.len(), "signs twice in a step");
        assert!(signed_votes.is_sorted_by_key(|vote| vote.round), "signs in a view that it has left");
        for vote in signed_votes {
            let has_begun = vote.round < *view || vote.round == *view && !is_changing_view;
            assert!(has_begun, "signs in a view that has not begun");
            assert!(
                *stable_checkpoint < vote.slot && vote.slot <= self.high_watermark(config),
                "signs outside the water marks"
            );
            let covers = |own: &SignedVote| own.round > vote.round || own.joins(&as_prepare(vote));
            assert!(
                usize::from(vote.phase) != COMMIT || prepared.get(&vote.slot).is_some_and(covers),
                "commits without a prepared certificate on disk"
            );
            assert!(
                self.votes.signers(vote.slot, |own| own == vote).contains(me),
                "does not count its own vote"
            );
        }
        assert!(
            prepared.values().all(|vote| signed_votes.contains(vote)),
            "is prepared for what it has not signed"
        );
        assert!(
            self.votes.votes_after(Index(0)).first().is_none_or(|(vote, _)| vote.slot > *stable_checkpoint),
            "keeps votes from before the stable checkpoint"
        );
    }

    fn assert_view_invariants(&self, me: NodeId, config: &Config) {
        let Durable { view, is_changing_view, new_view, stable_checkpoint, .. } = &self.disk;
        assert!(self.is_primary == (config.primary(*view) == me), "is wrong about being the primary");
        assert!(
            !is_changing_view || self.view_changes.get(&me).is_some_and(|own| own.view == *view),
            "does not count its own view change"
        );
        assert!(
            new_view.as_ref().map(|new_view| new_view.view)
                == (*view > 0 && !is_changing_view).then_some(*view),
            "is in a view without its new-view message"
        );
        for (n, command) in new_view
            .iter()
            .flat_map(|new_view| new_view.carried_over_requests(config))
            .filter(|(n, _)| n > stable_checkpoint)
        {
            assert!(
                self.own_vote(n, PREPARE).is_some_and(|own| own.command == Some(command)),
                "has not prepared what the new view carries over"
            );
        }
    }
}

/// Returns the prepare vote with the same request, sequence number and view as `vote`.
fn as_prepare(vote: &SignedVote) -> SignedVote {
    SignedVote::new(vote.slot, vote.round, PREPARE as u8, vote.command)
}
