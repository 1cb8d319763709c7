//! Nodes that people write in JavaScript, as a protocol like any other.
//!
//! Problem: the simulator copies nodes and replays them, and a live interpreter can do neither. Idea: a node is its place
//! in a journal of the run, which has the outcome of each input after each history. Only a new input reaches the
//! interpreter, so a rewind runs no JavaScript, and closures and promises stay alive between steps.
//!
//! `driver.js` gives the script its `node`, and lists the calls of a step. That list comes out of the [`sandbox`], so
//! nothing in it is trusted. `docs/book/en/reference/scripts.md` describes the interface.
//!
//! One adapter implements `Protocol` for all scripts and receives the source code through `Settings`. It is not listed
//! in the catalogue. Each node has its own QuickJS runtime. QuickJS is linked into native builds and loaded as a
//! separate wasm module in the browser, and both must use the same version.
//!
//! When a script persists an array, only the changed entries are written, because `disk.js` freezes the entries that it
//! has stored. If freezing could affect a script's behaviour, the script is replayed without this optimisation.

crate::model::translations!(crate::script);

mod defect;
mod journal;
mod lines;
mod message;
mod node;
mod properties;
pub(crate) mod replay;
pub mod sandbox;
mod shown;
mod spec;
mod step;
mod vocabulary;
mod wire;

pub(crate) use defect::exceeds_limit;
pub(crate) use lines::line_in;
pub use lines::{defect, is_undecided, line_of, line_of_message};
pub(crate) use spec::entry;

/// The name of the protocol in documents.
pub const ID: &str = "script";
/// The longest source, in bytes.
pub const SOURCE_MAX: usize = 64 * 1024;

/// The only phase.
pub(crate) const QUORUM: crate::model::Phase = 0;
