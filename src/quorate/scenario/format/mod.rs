//! The format of scenario files and share links, with a reader, a writer and a schema for each part of a scenario.

#[macro_use]
mod declare;

mod byzantine;
pub(super) mod changes;
mod client;
pub(super) mod comments;
pub(super) mod conditions;
pub(super) mod distribution;
pub(super) mod document;
pub(super) mod duration;
pub(super) mod fault;
pub(super) mod fence;
pub(super) mod field_flags;
pub(super) mod form;
pub(super) mod json;
pub(super) mod link;
pub(super) mod manual_action;
pub(super) mod names;
pub(super) mod operation;
pub(super) mod quorums;
pub(super) mod reader;
#[cfg(not(target_arch = "wasm32"))]
pub(super) mod schema;
mod script;
pub(super) mod settings;
pub(super) mod sites;
mod state;
pub(crate) mod syntax_hints;
pub(super) mod vocabulary;
pub(super) mod votes;
pub(super) mod writer;
