//! A protocol's description: all that menus, pictures and checks need to know of a protocol, so that none of
//! them has to know its name.

use super::rounds::RoundTable;
use super::{ArgKind, Rule, RuleWord, Setting, SettingKind, Text};
use std::fmt;

/// The fixed description of a protocol.
#[derive(Debug)]
pub struct Spec {
    /// Its name in scenario files: `raft`.
    pub id: &'static str,
    /// Its name for people.
    pub name: Text,
    /// A summary in a sentence or two.
    pub summary: Text,
    /// The papers it comes from.
    pub sources: &'static [Source],
    /// The name of its epochs and how they are written.
    pub epoch: Epoch,
    /// The phases that need a quorum.
    pub phases: &'static [PhaseWord],
    /// The pairs of phases whose quorums must meet for safety.
    pub must_meet: &'static [MeetRule],
    /// The roles of a node; [`super::Inspection::role`] is an index into this list.
    pub roles: &'static [RoleWord],
    /// Its messages; the code of [`super::Message::brief`] is an index into this list.
    pub messages: &'static [MessageWord],
    /// Its rules; the code of a `Because` is an index into this list.
    pub rules: &'static [RuleWord],
    /// Its timers; [`super::TimerKind::code`] is an index into this list.
    pub timers: &'static [TimerWord],
    /// Its settings.
    pub settings: &'static [Setting],
    /// Classic mistakes that can be switched on.
    pub flaws: &'static [Flaw],
    /// What it has for tolerating liars; `None` if it tolerates crashes only.
    pub byzantine: Option<Byzantine>,
    /// How its messages and rules form rounds. Without a table, each broadcast is a round without a tally.
    #[doc(hidden)]
    pub rounds: &'static [&'static RoundTable],
}

/// The description of a protocol that tolerates liars with less than a third of the weight.
///
/// Its thresholds are more than two thirds by default, and the page shows stakes and thirds. Such a protocol also implements
/// [`vouchers`](super::Protocol::vouchers) for its clients, and [`Message::vote`](super::Message::vote) for the evidence of a
/// fork. It fills in [`signed`](super::Inspection::signed) for the bars of stakes and `check::Blameless`, and
/// [`certificate`](super::Inspection::certificate), so that a property can count the votes again.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Byzantine {
    /// Its word for the [slot](super::SignedVote::slot) of a vote: height, sequence number.
    pub slot: Text,
    /// Its word for the [round](super::SignedVote::round) of a vote: round, view.
    pub round: Text,
    /// The names of the messages that pass on what others have signed. A liar cannot change them.
    pub passed_on: &'static [&'static str],
}

impl Byzantine {
    /// A description with these fields.
    #[must_use]
    pub const fn new(slot: Text, round: Text, passed_on: &'static [&'static str]) -> Self {
        Self { slot, round, passed_on }
    }
}

/// The id of the setting for the number of nodes that keep a copy of a key, in protocols where not all nodes
/// do.
pub const COPIES: &str = "copies";

/// The name of the timer that stands for an operator's command to promote a node. It runs out only by hand.
#[doc(hidden)]
pub const PROMOTE: &str = "Promote";
/// The same for the command to follow the latest primary.
#[doc(hidden)]
pub const FOLLOW: &str = "Follow";

impl Spec {
    /// The code of the timer with a name.
    #[doc(hidden)]
    #[must_use]
    pub fn timer(&self, name: &str) -> Option<u8> {
        self.timers.iter().position(|timer| timer.name == name).map(|code| code as u8)
    }

    /// The description of a protocol that has nothing but its names. A protocol can name the fields that it needs,
    /// and end with `..Spec::named(id, name)`.
    #[must_use]
    pub const fn named(id: &'static str, name: Text) -> Self {
        Self {
            id,
            name,
            summary: Text::same(""),
            sources: &[],
            epoch: Epoch { name: text!("round"), kind: ArgKind::Number },
            phases: &[],
            must_meet: &[],
            roles: &[],
            messages: &[],
            rules: &[],
            timers: &[],
            settings: &[],
            flaws: &[],
            byzantine: None,
            rounds: &[],
        }
    }

    /// The words with which a sequence diagram mentions the rule of this name, if it does.
    #[doc(hidden)]
    #[must_use]
    pub fn note(&self, rule: &str) -> Option<Text> {
        let mut notes = self.rounds.iter().flat_map(|table| table.notes);
        notes.find(|(rules, _)| rules.contains(&rule)).map(|(_, text)| *text)
    }

    /// Whether a name can be the id of a protocol: lower-case letters, digits and hyphens, a letter first.
    #[must_use]
    pub fn is_id(name: &str) -> bool {
        name.starts_with(|c: char| c.is_ascii_lowercase())
            && name.chars().all(|c| matches!(c, 'a'..='z' | '0'..='9' | '-'))
    }

    /// The kind of the message with this code. Messages of the same name are one kind, whatever facts they
    /// show; the code of the first of them stands for the kind.
    #[must_use]
    pub fn message_kind(&self, code: u8) -> u8 {
        let name = self.messages.get(usize::from(code)).map(|word| word.name);
        let first = self.messages.iter().position(|word| Some(word.name) == name);
        first.map_or(code, |first| first as u8)
    }

