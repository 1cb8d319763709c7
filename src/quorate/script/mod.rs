//! Runs user-written JavaScript nodes as an ordinary protocol.
//!
//! The simulator clones and replays nodes, which a live interpreter cannot do. A node's state is therefore a
//! position in a journal that records the outcome of every step. Only new inputs reach the interpreter, so
//! rewinding runs no JavaScript, and closures and promises survive between steps.
//!
//! `driver.js` provides the script's `node` object and logs the calls made in each step. That log comes from the
//! [`sandbox`], so it is untrusted. `docs/book/en/scripts.md` describes the interface.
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
mod reported;
pub mod sandbox;
mod spec;
mod step;
mod vocabulary;
mod wire;

pub(crate) use defect::exceeds_limit;
pub(crate) use lines::defect_line;
pub use lines::{defect, is_wall_clock_timeout, line_of, line_of_message};
#[cfg(feature = "cli")]
pub(crate) use message::classify_message;
pub(crate) use spec::protocol_entry;

/// The protocol ID of scripts in scenario files.
pub const ID: &str = "script";
/// The maximum size of a script's source, in bytes.
pub(crate) const SOURCE_MAX: usize = 64 * 1024;

/// The only quorum phase that scripts have.
pub(crate) const QUORUM_PHASE: crate::model::Phase = 0;
