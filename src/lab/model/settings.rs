//! A protocol's settings as data: the page draws a control for each, and scenarios refer to them by name.

use super::{Span, SpanRange, Text, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// A setting of a protocol.
#[derive(Clone, Copy, Debug)]
pub struct Setting {
    /// The setting's ID in scenario files, such as `heartbeat`.
    pub id: &'static str,
    /// The display name.
    pub name: Text,
    /// A sentence that explains the setting's effect.
    pub help: Text,
    /// The heading under which it is listed.
    pub group: SettingGroup,
    /// The type of its value, with limits and default.
    pub kind: SettingKind,
}

/// The heading under which a setting is listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SettingGroup {
    /// Durations, such as timeouts.
    Timing,
    /// Choices and switches that change how the protocol works.
    Switch,
}

/// The type of a setting's value, with limits and default.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SettingKind {
    /// A duration.
    Span {
        /// The minimum value.
        least: Span,
        /// The maximum value.
        most: Span,
        /// The default.
        default: Span,
    },
    /// A range of durations from which the simulator picks at random.
    Range {
        /// The smallest allowed lower end.
        least: Span,
        /// The largest allowed upper end.
        most: Span,
        /// The default.
        default: SpanRange,
    },
    /// On or off.
    Switch {
        /// The default.
        default: bool,
    },
    /// A whole number.
    Number {
        /// The minimum value.
        least: u32,
        /// The maximum value.
        most: u32,
        /// The default.
        default: u32,
    },
    /// Links between the first [`LINKED_NODES`] nodes; by default none.
    Links,
    /// A choice among a few options.
    Choice {
        /// The options.
        options: &'static [ChoiceSpec],
        /// The default: an index into `options`.
        default: u8,
    },
}

/// A links setting can connect only the first `LINKED_NODES` nodes of the cluster.
pub const LINKED_NODES: usize = 16;

/// The bit that stands for the link between two different nodes, given by their indices below
/// [`LINKED_NODES`].
#[must_use]
pub const fn link_bit(a: usize, b: usize) -> u128 {
    let (low, high) = if a < b { (a, b) } else { (b, a) };
    1 << (high * (high - 1) / 2 + low)
}

/// An option of a [`SettingKind::Choice`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChoiceSpec {
    /// The option's ID in scenario files, such as `read-index`.
    pub id: &'static str,
    /// The display name.
    pub name: Text,
}

/// The value of a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SettingValue {
    /// A duration.
    Span(Span),
    /// A range of durations.
    Range(SpanRange),
    /// On or off.
    Switch(bool),
    /// A number.
    Number(u32),
    /// An index into the list of options.
    Choice(u8),
    /// Links between nodes, one bit each: see [`link_bit`].
    Links(u128),
}

impl SettingValue {
    /// The shortest and the longest duration, or `None` if the value is not a duration or a range.
    #[must_use]
    pub const fn durations(self) -> Option<SpanRange> {
        match self {
            Self::Span(span) => Some(SpanRange::exactly(span)),
            Self::Range(range) => Some(range),
            Self::Switch(_) | Self::Number(_) | Self::Choice(_) | Self::Links(_) => None,
        }
    }
}

impl SettingKind {
    /// Whether `value` is a duration or a range of this kind, and within its limits.
    #[must_use]
    pub fn allows_duration(self, value: SettingValue) -> bool {
        match (self, value) {
            (Self::Span { least, most, .. }, SettingValue::Span(span)) => (least..=most).contains(&span),
            (Self::Range { least, most, .. }, SettingValue::Range(range)) => {
                [least, range.least, range.most, most].is_sorted()
            }
            _ => false,
        }
    }

    /// The default value.
    #[must_use]
    pub const fn default_value(self) -> SettingValue {
        match self {
            Self::Span { default, .. } => SettingValue::Span(default),
            Self::Range { default, .. } => SettingValue::Range(default),
            Self::Switch { default } => SettingValue::Switch(default),
            Self::Number { default, .. } => SettingValue::Number(default),
            Self::Choice { default, .. } => SettingValue::Choice(default),
            Self::Links => SettingValue::Links(0),
        }
    }
}

/// The values of all settings in a run, and the flaws that are on.
///
/// It is built from a protocol's list, so that every setting is there with the right kind. Asking for a
/// setting that the protocol does not list is a bug in the protocol, and panics.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Settings {
    values: BTreeMap<&'static str, SettingValue>,
    flaws: BTreeSet<&'static str>,
    script: Option<Arc<str>>,
    /// Settings that apply to a single write, which is identified by the value that it writes.
    write_overrides: Vec<(Value, &'static str, SettingValue)>,
}

