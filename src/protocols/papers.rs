//! Citations shared by several protocols.

use crate::model::Citation;

/// The paper that introduced Paxos.
pub(crate) const PART_TIME_PARLIAMENT: Citation =
    Citation { by: "L. Lamport", title: "The Part-Time Parliament, TOCS", year: 1998 };
/// Lamport's simplified explanation of Paxos.
pub(crate) const PAXOS_MADE_SIMPLE: Citation =
    Citation { by: "L. Lamport", title: "Paxos Made Simple, SIGACT News", year: 2001 };
/// The paper that lets each Paxos phase use different quorums.
pub(crate) const FLEXIBLE_PAXOS: Citation = Citation {
    by: "H. Howard, D. Malkhi, A. Spiegelman",
    title: "Flexible Paxos: Quorum Intersection Revisited, OPODIS",
    year: 2016,
};
/// The extended Raft paper.
pub(crate) const RAFT: Citation = Citation {
    by: "D. Ongaro, J. Ousterhout",
    title: "In Search of an Understandable Consensus Algorithm (Extended Version), USENIX ATC",
    year: 2014,
};
/// The source for two-phase commit and in-doubt transactions.
pub(crate) const DATABASE_OS_NOTES: Citation =
    Citation { by: "J. Gray", title: "Notes on Data Base Operating Systems, LNCS 60", year: 1978 };
/// The paper that introduced Paxos Commit.
pub(crate) const PAXOS_COMMIT: Citation =
    Citation { by: "J. Gray, L. Lamport", title: "Consensus on Transaction Commit, TODS", year: 2006 };
/// The paper that introduced quorums of weighted votes.
pub(crate) const WEIGHTED_VOTING: Citation =
    Citation { by: "D. K. Gifford", title: "Weighted Voting for Replicated Data, SOSP", year: 1979 };
/// The paper that introduced leases.
pub(crate) const LEASES: Citation = Citation {
    by: "C. Gray, D. Cheriton",
    title: "Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency, SOSP",
    year: 1989,
};
/// The article that explains fencing tokens.
pub(crate) const DISTRIBUTED_LOCKING: Citation =
    Citation { by: "M. Kleppmann", title: "How to do distributed locking", year: 2016 };
