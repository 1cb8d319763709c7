//! Configuration changes (new weights and quorum thresholds), made one at a time using joint consensus (§6).
//!
//! A log entry identifies the next configuration. It takes effect on a server as soon as it is in that server's
//! log, committed or not, and is reverted if it is truncated. After the first entry, decisions need quorums of both
//! the old and the new configuration. Once that entry is committed, the leader appends a second entry, after which
//! the new configuration is sufficient.
//!
//! A learner gets a vote only if it has caught up and is available (dissertation §4.2.1). Its match index alone, which
//! etcd's `isLearnerReady` compares, stays current in an idle cluster even if the learner is down. So the learner must
//! also have replied within the last election timeout, which is the dissertation's limit for the last round.

use super::{Config, Durable, Leader, Server, StepContext, Why};
use crate::model::{
    ActiveConfiguration, Command, Entry, Index, LocalTime, NodeId, Op, Outcome, RequestId, Span,
};
use crate::quorum::Rule;
use std::ops::ControlFlow::{self, Break, Continue};

/// How long a configuration change waits for a learner to catch up, in election timeouts. The dissertation waits
/// for the same number of rounds.
const LEARNER_WAIT_TIMEOUTS_MAX: u64 = 10;

/// Returns the number of the configuration that `op` requests, or `None` if it is not a configuration change.
///
/// Configuration 0 is the initial configuration, and planned configurations are numbered from 1. However,
/// `Op::Reweigh` numbers the planned configurations from 0. Only this function and [`config_change_op`] convert
/// between the two schemes.
pub(super) const fn target_config(op: Op) -> Option<u8> {
    if let Op::Reweigh { to } = op { Some(to.saturating_add(1)) } else { None }
}

/// Returns the client operation that switches the cluster to one of the scenario's planned configurations, which
/// are numbered from 1.
const fn config_change_op(configuration: u8) -> Op {
    Op::Reweigh { to: configuration - 1 }
}

/// The cluster configurations (weights and quorum thresholds) recorded in a server's log, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct ConfigHistory {
    entries: Vec<LoggedConfig>,
}

/// A configuration recorded in the log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct LoggedConfig {
    /// The log index at which the configuration takes effect, or 0 for the initial configuration.
    pub index: Index,
    /// The active configuration and, during joint consensus, the next configuration.
    pub in_force: ActiveConfiguration,
    /// The client request that caused the change.
    pub request: RequestId,
}

/// A requested configuration change that has not completed yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct PendingConfigChange {
    /// The client's request.
    pub id: RequestId,
    /// The number of the target configuration, counting from 1.
    pub target: u8,
    /// The index that learners must reach before they become voters, and the time at which the wait began. The
    /// index is the commit index from when the change could first have started.
    pub catch_up_goal: Option<(Index, LocalTime)>,
}

impl ConfigHistory {
    /// Rebuilds the configuration history from the snapshot and the log.
    pub(super) fn from_durable(durable: &Durable, config: &Config) -> Self {
        let mut members = Self::default();
        if config.changes == 0 {
            return members;
        }
        if let Some(snapshot) = &durable.snapshot {
            members.entries.push(snapshot.members);
        }
        let first = durable.log.first_index();
        for (index, entry) in first.onward().zip(durable.log.iter_from(first)) {
            members.record_entry(config, index, entry);
        }
        members
    }

    /// The last configuration, which the server uses whether it is committed or not.
    pub(super) fn latest(&self) -> LoggedConfig {
        self.entries.last().copied().unwrap_or_default()
    }

    /// Returns the configuration at `index` and all later configurations that may replace it.
    fn configs_from(&self, index: Index) -> impl Iterator<Item = LoggedConfig> + '_ {
        let later = self.entries.iter().copied().filter(move |step| step.index > index);
        [self.config_at(index)].into_iter().chain(later)
    }

    /// Returns the cluster configuration that is in effect at a log index.
    pub(super) fn config_at(&self, index: Index) -> LoggedConfig {
        self.entries.iter().rev().find(|step| step.index <= index).copied().unwrap_or_default()
    }

    /// Records the configuration in a new log entry, if any. Returns whether the entry changes the configuration.
    pub(super) fn record_entry(&mut self, config: &Config, index: Index, entry: &Entry) -> bool {
        let Command { request, op } = entry.command;
        let Some(to) = target_config(op) else { return false };
        let ActiveConfiguration { now, next } = self.latest().in_force;
        let in_force = match next {
            _ if to > config.changes => return false,
            Some(next) if next == to => ActiveConfiguration { now: to, next: None },
            Some(_) => return false,
            None if config.is_single_step_change(now, to) => ActiveConfiguration { now: to, next: None },
            None => ActiveConfiguration { now, next: Some(to) },
        };
        self.entries.push(LoggedConfig { index, in_force, request });
        true
    }

    /// Forgets the configurations after an index. Returns whether there were any.
    pub(super) fn truncate(&mut self, last: Index) -> bool {
        let before = self.entries.len();
        self.entries.retain(|step| step.index <= last);
        self.entries.len() < before
    }

    /// Forgets the configurations that a snapshot up to an index makes unnecessary.
    pub(super) fn compact(&mut self, through: Index) {
        let old = self.entries.iter().filter(|step| step.index <= through).count();
        self.entries.drain(..old.saturating_sub(1));
    }
}

