//! `quorate quorum`: analyses quorum systems, which are given one per line or taken from a scenario.

use super::progress::with_progress;
use super::readable::{self, OutputFormatArgs};
use super::recognise::InputFileKind;
use super::{CliError, EXIT_BAD_INPUT, input, print_diagnostic, scenario_quorums, source};
use crate::ask;
use crate::model::{Lang, said};
use crate::scenario::{self, Scenario};
use crate::verdict::Judgement;
use serde::de::IgnoredAny;
use serde_json::Deserializer;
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
    if !has_valid_query(&scenario::standard_json(&text)) {
        match (scenario::from_json(&text), InputFileKind::detect(path, &text)) {
            (Ok(scenario), _) => return analyse_scenario(&name, &scenario, output, lang, out),
            (Err(refusal), Some(InputFileKind::Scenario)) => {
                return Err(CliError::invalid_scenario(&name, &refusal, lang));
            }
            (Err(_), None | Some(InputFileKind::QuorumSystem)) => {}
            (Err(_), Some(other)) => return Err(other.wrong_subcommand_error(&name, lang)),
        }
    }
    let text = scenario::standard_json(&text);
    if text.trim().is_empty() {
        return Err(CliError::Input(said!(lang, "{name}: there is no quorum system to analyse.", name)));
    }
    let (mut code, mut rest, mut number) = (0, &*text, 1);
    while !rest.is_empty() {
        let (query, after) = rest.split_at(first_query_len(rest));
        if !query.trim().is_empty() {
            let analysing = |seconds| {
                said!(lang, "{name}:{number}: analysing ({seconds} s elapsed)", name, number, seconds)
            };
            match with_progress(analysing, || ask::quorum(query.trim())) {
                Ok(answer) => {
                    output.print(&answer, readable::format_quorum_result, lang, out)?;
                    code = code.max(ask::judge_quorum_report(&answer).exit_code());
                }
                Err(error) => {
                    print_diagnostic(&format!("{name}:{number}: {}", error.sentence));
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

/// Analyses a scenario's quorums, and prints the results.
fn analyse_scenario(
    name: &str,
    scenario: &Scenario,
    output: OutputFormatArgs,
    lang: Lang,
    out: &mut impl Write,
) -> Result<u8, CliError> {
    source::print_warnings(name, scenario, lang);
    let mut overall = Judgement::Passed;
    for scenario in std::iter::once(scenario).chain(&scenario.swapped()) {
        let analysing = |seconds| said!(lang, "{name}: analysing ({seconds} s elapsed)", name, seconds);
        let results = with_progress(analysing, || scenario_quorums::analyse(scenario, lang))
            .map_err(|why| CliError::Input(format!("{name}: {why}")))?;
        for (judgement, mut answer) in results {
            answer["id"] = name.into();
            output.print(&answer, readable::format_quorum_result, lang, out)?;
            overall = overall.max(judgement);
        }
    }
    Ok(overall.exit_code())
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
