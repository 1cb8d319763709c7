//! Checks the history of a `quorate exec` run and prints the verdict.

use super::ExecArgs;
use super::config::ExecConfig;
use super::recorder::OPERATIONS_MAX;
use super::wire::{Completion, RegisterOperation};
use super::workload::WorkloadDetector;
use crate::ask;
use crate::cli::progress::with_progress;
use crate::cli::{CliError, print_diagnostic, readable};
use crate::history::{self, Findings, History};
use crate::model::{Lang, NodeId, said};
use crate::scenario::LocalizedText;
use crate::verdict::Judgement;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::io::Write;

/// The results collected after the nodes have stopped.
pub(super) struct ExecResult {
    /// The recording, or `None` if the nodes never finished initialising.
    pub recording: Option<String>,
    pub operation_counts: OperationCounts,
    pub workload: WorkloadDetector,
    /// The number of faults that have begun.
    pub faults_started: usize,
    /// Whether requests or faults were left out because the run reached its limit of operations.
    pub is_cut_short: bool,
    /// The node whose misbehaviour aborted the run, the error message, and the node's last lines of output.
    pub misbehaviour: Option<(NodeId, String, String)>,
    pub warnings: Vec<String>,
}

/// The number of client operations with each outcome.
#[derive(Default)]
pub(super) struct OperationCounts {
    pub succeeded: u64,
    failed: u64,
    unknown: u64,
    /// For each kind of operation that was tried, whether one succeeded.
    has_succeeded_by_kind: BTreeMap<&'static str, bool>,
}

impl OperationCounts {
    pub(crate) fn record(&mut self, call: RegisterOperation, completion: &Completion) {
        *self.has_succeeded_by_kind.entry(call.name()).or_default() |=
            matches!(completion, Completion::Ok(_));
        match completion {
            Completion::Ok(_) => self.succeeded += 1,
            Completion::CasMismatch | Completion::Fail => self.failed += 1,
            Completion::Unknown => self.unknown += 1,
        }
    }

    /// Returns a message if so few operations succeeded that a linearizable history would prove nothing.
    fn inconclusive_reason(&self, lang: Lang) -> Option<String> {
        if self.succeeded == 0 {
            return Some(said!(
                lang,
                "No operation succeeded, so the run is inconclusive. If the nodes need time to elect a \
                 leader, use --warm-up."
            ));
        }
        let has_always_failed = |kind: &&str| self.has_succeeded_by_kind.get(kind) == Some(&false);
        let kind = ["read", "write"].into_iter().find(has_always_failed)?;
        Some(said!(lang, "No `{kind}` operation succeeded, so the run is inconclusive.", kind))
    }
}

/// Explains why the run cannot count as a pass and lists likely causes, or returns `None` if it can.
fn explain_inconclusive_run(run: &ExecResult, conditions: &ExecConfig, lang: Lang) -> Option<String> {
    if let Some(mismatch) = run.workload.mismatch_message(lang) {
        return Some(mismatch);
    }
    let mut sentences = Vec::new();
    if let Some((_, sentence, _)) = &run.misbehaviour {
        sentences.push(sentence.clone());
    } else if let Some(reason) = run.operation_counts.inconclusive_reason(lang) {
        sentences.push(reason);
    } else {
        return run.is_cut_short.then(|| {
            said!(
                lang,
                "The run ended early at the limit of {OPERATIONS_MAX} operations, so it is inconclusive. \
                 Lower --rate, or make the run shorter.",
                OPERATIONS_MAX
            )
        });
    }
    if !run.operation_counts.has_succeeded_by_kind.is_empty() {
        sentences.extend(run.workload.wrong_workload_hint(lang));
    }
    // A program that uses its node number as a zero-based index fails only on the last node.
    let may_lack_n0 = match &run.misbehaviour {
        Some((node, ..)) => node.index() + conditions.roster.first_node_number == conditions.roster.size,
        None => run.operation_counts.succeeded == 0 && !run.operation_counts.has_succeeded_by_kind.is_empty(),
    };
    if may_lack_n0 && conditions.roster.first_node_number > 0 {
        sentences.push(said!(lang, "If the program expects a node named n0, use --node-count."));
    }
    Some(sentences.join("\n  "))
}

