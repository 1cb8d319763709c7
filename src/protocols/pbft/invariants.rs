//! Single-replica invariants. They hold after every step, regardless of received messages and enabled flaws.

use super::store::Durable;
use super::{COMMIT, Config, PREPARE, Pbft};
use crate::model::{Index, NodeId, SignedVote};
use std::collections::BTreeSet;

impl Pbft {
    /// Panics if an invariant is violated, which indicates a bug in this module.
    pub(super) fn invariants(&self, me: NodeId, config: &Config) {
        self.votes_are_sound(me, config);
        self.view_is_sound(me, config);
    }

    fn votes_are_sound(&self, me: NodeId, config: &Config) {
        let Durable { view, is_changing, signed, prepared, stable, .. } = &self.disk;
        let steps: BTreeSet<_> = signed.iter().map(SignedVote::step).collect();
        assert!(steps.len() == signed.len(), "signs twice in a step");
        assert!(signed.is_sorted_by_key(|vote| vote.round), "signs in a view that it has left");
        for vote in signed {
            let has_begun = vote.round < *view || vote.round == *view && !is_changing;
            assert!(has_begun, "signs in a view that has not begun");
            assert!(
                *stable < vote.slot && vote.slot <= self.high_water(config),
                "signs outside the water marks"
            );
            let covers = |own: &SignedVote| own.round > vote.round || own.joins(&as_prepare(vote));
            assert!(
                usize::from(vote.phase) != COMMIT || prepared.get(&vote.slot).is_some_and(covers),
                "commits without a prepared certificate on disk"
            );
            assert!(
                self.book.signers(vote.slot, |own| own == vote).contains(me),
                "does not count its own vote"
            );
        }
        assert!(
            prepared.values().all(|vote| signed.contains(vote)),
            "is prepared for what it has not signed"
        );
        assert!(
            self.book.after(Index(0)).first().is_none_or(|(vote, _)| vote.slot > *stable),
            "keeps votes from before the stable checkpoint"
        );
    }

    fn view_is_sound(&self, me: NodeId, config: &Config) {
        let Durable { view, is_changing, start, stable, .. } = &self.disk;
        assert!(self.is_primary == (config.primary(*view) == me), "is wrong about being the primary");
        assert!(
            !is_changing || self.changes.get(&me).is_some_and(|own| own.view == *view),
            "does not count its own view change"
        );
        assert!(
            start.as_ref().map(|start| start.view) == (*view > 0 && !is_changing).then_some(*view),
            "is in a view without its new-view message"
        );
        for (n, command) in start.iter().flat_map(|start| start.carried(config)).filter(|(n, _)| n > stable) {
            assert!(
                self.own(n, PREPARE).is_some_and(|own| own.command == Some(command)),
                "has not prepared what the new view carries over"
            );
        }
    }
}

/// Returns the prepare vote with the same request, sequence number and view as `vote`.
fn as_prepare(vote: &SignedVote) -> SignedVote {
    SignedVote::new(vote.slot, vote.round, PREPARE as u8, vote.command)
}
