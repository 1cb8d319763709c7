//! What the ZooKeeper importer may have to assume.

use crate::scenario::words;
use crate::survive::model::facts::{Fact, UNUSED};

pub(super) const ALL: &[Fact] = &[STANDALONE, DYNAMIC_CONFIG, READ_ONLY_MODE];

pub(super) const STANDALONE: Fact = Fact {
    is_open: |cluster, _| cluster.nodes.len() == 1,
    ..Fact::new(
        "standalone",
        |_| words!("the server list"),
        |_| words!("The input has no `server.N` lines, so a standalone server is assumed."),
    )
};

pub(super) const DYNAMIC_CONFIG: Fact = Fact {
    id: "dynamic-config",
    name: |_| words!("the dynamic configuration"),
    assumption: |_| words!("The listed servers are assumed to match those in `dynamicConfigFile`."),
    command: "zkCli.sh config",
    ..UNUSED
};

pub(super) const READ_ONLY_MODE: Fact = Fact::new(
    "read-only-mode",
    |_| words!("read-only mode"),
    |_| {
        words!(
            "The results ignore `readonlymode.enabled`, which lets a server without a quorum serve possibly stale reads."
        )
    },
);
