//! The cluster's sites, and node configuration such as arbiters and election priorities.

use super::{NodeId, NodeSet, Phase, SpanRange};

/// A node's default election priority.
pub const DEFAULT_PRIORITY: u16 = 1;

/// A location whose nodes can fail together, such as a data centre, zone or rack.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Site {
    /// The site's name.
    pub name: String,
    /// The nodes at the site, if any.
    pub nodes: NodeSet,
}

/// The time that a message takes between two sites, in either direction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Latency {
    /// The names of the sites.
    pub between: [String; 2],
    /// The range from which each delay is drawn.
    pub delay: SpanRange,
}

/// Where the nodes are, and how they are configured apart from their votes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Topology {
    /// The sites. Each node belongs to at most one.
    pub sites: Vec<Site>,
    /// The latencies between sites.
    pub latencies: Vec<Latency>,
    /// The nodes that vote, hold no data and never lead.
    pub arbiters: NodeSet,
    /// The election priority of each node, by index. Nodes beyond the end have the default. See [`Self::priority`].
    pub priorities: Vec<u16>,
    /// The initial leader.
    pub leader: Option<NodeId>,
}

/// The features of a [`Topology`] that a protocol supports. The simulator itself handles sites and latencies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TopologySupport {
    /// Whether nodes can be arbiters.
    pub arbiters: bool,
    /// The phase in whose quorums arbiters do not count, because they store no data.
    pub storing: Option<Phase>,
    /// Whether nodes can have priorities.
    pub priorities: bool,
    /// Whether an initial leader can be chosen. See [`Protocol::lead`](super::Protocol::lead).
    pub leader: bool,
}

impl Site {
    /// A site with these nodes.
    #[must_use]
    pub const fn new(name: String, nodes: NodeSet) -> Self {
        Self { name, nodes }
    }
}

impl Latency {
    /// The latency between two sites.
    #[must_use]
    pub const fn new(between: [String; 2], delay: SpanRange) -> Self {
        Self { between, delay }
    }

    /// Whether this latency applies between the two sites, in either order.
    #[must_use]
    pub fn joins(&self, one: &str, other: &str) -> bool {
        let [first, second] = &self.between;
        first == one && second == other || first == other && second == one
    }
}

impl Topology {
    /// The site of a node.
    #[must_use]
    pub fn site_of(&self, node: NodeId) -> Option<&Site> {
        self.sites.iter().find(|site| site.nodes.contains(node))
    }

    /// The latency between two sites.
    #[must_use]
    pub fn latency(&self, one: &Site, other: &Site) -> Option<SpanRange> {
        self.latencies.iter().find(|latency| latency.joins(&one.name, &other.name)).map(|found| found.delay)
    }

    /// A node's priority. A leader hands over to a node with a higher one, and a node with 0 never leads.
    #[must_use]
    pub fn priority(&self, node: NodeId) -> u16 {
        self.priority_among(&self.priorities, node)
    }

    /// A node's priority if `priorities` replace those of the topology.
    #[must_use]
    pub fn priority_among(&self, priorities: &[u16], node: NodeId) -> u16 {
        let own = priorities.get(node.index()).copied().unwrap_or(DEFAULT_PRIORITY);
        if self.arbiters.contains(node) { 0 } else { own }
    }
}

impl TopologySupport {
    /// No support for arbiters, priorities or an initial leader.
    pub const NONE: Self = Self { arbiters: false, storing: None, priorities: false, leader: false };

    /// Declares that the protocol supports arbiters, which vote but hold no data.
    #[must_use]
    pub const fn with_arbiters(self) -> Self {
        Self { arbiters: true, ..self }
    }

    /// Declares that arbiters do not count in the quorums of `phase`, because they store no data.
    #[must_use]
    pub const fn storing(self, phase: Phase) -> Self {
        Self { storing: Some(phase), ..self }
    }

    /// Declares that the protocol supports election priorities.
    #[must_use]
    pub const fn with_priorities(self) -> Self {
        Self { priorities: true, ..self }
    }

    /// Declares that the protocol lets a scenario choose the initial leader.
    #[must_use]
    pub const fn with_leader(self) -> Self {
        Self { leader: true, ..self }
    }
}
