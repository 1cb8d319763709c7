//! In-flight messages. Each envelope stores the message's timing and outcome, so the diagram does not have to
//! recompute them.

use super::delay::Delay;
use super::distances::Distances;
use super::faults::{Intervention, Weather};
use super::name::{MessageName, Which};
use super::numbers::Counter;
use super::plan::Plan;
use super::random::{Force, Stream};
use super::record::Loss;
use super::transit::Transit;
use crate::model::{Fact, NodeId, Numbering, Span, Spec, Time};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The metadata of an in-flight message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Envelope {
    /// The number by which older scenario files refer to the message, counting from 1. It is 0 if there is none.
    pub(super) number: u32,
    /// The sender.
    pub from: NodeId,
    /// The recipient.
    pub to: NodeId,
    /// The kind of protocol message. See [`MessageName::kind`].
    pub kind: u8,
    /// The message's number among those of its kind on its link, from 1. See [`MessageName::nth`].
    pub nth: u32,
    /// Whether the message is a duplicate or a response to a duplicate. See [`MessageName::copy`].
    pub copy: bool,
    /// The time at which the message was sent.
    pub sent: Time,
    /// The time at which the message arrives or is lost.
    pub arrives: Time,
    /// The interval during which the message is held manually, if any.
    pub held: Option<(Time, Time)>,
    /// Why the message will be lost, or `None` if it will arrive.
    pub lost: Option<Loss>,
    /// A summary of the message: its type code and numeric arguments.
    pub brief: Fact,
    /// The FIFO link's connection number at the time of sending.
    pub(super) connection: u32,
    /// Whether the message is delivered manually, even if the network would lose it.
    pub(super) by_hand: bool,
    /// The index of the trace record in which the message was sent.
    pub(super) record: u32,
}

impl Envelope {
    /// Returns the identifier by which manual actions refer to this message.
    #[must_use]
    pub const fn name(&self) -> MessageName {
        let Self { from, to, kind, nth, copy, .. } = *self;
        MessageName { from, to, kind, nth, copy }
    }

    /// Drops the message manually at the given time, unless it will be lost anyway.
    fn drop_at(&mut self, at: Option<Time>) {
        if let Some(at) = at.filter(|_| self.lost.is_none()) {
            self.lost = Some(Loss::Hand);
            self.arrives = self.arrives.min(at.max(self.sent));
        }
    }
}

/// The link from one node to another.
#[derive(Clone, Copy, Debug, Default)]
struct Link {
    sent: u32,
    /// The number of times that a FIFO link has broken. Messages of an earlier connection are
    /// not delivered any more.
    connection: u32,
    /// The arrival time of the last message on this connection.
    last_arrival: Time,
    /// The arrival time of the last manually delivered message. Even messages on a new connection wait for it.
    last_by_hand: Time,
    /// The time until which a manual hold blocks this connection.
    held_until: Time,
}

impl Link {
    /// Finalises the time at which a message arrives or is lost, once its outcome is known.
    #[inline]
    fn take_on(&mut self, envelope: &mut Envelope, fifo: bool) {
        if fifo {
            self.line_up(envelope);
        }
        if matches!(envelope.lost, Some(Loss::Chance | Loss::Cut)) {
            // The message is drawn leaving, and disappears on its way.
            let stood = envelope.held.map_or(0, |(from, until)| until.0 - from.0);
            envelope.arrives.0 -= (envelope.arrives.0 - envelope.sent.0 - stood) / 3;
        }
    }

    /// Makes a message on a FIFO link arrive after those sent before it.
    fn line_up(&mut self, envelope: &mut Envelope) {
        envelope.connection = self.connection;
        match envelope.lost {
            None => {
                envelope.arrives = envelope.arrives.max(self.last_arrival);
                self.last_arrival = envelope.arrives;
                self.held_until = self.held_until.max(envelope.held.map_or(Time(0), |(_, until)| until));
                if envelope.by_hand {
                    self.last_by_hand = self.last_by_hand.max(self.last_arrival);
                }
            }
            // The drop breaks the connection at its own time; until then, nothing overtakes the message.
            Some(Loss::Hand) => self.last_arrival = self.last_arrival.max(envelope.arrives),
            Some(Loss::Chance | Loss::Cut | Loss::Down | Loss::Broken) => self.break_up(),
        }
    }

    fn break_up(&mut self) {
        self.connection += 1;
        self.last_arrival = self.last_by_hand;
        self.held_until = Time(0);
    }
}

/// All links, and the messages on them.
#[derive(Clone, Debug)]
pub(super) struct Network {
    nodes: usize,
    links: Vec<Link>,
    /// A time after which no link is held manually.
    pub(super) held_until: Time,
    /// Maps a message's type code to the message kind under which it is counted. Several codes can share a kind.
    kinds: Arc<[u8]>,
    /// The delays that override the link's delay for specific kinds of message.
    own: Arc<[(u8, Delay)]>,
    pub(super) distances: Distances,
    /// For each link and message kind, the number of original messages sent and the number of duplicates.
    sent: Vec<[u32; 2]>,
    /// Whether messages that are sent now are responses to a duplicate.
    pub(super) echoes: bool,
    envelopes: Vec<Option<Envelope>>,
    free: Vec<u32>,
    numbers: Counter,
}

