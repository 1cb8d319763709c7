//! Builds a script's protocol description from the message, timer and role names in its source.

use super::node::Script;
use super::vocabulary::Vocabulary;
use super::{ID, QUORUM};
use crate::catalogue::{Details, Entry, Listed};
use crate::model::{
    ArgKind, Epoch, MeetRule, MessageWord, Notice, PhaseWord, RoleWord, RuleWord, Spec, Text, TimerWord, Tone,
};
use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

/// The maximum number of running timers per node whose names are computed at run time.
pub(super) const COMPUTED_TIMERS: usize = 100;
/// The prefix that scenario files use for timers with computed names. No name extracted from a script starts with it.
pub(super) const COMPUTED: char = '#';
/// The maximum total size of the strings that [`intern`] stores.
const KEPT_MAX: usize = 16 << 20;

const ARGS: &[(&str, ArgKind)] = &[("term", ArgKind::Number), ("line", ArgKind::Number)];

/// The roles that every script has. The first is used if a node reports no role, or one whose name is computed at
/// run time.
const ROLES: [RoleWord; 5] = [
    RoleWord { id: "node", name: text!("node"), rank: 0 },
    RoleWord { id: "defective", name: text!("stopped by an error"), rank: 1 },
    RoleWord { id: "follower", name: text!("follower"), rank: 0 },
    RoleWord { id: "candidate", name: text!("candidate"), rank: 1 },
    RoleWord { id: "leader", name: text!("leader"), rank: 2 },
];
pub(super) const DEFECTIVE: u8 = 1;
pub(super) const LEADER: u8 = 4;

/// The rules that explain a scripted node's actions in the trace, in the order of [`RULES`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Why {
    Say,
    Print,
    Timeout,
    Reply,
    Follow,
    Stand,
    Lead,
    Become,
    Stop,
}

const fn rule(name: &'static str, notice: Notice, text: Text) -> RuleWord {
    RuleWord { name, cite: "", notice, args: ARGS, text }
}

const RULES: [RuleWord; Why::Stop as usize + 1] = [
    rule("Say", Notice::Notable, text!("{me}: “{quote}”")),
    rule("Print", Notice::Step, text!("{me} prints: {quote}")),
    rule("Timeout", Notice::Routine, text!("{me}'s “{quote}” timer fires.")),
    rule("Reply", Notice::Routine, text!("{me} replies to request {quote}.")),
    rule("Follow", Notice::Step, text!("{me} is a follower in term {term}.")),
    rule("Stand", Notice::Notable, text!("{me} is a candidate in term {term}.")),
    rule("Lead", Notice::Notable, text!("{me} becomes the leader of term {term}.")),
    rule("Become", Notice::Notable, text!("{me} is now “{quote}”.")),
    rule("Stop", Notice::Notable, text!("{me} stops because of an error in its code.")),
];

/// The parts of the protocol description that all scripts share.
pub(super) const SPEC: Spec = Spec {
    summary: text!("Nodes that run your own JavaScript."),
    epoch: Epoch { name: text!("term"), kind: ArgKind::Number },
    phases: &[PhaseWord { id: "quorum", name: text!("quorum") }],
    must_meet: &[MeetRule {
        a: QUORUM,
        b: QUORUM,
        why: text!("two disjoint quorums could make conflicting decisions"),
    }],
    roles: &ROLES,
    rules: &RULES,
    ..Spec::named(ID, text!("Your script"))
};

/// Returns the catalogue entry for a script. Entries are never freed, so scripts with the same message, timer and
/// role names share one.
pub(crate) fn entry(source: &str) -> &'static Entry {
    static ENTRIES: Mutex<Vec<(Vocabulary, &Entry)>> = Mutex::new(Vec::new());
    let names = Vocabulary::of(source);
    let mut entries = ENTRIES.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((_, entry)) = entries.iter().rfind(|(known, _)| *known == names) {
        return entry;
    }
    let spec = Spec { messages: messages(&names), timers: timers(&names), roles: roles(&names), ..SPEC };
    let entry = Entry::unlisted::<Script>(Details { spec: Box::leak(Box::new(spec)), ..Script::DETAILS });
    entries.push((names, entry));
    entry
}

/// Builds a message kind for each combination of message name and tone (plain, routine, accepting or rejecting).
/// The first name is for messages whose `type` is computed or missing.
fn messages(names: &Vocabulary) -> &'static [MessageWord] {
    let own = names.messages.iter().map(String::as_str).filter(|name| *name != "message");
    let tones = [(Tone::Plain, ""), (Tone::Routine, ""), (Tone::Yes, " ✓"), (Tone::No, " ✗")];
    let words = std::iter::once("message").chain(own).flat_map(|name| {
        let name = &*name.to_owned().leak();
        let label = |mark| Text::same(kept(&format!("{name}{mark}")));
        tones.map(|(tone, mark)| MessageWord { name, label: label(mark), tone, args: ARGS })
    });
    words.collect::<Vec<_>>().leak()
}

fn timers(names: &Vocabulary) -> &'static [TimerWord] {
    let own = names.timers.iter().map(|name| (name.clone(), name != "heartbeat"));
    let computed = (1..=COMPUTED_TIMERS).filter(|_| names.computes_timers);
    let words = own.chain(computed.map(|number| (format!("{COMPUTED}{number}"), number == 1)));
    let word = |(name, shown): (String, bool)| {
        let name = &*name.leak();
        TimerWord { name, label: Text::same(name), shown }
    };
    words.map(word).collect::<Vec<_>>().leak()
}

fn roles(names: &Vocabulary) -> &'static [RoleWord] {
    let mut roles = ROLES.to_vec();
    for name in &names.roles {
        if name.eq_ignore_ascii_case("leader") {
            // Periods without a leader are only worth narrating if the script has a leader role.
            roles[usize::from(LEADER)].rank = 3;
        }
        if ROLES.iter().all(|role| role.id != name) {
            let id = &*name.clone().leak();
            roles.push(RoleWord { id, name: Text::same(id), rank: 0 });
        }
    }
    roles.leak()
}

/// Interns a short text, because labels and messages need `'static` strings. Returns "…" for new texts once the
/// pool is full.
pub(super) fn kept(text: &str) -> &'static str {
    static KEPT: Mutex<(BTreeSet<&str>, usize)> = Mutex::new((BTreeSet::new(), 0));
    let (texts, bytes) = &mut *KEPT.lock().unwrap_or_else(PoisonError::into_inner);
    if !texts.contains(text) && *bytes < KEPT_MAX {
        *bytes += text.len();
        texts.insert(text.to_owned().leak());
    }
    texts.get(text).copied().unwrap_or("…")
}
