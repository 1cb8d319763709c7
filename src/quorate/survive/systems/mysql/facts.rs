//! The assumptions that the MySQL importer may make when its input is incomplete.

use super::rule::MySql;
use super::{COUNT, ENABLED, PREFIX, TIMEOUT};
use crate::model::NodeId;
use crate::scenario::{Words, words};
use crate::survive::model::damage::Damage;
use crate::survive::model::facts::{Fact, Scope};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Cluster, Member, Step, phrases};
use crate::survive::systems::failover::{self, Failover};
use serde_json::Value;

/// The maximum number of replicas for which every combination of semi-synchronous replicas is tried.
pub(super) const COMBINED_MAX: usize = 6;

pub(super) const STATUS: &str =
    "SHOW REPLICAS; SHOW VARIABLES LIKE 'rpl_semi%'; SHOW STATUS LIKE 'rpl_semi%';";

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

/// The assumption that the guessed number of replicas is correct. Its argument is the number of replicas that are
/// known to exist.
pub(super) const REPLICA_COUNT: Fact = Fact::named("replica-count", |_| words!("the number of replicas"))
    .assuming(|_| words!("The number of replicas is a guess."))
    .settled_by(STATUS)
    .otherwise(|cluster, known| {
        let mut more = cluster.clone();
        more.nodes.push(Member { nosync: known != "0", ..Member::new("unlisted") });
        let fewer = (known.parse().unwrap_or(0)..cluster.nodes.len() - 1).map(|count| {
            let mut other = cluster.clone();
            other.nodes[count + 1..].iter_mut().for_each(|node| node.started = false);
            other
        });
        fewer.chain([more]).collect()
    });

pub(super) const SEMI_SYNC_REPLICAS: Fact =
    Fact::named("semi-sync-replicas", |_| words!("the number of semi-synchronous replicas"))
        .assuming(|_| words!("All replicas are assumed to be semi-synchronous."))
        .settled_by(STATUS)
        .open_while(|cluster, _| cluster.options.get(ENABLED).is_none_or(|is_on| *is_on == true))
        .otherwise(|cluster, _| {
            let count = cluster.options.get(COUNT).and_then(Value::as_u64).unwrap_or(1);
            [0, count as usize].into_iter().flat_map(|count| with_semi_sync(cluster, count)).collect()
        });

pub(super) const ASYNC_REPLICAS: Fact =
    Fact::named("async-replicas", |_| words!("which replicas are asynchronous"))
        .assuming(|_| {
            words!("It is unknown which replicas are asynchronous, so losing any may stall commits.")
        })
        .always_shown()
        .otherwise(|cluster, _| {
            with_semi_sync(cluster, cluster.nodes.iter().skip(1).filter(|node| !node.nosync).count())
        });

/// The assumption that a source that has fallen back to asynchronous replication recovers. It appears only in saved
/// cluster files, because the importer rejects such a source.
const FALLEN_BACK: Fact =
    Fact::named("semi-sync-off", |_| words!("whether semi-synchronous replication resumes"))
        .assuming(|_| {
            words!("The source has fallen back to asynchronous replication, and is assumed to recover.")
        })
        .otherwise(|cluster, _| vec![cluster.with_option(ENABLED, false)]);

/// The assumption that a server variable has its default value. The subject is the variable's name without [`PREFIX`].
pub(super) const VARIABLE: Fact = Fact::named("variable", variable)
    .assuming(|name| words!("`{name}` is assumed to have its default value.", name = variable(name)))
    .settled_by(STATUS)
    .open_while(|cluster, name| !cluster.options.contains_key(&format!("{PREFIX}{name}")))
    .otherwise(|cluster, name| {
        let name = format!("{PREFIX}{name}");
        let value: Value = match name.as_str() {
            TIMEOUT => u32::MAX.into(),
            COUNT => cluster.nodes.iter().skip(1).filter(|node| node.started && !node.nosync).count().into(),
            ENABLED => true.into(),
            _ => "OFF".into(),
        };
        vec![cluster.with_option(&name, value)]
    });

/// The assumption that the last of a variable's conflicting values applies. The subject is the variable's name
/// without [`PREFIX`].
pub(super) const CONFLICT: Fact = Fact { name: variable, ..failover::CONFLICT };

/// The caveat that a variable delays writing commits to disk. The subject is the variable's name.
pub(super) const FLUSH: Fact = Fact::named("delayed-flush", phrases::name)
    .assuming(|name| {
        words!("`{name}` is not 1, so a source that restarts after a power failure can lose commits.", name)
    })
    .always_shown();

pub(super) const HOSTS: Fact =
    Fact::named("separate-hosts", |_| words!("the servers’ hosts")).assuming(|_| {
        words!("The input is assumed to come from the source, and each machine to have one address.")
    });

fn variable(name: &str) -> Words {
    phrases::name(&format!("{PREFIX}{name}"))
}

/// Returns the variants of the cluster in which exactly `count` replicas are semi-synchronous.
fn with_semi_sync(cluster: &Cluster, count: usize) -> Vec<Cluster> {
    let sets = 0..1_u32 << (cluster.nodes.len() - 1).min(COMBINED_MAX);
    let with = |set: u32| {
        let mut other = cluster.clone();
        other.nodes.iter_mut().skip(1).zip(0_u32..).for_each(|(node, bit)| node.nosync = set >> bit & 1 == 0);
        other
    };
    sets.filter(|set| set.count_ones() as usize == count).map(with).collect()
}

pub(super) const NEW_SOURCE: Fact = Fact::named("new-source", |_| words!("the new source's settings"))
    .assuming(|_| words!("A promoted replica is assumed to commit without waiting for other replicas."))
    .open_while(|cluster, _| MySql::new(cluster).is_ok_and(|own| own.count > 0 && own.timeout_ms.is_none()))
    .affecting(Scope::When(may_block_after_promotion));

fn may_block_after_promotion(cluster: &Cluster, steps: &[Step]) -> bool {
    let (Ok(rule), Ok(mysql)) = (Failover::new(cluster, MySql::new), MySql::new(cluster)) else {
        return true;
    };
    let (net, new) = (rule.net(&Damage::of(steps)), NodeId::at(rule.primaries(steps)[steps.len()]));
    // The promoted server may itself be one of the semi-synchronous replicas.
    let semi_sync = net.reach(new).iter().filter(|id| !cluster.nodes[id.index()].nosync).count();
    rule.has_failed_over(steps) && semi_sync <= mysql.count as usize
}
