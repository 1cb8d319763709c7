//! Fast leader election: votes are exchanged until a quorum agrees on one.
//!
//! The elected server is only likely to succeed in discovery, and no guarantee depends on the result. So
//! notifications need no connection, and a late or lost one only costs time.

use super::follower::FollowerStage;
use super::{DISCOVER, ElectionState, Epoch, Notification, Role, Server, StepContext, Timer, Why, Zab, Zxid};
use crate::model::{NodeId, NodeSet};
use std::collections::BTreeMap;
use std::ops::ControlFlow::{self, Break, Continue};

/// A vote. The greater vote wins: the later epoch, then the later last transaction, then the greater id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Vote {
    /// The last epoch that the proposed leader has entered.
    pub epoch: Epoch,
    /// The zxid of the proposed leader's last transaction.
    pub zxid: Zxid,
    /// The proposed leader.
    pub leader: NodeId,
}

/// The state of a server that is electing a leader (LOOKING in ZooKeeper). Its methods return `Break` once the
/// server's current vote is final.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Looking {
    /// The last vote of each server in this round, its own included.
    pub(super) received_votes: BTreeMap<NodeId, Vote>,
    /// The latest vote, round and state reported by each server that has finished the election.
    pub(super) finished_peers: BTreeMap<NodeId, (Vote, u32, ElectionState)>,
    /// Whether a quorum agrees with this server's vote and the server is briefly waiting in case a better vote arrives.
    pub(super) is_awaiting_better_vote: bool,
}

impl Zab {
    /// Leaves the current role and starts a new election round.
    pub(super) fn become_looking(&mut self, ctx: &mut StepContext<'_>) {
        let Self { server, role } = self;
        if let Role::Follower(follower) = role {
            follower.flush_deferred_writes(server, ctx);
        }
        if !matches!(role, Role::Looking(_)) {
            ctx.cancel_timer(Timer::Contact);
            ctx.cancel_timer(Timer::Tick);
        }
        // Waiting clients get no reply and will retry.
        server.pending_requests.clear();
        server.election_round = server.election_round.saturating_add(1);
        server.vote = server.own_vote();
        let (round, Vote { epoch, zxid, .. }) = (server.election_round, server.vote);
        ctx.because(if ctx.config.is_observer(ctx.me) {
            Why::LookOn {}
        } else {
            Why::Look { round, epoch, counter: zxid.counter }
        });
        ctx.set_timer(Timer::Notify, ctx.config.set.notify);
        let mut looking = Looking::default();
        looking.record_own_vote(server, ctx);
        server.broadcast_vote(ctx);
        let found = looking.check_election(server, ctx);
        *role = Role::Looking(looking);
        self.maybe_finish_election(ctx, found);
    }

    /// Becomes the leader or a follower according to the final vote, if the election has ended.
    pub(super) fn maybe_finish_election(&mut self, ctx: &mut StepContext<'_>, found: ControlFlow<()>) {
        match self.server.vote.leader {
            _ if found.is_continue() => {}
            me if me == ctx.me => self.become_leader(ctx),
            leader => self.become_follower(ctx, leader),
        }
    }

