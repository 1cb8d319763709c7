//! The records of a trace. Each is packed into 32 bytes, in a layout that is private to this file. [`Record::new`]
//! packs a [`RecordDetail`], and [`Record::detail`] unpacks it.

use super::ChangeKind;
use super::host::Health;
use super::message_name::{MessageName, NTH_MAX};
use crate::model::{ClientId, Command, Fact, Index, NodeId, Op, Outcome, RequestId, Span, Time, Value};
use std::hash::Hasher;

/// The kind of a trace record. [`RecordDetail`] has its contents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum RecordKind {
    /// A node sends a message.
    Send,
    /// A message arrives.
    Arrive,
    /// A message is lost.
    Vanish,
    /// A timer fires.
    Timer,
    /// A node applies a protocol rule, which explains its actions.
    Because,
    /// The role or epoch of a node changes.
    Role,
    /// A slot is decided at a node.
    Decide,
    /// A disk finishes a write.
    Written,
    /// A node starts, for the first time or again.
    Boot,
    /// A node crashes.
    Crash,
    /// A node pauses.
    Pause,
    /// A paused node resumes.
    Resume,
    /// A fault begins or ends.
    Fault,
    /// A client sends a request.
    Call,
    /// A client gets an answer.
    Return,
    /// A message between a client and a node is lost.
    Unheard,
    /// A timer is fired or postponed manually.
    Hand,
    /// A node's numeric value changes, in protocols whose nodes converge on a number.
    Level,
    /// The configuration of all nodes is changed manually.
    Change,
}

impl RecordKind {
    /// The name of the kind in JSON and in searches.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Send => "send",
            Self::Arrive => "arrive",
            Self::Vanish => "vanish",
            Self::Timer => "timer",
            Self::Because => "because",
            Self::Role => "role",
            Self::Decide => "decide",
            Self::Written => "written",
            Self::Boot => "boot",
            Self::Crash => "crash",
            Self::Pause => "pause",
            Self::Resume => "resume",
            Self::Fault => "fault",
            Self::Call => "call",
            Self::Return => "return",
            Self::Unheard => "unheard",
            Self::Hand => "hand",
            Self::Level => "level",
            Self::Change => "change",
        }
    }
}

/// The reason why a message did not arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum LossReason {
    /// A random loss.
    Chance,
    /// A cut link.
    Cut,
    /// The receiver was down.
    Down,
    /// The connection broke: an earlier message on it was lost, or one of its ends crashed.
    Broken,
    /// The message was dropped manually.
    Hand,
}

impl LossReason {
    /// The name of the reason in traces.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Chance => "lost",
            Self::Cut => "cut",
            Self::Down => "down",
            Self::Broken => "broken",
            Self::Hand => "dropped",
        }
    }

    const fn unpack(code: u8) -> Self {
        match code {
            1 => Self::Cut,
            2 => Self::Down,
            3 => Self::Broken,
            4 => Self::Hand,
            _ => Self::Chance,
        }
    }
}

/// The reason why a manual action on a timer has no effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum TimerNoEffectReason {
    /// The node is paused.
    Paused = 1,
    /// The node is down.
    Down,
    /// The timer to postpone is not running.
    Idle,
}

impl TimerNoEffectReason {
    /// Returns why a manual timer action has no effect on a node with this health, or `None` if the node is up.
    pub(super) const fn from_health(health: Health) -> Option<Self> {
        match health {
            Health::Up => None,
            Health::Paused => Some(Self::Paused),
            Health::Crashed => Some(Self::Down),
        }
    }

    const fn unpack(link: u32) -> Option<Self> {
        match link {
            1 => Some(Self::Paused),
            2 => Some(Self::Down),
            3 => Some(Self::Idle),
            _ => None,
        }
    }
}

