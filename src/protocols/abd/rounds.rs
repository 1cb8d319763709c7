//! ABD's rounds and their labels in sequence diagrams.

use super::{READ, WRITE};
use crate::model::rounds::{Needs, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind {
            grants: &["Answer"],
            subject: &["key"],
            needs: Needs::Quorum(READ),
            opens: &["AskBeforeWriting", "AskToRead"],
            counts: &["CountAnswer"],
            wins: &["WriteNewer", "WriteBack", "ReadAgreed", "ReadBlindly"],
            ..RoundKind::new(text!("Query {key}"), &["Query"])
        },
        RoundKind {
            grants: &["Stored"],
            subject: &["key", "tag"],
            needs: Needs::Quorum(WRITE),
            opens: &["WriteNewer", "WriteBack", "WriteAlone", "WriteUnasked"],
            counts: &["CountStored"],
            wins: &["Written", "Read"],
            ..RoundKind::new(text!("Store {value}, tag {tag}"), &["Store"])
        },
    ],
    notes: &[
        (&["TellWhatIsHeld"], text!("has {value}")),
        (&["HasNewer"], text!("keeps {value}")),
        (&["WriteBack"], text!("writes {value} back")),
        (&["ReadAgreed", "ReadBlindly"], text!("skips the write-back")),
        (&["NotTheWriter"], text!("not the writer")),
    ],
};
