//! The messages between servers.

use super::snapshots::Snapshot;
use crate::model::declare::{messages, variants};
use crate::model::{Entry, EntryId, Fact, Forge, Forgery, Index, Message as MessageTrait, Term};
use std::sync::Arc;

/// A batch of consecutive log entries. A single entry, the usual case under load, needs no allocation. Larger
/// batches are shared by the message, its copies and the disk write.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Entries {
    /// No entries, as in a heartbeat.
    None,
    /// A single entry.
    One(Entry),
    /// Two or more entries.
    Many(Arc<[Entry]>),
}

impl Entries {
    /// Creates a batch by copying a slice.
    #[must_use]
    pub(crate) fn of(entries: &[Entry]) -> Self {
        match entries {
            [] => Self::None,
            [entry] => Self::One(*entry),
            many => Self::Many(many.into()),
        }
    }

    #[must_use]
    pub(crate) fn as_slice(&self) -> &[Entry] {
        match self {
            Self::None => &[],
            Self::One(entry) => std::slice::from_ref(entry),
            Self::Many(entries) => entries,
        }
    }

    /// The number of entries.
    #[must_use]
    pub(crate) fn len(&self) -> u32 {
        self.as_slice().len() as u32
    }

    /// Returns whether the batch has no entries.
    #[must_use]
    pub(crate) fn is_empty(&self) -> bool {
        self.as_slice().is_empty()
    }
}

variants! {
    /// A message.
    // A tag of a whole word makes copies faster, as that of an `Effect` does.
    #[repr(usize)]
    pub enum Message {
        /// Asks for a vote in a future term. No server's term changes.
        PreVote {
            /// The term in which the sender would stand for election: the one after its own.
            term: Term,
            /// The last entry of its log.
            last: EntryId,
        },
        /// The answer to a pre-vote.
        PreVoted {
            /// The term asked about if the pre-vote is granted, otherwise the voter's own.
            term: Term,
            /// Whether the voter would vote for the receiver.
            granted: bool,
        },
        /// Asks for a vote.
        RequestVote {
            /// The candidate's term.
            term: Term,
            /// The last entry of its log.
            last: EntryId,
            /// Whether the leader itself has told the sender to stand for election. Then no server ignores
            /// the candidate because of this leader.
            told: bool,
        },
        /// The answer to a request for a vote.
        Voted {
            /// The voter's term.
            term: Term,
            /// Whether the candidate has its vote in this term.
            granted: bool,
            /// The last entry of the candidate's log when it asked: the vote is only for a log that ends with
            /// this entry.
            last: EntryId,
        },
        /// Carries entries to append. A message with no entries is a heartbeat.
        AppendEntries {
            /// The leader's term.
            term: Term,
            /// The leader's entry before these.
            prev: EntryId,
            /// Whether the receiver has acknowledged that entry to the sender before. With `stalled-leader: hangs`, it
            /// must also have voted or replied in this term.
            acknowledged: bool,
            /// The last index that the leader knows to be committed.
            commit: Index,
            /// The entries that follow `prev`.
            entries: Entries,
            /// The leader's last round of heartbeats, for reads that wait for one; 0 before the first.
            round: u32,
        },
        /// The follower's log matches the leader's up to a given index.
        Appended {
            /// The follower's term.
            term: Term,
            /// The last index that the append has verified; the follower's log may be longer.
            matched: Index,
            /// Whether it answers a heartbeat.
            beat: bool,
            /// Whether it only repeats an acknowledgement that the leader has already received, so that it need not
            /// wait for the disk.
            repeats: bool,
            /// The round of the message that it answers.
            round: u32,
        },
        /// The follower rejects an append because the logs do not match or the term is stale.
        Rejected {
            /// The follower's term. If it is higher than the leader's, this is the reason for the refusal.
            term: Term,
            /// The index of the entry that did not match.
            prev_index: Index,
            /// Whether that entry had been acknowledged before, as the append said.
            acknowledged: bool,
            /// The last entry, up to `prev_index`, at which the logs may agree: its term is not above the
            /// leader's there (XTerm and XIndex of the fast back-up of §5.3).
            hint: EntryId,
            /// The round of the message that it answers.
            round: u32,
        },
        /// A snapshot for a follower that needs entries that the leader has already compacted.
        InstallSnapshot {
            /// The leader's term.
            term: Term,
            /// The snapshot, in one piece.
            snapshot: Arc<Snapshot>,
        },
        /// Tells a follower to start an election immediately.
        TimeoutNow {
            /// The leader's term.
            term: Term,
        },
    }
    /// The term of the message.
    term: Term;
}

