//! The ring election, a test that its `find --test` wrote, and a user of the rest of the kit.

extern crate self as ring_election;

#[path = "ring-election/src/lib.rs"]
mod library;
#[path = "ring-election/src/main.rs"]
mod program;

// It reproduces a failure, so `#[should_panic]` is added.
mod exported;
mod kit;

pub use library::*;
