//! One shard of a key-value store, replicated by its own log. It holds registers, locks and prepared cross-shard
//! transactions.
//!
//! A transaction that spans two shards appears in both logs. The shard that owns its first register is the
//! coordinator, whose log decides the outcome: the transaction commits unless an abort precedes its command there.
//! In the other shard's log, the command only prepares the transaction, which locks the registers that it writes
//! until a later entry records the outcome (Corbett et al. 2012, §4.2.1).

use super::Sessions;
use crate::model::{
    Arg, ArgKind, Ballot, CellState, ClientId, Command, Key, NodeId, NodeSet, Op, Outcome, Packed, RequestId,
    StateCell, StoredRegister, Transaction, TransactionStage, Value,
};

/// The largest number of shards.
pub const SHARDS_MAX: usize = 4;

/// A shard's index among all shards, and the nodes that replicate it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ShardPlacement {
    /// The number of this shard, from 0.
    pub place: u8,
    /// The number of shards.
    pub count: u8,
    /// The nodes that replicate this shard.
    pub nodes: NodeSet,
    /// The first node of each shard. Its ID is part of the ID of every transaction that the shard coordinates.
    pub heads: [NodeId; SHARDS_MAX],
}

/// A single shard with no replicas.
impl Default for ShardPlacement {
    fn default() -> Self {
        Self { place: 0, count: 1, nodes: NodeSet::EMPTY, heads: [NodeId(0); SHARDS_MAX] }
    }
}

impl ShardPlacement {
    /// Returns the index of the shard that owns a register.
    #[must_use]
    pub fn owner(&self, key: Key) -> u8 {
        key.0.checked_rem(self.count).unwrap_or(0)
    }

    /// Returns the keys of `op` that belong to this shard.
    #[must_use]
    pub fn local(&self, op: Op) -> [Option<Key>; 2] {
        let keys = if let Op::Pair { .. } = op { op.writes() } else { [op.key(), None] };
        keys.map(|key| key.filter(|key| self.owner(*key) == self.place))
    }

    /// The two shards of a transaction, the coordinator first; `None` if the operation
    /// concerns only one shard.
    #[must_use]
    pub fn spans(&self, op: Op) -> Option<(u8, u8)> {
        let Op::Pair { a, b, .. } = op else { return None };
        let (first, second) = (self.owner(a), self.owner(b));
        (first != second).then_some((first, second))
    }

    /// Returns the ID of a command's cross-shard transaction, or `None` if the command touches only one shard or
    /// the IDs are exhausted. The ID consists of the coordinating shard's first node and a round that is derived
    /// from the request ID.
    #[must_use]
    pub fn number(&self, command: &Command) -> Option<Ballot> {
        let (first, _) = self.spans(command.op)?;
        Some(Ballot::new(command.request.transaction()?, *self.heads.get(usize::from(first))?))
    }

    /// Returns the ID of the request that started transaction `tx`.
    #[must_use]
    pub const fn request(tx: Ballot) -> RequestId {
        let round = tx.round().saturating_sub(1);
        RequestId {
            client: ClientId((round % RequestId::TRANSACTION_CLIENTS_MAX) as u16),
            seq: round / RequestId::TRANSACTION_CLIENTS_MAX + 1,
        }
    }

    /// Returns the index of the shard that coordinates transaction `tx`.
    #[must_use]
    pub fn coordinator(&self, tx: Ballot) -> Option<u8> {
        let heads = self.heads.iter().take(usize::from(self.count));
        heads.into_iter().position(|head| *head == tx.node()).map(|place| place as u8)
    }

    /// Whether this shard coordinates transaction `tx`.
    #[must_use]
    pub fn coordinates(&self, tx: Ballot) -> bool {
        self.coordinator(tx) == Some(self.place)
    }
}

