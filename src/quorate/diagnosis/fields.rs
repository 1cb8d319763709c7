//! Recognises the numbers in a script's message by their names, such as those of the skeletons and the Raft paper.

use crate::model::Index;
use crate::script::replay::SentScriptMessage;
use serde_json::Value;

/// The role of an integer field in a Raft message, inferred from the field's name.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FieldRole {
    /// The sender's current term.
    Term,
    /// The term of a log entry.
    EntryTerm,
    /// The index of the entry that precedes the appended ones (`prevLogIndex`).
    Previous,
    Commit,
    /// Any other position in the log.
    Index,
    /// The number of a round that confirms a read.
    Round,
    Weight,
    Unknown,
}

/// A field that holds an integer. The name of a nested field is its path.
pub(super) struct Field {
    pub name: String,
    pub value: i64,
}

impl Field {
    /// Whether the name contains one of these words, in any case.
    pub(crate) fn mentions(&self, words: &[&str]) -> bool {
        let name = self.name.to_ascii_lowercase();
        words.iter().any(|word| name.contains(word))
    }

    fn meaning(&self) -> FieldRole {
        let terms = ["term", "epoch", "currentTerm", "current_term"];
        if terms.iter().any(|term| self.name.eq_ignore_ascii_case(term)) {
            return FieldRole::Term;
        }
        if self.mentions(&terms) {
            let is_of_entry = self.mentions(&["last", "log", "prev", "prefix", "after"]);
            return if is_of_entry { FieldRole::EntryTerm } else { FieldRole::Unknown };
        }
        let meanings: [(&[&str], _); 6] = [
            (&["conflict", "applied", "time", "total"], FieldRole::Unknown),
            (&["commit"], FieldRole::Commit),
            (&["prev", "prefix", "after"], FieldRole::Previous),
            (&["round", "seq", "probe", "read"], FieldRole::Round),
            (&["weight"], FieldRole::Weight),
            (&["last", "len", "index", "idx", "match", "position", "next", "ack"], FieldRole::Index),
        ];
        meanings.iter().find(|(words, _)| self.mentions(words)).map_or(FieldRole::Unknown, |(_, it)| *it)
    }
}

/// Returns the current term in the JSON of a disk, if a field has one of its usual names.
pub(super) fn stored_term(disk: &str) -> Option<i64> {
    let mut fields = Vec::new();
    collect("", &serde_json::from_str(disk).ok()?, &mut fields);
    let unnested = fields
        .into_iter()
        .map(|Field { name, value }| Field { name: name.rsplit('.').take(1).collect(), value });
    unnested.filter(|field| field.meaning() == FieldRole::Term).map(|field| field.value).max()
}

fn collect(path: &str, object: &Value, fields: &mut Vec<Field>) {
    for (name, value) in object.as_object().into_iter().flatten() {
        match value.as_i64() {
            Some(value) => fields.push(Field { name: format!("{path}{name}"), value }),
            None => collect(&format!("{path}{name}."), value, fields),
        }
    }
}

impl SentScriptMessage {
    pub(super) fn fields(&self) -> Vec<Field> {
        let mut fields = Vec::new();
        collect("", &self.body, &mut fields);
        fields
    }

    /// Returns the field with the given meaning, or `None` unless exactly one field matches.
    pub(super) fn field(&self, meaning: FieldRole) -> Option<Field> {
        let mut fields = self.fields().into_iter().filter(|field| field.meaning() == meaning);
        fields.next().filter(|_| fields.next().is_none())
    }

    /// Returns the index of the entry that a leader's message asks the follower to check.
    pub(super) fn previous_index(&self) -> Option<Index> {
        self.field(FieldRole::EntryTerm)?;
        u32::try_from(self.field(FieldRole::Previous)?.value).ok().map(Index)
    }

    pub(super) fn states_term(&self, term: u32) -> bool {
        self.field(FieldRole::Term).is_some_and(|field| field.value == i64::from(term))
    }

    /// Whether two messages have the same type and the same fields.
    pub(super) fn has_kind_of(&self, other: &Self) -> bool {
        let bodies = self.body.as_object().zip(other.body.as_object());
        self.has_type_of(other) && bodies.is_some_and(|(one, other)| one.keys().eq(other.keys()))
    }

    /// Whether two messages differ at most in their numbers, arrays and objects.
    pub(super) fn has_form_of(&self, other: &Self) -> bool {
        let mut labels =
            self.body.as_object().into_iter().flatten().filter(|(_, it)| it.is_string() || it.is_boolean());
        self.has_kind_of(other) && labels.all(|(name, it)| other.body[name] == *it)
    }

    /// Finds the source line that sets a message field. Searches the sending call first, and then accepts a unique
    /// match elsewhere, because the message may be built before it is sent.
    pub(super) fn line_of(&self, name: &str, source: &str) -> Option<u32> {
        let lines =
            Vec::from_iter(source.lines().map(|line| line.split("//").next().unwrap_or_default().trim_end()));
        let has = |place: usize, word: &str| {
            lines[place].split(|c: char| !c.is_alphanumeric() && !"_.".contains(c)).any(|it| it == word)
        };
        let call = (self.line as usize).checked_sub(1).filter(|call| *call < lines.len())?;
        let first = lines[..call].iter().rposition(|line| !line.ends_with(',')).map_or(0, |place| place + 1);
        let last = call + lines[call..].iter().position(|line| !line.ends_with([',', '{', '(']))?;
        let only = |test: &dyn Fn(&str) -> bool| {
            let mut places = (0..lines.len()).filter(|place| has(*place, name) && test(lines[*place]));
            places.next().filter(|_| places.next().is_none())
        };
        let has_type = |line: &str| line.split(['"', '\'']).any(|it| self.body["type"] == it);
        let has_value = |line: &str| line.contains(&format!("{name}:"));
        let place = (first..=last)
            .find(|place| has(*place, name))
            .or_else(|| only(&has_type))
            .or_else(|| only(&has_value))?;
        // A shorthand field only passes on a variable.
        let place = if has_value(lines[place]) {
            place
        } else {
            only(&|line| line.contains(&format!(" {name} = ")))?
        };
        Some(place as u32 + 1)
    }

    /// Returns whether each of the numbers appears in a separate field of the message, regardless of the field names.
    pub(super) fn contains_numbers(&self, numbers: &[u32]) -> bool {
        let mut fields = self.fields();
        numbers.iter().all(|number| {
            let place = fields.iter().position(|field| field.value == i64::from(*number));
            place.map(|place| fields.swap_remove(place)).is_some()
        })
    }
}
