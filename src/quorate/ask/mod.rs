//! The JSON API shared by the CLI and the npm package.
//!
//! The CLI prints the results. The npm package (`src/js`) passes requests as strings and returns the results as
//! objects.
//!
//! ```
//! use quorate::ask;
//! let scenario = ask::scenario(r#"{"version": 1, "protocol": "raft", "claims": [{"role": "leader"}]}"#)?;
//! assert_eq!(ask::verify(&scenario)[0]["ok"], true);
//!
//! let wrong = ask::scenario(r#"{"version": 1, "protocol": "raft", "nodes": 0}"#).unwrap_err();
//! assert_eq!(wrong.path, "nodes");
//! # Ok::<(), ask::ApiError>(())
//! ```

crate::model::translations!(crate::ask);

pub mod csv;
mod event;
mod export;
pub(crate) mod find;
mod history;
pub(crate) mod job;
pub(crate) mod link;
pub(crate) mod render;
#[cfg(feature = "cli")]
pub(crate) mod rounds;
pub(crate) mod sweep;
#[cfg(feature = "cli")]
pub(crate) mod time;

pub use export::{Export, TraceFormat};
pub use find::find;
pub use history::{check, findings};
pub use job::Job;
pub use link::link;
pub use render::render;
pub use sweep::sweep;

use crate::catalogue::Entry;
use crate::check::{Property, WellBehaved};
use crate::compare::Comparison;
use crate::history::{BadHistory, recording};
use crate::model::{Lang, Span, Time, Violation};
use crate::quorum::QuorumAnalysisError;
use crate::quorum::spec::{self, QuorumQuery, SpecError};
use crate::scenario::{
    ClaimResult, DURATION_MAX, DURATION_MIN, Fields, InputError, JsonCursor, LocalizedText, Scenario,
    fragment_of, parse, read_seed, syntax_hints,
};
use crate::sim::{Progress, SimulatedRun};
use crate::survive::{from_json, from_link};
use crate::verdict::Judgement;
use serde_json::{Value, json};

/// The number of simulation events to compute in each call to a run's `advance` method.
const EVENTS_PER_SLICE: u32 = 10_000;

/// An error returned by the JSON API.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApiError {
    /// The path of the invalid field, such as `faults[0].until` or `weighted.votes[2]`. Empty if the error concerns
    /// the whole input.
    pub path: String,
    /// The error message.
    pub sentence: String,
}

impl ApiError {
    /// Converts an error from parsing a history or a recording.
    fn from_history_error(bad: &BadHistory, lang: Lang) -> Self {
        Self {
            path: bad.line.map_or_else(String::new, |line| format!("line {line}")),
            sentence: bad.sentence(lang),
        }
    }
}

impl From<InputError> for ApiError {
    fn from(error: InputError) -> Self {
        Self { sentence: error.sentence(Lang::En), path: error.path }
    }
}

impl From<SpecError> for ApiError {
    fn from(error: SpecError) -> Self {
        Self { sentence: format!("{error}."), path: error.path }
    }
}

impl From<QuorumAnalysisError> for ApiError {
    fn from(why: QuorumAnalysisError) -> Self {
        let mut letters = why.to_string();
        if let Some(first) = letters.get_mut(..1) {
            first.make_ascii_uppercase();
        }
        Self { sentence: format!("{letters}."), path: String::new() }
    }
}

/// Reads an option that takes one of `names`, as an index; `None` if it is not given.
fn read_choice_option(options: &Fields<'_>, name: &str, names: &[&str]) -> Result<Option<usize>, InputError> {
    options.get(name).map(|place| place.read_choice(names)).transpose()
}

/// Reads an option that is `true` or `false`; `None` if it is not given.
fn read_flag_option(options: &Fields<'_>, name: &str) -> Result<Option<bool>, InputError> {
    options.get(name).map(|place| place.read_bool()).transpose()
}

/// Reads a time in ms, which must not exceed `end`.
fn read_time(place: &JsonCursor<'_>, end: Span) -> Result<Time, InputError> {
    place.read_duration(Span(0), end).map(|since_start| Time(since_start.0))
}

/// Reads an option that is a time in ms, or returns `None` if it is absent.
fn read_time_option(options: &Fields<'_>, name: &str, end: Span) -> Result<Option<Time>, InputError> {
    options.get(name).map(|place| read_time(&place, end)).transpose()
}

