//! The proposer: applies clients' changes, one after another in each register.

use super::work::{Attempt, Fate, Ready, Work, applied, stand_back};
use super::{
    ACCEPT, Accept, Accepted, Durable, Nack, PREPARE, Prepare, Promise, Role, State, Timer, Turn, Why, Write,
};
use crate::model::{Ballot, Command, Gathering, Key, NodeId, Op, Outcome, Value};
use crate::quorum::{Standing, Tally};
use std::collections::BTreeMap;

/// The maximum number of times that a proposer extends its backoff because it has seen a newer ballot.
const LET_PASS_MAX: u8 = 2;

/// The proposer's volatile state. Only its round survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Proposer {
    works: BTreeMap<Key, Work>,
}

impl Proposer {
    pub(super) fn heard(&mut self, key: Key, ballot: Ballot) {
        let work = self.works.entry(key).or_default();
        work.heard = work.heard.max(ballot);
    }

    /// Returns the highest round among the ballots in use.
    pub(super) fn round(&self) -> u32 {
        self.works.values().filter_map(Work::ballot).map(Ballot::round).max().unwrap_or(0)
    }

    /// Returns the proposer's role and current ballot for the register whose proposal has advanced furthest.
    pub(super) fn role(&self) -> (Role, Option<Ballot>) {
        self.works.values().map(|work| (work.role(), work.ballot())).max().unwrap_or((Role::Idle, None))
    }

    pub(super) fn gathering(&self) -> Option<Gathering> {
        self.works.values().find_map(|work| {
            let (ballot, tally) = match &work.attempt {
                Attempt::Idle | Attempt::Waiting => return None,
                Attempt::Preparing { ballot, promises, .. } => (*ballot, promises),
                Attempt::Proposing { state, accepts, .. } => (state.ballot, accepts),
            };
            let phase = tally.phase() as u8;
            Some(Gathering { phase, epoch: ballot.bits(), yes: tally.yes(), no: tally.no() })
        })
    }

    /// Returns the value that a register's pending compare-and-set expects, and the actual state if the comparison
    /// failed.
    pub(super) fn comparison(&self, key: Key) -> Option<(Value, Option<State>)> {
        let work = self.works.get(&key)?;
        let Op::Cas { expect, .. } = work.queue.front()?.op else { return None };
        let Attempt::Proposing { state, outcome: Outcome::Differs, .. } = work.attempt else {
            return Some((expect, None));
        };
        Some((expect, Some(state)))
    }

    pub(super) fn waiting(&self) -> u32 {
        self.works.values().map(|work| work.queue.len() as u32).sum()
    }

    /// Returns the highest number of consecutive failed rounds of any register.
    pub(super) fn lost(&self) -> u32 {
        self.works.values().map(|work| u32::from(work.lost)).max().unwrap_or(0)
    }

    pub(super) fn on_request(&mut self, turn: &mut Turn<'_>, disk: &mut Durable, key: Key, command: Command) {
        let work = self.works.entry(key).or_default();
        if work.queue.contains(&command) {
            turn.because(Why::WaitsAlready { key });
            return;
        }
        work.queue.push_back(command);
        if work.attempt != Attempt::Idle {
            turn.because(Why::Queue { key, ahead: work.queue.len() as u32 - 1 });
            return;
        }
        self.begin(turn, disk, key);
    }

    /// Starts the next queued command of an idle register.
    fn begin(&mut self, turn: &mut Turn<'_>, disk: &mut Durable, key: Key) {
        let work = self.works.entry(key).or_default();
        if work.queue.is_empty() {
            return;
        }
        match work.ready.take() {
            Some(ready) if ready.promises.has_won(&turn.config.rule) && work.heard <= ready.ballot => {
                turn.because(Why::SkipPrepare { key, ballot: ready.ballot });
                self.propose(turn, disk, key, ready.ballot, ready.state);
            }
            Some(_) | None => self.start_round(turn, disk, key),
        }
    }

