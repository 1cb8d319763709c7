//! Lamport's Voting specification, which describes how acceptors choose a value without modelling messages.

use super::{
    ACCEPTOR_COUNT, ACCEPTORS, AT_MOST_ONE_CHOSEN, BALLOT_COUNT, CAN_CHOOSE_VALUE, Specification,
    VALUE_COUNT, format_set, format_tuple, indexed_name,
};
use crate::explore::constants::Constants;
use crate::explore::layout::{BitField, BitLayout};
use crate::explore::quorums::Quorums;
use crate::explore::symmetry::SymmetryPermutations;
use crate::explore::system::{Action, StateProperty, SuccessorBuffer, Symmetry, System};
use crate::model::{Lang, PropertySpec};

pub(super) const MODEL: Specification = Specification {
    id: "voting",
    name: text!("Voting"),
    summary: text!(
        "Acceptors vote in numbered ballots, and only for values that a quorum has shown to be safe."
    ),
    source: "L. Lamport: Voting.tla",
    constants: &[ACCEPTOR_COUNT, VALUE_COUNT, BALLOT_COUNT],
    quorums: &["quorums"],
    symmetry: Some(text!("acceptors and values")),
    build_system: |constants| Box::new(Voting::new(constants)),
};

/// All votes in a ballot are for the same value.
static ONE_VALUE_PER_BALLOT: PropertySpec = PropertySpec {
    id: "one-value-per-ballot",
    name: text!("One value per ballot"),
    statement: text!("no two acceptors vote for different values in a ballot"),
};

struct Voting {
    acceptor_count: usize,
    value_count: usize,
    ballot_count: usize,
    quorums: Quorums,
    layout: BitLayout,
    /// Each acceptor's highest promised ballot (`maxBal`) plus 1, or 0 if it has promised none.
    max_bal: Vec<BitField>,
    /// For each acceptor and ballot: 0 for no vote, otherwise 1 + the value.
    votes: Vec<BitField>,
    permutations: SymmetryPermutations,
}

impl Voting {
    fn new(constants: &Constants) -> Self {
        let count = |id| constants.get(id) as usize;
        let (acceptor_count, value_count, ballot_count) =
            (count(ACCEPTORS), count("values"), count("ballots"));
        let quorums = constants.quorums(0);
        let mut layout = BitLayout::default();
        Self {
            acceptor_count,
            value_count,
            ballot_count,
            max_bal: layout.add_fields(acceptor_count, ballot_count as u64),
            votes: layout.add_fields(acceptor_count * ballot_count, value_count as u64),
            permutations: SymmetryPermutations::new(acceptor_count, value_count, |p| {
                quorums.is_invariant_under(p)
            }),
            layout,
            quorums,
        }
    }

    fn vote(&self, state: &[u64], acceptor: usize, ballot: usize) -> u64 {
        self.votes[acceptor * self.ballot_count + ballot].get(state)
    }

    /// Returns the number of ways in which a quorum shows that `value` is safe in `ballot`. Values are numbered from 1.
    fn count_safe_value_proofs(&self, state: &[u64], ballot: usize, value: u64) -> u64 {
        let mut ways = 0;
        for quorum in self.quorums.sets() {
            let members = || (0..self.acceptor_count).filter(|acceptor| quorum >> acceptor & 1 == 1);
            if members().any(|acceptor| self.max_bal[acceptor].get(state) < ballot as u64 + 1) {
                continue;
            }
            // Scan the earlier ballots downwards, and stop at the first one that has a vote. If none has, that also
            // counts as one way.
            let mut has_no_votes = true;
            for earlier in (0..ballot).rev() {
                let votes = || members().map(|acceptor| self.vote(state, acceptor, earlier));
                ways += votes().filter(|vote| *vote == value).count() as u64;
                has_no_votes = votes().all(|vote| vote == 0);
                if !has_no_votes {
                    break;
                }
            }
            ways += u64::from(has_no_votes);
        }
        ways
    }
}

impl System for Voting {
    fn width(&self) -> usize {
        self.layout.word_count()
    }

