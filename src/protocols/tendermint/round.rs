//! The rounds of a height: Algorithm 1 of the paper.

use super::messages::Signed;
use super::spec::PROPOSAL_PHASE;
use super::store::Write;
use super::{Config, PRECOMMIT, PREVOTE, StepContext, Tendermint, Timer, ValidatorStep, Why};
use crate::byzantine::{VoteWithSigners, more_than_a_third};
use crate::model::{Command, Entry, NodeId, Phase, SignedVote, Span, Term, Value, VoteLock, Weight};

/// The maximum number of heights by which a vote can be ahead and still be stored.
const HEIGHTS_AHEAD_MAX: u32 = 64;

impl Tendermint {
    pub(super) fn on_vote(&mut self, ctx: &mut StepContext<'_>, from: NodeId, vote: SignedVote) {
        let (height, round) = (vote.slot, vote.round);
        if height < self.height() {
            return ctx.because(Why::IgnoredLate { from, height });
        }
        if height > self.height() {
            ctx.because(Why::HearAhead { from, height });
            if height - self.height() <= HEIGHTS_AHEAD_MAX {
                self.votes.add(ctx, vote, from);
            }
            // A vote for the next height often overtakes the last precommits. One for a later height does not.
            if height > self.height() + 1 {
                self.request_blocks(ctx, from);
            }
            return;
        }
        let stake = ctx.config.rule.weight_of(from);
        match (self.votes.add(ctx, vote, from), usize::from(vote.phase)) {
            (true, PREVOTE) => ctx.because(Why::CountPrevote { from, round, stake }),
            (true, PRECOMMIT) => ctx.because(Why::CountPrecommit { from, round, stake }),
            (true, _) => ctx.because(Why::HearProposal { from, round }),
            (false, PREVOTE | PRECOMMIT) if ctx.config.flaws.counts_twice => {
                ctx.because(Why::CountTwice { from, stake });
                self.double_counted_votes.push((vote, stake));
            }
            (false, _) => return ctx.because(Why::IgnoredDouble { from }),
        }
        self.apply_enabled_rules(ctx);
    }

    /// Handles a timeout. Each case rechecks its precondition, because a user can fire any timer manually.
    pub(super) fn on_timer(&mut self, ctx: &mut StepContext<'_>, timer: Timer) {
        let round = self.round;
        match (timer, self.step) {
            (Timer::Gossip, _) => self.gossip(ctx),
            (Timer::Idle | Timer::Propose, ValidatorStep::Idle) => self.start_round(ctx, 0),
            (Timer::Propose, ValidatorStep::Propose) => {
                ctx.because(Why::PrevoteNil { proposer: self.proposer(ctx.config, round), round });
                self.prevote(ctx, None, VoteLock::Untouched);
            }
            (Timer::Prevote, ValidatorStep::Prevote) if self.vote_timers_started[PREVOTE] => {
                ctx.because(Why::PrecommitNilLate { round });
                self.precommit(ctx, None);
            }
            (Timer::Precommit, _) if self.vote_timers_started[PRECOMMIT] => {
                ctx.because(Why::GiveUpRound { round });
                self.start_round(ctx, round + 1);
            }
            (Timer::Idle | Timer::Propose | Timer::Prevote | Timer::Precommit, _) => {
                ctx.because(Why::KeepWaiting { round })
            }
        }
        self.apply_enabled_rules(ctx);
    }

    /// Applies the algorithm's rules until none is enabled, and then starts any vote timers that are due.
    pub(super) fn apply_enabled_rules(&mut self, ctx: &mut StepContext<'_>) {
        while self.try_commit(ctx) || self.try_skip_round(ctx) || self.try_step(ctx) {}
        let (height, round, config) = (self.height(), self.round, ctx.config);
        for (phase, timer) in [(PREVOTE, Timer::Prevote), (PRECOMMIT, Timer::Precommit)] {
            if self.vote_timers_started[phase] || phase == PREVOTE && self.step != ValidatorStep::Prevote {
                continue;
            }
            let voters = self.votes.signers(height, |vote| (vote.round, vote.phase) == (round, phase as u8));
            if config.rule.weight(voters) >= config.quorum_stake[phase] {
                self.vote_timers_started[phase] = true;
                ctx.set_timer(timer, self.timeout(config, config.settings.vote));
            }
        }
    }