    pub(super) fn on_notification(
        &mut self,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        notification: &Notification,
    ) {
        let Notification { round, vote, stance } = *notification;
        if from.max(vote.leader).index() >= ctx.config.rule.nodes() {
            ctx.because(Why::IgnoreStray { from });
            return;
        }
        let own = self.election_state();
        let Self { server, role } = self;
        match (role, stance) {
            (Role::Looking(looking), ElectionState::Looking) => {
                let found = looking.on_vote(server, ctx, from, notification);
                self.maybe_finish_election(ctx, found);
            }
            (
                Role::Looking(looking),
                ElectionState::Following | ElectionState::Leading | ElectionState::Established,
            ) => {
                let found = looking.on_finished_peer_vote(server, ctx, from, notification);
                self.maybe_finish_election(ctx, found);
            }
            // ZooKeeper's leader closes its connections when it gives up. If it was established, its new vote
            // has at least the epoch that it led. So a vote with an earlier epoch was sent before the
            // leader's last restart.
            (Role::Follower(follower), ElectionState::Looking)
                if from == follower.leader
                    && round > server.election_round
                    && (follower.stage < FollowerStage::Active || vote.epoch >= follower.epoch) =>
            {
                ctx.because(Why::LeaderLooks { leader: from });
                self.become_looking(ctx);
            }
            (Role::Follower(_) | Role::Leader(_), ElectionState::Looking) => {
                ctx.because(Why::TellVote {
                    to: from,
                    leader: server.vote.leader,
                    round: server.election_round,
                });
                ctx.send(from, server.notification(own));
            }
            (
                Role::Follower(_) | Role::Leader(_),
                ElectionState::Following | ElectionState::Leading | ElectionState::Established,
            ) => {
                ctx.because(Why::HaveLeader { from, leader: server.vote.leader });
            }
        }
    }

    fn election_state(&self) -> ElectionState {
        match &self.role {
            Role::Looking(_) => ElectionState::Looking,
            Role::Follower(_) => ElectionState::Following,
            Role::Leader(leader) if leader.is_established() => ElectionState::Established,
            Role::Leader(_) => ElectionState::Leading,
        }
    }
}

impl Looking {
    /// Records a vote for this round. A server's vote only increases within a round, so a lower vote is stale.
    fn record_vote(&mut self, from: NodeId, vote: Vote) {
        let known = self.received_votes.entry(from).or_insert(vote);
        *known = vote.max(*known);
    }

    fn record_own_vote(&mut self, server: &Server, ctx: &mut StepContext<'_>) {
        if !ctx.config.is_observer(ctx.me) {
            self.received_votes.insert(ctx.me, server.vote);
        }
        if std::mem::take(&mut self.is_awaiting_better_vote) {
            ctx.cancel_timer(Timer::Settle);
        }
    }

    /// The servers that have sent the given vote.
    pub(super) fn supporters_of(&self, vote: Vote) -> NodeSet {
        self.received_votes.iter().filter(|(_, other)| **other == vote).map(|(node, _)| *node).collect()
    }

    /// Handles the vote of a server that also looks for a leader.
    fn on_vote(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        notification: &Notification,
    ) -> ControlFlow<()> {
        let Notification { round, vote, .. } = *notification;
        if [from, ctx.me, vote.leader].into_iter().any(|node| ctx.config.is_observer(node)) {
            // An observer does not vote. It joins once the others have a leader.
            ctx.because(Why::AwaitOutcome { from });
            return Continue(());
        }
        let (mine, clock) = (server.vote, server.election_round);
        if round < clock {
            ctx.because(Why::TellRound { to: from, round, mine: clock });
            ctx.send(from, server.notification(ElectionState::Looking));
            return Continue(());
        }
        if round > clock {
            server.election_round = round;
            server.vote = server.own_vote().max(vote);
            self.received_votes.clear();
            ctx.because(Why::EnterRound { from, round, leader: server.vote.leader });
        } else if vote > mine {
            server.vote = vote;
            ctx.because(if vote.epoch > mine.epoch {
                Why::ChangeVoteEpoch { from, leader: vote.leader, epoch: vote.epoch, mine: mine.epoch }
            } else if vote.zxid > mine.zxid {
                let Zxid { epoch, counter } = vote.zxid;
                Why::ChangeVoteLonger { from, leader: vote.leader, epoch, counter }
            } else {
                Why::ChangeVoteId { from, leader: vote.leader, before: mine.leader }
            });
        } else {
            ctx.because(Why::CountVote { from, leader: vote.leader, round });
        }
        if round > clock || server.vote != mine {
            self.record_own_vote(server, ctx);
            server.broadcast_vote(ctx);
        }
        self.record_vote(from, vote);
        self.check_election(server, ctx)
    }

