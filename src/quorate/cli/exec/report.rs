//! The verdict on a run.

use super::Options;
use super::wire::{Call, Completion};
use crate::ask;
use crate::check::linear::Verdict;
use crate::cli::progress::meanwhile;
use crate::cli::{BAD_INPUT, BROKEN, Failure, complain, readable, unless_gone};
use crate::history;
use crate::model::{Lang, said};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::io::Write;

/// What is left when the nodes have stopped.
pub(super) struct Run {
    /// `None` if the nodes never got ready.
    pub recording: Option<String>,
    pub tally: Tally,
    /// The sentence about the node that ended the run, and its last lines.
    pub defect: Option<(String, String)>,
    pub warnings: Vec<String>,
}

/// How the operations ended.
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

    /// Why it means nothing if the history is linearizable.
    fn vacuity(&self, lang: Lang) -> Option<String> {
        if self.succeeded == 0 {
            return Some(said!(
                lang,
                "No operation succeeded, so the run shows nothing. If the nodes need time to elect a leader, use --warm-up."
            ));
        }
        let kind = ["read", "write"].into_iter().find(|kind| self.kinds.get(kind) == Some(&false))?;
        Some(said!(lang, "No `{kind}` succeeded, so the run shows nothing.", kind))
    }
}

/// Prints the warnings and the verdict, and returns the exit code.
pub(super) fn print(run: &Run, options: &Options, lang: Lang, out: &mut impl Write) -> Result<u8, Failure> {
    run.warnings.iter().for_each(|warning| complain(warning));
    if let Some((sentence, last_lines)) = &run.defect {
        complain(&format!("{sentence}{last_lines}"));
    }
    let Some(recording) = &run.recording else { return Ok(BAD_INPUT) };
    let (tally, name) = (&run.tally, options.out.display().to_string());
    let doubt = run.defect.as_ref().map(|(sentence, _)| sentence.clone()).or_else(|| tally.vacuity(lang));
    if let (None, Some(doubt)) = (&run.defect, &doubt) {
        complain(doubt);
    }
    if tally.kinds.is_empty() {
        return Ok(BAD_INPUT);
    } else if tally.kinds.len() == 1 && doubt.is_none() {
        complain(&said!(
            lang,
            "warning: the clients did not both read and write, so the check finds little; see their `reads`."
        ));
    }
    let (mut answer, mut code) = check(recording, &name, lang)?;
    if let (0, Some(doubt)) = (code, doubt) {
        (answer["verdict"], answer["sentence"], code) = ("not decided".into(), doubt.into(), BAD_INPUT);
    }
    // All keys are known to be empty at first.
    if let Some(fields) = answer.as_object_mut() {
        fields.remove("assumed");
    }
    answer["file"] = name.into();
    answer["outcomes"] =
        json!({ "succeeded": tally.succeeded, "failed": tally.failed, "unknown": tally.unknown });
    unless_gone(options.output.print(&answer, sentences, lang, out).and_then(|()| out.flush()))?;
    Ok(code)
}

/// The answer and the exit code of `quorate check`.
fn check(recording: &str, name: &str, lang: Lang) -> Result<(Value, u8), Failure> {
    let history = history::read_with(recording.as_bytes(), &history::Options::default())
        .map_err(|refusal| Failure::Input(format!("{name}: {}", refusal.sentence(lang))))?;
    let count = history.calls.len();
    let checking =
        |seconds| said!(lang, "{name}: checking {count} operations, for {seconds} s", name, count, seconds);
    let findings = meanwhile(checking, || history.examine(history.budget()));
    let code = match findings.checked.verdict {
        Verdict::Linearizable { .. } => 0,
        Verdict::Not(_) => BROKEN,
        Verdict::Undecided => {
            complain(&said!(
                lang,
                "{name}: not decided within the limits; `quorate check` can raise them.",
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
