//! Messages for exploration errors, which list the available models and limits.

use super::error::ExploreError;
use super::models::MODELS;
use super::quorums::SETS_MAX;
use crate::model::{Lang, said};
use crate::quorum::WEIGHT_MAX;
use std::fmt;

impl ExploreError {
    /// Returns the error message in the given language.
    #[must_use]
    pub fn sentence(&self, lang: Lang) -> String {
        match self {
            Self::Model { name } => {
                let known: Vec<&str> = MODELS.iter().map(|model| model.id).collect();
                let known = known.join(", ");
                said!(lang, "Unknown model `{name}`. Available models: {known}.", name, known)
            }
            Self::Unknown { name, known } => {
                said!(lang, "Unknown constant `{name}`. Available constants: {known}.", name, known)
            }
            Self::Twice { name } => said!(lang, "{name} must be specified only once.", name),
            Self::Number { name, least, most, found } => said!(
                lang,
                "{name} must be a whole number from {least} to {most}, not `{found}`.",
                name,
                least,
                most,
                found
            ),
            Self::Weights { found, most } => said!(
                lang,
                "weights must be a colon-separated list of 1 to {most} whole numbers from 0 to \
                 {WEIGHT_MAX}, such as 3:1:1:1, not `{found}`.",
                most,
                WEIGHT_MAX,
                found
            ),
            Self::Quorums { text, acceptors } => said!(
                lang,
                "A quorum system must have the form {sets}, with acceptors from a1 to a{acceptors}, not \
                 `{text}`.",
                sets = "{{a1,a2},{a1,a3}}",
                acceptors,
                text
            ),
            Self::Other { theirs, own } => {
                said!(lang, "These constants belong to {theirs}, not to {own}.", theirs, own)
            }
            Self::NoQuorum => {
                said!(
                    lang,
                    "No quorum exists, because the threshold is higher than the total weight of all \
                     acceptors."
                )
            }
            Self::Renamings { many, most } => said!(
                lang,
                "Symmetry reduction would need {many} permutations per state, but the limit is {most}. Use \
                 smaller constants or turn symmetry off.",
                many,
                most
            ),
            Self::NoSymmetry => {
                said!(
                    lang,
                    "This model has no interchangeable nodes or values. Turn symmetry off to explore it."
                )
            }
            Self::ManyQuorums { many } => said!(
                lang,
                "The quorum system has {many} sets, but the explorer supports at most {SETS_MAX}.",
                many,
                SETS_MAX
            ),
        }
    }
}

impl fmt::Display for ExploreError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.sentence(Lang::En))
    }
}

impl std::error::Error for ExploreError {}
