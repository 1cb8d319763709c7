//! Samples a message's delay, loss and duplication under the active faults. Both the simulator and runs of real
//! processes use this module.

use super::active_faults::ActiveFaults;
use super::delay::Delay;
use super::plan::Plan;
use super::random::RandomStream;
use super::record::LossReason;
use crate::model::{NodeId, Span};

/// The number of resends after which a message on a FIFO link is taken to have arrived.
pub(super) const RESENDS_MAX: u32 = 16;

/// What the network does to one message, before manual actions and FIFO ordering are applied.
#[derive(Clone, Copy, Debug)]
pub struct TransitOutcome {
    /// The time until the message arrives.
    pub delay: Span,
    /// Why the message is lost, or `None` if it arrives.
    pub loss_reason: Option<LossReason>,
    /// How long after the message its duplicate arrives, if it has one. This is ignored if the message ends up
    /// being lost.
    pub duplicate_delay: Option<Span>,
}

impl TransitOutcome {
    /// Samples the outcome of a message whose base delay follows `distribution`.
    #[inline]
    pub fn sample(
        plan: &Plan,
        active_faults: &ActiveFaults,
        (from, to): (NodeId, NodeId),
        distribution: &Delay,
        stream: &mut RandomStream,
    ) -> Self {
        let network = &plan.network;
        let (mut delay, mut loss_reason) = (distribution.draw(stream), None);
        let loss_ppm = network.loss_ppm.saturating_add(active_faults.added_loss_ppm(from, to));
        if network.fifo {
            for _ in 0..RESENDS_MAX {
                if !stream.chance(loss_ppm) {
                    break;
                }
                // Each retransmission adds one round trip, which the sender spends waiting for an acknowledgement.
                delay.0 += 2 * distribution.draw(stream).0;
            }
        } else if stream.chance(loss_ppm) {
            loss_reason = Some(LossReason::Chance);
        }
        let is_duplicated = !network.fifo && stream.chance(network.duplicate_ppm);
        for extra in active_faults.added_delays(from, to) {
            delay.0 += extra.draw(stream).0;
        }
        if active_faults.cuts(from, to) {
            loss_reason = Some(LossReason::Cut);
        }
        Self { delay, loss_reason, duplicate_delay: is_duplicated.then(|| distribution.draw(stream)) }
    }
}
