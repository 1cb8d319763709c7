//! Summarises whether the failures in the table can lose acknowledged writes, and which settings would prevent that.

use super::review::Case;
use super::rows::Unit;
use super::{Advice, Row, review};
use crate::scenario::{Words, words};
use crate::survive::model::analysis::Analysis;
use crate::survive::model::durability::Remedy;
use crate::survive::model::{Answer, Step, phrases};
use serde_json::Value;

/// Formats an option as "name to value", to complete an instruction that starts with "Set".
pub(super) fn setting(name: &str, value: &Value) -> Words {
    let shown = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    words!("{name} to {shown}", name, shown)
}

/// Returns the system's recommended settings against lost writes, if they prevent or limit the loss in at least one
/// case.
pub(super) fn advice(analysis: &Analysis<'_>, units: &[Unit], rows: &[Row]) -> Option<Advice> {
    let before = &analysis.rule;
    let Remedy { options, effect } =
        first_loss(rows).and(before.remedy()).filter(|remedy| !remedy.options.is_empty())?;
    let settings = phrases::all_of(options.iter().map(|(name, value)| setting(name, value)).collect());
    let cluster = options
        .into_iter()
        .fold(analysis.cluster.clone(), |own, (name, value)| own.with_option_everywhere(name, value));
    let (after, mut cases) = (cluster.checked_rule().ok()?, review::cases(units, rows));
    cases.retain(|case| before.sole_holders(&case.steps).is_some());
    let loses = |case: &&Case<'_>| after.sole_holders(&case.steps).is_some();
    cases.iter().find(|case| !loses(case) || after.window(&case.steps) != before.window(&case.steps))?;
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
pub(in crate::survive) fn first_loss(rows: &[Row]) -> Option<&Row> {
    let mut losing = rows.iter().filter(|row| row.loses_writes == Answer::Yes);
    losing.clone().find(|row| row.steps.iter().any(Step::isolates)).or_else(|| losing.next())
}

/// Describes whether any failure in the table loses an acknowledged write, and how.
pub(super) fn sentence(analysis: &Analysis<'_>, rows: &[Row]) -> Words {
    if let Some(Row { lost, data_why: why, .. }) = first_loss(rows) {
        return words!("Acknowledged writes can be lost if you lose {lost}. {why}", lost = *lost, why = *why);
    }
    let no_loss = words!(
        "No failure in the table loses an acknowledged write, unless you force a recovery or all copies are destroyed."
    );
    match rows.iter().fold(0, |all, row| all | analysis.data_doubts(&row.steps)) {
        0 => analysis.rule.data_caveat().unwrap_or(no_loss),
        _ => words!("Quorate cannot rule out the loss of acknowledged writes."),
    }
}
