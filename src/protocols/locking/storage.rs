//! The storage server that the lock protects. It is the only node that knows the true order of accesses.

use super::messages::{Open, Opened, Refused, Stored, Write};
use super::{Disk, LockDiskWrite, Locking, LockingConfig, Why, write};
use crate::model::{Key, NodeId, Op, Outcome, ResourceAccess, StepContext, Value};

/// The storage server's message handlers. All of its state is on disk.
#[derive(Clone, Copy, Debug)]
pub struct Storage;

impl Storage {
    /// Handles the read that begins a client's critical section, or a read without a lock.
    pub(crate) fn on_open<P: Locking>(
        disk: &mut Disk,
        config: &LockingConfig,
        from: NodeId,
        ask: &Open,
        ctx: &mut StepContext<'_, P>,
    ) {
        let Open { key, token, request } = *ask;
        if token == 0 {
            ctx.because(Why::ReadOnly { from });
        } else if !Self::check_fencing_token(disk, config, from, key, token, ctx) {
            return;
        } else {
            let access = Self::new_access_record(disk, key, from, token, false);
            write(disk, LockDiskWrite::Access(access), ctx);
        }
        // The kind of the command does not matter here: only the earlier answer to the request is needed.
        let before = disk.store.answer(request, Op::Write { key, value: Value::default() });
        ctx.send(from, P::say(Opened { token, request, value: disk.store.get(key), before }.into()));
    }

    /// Handles a client's write by checking its token, executing it at most once and replying.
    pub(crate) fn on_write<P: Locking>(
        disk: &mut Disk,
        config: &LockingConfig,
        from: NodeId,
        ask: &Write,
        ctx: &mut StepContext<'_, P>,
    ) {
        let Write { token, command } = *ask;
        let request = command.request;
        let key = command.op.key().unwrap_or_default();
        let outcome = if let Some(before) = disk.store.answer(request, command.op) {
            // The request was already carried out, so it gets the same answer, however late it arrives.
            ctx.because(Why::StoredBefore { from, token });
            before
        } else if !Self::check_fencing_token(disk, config, from, key, token, ctx) {
            return;
        } else {
            let version = disk.store.version();
            let access = Self::new_access_record(disk, key, from, token, true);
            write(disk, LockDiskWrite::Store(access, command), ctx);
            P::stored(disk, command, ctx);
            if disk.store.version() == version { Outcome::Differs } else { Outcome::Done }
        };
        ctx.send(from, P::say(Stored { token, request, outcome }.into()));
    }

    /// Returns whether a client may use `token`. With fencing, a token below the highest one seen is rejected and
    /// the client is notified.
    fn check_fencing_token<P: Locking>(
        disk: &Disk,
        config: &LockingConfig,
        from: NodeId,
        key: Key,
        token: u32,
        ctx: &mut StepContext<'_, P>,
    ) -> bool {
        let highest = disk.highest.get(&key).copied().unwrap_or(0);
        let old = token < highest;
        if old && config.fencing {
            ctx.because(Why::RefuseToken { from, token, highest });
            ctx.send(from, P::say(Refused { token, highest }.into()));
            return false;
        }
        ctx.because(match old {
            true if P::ORDERED => Why::LetOld { from, token, highest },
            true | false => Why::Let { from, token },
        });
        true
    }

    fn new_access_record(disk: &Disk, key: Key, by: NodeId, token: u32, writes: bool) -> ResourceAccess {
        let count = disk.accesses().saturating_add(1);
        ResourceAccess { count, key, by, token, writes }
    }
}
