//! The rounds of Multi-Paxos and their labels in sequence diagrams.

use super::{ACCEPT, PREPARE};
use crate::model::rounds::{Ending, Needs, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind {
            grants: &["Promise"],
            refusals: &["Nack", "Refuse", "RefuseBound"],
            subject: &["ballot"],
            needs: Needs::Quorum(PREPARE),
            opens: &["Prepare"],
            counts: &["CountPromise", "CountReport"],
            wins: &["BecomeLeader"],
            loses: &["AwaitLease"],
            ends_with: Ending::Role,
            ..RoundKind::new(text!("Prepare {ballot}"), &["Prepare"])
        },
        RoundKind {
            grants: &["Accepted"],
            refusals: &["Nack", "Refuse"],
            subject: &["ballot", "slot"],
            needs: Needs::Quorum(ACCEPT),
            counts: &["CountAccepted"],
            wins: &["Choose", "ChooseBehindGap"],
            ends_with: Ending::Epoch,
            ..RoundKind::new(text!("Accept {value}, slot {slot}"), &["Accept"])
        },
    ],
    notes: &[
        (&["Prepare"], text!("times out")),
        (&["PromiseReporting"], text!("has {reported} slots")),
        (&["Refuse"], text!("promised {promised}")),
        (&["RefuseBound"], text!("bound by a lease")),
        (&["StepDown", "MakeRoom"], text!("steps down")),
        (&["ProposeAgain"], text!("adopts {value}")),
        (&["FillGap"], text!("fills gap {slot}")),
        (&["AcceptInstead"], text!("replaces {before}")),
        (&["ChooseBehindGap"], text!("waits for slot {gap}")),
        (&["Redirect", "NoLeader"], text!("not the leader")),
    ],
};
