//! Kafka's catalogue entry: its guarantees and the scenarios that demonstrate them.

use super::spec::Acks;
use super::{Kafka, SPEC, Set};
use crate::catalogue::{
    Details, Listed, Problem, ProtocolSummary, SandboxDefaults, Timing, TimingPreset, scenarios,
};
use crate::failover::entry::{
    LOGS_AGREE_ID, base_details, external_write_loss_cause, ignored_weights_warning, liveness_goals,
    setting_too_large_warning, too_few_nodes_warning,
};
use crate::model::{NodeSet, Protocol, SettingValue, Settings, Span, Text};
use crate::sim::{Fault, FaultKind, Plan, Shutdown};

impl Listed for Kafka {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!("about.problem", "a replicated log that survives the loss of all but one replica"),
            solves: &[Problem::Backup],
            guarantees: text!(
                "about.guarantees",
                "with acks=all and clean elections, an acknowledged write survives unless it is lost in a \
                 power failure"
            ),
            cost: text!("about.cost", "with acks=all, a round trip to the slowest in-sync replica"),
            tolerates: text!(
                "about.tolerates",
                "the loss of all but one of the in-sync replicas, as long as the controller is available"
            ),
            misreadings: &[text!(
                "misreading",
                "acks=all waits only for the in-sync replicas. Because min.insync.replicas is 1 by \
                 default, that may be just the leader."
            )],
        },
        goals: |setup| {
            let set = Set::of(setup.settings);
            liveness_goals(&SPEC, 2 * (set.session.0 + set.lag.0))
        },
        conditions: Some(unmet_condition),
        failover_duration: Some(|settings| {
            let set = Set::of(settings);
            set.lag.clamp(set.session, Span(4 * set.session.0))
        }),
        setup_warning: Some(|setup| {
            let (asked, brokers) = (Set::of(setup.settings).min_isr, setup.rule.nodes() - 1);
            setting_too_large_warning("min.insync.replicas", asked, brokers, text!("Kafka uses that limit"))
        }),
        ignored_setup: Some(|setup| too_few_nodes_warning(setup).or_else(|| ignored_weights_warning(setup))),
        per_write_settings: &["acks", "delivery.timeout.ms"],
        scenarios: scenarios!["kafka/" in "../scenarios/kafka/": "last-replica", "watermark"],
        keywords: "Kafka ISR in-sync replicas high watermark acks unclean election power cut lost write \
                   高水位 同步副本 故障转移 丢数据 丢消息",
        deciding: Some("acks"),
        other_key_settings: &["min.insync.replicas", "eligible.leader.replicas"],
        sandbox: SandboxDefaults::asymmetric(&[1; 4], 3).with_settings(
            const {
                &[
                    ("min.insync.replicas", SettingValue::Number(2)),
                    ("replica.lag.time.max.ms", SettingValue::Span(Span::ms(300))),
                    ("broker.session.timeout.ms", SettingValue::Span(Span::ms(270))),
                ]
            },
        ),
        timing: Timing { presets: &[TimingPreset { system: "Kafka", values: &[] }], ..Timing::NONE },
        ..base_details::<Self>()
    };
}

fn unmet_condition(property: &str, plan: &Plan, settings: &Settings) -> Option<Text> {
    let config = Kafka::configure(&plan.setup(settings));
    let is_of_broker =
        |fault: &&Fault| matches!(fault.kind, FaultKind::Crash { node, .. } if config.servers.contains(node));
    let faults = plan.effective_faults(NodeSet::EMPTY, false);
    let stops = faults.iter().filter(is_of_broker).filter_map(|fault| fault.kind.shutdown());
    let has_power_cut = stops.clone().any(|shutdown| shutdown == Shutdown::PowerLoss);
    // The controller cannot tell a killed process from a power cut. If it trusts no broker, it elects the last leader.
    let unclean_stops = stops.filter(|shutdown| *shutdown != Shutdown::Clean).count();
    if property == LOGS_AGREE_ID {
        None
    } else if config.all_settings().any(|set| set.acks == Acks::Leader) {
        Some(text!("with acks=1, the leader acknowledges writes without waiting for followers"))
    } else if config.settings.unclean {
        Some(text!("an unclean election may choose a broker that lacks the write"))
    } else if has_power_cut && !config.settings.eligible {
        Some(text!("a broker can lose unflushed writes in a power failure and still become the leader"))
    } else if has_power_cut && unclean_stops >= config.min_isr() {
        Some(text!("a combination of power failures and crashes can destroy every copy of a write"))
    } else {
        external_write_loss_cause(&SPEC, plan)
    }
}
