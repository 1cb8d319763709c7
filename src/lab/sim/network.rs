//! In-flight messages. Each envelope stores the message's timing and outcome, so the diagram does not have to
//! recompute them.

use super::delay::Delay;
use super::legacy_numbers::LegacyMessageCounter;
use super::link_delays::LinkDelays;
use super::message_name::{MessageName, MessageSelector};
use super::plan::Plan;
use super::random::{RandomSource, RandomStream};
use super::record::LossReason;
use super::transit::TransitOutcome;
use super::{ActiveFaults, ManualAction};
use crate::model::{Fact, LegacyMessageNumbering, NodeId, Span, Spec, Time};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The metadata of an in-flight message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Envelope {
    /// The number by which older scenario files refer to the message, counting from 1. It is 0 if there is none.
    pub(super) legacy_number: u32,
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
    pub lost: Option<LossReason>,
    /// A summary of the message: its type code and numeric arguments.
    pub brief: Fact,
    /// The FIFO link's connection number at the time of sending.
    pub(super) connection_id: u32,
    /// Whether the message is delivered manually, even if the network would lose it.
    pub(super) is_manually_delivered: bool,
    /// The index of the trace record in which the message was sent.
    pub(super) send_record_index: u32,
}

impl Envelope {
    /// Returns the identifier by which manual actions refer to this message.
    #[must_use]
    pub(crate) const fn name(&self) -> MessageName {
        let Self { from, to, kind, nth, copy, .. } = *self;
        MessageName { from, to, kind, nth, copy }
    }

    /// Drops the message manually at the given time, unless it will be lost anyway.
    fn drop_at(&mut self, at: Option<Time>) {
        if let Some(at) = at.filter(|_| self.lost.is_none()) {
            self.lost = Some(LossReason::Hand);
            self.arrives = self.arrives.min(at.max(self.sent));
        }
    }
}

/// The link from one node to another.
#[derive(Clone, Copy, Debug, Default)]
struct NetworkLink {
    sent_count: u32,
    /// The number of times that a FIFO link has broken. Messages of an earlier connection are
    /// not delivered any more.
    connection_id: u32,
    /// The arrival time of the last message on this connection.
    last_arrival: Time,
    /// The arrival time of the last manually delivered message. Even messages on a new connection wait for it.
    last_manual_arrival: Time,
    /// The time until which a manual hold blocks this connection.
    held_until: Time,
}

impl NetworkLink {
    /// Finalises the time at which a message arrives or is lost, once its outcome is known.
    #[inline]
    fn finalize_arrival(&mut self, envelope: &mut Envelope, fifo: bool) {
        if fifo {
            self.enforce_fifo_order(envelope);
        }
        if matches!(envelope.lost, Some(LossReason::Chance | LossReason::Cut)) {
            // The message is drawn leaving, and disappears on its way.
            let held_us = envelope.held.map_or(0, |(from, until)| until.0 - from.0);
            envelope.arrives.0 -= (envelope.arrives.0 - envelope.sent.0 - held_us) / 3;
        }
    }

    /// Makes a message on a FIFO link arrive after those sent before it.
    fn enforce_fifo_order(&mut self, envelope: &mut Envelope) {
        envelope.connection_id = self.connection_id;
        match envelope.lost {
            None => {
                envelope.arrives = envelope.arrives.max(self.last_arrival);
                self.last_arrival = envelope.arrives;
                self.held_until = self.held_until.max(envelope.held.map_or(Time(0), |(_, until)| until));
                if envelope.is_manually_delivered {
                    self.last_manual_arrival = self.last_manual_arrival.max(self.last_arrival);
                }
            }
            // The drop breaks the connection at its own time; until then, nothing overtakes the message.
            Some(LossReason::Hand) => self.last_arrival = self.last_arrival.max(envelope.arrives),
            Some(LossReason::Chance | LossReason::Cut | LossReason::Down | LossReason::Broken) => {
                self.reset_connection()
            }
        }
    }

