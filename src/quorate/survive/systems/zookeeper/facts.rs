//! The assumptions that the ZooKeeper importer may make when its input is incomplete.

use crate::scenario::words;
use crate::survive::model::facts::{Fact, Scope};

pub(super) const ALL: &[Fact] = &[STANDALONE, DYNAMIC_CONFIG, READ_ONLY_MODE];

pub(super) const STANDALONE: Fact = Fact::named("standalone", |_| words!("the server list"))
    .assuming(|_| words!("The input has no `server.N` lines, so a standalone server is assumed."))
    .open_while(|cluster, _| cluster.nodes.len() == 1);

pub(super) const DYNAMIC_CONFIG: Fact =
    Fact::named("dynamic-config", |_| words!("the dynamic configuration"))
        .assuming(|_| words!("The listed servers are assumed to match those in `dynamicConfigFile`."))
        .settled_by("zkCli.sh config")
        .affecting(Scope::Everything);

pub(super) const READ_ONLY_MODE: Fact = Fact::named("read-only-mode", |_| words!("read-only mode"))
    .assuming(|_| {
        words!(
            "The results ignore `readonlymode.enabled`, which lets a server without a quorum serve possibly stale reads."
        )
    });
