//! Configuration changes (new weights and quorum thresholds), made one at a time using joint consensus (§6).
//!
//! A log entry identifies the next configuration. It takes effect on a server as soon as it is in that server's
//! log, committed or not, and is reverted if it is truncated. After the first entry, decisions need quorums of both
//! the old and the new configuration. Once that entry is committed, the leader appends a second entry, after which
//! the new configuration is sufficient.

use super::{Config, Durable, Leader, Server, Turn, Why};
use crate::model::{Command, Entry, InForce, Index, LocalTime, NodeId, Op, Outcome, RequestId, Span};
use crate::quorum::Rule;
use std::ops::ControlFlow::{self, Break, Continue};

/// How long a configuration change waits for a learner to catch up, in election timeouts. The dissertation waits
/// for the same number of rounds.
const TIMEOUTS_MAX: u64 = 10;

/// Returns the number of the configuration that `op` requests, or `None` if it is not a configuration change.
///
/// Configuration 0 is the initial configuration, and planned configurations are numbered from 1. However,
/// `Op::Reweigh` numbers the planned configurations from 0. Only this function and [`config_change_op`] convert
/// between the two schemes.
pub(super) const fn changes_to(op: Op) -> Option<u8> {
    if let Op::Reweigh { to } = op { Some(to.saturating_add(1)) } else { None }
}

/// Returns the client operation that switches the cluster to one of the scenario's planned configurations, which
/// are numbered from 1.
const fn change_to(configuration: u8) -> Op {
    Op::Reweigh { to: configuration - 1 }
}

/// The cluster configurations (weights and quorum thresholds) recorded in a server's log, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Members {
    steps: Vec<Step>,
}

/// A configuration recorded in the log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Step {
    /// The log index at which the configuration takes effect, or 0 for the initial configuration.
    pub index: Index,
    /// The active configuration and, during joint consensus, the next configuration.
    pub in_force: InForce,
    /// The client request that caused the change.
    pub request: RequestId,
}

/// A requested configuration change that has not completed yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Wanted {
    /// The client's request.
    pub id: RequestId,
    /// The number of the target configuration, counting from 1.
    pub to: u8,
    /// The index that learners must reach before they become voters, and the time at which the wait began. The
    /// index is the commit index from when the change could first have started.
    pub goal: Option<(Index, LocalTime)>,
}

impl Members {
    /// Rebuilds the configuration history from the snapshot and the log.
    pub(super) fn read(durable: &Durable, config: &Config) -> Self {
        let mut members = Self::default();
        if config.changes == 0 {
            return members;
        }
        if let Some(snapshot) = &durable.snapshot {
            members.steps.push(snapshot.members);
        }
        let first = durable.log.first_index();
        for (index, entry) in first.onward().zip(durable.log.iter_from(first)) {
            members.note(config, index, entry);
        }
        members
    }

    /// The last configuration, which the server uses whether it is committed or not.
    pub(super) fn latest(&self) -> Step {
        self.steps.last().copied().unwrap_or_default()
    }

    /// Returns the configuration at `index` and all later configurations that may replace it.
    fn possible_from(&self, index: Index) -> impl Iterator<Item = Step> + '_ {
        let later = self.steps.iter().copied().filter(move |step| step.index > index);
        [self.at(index)].into_iter().chain(later)
    }

    /// Returns the cluster configuration that is in effect at a log index.
    pub(super) fn at(&self, index: Index) -> Step {
        self.steps.iter().rev().find(|step| step.index <= index).copied().unwrap_or_default()
    }

    /// Records the configuration in a new log entry, if any. Returns whether the entry changes the configuration.
    pub(super) fn note(&mut self, config: &Config, index: Index, entry: &Entry) -> bool {
        let Command { request, op } = entry.command;
        let Some(to) = changes_to(op) else { return false };
        let InForce { now, next } = self.latest().in_force;
        let in_force = match next {
            _ if to > config.changes => return false,
            Some(next) if next == to => InForce { now: to, next: None },
            Some(_) => return false,
            None if config.at_once(now, to) => InForce { now: to, next: None },
            None => InForce { now, next: Some(to) },
        };
        self.steps.push(Step { index, in_force, request });
        true
    }

    /// Forgets the configurations after an index. Returns whether there were any.
    pub(super) fn truncate(&mut self, last: Index) -> bool {
        let before = self.steps.len();
        self.steps.retain(|step| step.index <= last);
        self.steps.len() < before
    }

    /// Forgets the configurations that a snapshot up to an index makes unnecessary.
    pub(super) fn compact(&mut self, through: Index) {
        let old = self.steps.iter().filter(|step| step.index <= through).count();
        self.steps.drain(..old.saturating_sub(1));
    }
}

