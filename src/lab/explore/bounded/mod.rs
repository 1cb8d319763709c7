//! Model-checks any protocol in a bounded environment, by running the same code as the simulator under every order
//! of events.
//!
//! # Problem
//!
//! The simulator picks one random delay for each message, so it can miss a bug that needs a particular order of events.
//!
//! # Idea
//!
//! Time is ignored. Any message in flight may arrive next, and any armed timer may fire next. Within the bounds,
//! messages are lost or duplicated, nodes crash, and clients send requests. Everything else works as in the
//! simulator. A node's message to itself is delivered immediately, data reaches the disk before the effects that
//! follow it, only the disk survives a crash, and the same properties are checked after every step. The properties'
//! internal state is part of the explored state.
//!
//! A state is a tuple of IDs, which refer to each node with its disk and timers, to the messages in flight, and to
//! the properties' internal state. Each of these components is stored only once.
//!
//! # What is left out
//!
//! The environment does not model pauses, slow disks, disk loss, client retries, or reads that are sent before the
//! last write. A message to a crashed node waits until the node restarts, or is lost if the bounds allow it.

mod action;
mod bounds;
mod checker_state;
mod describe;
mod history;
mod pool;
mod replay;
mod replicas;
mod view;

pub use bounds::Bounds;

use super::choice::ExploredEvent;
use super::system::{Action, PROPERTIES_MAX, StateProperty, SuccessorBuffer, System};
use crate::check::linear::Model;
use crate::check::{LINEARIZABLE, Property as Check};
use crate::model::{Command, Lang, NodeId, Protocol, Setup, Spec, Time};
use crate::quorum::Rule;
use crate::sim::ObservedStep as Seen;
use action::{ExploredEventKind, READ_REQUEST_MARKER, pack_action};
use checker_state::CheckerState;
use history::LogicalHistory;
use pool::{InternPool, ResultCache};
use replicas::{ErasedProtocol, InternedProtocol, NodeReaction, NodeStimulus, ReactionStep};
use std::rc::Rc;
use view::ExploredNodesView;

/// An explored state, unpacked into its components.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct UnpackedState {
    /// The number of message losses, duplicates, crashes, timeouts and client requests so far, in that order.
    event_counts: [u8; 5],
    /// A bit mask of the violated properties.
    violated_mask: u32,
    checker_state_id: u32,
    in_flight_set_id: u32,
    node_state_ids: Vec<u32>,
}

/// The index of the number of lost messages in [`UnpackedState::event_counts`]. The following constants index the
/// other counts.
const LOSS_COUNT_INDEX: usize = 0;
const DUPLICATE_COUNT_INDEX: usize = 1;
const CRASH_COUNT_INDEX: usize = 2;
const TIMEOUT_COUNT_INDEX: usize = 3;
const REQUEST_COUNT_INDEX: usize = 4;

/// A transition system that runs a protocol with a bounded number of faults, timeouts and requests.
pub struct BoundedSystem {
    bounds: Bounds,
    rule: Rule,
    protocol: Box<dyn ErasedProtocol>,
    properties: Vec<StateProperty>,
    /// The sequential model for checking that client operations are linearizable, or `None` if they are not checked.
    linearizability_model: Option<Model>,
    checker_states: InternPool<CheckerState>,
    in_flight_sets: InternPool<Vec<u32>>,
    /// Caches the result of checking a node's step, as (checker state ID, mask of violated properties), because the
    /// same node states recur with different messages in flight.
    check_cache: ResultCache<(u32, u32)>,
    /// Caches the ID of the messages in flight after an event, or `None` if there are too many.
    in_flight_cache: ResultCache<Option<u32>>,
    /// The empty reaction for events that involve no node, such as a lost message.
    empty_reaction: Rc<NodeReaction>,
    client_commands: Vec<Command>,
    key_buffer: Vec<u64>,
}

