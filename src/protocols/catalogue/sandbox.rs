//! The initial cluster of a protocol's sandbox.

use crate::model::SettingValue;

/// The default nodes and settings of a protocol's sandbox, a live cluster for free experiments.
#[derive(Clone, Copy, Debug)]
pub struct SandboxDefaults {
    /// The weight of each node.
    pub weights: &'static [u8],
    /// The minimum number of nodes needed to fill every role.
    pub min_nodes: usize,
    /// Whether all nodes are interchangeable.
    pub is_symmetric: bool,
    /// The settings that differ from their defaults, such as timeouts that would take minutes to watch.
    pub settings: &'static [(&'static str, SettingValue)],
}

impl SandboxDefaults {
    /// Creates a sandbox whose nodes are interchangeable.
    pub(crate) const fn symmetric(weights: &'static [u8]) -> Self {
        Self { weights, min_nodes: 1, is_symmetric: true, settings: &[] }
    }

    /// Creates a sandbox whose nodes have different roles or initial values.
    pub(crate) const fn asymmetric(weights: &'static [u8], min_nodes: usize) -> Self {
        Self { weights, min_nodes, is_symmetric: false, settings: &[] }
    }

    pub(crate) const fn with_settings(self, settings: &'static [(&'static str, SettingValue)]) -> Self {
        Self { settings, ..self }
    }
}