    fn successors(&mut self, state: &[u64], out: &mut SuccessorBuffer) {
        for acceptor in 0..self.acceptor_count {
            let max_bal = self.max_bal[acceptor].get(state);
            for ballot in 0..self.ballot_count {
                let (number, name) = (ballot as u64 + 1, (acceptor as u64) << 8 | (ballot as u64) << 16);
                if number > max_bal {
                    self.max_bal[acceptor].set(out.step(name, state), number);
                }
                if number < max_bal || self.vote(state, acceptor, ballot) != 0 {
                    continue;
                }
                for value in 1..=self.value_count as u64 {
                    let others = (0..self.acceptor_count).filter(|other| *other != acceptor);
                    let agreed = others
                        .map(|other| self.vote(state, other, ballot))
                        .all(|vote| vote == 0 || vote == value);
                    let ways = if agreed { self.count_safe_value_proofs(state, ballot, value) } else { 0 };
                    if ways > 0 {
                        let next = out.steps(name | value, state, ways);
                        self.max_bal[acceptor].set(next, number);
                        self.votes[acceptor * self.ballot_count + ballot].set(next, value);
                    }
                }
            }
        }
    }

    fn properties(&self) -> &[StateProperty] {
        const {
            &[
                StateProperty::always(&AT_MOST_ONE_CHOSEN),
                StateProperty::always(&ONE_VALUE_PER_BALLOT),
                StateProperty::sometimes(&CAN_CHOOSE_VALUE),
            ]
        }
    }

    fn noted(&mut self, state: &[u64]) -> u32 {
        let (mut chosen, mut mixed) = (0u32, false);
        for ballot in 0..self.ballot_count {
            let mut voted = 0;
            for value in 1..=self.value_count as u64 {
                let voters = (0..self.acceptor_count).filter(|a| self.vote(state, *a, ballot) == value);
                let voters = voters.fold(0, |set, acceptor| set | 1 << acceptor);
                voted += u32::from(voters != 0);
                if self.quorums.has_quorum_in(voters) {
                    chosen |= 1 << value;
                }
            }
            mixed |= voted > 1;
        }
        u32::from(chosen.count_ones() > 1) | u32::from(mixed) << 1 | u32::from(chosen != 0) << 2
    }

    fn symmetry(&self) -> Symmetry {
        self.permutations.symmetry()
    }

    fn renamed(&self, which: usize, state: &[u64], out: &mut [u64]) {
        let (acceptors, values) = self.permutations.get(which);
        for (acceptor, to) in acceptors.iter().enumerate() {
            let to = usize::from(*to);
            self.max_bal[to].set(out, self.max_bal[acceptor].get(state));
            for ballot in 0..self.ballot_count {
                let vote = match self.vote(state, acceptor, ballot) {
                    0 => 0,
                    vote => u64::from(values[vote as usize - 1]) + 1,
                };
                self.votes[to * self.ballot_count + ballot].set(out, vote);
            }
        }
    }

    fn action(&self, action: Action, _lang: Lang) -> String {
        let (acceptor, ballot) = (indexed_name('a', (action >> 8 & 0xff) as usize), action >> 16);
        match action & 0xff {
            0 => format!("IncreaseMaxBal({acceptor}, {ballot})"),
            value => format!("VoteFor({acceptor}, {ballot}, {})", indexed_name('v', value as usize - 1)),
        }
    }

    fn show(&self, state: &[u64], _lang: Lang) -> String {
        let max_bal =
            format_tuple(self.acceptor_count, |a| (self.max_bal[a].get(state) as i64 - 1).to_string());
        let votes = format_tuple(self.acceptor_count, |acceptor| {
            let cast = (0..self.ballot_count).filter_map(|ballot| {
                let vote = self.vote(state, acceptor, ballot) as usize;
                (vote > 0).then(|| format!("<{ballot}, {}>", indexed_name('v', vote - 1)))
            });
            format_set(cast.collect())
        });
        format!("votes = {votes}, maxBal = {max_bal}")
    }
}
