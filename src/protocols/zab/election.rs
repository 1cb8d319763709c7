//! Fast leader election: votes are exchanged until a quorum agrees on one.
//!
//! The elected server is only likely to succeed in discovery, and no guarantee depends on the result. So
//! notifications need no connection, and a late or lost one only costs time.

use super::follower::Stage;
use super::{DISCOVER, Epoch, Notification, Role, Server, Stance, Timer, Turn, Why, Zab, Zxid};
use crate::model::{NodeId, NodeSet};
use std::collections::BTreeMap;
use std::ops::ControlFlow::{self, Break, Continue};

/// A vote. The greater vote wins: the later epoch, then the later last transaction, then the greater id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Vote {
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
    pub(super) received: BTreeMap<NodeId, Vote>,
    /// The latest vote, round and state reported by each server that has finished the election.
    pub(super) settled: BTreeMap<NodeId, (Vote, u32, Stance)>,
    /// Whether a quorum agrees with this server's vote and the server is briefly waiting in case a better vote arrives.
    pub(super) settling: bool,
}

impl Zab {
    /// Leaves the current role and starts a new election round.
    pub(super) fn become_looking(&mut self, turn: &mut Turn<'_>) {
        let Self { server, role } = self;
        if let Role::Follower(follower) = role {
            follower.write_late(server, turn);
        }
        if !matches!(role, Role::Looking(_)) {
            turn.cancel_timer(Timer::Contact);
            turn.cancel_timer(Timer::Tick);
        }
        // Waiting clients get no reply and will retry.
        server.asked.clear();
        server.clock = server.clock.saturating_add(1);
        server.vote = server.own_vote();
        let (round, Vote { epoch, zxid, .. }) = (server.clock, server.vote);
        turn.because(if turn.config.observes(turn.me) {
            Why::LookOn {}
        } else {
            Why::Look { round, epoch, counter: zxid.counter }
        });
        turn.set_timer(Timer::Notify, turn.config.set.notify);
        let mut looking = Looking::default();
        looking.note_own_vote(server, turn);
        server.notify_all(turn);
        let found = looking.check_election(server, turn);
        *role = Role::Looking(looking);
        self.maybe_settle(turn, found);
    }

    /// Becomes the leader or a follower according to the final vote, if the election has ended.
    pub(super) fn maybe_settle(&mut self, turn: &mut Turn<'_>, found: ControlFlow<()>) {
        match self.server.vote.leader {
            _ if found.is_continue() => {}
            me if me == turn.me => self.become_leader(turn),
            leader => self.become_follower(turn, leader),
        }
    }

    pub(super) fn on_notification(&mut self, turn: &mut Turn<'_>, from: NodeId, notice: &Notification) {
        let Notification { round, vote, stance } = *notice;
        if from.max(vote.leader).index() >= turn.config.rule.nodes() {
            turn.because(Why::IgnoreStray { from });
            return;
        }
        let own = self.stance();
        let Self { server, role } = self;
        match (role, stance) {
            (Role::Looking(looking), Stance::Looking) => {
                let found = looking.on_vote(server, turn, from, notice);
                self.maybe_settle(turn, found);
            }
            (Role::Looking(looking), Stance::Following | Stance::Leading | Stance::Established) => {
                let found = looking.on_settled(server, turn, from, notice);
                self.maybe_settle(turn, found);
            }
            // ZooKeeper's leader closes its connections when it gives up. If it was established, its new vote
            // has at least the epoch that it led. So a vote with an earlier epoch was sent before the
            // leader's last restart.
            (Role::Follower(follower), Stance::Looking)
                if from == follower.leader
                    && round > server.clock
                    && (follower.stage < Stage::Active || vote.epoch >= follower.epoch) =>
            {
                turn.because(Why::LeaderLooks { leader: from });
                self.become_looking(turn);
            }
            (Role::Follower(_) | Role::Leader(_), Stance::Looking) => {
                turn.because(Why::TellVote { to: from, leader: server.vote.leader, round: server.clock });
                turn.send(from, server.notification(own));
            }
            (
                Role::Follower(_) | Role::Leader(_),
                Stance::Following | Stance::Leading | Stance::Established,
            ) => {
                turn.because(Why::HaveLeader { from, leader: server.vote.leader });
            }
        }
    }

    fn stance(&self) -> Stance {
        match &self.role {
            Role::Looking(_) => Stance::Looking,
            Role::Follower(_) => Stance::Following,
            Role::Leader(leader) if leader.is_established() => Stance::Established,
            Role::Leader(_) => Stance::Leading,
        }
    }
}

impl Looking {
    /// Records a vote for this round. A server's vote only increases within a round, so a lower vote is stale.
    fn hear(&mut self, from: NodeId, vote: Vote) {
        let known = self.received.entry(from).or_insert(vote);
        *known = vote.max(*known);
    }

    fn note_own_vote(&mut self, server: &Server, turn: &mut Turn<'_>) {
        if !turn.config.observes(turn.me) {
            self.received.insert(turn.me, server.vote);
        }
        if std::mem::take(&mut self.settling) {
            turn.cancel_timer(Timer::Settle);
        }
    }

    /// The servers that have sent the given vote.
    pub(super) fn agreeing(&self, vote: Vote) -> NodeSet {
        self.received.iter().filter(|(_, other)| **other == vote).map(|(node, _)| *node).collect()
    }

