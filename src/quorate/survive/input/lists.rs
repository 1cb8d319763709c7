//! Input that lists members more than once, either for two clusters or for one cluster at different times.
//!
//! A command, a header or a new file starts a new list, and the last list is used. Rows that cannot belong to the
//! same cluster are rejected. If that is unclear, the rows are read as one cluster and an assumption is recorded.

use super::ImportReport;
use super::source::{InputLine, non_blank_lines};
use super::wraps::JOINED_LINE_PLACEHOLDER;
use crate::scenario::{InputError, LocalizedText, words};
use crate::survive::model::facts::{LAST_MEMBER_LIST_IS_CURRENT, MEMBERS_FORM_ONE_CLUSTER};

/// The cluster members from one member list in the input, each with its input line.
pub(in crate::survive) type MemberList<'a, T> = Vec<(InputLine<'a>, T)>;

/// Groups parsed member rows into lists.
pub(in crate::survive) struct MemberListCollector<'a, T> {
    lists: Vec<MemberList<'a, T>>,
    /// Whether the next row belongs to the last list.
    pub is_last_list_open: bool,
}

impl<'a, T> MemberListCollector<'a, T> {
    pub(crate) const fn new() -> Self {
        Self { lists: Vec::new(), is_last_list_open: false }
    }

    pub(crate) fn push(&mut self, line: InputLine<'a>, row: T) {
        match self.lists.last_mut().filter(|_| self.is_last_list_open) {
            Some(list) => list.push((line, row)),
            None => self.lists.push(vec![(line, row)]),
        }
        self.is_last_list_open = true;
    }

    /// Closes the current list if this line is in another file.
    pub(crate) fn close_at_new_file(&mut self, line: InputLine<'_>, report: &ImportReport) {
        self.is_last_list_open &=
            self.lists.last().is_some_and(|list| !report.in_different_files(list[0].0, line));
    }

    /// Returns the most recently parsed member row, unless its member list has already ended.
    pub(crate) fn last_row_mut(&mut self) -> Option<&mut T> {
        self.lists.last_mut().filter(|_| self.is_last_list_open)?.last_mut().map(|(_, row)| row)
    }

    /// Returns the last list, and adds a note if an earlier list has different members. `key` identifies a member.
    pub(crate) fn into_last_list<K: Ord>(
        mut self,
        key: impl Fn(&T) -> K,
        report: &mut ImportReport,
    ) -> MemberList<'a, T> {
        let keys = |list: &MemberList<'a, T>| {
            list.iter().map(|(_, row)| key(row)).collect::<std::collections::BTreeSet<_>>()
        };
        let Some(last) = self.lists.pop() else { return Vec::new() };
        let own = keys(&last);
        if let Some(other) = self.lists.iter().find(|list| keys(list) != own) {
            report_replaced_list(last[0].0.number, other[0].0.number, report);
        }
        last
    }
}

/// Returns the first row that follows a blank line within a list. Uniform double spacing of three or more rows is
/// ignored.
pub(in crate::survive) fn first_row_after_gap<'a, T>(
    text: &str,
    rows: &MemberList<'a, T>,
) -> Option<InputLine<'a>> {
    let within = rows.first()?.0.number..=rows.last()?.0.number;
    let filled: Vec<usize> =
        non_blank_lines(text).map(|line| line.number).filter(|number| within.contains(number)).collect();
    let all: Vec<&str> = text.lines().collect();
    let distance = |pair: &[usize]| {
        all[pair[0]..pair[1]].iter().filter(|line| **line != JOINED_LINE_PLACEHOLDER).count()
    };
    let steps = || filled.windows(2).map(|pair| (pair[1], distance(pair)));
    let usual = if rows.len() > 2 { steps().map(|(_, step)| step).min()? } else { 1 };
    let (number, _) = steps().find(|(_, step)| *step > usual)?;
    rows.iter().map(|(line, _)| *line).find(|line| line.number >= number)
}

/// Returns the text that explains why a member row may belong to another cluster: a gap separates it from the
/// previous row.
pub(in crate::survive) fn gap_reason() -> LocalizedText {
    words!("the list has a gap above this member")
}

/// Records that the row on this line may belong to another cluster.
pub(in crate::survive) fn report_possible_other_cluster(
    line: usize,
    reason: LocalizedText,
    report: &mut ImportReport,
) {
    report.record_assumption(&MEMBERS_FORM_ONE_CLUSTER, "");
    report.notes.push(words!("Line {line}: {reason}, so another cluster may begin here.", line, reason));
}

/// The error for a row with a duplicate ID.
pub(in crate::survive) fn duplicate_member_error(line: InputLine<'_>) -> InputError {
    super::source::line_error(
        line.number,
        words!("a member with a unique ID (paste one list at a time)"),
        words!("a duplicate"),
    )
}

/// Records that the member list that starts on `line` replaces the list on line `earlier`.
pub(in crate::survive) fn report_replaced_list(line: usize, earlier: usize, report: &mut ImportReport) {
    report.record_assumption(&LAST_MEMBER_LIST_IS_CURRENT, "");
    report.notes.push(words!(
        "Line {line}: another list of members starts here and replaces the list on line {earlier}.",
        line,
        earlier
    ));
}