    fn reset_connection(&mut self) {
        self.connection_id += 1;
        self.last_arrival = self.last_manual_arrival;
        self.held_until = Time(0);
    }
}

/// All links, and the messages on them.
#[derive(Clone, Debug)]
pub(super) struct SimulatedNetwork {
    node_count: usize,
    links: Vec<NetworkLink>,
    /// A time after which no link is held manually.
    pub(super) held_until: Time,
    /// Maps a message's type code to the message kind under which it is counted. Several codes can share a kind.
    message_kind_by_code: Arc<[u8]>,
    /// The delays that override the link's delay for specific kinds of message.
    delay_by_kind: Arc<[(u8, Delay)]>,
    pub(super) link_delays: LinkDelays,
    /// For each link and message kind, the number of original messages sent and the number of duplicates.
    sent_counts: Vec<[u32; 2]>,
    /// Whether messages that are sent now are responses to a duplicate.
    pub(super) is_handling_duplicate: bool,
    envelopes: Vec<Option<Envelope>>,
    free_slots: Vec<u32>,
    legacy_numbers: LegacyMessageCounter,
}

/// The arrival time of a message that is never released: after the end of every run.
const FOREVER: Time = Time(1 << 60);

impl SimulatedNetwork {
    pub(super) fn new(spec: &Spec, plan: &Plan) -> Self {
        let (node_count, links) = (plan.rule.nodes(), &plan.network);
        let message_kind_by_code: Arc<[u8]> =
            (0..spec.messages.len()).map(|code| spec.message_kind(code as u8)).collect();
        let delay_by_kind = links.own.iter().filter_map(|(name, delay)| {
            let (kind, _) = spec.message_kinds().find(|(_, known)| known == name)?;
            Some((kind, delay.clone()))
        });
        let delay_by_kind = delay_by_kind.collect();
        let (links, sent_counts) = (
            vec![NetworkLink::default(); node_count * node_count],
            vec![[0; 2]; node_count * node_count * message_kind_by_code.len()],
        );
        Self {
            node_count,
            links,
            held_until: Time(0),
            message_kind_by_code,
            delay_by_kind,
            link_delays: LinkDelays::new(plan),
            sent_counts,
            is_handling_duplicate: false,
            envelopes: Vec::new(),
            free_slots: Vec::new(),
            legacy_numbers: LegacyMessageCounter::default(),
        }
    }

    /// Samples a message's delay, loss and duplication, and puts it on its link. Returns its slot, and the
    /// duplicate's slot if there is one.
    pub(super) fn send(
        &mut self,
        plan: &Plan,
        active_faults: &ActiveFaults,
        manual_actions: &ManualMessageActions,
        (from, to): (NodeId, NodeId),
        sent: Time,
        (brief, numbering): (&Fact, LegacyMessageNumbering),
    ) -> (u32, Option<u32>) {
        let (link_index, kind, slot) = (
            self.link_index(from, to),
            self.message_kind_by_code[usize::from(brief.code)],
            self.allocate_slot(),
        );
        let counts = &mut self.sent_counts[link_index * self.message_kind_by_code.len() + usize::from(kind)];
        // Envelopes are large, so build this one in place.
        let envelope = self.envelopes[slot as usize].insert(Envelope {
            legacy_number: self.legacy_numbers.assign_number(numbering, (from, to), self.node_count),
            from,
            to,
            kind,
            nth: increment_sent_count(counts, self.is_handling_duplicate),
            copy: self.is_handling_duplicate,
            sent,
            arrives: sent,
            held: None,
            lost: None,
            brief: *brief,
            connection_id: 0,
            is_manually_delivered: false,
            send_record_index: 0,
        });
        if from == to {
            return (slot, None);
        }
        let link = &mut self.links[link_index];
        link.sent_count += 1;
        let mut stream = RandomStream::of(plan.seed, RandomSource::Link, link_index as u32, link.sent_count);
        let network = &plan.network;
        let own = self.delay_by_kind.iter().find(|(kind, _)| *kind == envelope.kind);
        let distribution =
            own.map(|(_, delay)| delay).or(self.link_delays.get(from, to)).unwrap_or(&network.delay);
        let transit = TransitOutcome::sample(plan, active_faults, (from, to), distribution, &mut stream);
        (envelope.arrives, envelope.lost) = (sent + transit.delay, transit.loss_reason);
        let ManualMessageEffects { duplicate_delay, dropped_at, prevents_duplicate } =
            manual_actions.maybe_apply(envelope);
        let doubled = duplicate_delay
            .or(transit.duplicate_delay)
            .filter(|_| envelope.lost.is_none() && !prevents_duplicate);
        let mut duplicate = doubled.map(|later| {
            let (nth, arrives) = (increment_sent_count(counts, true), envelope.arrives + later);
            Envelope { legacy_number: self.legacy_numbers.next(), nth, copy: true, arrives, ..*envelope }
        });
        envelope.drop_at(dropped_at);
        link.finalize_arrival(envelope, network.fifo);
        self.held_until = self.held_until.max(link.held_until);
        if let Some(duplicate) = &mut duplicate {
            let dropped_at = manual_actions.maybe_apply(duplicate).dropped_at;
            duplicate.drop_at(dropped_at);
            link.finalize_arrival(duplicate, network.fifo);
            self.held_until = self.held_until.max(link.held_until);
        }
        (slot, duplicate.map(|duplicate| self.store_envelope(duplicate)))
    }

