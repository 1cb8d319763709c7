//! What the importers of all systems share.

crate::model::translations!(crate::survive::input);

pub(super) mod addresses;
mod commands;
pub(super) mod files;
pub(super) mod health;
pub(super) mod hosts;
pub(super) mod json;
pub(super) mod lists;
pub(super) mod names;
mod prefixes;
mod report;
pub(super) mod settings;
pub(super) mod source;
pub(super) mod unread;
pub(super) mod wraps;

pub(super) use report::Report;

use crate::scenario::Refusal;
use crate::survive::model::Cluster;

/// How a format is recognised.
#[derive(Clone, Copy)]
pub(super) enum Sign {
    /// By whether a text has a characteristic line.
    Line(fn(&str) -> bool),
    /// JSON or JavaScript, by the text and its top-level keys. Next to another format, it is recognised by `key`.
    Object { key: &'static str, test: fn(&str, &[String]) -> bool },
}

type Reader = fn(&str, &mut Report) -> Result<Cluster, Refusal>;

/// A configuration file or command output.
pub(super) struct Format {
    /// If a text matches several formats, the one with the lowest rank is read. No two have the same rank.
    pub rank: u8,
    pub sign: Sign,
    /// Whether a text is a file of this system that does not describe a cluster by itself.
    pub is_part: fn(&str) -> bool,
    pub read: Reader,
    /// Whether the text may exceed the usual size limit.
    pub is_large: bool,
}

impl Format {
    pub const fn new(rank: u8, sign: Sign, read: Reader) -> Self {
        Self { rank, sign, is_part: |_| false, read, is_large: false }
    }
}
