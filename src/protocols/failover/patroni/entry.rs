//! The catalogue entry for PostgreSQL with Patroni: its guarantees and the scenarios that demonstrate them.

use super::spec::{Commit, Mode};
use super::{Patroni, SPEC, Set};
use crate::catalogue::{
    Details, Listed, Problem, ProtocolSummary, SandboxDefaults, Timing, TimingPreset, scenarios,
};
use crate::failover::entry::{
    LOGS_AGREE_ID, ONE_PRIMARY_ACKNOWLEDGES_ID, base_details, external_write_loss_cause,
    ignored_weights_warning, liveness_goals, too_few_nodes_warning,
};
use crate::model::{Arg, Protocol, SettingValue, Settings, Setup, Span, Text, TopologySupport, Witness};
use crate::sim::{Fault, FaultKind, ManualAction, Plan};

impl Listed for Patroni {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!("about.problem", "automatic database failover without ever having two primaries"),
            solves: &[Problem::Backup],
            guarantees: text!(
                "about.guarantees",
                "in synchronous mode, an acknowledged commit survives every automatic failover"
            ),
            cost: text!(
                "about.cost",
                "no messages before the reply, or one round trip to a standby in synchronous mode"
            ),
            tolerates: text!(
                "about.tolerates",
                "the loss of the primary, as long as etcd is available. In synchronous mode, the \
                 synchronous standby must also be available"
            ),
            misreadings: &[text!(
                "misreading",
                "Synchronous mode does not guarantee two copies of every commit. Unless strict mode is \
                 enabled, a primary that loses its standby continues without it."
            )],
        },
        goals: |setup| {
            let set = Set::effective(setup.settings);
            liveness_goals(&SPEC, 2 * set.ttl.0 + set.wal_sender_timeout.0 + 6 * set.loop_wait.0)
        },
        conditions: Some(unmet_condition),
        failover_duration: Some(|settings| {
            let set = Set::effective(settings);
            Span(set.ttl.0 + 2 * set.loop_wait.0)
        }),
        setup_warning: Some(setup_warning),
        ignored_setup: Some(|setup| too_few_nodes_warning(setup).or_else(|| ignored_weights_warning(setup))),
        settings_in_seconds: &["ttl", "loop_wait", "retry_timeout"],
        stall_warning: Some(stall_warning),
        per_write_settings: &["synchronous_commit", "bytes", "cancel-after"],
        heeds: TopologySupport::NONE.with_leader().with_priorities(),
        scenarios: scenarios!["postgresql-patroni/" in "../scenarios/postgresql-patroni/": "alone", "fence"],
        keywords: "PostgreSQL Postgres Patroni standby WAL synchronous_commit lease fencing failover lost write split brain \
                   备库 同步复制 故障转移 丢数据 脑裂",
        deciding: Some("synchronous_mode"),
        other_key_settings: &["synchronous_mode_strict"],
        sandbox: SandboxDefaults::asymmetric(&[1; 4], 3).with_settings(
            const {
                &[
                    ("ttl", SettingValue::Span(Span::ms(300))),
                    ("loop_wait", SettingValue::Span(Span::ms(100))),
                    ("retry_timeout", SettingValue::Span(Span::ms(100))),
                ]
            },
        ),
        timing: Timing { presets: &[TimingPreset { system: "Patroni", values: &[] }], ..Timing::NONE },
        ..base_details::<Self>()
    };
}

fn unmet_condition(property: &str, plan: &Plan, settings: &Settings) -> Option<Text> {
    if property == LOGS_AGREE_ID {
        return None;
    }
    let config = Patroni::configure(&plan.setup(settings));
    let unsynchronised = if config.settings.mode == Mode::Off {
        Some(text!("commits do not wait for a standby"))
    } else if config.all_settings().any(|set| matches!(set.commit, Commit::Local | Commit::Off)) {
        Some(text!("with this `synchronous_commit` setting, commits do not wait for a standby"))
    } else {
        let is_cancelled = config.all_settings().any(|set| set.cancel_after > Span(0));
        is_cancelled
            .then_some(text!("if a client cancels a waiting commit, it succeeds without being replicated"))
    };
    // If commits do not wait for a standby, only the lease fences the old primary.
    let unfenced = unsynchronised.and_then(|_| fencing_failure_reason(plan, &config.settings));
    if property == ONE_PRIMARY_ACKNOWLEDGES_ID { unfenced } else { unsynchronised }
        .or_else(|| external_write_loss_cause(&SPEC, plan))
}

/// Returns the reason why a primary may outlive its lease in this run, if there is one.
fn fencing_failure_reason(plan: &Plan, set: &Set) -> Option<Text> {
    let has = |is_it: fn(&FaultKind) -> bool| plan.faults.iter().any(|fault| is_it(&fault.kind));
    let is_timed =
        |action: &ManualAction| matches!(action, ManualAction::Timeout { .. } | ManualAction::PutOff { .. });
    if has(FaultKind::is_pause) {
        Some(text!("a paused agent cannot demote its database in time"))
    } else if has(|kind| matches!(kind, FaultKind::Jump { .. }))
        || plan.clocks.iter().any(|clock| clock.drift_ppm != 0)
        || plan.timers_by_hand
        || plan.manual_actions.iter().any(is_timed)
    {
        Some(text!("leases depend on accurate clocks and timers"))
    } else if plan.changes_timing() {
        Some(text!(
            "a lease that was granted before the timing changed may end sooner than its holder expects"
        ))
    } else {
        set.failsafe.then_some(text!("in failsafe mode, a primary keeps running without a lease"))
    }
}

fn stall_warning(plan: &Plan, settings: &Settings, stall: &Fault) -> Option<Text> {
    let servers = Patroni::configure(&plan.setup(settings)).servers;
    let is_on_member = |fault: &Fault| servers.iter().any(|node| fault.kind == FaultKind::DiskStall { node });
    let overlaps = |other: &Fault| stall.lasts_at(other.from) || other.lasts_at(stall.from);
    let may_fail_over = plan.faults.iter().any(|other| !is_on_member(other) && overlaps(other))
        || plan
            .manual_actions
            .iter()
            .any(|action| matches!(action, ManualAction::Timeout { at, .. } if stall.lasts_at(*at)));
    (is_on_member(stall) && may_fail_over).then_some(text!(
        "stall",
        "If a failover begins during the stall, real Patroni may promote another member or none, and a demoted \
         primary would not acknowledge its waiting writes."
    ))
}

fn setup_warning(setup: &Setup<'_>) -> Option<Witness> {
    let (written, set) = (Set::of(setup.settings), Set::effective(setup.settings));
    let ms = |span: Span| Arg::Wide(span.0 / 1_000);
    let is_shortened = (written.loop_wait, written.retry_timeout) != (set.loop_wait, set.retry_timeout);
    is_shortened.then(|| Witness {
        args: vec![("loop", ms(set.loop_wait)), ("retry", ms(set.retry_timeout))],
        ..Witness::plain(text!(
            "shortened",
            "`loop_wait` plus twice `retry_timeout` exceeds `ttl`, so Patroni reduces them to {loop} and \
             {retry} ms."
        ))
    })
}