/// The unpacked contents of a trace record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordDetail {
    /// The node sends a message.
    Send {
        /// The message.
        message: Fact,
        /// The message's delay.
        takes: Span,
    },
    /// A message arrives at the node.
    Arrive {
        /// The index of the record in which the message was sent.
        sent: usize,
    },
    /// A message to the node is lost.
    Vanish {
        /// The index of the record in which the message was sent.
        sent: usize,
        /// The reason why the message was lost.
        why: LossReason,
    },
    /// A timer fires.
    Timer {
        /// The timer's index in the protocol's timers.
        timer: u8,
    },
    /// The node applies a protocol rule, which explains its actions.
    Because {
        /// The protocol rule and its arguments.
        rule: Fact,
    },
    /// The node's role, epoch or leadership changes.
    Role {
        /// The new role's index in the protocol's roles.
        role: u8,
        /// The node's term, or its ballot packed into one number.
        epoch: u32,
        /// Whether the node leads.
        leads: bool,
    },
    /// A slot is decided at the node.
    Decide {
        /// The slot.
        slot: Index,
        /// The decided command.
        command: Command,
    },
    /// The node's disk finishes a write.
    Written,
    /// The node starts, for the first time or again.
    Boot,
    /// The node crashes.
    Crash {
        /// Whether it loses its disk too.
        amnesia: bool,
    },
    /// The node pauses.
    Pause,
    /// The node resumes after a pause.
    Resume,
    /// A fault begins or ends.
    Fault {
        /// The fault's index in the plan.
        which: usize,
        /// True if the fault starts, and false if it ends.
        opens: bool,
    },
    /// A client sends a request to the node.
    Call {
        /// The request.
        command: Command,
        /// The number of the attempt, from 1.
        attempt: u32,
    },
    /// A client gets an answer from the node.
    Return {
        /// The request.
        request: RequestId,
        /// The answer.
        outcome: Outcome,
        /// The time that the answer spent on a link between nodes.
        takes: Span,
    },
    /// A request to the node is lost.
    LostRequest {
        /// The request.
        command: Command,
        /// Whether a link is cut; otherwise the node is down.
        cut: bool,
    },
    /// The node's response is lost because a link is cut.
    LostAnswer {
        /// The request.
        request: RequestId,
        /// The answer.
        outcome: Outcome,
    },
    /// A timer is fired or postponed manually.
    Hand {
        /// The timer's index in the protocol's timers.
        timer: u8,
        /// How long the timer is postponed, or 0 if it is fired.
        put_off: Span,
        /// Why the action had no effect, or `None` if it took effect.
        in_vain: Option<TimerNoEffectReason>,
    },
    /// The node's numeric value changes, in protocols whose nodes converge on a number.
    Level {
        /// The new [`Inspection::level`], in billionths.
        ///
        /// [`Inspection::level`]: crate::model::Inspection::level
        level: i64,
    },
    /// The configuration of all nodes is changed manually.
    Change {
        /// The index of the change among the planned ones of its type.
        which: usize,
        /// What changes.
        kind: ChangeKind,
    },
}

/// An entry of the trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Record {
    /// The time in µs. 32 bits are enough for 71 minutes, which no run comes near, and save memory.
    pub at_us: u32,
    args: [u32; 4],
    extra_arg: u32,
    /// For a record about a message, the message's sequence number on its link and a bit that marks a duplicate.
    packed_message_number: u32,
    /// The kind of record.
    pub kind: RecordKind,
    /// The node at which the recorded event happened.
    pub node: NodeId,
    /// The other endpoint of a message, or the node itself for other records.
    pub peer: NodeId,
    code: u8,
}

/// The bit of [`Record::packed_message_number`] that marks a duplicate.
const DUPLICATE_BIT: u32 = NTH_MAX + 1;

/// The `code` of a [`RecordKind::Unheard`] record for a lost response. A lost request uses 1 if a link is cut, and
/// 0 if the node is down.
const LOST_RESPONSE_CODE: u8 = 2;

