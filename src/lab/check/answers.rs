//! Checks that clients receive replies in time.

use super::goals::{Eventually, Wait};
use super::lack::Ground;
use super::lack::names_a_fault;
use crate::model::{Arg, ArgKind, Command, NodeId, NodeSet, Outcome, PropertyWord, Time, Witness};
use crate::quorum::Ring;
use crate::sim::{Heard, Nodes};
use std::collections::VecDeque;

/// A liveness property that requires a reply of any kind to every request, unless the client abandons the request.
/// If a client gives up and sends another request, its wait is measured from the first one. The longest wait
/// determines the deadline. A request sent before the recovery phase may have been lost to a fault, so it no longer
/// counts once it is abandoned.
#[derive(Clone, Debug)]
pub struct Answers {
    ground: Ground,
    /// Whether only the node that received a request can reply to it.
    of_one: bool,
    /// The ring that assigns replicas to each key, or `None` if all nodes handle every key.
    ring: Option<Ring>,
    /// Whether requests are served sequentially, so that a request may have to wait for many others.
    in_line: bool,
    /// The time of the last reply to any client.
    answered: Time,
    /// All requests starting from the oldest pending one, each with a flag that is set once it is answered or
    /// abandoned.
    waiting: VecDeque<(Asked, bool)>,
    /// The index in the client history of the first request in `request_window`.
    first: u32,
    /// For each client, the first request that it has abandoned since its last reply, and whether it is waiting for
    /// a reply to a later request.
    given_up: Vec<(Asked, bool)>,
}

/// A request's command, the time at which it was sent, and its target node.
type Asked = (Command, Time, NodeId);

static WORD: PropertyWord = PropertyWord {
    id: "answered-in-time",
    name: text!("Timely replies"),
    statement: text!(
        "once faults stop, every client that sends a request receives a reply within a time limit"
    ),
};

static ONE_BY_ONE: PropertyWord = PropertyWord {
    id: "served-in-time",
    name: text!("Clients are served"),
    statement: text!("once faults stop, the cluster keeps replying to waiting clients without long gaps"),
};

impl Answers {
    /// Creates the property for a protocol in which any node can reply.
    #[must_use]
    pub const fn new(ground: Ground) -> Self {
        Self {
            ground,
            of_one: false,
            ring: None,
            in_line: false,
            answered: Time(0),
            waiting: VecDeque::new(),
            first: 0,
            given_up: Vec::new(),
        }
    }

    /// Only requires that some client receives a reply in time. Use this for protocols that serve requests
    /// sequentially.
    #[must_use]
    pub const fn one_by_one(mut self) -> Self {
        self.in_line = true;
        self
    }

    /// Sets the hash ring that assigns replicas to keys, for a protocol in which each key has its own replicas.
    #[must_use]
    pub fn by_keepers(mut self, ring: Ring) -> Self {
        self.ring = Some(ring);
        self
    }

    /// Declares that only the node that received a request can reply to it.
    #[must_use]
    pub const fn by_whom_it_asked(mut self) -> Self {
        self.of_one = true;
        self
    }

    /// Marks the request at this index in the client history as answered or abandoned.
    fn is_over(&mut self, place: u32) {
        let place = place.checked_sub(self.first);
        if let Some(waiting) = place.and_then(|place| self.waiting.get_mut(place as usize)) {
            waiting.1 = true;
        }
    }

    /// The request of the client that has waited longest.
    fn oldest(&self) -> Option<Asked> {
        let again = self.given_up.iter().filter(|(_, asks)| *asks);
        self.waiting
            .front()
            .into_iter()
            .chain(again)
            .map(|(asked, _)| *asked)
            .min_by_key(|(_, called, _)| *called)
    }
}

