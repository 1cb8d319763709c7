//! The rounds of a height: Algorithm 1 of the paper.

use super::messages::Signed;
use super::spec::PROPOSAL;
use super::store::Write;
use super::{Config, PRECOMMIT, PREVOTE, Step, Tendermint, Timer, Turn, Why};
use crate::byzantine::{Tally, more_than_a_third};
use crate::model::{Command, Entry, Lock, NodeId, Phase, SignedVote, Span, Term, Value, Weight};

/// The maximum number of heights by which a vote can be ahead and still be stored.
const AHEAD_MAX: u32 = 64;

impl Tendermint {
    pub(super) fn on_vote(&mut self, turn: &mut Turn<'_>, from: NodeId, vote: SignedVote) {
        let (height, round) = (vote.slot, vote.round);
        if height < self.height() {
            return turn.because(Why::IgnoredLate { from, height });
        }
        if height > self.height() {
            turn.because(Why::HearAhead { from, height });
            if height - self.height() <= AHEAD_MAX {
                self.book.add(vote, from);
            }
            // A vote for the next height often overtakes the last precommits. One for a later height does not.
            if height > self.height() + 1 {
                self.ask(turn, from);
            }
            return;
        }
        let stake = turn.config.rule.weight_of(from);
        match (self.book.add(vote, from), usize::from(vote.phase)) {
            (true, PREVOTE) => turn.because(Why::CountPrevote { from, round, stake }),
            (true, PRECOMMIT) => turn.because(Why::CountPrecommit { from, round, stake }),
            (true, _) => turn.because(Why::HearProposal { from, round }),
            (false, PREVOTE | PRECOMMIT) if turn.config.flaws.counts_twice => {
                turn.because(Why::CountTwice { from, stake });
                self.doubles.push((vote, stake));
            }
            (false, _) => return turn.because(Why::IgnoredDouble { from }),
        }
        self.advance(turn);
    }

    /// Handles a timeout. Each case rechecks its precondition, because a user can fire any timer manually.
    pub(super) fn on_timer(&mut self, turn: &mut Turn<'_>, timer: Timer) {
        let round = self.round;
        match (timer, self.step) {
            (Timer::Gossip, _) => self.gossip(turn),
            (Timer::Idle | Timer::Propose, Step::Idle) => self.start_round(turn, 0),
            (Timer::Propose, Step::Propose) => {
                turn.because(Why::PrevoteNil { proposer: self.proposer(turn.config, round), round });
                self.prevote(turn, None, Lock::Untouched);
            }
            (Timer::Prevote, Step::Prevote) if self.is_timing[PREVOTE] => {
                turn.because(Why::PrecommitNilLate { round });
                self.precommit(turn, None);
            }
            (Timer::Precommit, _) if self.is_timing[PRECOMMIT] => {
                turn.because(Why::GiveUpRound { round });
                self.start_round(turn, round + 1);
            }
            (Timer::Idle | Timer::Propose | Timer::Prevote | Timer::Precommit, _) => {
                turn.because(Why::KeepWaiting { round })
            }
        }
        self.advance(turn);
    }

    /// Applies the algorithm's rules until none is enabled, and then starts any vote timers that are due.
    pub(super) fn advance(&mut self, turn: &mut Turn<'_>) {
        while self.try_commit(turn) || self.try_skip(turn) || self.try_step(turn) {}
        let (height, round, config) = (self.height(), self.round, turn.config);
        for (phase, timer) in [(PREVOTE, Timer::Prevote), (PRECOMMIT, Timer::Precommit)] {
            if self.is_timing[phase] || phase == PREVOTE && self.step != Step::Prevote {
                continue;
            }
            let voters = self.book.signers(height, |vote| (vote.round, vote.phase) == (round, phase as u8));
            if config.rule.weight(voters) >= config.needed[phase] {
                self.is_timing[phase] = true;
                turn.set_timer(timer, self.timeout(config, config.set.vote));
            }
        }
    }

    /// Commits a proposed block that has a quorum of precommits (Algorithm 1, lines 49 to 54). Returns whether it
    /// committed.
    fn try_commit(&mut self, turn: &mut Turn<'_>) -> bool {
        let is_ready = |(vote, _): &Tally| vote.command.is_some() && self.is_proposed(turn.config, vote);
        let Some(tally) = self.quorums(turn.config, PRECOMMIT).find(is_ready) else { return false };
        let (SignedVote { slot: height, round, command, .. }, stake) =
            (tally.0, self.stake(turn.config, &tally));
        let total = turn.config.rule.total();
        turn.because(Why::Commit { height, round, stake, total });
        if self.disk.signed.iter().any(|own| own.joins(&SignedVote::new(height, round, PROPOSAL, command))) {
            turn.because(Why::Succeed { height, stake, total });
        }
        self.certificate = Some(tally);
        self.commit(turn, command.unwrap_or_default());
        true
    }

