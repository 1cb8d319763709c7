//! Symmetry reduction, based on permutations of a specification's interchangeable constants.

use super::layout::BitField;
use super::system::Symmetry;

/// The maximum number of permutations tried for each state, which is 7 factorial.
pub(super) const PERMUTATIONS_MAX: usize = 5_040;

/// Returns all permutations of `0..count`, starting with the identity, or `None` if there are more than
/// [`PERMUTATIONS_MAX`].
pub(super) fn permutations(count: usize) -> Option<Vec<Vec<u8>>> {
    let many =
        (1..=count).try_fold(1usize, |all, n| all.checked_mul(n).filter(|all| *all <= PERMUTATIONS_MAX))?;
    let mut list: Vec<Vec<u8>> = vec![Vec::new()];
    for _ in 0..count {
        for prefix in std::mem::take(&mut list) {
            let unused = (0..count as u8).filter(|next| !prefix.contains(next));
            list.extend(unused.map(|next| [prefix.as_slice(), &[next]].concat()));
        }
    }
    debug_assert_eq!(list.len(), many);
    Some(list)
}

/// The combined permutations of two kinds of constants, such as acceptors and values.
#[derive(Clone, Debug, Default)]
pub(super) struct SymmetryPermutations {
    permutation_pairs: Vec<(Vec<u8>, Vec<u8>)>,
    /// The number of permutations, if there are too many to list.
    count_if_too_many: Option<u64>,
}

impl SymmetryPermutations {
    /// Combines each permutation of `first` items that satisfies `is_allowed` with each permutation of `second` items.
    pub(super) fn new(first: usize, second: usize, is_allowed: impl Fn(&[u8]) -> bool) -> Self {
        let (Some(mut firsts), Some(seconds)) = (permutations(first), permutations(second)) else {
            let all = factorial(first).saturating_mul(factorial(second));
            return Self { permutation_pairs: Vec::new(), count_if_too_many: Some(all) };
        };
        firsts.retain(|one| is_allowed(one));
        let many = firsts.len() * seconds.len();
        if many > PERMUTATIONS_MAX {
            return Self { permutation_pairs: Vec::new(), count_if_too_many: Some(many as u64) };
        }
        let pair = |one: &Vec<u8>| seconds.iter().map(|other| (one.clone(), other.clone())).collect();
        Self {
            permutation_pairs: firsts.iter().flat_map::<Vec<_>, _>(pair).collect(),
            count_if_too_many: None,
        }
    }

    pub(super) fn symmetry(&self) -> Symmetry {
        match self.count_if_too_many {
            Some(many) => Symmetry::TooMany { many, most: PERMUTATIONS_MAX as u64 },
            None => Symmetry::Tried(self.permutation_pairs.len()),
        }
    }

    pub(super) fn get(&self, which: usize) -> (&[u8], &[u8]) {
        let (one, other) = &self.permutation_pairs[which];
        (one, other)
    }
}

fn factorial(n: usize) -> u64 {
    (1..=n as u64).fold(1, u64::saturating_mul)
}

/// Writes a canonical form of `state` to `out` by sorting its interchangeable processes. `variables` must list all
/// per-process variables, each with one field per process.
pub(super) fn canonicalize_by_sorting<const N: usize>(
    variables: [&[BitField]; N],
    state: &[u64],
    out: &mut [u64],
) {
    out.copy_from_slice(state);
    let things = variables.first().map_or(0, |fields| fields.len());
    let mut list: Vec<[u64; N]> =
        (0..things).map(|thing| variables.map(|fields| fields[thing].get(state))).collect();
    list.sort_unstable();
    for (thing, values) in list.iter().enumerate() {
        for (fields, value) in variables.iter().zip(values) {
            fields[thing].set(out, *value);
        }
    }
}
