//! The leader race: a standby compares its position with the others' before it asks for the lease.

use super::agent::Member;
use super::spec::{Failover, Mode, Probe, Set, Status, Timer, Why};
use super::{EtcdKeys, StepContext};
use crate::failover::config::Config;
use crate::failover::shipping::Shared;
use crate::model::{NodeId, NodeSet, Span};
use std::collections::BTreeMap;

/// An ongoing comparison of the members' WAL positions.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct LeaderRace {
    probed_members: NodeSet,
    answers: BTreeMap<NodeId, Status>,
}

/// The fixed timeout with which Patroni asks another member for its position. Scaled-down settings shorten it.
const PROBE_TIMEOUT: Span = Span::ms(2_000);

impl Member {
    /// Returns whether the member lags the leader's published position by more than `maximum_lag_on_failover`.
    pub(crate) fn is_far_behind(&self, config: &Config<Set>) -> bool {
        self.cached_etcd_keys().leader_wal_position.saturating_sub(self.wal_position(config))
            > config.settings.max_lag.into()
    }

    /// Stops replicating and, if this member may be promoted, starts comparing WAL positions.
    pub(crate) fn begin_race(&mut self, ctx: &mut StepContext<'_>) {
        let (keys, set, me) = (self.cached_etcd_keys(), &ctx.config.settings, ctx.me);
        self.replica.detach(ctx);
        let rivals = keys.lease_contenders(ctx.config);
        // A renewal can publish a position that a crash then loses. Whatever was flushed is still on the leader.
        let was_leader = keys.epoch.node() == me && self.replica.epoch() == keys.epoch;
        if !ctx.config.promotable().contains(me) {
            ctx.because(Why::NoFailover {});
        } else if keys.failover_candidate == Some(me) {
            self.request_lease(ctx);
        } else if !rivals.contains(me) || set.failsafe && !keys.members.contains(me) {
            ctx.because(Why::NotInKey {});
        } else if !was_leader && self.is_far_behind(ctx.config) {
            ctx.because(Why::TooFarBehind {});
        } else {
            let asked = rivals.or(keys.failover_candidate.into_iter().collect()).minus(NodeSet::only(me));
            if asked.is_empty() { self.request_lease(ctx) } else { self.probe_positions(ctx, asked) }
        }
    }

    /// Asks members for their WAL positions, unless replies are already pending. The leader uses this to check an
    /// operator's failover candidate.
    pub(crate) fn probe_positions(&mut self, ctx: &mut StepContext<'_>, probed_members: NodeSet) {
        if self.leader_race.is_none() && !probed_members.is_empty() {
            let set = &ctx.config.settings;
            ctx.because(Why::ComparePositions {});
            ctx.broadcast(probed_members, Probe { keys: self.cached_etcd_keys() });
            ctx.set_timer(Timer::Race, set.loop_wait.min(Span(set.retry_timeout.0 / 2)).min(PROBE_TIMEOUT));
            self.leader_race = Some(LeaderRace { probed_members, answers: BTreeMap::new() });
        }
    }

    /// Reports this member's WAL position. A standby stops replicating first, so that it acknowledges nothing
    /// beyond that position.
    pub(crate) fn on_probe(&mut self, ctx: &mut StepContext<'_>, from: NodeId, probe: &Probe) {
        let EtcdKeys { epoch, revision, .. } = probe.keys;
        if revision < self.cached_etcd_keys().revision || self.is_in_failsafe(ctx.now) {
            return ctx.because(Shared::Late { from });
        }
        let is_primary = self.replica.primary().is_some();
        if !is_primary && !probe.keys.is_leased {
            self.adopt_keys(ctx, probe.keys);
            self.replica.detach(ctx);
        }
        ctx.because(Why::ReportPosition { to: from });
        ctx.send(from, Status { epoch, revision, position: self.wal_position(ctx.config), is_primary });
    }

    pub(crate) fn on_status(&mut self, ctx: &mut StepContext<'_>, from: NodeId, status: Status) {
        let is_current = status.revision == self.cached_etcd_keys().revision;
        let Some(race) = self.leader_race.as_mut().filter(|_| is_current) else {
            return ctx.because(Shared::Late { from });
        };
        ctx.because(Why::CountMember { from });
        race.answers.insert(from, status);
        if race.answers.len() == race.probed_members.len() {
            ctx.cancel_timer(Timer::Race);
            self.finish_race(ctx);
        }
    }

    pub(crate) fn finish_race(&mut self, ctx: &mut StepContext<'_>) {
        let Some(LeaderRace { mut answers, .. }) = self.leader_race.take() else { return };
        let (keys, mode, own) =
            (self.cached_etcd_keys(), ctx.config.settings.mode, self.wal_position(ctx.config));
        if let Some(candidate) = keys.failover_candidate.filter(|_| keys.is_leased) {
            if answers.is_empty() {
                ctx.because(Why::CallOff { candidate });
                return ctx.broadcast(ctx.config.controllers, Failover { epoch: keys.epoch });
            }
            return self.release_lease(ctx);
        }
        // Patroni ignores a `nofailover` member, even if it is ahead, and the priority of the former leader.
        let priority = |node: NodeId| ctx.config.priorities[node.index()];
        answers.retain(|node, _| priority(*node) > 0);
        let is_preferred = |node: NodeId| node != keys.epoch.node() && priority(node) > priority(ctx.me);
        // In the synchronous modes, entries that only the old primary has were never acknowledged.
        let may_be_ahead = |node: NodeId| mode != Mode::Off && node == keys.epoch.node();
        let is_better = |(node, status): &(&NodeId, &Status)| {
            status.is_primary
                || keys.failover_candidate == Some(**node)
                || status.position > own && !may_be_ahead(**node)
                || status.position == own && is_preferred(**node)
        };
        // Any one standby may have acknowledged a write, so all others must have been compared.
        let compared = answers.values().filter(|status| status.position <= own).count();
        if let Some((node, _)) = answers.iter().find(is_better) {
            ctx.because(Why::Yield { to: *node });
        } else if mode == Mode::Quorum && !may_be_ahead(ctx.me) && compared + 1 < keys.sync_standbys.len() {
            ctx.because(Why::TooFewCompared {});
        } else {
            self.request_lease(ctx);
        }
    }
}
