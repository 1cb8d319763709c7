//! What pasted MySQL settings and output may leave unknown.

use super::PREFIX;
use super::rule::MySql;
use super::{COUNT, ENABLED, TIMEOUT};
use crate::model::NodeId;
use crate::scenario::{Words, words};
use crate::survive::model::damage::Damage;
use crate::survive::model::facts::{Fact, Scope};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Cluster, Member, Step, phrases};
use crate::survive::systems::failover::Failover;
use serde_json::Value;

/// The number of replicas up to which every choice of semi-synchronous replicas is tried.
pub(super) const COMBINED_MAX: usize = 6;

pub(super) const ALL: &[Fact] = &[
    REPLICA_COUNT,
    SEMI_SYNC_REPLICAS,
    ASYNC_REPLICAS,
    FALLEN_BACK,
    VARIABLE,
    CONFLICT,
    FLUSH,
    HOSTS,
    NEW_SOURCE,
];

/// The subject is the number of replicas that are known to exist.
pub(super) const REPLICA_COUNT: Fact = Fact {
    alternatives: |cluster, known| {
        let mut more = cluster.clone();
        more.nodes.push(Member { nosync: known != "0", ..Member::new("unlisted") });
        let fewer = (known.parse().unwrap_or(0)..cluster.nodes.len() - 1).map(|count| {
            let mut other = cluster.clone();
            other.nodes[count + 1..].iter_mut().for_each(|node| node.started = false);
            other
        });
        fewer.chain([more]).collect()
    },
    ..Fact::new(
        "replica-count",
        |_| words!("the number of replicas"),
        |_| {
            words!(
                "The number of replicas is a guess. Paste the source’s output for `SHOW REPLICAS` or `SHOW SLAVE HOSTS`."
            )
        },
    )
};

pub(super) const SEMI_SYNC_REPLICAS: Fact = Fact {
    is_open: |cluster, _| cluster.options.get(ENABLED).is_none_or(|is_on| *is_on == true),
    alternatives: |cluster, _| {
        let count = cluster.options.get(COUNT).and_then(Value::as_u64).unwrap_or(1);
        [0, count as usize].into_iter().flat_map(|count| with_semi_sync(cluster, count)).collect()
    },
    ..Fact::new(
        "semi-sync-replicas",
        |_| words!("the number of semi-synchronous replicas"),
        |_| {
            words!(
                "All replicas are assumed to be semi-synchronous. Paste the source’s output for `SHOW STATUS LIKE 'Rpl_semi_sync%'`."
            )
        },
    )
};

pub(super) const ASYNC_REPLICAS: Fact = Fact {
    alternatives: |cluster, _| {
        with_semi_sync(cluster, cluster.nodes.iter().skip(1).filter(|node| !node.nosync).count())
    },
    ..Fact::new(
        "async-replicas",
        |_| words!("which replicas are asynchronous"),
        |_| {
            words!(
                "Some replicas are asynchronous, and they are assumed to be the last in the list. Check `Rpl_semi_sync_replica_status` on each replica. Then set `nosync` in the cluster file and remove this assumption."
            )
        },
    )
};

pub(super) const FALLEN_BACK: Fact = Fact {
    alternatives: |cluster, _| vec![cluster.with_option(ENABLED, false)],
    ..Fact::new(
        "semi-sync-off",
        |_| words!("whether semi-synchronous replication resumes"),
        |_| {
            words!(
                "The source has fallen back to asynchronous replication, so a failover now can lose commits. Semi-synchronous replicas, if any, are assumed to catch up first. Paste the status again when `Rpl_semi_sync_source_status` is ON."
            )
        },
    )
};

/// The subject is the name of a variable without [`PREFIX`].
pub(super) const VARIABLE: Fact = Fact {
    is_open: |cluster, name| !cluster.options.contains_key(&format!("{PREFIX}{name}")),
    alternatives: |cluster, name| {
        let name = format!("{PREFIX}{name}");
        let value: Value = match name.as_str() {
            TIMEOUT => u32::MAX.into(),
            COUNT => cluster.nodes.iter().skip(1).filter(|node| node.started && !node.nosync).count().into(),
            ENABLED => true.into(),
            _ => "OFF".into(),
        };
        vec![cluster.with_option(&name, value)]
    },
    ..Fact::new("variable", variable, |name| {
        words!(
            "`{name}` is assumed to have its default value. Paste the source’s output for `SHOW VARIABLES LIKE 'rpl_semi_sync%'`.",
            name = variable(name)
        )
    })
};

/// The subject is the name of a variable without [`PREFIX`].
pub(super) const CONFLICT: Fact = Fact {
    scope: Scope::Everything,
    ..Fact::new("conflict", variable, |name| {
        words!(
            "`{name}` has several values in the input, and the last one is used. Paste only the source’s current values.",
            name = variable(name)
        )
    })
};

/// The subject is a variable that delays writing commits to disk.
pub(super) const FLUSH: Fact = Fact::new("delayed-flush", phrases::name, |name| {
    words!(
        "`{name}` is not 1, so a server that loses power can lose its latest commits. A crashed source is assumed to be replaced by a replica, and not restarted as the source.",
        name
    )
});

pub(super) const HOSTS: Fact = Fact::new(
    "separate-hosts",
    |_| words!("the servers’ hosts"),
    |_| {
        words!(
            "The input is assumed to come from the source. Servers are assumed to run on separate machines unless they report the same host."
        )
    },
);

fn variable(name: &str) -> Words {
    phrases::name(&format!("{PREFIX}{name}"))
}

/// The clusters in which exactly `count` replicas are semi-synchronous.
fn with_semi_sync(cluster: &Cluster, count: usize) -> Vec<Cluster> {
    let sets = (0..1_u32 << (cluster.nodes.len() - 1).min(COMBINED_MAX))
        .filter(|set| set.count_ones() as usize == count);
    sets.map(|set| {
        let mut other = cluster.clone();
        other
            .nodes
            .iter_mut()
            .skip(1)
            .enumerate()
            .for_each(|(index, node)| node.nosync = set >> index & 1 == 0);
        other
    })
    .collect()
}

pub(super) const NEW_SOURCE: Fact = Fact {
    is_open: |cluster, _| MySql::new(cluster).is_ok_and(|own| own.count > 0 && own.timeout_ms.is_none()),
    scope: Scope::When(may_block_after_promotion),
    ..Fact::new(
        "new-source",
        |_| words!("the new source's settings"),
        |_| {
            words!(
                "A promoted replica is assumed not to use the source's settings. If it does, its commits block unless it has enough semi-synchronous replicas."
            )
        },
    )
};

fn may_block_after_promotion(cluster: &Cluster, steps: &[Step]) -> bool {
    let (Ok(rule), Ok(mysql)) = (Failover::new(cluster, MySql::new), MySql::new(cluster)) else {
        return true;
    };
    let (net, new) = (rule.net(&Damage::of(steps)), NodeId::at(rule.primaries(steps)[steps.len()]));
    // The promoted server may itself be one of the semi-synchronous replicas.
    let semi_sync = net.reach(new).iter().filter(|id| !cluster.nodes[id.index()].nosync).count();
    rule.has_failed_over(steps) && semi_sync <= mysql.count as usize
}
