//! The format of scenario files and share links, with a reader, a writer and a schema for each part of a scenario.

#[macro_use]
mod declare;

pub(super) mod client;
pub(super) mod conditions;
pub(super) mod document;
pub(super) mod duration;
pub(super) mod fault;
pub(super) mod fence;
pub(super) mod form;
pub(super) mod hand;
pub(super) mod json;
pub(super) mod law;
mod liars;
pub(super) mod link;
pub(super) mod marks;
pub(super) mod names;
pub(super) mod operation;
pub(super) mod quorums;
pub(super) mod reader;
#[cfg(not(target_arch = "wasm32"))]
pub(super) mod schema;
mod script;
pub(super) mod settings;
pub(super) mod sites;
pub(crate) mod slip;
mod state;
pub(super) mod vocabulary;
pub(super) mod votes;
pub(super) mod writer;
