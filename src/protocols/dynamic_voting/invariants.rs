//! The invariants of a single node, which hold after every step.

use super::component::Component;
use super::leader::Phase;
use super::store::Durable;
use super::{Config, DynamicVoting, Flaws, FormationStage};

impl DynamicVoting {
    /// Asserts the invariants that hold regardless of what other nodes send. A panic indicates a bug in this module.
    pub(super) fn assert_invariants(&self) {
        let (me, Durable { joined_epoch, history, log_epoch, .. }) = (self.detector.me(), &self.store.disk);
        assert!(
            history.iter().is_sorted_by(|a, b| a.epoch < b.epoch),
            "attempts twice in an epoch, or goes back"
        );
        assert!(history.latest().epoch <= *log_epoch, "has attempted a component without taking its log");
        assert!(log_epoch <= joined_epoch, "has the log of an epoch that it has not joined");
        for component in history.iter() {
            assert!(component.members.contains(me), "counts by a component that it is no member of");
            assert!(component.departed.minus(component.members).is_empty(), "notes that a stranger has left");
        }
        if let Some(seat) = self.membership {
            assert!(
                self.detector.supported_leader() == Some(joined_epoch.node()),
                "stays with a leader that it does not back"
            );
            let is_own = |known: &Component| (known.epoch, known.members) == (*joined_epoch, seat.members);
            let agrees = match seat.stage {
                FormationStage::Reported => history.latest().epoch < *joined_epoch,
                FormationStage::Refused(_) => true,
                FormationStage::Attempted(_) => history.attempts.last().is_some_and(is_own),
                FormationStage::Formed(_) => is_own(&history.last_primary) && history.attempts.is_empty(),
            };
            assert!(agrees, "is at another stage than its disk says");
        }
        if let Some(leader) = &self.leader {
            assert!(
                leader.epoch == *joined_epoch && joined_epoch.node() == me,
                "leads an epoch that is not its own"
            );
            assert!(
                self.membership.is_some_and(|seat| seat.members == leader.members),
                "leads a component that it is not in"
            );
            assert!(self.store.holds_data, "leads as an arbiter");
        }
    }

    /// Asserts the invariants that require the other nodes to be honest. The protocol can neither tolerate nor
    /// detect Byzantine nodes, so only tests without them call this.
    pub(super) fn assert_invariants_among_honest(&self, config: &Config) {
        let (log, commit) = (&self.store.disk.log, self.store.commit_index);
        // Every flaw allows two primary components, and the log of one then replaces that of the other.
        let is_one_chain = config.flaws == Flaws::default();
        assert!(commit <= log.last_index() || !is_one_chain, "has applied entries that it does not hold");
        let Some(leader) = &self.leader else { return };
        let Phase::Serving { member_progress, pending_requests } = &leader.phase else { return };
        assert!(
            self.membership.is_some_and(|seat| matches!(
                seat.stage,
                FormationStage::Attempted(_) | FormationStage::Formed(_)
            )),
            "serves without its own attempt"
        );
        assert!(
            member_progress.keys().all(|node| leader.members.contains(*node)),
            "counts a stranger's answer"
        );
        for (index, request) in pending_requests {
            let is_logged = log.get(*index).is_some_and(|entry| entry.command.request == *request);
            assert!(is_logged, "would answer a request with the outcome of another");
            assert!(*index > commit || !is_one_chain, "has applied a request without answering it");
        }
    }
}
