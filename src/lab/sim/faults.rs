//! Failures as data: faults with a time window that can be moved, resized and switched off, and interventions
//! on single messages and nodes.

use super::delay::Delay;
use super::name::Which;
use crate::model::{Manner, NodeId, NodeSet, Op, Span, Time};

/// A fault and the time window in which it lasts.
#[derive(Clone, Debug, PartialEq)]
pub struct Fault {
    /// The kind of fault, with its parameters.
    pub kind: FaultKind,
    /// The start of the fault.
    pub from: Time,
    /// The end of the fault; `None` if it lasts to the end of the run.
    pub until: Option<Time>,
}

impl Fault {
    /// The fault with another start and the same length.
    #[must_use]
    pub fn moved_to(&self, from: Time) -> Self {
        let until = self.until.map(|until| from + (until - self.from));
        Self { from, until, ..self.clone() }
    }

    /// Whether it has begun at a time, and not yet ended.
    #[doc(hidden)]
    #[must_use]
    pub fn lasts_at(&self, at: Time) -> bool {
        self.from <= at && self.until.is_none_or(|until| at < until)
    }
}

/// The kinds of faults.
#[derive(Clone, Debug, PartialEq)]
pub enum FaultKind {
    /// A node stops, loses everything that is not on disk, and starts again at the end of the window.
    Crash {
        /// The node.
        node: NodeId,
        /// Whether it loses its disk as well.
        amnesia: bool,
    },
    /// A node stands still and keeps its state; at the end it handles the input that has arrived meanwhile.
    Pause {
        /// The node.
        node: NodeId,
    },
    /// The cluster splits into groups that cannot reach each other. Nodes that are in none of
    /// these groups form one more.
    Partition {
        /// The groups.
        groups: Vec<NodeSet>,
    },
    /// Messages from some nodes to others are lost, in this direction only.
    Cut {
        /// The senders.
        from: NodeSet,
        /// The recipients.
        to: NodeSet,
    },
    /// Messages from some nodes to others take longer.
    Slow {
        /// The senders.
        from: NodeSet,
        /// The recipients.
        to: NodeSet,
        /// The additional delay.
        extra: Delay,
    },
    /// All links lose messages.
    Loss {
        /// The share of messages lost, in parts per million.
        ppm: u32,
    },
    /// The clocks of some nodes jump, and jump back at the end of the window.
    Jump {
        /// The nodes.
        nodes: NodeSet,
        /// The length of the jump in ms; negative if the clocks are set back.
        by_ms: i32,
    },
}

/// An intervention by hand on one message or one node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Intervention {
    /// Drops a message at the given time, or at its arrival if that is sooner. On a FIFO link this
    /// breaks the connection.
    Drop {
        /// The message.
        message: Which,
        /// The time of the loss.
        at: Time,
    },
    /// Delivers a message at the given time, even if the network would lose it; only a receiver that is down
    /// still loses it. On a FIFO link it does not overtake earlier messages.
    Deliver {
        /// The message.
        message: Which,
        /// The time of arrival.
        at: Time,
    },
    /// Stops a message on its way for some time or for good. On a FIFO link, the messages behind it wait too.
    Hold {
        /// The message.
        message: Which,
        /// The time at which it stops.
        at: Time,
        /// The time at which it goes on; `None`: never.
        until: Option<Time>,
    },
    /// Delays a message. On a FIFO link, the messages behind it are delayed too.
    Delay {
        /// The message.
        message: Which,
        /// The additional delay.
        by: Span,
    },
    /// Duplicates a message. On a FIFO link, both copies arrive before the messages behind it.
    Duplicate {
        /// The message.
        message: Which,
        /// The time between the arrivals of the two copies.
        by: Span,
    },
    /// Makes a node's timer run out at once.
    Timeout {
        /// The node.
        node: NodeId,
        /// The code of the timer.
        timer: u8,
        /// The time of the intervention.
        at: Time,
    },
    /// Postpones a running timer of a node.
    PutOff {
        /// The node.
        node: NodeId,
        /// The code of the timer.
        timer: u8,
        /// The additional time.
        by: Span,
        /// The time of the intervention.
        at: Time,
    },
    /// Makes a client send a request to a node.
    Propose {
        /// The node.
        node: NodeId,
        /// The operation requested.
        op: Op,
        /// The time of the request.
        at: Time,
    },
}

impl Intervention {
    /// The message that the intervention applies to, if it applies to one.
    #[must_use]
    pub const fn message(&self) -> Option<Which> {
        match self {
            Self::Drop { message, .. }
            | Self::Deliver { message, .. }
            | Self::Hold { message, .. }
            | Self::Delay { message, .. }
            | Self::Duplicate { message, .. } => Some(*message),
            Self::Timeout { .. } | Self::PutOff { .. } | Self::Propose { .. } => None,
        }
    }

    /// The time of the intervention; `None` for a delay or a duplicate, which has none of its own.
    #[must_use]
    pub const fn at(&self) -> Option<Time> {
        match self {
            Self::Drop { at, .. }
            | Self::Deliver { at, .. }
            | Self::Hold { at, .. }
            | Self::Timeout { at, .. }
            | Self::PutOff { at, .. }
            | Self::Propose { at, .. } => Some(*at),
            Self::Delay { .. } | Self::Duplicate { .. } => None,
        }
    }

