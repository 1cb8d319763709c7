//! 3PC's termination protocol, which finishes a transaction whose coordinator is unresponsive (Skeen §6).
//!
//! The managers take over in a fixed order, with longer timeouts for later managers. The manager that takes over
//! asks all the others for their states and waits for replies. It commits if any node has committed or
//! pre-committed, and aborts otherwise. This relies on timing, because it is correct only if a node that does not
//! reply has stopped permanently.

use super::coordinator::Coordinator;
use super::manager::Manager;
use super::messages::{self, Inquire, PreAck, State};
use super::site::Site;
use super::{Deal, Durable, Reached, Turn, Why, Write};
use crate::model::{Ballot, LocalTime, NodeId, Span, Transaction, TransactionStage};

/// A node's state in 3PC's termination protocol.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Termination {
    /// When the node last heard of each transaction.
    news: Vec<(Ballot, LocalTime)>,
    /// Transactions that were in doubt when the node restarted. It may have missed messages about them, and
    /// ends them only if all the others answer.
    missed: Vec<Ballot>,
    /// The pending state queries for the transactions that this node is taking over.
    polls: Vec<Poll>,
}

/// A query for the other nodes' states in a transaction, with the replies so far.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Poll {
    tx: Ballot,
    since: LocalTime,
    answers: Vec<(NodeId, Reached)>,
}

/// How a manager that has taken over from the coordinator finishes a transaction.
#[derive(Clone, Copy, Debug)]
pub(super) enum Verdict {
    /// The outcome is decided (`true` for commit) and can be announced immediately.
    Over(bool),
    /// All managers have voted yes. This node continues as the coordinator from the pre-commit phase.
    LeadOn,
}

impl Termination {
    pub(super) fn boot(disk: &Durable, now: LocalTime) -> Self {
        let missed: Vec<Ballot> = disk.prepared.iter().map(|known| known.id).collect();
        Self { news: missed.iter().map(|tx| (*tx, now)).collect(), missed, polls: Vec::new() }
    }

    /// Records when the node last heard about a transaction.
    pub(super) fn news(&mut self, tx: Ballot, now: LocalTime) {
        self.news.retain(|(known, _)| *known != tx);
        self.news.push((tx, now));
    }

    pub(super) fn forget(&mut self, tx: Ballot) {
        self.news.retain(|(known, _)| *known != tx);
        self.missed.retain(|known| *known != tx);
        self.polls.retain(|poll| poll.tx != tx);
    }

    pub(super) fn ends(&self, tx: Ballot) -> bool {
        self.polls.iter().any(|poll| poll.tx == tx)
    }

    fn silence(&self, tx: Ballot, now: LocalTime) -> Span {
        let heard = self.news.iter().find(|(known, _)| *known == tx);
        heard.map_or(Span(0), |(_, at)| now - *at)
    }

    pub(super) fn on_precommit(&mut self, site: &mut Site, turn: &mut Turn<'_>, from: NodeId, tx: Ballot) {
        let Some(stage) = site.disk.in_doubt(tx).map(|known| known.stage) else {
            match site.disk.outcomes.get(tx) {
                Some(commit) => {
                    turn.because(Why::AnswerOutcome { to: from, tx, commit });
                    turn.send(from, State { tx, stage: Reached::Over(commit) });
                }
                None => turn.because(Why::IgnoredPreCommit { from, tx }),
            }
            return;
        };
        self.news(tx, turn.now);
        match stage {
            TransactionStage::Prepared => {
                turn.persist(&mut site.disk, Write::PreCommitted(tx));
                turn.because(Why::PreCommit { from, tx });
            }
            TransactionStage::PreCommitted => turn.because(Why::RepeatAck { from, tx }),
        }
        turn.send(from, PreAck { tx });
    }