    /// Starts phase 1. The round is persisted before the ballot is sent.
    fn start_round(&mut self, turn: &mut Turn<'_>, disk: &mut Durable, key: Key) {
        let work = self.works.entry(key).or_default();
        // Also outbid the ballot that may be piggybacked on the highest ballot's `Accept`, even if it has not been
        // seen yet. Otherwise, the two proposers could block each other.
        let rides = u32::from(turn.config.set.piggyback && work.heard != Ballot::ZERO);
        let ballot = fresh(turn, disk, work.heard.round().saturating_add(rides));
        work.attempt =
            Attempt::Preparing { ballot, promises: Tally::new(PREPARE), highest: State::default() };
        work.repeats = 0;
        turn.because(Why::StartBallot { key, ballot });
        self.watch(turn, key, 1);
        turn.tell(turn.config.acceptors, Prepare { key, ballot });
    }

    pub(super) fn on_promise(
        &mut self,
        turn: &mut Turn<'_>,
        disk: &mut Durable,
        from: NodeId,
        promise: &Promise,
    ) {
        let Promise { key, ballot, accepted } = *promise;
        let work = self.works.entry(key).or_default();
        let (promises, highest) = match &mut work.attempt {
            Attempt::Preparing { ballot: own, promises, highest } if *own == ballot => (promises, highest),
            Attempt::Idle | Attempt::Waiting | Attempt::Preparing { .. } | Attempt::Proposing { .. } => {
                turn.because(Why::IgnoredPromise { key, from, ballot });
                return;
            }
        };
        // §2.2: "it picks the value of the tuple with the highest ballot number". The flaw uses the first reply
        // instead, which is the node's own.
        if !turn.config.flaws.takes_first || promises.yes().is_empty() {
            *highest = (*highest).max(accepted);
        }
        let (standing, state) = (promises.record(&turn.config.rule, from, true), *highest);
        let (earlier, value) = (accepted.ballot, accepted.value);
        match standing {
            Standing::Won => self.propose(turn, disk, key, ballot, state),
            Standing::Pending | Standing::Lost => {
                turn.because(Why::CountPromise { from, ballot, earlier, value });
            }
        }
    }

    /// Starts phase 2 by applying the first queued command to `state` and proposing the result.
    fn propose(&mut self, turn: &mut Turn<'_>, disk: &mut Durable, key: Key, ballot: Ballot, state: State) {
        let work = self.works.entry(key).or_default();
        let Some(command) = work.queue.front().copied() else {
            (work.attempt, work.lost) = (Attempt::Idle, 0);
            return self.rest(turn);
        };
        let was = work.sent.map(|sent| (sent, Work::fate(&state, &command, sent)));
        let (new, outcome) = match was {
            Some((_, Fate::Unknown)) => {
                turn.because(Why::CannotTell { key, earlier: state.ballot, value: state.value });
                work.queue.pop_front();
                work.sent = None;
                turn.reply(command.request, Outcome::Unknown);
                // The next command can reuse the promises.
                return self.propose(turn, disk, key, ballot, state);
            }
            Some((sent, Fate::TookEffect)) => {
                turn.because(Why::TookEffect { key, sent, value: command.op.value() });
                let same = State { ballot, from: state.ballot, before: state.by, ..state };
                (same, Outcome::Done)
            }
            Some((_, Fate::HadNoEffect)) | None => applied(&command, &state, ballot),
        };
        if new.by == command.request && state.by != command.request {
            work.sent = work.sent.or(Some(ballot));
            turn.because(match turn.config.flaws.takes_first {
                true => Why::ChangeFirst { key, ballot, earlier: state.ballot, value: new.value },
                false => Why::Change { ballot, old: state.value, earlier: state.ballot, value: new.value },
            });
        } else if outcome == Outcome::Differs {
            turn.because(Why::ChangeDiffers { key, ballot, value: state.value });
        } else {
            turn.because(Why::Identity { key, ballot, earlier: state.ballot, value: state.value });
        }
        // Do not piggyback a prepare if another proposer has prepared a higher ballot, so that it gets its turn.
        let next = (turn.config.set.piggyback && work.heard <= ballot).then(|| {
            let ballot = fresh(turn, disk, ballot.round());
            Ready { ballot, promises: Tally::new(PREPARE), state: new }
        });
        let rides = next.as_ref().map_or(Ballot::ZERO, |next| next.ballot);
        let (accepts, asked) = (Tally::new(ACCEPT), work.queue.len() as u32);
        work.attempt = Attempt::Proposing { state: new, outcome, asked, accepts, next };
        work.repeats = 0;
        self.watch(turn, key, 1);
        turn.tell(turn.config.acceptors, Accept { key, state: new, next: rides });
    }

