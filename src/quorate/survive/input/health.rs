//! Handles input that shows a cluster to be less healthy or durable than its member list suggests.

use super::ImportReport;
use super::source::{line_error, non_blank_lines};
use crate::scenario::{InputError, words};
use crate::survive::model::Member;
use crate::survive::model::facts::UNSYNCED_WRITES;

/// Marks a node as down because `line` shows that it is down or stale. The node must already have its final name.
pub(in crate::survive) fn mark_down(node: &mut Member, line: usize, report: &mut ImportReport) {
    if node.started {
        (node.started, node.is_down_after_joining) = (false, true);
        let name = &node.name;
        report.notes.push(words!(
            "Line {line}: {name} is not shown as healthy, so it counts as down.",
            line,
            name
        ));
    }
}

/// Returns the error for an input line that shows a failure in the cluster which [`mark_down`] cannot express.
pub(in crate::survive) fn degraded_cluster_error(line: usize) -> InputError {
    let expected =
        words!("from a healthy cluster (otherwise, paste only the configuration and test that failure)");
    line_error(line, expected, words!("a sign that a member has already failed"))
}

/// Returns an error if the input names more than one leader. Each entry is a line number and a leader.
pub(in crate::survive) fn check_one_leader<T: PartialEq>(leaders: &[(usize, T)]) -> Result<(), InputError> {
    let Some((line, _)) = leaders.iter().find(|(_, own)| *own != leaders[0].1) else { return Ok(()) };
    let expected = words!("from a cluster with one leader (paste one status at a time)");
    Err(line_error(*line, expected, words!("a second leader")))
}

/// Records a setting that turns off fsync, whether it is in a file, a flag or an environment variable. The `value`
/// is empty for a switch.
pub(in crate::survive) fn check_fsync(text: &str, name: &str, value: &str, report: &mut ImportReport) {
    let letters = |text: &str| text.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "");
    let key = letters(name);
    for line in non_blank_lines(text).filter(|line| !line.text.starts_with(['#', '!'])) {
        let all = letters(line.text);
        let Some((_, rest)) = all.rsplit_once(&key) else { continue };
        if rest.strip_prefix(value).is_some_and(|rest| !rest.starts_with("false") && rest != "0") {
            report.record_assumption(&UNSYNCED_WRITES, name);
        }
        // A longer line may have other settings.
        if line.text.split_whitespace().count() <= 2 && line.text.matches("--").count() <= 1 {
            report.mark_handled(line);
        }
    }
}
