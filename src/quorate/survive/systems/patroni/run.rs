//! Simulates Patroni with timeouts short enough to expire between two failure steps.
//!
//! A standby that Patroni would not promote gets priority 0, whatever the reason. `synchronous_standby_names` is
//! approximated by strict quorum mode.

use super::rule::PatroniFailover;
use super::standbys::StandbyNames;
use crate::model::SettingValue::Switch;
use crate::model::{Span, Time};
use crate::scenario::{LocalizedText, Scenario};
use crate::sim::{Fault, FaultKind};
use crate::survive::model::{Cluster, FailureStep, Member};
use crate::survive::simulation::{NodeMapping, integer_priorities};
use crate::survive::systems::failover::run::{choice_setting, millis_setting};
use crate::survive::systems::failover::{FailoverRule, run};

/// How long the other standbys stay disconnected at start-up, so that the primary chooses the intended synchronous
/// standby.
const SYNC_STANDBY_HEAD_START: Span = Span::ms(300);

pub(super) fn build_scenario(
    cluster: &Cluster,
    cast: &NodeMapping,
    steps: &[FailureStep],
    _: &[usize],
) -> Result<Scenario, LocalizedText> {
    let primaries = FailoverRule::new(cluster, PatroniFailover::new)?.primary_by_step(steps);
    let mut run = run::build_base_scenario(cluster, cast, steps, &primaries)?;
    let patroni = PatroniFailover::new(cluster)?;
    let settings = [
        choice_setting(
            &run,
            "synchronous_mode",
            if patroni.named_standbys_required > 0 { "quorum" } else { patroni.synchronous_mode },
        ),
        choice_setting(&run, "synchronous_commit", patroni.synchronous_commit),
        (
            "synchronous_mode_strict",
            Switch(patroni.is_sync_mode_strict || patroni.named_standbys_required > 0),
        ),
        ("failsafe_mode", Switch(patroni.is_failsafe)),
        ("ttl", millis_setting(400)),
        ("loop_wait", millis_setting(80)),
        ("retry_timeout", millis_setting(160)),
        ("wal_sender_timeout", millis_setting(300)),
    ];
    settings.into_iter().for_each(|(id, value)| run.settings.set(id, value));
    let mut priorities = integer_priorities(cluster);
    for (priority, node) in priorities.iter_mut().zip(&cluster.nodes).filter(|(_, node)| !node.arbiter) {
        if patroni.is_paused
            || node.lag > patroni.max_lag_bytes.into()
            || node.nosync && patroni.synchronous_mode != "off"
        {
            *priority = 0;
        }
    }
    run::set_priorities(&mut run, cast, &priorities);
    Ok(run)
}

pub(super) fn select_simulated_nodes(
    cluster: &Cluster,
    steps: &[FailureStep],
    _: Option<usize>,
) -> NodeMapping {
    let mut cast = run::order_servers_first(cluster, steps, None);
    let (Ok(rule), Ok(patroni)) =
        (FailoverRule::new(cluster, PatroniFailover::new), PatroniFailover::new(cluster))
    else {
        return cast;
    };
    run::merge_arbiters(&mut cast, cluster, steps, &rule);
    let primary = cast.simulated_ids(&[rule.initial_primary.index()]);
    let standbys = |test: &dyn Fn(&Member) -> bool| {
        cast.ids_where(&|node| {
            !cluster.nodes[node].arbiter && cluster.nodes[node].started && test(&cluster.nodes[node])
        })
        .minus(primary)
    };
    let (any, is_managed) =
        (|test: &dyn Fn(&Member) -> bool| !standbys(test).is_empty(), patroni.synchronous_mode != "off");
    let gaps = [
        ("pause", patroni.is_paused),
        (StandbyNames::OPTION, patroni.named_standbys_required > 0),
        ("synchronous_node_count", is_managed && patroni.synchronous_node_count > 1),
        ("nosync", is_managed && any(&|node| node.nosync)),
        ("sync", is_managed && any(&|node| node.sync && node.priority == 0.0)),
        ("lag", any(&|node| node.lag > patroni.max_lag_bytes.into())),
    ];
    let others = standbys(&|node| !node.sync);
    if patroni.synchronous_mode == "on" && any(&|node| node.sync) && !others.is_empty() {
        // The other standbys connect late, so that the primary chooses the one that the cluster names.
        let until = Some(Time(SYNC_STANDBY_HEAD_START.0 * cluster.timeout_scale_factor()));
        cast.setup_faults.push(Fault::new(FaultKind::Cut { from: others, to: primary }, Time(0), until));
    }
    cast.unmodelled_settings =
        gaps.into_iter().filter_map(|(name, is_used)| is_used.then_some(name)).collect();
    cast
}
