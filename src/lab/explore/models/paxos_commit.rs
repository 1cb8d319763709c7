//! Paxos Commit: the decision of each resource manager is made by an instance of Paxos.
//!
//! The set of messages only grows. In each instance, an acceptor replies at most once per ballot and phase, and a
//! ballot proposes one value, so each of these messages can be stored in a single field.

use super::two_phase::{ABORTED, COMMITTED, PREPARED, WORKING, commit_property_bits, state_name};
use super::{
    ACCEPTOR_COUNT, ACCEPTORS, BALLOT_COUNT, CAN_COMMIT, RESOURCE_MANAGER_COUNT, Specification,
    TC_CONSISTENT, format_set, format_tuple, indexed_name,
};
use crate::explore::constants::{Constant, Constants};
use crate::explore::layout::{BitField, BitLayout};
use crate::explore::quorums::Quorums;
use crate::explore::symmetry::SymmetryPermutations;
use crate::explore::system::{Action, StateProperty, SuccessorBuffer, Symmetry, System};
use crate::model::Lang;

pub(super) const MODEL: Specification = Specification {
    id: "paxos-commit",
    name: text!("Paxos Commit"),
    summary: text!(
        "A commit protocol that no single failure can block. The acceptors reach consensus on each \
         resource manager's vote."
    ),
    source: "J. Gray and L. Lamport, Consensus on Transaction Commit: PaxosCommit.tla",
    constants: &[Constant { default: 2, most: 6, ..RESOURCE_MANAGER_COUNT }, ACCEPTOR_COUNT, BALLOT_COUNT],
    quorums: &["majority"],
    symmetry: Some(text!("resource managers and acceptors")),
    build_system: |constants| Box::new(PaxosCommit::new(constants)),
};

/// The encoding of the value "prepared" in phase 2a and 2b messages, where 0 stands for no message.
const VALUE_PREPARED: u64 = 1;
const VALUE_ABORTED: u64 = 2;
const VALUE_NAMES: [&str; 3] = ["none", "prepared", "aborted"];

const ACTION_NAMES: [&str; 10] = [
    "RMPrepare",
    "RMChooseToAbort",
    "RMRcvCommitMsg",
    "RMRcvAbortMsg",
    "Phase1a",
    "Phase2a",
    "Decide: Commit",
    "Decide: Abort",
    "Phase1b",
    "Phase2b",
];

struct PaxosCommit {
    rm_count: usize,
    acceptor_count: usize,
    ballot_count: usize,
    majority_quorums: Quorums,
    layout: BitLayout,
    rm_state: Vec<BitField>,
    /// The highest ballot promised, for each instance and acceptor.
    mbal: Vec<BitField>,
    /// The last vote (`bal` and `val`) for each Paxos instance and acceptor: 0 for no vote, otherwise 2 · ballot +
    /// the value.
    vote: Vec<BitField>,
    /// Whether the phase 1a message has been sent, for each instance and ballot.
    phase_1a_messages: Vec<BitField>,
    phase_2a_messages: Vec<BitField>,
    /// For each instance, ballot and acceptor: 0 for no message, otherwise 1 + the vote that it reports.
    phase_1b_messages: Vec<BitField>,
    phase_2b_messages: Vec<BitField>,
    commit_sent: BitField,
    abort_sent: BitField,
    permutations: SymmetryPermutations,
}

impl PaxosCommit {
    fn new(constants: &Constants) -> Self {
        let count = |id| constants.get(id) as usize;
        let (rm_count, acceptor_count, ballot_count) = (count("rms"), count(ACCEPTORS), count("ballots"));
        let majority_quorums = constants.quorums(0);
        let mut layout = BitLayout::default();
        let votes = 2 * ballot_count as u64;
        Self {
            rm_count,
            acceptor_count,
            ballot_count,
            rm_state: layout.add_fields(rm_count, 3),
            mbal: layout.add_fields(rm_count * acceptor_count, ballot_count as u64 - 1),
            vote: layout.add_fields(rm_count * acceptor_count, votes),
            phase_1a_messages: layout.add_fields(rm_count * ballot_count, 1),
            phase_2a_messages: layout.add_fields(rm_count * ballot_count, 2),
            phase_1b_messages: layout.add_fields(rm_count * ballot_count * acceptor_count, 1 + votes),
            phase_2b_messages: layout.add_fields(rm_count * ballot_count * acceptor_count, 2),
            commit_sent: layout.add_field(1),
            abort_sent: layout.add_field(1),
            permutations: SymmetryPermutations::new(acceptor_count, rm_count, |p| {
                majority_quorums.is_invariant_under(p)
            }),
            layout,
            majority_quorums,
        }
    }

    const fn acceptor_index(&self, rm: usize, acceptor: usize) -> usize {
        rm * self.acceptor_count + acceptor
    }

    const fn ballot_index(&self, rm: usize, ballot: usize) -> usize {
        rm * self.ballot_count + ballot
    }

