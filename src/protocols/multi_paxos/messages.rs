//! The messages between nodes.

use crate::machines::Machine;
use crate::model::declare::{messages, variants};
use crate::model::{self, Ballot, Command, Entry, Fact, Forge, Forgery, Index, LogBase};
use std::sync::Arc;

/// An ordered list of slots and their entries. The common case of one slot needs no allocation, and longer lists
/// are shared between messages and disk writes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Slots {
    /// One slot.
    One((Index, Entry)),
    /// Any number of slots other than one.
    Many(Arc<[(Index, Entry)]>),
}

impl Slots {
    #[must_use]
    pub(crate) fn as_slice(&self) -> &[(Index, Entry)] {
        match self {
            Self::One(slot) => std::slice::from_ref(slot),
            Self::Many(slots) => slots,
        }
    }
}

impl FromIterator<(Index, Entry)> for Slots {
    fn from_iter<I: IntoIterator<Item = (Index, Entry)>>(slots: I) -> Self {
        let slots: Vec<_> = slots.into_iter().collect();
        match slots.as_slice() {
            [slot] => Self::One(*slot),
            _ => Self::Many(slots.into()),
        }
    }
}

variants! {
    /// A message.
    pub enum Message {
        /// Phase 1(a), for all slots at once: asks for a promise.
        Prepare {
            /// The ballot to promise.
            ballot: Ballot,
            /// The first slot that the sender does not know to be chosen.
            first: Index,
        },
        /// Phase 1(b): promises not to accept a lower ballot in any slot.
        Promise {
            /// The ballot promised.
            ballot: Ballot,
            /// The first slot that the sender reports on.
            first: Index,
            /// The last slot up to which the sender knows all to be chosen.
            chosen: Index,
            /// The slots, from `first` on, in which the sender has accepted a command.
            slots: Slots,
        },
        /// Phase 2(a): asks an acceptor to accept a command for a slot.
        Accept {
            /// The leader's ballot.
            ballot: Ballot,
            /// The slot.
            slot: Index,
            /// The command.
            command: Command,
            /// The last slot up to which the leader knows all to be chosen.
            chosen: Index,
        },
        /// Phase 2(b): the sender has accepted the leader's proposal for a slot.
        Accepted {
            /// The leader's ballot.
            ballot: Ballot,
            /// The slot.
            slot: Index,
        },
        /// The sender rejects a request.
        Nack {
            /// The ballot refused.
            ballot: Ballot,
            /// The ballot that the sender has promised; not above `ballot` if a lease is the reason.
            promised: Ballot,
        },
        /// Shows that the leader is alive.
        Heartbeat {
            /// Its ballot.
            ballot: Ballot,
            /// The last slot up to which it knows all to be chosen.
            chosen: Index,
            /// The slots behind the first gap that the leader knows to be chosen: bit 0 for the second slot
            /// after `chosen`.
            behind: u64,
            /// With leases: the time at which the heartbeat was sent, in the form that `lease.rs` defines; 0
            /// without leases.
            at: u32,
        },
        /// Acknowledges a heartbeat and grants the leader a lease. The sender makes no promises to other
        /// nodes until the lease expires.
        Heard {
            /// The leader's ballot.
            ballot: Ballot,
            /// The time in the heartbeat.
            at: u32,
        },
        /// A follower asks which slots are chosen.
        Learn {
            /// The ballot that the sender has promised.
            ballot: Ballot,
            /// The first slot that the sender does not know to be chosen.
            first: Index,
        },
        /// The chosen commands for a contiguous range of slots.
        Chosen {
            /// The ballot that the sender has promised.
            ballot: Ballot,
            /// The slots.
            slots: Slots,
        },
        /// A snapshot for a node that needs slots that have already been compacted.
        Snapshot {
            /// The ballot that the sender has promised.
            ballot: Ballot,
            /// The last slot in the state.
            base: LogBase,
            /// The state.
            machine: Arc<Machine>,
        },
    }
    /// The ballot of the message.
    ballot: Ballot;
}

messages! {
    impl Message {
        Self::Prepare(Prepare { ballot, first }) => Prepare "Prepare" Plain { ballot, first },
        Self::Promise(Promise { ballot, first, chosen, slots }) if slots.as_slice().is_empty() =>
            Promise "promise" Yes { ballot, first, chosen },
        Self::Promise(Promise { ballot, first, chosen, slots }) =>
            PromiseHad as "Promise" "promise, had" Yes {
                ballot, first, chosen, slots: slots.as_slice().len() as u32,
            },
        Self::Accept(Accept { ballot, slot, command, chosen }) =>
            Accept "Accept!" Plain { ballot, slot, value: command.op.value(), chosen },
        Self::Accepted(Accepted { ballot, slot }) => Accepted "accepted" Yes { ballot, slot },
        Self::Nack(Nack { ballot, promised }) => Nack "no" No { ballot, promised },
        Self::Heartbeat(Heartbeat { ballot, chosen, .. }) => Heartbeat "heartbeat" Routine { ballot, chosen },
        Self::Heard(Heard { ballot, at }) => Heard "ack" Routine { ballot, at },
        Self::Learn(Learn { ballot, first }) => Learn "what was chosen?" Plain { ballot, first },
        Self::Chosen(Chosen { ballot, slots }) =>
            Chosen "chosen" Plain {
                ballot, first: slot_index_or_zero(slots.as_slice().first()), last: slot_index_or_zero(slots.as_slice().last()),
            },
        Self::Snapshot(Snapshot { ballot, base, .. }) => Snapshot "snapshot" Plain { ballot, index: base.index },
    }
}

/// Returns the index of a slot, or 0 for `None`.
fn slot_index_or_zero(slot: Option<&(Index, Entry)>) -> Index {
    slot.map_or(Index(0), |(slot, _)| *slot)
}

impl model::Message for Message {
    fn brief(&self) -> Fact {
        self.fact()
    }

    fn lie(&mut self, how: Forgery) -> bool {
        self.forge(how)
    }

    fn promises(&self) -> bool {
        match self {
            // A ballot must never be reused, even after a crash. A restarted node also honours leases, provided
            // that it has some state on disk.
            Self::Prepare(_) | Self::Promise(_) | Self::Accepted(_) | Self::Heard(_) => true,
            // These need not wait for the disk. The leader persisted its ballot in phase 1, its own acceptance is a
            // separate message, and chosen commands are already on a quorum's disks.
            Self::Accept(_)
            | Self::Nack(_)
            | Self::Heartbeat(_)
            | Self::Learn(_)
            | Self::Chosen(_)
            | Self::Snapshot(_) => false,
        }
    }

    fn bulk(&self) -> u32 {
        match self {
            Self::Accept(_) => Command::BYTES,
            Self::Promise(Promise { slots, .. }) | Self::Chosen(Chosen { slots, .. }) => {
                (4 + Entry::BYTES) * slots.as_slice().len() as u32
            }
            Self::Snapshot(snapshot) => snapshot.machine.bytes(),
            Self::Prepare(_)
            | Self::Accepted(_)
            | Self::Nack(_)
            | Self::Heartbeat(_)
            | Self::Heard(_)
            | Self::Learn(_) => 0,
        }
    }
}

impl Forge for Slots {
    fn forge(&mut self, how: Forgery) -> bool {
        match self {
            Self::One(slot) => slot.forge(how),
            Self::Many(slots) => slots.forge(how),
        }
    }
}
