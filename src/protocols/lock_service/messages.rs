//! The lock service's messages, timers and durable state. Each type combines Raft's version with that of the shared
//! locking code.

use crate::inside::with_code_offset;
use crate::locking::{self, Disk, LockDiskWrite};
use crate::model::{self, Fact, Forgery, TimerKind};
use crate::raft;

/// The messages between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A message between clients, lock servers and the storage server.
    Lock(locking::Message),
    /// A Raft message between lock servers.
    Raft(raft::Message),
}

/// A node's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A lock client's timer.
    Lock(locking::Timer),
    /// A lock server's Raft timer.
    Raft(raft::Timer),
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// A lock server's Raft state.
    pub raft: raft::Durable,
    /// The state of a client or the storage server.
    pub own: Disk,
}

/// One write to disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Write {
    /// A write to a lock server's Raft state.
    Raft(raft::Write),
    /// A write by a client or the storage server.
    Own(LockDiskWrite),
}

impl model::Message for Message {
    fn brief(&self) -> Fact {
        match self {
            Self::Lock(message) => message.brief(),
            Self::Raft(message) => with_code_offset(message.brief(), locking::Message::WORDS.len() as u8),
        }
    }

    fn lie(&mut self, how: Forgery) -> bool {
        match self {
            Self::Lock(message) => message.lie(how),
            Self::Raft(message) => message.lie(how),
        }
    }

    fn promises(&self) -> bool {
        match self {
            // A server's answer is already committed in the log.
            Self::Lock(locking::Message::Granted(_) | locking::Message::Released(_)) => false,
            Self::Lock(message) => message.promises(),
            Self::Raft(message) => message.promises(),
        }
    }

    fn bulk(&self) -> u32 {
        match self {
            Self::Lock(_) => 0,
            Self::Raft(message) => message.bulk(),
        }
    }
}

impl TimerKind for Timer {
    fn code(self) -> u8 {
        match self {
            Self::Lock(timer) => timer.code(),
            Self::Raft(timer) => locking::Timer::WORDS.len() as u8 + timer.code(),
        }
    }

    fn from_code(code: u8) -> Option<Self> {
        let own = locking::Timer::from_code(code).map(Self::Lock);
        let raft = || raft::Timer::from_code(code - locking::Timer::WORDS.len() as u8).map(Self::Raft);
        own.or_else(raft)
    }
}

impl model::Durable for Durable {
    type Write = Write;

    const WITH_LOG: Option<model::WithLog<Self>> =
        Some(|terms, latest| Self { raft: raft::Durable::with_log(terms, latest), ..Self::default() });

    fn apply(&mut self, write: &Write) {
        match write {
            Write::Raft(write) => self.raft.apply(write),
            Write::Own(put) => self.own.apply(put),
        }
    }

    fn share(&mut self, log: &model::Log) {
        self.raft.share(log);
    }

    fn weight(&self) -> usize {
        self.raft.weight() + size_of::<Disk>()
    }

    fn accesses(&self) -> u32 {
        self.own.accesses()
    }
}