    /// Commits a proposed block that has a quorum of precommits (Algorithm 1, lines 49 to 54). Returns whether it
    /// committed.
    fn try_commit(&mut self, ctx: &mut StepContext<'_>) -> bool {
        let is_ready =
            |(vote, _): &VoteWithSigners| vote.command.is_some() && self.has_proposal_for(ctx.config, vote);
        let Some(tally) = self.votes_with_quorum(ctx.config, PRECOMMIT).find(is_ready) else { return false };
        let (SignedVote { slot: height, round, command, .. }, stake) =
            (tally.0, self.stake(ctx.config, &tally));
        let total = ctx.config.rule.total();
        ctx.because(Why::Commit { height, round, stake, total });
        if self
            .disk
            .signed_votes
            .iter()
            .any(|own| own.joins(&SignedVote::new(height, round, PROPOSAL_PHASE, command)))
        {
            ctx.because(Why::Succeed { height, stake, total });
        }
        self.certificate = Some(tally);
        self.commit(ctx, command.unwrap_or_default());
        true
    }

    /// Skips to a later round that more than a third of the stake has reached (Algorithm 1, lines 55 and 56).
    /// Returns whether it skipped.
    fn try_skip_round(&mut self, ctx: &mut StepContext<'_>) -> bool {
        let (height, rule) = (self.height(), &ctx.config.rule);
        let later = self
            .votes
            .votes_at(height)
            .iter()
            .rev()
            .map(|(vote, _)| vote.round)
            .take_while(|round| *round > self.round);
        let mut stakes =
            later.map(|round| (round, rule.weight(self.votes.signers(height, |vote| vote.round == round))));
        let Some((round, stake)) = stakes.find(|(_, stake)| *stake >= more_than_a_third(rule)) else {
            return false;
        };
        ctx.because(Why::Skip { round, stake });
        self.start_round(ctx, round);
        true
    }

    /// Moves to the round's next Tendermint step (propose, prevote or precommit) if its condition holds. Returns
    /// whether the step changed.
    fn try_step(&mut self, ctx: &mut StepContext<'_>) -> bool {
        let before = self.step;
        match self.step {
            ValidatorStep::Idle
                if self.service.pending_requests.is_empty()
                    && self.votes.votes_at(self.height()).is_empty() => {}
            ValidatorStep::Idle => self.start_round(ctx, 0),
            ValidatorStep::Propose => self.try_prevote(ctx),
            ValidatorStep::Prevote => self.try_precommit(ctx),
            ValidatorStep::Precommit => {}
        }
        self.step != before
    }

    /// Prevotes once the round's proposal has arrived (Algorithm 1, lines 22 to 33).
    fn try_prevote(&mut self, ctx: &mut StepContext<'_>) {
        let (height, round, config) = (self.height(), self.round, ctx.config);
        let proposer = self.proposer(config, round);
        let ready = |(vote, signers): &VoteWithSigners| {
            let VoteLock::NoneAfter(valid) = vote.lock else { return None };
            let had_quorum = |earlier: u32| {
                let mut quorums = self.votes_with_quorum(config, PREVOTE);
                earlier < round && quorums.any(|(own, _)| (own.round, own.command) == (earlier, vote.command))
            };
            let is_proposal = vote.step() == (height, round, PROPOSAL_PHASE) && signers.contains(proposer);
            (is_proposal && valid.is_none_or(had_quorum)).then_some((vote.command, valid))
        };
        let Some((block, valid)) = self.votes.votes_at(height).iter().find_map(ready) else { return };
        let locked = self.lock.map(|lock| lock.round);
        match self.lock.filter(|lock| lock.command != block) {
            None => {
                ctx.because(Why::Prevote { proposer, round });
                self.prevote(ctx, block, VoteLock::NoneAfter(valid.max(locked)));
            }
            Some(lock) if valid >= locked => {
                ctx.because(Why::PrevoteUnlocked { locked: lock.round, valid: valid.unwrap_or(0) });
                self.prevote(ctx, block, VoteLock::NoneAfter(valid));
            }
            Some(lock) if config.flaws.ignores_lock => {
                ctx.because(Why::IgnoreLock { locked: lock.round, proposer });
                self.prevote(ctx, block, VoteLock::NoneAfter(valid));
            }
            Some(lock) => {
                ctx.because(Why::PrevoteNilLocked { locked: lock.round, proposer });
                self.prevote(ctx, None, VoteLock::Untouched);
            }
        }
    }

