//! The state that survives a crash: the shard, the transactions in doubt, the outcomes of the others, the
//! coordinator's log, and the values that acceptors have accepted.

use super::TransactionInfo;
use crate::machines::Sessions;
use crate::model::{
    self, Ballot, ClientId, CompactSort, Key, NodeId, NodeSet, RequestId, StoredRegister, Transaction,
    TransactionStage,
};

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// The node's incarnation number, which counts its starts.
    pub era: u32,
    /// The latest known incarnation of the 2PC coordinator, or 0 if it has not restarted.
    pub life: u32,
    /// The highest sequence number in the ID of any transaction that this node has prepared or seen decided. New
    /// transactions get a higher number.
    pub round: u32,
    /// The registers of this node's shard, sorted by key.
    pub stored: Vec<StoredRegister>,
    /// Transactions for which the manager is prepared and whose outcome it does not know. They hold locks.
    pub prepared: Vec<Transaction>,
    /// The transactions that this node knows to have committed or aborted.
    pub outcomes: Outcomes,
    /// Requests whose transactions are known to be committed, whichever manager began them.
    pub done: Sessions,
    /// Requests whose transactions are known to have aborted, and requests that this node has permanently rejected.
    pub refused: Sessions,
    /// The coordinator's log: commits that not all managers have acknowledged.
    pub commits: Vec<(Ballot, TransactionInfo)>,
    /// The promises and accepted values of an acceptor, by transaction.
    pub polls: Vec<AcceptorRecord>,
}

/// The outcomes of transactions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Outcomes {
    committed: Sessions,
    aborted: Sessions,
    count: u32,
}

/// An acceptor's durable state for the Paxos instances of one transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AcceptorRecord {
    /// The transaction's ID, which reuses the ballot type.
    pub tx: Ballot,
    /// The transaction's command and participants.
    pub deal: TransactionInfo,
    /// The highest ballot promised. It applies to the Paxos instances of all the transaction's participants.
    pub promised: Ballot,
    /// For each manager's instance, the ballot of the last accepted vote and whether that vote was *prepared*.
    pub accepted: Vec<(NodeId, Ballot, bool)>,
}

/// One write to the disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Write {
    /// The node has started with this incarnation number.
    Era(u32),
    /// The 2PC coordinator has restarted with this incarnation number.
    Life(u32),
    /// A resource manager has prepared the transaction.
    Prepared(Transaction),
    /// Records that the transaction with this ID is pre-committed, because all participants have voted yes (3PC).
    PreCommitted(Ballot),
    /// Records that a transaction has committed or aborted.
    Settled {
        /// The ID of the decided transaction.
        tx: Ballot,
        /// `true` if the transaction committed, or `false` if it aborted.
        commit: bool,
        /// The client's request, if the node knows it.
        request: Option<RequestId>,
    },
    /// A request is rejected permanently, so no later transaction can commit it.
    Refused(RequestId),
    /// Logs the coordinator's decision to commit the transaction with this ID.
    Committed(Ballot, TransactionInfo),
    /// Removes the transaction with this ID from the coordinator's log, because all participants have acknowledged
    /// its commit.
    Forgot(Ballot),
    /// An acceptor promises a ballot. The fields are the transaction's ID, its details and the ballot.
    Promised(Ballot, TransactionInfo, Ballot),
    /// An acceptor accepts managers' votes in a ballot.
    Accepted {
        /// The ID of the transaction whose votes are accepted.
        tx: Ballot,
        /// The transaction's command and participants.
        deal: TransactionInfo,
        /// The Paxos ballot in which the votes are accepted.
        ballot: Ballot,
        /// The resource managers whose accepted vote is *prepared* (yes).
        yes: NodeSet,
        /// The resource managers whose accepted vote is *aborted* (no).
        no: NodeSet,
    },
}

/// Encodes a transaction ID as a request ID, with its manager as the client, so that [`Sessions`] can store it.
pub(super) fn tx_as_request_id(tx: Ballot) -> RequestId {
    RequestId { client: ClientId(tx.node().0.into()), seq: tx.round() }
}

impl Outcomes {
    /// Returns whether a transaction committed, or `None` if its outcome is unknown.
    #[must_use]
    pub(crate) fn get(&self, tx: Ballot) -> Option<bool> {
        let tx = tx_as_request_id(tx);
        if self.committed.contains(tx) {
            return Some(true);
        }
        self.aborted.contains(tx).then_some(false)
    }

