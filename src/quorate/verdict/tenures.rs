//! The periods in which nodes lead, or hold a lock.

use crate::model::{NodeId, RoleWord, Time};
use crate::sim::{Cluster, Detail, Kind};

/// A period in which a node leads or holds a lock. Its ends are times with their events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Tenure {
    /// The node.
    pub node: NodeId,
    /// Its packed term or ballot, or the token of its lock.
    pub epoch: u32,
    /// The start.
    pub from: (Time, u32),
    /// The end; `None` if the period lasts to the end of the run.
    pub until: Option<(Time, u32)>,
}

/// A moment from which a node has a role in some epoch, or no longer has it.
type Change = ((Time, u32), NodeId, Option<u32>);

/// The periods in which a node has a role without which its protocol makes no progress.
pub(super) fn leaders(run: &dyn Cluster) -> Vec<Tenure> {
    let (trace, roles) = (run.trace(), run.spec().roles);
    if !roles.iter().any(RoleWord::is_office) {
        return Vec::new();
    }
    let changes = trace.of_kind(Kind::Role).filter_map(|(index, record)| {
        let Detail::Role { role, epoch, leads } = record.detail() else { return None };
        let leads = leads && roles.get(usize::from(role)).is_some_and(RoleWord::is_office);
        Some(((record.at(), trace.event_of(index)), record.node, leads.then_some(epoch)))
    });
    tenures(changes.collect(), run)
}

/// The periods in which a node believes that it holds a lock.
pub(super) fn lock_holders(run: &dyn Cluster) -> Vec<Tenure> {
    let changes =
        run.write_paths().iter().map(|change| ((change.at, change.event), change.node, change.lock));
    tenures(changes.collect(), run)
}

/// Joins changes into periods. A crash ends a period, and another epoch begins a new one.
fn tenures(mut changes: Vec<Change>, run: &dyn Cluster) -> Vec<Tenure> {
    let (trace, mut tenures) = (run.trace(), Vec::<Tenure>::new());
    if changes.iter().all(|(.., epoch)| epoch.is_none()) {
        return tenures;
    }
    let crashes = trace.of_kind(Kind::Crash);
    changes.extend(crashes.map(|(index, record)| ((record.at(), trace.event_of(index)), record.node, None)));
    changes.sort_by_cached_key(|((_, event), ..)| u64::from(*event));
    let mut open: Vec<Option<usize>> = vec![None; run.rule().nodes()];
    for (now, node, epoch) in changes {
        let own = &mut open[node.index()];
        if own.map(|own| tenures[own].epoch) == epoch {
            continue;
        }
        if let Some(own) = own.take() {
            tenures[own].until = Some(now);
        }
        *own = epoch.map(|_| tenures.len());
        tenures.extend(epoch.map(|epoch| Tenure { node, epoch, from: now, until: None }));
    }
    tenures
}