impl BoundedSystem {
    /// Creates a system that runs protocol `P` and checks `properties`. If the bounds allow reads and a `linearizability_model` is
    /// given, client operations are also checked for linearizability.
    ///
    /// # Panics
    /// If there are more than `PROPERTIES_MAX` properties.
    #[must_use]
    pub fn new<P: Protocol>(
        setup: &Setup<'_>,
        properties: Vec<Box<dyn Check>>,
        linearizability_model: Option<Model>,
        bounds: Bounds,
    ) -> Self {
        let rule = setup.rule;
        let linearizability_model =
            linearizability_model.filter(|_| bounds.reads > 0 && P::linearizable(setup));
        let config = P::configure(setup);
        let mut checker_states = InternPool::new();
        let always = properties
            .iter()
            .map(|property| property.word())
            .chain(linearizability_model.map(|_| &LINEARIZABLE));
        let always: Vec<StateProperty> = always.map(StateProperty::always).collect();
        assert!(always.len() <= PROPERTIES_MAX, "each property has a bit");
        checker_states
            .intern(CheckerState::new(properties, linearizability_model.map(|_| LogicalHistory::default())));
        Self {
            bounds,
            rule: rule.clone(),
            protocol: Box::new(InternedProtocol::<P>::new(config, rule.nodes())),
            properties: always,
            linearizability_model,
            checker_states,
            in_flight_sets: InternPool::new(),
            check_cache: ResultCache::new(2 + rule.nodes().div_ceil(2)),
            in_flight_cache: ResultCache::new(2),
            empty_reaction: Rc::new(NodeReaction { id: u32::MAX, ..NodeReaction::default() }),
            key_buffer: Vec::new(),
            client_commands: (0..bounds.total_requests())
                .map(|count| bounds.nth_command(count, P::asks(count)))
                .collect(),
        }
    }