impl Record {
    /// A record of what happened at a node.
    #[must_use]
    #[inline(always)]
    pub fn new(at: Time, node: NodeId, detail: RecordDetail) -> Self {
        let us = |span: Span| u32::try_from(span.0).unwrap_or(u32::MAX);
        let none = [0; 4];
        let (kind, code, args, extra_arg) = match detail {
            RecordDetail::Send { message, takes } => {
                (RecordKind::Send, message.code, message.args, us(takes))
            }
            RecordDetail::Arrive { sent } => (RecordKind::Arrive, 0, none, sent as u32),
            RecordDetail::Vanish { sent, why } => (RecordKind::Vanish, why as u8, none, sent as u32),
            RecordDetail::Timer { timer } => (RecordKind::Timer, timer, none, 0),
            RecordDetail::Because { rule } => (RecordKind::Because, rule.code, rule.args, 0),
            RecordDetail::Role { role, epoch, leads } => {
                (RecordKind::Role, role, [epoch, leads.into(), 0, 0], 0)
            }
            RecordDetail::Decide { slot, command } => (RecordKind::Decide, 0, pack_command(command), slot.0),
            RecordDetail::Written => (RecordKind::Written, 0, none, 0),
            RecordDetail::Boot => (RecordKind::Boot, 0, none, 0),
            RecordDetail::Crash { amnesia } => (RecordKind::Crash, amnesia.into(), none, 0),
            RecordDetail::Pause => (RecordKind::Pause, 0, none, 0),
            RecordDetail::Resume => (RecordKind::Resume, 0, none, 0),
            RecordDetail::Fault { which, opens } => (RecordKind::Fault, opens.into(), none, which as u32),
            RecordDetail::Call { command, attempt } => (RecordKind::Call, 0, pack_command(command), attempt),
            RecordDetail::Return { request, outcome, takes } => {
                (RecordKind::Return, 0, pack_response(request, outcome), us(takes))
            }
            RecordDetail::LostRequest { command, cut } => {
                (RecordKind::Unheard, cut.into(), pack_command(command), 0)
            }
            RecordDetail::LostAnswer { request, outcome } => {
                (RecordKind::Unheard, LOST_RESPONSE_CODE, pack_response(request, outcome), 0)
            }
            RecordDetail::Hand { timer, put_off, in_vain } => {
                (RecordKind::Hand, timer, [us(put_off), 0, 0, 0], in_vain.map_or(0, |why| why as u32))
            }
            RecordDetail::Level { level } => {
                (RecordKind::Level, 0, [level as u32, (level >> 32) as u32, 0, 0], 0)
            }
            RecordDetail::Change { which, kind } => (RecordKind::Change, kind as u8, none, which as u32),
        };
        Self { at_us: at.0 as u32, args, extra_arg, packed_message_number: 0, kind, node, peer: node, code }
    }

    /// Adds a message's name and other endpoint to the record.
    #[must_use]
    #[inline]
    pub fn about(self, name: MessageName) -> Self {
        let peer = if self.kind == RecordKind::Send { name.to } else { name.from };
        Self {
            peer,
            packed_message_number: if name.copy { name.nth | DUPLICATE_BIT } else { name.nth },
            ..self
        }
    }

