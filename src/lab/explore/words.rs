//! Refusals as sentences, which name the models and limits that exist.

use super::models::MODELS;
use super::quorums::SETS_MAX;
use super::refusal::Refusal;
use crate::model::{Lang, said};
use crate::quorum::WEIGHT_MAX;
use std::fmt;

impl Refusal {
    /// The reason as a sentence.
    #[must_use]
    pub fn sentence(&self, lang: Lang) -> String {
        match self {
            Self::Model { name } => {
                let known: Vec<&str> = MODELS.iter().map(|model| model.id).collect();
                let known = known.join(", ");
                said!(lang, "There is no model `{name}`; there are {known}.", name, known)
            }
            Self::Unknown { name, known } => {
                said!(lang, "There is no constant `{name}`; there are {known}.", name, known)
            }
            Self::Twice { name } => said!(lang, "{name} should be given once.", name),
            Self::Number { name, least, most, found } => said!(
                lang,
                "{name} should be a whole number from {least} to {most}, not `{found}`.",
                name,
                least,
                most,
                found
            ),
            Self::Weights { found, most } => said!(
                lang,
                "weights should be 1 to {most} whole numbers from 0 to {WEIGHT_MAX} with colons between \
                 them, as in 3:1:1:1, not `{found}`.",
                most,
                WEIGHT_MAX,
                found
            ),
            Self::Quorums { text, acceptors } => said!(
                lang,
                "A quorum system is written as {sets} with acceptors from a1 to a{acceptors}, not `{text}`.",
                sets = "{{a1,a2},{a1,a3}}",
                acceptors,
                text
            ),
            Self::Other { theirs, own } => {
                said!(lang, "These are constants of {theirs}, not of {own}.", theirs, own)
            }
            Self::NoQuorum => {
                said!(lang, "All acceptors together do not reach the threshold: there is no quorum.")
            }
            Self::Renamings { many, most } => said!(
                lang,
                "Symmetry has {many} renamings here, and at most {most} are tried for a state: take \
                 smaller constants, or explore without symmetry.",
                many,
                most
            ),
            Self::NoSymmetry => {
                said!(lang, "Nothing is interchangeable here: explore without symmetry.")
            }
            Self::ManyQuorums { many } => said!(
                lang,
                "The quorum system has {many} sets, and at most {SETS_MAX} are explored.",
                many,
                SETS_MAX
            ),
        }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.sentence(Lang::En))
    }
}

impl std::error::Error for Refusal {}
