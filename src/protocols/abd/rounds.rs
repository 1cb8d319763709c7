//! ABD's rounds and their labels in sequence diagrams.

use super::{READ, WRITE};
use crate::model::rounds::{RequiredReplies, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind {
            granting_replies: &["Answer"],
            identifying_args: &["key"],
            required_replies: RequiredReplies::Quorum(READ),
            round_start_rules: &["AskBeforeWriting", "AskToRead"],
            vote_counting_rules: &["CountAnswer"],
            quorum_reached_rules: &["WriteNewer", "WriteBack", "ReadAgreed", "ReadBlindly"],
            ..RoundKind::new(text!("Query {key}"), &["Query"])
        },
        RoundKind {
            granting_replies: &["Stored"],
            identifying_args: &["key", "tag"],
            required_replies: RequiredReplies::Quorum(WRITE),
            round_start_rules: &["WriteNewer", "WriteBack", "WriteAlone", "WriteUnasked"],
            vote_counting_rules: &["CountStored"],
            quorum_reached_rules: &["Written", "Read"],
            ..RoundKind::new(text!("Store {value}, tag {tag}"), &["Store"])
        },
    ],
    rule_notes: &[
        (&["TellWhatIsHeld"], text!("has {value}")),
        (&["HasNewer"], text!("keeps {value}")),
        (&["WriteBack"], text!("writes {value} back")),
        (&["ReadAgreed", "ReadBlindly"], text!("skips the write-back")),
        (&["NotTheWriter"], text!("not the writer")),
    ],
};
