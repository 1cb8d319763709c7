//! Finds nodes whose total stake lies in a range, which determines whether two quorums can be disjoint.
//!
//! The problem is NP-complete, so the search may give up. It is a meet-in-the-middle search, in which a table lists
//! the sums that the light nodes can supply and a depth-first search chooses among the heavy nodes.

use super::stake::common_divisor;
use crate::model::CompactSort;

/// The maximum number of ranges in the table of sums that the lightest stakes can reach. Each range takes 32 bytes.
const TABLE_RANGES_MAX: usize = 1 << 20;

/// The maximum number of backtracking steps over the largest stakes, after which the subset sum search gives up.
const STEPS_MAX: usize = 1 << 20;

/// The search reached its step limit, so it is unknown whether a subset exists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct SubsetSearchGaveUp;

/// Returns the indices of some stakes whose sum is between `least` and `most`, or `None` if there are none.
pub(super) fn find_subset(
    stakes: &[u128],
    least: u128,
    most: u128,
) -> Result<Option<Vec<usize>>, SubsetSearchGaveUp> {
    find_subset_with_table_limit(stakes, least, most, TABLE_RANGES_MAX)
}

/// Like [`find_subset`], but limits the table to `ranges_max` ranges.
pub(super) fn find_subset_with_table_limit(
    stakes: &[u128],
    least: u128,
    most: u128,
    ranges_max: usize,
) -> Result<Option<Vec<usize>>, SubsetSearchGaveUp> {
    let divisor = common_divisor(stakes);
    let (least, most) = (least.div_ceil(divisor) as i128, (most / divisor) as i128);
    if least > most {
        return Ok(None);
    }
    let mut order: Vec<usize> = (0..stakes.len()).collect();
    order.compact_sort_by_key(|node| stakes[*node]);
    let stakes: Vec<i128> = order.iter().map(|node| (stakes[*node] / divisor) as i128).collect();
    let mut reachable_amounts = vec![vec![(0, most - least)]];
    let mut budget = ranges_max;
    for stake in &stakes {
        let last = &reachable_amounts[reachable_amounts.len() - 1];
        if 2 * last.len() > budget {
            break;
        }
        let next = union_with_shifted(last, *stake);
        budget -= next.len();
        reachable_amounts.push(next);
    }
    let total = stakes.iter().sum();
    let mut search = SubsetSumSearch {
        stakes,
        reachable_amounts,
        slack: most - least,
        steps: 0,
        chosen_nodes: Vec::new(),
    };
    let is_found = search.try_reach_amount(order.len(), total, most)?;
    Ok(is_found.then(|| search.chosen_nodes.iter().map(|place| order[*place]).collect()))
}

/// The union of sorted ranges and the same ranges moved up by a stake.
fn union_with_shifted(ranges: &[(i128, i128)], stake: i128) -> Vec<(i128, i128)> {
    let moved = ranges.iter().map(|(from, to)| (from + stake, to + stake));
    let mut all: Vec<_> = ranges.iter().copied().chain(moved).collect();
    all.sort();
    all.dedup_by(|next, kept| {
        let touches = next.0 <= kept.1 + 1;
        if touches {
            kept.1 = kept.1.max(next.1);
        }
        touches
    });
    all.shrink_to_fit();
    all
}

struct SubsetSumSearch {
    /// The stakes in ascending order.
    stakes: Vec<i128>,
    /// Entry k lists, as sorted ranges, the amounts that a subset of the k lightest nodes can supply to within `slack`.
    reachable_amounts: Vec<Vec<(i128, i128)>>,
    /// How far a subset's sum may fall short of the target amount.
    slack: i128,
    steps: usize,
    chosen_nodes: Vec<usize>,
}

impl SubsetSumSearch {
    /// Whether a subset of the `nodes` lightest nodes, whose stakes add up to `total`, can supply `amount`. If so,
    /// that subset is added to `chosen_nodes`.
    fn try_reach_amount(
        &mut self,
        nodes: usize,
        total: i128,
        amount: i128,
    ) -> Result<bool, SubsetSearchGaveUp> {
        if amount < 0 || amount > total + self.slack {
            return Ok(false);
        }
        if let Some(ranges) = self.reachable_amounts.get(nodes) {
            let next = ranges.get(ranges.partition_point(|(_, to)| *to < amount));
            if next.is_none_or(|(from, _)| *from > amount) {
                return Ok(false);
            }
        } else {
            self.steps += 1;
            if self.steps > STEPS_MAX {
                return Err(SubsetSearchGaveUp);
            }
        }
        let Some(node) = nodes.checked_sub(1) else { return Ok(true) };
        let stake = self.stakes[node];
        // Sums are densest around half of the total, so the choice that steers there comes first.
        let is_behind = 2 * amount >= total + self.slack;
        for takes in [is_behind, !is_behind] {
            if self.try_reach_amount(node, total - stake, if takes { amount - stake } else { amount })? {
                self.chosen_nodes.extend(takes.then_some(node));
                return Ok(true);
            }
        }
        Ok(false)
    }
}
