//! The cluster with which a protocol's sandbox begins.

use crate::model::SettingValue;

/// The nodes and settings of a sandbox.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Sandbox {
    /// The weight of each node.
    pub weights: &'static [u8],
    /// The smallest cluster that has a node for each job.
    pub least_nodes: usize,
    /// Whether all nodes have the same job.
    pub is_symmetric: bool,
    /// The settings that differ from their defaults, such as timeouts that would take minutes to watch.
    pub settings: &'static [(&'static str, SettingValue)],
}

impl Sandbox {
    /// Nodes that all have the same job.
    pub(crate) const fn symmetric(weights: &'static [u8]) -> Self {
        Self { weights, least_nodes: 1, is_symmetric: true, settings: &[] }
    }

    /// Nodes with different jobs or initial values.
    pub(crate) const fn asymmetric(weights: &'static [u8], least_nodes: usize) -> Self {
        Self { weights, least_nodes, is_symmetric: false, settings: &[] }
    }

    pub(crate) const fn with(self, settings: &'static [(&'static str, SettingValue)]) -> Self {
        Self { settings, ..self }
    }
}
