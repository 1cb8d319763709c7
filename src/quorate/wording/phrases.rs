//! Formats lists and durations, and converts between clauses and sentences.

use crate::explain::LISTED_MAX;
use crate::model::{Lang, NodeId, NodeSet, Span, Text, Value, join_with_and, said};
use crate::verdict::link_ends;

/// The most nodes that the description of a link fault names.
const ENDPOINTS_MAX: usize = 6;
/// The most nodes that any other sentence names.
const NAMED_NODES_MAX: usize = 7;

pub(crate) fn capitalised(mut text: String) -> String {
    text.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
    text
}

/// Turns a clause into a sentence.
pub(crate) fn sentence(clause: String, lang: Lang) -> String {
    capitalised(clause) + lang.marks().stop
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

/// Lists nodes within a sentence: `S1, S2 and S3`. The end of a long list is only counted.
#[must_use]
pub fn listed_with_and(nodes: NodeSet, lang: Lang) -> String {
    let mut names = Vec::from_iter(nodes.iter().map(|node| node.to_string()));
    if names.len() > NAMED_NODES_MAX {
        let count = names.drain(LISTED_MAX..).count();
        names.push(said!(lang, "{count} more", count));
    }
    join_with_and(&names, lang)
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

/// Qualifies a list of receivers if the nodes in `both` are senders too, because a node can always reach itself.
pub(super) fn other_receivers(nodes: String, both: NodeSet, lang: Lang) -> String {
    if both.is_empty() { nodes } else { said!(lang, "the other nodes among {nodes}", nodes) }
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
    let (from, to) = link_ends(from, to);
    (who(from), other_receivers(who(to), from.and(to), lang))
}

/// Translates the prose in the source of a protocol rule. Authors, titles and the names of a paper's parts stay as they are.
pub(crate) fn source(cite: &str, lang: Lang) -> String {
    const PROSE: [Text; 14] = [
        text!("against"),
        text!("after"),
        text!("left out of Raft"),
        text!("as corrected in 2015"),
        text!("log shipping"),
        text!("dissertation"),
        text!("manual"),
        text!("switching sources"),
        text!("semisynchronous replication"),
        text!("(broken)"),
        text!("(membership)"),
        text!("(voting power)"),
        text!("(lazy replication)"),
        text!("write-ahead log"),
    ];
    PROSE.iter().fold(cite.to_owned(), |cite, prose| cite.replace(prose.en, prose.get(lang)))
}
