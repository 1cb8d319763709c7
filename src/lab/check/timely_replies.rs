//! Checks that clients receive replies in time.

use super::goals::{Eventually, WaitState};
use super::stall_cause::ProgressRequirements;
use super::stall_cause::blames_fault;
use crate::model::{Arg, ArgKind, Command, NodeId, NodeSet, Outcome, PropertySpec, Time, Witness};
use crate::quorum::Ring;
use crate::sim::{Nodes, ObservedClientEvent};
use std::collections::VecDeque;

/// A liveness property that requires a reply of any kind to every request, unless the client abandons the request.
/// If a client gives up and sends another request, its wait is measured from the first one. The longest wait
/// determines the deadline. A request sent before the recovery phase may have been lost to a fault, so it no longer
/// counts once it is abandoned.
#[derive(Clone, Debug)]
pub struct TimelyReplies {
    requirements: ProgressRequirements,
    /// Whether only the node that received a request can reply to it.
    only_target_replies: bool,
    /// The ring that assigns replicas to each key, or `None` if all nodes handle every key.
    ring: Option<Ring>,
    /// Whether requests are served sequentially, so that a request may have to wait for many others.
    is_sequential: bool,
    /// The time of the last reply to any client.
    last_reply_at: Time,
    /// All requests starting from the oldest pending one, each with a flag that is set once it is answered or
    /// abandoned.
    request_window: VecDeque<(IssuedRequest, bool)>,
    /// The index in the client history of the first request in `request_window`.
    window_start_index: u32,
    /// For each client, the first request that it has abandoned since its last reply, and whether it is waiting for
    /// a reply to a later request.
    abandoned_requests: Vec<(IssuedRequest, bool)>,
}

/// A request's command, the time at which it was sent, and its target node.
type IssuedRequest = (Command, Time, NodeId);

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "answered-in-time",
    name: text!("Timely replies"),
    statement: text!(
        "once faults stop, every client that sends a request receives a reply within a time limit"
    ),
};

static SEQUENTIAL_DESCRIPTION: PropertySpec = PropertySpec {
    id: "served-in-time",
    name: text!("Clients are served"),
    statement: text!("once faults stop, the cluster keeps replying to waiting clients without long gaps"),
};

impl TimelyReplies {
    /// Creates the property for a protocol in which any node can reply.
    #[must_use]
    pub const fn new(requirements: ProgressRequirements) -> Self {
        Self {
            requirements,
            only_target_replies: false,
            ring: None,
            is_sequential: false,
            last_reply_at: Time(0),
            request_window: VecDeque::new(),
            window_start_index: 0,
            abandoned_requests: Vec::new(),
        }
    }

    /// Only requires that some client receives a reply in time. Use this for protocols that serve requests
    /// sequentially.
    #[must_use]
    pub const fn one_by_one(mut self) -> Self {
        self.is_sequential = true;
        self
    }

    /// Sets the hash ring that assigns replicas to keys, for a protocol in which each key has its own replicas.
    #[must_use]
    pub fn with_ring(mut self, ring: Ring) -> Self {
        self.ring = Some(ring);
        self
    }

    /// Declares that only the node that received a request can reply to it.
    #[must_use]
    pub const fn answered_by_target(mut self) -> Self {
        self.only_target_replies = true;
        self
    }

    /// Marks the request at this index in the client history as answered or abandoned.
    fn mark_finished(&mut self, index: u32) {
        let index = index.checked_sub(self.window_start_index);
        if let Some(waiting) = index.and_then(|index| self.request_window.get_mut(index as usize)) {
            waiting.1 = true;
        }
    }

    /// The request of the client that has waited longest.
    fn longest_waiting_request(&self) -> Option<IssuedRequest> {
        let again = self.abandoned_requests.iter().filter(|(_, is_waiting)| *is_waiting);
        self.request_window
            .front()
            .into_iter()
            .chain(again)
            .map(|(asked, _)| *asked)
            .min_by_key(|(_, called, _)| *called)
    }
}

