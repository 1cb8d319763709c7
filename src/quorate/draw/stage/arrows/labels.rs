//! Places the labels of the message arrows.

use super::{MessageArrow, MessageMotion};
use crate::draw::stage::primitives::chip_size;
use crate::draw::stage::room::{LabelPlacement, LabelPlacer, PlacementRequest};
use crate::model::Time;
use crate::view::scene::geometry::{FONT_SIZE_MIN, Rect, distance};

const LABELS_MAX: usize = 9;
/// Only the first this many message labels may be placed far from their arrows, and only if the caption refers to
/// their messages.
const DISTANT_LABELS_MAX: usize = 3;

/// Places the labels, with one label for each set of identical messages. Messages that the caption refers to have
/// priority, then labels that can keep their previous position, then the newest messages.
pub(super) fn place_labels(all: &mut [MessageArrow], old: &[MessageArrow], mut room: LabelPlacer, now: Time) {
    let kept = |arrow: &MessageArrow| {
        old.iter()
            .find(|known| {
                known.is_same_message(arrow)
                    && known.curve == arrow.curve
                    && known.visible_ranges == arrow.visible_ranges
            })
            .filter(|known| !known.is_stacked)
            .and_then(|known| Some((known.label?, known.font_size)))
    };
    let mut order: Vec<usize> = (0..all.len()).collect();
    order.sort_by_cached_key(|place| match all[*place].motion {
        MessageMotion::Arrived | MessageMotion::Dropped => 0,
        _ if all[*place].is_in_caption => 1 + u64::from(kept(&all[*place]).is_none()),
        _ if kept(&all[*place]).is_some() => 3,
        MessageMotion::InFlight(flight) => 4 + now.0.saturating_sub(flight.sent.0),
        MessageMotion::ClientMessage(_) => u64::MAX,
    });
    let mut left = LABELS_MAX;
    for place in order {
        let is_equal =
            |other: &MessageArrow| (&other.text, other.colour) == (&all[place].text, all[place].colour);
        let is_labelled = all.iter().any(|other| other.label.is_some() && is_equal(other));
        let lane = all[place].shared_curve_index(all);
        let is_beside = |other: &&MessageArrow| {
            (other.curve, other.colour) == (all[place].curve, all[place].colour)
                && !other.is_stacked
                && other.is_visible(now)
        };
        let neighbour = all.iter().filter(is_beside).find_map(|other| other.label);
        let arrow = &mut all[place];
        // The request that a client will make next has no label yet.
        let is_seen = now < arrow.visible_during.1
            && !matches!(arrow.motion, MessageMotion::ClientMessage(_) if !arrow.is_reply && !arrow.is_lost && arrow.visible_during.1.0 != u64::MAX);
        if is_labelled || left == 0 || !is_seen || arrow.is_faint {
            continue;
        }
        let found = kept(arrow).filter(|(label, _)| room.try_reuse_placement(label)).or_else(|| {
            let longest =
                arrow.visible_ranges.iter().max_by_key(|(from, until)| ((until - from) * 100.0) as u32)?;
            let path = arrow.curve.part(longest.0, longest.1);
            let distance_max = match arrow.motion {
                // The client's status text already shows the same information.
                MessageMotion::ClientMessage(_) if distance(path.start, path.end) < 5.0 * arrow.font_size => {
                    return None;
                }
                MessageMotion::ClientMessage(_) => 0.0,
                _ if arrow.is_in_caption && left + DISTANT_LABELS_MAX > LABELS_MAX => 110.0,
                MessageMotion::InFlight(_) | MessageMotion::Arrived | MessageMotion::Dropped => 32.0,
            };
            let (anchors, fonts) = (
                room.anchors_along(&|share| path.at(share)),
                [arrow.font_size, (arrow.font_size * 0.82).max(FONT_SIZE_MIN)],
            );
            let request =
                PlacementRequest { distance_max, own_arrow: lane, ..PlacementRequest::near(&anchors) };
            let (form, label) = room.place(&fonts.map(|font| chip_size(&arrow.text, font)), &request)?;
            Some((label, fonts[form]))
        });
        arrow.is_stacked = found.is_none();
        let found = found.or_else(|| {
            let (base, font) = (neighbour?.area, (arrow.font_size * 0.82).max(FONT_SIZE_MIN));
            let size = chip_size(&arrow.text, font);
            let mut areas = [1.0, -1.0].into_iter().map(|side| {
                Rect::from_centre((base.x, base.y + side * ((base.h + size.1) / 2.0 + 1.5)), size)
            });
            let area = areas.find(|area| {
                room.is_visible((area.left(), area.top()))
                    && room.is_visible((area.right(), area.bottom()))
                    && room.is_free_of_shapes_and_borders(area)
            })?;
            room.reserve_label(area);
            Some((LabelPlacement { area, callout: None }, font))
        });
        if let Some((area, font)) = found {
            (arrow.label, arrow.font_size, left) = (Some(area), font, left - 1);
        }
    }
}
