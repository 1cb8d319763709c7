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
mod history;
mod memory;
mod pool;
mod replicas;
mod view;
mod walk;
mod words;

pub use bounds::Bounds;

use super::choice::Choice;
use super::system::{Action, Next, PROPERTIES_MAX, Property, System};
use crate::check::linear::Model;
use crate::check::{LINEARIZABLE, Property as Check};
use crate::model::{Command, Lang, NodeId, Protocol, Settings, Setup, Spec, Time};
use crate::quorum::Rule;
use crate::sim::Step as Seen;
use action::{Kind, READS, pack};
use history::History;
use memory::Memory;
use pool::{Book, Pool};
use replicas::{Of, Outcome, Replicas, Step, Stimulus};
use std::rc::Rc;
use view::View;

/// An explored state, unpacked into its components.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Now {
    /// The number of message losses, duplicates, crashes, timeouts and client requests so far, in that order.
    used: [u8; 5],
    /// A bit mask of the violated properties.
    broken: u32,
    memory: u32,
    flying: u32,
    machines: Vec<u32>,
}

/// The index of the number of lost messages in [`UnpackedState::event_counts`]. The following constants index the
/// other counts.
const LOSSES: usize = 0;
const DUPLICATES: usize = 1;
const CRASHES: usize = 2;
const TIMEOUTS: usize = 3;
const REQUESTS: usize = 4;

/// A transition system that runs a protocol with a bounded number of faults, timeouts and requests.
pub struct Bounded {
    bounds: Bounds,
    rule: Rule,
    replicas: Box<dyn Replicas>,
    properties: Vec<Property>,
    /// The sequential model for checking that client operations are linearizable, or `None` if they are not checked.
    model: Option<Model>,
    memories: Pool<Memory>,
    flights: Pool<Vec<u32>>,
    /// Caches the result of checking a node's step, as (checker state ID, mask of violated properties), because the
    /// same node states recur with different messages in flight.
    observed: Book<(u32, u32)>,
    /// Caches the ID of the messages in flight after an event, or `None` if there are too many.
    flown: Book<Option<u32>>,
    /// The empty reaction for events that involve no node, such as a lost message.
    nothing: Rc<Outcome>,
    requested: Vec<Command>,
    key: Vec<u64>,
    /// The heap memory owned by the values in `checker_states` and `in_flight_sets`, in bytes.
    weight: usize,
}

impl Bounded {
    /// Creates a system that runs protocol `P` and checks `properties`. If the bounds allow reads and a `model` is
    /// given, client operations are also checked for linearizability.
    ///
    /// # Panics
    /// If there are more than [`PROPERTIES_MAX`] properties.
    #[must_use]
    pub fn new<P: Protocol>(
        rule: &Rule,
        settings: &Settings,
        properties: Vec<Box<dyn Check>>,
        model: Option<Model>,
        bounds: Bounds,
    ) -> Self {
        let setup = Setup::new(rule, settings);
        let model = model.filter(|_| bounds.reads > 0 && P::linearizable(&setup));
        let config = P::configure(&setup);
        let mut memories = Pool::new();
        let always = properties.iter().map(|property| property.word()).chain(model.map(|_| &LINEARIZABLE));
        let always: Vec<Property> = always.map(Property::always).collect();
        assert!(always.len() <= PROPERTIES_MAX, "each property has a bit");
        memories.put(Memory::new(properties, model.map(|_| History::default())));
        Self {
            bounds,
            rule: rule.clone(),
            replicas: Box::new(Of::<P>::new(config, rule.nodes())),
            properties: always,
            model,
            memories,
            flights: Pool::new(),
            observed: Book::new(2 + rule.nodes().div_ceil(2)),
            flown: Book::new(2),
            nothing: Rc::new(Outcome { id: u32::MAX, steps: Vec::new(), sent: Vec::new() }),
            key: Vec::new(),
            requested: (0..bounds.asked()).map(|count| bounds.command(count, P::asks(count))).collect(),
            weight: 0,
        }
    }

