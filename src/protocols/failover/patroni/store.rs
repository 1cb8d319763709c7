//! The etcd store, which holds the lease and the sync key and tracks which members are alive.

use super::spec::{Acquire, Message, Renew, Timer, View, Why};
use super::{EtcdKeys, StepContext};
use crate::failover::disk::{Disk, Write};
use crate::failover::shipping::Shared;
use crate::model::{Ballot, Index, LocalTime, NodeId, NodeSet};

/// The single node that represents the etcd cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct EtcdStore {
    disk: Disk<EtcdKeys>,
    /// The time of each member's last request.
    last_heard_at: Vec<LocalTime>,
}

impl EtcdStore {
    pub(crate) fn boot(mut disk: Disk<EtcdKeys>, ctx: &mut StepContext<'_>) -> Self {
        ctx.because(Shared::Start { last: Index(0) });
        if disk.record.revision == 0 {
            ctx.persist(&mut disk, Write::Record(EtcdKeys::initial(ctx.config)));
        }
        if disk.record.is_leased {
            ctx.set_timer(Timer::Lease, ctx.config.settings.ttl);
        }
        Self { disk, last_heard_at: vec![ctx.now; ctx.config.servers.len()] }
    }

    pub(crate) const fn keys(&self) -> EtcdKeys {
        self.disk.record
    }

    pub(crate) fn on_timer(&mut self, ctx: &mut StepContext<'_>, timer: Timer) {
        match self.keys().leader().filter(|_| timer == Timer::Lease) {
            // Each standby finds out in its next loop.
            Some(leader) => {
                self.end_lease(ctx, leader, self.keys().leader_wal_position, NodeSet::only(leader))
            }
            None => ctx.because(Shared::IgnoredTimer {}),
        }
    }

    pub(crate) fn on_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: Message) {
        let keys = self.keys();
        let leads = keys.leader() == Some(from);
        self.last_heard_at[from.index()] = ctx.now;
        match message {
            Message::Renew(renew) if leads => self.on_renew(ctx, from, &renew),
            Message::Acquire(request) if request.revision == keys.revision && (leads || !keys.is_leased) => {
                self.on_acquire(ctx, from, &request);
            }
            Message::Release(release) if leads && release.epoch == keys.epoch => {
                self.end_lease(ctx, from, release.position, ctx.config.servers)
            }
            Message::Failover(_) if leads && keys.failover_candidate.is_some() => {
                ctx.because(Why::ShowKeys { to: from });
                self.publish_keys(ctx, EtcdKeys { failover_candidate: None, ..keys }, ctx.config.servers);
            }
            Message::Failover(_) if !leads => {
                ctx.because(Why::NameCandidate { candidate: from });
                self.publish_keys(
                    ctx,
                    EtcdKeys { failover_candidate: Some(from), ..keys },
                    ctx.config.servers,
                );
            }
            Message::Poll(_)
            | Message::Renew(_)
            | Message::Acquire(_)
            | Message::Release(_)
            | Message::Failover(_) => {
                ctx.because(Why::ShowKeys { to: from });
                ctx.send(from, View { keys, renewed: None, is_granted: false });
            }
            Message::View(_)
            | Message::Probe(_)
            | Message::Status(_)
            | Message::Failsafe(_)
            | Message::FailsafeSeen(_)
            | Message::Shipping(_) => ctx.because(Shared::Late { from }),
        }
    }

    fn on_renew(&mut self, ctx: &mut StepContext<'_>, leader: NodeId, renew: &Renew) {
        let is_there = |node: &NodeId| ctx.now - self.last_heard_at[node.index()] <= ctx.config.settings.ttl;
        let members = ctx.config.servers.iter().filter(is_there).collect();
        let keys = EtcdKeys { leader_wal_position: renew.position, members, ..self.keys() };
        ctx.because(Why::RenewLease { leader });
        ctx.set_timer(Timer::Lease, ctx.config.settings.ttl);
        if let Some(sync_standbys) = renew.standbys.filter(|_| renew.revision == keys.revision) {
            ctx.because(Why::RecordStandbys { count: sync_standbys.len() as u32 });
            self.publish_keys(ctx, EtcdKeys { sync_standbys, ..keys }, NodeSet::EMPTY);
        } else if keys != self.keys() {
            ctx.persist(&mut self.disk, Write::Record(keys));
        }
        ctx.send(leader, View { keys: self.keys(), renewed: Some(renew.sent), is_granted: false });
    }

    fn on_acquire(&mut self, ctx: &mut StepContext<'_>, leader: NodeId, request: &Acquire) {
        // The first primary starts on the first timeline, which nobody has written on.
        let epoch = Ballot::new(self.keys().epoch.round() + u32::from(self.keys().revision > 1), leader);
        let keys = EtcdKeys {
            epoch,
            is_leased: true,
            sync_standbys: NodeSet::EMPTY,
            failover_candidate: None,
            ..self.keys()
        };
        ctx.because(Why::GrantLease { leader, epoch });
        ctx.set_timer(Timer::Lease, ctx.config.settings.ttl);
        self.publish_keys(
            ctx,
            EtcdKeys { leader_wal_position: request.position, ..keys },
            ctx.config.other_servers(leader),
        );
        ctx.send(leader, View { keys: self.keys(), renewed: Some(request.sent), is_granted: true });
    }

    fn end_lease(
        &mut self,
        ctx: &mut StepContext<'_>,
        leader: NodeId,
        leader_wal_position: u64,
        watchers: NodeSet,
    ) {
        ctx.because(Why::EndLease { leader });
        ctx.cancel_timer(Timer::Lease);
        self.publish_keys(ctx, EtcdKeys { is_leased: false, leader_wal_position, ..self.keys() }, watchers);
    }

    /// Persists the next revision of the keys and notifies `watchers`.
    fn publish_keys(&mut self, ctx: &mut StepContext<'_>, keys: EtcdKeys, watchers: NodeSet) {
        let keys = EtcdKeys { revision: keys.revision + 1, ..keys };
        ctx.persist(&mut self.disk, Write::Record(keys));
        ctx.broadcast(watchers, View { keys, renewed: None, is_granted: false });
    }
}
