//! The words for timing settings and their changes.

use crate::model::{DEFAULT_PRIORITY, Lang, NodeId, Span, SpanRange, Spec, said};
use crate::sim::SettingsChange;

/// Formats a duration or a range exactly, such as "150 to 300 ms" or "1.65 s".
pub(crate) fn durations(SpanRange { least, most }: SpanRange, lang: Lang) -> String {
    let per_unit = if least < Span::ms(1_000) { 1e3 } else { 1e6 };
    let [from, to] = [least, most].map(|span| span.0 as f64 / per_unit);
    let amount = if least == most { from.to_string() } else { said!(lang, "{from} to {to}", from, to) };
    if per_unit == 1e3 {
        said!(lang, "{ms} ms", ms = amount)
    } else {
        said!(lang, "{seconds} s", seconds = amount)
    }
}

/// Lists what a change sets, such as "Heartbeat 500 ms".
#[must_use]
pub fn describe_settings_change(change: &SettingsChange, spec: &Spec, lang: Lang) -> String {
    let values = change.values.iter().filter_map(|(id, value)| {
        let name = spec.settings.iter().find(|setting| setting.id == *id)?.name.get(lang);
        Some(format!("{name} {}", durations(value.durations()?, lang)))
    });
    let priorities =
        change.priorities.iter().flatten().enumerate().filter(|(_, own)| **own != DEFAULT_PRIORITY);
    let priorities = priorities.map(|(index, priority)| {
        said!(lang, "priority {priority} for {node}", priority, node = NodeId::at(index))
    });
    let is_reset =
        change.priorities.as_ref().is_some_and(|all| all.iter().all(|own| *own == DEFAULT_PRIORITY));
    let parts = values.chain(priorities).chain(is_reset.then(|| said!(lang, "equal priorities")));
    Vec::from_iter(parts).join(lang.marks().comma)
}
