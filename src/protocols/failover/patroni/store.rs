//! The etcd store, which holds the lease and the sync key and tracks which members are alive.

use super::spec::{Acquire, Message, Renew, Timer, View, Why};
use super::{Keys, Turn};
use crate::failover::disk::{Disk, Write};
use crate::failover::shipping::Shared;
use crate::model::{Ballot, Index, LocalTime, NodeId, NodeSet};

/// The single node that represents the etcd cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Store {
    disk: Disk<Keys>,
    /// The time of each member's last request.
    heard: Vec<LocalTime>,
}

impl Store {
    pub fn boot(mut disk: Disk<Keys>, turn: &mut Turn<'_>) -> Self {
        turn.because(Shared::Start { last: Index(0) });
        if disk.record.revision == 0 {
            turn.persist(&mut disk, Write::Record(Keys::first(turn.config)));
        }
        if disk.record.is_leased {
            turn.set_timer(Timer::Lease, turn.config.set.ttl);
        }
        Self { disk, heard: vec![turn.now; turn.config.servers.len()] }
    }

    pub const fn keys(&self) -> Keys {
        self.disk.record
    }

    pub fn on_timer(&mut self, turn: &mut Turn<'_>, timer: Timer) {
        match self.keys().leader().filter(|_| timer == Timer::Lease) {
            Some(leader) => self.end_lease(turn, leader, self.keys().position),
            None => turn.because(Shared::IgnoredTimer {}),
        }
    }

    pub fn on_message(&mut self, turn: &mut Turn<'_>, from: NodeId, message: Message) {
        let keys = self.keys();
        let leads = keys.leader() == Some(from);
        self.heard[from.index()] = turn.now;
        match message {
            Message::Renew(renew) if leads => self.on_renew(turn, from, &renew),
            Message::Acquire(request) if request.revision == keys.revision && (leads || !keys.is_leased) => {
                self.on_acquire(turn, from, &request);
            }
            Message::Release(release) if leads && release.epoch == keys.epoch => {
                self.end_lease(turn, from, release.position)
            }
            Message::Failover(_) if leads && keys.candidate.is_some() => {
                turn.because(Why::ShowKeys { to: from });
                self.change(turn, Keys { candidate: None, ..keys }, turn.config.servers);
            }
            Message::Failover(_) if !leads => {
                turn.because(Why::NameCandidate { candidate: from });
                self.change(turn, Keys { candidate: Some(from), ..keys }, turn.config.servers);
            }
            Message::Poll(_)
            | Message::Renew(_)
            | Message::Acquire(_)
            | Message::Release(_)
            | Message::Failover(_) => {
                turn.because(Why::ShowKeys { to: from });
                turn.send(from, View { keys, renewed: None, is_granted: false });
            }
            Message::View(_)
            | Message::Probe(_)
            | Message::Status(_)
            | Message::Failsafe(_)
            | Message::FailsafeSeen(_)
            | Message::Shipping(_) => turn.because(Shared::Late { from }),
        }
    }

    fn on_renew(&mut self, turn: &mut Turn<'_>, leader: NodeId, renew: &Renew) {
        let is_there = |node: &NodeId| turn.now - self.heard[node.index()] <= turn.config.set.ttl;
        let members = turn.config.servers.iter().filter(is_there).collect();
        let keys = Keys { position: renew.position, members, ..self.keys() };
        turn.because(Why::RenewLease { leader });
        turn.set_timer(Timer::Lease, turn.config.set.ttl);
        if let Some(standbys) = renew.standbys.filter(|_| renew.revision == keys.revision) {
            turn.because(Why::RecordStandbys { count: standbys.len() as u32 });
            self.change(turn, Keys { standbys, ..keys }, NodeSet::EMPTY);
        } else if keys != self.keys() {
            turn.persist(&mut self.disk, Write::Record(keys));
        }
        turn.send(leader, View { keys: self.keys(), renewed: Some(renew.sent), is_granted: false });
    }

    fn on_acquire(&mut self, turn: &mut Turn<'_>, leader: NodeId, request: &Acquire) {
        // The first primary starts on the first timeline, which nobody has written on.
        let epoch = Ballot::new(self.keys().epoch.round() + u32::from(self.keys().revision > 1), leader);
        let keys = Keys { epoch, is_leased: true, standbys: NodeSet::EMPTY, candidate: None, ..self.keys() };
        turn.because(Why::GrantLease { leader, epoch });
        turn.set_timer(Timer::Lease, turn.config.set.ttl);
        self.change(turn, Keys { position: request.position, ..keys }, turn.config.others(leader));
        turn.send(leader, View { keys: self.keys(), renewed: Some(request.sent), is_granted: true });
    }

    fn end_lease(&mut self, turn: &mut Turn<'_>, leader: NodeId, position: u64) {
        turn.because(Why::EndLease { leader });
        turn.cancel_timer(Timer::Lease);
        self.change(turn, Keys { is_leased: false, position, ..self.keys() }, turn.config.servers);
    }

    /// Persists the next revision of the keys and notifies `watchers`.
    fn change(&mut self, turn: &mut Turn<'_>, keys: Keys, watchers: NodeSet) {
        let keys = Keys { revision: keys.revision + 1, ..keys };
        turn.persist(&mut self.disk, Write::Record(keys));
        turn.tell(watchers, View { keys, renewed: None, is_granted: false });
    }
}
