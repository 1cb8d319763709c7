//! Maps the nodes of a cluster to the nodes of a run.

use crate::model::{NodeId, NodeSet};
use crate::sim::Fault;
use crate::survive::model::Cluster;

/// Selects the cluster's nodes that are simulated, and maps them to simulator IDs.
pub(in crate::survive) struct NodeMapping {
    /// The indices of the simulated nodes in the cluster, in the order of their IDs in the run.
    pub nodes: Vec<usize>,
    /// An extra simulated node with the last ID. It exists if the cluster's store or controller has several members.
    pub controller: Option<MergedController>,
    /// Faults that put the protocol into the state that the cluster describes.
    pub setup_faults: Vec<Fault>,
    /// The fields and options in use that the protocol lacks or only approximates.
    pub unmodelled_settings: Vec<&'static str>,
}

/// A single node that represents all arbiters of a cluster.
pub(in crate::survive) struct MergedController {
    /// The servers that cannot reach the controller, initially and after each step. The list ends when the
    /// controller loses its quorum.
    pub cut_off_servers_by_step: Vec<NodeSet>,
}

impl NodeMapping {
    pub(crate) const fn from_nodes(nodes: Vec<usize>) -> Self {
        Self { nodes, controller: None, setup_faults: Vec::new(), unmodelled_settings: Vec::new() }
    }

    /// The number of nodes in the run.
    pub(crate) fn node_count(&self) -> usize {
        self.nodes.len() + usize::from(self.controller.is_some())
    }

    /// The ID of a node of the cluster, if it is simulated.
    pub(crate) fn simulated_id(&self, node: usize) -> Option<NodeId> {
        self.nodes.iter().position(|own| *own == node).map(NodeId::at)
    }

    /// The IDs of the simulated nodes that pass a test.
    pub(crate) fn ids_where(&self, test: &dyn Fn(usize) -> bool) -> NodeSet {
        NodeId::all(self.nodes.len()).filter(|id| test(self.nodes[id.index()])).collect()
    }

    /// Maps cluster node indices to simulator IDs, skipping nodes that are not simulated.
    pub(crate) fn simulated_ids(&self, nodes: &[usize]) -> NodeSet {
        self.ids_where(&|node| nodes.contains(&node))
    }

    /// Selects the values of the simulated nodes from a list with one value for each node of the cluster.
    pub(crate) fn select_simulated<T: Clone>(&self, values: &[T]) -> Vec<T> {
        self.nodes.iter().map(|node| values[*node].clone()).collect()
    }

    pub(crate) fn arbiters(&self, cluster: &Cluster) -> NodeSet {
        self.ids_where(&|node| cluster.nodes[node].arbiter)
    }
}