    /// Precommits once a block or nil has a quorum of prevotes (Algorithm 1, lines 36 to 41 and 44 to 46).
    fn try_precommit(&mut self, ctx: &mut StepContext<'_>) {
        let (round, config) = (self.round, ctx.config);
        let is_ready = |(vote, _): &VoteWithSigners| {
            vote.round == round && (vote.command.is_none() || self.has_proposal_for(config, vote))
        };
        let Some(tally) = self.votes_with_quorum(config, PREVOTE).find(is_ready) else { return };
        let (stake, total) = (self.stake(config, &tally), config.rule.total());
        ctx.because(match tally.0.command {
            Some(_) => Why::Precommit { round, stake, total },
            None => Why::PrecommitNil { round },
        });
        self.certificate = Some(tally);
        self.precommit(ctx, tally.0.command);
    }

    /// Starts a round, and proposes a block if this validator is the proposer (Algorithm 1, lines 11 to 21).
    fn start_round(&mut self, ctx: &mut StepContext<'_>, round: u32) {
        self.enter_round(ctx, round);
        let (height, config) = (self.height(), ctx.config);
        if !self.is_proposer {
            return ctx.because(Why::AwaitProposal { proposer: self.proposer(config, round), height, round });
        }
        let valid = self.latest_valid_vote(config, round).filter(|_| !config.flaws.ignores_lock);
        // A twin proposes an empty block to conflict with the original node's proposal, but not twice in a row.
        let empty = Command::empty_block(Value::of_proposer(ctx.me, self.is_byzantine_twin));
        let follows_own = || self.disk.log.get(height.before()).is_some_and(|entry| entry.command == empty);
        let request = self
            .service
            .pending_requests
            .front()
            .copied()
            .filter(|_| !self.is_byzantine_twin || follows_own());
        ctx.because(match (valid, request) {
            (Some(valid), _) => Why::ProposeAgain { valid: valid.round, round },
            (None, Some(_)) => Why::Propose { height, round },
            (None, None) => Why::ProposeEmpty { height, round },
        });
        let block = valid.and_then(|valid| valid.command).or(request).or(Some(empty));
        self.sign_and_broadcast(
            ctx,
            PROPOSAL_PHASE,
            block,
            VoteLock::NoneAfter(valid.map(|valid| valid.round)),
        );
    }

    /// Begins to wait for the proposal of a round.
    pub(super) fn enter_round(&mut self, ctx: &mut StepContext<'_>, round: u32) {
        self.stop_timers(ctx);
        (self.round, self.step) = (round, ValidatorStep::Propose);
        self.is_proposer = self.proposer(ctx.config, round) == ctx.me;
        ctx.set_timer(Timer::Propose, self.timeout(ctx.config, ctx.config.settings.propose));
    }

    fn prevote(&mut self, ctx: &mut StepContext<'_>, block: Option<Command>, lock: VoteLock) {
        ctx.cancel_timer(Timer::Propose);
        self.step = ValidatorStep::Prevote;
        self.sign_and_broadcast(ctx, PREVOTE as u8, block, lock);
    }

