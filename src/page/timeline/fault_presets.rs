//! Preset faults that one click adds at the playhead. The timeline and the fault list share them.

use crate::host::Host;
use crate::words;
use quorate::model::{NodeId, NodeSet, Span, Text};
use quorate::session::{FaultEdit, Selection, Session};
use quorate::sim::{Delay, FaultKind, Health};

/// A kind of fault that can be added with one click.
#[derive(Clone, Copy)]
pub(crate) struct FaultPreset {
    /// The button's label.
    pub(crate) name: Text,
    /// An explanation of the fault's effect.
    pub(crate) help: Text,
    /// Creates the fault, given the target node and the cluster size.
    create_fault: fn(NodeId, usize) -> FaultKind,
}

/// All presets, in display order.
pub(crate) const FAULT_PRESETS: [FaultPreset; 8] = [
    FaultPreset {
        name: words::ADD_CRASH,
        help: words::CRASH_HELP,
        create_fault: |node, _| FaultKind::crash(node),
    },
    FaultPreset {
        name: words::ADD_PAUSE,
        help: words::PAUSE_HELP,
        create_fault: |node, _| FaultKind::Pause { node },
    },
    FaultPreset {
        name: words::ADD_PARTITION,
        help: words::PARTITION_HELP,
        create_fault: |node, count| FaultKind::Partition { groups: vec![minority_containing(node, count)] },
    },
    FaultPreset {
        name: words::ADD_CUT,
        help: words::CUT_HELP,
        create_fault: |node, count| FaultKind::Cut {
            from: NodeSet::only(node),
            to: all_nodes_except(node, count),
        },
    },
    FaultPreset {
        name: words::ADD_SLOW,
        help: words::SLOW_HELP,
        create_fault: |node, count| FaultKind::Slow {
            from: NodeSet::only(node),
            to: all_nodes_except(node, count),
            extra: Delay::Uniform { least: 40_000, most: 80_000 },
        },
    },
    FaultPreset {
        name: words::ADD_LOSS,
        help: words::LOSS_HELP,
        create_fault: |_, _| FaultKind::loss(333_000),
    },
    FaultPreset {
        name: words::ADD_JUMP,
        help: words::JUMP_HELP,
        create_fault: |node, _| FaultKind::Jump { nodes: NodeSet::only(node), by_ms: 500 },
    },
    FaultPreset {
        name: words::ADD_DISK_STALL,
        help: words::DISK_STALL_HELP,
        create_fault: |node, _| FaultKind::DiskStall { node },
    },
];

impl FaultPreset {
    /// Adds the fault for the given duration, targeting the selected node or else the leader.
    pub(crate) fn add(self, host: &Host, duration: Span) {
        let kind =
            host.read(|session| (self.create_fault)(target_node(session), session.scenario().instances()));
        host.perform(FaultEdit::Start { kind, duration: Some(duration), is_selected: true });
    }
}

/// Returns the node that a new fault targets: the selected node, else the leader, else the first node that is up.
fn target_node(session: &Session) -> NodeId {
    if let Selection::Node(node) = session.selection() {
        return node;
    }
    let nodes = &session.frame().nodes;
    let up = |node: &&quorate::sim::NodeFrame| node.health == Health::Up;
    // If several nodes believe that they lead, the one with the latest epoch counts.
    let leads = nodes.iter().filter(up).filter(|node| node.leads).max_by_key(|node| node.epoch);
    leads.or_else(|| nodes.iter().find(up)).map_or(NodeId(0), |node| node.id)
}

/// Returns a minority of the cluster that consists of `node` and the nodes after it.
fn minority_containing(node: NodeId, count: usize) -> NodeSet {
    let size = ((count.max(1) - 1) / 2).max(1);
    (0..size).map(|off| NodeId::at((node.index() + off) % count.max(1))).collect()
}

fn all_nodes_except(node: NodeId, count: usize) -> NodeSet {
    NodeSet::full(count).minus(NodeSet::only(node))
}
