//! The assumptions that the MySQL importer may make when its input is incomplete.

use super::rule::MySqlFailover;
use super::{SEMI_SYNC_ENABLED, SEMI_SYNC_PREFIX, TIMEOUT, WAIT_FOR_REPLICA_COUNT};
use crate::model::NodeId;
use crate::scenario::{LocalizedText, words};
use crate::survive::model::facts::{AffectedResults, AssumptionKind};
use crate::survive::model::rule::AvailabilityRule;
use crate::survive::model::{Cluster, FailureStep, Member, phrases};
use crate::survive::systems::failover::{self, FailoverRule};
use serde_json::Value;

/// The maximum number of replicas for which every combination of semi-synchronous replicas is tried.
pub(super) const ENUMERATED_REPLICAS_MAX: usize = 6;

pub(super) const STATUS_QUERIES: &str =
    "SHOW REPLICAS; SHOW VARIABLES LIKE 'rpl_semi%'; SHOW STATUS LIKE 'rpl_semi%';";

pub(super) const ALL: &[AssumptionKind] = &[
    GUESSED_REPLICA_COUNT,
    SEMI_SYNC_REPLICAS,
    ASYNC_REPLICAS,
    ASYNC_FALLBACK,
    VARIABLE,
    CONFLICTING_VARIABLE,
    DELAYED_FLUSH,
    SEPARATE_HOSTS,
    NEW_SOURCE_IS_ASYNC,
];

/// The assumption that the guessed number of replicas is correct. Its argument is the number of replicas that are
/// known to exist.
pub(super) const GUESSED_REPLICA_COUNT: AssumptionKind =
    AssumptionKind::named("replica-count", |_| words!("the number of replicas"))
        .with_assumption_text(|_| words!("The number of replicas is a guess."))
        .resolved_by_command(STATUS_QUERIES)
        .with_alternatives(|cluster, known| {
            let mut more = cluster.clone();
            more.nodes.push(Member { nosync: known != "0", ..Member::new("unlisted") });
            let fewer = (known.parse().unwrap_or(0)..cluster.nodes.len() - 1).map(|count| {
                let mut other = cluster.clone();
                other.nodes[count + 1..].iter_mut().for_each(|node| node.started = false);
                other
            });
            fewer.chain([more]).collect()
        });

pub(super) const SEMI_SYNC_REPLICAS: AssumptionKind =
    AssumptionKind::named("semi-sync-replicas", |_| words!("the number of semi-synchronous replicas"))
        .with_assumption_text(|_| words!("All replicas are assumed to be semi-synchronous."))
        .resolved_by_command(STATUS_QUERIES)
        .unresolved_while(|cluster, _| {
            cluster.options.get(SEMI_SYNC_ENABLED).is_none_or(|is_on| *is_on == true)
        })
        .with_alternatives(|cluster, _| {
            let count = cluster.options.get(WAIT_FOR_REPLICA_COUNT).and_then(Value::as_u64).unwrap_or(1);
            [0, count as usize].into_iter().flat_map(|count| semi_sync_combinations(cluster, count)).collect()
        });

pub(super) const ASYNC_REPLICAS: AssumptionKind =
    AssumptionKind::named("async-replicas", |_| words!("which replicas are asynchronous"))
        .with_assumption_text(|_| {
            words!("It is unknown which replicas are asynchronous, so losing any may stall commits.")
        })
        .with_alternatives(|cluster, _| {
            semi_sync_combinations(cluster, cluster.nodes.iter().skip(1).filter(|node| !node.nosync).count())
        });

/// The assumption that a source that has fallen back to asynchronous replication recovers. It appears only in saved
/// cluster files, because the importer rejects such a source.
const ASYNC_FALLBACK: AssumptionKind =
    AssumptionKind::named("semi-sync-off", |_| words!("whether semi-synchronous replication resumes"))
        .with_assumption_text(|_| {
            words!("The source has fallen back to asynchronous replication, and is assumed to recover.")
        })
        .with_alternatives(|cluster, _| vec![cluster.with_option(SEMI_SYNC_ENABLED, false)]);

