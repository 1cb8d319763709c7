//! Determines whether a real cluster still accepts writes after node, site and link failures, and whether it can lose
//! acknowledged writes.
//!
//! A [`Cluster`] is read from a document or [imported](import()) from a system's own files. [`Cluster::after`] answers
//! one question, and [`Cluster::survey`] computes a table of common failures, with advice. The results come from each
//! system's rules rather than from simulations, so they say nothing about timing.
//!
//! The folders form layers, and only `systems` may name a system:
//!
//! | Folder | Contents |
//! |---|---|
//! | `model` | Clusters, failures, assumptions and the `Rule` trait |
//! | `input`, `simulation` | Code that all importers, and all simulation models, share |
//! | `systems` | A folder for each system, with a `SystemDescriptor` that lists its limits, options, formats, rule, model and health command. `System` looks up its descriptor here |
//! | `table` | Rows, weaknesses and advice. Each piece of advice is checked against the recomputed table |
//! | `import`, `runs` | Format recognition; the scenario for a row |
//!
//! The addresses of imported nodes stay in `ImportedCluster`. Any others are removed by [`Cluster::redacted`], through
//! which a cluster passes whenever it becomes a cluster file or a scenario, or is opened as part of one.
//!
//! An importer marks each line that it understands, and common code reports the others. Whatever the importer has to
//! assume is stored in the cluster as a `Fact`. `model::analysis` puts each question to the other clusters that the
//! input could describe, and answers “depends” if they disagree. Programs get that cautious answer, while people see
//! the verdict for the assumed cluster, with one footnote.
//!
//! ```
//! use quorate::survive::{Answer, Cluster, FailureStep};
//!
//! let cluster = Cluster::from_json(r#"{"system": "galera", "nodes": [{"name": "db-1"}, {"name": "db-2"}]}"#)?;
//! let second = vec![cluster.loss("db-2")?];
//! assert_eq!(cluster.after(&[FailureStep::lose(second.clone())]).writes, Answer::No);
//! assert_eq!(cluster.after(&[FailureStep::stop(second)]).writes, Answer::Yes);
//! # Ok::<(), quorate::scenario::InputError>(())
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
mod presets;
#[cfg(test)]
mod tests;

pub use answer::answer;
#[cfg(feature = "cli")]
pub(crate) use answer::{unconfirmed_assumptions, with_notes};
pub use import::import_files;
pub use import::{ImportedCluster, import, is_cluster};
pub(crate) use links::PRESET_NAME_PREFIX;
pub(crate) use links::from_link;
pub use links::{from_address, from_json};
#[cfg(feature = "cli")]
pub(crate) use links::{preset_scenario, with_redacted_cluster};
pub use model::analysis::Assumption;
#[cfg(feature = "cli")]
pub(crate) use model::private::without_logins;
pub use model::{
    Answer, Attribute, Cluster, ClusterCapabilities, FailedComponent, FailureStep, InterSiteLatency, Member,
    OptionKind, OptionSpec, STEPS_MAX, System,
};
pub use presets::{CLUSTER_PRESETS, ClusterPreset};
pub use runs::{compare_settings, describe_client_impact, initial_playhead_time, steady_state_time};
pub(crate) use runs::{has_row_schedule, reason_not_simulated};
pub use table::{Advice, FailureCategory, FailureTableRow, FaultToleranceReport};