    const fn reply_index(&self, rm: usize, ballot: usize, acceptor: usize) -> usize {
        (rm * self.ballot_count + ballot) * self.acceptor_count + acceptor
    }

    /// Returns the number of (ballot, majority) pairs that have chosen `value` in the instance for `rm`.
    fn count_deciding_quorums(&self, state: &[u64], rm: usize, value: u64) -> u64 {
        let mut ways = 0;
        for ballot in 0..self.ballot_count {
            if self.phase_2a_messages[self.ballot_index(rm, ballot)].get(state) == value {
                let voters = (0..self.acceptor_count)
                    .filter(|acceptor| {
                        self.phase_2b_messages[self.reply_index(rm, ballot, *acceptor)].get(state) == value
                    })
                    .fold(0, |set, acceptor| set | 1 << acceptor);
                ways += self.majority_quorums.count_within(voters);
            }
        }
        ways
    }

    /// Returns the value that a leader proposes after a majority's phase 1b replies, or `None` if a member has not
    /// replied.
    fn value_to_propose(&self, state: &[u64], rm: usize, ballot: usize, majority: u32) -> Option<u64> {
        let mut highest = 0;
        for acceptor in (0..self.acceptor_count).filter(|acceptor| majority >> acceptor & 1 == 1) {
            let promised = self.phase_1b_messages[self.reply_index(rm, ballot, acceptor)].get(state);
            if promised == 0 {
                return None;
            }
            // A vote in a higher ballot is a larger number, and all votes in a ballot have the same value.
            highest = highest.max(promised - 1);
        }
        Some(if highest == 0 || highest % 2 == 0 { VALUE_ABORTED } else { VALUE_PREPARED })
    }

    fn add_leader_successors(&self, state: &[u64], out: &mut SuccessorBuffer) {
        for ballot in 1..self.ballot_count {
            for rm in 0..self.rm_count {
                let name = (rm as u64) << 8 | (ballot as u64) << 16;
                let place = self.ballot_index(rm, ballot);
                self.phase_1a_messages[place].set(out.step(4 | name, state), 1);
                if self.phase_2a_messages[place].get(state) == 0 {
                    for majority in self.majority_quorums.sets() {
                        if let Some(value) = self.value_to_propose(state, rm, ballot, *majority) {
                            self.phase_2a_messages[place].set(out.step(5 | name, state), value);
                        }
                    }
                }
            }
        }
        let all: u64 =
            (0..self.rm_count).map(|rm| self.count_deciding_quorums(state, rm, VALUE_PREPARED)).product();
        if all > 0 {
            self.commit_sent.set(out.steps(6, state, all), 1);
        }
        let any: u64 =
            (0..self.rm_count).map(|rm| self.count_deciding_quorums(state, rm, VALUE_ABORTED)).sum();
        if any > 0 {
            self.abort_sent.set(out.steps(7, state, any), 1);
        }
    }

    fn add_acceptor_successors(&self, state: &[u64], out: &mut SuccessorBuffer) {
        for acceptor in 0..self.acceptor_count {
            for rm in 0..self.rm_count {
                let own = self.acceptor_index(rm, acceptor);
                let mbal = self.mbal[own].get(state);
                for ballot in 0..self.ballot_count {
                    let name = (rm as u64) << 8 | (ballot as u64) << 16 | (acceptor as u64) << 24;
                    let (asked, answer) =
                        (self.ballot_index(rm, ballot), self.reply_index(rm, ballot, acceptor));
                    if self.phase_1a_messages[asked].get(state) == 1 && mbal < ballot as u64 {
                        let next = out.step(8 | name, state);
                        self.mbal[own].set(next, ballot as u64);
                        self.phase_1b_messages[answer].set(next, self.vote[own].get(state) + 1);
                    }
                    let value = self.phase_2a_messages[asked].get(state);
                    if value != 0 && mbal <= ballot as u64 {
                        let next = out.step(9 | name, state);
                        self.mbal[own].set(next, ballot as u64);
                        self.vote[own].set(next, 2 * ballot as u64 + value);
                        self.phase_2b_messages[answer].set(next, value);
                    }
                }
            }
        }
    }

    fn format_vote(vote: u64) -> String {
        match vote {
            0 => "-1, none".into(),
            vote => format!("{}, {}", (vote - 1) / 2, VALUE_NAMES[((vote - 1) % 2 + 1) as usize]),
        }
    }
}

impl System for PaxosCommit {
    fn width(&self) -> usize {
        self.layout.word_count()
    }

    fn successors(&mut self, state: &[u64], out: &mut SuccessorBuffer) {
        for rm in 0..self.rm_count {
            let name = (rm as u64) << 8;
            if self.rm_state[rm].get(state) == WORKING {
                for (action, to, value) in [(0, PREPARED, VALUE_PREPARED), (1, ABORTED, VALUE_ABORTED)] {
                    let next = out.step(action | name, state);
                    self.rm_state[rm].set(next, to);
                    self.phase_2a_messages[self.ballot_index(rm, 0)].set(next, value);
                }
            }
            if self.commit_sent.get(state) == 1 {
                self.rm_state[rm].set(out.step(2 | name, state), COMMITTED);
            }
            if self.abort_sent.get(state) == 1 {
                self.rm_state[rm].set(out.step(3 | name, state), ABORTED);
            }
        }
        self.add_leader_successors(state, out);
        self.add_acceptor_successors(state, out);
    }