/// A shard as a state machine. The same commands in the same order give the same state and the same answers.
///
/// ```
/// use quorate_lab::machines::{ShardPlacement, Shard};
/// use quorate_lab::model::{ClientId, Command, Key, NodeId, Op, Outcome, RequestId, Value};
/// let heads = [NodeId(0), NodeId(3), NodeId(0), NodeId(0)];
/// let second = ShardPlacement { place: 1, count: 2, heads, ..ShardPlacement::default() };
/// let (mut shard, y) = (Shard::new(second), Key(1));
/// let request = RequestId { client: ClientId(0), seq: 1 };
/// let pair = Command { request, op: Op::Pair { a: Key(0), b: y, value: Value(7) } };
/// let tx = second.number(&pair).unwrap();
/// shard.apply(&pair);
/// assert!(shard.holder(y).is_some_and(|held| held.id == tx), "prepared, and locked");
/// shard.apply(&Command { op: Op::End { tx, commit: true, suspects: false }, ..Command::NOOP });
/// assert_eq!((shard.get(y), shard.outcome(tx)), (Some(Value(7)), Some(true)));
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Shard {
    placement: ShardPlacement,
    /// The registers that have been written, sorted by key.
    registers: Vec<StoredRegister>,
    /// The transactions that other shards coordinate, and that have not ended yet.
    prepared: Vec<Transaction>,
    pub(super) applied_requests: Sessions,
    /// The compare-and-set requests that failed because the register did not hold the expected value.
    failed_cas_requests: Sessions,
    /// The transactions that were aborted.
    aborted_requests: Sessions,
}

impl Shard {
    /// The approximate size of the registers and open transactions in a message, in bytes.
    pub(super) fn approx_bytes(&self) -> u32 {
        let open = Command::BYTES * self.prepared.len() as u32;
        8 * self.registers.len() as u32
            + open
            + self.failed_cas_requests.bytes()
            + self.aborted_requests.bytes()
    }

    /// Creates an empty shard.
    #[must_use]
    pub fn new(placement: ShardPlacement) -> Self {
        Self { placement, ..Self::default() }
    }

    /// Returns this shard's index and replicas.
    #[must_use]
    pub const fn partition(&self) -> &ShardPlacement {
        &self.placement
    }

    /// Applies a command and returns its outcome. For a transaction that another shard coordinates, the
    /// outcome says whether it is prepared. A request that was applied before changes nothing.
    pub fn apply(&mut self, command: &Command) -> Outcome {
        let Command { request, op } = *command;
        match op {
            Op::Noop | Op::Clock { .. } => Outcome::Done,
            Op::End { tx, commit, .. } => self.end_transaction(tx, commit),
            Op::Read { key } => {
                self.applied_requests.insert(request);
                Outcome::Value(self.get(key))
            }
            Op::Write { .. } | Op::Cas { .. } | Op::Pair { .. } if !self.applied_requests.insert(request) => {
                self.previous_outcome(request)
            }
            // A leader does not put a command into the log if a lock that it needs is taken.
            Op::Write { .. } | Op::Cas { .. } | Op::Pair { .. } if self.is_locked(op) => {
                self.aborted_requests.insert(request);
                Outcome::Refused
            }
            Op::Write { value, .. } => self.write(request, op, value),
            Op::Cas { key, expect, value } if self.get(key) == Some(expect) => self.write(request, op, value),
            Op::Cas { .. } => {
                self.failed_cas_requests.insert(request);
                Outcome::Differs
            }
            Op::Pair { value, .. } => match self.placement.number(command) {
                Some(id) if !self.placement.coordinates(id) => {
                    let transaction = Transaction {
                        id,
                        command: *command,
                        parties: self.placement.nodes,
                        coordinator: id.node(),
                        stage: TransactionStage::Prepared,
                        keys: self.placement.local(op),
                        mine: false,
                    };
                    self.prepared.push(transaction);
                    Outcome::Done
                }
                Some(_) | None => self.write(request, op, value),
            },
            Op::ReadAt { .. }
            | Op::Acquire { .. }
            | Op::Prolong { .. }
            | Op::Release { .. }
            | Op::Reweigh { .. }
            | Op::Tree(_) => Outcome::Refused,
        }
    }

    fn is_locked(&self, op: Op) -> bool {
        self.placement.local(op).into_iter().flatten().any(|key| self.holder(key).is_some())
    }

