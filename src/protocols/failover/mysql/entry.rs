//! MySQL's catalogue entry: its guarantees and the scenarios that demonstrate them.

use super::{MySql, SPEC, Set};
use crate::catalogue::{
    Details, Listed, Problem, ProtocolSummary, SandboxDefaults, Timing, TimingPreset, scenarios,
};
use crate::failover::entry::{
    base_details, external_write_loss_cause, ignored_weights_warning, liveness_goals,
    setting_too_large_warning,
};
use crate::model::{Protocol, SettingValue, Span};
use crate::sim::Fault;

impl Listed for MySql {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!("about.problem", "a database that copies each commit to a second machine"),
            solves: &[Problem::Backup],
            guarantees: text!(
                "about.guarantees",
                "each commit reaches a replica before it is acknowledged, unless a timeout has made \
                 replication asynchronous"
            ),
            cost: text!("about.cost", "one round trip to a replica before the reply"),
            tolerates: text!(
                "about.tolerates",
                "the loss of any replica. If the source fails, an operator must promote a replica and may \
                 choose the wrong one"
            ),
            misreadings: &[text!(
                "misreading",
                "Semi-synchronous replication is not synchronous. After a timeout, commits succeed without \
                 being replicated, and clients are not notified."
            )],
        },
        goals: |setup| liveness_goals(&SPEC, 2 * Set::of(setup.settings).timeout.0),
        conditions: Some(|_, plan, _| external_write_loss_cause(&SPEC, plan)),
        failover_duration: Some(|settings| Set::of(settings).timeout),
        setup_warning: Some(|setup| {
            let (set, replicas) = (Set::of(setup.settings), setup.rule.nodes() - 1);
            let asked = if set.enabled { set.replicas } else { 0 };
            setting_too_large_warning(
                "rpl_semi_sync_source_wait_for_replica_count",
                asked,
                replicas,
                text!("waiting for replicas always times out"),
            )
        }),
        ignored_setup: Some(ignored_weights_warning),
        stall_warning: Some(|plan, settings, stall| {
            let config = MySql::configure(&plan.setup(settings));
            let Set { enabled, timeout, .. } = config.settings;
            let stalls_source = |fault: &Fault, at| fault.stalls_disk(config.initial_primary, at);
            // Several stalls in a row can outlast the timeout together.
            let outlasts_timeout = plan.faults.iter().any(|other| stalls_source(other, stall.from + timeout));
            (enabled && stalls_source(stall, stall.from) && outlasts_timeout).then_some(text!(
                "stall",
                "A real MySQL source starts to wait for replicas only after its own write, so its stall would \
                 not make replication asynchronous."
            ))
        }),
        scenarios: scenarios!["mysql-semisync/" in "../scenarios/mysql-semisync/": "timeout"],
        keywords: "MySQL MariaDB semi-sync semisync binlog GTID errant failover lost write 半同步 主从 故障转移 丢数据",
        deciding: Some("rpl_semi_sync_source_enabled"),
        other_key_settings: &["rpl_semi_sync_source_timeout"],
        sandbox: SandboxDefaults::asymmetric(&[1; 3], 2).with_settings(
            const {
                &[
                    ("rpl_semi_sync_source_enabled", SettingValue::Switch(true)),
                    ("rpl_semi_sync_source_timeout", SettingValue::Span(Span::ms(300))),
                ]
            },
        ),
        timing: Timing { presets: &[TimingPreset { system: "MySQL", values: &[] }], ..Timing::NONE },
        ..base_details::<Self>()
    };
}