/// The arrival time of a message that is never released: after the end of every run.
const FOREVER: Time = Time(1 << 60);

impl Network {
    pub(super) fn new(spec: &Spec, plan: &Plan) -> Self {
        let (nodes, links) = (plan.rule.nodes(), &plan.network);
        let kinds: Arc<[u8]> = (0..spec.messages.len()).map(|code| spec.message_kind(code as u8)).collect();
        let own = links.own.iter().filter_map(|(name, delay)| {
            let (kind, _) = spec.message_kinds().find(|(_, known)| known == name)?;
            Some((kind, delay.clone()))
        });
        let own = own.collect();
        let (links, sent) = (vec![Link::default(); nodes * nodes], vec![[0; 2]; nodes * nodes * kinds.len()]);
        Self {
            nodes,
            links,
            held_until: Time(0),
            kinds,
            own,
            distances: Distances::new(plan),
            sent,
            echoes: false,
            envelopes: Vec::new(),
            free: Vec::new(),
            numbers: Counter::default(),
        }
    }

    /// Samples a message's delay, loss and duplication, and puts it on its link. Returns its slot, and the
    /// duplicate's slot if there is one.
    pub(super) fn send(
        &mut self,
        plan: &Plan,
        weather: &Weather,
        hands: &Hands,
        (from, to): (NodeId, NodeId),
        sent: Time,
        (brief, numbering): (&Fact, Numbering),
    ) -> (u32, Option<u32>) {
        let (place, kind, slot) = (self.place(from, to), self.kinds[usize::from(brief.code)], self.vacancy());
        let counts = &mut self.sent[place * self.kinds.len() + usize::from(kind)];
        // Envelopes are large, so build this one in place.
        let envelope = self.envelopes[slot as usize].insert(Envelope {
            number: self.numbers.of(numbering, (from, to), self.nodes),
            from,
            to,
            kind,
            nth: next(counts, self.echoes),
            copy: self.echoes,
            sent,
            arrives: sent,
            held: None,
            lost: None,
            brief: *brief,
            connection: 0,
            by_hand: false,
            record: 0,
        });
        if from == to {
            return (slot, None);
        }
        let link = &mut self.links[place];
        link.sent += 1;
        let mut stream = Stream::of(plan.seed, Force::Link, place as u32, link.sent);
        let network = &plan.network;
        let own = self.own.iter().find(|(kind, _)| *kind == envelope.kind);
        let law = own.map(|(_, delay)| delay).or(self.distances.of(from, to)).unwrap_or(&network.delay);
        let transit = Transit::draw(plan, weather, (from, to), law, &mut stream);
        (envelope.arrives, envelope.lost) = (sent + transit.delay, transit.lost);
        let Touched { copied, dropped, alone } = hands.touch(envelope);
        let doubled = copied.or(transit.duplicate).filter(|_| envelope.lost.is_none() && !alone);
        let mut twin = doubled.map(|later| {
            let (nth, arrives) = (next(counts, true), envelope.arrives + later);
            Envelope { number: self.numbers.next(), nth, copy: true, arrives, ..*envelope }
        });
        envelope.drop_at(dropped);
        link.take_on(envelope, network.fifo);
        self.held_until = self.held_until.max(link.held_until);
        if let Some(twin) = &mut twin {
            let dropped = hands.touch(twin).dropped;
            twin.drop_at(dropped);
            link.take_on(twin, network.fifo);
            self.held_until = self.held_until.max(link.held_until);
        }
        (slot, twin.map(|twin| self.hold(twin)))
    }

    /// Returns the [sequence number](MessageName::nth) that the link's next message of type `code` would get, or
    /// `None` if the sender is responding to a duplicate.
    pub(super) fn next_nth(&self, from: NodeId, to: NodeId, code: u8) -> Option<u32> {
        let kind = usize::from(self.kinds[usize::from(code)]);
        (!self.echoes).then(|| self.sent[self.place(from, to) * self.kinds.len() + kind][0] + 1)
    }

    /// Returns a free slot for an envelope, adding one if necessary.
    fn vacancy(&mut self) -> u32 {
        self.free.pop().unwrap_or_else(|| {
            self.envelopes.push(None);
            self.envelopes.len() as u32 - 1
        })
    }

    fn hold(&mut self, envelope: Envelope) -> u32 {
        let slot = self.vacancy();
        self.envelopes[slot as usize] = Some(envelope);
        slot
    }

    pub(super) fn get(&self, slot: u32) -> Option<&Envelope> {
        self.envelopes.get(slot as usize)?.as_ref()
    }

    pub(super) fn get_mut(&mut self, slot: u32) -> Option<&mut Envelope> {
        self.envelopes.get_mut(slot as usize)?.as_mut()
    }

    #[inline]
    pub(super) fn take(&mut self, slot: u32) -> Option<Envelope> {
        let envelope = self.envelopes.get_mut(slot as usize)?.take()?;
        self.free.push(slot);
        Some(envelope)
    }

