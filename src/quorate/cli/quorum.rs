//! `quorate quorum`: analyses quorum systems, which are given one per line or taken from a scenario.

use super::progress::with_progress;
use super::readable::{self, OutputFormatArgs};
use super::recognise::InputFileKind;
use super::{CliError, EXIT_BAD_INPUT, input, print_diagnostic, source};
use crate::ask;
use crate::model::{Lang, NodeId, Rule, said};
use crate::quorum::spec::RuleQuery;
use crate::scenario::{self, Scenario};
use serde::de::IgnoredAny;
use serde_json::{Deserializer, Map, Value, json};
use std::io::Write;
use std::path::{Path, PathBuf};

/// The help text that describes the input format.
pub(crate) const HELP: &str = r#"Systems:
  {"threshold": {"n": 5, "r": 3, "w": 3}}             any 3 of 5 nodes to read, any 3 to write
  {"weighted": {"votes": [2, 1, 1], "r": 2, "w": 3}}  2 votes to read, 3 to write
  {"expr": "reads=a*b+c*d writes=dual"}               any rule: * is AND, + is OR; also
                                                      choose(2, a, b, c), majority(a, b, c)
  {"majority": {"n": 5}}                              more than half of the nodes
  {"grid": {"rows": 3, "columns": 4}}                 read a row, write one node of each row
  {"tree": {"levels": 3}}                             a path from the root to a leaf; paths
                                                      from both children can replace a node
  {"hierarchy": {"branches": [3, 3]}}                 a majority in a majority of the groups
  {"wall": {"rows": [1, 2, 3]}}                       a row, and one node of each row below
  {"wheel": {"n": 6}}                                 the hub and another node, or all others
  {"plane": {"order": 2}}                             a line of the projective plane
  {"sites": {"n": 3}}                                 two of: a majority of the first site, a
                                                      majority of the second, the witness

Threshold, weighted and majority systems can have up to 1,000 nodes, and other systems up to 101. Votes can be as large as 2^60. Write votes and thresholds in plain digits, preferably as strings above 2^53. Results are never estimated. If a field is too expensive to compute, it is listed under "left_out" with the reason.

In "expr", the default rule is "dual". For writes, it means all sets that overlap every read quorum, and vice versa.

Optional fields alongside the system:
  "node_params": {"a": {"read_capacity": 4000, "write_capacity": 1000, "latency_ms": 20}}
  "strategy": {"reads": 0.9, "least": "latency", "most": {"load": 0.0005}, "failures": 1}

A strategy specifies how often to use each quorum, given the fraction of reads in "reads". It minimises the metric in "least" (load, network or latency) and keeps the other metrics within the limits in "most". It always contacts enough nodes to tolerate the number of failures in "failures"."#;

/// Analyses every quorum system in `files`, or on standard input if there are none. Invalid input is reported and
/// skipped.
pub(crate) fn analyse_files(
    files: &[PathBuf],
    output: OutputFormatArgs,
    lang: Lang,
    out: &mut impl Write,
) -> Result<u8, CliError> {
    if files.is_empty() {
        return analyse_file(Path::new("-"), output, lang, out);
    }
    let mut code = 0;
    for path in files {
        code = code.max(report_input_error(analyse_file(path, output, lang, out))?);
    }
    Ok(code)
}

/// Prints an input error and converts it to an exit code, so that the remaining inputs can still be processed.
pub(crate) fn report_input_error(answered: Result<u8, CliError>) -> Result<u8, CliError> {
    match answered {
        Err(failure @ CliError::Input(_)) => {
            print_diagnostic(&failure);
            Ok(EXIT_BAD_INPUT)
        }
        other => other,
    }
}

fn analyse_file(
    path: &Path,
    output: OutputFormatArgs,
    lang: Lang,
    out: &mut impl Write,
) -> Result<u8, CliError> {
    if let Some(word) = path.to_str().filter(|word| *word != "-" && !path.exists()) {
        return analyse_scenario(source::display_name(word), &source::read(word, lang)?.0, output, lang, out);
    }
    // Concatenated files may contain several byte order marks.
    let (name, text) = (
        input::display_name(path),
        input::read_with_size_limit(path, input::LIST_MAX_MB, lang)?.replace("\n\u{feff}", "\n"),
    );
    if !has_valid_query(&scenario::strip_code_fence(&text)) {
        match (scenario::from_json(&text), InputFileKind::detect(path, &text)) {
            (Ok(scenario), _) => return analyse_scenario(&name, &scenario, output, lang, out),
            (Err(refusal), Some(InputFileKind::Scenario)) => {
                return Err(CliError::invalid_scenario(&name, &refusal, lang));
            }
            (Err(_), None | Some(InputFileKind::QuorumSystem)) => {}
            (Err(_), Some(other)) => return Err(other.wrong_subcommand_error(&name, lang)),
        }
    }
    let text = scenario::strip_code_fence(&text);
    let (mut code, mut rest, mut number) = (0, &*text, 1);
    while !rest.is_empty() {
        let (query, after) = rest.split_at(first_query_len(rest));
        if !query.trim().is_empty() {
            let analysing = |seconds| {
                said!(lang, "{name}:{number}: analysing ({seconds} s elapsed)", name, number, seconds)
            };
            match with_progress(analysing, || analyse_query(query.trim())) {
                Ok((answer, ignored)) => {
                    output.print(&answer, readable::format_quorum_result, lang, out)?;
                    if !ignored.is_empty() {
                        let fields = format!("`{}`", ignored.join("`, `"));
                        print_diagnostic(&said!(
                            lang,
                            "{name}:{number}: warning: ignoring unknown fields: {fields}",
                            name,
                            number,
                            fields
                        ));
                    }
                }
                Err(error) => {
                    print_diagnostic(&format!("{name}:{number}: {error}"));
                    code = EXIT_BAD_INPUT;
                }
            }
        }
        number += query.matches('\n').count();
        rest = after;
    }
    Ok(code)
}

