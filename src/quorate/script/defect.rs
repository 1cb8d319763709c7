//! The errors and exceeded limits that stop a scripted node.

use super::sandbox::{Halt, HaltCause};
use super::spec::intern;
use crate::model::{Arg, InternedText, NodeId, NodeSet, Text, Witness};
use std::fmt::Display;

/// The maximum number of characters of a script's own error text that are shown.
const DETAIL_CHARS_MAX: usize = 200;
/// The name of the error message placeholder that holds the script's line number.
pub(super) const LINE_ARG_NAME: &str = "line";
/// The message for a wall-clock timeout, which does not prove that the script is wrong.
pub(super) const WALL_CLOCK_TIMEOUT_MESSAGE: Text = text!(
    "a single step exceeded the wall-clock time limit. This computer may just be slow, so the run is \
     inconclusive."
);
pub(super) const RUN_TOO_LARGE: Text =
    text!("the nodes have sent, stored and printed more than {detail} MB.");
pub(super) const MESSAGE_TOO_LARGE: Text = text!("a message is larger than {detail} KB.");
pub(super) const VALUE_TOO_LARGE: Text = text!("the script passed a value larger than {detail} KB.");
pub(super) const DISK_TOO_LARGE: Text = text!("`node.disk` is larger than {detail} KB.");
pub(super) const TOO_MANY_CALLS: Text =
    text!("the script called `node` or `console` more than {detail} times in a single step.");
const TOO_MANY_STEPS: Text = text!("a single step took too long. Check for an infinite loop.");
const OUT_OF_MEMORY: Text = text!("the script exceeded the memory limit.");
const NESTING_TOO_DEEP: Text = text!("calls or data are nested too deeply. Check for infinite recursion.");

/// Whether a node was stopped by a limit on size or work, as opposed to an error in its code.
pub(crate) fn exceeds_limit(witness: &Witness) -> bool {
    [
        RUN_TOO_LARGE,
        MESSAGE_TOO_LARGE,
        VALUE_TOO_LARGE,
        DISK_TOO_LARGE,
        TOO_MANY_CALLS,
        TOO_MANY_STEPS,
        OUT_OF_MEMORY,
        NESTING_TOO_DEEP,
    ]
    .into_iter()
    .any(|cause| witness.arg("cause") == Some(cause.into()))
}

/// An error in a script, or a limit that the script exceeded.
#[derive(Debug)]
pub(super) struct Defect {
    /// The message template, which completes "S1 stopped: …" and may contain `{detail}`.
    cause: Text,
    detail: String,
    /// The line number in the script, or 0 if it is unknown.
    line: u32,
}

impl Defect {
    pub(super) fn new(cause: Text, detail: impl Display) -> Self {
        Self { cause, detail: InternedText::one_line(&detail.to_string(), DETAIL_CHARS_MAX), line: 0 }
    }

    /// Sets the line number, unless it is already known.
    pub(super) fn with_default_line(self, line: u32) -> Self {
        Self { line: if self.line == 0 { line } else { self.line }, ..self }
    }

    pub(super) fn to_witness(&self, node: NodeId) -> Witness {
        let text = match self.line {
            0 => text!("{node} stopped: {cause}"),
            _ => text!("{node} stopped at line {line}: {cause}"),
        };
        // Placeholders are expanded in three passes. The detail is inserted last, so that braces in it are not
        // expanded.
        let args = vec![
            ("node", node.into()),
            (LINE_ARG_NAME, Arg::Wide(self.line.into())),
            ("cause", self.cause.into()),
            ("detail", Text::same("{verbatim}").into()),
            ("verbatim", Text::same(intern(&self.detail)).into()),
        ];
        Witness { args, nodes: NodeSet::only(node), ..Witness::plain(text) }
    }
}

impl From<Halt> for Defect {
    fn from(Halt { cause, line }: Halt) -> Self {
        let cause = match cause {
            HaltCause::Error(error) => {
                return Self::new(Text::same("{detail}"), error).with_default_line(line);
            }
            HaltCause::StepLimit => TOO_MANY_STEPS,
            HaltCause::WallClockTimeout => WALL_CLOCK_TIMEOUT_MESSAGE,
            HaltCause::MemoryLimit => OUT_OF_MEMORY,
            HaltCause::StackOverflow => NESTING_TOO_DEEP,
            // The journal retries with freezing disabled, so `TouchedFrozenObject` never reaches this point.
            HaltCause::TouchedFrozenObject | HaltCause::NoInterpreter => {
                text!("the script interpreter is not available here.")
            }
        };
        Self::new(cause, "").with_default_line(line)
    }
}
