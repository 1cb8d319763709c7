//! Checks the history of a `quorate exec` run and prints the verdict.

use super::Options;
use super::conditions::Conditions;
use super::wire::{Call, Completion};
use super::workload::Workload;
use crate::ask;
use crate::check::linear::Verdict;
use crate::cli::progress::meanwhile;
use crate::cli::{BAD_INPUT, BROKEN, Failure, complain, readable, unless_gone};
use crate::history;
use crate::model::{Lang, NodeId, said};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::io::Write;

/// The results collected after the nodes have stopped.
pub(super) struct Run {
    /// The recording, or `None` if the nodes never finished initialising.
    pub recording: Option<String>,
    pub tally: Tally,
    pub workload: Workload,
    /// The number of faults that have begun.
    pub faults: usize,
    /// The node whose misbehaviour aborted the run, the error message, and the node's last lines of output.
    pub defect: Option<(NodeId, String, String)>,
    pub warnings: Vec<String>,
}

/// The number of client operations with each outcome.
#[derive(Default)]
pub(super) struct Tally {
    pub succeeded: u64,
    failed: u64,
    unknown: u64,
    /// For each kind of operation that was tried, whether one succeeded.
    kinds: BTreeMap<&'static str, bool>,
}

impl Tally {
    pub fn count(&mut self, call: Call, completion: &Completion) {
        *self.kinds.entry(call.name()).or_default() |= matches!(completion, Completion::Ok(_));
        match completion {
            Completion::Ok(_) => self.succeeded += 1,
            Completion::Differs | Completion::Fail => self.failed += 1,
            Completion::Info => self.unknown += 1,
        }
    }

    /// Returns a message if so few operations succeeded that a linearizable history would prove nothing.
    fn vacuity(&self, lang: Lang) -> Option<String> {
        if self.succeeded == 0 {
            return Some(said!(
                lang,
                "No operation succeeded, so the run is inconclusive. If the nodes need time to elect a \
                 leader, use --warm-up."
            ));
        }
        let kind = ["read", "write"].into_iter().find(|kind| self.kinds.get(kind) == Some(&false))?;
        Some(said!(lang, "No `{kind}` operation succeeded, so the run is inconclusive.", kind))
    }
}

/// Explains why the run cannot count as a pass and lists likely causes, or returns `None` if it can.
fn doubt(run: &Run, conditions: &Conditions, lang: Lang) -> Option<String> {
    if let Some(mismatch) = run.workload.mismatch(lang) {
        return Some(mismatch);
    }
    let mut sentences = Vec::new();
    if let Some((_, sentence, _)) = &run.defect {
        sentences.push(sentence.clone());
    } else {
        sentences.push(run.tally.vacuity(lang)?);
    }
    if !run.tally.kinds.is_empty() {
        sentences.extend(run.workload.suspicion(lang));
    }
    // A program that uses its node number as a zero-based index fails only on the last node.
    let may_lack_n0 = match &run.defect {
        Some((node, ..)) => node.index() + conditions.roster.first == conditions.roster.size,
        None => run.tally.succeeded == 0 && !run.tally.kinds.is_empty(),
    };
    if may_lack_n0 && conditions.roster.first > 0 {
        sentences.push(said!(lang, "If the program expects a node named n0, use --node-count."));
    }
    Some(sentences.join("\n  "))
}

/// Prints the warnings and the verdict, and returns the exit code.
pub(super) fn print(
    run: &Run,
    conditions: &Conditions,
    options: &Options,
    lang: Lang,
    out: &mut impl Write,
) -> Result<u8, Failure> {
    run.warnings.iter().for_each(|warning| complain(warning));
    let (tally, name) = (&run.tally, options.out.display().to_string());
    let doubt = doubt(run, conditions, lang);
    if let Some(doubt) = &doubt {
        complain(&format!("{doubt}{}", run.defect.as_ref().map_or("", |(.., last_lines)| last_lines)));
    }
    let Some(recording) = run.recording.as_ref().filter(|_| !tally.kinds.is_empty()) else {
        return Ok(BAD_INPUT);
    };
    if tally.kinds.len() == 1 && doubt.is_none() {
        complain(&said!(
            lang,
            "warning: the clients did not send both reads and writes, so the check is unlikely to find \
             bugs. Adjust their `reads` setting."
        ));
    }
    let (mut answer, mut code) = check(recording, &name, lang)?;
    let mut void = vec!["assumed"];
    // If nothing was stored, `read` may belong to a different workload, so its result does not prove a violation.
    if let Some(doubt) = doubt.filter(|_| code == 0 || !run.workload.has_stored) {
        let doubt = doubt.replace("\n  ", lang.marks().space);
        (answer["verdict"], answer["sentence"], code) = ("not decided".into(), doubt.into(), BAD_INPUT);
        void.extend(["stuck", "unordered", "longest_prefix", "failures"]);
    }
    // Always remove `assumed`, because all keys are known to start empty.
    if let Some(fields) = answer.as_object_mut() {
        fields.retain(|name, _| !void.contains(&name.as_str()));
    }
    answer["file"] = name.into();
    answer["faults"] = run.faults.into();
    answer["outcomes"] =
        json!({ "succeeded": tally.succeeded, "failed": tally.failed, "unknown": tally.unknown });
    unless_gone(options.output.print(&answer, sentences, lang, out).and_then(|()| out.flush()))?;
    if code == BROKEN && run.defect.is_none() {
        run.workload.suspicion(lang).inspect(|suspicion| complain(suspicion));
    }
    let network = &conditions.plan.network;
    let was_calm = run.faults == 0 && network.loss_ppm == 0 && network.duplicate_ppm == 0;
    if was_calm && code == 0 && conditions.roster.size > 1 {
        complain(&said!(
            lang,
            "this run had no faults. Many bugs appear only when faults occur, so try --nemesis partition."
        ));
    } else if was_calm && code != BAD_INPUT {
        complain(&said!(lang, "this run had no faults."));
    }
    Ok(code)
}

/// Checks the recording for linearizability, and returns the same JSON and exit code as `quorate check`.
fn check(recording: &str, name: &str, lang: Lang) -> Result<(Value, u8), Failure> {
    let history = history::read_with(recording.as_bytes(), &history::Options::default())
        .map_err(|refusal| Failure::Input(format!("{name}: {}", refusal.sentence(lang))))?;
    let count = history.calls.len();
    let checking = |seconds| {
        said!(lang, "{name}: checking {count} operations ({seconds} s elapsed)", name, count, seconds)
    };
    let findings = meanwhile(checking, || history.examine(history.budget()));
    let code = match findings.checked.verdict {
        Verdict::Linearizable { .. } => 0,
        Verdict::Not(_) => BROKEN,
        Verdict::Undecided => {
            complain(&said!(
                lang,
                "{name}: the check reached its limit and is inconclusive. Run `quorate check` with higher \
                 limits.",
                name
            ));
            BAD_INPUT
        }
    };
    Ok((ask::findings(&history, &findings, lang), code))
}

fn sentences(answer: &Value, lang: Lang) -> Vec<String> {
    let [succeeded, failed, unknown] =
        ["succeeded", "failed", "unknown"].map(|name| answer["outcomes"][name].to_string());
    let mut lines = readable::history(answer, lang);
    lines.push(said!(
        lang,
        "Succeeded: {succeeded}; failed: {failed}; outcome unknown: {unknown}.",
        succeeded,
        failed,
        unknown
    ));
    lines
}
