//! Scenarios whose nodes run a script.

use super::format::document::{SCRIPT_READERS, read};
use super::{Goal, Refusal, Scenario, What, to_json};
use crate::catalogue::{Entry, PROTOCOLS};
use crate::script::ID;
use crate::sim::Cluster;
use serde_json::{Value, json};

impl Scenario {
    /// The source that the nodes run, if the protocol is a script.
    #[must_use]
    pub fn script(&self) -> Option<&str> {
        self.settings.script()
    }

    /// Returns whether the main run or the run that it is compared with needs the JavaScript interpreter.
    #[must_use]
    pub fn has_script(&self) -> bool {
        self.script().is_some()
            || self.beside.as_ref().is_some_and(|beside| beside.settings.script().is_some())
    }

    /// Returns the protocols that can be compared under this scenario: its own script, if any, and all built-in
    /// protocols.
    #[must_use]
    pub fn comparable(&self) -> Vec<&'static Entry> {
        let mut own = std::iter::once(self.entry).chain(self.beside.as_ref().map(|beside| beside.entry));
        own.find(|entry| entry.id == ID).into_iter().chain(PROTOCOLS).collect()
    }

    /// Creates a fault-free scenario with three nodes that run a script, and two clients that read and write.
    ///
    /// ```
    /// let source = r#"export function start(node) { node.broadcast({ type: "hello" }); }"#;
    /// let scenario = quorate::scenario::Scenario::of_script(source)?;
    /// assert!(scenario.spec().message_kinds().any(|(_, name)| name == "hello"));
    /// # Ok::<(), quorate::scenario::Refusal>(())
    /// ```
    ///
    /// # Errors
    /// Fails if the source is too long. Errors in the script are only reported when it runs.
    pub fn of_script(source: &str) -> Result<Self, Refusal> {
        let clients = ["S1", "S2"].map(|target| json!({ "target": target, "reads": 50 }));
        read(&json!({ "version": 1, "protocol": ID, ID: source, "nodes": 3, "clients": clients }))
    }

    /// Returns a copy that runs `source`. Anything that refers to a message, timer or role that the new script
    /// lacks is removed.
    ///
    /// # Errors
    /// Fails if the source is too long.
    pub fn with_script(&self, source: &str) -> Result<Self, Refusal> {
        if self.script().is_some() {
            return self.rewritten(source);
        }
        let Self { entry, settings, .. } = bare(&source.into())?;
        Ok(Self { settings, ..self.under(entry) })
    }

    /// Replaces an existing script. This goes through JSON, which refers to messages, timers and roles by name
    /// instead of by script-specific codes.
    fn rewritten(&self, source: &str) -> Result<Self, Refusal> {
        // Parsing cannot fail: the text has just been written.
        let mut document: Value = serde_json::from_str(&to_json(self)).unwrap_or_default();
        document[ID] = source.into();
        loop {
            match read(&document) {
                Err(refusal) if refusal.path != ID && remove(&mut document, &refusal.path).is_some() => {}
                result => return result,
            }
        }
    }

    /// Returns a copy that uses the script of `other`, if both have scripts and they differ. Message and timer
    /// codes are only comparable under the same script.
    pub(super) fn with_script_of(&self, other: &Self) -> Option<Self> {
        let source = other.script().filter(|source| self.script().is_some_and(|own| own != *source))?;
        (SCRIPT_READERS.get()?.rewritten)(&self.unsaid(), source).ok()
    }
}

impl Goal {
    /// Translates the role codes in a lesson's goal to those of a student's run, whose script may number its roles
    /// differently or lack some.
    pub(crate) fn recoded(&self, lesson: &Scenario, run: &dyn Cluster) -> Self {
        let mut goal = self.clone();
        for claim in goal.claims.iter_mut().filter(|_| lesson.script().is_some()) {
            if let What::Role { role, .. } = &mut claim.what {
                let id = lesson.spec().roles.get(usize::from(*role)).map(|word| word.id);
                *role = run
                    .spec()
                    .roles
                    .iter()
                    .position(|word| id.is_some_and(|id| id.eq_ignore_ascii_case(word.id)))
                    .map_or(u8::MAX, |code| code as u8);
            }
        }
        goal
    }
}

/// Returns a default scenario with only its `script` field set.
pub(super) fn bare(source: &Value) -> Result<Scenario, Refusal> {
    read(&json!({ "version": 1, "protocol": ID, ID: source.clone() }))
}

/// Removes the first list item along a path such as `by_hand[2].drop.kind`. If the path has no list, removes its
/// last field.
fn remove(value: &mut Value, path: &str) -> Option<Value> {
    if let Some(field) = value.as_object_mut()?.remove(path) {
        return Some(field);
    }
    let (name, rest) = path.split_once(['.', '['])?;
    let inner = value.get_mut(name)?;
    let Value::Array(items) = inner else { return remove(inner, rest) };
    let place = rest.split_once(']')?.0.parse().ok().filter(|place| *place < items.len())?;
    Some(items.remove(place))
}