    /// Skips to a later round that more than a third of the stake has reached (Algorithm 1, lines 55 and 56).
    /// Returns whether it skipped.
    fn try_skip(&mut self, turn: &mut Turn<'_>) -> bool {
        let (height, rule) = (self.height(), &turn.config.rule);
        let later = self
            .book
            .at(height)
            .iter()
            .rev()
            .map(|(vote, _)| vote.round)
            .take_while(|round| *round > self.round);
        let mut stakes =
            later.map(|round| (round, rule.weight(self.book.signers(height, |vote| vote.round == round))));
        let Some((round, stake)) = stakes.find(|(_, stake)| *stake >= more_than_a_third(rule)) else {
            return false;
        };
        turn.because(Why::Skip { round, stake });
        self.start_round(turn, round);
        true
    }

    /// Moves to the round's next Tendermint step (propose, prevote or precommit) if its condition holds. Returns
    /// whether the step changed.
    fn try_step(&mut self, turn: &mut Turn<'_>) -> bool {
        let before = self.step;
        match self.step {
            Step::Idle if self.service.waiting.is_empty() && self.book.at(self.height()).is_empty() => {}
            Step::Idle => self.start_round(turn, 0),
            Step::Propose => self.try_prevote(turn),
            Step::Prevote => self.try_precommit(turn),
            Step::Precommit => {}
        }
        self.step != before
    }

    /// Prevotes once the round's proposal has arrived (Algorithm 1, lines 22 to 33).
    fn try_prevote(&mut self, turn: &mut Turn<'_>) {
        let (height, round, config) = (self.height(), self.round, turn.config);
        let proposer = self.proposer(config, round);
        let ready = |(vote, signers): &Tally| {
            let Lock::NoneAfter(valid) = vote.lock else { return None };
            let had_quorum = |earlier: u32| {
                let mut quorums = self.quorums(config, PREVOTE);
                earlier < round && quorums.any(|(own, _)| (own.round, own.command) == (earlier, vote.command))
            };
            let is_proposal = vote.step() == (height, round, PROPOSAL) && signers.contains(proposer);
            (is_proposal && valid.is_none_or(had_quorum)).then_some((vote.command, valid))
        };
        let Some((block, valid)) = self.book.at(height).iter().find_map(ready) else { return };
        let locked = self.lock.map(|lock| lock.round);
        match self.lock.filter(|lock| lock.command != block) {
            None => {
                turn.because(Why::Prevote { proposer, round });
                self.prevote(turn, block, Lock::NoneAfter(valid.max(locked)));
            }
            Some(lock) if valid >= locked => {
                turn.because(Why::PrevoteUnlocked { locked: lock.round, valid: valid.unwrap_or(0) });
                self.prevote(turn, block, Lock::NoneAfter(valid));
            }
            Some(lock) if config.flaws.ignores_lock => {
                turn.because(Why::IgnoreLock { locked: lock.round, proposer });
                self.prevote(turn, block, Lock::NoneAfter(valid));
            }
            Some(lock) => {
                turn.because(Why::PrevoteNilLocked { locked: lock.round, proposer });
                self.prevote(turn, None, Lock::Untouched);
            }
        }
    }

    /// Precommits once a block or nil has a quorum of prevotes (Algorithm 1, lines 36 to 41 and 44 to 46).
    fn try_precommit(&mut self, turn: &mut Turn<'_>) {
        let (round, config) = (self.round, turn.config);
        let is_ready = |(vote, _): &Tally| {
            vote.round == round && (vote.command.is_none() || self.is_proposed(config, vote))
        };
        let Some(tally) = self.quorums(config, PREVOTE).find(is_ready) else { return };
        let (stake, total) = (self.stake(config, &tally), config.rule.total());
        turn.because(match tally.0.command {
            Some(_) => Why::Precommit { round, stake, total },
            None => Why::PrecommitNil { round },
        });
        self.certificate = Some(tally);
        self.precommit(turn, tally.0.command);
    }

    /// Starts a round, and proposes a block if this validator is the proposer (Algorithm 1, lines 11 to 21).
    fn start_round(&mut self, turn: &mut Turn<'_>, round: u32) {
        self.enter(turn, round);
        let (height, config) = (self.height(), turn.config);
        if !self.is_proposer {
            return turn.because(Why::AwaitProposal {
                proposer: self.proposer(config, round),
                height,
                round,
            });
        }
        let valid = self.valid(config, round).filter(|_| !config.flaws.ignores_lock);
        // A twin proposes an empty block to conflict with the original node's proposal, but not twice in a row.
        let empty = Command::empty_block(Value::of_proposer(turn.me, self.is_twin));
        let follows_own = || self.disk.log.get(height.before()).is_some_and(|entry| entry.command == empty);
        let request = self.service.waiting.front().copied().filter(|_| !self.is_twin || follows_own());
        turn.because(match (valid, request) {
            (Some(valid), _) => Why::ProposeAgain { valid: valid.round, round },
            (None, Some(_)) => Why::Propose { height, round },
            (None, None) => Why::ProposeEmpty { height, round },
        });
        let block = valid.and_then(|valid| valid.command).or(request).or(Some(empty));
        self.sign(turn, PROPOSAL, block, Lock::NoneAfter(valid.map(|valid| valid.round)));
    }

