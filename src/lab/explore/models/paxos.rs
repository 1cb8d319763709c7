//! Paxos without explicit leaders or learners. Flexible Paxos uses the same model with two quorum systems, in which
//! only quorums from different systems must overlap.
//!
//! The set of messages only grows. An acceptor replies at most once per ballot and phase, and a ballot proposes one
//! value, so each of these messages can be stored in a single field.

use super::{
    ACCEPTOR_COUNT, ACCEPTORS, AT_MOST_ONE_CHOSEN, BALLOT_COUNT, CAN_CHOOSE_VALUE, Specification,
    VALUE_COUNT, format_set, format_tuple, indexed_name, permute_vote,
};
use crate::explore::constants::Constants;
use crate::explore::layout::{BitField, BitLayout};
use crate::explore::quorums::Quorums;
use crate::explore::symmetry::SymmetryPermutations;
use crate::explore::system::{Action, StateProperty, SuccessorBuffer, Symmetry, System};
use crate::model::Lang;

pub(super) const PAXOS: Specification = Specification {
    id: "paxos",
    name: text!("Paxos"),
    summary: text!("Each ballot has two phases, and both phases use the same quorum system."),
    source: "L. Lamport: Paxos.tla",
    constants: &[ACCEPTOR_COUNT, VALUE_COUNT, BALLOT_COUNT],
    quorums: &["quorums"],
    symmetry: Some(text!("acceptors and values")),
    build_system: |constants| Box::new(Paxos::new(constants, constants.quorums(0), constants.quorums(0))),
};

pub(super) const FPAXOS: Specification = Specification {
    id: "fpaxos",
    name: text!("Flexible Paxos"),
    summary: text!(
        "Paxos with a separate quorum system for each phase. Only quorums from different phases must \
         overlap."
    ),
    source: "H. Howard, D. Malkhi, A. Spiegelman, Flexible Paxos: FPaxos.tla",
    constants: &[ACCEPTOR_COUNT, VALUE_COUNT, BALLOT_COUNT],
    quorums: &["q1", "q2"],
    symmetry: Some(text!("acceptors and values")),
    build_system: |constants| Box::new(Paxos::new(constants, constants.quorums(0), constants.quorums(1))),
};

const PHASE_1A: u64 = 0;
const PHASE_2A: u64 = 1;
const PHASE_1B: u64 = 2;
const PHASE_2B: u64 = 3;

struct Paxos {
    acceptor_count: usize,
    value_count: usize,
    ballot_count: usize,
    phase_1_quorums: Quorums,
    phase_2_quorums: Quorums,
    layout: BitLayout,
    /// Each acceptor's highest promised ballot (`maxBal`) plus 1, or 0 if it has promised none.
    max_bal: Vec<BitField>,
    /// Each acceptor's last vote (`maxVBal` and `maxVal`): 0 for no vote, otherwise 1 + ballot · values + value.
    vote: Vec<BitField>,
    phase_1a_messages: Vec<BitField>,
    /// For each acceptor and ballot: 0 for no message, otherwise 1 + the vote that it reports.
    phase_1b_messages: Vec<BitField>,
    /// For each ballot: 0 for no message, otherwise 1 + the value.
    phase_2a_messages: Vec<BitField>,
    /// For each acceptor and ballot: 0 for no message, otherwise 1 + the value.
    phase_2b_messages: Vec<BitField>,
    permutations: SymmetryPermutations,
}

impl Paxos {
    fn new(constants: &Constants, phase_1_quorums: Quorums, phase_2_quorums: Quorums) -> Self {
        let count = |id| constants.get(id) as usize;
        let (acceptor_count, value_count, ballot_count) =
            (count(ACCEPTORS), count("values"), count("ballots"));
        let mut layout = BitLayout::default();
        let votes = (ballot_count * value_count) as u64;
        Self {
            acceptor_count,
            value_count,
            ballot_count,
            max_bal: layout.add_fields(acceptor_count, ballot_count as u64),
            vote: layout.add_fields(acceptor_count, votes),
            phase_1a_messages: layout.add_fields(ballot_count, 1),
            phase_1b_messages: layout.add_fields(acceptor_count * ballot_count, 1 + votes),
            phase_2a_messages: layout.add_fields(ballot_count, value_count as u64),
            phase_2b_messages: layout.add_fields(acceptor_count * ballot_count, value_count as u64),
            permutations: SymmetryPermutations::new(acceptor_count, value_count, |p| {
                phase_1_quorums.is_invariant_under(p) && phase_2_quorums.is_invariant_under(p)
            }),
            layout,
            phase_1_quorums,
            phase_2_quorums,
        }
    }

