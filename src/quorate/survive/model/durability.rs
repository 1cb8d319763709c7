//! Whether data survives: an acknowledged write is lost when the cluster goes on without all nodes that have it.
//!
//! A write is taken to be only on those nodes that must hold it before it is acknowledged. A cluster that stops loses
//! nothing by itself; there the answer depends on whether an operator forces a survivor.

use super::damage::Damage;
use super::finding::Verdict;
use super::profile::Service;
use super::rule::Rule;
use super::{Answer, Cluster, Step, phrases};
use crate::scenario::{Words, words};
use serde_json::Value;

/// Settings that keep more writes, and what they gain and cost.
pub(in crate::survive) struct Remedy {
    pub options: Vec<(&'static str, Value)>,
    pub effect: Words,
}

impl Remedy {
    /// Settings with which the cluster never goes on without an acknowledged write.
    pub fn waiting(options: Vec<(&'static str, Value)>) -> Self {
        let effect = words!(
            "the cluster does not go on without an acknowledged write, at the price that a write \
                 waits for more copies"
        );
        Self { options, effect }
    }
}

/// What becomes of acknowledged writes in one case.
#[derive(Clone)]
pub(in crate::survive) struct Durability {
    pub loses: Answer,
    /// The answer in a few words; empty for a system without data.
    pub verdict: Words,
    /// How a write is lost; empty if none is.
    pub why: Words,
}

impl Durability {
    /// The answer at the start, and after each step. A write that is lost stays lost.
    pub fn after_each(cluster: &Cluster, rule: &dyn Rule, steps: &[Step]) -> Vec<Self> {
        let mut all: Vec<Self> = Vec::new();
        for count in 0..=steps.len() {
            let lost = all.last().filter(|last| last.loses == Answer::Yes).cloned();
            all.push(lost.unwrap_or_else(|| Self::in_last(cluster, rule, &steps[..count])));
        }
        all
    }

    pub fn after(cluster: &Cluster, rule: &dyn Rule, steps: &[Step]) -> Self {
        Self::after_each(cluster, rule, steps).swap_remove(steps.len())
    }

    fn in_last(cluster: &Cluster, rule: &dyn Rule, steps: &[Step]) -> Self {
        let (verdict, none) = (rule.judge(steps).verdict, Words::default());
        let (loses, verdict, why) = if let Some(holders) = rule.sole_holders(steps) {
            let names = holders.iter().map(|node| phrases::name(&cluster.nodes[*node].name));
            let names = phrases::all_of(names.collect());
            let mut why = words!(
                "A write is acknowledged when only {names} may have it, and the cluster goes on without \
                 it.",
                names
            );
            if let Some(window) = rule.window(steps) {
                why = phrases::then(why, window);
            }
            (Answer::Yes, words!("can lose acknowledged writes"), why)
        } else if cluster.system.service() == Service::Quorum && verdict == Verdict::BothSides {
            (Answer::Depends, words!("can lose data without fencing"), none)
        } else if cluster.system.service() == Service::Quorum {
            (Answer::NotApplicable, none.clone(), none)
        } else if !has_copy(cluster, steps) {
            let why = if rule.needs_manual_restart() { (cluster.system.profile().recovery)() } else { none };
            (Answer::Depends, words!("loses all unless a disk returns"), why)
        } else if needs_forcing(rule, steps) {
            (Answer::Depends, rule.data_at_risk(), (cluster.system.profile().recovery)())
        } else {
            (Answer::No, rule.data_kept(), none)
        };
        Self { loses, verdict, why }
    }
}

/// Whether the cluster has stopped, and does not go on with the primary that it had.
pub(in crate::survive) fn needs_forcing(rule: &dyn Rule, steps: &[Step]) -> bool {
    rule.judge(steps).verdict == Verdict::Stops && !rule.keeps_primary(steps)
}

/// Whether any node with data is left.
pub(in crate::survive) fn has_copy(cluster: &Cluster, steps: &[Step]) -> bool {
    let (damage, mut nodes) = (Damage::of(steps), cluster.nodes.iter().enumerate());
    nodes.any(|(index, node)| node.started && !node.arbiter && !damage.has(index, node.place()))
}
