//! Describes the request-reply rounds of primary-backup replication, so that sequence diagrams can group and label
//! their messages.

use super::ACKNOWLEDGE;
use crate::model::rounds::{Ending, LogFacts, Needs, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind {
            grants: &["Shipped"],
            refusals: &["Missing", "Deposed"],
            subject: &["epoch"],
            log: Some(LogFacts {
                first: ("first", 0),
                count: "count",
                index: &["upto", "index"],
                wins_earlier: false,
            }),
            needs: Needs::Quorum(ACKNOWLEDGE),
            counts_itself: true,
            opens: &["WaitForBackups"],
            counts: &["CountShipped"],
            wins: &["AnswerHeld"],
            gives_up: &["AnswerAlone"],
            ends_with: Ending::Epoch,
            ..RoundKind::new(text!("Replicate {entry}"), &["Ship"])
        },
        RoundKind {
            grants: &["Shipped"],
            refusals: &["Missing", "Deposed"],
            subject: &["epoch"],
            log: Some(LogFacts {
                first: ("first", 0),
                count: "count",
                index: &["upto", "index"],
                wins_earlier: false,
            }),
            opens: &["AnswerAtOnce"],
            ..RoundKind::new(text!("Replicate {entry}"), &["Ship"])
        },
    ],
    notes: &[
        (&["StepDown"], text!("steps down")),
        (&["AnswerAlone"], text!("stops waiting")),
        (&["Discard"], text!("discards {~from}")),
        (&["LacksBefore"], text!("lacks {@prev}")),
        (&["TellDeposed"], text!("in epoch {own}")),
        (&["Redirect"], text!("not the primary")),
    ],
};