    /// Returns the [sequence number](MessageName::nth) that the link's next message of type `code` would get, or
    /// `None` if the sender is responding to a duplicate.
    pub(super) fn next_message_number(&self, from: NodeId, to: NodeId, code: u8) -> Option<u32> {
        let kind = usize::from(self.message_kind_by_code[usize::from(code)]);
        (!self.is_handling_duplicate).then(|| {
            self.sent_counts[self.link_index(from, to) * self.message_kind_by_code.len() + kind][0] + 1
        })
    }

    /// Returns a free slot for an envelope, adding one if necessary.
    fn allocate_slot(&mut self) -> u32 {
        self.free_slots.pop().unwrap_or_else(|| {
            self.envelopes.push(None);
            self.envelopes.len() as u32 - 1
        })
    }

    fn store_envelope(&mut self, envelope: Envelope) -> u32 {
        let slot = self.allocate_slot();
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
        self.free_slots.push(slot);
        Some(envelope)
    }

    /// Whether the connection that a message was sent on has broken since. False for a message
    /// from a node to itself.
    pub(super) fn is_connection_broken(&self, envelope: &Envelope) -> bool {
        let Envelope { from, to, connection_id, .. } = *envelope;
        from != to && connection_id != self.links[self.link_index(from, to)].connection_id
    }

    /// Whether a message sent now on a FIFO link would wait behind a manually held message.
    pub(super) fn is_link_held(&self, from: NodeId, to: NodeId, now: Time) -> bool {
        now < self.links[self.link_index(from, to)].held_until
    }

    /// Resets a FIFO link's connection after a message is lost, so that the messages behind it are lost too.
    pub(super) fn reset_connection_after_loss(&mut self, envelope: &Envelope) {
        if envelope.from != envelope.to && !self.is_connection_broken(envelope) {
            let link_index = self.link_index(envelope.from, envelope.to);
            self.links[link_index].reset_connection();
        }
    }

    /// Breaks all connections from and to a node that has crashed or restarted.
    pub(super) fn reset_node_connections(&mut self, node: NodeId) {
        for peer in NodeId::all(self.node_count).filter(|peer| *peer != node) {
            for link_index in [self.link_index(node, peer), self.link_index(peer, node)] {
                self.links[link_index].reset_connection();
            }
        }
    }

    const fn link_index(&self, from: NodeId, to: NodeId) -> usize {
        from.index() * self.node_count + to.index()
    }