    fn message_index(&self, acceptor: usize, ballot: usize) -> usize {
        acceptor * self.ballot_count + ballot
    }

    /// Counts the ways in which a quorum's phase 1b messages allow `value` to be proposed in `ballot`. Returns 0 if
    /// the value is not safe to propose.
    fn count_safe_value_proofs(&self, state: &[u64], ballot: usize, value: u64) -> u64 {
        let values = self.value_count as u64;
        let mut ways = 0;
        for quorum in self.phase_1_quorums.sets() {
            let (mut highest, mut promised, mut backing, mut votes) = (0, true, 0, 0);
            for acceptor in (0..self.acceptor_count).filter(|a| quorum >> a & 1 == 1) {
                match self.phase_1b_messages[self.message_index(acceptor, ballot)].get(state) {
                    0 => promised = false,
                    1 => {}
                    vote => {
                        votes += 1;
                        let (voted_in, voted) = ((vote - 2) / values + 1, (vote - 2) % values);
                        if voted_in > highest {
                            (highest, backing) = (voted_in, 0);
                        }
                        backing += u64::from(voted_in == highest && voted == value);
                    }
                }
            }
            if promised {
                ways += if votes == 0 { 1 } else { backing };
            }
        }
        ways
    }

    fn format_vote(&self, vote: u64) -> String {
        let count = self.value_count as u64;
        match vote {
            0 => "-1, None".into(),
            vote => format!("{}, {}", (vote - 1) / count, indexed_name('v', ((vote - 1) % count) as usize)),
        }
    }
}

impl System for Paxos {
    fn width(&self) -> usize {
        self.layout.word_count()
    }

    fn successors(&mut self, state: &[u64], out: &mut SuccessorBuffer) {
        for ballot in 0..self.ballot_count {
            let b = (ballot as u64) << 8;
            self.phase_1a_messages[ballot].set(out.step(PHASE_1A | b, state), 1);
            if self.phase_2a_messages[ballot].get(state) != 0 {
                continue;
            }
            for value in 0..self.value_count as u64 {
                let ways = self.count_safe_value_proofs(state, ballot, value);
                if ways > 0 {
                    self.phase_2a_messages[ballot]
                        .set(out.steps(PHASE_2A | b | value << 16, state, ways), value + 1);
                }
            }
        }
        for acceptor in 0..self.acceptor_count {
            let max_bal = self.max_bal[acceptor].get(state);
            for ballot in 0..self.ballot_count {
                let (number, name) = (ballot as u64 + 1, (ballot as u64) << 8 | (acceptor as u64) << 16);
                if self.phase_1a_messages[ballot].get(state) == 1 && number > max_bal {
                    let next = out.step(PHASE_1B | name, state);
                    self.max_bal[acceptor].set(next, number);
                    let vote = self.vote[acceptor].get(state);
                    self.phase_1b_messages[self.message_index(acceptor, ballot)].set(next, vote + 1);
                }
            }
            for ballot in 0..self.ballot_count {
                let (number, name) = (ballot as u64 + 1, (ballot as u64) << 8 | (acceptor as u64) << 16);
                let value = self.phase_2a_messages[ballot].get(state);
                if value != 0 && number >= max_bal {
                    let next = out.step(PHASE_2B | name, state);
                    self.max_bal[acceptor].set(next, number);
                    self.vote[acceptor].set(next, (number - 1) * self.value_count as u64 + value);
                    self.phase_2b_messages[self.message_index(acceptor, ballot)].set(next, value);
                }
            }
        }
    }

    fn properties(&self) -> &[StateProperty] {
        const { &[StateProperty::always(&AT_MOST_ONE_CHOSEN), StateProperty::sometimes(&CAN_CHOOSE_VALUE)] }
    }