/// Reads the language for the result's text, which defaults to English.
fn read_lang_option(options: &Fields<'_>) -> Result<Lang, InputError> {
    Ok(read_choice_option(options, "lang", Lang::CODES)?.map(|place| Lang::ALL[place]).unwrap_or_default())
}

/// Reads a scenario from a JSON document, a link or the name of a gallery scenario.
///
/// # Errors
/// Fails if the text is none of these.
pub fn scenario(text: &str) -> Result<Scenario, ApiError> {
    parse_scenario_and_time(text).map(|(scenario, _)| scenario)
}

/// Like [`parse_scenario_and_time`], but if the text is a recording, the error explains that the operation does not
/// support recordings.
fn parse_simulated_scenario(text: &str) -> Result<(Scenario, Option<Time>), ApiError> {
    parse_scenario_and_time(text).map_err(|error| match recording::is_recording(text) {
        true => ApiError {
            path: String::new(),
            sentence: "A recording cannot be modified, searched for counterexamples or shared as a link."
                .into(),
        },
        false => error,
    })
}

/// Like [`scenario`], but also returns the time if the text is a link that specifies one.
fn parse_scenario_and_time(text: &str) -> Result<(Scenario, Option<Time>), ApiError> {
    let text = text.trim_start_matches('\u{feff}');
    // Unlike a JSON document that contains a `#`, a link has no brace or space before the `#`.
    let is_address = !text.trim().split('#').next().is_some_and(|site| site.contains(['{', ' ', '\n']))
        && !crate::scenario::strip_comments(text).trim_start().starts_with('{');
    let fragment = fragment_of(text).filter(|fragment| is_address && !fragment.starts_with(' '));
    let found = match fragment {
        Some(fragment) => from_link(&fragment),
        None if syntax_hints::looks_like_document(text) && (!is_address || text.contains('\n')) => {
            return Ok((from_json(text)?, None));
        }
        None => from_link(&format!("scenario={text}"))
            .map_err(|why| InputError { path: "scenario".into(), ..why }),
    };
    let nothing =
        || ApiError { path: String::new(), sentence: "The link does not contain a scenario.".into() };
    found?.ok_or_else(nothing)
}

/// A scenario's run, computed to its end.
pub struct Run {
    /// The simulated cluster after the run, with its trace and check results.
    pub cluster: Box<dyn SimulatedRun>,
    /// Whether the run stopped early because it grew too large.
    pub cut_short: bool,
}

impl Run {
    /// Runs a scenario to its end.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Self {
        let mut cluster = scenario.run();
        loop {
            match cluster.advance(EVENTS_PER_SLICE) {
                Progress::Running => {}
                Progress::Done => return Self { cluster, cut_short: false },
                Progress::TooLong => return Self { cluster, cut_short: true },
            }
        }
    }

    /// Returns the error that stopped a node's own code, after which the trace is not that of the protocol.
    #[must_use]
    pub fn defect(&self) -> Option<&Violation> {
        self.cluster.violations().iter().find(|violation| violation.property == WellBehaved.word())
    }

    /// Returns the hash of the trace. Equal runs have the same hash on every machine.
    #[must_use]
    pub fn digest(&self) -> String {
        format!("{:016x}", self.cluster.trace().digest())
    }

    /// Returns each trace record as a JSON object. All objects have `at` (ms), `event` (counted from 1), `kind`,
    /// `node` and `line`. The other fields depend on the kind.
    pub fn events(&self, lang: Lang) -> impl Iterator<Item = Value> {
        let (trace, spec) = (self.cluster.trace(), self.cluster.spec());
        (1..=trace.events()).flat_map(move |event| {
            trace
                .event(event)
                .iter()
                .map(move |record| event::record_to_json(trace, event, record, spec, lang))
        })
    }
}

/// Runs a scenario. The options `seed` and `until` (ms) override its seed and duration. The option `lang` selects
/// the language of the events, and is returned with the run.
///
/// # Errors
/// Fails if an option is unknown or invalid.
pub fn run(scenario: &Scenario, options: &str) -> Result<(Run, Lang), ApiError> {
    let options = parse(options)?;
    let options = JsonCursor::with_path("options", &options).read_fields(&["seed", "until", "lang"])?;
    let (mut scenario, lang) = (scenario.clone(), read_lang_option(&options)?);
    if let Some(place) = options.get("seed") {
        scenario.seed = read_seed(&place)?;
    }
    if let Some(place) = options.get("until") {
        scenario.duration = place.read_duration(DURATION_MIN, DURATION_MAX)?;
    }
    Ok((Run::of(&scenario), lang))
}