    /// The description of the protocol.
    #[must_use]
    pub fn spec(&self) -> &'static Spec {
        self.replicas.spec()
    }

    fn nodes(&self) -> usize {
        self.rule.nodes()
    }

    fn unpack(&self, state: &[u64]) -> Now {
        let half = |place: usize| (state[place / 2 + 1] >> (32 * (place % 2))) as u32;
        let used = std::array::from_fn(|budget| (state[0] >> (8 * budget)) as u8);
        let machines = (0..self.nodes()).map(|node| half(node + 3)).collect();
        Now { used, broken: half(0), memory: half(1), flying: half(2), machines }
    }

    fn pack(&self, now: &Now, state: &mut [u64]) {
        state.fill(0);
        for (budget, used) in now.used.iter().enumerate() {
            state[0] |= u64::from(*used) << (8 * budget);
        }
        let halves = [now.broken, now.memory, now.flying].into_iter().chain(now.machines.iter().copied());
        for (place, half) in halves.enumerate() {
            state[place / 2 + 1] |= u64::from(half) << (32 * (place % 2));
        }
    }

    fn keep_flight(&mut self, messages: Vec<u32>) -> u32 {
        let (before, length) = (self.flights.len(), messages.len());
        let number = self.flights.put(messages);
        if self.flights.len() > before {
            self.weight += length * size_of::<u32>();
        }
        number
    }

    /// Applies the state changes with which a node responds to an event, starting at index `first` of
    /// `outcome.steps`, and checks the properties after each change.
    fn happen(&mut self, now: &mut Now, node: usize, outcome: &Outcome, first: usize) {
        for step in &outcome.steps[first.min(outcome.steps.len())..] {
            now.machines[node] = step.machine;
            self.observe(now, node, step);
        }
    }

    /// Returns the ID of the messages in flight after an event and the node's reaction, or `None` if there are too
    /// many.
    fn fly(&mut self, flying: u32, kind: Kind, which: u32, outcome: &Outcome) -> Option<u32> {
        let about = matches!(kind, Kind::Deliver | Kind::Lose | Kind::Duplicate);
        if !about && outcome.sent.is_empty() {
            return Some(flying);
        }
        let key = [
            u64::from(flying) << 32 | u64::from(outcome.id),
            if about { u64::from(which) << 8 | kind as u64 } else { u64::MAX },
        ];
        if let Some(known) = self.flown.get(&key) {
            return known;
        }
        let mut messages = self.flights.get(flying).clone();
        if about {
            let place = messages.binary_search(&which).ok()?;
            if kind == Kind::Duplicate {
                messages.insert(place, which);
            } else {
                messages.remove(place);
            }
        }
        messages.extend(&outcome.sent);
        messages.sort_unstable();
        let most = usize::from(self.bounds.in_flight);
        let after = (messages.len() <= most).then(|| self.keep_flight(messages));
        self.flown.note(&key, after);
        after
    }

    /// Checks the properties after a step, using the cached result if there is one.
    fn observe(&mut self, now: &mut Now, node: usize, step: &Step) {
        let mut key = std::mem::take(&mut self.key);
        key.clear();
        key.push(u64::from(now.memory) << 32 | u64::from(step.id));
        key.push(u64::from(now.broken) << 8 | u64::from(now.used[REQUESTS]));
        key.extend(
            now.machines
                .chunks(2)
                .map(|pair| pair.iter().fold(0, |word, machine| word << 32 | u64::from(*machine))),
        );
        (now.memory, now.broken) = match self.observed.get(&key) {
            Some(known) => known,
            None => {
                let seen = self.look(now, node, step);
                self.observed.note(&key, seen);
                seen
            }
        };
        self.key = key;
    }

    /// Checks the properties after a step. Returns the ID of the new checker state and the mask of violated properties.
    fn look(&mut self, now: &Now, node: usize, step: &Step) -> (u32, u32) {
        let memory = self.memories.get(now.memory);
        let (mut properties, mut history) = (memory.copies(), memory.history.clone());
        let requested = &self.requested[..usize::from(now.used[REQUESTS]).min(self.requested.len())];
        let Step { booted, ref decided, .. } = *step;
        let seen = Seen { at: Time(0), event: 0, node: NodeId::at(node), decided, requested, booted };
        let cluster = View { replicas: self.replicas.as_ref(), machines: &now.machines, rule: &self.rule };
        let mut broken = now.broken;
        for (place, property) in properties.iter_mut().enumerate() {
            // A violated property is no longer checked.
            if broken >> place & 1 == 0 && property.observe(&cluster, &seen).is_some() {
                broken |= 1 << place;
            }
        }
        if let (Some(history), Some(model)) = (&mut history, self.model)
            && !step.told.is_empty()
        {
            step.told.iter().for_each(|(request, outcome)| history.told(*request, *outcome));
            broken |= u32::from(!history.fits(&self.requested, model)) << properties.len();
        }
        (self.keep_memory(Memory::new(properties, history)), broken)
    }

    fn keep_memory(&mut self, memory: Memory) -> u32 {
        let (before, weight) = (self.memories.len(), memory.weight());
        let number = self.memories.put(memory);
        if self.memories.len() > before {
            self.weight += weight;
        }
        number
    }

    /// Adds a client request to a checker state's history, and returns the ID of the new checker state.
    fn called(&mut self, memory: u32) -> u32 {
        let known = self.memories.get(memory);
        let Some(mut history) = known.history.clone() else { return memory };
        let properties = known.copies();
        history.called();
        self.keep_memory(Memory::new(properties, Some(history)))
    }

    /// Boots every node, and returns the initial state and the messages sent. Returns `None` if there are too many
    /// messages in flight.
    fn begin(&mut self) -> Option<(Now, Vec<u32>)> {
        let machines: Vec<u32> =
            (0..self.nodes()).map(|node| self.replicas.blank(NodeId::at(node))).collect();
        let nothing = self.keep_flight(Vec::new());
        let outcomes: Vec<Rc<Outcome>> =
            machines.iter().map(|machine| self.replicas.react(*machine, Stimulus::Boot)).collect();
        let mut now = Now { used: [0; 5], broken: 0, memory: 0, flying: nothing, machines };
        // All nodes must exist before the properties check the first one.
        for (node, outcome) in outcomes.iter().enumerate() {
            now.machines[node] = outcome.steps.first().map_or(now.machines[node], |step| step.machine);
        }
        for (node, outcome) in outcomes.iter().enumerate() {
            if let Some(step) = outcome.steps.first() {
                self.observe(&mut now, node, step);
            }
        }
        let mut sent = Vec::new();
        for (node, outcome) in outcomes.iter().enumerate() {
            self.happen(&mut now, node, outcome, 1);
            now.flying = self.fly(now.flying, Kind::Restart, 0, outcome)?;
            sent.extend(&outcome.sent);
        }
        Some((now, sent))
    }

    /// Applies an event, and returns the new state and the node's reaction, or `None` if the new state is outside
    /// the bounds.
    fn take(&mut self, now: &Now, kind: Kind, node: usize, which: u32) -> Option<(Now, Rc<Outcome>)> {
        let mut next = now.clone();
        let stimulus = match kind {
            Kind::Lose | Kind::Duplicate => {
                next.used[if kind == Kind::Lose { LOSSES } else { DUPLICATES }] += 1;
                None
            }
            Kind::Deliver => Some(Stimulus::Message(which)),
            Kind::Timeout => {
                next.used[TIMEOUTS] += 1;
                Some(Stimulus::Timer(which as u8))
            }
            Kind::Crash => {
                next.used[CRASHES] += 1;
                Some(Stimulus::Crash)
            }
            Kind::Restart => Some(Stimulus::Boot),
            Kind::Request => {
                let count = next.used[REQUESTS];
                next.used[REQUESTS] += 1;
                next.memory = self.called(next.memory);
                self.requested.get(usize::from(count)).map(|command| Stimulus::Request(*command))
            }
        };
        let outcome = match stimulus {
            Some(stimulus) => self.replicas.react(now.machines[node], stimulus),
            None => Rc::clone(&self.nothing),
        };
        next.flying = self.fly(now.flying, kind, which, &outcome)?;
        if kind == Kind::Crash {
            // The node does not take a step, so there is nothing to check.
            next.machines[node] = outcome.steps.last().map_or(now.machines[node], |step| step.machine);
        } else {
            self.happen(&mut next, node, &outcome, 0);
        }
        Some((next, outcome))
    }

    /// Returns all events that can happen in a state, each as its kind, its node, and its message or timer.
    fn choices(&self, now: &Now) -> Vec<(Kind, usize, u32)> {
        let Bounds { losses, duplicates, crashes, timeouts, requests, .. } = self.bounds;
        let reads = if now.used[REQUESTS] < requests { 0 } else { READS };
        let within = |budget: usize, most: u8| now.used[budget] < most;
        let up = |node: usize| self.replicas.is_up(now.machines[node]);
        let flying = self.flights.get(now.flying);
        // Equal messages to the same node lead to equal states, so only one of them is listed.
        let different = || {
            let before = [None].into_iter().chain(flying.iter().map(Some));
            flying.iter().zip(before).filter(|(message, before)| Some(*message) != *before).map(|(m, _)| *m)
        };
        let to = |message: u32| self.replicas.envelope(message).1.index();
        let mut list = Vec::new();
        list.extend(different().filter(|m| up(to(*m))).map(|m| (Kind::Deliver, to(m), m)));
        if within(TIMEOUTS, timeouts) {
            for node in (0..self.nodes()).filter(|node| up(*node)) {
                let armed = self.replicas.armed(now.machines[node]);
                list.extend((0..32).filter(|code| armed >> code & 1 == 1).map(|c| (Kind::Timeout, node, c)));
            }
        }
        let nodes = || 0..self.nodes();
        if within(REQUESTS, self.bounds.asked()) {
            list.extend(nodes().filter(|node| up(*node)).map(|node| (Kind::Request, node, reads)));
        }
        if within(CRASHES, crashes) {
            list.extend(nodes().filter(|node| up(*node)).map(|node| (Kind::Crash, node, 0)));
        }
        list.extend(nodes().filter(|node| !up(*node)).map(|node| (Kind::Restart, node, 0)));
        if within(LOSSES, losses) {
            list.extend(different().map(|message| (Kind::Lose, to(message), message)));
        }
        if within(DUPLICATES, duplicates) {
            list.extend(different().map(|message| (Kind::Duplicate, to(message), message)));
        }
        list
    }
}

