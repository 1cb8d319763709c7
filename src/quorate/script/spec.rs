//! Builds a script's protocol description from the message, timer and role names in its source.

use super::node::ScriptNode;
use super::vocabulary::ScriptVocabulary;
use super::{ID, QUORUM_PHASE};
use crate::catalogue::{Details, Entry, Listed};
use crate::model::{
    ArgKind, EpochSpec, MessageSpec, MessageTone, NoticeLevel, OverlapRequirement, PhaseSpec, RoleSpec,
    RuleSpec, Spec, Text, TimerSpec,
};
use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

/// The maximum number of running timers per node whose names are computed at run time.
pub(super) const DYNAMIC_TIMERS_MAX: usize = 100;
/// The prefix that scenario files use for timers with computed names. No name extracted from a script starts with it.
pub(super) const DYNAMIC_TIMER_PREFIX: char = '#';
/// The maximum total size of the strings that [`intern`] stores.
const INTERNED_BYTES_MAX: usize = 16 << 20;

const TRACE_ARGS: &[(&str, ArgKind)] = &[("term", ArgKind::Number), ("line", ArgKind::Number)];

/// The roles that every script has. The first is used if a node reports no role, or one whose name is computed at
/// run time.
const ROLES: [RoleSpec; 5] = [
    RoleSpec { id: "node", name: text!("node"), rank: 0 },
    RoleSpec { id: "defective", name: text!("stopped by an error"), rank: 1 },
    RoleSpec { id: "follower", name: text!("follower"), rank: 0 },
    RoleSpec { id: "candidate", name: text!("candidate"), rank: 1 },
    RoleSpec { id: "leader", name: text!("leader"), rank: 2 },
];
pub(super) const STOPPED_ROLE: u8 = 1;
pub(super) const LEADER_ROLE: u8 = 4;

/// The rules that explain a scripted node's actions in the trace, in the order of [`RULES`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Why {
    Say,
    Print,
    Timeout,
    Reply,
    BecomeFollower,
    BecomeCandidate,
    BecomeLeader,
    BecomeCustomRole,
    StopOnError,
}

const fn rule(name: &'static str, notice: NoticeLevel, text: Text) -> RuleSpec {
    RuleSpec { name, cite: "", notice, args: TRACE_ARGS, text }
}

const RULES: [RuleSpec; Why::StopOnError as usize + 1] = [
    rule("Say", NoticeLevel::Notable, text!("{me}: “{quote}”")),
    rule("Print", NoticeLevel::Step, text!("{me} prints: {quote}")),
    rule("Timeout", NoticeLevel::Routine, text!("{me}'s “{quote}” timer fires.")),
    rule("Reply", NoticeLevel::Routine, text!("{me} replies to request {quote}.")),
    rule("Follow", NoticeLevel::Step, text!("{me} is a follower in term {term}.")),
    rule("Stand", NoticeLevel::Notable, text!("{me} is a candidate in term {term}.")),
    rule("Lead", NoticeLevel::Notable, text!("{me} becomes the leader of term {term}.")),
    rule("Become", NoticeLevel::Notable, text!("{me} is now “{quote}”.")),
    rule("Stop", NoticeLevel::Notable, text!("{me} stops because of an error in its code.")),
];

/// The parts of the protocol description that all scripts share.
pub(super) const SPEC: Spec = Spec {
    summary: text!("Nodes that run your own JavaScript."),
    epoch: EpochSpec { name: text!("term"), kind: ArgKind::Number },
    phases: &[PhaseSpec { id: "quorum", name: text!("quorum") }],
    must_meet: &[OverlapRequirement {
        a: QUORUM_PHASE,
        b: QUORUM_PHASE,
        why: text!("two disjoint quorums could make conflicting decisions"),
    }],
    roles: &ROLES,
    rules: &RULES,
    ..Spec::named(ID, text!("Your script"))
};

/// Returns the catalogue entry for a script. Entries are never freed, so scripts with the same message, timer and
/// role names share one.
pub(crate) fn protocol_entry(source: &str) -> &'static Entry {
    static ENTRY_CACHE: Mutex<Vec<(ScriptVocabulary, &Entry)>> = Mutex::new(Vec::new());
    let names = ScriptVocabulary::from_source(source);
    let mut entries = ENTRY_CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((_, entry)) = entries.iter().rfind(|(known, _)| *known == names) {
        return entry;
    }
    let spec = Spec {
        messages: build_message_kinds(&names),
        timers: build_timer_kinds(&names),
        roles: build_roles(&names),
        ..SPEC
    };
    let entry =
        Entry::unlisted::<ScriptNode>(Details { spec: Box::leak(Box::new(spec)), ..ScriptNode::DETAILS });
    entries.push((names, entry));
    entry
}

/// Builds a message kind for each combination of message name and tone (plain, routine, accepting or rejecting).
/// The first name is for messages whose `type` is computed or missing.
fn build_message_kinds(names: &ScriptVocabulary) -> &'static [MessageSpec] {
    let own = names.messages.iter().map(String::as_str).filter(|name| *name != "message");
    let tones = [
        (MessageTone::Plain, ""),
        (MessageTone::Routine, ""),
        (MessageTone::Yes, " ✓"),
        (MessageTone::No, " ✗"),
    ];
    let words = std::iter::once("message").chain(own).flat_map(|name| {
        let name = &*name.to_owned().leak();
        let label = |mark| Text::same(intern(&format!("{name}{mark}")));
        tones.map(|(tone, mark)| MessageSpec { name, label: label(mark), tone, args: TRACE_ARGS })
    });
    words.collect::<Vec<_>>().leak()
}

fn build_timer_kinds(names: &ScriptVocabulary) -> &'static [TimerSpec] {
    let own = names.timers.iter().map(|name| (name.clone(), name != "heartbeat"));
    let computed = (1..=DYNAMIC_TIMERS_MAX).filter(|_| names.has_dynamic_timers);
    let words = own.chain(computed.map(|number| (format!("{DYNAMIC_TIMER_PREFIX}{number}"), number == 1)));
    let word = |(name, shown): (String, bool)| {
        let name = &*name.leak();
        TimerSpec { name, label: Text::same(name), shown, settings: &[], polls: &[] }
    };
    words.map(word).collect::<Vec<_>>().leak()
}

fn build_roles(names: &ScriptVocabulary) -> &'static [RoleSpec] {
    let mut roles = ROLES.to_vec();
    for name in &names.roles {
        if name.eq_ignore_ascii_case("leader") {
            // Periods without a leader are only worth narrating if the script has a leader role.
            roles[usize::from(LEADER_ROLE)].rank = 3;
        }
        if ROLES.iter().all(|role| role.id != name) {
            let id = &*name.clone().leak();
            roles.push(RoleSpec { id, name: Text::same(id), rank: 0 });
        }
    }
    roles.leak()
}

/// Interns a short text, because labels and messages need `'static` strings. Returns "…" for new texts once the
/// pool is full.
pub(super) fn intern(text: &str) -> &'static str {
    static INTERNED_STRINGS: Mutex<(BTreeSet<&str>, usize)> = Mutex::new((BTreeSet::new(), 0));
    let (texts, bytes) = &mut *INTERNED_STRINGS.lock().unwrap_or_else(PoisonError::into_inner);
    if !texts.contains(text) && *bytes < INTERNED_BYTES_MAX {
        *bytes += text.len();
        texts.insert(text.to_owned().leak());
    }
    texts.get(text).copied().unwrap_or("…")
}