impl Server {
    /// Returns the quorum rule of the latest configuration in the server's log.
    pub(super) fn quorum_rule<'a>(&self, config: &'a Config) -> &'a Rule {
        config.in_force(self.config_history.latest().in_force)
    }

    /// Returns whether the server is a voter in the last configuration known to be committed, or in any later
    /// configuration in its log. A removed server may be needed as leader until it knows that its removal is
    /// committed (dissertation §4.2.2). A non-voter is a learner, which receives the log but never stands for
    /// election.
    pub(super) fn is_voter(&self, config: &Config) -> bool {
        let mut possible = self.config_history.configs_from(self.commit_index);
        possible.any(|step| config.in_force(step.in_force).voters().contains(self.me))
    }

    /// Whether an entry of the server's own term is committed. Before that, a leader cannot know all
    /// committed entries.
    pub(super) fn has_committed_in_term(&self) -> bool {
        self.commit_index > Index(0) && self.durable.log.term(self.commit_index) == Some(self.term())
    }

    /// Applies any configuration changes in the leader's entries, starting at index `first`.
    pub(super) fn apply_config_changes(&mut self, ctx: &mut StepContext<'_>, leader: NodeId, first: Index) {
        if ctx.config.changes == 0 {
            return;
        }
        let Self { durable, config_history, .. } = self;
        for (index, entry) in first.onward().zip(durable.log.iter_from(first)) {
            if config_history.record_entry(ctx.config, index, entry) {
                let ActiveConfiguration { now, next } = config_history.latest().in_force;
                ctx.because(match next {
                    Some(to) => Why::TakeUpJoint { to: to.into(), index, leader },
                    None => Why::TakeUpChange { to: now.into(), index, leader },
                });
            }
        }
    }
}

impl Leader {
    /// Handles a client's request to switch to the planned cluster configuration numbered `target`. The change
    /// starts, waits or is answered immediately.
    pub(super) fn on_config_change_request(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        id: RequestId,
        target: u8,
    ) {
        if let Some((why, outcome)) = self.immediate_change_reply(server, ctx.config, id, target) {
            ctx.because(why);
            ctx.reply(id, outcome);
            return;
        }
        // A new change displaces a waiting change, so that a learner that never catches up cannot block all later
        // changes (dissertation §4.2.1). A retried change keeps its original start time, so two changes cannot
        // displace each other forever.
        if let Some(earlier) = self.pending_change.take_if(|earlier| earlier.target != target) {
            ctx.because(Why::GiveWay { to: earlier.target.into(), other: target.into() });
            ctx.reply(earlier.id, Outcome::Redirect(None));
            self.displaced_changes.insert(earlier.id, earlier);
        }
        let waited = self.pending_change.or_else(|| self.displaced_changes.remove(&id));
        self.pending_change = Some(PendingConfigChange {
            id,
            target,
            catch_up_goal: waited.and_then(|waited| waited.catch_up_goal),
        });
        let LoggedConfig { index, in_force, .. } = server.config_history.latest();
        if in_force.next == Some(target) || in_force.now == target {
            ctx.because(Why::AwaitChange { to: target.into(), index });
            return;
        }
        let timeout = Span(LEARNER_WAIT_TIMEOUTS_MAX * ctx.config.set.election.least.0);
        match self.change_blocker(server, ctx, target) {
            None => self.begin_change(server, ctx, id, target),
            Some(Why::AwaitLearner { learner, .. }) if self.has_catch_up_timed_out(ctx.now, timeout) => {
                // The learner is down, or too slow to catch up (dissertation §4.2.1).
                self.pending_change = None;
                self.rejected_changes.insert(id, learner);
                ctx.because(Why::GiveUpLearner { to: target.into(), learner });
                ctx.reply(id, Outcome::Refused);
            }
            Some(why) => ctx.because(why),
        }
    }

    /// Returns an immediate reply to a change request, or `None` if the change should start or wait.
    fn immediate_change_reply(
        &self,
        server: &Server,
        config: &Config,
        id: RequestId,
        to: u8,
    ) -> Option<(Why, Outcome)> {
        let LoggedConfig { index, in_force, .. } = server.config_history.latest();
        let ActiveConfiguration { now, next } = in_force;
        let (change, committed) = (u32::from(to), index <= server.commit_index);
        if to > config.changes {
            return Some((Why::RefuseChange { to: change }, Outcome::Refused));
        }
        if in_force == (ActiveConfiguration { now: to, next: None }) && committed
            || server.machine.has_applied(id)
        {
            return Some((Why::ChangeIsMade { to: change }, Outcome::Done));
        }
        if let Some(learner) = self.rejected_changes.get(&id) {
            return Some((Why::GiveUpLearner { to: change, learner: *learner }, Outcome::Refused));
        }
        // Only one change is possible at a time: the client has to ask again when the other one is complete.
        let under_way = next.is_some() || !committed;
        (under_way && next.unwrap_or(now) != to).then(|| {
            let under_way = next.unwrap_or(0).max(now).into();
            (Why::OneChangeAtATime { to: change, under_way }, Outcome::Redirect(None))
        })
    }

