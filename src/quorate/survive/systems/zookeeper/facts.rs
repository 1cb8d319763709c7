//! What the ZooKeeper importer may have to assume.

use crate::scenario::words;
use crate::survive::model::facts::{Fact, Scope};

pub(super) const ALL: &[Fact] = &[STANDALONE, DYNAMIC_CONFIG, READ_ONLY_MODE];

pub(super) const STANDALONE: Fact = Fact {
    is_open: |cluster, _| cluster.nodes.len() == 1,
    ..Fact::new(
        "standalone",
        |_| words!("the server list"),
        |_| {
            words!(
                "The input has no `server.N` lines, so a standalone server is assumed. For an ensemble, add those lines."
            )
        },
    )
};

pub(super) const DYNAMIC_CONFIG: Fact = Fact {
    scope: Scope::Everything,
    ..Fact::new(
        "dynamic-config",
        |_| words!("the dynamic configuration"),
        |_| {
            words!(
                "The listed servers are assumed to match those in `dynamicConfigFile`. To confirm this, paste the output of `zkCli.sh config`."
            )
        },
    )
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
