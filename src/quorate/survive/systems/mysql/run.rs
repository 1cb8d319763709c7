//! Simulates MySQL with timeouts short enough to expire between two failure steps.

use super::WAIT_POINT;
use super::rule::MySql;
use crate::model::SettingValue::{Number, Switch};
use crate::model::{FOLLOW, NodeId, PROMOTE, Span, Time};
use crate::scenario::{Scenario, Words};
use crate::sim::Intervention;
use crate::survive::model::options::Options;
use crate::survive::model::{Cluster, Step};
use crate::survive::simulation::{Cast, SETTLE, reason};
use crate::survive::systems::failover::run::{choice, ms};
use crate::survive::systems::failover::{Failover, run};

/// The operator's commands, each with its delay after a failure. The first promotes a replica, and the second
/// points the other replicas to it.
const OPERATOR: [(&str, Span); 2] = [(PROMOTE, Span::ms(500)), (FOLLOW, Span::ms(550))];

pub(super) fn of(cluster: &Cluster, cast: &Cast, steps: &[Step], _: &[usize]) -> Result<Scenario, Words> {
    let primaries = Failover::new(cluster, MySql::new).map_err(reason)?.primaries(steps);
    let mut run = run::of(cluster, cast, steps, &primaries)?;
    let mysql = MySql::new(cluster).map_err(reason)?;
    let beyond_the_end = (steps.len() as u64 + 2) * SETTLE.0 / 1_000;
    let settings = [
        choice(&run, WAIT_POINT, Options(cluster).choice(WAIT_POINT).map_err(reason)?),
        ("rpl_semi_sync_source_enabled", Switch(mysql.count > 0)),
        ("rpl_semi_sync_source_wait_for_replica_count", Number(mysql.count.max(1))),
        ("rpl_semi_sync_source_timeout", ms(mysql.timeout_ms.map_or(beyond_the_end, |_| 300))),
    ];
    settings.into_iter().for_each(|(id, value)| run.settings.set(id, value));
    for (index, pair) in primaries.windows(2).enumerate() {
        let lost = cluster.lost(&steps[..=index]);
        let is_told = |node: &usize| pair[0] != pair[1] && *node != pair[0] && cluster.nodes[*node].started;
        for node in (0..cluster.nodes.len()).filter(|node| is_told(node) && !lost.contains(node)) {
            let (command, after) = OPERATOR[usize::from(node != pair[1])];
            let at = Time(((index as u64 + 1) * SETTLE.0 + after.0) * cluster.pace());
            let order = |timer| Intervention::Timeout { node: NodeId::at(node), timer, at };
            run.interventions.extend(run.spec().timer(command).map(order));
        }
    }
    Ok(run)
}

/// Selects the nodes to simulate. `nosync` is reported as unsupported, because every simulated replica acknowledges
/// commits.
pub(super) fn cast(cluster: &Cluster, steps: &[Step], _: Option<usize>) -> Cast {
    let waits = MySql::new(cluster).is_ok_and(|mysql| mysql.count > 0);
    let gaps = Vec::from_iter((waits && cluster.nodes.iter().any(|node| node.nosync)).then_some("nosync"));
    Cast { gaps, ..run::servers_first(cluster, steps, None) }
}