    /// Returns the approximate memory that a clone of the network takes, in bytes.
    pub(super) fn approx_bytes(&self) -> usize {
        self.links.len() * size_of::<NetworkLink>()
            + self.sent_counts.len() * size_of::<[u32; 2]>()
            + self.envelopes.len() * size_of::<Option<Envelope>>()
    }

    /// Returns all in-flight messages with their slots, in no particular order.
    pub(super) fn in_flight(&self) -> impl Iterator<Item = (usize, &Envelope)> {
        let slots = self.envelopes.iter().enumerate();
        slots.filter_map(|(slot, envelope)| Some((slot, envelope.as_ref()?)))
    }
}

/// Increments the count of original or duplicate messages, and returns the new count.
const fn increment_sent_count(counts: &mut [u32; 2], copy: bool) -> u32 {
    let count = &mut counts[copy as usize];
    *count += 1;
    *count
}

/// The manual actions, indexed by the message that they apply to.
#[derive(Clone, Debug, Default)]
pub(super) struct ManualMessageActions {
    by_message: BTreeMap<MessageSelector, Vec<ManualAction>>,
}

/// The effects of manual actions on a message, other than changing its arrival time.
#[derive(Clone, Copy, Debug, Default)]
struct ManualMessageEffects {
    /// The delay of the second copy after the first, if the message is duplicated.
    duplicate_delay: Option<Span>,
    /// The time at which the message is dropped.
    dropped_at: Option<Time>,
    /// Whether the message is dropped before the network can duplicate it. Older scenario files that refer to
    /// messages by number rely on this.
    prevents_duplicate: bool,
}

impl ManualMessageActions {
    pub(super) fn new(manual_actions: &[ManualAction]) -> Self {
        let mut by_message: BTreeMap<MessageSelector, Vec<ManualAction>> = BTreeMap::new();
        for action in manual_actions {
            if let Some(message) = action.message() {
                by_message.entry(message).or_default().push(*action);
            }
        }
        Self { by_message }
    }

    /// Applies a message's manual actions to its envelope. If they conflict, the last one wins.
    #[inline]
    fn maybe_apply(&self, envelope: &mut Envelope) -> ManualMessageEffects {
        if self.by_message.is_empty() { ManualMessageEffects::default() } else { self.apply(envelope) }
    }

    fn apply(&self, envelope: &mut Envelope) -> ManualMessageEffects {
        let mut effects = ManualMessageEffects::default();
        let numbered = (!envelope.copy && envelope.legacy_number > 0)
            .then_some(MessageSelector::Numbered(envelope.legacy_number));
        let names = numbered.into_iter().chain([MessageSelector::Named(envelope.name())]);
        for action in names.filter_map(|name| self.by_message.get(&name)).flatten() {
            match *action {
                ManualAction::Drop { message, at } => {
                    effects.dropped_at = Some(at);
                    effects.prevents_duplicate = matches!(message, MessageSelector::Numbered(_));
                }
                ManualAction::Deliver { at, .. } => {
                    (effects.dropped_at, effects.prevents_duplicate) = (None, false);
                    (envelope.lost, envelope.is_manually_delivered) = (None, true);
                    (envelope.arrives, envelope.held) = (at.max(envelope.sent), None);
                }
                // A message that has already arrived cannot be held.
                ManualAction::Hold { at, .. } if at > envelope.arrives => {}
                ManualAction::Hold { at, until, .. } => {
                    let from = at.max(envelope.sent).min(envelope.arrives);
                    let until = until.unwrap_or(FOREVER).max(from);
                    envelope.held = Some((from, until));
                    envelope.arrives = until + (envelope.arrives - from);
                }
                ManualAction::Delay { by, .. } => envelope.arrives = envelope.arrives + by,
                ManualAction::Duplicate { by, .. } => effects.duplicate_delay = Some(by),
                ManualAction::Timeout { .. } | ManualAction::PutOff { .. } | ManualAction::Propose { .. } => {
                }
            }
        }
        effects
    }
}
