//! The reason for which a node is stopped.

use super::sandbox::{Cause, Halt};
use super::spec::kept;
use crate::model::{Arg, NodeId, NodeSet, Quote, Text, Witness};
use std::fmt::Display;

/// The most characters of a script's own words in the sentence.
const DETAIL_MAX: usize = 200;
/// The name of the line among the values of a witness.
pub(super) const LINE: &str = "line";
/// The cause of a stop that proves nothing about the script.
pub(super) const TOO_SLOW: Text = text!(
    "a single step exceeded the wall-clock time limit. This computer may just be slow, so the run is \
     inconclusive."
);

/// A mistake of a script, or a limit that it has passed.
#[derive(Debug)]
pub(super) struct Defect {
    /// The end of a sentence, with `{detail}`.
    cause: Text,
    detail: String,
    /// 0 if it is not known.
    line: u32,
}

impl Defect {
    pub(super) fn new(cause: Text, detail: impl Display) -> Self {
        Self { cause, detail: Quote::one_line(&detail.to_string(), DETAIL_MAX), line: 0 }
    }

    /// The same defect in a line, unless it has one.
    pub(super) fn at(self, line: u32) -> Self {
        Self { line: if self.line == 0 { line } else { self.line }, ..self }
    }

    pub(super) fn witness(&self, node: NodeId) -> Witness {
        let text = match self.line {
            0 => text!("{node} stopped: {cause}"),
            _ => text!("{node} stopped at line {line}: {cause}"),
        };
        // A sentence is filled in three times. The detail comes last, so that its own braces stay as they are.
        let args = vec![
            ("node", node.into()),
            (LINE, Arg::Wide(self.line.into())),
            ("cause", self.cause.into()),
            ("detail", Text::same("{verbatim}").into()),
            ("verbatim", Text::same(kept(&self.detail)).into()),
        ];
        Witness { args, nodes: NodeSet::only(node), ..Witness::plain(text) }
    }
}

impl From<Halt> for Defect {
    fn from(Halt { cause, line }: Halt) -> Self {
        let cause = match cause {
            Cause::Error(error) => return Self::new(Text::same("{detail}"), error).at(line),
            Cause::Steps => text!("a single step took too long. Check for an infinite loop."),
            Cause::Clock => TOO_SLOW,
            Cause::Memory => text!("the script exceeded the memory limit."),
            Cause::Depth => text!("calls or data are nested too deeply. Check for infinite recursion."),
            // The journal tries again without freezing, after which this cannot be the cause.
            Cause::Frozen | Cause::NoInterpreter => {
                text!("the script interpreter is not available here.")
            }
        };
        Self::new(cause, "").at(line)
    }
}
