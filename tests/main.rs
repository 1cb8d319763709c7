//! All integration tests in a single program, as linking one per file would take minutes.
//! `cargo test --test all scenario::gallery::` runs the tests of `tests/scenario/gallery.rs`.
#![cfg(not(target_arch = "wasm32"))]

mod class;
mod cli;
mod explorer;
mod linearizability;
mod project;
mod protocols;
mod released;
mod scenario;
mod script;
mod search;
mod simulator;
mod support;
mod survive;
