//! CASPaxos's rounds and their labels in sequence diagrams.

use super::{ACCEPT, PREPARE};
use crate::model::rounds::{RequiredReplies, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind {
            granting_replies: &["Promise"],
            rejections: &["Nack", "RefusePrepare"],
            identifying_args: &["key", "ballot"],
            required_replies: RequiredReplies::Quorum(PREPARE),
            round_start_rules: &["StartBallot"],
            vote_counting_rules: &["CountPromise"],
            quorum_reached_rules: &["Change", "ChangeFirst", "ChangeDiffers", "Identity", "CannotTell"],
            round_failed_rules: &["BackOff"],
            round_abandoned_rules: &["NoQuorumPromised", "StartBallot"],
            ..RoundKind::new(text!("Prepare {ballot}"), &["Prepare"])
        },
        RoundKind {
            granting_replies: &["Accepted"],
            rejections: &["Nack", "RefuseAccept"],
            identifying_args: &["key", "ballot"],
            required_replies: RequiredReplies::Quorum(ACCEPT),
            round_start_rules: &["Change", "ChangeFirst", "ChangeDiffers", "Identity"],
            vote_counting_rules: &["CountAccepted"],
            quorum_reached_rules: &["Chosen"],
            round_failed_rules: &["BackOff"],
            round_abandoned_rules: &["NoQuorumAccepted", "StartBallot"],
            ..RoundKind::new(text!("Accept {ballot}: {value}"), &["Accept"])
        },
    ],
    rule_notes: &[
        (&["Promise"], text!("has {value}")),
        (&["RefusePrepare", "RefuseAccept"], text!("promised {promised}")),
        (&["Change"], text!("{old} → {value}")),
        (&["ChangeDiffers"], text!("finds {value}, so the CAS fails")),
        (&["SkipPrepare"], text!("skips Prepare")),
        (&["CannotTell"], text!("outcome unknown")),
        (&["NoQuorumPromised", "NoQuorumAccepted"], text!("times out")),
        (&["TryAgain"], text!("retries")),
    ],
};
