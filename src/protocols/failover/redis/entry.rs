//! The catalogue entry for Redis with Sentinel: its guarantees and the scenarios that demonstrate them.

use super::{Redis, SPEC, Set};
use crate::catalogue::{About, Details, Listed, Problem, Sandbox, Unpromised, scenarios};
use crate::failover::entry::{
    ONE_ACKNOWLEDGES, WRITES_KEPT, details, goals, mistaken_unit, too_many, weights,
};
use crate::model::{Heeds, Protocol, SettingValue, Setup, Span, Witness};

impl Listed for Redis {
    const DETAILS: Details = Details {
        about: About {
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
            goals(&SPEC, set.down_after.0 + 3 * set.failover_timeout.0 + set.beats(20).0 + set.wait_timeout.0)
        },
        unpromised: &[
            Unpromised {
                property: WRITES_KEPT,
                why: text!("a promoted replica or a restarted primary may be missing the write"),
                assumes: &[],
            },
            Unpromised {
                property: ONE_ACKNOWLEDGES,
                why: text!("an old primary that is cut off is not fenced"),
                assumes: &[],
            },
        ],
        failover: Some(|settings| {
            let set = Set::of(settings);
            Span(set.down_after.0 + set.beats(4).0)
        }),
        objection: Some(objection),
        per_write: &["wait", "wait-timeout"],
        heeds: Heeds::NONE.with_leader().with_priorities(),
        scenarios: scenarios!["redis-sentinel/" in "../scenarios/redis-sentinel/": "wait", "quick-restart"],
        keywords: "Redis Valkey Sentinel WAIT failover lost write asynchronous replication split brain 哨兵 主从 故障转移 丢数据 脑裂",
        deciding: Some("wait"),
        also_deciding: &["min-replicas-to-write", "appendonly"],
        sandbox: Sandbox::asymmetric(&[1; 6], 5).with(
            const {
                &[
                    ("down-after-milliseconds", SettingValue::Span(Span::ms(300))),
                    ("failover-timeout", SettingValue::Span(Span::ms(600))),
                    ("min-replicas-max-lag", SettingValue::Span(Span::ms(300))),
                    ("repl-ping-replica-period", SettingValue::Span(Span::ms(100))),
                ]
            },
        ),
        ..details::<Self>()
    };
}

fn objection(setup: &Setup<'_>) -> Option<Witness> {
    let config = Redis::configure(setup);
    let (set, sentinels, replicas) = (&config.set, config.controllers.len(), config.servers.len() - 1);
    let wait = config.sets().map(|set| set.wait).max().unwrap_or(0);
    too_many("sentinels", set.sentinels, sentinels, text!("the first node remains a Redis server"))
        .or_else(|| too_many("quorum", set.quorum, sentinels, text!("a failover can never start")))
        .or_else(|| {
            too_many("min-replicas-to-write", set.min_replicas, replicas, text!("every write is rejected"))
        })
        .or_else(|| too_many("wait", wait, replicas, text!("WAIT never succeeds")))
        .or_else(|| {
            mistaken_unit(&SPEC, setup, &["min-replicas-max-lag", "repl-timeout", "repl-ping-replica-period"])
        })
        .or_else(|| weights(setup))
}