messages! {
    impl Message {
        Self::PreVote(PreVote { term, last }) =>
            PreVote "pre-vote?" Plain { term, last_index: last.index, last_term: last.term },
        Self::PreVoted(PreVoted { term, granted: true }) => PreVoteGranted "pre-vote" Yes { term },
        Self::PreVoted(PreVoted { term, granted: false }) => PreVoteRefused "no" No { term },
        Self::RequestVote(RequestVote { term, last, told: false }) =>
            RequestVote "Vote?" Plain { term, last_index: last.index, last_term: last.term },
        Self::Voted(Voted { term, granted: true, .. }) => VoteGranted "yes" Yes { term },
        Self::Voted(Voted { term, granted: false, .. }) => VoteRefused "no" No { term },
        Self::AppendEntries(AppendEntries { term, prev, entries, .. }) if !entries.is_empty() =>
            AppendEntries "append" Plain {
                term, prev_index: prev.index, prev_term: prev.term, entries: entries.len(),
            },
        Self::AppendEntries(AppendEntries { term, prev, commit, .. }) =>
            Heartbeat "heartbeat" Routine { term, prev_index: prev.index, prev_term: prev.term, commit },
        Self::Appended(Appended { term, matched, beat: false, .. }) => Appended "ok" Yes { term, matched },
        Self::Appended(Appended { term, matched, beat: true, .. }) =>
            HeartbeatHeard "ack" Routine { term, matched },
        Self::Rejected(Rejected { term, prev_index, hint, .. }) =>
            Rejected "no match" No { term, prev_index, hint_index: hint.index, hint_term: hint.term },
        Self::InstallSnapshot(InstallSnapshot { term, snapshot }) =>
            InstallSnapshot "snapshot" Plain {
                term, last_index: snapshot.base.index, last_term: snapshot.base.term,
            },
        Self::TimeoutNow(TimeoutNow { term }) => TimeoutNow "take over" Plain { term },
        Self::RequestVote(RequestVote { term, last, told: true }) =>
            RequestVoteNow "Vote now?" Plain { term, last_index: last.index, last_term: last.term },
    }
}

impl MessageTrait for Message {
    #[inline]
    fn brief(&self) -> Fact {
        self.fact()
    }

    fn lie(&mut self, how: Forgery) -> bool {
        self.forge(how)
    }

    fn promises(&self) -> bool {
        match self {
            Self::Voted(voted) => voted.granted,
            // Heartbeat replies and rejections also wait for the disk. A leader's lease may depend on them, and a
            // server respects the lease after a restart only if it has a term on disk.
            Self::Appended(answer) => !answer.repeats,
            Self::Rejected(_) => true,
            // Candidates and leaders send without waiting for the disk. Their own votes and acknowledgements are
            // messages to themselves, which wait for the disk like those of other servers.
            Self::PreVote(_)
            | Self::PreVoted(_)
            | Self::RequestVote(_)
            | Self::AppendEntries(_)
            | Self::InstallSnapshot(_)
            | Self::TimeoutNow(_) => false,
        }
    }

    #[inline]
    fn bulk(&self) -> u32 {
        match self {
            Self::AppendEntries(append) => Entry::BYTES * append.entries.len(),
            Self::InstallSnapshot(install) => install.snapshot.machine.bytes(),
            Self::PreVote(_)
            | Self::PreVoted(_)
            | Self::RequestVote(_)
            | Self::Voted(_)
            | Self::Appended(_)
            | Self::Rejected(_)
            | Self::TimeoutNow(_) => 0,
        }
    }
}

impl Forge for Entries {
    fn forge(&mut self, how: Forgery) -> bool {
        match self {
            Self::None => false,
            Self::One(entry) => entry.forge(how),
            Self::Many(entries) => entries.forge(how),
        }
    }
}
