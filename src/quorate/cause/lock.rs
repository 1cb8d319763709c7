//! Explains what happens to a lock holder's lease when a fault stops the holder. This needs its own analysis,
//! because lease expiry does not appear in any round.

use super::account::Account;
use super::run::{Run, at_ms};
use crate::model::{NodeId, NodeSet, Notice, Time};
use crate::scenario::{Words, words};
use crate::sim::{FaultSpec, FaultType, Sieve};
use crate::verdict::ImpairmentKind;
use std::mem::discriminant;

/// What happens to a client's lease while a fault stops that client.
#[derive(Clone, Copy)]
enum Lease {
    NotAcquired,
    /// The lease ended at this time, before the fault.
    Ended(Time),
    /// The lease stays valid until the fault or the run ends.
    Valid,
    /// The lease expires at this time, during the fault.
    Expires(Time),
    /// The client crashes while it holds the lease.
    Orphaned,
}

impl Run<'_> {
    /// Explains the first fault whose effect on a client's lease differs from the original run.
    pub(super) fn other_lease(&self, original: &Run<'_>) -> Option<Account> {
        let holders = self.summary.lock_holders.iter().chain(&original.summary.lock_holders);
        self.cluster
            .faults()
            .iter()
            .filter(|fault| self.is_relevant(fault) && fault.from < self.summary.end)
            .find_map(|fault| {
                let node = holders.clone().map(|holder| holder.node).find(|node| {
                    self.impairment(fault).stops(*node)
                        || self.impairment(fault).kind == ImpairmentKind::CutOff(NodeSet::only(*node))
                })?;
                let now = self.lease(node, fault);
                let before = self
                    .original_fault(fault)
                    .filter(|old| old.from < original.summary.end)
                    .map(|old| (original.lease(node, old), old));
                let differs = match before {
                    Some((before, _)) => discriminant(&before) != discriminant(&now),
                    None => matches!(now, Lease::Expires(_) | Lease::Orphaned),
                };
                differs.then(|| {
                    let before =
                        before.map(|(lease, old)| Account::of(original.lease_clause(lease, node, old)));
                    let account = Account::of(self.lease_clause(now, node, fault)).blaming([fault]);
                    let resumed = fault.until.filter(|_| !matches!(now, Lease::Ended(_)));
                    let next =
                        resumed.and_then(|at| self.next_notable(node, at)).map(|step| self.timed_step(step));
                    account.then(next).and(before.map(Account::of_original))
                })
            })
    }

    /// Explains what happens to the lease if `fault` stops a client that holds the lock.
    pub(super) fn held_lease(&self, fault: &FaultSpec) -> Option<Account> {
        let node =
            self.summary.lock_holders.iter().find(|holder| self.impairment(fault).stops(holder.node))?.node;
        let lease = Some(self.lease(node, fault)).filter(|lease| {
            fault.from < self.summary.end && !matches!(lease, Lease::NotAcquired | Lease::Ended(_))
        })?;
        Some(Account::of(self.lease_clause(lease, node, fault)).blaming([fault]))
    }

    /// Describes the last lease to end, if its holder gave it up after a timeout and no request has succeeded since
    /// it was acquired.
    pub(super) fn futile_lease(&self) -> Option<Account> {
        let tenure = self.summary.lock_holders.iter().rfind(|tenure| tenure.until.is_some())?;
        let end = self.next_notable(tenure.node, tenure.until?.0)?;
        let is_futile = self.is_timed(end)
            && self.summary.requests.iter().all(|one| one.succeeded() < Some(tenure.from.0));
        let start = self.last_notable(tenure.from.1).filter(|_| is_futile)?;
        Some(Account::of(self.timed_step(start)).then(Some(self.timed_step(end))))
    }

    /// Returns the trace index of the action in which a client whose lease expired during a fault learns the
    /// outcome of its work.
    pub(super) fn step_after_expiry(&self) -> Option<usize> {
        self.cluster.faults().iter().find_map(|fault| {
            let holders = &self.summary.lock_holders;
            let node = holders.iter().find(|holder| self.impairment(fault).stops(holder.node))?.node;
            let resumed = fault.until.filter(|_| matches!(self.lease(node, fault), Lease::Expires(_)))?;
            let again = holders.iter().find(|holder| holder.node == node && holder.from.0 > resumed);
            let end = self.first_at(again.map_or(self.summary.end, |holder| holder.from.0));
            let steps = Sieve::of(&[]).and_rules(self.cluster.spec(), Notice::Notable).at(node);
            self.cluster.trace().last(self.first_at(resumed).min(end)..end, &steps, &mut |_, _| true)
        })
    }

    fn lease(&self, node: NodeId, fault: &FaultSpec) -> Lease {
        let mut holders = self.summary.lock_holders.iter();
        let Some(tenure) = holders.rfind(|holder| holder.node == node && holder.from.0 < fault.from) else {
            return Lease::NotAcquired;
        };
        match tenure.until.map(|(at, _)| at) {
            Some(at) if at < fault.from => Lease::Ended(at),
            _ if matches!(fault.kind, FaultType::Crash { .. }) => Lease::Orphaned,
            Some(at) if fault.lasts_at(at) => Lease::Expires(at),
            Some(_) | None => Lease::Valid,
        }
    }

    fn lease_clause(&self, lease: Lease, node: NodeId, fault: &FaultSpec) -> Words {
        let (state, fault) = (self.state(fault), self.dated(fault));
        match lease {
            Lease::NotAcquired => words!("{fault} begins before {node} has acquired the lock", fault, node),
            Lease::Ended(at) => {
                words!(
                    "{node} only holds the lock until {ms} ms, before {fault}",
                    node,
                    ms = at_ms(at),
                    fault
                )
            }
            Lease::Valid => words!("{state} while it holds the lock, but its lease stays valid", state),
            Lease::Expires(at) => {
                words!(
                    "{state} while it holds the lock, and its lease expires at {ms} ms",
                    state,
                    ms = at_ms(at)
                )
            }
            Lease::Orphaned => {
                words!("{fault} comes while {node} holds the lock, so it is not released", fault, node)
            }
        }
    }

    /// Returns the trace index of the first protocol rule with importance `Notable` that `node` applies at or after
    /// `since`.
    fn next_notable(&self, node: NodeId, since: Time) -> Option<usize> {
        let steps = Sieve::of(&[]).and_rules(self.cluster.spec(), Notice::Notable).at(node);
        self.cluster.trace().first(self.first_at(since)..usize::MAX, &steps, &mut |_, _| true)
    }
}
