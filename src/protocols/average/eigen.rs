//! Eigenvalues of small symmetric matrices, by Householder's reflections and bisection. Only sums, products, quotients
//! and square roots are used, so that the results are the same on all machines.

use std::cell::RefCell;

/// The number of bisection steps per eigenvalue, which is enough for full `f64` precision.
const BISECTION_STEPS: u32 = 56;
/// Magnitudes below this value are treated as zero.
const ZERO_THRESHOLD: f64 = 1e-30;

/// A matrix and its eigenvalues.
type EigenvalueCacheEntry = (Vec<Vec<f64>>, Vec<f64>);

thread_local! {
    /// The four most recently analysed matrices and their eigenvalues, cached because the page requests them
    /// constantly. A run needs at most two matrices, and a fork of the run two more.
    static EIGENVALUE_CACHE: RefCell<[EigenvalueCacheEntry; 4]> = RefCell::default();
}

/// All eigenvalues of a symmetric matrix, in ascending order.
fn eigenvalues(matrix: &[Vec<f64>]) -> Vec<f64> {
    EIGENVALUE_CACHE.with_borrow_mut(|solved| {
        if let Some((_, values)) = solved.iter().find(|(known, _)| known == matrix) {
            return values.clone();
        }
        solved.rotate_right(1);
        solved[0] = (matrix.to_vec(), compute_eigenvalues(matrix));
        solved[0].1.clone()
    })
}

fn compute_eigenvalues(matrix: &[Vec<f64>]) -> Vec<f64> {
    let band = tridiagonalize(matrix.to_vec());
    // No eigenvalue is further from zero than this (Gershgorin).
    let most = matrix.iter().map(|row| row.iter().map(|entry| entry.abs()).sum()).fold(0.0, f64::max);
    let value = |place: usize| {
        let (mut low, mut high) = (-most, most);
        for _ in 0..BISECTION_STEPS {
            let middle = (low + high) / 2.0;
            *if count_eigenvalues_below(&band, middle) > place { &mut high } else { &mut low } = middle;
        }
        high
    };
    (0..matrix.len()).map(value).collect()
}

/// Reduces a matrix to tridiagonal form, which preserves its eigenvalues. Returns each row's diagonal entry and the
/// square of the entry to its right.
fn tridiagonalize(mut a: Vec<Vec<f64>>) -> Vec<(f64, f64)> {
    let dot = |one: &[f64], other: &[f64]| one.iter().zip(other).map(|(x, y)| x * y).sum::<f64>();
    let mut band = Vec::new();
    for next in 1..=a.len() {
        let mut normal = a[next - 1][next..].to_vec();
        let square = dot(&normal, &normal);
        band.push((a[next - 1][next - 1], square));
        if square < ZERO_THRESHOLD {
            continue;
        }
        // The reflection along `normal` turns the rest of this row onto its first axis.
        normal[0] += square.sqrt().copysign(normal[0]);
        let half = dot(&normal, &normal) / 2.0;
        let image: Vec<f64> = a[next..].iter().map(|row| dot(&row[next..], &normal) / half).collect();
        let along = dot(&normal, &image) / (2.0 * half);
        let pairs: Vec<(f64, f64)> = normal.iter().zip(image).map(|(v, p)| (*v, p - along * v)).collect();
        for (row, (v, q)) in a[next..].iter_mut().zip(&pairs) {
            for (entry, (w, r)) in row[next..].iter_mut().zip(&pairs) {
                *entry -= v * r + q * w;
            }
        }
    }
    band
}

/// Counts the eigenvalues of a tridiagonal matrix that are at most `limit`, using a Sturm sequence.
fn count_eigenvalues_below(band: &[(f64, f64)], limit: f64) -> usize {
    let mut carried = 0.0;
    let is_negative = |(diagonal, square): &&(f64, f64)| {
        let pivot = diagonal - limit - carried;
        let pivot = if pivot.abs() < ZERO_THRESHOLD { -ZERO_THRESHOLD } else { pivot };
        carried = square / pivot;
        pivot < 0.0
    };
    band.iter().filter(is_negative).count()
}

/// Returns the second-largest eigenvalue magnitude of a link weight matrix, whose largest eigenvalue is 1.
pub(super) fn convergence_factor(matrix: &[Vec<f64>]) -> f64 {
    let values = eigenvalues(matrix);
    let Some((_, rest)) = values.split_last() else { return 0.0 };
    rest.iter().fold(0.0, |most: f64, value| most.max(value.abs()))
}

/// Returns the second-smallest and the largest eigenvalue.
pub(super) fn second_and_largest_eigenvalues(matrix: &[Vec<f64>]) -> (f64, f64) {
    let values = eigenvalues(matrix);
    (values.get(1).copied().unwrap_or(0.0), values.last().copied().unwrap_or(0.0))
}