    /// The kinds of messages: each one's code and name.
    pub fn message_kinds(&self) -> impl Iterator<Item = (u8, &'static str)> {
        let words = (0..).zip(self.messages).map(|(code, word)| (code, word.name));
        words.filter(|(code, _)| self.message_kind(*code) == *code)
    }

    /// The default threshold of each phase for nodes with these weights: more than half of the total weight,
    /// or of the default number of [`COPIES`] if that is less. A protocol that tolerates liars needs more than two thirds.
    #[must_use]
    pub fn usual(&self, weights: &[u8]) -> Vec<u32> {
        let total: u32 = weights.iter().copied().map(u32::from).sum();
        if self.byzantine.is_some() {
            return vec![2 * total / 3 + 1; self.phases.len()];
        }
        let copies = self.settings.iter().find_map(|setting| match setting.kind {
            SettingKind::Number { default, .. } if setting.id == COPIES => Some(default),
            SettingKind::Number { .. }
            | SettingKind::Span { .. }
            | SettingKind::Range { .. }
            | SettingKind::Switch { .. }
            | SettingKind::Choice { .. }
            | SettingKind::Links => None,
        });
        vec![copies.map_or(total, |copies| copies.min(total)) / 2 + 1; self.phases.len()]
    }

    /// Whether the protocol tolerates the liars of a rule: there are none, or they have less than a third of the weight,
    /// and less than two quorums must share.
    #[must_use]
    pub fn tolerates(&self, rule: &Rule) -> bool {
        let (lying, total) = (rule.weight(rule.liars()).0, rule.total().0);
        let is_shared = |pair: &MeetRule| rule.threshold(pair.a).0 + rule.threshold(pair.b).0 > total + lying;
        rule.liars().is_empty()
            || self.byzantine.is_some() && 3 * lying < total && self.must_meet.iter().all(is_shared)
    }
}

/// A paper.
#[derive(Clone, Copy, Debug)]
pub struct Source {
    /// Its authors, with initials: `D. Ongaro, J. Ousterhout`.
    pub by: &'static str,
    /// Its title, and where it was published.
    pub title: &'static str,
    /// The year.
    pub year: u16,
}

impl fmt::Display for Source {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}, {} ({})", self.by, self.title, self.year)
    }
}

/// The name of a protocol's epochs and how they are written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Epoch {
    /// Term, ballot, motion…
    pub name: Text,
    /// [`ArgKind::Number`] or [`ArgKind::Ballot`].
    pub kind: ArgKind,
}

/// A phase that needs a quorum.
#[derive(Clone, Copy, Debug)]
pub struct PhaseWord {
    /// Its name in scenario files: `elect`.
    pub id: &'static str,
    /// Its name for people.
    pub name: Text,
}

impl PhaseWord {
    /// Whether the phase needs all nodes that have a weight, whatever threshold is set. Such a phase has the
    /// id `all`.
    #[must_use]
    pub fn is_unanimous(&self) -> bool {
        self.id == "all"
    }
}

/// Two phases for which every quorum of one must share a node with every quorum of the other.
#[derive(Clone, Copy, Debug)]
pub struct MeetRule {
    /// The first phase: an index into [`Spec::phases`].
    pub a: usize,
    /// The second phase; it may be the same one.
    pub b: usize,
    /// The harm that follows if two such quorums do not meet.
    pub why: Text,
}

/// A role that a node can have.
#[derive(Clone, Copy, Debug)]
pub struct RoleWord {
    /// Its name in claims and traces: `leader`.
    pub id: &'static str,
    /// Its name for people.
    pub name: Text,
    /// The prominence of the role: 0 for an ordinary node, 1 for a node that seeks something, 2 for a node
    /// that leads for a while or holds something, 3 for a leader that stays until it is replaced. A protocol
    /// with a role of rank 3 makes no progress while no node has it.
    pub rank: u8,
}

impl RoleWord {
    /// Whether the protocol makes no progress unless some node has this role.
    #[must_use]
    pub const fn is_office(&self) -> bool {
        self.rank > 2
    }
}

/// The way a message is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// In the colour of its epoch.
    Plain,
    /// Grey, and folded in lists; used for heartbeats.
    Routine,
    /// Drawn as a yes that counts in a tally, in the colour of its epoch.
    Yes,
    /// Drawn as a no that counts in a tally, in red.
    No,
}

/// The names of a message.
#[derive(Clone, Copy, Debug)]
pub struct MessageWord {
    /// Its name in the paper: `RequestVote`.
    pub name: &'static str,
    /// A short label for the picture: `Vote?`.
    pub label: Text,
    /// The way it is drawn.
    pub tone: Tone,
    /// The names and kinds of its facts, the epoch first.
    pub args: &'static [(&'static str, ArgKind)],
}

/// The names of a timer.
#[derive(Clone, Copy, Debug)]
pub struct TimerWord {
    /// Its name in the paper: `Election`.
    pub name: &'static str,
    /// Its label for people.
    pub label: Text,
    /// Whether an arc around the node shows the timer, and *time out* offers it.
    pub shown: bool,
}

/// A classic mistake that can be switched on.
#[derive(Clone, Copy, Debug)]
pub struct Flaw {
    /// Its name in scenario files: `commits-old-term`.
    pub id: &'static str,
    /// The mistake in a few words.
    pub name: Text,
    /// The id of the property that it breaks.
    pub breaks: &'static str,
}
