//! The visible time range of a live run, which shows the recent past.

use quorate::session::Session;

/// The duration that a live run's timeline shows at least, as (on a narrow screen, on a wide screen).
const VISIBLE_DURATIONS_US: (f64, f64) = (1_500_000.0, 3_000_000.0);
/// The fastest normal playback that these durations are long enough for. They double whenever the speed does.
const RATIO_MAX: f64 = 0.1;

/// Returns the visible range around the playhead, in µs. It advances in jumps because a continuously moving fault
/// would be hard to grab. During a what-if, it reaches the end of the compared runs.
pub(super) fn visible_range((from, until): (f64, f64), session: &Session, width: f64) -> (f64, f64) {
    let (at, length) = (
        session.frame().at.0 as f64,
        if width < 560.0 { VISIBLE_DURATIONS_US.0 } else { VISIBLE_DURATIONS_US.1 },
    );
    if let Some(ahead) = session.look_ahead() {
        return (from.min(at), ahead.end.0 as f64);
    }
    let ratio = session.normal_live_ratio();
    let (shortest, length) =
        (length / 4.0, length * f64::from(((ratio / RATIO_MAX).ceil() as u32).next_power_of_two()));
    // A run that has just begun would fill only a corner of the timeline.
    let mut shorter =
        std::iter::successors(Some(shortest), |own| Some(2.0 * own)).take_while(|own| *own < length);
    if let Some(shorter) = shorter.find(|shorter| at < 0.97 * shorter) {
        return (0.0, shorter);
    }
    let step = length / 6.0;
    if until - from == length && (from == 0.0 || from + step / 2.0 <= at) && at <= until - step / 8.0 {
        return (from, until);
    }
    let from = ((at / step).floor() - 4.0).max(0.0) * step;
    (from, from + length)
}
