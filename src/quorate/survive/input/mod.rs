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

pub(super) use report::ImportReport;

use crate::scenario::InputError;
use crate::survive::model::Cluster;

/// How a format is recognised.
#[derive(Clone, Copy)]
pub(super) enum FormatDetector {
    /// Tests whether the text contains a line that is characteristic of the format.
    Line(fn(&str) -> bool),
    /// Tests a JSON or JavaScript object by its text and top-level keys. If it is mixed with another format, `key`
    /// identifies it.
    Object { key: &'static str, test: fn(&str, &[String]) -> bool },
}

type FormatParser = fn(&str, &mut ImportReport) -> Result<Cluster, InputError>;

/// A kind of configuration file or command output that can be imported.
pub(super) struct InputFormat {
    /// If a text matches several formats, the one with the lowest value is used. The values are unique.
    pub detection_order: u8,
    pub detector: FormatDetector,
    /// Tests whether a text belongs to this system but does not describe a cluster by itself.
    pub is_partial_input: fn(&str) -> bool,
    pub read: FormatParser,
    /// Whether the text may exceed the usual size limit.
    pub allows_large_input: bool,
}

impl InputFormat {
    pub(crate) const fn new(detection_order: u8, detector: FormatDetector, read: FormatParser) -> Self {
        Self { detection_order, detector, is_partial_input: |_| false, read, allows_large_input: false }
    }
}
