//! Declares a system's options and reads their values.

use super::document::{parse_flag, read_u128};
use super::{Cluster, OptionKind, OptionSpec};
use crate::scenario::{InputError, JsonCursor, words};

pub(in crate::survive) const fn declare_option(id: &'static str, kind: OptionKind) -> OptionSpec {
    OptionSpec { id, kind }
}

/// Reads and validates a cluster's options, falling back to defaults.
pub(in crate::survive) struct OptionReader<'a>(pub &'a Cluster);

impl OptionReader<'_> {
    pub(crate) fn read<T>(
        &self,
        id: &str,
        default: T,
        read: impl Fn(&JsonCursor<'_>) -> Result<T, InputError>,
    ) -> Result<T, InputError> {
        let Some(value) = self.0.options.get(id) else { return Ok(default) };
        read(&JsonCursor::with_path(&format!("options.{id}"), value))
    }

    pub(crate) fn number(&self, id: &str, default: u32, least: u32, most: u32) -> Result<u32, InputError> {
        self.read(id, default, |place| {
            let number = read_u128(place, most.into()).ok().filter(|number| *number >= least.into());
            let refuse = || place.error(words!("a whole number from {least} to {most}", least, most));
            number.map(|number| number as u32).ok_or_else(refuse)
        })
    }

    pub(crate) fn flag(&self, id: &str) -> Result<bool, InputError> {
        self.read(id, false, parse_flag)
    }

    pub(crate) fn choice(&self, id: &str) -> Result<&'static str, InputError> {
        let option = self.0.system.options().iter().find(|option| option.id == id);
        let Some(OptionKind::Choice(choices)) = option.map(|option| option.kind) else { return Ok("") };
        self.read(id, 0, |place| place.read_choice(choices)).map(|index| choices[index])
    }
}
