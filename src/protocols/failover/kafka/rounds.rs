//! Kafka's annotations in sequence diagrams.

use crate::model::rounds::RoundTable;

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[],
    rule_notes: &[
        (&["Fence"], text!("fences {broker}")),
        (&["Elect", "ElectUnclean"], text!("elects {leader}")),
        (&["Shrink"], text!("{follower} lags")),
        (&["RecordIsr", "LearnIsr"], text!("ISR of {size}")),
        (&["NotEnoughReplicas"], text!("ISR of {size}, needs {needed}")),
    ],
};
