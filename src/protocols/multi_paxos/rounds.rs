//! The rounds of Multi-Paxos and their labels in sequence diagrams.

use super::{ACCEPT, PREPARE};
use crate::model::rounds::{RequiredReplies, RoundEndCondition, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind {
            granting_replies: &["Promise"],
            rejections: &["Nack", "Refuse", "RefuseBound"],
            identifying_args: &["ballot"],
            required_replies: RequiredReplies::Quorum(PREPARE),
            round_start_rules: &["Prepare"],
            vote_counting_rules: &["CountPromise", "CountReport"],
            quorum_reached_rules: &["BecomeLeader"],
            round_failed_rules: &["AwaitLease"],
            end_condition: RoundEndCondition::EpochOrRoleChange,
            ..RoundKind::new(text!("Prepare {ballot}"), &["Prepare"])
        },
        RoundKind {
            granting_replies: &["Accepted"],
            rejections: &["Nack", "Refuse"],
            identifying_args: &["ballot", "slot"],
            required_replies: RequiredReplies::Quorum(ACCEPT),
            vote_counting_rules: &["CountAccepted"],
            quorum_reached_rules: &["Choose", "ChooseBehindGap"],
            end_condition: RoundEndCondition::EpochChange,
            ..RoundKind::new(text!("Accept {value}, slot {slot}"), &["Accept"])
        },
    ],
    rule_notes: &[
        (&["Prepare"], text!("times out")),
        (&["PromiseReporting"], text!("reports {reported} commands")),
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