/// Returns whether `text` contains at least one valid quorum query.
fn has_valid_query(mut text: &str) -> bool {
    while !text.is_empty() {
        let (query, rest) = text.split_at(first_query_len(text));
        if ask::parse_quorum_query(query.trim()).is_ok() {
            return true;
        }
        text = rest;
    }
    false
}

/// Analyses a scenario's quorums. Prints one result for each pair of protocol phases whose quorums must overlap, in
/// each group of nodes that has its own quorums.
fn analyse_scenario(
    name: &str,
    scenario: &Scenario,
    output: OutputFormatArgs,
    lang: Lang,
    out: &mut impl Write,
) -> Result<u8, CliError> {
    source::print_warnings(name, scenario, lang);
    if let Some(why) = crate::survive::reason_not_simulated(scenario) {
        return Err(CliError::Input(format!("{name}: {}", why.get(lang))));
    } else if scenario.has_per_key_replicas() {
        return Err(CliError::Input(said!(
            lang,
            "{name}: each key has its own replicas and quorums. To analyse them, describe them as a \
             `threshold` or `weighted` system.",
            name
        )));
    }
    let (spec, names) = (scenario.spec(), scenario.names(lang));
    let Some(last) = spec.phases.len().checked_sub(1) else {
        return Err(CliError::Input(said!(
            lang,
            "{name}: this protocol has no fixed quorums to analyse.",
            name
        )));
    };
    let mut pairs: Vec<_> = spec.must_meet.iter().map(|pair| [pair.a, pair.b]).collect();
    pairs.sort_by_key(|[read, write]| read == write);
    if pairs.is_empty() {
        // If the protocol guarantees no overlap, treat its first phase as the read and its last phase as the write.
        pairs.push([0, last]);
    }
    for rule in scenario.rules() {
        let nodes: Vec<_> = (0..rule.nodes()).map(|place| names.of(NodeId::at(place))).collect();
        for pair in &pairs {
            let analysing = |seconds| said!(lang, "{name}: analysing ({seconds} s elapsed)", name, seconds);
            let mut answer = with_progress(analysing, || analyse_phase_pair(&rule, *pair, &nodes))
                .map_err(|why| CliError::Input(format!("{name}: {why}")))?;
            answer["id"] = name.into();
            answer["phases"] = json!({ "read": spec.phases[pair[0]].id, "write": spec.phases[pair[1]].id });
            output.print(&answer, readable::format_quorum_result, lang, out)?;
        }
    }
    out.flush()?;
    if !scenario.changes.is_empty() {
        print_diagnostic(&said!(
            lang,
            "{name}: warning: only the initial quorums are analysed. The scenario's `changes` are ignored.",
            name
        ));
    }
    if spec.must_meet.is_empty() {
        print_diagnostic(&said!(
            lang,
            "{name}: warning: this protocol does not guarantee that these quorums overlap.",
            name
        ));
    }
    if scenario.settings.flaws().next().is_some() {
        print_diagnostic(&said!(
            lang,
            "{name}: warning: a flaw is enabled, so the run may use different quorums from those shown \
             here.",
            name
        ));
    }
    if spec.byzantine.is_some() {
        print_diagnostic(&said!(
            lang,
            "{name}: warning: with Byzantine nodes, quorums must also overlap in an honest node. This \
             analysis does not check that.",
            name
        ));
    }
    Ok(0)
}

/// Analyses two protocol phases of a quorum rule. `pair` holds the indices of the phases to treat as the read and
/// the write.
fn analyse_phase_pair(
    rule: &Rule,
    pair: [usize; 2],
    nodes: &[String],
) -> Result<Value, crate::quorum::QuorumAnalysisError> {
    let others = pair.map(|phase| rule.phase_expr(phase).cloned());
    let is_mixed = others[0].is_some() != others[1].is_some();
    let rule = Rule::new(rule.weights(), &pair.map(|phase| rule.threshold(phase).0)).with(others.into());
    let mut answer =
        RuleQuery { asked: Map::new(), rule, nodes: nodes.to_vec(), costs: None, wish: None }.report()?;
    if is_mixed && let Some(fields) = answer.as_object_mut() {
        // Vote thresholds are meaningless for a phase that has a custom quorum expression.
        fields.retain(|field, _| !matches!(field.as_str(), "r" | "w") && !field.ends_with("rule_holds"));
    }
    Ok(answer)
}

/// Parses and analyses one JSON description of a quorum system. Returns the analysis and the names of the unknown
/// fields that were ignored.
fn analyse_query(query: &str) -> Result<(Value, Vec<String>), Box<dyn std::error::Error>> {
    let (row, ignored) = ask::parse_quorum_query(query)?;
    Ok((row.report()?, ignored))
}

/// Returns the length in bytes of the first query or blank line, up to the end of a line. A query may span several
/// indented lines. A malformed query ends where the next object starts.
fn first_query_len(text: &str) -> usize {
    let first = text.split_inclusive('\n').next().unwrap_or_default();
    if first.trim().is_empty() {
        return first.len();
    }
    let mut values = Deserializer::from_str(text).into_iter::<IgnoredAny>();
    if let Some(Ok(_)) = values.next() {
        let end = values.byte_offset();
        return end + text[end..].split_inclusive('\n').next().map_or(0, str::len);
    }
    let indent = |line: &str| line.len() - line.trim_start().len();
    let goes_on = |line: &&str| !line.trim_start().starts_with('{') || indent(line) > indent(first);
    first.len() + text.split_inclusive('\n').skip(1).take_while(goes_on).map(str::len).sum::<usize>()
}
