//! 95% confidence intervals for the statistics of a sweep.

/// The minimum number of runs for which the normal approximation is used.
pub(super) const RUNS_MIN: u64 = 30;
/// The number of standard deviations within which 95 % of a normal distribution lie.
const Z_SCORE_95: f64 = 1.96;

/// Returns the confidence interval for the mean of `values`.
pub(super) fn mean_interval(values: &[f64], mean: f64) -> [f64; 2] {
    let runs = values.len() as f64;
    let variance = values.iter().map(|value| (value - mean).powi(2)).sum::<f64>() / (runs - 1.0);
    [-Z_SCORE_95, Z_SCORE_95].map(|z| mean + z * (variance / runs).sqrt())
}

/// Returns the Wilson score interval for a proportion of the runs, which stays valid near 0 and 1.
pub(super) fn proportion_interval(share: f64, runs: u64) -> [f64; 2] {
    let (runs, correction) = (runs as f64, Z_SCORE_95 * Z_SCORE_95 / runs as f64);
    let error = ((share * (1.0 - share) + correction / 4.0) / runs).sqrt();
    [-Z_SCORE_95, Z_SCORE_95]
        .map(|z| ((share + correction / 2.0 + z * error) / (1.0 + correction)).clamp(0.0, 1.0))
}

/// Returns the confidence interval for a quantile of durations. The number of runs below the true quantile is
/// binomial for any distribution, so two order statistics bound it. Runs that are missing from `sorted` count as
/// infinitely long.
pub(super) fn quantile_interval(sorted: &[f64], runs: u64, share: f64) -> [f64; 2] {
    let below = runs as f64 * share;
    let error = Z_SCORE_95 * (below * (1.0 - share)).sqrt();
    let at_rank = |rank: f64| match (rank as usize).checked_sub(1) {
        Some(place) => sorted.get(place).copied().unwrap_or(f64::INFINITY),
        None => 0.0,
    };
    [(below - error).floor(), (below + error).ceil() + 1.0].map(at_rank)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::{RandomSource, RandomStream};

    #[test]
    fn about_95_of_100_intervals_contain_the_true_figure() {
        let mut stream = RandomStream::of(1, RandomSource::Sweep, 0, 0);
        let mut hits = [0; 3];
        for _ in 0..1_000 {
            let mut values: Vec<f64> = (0..100).map(|_| stream.unit()).collect();
            values.sort_by(f64::total_cmp);
            let low = values.partition_point(|value| *value < 0.3) as f64;
            let found = [
                (0.5, mean_interval(&values, values.iter().sum::<f64>() / 100.0)),
                (0.3, proportion_interval(low / 100.0, 100)),
                (0.9, quantile_interval(&values, 100, 0.9)),
            ];
            for (hits, (truth, [from, to])) in hits.iter_mut().zip(found) {
                *hits += u32::from((from..=to).contains(&truth));
            }
        }
        assert!(hits.iter().all(|hits| (920..=985).contains(hits)), "{hits:?}");
    }

    #[test]
    fn few_runs_do_not_bound_a_far_quantile() {
        assert_eq!(quantile_interval(&[1.0; 100], 100, 0.999), [1.0, f64::INFINITY]);
        assert_eq!(quantile_interval(&[1.0; 100], 100, 0.001), [0.0, 1.0]);
    }
}