    fn properties(&self) -> &[StateProperty] {
        const { &[StateProperty::always(&TC_CONSISTENT), StateProperty::sometimes(&CAN_COMMIT)] }
    }

    fn noted(&mut self, state: &[u64]) -> u32 {
        commit_property_bits(&self.rm_state, state)
    }

    fn symmetry(&self) -> Symmetry {
        self.permutations.symmetry()
    }

    fn renamed(&self, which: usize, state: &[u64], out: &mut [u64]) {
        let (acceptors, rms) = self.permutations.get(which);
        out.copy_from_slice(state);
        for (rm, to_rm) in rms.iter().enumerate() {
            let to_rm = usize::from(*to_rm);
            self.rm_state[to_rm].set(out, self.rm_state[rm].get(state));
            for ballot in 0..self.ballot_count {
                let (from, to) = (self.ballot_index(rm, ballot), self.ballot_index(to_rm, ballot));
                self.phase_1a_messages[to].set(out, self.phase_1a_messages[from].get(state));
                self.phase_2a_messages[to].set(out, self.phase_2a_messages[from].get(state));
                for (acceptor, moved) in acceptors.iter().enumerate() {
                    let from = self.reply_index(rm, ballot, acceptor);
                    let to = self.reply_index(to_rm, ballot, usize::from(*moved));
                    self.phase_1b_messages[to].set(out, self.phase_1b_messages[from].get(state));
                    self.phase_2b_messages[to].set(out, self.phase_2b_messages[from].get(state));
                }
            }
            for (acceptor, moved) in acceptors.iter().enumerate() {
                let (from, to) =
                    (self.acceptor_index(rm, acceptor), self.acceptor_index(to_rm, usize::from(*moved)));
                self.mbal[to].set(out, self.mbal[from].get(state));
                self.vote[to].set(out, self.vote[from].get(state));
            }
        }
    }

    fn action(&self, action: Action, _lang: Lang) -> String {
        let name = ACTION_NAMES[(action & 0xff) as usize % ACTION_NAMES.len()];
        let (rm, ballot) = (indexed_name('r', (action >> 8 & 0xff) as usize), action >> 16 & 0xff);
        match action & 0xff {
            0..4 => format!("{name}({rm})"),
            4 | 5 => format!("{name}({ballot}, {rm})"),
            6 | 7 => name.into(),
            _ => {
                format!("{name}({}) for {rm} in ballot {ballot}", indexed_name('a', (action >> 24) as usize))
            }
        }
    }

    fn show(&self, state: &[u64], _lang: Lang) -> String {
        let rm_state = format_tuple(self.rm_count, |rm| state_name(self.rm_state[rm].get(state)).into());
        let a_state = format_tuple(self.rm_count, |rm| {
            format_tuple(self.acceptor_count, |acceptor| {
                let place = self.acceptor_index(rm, acceptor);
                let (mbal, vote) = (self.mbal[place].get(state), self.vote[place].get(state));
                format!("<{mbal}, {}>", Self::format_vote(vote))
            })
        });
        let mut messages = Vec::new();
        for rm in 0..self.rm_count {
            let ins = indexed_name('r', rm);
            for ballot in 0..self.ballot_count {
                if self.phase_1a_messages[self.ballot_index(rm, ballot)].get(state) == 1 {
                    messages.push(format!("1a({ins}, {ballot})"));
                }
                let value = self.phase_2a_messages[self.ballot_index(rm, ballot)].get(state);
                if value > 0 {
                    messages.push(format!("2a({ins}, {ballot}, {})", VALUE_NAMES[value as usize % 3]));
                }
                for acceptor in 0..self.acceptor_count {
                    let (place, acc) = (self.reply_index(rm, ballot, acceptor), indexed_name('a', acceptor));
                    let (promised, value) =
                        (self.phase_1b_messages[place].get(state), self.phase_2b_messages[place].get(state));
                    if promised > 0 {
                        messages
                            .push(format!("1b({ins}, {ballot}, {acc}, {})", Self::format_vote(promised - 1)));
                    }
                    if value > 0 {
                        messages
                            .push(format!("2b({ins}, {ballot}, {acc}, {})", VALUE_NAMES[value as usize % 3]));
                    }
                }
            }
        }
        for (field, name) in [(self.commit_sent, "Commit"), (self.abort_sent, "Abort")] {
            if field.get(state) == 1 {
                messages.push(name.into());
            }
        }
        format!("rmState = {rm_state}, aState = {a_state}, msgs = {}", format_set(messages))
    }
}
