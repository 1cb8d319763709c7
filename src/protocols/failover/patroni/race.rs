//! The leader race: a standby compares its position with the others' before it asks for the lease.

use super::agent::Member;
use super::spec::{Failover, Mode, Probe, Set, Status, Timer, Why};
use super::{Keys, Turn};
use crate::failover::config::Config;
use crate::failover::shipping::Shared;
use crate::model::{NodeId, NodeSet, Span};
use std::collections::BTreeMap;

/// An ongoing comparison of the members' WAL positions.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Race {
    asked: NodeSet,
    answers: BTreeMap<NodeId, Status>,
}

impl Member {
    /// Returns whether the member lags the leader's published position by more than `maximum_lag_on_failover`.
    pub fn is_far_behind(&self, config: &Config<Set>) -> bool {
        self.keys().position.saturating_sub(self.position(config)) > config.set.max_lag.into()
    }

    /// Stops replicating and, if this member may be promoted, starts comparing WAL positions.
    pub fn begin_race(&mut self, turn: &mut Turn<'_>) {
        let (keys, set, me) = (self.keys(), &turn.config.set, turn.me);
        self.replica.detach(turn);
        let rivals = keys.rivals(turn.config);
        if !turn.config.promotable().contains(me) {
            turn.because(Why::NoFailover {});
        } else if keys.candidate == Some(me) {
            self.acquire(turn);
        } else if !rivals.contains(me) || set.failsafe && !keys.members.contains(me) {
            turn.because(Why::NotInKey {});
        } else if self.is_far_behind(turn.config) {
            turn.because(Why::TooFarBehind {});
        } else {
            let asked = rivals.or(keys.candidate.into_iter().collect()).minus(NodeSet::only(me));
            if asked.is_empty() { self.acquire(turn) } else { self.probe(turn, asked) }
        }
    }

    /// Asks members for their WAL positions, unless replies are already pending. The leader uses this to check an
    /// operator's failover candidate.
    pub fn probe(&mut self, turn: &mut Turn<'_>, asked: NodeSet) {
        if self.race.is_none() && !asked.is_empty() {
            let set = &turn.config.set;
            turn.because(Why::ComparePositions {});
            turn.tell(asked, Probe { keys: self.keys() });
            turn.set_timer(Timer::Race, set.loop_wait.min(Span(set.retry_timeout.0 / 2)));
            self.race = Some(Race { asked, answers: BTreeMap::new() });
        }
    }

    /// Reports this member's WAL position. A standby stops replicating first, so that it acknowledges nothing
    /// beyond that position.
    pub fn on_probe(&mut self, turn: &mut Turn<'_>, from: NodeId, probe: &Probe) {
        let Keys { epoch, revision, .. } = probe.keys;
        if revision < self.keys().revision || self.is_in_failsafe(turn.now) {
            return turn.because(Shared::Late { from });
        }
        let is_primary = self.replica.primary().is_some();
        if !is_primary && !probe.keys.is_leased {
            self.adopt(turn, probe.keys);
            self.replica.detach(turn);
        }
        turn.because(Why::ReportPosition { to: from });
        turn.send(from, Status { epoch, revision, position: self.position(turn.config), is_primary });
    }

    pub fn on_status(&mut self, turn: &mut Turn<'_>, from: NodeId, status: Status) {
        let is_current = status.revision == self.keys().revision;
        let Some(race) = self.race.as_mut().filter(|_| is_current) else {
            return turn.because(Shared::Late { from });
        };
        turn.because(Why::CountMember { from });
        race.answers.insert(from, status);
        if race.answers.len() == race.asked.len() {
            turn.cancel_timer(Timer::Race);
            self.finish_race(turn);
        }
    }

    pub fn finish_race(&mut self, turn: &mut Turn<'_>) {
        let Some(Race { mut answers, .. }) = self.race.take() else { return };
        let (keys, mode, own) = (self.keys(), turn.config.set.mode, self.position(turn.config));
        if let Some(candidate) = keys.candidate.filter(|_| keys.is_leased) {
            if answers.is_empty() {
                turn.because(Why::CallOff { candidate });
                return turn.tell(turn.config.controllers, Failover { epoch: keys.epoch });
            }
            return self.release(turn);
        }
        // Patroni ignores a `nofailover` member, even if it is ahead, and the priority of the former leader.
        let priority = |node: NodeId| turn.config.priorities[node.index()];
        answers.retain(|node, _| priority(*node) > 0);
        let is_preferred = |node: NodeId| node != keys.epoch.node() && priority(node) > priority(turn.me);
        // In the synchronous modes, entries that only the old primary has were never acknowledged.
        let may_be_ahead = |node: NodeId| mode != Mode::Off && node == keys.epoch.node();
        let is_better = |(node, status): &(&NodeId, &Status)| {
            status.is_primary
                || keys.candidate == Some(**node)
                || status.position > own && !may_be_ahead(**node)
                || status.position == own && is_preferred(**node)
        };
        // Any one standby may have acknowledged a write, so all others must have been compared.
        let compared = answers.values().filter(|status| status.position <= own).count();
        if let Some((node, _)) = answers.iter().find(is_better) {
            turn.because(Why::Yield { to: *node });
        } else if mode == Mode::Quorum && !may_be_ahead(turn.me) && compared + 1 < keys.standbys.len() {
            turn.because(Why::TooFewCompared {});
        } else {
            self.acquire(turn);
        }
    }
}
