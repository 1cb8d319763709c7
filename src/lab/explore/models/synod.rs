//! Single-decree Paxos as actors that exchange messages. Each proposer runs one ballot with its own value.
//! The network reorders messages, but does not lose or duplicate any.
//!
//! This model matches one used in a benchmark against another model checker, so a delivery that changes nothing and
//! sends nothing does not count as a step.

use super::{
    ACCEPTORS, AT_MOST_ONE_CHOSEN, CAN_CHOOSE_VALUE, Specification, format_set, format_tuple, indexed_name,
};
use crate::explore::constants::{Constant, Constants};
use crate::explore::layout::{BitField, BitLayout};
use crate::explore::system::{Action, StateProperty, SuccessorBuffer, System};
use crate::model::Lang;

pub(super) const MODEL: Specification = Specification {
    id: "synod",
    name: text!("Synod"),
    summary: text!("Single-decree Paxos with proposers and acceptors, on a network that reorders messages."),
    source: "L. Lamport, The Part-Time Parliament: the single-decree synod",
    constants: &[
        Constant {
            id: "proposers",
            help: text!("proposers, one ballot each"),
            least: 1,
            most: 4,
            default: 2,
        },
        Constant {
            id: ACCEPTORS,
            help: text!("acceptors (a majority is a quorum)"),
            least: 1,
            most: 7,
            default: 3,
        },
    ],
    quorums: &[],
    symmetry: None,
    build_system: |constants| Box::new(Synod::new(constants)),
};

/// The kinds of messages, in the order of their actions.
const MESSAGE_NAMES: [&str; 4] = ["Prepare", "Promise", "Accept", "Accepted"];

struct Synod {
    layout: BitLayout,
    proposers: Vec<Proposer>,
    acceptors: Vec<Acceptor>,
}

struct Proposer {
    /// The proposer's ballot, numbered from 1, which is also the value that it wants to propose.
    ballot: u64,
    in_accept_phase: BitField,
    decided_value: BitField,
    /// The proposer's link to each acceptor.
    links: Vec<AcceptorLink>,
}

struct Acceptor {
    /// The highest ballot promised.
    promised: BitField,
    /// The proposal accepted: 0 for none, otherwise (ballot - 1) · proposers + value.
    accepted: BitField,
}

/// The messages exchanged between one proposer and one acceptor.
struct AcceptorLink {
    /// The action code for delivering this link's Prepare message. Promise, Accept and Accepted use the next three
    /// codes.
    prepare_action_code: Action,
    /// The Prepare, Promise, Accept and Accepted messages in flight, each 0 if absent. A Promise is 1 + the
    /// proposal that it reports, and an Accept or Accepted is its value.
    in_flight: [BitField; 4],
    /// The promise that the proposer has received, encoded as in `in_flight`.
    received_promise: BitField,
    /// Whether the proposer has received an accepted message.
    received_accepted: BitField,
}

impl Synod {
    fn new(constants: &Constants) -> Self {
        let (values, acceptors) =
            (u64::from(constants.get("proposers")), u64::from(constants.get(ACCEPTORS)));
        let (mut layout, proposals) = (BitLayout::default(), values * values);
        let proposer = |proposer: u64| {
            let link = |acceptor: u64| AcceptorLink {
                prepare_action_code: proposer << 8 | acceptor << 16,
                in_flight: [1, 1 + proposals, values, values].map(|most| layout.add_field(most)),
                received_promise: layout.add_field(1 + proposals),
                received_accepted: layout.add_field(1),
            };
            let links = (0..acceptors).map(link).collect();
            Proposer {
                ballot: proposer + 1,
                in_accept_phase: layout.add_field(1),
                decided_value: layout.add_field(values),
                links,
            }
        };
        let proposers = (0..values).map(proposer).collect();
        let acceptor =
            |_| Acceptor { promised: layout.add_field(values), accepted: layout.add_field(proposals) };
        let acceptors = (0..acceptors).map(acceptor).collect();
        Self { layout, proposers, acceptors }
    }

    fn deliver_to_acceptor(
        &self,
        state: &[u64],
        acceptor: &Acceptor,
        ballot: u64,
        link: &AcceptorLink,
        out: &mut SuccessorBuffer,
    ) {
        let [prepare, promise, accept, accepted] = &link.in_flight;
        if prepare.is_set(state) && ballot > acceptor.promised.get(state) {
            let next = out.step(link.prepare_action_code, state);
            prepare.set(next, 0);
            promise.set(next, 1 + acceptor.accepted.get(state));
            acceptor.promised.set(next, ballot);
        }
        if accept.is_set(state) && ballot >= acceptor.promised.get(state) {
            let (next, value) = (out.step(link.prepare_action_code + 2, state), accept.get(state));
            accept.set(next, 0);
            accepted.set(next, value);
            acceptor.promised.set(next, ballot);
            acceptor.accepted.set(next, (ballot - 1) * self.proposers.len() as u64 + value);
        }
    }