    /// Handles the in-doubt timeout for one transaction. The manager asks for the outcome, or takes over if it has
    /// waited long enough for its rank. `open` is the number of transactions that were in doubt when the timer
    /// fired.
    pub(super) fn on_doubt(
        &mut self,
        site: &mut Site,
        turn: &mut Turn<'_>,
        manager: &Manager,
        known: &Transaction,
        open: u32,
    ) -> Option<Verdict> {
        let (tx, deal) = (known.id, Deal::from(*known));
        let rank = known.parties.iter().take_while(|node| *node != site.me).count() as u64;
        let silence = self.silence(tx, turn.now);
        // Each rank waits three more timeouts, so that the previous manager has time to send its query, collect
        // replies and announce the outcome.
        let patience = Span(turn.config.doubt.most.0.saturating_mul(1 + 3 * rank));
        let others = site.others(deal);
        if let Some(place) = self.polls.iter().position(|poll| poll.tx == tx) {
            if turn.now - self.polls[place].since >= turn.config.doubt.least {
                let poll = self.polls.remove(place);
                return self.end(site, turn, known, &poll);
            }
            turn.because(Why::NotYet { tx });
        } else if silence >= patience {
            site.suspected.push(tx);
            turn.because(Why::StandIn { tx, silence: (silence.0 / 1_000) as u32 });
            self.polls.push(Poll { tx, since: turn.now, answers: Vec::new() });
            turn.tell(others, messages::Poll { tx });
        } else {
            turn.because(Why::InDoubt { tx, open });
            turn.tell(others, Inquire { tx, deal });
            // The first message may be lost. It is sent again to the same node: if two nodes coordinated
            // one transaction, neither would know what the other has told.
            if known.mine && known.stage == TransactionStage::Prepared {
                let leader = manager.leader();
                if turn.config.asks_another && leader != deal.coordinator {
                    turn.because(Why::AskAnother { tx, leader, coordinator: deal.coordinator });
                    manager.ask_for_commit(site, turn, leader, tx, deal);
                } else {
                    manager.ask_for_commit(site, turn, deal.coordinator, tx, deal);
                }
            }
        }
        None
    }

    /// Decides a transaction from the reported states, once the wait for replies has ended.
    fn end(
        &mut self,
        site: &mut Site,
        turn: &mut Turn<'_>,
        known: &Transaction,
        poll: &Poll,
    ) -> Option<Verdict> {
        let tx = known.id;
        let deal = Deal::from(*known);
        let over = poll.answers.iter().find_map(|(_, stage)| match stage {
            Reached::Over(commit) => Some(*commit),
            Reached::Waiting | Reached::PreCommitted => None,
        });
        let mine = known.stage == TransactionStage::PreCommitted;
        let precommitted = mine || poll.answers.iter().any(|(_, stage)| *stage == Reached::PreCommitted);
        let heard = poll.answers.len() as u32;
        let all = poll.answers.len() == site.others(deal).len();
        site.suspected.push(tx);
        match over {
            Some(commit) => {
                turn.because(Why::EndAsOne { tx, commit });
                Some(Verdict::Over(commit))
            }
            // This node was down: nodes that do not answer may have ended the transaction meanwhile.
            None if self.missed.contains(&tx) && !all => {
                turn.because(Why::WasAway { tx, heard });
                self.news(tx, turn.now);
                None
            }
            None if precommitted => {
                turn.because(Why::EndByCommit { tx, heard });
                Some(Verdict::LeadOn)
            }
            None => {
                turn.because(Why::EndByAbort { tx, heard });
                Some(Verdict::Over(false))
            }
        }
    }

    pub(super) fn on_poll(
        &mut self,
        site: &Site,
        turn: &mut Turn<'_>,
        coordinator: &Coordinator,
        from: NodeId,
        tx: Ballot,
    ) {
        let stage = match (site.disk.outcomes.get(tx), site.disk.in_doubt(tx)) {
            (Some(commit), _) => Reached::Over(commit),
            (None, Some(known)) if known.stage == TransactionStage::PreCommitted => Reached::PreCommitted,
            (None, _) if coordinator.deal(tx).is_some() => Reached::PreCommitted,
            (None, _) => Reached::Waiting,
        };
        if site.disk.in_doubt(tx).is_some() {
            self.news(tx, turn.now);
        }
        turn.because(Why::TellState { to: from, tx });
        turn.send(from, State { tx, stage });
    }

    pub(super) fn on_state(&mut self, turn: &mut Turn<'_>, from: NodeId, tx: Ballot, stage: Reached) {
        let Some(poll) = self.polls.iter_mut().find(|poll| poll.tx == tx) else {
            turn.because(Why::IgnoredState { from, tx });
            return;
        };
        poll.answers.retain(|(node, _)| *node != from);
        poll.answers.push((from, stage));
        poll.answers.sort_unstable_by_key(|(node, _)| *node);
        turn.because(Why::CountState { from, tx });
    }
}