    pub(super) fn on_accepted(
        &mut self,
        turn: &mut Turn<'_>,
        disk: &mut Durable,
        from: NodeId,
        answer: &Accepted,
    ) {
        let Accepted { key, ballot, next } = *answer;
        let rule = &turn.config.rule;
        let work = self.works.entry(key).or_default();
        let promised = |ready: &mut Option<Ready>| {
            if let Some(ready) = ready.as_mut().filter(|ready| ready.ballot == next) {
                ready.promises.record(rule, from, true);
            }
        };
        let won = match &mut work.attempt {
            Attempt::Proposing { state, outcome, asked, accepts, next: ready } if state.ballot == ballot => {
                promised(ready);
                match accepts.record(rule, from, true) {
                    Standing::Won => Some((*state, *outcome, *asked, ready.take())),
                    Standing::Pending | Standing::Lost => None,
                }
            }
            Attempt::Idle | Attempt::Waiting | Attempt::Preparing { .. } | Attempt::Proposing { .. } => {
                // A late reply still counts as a promise for the next ballot.
                promised(&mut work.ready);
                turn.because(Why::LateAccepted { key, from, ballot });
                return;
            }
        };
        let Some((state, outcome, asked, ready)) = won else {
            turn.because(Why::CountAccepted { key, from, ballot });
            return;
        };
        turn.because(Why::Chosen { key, ballot, value: state.value });
        work.attempt = Attempt::Idle;
        work.sent = None;
        work.ready = ready;
        work.lost = 0;
        if let Some(command) = work.queue.pop_front() {
            turn.reply(command.request, outcome);
        }
        // Reads directly behind the change that were queued before the state was sent return this state: every
        // operation that had finished by then is older.
        for _ in 1..asked {
            let Some(read) = work.queue.front().filter(|next| matches!(next.op, Op::Read { .. })) else {
                break;
            };
            turn.because(Why::ReadAlong { key, ballot, value: state.value });
            turn.reply(read.request, Outcome::Value(state.value));
            work.queue.pop_front();
        }
        self.begin(turn, disk, key);
        self.rest(turn);
    }

    pub(super) fn on_nack(&mut self, turn: &mut Turn<'_>, from: NodeId, nack: &Nack) {
        let Nack { key, ballot, promised } = *nack;
        let work = self.works.entry(key).or_default();
        let tally = match &mut work.attempt {
            Attempt::Preparing { ballot: own, promises, .. } if *own == ballot => promises,
            Attempt::Proposing { state, accepts, .. } if state.ballot == ballot => accepts,
            Attempt::Idle | Attempt::Waiting | Attempt::Preparing { .. } | Attempt::Proposing { .. } => {
                turn.because(Why::IgnoredNack { key, from, ballot });
                return;
            }
        };
        match tally.record(&turn.config.rule, from, false) {
            Standing::Pending | Standing::Won => turn.because(Why::CountNack { key, from, ballot, promised }),
            Standing::Lost => {
                work.lost = work.lost.saturating_add(1);
                turn.because(Why::BackOff { key, ballot, promised, lost: u32::from(work.lost) });
                let timeouts = 1 + stand_back(ballot, work.lost);
                self.back_off(turn, key, timeouts);
            }
        }
    }

