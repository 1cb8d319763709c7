//! Single-decree Paxos as actors that exchange messages. Each proposer runs one ballot with its own value.
//! The network reorders messages, but does not lose or duplicate any.
//!
//! This model matches one used in a benchmark against another model checker, so a delivery that changes nothing and
//! sends nothing does not count as a step.

use super::{ACCEPTORS, Model, ONE_VALUE, SOME_VALUE, named, row, sent};
use crate::explore::constants::{Constant, Constants};
use crate::explore::layout::{Field, Layout};
use crate::explore::system::{Action, Next, Property, System};
use crate::model::Lang;

pub(super) const MODEL: Model = Model {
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
    start: |constants| Box::new(Synod::new(constants)),
};

/// The kinds of messages, in the order of their actions.
const MESSAGES: [&str; 4] = ["Prepare", "Promise", "Accept", "Accepted"];

struct Synod {
    layout: Layout,
    proposers: Vec<Proposer>,
    acceptors: Vec<Acceptor>,
}

struct Proposer {
    /// The proposer's ballot, numbered from 1, which is also the value that it wants to propose.
    ballot: u64,
    accepting: Field,
    decided: Field,
    /// The proposer's link to each acceptor.
    links: Vec<Link>,
}

struct Acceptor {
    /// The highest ballot promised.
    promised: Field,
    /// The proposal accepted: 0 for none, otherwise (ballot - 1) · proposers + value.
    accepted: Field,
}

/// The messages exchanged between one proposer and one acceptor.
struct Link {
    /// The action code for delivering this link's Prepare message. Promise, Accept and Accepted use the next three
    /// codes.
    action: Action,
    /// The Prepare, Promise, Accept and Accepted messages in flight, each 0 if absent. A Promise is 1 + the
    /// proposal that it reports, and an Accept or Accepted is its value.
    flying: [Field; 4],
    /// The promise that the proposer has received, encoded as in `in_flight`.
    promise: Field,
    /// Whether the proposer has received an accepted message.
    vote: Field,
}

impl Synod {
    fn new(constants: &Constants) -> Self {
        let (values, acceptors) =
            (u64::from(constants.get("proposers")), u64::from(constants.get(ACCEPTORS)));
        let (mut layout, proposals) = (Layout::default(), values * values);
        let proposer = |proposer: u64| {
            let link = |acceptor: u64| Link {
                action: proposer << 8 | acceptor << 16,
                flying: [1, 1 + proposals, values, values].map(|most| layout.field(most)),
                promise: layout.field(1 + proposals),
                vote: layout.field(1),
            };
            let links = (0..acceptors).map(link).collect();
            Proposer {
                ballot: proposer + 1,
                accepting: layout.field(1),
                decided: layout.field(values),
                links,
            }
        };
        let proposers = (0..values).map(proposer).collect();
        let acceptor = |_| Acceptor { promised: layout.field(values), accepted: layout.field(proposals) };
        let acceptors = (0..acceptors).map(acceptor).collect();
        Self { layout, proposers, acceptors }
    }

    fn deliver_to_acceptor(
        &self,
        state: &[u64],
        acceptor: &Acceptor,
        ballot: u64,
        link: &Link,
        out: &mut Next,
    ) {
        let [prepare, promise, accept, accepted] = &link.flying;
        if prepare.is_set(state) && ballot > acceptor.promised.get(state) {
            let next = out.step(link.action, state);
            prepare.set(next, 0);
            promise.set(next, 1 + acceptor.accepted.get(state));
            acceptor.promised.set(next, ballot);
        }
        if accept.is_set(state) && ballot >= acceptor.promised.get(state) {
            let (next, value) = (out.step(link.action + 2, state), accept.get(state));
            accept.set(next, 0);
            accepted.set(next, value);
            acceptor.promised.set(next, ballot);
            acceptor.accepted.set(next, (ballot - 1) * self.proposers.len() as u64 + value);
        }
    }

    fn deliver_to_proposer(&self, state: &[u64], proposer: &Proposer, link: &Link, out: &mut Next) {
        let [_, promise, _, accepted] = &link.flying;
        let (links, half) = (|| proposer.links.iter(), self.acceptors.len() / 2);
        if promise.is_set(state) {
            let next = out.step(link.action + 1, state);
            promise.set(next, 0);
            link.promise.set(next, promise.get(state));
            if !proposer.accepting.is_set(next)
                && links().filter(|link| link.promise.is_set(next)).count() > half
            {
                proposer.accepting.set(next, 1);
                // The value of the highest proposal reported, or the proposer's own value if there is none.
                let value = match links().map(|link| link.promise.get(next)).max().unwrap_or(0) {
                    0 | 1 => proposer.ballot,
                    proposal => (proposal - 2) % self.proposers.len() as u64 + 1,
                };
                for Link { flying: [_, _, accept, _], .. } in links() {
                    accept.set(next, value);
                }
            }
        }
        if accepted.is_set(state) {
            let next = out.step(link.action + 3, state);
            accepted.set(next, 0);
            link.vote.set(next, 1);
            if links().filter(|link| link.vote.is_set(next)).count() > half {
                proposer.decided.set(next, accepted.get(state));
            }
        }
    }
}

impl System for Synod {
    fn width(&self) -> usize {
        self.layout.words()
    }

    fn initial(&mut self, out: &mut Next) {
        let next = out.step(0, &vec![0; self.width()]);
        for Link { flying: [prepare, ..], .. } in self.proposers.iter().flat_map(|proposer| &proposer.links) {
            prepare.set(next, 1);
        }
    }

    fn successors(&mut self, state: &[u64], out: &mut Next) {
        for proposer in &self.proposers {
            for (link, acceptor) in proposer.links.iter().zip(&self.acceptors) {
                self.deliver_to_acceptor(state, acceptor, proposer.ballot, link, out);
                self.deliver_to_proposer(state, proposer, link, out);
            }
        }
    }

    fn properties(&self) -> &[Property] {
        const { &[Property::always(&ONE_VALUE), Property::sometimes(&SOME_VALUE)] }
    }

    fn noted(&mut self, state: &[u64]) -> u32 {
        let decided =
            self.proposers.iter().fold(0u32, |set, proposer| set | 1 << proposer.decided.get(state)) & !1;
        u32::from(decided.count_ones() > 1) | u32::from(decided != 0) << 1
    }

    fn action(&self, action: Action, _lang: Lang) -> String {
        let (proposer, acceptor) = ((action >> 8 & 0xff) as usize, (action >> 16) as usize);
        let (proposer, acceptor) = (named('p', proposer), named('a', acceptor));
        let name = MESSAGES[(action & 3) as usize];
        if action & 1 == 0 {
            format!("{proposer} → {acceptor} {name}")
        } else {
            format!("{acceptor} → {proposer} {name}")
        }
    }

    fn show(&self, state: &[u64], _lang: Lang) -> String {
        let mut messages = Vec::new();
        for (kind, name) in MESSAGES.iter().enumerate() {
            for (p, proposer) in self.proposers.iter().enumerate() {
                for (a, link) in proposer.links.iter().enumerate() {
                    if link.flying[kind].is_set(state) {
                        messages.push(format!("{name}({}, {})", named('p', p), named('a', a)));
                    }
                }
            }
        }
        let decided = row(self.proposers.len(), |p| match self.proposers[p].decided.get(state) as usize {
            0 => "none".into(),
            value => named('v', value - 1),
        });
        let promised = row(self.acceptors.len(), |a| self.acceptors[a].promised.get(state).to_string());
        format!("decided = {decided}, promised = {promised}, in flight = {}", sent(messages))
    }
}