    /// Unpacks the record. It is inlined, so that only the fields that the caller uses are unpacked.
    #[must_use]
    #[inline]
    pub fn detail(&self) -> RecordDetail {
        let Self { args, extra_arg, code, .. } = *self;
        let takes = Span(extra_arg.into());
        match self.kind {
            RecordKind::Send => RecordDetail::Send { message: Fact { code, args }, takes },
            RecordKind::Arrive => RecordDetail::Arrive { sent: extra_arg as usize },
            RecordKind::Vanish => {
                RecordDetail::Vanish { sent: extra_arg as usize, why: LossReason::unpack(code) }
            }
            RecordKind::Timer => RecordDetail::Timer { timer: code },
            RecordKind::Because => RecordDetail::Because { rule: Fact { code, args } },
            RecordKind::Role => RecordDetail::Role { role: code, epoch: args[0], leads: args[1] != 0 },
            RecordKind::Decide => {
                RecordDetail::Decide { slot: Index(extra_arg), command: unpack_command(args) }
            }
            RecordKind::Written => RecordDetail::Written,
            RecordKind::Boot => RecordDetail::Boot,
            RecordKind::Crash => RecordDetail::Crash { amnesia: code != 0 },
            RecordKind::Pause => RecordDetail::Pause,
            RecordKind::Resume => RecordDetail::Resume,
            RecordKind::Fault => RecordDetail::Fault { which: extra_arg as usize, opens: code != 0 },
            RecordKind::Call => RecordDetail::Call { command: unpack_command(args), attempt: extra_arg },
            RecordKind::Return => {
                let (request, outcome) = unpack_response(args);
                RecordDetail::Return { request, outcome, takes }
            }
            RecordKind::Unheard if code == LOST_RESPONSE_CODE => {
                let (request, outcome) = unpack_response(args);
                RecordDetail::LostAnswer { request, outcome }
            }
            RecordKind::Unheard => {
                RecordDetail::LostRequest { command: unpack_command(args), cut: code != 0 }
            }
            RecordKind::Hand => RecordDetail::Hand {
                timer: code,
                put_off: Span(args[0].into()),
                in_vain: TimerNoEffectReason::unpack(extra_arg),
            },
            RecordKind::Level => {
                RecordDetail::Level { level: (u64::from(args[1]) << 32 | u64::from(args[0])) as i64 }
            }
            RecordKind::Change => {
                let kind =
                    [ChangeKind::Rule, ChangeKind::IgnoredRule, ChangeKind::Settings][usize::from(code)];
                RecordDetail::Change { which: extra_arg as usize, kind }
            }
        }
    }

    /// The time of the record.
    #[must_use]
    pub const fn at(&self) -> Time {
        Time(self.at_us as u64)
    }

    /// Returns the message if this is a send record.
    #[must_use]
    pub fn sends(&self) -> Option<Fact> {
        if let RecordDetail::Send { message, .. } = self.detail() { Some(message) } else { None }
    }

    /// If this record is a message's arrival or loss, returns the index of the record in which it was sent.
    #[must_use]
    pub fn sent(&self) -> Option<usize> {
        if let RecordDetail::Arrive { sent } | RecordDetail::Vanish { sent, .. } = self.detail() {
            Some(sent)
        } else {
            None
        }
    }

    /// Returns the protocol rule that the node applied, or `None` for any other kind of record.
    #[must_use]
    pub fn rule(&self) -> Option<Fact> {
        if let RecordDetail::Because { rule } = self.detail() { Some(rule) } else { None }
    }

    /// The slot and its command, if the record is a decision.
    #[must_use]
    pub fn decides(&self) -> Option<(Index, Command)> {
        if let RecordDetail::Decide { slot, command } = self.detail() { Some((slot, command)) } else { None }
    }

    /// The slot, if the record is a decision.
    pub(super) fn decided_slot(&self) -> Option<Index> {
        (self.kind == RecordKind::Decide).then_some(Index(self.extra_arg))
    }

    /// The role, if the node's role or epoch changes.
    #[must_use]
    pub fn role(&self) -> Option<u8> {
        if let RecordDetail::Role { role, .. } = self.detail() { Some(role) } else { None }
    }

    /// Whether this record is a change of role or epoch after which the node is the leader.
    #[must_use]
    pub fn leads(&self) -> bool {
        matches!(self.detail(), RecordDetail::Role { leads: true, .. })
    }

    /// Whether another record has the same [`RecordDetail`].
    #[must_use]
    pub fn says_the_same(&self, other: &Self) -> bool {
        let said = |record: &Self| (record.kind, record.code, record.args, record.extra_arg);
        said(self) == said(other)
    }

