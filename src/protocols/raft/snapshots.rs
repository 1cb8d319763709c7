//! Snapshots (§7): the state of the machine replaces the applied entries. A follower that needs compacted
//! entries gets the snapshot, in one piece.

use super::members::Step;
use super::{Appended, Follower, InstallSnapshot, Members, Server, Turn, Why, Write};
use crate::machines::Machine;
use crate::model::{Base, NodeId};
use std::sync::Arc;

/// The state of a server up to an index.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Snapshot {
    /// The last entry that the snapshot replaces (lastIncludedIndex, lastIncludedTerm).
    pub base: Base,
    /// The configuration as of the last included entry.
    pub members: Step,
    /// The state machine after applying the last included entry.
    pub machine: Machine,
}

impl Server {
    /// Takes a snapshot if enough entries have been applied since the last one.
    pub(super) fn maybe_snapshot(&mut self, turn: &mut Turn<'_>) {
        let (every, index) = (turn.config.set.snapshot_every, self.commit);
        let entries = index - self.durable.log.base().index;
        if every > 0
            && entries >= every
            && let Some(base) = self.durable.log.base_at(index)
        {
            let snapshot = Snapshot { base, members: self.members.at(index), machine: self.machine.clone() };
            turn.because(Why::TakeSnapshot { index, term: base.term, entries });
            self.members.compact(index);
            turn.persist(&mut self.durable, Write::Snapshot(Arc::new(snapshot)));
        }
    }
}

impl Follower {
    /// Installs the leader's snapshot, unless the follower has already committed all its entries.
    pub(super) fn on_install_snapshot(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        leader: NodeId,
        InstallSnapshot { term, snapshot }: InstallSnapshot,
    ) {
        self.hear_leader(server, turn);
        let Base { index, .. } = snapshot.base;
        if index <= server.commit {
            turn.because(Why::HaveSnapshot { leader, index, commit: server.commit });
        } else {
            let last_index = server.durable.log.last_index();
            turn.because(Why::InstallSnapshot { leader, index, last_index });
            server.machine = snapshot.machine.clone();
            server.commit = index;
            turn.persist(&mut server.durable, Write::Snapshot(snapshot));
            server.members = Members::read(&server.durable, turn.config);
        }
        turn.send(leader, Appended { term, matched: index, beat: false, round: 0 });
    }
}
