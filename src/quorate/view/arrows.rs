//! Selects the messages to draw as arrows between timeline lanes. Heartbeats are drawn only if they are far enough
//! apart. If there is no room for the other messages either, a histogram below each lane shows how many its node
//! sends.

use super::{Lanes, MessageColour, message_colour};
use crate::model::{NodeId, Span, Spec, Time};
use crate::sim::{Record, RecordKind};

/// The maximum number of arrows to draw.
pub(crate) const ARROWS_MAX: usize = 2_400;
/// The maximum number of records to scan for one drawing. A window with more records is too long for arrows anyway.
const SCANNED_RECORDS_MAX: usize = 160_000;
/// The minimum width per heartbeat or heartbeat reply, in pixels. Denser heartbeats would hide the important messages.
const HEARTBEAT_SPACING_PX: f64 = 12.0;
/// How far past the visible window to search for the ends of arrows.
const ARRIVAL_LOOKAHEAD: Span = Span::ms(400);

/// A message drawn as an arrow between two timeline lanes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrow {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The time at which the message was sent.
    pub sent: Time,
    /// The time at which the message arrived or was lost.
    pub ended: Time,
    /// Whether the message was lost.
    pub lost: bool,
    /// The message type, as an index into [`Spec::messages`].
    pub code: u8,
    /// The colour of the arrow.
    pub ink: MessageColour,
}

/// Fills `out` with the messages in the visible window of a trace. Heartbeats are omitted if there are too many
/// messages. If there are still too many, `out` is left empty.
pub(crate) fn arrows(records: &[Record], spec: &Spec, lanes: &Lanes, out: &mut Vec<Arrow>) {
    out.clear();
    let first = records.partition_point(|record| record.at() < lanes.begin());
    let last = lanes.end() + ARRIVAL_LOOKAHEAD;
    let after = records.partition_point(|record| record.at() <= last);
    let Some(window) = records.get(first..after) else { return };
    if window.len() > SCANNED_RECORDS_MAX {
        return;
    }
    for record in window {
        let lost = record.kind == RecordKind::Vanish;
        let is_delivered = record.kind == RecordKind::Arrive && record.node != record.peer;
        if !lost && !is_delivered {
            continue;
        }
        let Some(sent) = record.sent().and_then(|sent| records.get(sent)) else { continue };
        let Some(message) = sent.sends() else { continue };
        if sent.at() > lanes.end() {
            continue;
        }
        out.push(Arrow {
            from: record.peer,
            to: record.node,
            sent: sent.at(),
            ended: record.at(),
            lost,
            code: message.code,
            ink: message_colour(spec, &message),
        });
    }
    // Limit the count by the width, because several arrows per pixel are unreadable. The limit is lower with many
    // lanes, because each arrow crosses more of them.
    let capacity =
        ARROWS_MAX.min((lanes.span() * 1.6 * (12.0 / lanes.nodes.max(1) as f64).min(1.0)) as usize);
    let heartbeats = out.iter().filter(|arrow| arrow.ink == MessageColour::Grey).count();
    if out.len() > capacity || heartbeats as f64 * HEARTBEAT_SPACING_PX > lanes.span() {
        out.retain(|arrow| arrow.ink != MessageColour::Grey);
    }
    if out.len() > capacity {
        out.clear();
    }
}

/// One bucket in the histogram of the messages that a node sends.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Traffic {
    /// The sender.
    pub node: NodeId,
    /// The centre of the bucket, in pixels.
    pub x: f64,
    /// The number of messages, as a fraction of the largest bucket of any node.
    pub share: f64,
}

/// The width of a traffic histogram bucket, in pixels.
pub(crate) const TRAFFIC_BUCKET_PX: f64 = 4.0;

/// The maximum number of records sampled per bucket. The count is extrapolated from this sample.
const BUCKET_SAMPLES_MAX: usize = 200;

