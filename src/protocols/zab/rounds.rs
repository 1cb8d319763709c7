//! Describes Zab's message rounds (election, new epoch, synchronisation and proposal), so that sequence diagrams
//! can group and label their messages.

use super::{COMMIT, DISCOVER, SYNC};
use crate::model::rounds::{Ending, LogFacts, Needs, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        // Servers change their votes during an election, so it has no single tally.
        RoundKind {
            subject: &["round"],
            is_all_to_all: true,
            ..RoundKind::new(text!("Election, round {round}"), &["Notification"])
        },
        RoundKind {
            grants: &["ACKEPOCH"],
            refusals: &["ACKEPOCH-again"],
            subject: &["epoch"],
            needs: Needs::Quorum(DISCOVER),
            opens: &["ChooseEpoch", "ChooseStale"],
            counts: &["CountPromise"],
            wins: &["BeginSync"],
            gives_up: &["Look"],
            ..RoundKind::new(text!("New epoch {epoch}"), &["NEWEPOCH"])
        },
        RoundKind {
            grants: &["ACK-NEWLEADER"],
            subject: &["epoch"],
            needs: Needs::Quorum(SYNC),
            opens: &["BeginSync"],
            counts: &["CountHistory"],
            wins: &["Establish"],
            gives_up: &["Look"],
            ..RoundKind::new(text!("Synchronise, epoch {epoch}"), &["NEWLEADER", "DIFF", "TRUNC", "SNAP"])
        },
        RoundKind {
            grants: &["ACK"],
            subject: &["epoch"],
            log: Some(LogFacts { first: ("counter", 0), count: "", index: &["counter"], wins_earlier: true }),
            needs: Needs::Quorum(COMMIT),
            opens: &["Propose", "ProposeFor"],
            counts: &["CountAck", "CountHistory"],
            wins: &["Commit", "CommitSome"],
            ends_with: Ending::Epoch,
            ..RoundKind::new(text!("Propose {entry}, epoch {epoch}"), &["PROPOSE"])
        },
    ],
    notes: &[
        (&["LoseLeader"], text!("times out")),
        (&["Elected"], text!("elected with {weight} votes")),
        (&["GiveUp", "GiveUpEarly", "Outranked"], text!("steps down")),
        (&["RefuseOldEpoch"], text!("promised epoch {accepted}")),
        (&["Truncate"], text!("discards {gone} transactions")),
        (&["NotServing"], text!("not serving")),
    ],
};
