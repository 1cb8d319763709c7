//! Simulates Patroni with timeouts short enough to expire between two failure steps.
//!
//! A standby that Patroni would not promote gets priority 0, whatever the reason. `synchronous_standby_names` is
//! approximated by strict quorum mode.

use super::rule::Patroni;
use super::standbys::StandbyNames;
use crate::model::SettingValue::Switch;
use crate::model::{Span, Time};
use crate::scenario::{Scenario, Words};
use crate::sim::{FaultSpec, FaultType};
use crate::survive::model::{Cluster, Member, Step};
use crate::survive::simulation::{Cast, priorities, reason};
use crate::survive::systems::failover::run::{choice, ms};
use crate::survive::systems::failover::{Controller, Failover, run};

/// How long the other standbys stay disconnected at start-up, so that the primary chooses the intended synchronous
/// standby.
const HEAD_START: Span = Span::ms(300);

pub(super) fn of(cluster: &Cluster, cast: &Cast, steps: &[Step], _: &[usize]) -> Result<Scenario, Words> {
    let primaries = Failover::new(cluster, Patroni::new).map_err(reason)?.primaries(steps);
    let mut run = run::of(cluster, cast, steps, &primaries)?;
    let patroni = Patroni::new(cluster).map_err(reason)?;
    let settings = [
        choice(&run, "synchronous_mode", if patroni.named_count > 0 { "quorum" } else { patroni.mode }),
        choice(&run, "synchronous_commit", patroni.commit),
        ("synchronous_mode_strict", Switch(patroni.is_strict || patroni.named_count > 0)),
        ("failsafe_mode", Switch(patroni.is_failsafe)),
        ("ttl", ms(400)),
        ("loop_wait", ms(80)),
        ("retry_timeout", ms(160)),
        ("wal_sender_timeout", ms(300)),
    ];
    settings.into_iter().for_each(|(id, value)| run.settings.set(id, value));
    let mut priorities = priorities(cluster);
    for (priority, node) in priorities.iter_mut().zip(&cluster.nodes).filter(|(_, node)| !node.arbiter) {
        if patroni.is_paused
            || node.lag > patroni.max_lag_bytes.into()
            || node.nosync && patroni.mode != "off"
        {
            *priority = 0;
        }
    }
    run::set_priorities(&mut run, cast, &priorities);
    Ok(run)
}

pub(super) fn cast(cluster: &Cluster, steps: &[Step], _: Option<usize>) -> Cast {
    let mut cast = run::servers_first(cluster, steps, None);
    let (Ok(rule), Ok(patroni)) = (Failover::new(cluster, Patroni::new), Patroni::new(cluster)) else {
        return cast;
    };
    run::merge_arbiters(&mut cast, cluster, steps, &rule, patroni.forwards());
    let primary = cast.ids(&[rule.primary.index()]);
    let standbys = |test: &dyn Fn(&Member) -> bool| {
        cast.such(&|node| {
            !cluster.nodes[node].arbiter && cluster.nodes[node].started && test(&cluster.nodes[node])
        })
        .minus(primary)
    };
    let (any, is_managed) =
        (|test: &dyn Fn(&Member) -> bool| !standbys(test).is_empty(), patroni.mode != "off");
    let gaps = [
        ("pause", patroni.is_paused),
        (StandbyNames::OPTION, patroni.named_count > 0),
        ("synchronous_node_count", is_managed && patroni.sync_count > 1),
        ("nosync", is_managed && any(&|node| node.nosync)),
        ("sync", is_managed && any(&|node| node.sync && node.priority == 0.0)),
        ("lag", any(&|node| node.lag > patroni.max_lag_bytes.into())),
    ];
    let others = standbys(&|node| !node.sync);
    if patroni.mode == "on" && any(&|node| node.sync) && !others.is_empty() {
        // The other standbys connect late, so that the primary chooses the one that the cluster names.
        let until = Some(Time(HEAD_START.0 * cluster.pace()));
        cast.setup.push(FaultSpec::new(FaultType::Cut { from: others, to: primary }, Time(0), until));
    }
    cast.gaps = gaps.into_iter().filter_map(|(name, is_used)| is_used.then_some(name)).collect();
    cast
}
