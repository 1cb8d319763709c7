//! Detects when a lock holder's token becomes stale, which is when fencing matters.

use crate::check::Sometimes;
use crate::model::{Inspection, NodeId, PropertySpec};
use crate::sim::{Nodes, ObservedStep};

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "holder-overtaken",
    name: text!("A holder’s token goes stale"),
    statement: text!("the storage server accepts a token while another client still holds a lower one"),
};

/// Detects that the storage server accepts a token while a client with a lower token still believes that it holds
/// the lock.
#[derive(Clone, Copy)]
pub(in crate::lock_service) struct StaleTokenHolder;

impl Sometimes for StaleTokenHolder {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, now: &Inspection<'_>, _step: &ObservedStep<'_>) -> bool {
        let Some(access) = now.access else { return false };
        let mut leases = (0..nodes.count()).filter_map(|node| nodes.inspect(NodeId(node as u8)).lease);
        leases.any(|lease| lease.key == access.key && lease.token < access.token && !lease.over)
    }

    fn duplicate(&self) -> Option<Box<dyn Sometimes>> {
        Some(Box::new(*self))
    }
}
