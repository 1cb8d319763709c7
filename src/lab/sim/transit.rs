//! What chance and the open faults do to one message. The simulator and runs of real processes both draw it here.

use super::delay::Delay;
use super::faults::Weather;
use super::plan::Plan;
use super::random::Stream;
use super::record::Loss;
use crate::model::{NodeId, Span};

/// The number of resends after which a message on a FIFO link is taken to have arrived.
pub(super) const RESENDS_MAX: u32 = 16;

/// The way of a message between two nodes, before interventions and the order of a FIFO link.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Transit {
    /// The time until it arrives.
    pub delay: Span,
    /// The reason for its loss, if it is lost.
    pub lost: Option<Loss>,
    /// The time between it and its duplicate. A message that stays lost has none.
    pub duplicate: Option<Span>,
}

impl Transit {
    /// Draws the way of a message whose own delay follows `law`.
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
                // A resend takes a further round trip, the time in which no acknowledgement came.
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
