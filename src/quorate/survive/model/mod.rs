//! Clusters, failures and their outcomes. Everything specific to a system comes from its [`profile::SystemProfile`].

crate::model::translations!(crate::survive::model);

pub(super) mod analysis;
pub(super) mod check;
mod cluster;
pub(super) mod document;
pub(super) mod durability;
mod edit;
pub(super) mod facts;
pub(super) mod failure_state;
pub(super) mod finding;
mod hosts;
mod judgement;
mod loss;
mod node_edits;
pub(super) mod options;
pub(super) mod partitions;
pub(super) mod phrases;
mod premise;
pub(super) mod private;
pub(super) mod profile;
pub(super) mod redaction;
pub(super) mod rule;
mod system;

pub use cluster::{Cluster, InterSiteLatency, Member, System};
pub use finding::{Answer, ClusterCapabilities};
pub use loss::{FailedComponent, FailureStep};
pub use system::{Attribute, OptionKind, OptionSpec, STEPS_MAX};
pub(crate) use system::{NAME_MAX, NODES_MAX, RACKS_MAX, SITES_MAX};
