//! Checks a client history for linearizability and reports the verdict as JSON.

use super::{ApiError, JsonCursor, parse, read_choice_option, read_lang_option};
use crate::check::linear::{HistoryNames, LinearizabilityVerdict, LinearizabilityViolation, describe_call};
use crate::history::{self, Findings, Format, History, NilReads, Options};
use crate::model::Lang;
use serde_json::{Value, json};

/// The maximum number of conflicting operations to list. The most recently invoked operations are kept.
const CONFLICTING_OPERATIONS_MAX: usize = 1_000;

/// Checks whether a history of clients is linearizable: see [`findings`]. Options: the `format` of the text,
/// the `model` of the object that the clients used, its `initial` value, `nil_reads` and `lang`.
///
/// # Errors
/// Fails if the text is not a history, or if an option is unknown or invalid.
pub fn check(text: &str, options: &str) -> Result<Value, ApiError> {
    let given = parse(options)?;
    let fields = JsonCursor::with_path("options", &given).read_fields(&[
        "format",
        "model",
        "initial",
        "nil_reads",
        "lang",
    ])?;
    let lang = read_lang_option(&fields)?;
    let models = Options::models();
    let model = read_choice_option(&fields, "model", &models)?;
    let mut options =
        model.and_then(|place| Options::default().with_model(models[place])).unwrap_or_default();
    options.format = read_choice_option(&fields, "format", &Format::NAMES)?
        .and_then(|place| Format::named(Format::NAMES[place]));
    options.nil_reads =
        NilReads::ALL[read_choice_option(&fields, "nil_reads", &NilReads::NAMES)?.unwrap_or(0)];
    if let Some(initial) = given.get("initial") {
        options = options.with_initial(&initial.to_string());
    }
    let history = history::read_with(text.as_bytes(), &options)
        .map_err(|bad| ApiError::from_history_error(&bad, lang))?;
    Ok(findings(&history, &history.examine(history.budget()), lang))
}

/// Returns the verdict on a history, and its assumptions, as JSON. If the history is not linearizable, the result
/// includes the first wrong response for each key, the operations that cannot be ordered and an explanation.
#[must_use]
pub fn findings(history: &History, findings: &Findings, lang: Lang) -> Value {
    let checked = &findings.checked;
    let operation = |place: u32| {
        let call = &history.calls[place as usize];
        let (from, to) = history.lines[place as usize];
        let mut operation = json!({
            "process": history.process(call.process),
            "key": history.key(call.key),
            "what": describe_call(call, history.object.model(), history, lang),
            "lines": [from, to],
        });
        if let Some(node) = history.node_for_call(place) {
            operation["node"] = node.into();
        }
        operation
    };
    let mut answer = json!({
        "format": history.format_name(),
        "model": history.model_names().0,
        "judgement": findings.judgement(),
        "verdict": match checked.verdict {
            LinearizabilityVerdict::Linearizable { .. } => "linearizable",
            LinearizabilityVerdict::Not(_) => "not linearizable",
            LinearizabilityVerdict::Undecided => "not decided",
        },
        "operations": history.calls.len(),
        "never_returned": history.calls.iter().filter(|call| call.returned.is_none()).count(),
        "keys": checked.keys,
        "configurations": checked.configurations,
    });
    if let LinearizabilityVerdict::Not(failure) = &checked.verdict {
        let unordered =
            &failure.unordered[failure.unordered.len().saturating_sub(CONFLICTING_OPERATIONS_MAX)..];
        answer["stuck"] = operation(failure.stuck);
        answer["unordered"] = unordered.iter().copied().map(operation).collect();
        answer["longest_prefix"] = failure.prefix.len().into();
        let key = |failure: &LinearizabilityViolation| {
            json!({
                "key": history.key(failure.key),
                "answer": operation(failure.stuck),
                "writer": history.writer(failure).map(operation),
            })
        };
        answer["failures"] = findings.failures.iter().map(key).collect();
    }
    let texts = [
        ("sentence", history.explanation(findings, history, lang)),
        ("warning", findings.doubt.as_ref().map(|doubt| doubt.get(lang).to_owned())),
        ("initial", history.initial()),
        ("assumed", history.describe_assumptions(findings, lang)),
    ];
    for (name, text) in texts {
        if let Some(text) = text {
            answer[name] = text.into();
        }
    }
    answer
}