    /// The same intervention on another message. Unchanged if it applies to no message.
    #[must_use]
    pub fn with_message(mut self, other: Which) -> Self {
        match &mut self {
            Self::Drop { message, .. }
            | Self::Deliver { message, .. }
            | Self::Hold { message, .. }
            | Self::Delay { message, .. }
            | Self::Duplicate { message, .. } => *message = other,
            Self::Timeout { .. } | Self::PutOff { .. } | Self::Propose { .. } => {}
        }
        self
    }
}

/// The combined effect of all open faults on links and nodes. It is computed again when
/// a fault begins or ends.
#[derive(Clone, Debug, Default)]
pub struct Weather {
    /// The open faults, by their index in the list.
    open: Vec<u16>,
    /// For each sender, the nodes that do not receive its messages.
    unreachable: Vec<NodeSet>,
    /// The open faults that slow links down, by their index in the list.
    slow: Vec<u16>,
    /// The additional loss on every link, in parts per million.
    loss_ppm: u32,
    /// The nodes that are down or paused.
    stopped: NodeSet,
}

impl Weather {
    /// No open faults, for a cluster of `nodes`.
    #[must_use]
    pub fn new(nodes: usize) -> Self {
        Self { unreachable: vec![NodeSet::EMPTY; nodes], ..Self::default() }
    }

    /// The faults of a plan that are in effect at a time. The pause of an agent stops no node, and is left out.
    #[doc(hidden)]
    #[must_use]
    pub fn at(plan: &super::Plan, at: Time) -> Self {
        let mut weather = Self::new(plan.rule.nodes());
        for (fault, which) in plan.faults.iter().zip(0..) {
            if fault.lasts_at(at) && plan.manner(fault) != Manner::Agent {
                weather.turn(&plan.faults, which, true);
            }
        }
        weather
    }

    /// Opens or closes the fault with the index `which`.
    pub fn turn(&mut self, faults: &[Fault], which: u16, opens: bool) {
        if opens {
            self.open.push(which);
        } else {
            self.open.retain(|open| *open != which);
        }
        let nodes = self.unreachable.len();
        let everyone = NodeSet::full(nodes);
        self.unreachable.fill(NodeSet::EMPTY);
        self.slow.clear();
        (self.loss_ppm, self.stopped) = (0, NodeSet::EMPTY);
        for open in &self.open {
            match &faults[usize::from(*open)].kind {
                FaultKind::Partition { groups } => {
                    let grouped = groups.iter().fold(NodeSet::EMPTY, |all, group| all.or(*group));
                    let rest = everyone.minus(grouped);
                    for group in groups.iter().chain([&rest]) {
                        for node in group.iter().filter(|node| node.index() < nodes) {
                            let lost = &mut self.unreachable[node.index()];
                            *lost = lost.or(everyone.minus(*group));
                        }
                    }
                }
                FaultKind::Cut { from, to } => {
                    for node in from.iter().filter(|node| node.index() < nodes) {
                        let lost = &mut self.unreachable[node.index()];
                        *lost = lost.or(*to);
                    }
                }
                FaultKind::Slow { .. } => self.slow.push(*open),
                FaultKind::Loss { ppm } => self.loss_ppm = self.loss_ppm.saturating_add(*ppm).min(1_000_000),
                FaultKind::Crash { node, .. } | FaultKind::Pause { node } => _ = self.stopped.insert(*node),
                FaultKind::Jump { .. } => {}
            }
        }
    }

    /// Whether a message between these two nodes would be lost now.
    #[must_use]
    pub fn cuts(&self, from: NodeId, to: NodeId) -> bool {
        from != to && self.unreachable[from.index()].contains(to)
    }

    /// The other nodes that do not receive this node's messages now.
    #[must_use]
    pub fn unreachable(&self, from: NodeId) -> NodeSet {
        self.unreachable[from.index()].minus(NodeSet::only(from))
    }

    /// The additional loss on every link, in parts per million.
    #[must_use]
    pub const fn loss_ppm(&self) -> u32 {
        self.loss_ppm
    }

    /// The nodes that are down or paused.
    pub(super) const fn stopped(&self) -> NodeSet {
        self.stopped
    }

    /// The distributions of the additional delays on a link.
    pub fn extra<'a>(
        &'a self,
        faults: &'a [Fault],
        from: NodeId,
        to: NodeId,
    ) -> impl Iterator<Item = &'a Delay> {
        self.slow.iter().filter_map(move |which| {
            let FaultKind::Slow { from: senders, to: receivers, extra } = &faults[usize::from(*which)].kind
            else {
                return None;
            };
            (senders.contains(from) && receivers.contains(to)).then_some(extra)
        })
    }

    /// Whether an open fault keeps a node down: a crash if `crash` is set, otherwise a pause.
    #[must_use]
    pub fn holds(&self, faults: &[Fault], node: NodeId, crash: bool) -> bool {
        self.open.iter().any(|which| match faults[usize::from(*which)].kind {
            FaultKind::Crash { node: down, .. } => crash && down == node,
            FaultKind::Pause { node: still } => !crash && still == node,
            FaultKind::Partition { .. }
            | FaultKind::Cut { .. }
            | FaultKind::Slow { .. }
            | FaultKind::Loss { .. }
            | FaultKind::Jump { .. } => false,
        })
    }
}
