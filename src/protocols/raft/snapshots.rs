//! Snapshots (§7): the state of the machine replaces the applied entries. A follower that needs compacted
//! entries gets the snapshot, in one piece.

use super::members::LoggedConfig;
use super::{Appended, ConfigHistory, Follower, InstallSnapshot, Server, StepContext, Why, Write};
use crate::machines::Machine;
use crate::model::{LogBase, NodeId};
use std::sync::Arc;

/// The state of a server up to an index.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Snapshot {
    /// The last entry that the snapshot replaces (lastIncludedIndex, lastIncludedTerm).
    pub base: LogBase,
    /// The configuration as of the last included entry.
    pub members: LoggedConfig,
    /// The state machine after applying the last included entry.
    pub machine: Machine,
}

impl Server {
    /// Takes a snapshot if enough entries have been applied since the last one.
    pub(super) fn maybe_snapshot(&mut self, ctx: &mut StepContext<'_>) {
        let (every, index) = (ctx.config.set.snapshot_every, self.commit_index);
        let entries = index - self.durable.log.base().index;
        if every > 0
            && entries >= every
            && let Some(base) = self.durable.log.base_at(index)
        {
            let snapshot = Snapshot {
                base,
                members: self.config_history.config_at(index),
                machine: self.machine.clone(),
            };
            ctx.because(Why::TakeSnapshot { index, term: base.term, entries });
            self.config_history.compact(index);
            ctx.persist(&mut self.durable, Write::Snapshot(Arc::new(snapshot)));
        }
    }
}

impl Follower {
    /// Installs the leader's snapshot, unless the follower has already committed all its entries.
    pub(super) fn on_install_snapshot(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        leader: NodeId,
        InstallSnapshot { term, snapshot }: InstallSnapshot,
    ) {
        self.record_leader_contact(server, ctx);
        let LogBase { index, .. } = snapshot.base;
        if index <= server.commit_index {
            ctx.because(Why::HaveSnapshot { leader, index, commit: server.commit_index });
        } else {
            let last_index = server.durable.log.last_index();
            ctx.because(Why::InstallSnapshot { leader, index, last_index });
            server.machine = snapshot.machine.clone();
            server.commit_index = index;
            ctx.persist(&mut server.durable, Write::Snapshot(snapshot));
            server.config_history = ConfigHistory::from_durable(&server.durable, ctx.config);
        }
        ctx.send(leader, Appended { term, matched: index, beat: false, repeats: false, round: 0 });
    }
}