    /// The number of known outcomes.
    #[must_use]
    pub(crate) const fn count(&self) -> u32 {
        self.count
    }

    fn insert(&mut self, tx: Ballot, commit: bool) {
        let (tx, before) = (tx_as_request_id(tx), self.get(tx));
        if before == Some(commit) {
            return;
        }
        self.count += u32::from(before.is_none());
        let side = if commit { &mut self.committed } else { &mut self.aborted };
        side.insert(tx);
    }
}

impl Durable {
    /// The transaction that holds the lock of a register.
    #[must_use]
    pub fn holder(&self, key: Key) -> Option<&Transaction> {
        self.prepared.iter().find(|tx| tx.keys.contains(&Some(key)))
    }

    /// Returns the transaction with ID `tx` if it is prepared here and its outcome is unknown.
    #[must_use]
    pub fn in_doubt(&self, tx: Ballot) -> Option<&Transaction> {
        self.prepared.iter().find(|known| known.id == tx)
    }

    /// The promise and the accepted values that an acceptor holds for a transaction.
    #[must_use]
    pub fn acceptor_record(&self, tx: Ballot) -> Option<&AcceptorRecord> {
        self.polls.iter().find(|poll| poll.tx == tx)
    }

    fn acceptor_record_or_insert(
        &mut self,
        tx: Ballot,
        deal: TransactionInfo,
    ) -> Option<&mut AcceptorRecord> {
        if self.acceptor_record(tx).is_none() {
            self.polls.push(AcceptorRecord { tx, deal, promised: Ballot::ZERO, accepted: Vec::new() });
        }
        self.polls.iter_mut().find(|poll| poll.tx == tx)
    }

    /// Stores the writes of a committed transaction.
    fn apply_committed_writes(&mut self, tx: &Transaction) {
        let Some(value) = tx.command.op.value() else { return };
        for key in tx.keys.into_iter().flatten() {
            let by = tx.command.request;
            match self.stored.binary_search_by_key(&key, |stored| stored.key) {
                Ok(place) => {
                    let version = self.stored[place].version + 1;
                    self.stored[place] = StoredRegister { key, value, version, by };
                }
                Err(place) => self.stored.insert(place, StoredRegister { key, value, version: 1, by }),
            }
        }
    }
}

impl model::Durable for Durable {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match *write {
            Write::Era(era) => self.era = era,
            Write::Life(incarnation) => self.life = incarnation,
            Write::Prepared(tx) => {
                self.round = self.round.max(tx.id.round());
                self.prepared.push(tx);
            }
            Write::PreCommitted(tx) => {
                if let Some(known) = self.prepared.iter_mut().find(|known| known.id == tx) {
                    known.stage = TransactionStage::PreCommitted;
                }
            }
            Write::Settled { tx, commit, request } => {
                self.round = self.round.max(tx.round());
                if let Some(place) = self.prepared.iter().position(|known| known.id == tx) {
                    let known = self.prepared.remove(place);
                    if commit {
                        self.apply_committed_writes(&known);
                    }
                }
                if let Some(request) = request {
                    let side = if commit { &mut self.done } else { &mut self.refused };
                    side.insert(request);
                }
                self.polls.retain(|poll| poll.tx != tx);
                self.outcomes.insert(tx, commit);
            }
            Write::Refused(request) => {
                self.refused.insert(request);
            }
            Write::Committed(tx, deal) => self.commits.push((tx, deal)),
            Write::Forgot(tx) => self.commits.retain(|(known, _)| *known != tx),
            Write::Promised(tx, deal, ballot) => {
                if let Some(poll) = self.acceptor_record_or_insert(tx, deal) {
                    poll.promised = poll.promised.max(ballot);
                }
            }
            Write::Accepted { tx, deal, ballot, yes, no } => {
                let Some(poll) = self.acceptor_record_or_insert(tx, deal) else { return };
                poll.promised = poll.promised.max(ballot);
                for (node, prepared) in yes.iter().map(|n| (n, true)).chain(no.iter().map(|n| (n, false))) {
                    poll.accepted.retain(|(known, ..)| *known != node);
                    poll.accepted.push((node, ballot, prepared));
                }
                poll.accepted.compact_sort();
            }
        }
    }

    fn weight(&self) -> usize {
        // Outcomes are stored as runs of numbers: usually a few runs for each manager that begins
        // transactions, in the worst case one run for each outcome.
        size_of::<Self>() + 8 * self.outcomes.count as usize + 64 * self.prepared.len()
    }
}
