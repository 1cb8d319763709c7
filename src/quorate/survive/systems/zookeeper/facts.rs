//! The assumptions that the ZooKeeper importer may make when its input is incomplete.

use crate::scenario::words;
use crate::survive::model::facts::{AffectedResults, AssumptionKind};

pub(super) const ALL: &[AssumptionKind] = &[STANDALONE, DYNAMIC_CONFIG, READ_ONLY_MODE];

pub(super) const STANDALONE: AssumptionKind =
    AssumptionKind::named("standalone", |_| words!("the server list"))
        .with_assumption_text(|_| {
            words!("The input has no `server.N` lines, so a standalone server is assumed.")
        })
        .unresolved_while(|cluster, _| cluster.nodes.len() == 1);

pub(super) const DYNAMIC_CONFIG: AssumptionKind =
    AssumptionKind::named("dynamic-config", |_| words!("the dynamic configuration"))
        .with_assumption_text(|_| {
            words!("The listed servers are assumed to match those in `dynamicConfigFile`.")
        })
        .resolved_by_command("zkCli.sh config")
        .with_affected_results(AffectedResults::Everything);

pub(super) const READ_ONLY_MODE: AssumptionKind = AssumptionKind::named("read-only-mode", |_| words!("read-only mode"))
    .with_assumption_text(|_| {
        words!(
            "The results ignore `readonlymode.enabled`, which lets a server without a quorum serve possibly stale reads."
        )
    });