    /// Begins to wait for the proposal of a round.
    pub(super) fn enter(&mut self, turn: &mut Turn<'_>, round: u32) {
        self.stop_timers(turn);
        (self.round, self.step) = (round, Step::Propose);
        self.is_proposer = self.proposer(turn.config, round) == turn.me;
        turn.set_timer(Timer::Propose, self.timeout(turn.config, turn.config.set.propose));
    }

    fn prevote(&mut self, turn: &mut Turn<'_>, block: Option<Command>, lock: Lock) {
        turn.cancel_timer(Timer::Propose);
        self.step = Step::Prevote;
        self.sign(turn, PREVOTE as u8, block, lock);
    }

    fn precommit(&mut self, turn: &mut Turn<'_>, block: Option<Command>) {
        turn.cancel_timer(Timer::Prevote);
        self.step = Step::Precommit;
        let vote = self.sign(turn, PRECOMMIT as u8, block, block.map_or(Lock::Untouched, |_| Lock::Taken));
        self.lock = block.map(|_| vote).or(self.lock);
    }

    /// Signs a vote or a proposal, counts it, and broadcasts it once it is on disk.
    fn sign(&mut self, turn: &mut Turn<'_>, phase: u8, block: Option<Command>, lock: Lock) -> SignedVote {
        let vote = SignedVote::new(self.height(), self.round, phase, block).with(lock);
        self.book.add(vote, turn.me);
        turn.persist(&mut self.disk, Write::Sign { vote, seen: self.book.at(vote.slot).into() });
        turn.tell(turn.config.others(turn.me), Signed { vote });
        vote
    }

    /// Adds a block to the chain, and begins the next height.
    pub(super) fn commit(&mut self, turn: &mut Turn<'_>, command: Command) {
        let height = self.height();
        let entry = Entry { term: Term(height.0), command };
        turn.persist(&mut self.disk, Write::Commit(entry));
        self.service.execute(height, entry, turn);
        self.book.drop_through(height);
        self.stop_timers(turn);
        self.begin_height(turn);
    }

    pub(super) fn begin_height(&mut self, turn: &mut Turn<'_>) {
        (self.round, self.step, self.lock) = (0, Step::Idle, None);
        (self.is_proposer, self.has_asked) = (false, false);
        self.doubles.clear();
        turn.set_timer(Timer::Idle, turn.config.set.idle);
        turn.set_timer(Timer::Gossip, turn.config.set.gossip);
    }

    fn stop_timers(&mut self, turn: &mut Turn<'_>) {
        self.is_timing = [false; 2];
        [Timer::Idle, Timer::Propose, Timer::Prevote, Timer::Precommit]
            .into_iter()
            .for_each(|timer| turn.cancel_timer(timer));
    }

    /// Returns the timeout for the current round. It grows with each round, so that it eventually exceeds any
    /// network delay.
    fn timeout(&self, config: &Config, first: Span) -> Span {
        Span(first.0 + u64::from(self.round) * config.set.growth.0)
    }

    /// Returns the vote for the latest block that had a prevote quorum before round `before` (the paper's
    /// validValue). A lock counts as such a quorum.
    pub(super) fn valid(&self, config: &Config, before: u32) -> Option<SignedVote> {
        let blocks =
            self.quorums(config, PREVOTE).map(|(vote, _)| vote).filter(|vote| vote.command.is_some());
        blocks.chain(self.lock).filter(|vote| vote.round < before).max_by_key(|vote| vote.round)
    }

    /// Returns the votes in `phase` that have a quorum at the current height, ordered by round.
    fn quorums(&self, config: &Config, phase: Phase) -> impl Iterator<Item = Tally> {
        let tallies = self.book.tallies(self.height(), phase);
        tallies.filter(move |tally| self.stake(config, tally) >= config.needed[phase])
    }

    fn stake(&self, config: &Config, (vote, signers): &Tally) -> Weight {
        let doubles = self.doubles.iter().filter(|(double, _)| double.joins(vote)).map(|(_, stake)| *stake);
        doubles.chain([config.rule.weight(*signers)]).sum()
    }

    /// Returns whether the validator has received the proposal that `vote` refers to from that round's proposer.
    fn is_proposed(&self, config: &Config, vote: &SignedVote) -> bool {
        let proposal = SignedVote::new(vote.slot, vote.round, PROPOSAL, vote.command);
        self.book.signers(vote.slot, |own| own.joins(&proposal)).contains(self.proposer(config, vote.round))
    }
}
