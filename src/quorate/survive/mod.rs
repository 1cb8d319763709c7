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

// These have their own translations, so they are declared before the `text!` of this module.
mod import;
mod input;
mod model;
mod runs;
mod simulation;
mod systems;
mod table;

crate::model::translations!(crate::survive);

mod answer;
mod links;
mod ready;
#[cfg(test)]
mod tests;

pub use answer::answer;
pub use import::{Imported, import, is_cluster};
#[doc(hidden)]
pub use input::settings::assumption_about;
pub(crate) use links::from_link;
#[cfg(feature = "cli")]
pub(crate) use links::{FAMILY, named};
pub use links::{from_address, from_json};
pub use model::analysis::Assumption;
pub use model::{
    Answer, Attribute, Cluster, Latency, Loss, Member, NAME_MAX, NODES_MAX, OptionKind, OptionWord, Outcome,
    RACKS_MAX, SITES_MAX, STEPS_MAX, Step, System,
};
pub use ready::{READY, Ready};
pub(crate) use runs::lacks_run;
pub use runs::{best_moment, compare_settings, figures, settled};
pub use table::{Advice, Group, Row, Survey};