impl System for Bounded {
    fn width(&self) -> usize {
        1 + (3 + self.nodes()).div_ceil(2)
    }

    fn initial(&mut self, out: &mut Next) {
        let Some((now, _)) = self.begin() else {
            out.outside();
            return;
        };
        let mut state = vec![0; self.width()];
        self.pack(&now, &mut state);
        out.step(0, &state);
    }

    fn successors(&mut self, state: &[u64], out: &mut Next) {
        let now = self.unpack(state);
        let mut packed = vec![0; self.width()];
        for (kind, node, which) in self.choices(&now) {
            match self.take(&now, kind, node, which) {
                Some((next, _)) => {
                    self.pack(&next, &mut packed);
                    out.step(pack(kind, node, which), &packed);
                }
                None => out.outside(),
            }
        }
    }

    fn properties(&self) -> &[Property] {
        &self.properties
    }

    fn noted(&mut self, state: &[u64]) -> u32 {
        state[1] as u32
    }

    fn action(&self, action: Action, lang: Lang) -> String {
        words::action(self.replicas.as_ref(), action, lang)
    }

    fn show(&self, state: &[u64], lang: Lang) -> String {
        let now = self.unpack(state);
        words::state(self.replicas.as_ref(), &now.machines, self.flights.get(now.flying).len(), lang)
    }

    fn walk(&mut self, actions: &[Action]) -> Option<Vec<Choice>> {
        self.choose(actions)
    }

    fn bytes(&self) -> usize {
        let books = self.observed.bytes() + self.flown.bytes();
        self.replicas.bytes() + self.memories.bytes() + self.flights.bytes() + books + self.weight
    }
}