/// The assumption that a server variable has its default value. The subject is the variable's name without [`SEMI_SYNC_PREFIX`].
pub(super) const VARIABLE: AssumptionKind = AssumptionKind::named("variable", full_variable_name)
    .with_assumption_text(|name| {
        words!("`{name}` is assumed to have its default value.", name = full_variable_name(name))
    })
    .resolved_by_command(STATUS_QUERIES)
    .unresolved_while(|cluster, name| !cluster.options.contains_key(&format!("{SEMI_SYNC_PREFIX}{name}")))
    .with_alternatives(|cluster, name| {
        let name = format!("{SEMI_SYNC_PREFIX}{name}");
        let value: Value = match name.as_str() {
            TIMEOUT => u32::MAX.into(),
            WAIT_FOR_REPLICA_COUNT => {
                cluster.nodes.iter().skip(1).filter(|node| node.started && !node.nosync).count().into()
            }
            SEMI_SYNC_ENABLED => true.into(),
            _ => "OFF".into(),
        };
        vec![cluster.with_option(&name, value)]
    });

/// The assumption that the last of a variable's conflicting values applies. The subject is the variable's name
/// without [`SEMI_SYNC_PREFIX`].
pub(super) const CONFLICTING_VARIABLE: AssumptionKind =
    AssumptionKind { name: full_variable_name, ..failover::CONFLICTING_SETTING };

/// The assumption that a failed source does not restart, made if a variable delays writing commits to disk.
/// The subject is the variable's name.
pub(super) const DELAYED_FLUSH: AssumptionKind =
    AssumptionKind::named("delayed-flush", phrases::untranslated)
        .with_assumption_text(|name| {
            words!(
                "`{name}` is not 1, so a source that restarts after a power failure can lose commits.",
                name
            )
        })
        .with_affected_results(AffectedResults::FailoverDurability);

pub(super) const SEPARATE_HOSTS: AssumptionKind =
    AssumptionKind::named("separate-hosts", |_| words!("the servers’ hosts")).with_assumption_text(|_| {
        words!("The input is assumed to come from the source, and each machine to have one address.")
    });

fn full_variable_name(name: &str) -> LocalizedText {
    phrases::untranslated(&format!("{SEMI_SYNC_PREFIX}{name}"))
}

/// Returns the variants of the cluster in which exactly `count` replicas are semi-synchronous.
fn semi_sync_combinations(cluster: &Cluster, count: usize) -> Vec<Cluster> {
    let sets = 0..1_u32 << (cluster.nodes.len() - 1).min(ENUMERATED_REPLICAS_MAX);
    let with = |set: u32| {
        let mut other = cluster.clone();
        other.nodes.iter_mut().skip(1).zip(0_u32..).for_each(|(node, bit)| node.nosync = set >> bit & 1 == 0);
        other
    };
    sets.filter(|set| set.count_ones() as usize == count).map(with).collect()
}

pub(super) const NEW_SOURCE_IS_ASYNC: AssumptionKind =
    AssumptionKind::named("new-source", |_| words!("the new source's settings"))
        .with_assumption_text(|_| {
            words!("A promoted replica is assumed to commit without waiting for other replicas.")
        })
        .unresolved_while(|cluster, _| {
            MySqlFailover::new(cluster).is_ok_and(|own| own.required_acks > 0 && own.timeout_ms.is_none())
        })
        .with_affected_results(AffectedResults::AvailabilityIf(may_block_after_promotion));

fn may_block_after_promotion(cluster: &Cluster, steps: &[FailureStep]) -> bool {
    let (Ok(rule), Ok(mysql)) = (FailoverRule::new(cluster, MySqlFailover::new), MySqlFailover::new(cluster))
    else {
        return true;
    };
    let (net, new) = (rule.connectivity_after(steps), NodeId::at(rule.primary_by_step(steps)[steps.len()]));
    // The promoted server may itself be one of the semi-synchronous replicas.
    let semi_sync = net.reachable_from(new).iter().filter(|id| !cluster.nodes[id.index()].nosync).count();
    rule.has_failed_over(steps) && semi_sync <= mysql.required_acks as usize
}
