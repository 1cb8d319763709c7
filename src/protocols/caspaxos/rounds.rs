//! CASPaxos's rounds and their labels in sequence diagrams.

use super::{ACCEPT, PREPARE};
use crate::model::rounds::{Needs, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind {
            grants: &["Promise"],
            refusals: &["Nack", "RefusePrepare"],
            subject: &["key", "ballot"],
            needs: Needs::Quorum(PREPARE),
            opens: &["StartBallot"],
            counts: &["CountPromise"],
            wins: &["Change", "ChangeFirst", "ChangeDiffers", "Identity", "CannotTell"],
            loses: &["BackOff"],
            gives_up: &["NoQuorumPromised", "StartBallot"],
            ..RoundKind::new(text!("Prepare {ballot}"), &["Prepare"])
        },
        RoundKind {
            grants: &["Accepted"],
            refusals: &["Nack", "RefuseAccept"],
            subject: &["key", "ballot"],
            needs: Needs::Quorum(ACCEPT),
            opens: &["Change", "ChangeFirst", "ChangeDiffers", "Identity"],
            counts: &["CountAccepted"],
            wins: &["Chosen"],
            loses: &["BackOff"],
            gives_up: &["NoQuorumAccepted", "StartBallot"],
            ..RoundKind::new(text!("Accept {ballot}: {value}"), &["Accept"])
        },
    ],
    notes: &[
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
