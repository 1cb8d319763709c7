//! The probability that a read misses the latest write when quorums do not have to overlap.

/// Returns the probability that `read` random nodes include none of the `write` random nodes that have the latest
/// write, which is C(N − W, R) / C(N, R). Its k-th power is the probability of missing the last k writes (Bailis et
/// al. 2012, §3.1, non-expanding partial quorums).
///
/// ```
/// use quorate_lab::quorum::stale_read_probability;
/// assert!((stale_read_probability(3, 1, 1) - 2.0 / 3.0).abs() < 1e-12);
/// assert_eq!(stale_read_probability(3, 2, 2), 0.0, "quorums that meet miss nothing");
/// ```
#[must_use]
pub fn stale_read_probability(nodes: u32, read: u32, write: u32) -> f64 {
    let rest = nodes.saturating_sub(write);
    let chance =
        |place: u32| f64::from(rest.saturating_sub(place)) / f64::from(nodes.saturating_sub(place).max(1));
    (0..read).map(chance).product()
}
