//! Formats the JSON results of subcommands as human-readable text for a terminal.

use crate::model::{Lang, Text, said};
use crate::verdict::Judgement;
use clap::Args;
use serde_json::{Value, json};
use std::io::{self, IsTerminal, Write};

/// The maximum number of items, such as nodes or quorums, to print from a list.
const LISTED_ITEMS_MAX: usize = 12;

/// A function that formats a JSON result as lines of text.
type ResultFormatter = fn(&Value, Lang) -> Vec<String>;

/// The choice between JSON and sentences.
#[derive(Args, Clone, Copy)]
pub(crate) struct OutputFormatArgs {
    /// Print JSON even in a terminal. Output to a pipe or a file is always JSON.
    #[arg(long)]
    json: bool,
}

impl OutputFormatArgs {
    pub(super) fn print(
        self,
        result: &Value,
        formatter: ResultFormatter,
        lang: Lang,
        out: &mut impl Write,
    ) -> io::Result<()> {
        if self.json || !io::stdout().is_terminal() {
            return writeln!(out, "{result}");
        }
        writeln!(out, "{}", formatter(result, lang).join("\n"))?;
        out.flush()
    }
}

/// Formats a JSON value, omitting the quotation marks around a string.
fn format_value(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

fn array_items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

/// Joins the first items of a JSON array with commas, adding an ellipsis if there are more.
fn format_list(list: &Value, each: fn(&Value) -> String) -> String {
    let more = (array_items(list).len() > LISTED_ITEMS_MAX).then(|| "…".to_owned());
    array_items(list).iter().take(LISTED_ITEMS_MAX).map(each).chain(more).collect::<Vec<_>>().join(", ")
}

fn format_node_set(nodes: &Value) -> String {
    format!("{{{}}}", format_list(nodes, format_value))
}

fn indented(lines: impl IntoIterator<Item = String>) -> impl Iterator<Item = String> {
    lines.into_iter().map(|line| format!("  {line}"))
}

/// Formats the result of `quorate check`.
pub(super) fn format_check_result(result: &Value, lang: Lang) -> Vec<String> {
    let verdict = match result["judgement"].as_str() {
        Some("passed") => said!(lang, "linearizable"),
        Some("failed") => said!(lang, "NOT linearizable"),
        _ => said!(lang, "inconclusive"),
    };
    let [file, model, operations, keys] =
        ["file", "model", "operations", "keys"].map(|name| format_value(&result[name]));
    let mut lines = vec![said!(
        lang,
        "{file}: {verdict} ({model}; operations: {operations}; keys: {keys})",
        file,
        verdict,
        model,
        operations,
        keys
    )];
    let sentences =
        ["sentence", "assumed"].into_iter().filter_map(|name| result[name].as_str().map(str::to_owned));
    let failed =
        Value::from_iter(array_items(&result["failures"]).iter().map(|failure| failure["key"].clone()));
    let keys = (array_items(&failed).len() > 1)
        .then(|| said!(lang, "Non-linearizable keys: {keys}", keys = format_list(&failed, format_value)));
    lines.extend(indented(sentences.chain(keys)));
    lines
}

/// Formats the result of `quorate find`.
pub(super) fn format_find_result(result: &Value, lang: Lang) -> Vec<String> {
    let (found, coverage) = (&result["found"], &result["coverage"]);
    let [tried, seconds] = ["tried", "seconds"].map(|name| format_value(&result[name]));
    let [fired, rules] = ["fired", "rules"].map(|name| format_value(&coverage[name]));
    let mut lines = Vec::new();
    if found.is_null() {
        lines.push(said!(lang, "No counterexample was found. This does not prove that none exists."));
    } else {
        let [property, at, sentence] = ["property", "at", "sentence"].map(|name| format_value(&found[name]));
        lines.push(said!(lang, "{property} is violated at {at} ms: {sentence}", property, at, sentence));
    }
    lines.push(said!(
        lang,
        "Schedules tried: {tried} in {seconds} s. Protocol rules covered: {fired} of {rules}.",
        tried,
        seconds,
        fired,
        rules
    ));
    if found.is_null() && !array_items(&coverage["never"]).is_empty() {
        lines.push(said!(
            lang,
            "Protocol rules not covered: {names}",
            names = format_list(&coverage["never"], format_value)
        ));
    }
    lines.extend(playback_hint(&found["link"], lang));
    lines
}

fn playback_hint(link: &Value, lang: Lang) -> Option<String> {
    Some(format!("{}\n  quorate serve --open \"{}\"", said!(lang, "To watch this run:"), link.as_str()?))
}

/// Formats the result of `quorate explore`.
pub(super) fn format_explore_result(result: &Value, lang: Lang) -> Vec<String> {
    let [distinct, depth, seconds] = ["distinct", "depth", "seconds"].map(|name| format_value(&result[name]));
    let mut lines = vec![
        format_value(&result["message"]),
        said!(lang, "States explored: {distinct} (depth {depth}) in {seconds} s.", distinct, depth, seconds),
    ];
    lines.extend(indented(array_items(&result["properties"]).iter().map(|property| {
        let verdict = match (property["expect"] == "always", property["holds"].as_bool()) {
            (true, Some(true)) => text!("holds"),
            (true, Some(false)) => text!("VIOLATED"),
            (true, None) => text!("not violated so far"),
            (false, Some(true)) => text!("reached"),
            (false, Some(false)) => text!("never reached"),
            (false, None) => text!("not reached so far"),
        };
        said!(lang, "{label}: {value}", label = format_value(&property["name"]), value = verdict.get(lang))
    })));
    let run = array_items(&result["violation"]["run"]);
    if let Some(last) = run.last() {
        lines.push(said!(lang, "Shortest counterexample:"));
        lines.extend(
            (1..)
                .zip(&run[1..])
                .map(|(number, step)| format!("{number:4}. {}", format_value(&step["action"]))),
        );
        lines.push(said!(lang, "Final state: {state}", state = format_value(&last["state"])));
    }
    lines.extend(
        result["odd"].as_str().map(str::to_owned).into_iter().chain(playback_hint(&result["link"], lang)),
    );
    lines
}

/// Formats the result of `quorate quorum`.
pub(super) fn format_quorum_result(result: &Value, lang: Lang) -> Vec<String> {
    let reason = result["reason"].as_str().unwrap_or_default();
    let verdict = match (result["valid"].as_bool(), array_items(&result["witness"])) {
        _ if result["judgement"] == json!(Judgement::NoVerdict) && !reason.is_empty() => {
            said!(lang, "No verdict. {reason}", reason)
        }
        _ if !reason.is_empty() => reason.to_owned(),
        (Some(true), _) => said!(lang, "Every read quorum overlaps every write quorum."),
        (_, [read, write]) => said!(
            lang,
            "The read quorum {read} does NOT overlap the write quorum {write}.",
            read = format_node_set(read),
            write = format_node_set(write)
        ),
        (Some(false), _) => said!(
            lang,
            "There is no read quorum, there is no write quorum, or some read and write quorums do not \
             overlap."
        ),
        (None, _) => said!(lang, "Could not determine whether all quorums overlap."),
    };
    let mut facts = Vec::new();
    let mut add = |label: Text, value: Option<String>| {
        facts.extend(value.map(|value| said!(lang, "{label}: {value}", label = label.get(lang), value)));
    };
    let known = |pointer: &str| result.pointer(pointer).filter(|value| !value.is_null());
    let rounded = |value: &Value| value.as_f64().map(|number| format!("{number:.4}"));
    let yes = |value: &Value| if *value == true { said!(lang, "yes") } else { said!(lang, "no") };
    add(text!("protocol"), known("/protocol").map(format_value));
    add(text!("after the change at (ms)"), known("/at").map(format_value));
    add(text!("read phase"), known("/phases/read").map(format_value));
    add(text!("write phase"), known("/phases/write").map(format_value));
    add(text!("nodes"), Some(array_items(&result["nodes"]).len().to_string()));
    add(text!("write quorums overlap each other"), known("/every_write_meets_every_write").map(yes));
    add(
        text!("minimal read quorums"),
        known("/min_read_quorums").map(|list| format_list(list, format_node_set)),
    );
    add(
        text!("minimal write quorums"),
        known("/min_write_quorums").map(|list| format_list(list, format_node_set)),
    );
    add(text!("smallest read quorum size"), known("/min_read_size").map(format_value));
    add(text!("smallest write quorum size"), known("/min_write_size").map(format_value));
    add(text!("failures tolerated for reads"), known("/read_resilience").map(format_value));
    add(text!("failures tolerated for writes"), known("/write_resilience").map(format_value));
    // Round down, so that an availability below 1 is never shown as 1.
    let down = |share: f64| {
        format!("{:.4}", (share * 1e4 + 1e-9).floor().min(if share < 1.0 { 9999.0 } else { 1e4 }) / 1e4)
    };
    add(
        text!("availability if each node is down 10 % of the time"),
        known("/availability/0.1/both").and_then(Value::as_f64).map(down),
    );
    add(text!("load on the busiest node with 50 % reads"), known("/load/0.5").and_then(rounded));
    add(text!("load with the given access strategy"), known("/strategy/load").and_then(rounded));
    let left_out = result["left_out"].as_object().map(|fields| Value::from_iter(fields.keys().cloned()));
    add(text!("too expensive to compute"), left_out.map(|names| format_list(&names, format_value)));
    facts.push(said!(lang, "Use --json to see all metrics."));
    let head = known("/id").map_or(verdict.clone(), |id| format!("{}: {verdict}", format_value(id)));
    std::iter::once(head).chain(indented(facts)).collect()
}