impl Settings {
    /// The defaults of all settings in a list, with no flaw on.
    #[must_use]
    pub fn defaults(list: &'static [Setting]) -> Self {
        let mut settings = Self::default();
        for setting in list {
            settings.set(setting.id, setting.kind.default_value());
        }
        settings
    }

    /// Sets a value; `id` comes from the protocol's list.
    pub fn set(&mut self, id: &'static str, value: SettingValue) {
        self.values.insert(id, value);
    }

    /// Overrides a setting for the write of one value, like a client's session-level setting.
    #[doc(hidden)]
    pub fn set_write_override(&mut self, write: Value, id: &'static str, value: SettingValue) {
        self.write_overrides.retain(|(other, known, _)| (*other, *known) != (write, id));
        let place = self.write_overrides.partition_point(|(other, known, _)| (*other, *known) < (write, id));
        self.write_overrides.insert(place, (write, id, value));
    }

    /// Returns the per-write overrides, sorted by the written value.
    #[doc(hidden)]
    #[must_use]
    pub fn write_overrides(&self) -> &[(Value, &'static str, SettingValue)] {
        &self.write_overrides
    }

    /// Switches a flaw on or off; `id` comes from the protocol's list.
    pub fn set_flaw(&mut self, id: &'static str, on: bool) {
        if on {
            self.flaws.insert(id);
        } else {
            self.flaws.remove(id);
        }
    }

    /// Sets the source code that the nodes run.
    pub fn set_script(&mut self, source: &str) {
        self.script = Some(source.into());
    }

    /// The source code that the nodes run, if their protocol is a script.
    #[must_use]
    pub fn script(&self) -> Option<&str> {
        self.script.as_deref()
    }

    /// The value of a setting; `None` if there is no such setting.
    #[must_use]
    pub fn get(&self, id: &str) -> Option<SettingValue> {
        self.values.get(id).copied()
    }

    /// Whether a flaw is on.
    #[must_use]
    pub fn flaw(&self, id: &str) -> bool {
        self.flaws.contains(id)
    }

    /// The flaws that are on.
    pub fn flaws(&self) -> impl Iterator<Item = &'static str> + '_ {
        self.flaws.iter().copied()
    }

    /// Whether all values are the same as in `other`; flaws are not compared.
    #[must_use]
    pub fn has_values_of(&self, other: &Self) -> bool {
        self.values == other.values
    }

    /// The value of a [`SettingKind::Span`].
    ///
    /// # Panics
    /// Panics if the protocol has no such setting.
    #[must_use]
    pub fn span(&self, id: &str) -> Span {
        match self.get(id) {
            Some(SettingValue::Span(span)) => span,
            other => unreachable!("setting `{id}` is {other:?}, not a span"),
        }
    }

    /// The value of a [`SettingKind::Range`].
    ///
    /// # Panics
    /// Panics if the protocol has no such setting.
    #[must_use]
    pub fn range(&self, id: &str) -> SpanRange {
        match self.get(id) {
            Some(SettingValue::Range(range)) => range,
            other => unreachable!("setting `{id}` is {other:?}, not a range"),
        }
    }

    /// The value of a [`SettingKind::Switch`].
    ///
    /// # Panics
    /// Panics if the protocol has no such setting.
    #[must_use]
    pub fn switch(&self, id: &str) -> bool {
        match self.get(id) {
            Some(SettingValue::Switch(on)) => on,
            other => unreachable!("setting `{id}` is {other:?}, not a switch"),
        }
    }

    /// The value of a [`SettingKind::Number`].
    ///
    /// # Panics
    /// Panics if the protocol has no such setting.
    #[must_use]
    pub fn number(&self, id: &str) -> u32 {
        match self.get(id) {
            Some(SettingValue::Number(number)) => number,
            other => unreachable!("setting `{id}` is {other:?}, not a number"),
        }
    }

    /// The value of a [`SettingKind::Choice`]: an index into its options.
    ///
    /// # Panics
    /// Panics if the protocol has no such setting.
    #[must_use]
    pub fn choice(&self, id: &str) -> u8 {
        match self.get(id) {
            Some(SettingValue::Choice(place)) => place,
            other => unreachable!("setting `{id}` is {other:?}, not a choice"),
        }
    }

    /// The value of a [`SettingKind::Links`], one bit per link: see [`link_bit`].
    ///
    /// # Panics
    /// Panics if the protocol has no such setting.
    #[must_use]
    pub fn links(&self, id: &str) -> u128 {
        match self.get(id) {
            Some(SettingValue::Links(links)) => links,
            other => unreachable!("setting `{id}` is {other:?}, not links"),
        }
    }
}
