//! Protocol metadata, which lets menus, diagrams and checks work without protocol-specific code.

use super::rounds::RoundTable;
use super::{ArgKind, Rule, RuleSpec, Setting, SettingKind, Text};
use std::fmt;

/// A protocol's static metadata.
#[derive(Debug)]
pub struct Spec {
    /// The protocol's ID in scenario files, such as `raft`.
    pub id: &'static str,
    /// The display name.
    pub name: Text,
    /// A summary in a sentence or two.
    pub summary: Text,
    /// The papers that describe the protocol.
    pub sources: &'static [Citation],
    /// What the protocol calls its epochs, and how they are formatted.
    pub epoch: EpochSpec,
    /// The phases that need a quorum.
    pub phases: &'static [PhaseSpec],
    /// The pairs of phases whose quorums must overlap for safety.
    pub must_meet: &'static [OverlapRequirement],
    /// The roles of a node; [`super::Inspection::role`] is an index into this list.
    pub roles: &'static [RoleSpec],
    /// The protocol's messages, indexed by the code from [`super::Message::brief`].
    pub messages: &'static [MessageSpec],
    /// The protocol rules that nodes report to explain their actions, indexed by the code in a `Because` effect.
    pub rules: &'static [RuleSpec],
    /// The protocol's timers, indexed by [`super::TimerKind::code`].
    pub timers: &'static [TimerSpec],
    /// The protocol's settings.
    pub settings: &'static [Setting],
    /// Classic bugs that users can enable.
    pub flaws: &'static [Flaw],
    /// Extra metadata for a Byzantine fault-tolerant protocol, or `None` if the protocol tolerates only crashes.
    pub byzantine: Option<Byzantine>,
    /// How the protocol's messages group into request and reply rounds, such as elections. Without a table, each
    /// broadcast is a round whose votes are not counted.
    #[doc(hidden)]
    pub rounds: &'static [&'static RoundTable],
}

/// Metadata for a protocol that tolerates Byzantine nodes with less than a third of the total weight.
///
/// Its thresholds default to more than two thirds, and the playground shows weights as stakes, divided into thirds.
/// The protocol also implements [`vouchers`](super::Protocol::vouchers) for its clients, and
/// [`Message::vote`](super::Message::vote) to provide evidence of forks. It sets
/// [`signed`](super::Inspection::signed) for the stake bars and `check::NoConflictingVotes`, and
/// [`certificate`](super::Inspection::certificate) so that a property can recount the votes.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Byzantine {
    /// The protocol's term for a vote's [slot](super::SignedVote::slot), such as height or sequence number.
    pub slot: Text,
    /// The protocol's term for a vote's [round](super::SignedVote::round), such as round or view.
    pub round: Text,
    /// The names of the messages that forward what other nodes have signed. A Byzantine node cannot alter them.
    pub passed_on: &'static [&'static str],
}

impl Byzantine {
    /// Creates the metadata from its fields.
    #[must_use]
    pub const fn new(slot: Text, round: Text, passed_on: &'static [&'static str]) -> Self {
        Self { slot, round, passed_on }
    }
}

/// The ID of the replication factor setting, in protocols that store each key on only some nodes.
pub const COPIES: &str = "copies";

/// The name of the timer that represents an operator's command to promote a node. It only fires manually.
pub const PROMOTE_TIMER_NAME: &str = "Promote";
/// The name of the timer that represents an operator's command to follow the latest primary. It only fires manually.
pub const FOLLOW_TIMER_NAME: &str = "Follow";

impl Spec {
    /// Looks up a timer's code by name.
    #[doc(hidden)]
    #[must_use]
    pub fn timer_code(&self, name: &str) -> Option<u8> {
        self.timers.iter().position(|timer| timer.name == name).map(|code| code as u8)
    }

    /// Creates a spec with only an ID and a name. A protocol can set the fields that it needs and end with
    /// `..Spec::named(id, name)`.
    #[must_use]
    pub const fn named(id: &'static str, name: Text) -> Self {
        Self {
            id,
            name,
            summary: Text::same(""),
            sources: &[],
            epoch: EpochSpec { name: text!("round"), kind: ArgKind::Number },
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

    /// Returns the note that sequence diagrams show for a rule, if any.
    #[doc(hidden)]
    #[must_use]
    pub fn rule_note(&self, rule: &str) -> Option<Text> {
        let mut notes = self.rounds.iter().flat_map(|table| table.rule_notes);
        notes.find(|(rules, _)| rules.contains(&rule)).map(|(_, text)| *text)
    }

    /// Whether a name can be the id of a protocol: lower-case letters, digits and hyphens, a letter first.
    #[must_use]
    pub fn is_id(name: &str) -> bool {
        name.starts_with(|c: char| c.is_ascii_lowercase())
            && name.chars().all(|c| matches!(c, 'a'..='z' | '0'..='9' | '-'))
    }

    /// Returns the code of the first message with the same name as the message `code`. Messages that share a name
    /// count as one kind, even if they show different arguments.
    #[must_use]
    pub fn message_kind(&self, code: u8) -> u8 {
        let name = self.messages.get(usize::from(code)).map(|message| message.name);
        let first = self.messages.iter().position(|message| Some(message.name) == name);
        first.map_or(code, |first| first as u8)
    }

    /// The kinds of messages: each one's code and name.
    pub fn message_kinds(&self) -> impl Iterator<Item = (u8, &'static str)> {
        let words = (0..).zip(self.messages).map(|(code, message)| (code, message.name));
        words.filter(|(code, _)| self.message_kind(*code) == *code)
    }

    /// Returns each phase's default threshold for these weights. It is a majority of the total weight, or of the
    /// default replication factor ([`COPIES`]) if that is smaller. Byzantine fault-tolerant protocols
    /// require more than two thirds.
    #[must_use]
    pub fn default_thresholds(&self, weights: &[u8]) -> Vec<u32> {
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

    /// Whether the protocol tolerates the Byzantine nodes in `rule`, if there are any. Their weight must be less
    /// than a third of the total, and less than the minimum overlap of two quorums.
    #[must_use]
    pub fn tolerates(&self, rule: &Rule) -> bool {
        let (lying, total) = (rule.weight(rule.liars()).0, rule.total().0);
        let is_shared =
            |pair: &OverlapRequirement| rule.threshold(pair.a).0 + rule.threshold(pair.b).0 > total + lying;
        rule.liars().is_empty()
            || self.byzantine.is_some() && 3 * lying < total && self.must_meet.iter().all(is_shared)
    }
}

/// A citation of a paper.
#[derive(Clone, Copy, Debug)]
pub struct Citation {
    /// Its authors, with initials: `D. Ongaro, J. Ousterhout`.
    pub by: &'static str,
    /// Its title, and where it was published.
    pub title: &'static str,
    /// The year.
    pub year: u16,
}

impl fmt::Display for Citation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}, {} ({})", self.by, self.title, self.year)
    }
}

