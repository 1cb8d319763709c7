//! The words for timing settings and their changes.

use crate::model::{Lang, NodeId, Span, SpanRange, said};
use crate::sim::{SettingsChange, SimulatedRun};

/// Formats a duration or a range exactly, such as "150 to 300 ms" or "1.65 s".
pub(crate) fn durations(SpanRange { least, most }: SpanRange, lang: Lang) -> String {
    let (per_unit, unit) = if least < Span::ms(1_000) { (1e3, "ms") } else { (1e6, "s") };
    let [from, to] = [least, most].map(|span| span.0 as f64 / per_unit);
    let amount = if least == most { from.to_string() } else { said!(lang, "{from} to {to}", from, to) };
    format!("{amount} {unit}")
}

/// Lists what the change with this index sets, such as "Heartbeat 500 ms".
#[must_use]
pub fn describe_settings_change(run: &dyn SimulatedRun, index: usize, lang: Lang) -> String {
    let plan = run.plan();
    let Some(change) = plan.settings_changes.get(index) else { return String::new() };
    let values = change.values.iter().filter_map(|(id, value)| {
        let name = run.spec().settings.iter().find(|setting| setting.id == *id)?.name;
        Some(said!(lang, "{name} {value}", name, value = durations(value.durations()?, lang)))
    });
    let before = SettingsChange::priorities_at(&plan.settings_changes[..index], change.at)
        .unwrap_or(&plan.topology.priorities);
    let priorities = NodeId::all(plan.rule.nodes()).filter_map(|node| {
        let [old, priority] =
            [before, change.priorities.as_deref()?].map(|all| plan.topology.priority_among(all, node));
        (old != priority).then(|| said!(lang, "priority {priority} for {node}", priority, node))
    });
    Some(Vec::from_iter(values.chain(priorities)).join(lang.marks().comma))
        .filter(|text| !text.is_empty())
        .unwrap_or_else(|| said!(lang, "the same priorities"))
}
