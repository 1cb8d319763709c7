//! The version of classic Paxos on which a specification of Fast Paxos is based. It has a variable for the
//! decision, and ballot 0 stands for no vote.

use super::{
    ACCEPTOR_COUNT, ACCEPTORS, BALLOT_COUNT, Specification, VALUE_COUNT, format_set, format_tuple,
    indexed_name, permute_vote,
};
use crate::explore::constants::{Constant, Constants};
use crate::explore::layout::{BitField, BitLayout};
use crate::explore::quorums::Quorums;
use crate::explore::symmetry::SymmetryPermutations;
use crate::explore::system::{Action, StateProperty, SuccessorBuffer, Symmetry, System};
use crate::model::{Lang, PropertySpec};

pub(super) const MODEL: Specification = Specification {
    id: "fast-paxos-classic",
    name: text!("Fast Paxos, classic ballots"),
    summary: text!("A variant of Paxos that can decide repeatedly but must always decide the same value."),
    source: "L. Kwiatkowski et al., SimplifiedFastPaxos: Paxos.tla",
    constants: &[
        Constant { default: 4, ..ACCEPTOR_COUNT },
        Constant { default: 3, ..VALUE_COUNT },
        Constant { least: 2, default: 3, ..BALLOT_COUNT },
    ],
    quorums: &["quorums"],
    symmetry: Some(text!("replicas and values")),
    build_system: |constants| Box::new(FastPaxos::new(constants)),
};

/// At most one value can be decided.
static ONE_DECISION: PropertySpec = PropertySpec {
    id: "consistency",
    name: text!("Consistency"),
    statement: text!("at most one value can be decided"),
};

/// Some run decides a value.
static CAN_DECIDE: PropertySpec = PropertySpec {
    id: "decides",
    name: text!("A value can be decided"),
    statement: text!("a value is decided in some run"),
};

const ACTION_NAMES: [&str; 5] =
    ["PaxosPrepare", "PaxosPromise", "PaxosAccept", "PaxosAccepted", "PaxosDecide"];

struct FastPaxos {
    replica_count: usize,
    value_count: usize,
    /// The highest ballot. Ballots are numbered from 0, but ballot 0 is never started.
    last_ballot: usize,
    quorums: Quorums,
    layout: BitLayout,
    decision: BitField,
    max_ballot: Vec<BitField>,
    /// Each replica's last vote (`maxVBallot` and `maxValue`): 0 for no vote, otherwise 1 + (ballot − 1) · values +
    /// value.
    vote: Vec<BitField>,
    /// Whether the phase 1a message has been sent, for each ballot starting at 1.
    phase_1a_messages: Vec<BitField>,
    phase_2a_messages: Vec<BitField>,
    /// The phase 1b message for each replica and ballot: 0 if it was not sent, otherwise 1 + the vote that it
    /// reports. Likewise, a phase 2b message is 1 + its value.
    phase_1b_messages: Vec<BitField>,
    phase_2b_messages: Vec<BitField>,
    permutations: SymmetryPermutations,
}

impl FastPaxos {
    fn new(constants: &Constants) -> Self {
        let count = |id| constants.get(id) as usize;
        let (replica_count, value_count, last_ballot) =
            (count(ACCEPTORS), count("values"), count("ballots") - 1);
        let quorums = constants.quorums(0);
        let mut layout = BitLayout::default();
        let votes = (last_ballot * value_count) as u64;
        Self {
            replica_count,
            value_count,
            last_ballot,
            decision: layout.add_field(value_count as u64),
            max_ballot: layout.add_fields(replica_count, last_ballot as u64),
            vote: layout.add_fields(replica_count, votes),
            phase_1a_messages: layout.add_fields(last_ballot, 1),
            phase_2a_messages: layout.add_fields(last_ballot, value_count as u64),
            phase_1b_messages: layout.add_fields(replica_count * last_ballot, 1 + votes),
            phase_2b_messages: layout.add_fields(replica_count * last_ballot, value_count as u64),
            permutations: SymmetryPermutations::new(replica_count, value_count, |p| {
                quorums.is_invariant_under(p)
            }),
            layout,
            quorums,
        }
    }

