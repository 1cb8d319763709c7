//! Explains what happens to a lock holder's lease when a fault stops the holder. This needs its own analysis,
//! because lease expiry does not appear in any round.

use super::explanation::ExplanationDraft;
use super::run::{RunExplainer, time_to_ms};
use crate::model::{NodeId, NodeSet, NoticeLevel, Time};
use crate::scenario::{LocalizedText, words};
use crate::sim::{FaultSpec, FaultType, RecordFilter};
use crate::verdict::ImpairmentKind;
use std::mem::discriminant;

/// What happens to a client's lease while a fault stops that client.
#[derive(Clone, Copy)]
enum LeaseOutcome {
    NotAcquired,
    /// The lease ended at this time, before the fault.
    EndedBeforeFault(Time),
    /// The lease stays valid until the fault or the run ends.
    Valid,
    /// The lease expires at this time, during the fault.
    ExpiresDuringFault(Time),
    /// The client crashes while it holds the lease.
    HolderCrashed,
}

impl RunExplainer<'_> {
    /// Explains the first fault whose effect on a client's lease differs from the original run.
    pub(super) fn explain_lease_difference(&self, original: &RunExplainer<'_>) -> Option<ExplanationDraft> {
        let holders = self.summary.lock_holders.iter().chain(&original.summary.lock_holders);
        self.cluster
            .faults()
            .iter()
            .filter(|fault| self.is_relevant(fault) && fault.from < self.summary.end)
            .find_map(|fault| {
                let node = holders.clone().map(|holder| holder.node).find(|node| {
                    self.impairment(fault).stops_node(*node)
                        || self.impairment(fault).kind == ImpairmentKind::CutOff(NodeSet::only(*node))
                })?;
                let now = self.lease_outcome(node, fault);
                let before = self
                    .original_fault(fault)
                    .filter(|old| old.from < original.summary.end)
                    .map(|old| (original.lease_outcome(node, old), old));
                let differs = match before {
                    Some((before, _)) => discriminant(&before) != discriminant(&now),
                    None => matches!(now, LeaseOutcome::ExpiresDuringFault(_) | LeaseOutcome::HolderCrashed),
                };
                differs.then(|| {
                    let before = before.map(|(lease, old)| {
                        ExplanationDraft::from_clause(original.describe_lease_outcome(lease, node, old))
                    });
                    let explanation =
                        ExplanationDraft::from_clause(self.describe_lease_outcome(now, node, fault))
                            .with_blamed_faults([fault]);
                    let resumed = fault.until.filter(|_| !matches!(now, LeaseOutcome::EndedBeforeFault(_)));
                    let next = resumed
                        .and_then(|at| self.next_notable_rule_record(node, at))
                        .map(|step| self.describe_step_with_time(step));
                    explanation
                        .append_clause(next)
                        .followed_by(before.map(ExplanationDraft::about_original_run))
                })
            })
    }

    /// Explains what happens to the lease if `fault` stops a client that holds the lock.
    pub(super) fn explain_effect_on_lease(&self, fault: &FaultSpec) -> Option<ExplanationDraft> {
        let node = self
            .summary
            .lock_holders
            .iter()
            .find(|holder| self.impairment(fault).stops_node(holder.node))?
            .node;
        let lease = Some(self.lease_outcome(node, fault)).filter(|lease| {
            fault.from < self.summary.end
                && !matches!(lease, LeaseOutcome::NotAcquired | LeaseOutcome::EndedBeforeFault(_))
        })?;
        Some(
            ExplanationDraft::from_clause(self.describe_lease_outcome(lease, node, fault))
                .with_blamed_faults([fault]),
        )
    }

    /// Describes the last lease to end, if its holder gave it up after a timeout and no request has succeeded since
    /// it was acquired.
    pub(super) fn explain_abandoned_lease(&self) -> Option<ExplanationDraft> {
        let tenure = self.summary.lock_holders.iter().rfind(|tenure| tenure.until.is_some())?;
        let end = self.next_notable_rule_record(tenure.node, tenure.until?.0)?;
        let is_futile = self.is_triggered_by_timer(end)
            && self.summary.requests.iter().all(|one| one.succeeded_at() < Some(tenure.from.0));
        let start = self.last_notable_rule_record(tenure.from.1).filter(|_| is_futile)?;
        Some(
            ExplanationDraft::from_clause(self.describe_step_with_time(start))
                .append_clause(Some(self.describe_step_with_time(end))),
        )
    }

    /// Returns the trace index of the action in which a client whose lease expired during a fault learns the
    /// outcome of its work.
    pub(super) fn action_after_lease_expiry(&self) -> Option<usize> {
        self.cluster.faults().iter().find_map(|fault| {
            let holders = &self.summary.lock_holders;
            let node = holders.iter().find(|holder| self.impairment(fault).stops_node(holder.node))?.node;
            let resumed = fault
                .until
                .filter(|_| matches!(self.lease_outcome(node, fault), LeaseOutcome::ExpiresDuringFault(_)))?;
            let again = holders.iter().find(|holder| holder.node == node && holder.from.0 > resumed);
            let end = self.first_record_from(again.map_or(self.summary.end, |holder| holder.from.0));
            let steps = RecordFilter::of(&[]).and_rules(self.cluster.spec(), NoticeLevel::Notable).at(node);
            self.cluster.trace().last(self.first_record_from(resumed).min(end)..end, &steps, &mut |_, _| true)
        })
    }

    fn lease_outcome(&self, node: NodeId, fault: &FaultSpec) -> LeaseOutcome {
        let mut holders = self.summary.lock_holders.iter();
        let Some(tenure) = holders.rfind(|holder| holder.node == node && holder.from.0 < fault.from) else {
            return LeaseOutcome::NotAcquired;
        };
        match tenure.until.map(|(at, _)| at) {
            Some(at) if at < fault.from => LeaseOutcome::EndedBeforeFault(at),
            _ if matches!(fault.kind, FaultType::Crash { .. }) => LeaseOutcome::HolderCrashed,
            Some(at) if fault.lasts_at(at) => LeaseOutcome::ExpiresDuringFault(at),
            Some(_) | None => LeaseOutcome::Valid,
        }
    }

    fn describe_lease_outcome(&self, lease: LeaseOutcome, node: NodeId, fault: &FaultSpec) -> LocalizedText {
        let (state, fault) = (self.describe_fault_state(fault), self.fault_name_with_times(fault));
        match lease {
            LeaseOutcome::NotAcquired => {
                words!("{fault} begins before {node} has acquired the lock", fault, node)
            }
            LeaseOutcome::EndedBeforeFault(at) => {
                words!(
                    "{node} only holds the lock until {ms} ms, before {fault}",
                    node,
                    ms = time_to_ms(at),
                    fault
                )
            }
            LeaseOutcome::Valid => {
                words!("{state} while it holds the lock, but its lease stays valid", state)
            }
            LeaseOutcome::ExpiresDuringFault(at) => {
                words!(
                    "{state} while it holds the lock, and its lease expires at {ms} ms",
                    state,
                    ms = time_to_ms(at)
                )
            }
            LeaseOutcome::HolderCrashed => {
                words!("{fault} comes while {node} holds the lock, so it is not released", fault, node)
            }
        }
    }

    /// Returns the trace index of the first protocol rule with importance `Notable` that `node` applies at or after
    /// `since`.
    fn next_notable_rule_record(&self, node: NodeId, since: Time) -> Option<usize> {
        let steps = RecordFilter::of(&[]).and_rules(self.cluster.spec(), NoticeLevel::Notable).at(node);
        self.cluster.trace().first(self.first_record_from(since)..usize::MAX, &steps, &mut |_, _| true)
    }
}