    /// Backs off for `timeouts` ticks of the retry timer.
    fn back_off(&mut self, turn: &mut Turn<'_>, key: Key, timeouts: u8) {
        if let Some(work) = self.works.get_mut(&key) {
            work.attempt = Attempt::Waiting;
            work.passing = (work.heard, 0);
        }
        self.watch(turn, key, timeouts);
    }

    /// Handles the retry timer by resuming every attempt whose wait has ended.
    pub(super) fn on_retry(&mut self, turn: &mut Turn<'_>, disk: &mut Durable) {
        let busy = |(key, work): (&Key, &Work)| (work.attempt != Attempt::Idle).then_some(*key);
        let keys: Vec<Key> = self.works.iter().filter_map(busy).collect();
        if keys.is_empty() {
            turn.because(Why::IgnoredRetry {});
            return;
        }
        let others = keys.len() > 1;
        turn.set_timer(Timer::Retry, turn.config.set.retry);
        for key in keys {
            let Some(work) = self.works.get_mut(&key) else { continue };
            work.timeouts = work.timeouts.saturating_sub(1);
            let (seen, passed) = work.passing;
            if work.attempt == Attempt::Waiting && work.heard > seen && passed < LET_PASS_MAX {
                // Another proposer is active, and interrupting it would delay both.
                work.passing = (work.heard, passed + 1);
                work.timeouts = work.timeouts.max(1);
            }
            if work.timeouts > 0 {
                turn.because(Why::StillWaits { key });
                continue;
            }
            self.go_on(turn, disk, key);
            if let Some(work) = self.works.get_mut(&key) {
                // The timer was just restarted, so the current interval counts in full.
                work.timeouts -= u8::from(others);
            }
        }
    }

    /// Retries an attempt that has timed out. If no higher ballot has been seen, a message may have been lost, so
    /// the request is resent to the silent acceptors. A new ballot would discard the replies received so far.
    fn go_on(&mut self, turn: &mut Turn<'_>, disk: &mut Durable, key: Key) {
        let work = self.works.entry(key).or_default();
        let Some(ballot) = work.ballot() else {
            turn.because(Why::TryAgain { key, heard: work.heard });
            return self.start_round(turn, disk, key);
        };
        if let Some((message, silent)) = work.unanswered(key, turn.config.acceptors)
            && work.repeats(turn.config.set.nack)
        {
            turn.because(Why::AskAgain { key, ballot, silent: silent.len() as u32 });
            turn.tell(silent, message);
            return self.watch(turn, key, 1);
        }
        work.lost = work.lost.saturating_add(1);
        turn.because(match work.role() {
            Role::Preparing => Why::NoQuorumPromised { key, ballot },
            Role::Idle | Role::Waiting | Role::Proposing => Why::NoQuorumAccepted { key, ballot },
        });
        match stand_back(ballot, work.lost - 1) {
            0 => self.start_round(turn, disk, key),
            timeouts => self.back_off(turn, key, timeouts),
        }
    }

    /// Schedules a retry after `timeouts` ticks of the retry timer. If the timer is already running for another
    /// register, its current interval does not count.
    fn watch(&mut self, turn: &mut Turn<'_>, key: Key, timeouts: u8) {
        let others = self.works.iter().any(|(other, work)| *other != key && work.attempt != Attempt::Idle);
        if let Some(work) = self.works.get_mut(&key) {
            work.timeouts = timeouts + u8::from(others);
        }
        if !others {
            turn.set_timer(Timer::Retry, turn.config.set.retry);
        }
    }

    /// Cancels the retry timer if all registers are idle.
    fn rest(&self, turn: &mut Turn<'_>) {
        if self.works.values().all(|work| work.attempt == Attempt::Idle) {
            turn.cancel_timer(Timer::Retry);
        }
    }
}

/// Returns a ballot whose round exceeds `above` and every round that this proposer has used, and persists that round.
fn fresh(turn: &mut Turn<'_>, disk: &mut Durable, above: u32) -> Ballot {
    let round = disk.round.max(above).saturating_add(1);
    turn.persist(disk, Write::Round(round));
    Ballot::new(round, turn.me)
}
