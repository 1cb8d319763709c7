//! The Paxos Commit acceptor, which replaces the coordinator as the store for the resource managers' votes.

use super::leader::Leader;
use super::messages::{Accepted, Lead, Nack, Promise, Propose};
use super::site::Site;
use super::{Deal, Durable, Timer, Turn, Why, Write};
use crate::model::{Ballot, Durable as _, NodeId, NodeSet, Span, SpanRange};

/// The state that an acceptor loses in a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Acceptor {
    /// Votes of ballot 0 that the acceptor will accept together (Gray and Lamport §4.3: one write, one
    /// message).
    held: Vec<Held>,
    /// The known transactions whose outcomes are unknown, in the order in which they will be retried.
    watched: Vec<(Ballot, Deal)>,
    /// The ID of the transaction for which the retry timer is running.
    timed: Option<Ballot>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Held {
    tx: Ballot,
    yes: NodeSet,
    no: NodeSet,
}

impl Acceptor {
    pub(super) fn boot(disk: &Durable) -> Self {
        let watched = disk.polls.iter().map(|poll| (poll.tx, poll.deal)).collect();
        Self { held: Vec::new(), watched, timed: None }
    }

    pub(super) fn deal(&self, tx: Ballot) -> Option<Deal> {
        self.watched.iter().find(|(known, _)| *known == tx).map(|(_, deal)| *deal)
    }

    /// Adds a transaction to the undecided list, unless it is already there.
    pub(super) fn notice(&mut self, tx: Ballot, deal: Deal) {
        if self.deal(tx).is_none() {
            self.watched.push((tx, deal));
        }
    }

    pub(super) fn forget(&mut self, tx: Ballot) {
        self.watched.retain(|(known, _)| *known != tx);
        self.held.retain(|held| held.tx != tx);
    }

    /// Returns the next transaction to retry and moves it to the back of the queue.
    pub(super) fn turn(&mut self) -> Option<(Ballot, Deal)> {
        self.timed = None;
        if !self.watched.is_empty() {
            self.watched.rotate_left(1);
        }
        self.watched.last().copied()
    }

    fn hold(&mut self, tx: Ballot, yes: NodeSet, no: NodeSet) -> (NodeSet, NodeSet) {
        let place = self.held.iter().position(|held| held.tx == tx).unwrap_or_else(|| {
            self.held.push(Held { tx, yes, no });
            self.held.len() - 1
        });
        let held = &mut self.held[place];
        (held.yes, held.no) = (held.yes.or(yes), held.no.or(no));
        (held.yes, held.no)
    }

    /// Starts the retry timer for the first undecided transaction, or cancels it if there is none.
    pub(super) fn watch(&mut self, turn: &mut Turn<'_>, leader: &Leader) {
        let Some((tx, _)) = self.watched.first().copied() else {
            if self.timed.take().is_some() {
                turn.cancel_timer(Timer::Retry);
            }
            return;
        };
        if self.timed == Some(tx) {
            return;
        }
        self.timed = Some(tx);
        let SpanRange { least, most } = turn.config.retry;
        // The transaction's leader tries again first. The range grows with the number of failed tries.
        let range = match leader.lost(tx) {
            Some(lost) => SpanRange { least, most: Span(most.0 << lost.min(4)) },
            None => SpanRange { least: Span(least.0 + most.0), most: Span(3 * most.0) },
        };
        turn.set_timer(Timer::Retry, range);
    }