    /// The description of the protocol.
    #[must_use]
    pub fn spec(&self) -> &'static Spec {
        self.protocol.spec()
    }

    fn node_count(&self) -> usize {
        self.rule.nodes()
    }

    fn unpack(&self, state: &[u64]) -> UnpackedState {
        let half = |place: usize| (state[place / 2 + 1] >> (32 * (place % 2))) as u32;
        let event_counts = std::array::from_fn(|budget| (state[0] >> (8 * budget)) as u8);
        let node_state_ids = (0..self.node_count()).map(|node| half(node + 3)).collect();
        UnpackedState {
            event_counts,
            violated_mask: half(0),
            checker_state_id: half(1),
            in_flight_set_id: half(2),
            node_state_ids,
        }
    }

    fn pack(&self, current: &UnpackedState, state: &mut [u64]) {
        state.fill(0);
        for (budget, used) in current.event_counts.iter().enumerate() {
            state[0] |= u64::from(*used) << (8 * budget);
        }
        let halves = [current.violated_mask, current.checker_state_id, current.in_flight_set_id]
            .into_iter()
            .chain(current.node_state_ids.iter().copied());
        for (place, half) in halves.enumerate() {
            state[place / 2 + 1] |= u64::from(half) << (32 * (place % 2));
        }
    }

    fn intern_in_flight(&mut self, messages: Vec<u32>) -> u32 {
        let bytes = messages.len() * size_of::<u32>();
        self.in_flight_sets.intern_with_heap(messages, bytes)
    }

    /// Applies the state changes with which a node responds to an event, starting at index `first` of
    /// `outcome.steps`, and checks the properties after each change.
    fn apply_steps(
        &mut self,
        current: &mut UnpackedState,
        node: usize,
        outcome: &NodeReaction,
        first: usize,
    ) {
        for step in &outcome.steps[first.min(outcome.steps.len())..] {
            current.node_state_ids[node] = step.node_state_id;
            self.check_step_cached(current, node, step);
        }
    }

    /// Returns the ID of the messages in flight after an event and the node's reaction, or `None` if there are too
    /// many.
    fn in_flight_after(
        &mut self,
        in_flight: u32,
        kind: ExploredEventKind,
        payload: u32,
        outcome: &NodeReaction,
    ) -> Option<u32> {
        let affects_message = matches!(
            kind,
            ExploredEventKind::Deliver | ExploredEventKind::Lose | ExploredEventKind::Duplicate
        );
        if !affects_message && outcome.sent_message_ids.is_empty() {
            return Some(in_flight);
        }
        let key = [
            u64::from(in_flight) << 32 | u64::from(outcome.id),
            if affects_message { u64::from(payload) << 8 | kind as u64 } else { u64::MAX },
        ];
        if let Some(known) = self.in_flight_cache.get(&key) {
            return known;
        }
        let mut messages = self.in_flight_sets.get(in_flight).clone();
        if affects_message {
            let place = messages.binary_search(&payload).ok()?;
            if kind == ExploredEventKind::Duplicate {
                messages.insert(place, payload);
            } else {
                messages.remove(place);
            }
        }
        messages.extend(&outcome.sent_message_ids);
        messages.sort_unstable();
        let most = usize::from(self.bounds.in_flight);
        let after = (messages.len() <= most).then(|| self.intern_in_flight(messages));
        self.in_flight_cache.insert(&key, after);
        after
    }

    /// Checks the properties after a step, using the cached result if there is one.
    fn check_step_cached(&mut self, current: &mut UnpackedState, node: usize, step: &ReactionStep) {
        let mut key = std::mem::take(&mut self.key_buffer);
        key.clear();
        key.push(u64::from(current.checker_state_id) << 32 | u64::from(step.id));
        key.push(
            u64::from(current.violated_mask) << 8 | u64::from(current.event_counts[REQUEST_COUNT_INDEX]),
        );
        key.extend(
            current
                .node_state_ids
                .chunks(2)
                .map(|pair| pair.iter().fold(0, |word, machine| word << 32 | u64::from(*machine))),
        );
        (current.checker_state_id, current.violated_mask) = match self.check_cache.get(&key) {
            Some(known) => known,
            None => {
                let seen = self.check_step(current, node, step);
                self.check_cache.insert(&key, seen);
                seen
            }
        };
        self.key_buffer = key;
    }

    /// Checks the properties after a step. Returns the ID of the new checker state and the mask of violated properties.
    fn check_step(&mut self, current: &UnpackedState, node: usize, step: &ReactionStep) -> (u32, u32) {
        let checker_state = self.checker_states.get(current.checker_state_id);
        let (mut properties, mut history) = (checker_state.clone_properties(), checker_state.history.clone());
        let requested = &self.client_commands
            [..usize::from(current.event_counts[REQUEST_COUNT_INDEX]).min(self.client_commands.len())];
        let ReactionStep { booted, ref decided, .. } = *step;
        let seen = Seen { at: Time(0), event: 0, node: NodeId::at(node), decided, requested, booted };
        let cluster = ExploredNodesView {
            protocol: self.protocol.as_ref(),
            node_state_ids: &current.node_state_ids,
            rule: &self.rule,
        };
        let mut violated = current.violated_mask;
        for (place, property) in properties.iter_mut().enumerate() {
            // A violated property is no longer checked.
            if violated >> place & 1 == 0 && property.observe(&cluster, &seen).is_some() {
                violated |= 1 << place;
            }
        }
        if let (Some(history), Some(model)) = (&mut history, self.linearizability_model)
            && !step.replies.is_empty()
        {
            step.replies.iter().for_each(|(request, outcome)| history.record_reply(*request, *outcome));
            violated |= u32::from(!history.is_linearizable(&self.client_commands, model)) << properties.len();
        }
        (self.intern_checker_state(CheckerState::new(properties, history)), violated)
    }

    fn intern_checker_state(&mut self, checker_state: CheckerState) -> u32 {
        let bytes = checker_state.approx_heap_bytes();
        self.checker_states.intern_with_heap(checker_state, bytes)
    }

    /// Adds a client request to a checker state's history, and returns the ID of the new checker state.
    fn record_request(&mut self, checker_state: u32) -> u32 {
        let known = self.checker_states.get(checker_state);
        let Some(mut history) = known.history.clone() else { return checker_state };
        let properties = known.clone_properties();
        history.record_request();
        self.intern_checker_state(CheckerState::new(properties, Some(history)))
    }

    /// Boots every node, and returns the initial state and the messages sent. Returns `None` if there are too many
    /// messages in flight.
    fn initial_state(&mut self) -> Option<(UnpackedState, Vec<u32>)> {
        let node_state_ids: Vec<u32> =
            (0..self.node_count()).map(|node| self.protocol.blank(NodeId::at(node))).collect();
        let nothing = self.intern_in_flight(Vec::new());
        let outcomes: Vec<Rc<NodeReaction>> =
            node_state_ids.iter().map(|machine| self.protocol.react(*machine, NodeStimulus::Boot)).collect();
        let mut current =
            UnpackedState { in_flight_set_id: nothing, node_state_ids, ..UnpackedState::default() };
        // All nodes must exist before the properties check the first one.
        for (node, outcome) in outcomes.iter().enumerate() {
            current.node_state_ids[node] =
                outcome.steps.first().map_or(current.node_state_ids[node], |step| step.node_state_id);
        }
        for (node, outcome) in outcomes.iter().enumerate() {
            if let Some(step) = outcome.steps.first() {
                self.check_step_cached(&mut current, node, step);
            }
        }
        let mut sent = Vec::new();
        for (node, outcome) in outcomes.iter().enumerate() {
            self.apply_steps(&mut current, node, outcome, 1);
            current.in_flight_set_id =
                self.in_flight_after(current.in_flight_set_id, ExploredEventKind::Restart, 0, outcome)?;
            sent.extend(&outcome.sent_message_ids);
        }
        Some((current, sent))
    }

    /// Applies an event, and returns the new state and the node's reaction, or `None` if the new state is outside
    /// the bounds.
    fn apply_event(
        &mut self,
        current: &UnpackedState,
        kind: ExploredEventKind,
        node: usize,
        payload: u32,
    ) -> Option<(UnpackedState, Rc<NodeReaction>)> {
        let mut next = current.clone();
        let stimulus = match kind {
            ExploredEventKind::Lose | ExploredEventKind::Duplicate => {
                next.event_counts[if kind == ExploredEventKind::Lose {
                    LOSS_COUNT_INDEX
                } else {
                    DUPLICATE_COUNT_INDEX
                }] += 1;
                None
            }
            ExploredEventKind::Deliver => Some(NodeStimulus::Message(payload)),
            ExploredEventKind::Timeout => {
                next.event_counts[TIMEOUT_COUNT_INDEX] += 1;
                Some(NodeStimulus::Timer(payload as u8))
            }
            ExploredEventKind::Crash => {
                next.event_counts[CRASH_COUNT_INDEX] += 1;
                Some(NodeStimulus::Crash)
            }
            ExploredEventKind::Restart => Some(NodeStimulus::Boot),
            ExploredEventKind::Request => {
                let count = next.event_counts[REQUEST_COUNT_INDEX];
                next.event_counts[REQUEST_COUNT_INDEX] += 1;
                next.checker_state_id = self.record_request(next.checker_state_id);
                self.client_commands.get(usize::from(count)).map(|command| NodeStimulus::Request(*command))
            }
        };
        let outcome = match stimulus {
            Some(stimulus) => self.protocol.react(current.node_state_ids[node], stimulus),
            None => Rc::clone(&self.empty_reaction),
        };
        next.in_flight_set_id = self.in_flight_after(current.in_flight_set_id, kind, payload, &outcome)?;
        if kind == ExploredEventKind::Crash {
            // The node does not take a step, so there is nothing to check.
            next.node_state_ids[node] =
                outcome.steps.last().map_or(current.node_state_ids[node], |step| step.node_state_id);
        } else {
            self.apply_steps(&mut next, node, &outcome, 0);
        }
        Some((next, outcome))
    }

    /// Returns all events that can happen in a state, each as its kind, its node, and its message or timer.
    fn enabled_events(&self, current: &UnpackedState) -> Vec<(ExploredEventKind, usize, u32)> {
        let Bounds { losses, duplicates, crashes, timeouts, requests, .. } = self.bounds;
        let reads =
            if current.event_counts[REQUEST_COUNT_INDEX] < requests { 0 } else { READ_REQUEST_MARKER };
        let within = |budget: usize, most: u8| current.event_counts[budget] < most;
        let up = |node: usize| self.protocol.is_up(current.node_state_ids[node]);
        let in_flight = self.in_flight_sets.get(current.in_flight_set_id);
        // Equal messages to the same node lead to equal states, so only one of them is listed.
        let different = || {
            let before = [None].into_iter().chain(in_flight.iter().map(Some));
            in_flight
                .iter()
                .zip(before)
                .filter(|(message, before)| Some(*message) != *before)
                .map(|(m, _)| *m)
        };
        let to = |message: u32| self.protocol.envelope(message).1.index();
        let mut list = Vec::new();
        list.extend(different().filter(|m| up(to(*m))).map(|m| (ExploredEventKind::Deliver, to(m), m)));
        if within(TIMEOUT_COUNT_INDEX, timeouts) {
            for node in (0..self.node_count()).filter(|node| up(*node)) {
                let armed = self.protocol.armed(current.node_state_ids[node]);
                list.extend(
                    (0..32)
                        .filter(|code| armed >> code & 1 == 1)
                        .map(|c| (ExploredEventKind::Timeout, node, c)),
                );
            }
        }
        let nodes = || 0..self.node_count();
        if within(REQUEST_COUNT_INDEX, self.bounds.total_requests()) {
            list.extend(
                nodes().filter(|node| up(*node)).map(|node| (ExploredEventKind::Request, node, reads)),
            );
        }
        if within(CRASH_COUNT_INDEX, crashes) {
            list.extend(nodes().filter(|node| up(*node)).map(|node| (ExploredEventKind::Crash, node, 0)));
        }
        list.extend(nodes().filter(|node| !up(*node)).map(|node| (ExploredEventKind::Restart, node, 0)));
        if within(LOSS_COUNT_INDEX, losses) {
            list.extend(different().map(|message| (ExploredEventKind::Lose, to(message), message)));
        }
        if within(DUPLICATE_COUNT_INDEX, duplicates) {
            list.extend(different().map(|message| (ExploredEventKind::Duplicate, to(message), message)));
        }
        list
    }
}

