//! Texts that list members more than once: of two clusters, or of one at two times.
//!
//! Only a command or a header begins another list, and the last list counts. Rows that cannot be of one cluster are
//! refused. All others are read as one cluster, with a note wherever a second one may begin.

use super::source::{Line, lines};
use crate::scenario::{Refusal, Words, words};

/// The members of one list, each with its line.
pub(in crate::survive) type List<'a, T> = Vec<(Line<'a>, T)>;

/// The lists in which rows stand, as they are read.
pub(in crate::survive) struct Lists<'a, T> {
    lists: Vec<List<'a, T>>,
    /// Whether the next row belongs to the last list.
    pub is_open: bool,
}

impl<'a, T> Lists<'a, T> {
    pub const fn new() -> Self {
        Self { lists: Vec::new(), is_open: false }
    }

    pub fn push(&mut self, line: Line<'a>, row: T) {
        match self.lists.last_mut().filter(|_| self.is_open) {
            Some(list) => list.push((line, row)),
            None => self.lists.push(vec![(line, row)]),
        }
        self.is_open = true;
    }

    /// The latest row, if its list is open.
    pub fn latest(&mut self) -> Option<&mut T> {
        self.lists.last_mut().filter(|_| self.is_open)?.last_mut().map(|(_, row)| row)
    }

    /// The last list, with a note if an earlier one has other members. `key` is what tells members apart.
    pub fn last<K: Ord>(mut self, key: impl Fn(&T) -> K, notes: &mut Vec<Words>) -> List<'a, T> {
        let keys = |list: &List<'a, T>| {
            list.iter().map(|(_, row)| key(row)).collect::<std::collections::BTreeSet<_>>()
        };
        let Some(last) = self.lists.pop() else { return Vec::new() };
        let own = keys(&last);
        let other = self.lists.iter().find(|list| keys(list) != own);
        notes.extend(other.map(|other| replaces(last[0].0.number, other[0].0.number)));
        last
    }
}

/// The first row below an empty line within a list. Three or more rows that are double-spaced throughout have none.
pub(in crate::survive) fn below_empty_line<'a, T>(text: &str, rows: &List<'a, T>) -> Option<Line<'a>> {
    let within = rows.first()?.0.number..=rows.last()?.0.number;
    let filled: Vec<usize> =
        lines(text).map(|line| line.number).filter(|number| within.contains(number)).collect();
    let steps = || filled.windows(2).map(|pair| (pair[1], pair[1] - pair[0]));
    let usual = if rows.len() > 2 { steps().map(|(_, step)| step).min()? } else { 1 };
    let (number, _) = steps().find(|(_, step)| *step > usual)?;
    rows.iter().map(|(line, _)| *line).find(|line| line.number >= number)
}

/// The note that a row is set apart from the one above.
pub(in crate::survive) fn gap(line: Line<'_>) -> Words {
    doubt(line, words!("the list has a gap above this member"))
}

/// The note that a row may be of another cluster than those above.
pub(in crate::survive) fn doubt(line: Line<'_>, reason: Words) -> Words {
    words!(
        "Line {line}: {reason}, so another cluster may begin here. This list counts as one cluster; if its members \
         are of several, give one list at a time.",
        line = line.number,
        reason
    )
}

/// The refusal of a row with the id of an earlier one.
pub(in crate::survive) fn repeated(line: Line<'_>) -> Refusal {
    line.refuse(words!("a member that is not listed above (give one list at a time)"))
}

/// The note that the list at one line stands in place of an earlier one.
pub(in crate::survive) fn replaces(line: usize, earlier: usize) -> Words {
    words!(
        "Line {line}: another list of members begins after that at line {earlier}. The answer is for the \
         later one alone.",
        line,
        earlier
    )
}
