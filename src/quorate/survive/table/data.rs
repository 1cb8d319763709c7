//! Summarises whether the failures in the table can lose acknowledged writes, and which settings would prevent that.

use super::review::FailureCase;
use super::rows::FailureDomain;
use super::{Advice, FailureTableRow, review};
use crate::scenario::{LocalizedText, words};
use crate::survive::model::analysis::ClusterAnalysis;
use crate::survive::model::durability::DurabilityFix;
use crate::survive::model::{Answer, FailureStep, phrases};
use serde_json::Value;

/// Formats an option as "name to value", to complete an instruction that starts with "Set".
pub(super) fn format_setting(name: &str, value: &Value) -> LocalizedText {
    let shown = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    words!("{name} to {shown}", name, shown)
}

/// Returns the system's recommended settings against lost writes, if they prevent or limit the loss in at least one
/// case.
pub(super) fn data_loss_advice(
    analysis: &ClusterAnalysis<'_>,
    units: &[FailureDomain],
    rows: &[FailureTableRow],
) -> Option<Advice> {
    let before = &analysis.rule;
    let DurabilityFix { options, explanation: effect } = example_data_loss_row(rows)
        .and(before.durability_fix())
        .filter(|remedy| !remedy.options.is_empty())?;
    let settings =
        phrases::join_with_and(options.iter().map(|(name, value)| format_setting(name, value)).collect());
    let cluster = options
        .into_iter()
        .fold(analysis.cluster.clone(), |own, (name, value)| own.with_option_everywhere(name, value));
    let (after, mut cases) = (cluster.validate_and_build_rule().ok()?, review::expand_rows(units, rows));
    cases.retain(|case| before.lost_write_holders(&case.steps).is_some());
    let loses = |case: &&FailureCase<'_>| after.lost_write_holders(&case.steps).is_some();
    cases.iter().find(|case| {
        !loses(case) || after.describe_loss_window(&case.steps) != before.describe_loss_window(&case.steps)
    })?;
    let gain = match cases.iter().find(loses) {
        Some(case) => {
            words!("Writes can still be lost, for example after losing {lost}.", lost = case.name())
        }
        None => words!("This prevents the data loss shown in the table."),
    };
    Some(Advice { text: words!("Set {settings}. {effect} {gain}", settings, effect, gain), cluster })
}

/// Returns the row that best illustrates a lost write. Prefers a row in which the primary is isolated, and
/// otherwise takes the first row that loses a write.
pub(in crate::survive) fn example_data_loss_row(rows: &[FailureTableRow]) -> Option<&FailureTableRow> {
    let mut losing = rows.iter().filter(|row| row.loses_writes == Answer::Yes);
    losing.clone().find(|row| row.steps.iter().any(FailureStep::isolates_node)).or_else(|| losing.next())
}

/// Describes whether any failure in the table loses an acknowledged write, and how.
pub(super) fn summarise_data_loss(analysis: &ClusterAnalysis<'_>, rows: &[FailureTableRow]) -> LocalizedText {
    if let Some(FailureTableRow { lost, data_why: why, .. }) = example_data_loss_row(rows) {
        return words!("Acknowledged writes can be lost if you lose {lost}. {why}", lost = *lost, why = *why);
    }
    let no_loss = words!(
        "No failure in the table loses an acknowledged write, unless you force a recovery or all copies are destroyed."
    );
    match rows.iter().fold(0, |all, row| all | analysis.durability_assumptions(&row.steps)) {
        0 => analysis.rule.durability_caveat().unwrap_or(no_loss),
        _ => words!("Quorate cannot rule out the loss of acknowledged writes."),
    }
}
