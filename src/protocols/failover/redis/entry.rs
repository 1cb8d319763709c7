//! The catalogue entry for Redis with Sentinel: its guarantees and the scenarios that demonstrate them.

use super::{Redis, SPEC, Set};
use crate::catalogue::{
    Details, Listed, Problem, ProtocolSummary, SandboxDefaults, Timing, TimingPreset, UnguaranteedProperty,
    scenarios,
};
use crate::failover::entry::{
    ONE_PRIMARY_ACKNOWLEDGES_ID, WRITES_KEPT, base_details, ignored_weights_warning, liveness_goals,
    setting_too_large_warning,
};
use crate::model::{Protocol, SettingValue, Setup, Span, TopologySupport, Witness};

impl Listed for Redis {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!("about.problem", "an in-memory store with automatic failover"),
            solves: &[Problem::Backup],
            guarantees: text!(
                "about.guarantees",
                "all replicas eventually have the latest primary's data, but any write can be lost in a \
                 failover"
            ),
            cost: text!("about.cost", "no messages before the reply, or one round trip with WAIT"),
            tolerates: text!(
                "about.tolerates",
                "the loss of the primary, as long as a majority of sentinels can reach a replica"
            ),
            misreadings: &[text!(
                "misreading",
                "WAIT only reports how many replicas have a write. It does not make Redis strongly \
                 consistent, because a replica without the write can still be promoted."
            )],
        },
        goals: |setup| {
            let set = Set::of(setup.settings);
            liveness_goals(
                &SPEC,
                set.down_after.0 + 3 * set.failover_timeout.0 + set.ticks_to_span(20).0 + set.wait_timeout.0,
            )
        },
        unpromised: &[
            UnguaranteedProperty {
                property: WRITES_KEPT,
                why: text!("a promoted replica or a restarted primary may be missing the write"),
                assumes: &[],
            },
            UnguaranteedProperty {
                property: ONE_PRIMARY_ACKNOWLEDGES_ID,
                why: text!("an old primary that is cut off is not fenced"),
                assumes: &[],
            },
        ],
        failover_duration: Some(|settings| {
            let set = Set::of(settings);
            Span(set.down_after.0 + set.ticks_to_span(4).0)
        }),
        setup_warning: Some(setup_warning),
        per_write_settings: &["wait", "wait-timeout"],
        ignored_setup: Some(ignored_setup),
        settings_in_seconds: &["min-replicas-max-lag", "repl-timeout", "repl-ping-replica-period"],
        heeds: TopologySupport::NONE.with_leader().with_priorities(),
        scenarios: scenarios!["redis-sentinel/" in "../scenarios/redis-sentinel/": "wait", "quick-restart"],
        keywords: "Redis Valkey Sentinel WAIT failover lost write asynchronous replication split brain 哨兵 主从 故障转移 丢数据 脑裂",
        deciding: Some("wait"),
        other_key_settings: &["min-replicas-to-write", "appendonly"],
        sandbox: SandboxDefaults::asymmetric(&[1; 6], 5).with_settings(
            const {
                &[
                    ("down-after-milliseconds", SettingValue::Span(Span::ms(300))),
                    ("failover-timeout", SettingValue::Span(Span::ms(600))),
                    ("min-replicas-max-lag", SettingValue::Span(Span::ms(300))),
                    ("repl-ping-replica-period", SettingValue::Span(Span::ms(100))),
                ]
            },
        ),
        timing: Timing { presets: &[TimingPreset { system: "Redis", values: &[] }], ..Timing::NONE },
        ..base_details::<Self>()
    };
}

fn setup_warning(setup: &Setup<'_>) -> Option<Witness> {
    let config = Redis::configure(setup);
    let (set, sentinels, replicas) = (&config.settings, config.controllers.len(), config.servers.len() - 1);
    let wait = config.all_settings().map(|set| set.wait).max().unwrap_or(0);
    setting_too_large_warning("quorum", set.quorum, sentinels, text!("a failover can never start"))
        .or_else(|| {
            setting_too_large_warning(
                "min-replicas-to-write",
                set.min_replicas,
                replicas,
                text!("every write is rejected"),
            )
        })
        .or_else(|| setting_too_large_warning("wait", wait, replicas, text!("WAIT never succeeds")))
}

fn ignored_setup(setup: &Setup<'_>) -> Option<Witness> {
    let config = Redis::configure(setup);
    let (asked, there) = (config.settings.sentinels, config.controllers.len());
    setting_too_large_warning("sentinels", asked, there, text!("the first node remains a Redis server"))
        .or_else(|| ignored_weights_warning(setup))
}