    /// Returns whether the pending change has waited at least `timeout` for its learners.
    fn has_catch_up_timed_out(&self, now: LocalTime, timeout: Span) -> bool {
        let goal = self.pending_change.and_then(|pending| pending.catch_up_goal);
        goal.is_some_and(|(_, since)| now >= since + timeout)
    }

    /// Returns the reason why a configuration change cannot begin yet, if any.
    fn change_blocker(&mut self, server: &Server, ctx: &StepContext<'_>, to: u8) -> Option<Why> {
        if ctx.config.flaws.early_change {
            return None;
        }
        if !server.has_committed_in_term() || server.config_history.latest().index > server.commit_index {
            return Some(Why::AwaitOwnCommit { to: to.into(), term: server.term() });
        }
        // Learners need the log before they get a vote (dissertation §4.2.1).
        let target = ctx.config.in_force(ActiveConfiguration { now: to, next: None });
        let new = target.voters().minus(server.quorum_rule(ctx.config).voters());
        let (commit, _) =
            *self.pending_change.as_mut()?.catch_up_goal.get_or_insert((server.commit_index, ctx.now));
        let learner =
            new.iter().find(|node| self.match_index(*node) < commit || !self.is_available(ctx, *node))?;
        Some(Why::AwaitLearner { to: to.into(), learner, matched: self.match_index(learner), commit })
    }

    /// Returns whether a server has acknowledged an append or a heartbeat within the minimum election timeout. A time
    /// in the future does not count, because it means that the clock was set back.
    fn is_available(&self, ctx: &StepContext<'_>, node: NodeId) -> bool {
        let last_ack_at = self.last_ack_at.get(node.index()).copied().flatten();
        node == ctx.me
            || last_ack_at.is_some_and(|at| (at..at + ctx.config.set.election.least).contains(&ctx.now))
    }

    /// Records the time of a server's acknowledgement. Returns whether the server was unavailable until now.
    pub(super) fn record_ack_time(&mut self, ctx: &StepContext<'_>, from: NodeId) -> bool {
        let was_available = self.is_available(ctx, from);
        if let Some(at) = self.last_ack_at.get_mut(from.index()) {
            *at = Some(ctx.now);
        }
        !was_available
    }

    /// Begins the pending configuration change if nothing blocks it.
    pub(super) fn maybe_begin_change(&mut self, server: &mut Server, ctx: &mut StepContext<'_>) {
        let ActiveConfiguration { now, next } = server.config_history.latest().in_force;
        if let Some(PendingConfigChange { id, target, .. }) = self.pending_change
            && next.is_none()
            && now != target
            && self.change_blocker(server, ctx, target).is_none()
        {
            self.begin_change(server, ctx, id, target);
        }
    }

    fn begin_change(&mut self, server: &mut Server, ctx: &mut StepContext<'_>, request: RequestId, to: u8) {
        let (change, flaws) = (u32::from(to), &ctx.config.flaws);
        let (index, term) = (server.durable.log.last_index() + 1, server.term());
        let ActiveConfiguration { now, .. } = server.config_history.latest().in_force;
        ctx.because(if !ctx.config.is_single_step_change(now, to) {
            Why::BeginJoint { to: change, index, term }
        } else if flaws.early_change && !server.has_committed_in_term() {
            Why::BeginTooEarly { to: change, index, term }
        } else if flaws.single_step {
            Why::BeginBlindly { to: change, index, term }
        } else {
            Why::BeginAtOnce { to: change, index, term }
        });
        self.append(server, ctx, Command { request, op: config_change_op(to) });
    }

    /// Advances a configuration change once its log entry is committed. Returns `Break` if the leader must step
    /// down because it is no longer a voter.
    pub(super) fn on_committed(&mut self, server: &mut Server, ctx: &mut StepContext<'_>) -> ControlFlow<()> {
        let LoggedConfig { index, in_force: ActiveConfiguration { now, next }, request } =
            server.config_history.latest();
        if index > Index(0) && index <= server.commit_index {
            if let Some(target) = next {
                let next = server.durable.log.last_index() + 1;
                ctx.because(Why::FinishJoint { to: target.into(), index, next });
                self.append(server, ctx, Command { request, op: config_change_op(target) });
                return Continue(());
            }
            if let Some(PendingConfigChange { id, target, .. }) =
                self.pending_change.take_if(|pending| pending.target == now)
            {
                ctx.because(Why::FinishChange { to: target.into(), index });
                ctx.reply(id, Outcome::Done);
            }
            if !server.is_voter(ctx.config) {
                // The leader has completed the change, without a vote of its own (§6).
                ctx.because(Why::LeaveOffice { term: server.term(), to: now.into() });
                // Other servers that have lost their vote must learn that now. Otherwise they would stand for
                // election next.
                self.broadcast_heartbeat(server, ctx);
                return Break(());
            }
        }
        self.maybe_begin_change(server, ctx);
        Continue(())
    }
}
