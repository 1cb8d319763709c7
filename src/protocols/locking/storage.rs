//! The storage server that the lock protects. It is the only node that knows the true order of accesses.

use super::messages::{Open, Opened, Refused, Stored, Write};
use super::{Disk, Locking, Put, Terms, Why, write};
use crate::model::{Access, Key, NodeId, Op, Outcome, Turn, Value};

/// The storage server's message handlers. All of its state is on disk.
#[derive(Clone, Copy, Debug)]
pub struct Storage;

impl Storage {
    /// Handles the read that begins a client's critical section, or a read without a lock.
    pub fn on_open<P: Locking>(
        disk: &mut Disk,
        terms: &Terms,
        from: NodeId,
        ask: &Open,
        turn: &mut Turn<'_, P>,
    ) {
        let Open { key, token, request } = *ask;
        if token == 0 {
            turn.because(Why::ReadOnly { from });
        } else if !Self::lets(disk, terms, from, key, token, turn) {
            return;
        } else {
            let access = Self::access(disk, key, from, token, false);
            write(disk, Put::Access(access), turn);
        }
        // The kind of the command does not matter here: only the earlier answer to the request is needed.
        let before = disk.store.answer(request, Op::Write { key, value: Value::default() });
        turn.send(from, P::say(Opened { token, request, value: disk.store.get(key), before }.into()));
    }

    /// Handles a client's write by checking its token, executing it at most once and replying.
    pub fn on_write<P: Locking>(
        disk: &mut Disk,
        terms: &Terms,
        from: NodeId,
        ask: &Write,
        turn: &mut Turn<'_, P>,
    ) {
        let Write { token, command } = *ask;
        let request = command.request;
        let key = command.op.key().unwrap_or_default();
        let outcome = if let Some(before) = disk.store.answer(request, command.op) {
            // The request was already carried out, so it gets the same answer, however late it arrives.
            turn.because(Why::StoredBefore { from, token });
            before
        } else if !Self::lets(disk, terms, from, key, token, turn) {
            return;
        } else {
            let version = disk.store.version();
            let access = Self::access(disk, key, from, token, true);
            write(disk, Put::Store(access, command), turn);
            P::stored(disk, command, turn);
            if disk.store.version() == version { Outcome::Differs } else { Outcome::Done }
        };
        turn.send(from, P::say(Stored { token, request, outcome }.into()));
    }

    /// Returns whether a client may use `token`. With fencing, a token below the highest one seen is rejected and
    /// the client is notified.
    fn lets<P: Locking>(
        disk: &Disk,
        terms: &Terms,
        from: NodeId,
        key: Key,
        token: u32,
        turn: &mut Turn<'_, P>,
    ) -> bool {
        let highest = disk.highest.get(&key).copied().unwrap_or(0);
        let old = token < highest;
        if old && terms.fencing {
            turn.because(Why::RefuseToken { from, token, highest });
            turn.send(from, P::say(Refused { token, highest }.into()));
            return false;
        }
        turn.because(match old {
            true if P::ORDERED => Why::LetOld { from, token, highest },
            true | false => Why::Let { from, token },
        });
        true
    }

    fn access(disk: &Disk, key: Key, by: NodeId, token: u32, writes: bool) -> Access {
        let count = disk.accesses().saturating_add(1);
        Access { count, key, by, token, writes }
    }
}