    const fn message_index(&self, replica: usize, ballot: usize) -> usize {
        replica * self.last_ballot + ballot - 1
    }

    fn voted_value(&self, vote: u64) -> u64 {
        if vote == 0 { 0 } else { (vote - 1) % self.value_count as u64 + 1 }
    }

    /// Returns the number of quorums whose promises allow `value` to be proposed in `ballot`. Values are numbered
    /// from 1.
    fn count_permitting_quorums(&self, state: &[u64], ballot: usize, value: u64) -> u64 {
        let mut ways = 0;
        for quorum in self.quorums.sets() {
            let (mut promised, mut highest) = (true, 0);
            for replica in (0..self.replica_count).filter(|replica| quorum >> replica & 1 == 1) {
                match self.phase_1b_messages[self.message_index(replica, ballot)].get(state) {
                    0 => promised = false,
                    vote => highest = highest.max(vote - 1),
                }
            }
            if promised {
                ways += u64::from(highest == 0 || self.voted_value(highest) == value);
            }
        }
        ways
    }

    /// Returns a bit mask of the replicas that have accepted a value in `ballot`.
    fn accepted_by(&self, state: &[u64], ballot: usize) -> u32 {
        let those = (0..self.replica_count)
            .filter(|r| self.phase_2b_messages[self.message_index(*r, ballot)].get(state) != 0);
        those.fold(0, |set, replica| set | 1 << replica)
    }

    fn format_vote(&self, vote: u64) -> String {
        match self.voted_value(vote) as usize {
            0 => "0, none".into(),
            value => {
                format!("{}, {}", (vote - 1) / self.value_count as u64 + 1, indexed_name('v', value - 1))
            }
        }
    }
}

impl System for FastPaxos {
    fn width(&self) -> usize {
        self.layout.word_count()
    }

    fn successors(&mut self, state: &[u64], out: &mut SuccessorBuffer) {
        for ballot in 1..=self.last_ballot {
            self.phase_1a_messages[ballot - 1].set(out.step((ballot as u64) << 8, state), 1);
        }
        for replica in 0..self.replica_count {
            for ballot in 1..=self.last_ballot {
                let name = (ballot as u64) << 8 | (replica as u64) << 16;
                let (number, max) = (ballot as u64, self.max_ballot[replica].get(state));
                if self.phase_1a_messages[ballot - 1].get(state) == 1 && max < number {
                    let next = out.step(1 | name, state);
                    self.max_ballot[replica].set(next, number);
                    self.phase_1b_messages[self.message_index(replica, ballot)]
                        .set(next, self.vote[replica].get(state) + 1);
                }
                let value = self.phase_2a_messages[ballot - 1].get(state);
                if value != 0 && max <= number {
                    let next = out.step(3 | name, state);
                    self.max_ballot[replica].set(next, number);
                    self.vote[replica].set(next, (number - 1) * self.value_count as u64 + value);
                    self.phase_2b_messages[self.message_index(replica, ballot)].set(next, value);
                }
            }
        }
        for ballot in 1..=self.last_ballot {
            let proposed = self.phase_2a_messages[ballot - 1].get(state);
            if proposed == 0 {
                for value in 1..=self.value_count as u64 {
                    let ways = self.count_permitting_quorums(state, ballot, value);
                    if ways > 0 {
                        let next = out.steps(2 | (ballot as u64) << 8 | value << 16, state, ways);
                        self.phase_2a_messages[ballot - 1].set(next, value);
                    }
                }
            }
            // The action counts once for each member of each quorum, because the specification allows any member's
            // message to be used.
            let accepters = self.accepted_by(state, ballot);
            let quorums = self.quorums.sets().iter().filter(|quorum| **quorum & !accepters == 0);
            let ways: u64 = quorums.map(|quorum| u64::from(quorum.count_ones())).sum();
            if ways > 0 {
                let next = out.steps(4 | (ballot as u64) << 8 | proposed << 16, state, ways);
                self.decision.set(next, proposed);
            }
        }
    }

