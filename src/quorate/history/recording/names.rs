//! Collects the recorded system's role and message names, and builds a protocol description from them.

use super::head::RecordingHeader;
use super::line::{JsonLine, check_limit, is_valid_name, parse_u32};
use crate::history::BadHistory;
use crate::model::{
    ArgKind, EpochSpec, Fact, Fingerprint, Lang, MessageSpec, MessageTone, NoticeLevel, RoleSpec, RuleSpec,
    Spec, Text,
};
use crate::scenario::words;
use std::hash::{Hash, Hasher};

/// The maximum number of roles, and of message types. A trace record stores each code in one byte.
pub(crate) const ROLE_OR_MESSAGE_CODES_MAX: usize = 200;

const MESSAGE_TONES_BY_NAME: [(&str, MessageTone); 4] = [
    ("plain", MessageTone::Plain),
    ("routine", MessageTone::Routine),
    ("yes", MessageTone::Yes),
    ("no", MessageTone::No),
];

/// The role with code 0, which a node has from its start until a `role` event assigns another.
const INITIAL_ROLE: RoleSpec = RoleSpec { id: "running", name: text!("running"), rank: 0 };

#[derive(PartialEq, Hash)]
struct RecordedMessageType {
    name: String,
    /// Whether the message is plain, routine, a yes or a no, as an index into [`MESSAGE_TONES_BY_NAME`].
    tone_index: usize,
    field_names: Vec<String>,
}

/// Builds a protocol description from the roles and message types that appear in a recording.
#[derive(Default, Hash)]
pub(super) struct ProtocolSpecBuilder {
    roles: Vec<String>,
    messages: Vec<RecordedMessageType>,
}

/// Returns the index of an item in a list, appending the item if it is new.
fn intern<T: PartialEq>(list: &mut Vec<T>, item: T) -> usize {
    list.iter().position(|known| *known == item).unwrap_or_else(|| {
        list.push(item);
        list.len() - 1
    })
}

impl ProtocolSpecBuilder {
    /// Returns the numeric code for a role name, assigning one if the name is new. The protocol rule that announces
    /// the role has the same code.
    pub(super) fn intern_role(&mut self, line: &JsonLine<'_>, name: String) -> Result<u8, BadHistory> {
        let code = intern(&mut self.roles, name) + 1;
        check_limit(line.number, code, ROLE_OR_MESSAGE_CODES_MAX, text!("roles"))?;
        Ok(code as u8)
    }

    /// Parses a line's message. Also returns its kind, as in [`Spec::message_kind`].
    pub(super) fn parse_message(&mut self, line: &JsonLine<'_>) -> Result<(Fact, u8), BadHistory> {
        let (name, tone_index) =
            (line.read_name("message")?, line.read_optional("tone", parse_tone)?.unwrap_or(0));
        let (field_names, mut values) = line.read_optional("facts", parse_facts)?.unwrap_or_default();
        values.insert(0, line.read_epoch()?);
        let kind = self.messages.iter().position(|known| known.name == name);
        let code = intern(&mut self.messages, RecordedMessageType { name, tone_index, field_names });
        check_limit(line.number, code + 1, ROLE_OR_MESSAGE_CODES_MAX, text!("message types"))?;
        Ok((Fact::of(code as u8, &values), kind.unwrap_or(code) as u8))
    }

    /// Builds the system's `Spec`. It is leaked because every `Spec` is `'static`, and the limits keep it small.
    pub(super) fn build(self, head: &RecordingHeader) -> &'static Spec {
        // Diagrams cache their labels by spec ID, so the ID must depend on the names.
        let mut id = Fingerprint::after(0);
        self.hash(&mut id);
        let system = leak_str(&head.system_name);
        let epoch = head.epoch_name.as_deref().map_or(text!("epoch"), |name| Text::same(leak_str(name)));
        let roles = self.roles.iter().map(|name| role_spec(leak_str(name), head));
        let roles = std::iter::once(INITIAL_ROLE).chain(roles).collect::<Vec<_>>().leak();
        Box::leak(Box::new(Spec {
            summary: text!("A run recorded from a real cluster."),
            epoch: EpochSpec { name: epoch, kind: ArgKind::Number },
            rules: roles.iter().map(|role| role_change_rule(role, head, system)).collect::<Vec<_>>().leak(),
            roles,
            messages: self
                .messages
                .iter()
                .map(|message| message.spec_entry(epoch.en))
                .collect::<Vec<_>>()
                .leak(),
            ..Spec::named(format!("recording-{:08x}", id.finish() as u32).leak(), Text::same(system))
        }))
    }
}

fn leak_str(name: &str) -> &'static str {
    name.to_owned().leak()
}

fn parse_tone(line: &JsonLine<'_>, field: &str) -> Result<usize, BadHistory> {
    let what = || words!("plain, routine, yes or no");
    line.read_field(field, what, |name| MESSAGE_TONES_BY_NAME.iter().position(|(known, _)| name == known))
}

/// Parses the names and values in a message's `facts` object.
fn parse_facts(line: &JsonLine<'_>, field: &str) -> Result<(Vec<String>, Vec<u32>), BadHistory> {
    let what = || words!("an object with up to three integers from 0 to {most}", most = u32::MAX);
    line.read_field(field, what, |facts| {
        let facts = facts.as_object().filter(|facts| facts.len() <= 3)?;
        facts
            .iter()
            .map(|(name, value)| is_valid_name(name).then(|| name.clone()).zip(parse_u32(value)))
            .collect()
    })
}

impl RecordedMessageType {
    fn spec_entry(&self, epoch: &'static str) -> MessageSpec {
        let args = std::iter::once(epoch).chain(self.field_names.iter().map(|name| leak_str(name)));
        let args = args.map(|name| (name, ArgKind::Number)).collect::<Vec<_>>().leak();
        let name = leak_str(&self.name);
        MessageSpec { name, label: Text::same(name), tone: MESSAGE_TONES_BY_NAME[self.tone_index].1, args }
    }
}

fn role_spec(name: &'static str, head: &RecordingHeader) -> RoleSpec {
    let is_in = |roles: &[String]| roles.iter().any(|role| role == name);
    let rank = if is_in(&head.leader_roles) { 3 } else { is_in(&head.candidate_roles).into() };
    RoleSpec { id: name, name: Text::same(name), rank }
}

/// Builds the rule that announces a role change. It is needed because captions and the narrator describe only rules.
fn role_change_rule(role: &RoleSpec, head: &RecordingHeader, cite: &'static str) -> RuleSpec {
    let (sentence, word) = match &head.epoch_name {
        Some(word) => (text!("{me} is now {role} ({word} {epoch})."), word.as_str()),
        None => (text!("{me} is now {role}."), ""),
    };
    let named = |lang| sentence.get(lang).replace("{role}", role.id).replace("{word}", word).leak();
    RuleSpec {
        name: role.id,
        cite,
        notice: NoticeLevel::Notable,
        args: &[("epoch", ArgKind::Number)],
        text: Text::new(named(Lang::En), named(Lang::Zh)),
    }
}