    /// Returns a key for grouping similar records. It consists of the kind and a code, which identifies the rule,
    /// role or timer, or says whether a fault starts or ends.
    #[must_use]
    pub const fn sort(&self) -> (u8, u8) {
        (self.kind as u8, self.code)
    }

    /// Returns the per-link sequence number of the record's message, and whether the message is a duplicate.
    pub(super) const fn unpack_message_number(&self) -> (u32, bool) {
        (self.packed_message_number & !DUPLICATE_BIT, self.packed_message_number & DUPLICATE_BIT != 0)
    }

    /// Adds the record to a fingerprint.
    #[inline]
    pub(super) fn hash_into(&self, digest: &mut impl Hasher) {
        let word = |a: u32, b: u32| u64::from(a) << 32 | u64::from(b);
        digest.write_u64(self.at().0);
        digest.write_u64(word(self.args[0], self.args[1]));
        digest.write_u64(word(self.args[2], self.args[3]));
        digest.write_u64(word(self.extra_arg, self.packed_message_number));
        digest.write_u32(u32::from_le_bytes([self.kind as u8, self.node.0, self.peer.0, self.code]));
    }
}

#[inline]
const fn pack_command(command: Command) -> [u32; 4] {
    let (tag, key, value, expect) = command.op.pack();
    let who = (command.request.client.0 as u32) << 16 | (tag as u32) << 8 | key as u32;
    [who, command.request.seq, value, expect]
}

const fn unpack_command([who, seq, value, expect]: [u32; 4]) -> Command {
    let op = Op::unpack((who >> 8) as u8, who as u8, value, expect);
    Command { request: RequestId { client: ClientId((who >> 16) as u16), seq }, op }
}

const fn pack_response(request: RequestId, outcome: Outcome) -> [u32; 4] {
    let (tag, small, one, word) = match outcome {
        Outcome::Done => (0, 0, 0, 0),
        Outcome::Value(Some(value)) => (1, 0, 0, value.0),
        Outcome::Value(None) => (2, 0, 0, 0),
        Outcome::Differs => (3, 0, 0, 0),
        Outcome::Redirect(Some(node)) => (4, 0, 0, node.0 as u32),
        Outcome::Redirect(None) => (5, 0, 0, 0),
        Outcome::Refused => (6, 0, 0, 0),
        Outcome::Granted(token) => (7, 0, 0, token),
        Outcome::Held => (8, 0, 0, 0),
        Outcome::Siblings { first, second, more } => (9, more as u32, first.0, second.0),
        Outcome::Names(names) => (10, 0, 0, names as u32),
        Outcome::Level(milli) => (11, 0, 0, milli as u32),
        Outcome::Unknown => (12, 0, 0, 0),
    };
    [small << 24 | tag << 16 | request.client.0 as u32, request.seq, one, word]
}

