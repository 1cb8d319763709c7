//! A model checker, which visits every reachable state of a system in breadth-first order.
//!
//! # Problem
//!
//! A simulation tests one run, and a random search tests many, but neither can prove that *no* run violates a
//! property. For a small configuration, all runs can be covered, because different runs pass through the same
//! states.
//!
//! # Idea
//!
//! A [`System`] defines its initial states, the successors of a state, and the properties that a state violates.
//! The [`Explorer`] visits each state once, level by level, so the first counterexample that it finds is a shortest
//! one. A state is a few 64-bit words that only its system interprets, so the search is compiled only once for all
//! systems.
//!
//! There are two kinds of systems. Specifications ([`MODELS`]) are transcribed from published TLA+ modules or
//! written for comparison. A bounded environment ([`BoundedSystem`]) runs any [`Protocol`](crate::model::Protocol), using
//! the same code as the simulator. It tries every order of deliveries, and every loss, duplicate, crash and timeout
//! within fixed bounds.
//!
//! # How it counts
//!
//! The numbers are defined as in TLC. *Generated* counts the initial states and all computed
//! successors, including repeated ones and steps that change nothing; an action counts once for each
//! way in which it is enabled. *Distinct* counts the stored states. *Depth* is the number of states on
//! the longest of all shortest paths.
//!
//! ```
//! use quorate_lab::explore::{Constants, Explorer, Limits, ExplorationStatus, model};
//! let two_phase = model("two-phase").expect("a model");
//! let system = two_phase.build(&Constants::read(two_phase, "rms=3", &[])?)?;
//! let mut explorer = Explorer::new(system, Limits::default());
//! while explorer.advance(10_000) == ExplorationStatus::Running {}
//! assert_eq!(explorer.counts().distinct, 288);
//! # Ok::<(), quorate_lab::explore::ExploreError>(())
//! ```
//!
//! # References
//!
//! - Y. Yu, P. Manolios, L. Lamport, *Model Checking TLA+ Specifications*, CHARME 1999.
//! - E. M. Clarke et al., *Exploiting Symmetry in Temporal Logic Model Checking*, CAV 1993.
//! - G. J. Holzmann, *State Compression in SPIN*, 1997: states as tuples of numbered components.

crate::model::translations!(crate::explore);

mod bounded;
mod choice;
mod constants;
mod error;
mod error_messages;
mod explorer;
mod layout;
mod models;
mod notation;
mod quorums;
mod store;
mod symmetry;
mod system;

pub use bounded::{BoundedSystem, Bounds};
pub use choice::ExploredEvent;
pub use constants::{ACCEPTORS, Constant, Constants};
pub use error::ExploreError;
pub use explorer::{Counts, ExplorationStatus, ExploredStep, Explorer, Limits, PropertyDiscovery};
pub use models::{MODELS, Specification, model};
pub use quorums::Quorums;
pub use system::{Action, Expect, StateProperty, SuccessorBuffer, Symmetry, System};
