//! Summarises what the rows of a table mean for acknowledged writes.

use super::review::Case;
use super::rows::Unit;
use super::{Advice, Row, review};
use crate::scenario::{Words, words};
use crate::survive::model::analysis::Analysis;
use crate::survive::model::durability::Remedy;
use crate::survive::model::{Answer, Step, phrases};
use serde_json::Value;

/// "name to value", as part of an instruction.
pub(super) fn setting(name: &str, value: &Value) -> Words {
    let shown = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    words!("{name} to {shown}", name, shown)
}

/// The system's remedy for lost writes, if it prevents or limits the loss in at least one case.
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

/// The row that shows best how a write is lost: that of a primary that is cut off, or else the first.
pub(in crate::survive) fn first_loss(rows: &[Row]) -> Option<&Row> {
    let mut losing = rows.iter().filter(|row| row.loses_writes == Answer::Yes);
    losing.clone().find(|row| row.steps.iter().any(Step::isolates)).or_else(|| losing.next())
}

/// Whether any row loses an acknowledged write, and how.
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