const fn unpack_response([who, seq, one, word]: [u32; 4]) -> (RequestId, Outcome) {
    let (client, tag, small) = (who as u16, (who >> 16) as u8, (who >> 24) as u8);
    let outcome = match tag {
        0 => Outcome::Done,
        1 => Outcome::Value(Some(Value(word))),
        2 => Outcome::Value(None),
        3 => Outcome::Differs,
        4 => Outcome::Redirect(Some(NodeId(word as u8))),
        5 => Outcome::Redirect(None),
        6 => Outcome::Refused,
        7 => Outcome::Granted(word),
        8 => Outcome::Held,
        9 => Outcome::Siblings { first: Value(one), second: Value(word), more: small },
        10 => Outcome::Names(word as u16),
        11 => Outcome::Level(word as i32),
        _ => Outcome::Unknown,
    };
    (RequestId { client: ClientId(client), seq }, outcome)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{Key, Path, TreeOp};

    #[test]
    fn a_record_stays_small() {
        assert_eq!(size_of::<Record>(), 32);
    }

    fn keep(detail: RecordDetail) {
        assert_eq!(Record::new(Time(0), NodeId(0), detail).detail(), detail);
    }

    #[test]
    fn packing_loses_nothing() {
        let request = RequestId { client: ClientId(700), seq: 9 };
        for op in [
            Op::Noop,
            Op::Read { key: Key(3) },
            Op::Write { key: Key(1), value: Value(70_000) },
            Op::Cas { key: Key(2), expect: Value(1), value: Value(2) },
            Op::ReadAt { key: Key(4), version: 70_000 },
            Op::Acquire { key: Key(255) },
            Op::Prolong { key: Key(2), token: u32::MAX },
            Op::Release { key: Key(1), token: 9 },
            Op::Pair { a: Key(1), b: Key(200), value: Value(7) },
            Op::Reweigh { to: 3 },
            Op::End { tx: crate::model::Ballot::new(9, NodeId(3)), commit: true, suspects: true },
            Op::Tree(TreeOp::Make(Path(0x21))),
            Op::Tree(TreeOp::MakeDir(Path(0x4321))),
            Op::Tree(TreeOp::Put(Path(0xf), Value(70_000))),
            Op::Tree(TreeOp::Move(Path(0x1), Path(0x32))),
            Op::Tree(TreeOp::Remove(Path(0x1))),
            Op::Tree(TreeOp::List(Path::ROOT)),
        ] {
            let command = Command { request, op };
            keep(RecordDetail::Decide { slot: Index(7), command });
            keep(RecordDetail::Call { command, attempt: 2 });
            keep(RecordDetail::LostRequest { command, cut: true });
        }
        for outcome in [
            Outcome::Done,
            Outcome::Value(Some(Value(4))),
            Outcome::Value(None),
            Outcome::Differs,
            Outcome::Redirect(Some(NodeId(100))),
            Outcome::Redirect(None),
            Outcome::Refused,
            Outcome::Granted(33),
            Outcome::Held,
            Outcome::Siblings { first: Value(1), second: Value(70_000), more: 200 },
            Outcome::Names(0x7fff),
            Outcome::Level(-1_500),
            Outcome::Unknown,
        ] {
            keep(RecordDetail::Return { request, outcome, takes: Span(9) });
            keep(RecordDetail::LostAnswer { request, outcome });
        }
        let fact = Fact { code: 3, args: [1, 2, 3, u32::MAX] };
        keep(RecordDetail::Send { message: fact, takes: Span(10_000) });
        keep(RecordDetail::Arrive { sent: 70_000 });
        for why in
            [LossReason::Chance, LossReason::Cut, LossReason::Down, LossReason::Broken, LossReason::Hand]
        {
            keep(RecordDetail::Vanish { sent: 1, why });
        }
        keep(RecordDetail::Timer { timer: 2 });
        keep(RecordDetail::Because { rule: fact });
        for detail in [RecordDetail::Written, RecordDetail::Boot, RecordDetail::Pause, RecordDetail::Resume] {
            keep(detail);
        }
        for yes in [false, true] {
            keep(RecordDetail::Role { role: 1, epoch: 70_000, leads: yes });
            keep(RecordDetail::Crash { amnesia: yes });
            keep(RecordDetail::Fault { which: 4, opens: yes });
            let kind = if yes { ChangeKind::IgnoredRule } else { ChangeKind::Settings };
            keep(RecordDetail::Change { which: 4, kind });
        }
        for in_vain in [
            None,
            Some(TimerNoEffectReason::Paused),
            Some(TimerNoEffectReason::Down),
            Some(TimerNoEffectReason::Idle),
        ] {
            keep(RecordDetail::Hand { timer: 1, put_off: Span::ms(5), in_vain });
        }
        for level in [i64::MIN, -1, 0, 70_000_000_000] {
            keep(RecordDetail::Level { level });
        }
    }
}
