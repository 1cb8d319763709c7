//! The rounds of Paxos and their labels in sequence diagrams.

use super::{ACCEPT, PREPARE};
use crate::model::rounds::{RequiredReplies, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind {
            granting_replies: &["Promise"],
            rejections: &["Nack", "RefusePrepare"],
            identifying_args: &["ballot"],
            required_replies: RequiredReplies::Quorum(PREPARE),
            round_start_rules: &["StartBallot"],
            vote_counting_rules: &["CountPromise", "CountReport"],
            quorum_reached_rules: &["ProposeOwn", "ProposeBlindly", "AdoptEarlier", "NothingToPropose"],
            round_failed_rules: &["BackOff"],
            round_abandoned_rules: &["NoQuorumPromised", "Stop"],
            ..RoundKind::new(text!("Prepare {ballot}"), &["Prepare"])
        },
        RoundKind {
            granting_replies: &["Accepted"],
            rejections: &["Nack", "RefuseAccept"],
            identifying_args: &["ballot"],
            required_replies: RequiredReplies::Quorum(ACCEPT),
            round_start_rules: &["ProposeOwn", "ProposeBlindly", "AdoptEarlier"],
            vote_counting_rules: &["CountOwn"],
            quorum_reached_rules: &["Chosen"],
            round_failed_rules: &["BackOff"],
            round_abandoned_rules: &["NoQuorumAccepted", "Stop"],
            ..RoundKind::new(text!("Accept {ballot}: {value}"), &["Accept"])
        },
    ],
    rule_notes: &[
        (&["PromiseReporting"], text!("has {value}")),
        (&["RefusePrepare", "RefuseAccept"], text!("promised {promised}")),
        (&["AdoptEarlier"], text!("adopts {value}")),
        (&["Chosen"], text!("{value} is chosen")),
        (&["LearnChosen"], text!("learns {value}")),
        (&["NoQuorumPromised", "NoQuorumAccepted"], text!("times out")),
        (&["TryAgain"], text!("retries")),
        (&["Redirect"], text!("not a proposer")),
        (&["ForgetPromise"], text!("forgets its promise")),
    ],
};