    /// Handles a proposal of resource managers' votes (Paxos phase 2b). `own` is this node's leader role.
    pub(super) fn on_propose(
        &mut self,
        site: &mut Site,
        turn: &mut Turn<'_>,
        own: &mut Leader,
        from: NodeId,
        proposal: Propose,
    ) {
        let Propose { tx, deal, ballot, leader, yes, no } = proposal;
        if let Some(commit) = site.disk.outcomes.get(tx) {
            turn.because(Why::AnswerOutcome { to: from, tx, commit });
            // The leader may wait for acceptances that will never come.
            let leads = NodeSet::only(leader).minus(NodeSet::only(site.me));
            site.tell(turn, NodeSet::only(from).or(leads), tx, commit);
            return;
        }
        let promised = site.disk.poll(tx).map_or(Ballot::ZERO, |poll| poll.promised);
        if ballot < promised {
            turn.because(Why::RefuseAccept { tx, ballot, promised });
            if ballot != Ballot::ZERO {
                turn.send(leader, Nack { tx, ballot, promised });
            }
            return;
        }
        self.notice(tx, deal);
        if ballot == Ballot::ZERO {
            let (yes, no) = self.hold(tx, yes, no);
            if leader == site.me && own.lead_votes(turn, from, tx, deal) {
                self.watch(turn, own);
            }
            if no.is_empty() && !deal.parties.minus(yes).is_empty() {
                let missing = deal.parties.minus(yes).len() as u32;
                turn.because(Why::HoldVote { from, tx, missing });
            } else {
                Self::accept(site, turn, &Propose { yes, no, ..proposal });
            }
        } else {
            Self::accept(site, turn, &proposal);
        }
        self.watch(turn, own);
    }

    fn accept(site: &mut Site, turn: &mut Turn<'_>, proposal: &Propose) {
        let Propose { tx, deal, ballot, leader, yes, no } = *proposal;
        let write = Write::Accepted { tx, deal, ballot, yes, no };
        let before = site.disk.poll(tx).map_or(&[] as &[_], |poll| &poll.accepted);
        let is_there = |node, prepared| before.contains(&(node, ballot, prepared));
        if yes.iter().all(|node| is_there(node, true)) && no.iter().all(|node| is_there(node, false)) {
            turn.because(Why::AcceptAgain { tx, ballot });
        } else if turn.config.decides_before_log {
            turn.because(Why::AcceptUnlogged { tx, ballot });
            site.disk.apply(&write);
        } else {
            turn.persist(&mut site.disk, write);
            turn.because(Why::Accept { tx, ballot, yes: yes.len() as u32, no: no.len() as u32 });
        }
        let learners = if turn.config.faster { deal.parties } else { NodeSet::EMPTY };
        let leads =
            if turn.config.faster && ballot == Ballot::ZERO { NodeSet::EMPTY } else { NodeSet::only(leader) };
        turn.tell(learners.or(leads), Accepted { tx, ballot, yes, no });
    }

    /// Handles a leader's prepare request (Paxos phase 1b).
    pub(super) fn on_lead(
        &mut self,
        site: &mut Site,
        turn: &mut Turn<'_>,
        leader: &Leader,
        from: NodeId,
        ask: &Lead,
    ) {
        let Lead { tx, deal, ballot } = *ask;
        if let Some(commit) = site.disk.outcomes.get(tx) {
            turn.because(Why::AnswerOutcome { to: from, tx, commit });
            site.tell(turn, NodeSet::only(from), tx, commit);
            return;
        }
        let promised = site.disk.poll(tx).map_or(Ballot::ZERO, |poll| poll.promised);
        if ballot < promised {
            turn.because(Why::RefusePrepare { tx, ballot, promised });
            turn.send(from, Nack { tx, ballot, promised });
            return;
        }
        self.notice(tx, deal);
        // The acceptor will no longer accept the votes of ballot 0 that it holds.
        self.held.retain(|held| held.tx != tx);
        if ballot > promised {
            turn.persist(&mut site.disk, Write::Promised(tx, deal, ballot));
        }
        let accepted = site.disk.poll(tx).map_or(Vec::new(), |poll| poll.accepted.clone());
        let accepted: Vec<_> = accepted.into_iter().filter(|(_, known, _)| *known < ballot).collect();
        turn.because(Why::Promise { tx, ballot, votes: accepted.len() as u32 });
        turn.send(from, Promise { tx, ballot, accepted });
        self.watch(turn, leader);
    }
}
