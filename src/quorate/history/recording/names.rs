//! Collects the recorded system's role and message names, and builds a protocol description from them.

use super::head::Head;
use super::line::{Line, is_name, limit, whole};
use crate::history::BadHistory;
use crate::model::{
    ArgKind, Epoch, Fact, Fingerprint, Lang, MessageWord, Notice, RoleWord, RuleWord, Spec, Text, Tone,
};
use crate::scenario::words;
use std::hash::{Hash, Hasher};

/// The maximum number of roles, and of message types. A trace record stores each code in one byte.
pub(crate) const CODES_MAX: usize = 200;

const TONES: [(&str, Tone); 4] =
    [("plain", Tone::Plain), ("routine", Tone::Routine), ("yes", Tone::Yes), ("no", Tone::No)];

/// The role with code 0, which a node has from its start until a `role` event assigns another.
const RUNNING: RoleWord = RoleWord { id: "running", name: text!("running"), rank: 0 };

#[derive(PartialEq, Hash)]
struct Message {
    name: String,
    /// Whether the message is plain, routine, a yes or a no, as an index into [`TONES`].
    tone: usize,
    facts: Vec<String>,
}

/// Builds a protocol description from the roles and message types that appear in a recording.
#[derive(Default, Hash)]
pub(super) struct Names {
    roles: Vec<String>,
    messages: Vec<Message>,
}

/// Returns the index of an item in a list, appending the item if it is new.
fn code<T: PartialEq>(list: &mut Vec<T>, thing: T) -> usize {
    list.iter().position(|known| *known == thing).unwrap_or_else(|| {
        list.push(thing);
        list.len() - 1
    })
}

impl Names {
    /// Returns the numeric code for a role name, assigning one if the name is new. The protocol rule that announces
    /// the role has the same code.
    pub(super) fn role(&mut self, line: &Line<'_>, name: String) -> Result<u8, BadHistory> {
        let code = code(&mut self.roles, name) + 1;
        limit(line.number, code, CODES_MAX, text!("roles"))?;
        Ok(code as u8)
    }

    /// Parses a line's message. Also returns its kind, as in [`Spec::message_kind`].
    pub(super) fn message(&mut self, line: &Line<'_>) -> Result<(Fact, u8), BadHistory> {
        let (name, tone) = (line.name("message")?, line.maybe("tone", tone)?.unwrap_or(0));
        let (facts, mut values) = line.maybe("facts", facts)?.unwrap_or_default();
        values.insert(0, line.epoch()?);
        let kind = self.messages.iter().position(|known| known.name == name);
        let code = code(&mut self.messages, Message { name, tone, facts });
        limit(line.number, code + 1, CODES_MAX, text!("message types"))?;
        Ok((Fact::of(code as u8, &values), kind.unwrap_or(code) as u8))
    }

    /// Builds the system's `Spec`. It is leaked because every `Spec` is `'static`, and the limits keep it small.
    pub(super) fn spec(self, head: &Head) -> &'static Spec {
        // Diagrams cache their labels by spec ID, so the ID must depend on the names.
        let mut id = Fingerprint::after(0);
        self.hash(&mut id);
        let system = kept(&head.system);
        let epoch = head.epoch.as_deref().map_or(text!("epoch"), |name| Text::same(kept(name)));
        let roles = self.roles.iter().map(|name| role(kept(name), head));
        let roles = std::iter::once(RUNNING).chain(roles).collect::<Vec<_>>().leak();
        Box::leak(Box::new(Spec {
            id: format!("recording-{:08x}", id.finish() as u32).leak(),
            name: Text::same(system),
            summary: text!("A run recorded from a real cluster."),
            sources: &[],
            epoch: Epoch { name: epoch, kind: ArgKind::Number },
            phases: &[],
            must_meet: &[],
            rules: roles.iter().map(|role| rule(role, head, system)).collect::<Vec<_>>().leak(),
            roles,
            messages: self.messages.iter().map(|message| message.word(epoch.en)).collect::<Vec<_>>().leak(),
            timers: &[],
            settings: &[],
            flaws: &[],
            byzantine: None,
            rounds: &[],
        }))
    }
}

fn kept(name: &str) -> &'static str {
    name.to_owned().leak()
}

fn tone(line: &Line<'_>, field: &str) -> Result<usize, BadHistory> {
    let what = || words!("plain, routine, yes or no");
    line.read(field, what, |name| TONES.iter().position(|(known, _)| name == known))
}

/// Parses the names and values in a message's `facts` object.
fn facts(line: &Line<'_>, field: &str) -> Result<(Vec<String>, Vec<u32>), BadHistory> {
    let what = || words!("an object with up to three integers from 0 to {most}", most = u32::MAX);
    line.read(field, what, |facts| {
        let facts = facts.as_object().filter(|facts| facts.len() <= 3)?;
        facts.iter().map(|(name, value)| is_name(name).then(|| name.clone()).zip(whole(value))).collect()
    })
}

impl Message {
    fn word(&self, epoch: &'static str) -> MessageWord {
        let args = std::iter::once(epoch).chain(self.facts.iter().map(|name| kept(name)));
        let args = args.map(|name| (name, ArgKind::Number)).collect::<Vec<_>>().leak();
        let name = kept(&self.name);
        MessageWord { name, label: Text::same(name), tone: TONES[self.tone].1, args }
    }
}

fn role(name: &'static str, head: &Head) -> RoleWord {
    let is_in = |roles: &[String]| roles.iter().any(|role| role == name);
    let rank = if is_in(&head.leaders) { 3 } else { is_in(&head.candidates).into() };
    RoleWord { id: name, name: Text::same(name), rank }
}

/// Builds the rule that announces a role change. It is needed because captions and the narrator describe only rules.
fn rule(role: &RoleWord, head: &Head, cite: &'static str) -> RuleWord {
    let (sentence, word) = match &head.epoch {
        Some(word) => (text!("{me} is now {role} ({word} {epoch})."), word.as_str()),
        None => (text!("{me} is now {role}."), ""),
    };
    let named = |lang| sentence.get(lang).replace("{role}", role.id).replace("{word}", word).leak();
    RuleWord {
        name: role.id,
        cite,
        notice: Notice::Notable,
        args: &[("epoch", ArgKind::Number)],
        text: Text::new(named(Lang::En), named(Lang::Zh)),
    }
}
