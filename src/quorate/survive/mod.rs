//! Will my cluster survive? What the loss of nodes, sites and links does to a real system, by its own quorum rule:
//! whether writes go on, and whether an acknowledged one can be lost.
//!
//! A [`Cluster`] is read from a document. [`Cluster::after`] answers one question, and [`Cluster::survey`] the usual
//! ones, with advice. The answers come from the rules and not from runs, so they are exact and say nothing of time.
//!
//! ```
//! use quorate::survive::{Answer, Cluster, Step};
//!
//! let cluster = Cluster::from_json(r#"{"system": "galera", "nodes": [{"name": "db-1"}, {"name": "db-2"}]}"#)?;
//! let second = vec![cluster.loss("db-2")?];
//! assert_eq!(cluster.after(&[Step::lose(second.clone())]).writes, Answer::No);
//! assert_eq!(cluster.after(&[Step::stop(second)]).writes, Answer::Yes);
//! # Ok::<(), quorate::scenario::Refusal>(())
//! ```

// It has translations of its own, so it stands before the `text!` of this module.
mod import;
mod runs;

crate::model::translations!(crate::survive);

mod advice;
mod availability;
mod check;
mod cluster;
mod damage;
mod document;
mod durability;
mod edit;
mod finding;
mod links;
mod loss;
mod moves;
mod order;
mod phrases;
mod ready;
mod report;
mod rules;
mod survey;
mod system;
mod table;
#[cfg(test)]
mod tests;
mod weakness;

pub use advice::Advice;
pub use cluster::{Cluster, Latency, Member, System};
pub use finding::{Answer, Outcome};
#[doc(hidden)]
pub use import::assumption_about;
pub use import::{Imported, import, is_cluster};
pub(crate) use links::from_link;
#[cfg(feature = "cli")]
pub(crate) use links::{FAMILY, named};
pub use links::{from_address, from_json};
pub use loss::{Loss, Step};
pub use ready::{READY, Ready};
pub use report::answer;
pub(crate) use runs::lacks_run;
pub use runs::{best_moment, compare_settings, figures, settled};
pub use survey::{Group, Row, Survey};
pub use system::{Attribute, NAME_MAX, NODES_MAX, OptionKind, OptionWord, RACKS_MAX, SITES_MAX, STEPS_MAX};