/// Runs a scenario and checks its claims (assertions about the run), its story and its guarantees. Returns the results
/// of [`Scenario::verify`] as JSON, in English and Chinese. The scenario passes if every result does.
#[must_use]
pub fn verify(scenario: &Scenario) -> Value {
    let to_json = |(_, result): (_, ClaimResult)| {
        let (judgement, ClaimResult { ok, text, reason, .. }) = (result.judgement(), result);
        match text == LocalizedText::default() {
            true => {
                json!({ "ok": ok, "judgement": judgement, "warning": true, "claim": reason, "reason": reason })
            }
            false => json!({ "ok": ok, "judgement": judgement, "claim": text, "reason": reason }),
        }
    };
    scenario.verify().results.into_iter().map(to_json).collect()
}

/// Analyses a quorum system: see [`crate::quorum::spec`]. The `judgement` passes if the system is `valid`.
///
/// # Errors
/// Fails if the text is not a quorum system, has an unknown field, or is too large to analyse.
pub fn quorum(system: &str) -> Result<Value, ApiError> {
    let mut report = parse_quorum_query(system)?.report()?;
    report["judgement"] = json!(judge_quorum_report(&report));
    Ok(report)
}

/// Judges the analysis of a quorum system, which lacks `valid` if that is too costly to compute.
pub(crate) fn judge_quorum_report(report: &Value) -> Judgement {
    match report["valid"].as_bool() {
        Some(true) => Judgement::Passed,
        Some(false) => Judgement::Failed,
        None => Judgement::NoVerdict,
    }
}

/// Reports which failures a real cluster survives. See [`crate::survive::answer`].
///
/// # Errors
/// Fails if the text does not describe a cluster, or if an option is unknown or invalid.
pub fn survive(cluster: &str, options: &str) -> Result<Value, ApiError> {
    Ok(crate::survive::answer(cluster, options)?)
}

/// Parses a query about a quorum system.
pub(crate) fn parse_quorum_query(text: &str) -> Result<QuorumQuery, SpecError> {
    let text = &crate::scenario::standard_json(text);
    let value = serde_json::from_str(text).map_err(|error| {
        let (line, column) = (error.line(), error.column());
        let slip = syntax_hints::explain_syntax_error(text, &error)
            .map(|slip| format!("{} at line {line} column {column}", slip.get(Lang::En)));
        let found = slip.unwrap_or_else(|| error.to_string());
        SpecError { path: String::new(), expected: "a JSON object".into(), found }
    })?;
    let query = QuorumQuery::parse(text)?;
    match spec::ignored_keys(&value).into_iter().next() {
        None => Ok(query),
        Some(path) => Err(SpecError {
            path,
            expected: "only a system, `id`, `title`, `nodes`, `node_params` and `strategy`".into(),
            found: "this unknown field".into(),
        }),
    }
}

/// Runs a scenario with several protocols and returns the metrics (`figures`) of each run. The option `protocols`
/// is a list of names, and defaults to all comparable protocols.
///
/// # Errors
/// Fails if an option is unknown or invalid.
pub fn compare(scenario: &Scenario, options: &str) -> Result<Value, ApiError> {
    let options = parse(options)?;
    let options = JsonCursor::with_path("options", &options).read_fields(&["protocols"])?;
    let all = scenario.comparable();
    let ids: Vec<&str> = all.iter().map(|entry| entry.id).collect();
    let named = |place: &JsonCursor<'_>| Ok(all[place.read_choice(&ids)?]);
    let entries: Vec<&'static Entry> = match options.get("protocols") {
        Some(place) => place.read_list(1, ids.len())?.iter().map(named).collect::<Result<_, InputError>>()?,
        None => all,
    };
    let mut comparison = Comparison::new(scenario, &entries);
    while comparison.advance(EVENTS_PER_SLICE) {}
    Ok(comparison_rows(&comparison).collect())
}

/// Returns a JSON row for each finished run of a comparison, with its `protocol`, its `outcome` and its metrics.
pub(crate) fn comparison_rows(comparison: &Comparison) -> impl Iterator<Item = Value> {
    comparison.finished_rows().map(|(id, figures, outcome)| {
        let mut row = json!(figures);
        row["protocol"] = json!(id);
        row["outcome"] = json!(outcome);
        row
    })
}