    /// Writes `value` to each key of `op` that belongs to this shard.
    fn write(&mut self, by: RequestId, op: Op, value: Value) -> Outcome {
        for key in self.placement.local(op).into_iter().flatten() {
            match self.registers.binary_search_by_key(&key, |stored| stored.key) {
                Ok(place) => {
                    let version = self.registers[place].version.saturating_add(1);
                    self.registers[place] = StoredRegister { key, value, version, by };
                }
                Err(place) => self.registers.insert(place, StoredRegister { key, value, version: 1, by }),
            }
        }
        Outcome::Done
    }

    /// Commits or aborts a transaction that is prepared on this shard, or aborts one that this shard coordinates so
    /// that it can no longer start. Only the first outcome counts.
    fn end_transaction(&mut self, tx: Ballot, commit: bool) -> Outcome {
        let request = ShardPlacement::request(tx);
        if let Some(place) = self.prepared.iter().position(|transaction| transaction.id == tx) {
            let Command { op, .. } = self.prepared.remove(place).command;
            if let (true, Some(value)) = (commit, op.value()) {
                return self.write(request, op, value);
            }
            self.aborted_requests.insert(request);
        } else if !commit && self.applied_requests.insert(request) {
            self.aborted_requests.insert(request);
        }
        Outcome::Done
    }

    /// The outcome of a change that was applied before.
    fn previous_outcome(&self, request: RequestId) -> Outcome {
        if self.failed_cas_requests.contains(request) {
            Outcome::Differs
        } else if self.aborted_requests.contains(request) {
            Outcome::Refused
        } else {
            Outcome::Done
        }
    }

    /// Returns the response to a retried request that was already applied. Returns `None` for a read, which is
    /// executed again instead.
    #[must_use]
    pub fn answer(&self, request: RequestId, op: Op) -> Option<Outcome> {
        let changes = matches!(op, Op::Write { .. } | Op::Cas { .. } | Op::Pair { .. });
        (changes && self.applied_requests.contains(request)).then(|| self.previous_outcome(request))
    }

    /// Executes a read, or returns `None` if `op` is not a read.
    #[must_use]
    pub(crate) fn read(&self, op: Op) -> Option<Outcome> {
        if let Op::Read { key } = op { Some(Outcome::Value(self.get(key))) } else { None }
    }

    /// The value of a register.
    #[must_use]
    pub fn get(&self, key: Key) -> Option<Value> {
        let place = self.registers.binary_search_by_key(&key, |stored| stored.key).ok()?;
        Some(self.registers[place].value)
    }

    /// The transaction that has locked a register, if any.
    #[must_use]
    pub fn holder(&self, key: Key) -> Option<&Transaction> {
        self.prepared.iter().find(|transaction| transaction.keys.contains(&Some(key)))
    }

    /// Returns `true` if the transaction committed on this shard, `false` if it aborted, or `None` if its outcome
    /// is unknown.
    #[must_use]
    pub fn outcome(&self, tx: Ballot) -> Option<bool> {
        let request = ShardPlacement::request(tx);
        let open = self.prepared.iter().any(|transaction| transaction.id == tx);
        (!open && self.applied_requests.contains(request)).then(|| !self.aborted_requests.contains(request))
    }

    /// The transactions for which the shard is prepared.
    #[must_use]
    pub fn prepared(&self) -> &[Transaction] {
        &self.prepared
    }

    /// Returns the registers that have been written, sorted by key.
    #[must_use]
    pub fn stored(&self) -> &[StoredRegister] {
        &self.registers
    }