    /// Whether the connection that a message was sent on has broken since. False for a message
    /// from a node to itself.
    pub(super) fn is_broken(&self, envelope: &Envelope) -> bool {
        let Envelope { from, to, connection, .. } = *envelope;
        from != to && connection != self.links[self.place(from, to)].connection
    }

    /// Whether a message sent now on a FIFO link would wait behind a manually held message.
    pub(super) fn is_blocked(&self, from: NodeId, to: NodeId, now: Time) -> bool {
        now < self.links[self.place(from, to)].held_until
    }

    /// Resets a FIFO link's connection after a message is lost, so that the messages behind it are lost too.
    pub(super) fn break_behind(&mut self, envelope: &Envelope) {
        if envelope.from != envelope.to && !self.is_broken(envelope) {
            let place = self.place(envelope.from, envelope.to);
            self.links[place].break_up();
        }
    }

    /// Breaks all connections from and to a node that has crashed or restarted.
    pub(super) fn break_all(&mut self, node: NodeId) {
        for peer in NodeId::all(self.nodes).filter(|peer| *peer != node) {
            for place in [self.place(node, peer), self.place(peer, node)] {
                self.links[place].break_up();
            }
        }
    }

    const fn place(&self, from: NodeId, to: NodeId) -> usize {
        from.index() * self.nodes + to.index()
    }

    /// Returns the approximate memory that a clone of the network takes, in bytes.
    pub(super) fn weight(&self) -> usize {
        self.links.len() * size_of::<Link>()
            + self.sent.len() * size_of::<[u32; 2]>()
            + self.envelopes.len() * size_of::<Option<Envelope>>()
    }

    /// Returns all in-flight messages with their slots, in no particular order.
    pub(super) fn in_flight(&self) -> impl Iterator<Item = (usize, &Envelope)> {
        let slots = self.envelopes.iter().enumerate();
        slots.filter_map(|(slot, envelope)| Some((slot, envelope.as_ref()?)))
    }
}

/// Increments the count of original or duplicate messages, and returns the new count.
const fn next(counts: &mut [u32; 2], copy: bool) -> u32 {
    let count = &mut counts[copy as usize];
    *count += 1;
    *count
}

/// The manual actions, indexed by the message that they apply to.
#[derive(Clone, Debug, Default)]
pub(super) struct Hands {
    by_message: BTreeMap<Which, Vec<Intervention>>,
}

/// The effects of manual actions on a message, other than changing its arrival time.
#[derive(Clone, Copy, Debug, Default)]
struct Touched {
    /// The delay of the second copy after the first, if the message is duplicated.
    copied: Option<Span>,
    /// The time at which the message is dropped.
    dropped: Option<Time>,
    /// Whether the message is dropped before the network can duplicate it. Older scenario files that refer to
    /// messages by number rely on this.
    alone: bool,
}

impl Hands {
    pub(super) fn new(interventions: &[Intervention]) -> Self {
        let mut by_message: BTreeMap<Which, Vec<Intervention>> = BTreeMap::new();
        for hand in interventions {
            if let Some(message) = hand.message() {
                by_message.entry(message).or_default().push(*hand);
            }
        }
        Self { by_message }
    }

    /// Applies a message's manual actions to its envelope. If they conflict, the last one wins.
    #[inline]
    fn touch(&self, envelope: &mut Envelope) -> Touched {
        if self.by_message.is_empty() { Touched::default() } else { self.apply(envelope) }
    }

    fn apply(&self, envelope: &mut Envelope) -> Touched {
        let mut touched = Touched::default();
        let numbered = (!envelope.copy && envelope.number > 0).then_some(Which::Numbered(envelope.number));
        let names = numbered.into_iter().chain([Which::Named(envelope.name())]);
        for hand in names.filter_map(|name| self.by_message.get(&name)).flatten() {
            match *hand {
                Intervention::Drop { message, at } => {
                    touched.dropped = Some(at);
                    touched.alone = matches!(message, Which::Numbered(_));
                }
                Intervention::Deliver { at, .. } => {
                    (touched.dropped, touched.alone) = (None, false);
                    (envelope.lost, envelope.by_hand) = (None, true);
                    (envelope.arrives, envelope.held) = (at.max(envelope.sent), None);
                }
                // A message that has already arrived cannot be held.
                Intervention::Hold { at, .. } if at > envelope.arrives => {}
                Intervention::Hold { at, until, .. } => {
                    let from = at.max(envelope.sent).min(envelope.arrives);
                    let until = until.unwrap_or(FOREVER).max(from);
                    envelope.held = Some((from, until));
                    envelope.arrives = until + (envelope.arrives - from);
                }
                Intervention::Delay { by, .. } => envelope.arrives = envelope.arrives + by,
                Intervention::Duplicate { by, .. } => touched.copied = Some(by),
                Intervention::Timeout { .. } | Intervention::PutOff { .. } | Intervention::Propose { .. } => {
                }
            }
        }
        touched
    }
}
