//! The settings of files that also hold passwords. No note or refusal quotes their lines.

use super::source::{Line, refuse_line};
use crate::scenario::{Refusal, Words, words};
use crate::survive::model::{Cluster, OptionKind, System};
use serde_json::{Map, Value};

/// The options that have been read so far.
pub(in crate::survive) struct Settings<'a> {
    system: System,
    pub options: Map<String, Value>,
    pub notes: &'a mut Vec<Words>,
    /// The settings that a note has named.
    named: Vec<&'static str>,
}

impl<'a> Settings<'a> {
    pub fn new(system: System, notes: &'a mut Vec<Words>) -> Self {
        Self { system, options: Map::new(), notes, named: Vec::new() }
    }

    /// Takes a value if the name is that of an option, and returns whether it is. Of two values, the later counts.
    pub fn take(&mut self, line: Line<'_>, name: &str, text: &str) -> Result<bool, Refusal> {
        let Some(option) = self.system.options().iter().find(|option| option.id == name) else {
            return Ok(false);
        };
        let text = text.trim_matches(['"', '\'']).to_ascii_lowercase();
        let (value, expected) = match option.kind {
            OptionKind::Flag => (switch(&text).map(Value::from), words!("true or false")),
            OptionKind::Choice(choices) => {
                let word = switch(&text).map(|is_on| if is_on { "on" } else { "off" });
                let choice = choices.iter().find(|choice| **choice == text || Some(**choice) == word);
                (choice.map(|choice| Value::from(*choice)), Words::each(|_| choices.join(" / ")))
            }
            OptionKind::Number | OptionKind::PerSite => {
                (text.parse::<u32>().ok().map(Value::from), words!("a whole number"))
            }
        };
        let value = value.ok_or_else(|| refuse(line, words!("`{name}` with {expected}", name, expected)))?;
        if self.options.insert(name.into(), value.clone()).is_some_and(|before| before != value)
            && self.is_new(option.id)
        {
            self.notes.push(words!(
                "Line {line}: `{name}` has had another value; the last one counts for all nodes.",
                line = line.number,
                name
            ));
        }
        Ok(true)
    }

    /// Notes the first of these settings that a line mentions, unless a note has named it.
    pub fn name_any(&mut self, line: Line<'_>, names: impl IntoIterator<Item = &'static str>) {
        // A container's variables have underscores for dots and hyphens.
        let plain = |text: &str| text.to_ascii_lowercase().replace(['_', '.'], "-");
        let text = plain(line.text);
        let name = names.into_iter().find(|name| text.contains(&plain(name)));
        if let Some(name) = name.filter(|name| self.is_new(name)) {
            self.notes.push(words!(
                "Line {line}: `{name}` is not used in the answer, so the real cluster may behave \
                 differently.",
                line = line.number,
                name
            ));
        }
    }

    fn is_new(&mut self, name: &'static str) -> bool {
        let is_new = !self.named.contains(&name);
        self.named.extend(is_new.then_some(name));
        is_new
    }

    /// The cluster with these options, and with its store or controller.
    pub fn finish(self, cluster: Cluster) -> Cluster {
        let mut cluster = Cluster { options: self.options, ..cluster };
        cluster.complete_failover();
        cluster
    }
}

/// A truth value, in any of its usual spellings.
pub(in crate::survive) fn switch(text: &str) -> Option<bool> {
    let is =
        |words: [&str; 4]| words.iter().any(|word| text.trim_matches(['"', '\'']).eq_ignore_ascii_case(word));
    let is_on = is(["true", "on", "yes", "1"]);
    (is_on || is(["false", "off", "no", "0"])).then_some(is_on)
}

/// The refusal of a line, without its text.
pub(in crate::survive) fn refuse(line: Line<'_>, expected: Words) -> Refusal {
    refuse_line(line.number, expected, words!("what stands there"))
}

/// Whether a line is a comment. A root's prompt looks like one.
pub(in crate::survive) fn is_comment(line: Line<'_>) -> bool {
    line.text.starts_with('#')
}

/// The note that another system's lines are left out, if there are any.
pub(in crate::survive) fn left_out<'a>(mut lines: impl Iterator<Item = Line<'a>>) -> Option<Words> {
    let line = lines.next()?.number;
    Some(words!("Line {line}: what belongs to another system is left out of the answer.", line))
}

/// The note that an import makes if it has to assume the value of an option; `None` if it never does.
#[doc(hidden)]
#[must_use]
pub fn assumption_about(name: &str) -> Option<Words> {
    let assumed = |value: &str| words!("No `{name}` was read, so it is taken to be {value}.", name, value);
    match name {
        "acks" => Some(assumed("all")),
        "min.insync.replicas" => Some(assumed("1")),
        "min-replicas-to-write" => Some(words!(
            "No `min-replicas-to-write` was read, so it is taken to be 0; it would stand in `redis.conf`."
        )),
        _ => None,
    }
}