    /// Appends the contents of the shard to `out`, for the table of all nodes' states.
    pub(super) fn append_state_cells(&self, out: &mut Vec<StateCell>) {
        out.extend(self.registers.iter().map(|stored| StateCell {
            group: text!("cell.registers", "Registers"),
            name: Arg::Key(stored.key),
            value: Arg::Packed(ArgKind::Value, Some(stored.value).pack()),
            version: Some(Arg::Wide(stored.version.into())),
            state: CellState::Settled,
        }));
        let ballot = |id: Ballot| Arg::Packed(ArgKind::Ballot, id.bits());
        for Transaction { id, keys, .. } in &self.prepared {
            out.push(StateCell {
                group: text!("cell.transactions", "Transactions"),
                name: ballot(*id),
                value: Arg::Word(text!("cell.prepared", "prepared")),
                version: None,
                state: CellState::Pending,
            });
            out.extend(keys.iter().flatten().map(|key| StateCell {
                group: text!("cell.locks", "Locks"),
                name: Arg::Key(*key),
                value: ballot(*id),
                version: None,
                state: CellState::Pending,
            }));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const X: Key = Key(0);
    const Y: Key = Key(1);

    fn shard(place: u8) -> Shard {
        let heads = [NodeId(0), NodeId(3), NodeId(0), NodeId(0)];
        Shard::new(ShardPlacement { place, count: 2, nodes: NodeSet::EMPTY, heads })
    }

    fn command(seq: u32, op: Op) -> Command {
        Command { request: RequestId { client: ClientId(2), seq }, op }
    }

    fn pair(seq: u32, a: Key, b: Key) -> Command {
        command(seq, Op::Pair { a, b, value: Value(seq) })
    }

    fn end(of: &Command, commit: bool) -> Command {
        let tx = shard(0).placement.number(of).expect("over two shards");
        Command { op: Op::End { tx, commit, suspects: false }, ..Command::NOOP }
    }

    #[test]
    fn a_number_tells_the_request_and_the_coordinator() {
        let partition = shard(0).placement;
        for (seq, client) in [(1, 0), (1, 63), (2, 0), (RequestId::SEQ_MAX, 63)] {
            let request = RequestId { client: ClientId(client), seq };
            let op = Op::Pair { a: Y, b: X, value: Value(0) };
            let tx = partition.number(&Command { request, op }).expect("a number");
            assert_eq!((ShardPlacement::request(tx), partition.coordinator(tx)), (request, Some(1)));
        }
        assert_eq!(partition.number(&pair(RequestId::SEQ_MAX + 1, X, Y)), None);
        assert_eq!(partition.number(&pair(1, X, Key(2))), None, "one shard is enough");
    }

    #[test]
    fn what_is_prepared_is_locked_until_it_ends() {
        for commit in [true, false] {
            let (mut shard, first, second) = (shard(1), pair(1, X, Y), pair(2, X, Y));
            assert_eq!(shard.apply(&first), Outcome::Done);
            assert_eq!((shard.get(Y), shard.prepared().len()), (None, 1));
            assert_eq!(shard.apply(&second), Outcome::Refused, "the lock is taken");
            assert_eq!(shard.apply(&command(3, Op::Write { key: Y, value: Value(9) })), Outcome::Refused);
            shard.apply(&end(&first, commit));
            assert_eq!((shard.get(Y), shard.prepared()), (commit.then_some(Value(1)), &[][..]));
            shard.apply(&end(&first, !commit));
            assert_eq!(shard.outcome(shard.placement.number(&first).expect("one")), Some(commit));
            assert_eq!(shard.apply(&first), if commit { Outcome::Done } else { Outcome::Refused });
            assert!(shard.prepared().is_empty(), "it is not prepared twice");
        }
    }

    #[test]
    fn at_the_coordinator_the_first_word_counts() {
        let (mut shard, first, second) = (shard(0), pair(1, X, Y), pair(2, X, Y));
        assert_eq!(shard.apply(&first), Outcome::Done);
        shard.apply(&end(&first, false));
        assert_eq!(
            (shard.get(X), shard.answer(first.request, first.op)),
            (Some(Value(1)), Some(Outcome::Done))
        );
        shard.apply(&end(&second, false));
        assert_eq!(shard.apply(&second), Outcome::Refused, "it came too late");
        assert_eq!(shard.get(X), Some(Value(1)));
    }

    #[test]
    fn a_pair_of_one_shard_needs_no_other() {
        let mut shard = shard(0);
        assert_eq!(shard.apply(&pair(1, X, Key(2))), Outcome::Done);
        assert_eq!((shard.get(X), shard.get(Key(2))), (Some(Value(1)), Some(Value(1))));
        let cas = Op::Cas { key: X, expect: Value(0), value: Value(4) };
        assert_eq!(shard.apply(&command(2, cas)), Outcome::Differs);
        assert_eq!(shard.answer(command(2, cas).request, cas), Some(Outcome::Differs));
    }
}
