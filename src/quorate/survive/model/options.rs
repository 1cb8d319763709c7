//! Declares a system's options and reads their values.

use super::document::{switch, whole};
use super::{Cluster, OptionKind, OptionWord};
use crate::scenario::{Place, Refusal, words};

pub(in crate::survive) const fn option(id: &'static str, kind: OptionKind) -> OptionWord {
    OptionWord { id, kind }
}

/// Reads and validates a cluster's options, falling back to defaults.
pub(in crate::survive) struct Options<'a>(pub &'a Cluster);

impl Options<'_> {
    pub fn read<T>(
        &self,
        id: &str,
        default: T,
        read: impl Fn(&Place<'_>) -> Result<T, Refusal>,
    ) -> Result<T, Refusal> {
        let Some(value) = self.0.options.get(id) else { return Ok(default) };
        read(&Place::named(&format!("options.{id}"), value))
    }

    pub fn number(&self, id: &str, default: u32, least: u32, most: u32) -> Result<u32, Refusal> {
        self.read(id, default, |place| {
            let number = whole(place, most.into()).ok().filter(|number| *number >= least.into());
            let refuse = || place.refuse(words!("a whole number from {least} to {most}", least, most));
            number.map(|number| number as u32).ok_or_else(refuse)
        })
    }

    pub fn flag(&self, id: &str) -> Result<bool, Refusal> {
        self.read(id, false, switch)
    }

    pub fn choice(&self, id: &str) -> Result<&'static str, Refusal> {
        let option = self.0.system.options().iter().find(|option| option.id == id);
        let Some(OptionKind::Choice(choices)) = option.map(|option| option.kind) else { return Ok("") };
        self.read(id, 0, |place| place.choice(choices)).map(|index| choices[index])
    }
}
