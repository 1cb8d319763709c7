//! The coordinator of 2PC and 3PC. It collects the resource managers' votes, logs its decision and announces the
//! outcome.

use super::config::Kind;
use super::durable::counted;
use super::messages::{Begin, PreCommit, Prepare};
use super::site::Site;
use super::{ALL, Deal, Timer, Turn, Why, Write};
use crate::machines::Sessions;
use crate::model::{Ballot, Command, Durable as _, LocalTime, NodeId, NodeSet};
use crate::quorum::{Standing, Tally};

/// The state that a coordinator loses in a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Coordinator {
    /// The undecided transactions, oldest first.
    open: Vec<Open>,
    /// The transactions that the coordinator has begun or reported as aborted since it last started. A late or
    /// duplicate message does not reopen them.
    seen: Sessions,
    /// The logged commits, each with the managers that have acknowledged it.
    told: Vec<Told>,
    /// When the oldest unanswered request was sent. The retry timer is measured from this time.
    timed: Option<LocalTime>,
}

/// A commit that not all managers have acknowledged.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Told {
    tx: Ballot,
    acked: NodeSet,
    /// When the coordinator last sent the commit decision.
    since: LocalTime,
}

/// The coordinator's state for an undecided transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Open {
    tx: Ballot,
    deal: Deal,
    /// The votes, or the acknowledgements during the pre-commit phase.
    tally: Tally,
    /// Whether all managers have voted yes and the pre-commit phase has begun.
    precommitting: bool,
    /// Whether this node has taken over the transaction from its original coordinator.
    takes_over: bool,
    /// When the coordinator sent the current phase's request.
    since: LocalTime,
}

/// A coordinator's decision that has not been announced yet. In 3PC, the node applies the outcome locally before
/// passing it to [`Coordinator::announce`].
#[derive(Clone, Copy, Debug)]
pub(super) struct Decided {
    pub(super) tx: Ballot,
    pub(super) commit: bool,
    /// The resource managers that must be told the decision.
    to: NodeSet,
}

impl Coordinator {
    pub(super) fn open(&self) -> u32 {
        self.open.len() as u32
    }

    pub(super) fn first(&self) -> Option<(Ballot, bool)> {
        self.open.first().map(|open| (open.tx, open.takes_over))
    }

    pub(super) fn deal(&self, tx: Ballot) -> Option<Deal> {
        self.open.iter().find(|open| open.tx == tx).map(|open| open.deal)
    }

    pub(super) fn gathering(&self) -> Option<(Ballot, &Tally)> {
        self.open.first().map(|open| (open.tx, &open.tally))
    }

    pub(super) fn forget(&mut self, tx: Ballot) {
        self.open.retain(|open| open.tx != tx);
    }

    fn position(&self, tx: Ballot) -> Option<usize> {
        self.open.iter().position(|open| open.tx == tx)
    }

    /// Returns the index of the transaction that has waited longest for replies, and when its wait began.
    fn oldest(&self) -> Option<(usize, LocalTime)> {
        let since = self.open.iter().enumerate().map(|(place, open)| (place, open.since));
        since.min_by_key(|(_, since)| *since)
    }

    pub(super) fn on_begin(
        &mut self,
        site: &mut Site,
        turn: &mut Turn<'_>,
        from: NodeId,
        ask: &Begin,
    ) -> Option<Decided> {
        let Begin { tx, deal, era } = *ask;
        let two = turn.config.kind == Kind::TwoPhase;
        let logged = site.disk.commits.iter().any(|(known, _)| *known == tx);
        if let Some(commit) = site.disk.outcomes.get(tx).or(logged.then_some(true)) {
            turn.because(Why::AnswerOutcome { to: from, tx, commit });
            site.tell(turn, NodeSet::only(from), tx, commit);
        } else if self.position(tx).is_some() {
            turn.because(Why::IgnoredBegin { from, tx });
        } else if two && (era != site.disk.era || self.seen.contains(counted(tx))) {
            // The coordinator may have begun the transaction before a crash, and then said that it is
            // aborted.
            self.presume(site, turn, from, tx);
        } else {
            // The message counts as a vote only if it cannot be an old one.
            let votes = era == site.disk.era && self.seen.insert(counted(tx));
            let mut tally = Tally::new(ALL);
            // Nodes that take no part in the transaction count as yes.
            for node in outsiders(turn, deal).iter() {
                tally.record(&turn.config.rule, node, true);
            }
            let (precommitting, takes_over, since) = (false, false, turn.now);
            self.open.push(Open { tx, deal, tally, precommitting, takes_over, since });
            turn.because(Why::AskAll { tx, value: deal.command.op.value() });
            self.wait_on(turn);
            let asked = if votes { deal.parties.minus(NodeSet::only(from)) } else { deal.parties };
            turn.tell(asked, Prepare { tx, deal });
            if votes {
                return self.on_vote(site, turn, from, tx, true);
            }
        }
        None
    }