    fn noted(&mut self, state: &[u64]) -> u32 {
        let mut chosen = 0u32;
        for ballot in 0..self.ballot_count {
            let value = self.phase_2a_messages[ballot].get(state);
            if value == 0 {
                continue;
            }
            let accepters = (0..self.acceptor_count)
                .filter(|acceptor| {
                    self.phase_2b_messages[self.message_index(*acceptor, ballot)].get(state) == value
                })
                .fold(0, |set, acceptor| set | 1 << acceptor);
            if self.phase_2_quorums.has_quorum_in(accepters) {
                chosen |= 1 << value;
            }
        }
        u32::from(chosen.count_ones() > 1) | u32::from(chosen != 0) << 1
    }

    fn symmetry(&self) -> Symmetry {
        self.permutations.symmetry()
    }

    fn renamed(&self, which: usize, state: &[u64], out: &mut [u64]) {
        let (acceptors, values) = self.permutations.get(which);
        let value = |value: u64| if value == 0 { 0 } else { u64::from(values[value as usize - 1]) + 1 };
        out.copy_from_slice(state);
        for message in &self.phase_2a_messages[..self.ballot_count] {
            message.set(out, value(message.get(state)));
        }
        for (acceptor, to) in acceptors.iter().enumerate() {
            let to = usize::from(*to);
            self.max_bal[to].set(out, self.max_bal[acceptor].get(state));
            self.vote[to].set(out, permute_vote(self.vote[acceptor].get(state), values));
            for ballot in 0..self.ballot_count {
                let (from, to) = (self.message_index(acceptor, ballot), self.message_index(to, ballot));
                let promised = match self.phase_1b_messages[from].get(state) {
                    0 => 0,
                    promised => 1 + permute_vote(promised - 1, values),
                };
                self.phase_1b_messages[to].set(out, promised);
                self.phase_2b_messages[to].set(out, value(self.phase_2b_messages[from].get(state)));
            }
        }
    }

    fn action(&self, action: Action, _lang: Lang) -> String {
        let (ballot, other) = (action >> 8 & 0xff, (action >> 16 & 0xff) as usize);
        match action & 0xff {
            PHASE_1A => format!("Phase1a({ballot})"),
            PHASE_2A => format!("Phase2a({ballot}, {})", indexed_name('v', other)),
            PHASE_1B => format!("Phase1b({}) in ballot {ballot}", indexed_name('a', other)),
            _ => format!("Phase2b({}) in ballot {ballot}", indexed_name('a', other)),
        }
    }

    fn show(&self, state: &[u64], _lang: Lang) -> String {
        let max_bal =
            format_tuple(self.acceptor_count, |a| (self.max_bal[a].get(state) as i64 - 1).to_string());
        let votes =
            format_tuple(self.acceptor_count, |a| format!("<{}>", self.format_vote(self.vote[a].get(state))));
        let mut messages = Vec::new();
        for ballot in 0..self.ballot_count {
            if self.phase_1a_messages[ballot].get(state) == 1 {
                messages.push(format!("1a({ballot})"));
            }
            for acceptor in 0..self.acceptor_count {
                let promised = self.phase_1b_messages[self.message_index(acceptor, ballot)].get(state);
                if promised > 0 {
                    messages.push(format!(
                        "1b({}, {ballot}, {})",
                        indexed_name('a', acceptor),
                        self.format_vote(promised - 1)
                    ));
                }
            }
            let value = self.phase_2a_messages[ballot].get(state) as usize;
            if value > 0 {
                messages.push(format!("2a({ballot}, {})", indexed_name('v', value - 1)));
            }
            for acceptor in 0..self.acceptor_count {
                let value = self.phase_2b_messages[self.message_index(acceptor, ballot)].get(state) as usize;
                if value > 0 {
                    messages.push(format!(
                        "2b({}, {ballot}, {})",
                        indexed_name('a', acceptor),
                        indexed_name('v', value - 1)
                    ));
                }
            }
        }
        format!("maxBal = {max_bal}, votes = {votes}, msgs = {}", format_set(messages))
    }
}
