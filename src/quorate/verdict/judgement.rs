//! The three outcomes of everything that judges an input, in the CLI, the playground and the npm package.

use serde::{Deserialize, Serialize};

/// Whether an input passed a check. The judgement of several inputs is the greatest of their judgements.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Judgement {
    /// All of the input was checked, and nothing is wrong.
    Passed,
    /// The check found something wrong.
    Failed,
    /// The input is invalid or ambiguous, or a part of it was not checked.
    NoVerdict,
}

impl Judgement {
    /// Returns the exit code of a command with this judgement.
    #[must_use]
    pub const fn exit_code(self) -> u8 {
        match self {
            Self::Passed => 0,
            Self::Failed => 1,
            Self::NoVerdict => 2,
        }
    }
}
