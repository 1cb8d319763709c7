//! Determines whether acknowledged writes survive. A write is lost if the cluster stays available without any of
//! the nodes that store it.
//!
//! The analysis assumes that a write is only on the nodes that must store it before it is acknowledged. A cluster
//! that stops loses nothing by itself. In that case, the result depends on whether an operator forces the survivors
//! to continue.

use super::finding::Verdict;
use super::profile::Service;
use super::rule::Rule;
use super::{Answer, Cluster, Step, System, phrases};
use crate::scenario::{Words, words};
use serde_json::Value;

/// Suggested settings that protect acknowledged writes. The failure table is recomputed with them to find what they
/// fix and what they make worse.
pub(in crate::survive) struct Remedy {
    pub options: Vec<(&'static str, Value)>,
    /// How the settings work, in whole sentences.
    pub effect: Words,
}

impl Remedy {
    /// Settings that make writes wait for replication.
    pub fn waiting(options: Vec<(&'static str, Value)>) -> Self {
        Self { options, effect: words!("Each write then waits for more copies.") }
    }
}

/// Whether acknowledged writes survive a sequence of failures.
#[derive(Clone)]
pub(in crate::survive) struct Durability {
    pub loses: Answer,
    /// A short description of the result. It is empty for a system that stores no data.
    pub verdict: Words,
    /// The short description of the data loss risk, if all assumptions about the cluster hold.
    pub likely: Words,
    /// How a write can be lost. It is empty if no write can be.
    pub why: Words,
}

impl Durability {
    /// Determines whether the last of the `steps` can lose acknowledged writes.
    pub fn in_last(cluster: &Cluster, rule: &dyn Rule, steps: &[Step]) -> Self {
        let (none, recovery) = (Words::default(), || recovery_risk(cluster.system));
        let (loses, verdict, why) = match Risk::of(cluster, rule, steps) {
            Risk::Loss => {
                let names = cluster.list(&rule.sole_holders(steps).unwrap_or_default());
                let why = words!(
                    "An acknowledged write may exist only on {names}, and the cluster continues without it.",
                    names
                );
                let window = rule.window(steps).unwrap_or_default();
                (Answer::Yes, words!("can lose acknowledged writes"), phrases::then(why, window))
            }
            Risk::Unfenced => (Answer::Depends, words!("can lose data without fencing"), none),
            Risk::NoCopy => (Answer::Depends, words!("loses data unless a disk is recovered"), recovery()),
            Risk::IfForced => (Answer::Depends, rule.data_at_risk(), recovery()),
            Risk::Safe => (Answer::No, rule.data_kept(), none),
            Risk::NoData => (Answer::NotApplicable, none.clone(), none),
        };
        Self { loses, likely: verdict.clone(), verdict, why }
    }
}

/// Describes the risks of a forced recovery. It refers to the system's own guide for the procedure, which depends
/// on the version and on the state of the survivors.
pub(in crate::survive) fn recovery_risk(system: System) -> Words {
    let risk = match system.service() {
        Service::Writes => words!(
            "Recovering without the lost nodes can lose acknowledged writes, or split the cluster if they still run."
        ),
        Service::Quorum => {
            words!("If you force a quorum while the lost nodes still run, both sides can be quorate.")
        }
        Service::Blocks => words!("Restarting a halted chain without the lost validators can fork it."),
    };
    words!("{risk} See {guide}", risk, guide = system.profile().guide)
}

/// The risk that the last step of a failure sequence poses to acknowledged writes. The variants are ordered from
/// worst to best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::survive) enum Risk {
    Loss,
    /// Both sides of a partition have a quorum.
    Unfenced,
    NoCopy,
    /// The cluster may not continue unless an operator forces it to.
    IfForced,
    Safe,
    /// The system stores no data.
    NoData,
}

impl Risk {
    pub fn of(cluster: &Cluster, rule: &dyn Rule, steps: &[Step]) -> Self {
        let verdict = rule.judge(steps).verdict;
        let may_stop = matches!(verdict, Verdict::Stops | Verdict::StandbyDepends)
            || verdict == Verdict::Undetermined && cluster.system.fails_over();
        if rule.sole_holders(steps).is_some() {
            Self::Loss
        } else if cluster.system.service() == Service::Quorum {
            if verdict == Verdict::BothSides { Self::Unfenced } else { Self::NoData }
        } else if !rule.has_copy(cluster, steps) {
            Self::NoCopy
        } else if may_stop && !rule.keeps_primary(steps) {
            Self::IfForced
        } else {
            Self::Safe
        }
    }
}