    pub(super) fn on_vote(
        &mut self,
        site: &mut Site,
        turn: &mut Turn<'_>,
        from: NodeId,
        tx: Ballot,
        yes: bool,
    ) -> Option<Decided> {
        let Some(place) = self.position(tx) else {
            let logged = site.disk.commits.iter().any(|(known, _)| *known == tx);
            match site.disk.outcomes.get(tx).or(logged.then_some(true)) {
                Some(commit) if yes => {
                    turn.because(Why::AnswerOutcome { to: from, tx, commit });
                    site.tell(turn, NodeSet::only(from), tx, commit);
                }
                None if yes && turn.config.kind == Kind::TwoPhase => self.presume(site, turn, from, tx),
                Some(_) | None => turn.because(Why::IgnoredVote { from, tx }),
            }
            return None;
        };
        let open = &mut self.open[place];
        if open.precommitting {
            turn.because(Why::IgnoredVote { from, tx });
            return None;
        }
        let (standing, deal) = (open.tally.record(&turn.config.rule, from, yes), open.deal);
        match standing {
            Standing::Won if turn.config.kind == Kind::TwoPhase => {
                turn.because(Why::DecideCommit { tx });
                return Some(self.commit(site, turn, tx, deal));
            }
            Standing::Won => {
                turn.because(Why::PreCommitAll { tx });
                self.precommit_all(turn, place);
            }
            Standing::Lost => {
                turn.because(Why::DecideAbort { from, tx });
                return Some(self.abort(site, turn, place));
            }
            Standing::Pending if yes => turn.because(Why::CountYes { from, tx }),
            Standing::Pending => turn.because(Why::IgnoredVote { from, tx }),
        }
        None
    }

    /// Starts 3PC's pre-commit phase, so that no node commits before every node knows that all have voted yes.
    fn precommit_all(&mut self, turn: &mut Turn<'_>, place: usize) {
        let open = &mut self.open[place];
        let (tx, deal) = (open.tx, open.deal);
        (open.precommitting, open.since) = (true, turn.now);
        open.tally = Tally::new(ALL);
        for node in outsiders(turn, deal).iter() {
            open.tally.record(&turn.config.rule, node, true);
        }
        self.wait_on(turn);
        turn.tell(deal.parties, PreCommit { tx });
    }

    pub(super) fn on_preack(
        &mut self,
        site: &mut Site,
        turn: &mut Turn<'_>,
        from: NodeId,
        tx: Ballot,
    ) -> Option<Decided> {
        let open = self.position(tx).map(|place| &mut self.open[place]);
        let Some(open) = open.filter(|open| open.precommitting) else {
            turn.because(Why::IgnoredVote { from, tx });
            return None;
        };
        match open.tally.record(&turn.config.rule, from, true) {
            Standing::Won => {
                let deal = open.deal;
                turn.because(Why::DecideCommit { tx });
                return Some(self.commit(site, turn, tx, deal));
            }
            Standing::Pending | Standing::Lost => turn.because(Why::CountAck { from, tx }),
        }
        None
    }

    /// Decides to commit a transaction. The decision is persisted before any other node learns of it.
    fn commit(&mut self, site: &mut Site, turn: &mut Turn<'_>, tx: Ballot, deal: Deal) -> Decided {
        if turn.config.kind == Kind::TwoPhase {
            if turn.config.decides_before_log {
                turn.because(Why::CommitUnlogged { tx });
                site.disk.apply(&Write::Committed(tx, deal));
            } else {
                turn.persist(&mut site.disk, Write::Committed(tx, deal));
            }
            self.told.push(Told { tx, acked: NodeSet::EMPTY, since: turn.now });
            site.last = Some((tx, true));
            turn.decide(tx.slot(turn.config.rule.nodes()), deal.command);
        }
        Decided { tx, commit: true, to: deal.parties }
    }

    /// Decides to abort a transaction. 2PC does not log aborts, because a missing record implies an abort.
    fn abort(&self, site: &mut Site, turn: &mut Turn<'_>, place: usize) -> Decided {
        let Open { tx, deal, ref tally, .. } = self.open[place];
        let told = deal.parties.minus(tally.no());
        if turn.config.kind == Kind::TwoPhase {
            site.last = Some((tx, false));
            turn.decide(tx.slot(turn.config.rule.nodes()), Command::NOOP);
        }
        Decided { tx, commit: false, to: told }
    }

    /// Sends the outcome to the managers and removes the transaction from the undecided list.
    pub(super) fn announce(&mut self, site: &Site, turn: &mut Turn<'_>, decided: Decided) {
        let Decided { tx, commit, to } = decided;
        self.forget(tx);
        self.wait_on(turn);
        site.tell(turn, to, tx, commit);
    }

    /// Answers that a transaction is aborted, because it is not in the log. (Mohan, Lindsay, Obermarck §3.1)
    pub(super) fn presume(&mut self, site: &mut Site, turn: &mut Turn<'_>, from: NodeId, tx: Ballot) {
        site.suspected.push(tx);
        self.seen.insert(counted(tx));
        turn.because(Why::PresumeAbort { to: from, tx });
        site.tell(turn, NodeSet::only(from), tx, false);
    }

