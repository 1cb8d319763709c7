//! Quorate: see agreement happen.
//!
//! Simulates a cluster that runs a consensus protocol with weighted quorums and timed failures. The
//! simulation is deterministic, every step has a reason, and every property is checked after every event.
//!
//! The lower layers are separate packages, which are exported here again: `quorate-lab` ([`model`],
//! [`quorum`], [`machines`], [`sim`], [`check`], [`explore`]) and `quorate-protocols` ([`protocols`], and the
//! [`catalogue`] that lists them).
//!
//! The layers in this package, each of which only imports earlier ones: [`script`] (nodes in JavaScript),
//! `verdict` (the summary of a run), `explain` (differences between summaries), [`scenario`] (documents and links),
//! [`survive`] (what real clusters survive), `lookup` (text search in the gallery),
//! [`history`] (histories of other systems), [`search`] (finding and simplifying failures), [`compare`]
//! (several protocols under one scenario), [`sweep`] (one scenario with many values of its
//! fields), [`task`] (long computations in slices), `rounds` (who asked, who answered, and the result),
//! [`view`] (pictures), `figure` (a run with one control),
//! `diagnosis` (the wrong step of a script), [`tell`] (the narrator), [`draw`] (drawing
//! for the page and for files), [`ask`] (questions of programs, answered as JSON), [`class`] (students' work and its
//! grades), [`session`] (the actions of a person). Two more packages use the library: `src/page`, the
//! page, and `src/js`, the core for JavaScript.

pub mod ask;
#[doc(hidden)]
pub mod cause;
pub mod class;
#[cfg(feature = "cli")]
pub mod cli;
pub mod compare;
pub mod course;
mod diagnosis;
pub mod draw;
#[doc(hidden)]
pub mod explain;
#[doc(hidden)]
pub mod figure;
pub mod history;
#[doc(hidden)]
pub mod lookup;
#[doc(hidden)]
pub mod rounds;
pub mod scenario;
pub mod script;
pub mod search;
pub mod session;
#[doc(hidden)]
pub mod status;
pub mod survive;
pub mod sweep;
pub mod task;
pub mod tell;
#[doc(hidden)]
pub mod verdict;
pub mod view;

pub use quorate_lab::{check, explore, machines, model, quorum, sim};
pub use quorate_protocols::{self as protocols, catalogue};