    fn deliver_to_proposer(
        &self,
        state: &[u64],
        proposer: &Proposer,
        link: &AcceptorLink,
        out: &mut SuccessorBuffer,
    ) {
        let [_, promise, _, accepted] = &link.in_flight;
        let (links, half) = (|| proposer.links.iter(), self.acceptors.len() / 2);
        if promise.is_set(state) {
            let next = out.step(link.prepare_action_code + 1, state);
            promise.set(next, 0);
            link.received_promise.set(next, promise.get(state));
            if !proposer.in_accept_phase.is_set(next)
                && links().filter(|link| link.received_promise.is_set(next)).count() > half
            {
                proposer.in_accept_phase.set(next, 1);
                // The value of the highest proposal reported, or the proposer's own value if there is none.
                let value = match links().map(|link| link.received_promise.get(next)).max().unwrap_or(0) {
                    0 | 1 => proposer.ballot,
                    proposal => (proposal - 2) % self.proposers.len() as u64 + 1,
                };
                for AcceptorLink { in_flight: [_, _, accept, _], .. } in links() {
                    accept.set(next, value);
                }
            }
        }
        if accepted.is_set(state) {
            let next = out.step(link.prepare_action_code + 3, state);
            accepted.set(next, 0);
            link.received_accepted.set(next, 1);
            if links().filter(|link| link.received_accepted.is_set(next)).count() > half {
                proposer.decided_value.set(next, accepted.get(state));
            }
        }
    }
}

impl System for Synod {
    fn width(&self) -> usize {
        self.layout.word_count()
    }

    fn initial(&mut self, out: &mut SuccessorBuffer) {
        let next = out.step(0, &vec![0; self.width()]);
        for AcceptorLink { in_flight: [prepare, ..], .. } in
            self.proposers.iter().flat_map(|proposer| &proposer.links)
        {
            prepare.set(next, 1);
        }
    }

    fn successors(&mut self, state: &[u64], out: &mut SuccessorBuffer) {
        for proposer in &self.proposers {
            for (link, acceptor) in proposer.links.iter().zip(&self.acceptors) {
                self.deliver_to_acceptor(state, acceptor, proposer.ballot, link, out);
                self.deliver_to_proposer(state, proposer, link, out);
            }
        }
    }

    fn properties(&self) -> &[StateProperty] {
        const { &[StateProperty::always(&AT_MOST_ONE_CHOSEN), StateProperty::sometimes(&CAN_CHOOSE_VALUE)] }
    }

    fn noted(&mut self, state: &[u64]) -> u32 {
        let decided =
            self.proposers.iter().fold(0u32, |set, proposer| set | 1 << proposer.decided_value.get(state))
                & !1;
        u32::from(decided.count_ones() > 1) | u32::from(decided != 0) << 1
    }

    fn action(&self, action: Action, _lang: Lang) -> String {
        let (proposer, acceptor) = ((action >> 8 & 0xff) as usize, (action >> 16) as usize);
        let (proposer, acceptor) = (indexed_name('p', proposer), indexed_name('a', acceptor));
        let name = MESSAGE_NAMES[(action & 3) as usize];
        if action & 1 == 0 {
            format!("{proposer} → {acceptor} {name}")
        } else {
            format!("{acceptor} → {proposer} {name}")
        }
    }

    fn show(&self, state: &[u64], _lang: Lang) -> String {
        let mut messages = Vec::new();
        for (kind, name) in MESSAGE_NAMES.iter().enumerate() {
            for (p, proposer) in self.proposers.iter().enumerate() {
                for (a, link) in proposer.links.iter().enumerate() {
                    if link.in_flight[kind].is_set(state) {
                        messages.push(format!("{name}({}, {})", indexed_name('p', p), indexed_name('a', a)));
                    }
                }
            }
        }
        let decided = format_tuple(self.proposers.len(), |p| {
            match self.proposers[p].decided_value.get(state) as usize {
                0 => "none".into(),
                value => indexed_name('v', value - 1),
            }
        });
        let promised =
            format_tuple(self.acceptors.len(), |a| self.acceptors[a].promised.get(state).to_string());
        format!("decided = {decided}, promised = {promised}, in flight = {}", format_set(messages))
    }
}
