//! The rounds of Paxos and their labels in sequence diagrams.

use super::{ACCEPT, PREPARE};
use crate::model::rounds::{Needs, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind {
            grants: &["Promise"],
            refusals: &["Nack", "RefusePrepare"],
            subject: &["ballot"],
            needs: Needs::Quorum(PREPARE),
            opens: &["StartBallot"],
            counts: &["CountPromise", "CountReport"],
            wins: &["ProposeOwn", "ProposeBlindly", "AdoptEarlier", "NothingToPropose"],
            loses: &["BackOff"],
            gives_up: &["NoQuorumPromised", "Stop"],
            ..RoundKind::new(text!("Prepare {ballot}"), &["Prepare"])
        },
        RoundKind {
            grants: &["Accepted"],
            refusals: &["Nack", "RefuseAccept"],
            subject: &["ballot"],
            needs: Needs::Quorum(ACCEPT),
            opens: &["ProposeOwn", "ProposeBlindly", "AdoptEarlier"],
            counts: &["CountOwn"],
            wins: &["Chosen"],
            loses: &["BackOff"],
            gives_up: &["NoQuorumAccepted", "Stop"],
            ..RoundKind::new(text!("Accept {ballot}: {value}"), &["Accept"])
        },
    ],
    notes: &[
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