/// What a protocol calls its epochs, and how they are formatted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EpochSpec {
    /// The protocol's word for an epoch, such as term, ballot or motion.
    pub name: Text,
    /// [`ArgKind::Number`] or [`ArgKind::Ballot`].
    pub kind: ArgKind,
}

/// A phase that needs a quorum.
#[derive(Clone, Copy, Debug)]
pub struct PhaseSpec {
    /// The phase's ID in scenario files, such as `elect`.
    pub id: &'static str,
    /// The display name.
    pub name: Text,
}

impl PhaseSpec {
    /// Whether the phase needs all nodes that have a weight, whatever threshold is set. Such a phase has the
    /// id `all`.
    #[must_use]
    pub fn is_unanimous(&self) -> bool {
        self.id == "all"
    }
}

/// Two phases for which every quorum of one must share a node with every quorum of the other.
#[derive(Clone, Copy, Debug)]
pub struct OverlapRequirement {
    /// The first phase: an index into [`Spec::phases`].
    pub a: usize,
    /// The second phase; it may be the same one.
    pub b: usize,
    /// What can go wrong if two such quorums are disjoint.
    pub why: Text,
}

/// A role that a node can have.
#[derive(Clone, Copy, Debug)]
pub struct RoleSpec {
    /// The role's ID in claims and traces, such as `leader`.
    pub id: &'static str,
    /// The display name.
    pub name: Text,
    /// The role's prominence: 0 for an ordinary node, 1 for a candidate or other requester, 2 for a temporary
    /// leader or a holder of a resource, and 3 for a leader that stays until it is replaced. If a protocol has a
    /// role of rank 3, it makes no progress while no node has that role.
    pub rank: u8,
}

impl RoleSpec {
    /// Whether the protocol makes no progress unless some node has this role.
    #[must_use]
    pub const fn is_stable_leader(&self) -> bool {
        self.rank > 2
    }
}

/// The way a message is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageTone {
    /// Drawn in the colour of the message's epoch.
    Plain,
    /// Drawn in grey and collapsed in lists. Heartbeats use this.
    Routine,
    /// Drawn as a yes that counts in a tally, in the colour of its epoch.
    Yes,
    /// Drawn as a no that counts in a tally, in red.
    No,
}

/// The metadata of one kind of message.
#[derive(Clone, Copy, Debug)]
pub struct MessageSpec {
    /// The message's name in the paper, such as `RequestVote`.
    pub name: &'static str,
    /// A short label for the diagram, such as `Vote?`.
    pub label: Text,
    /// How the message is drawn.
    pub tone: MessageTone,
    /// The names and kinds of the message's arguments, starting with the epoch.
    pub args: &'static [(&'static str, ArgKind)],
}

/// The metadata of a timer.
#[derive(Clone, Copy, Debug)]
pub struct TimerSpec {
    /// The timer's name in the paper, such as `Election`.
    pub name: &'static str,
    /// The label shown to users.
    pub label: Text,
    /// Whether the timer is drawn as an arc around the node and can be fired manually.
    pub shown: bool,
    /// The ID of the setting that determines the timer's length. A timer that protocols share lists the ID in each.
    pub settings: &'static [&'static str],
    /// The deadlines that the node checks each time that the timer fires, in the order in which they pass.
    pub polls: &'static [PolledDeadline],
}

/// A deadline that has no timer of its own, because a node checks it periodically.
#[derive(Clone, Copy, Debug)]
pub struct PolledDeadline {
    /// The names of the protocol rules whose last firing ends the wait.
    pub rules: &'static [&'static str],
    /// The name of the wait, as shown to users.
    pub label: Text,
    /// The ID of the setting that determines the deadline.
    pub setting: &'static str,
}

/// A classic protocol bug that users can enable deliberately.
#[derive(Clone, Copy, Debug)]
pub struct Flaw {
    /// The flaw's ID in scenario files, such as `commits-old-term`.
    pub id: &'static str,
    /// A short description of the bug.
    pub name: Text,
    /// The ID of the property that the flaw violates.
    pub breaks: &'static str,
}
