//! Formats lists and durations, and converts between clauses and sentences.

use crate::explain::LISTED_MAX;
use crate::model::{Lang, NodeId, NodeSet, Span, Value, join_with_and, said};

/// The most nodes that the description of a link fault names.
const ENDPOINTS_MAX: usize = 6;

/// Turns a clause into a sentence.
pub(crate) fn sentence(mut clause: String, lang: Lang) -> String {
    clause.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
    clause + lang.marks().stop
}

/// Turns a sentence into a clause. A sentence that starts with a node ID or an abbreviation keeps its capital.
pub(crate) fn as_clause(sentence: &str) -> String {
    let mut clause = sentence.trim_end_matches(['.', '。']).to_owned();
    if clause.chars().nth(1).is_some_and(|second| second.is_ascii_lowercase() || second == ' ') {
        clause.get_mut(..1).into_iter().for_each(str::make_ascii_lowercase);
    }
    clause
}

pub(crate) fn join_clauses(clauses: &[String], lang: Lang) -> String {
    match clauses.split_last() {
        Some((last, others @ [_, ..])) => {
            said!(lang, "{others}, and {last}", others = others.join(lang.marks().comma), last)
        }
        _ => clauses.concat(),
    }
}

/// The first sentence of a text.
#[must_use]
pub fn first_sentence(text: &str) -> &str {
    let latin = text.find(". ").map(|end| end + 1);
    let chinese = text.find('。').map(|end| end + '。'.len_utf8());
    let end = [latin, chinese].into_iter().flatten().min().unwrap_or(text.len());
    text.get(..end).unwrap_or(text)
}

/// Lists at most `most` values in quotation marks.
pub(crate) fn values(values: &[Value], most: usize, lang: Lang) -> String {
    list(values.iter().map(|value| format!("“{value}”")), lang.marks().list, most)
}

fn list(mut items: impl Iterator<Item = String>, separator: &str, most: usize) -> String {
    let mut listed: Vec<String> = items.by_ref().take(most).collect();
    listed.extend(items.next().map(|_| "…".to_owned()));
    listed.join(separator)
}

pub(crate) fn listed(nodes: NodeSet, lang: Lang) -> String {
    list(nodes.iter().map(|node| node.to_string()), lang.marks().list, LISTED_MAX)
}

/// Lists nodes within a sentence: `S1, S2 and S3`. A list that is truncated has no “and”.
#[must_use]
pub fn listed_with_and(nodes: NodeSet, lang: Lang) -> String {
    if nodes.len() > LISTED_MAX {
        return listed(nodes, lang);
    }
    join_with_and(&nodes.iter().map(|node| node.to_string()).collect::<Vec<_>>(), lang)
}

/// Formats successive leaders or lock holders, as in `S1 → S3`.
pub(super) fn sequence(nodes: &[NodeId]) -> String {
    list(nodes.iter().map(NodeId::to_string), " → ", LISTED_MAX)
}

/// Rounds a duration to the nearest millisecond.
pub(crate) fn ms(span: Span) -> u64 {
    (span.0 + 500) / 1_000
}

/// Formats a duration in milliseconds, seconds, minutes or hours, rounding up.
pub(crate) fn duration(span: Span, lang: Lang) -> String {
    match span.0.div_ceil(1_000) {
        ms @ 0..10_000 => said!(lang, "{ms} ms", ms),
        ms @ 10_000..120_000 => said!(lang, "{seconds} s", seconds = ms.div_ceil(1_000)),
        ms @ 120_000..7_200_000 => said!(lang, "{minutes} minutes", minutes = ms.div_ceil(60_000)),
        ms => said!(lang, "{hours} hours", hours = ms.div_ceil(3_600_000)),
    }
}

/// A set of nodes: `{S4, S5}`, or only their number if there are more than six.
pub(super) fn node_set_or_count(set: NodeSet, lang: Lang) -> String {
    match set.len() {
        0..=ENDPOINTS_MAX => set.to_string(),
        count => said!(lang, "{count} nodes", count),
    }
}

/// Returns the receivers affected by a link fault. A sole sender is excluded, because a node can always reach itself.
pub(super) fn affected_receivers(from: NodeSet, to: NodeSet) -> NodeSet {
    if from.len() == 1 { to.minus(from) } else { to }
}

/// Formats senders and receivers for use in a sentence, such as `S1` and `S3, S4 and S5`. A set of more than six
/// nodes is shown as a count.
#[must_use]
pub(crate) fn senders_and_receivers(from: NodeSet, to: NodeSet, lang: Lang) -> (String, String) {
    let who = |set: NodeSet| {
        if set.len() <= ENDPOINTS_MAX {
            join_with_and(&Vec::from_iter(set.iter().map(|node| node.to_string())), lang)
        } else {
            node_set_or_count(set, lang)
        }
    };
    (who(from), who(affected_receivers(from, to)))
}