impl Eventually for TimelyReplies {
    fn word(&self) -> &'static PropertySpec {
        if self.is_sequential { &SEQUENTIAL_DESCRIPTION } else { &DESCRIPTION }
    }

    fn of_clients(&self) -> bool {
        true
    }

    fn heard(&mut self, heard: &ObservedClientEvent<'_>, recovery_start: Time) {
        let operation = heard.operation;
        let (client, asked) =
            (operation.command.request.client, (operation.command, operation.called, operation.node));
        let of_client = |known: &&mut (IssuedRequest, bool)| known.0.0.request.client == client;
        let Some((_, _, outcome)) = operation.returned else {
            if self.request_window.is_empty() {
                self.window_start_index = heard.place;
            }
            self.request_window.push_back((asked, false));
            if let Some((_, is_waiting)) = self.abandoned_requests.iter_mut().find(of_client) {
                *is_waiting = true;
            }
            return;
        };
        self.mark_finished(heard.place);
        if outcome != Outcome::Unknown {
            self.last_reply_at = heard.at;
            self.abandoned_requests.retain(|known| known.0.0.request.client != client);
        } else if operation.called >= recovery_start {
            let own = |((command, ..), is_finished): &(IssuedRequest, bool)| {
                command.request.client == client && !is_finished
            };
            let is_waiting = self.request_window.iter().any(own);
            match self.abandoned_requests.iter_mut().find(of_client) {
                Some(known) => known.1 = is_waiting,
                None => self.abandoned_requests.push((asked, is_waiting)),
            }
        }
        while self.request_window.front().is_some_and(|(_, is_finished)| *is_finished) {
            self.request_window.pop_front();
            self.window_start_index += 1;
        }
    }

    fn wait(&self) -> WaitState {
        let since = |called: Time| if self.is_sequential { called.max(self.last_reply_at) } else { called };
        self.longest_waiting_request()
            .map_or(WaitState::Nothing, |(_, called, _)| WaitState::Since(since(called)))
    }

    fn in_vain(&self) -> bool {
        !self.abandoned_requests.is_empty()
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let (Command { request, op }, called, asked) = self.longest_waiting_request()?;
        let open = self.request_window.iter().filter(|(_, is_finished)| !is_finished).count() as u32;
        let what = if open > 1 && self.last_reply_at > called {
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
        let asked = (self.only_target_replies || is_outside && self.last_reply_at > called).then_some(asked);
        let replicas = self.ring.as_ref().zip(op.key()).map(|(ring, key)| ring.of(key));
        let replicas =
            replicas.map(|of| (of.keepers.iter().copied().collect::<NodeSet>(), of.under(nodes.rule())));
        let mut witness = self.requirements.explain_stall_among(nodes, replicas, what, args, asked, None);
        if let Some(leader) = leader.filter(|_| !blames_fault(&witness) && side != nodes.up()) {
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
    use crate::check::stage::{FakeCluster, TEST_REQUIREMENTS, command};
    use crate::model::Lang;
    use crate::sim::Operation;

    fn told(property: &mut TimelyReplies, place: u32, called: u64, answered: Option<u64>) {
        let returned = answered.map(|at| (Time::ms(at), NodeId(1), Outcome::Done));
        let operation = Operation {
            command: command(place),
            called: Time::ms(called),
            node: NodeId(1),
            returned,
            tries: 1,
        };
        let at = Time::ms(answered.unwrap_or(called));
        property.heard(&ObservedClientEvent { at, event: 0, place, operation: &operation }, Time(0));
    }

    #[test]
    fn the_oldest_that_waits_counts_in_whatever_order_they_are_answered() {
        let mut property = TimelyReplies::new(TEST_REQUIREMENTS);
        assert_eq!(property.wait(), WaitState::Nothing);
        for index in 0..3 {
            told(&mut property, index, 10 * u64::from(index), None);
        }
        told(&mut property, 1, 10, Some(30));
        assert_eq!(property.wait(), WaitState::Since(Time::ms(0)));
        told(&mut property, 0, 0, Some(31));
        assert_eq!(property.wait(), WaitState::Since(Time::ms(20)), "the second has been answered before");
        told(&mut property, 2, 20, Some(32));
        assert_eq!(property.wait(), WaitState::Nothing);
        told(&mut property, 3, 40, None);
        assert_eq!(property.wait(), WaitState::Since(Time::ms(40)));
    }

    #[test]
    fn where_requests_stand_in_line_each_answer_counts() {
        let mut property = TimelyReplies::new(TEST_REQUIREMENTS).one_by_one();
        for index in 0..3 {
            told(&mut property, index, 10 * u64::from(index), None);
        }
        assert_eq!(property.wait(), WaitState::Since(Time::ms(0)));
        told(&mut property, 1, 10, Some(50));
        assert_eq!(property.wait(), WaitState::Since(Time::ms(50)), "the first has waited for the second");
        told(&mut property, 0, 0, Some(60));
        told(&mut property, 2, 20, Some(70));
        assert_eq!(property.wait(), WaitState::Nothing);
        told(&mut property, 3, 90, None);
        assert_eq!(property.wait(), WaitState::Since(Time::ms(90)));
    }

    #[test]
    fn who_gives_up_and_asks_again_has_waited_since_the_first_request() {
        let mut property = TimelyReplies::new(TEST_REQUIREMENTS);
        let mut hear = |place: u32, returned: Option<Outcome>, recovery_start: u64| {
            let operation = Operation {
                command: command(place),
                called: Time::ms(10 * u64::from(place)),
                node: NodeId(1),
                returned: returned.map(|outcome| (Time::ms(90), NodeId(1), outcome)),
                tries: 1,
            };
            property.heard(
                &ObservedClientEvent { at: Time::ms(90), event: 0, place, operation: &operation },
                Time::ms(recovery_start),
            );
            property.wait()
        };
        assert_eq!(hear(0, None, 0), WaitState::Since(Time::ms(0)));
        assert_eq!(hear(0, Some(Outcome::Unknown), 0), WaitState::Nothing, "it may have no other wish");
        assert_eq!(hear(1, None, 0), WaitState::Since(Time::ms(0)), "of the same client");
        assert_eq!(hear(1, Some(Outcome::Differs), 0), WaitState::Nothing);
        assert_eq!(hear(2, None, 50), WaitState::Since(Time::ms(20)));
        assert_eq!(hear(2, Some(Outcome::Unknown), 50), WaitState::Nothing, "asked before it was calm");
    }

    #[test]
    fn it_says_which_and_why() {
        let stage = FakeCluster::new(&[1; 3], &[2, 4]);
        let mut property = TimelyReplies::new(TEST_REQUIREMENTS);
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
