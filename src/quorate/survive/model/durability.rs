//! Determines whether acknowledged writes survive. A write is lost if the cluster stays available without any of
//! the nodes that store it.
//!
//! The analysis assumes that a write is only on the nodes that must store it before it is acknowledged. A cluster
//! that stops loses nothing by itself. In that case, the result depends on whether an operator forces the survivors
//! to continue.

use super::finding::AvailabilityVerdict;
use super::profile::ServiceKind;
use super::rule::AvailabilityRule;
use super::{Answer, Cluster, FailureStep, System, phrases};
use crate::scenario::{LocalizedText, words};
use serde_json::Value;

/// Suggested settings that protect acknowledged writes. The failure table is recomputed with them to find what they
/// fix and what they make worse.
pub(in crate::survive) struct DurabilityFix {
    pub options: Vec<(&'static str, Value)>,
    /// How the settings work, in whole sentences.
    pub explanation: LocalizedText,
}

impl DurabilityFix {
    /// Settings that make writes wait for replication.
    pub(crate) fn wait_for_replicas(options: Vec<(&'static str, Value)>) -> Self {
        Self { options, explanation: words!("Each write then waits for more copies.") }
    }
}

/// Whether acknowledged writes survive a sequence of failures.
#[derive(Clone)]
pub(in crate::survive) struct Durability {
    pub loses_writes: Answer,
    /// A short description of the result. It is empty for a system that stores no data.
    pub verdict: LocalizedText,
    /// The short description of the data loss risk, if all assumptions about the cluster hold.
    pub likely_verdict: LocalizedText,
    /// How a write can be lost. It is empty if no write can be.
    pub explanation: LocalizedText,
}

impl Durability {
    /// Determines whether the last of the `steps` can lose acknowledged writes.
    pub(crate) fn from_last_step(
        cluster: &Cluster,
        rule: &dyn AvailabilityRule,
        steps: &[FailureStep],
    ) -> Self {
        let (none, recovery) = (LocalizedText::default(), || describe_recovery_risk(cluster.system));
        let (loses_writes, verdict, explanation) = match DataLossRisk::assess(cluster, rule, steps) {
            DataLossRisk::WriteLoss => {
                let names = cluster.format_node_list(&rule.lost_write_holders(steps).unwrap_or_default());
                let explanation = words!(
                    "An acknowledged write may exist only on {names}, and the cluster continues without it.",
                    names
                );
                let window = rule.describe_loss_window(steps).unwrap_or_default();
                (
                    Answer::Yes,
                    words!("can lose acknowledged writes"),
                    phrases::join_sentences(explanation, window),
                )
            }
            DataLossRisk::SplitBrain => (Answer::Depends, words!("can lose data without fencing"), none),
            DataLossRisk::NoSurvivingCopy => {
                (Answer::Depends, words!("loses data unless a disk is recovered"), recovery())
            }
            DataLossRisk::LossIfRecoveryForced => {
                (Answer::Depends, rule.describe_forced_recovery_risk(), recovery())
            }
            DataLossRisk::Safe => (Answer::No, rule.no_data_loss_label(), none),
            DataLossRisk::StoresNoData => (Answer::NotApplicable, none.clone(), none),
        };
        Self { loses_writes, likely_verdict: verdict.clone(), verdict, explanation }
    }
}

/// Describes the risks of a forced recovery. It refers to the system's own guide for the procedure, which depends
/// on the version and on the state of the survivors.
pub(in crate::survive) fn describe_recovery_risk(system: System) -> LocalizedText {
    let risk = match system.service_kind() {
        ServiceKind::Writes => words!(
            "Recovering without the lost nodes can lose acknowledged writes, or split the cluster if they still run."
        ),
        ServiceKind::Quorum => {
            words!("If you force a quorum while the lost nodes still run, both sides can be quorate.")
        }
        ServiceKind::Blocks => words!("Restarting a halted chain without the lost validators can fork it."),
    };
    words!("{risk} See {guide}", risk, guide = system.profile().recovery_guide_url)
}

/// The risk that the last step of a failure sequence poses to acknowledged writes. The variants are ordered from
/// worst to best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::survive) enum DataLossRisk {
    WriteLoss,
    /// Both sides of a partition have a quorum.
    SplitBrain,
    NoSurvivingCopy,
    /// The cluster may not continue unless an operator forces it to.
    LossIfRecoveryForced,
    Safe,
    /// The system stores no data.
    StoresNoData,
}

impl DataLossRisk {
    pub(crate) fn assess(cluster: &Cluster, rule: &dyn AvailabilityRule, steps: &[FailureStep]) -> Self {
        let verdict = rule.evaluate(steps).verdict;
        let may_stop =
            matches!(verdict, AvailabilityVerdict::Unavailable | AvailabilityVerdict::DependsOnStandby)
                || verdict == AvailabilityVerdict::Undetermined && cluster.system.has_external_failover();
        if rule.lost_write_holders(steps).is_some() {
            Self::WriteLoss
        } else if cluster.system.service_kind() == ServiceKind::Quorum {
            if verdict == AvailabilityVerdict::SplitBrain { Self::SplitBrain } else { Self::StoresNoData }
        } else if !rule.has_surviving_copy(cluster, steps) {
            Self::NoSurvivingCopy
        } else if may_stop && !rule.keeps_primary(steps) {
            Self::LossIfRecoveryForced
        } else {
            Self::Safe
        }
    }
}
