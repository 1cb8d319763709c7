//! The names of a scenario's fields within a sentence.

use crate::model::{Lang, said};

/// Names a field of the scenario format, such as “the network”.
#[must_use]
pub fn field_label(field: &str, lang: Lang) -> String {
    let text = match field {
        "weights" => text!("each node’s votes"),
        "thresholds" => text!("the quorum thresholds"),
        "faults" => text!("the faults"),
        "by_hand" => text!("individual messages and timers"),
        "settings" => text!("the protocol’s settings"),
        "flaws" => text!("the protocol’s flaws"),
        "network" => text!("the network"),
        "clients" => text!("the clients"),
        "seed" => text!("the seed"),
        "duration" => text!("the run duration"),
        "disk" => text!("the disks"),
        "clocks" => text!("the clocks"),
        "logs" => text!("the initial logs"),
        "state" => text!("the starting state"),
        "quorums" => text!("the quorums"),
        "script" => text!("the code"),
        "timers" => text!("the manual timer setting"),
        "priorities" => text!("the priorities"),
        "arbiters" => text!("the arbiters"),
        "leader" => text!("the initial leader"),
        "latencies" => text!("the latencies between sites"),
        name => return said!(lang, "the field “{name}”", name),
    };
    text.get(lang).to_owned()
}