/// Returns a histogram of the messages that each node sends in the visible window.
#[must_use]
pub(crate) fn traffic(records: &[Record], lanes: &Lanes) -> Vec<Traffic> {
    let buckets = (lanes.span() / TRAFFIC_BUCKET_PX).ceil().max(1.0) as usize;
    let begin = |bucket: usize| {
        let at = lanes.time(lanes.left + bucket as f64 * TRAFFIC_BUCKET_PX);
        records.partition_point(|record| record.at() < at)
    };
    let mut counts = vec![0.0; buckets * lanes.nodes];
    let mut from = begin(0);
    for bucket in 0..buckets {
        let until = begin(bucket + 1).max(from);
        // Sample consecutive records instead of every nth, because messages come in periodic rounds.
        let sample = &records[from..until.min(from + BUCKET_SAMPLES_MAX)];
        let scale = (until - from) as f64 / sample.len().max(1) as f64;
        for record in
            sample.iter().filter(|record| record.kind == RecordKind::Send && record.node != record.peer)
        {
            if let Some(count) = counts.get_mut(record.node.index() * buckets + bucket) {
                *count += scale;
            }
        }
        from = until;
    }
    let most = counts.iter().copied().fold(1.0, f64::max);
    let sent = counts.iter().enumerate().filter(|(_, count)| **count > 0.0);
    let bucket = |(place, count): (usize, &f64)| Traffic {
        node: NodeId::at(place / buckets),
        x: lanes.left + ((place % buckets) as f64 + 0.5) * TRAFFIC_BUCKET_PX,
        share: *count / most,
    };
    sent.map(bucket).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Fact;
    use crate::sim::{LossReason, MessageName, RecordDetail};
    use crate::view::testing::SPEC;

    /// Messages from S1 to S2 that take 10 ms, one every `every` µs. Every third is a heartbeat, every fourth
    /// is lost.
    fn records(count: u32, every: u64) -> Vec<Record> {
        let mut out = Vec::new();
        for message in 0..count {
            let at = Time(u64::from(message) * every);
            let (from, to) = (NodeId(0), NodeId(1));
            let code = if message % 3 == 2 { 3 } else { 0 };
            let name = MessageName { from, to, kind: code, nth: message, copy: false };
            let (sent, takes) = (out.len(), Span::ms(10));
            let is_lost = message % 4 == 3;
            let end = if is_lost {
                RecordDetail::Vanish { sent, why: LossReason::Chance }
            } else {
                RecordDetail::Arrive { sent }
            };
            let send = RecordDetail::Send { message: Fact::of(code, &[2]), takes };
            out.push(Record::new(at, from, send).about(name));
            out.push(Record::new(at + takes, to, end).about(name));
        }
        out.sort_by_key(|record| record.at());
        out
    }

    fn found(records: &[Record], window: (f64, f64), width: f64) -> Vec<Arrow> {
        let mut out = Vec::new();
        arrows(records, &SPEC, &Lanes::new(width, 200.0, 5, window, 1.0), &mut out);
        out
    }

    #[test]
    fn the_messages_that_touch_the_window_are_drawn() {
        // 20 ms apart, so that no two overlap and the links stay valid after sorting.
        let records = records(50, 20_000);
        let all = found(&records, (0.0, 1e6), 1440.0);
        assert_eq!(all.len(), 50);
        assert_eq!(all.iter().filter(|arrow| arrow.lost).count(), 12);
        assert_eq!(all.iter().filter(|arrow| arrow.ink == MessageColour::Grey).count(), 16);
        let some = found(&records, (105_000.0, 205_000.0), 1440.0);
        let sent: Vec<u64> = some.iter().map(|arrow| arrow.sent.0 / 1_000).collect();
        assert_eq!(
            sent,
            [100, 120, 140, 160, 180, 200],
            "one that set out before and one that ends behind it too"
        );
    }

    #[test]
    fn a_skyline_shows_who_sends_how_much_and_when() {
        let lanes = Lanes::new(460.0, 200.0, 5, (0.0, 12e6), 1.0);
        // The second time there are more messages than are looked at.
        for every in [10_000, 200] {
            let count = 6_000_000 / every as u32;
            let mut records = records(count, every);
            // Half as many in the second half.
            let later = super::tests::records(count / 2, 2 * every).into_iter();
            records.extend(later.map(|mut record| {
                record.at_us += 6_000_000;
                record
            }));
            records.sort_by_key(|record| record.at());
            let found = traffic(&records, &lanes);
            assert!(found.iter().all(|bucket| bucket.node == NodeId(0)));
            let mean = |from: f64, until: f64| {
                let buckets = found.iter().filter(|bucket| bucket.x > from && bucket.x < until);
                let shares: Vec<f64> = buckets.map(|bucket| bucket.share).collect();
                shares.iter().sum::<f64>() / shares.len() as f64
            };
            let middle = lanes.x(Time(6_000_000));
            let ratio = mean(0.0, middle - TRAFFIC_BUCKET_PX) / mean(middle + TRAFFIC_BUCKET_PX, 460.0);
            assert!((1.8..2.2).contains(&ratio), "{every}: {ratio}");
        }
    }

    #[test]
    fn where_there_is_no_room_heartbeats_go_first_and_then_all() {
        let records = records(900, 20_000);
        let few = found(&records, (0.0, 18e6), 560.0);
        assert_eq!(few.len(), 600);
        assert!(few.iter().all(|arrow| arrow.ink != MessageColour::Grey));
        assert!(found(&records, (0.0, 18e6), 360.0).is_empty());
    }

    #[test]
    fn heartbeats_appear_when_the_window_is_short_enough() {
        let records = records(900, 20_000);
        let has_heartbeats = |until| {
            found(&records, (0.0, until), 1440.0).iter().any(|arrow| arrow.ink == MessageColour::Grey)
        };
        assert_eq!([18e6, 3e6].map(has_heartbeats), [false, true]);
    }
}