    fn precommit(&mut self, ctx: &mut StepContext<'_>, block: Option<Command>) {
        ctx.cancel_timer(Timer::Prevote);
        self.step = ValidatorStep::Precommit;
        let vote = self.sign_and_broadcast(
            ctx,
            PRECOMMIT as u8,
            block,
            block.map_or(VoteLock::Untouched, |_| VoteLock::Taken),
        );
        self.lock = block.map(|_| vote).or(self.lock);
    }

    /// Signs a vote or a proposal, counts it, and broadcasts it once it is on disk.
    fn sign_and_broadcast(
        &mut self,
        ctx: &mut StepContext<'_>,
        phase: u8,
        block: Option<Command>,
        lock: VoteLock,
    ) -> SignedVote {
        let vote = SignedVote::new(self.height(), self.round, phase, block).with(lock);
        self.votes.add(ctx, vote, ctx.me);
        ctx.persist(&mut self.disk, Write::Sign { vote, seen: self.votes.votes_at(vote.slot).into() });
        ctx.broadcast(ctx.config.others(ctx.me), Signed { vote });
        vote
    }

    /// Adds a block to the chain, and begins the next height.
    pub(super) fn commit(&mut self, ctx: &mut StepContext<'_>, command: Command) {
        let height = self.height();
        let entry = Entry { term: Term(height.0), command };
        ctx.persist(&mut self.disk, Write::Commit(entry));
        self.service.execute(height, entry, ctx);
        self.votes.drop_through(height);
        self.stop_timers(ctx);
        self.begin_height(ctx);
    }

    pub(super) fn begin_height(&mut self, ctx: &mut StepContext<'_>) {
        (self.round, self.step, self.lock) = (0, ValidatorStep::Idle, None);
        (self.is_proposer, self.has_requested_blocks) = (false, false);
        self.double_counted_votes.clear();
        ctx.set_timer(Timer::Idle, ctx.config.settings.idle);
        ctx.set_timer(Timer::Gossip, ctx.config.settings.gossip);
    }

    fn stop_timers(&mut self, ctx: &mut StepContext<'_>) {
        self.vote_timers_started = [false; 2];
        [Timer::Idle, Timer::Propose, Timer::Prevote, Timer::Precommit]
            .into_iter()
            .for_each(|timer| ctx.cancel_timer(timer));
    }

    /// Returns the timeout for the current round. It grows with each round, so that it eventually exceeds any
    /// network delay.
    fn timeout(&self, config: &Config, first: Span) -> Span {
        Span(first.0 + u64::from(self.round) * config.settings.growth.0)
    }

    /// Returns the vote for the latest block that had a prevote quorum before round `before` (the paper's
    /// validValue). A lock counts as such a quorum.
    pub(super) fn latest_valid_vote(&self, config: &Config, before: u32) -> Option<SignedVote> {
        let blocks = self
            .votes_with_quorum(config, PREVOTE)
            .map(|(vote, _)| vote)
            .filter(|vote| vote.command.is_some());
        blocks.chain(self.lock).filter(|vote| vote.round < before).max_by_key(|vote| vote.round)
    }

    /// Returns the votes in `phase` that have a quorum at the current height, ordered by round.
    fn votes_with_quorum(&self, config: &Config, phase: Phase) -> impl Iterator<Item = VoteWithSigners> {
        let tallies = self.votes.tallies(self.height(), phase);
        tallies.filter(move |tally| self.stake(config, tally) >= config.quorum_stake[phase])
    }

    fn stake(&self, config: &Config, (vote, signers): &VoteWithSigners) -> Weight {
        let doubles = self
            .double_counted_votes
            .iter()
            .filter(|(double, _)| double.joins(vote))
            .map(|(_, stake)| *stake);
        doubles.chain([config.rule.weight(*signers)]).sum()
    }

    /// Returns whether the validator has received the proposal that `vote` refers to from that round's proposer.
    fn has_proposal_for(&self, config: &Config, vote: &SignedVote) -> bool {
        let proposal = SignedVote::new(vote.slot, vote.round, PROPOSAL_PHASE, vote.command);
        self.votes.signers(vote.slot, |own| own.joins(&proposal)).contains(self.proposer(config, vote.round))
    }
}
