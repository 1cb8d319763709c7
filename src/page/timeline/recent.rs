//! The visible time range of a live run, which shows the recent past.

use quorate::model::Time;

/// The duration that a live run's timeline shows, as (on a narrow screen, on a wide screen).
const VISIBLE_DURATIONS_US: (f64, f64) = (1_500_000.0, 3_000_000.0);

/// Returns the visible range around the playhead, in µs. It advances in jumps because a continuously moving fault
/// would be hard to grab.
pub(super) fn visible_range((from, until): (f64, f64), playhead: Time, width: f64) -> (f64, f64) {
    let (at, length) =
        (playhead.0 as f64, if width < 560.0 { VISIBLE_DURATIONS_US.0 } else { VISIBLE_DURATIONS_US.1 });
    // A run that has just begun would fill only a corner of the timeline.
    if let Some(shorter) = [length / 4.0, length / 2.0].into_iter().find(|shorter| at < 0.97 * shorter) {
        return (0.0, shorter);
    }
    let step = length / 6.0;
    if until - from == length && (from == 0.0 || from + step / 2.0 <= at) && at <= until - step / 8.0 {
        return (from, until);
    }
    let from = ((at / step).floor() - 4.0).max(0.0) * step;
    (from, from + length)
}