/// Prints the warnings and the verdict, and returns the judgement.
pub(super) fn print_verdict(
    run: &ExecResult,
    conditions: &ExecConfig,
    options: &ExecArgs,
    lang: Lang,
    out: &mut impl Write,
) -> Result<Judgement, CliError> {
    run.warnings.iter().for_each(|warning| print_diagnostic(warning));
    let (tally, name) = (&run.operation_counts, options.recording_path().display().to_string());
    let doubt = explain_inconclusive_run(run, conditions, lang);
    let print_doubt = |doubt: &String| {
        let last_lines = run.misbehaviour.as_ref().map_or("", |(.., last_lines)| last_lines);
        print_diagnostic(&format!("{doubt}{last_lines}"));
    };
    let Some(recording) = run.recording.as_ref().filter(|_| !tally.has_succeeded_by_kind.is_empty()) else {
        doubt.inspect(print_doubt);
        return Ok(Judgement::NoVerdict);
    };
    let (history, mut findings) = check_recording(recording, &name, lang)?;
    // If nothing was stored, `read` may belong to a different workload, so its result does not prove a violation.
    let is_violated = findings.judgement() == Judgement::Failed && run.workload.has_stored_value;
    let is_untested = doubt.is_none() && findings.doubt.is_some();
    if let Some(doubt) = doubt.filter(|_| !is_violated || run.misbehaviour.is_some()).inspect(print_doubt)
        && !is_violated
    {
        let doubt = LocalizedText::only(lang, doubt.replace("\n  ", lang.marks().space));
        findings = Findings::withheld(findings.checked, doubt);
    }
    let (mut answer, judgement) = (ask::findings(&history, &findings, lang), findings.judgement());
    // Nothing is assumed, because all keys are known to start empty.
    answer.as_object_mut().and_then(|fields| fields.remove("assumed"));
    answer["file"] = name.into();
    answer["faults"] = run.faults_started.into();
    answer["outcomes"] =
        json!({ "succeeded": tally.succeeded, "failed": tally.failed, "unknown": tally.unknown });
    options.output.print(&answer, format_report, lang, out)?;
    out.flush()?;
    if is_untested || judgement == Judgement::Failed && run.misbehaviour.is_none() {
        run.workload.wrong_workload_hint(lang).inspect(|suspicion| print_diagnostic(suspicion));
    }
    let network = &conditions.plan.network;
    let was_fault_free = run.faults_started == 0 && network.loss_ppm == 0 && network.duplicate_ppm == 0;
    if was_fault_free && judgement == Judgement::Passed && conditions.roster.size > 1 {
        print_diagnostic(&said!(
            lang,
            "this run had no faults. Many bugs appear only when faults occur, so try --nemesis partition."
        ));
    } else if was_fault_free && judgement != Judgement::NoVerdict {
        print_diagnostic(&said!(lang, "this run had no faults."));
    }
    Ok(judgement)
}

/// Checks the recording for linearizability, as `quorate check` does.
fn check_recording(recording: &str, name: &str, lang: Lang) -> Result<(History, Findings), CliError> {
    let history = history::read_with(recording.as_bytes(), &history::Options::default())
        .map_err(|error| CliError::Input(format!("{name}: {}", error.sentence(lang))))?;
    let count = history.calls.len();
    let checking = |seconds| {
        said!(lang, "{name}: checking {count} operations ({seconds} s elapsed)", name, count, seconds)
    };
    let findings = with_progress(checking, || history.examine(history.budget()));
    if findings.judgement() == Judgement::NoVerdict && findings.doubt.is_none() {
        print_diagnostic(&said!(
            lang,
            "{name}: the check reached its limit and is inconclusive. Run `quorate check` with higher limits.",
            name
        ));
    }
    Ok((history, findings))
}

fn format_report(answer: &Value, lang: Lang) -> Vec<String> {
    let [succeeded, failed, unknown] =
        ["succeeded", "failed", "unknown"].map(|name| answer["outcomes"][name].to_string());
    let mut lines = readable::format_check_result(answer, lang);
    lines.push(said!(
        lang,
        "Succeeded: {succeeded}; failed: {failed}; outcome unknown: {unknown}.",
        succeeded,
        failed,
        unknown
    ));
    lines
}