impl Server {
    /// Returns the quorum rule of the latest configuration in the server's log.
    pub(super) fn rule<'a>(&self, config: &'a Config) -> &'a Rule {
        config.in_force(self.members.latest().in_force)
    }

    /// Returns whether the server is a voter in the last configuration known to be committed, or in any later
    /// configuration in its log. A removed server may be needed as leader until it knows that its removal is
    /// committed (dissertation §4.2.2). A non-voter is a learner, which receives the log but never stands for
    /// election.
    pub(super) fn is_voter(&self, config: &Config) -> bool {
        let mut possible = self.members.possible_from(self.commit);
        possible.any(|step| config.in_force(step.in_force).voters().contains(self.me))
    }

    /// Whether an entry of the server's own term is committed. Before that, a leader cannot know all
    /// committed entries.
    pub(super) fn has_own_commit(&self) -> bool {
        self.commit > Index(0) && self.durable.log.term(self.commit) == Some(self.term())
    }

    /// Applies any configuration changes in the leader's entries, starting at index `first`.
    pub(super) fn take_up_changes(&mut self, turn: &mut Turn<'_>, leader: NodeId, first: Index) {
        if turn.config.changes == 0 {
            return;
        }
        let Self { durable, members, .. } = self;
        for (index, entry) in first.onward().zip(durable.log.iter_from(first)) {
            if members.note(turn.config, index, entry) {
                let InForce { now, next } = members.latest().in_force;
                turn.because(match next {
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
    pub(super) fn on_reweigh(&mut self, server: &mut Server, turn: &mut Turn<'_>, id: RequestId, to: u8) {
        if let Some((why, outcome)) = self.answers_at_once(server, turn.config, id, to) {
            turn.because(why);
            turn.reply(id, outcome);
            return;
        }
        // A new change displaces a waiting change, so that a learner that never catches up cannot block all later
        // changes (dissertation §4.2.1). A retried change keeps its original start time, so two changes cannot
        // displace each other forever.
        if let Some(earlier) = self.wanted.take_if(|earlier| earlier.to != to) {
            turn.because(Why::GiveWay { to: earlier.to.into(), other: to.into() });
            turn.reply(earlier.id, Outcome::Redirect(None));
            self.gave_way.insert(earlier.id, earlier);
        }
        let waited = self.wanted.or_else(|| self.gave_way.remove(&id));
        self.wanted = Some(Wanted { id, to, goal: waited.and_then(|waited| waited.goal) });
        let Step { index, in_force, .. } = server.members.latest();
        if in_force.next == Some(to) || in_force.now == to {
            turn.because(Why::AwaitChange { to: to.into(), index });
            return;
        }
        let patience = Span(TIMEOUTS_MAX * turn.config.set.election.least.0);
        match self.lacks_for_change(server, turn, to) {
            None => self.begin_change(server, turn, id, to),
            Some(Why::AwaitLearner { learner, .. }) if self.has_waited(turn.now, patience) => {
                // The learner is down, or too slow to catch up (dissertation §4.2.1).
                self.wanted = None;
                self.given_up.insert(id, learner);
                turn.because(Why::GiveUpLearner { to: to.into(), learner });
                turn.reply(id, Outcome::Refused);
            }
            Some(why) => turn.because(why),
        }
    }

    /// Returns an immediate reply to a change request, or `None` if the change should start or wait.
    fn answers_at_once(
        &self,
        server: &Server,
        config: &Config,
        id: RequestId,
        to: u8,
    ) -> Option<(Why, Outcome)> {
        let Step { index, in_force, .. } = server.members.latest();
        let InForce { now, next } = in_force;
        let (change, committed) = (u32::from(to), index <= server.commit);
        if to > config.changes {
            return Some((Why::RefuseChange { to: change }, Outcome::Refused));
        }
        if in_force == (InForce { now: to, next: None }) && committed || server.machine.has_applied(id) {
            return Some((Why::ChangeIsMade { to: change }, Outcome::Done));
        }
        if let Some(learner) = self.given_up.get(&id) {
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
    fn has_waited(&self, now: LocalTime, patience: Span) -> bool {
        let goal = self.wanted.and_then(|wanted| wanted.goal);
        goal.is_some_and(|(_, since)| now >= since + patience)
    }

    /// Returns the reason why a configuration change cannot begin yet, if any.
    fn lacks_for_change(&mut self, server: &Server, turn: &Turn<'_>, to: u8) -> Option<Why> {
        if turn.config.flaws.early_change {
            return None;
        }
        if !server.has_own_commit() || server.members.latest().index > server.commit {
            return Some(Why::AwaitOwnCommit { to: to.into(), term: server.term() });
        }
        // Learners need the log before they get a vote (dissertation §4.2.1).
        let target = turn.config.in_force(InForce { now: to, next: None });
        let new = target.voters().minus(server.rule(turn.config).voters());
        let (commit, _) = *self.wanted.as_mut()?.goal.get_or_insert((server.commit, turn.now));
        let learner = new.iter().find(|node| self.matched(*node) < commit)?;
        Some(Why::AwaitLearner { to: to.into(), learner, matched: self.matched(learner), commit })
    }

    /// Begins the pending configuration change if nothing blocks it.
    pub(super) fn maybe_begin_change(&mut self, server: &mut Server, turn: &mut Turn<'_>) {
        let InForce { now, next } = server.members.latest().in_force;
        if let Some(Wanted { id, to, .. }) = self.wanted
            && next.is_none()
            && now != to
            && self.lacks_for_change(server, turn, to).is_none()
        {
            self.begin_change(server, turn, id, to);
        }
    }

    fn begin_change(&mut self, server: &mut Server, turn: &mut Turn<'_>, request: RequestId, to: u8) {
        let (change, flaws) = (u32::from(to), &turn.config.flaws);
        let (index, term) = (server.durable.log.last_index() + 1, server.term());
        let InForce { now, .. } = server.members.latest().in_force;
        turn.because(if !turn.config.at_once(now, to) {
            Why::BeginJoint { to: change, index, term }
        } else if flaws.early_change && !server.has_own_commit() {
            Why::BeginTooEarly { to: change, index, term }
        } else if flaws.single_step {
            Why::BeginBlindly { to: change, index, term }
        } else {
            Why::BeginAtOnce { to: change, index, term }
        });
        self.append(server, turn, Command { request, op: change_to(to) });
    }

    /// Advances a configuration change once its log entry is committed. Returns `Break` if the leader must step
    /// down because it is no longer a voter.
    pub(super) fn on_committed(&mut self, server: &mut Server, turn: &mut Turn<'_>) -> ControlFlow<()> {
        let Step { index, in_force: InForce { now, next }, request } = server.members.latest();
        if index > Index(0) && index <= server.commit {
            if let Some(to) = next {
                let next = server.durable.log.last_index() + 1;
                turn.because(Why::FinishJoint { to: to.into(), index, next });
                self.append(server, turn, Command { request, op: change_to(to) });
                return Continue(());
            }
            if let Some(Wanted { id, to, .. }) = self.wanted.take_if(|wanted| wanted.to == now) {
                turn.because(Why::FinishChange { to: to.into(), index });
                turn.reply(id, Outcome::Done);
            }
            if !server.is_voter(turn.config) {
                // The leader has completed the change, without a vote of its own (§6).
                turn.because(Why::LeaveOffice { term: server.term(), to: now.into() });
                // Other servers that have lost their vote must learn that now. Otherwise they would stand for
                // election next.
                self.beat(server, turn);
                return Break(());
            }
        }
        self.maybe_begin_change(server, turn);
        Continue(())
    }
}