    /// Ends the election if all voters agree. If only a quorum agrees, the server waits, since a better vote
    /// may be on its way.
    fn check_election(&mut self, server: &Server, ctx: &mut StepContext<'_>) -> ControlFlow<()> {
        let agreeing = self.supporters_of(server.vote);
        if !ctx.config.rule.is_quorum(DISCOVER, agreeing) {
            return Continue(());
        }
        if agreeing == ctx.config.voters {
            return conclude_election(server, ctx, agreeing);
        }
        if !std::mem::replace(&mut self.is_awaiting_better_vote, true) {
            let (weight, threshold) = ctx.config.rule.count(DISCOVER, agreeing);
            ctx.because(Why::AwaitBetter { leader: server.vote.leader, weight, threshold });
            ctx.set_timer(Timer::Settle, ctx.config.set.settle);
        }
        Continue(())
    }

    /// Ends the election, because no better vote has come.
    pub(super) fn on_settle_timer(&mut self, server: &Server, ctx: &mut StepContext<'_>) -> ControlFlow<()> {
        self.is_awaiting_better_vote = false;
        let agreeing = self.supporters_of(server.vote);
        if ctx.config.rule.is_quorum(DISCOVER, agreeing) {
            return conclude_election(server, ctx, agreeing);
        }
        ctx.because(Why::IgnoreTimer {});
        Continue(())
    }

    /// Handles a notification from a server that has finished the election. This server joins that leader if it is
    /// established, or if a quorum follows it.
    ///
    /// An established leader's own notification is sufficient, because with per-phase thresholds its followers may
    /// not form an election quorum.
    fn on_finished_peer_vote(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        notification: &Notification,
    ) -> ControlFlow<()> {
        let Notification { round, vote, stance } = *notification;
        let leader = vote.leader;
        self.finished_peers.insert(from, (vote, round, stance));
        let followed = self.finished_peers.iter().filter(|(_, (vote, _, _))| vote.leader == leader);
        let followed: NodeSet = followed.map(|(node, _)| *node).collect();
        let (weight, threshold) = ctx.config.rule.count(DISCOVER, followed);
        let itself = self.finished_peers.get(&leader).filter(|(vote, _, _)| vote.leader == leader).copied();
        let enough = |stance| match stance {
            ElectionState::Established => true,
            ElectionState::Leading => ctx.config.rule.is_quorum(DISCOVER, followed),
            ElectionState::Looking | ElectionState::Following => false,
        };
        if let Some((vote, round, stance)) = itself
            && leader != ctx.me
            && enough(stance)
        {
            ctx.because(if stance == ElectionState::Established {
                Why::JoinEstablished { leader }
            } else {
                Why::JoinLeader { leader, weight, threshold }
            });
            (server.vote, server.election_round) = (vote, round);
            return Break(());
        }
        ctx.because(Why::HearSettled { from, leader, weight, threshold });
        if round == server.election_round && !ctx.config.is_observer(from) && !ctx.config.is_observer(ctx.me)
        {
            self.record_vote(from, vote);
            return self.check_election(server, ctx);
        }
        Continue(())
    }

    /// Sends this server's vote again.
    pub(super) fn on_notify_timer(&mut self, server: &Server, ctx: &mut StepContext<'_>) -> ControlFlow<()> {
        ctx.because(if ctx.config.is_observer(ctx.me) {
            Why::AskOn {}
        } else {
            Why::RepeatVote { leader: server.vote.leader, round: server.election_round }
        });
        ctx.set_timer(Timer::Notify, ctx.config.set.notify);
        server.broadcast_vote(ctx);
        // After a manual change of weights, the existing votes may form a quorum.
        self.check_election(server, ctx)
    }
}

fn conclude_election(server: &Server, ctx: &mut StepContext<'_>, agreeing: NodeSet) -> ControlFlow<()> {
    let (leader, round) = (server.vote.leader, server.election_round);
    let (weight, threshold) = ctx.config.rule.count(DISCOVER, agreeing);
    ctx.because(if leader == ctx.me {
        Why::Elected { round, weight, threshold }
    } else {
        Why::Elect { leader, round, weight, threshold }
    });
    Break(())
}