impl Eventually for Answers {
    fn word(&self) -> &'static PropertyWord {
        if self.in_line { &ONE_BY_ONE } else { &WORD }
    }

    fn of_clients(&self) -> bool {
        true
    }

    fn heard(&mut self, heard: &Heard<'_>, calm: Time) {
        let operation = heard.operation;
        let (client, asked) =
            (operation.command.request.client, (operation.command, operation.called, operation.node));
        let of_client = |known: &&mut (Asked, bool)| known.0.0.request.client == client;
        let Some((_, _, outcome)) = operation.returned else {
            if self.waiting.is_empty() {
                self.first = heard.place;
            }
            self.waiting.push_back((asked, false));
            if let Some((_, asks)) = self.given_up.iter_mut().find(of_client) {
                *asks = true;
            }
            return;
        };
        self.is_over(heard.place);
        if outcome != Outcome::Unknown {
            self.answered = heard.at;
            self.given_up.retain(|known| known.0.0.request.client != client);
        } else if operation.called >= calm {
            let own = |((command, ..), over): &(Asked, bool)| command.request.client == client && !over;
            let asks = self.waiting.iter().any(own);
            match self.given_up.iter_mut().find(of_client) {
                Some(known) => known.1 = asks,
                None => self.given_up.push((asked, asks)),
            }
        }
        while self.waiting.front().is_some_and(|(_, over)| *over) {
            self.waiting.pop_front();
            self.first += 1;
        }
    }

    fn wait(&self) -> Wait {
        let since = |called: Time| if self.in_line { called.max(self.answered) } else { called };
        self.oldest().map_or(Wait::Nothing, |(_, called, _)| Wait::Since(since(called)))
    }

    fn in_vain(&self) -> bool {
        !self.given_up.is_empty()
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let (Command { request, op }, called, asked) = self.oldest()?;
        let open = self.waiting.iter().filter(|(_, over)| !over).count() as u32;
        let what = if open > 1 && self.answered > called {
            text!(
                "Other requests have been answered, but {open} are still pending. Request c{client}.{seq}, \
                 sent to {node} at {at} ms, has received no reply:"
            )
        } else {
            text!("Request c{client}.{seq}, sent to {node} at {at} ms, has received no reply:")
        };
        let args = vec![
            ("client", Arg::Packed(ArgKind::Number, u32::from(request.client.0) + 1)),
            ("seq", Arg::Packed(ArgKind::Number, request.seq)),
            ("node", Arg::from(asked)),
            ("at", Arg::Wide(called.0 / 1_000)),
            ("open", Arg::Packed(ArgKind::Number, open)),
        ];
        let (rule, side) = (nodes.rule_of(asked), nodes.in_touch(asked));
        let is_outside = !(0..rule.phases()).all(|phase| rule.is_quorum(phase, side));
        let leader = side.iter().find(|node| is_outside && nodes.inspect(*node).leads);
        // If other requests get replies, the cause is that this request's target is cut off from the quorum.
        let asked = Some(asked).filter(|_| self.of_one || is_outside && self.answered > called);
        let keepers = self.ring.as_ref().zip(op.key()).map(|(ring, key)| ring.of(key));
        let keepers =
            keepers.map(|of| (of.keepers.iter().copied().collect::<NodeSet>(), of.under(nodes.rule())));
        let mut witness = self.ground.stuck_among(nodes, keepers, what, args, asked, None);
        if let Some(leader) = leader.filter(|_| !names_a_fault(&witness) && side != nodes.up()) {
            witness.args.push(("leader", Arg::from(leader)));
            witness.nodes.insert(leader);
            witness.text = text!(
                "{what} {leader} is still the leader on its side of the partition but cannot reach a \
                 quorum."
            );
        }
        Some(witness.about_clients())
    }

    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        Some(Box::new(self.clone()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{GROUND, Stage, command};
    use crate::model::Lang;
    use crate::sim::Operation;

    fn told(property: &mut Answers, place: u32, called: u64, answered: Option<u64>) {
        let returned = answered.map(|at| (Time::ms(at), NodeId(1), Outcome::Done));
        let operation = Operation {
            command: command(place),
            called: Time::ms(called),
            node: NodeId(1),
            returned,
            tries: 1,
        };
        let at = Time::ms(answered.unwrap_or(called));
        property.heard(&Heard { at, event: 0, place, operation: &operation }, Time(0));
    }

    #[test]
    fn the_oldest_that_waits_counts_in_whatever_order_they_are_answered() {
        let mut property = Answers::new(GROUND);
        assert_eq!(property.wait(), Wait::Nothing);
        for place in 0..3 {
            told(&mut property, place, 10 * u64::from(place), None);
        }
        told(&mut property, 1, 10, Some(30));
        assert_eq!(property.wait(), Wait::Since(Time::ms(0)));
        told(&mut property, 0, 0, Some(31));
        assert_eq!(property.wait(), Wait::Since(Time::ms(20)), "the second has been answered before");
        told(&mut property, 2, 20, Some(32));
        assert_eq!(property.wait(), Wait::Nothing);
        told(&mut property, 3, 40, None);
        assert_eq!(property.wait(), Wait::Since(Time::ms(40)));
    }

    #[test]
    fn where_requests_stand_in_line_each_answer_counts() {
        let mut property = Answers::new(GROUND).one_by_one();
        for place in 0..3 {
            told(&mut property, place, 10 * u64::from(place), None);
        }
        assert_eq!(property.wait(), Wait::Since(Time::ms(0)));
        told(&mut property, 1, 10, Some(50));
        assert_eq!(property.wait(), Wait::Since(Time::ms(50)), "the first has waited for the second");
        told(&mut property, 0, 0, Some(60));
        told(&mut property, 2, 20, Some(70));
        assert_eq!(property.wait(), Wait::Nothing);
        told(&mut property, 3, 90, None);
        assert_eq!(property.wait(), Wait::Since(Time::ms(90)));
    }

    #[test]
    fn who_gives_up_and_asks_again_has_waited_since_the_first_request() {
        let mut property = Answers::new(GROUND);
        let mut hear = |place: u32, returned: Option<Outcome>, calm: u64| {
            let operation = Operation {
                command: command(place),
                called: Time::ms(10 * u64::from(place)),
                node: NodeId(1),
                returned: returned.map(|outcome| (Time::ms(90), NodeId(1), outcome)),
                tries: 1,
            };
            property
                .heard(&Heard { at: Time::ms(90), event: 0, place, operation: &operation }, Time::ms(calm));
            property.wait()
        };
        assert_eq!(hear(0, None, 0), Wait::Since(Time::ms(0)));
        assert_eq!(hear(0, Some(Outcome::Unknown), 0), Wait::Nothing, "it may have no other wish");
        assert_eq!(hear(1, None, 0), Wait::Since(Time::ms(0)), "of the same client");
        assert_eq!(hear(1, Some(Outcome::Differs), 0), Wait::Nothing);
        assert_eq!(hear(2, None, 50), Wait::Since(Time::ms(20)));
        assert_eq!(hear(2, Some(Outcome::Unknown), 50), Wait::Nothing, "asked before it was calm");
    }

    #[test]
    fn it_says_which_and_why() {
        let stage = Stage::new(&[1; 3], &[2, 4]);
        let mut property = Answers::new(GROUND);
        told(&mut property, 0, 10, None);
        let witness = property.lacks(&stage).expect("it waits");
        assert_eq!(
            witness.sentence(Lang::En),
            "Request c1.1, sent to S2 at 10 ms, has received no reply: the nodes that are up and connected \
             (S1, S2, S3) have 3 of the 4 votes needed for “Commit”."
        );
        assert!(!witness.sentence(Lang::Zh).contains(['{', '}']));
    }
}
