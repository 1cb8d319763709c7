//! The failures that can be added with a click, starting at the playhead: the same list for the timeline and
//! the list of faults.

use crate::host::Host;
use crate::words;
use quorate::model::{NodeId, NodeSet, Span, Text};
use quorate::session::{Action, Edit, Selection, Session};
use quorate::sim::{Delay, FaultType, Health};

/// A kind of failure that can be added with a click.
#[derive(Clone, Copy)]
pub(crate) struct Break {
    /// The text of its button.
    pub(crate) name: Text,
    /// An explanation of its effect.
    pub(crate) help: Text,
    /// Creates the failure for a node in a cluster of this size.
    kind: fn(NodeId, usize) -> FaultType,
}

/// All kinds.
pub(crate) const BREAKS: [Break; 8] = [
    Break { name: words::ADD_CRASH, help: words::CRASH_HELP, kind: |node, _| FaultType::crash(node) },
    Break { name: words::ADD_PAUSE, help: words::PAUSE_HELP, kind: |node, _| FaultType::Pause { node } },
    Break {
        name: words::ADD_PARTITION,
        help: words::PARTITION_HELP,
        kind: |node, count| FaultType::Partition { groups: vec![minority(node, count)] },
    },
    Break {
        name: words::ADD_CUT,
        help: words::CUT_HELP,
        kind: |node, count| FaultType::Cut { from: NodeSet::only(node), to: others(node, count) },
    },
    Break {
        name: words::ADD_SLOW,
        help: words::SLOW_HELP,
        kind: |node, count| FaultType::Slow {
            from: NodeSet::only(node),
            to: others(node, count),
            extra: Delay::Uniform { least: 40_000, most: 80_000 },
        },
    },
    Break { name: words::ADD_LOSS, help: words::LOSS_HELP, kind: |_, _| FaultType::Loss { ppm: 333_000 } },
    Break {
        name: words::ADD_JUMP,
        help: words::JUMP_HELP,
        kind: |node, _| FaultType::Jump { nodes: NodeSet::only(node), by_ms: 500 },
    },
    Break {
        name: words::ADD_DISK_STALL,
        help: words::DISK_STALL_HELP,
        kind: |node, _| FaultType::DiskStall { node },
    },
];

impl Break {
    /// Adds the failure for a length of time, at the selected node or the leader.
    pub(crate) fn add(self, host: &Host, long: Span) {
        let kind = host.read(|session| (self.kind)(target(session), session.scenario().instances()));
        host.act(Action::Edit(Edit::Break(kind.to_released(), long), None));
    }
}

/// The selected node, else the leader, else the first node that is up.
fn target(session: &Session) -> NodeId {
    if let Selection::Node(node) = session.selection() {
        return node;
    }
    let nodes = &session.frame().nodes;
    let up = |node: &&quorate::sim::NodeFrame| node.health == Health::Up;
    // If several nodes believe that they lead, the one with the latest epoch counts.
    let leads = nodes.iter().filter(up).filter(|node| node.leads).max_by_key(|node| node.epoch);
    leads.or_else(|| nodes.iter().find(up)).map_or(NodeId(0), |node| node.id)
}

/// A node with some neighbours, together fewer than half of all nodes.
fn minority(node: NodeId, count: usize) -> NodeSet {
    let size = ((count.max(1) - 1) / 2).max(1);
    (0..size).map(|off| NodeId::at((node.index() + off) % count.max(1))).collect()
}

fn others(node: NodeId, count: usize) -> NodeSet {
    NodeSet::full(count).minus(NodeSet::only(node))
}