    /// Handles the vote of a server that also looks for a leader.
    fn on_vote(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        from: NodeId,
        notice: &Notification,
    ) -> ControlFlow<()> {
        let Notification { round, vote, .. } = *notice;
        if [from, turn.me, vote.leader].into_iter().any(|node| turn.config.observes(node)) {
            // An observer does not vote. It joins once the others have a leader.
            turn.because(Why::AwaitOutcome { from });
            return Continue(());
        }
        let (mine, clock) = (server.vote, server.clock);
        if round < clock {
            turn.because(Why::TellRound { to: from, round, mine: clock });
            turn.send(from, server.notification(Stance::Looking));
            return Continue(());
        }
        if round > clock {
            server.clock = round;
            server.vote = server.own_vote().max(vote);
            self.received.clear();
            turn.because(Why::EnterRound { from, round, leader: server.vote.leader });
        } else if vote > mine {
            server.vote = vote;
            turn.because(if vote.epoch > mine.epoch {
                Why::ChangeVoteEpoch { from, leader: vote.leader, epoch: vote.epoch, mine: mine.epoch }
            } else if vote.zxid > mine.zxid {
                let Zxid { epoch, counter } = vote.zxid;
                Why::ChangeVoteLonger { from, leader: vote.leader, epoch, counter }
            } else {
                Why::ChangeVoteId { from, leader: vote.leader, before: mine.leader }
            });
        } else {
            turn.because(Why::CountVote { from, leader: vote.leader, round });
        }
        if round > clock || server.vote != mine {
            self.note_own_vote(server, turn);
            server.notify_all(turn);
        }
        self.hear(from, vote);
        self.check_election(server, turn)
    }

    /// Ends the election if all voters agree. If only a quorum agrees, the server waits, since a better vote
    /// may be on its way.
    fn check_election(&mut self, server: &Server, turn: &mut Turn<'_>) -> ControlFlow<()> {
        let agreeing = self.agreeing(server.vote);
        if !turn.config.rule.is_quorum(DISCOVER, agreeing) {
            return Continue(());
        }
        if agreeing == turn.config.voters {
            return conclude(server, turn, agreeing);
        }
        if !std::mem::replace(&mut self.settling, true) {
            let (weight, threshold) = turn.config.rule.count(DISCOVER, agreeing);
            turn.because(Why::AwaitBetter { leader: server.vote.leader, weight, threshold });
            turn.set_timer(Timer::Settle, turn.config.set.settle);
        }
        Continue(())
    }

    /// Ends the election, because no better vote has come.
    pub(super) fn on_settle_timer(&mut self, server: &Server, turn: &mut Turn<'_>) -> ControlFlow<()> {
        self.settling = false;
        let agreeing = self.agreeing(server.vote);
        if turn.config.rule.is_quorum(DISCOVER, agreeing) {
            return conclude(server, turn, agreeing);
        }
        turn.because(Why::IgnoreTimer {});
        Continue(())
    }

    /// Handles a notification from a server that has finished the election. This server joins that leader if it is
    /// established, or if a quorum follows it.
    ///
    /// An established leader's own notification is sufficient, because with per-phase thresholds its followers may
    /// not form an election quorum.
    fn on_settled(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        from: NodeId,
        notice: &Notification,
    ) -> ControlFlow<()> {
        let Notification { round, vote, stance } = *notice;
        let leader = vote.leader;
        self.settled.insert(from, (vote, round, stance));
        let followed = self.settled.iter().filter(|(_, (vote, _, _))| vote.leader == leader);
        let followed: NodeSet = followed.map(|(node, _)| *node).collect();
        let (weight, threshold) = turn.config.rule.count(DISCOVER, followed);
        let itself = self.settled.get(&leader).filter(|(vote, _, _)| vote.leader == leader).copied();
        let enough = |stance| match stance {
            Stance::Established => true,
            Stance::Leading => turn.config.rule.is_quorum(DISCOVER, followed),
            Stance::Looking | Stance::Following => false,
        };
        if let Some((vote, round, stance)) = itself
            && leader != turn.me
            && enough(stance)
        {
            turn.because(if stance == Stance::Established {
                Why::JoinEstablished { leader }
            } else {
                Why::JoinLeader { leader, weight, threshold }
            });
            (server.vote, server.clock) = (vote, round);
            return Break(());
        }
        turn.because(Why::HearSettled { from, leader, weight, threshold });
        if round == server.clock && !turn.config.observes(from) && !turn.config.observes(turn.me) {
            self.hear(from, vote);
            return self.check_election(server, turn);
        }
        Continue(())
    }

    /// Sends this server's vote again.
    pub(super) fn on_notify_timer(&mut self, server: &Server, turn: &mut Turn<'_>) -> ControlFlow<()> {
        turn.because(if turn.config.observes(turn.me) {
            Why::AskOn {}
        } else {
            Why::RepeatVote { leader: server.vote.leader, round: server.clock }
        });
        turn.set_timer(Timer::Notify, turn.config.set.notify);
        server.notify_all(turn);
        // After a manual change of weights, the existing votes may form a quorum.
        self.check_election(server, turn)
    }
}

fn conclude(server: &Server, turn: &mut Turn<'_>, agreeing: NodeSet) -> ControlFlow<()> {
    let (leader, round) = (server.vote.leader, server.clock);
    let (weight, threshold) = turn.config.rule.count(DISCOVER, agreeing);
    turn.because(if leader == turn.me {
        Why::Elected { round, weight, threshold }
    } else {
        Why::Elect { leader, round, weight, threshold }
    });
    Break(())
}
