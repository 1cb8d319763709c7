//! The constants of a specification.

use super::quorums::Quorums;
use crate::model::Text;

/// A numeric parameter of a specification.
#[derive(Clone, Copy, Debug)]
pub struct Constant {
    /// The constant's name, such as `acceptors`.
    pub id: &'static str,
    /// The quantity that the constant stands for.
    pub help: Text,
    /// The minimum value.
    pub least: u32,
    /// The maximum value.
    pub most: u32,
    /// The default value.
    pub default: u32,
}

/// A value for each constant of a model, and the quorum systems that it needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Constants {
    pub(super) model_id: &'static str,
    pub(super) values: Vec<(&'static str, u32)>,
    pub(super) quorums: Vec<Quorums>,
}

impl Constants {
    /// The value of a constant; 0 if the model does not have it.
    #[must_use]
    pub fn get(&self, id: &str) -> u32 {
        self.values.iter().find(|(known, _)| *known == id).map_or(0, |(_, number)| *number)
    }

    /// All constants with their values, in the order of the model.
    #[must_use]
    pub fn numbers(&self) -> &[(&'static str, u32)] {
        &self.values
    }

    /// Returns the quorum system at the given index in the model's list, or an empty system if the index is out of
    /// range.
    #[must_use]
    pub fn quorums(&self, place: usize) -> Quorums {
        self.quorums.get(place).cloned().unwrap_or_default()
    }
}

/// The name of the constant that sets the number of acceptors, which are the members of the quorum systems.
pub const ACCEPTORS: &str = "acceptors";