impl System for BoundedSystem {
    fn width(&self) -> usize {
        1 + (3 + self.node_count()).div_ceil(2)
    }

    fn initial(&mut self, out: &mut SuccessorBuffer) {
        let Some((current, _)) = self.initial_state() else {
            out.outside();
            return;
        };
        let mut state = vec![0; self.width()];
        self.pack(&current, &mut state);
        out.step(0, &state);
    }

    fn successors(&mut self, state: &[u64], out: &mut SuccessorBuffer) {
        let current = self.unpack(state);
        let mut packed = vec![0; self.width()];
        for (kind, node, payload) in self.enabled_events(&current) {
            match self.apply_event(&current, kind, node, payload) {
                Some((next, _)) => {
                    self.pack(&next, &mut packed);
                    out.step(pack_action(kind, node, payload), &packed);
                }
                None => out.outside(),
            }
        }
    }

    fn properties(&self) -> &[StateProperty] {
        &self.properties
    }

    fn noted(&mut self, state: &[u64]) -> u32 {
        state[1] as u32
    }

    fn action(&self, action: Action, lang: Lang) -> String {
        describe::describe_action(self.protocol.as_ref(), action, lang)
    }

    fn show(&self, state: &[u64], lang: Lang) -> String {
        let current = self.unpack(state);
        describe::describe_state(
            self.protocol.as_ref(),
            &current.node_state_ids,
            self.in_flight_sets.get(current.in_flight_set_id).len(),
            lang,
        )
    }

    fn walk(&mut self, actions: &[Action]) -> Option<Vec<ExploredEvent>> {
        self.path_to_events(actions)
    }

    fn bytes(&self) -> usize {
        let cache_bytes = self.check_cache.approx_bytes() + self.in_flight_cache.approx_bytes();
        self.protocol.bytes()
            + self.checker_states.approx_bytes()
            + self.in_flight_sets.approx_bytes()
            + cache_bytes
    }
}
