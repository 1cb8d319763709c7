//! Samples a message's delay, loss and duplication under the active faults. Both the simulator and runs of real
//! processes use this module.

use super::delay::Delay;
use super::faults::Weather;
use super::plan::Plan;
use super::random::Stream;
use super::record::Loss;
use crate::model::{NodeId, Span};

/// The number of resends after which a message on a FIFO link is taken to have arrived.
pub(super) const RESENDS_MAX: u32 = 16;

/// What the network does to one message, before manual actions and FIFO ordering are applied.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Transit {
    /// The time until the message arrives.
    pub delay: Span,
    /// Why the message is lost, or `None` if it arrives.
    pub lost: Option<Loss>,
    /// How long after the message its duplicate arrives, if it has one. This is ignored if the message ends up
    /// being lost.
    pub duplicate: Option<Span>,
}

impl Transit {
    /// Samples the outcome of a message whose base delay follows `distribution`.
    #[inline]
    pub fn draw(
        plan: &Plan,
        weather: &Weather,
        (from, to): (NodeId, NodeId),
        law: &Delay,
        stream: &mut Stream,
    ) -> Self {
        let network = &plan.network;
        let (mut delay, mut lost) = (law.draw(stream), None);
        let loss_ppm = network.loss_ppm.saturating_add(weather.loss_ppm());
        if network.fifo {
            for _ in 0..RESENDS_MAX {
                if !stream.chance(loss_ppm) {
                    break;
                }
                // Each retransmission adds one round trip, which the sender spends waiting for an acknowledgement.
                delay.0 += 2 * law.draw(stream).0;
            }
        } else if stream.chance(loss_ppm) {
            lost = Some(Loss::Chance);
        }
        let is_duplicated = !network.fifo && stream.chance(network.duplicate_ppm);
        for extra in weather.added_delays(from, to) {
            delay.0 += extra.draw(stream).0;
        }
        if weather.cuts(from, to) {
            lost = Some(Loss::Cut);
        }
        Self { delay, lost, duplicate: is_duplicated.then(|| law.draw(stream)) }
    }
}