    pub(super) fn on_ack(&mut self, site: &mut Site, turn: &mut Turn<'_>, from: NodeId, tx: Ballot) {
        let logged = site.disk.commits.iter().find(|(known, _)| *known == tx);
        let told = self.told.iter_mut().find(|told| told.tx == tx);
        let (Some((_, deal)), Some(told)) = (logged, told) else {
            turn.because(Why::IgnoredAck { from, tx });
            return;
        };
        told.acked.insert(from);
        if deal.parties.minus(told.acked).is_empty() {
            self.told.retain(|told| told.tx != tx);
            turn.because(Why::Forget { tx });
            turn.persist(&mut site.disk, Write::Forgot(tx));
            self.wait_on(turn);
        } else {
            turn.because(Why::CountDone { from, tx });
        }
    }

    /// Resends all logged commits after a restart, because the acknowledgements were lost in the crash.
    pub(super) fn reopen_log(&mut self, site: &Site, turn: &mut Turn<'_>) {
        let commits = site.disk.commits.iter();
        let told = commits.map(|(tx, _)| Told { tx: *tx, acked: NodeSet::EMPTY, since: turn.now });
        self.told = told.collect();
        self.tell_since(site, turn, turn.now);
    }

    /// Resends the commits last sent at or before `cutoff` to the managers that have not acknowledged them.
    fn tell_since(&mut self, site: &Site, turn: &mut Turn<'_>, then: LocalTime) {
        let late = self.told.iter_mut().filter(|told| told.since <= then);
        let late = late.map(|told| {
            told.since = turn.now;
            (told.tx, told.acked)
        });
        for (tx, acked) in late.collect::<Vec<_>>() {
            let logged = site.disk.commits.iter().find(|(known, _)| *known == tx);
            let parties = logged.map_or(NodeSet::EMPTY, |(_, deal)| deal.parties);
            site.tell(turn, parties.minus(acked), tx, true);
        }
        self.wait_on(turn);
    }

    /// Sets the retry timer for the transaction that has waited longest. Newer transactions do not restart it.
    pub(super) fn wait_on(&mut self, turn: &mut Turn<'_>) {
        let told = self.told.iter().map(|told| told.since).min();
        let open = self.oldest().map(|(_, since)| since);
        let since = open.into_iter().chain(told).min();
        if since == self.timed {
            return;
        }
        self.timed = since;
        match since {
            Some(since) => turn.set_timer(Timer::Retry, turn.config.retry.left_after(turn.now - since)),
            None => turn.cancel_timer(Timer::Retry),
        }
    }

    pub(super) fn on_retry(&mut self, site: &mut Site, turn: &mut Turn<'_>) -> Option<Decided> {
        self.timed = None;
        let told = self.told.iter().map(|told| told.since).min();
        let open = self.oldest().filter(|(_, since)| told.is_none_or(|told| *since <= told));
        match (open, told) {
            (Some((place, _)), _) => {
                let Open { tx, deal, precommitting, .. } = self.open[place];
                site.suspected.push(tx);
                return Some(if precommitting {
                    // Managers that have not answered must have failed; the others know that all have voted
                    // yes.
                    turn.because(Why::CommitWithout { tx });
                    self.commit(site, turn, tx, deal)
                } else {
                    turn.because(Why::GiveUp { tx });
                    self.abort(site, turn, place)
                });
            }
            (None, Some(then)) => {
                turn.because(Why::TellAgain { open: site.disk.commits.len() as u32 });
                self.tell_since(site, turn, then);
            }
            (None, None) => turn.because(Why::IgnoredRetry {}),
        }
        None
    }

    /// Yields to a node that is taking over from this slow 3PC coordinator. Aborts the transaction unless
    /// pre-commit has begun.
    pub(super) fn give_way(&mut self, site: &mut Site, turn: &mut Turn<'_>, tx: Ballot) -> Option<Decided> {
        let place = self.position(tx);
        if let Some(place) = place.filter(|place| !self.open[*place].precommitting) {
            site.suspected.push(tx);
            turn.because(Why::GiveUp { tx });
            return Some(self.abort(site, turn, place));
        }
        None
    }

    /// Takes over as the 3PC coordinator of a transaction, starting at the pre-commit phase.
    pub(super) fn lead_on(&mut self, turn: &mut Turn<'_>, tx: Ballot, deal: Deal) {
        self.forget(tx);
        let tally = Tally::new(ALL);
        let (precommitting, takes_over, since) = (false, true, turn.now);
        self.open.insert(0, Open { tx, deal, tally, precommitting, takes_over, since });
        self.precommit_all(turn, 0);
    }
}

/// Returns the nodes that do not take part in a transaction, and whose votes are therefore not needed.
fn outsiders(turn: &Turn<'_>, deal: Deal) -> NodeSet {
    NodeSet::full(turn.config.rule.nodes()).minus(deal.parties)
}
