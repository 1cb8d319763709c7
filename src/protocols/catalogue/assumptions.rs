//! A protocol's assumptions, and the conditions of a run that break them.

use crate::model::{Settings, Span, Text};
use crate::sim::{Clock, Fault, FaultKind, ManualAction, Plan};

/// An assumption of a protocol.
#[derive(Clone, Copy, Debug)]
pub enum Assumption {
    /// The network is never partitioned.
    Whole,
    /// No message is lost.
    Heard,
    /// No message is late and no node pauses, so every expected message arrives before the configured timeout.
    InTime(fn(&Settings) -> TimeoutBudget),
    /// Crashed nodes never restart.
    CrashStop,
    /// Every timer fires on time.
    Timers,
    /// Two nodes never take over from a failed leader at about the same time.
    Apart,
}

impl Assumption {
    /// Returns a short description of the assumption, phrased as a list item.
    #[must_use]
    pub const fn text(self) -> Text {
        match self {
            Self::Whole => text!("no partitions"),
            Self::Heard => text!("no message loss"),
            Self::InTime(_) => text!("no slow messages or nodes"),
            Self::CrashStop => text!("no restarts after a crash"),
            Self::Timers => text!("timers that fire on time"),
            Self::Apart => text!("no simultaneous takeovers"),
        }
    }

    /// Describes how one of the plan's faults violates the assumption, if it does.
    fn broken_by_fault(self, fault: &Fault, plan: &Plan) -> Option<Text> {
        // Several nodes may compete to replace a silent node, including that node itself if it recovers.
        if matches!(self, Self::Apart) && fault.kind.node().is_some() {
            return (plan.rule.nodes() > 2 || fault.until.is_some())
                .then_some(text!("two timeouts may expire at the same time"));
        }
        let needs_timing = matches!(self, Self::InTime(_));
        let (is_broken, how) = match fault.kind {
            FaultKind::Crash { .. } => {
                (matches!(self, Self::CrashStop) && fault.until.is_some(), text!("a node restarts"))
            }
            FaultKind::Pause { .. } | FaultKind::AgentPause { .. } => (needs_timing, text!("a node pauses")),
            FaultKind::DiskStall { .. } => (needs_timing, text!("a disk stalls")),
            FaultKind::Partition { .. } => (matches!(self, Self::Whole), text!("the network is partitioned")),
            FaultKind::Cut { .. } => (matches!(self, Self::Whole), text!("links are cut")),
            FaultKind::Slow { .. } => (needs_timing, MESSAGES_DELAYED_TEXT),
            // FIFO links retransmit lost messages, so loss causes delay instead.
            FaultKind::Loss { .. } if plan.network.fifo => (needs_timing, MESSAGES_DELAYED_TEXT),
            FaultKind::Loss { .. } => (matches!(self, Self::Heard), MESSAGES_LOST_TEXT),
            FaultKind::Jump { .. } => (needs_timing, text!("a clock jumps")),
        };
        is_broken.then_some(how)
    }

    /// Describes how this run violates the assumption, phrased as a list item, or returns `None` if the assumption
    /// holds.
    #[must_use]
    pub fn broken_by(self, plan: &Plan, settings: &Settings) -> Option<Text> {
        let fault = plan.faults.iter().find_map(|fault| self.broken_by_fault(fault, plan));
        let manual = || {
            plan.manual_actions.iter().find_map(|manual| match (self, manual) {
                (Self::Heard, ManualAction::Drop { .. }) => Some(MESSAGES_LOST_TEXT),
                (Self::InTime(_), ManualAction::Delay { .. } | ManualAction::Hold { .. }) => {
                    Some(MESSAGES_DELAYED_TEXT)
                }
                (Self::InTime(_), ManualAction::Deliver { .. } | ManualAction::Duplicate { .. }) => {
                    Some(text!("messages are delivered manually"))
                }
                (Self::Timers, ManualAction::Timeout { .. }) => Some(text!("timers are fired manually")),
                (Self::Timers, ManualAction::PutOff { .. }) => Some(text!("timers are postponed manually")),
                (
                    Self::Whole
                    | Self::Heard
                    | Self::InTime(_)
                    | Self::CrashStop
                    | Self::Timers
                    | Self::Apart,
                    _,
                ) => None,
            })
        };
        let always = || match self {
            Self::Heard => (plan.network.loss_ppm > 0 && !plan.network.fifo).then_some(MESSAGES_LOST_TEXT),
            Self::InTime(_) if plan.network.loss_ppm > 0 && plan.network.fifo => Some(MESSAGES_DELAYED_TEXT),
            Self::InTime(_) if plan.changes_timing() => Some(text!("the timing changes during the run")),
            Self::InTime(wait) => wait(settings).spurious_timeout_reason(plan),
            Self::Whole | Self::CrashStop | Self::Timers | Self::Apart => None,
        };
        fault.or_else(manual).or_else(always)
    }
}

/// A protocol's timeout, and the message delays and disk writes that must fit within it to avoid a false failure
/// detection.
#[derive(Clone, Copy, Debug)]
pub struct TimeoutBudget {
    /// The timeout, measured by the waiting node's clock.
    pub patience: Span,
    /// The longest time until the awaited message is sent, by the sender's clock.
    pub pause: Span,
    /// The number of one-way message delays that must fit within the timeout.
    pub messages: u64,
    /// The number of sequential disk writes before the awaited message arrives.
    pub writes: u64,
    /// The number of additional message delays before a premature timeout causes harm.
    pub grace: u64,
}

impl TimeoutBudget {
    /// Returns the reason why the timeout may expire even though nothing has failed, if there is one.
    fn spurious_timeout_reason(self, plan: &Plan) -> Option<Text> {
        let Self { patience, pause, messages, writes, grace } = self;
        // A duplicate is sent when the original message arrives.
        let copies = if plan.network.duplicate_ppm > 0 { 2 } else { 1 };
        let (least, most) = plan.delay_bounds();
        let latency = copies * messages * most.0 + writes * plan.disk.bounds().1.0;
        let is_late = |pause: Span, patience: Span| pause.0 + latency >= patience.0 + grace * least.0;
        let drifts = || plan.clocks.iter().map(|clock| clock.drift_ppm).chain([0]);
        let on = |drift: Option<i32>, span| {
            Clock { drift_ppm: drift.unwrap_or_default(), ..Clock::default() }.true_span(span)
        };
        if pause > patience {
            Some(text!("the heartbeat interval is longer than the timeout"))
        } else if is_late(pause, patience) {
            Some(text!("network and disk latency may exceed the timeout"))
        } else if is_late(on(drifts().min(), pause), on(drifts().max(), patience)) {
            Some(text!("clock rates differ too much"))
        } else {
            None
        }
    }
}

const MESSAGES_LOST_TEXT: Text = text!("messages are lost");
const MESSAGES_DELAYED_TEXT: Text = text!("messages are delayed");
