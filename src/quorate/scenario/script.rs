//! Scenarios whose nodes run a script.

use super::format::document::{SCRIPT_READERS, read};
use super::{EventPattern, Goal, InputError, Scenario, to_json};
use crate::catalogue::{Entry, PROTOCOLS};
use crate::model::Spec;
use crate::script::ID;
use crate::sim::SimulatedRun;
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
    /// # Ok::<(), quorate::scenario::InputError>(())
    /// ```
    ///
    /// # Errors
    /// Fails if the source is too long. Errors in the script are only reported when it runs.
    pub fn of_script(source: &str) -> Result<Self, InputError> {
        let clients = ["S1", "S2"].map(|target| json!({ "target": target, "reads": 50 }));
        read(&json!({ "version": 1, "protocol": ID, ID: source, "nodes": 3, "clients": clients }))
    }

    /// Returns a copy that runs `source`. Anything that refers to a message, timer or role that the new script
    /// lacks is removed.
    ///
    /// # Errors
    /// Fails if the source is too long.
    pub fn with_script(&self, source: &str) -> Result<Self, InputError> {
        if self.script().is_some() {
            return self.replace_script(source);
        }
        let Self { entry, settings, .. } = minimal_script_scenario(&source.into())?;
        Ok(Self { settings, ..self.with_protocol(entry) })
    }

    /// Replaces an existing script. This goes through JSON, which refers to messages, timers and roles by name
    /// instead of by script-specific codes.
    fn replace_script(&self, source: &str) -> Result<Self, InputError> {
        // Parsing cannot fail: the text has just been written.
        let mut document: Value = serde_json::from_str(&to_json(self)).unwrap_or_default();
        document[ID] = source.into();
        loop {
            match read(&document) {
                Err(error) if error.path != ID && remove_at_path(&mut document, &error.path).is_some() => {}
                result => return result,
            }
        }
    }

    /// Returns a copy that uses the script of `other`, if both have scripts and they differ. Message and timer
    /// codes are only comparable under the same script.
    pub(super) fn with_script_of(&self, other: &Self) -> Option<Self> {
        let source = other.script().filter(|source| self.script().is_some_and(|own| own != *source))?;
        (SCRIPT_READERS.get()?.replace_script)(&self.without_annotations(), source).ok()
    }
}

impl Goal {
    /// Translates the codes of roles and rules in a lesson's goal to those of a student's run, whose script or protocol
    /// may number them differently or lack some.
    pub(crate) fn remap_codes(&self, lesson: &Scenario, run: &dyn SimulatedRun) -> Self {
        let (mut goal, from, to) = (self.clone(), lesson.spec(), run.spec());
        let translate = |code: &mut u8, names: fn(&Spec) -> Vec<&'static str>| {
            let name = names(from).get(usize::from(*code)).copied();
            let found =
                names(to).iter().position(|own| name.is_some_and(|name| name.eq_ignore_ascii_case(own)));
            *code = found.map_or(u8::MAX, |code| code as u8);
        };
        for claim in goal.claims.iter_mut().filter(|_| lesson.script().is_some() || from.id != to.id) {
            if let EventPattern::Role { role, .. } = &mut claim.what {
                translate(role, |spec| spec.roles.iter().map(|role| role.id).collect());
            } else if let (EventPattern::Rule { rule, .. }, true) = (&mut claim.what, from.id != to.id) {
                translate(rule, |spec| spec.rules.iter().map(|rule| rule.name).collect());
            }
        }
        goal
    }
}

/// Returns a default scenario with only its `script` field set.
pub(super) fn minimal_script_scenario(source: &Value) -> Result<Scenario, InputError> {
    read(&json!({ "version": 1, "protocol": ID, ID: source.clone() }))
}

/// Removes the first list item along a path such as `by_hand[2].drop.kind`. If the path has no list, removes its
/// last field.
fn remove_at_path(value: &mut Value, path: &str) -> Option<Value> {
    if let Some(field) = value.as_object_mut()?.remove(path) {
        return Some(field);
    }
    let (name, rest) = path.split_once(['.', '['])?;
    let inner = value.get_mut(name)?;
    let Value::Array(items) = inner else { return remove_at_path(inner, rest) };
    let place = rest.split_once(']')?.0.parse().ok().filter(|place| *place < items.len())?;
    Some(items.remove(place))
}
