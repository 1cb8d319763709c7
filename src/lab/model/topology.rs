//! The cluster's sites, and node configuration such as arbiters and election priorities.

use super::{InitialNode, Lie, NodeId, NodeSet, Phase, SpanRange, Time};

/// A node's default election priority.
pub const DEFAULT_PRIORITY: u16 = 1;

/// A location whose nodes can fail together, such as a data centre, zone or rack.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct Site {
    /// The site's name.
    pub name: String,
    /// The nodes at the site, if any.
    pub nodes: NodeSet,
}

/// The time that a message takes between two sites, in either direction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct Latency {
    /// The names of the sites.
    pub between: [String; 2],
    /// The range from which each delay is drawn.
    pub delay: SpanRange,
}

/// The way in which a fault happens, beyond its kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Manner {
    /// As its kind says.
    Plain,
    /// A crash that is a clean stop: the node finishes its writes, and tells the others if its protocol can.
    Clean,
    /// A crash that is a power cut: it takes what was written but not flushed, and closes no connection.
    PowerCut,
    /// A pause of only the node's agent, such as Patroni beside its database. A node that has none pauses whole.
    Agent,
}

/// The manners of a list of faults, on their way between the fields that store them.
#[doc(hidden)]
#[derive(Clone, Debug, Default)]
pub struct Manners {
    /// The clean stops, each by its node and its start, in order.
    pub clean: Vec<(NodeId, Time)>,
    /// The faults of any other manner that is not plain.
    pub others: Vec<(NodeId, Time, Manner)>,
    /// The manners of faults that their node and start time do not identify.
    pub overrides: Vec<(FaultKey, Manner)>,
}

/// Identifies one crash or pause in a list of released faults.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct FaultKey {
    pub(crate) node: NodeId,
    /// Whether the crash erases the disk, or `None` for a pause.
    pub(crate) amnesia: Option<bool>,
    pub(crate) from: Time,
    pub(crate) until: Option<Time>,
    /// The number of equal faults earlier in the list.
    pub(crate) occurrence: usize,
}

/// The cluster's configuration apart from its votes. It is passed to the simulator in the [`Rule`](super::Rule).
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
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
    /// The node and start time of each crash that is a clean shutdown.
    pub stops: Vec<(NodeId, Time)>,
    /// The false messages and replies of Byzantine nodes and their twins.
    pub lies: Vec<Lie>,
    /// The faults that are neither plain nor clean stops, each by its node and its start.
    #[doc(hidden)]
    pub other_manners: Vec<(NodeId, Time, Manner)>,
    /// See [`Manners::overrides`].
    manner_overrides: Vec<(FaultKey, Manner)>,
    /// Whether simulated clients write the values `a`, `b`, `c` and so on without skipping the values that are
    /// reserved for manual requests.
    #[doc(hidden)]
    pub writes_consecutive_values: bool,
    /// The starting state of every node. It is empty if the scenario specifies nothing beyond the logs.
    #[doc(hidden)]
    pub initial_states: Vec<InitialNode>,
}

/// The features of a [`Topology`] that a protocol supports. The simulator itself handles sites, latencies, clean
/// shutdowns and Byzantine behaviour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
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

impl Manner {
    /// Its name in documents.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Plain => "plain",
            Self::Clean => "clean",
            Self::PowerCut => "power_cut",
            Self::Agent => "agent",
        }
    }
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
        let own = self.priorities.get(node.index()).copied().unwrap_or(DEFAULT_PRIORITY);
        if self.arbiters.contains(node) { 0 } else { own }
    }

    /// Whether the crash of a node at this time is a clean stop.
    #[must_use]
    pub fn is_stop(&self, node: NodeId, at: Time) -> bool {
        self.stops.contains(&(node, at))
    }

    /// The manners of the run's faults.
    pub(crate) fn manners(&self) -> Manners {
        let overrides = self.manner_overrides.clone();
        Manners { clean: self.stops.clone(), others: self.other_manners.clone(), overrides }
    }

    #[doc(hidden)]
    pub fn set_manners(&mut self, Manners { clean, others, overrides }: Manners) {
        (self.stops, self.other_manners, self.manner_overrides) = (clean, others, overrides);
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
