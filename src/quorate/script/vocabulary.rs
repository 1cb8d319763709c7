//! The names of a script's messages, timers and roles.
//!
//! A scenario file refers to these names before the script has run, so they are extracted from the string literals
//! in the source. The source is not parsed, so incomplete code works too. A false positive is harmless.

use crate::model::NodeId;

/// The maximum number of names of each kind. Each message type needs four codes, and a trace record stores a code
/// in one byte.
const NAMES_MAX: usize = 60;
const NAME_MAX: usize = 48;
const QUOTES: [char; 3] = ['"', '\'', '`'];
const SET_TIMER: &str = "setTimer";

/// The message, timer and role names found in a script's source.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct ScriptVocabulary {
    pub(super) messages: Vec<String>,
    pub(super) timers: Vec<String>,
    pub(super) roles: Vec<String>,
    /// Whether the script may set timers that are not listed in `timers`.
    pub(super) has_dynamic_timers: bool,
}

impl ScriptVocabulary {
    pub(super) fn from_source(source: &str) -> Self {
        let (mut names, mut unclear, mut plain_timers) = (Self::default(), Vec::new(), 0);
        for (before, name, after) in name_literals(source) {
            match preceding_identifier(before) {
                "type" => add_unique_name(&mut names.messages, name),
                "role" => add_unique_name(&mut names.roles, name),
                SET_TIMER if after.trim_start().starts_with(',') => {
                    add_unique_name(&mut names.timers, name);
                    plain_timers += usize::from(names.timers.len() < NAMES_MAX);
                }
                SET_TIMER | "cancelTimer" | "say" | "log" | "f" | "name" => {}
                _ if name.contains(' ') || NodeId::parse(name).is_some() => {}
                _ => unclear.push(name),
            }
        }
        names.has_dynamic_timers = source.matches(SET_TIMER).count() > plain_timers;
        unclear.retain(|name| names.messages.iter().chain(&names.roles).all(|known| known != name));
        for name in unclear {
            add_unique_name(&mut names.messages, name);
            add_unique_name(&mut names.roles, name);
        }
        names
    }
}

fn add_unique_name(names: &mut Vec<String>, name: &str) {
    if names.len() < NAMES_MAX && names.iter().all(|known| known != name) {
        names.push(name.to_owned());
    }
}

/// Returns each string literal that could be a name, as (preceding source, literal, following source).
fn name_literals(source: &str) -> impl Iterator<Item = (&str, &str, &str)> {
    source.match_indices(QUOTES).filter_map(|(place, quote)| {
        let (before, rest) = (&source[..place], &source[place + 1..]);
        let (name, after) =
            rest.split_at(rest.find(|c: char| !c.is_alphanumeric() && !"_-.:?! ".contains(c))?);
        let is_name = name.len() <= NAME_MAX && name.starts_with(char::is_alphanumeric);
        is_name.then_some((before, name, after.strip_prefix(quote)?))
    })
}

/// Returns the identifier that precedes a literal: the field that it is assigned to or compared with, or the
/// function that takes it as the first argument.
fn preceding_identifier(before: &str) -> &str {
    let before = before.trim_end_matches(|c: char| c.is_whitespace() || ":=!(".contains(c));
    before.rsplit(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_sorted_by_where_they_stand() {
        let names = ScriptVocabulary::from_source(
            r#"// It's half typed: /* `
            node.send("S1", { type: 'vote?' }); node.setTimer("tick", 5); node.say("hello");
            if (body.type !== `ack` && op.f === "read") become("boss"); node.show({ role: "idle" });"#,
        );
        assert_eq!(names.messages, ["vote?", "ack", "boss"]);
        assert_eq!(names.roles, ["idle", "boss"]);
        assert_eq!((names.timers, names.has_dynamic_timers), (vec!["tick".to_owned()], false));
        assert!(ScriptVocabulary::from_source(r#"node.setTimer("retry:" + id, 5)"#).has_dynamic_timers);
    }
}