    fn properties(&self) -> &[StateProperty] {
        const { &[StateProperty::always(&ONE_DECISION), StateProperty::sometimes(&CAN_DECIDE)] }
    }

    fn noted(&mut self, state: &[u64]) -> u32 {
        let decision = self.decision.get(state);
        let mut decidable = u32::from(decision != 0) << decision;
        for ballot in 1..=self.last_ballot {
            if self.quorums.has_quorum_in(self.accepted_by(state, ballot)) {
                decidable |= 1 << self.phase_2a_messages[ballot - 1].get(state);
            }
        }
        u32::from(decidable.count_ones() > 1) | u32::from(decision != 0) << 1
    }

    fn symmetry(&self) -> Symmetry {
        self.permutations.symmetry()
    }

    fn renamed(&self, which: usize, state: &[u64], out: &mut [u64]) {
        let (replicas, values) = self.permutations.get(which);
        let value = |value: u64| if value == 0 { 0 } else { u64::from(values[value as usize - 1]) + 1 };
        out.copy_from_slice(state);
        self.decision.set(out, value(self.decision.get(state)));
        for field in &self.phase_2a_messages {
            field.set(out, value(field.get(state)));
        }
        for (replica, to) in replicas.iter().enumerate() {
            let to = usize::from(*to);
            self.max_ballot[to].set(out, self.max_ballot[replica].get(state));
            self.vote[to].set(out, permute_vote(self.vote[replica].get(state), values));
            for ballot in 1..=self.last_ballot {
                let (from, to) = (self.message_index(replica, ballot), self.message_index(to, ballot));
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
        let name = ACTION_NAMES[(action & 0xff) as usize % ACTION_NAMES.len()];
        let (ballot, other) = (action >> 8 & 0xff, (action >> 16) as usize);
        match action & 0xff {
            0 => format!("{name}({ballot})"),
            1 | 3 => format!("{name}({}, {ballot})", indexed_name('r', other)),
            _ => format!("{name}({ballot}, {})", indexed_name('v', other.saturating_sub(1))),
        }
    }

    fn show(&self, state: &[u64], _lang: Lang) -> String {
        let value = |value: u64| match value as usize {
            0 => "none".into(),
            value => indexed_name('v', value - 1),
        };
        let max_ballot = format_tuple(self.replica_count, |r| self.max_ballot[r].get(state).to_string());
        let votes =
            format_tuple(self.replica_count, |r| format!("<{}>", self.format_vote(self.vote[r].get(state))));
        let mut messages = Vec::new();
        for ballot in 1..=self.last_ballot {
            if self.phase_1a_messages[ballot - 1].get(state) == 1 {
                messages.push(format!("P1a({ballot})"));
            }
            let proposed = self.phase_2a_messages[ballot - 1].get(state);
            if proposed != 0 {
                messages.push(format!("P2a({ballot}, {})", value(proposed)));
            }
            for replica in 0..self.replica_count {
                let (place, name) = (self.message_index(replica, ballot), indexed_name('r', replica));
                let (promised, accepted) =
                    (self.phase_1b_messages[place].get(state), self.phase_2b_messages[place].get(state));
                if promised > 0 {
                    messages.push(format!("P1b({name}, {ballot}, {})", self.format_vote(promised - 1)));
                }
                if accepted > 0 {
                    messages.push(format!("P2b({name}, {ballot}, {})", value(accepted)));
                }
            }
        }
        let decision = value(self.decision.get(state));
        format!(
            "decision = {decision}, maxBallot = {max_ballot}, votes = {votes}, messages = {}",
            format_set(messages)
        )
    }
}
