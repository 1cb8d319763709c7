//! Parsing code shared by the importers of all systems.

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
    /// Tests whether the text contains a line that is characteristic of the format.
    Line(fn(&str) -> bool),
    /// Tests a JSON or JavaScript object by its text and top-level keys. If it is mixed with another format, `key`
    /// identifies it.
    Object { key: &'static str, test: fn(&str, &[String]) -> bool },
}

type Reader = fn(&str, &mut Report) -> Result<Cluster, Refusal>;

/// A kind of configuration file or command output that can be imported.
pub(super) struct Format {
    /// If a text matches several formats, the one with the lowest value is used. The values are unique.
    pub rank: u8,
    pub sign: Sign,
    /// Tests whether a text belongs to this system but does not describe a cluster by itself.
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
