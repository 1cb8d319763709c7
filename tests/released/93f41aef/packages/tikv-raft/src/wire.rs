//! The crate's messages and entries, and how they are shown.

use protobuf::Message as _;
use quorate_kit::model::{ClientId, Entry, Key, Term};
use quorate_kit::{prelude::*, text};
use raft::eraftpb::{self, MessageType as Type};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The messages of a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A message of the crate.
    Raft(Wire),
    /// A note of a node to itself that the `Ready` with this number is on disk, with its term.
    Persisted(u64, u32),
}

/// A message of the crate, unchanged.
#[derive(Clone, Debug, PartialEq)]
pub struct Wire {
    pub(crate) message: Rc<eraftpb::Message>,
    /// Whether the crate wants it sent only after the writes before it.
    pub(crate) waits: bool,
}

impl Eq for Wire {}

impl Hash for Wire {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.message.write_to_bytes().ok().hash(state);
    }
}

impl Wire {
    fn is(&self, kind: Type) -> bool {
        self.message.msg_type == kind
    }

    fn rejects(&self, kind: Type) -> bool {
        self.is(kind) && self.message.reject
    }

    fn term(&self) -> u32 {
        self.message.term as u32
    }

    fn index(&self) -> u32 {
        self.message.index as u32
    }
}

messages! {
    impl Message {
        Self::Raft(m) if m.is(Type::MsgRequestPreVote) => MsgRequestPreVote "pre-vote?" Plain { term: m.term(), last: m.index() },
        Self::Raft(m) if m.rejects(Type::MsgRequestPreVoteResponse) => NoPreVote as "MsgRequestPreVoteResponse" "no" No { term: m.term(), reject: true },
        Self::Raft(m) if m.is(Type::MsgRequestPreVoteResponse) => MsgRequestPreVoteResponse "yes" Yes { term: m.term() },
        Self::Raft(m) if m.is(Type::MsgRequestVote) => MsgRequestVote "vote?" Plain { term: m.term(), last: m.index() },
        Self::Raft(m) if m.rejects(Type::MsgRequestVoteResponse) => NoVote as "MsgRequestVoteResponse" "no" No { term: m.term(), reject: true },
        Self::Raft(m) if m.is(Type::MsgRequestVoteResponse) => MsgRequestVoteResponse "yes" Yes { term: m.term() },
        Self::Raft(m) if m.is(Type::MsgAppend) => MsgAppend "append" Plain {
            term: m.term(), after: m.index(), entries: m.message.entries.len() as u32, commit: m.message.commit as u32,
        },
        Self::Raft(m) if m.rejects(Type::MsgAppendResponse) => NoAppend as "MsgAppendResponse" "no" No { term: m.term(), index: m.index(), reject: true },
        Self::Raft(m) if m.is(Type::MsgAppendResponse) => MsgAppendResponse "stored" Yes { term: m.term(), index: m.index() },
        Self::Raft(m) if m.is(Type::MsgHeartbeat) => MsgHeartbeat "heartbeat" Routine { term: m.term(), read: !m.message.context.is_empty() },
        Self::Raft(m) if m.is(Type::MsgHeartbeatResponse) => MsgHeartbeatResponse "here" Routine { term: m.term(), read: !m.message.context.is_empty() },
        Self::Raft(m) if m.is(Type::MsgPropose) => MsgPropose "propose" Plain { term: m.term() },
        Self::Raft(m) if m.is(Type::MsgReadIndex) => MsgReadIndex "read index?" Plain { term: m.term() },
        Self::Raft(m) if m.is(Type::MsgReadIndexResp) => MsgReadIndexResp "read index" Plain { term: m.term(), index: m.index() },
        Self::Raft(m) => Other "other" Plain { term: m.term() },
        Self::Persisted(_, term) => Persisted "on disk" Routine { term },
    }
}

impl model::Message for Message {
    fn brief(&self) -> Fact {
        self.fact()
    }

    fn promises(&self) -> bool {
        !matches!(self, Self::Raft(Wire { waits: false, .. }))
    }
}

/// A command as the data of an entry; `None` unless it reads or changes a register.
#[allow(clippy::wildcard_enum_match_arm, reason = "all other operations are refused")]
pub(crate) fn encode(Command { request, op }: Command) -> Option<Vec<u8>> {
    let (kind, key, value, expect) = match op {
        Op::Read { key } => (0, key, 0, 0),
        Op::Write { key, value } => (1, key, value.0, 0),
        Op::Cas { key, expect, value } => (2, key, value.0, expect.0),
        _ => return None,
    };
    Some(
        [request.client.0.into(), request.seq, kind, key.0.into(), value, expect]
            .map(u32::to_le_bytes)
            .concat(),
    )
}

/// The command at the beginning of some data. A leader's empty entry is a no-op.
pub(crate) fn decode(data: &[u8]) -> Command {
    let Some(words) = data.as_chunks().0.first_chunk() else { return Command::NOOP };
    let [client, seq, kind, key, value, expect] = words.map(u32::from_le_bytes);
    let (key, value, expect) = (Key(key as u8), Value(value), Value(expect));
    let op = [Op::Read { key }, Op::Write { key, value }, Op::Cas { key, expect, value }][kind as usize];
    Command { request: RequestId { client: ClientId(client as u16), seq }, op }
}

/// An entry of the crate, with its index.
pub(crate) fn entry(entry: &eraftpb::Entry) -> (u32, Entry) {
    (entry.index as u32, Entry { term: Term(entry.term as u32), command: decode(&entry.data) })
}

/// The crate's id of a node; 0 stands for none.
pub(crate) fn id(node: NodeId) -> u64 {
    u64::from(node.0) + 1
}

pub(crate) fn node(id: u64) -> Option<NodeId> {
    id.checked_sub(1).map(|index| NodeId(index as u8))
}
