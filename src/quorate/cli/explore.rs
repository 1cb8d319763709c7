//! `quorate explore`: explores all states of a specification or a protocol.

use super::progress::ProgressTicker;
use super::readable::{self, OutputFormatArgs};
use super::{CliError, source};
use crate::explore::{
    Bounds, Constants, Expect, ExplorationStatus, ExploreError, Explorer, Limits, MODELS, Specification,
    model,
};
use crate::model::{Lang, said};
use crate::scenario;
use crate::search::{self, Unexplored};
use clap::Args;
use serde_json::{Map, Value, json};
use std::fmt::Write as _;
use std::io::Write;
use std::path::Path;
use std::time::Instant;

const DEFAULT_BOUNDS: Bounds = Bounds::USUAL;
/// The heading of the options that only apply to specifications.
const SPECIFICATION_HELP_HEADING: &str = "Options for specifications";
/// The heading of the options that only apply to protocols.
const PROTOCOL_HELP_HEADING: &str = "Bounds for protocols";
/// The number of successor states that the model checker generates between progress updates.
const SUCCESSORS_PER_SLICE: u64 = 1 << 16;

/// The arguments of `quorate explore`.
#[derive(Args)]
pub(crate) struct ExploreArgs {
    /// A specification from the list below, or a scenario (a file, `-` for standard input, a gallery name or
    /// a link). For a scenario, its protocol and settings are explored, and the bounds replace its
    /// requests and delays. The bounds must allow its crashes, reads and duplicated messages.
    model: String,
    /// The specification's constants, as comma-separated name=value pairs.
    #[arg(long, default_value = "", hide_default_value = true, help_heading = SPECIFICATION_HELP_HEADING)]
    constants: String,
    /// A quorum system written as sets, such as `{{a1,a2},{a3,a4}}`, or `q1={{a1},{a2}}` for a single phase.
    /// May be repeated.
    #[arg(long, help_heading = SPECIFICATION_HELP_HEADING)]
    quorums: Vec<String>,
    /// How many messages may be lost.
    #[arg(long, value_name = "N", default_value_t = DEFAULT_BOUNDS.losses, help_heading = PROTOCOL_HELP_HEADING)]
    losses: u8,
    /// How many messages may arrive twice.
    #[arg(long, value_name = "N", default_value_t = DEFAULT_BOUNDS.duplicates, help_heading = PROTOCOL_HELP_HEADING)]
    duplicates: u8,
    /// How many crashes may happen. A crashed node may restart at any time.
    #[arg(long, value_name = "N", default_value_t = DEFAULT_BOUNDS.crashes, help_heading = PROTOCOL_HELP_HEADING)]
    crashes: u8,
    /// How many timers may expire.
    #[arg(long, value_name = "N", default_value_t = DEFAULT_BOUNDS.timeouts, help_heading = PROTOCOL_HELP_HEADING)]
    timeouts: u8,
    /// How many updates the clients request.
    #[arg(long, value_name = "N", default_value_t = DEFAULT_BOUNDS.requests, help_heading = PROTOCOL_HELP_HEADING)]
    requests: u8,
    /// How many reads the clients send after the updates. If there are any reads, the replies are checked for
    /// linearizability.
    #[arg(long, value_name = "N", default_value_t = DEFAULT_BOUNDS.reads, help_heading = PROTOCOL_HELP_HEADING)]
    reads: u8,
    /// How many messages may be in flight at the same time.
    #[arg(long, value_name = "N", default_value_t = DEFAULT_BOUNDS.in_flight, help_heading = PROTOCOL_HELP_HEADING)]
    in_flight: u8,
    /// Enable symmetry reduction, which treats states as equal if they differ only in the names of
    /// interchangeable elements.
    #[arg(long, help_heading = SPECIFICATION_HELP_HEADING)]
    symmetry: bool,
    /// Continue after a violation, to count all states.
    #[arg(long)]
    all: bool,
    /// Stop when the search needs more memory than this.
    #[arg(long, value_name = "MIB", default_value_t = 512, value_parser = clap::value_parser!(u32).range(1..=1 << 20))]
    memory: u32,
    #[command(flatten)]
    output: OutputFormatArgs,
}

impl ExploreArgs {
    const fn bounds(&self) -> Bounds {
        let Self { losses, duplicates, crashes, timeouts, requests, reads, in_flight, .. } = *self;
        Bounds { losses, duplicates, crashes, timeouts, requests, reads, in_flight }
    }
}

/// Returns the help text that lists the built-in model-checking specifications and their constants.
pub(crate) fn help() -> String {
    let mut text = String::from("Specifications, with the defaults and ranges of their constants:\n");
    for model in MODELS {
        let _ = write!(text, "\n  {} — {}\n", model.id, model.summary.en);
        for constant in model.constants {
            let (least, most, default) = (constant.least, constant.most, constant.default);
            let name = format!("{}={default}", constant.id);
            let _ = writeln!(text, "      {name:<14} {}, {least} to {most}", constant.help.en);
        }
        if let Some(first) = model.quorums.first() {
            let systems = model.quorums.join(", ");
            let _ = writeln!(
                text,
                "      quorum systems: {systems} (set a threshold with {first}=2, votes with weights=2:1:1)"
            );
        }
        if let Some(symmetry) = model.symmetry {
            let _ = writeln!(text, "      interchangeable with --symmetry: {}", symmetry.en);
        }
    }
    text
}

/// Explores a specification or a protocol and prints the result.
pub(crate) fn explore(arguments: &ExploreArgs, lang: Lang, out: &mut impl Write) -> Result<u8, CliError> {
    let limits = Limits {
        memory: usize::try_from(u64::from(arguments.memory) << 20).unwrap_or(usize::MAX),
        symmetry: arguments.symmetry,
        go_on: arguments.all,
    };
    let mut report = Map::new();
    let mut explorer = match model(&arguments.model) {
        Some(model) => specification_explorer(model, arguments, limits, lang, &mut report)?,
        None => return explore_protocol(arguments, limits, lang, report, out),
    };
    run(&mut explorer, lang, &mut report);
    print_report(&mut explorer, &Unexplored::default(), report, arguments.output, lang, out)
}

fn specification_explorer(
    model: &Specification,
    arguments: &ExploreArgs,
    limits: Limits,
    lang: Lang,
    report: &mut Map<String, Value>,
) -> Result<Explorer, CliError> {
    let refused = |error: ExploreError| CliError::Input(error.sentence(lang));
    if arguments.bounds() != DEFAULT_BOUNDS {
        return Err(CliError::Input(said!(
            lang,
            "Bounds such as --crashes apply only to a scenario. Use --constants for a specification."
        )));
    }
    let quorums: Vec<&str> = arguments.quorums.iter().map(String::as_str).collect();
    let constants = Constants::read(model, &arguments.constants, &quorums).map_err(refused)?;
    report.insert("model".into(), model.id.into());
    let numbers = constants.numbers().iter().map(|(id, number)| ((*id).into(), (*number).into()));
    report.insert("constants".into(), Value::Object(numbers.collect()));
    if !model.quorums.is_empty() {
        let systems = model.quorums.iter().enumerate();
        let systems = systems.map(|(place, id)| ((*id).into(), constants.quorums(place).to_string().into()));
        report.insert("quorums".into(), Value::Object(systems.collect()));
    }
    let system = model.build(&constants).map_err(refused)?;
    let explorer = Explorer::begin(system, limits).map_err(refused)?;
    report.insert("symmetry".into(), explorer.symmetry().into());
    Ok(explorer)
}

/// Explores the protocol of a scenario, with its settings.
fn explore_protocol(
    arguments: &ExploreArgs,
    limits: Limits,
    lang: Lang,
    mut report: Map<String, Value>,
    out: &mut impl Write,
) -> Result<u8, CliError> {
    let name = &arguments.model;
    if !arguments.constants.is_empty() || !arguments.quorums.is_empty() || arguments.symmetry {
        let models = ExploreError::Model { name: name.clone() }.sentence(lang);
        return Err(CliError::Input(said!(
            lang,
            "--constants, --quorums and --symmetry apply only to models, not to scenarios. {models}",
            models
        )));
    }
    let (scenario, _) = source::load_scenario(name, lang).map_err(|failure| match failure {
        // If the argument is not a file, it may be the mistyped name of a specification.
        CliError::Input(text) if name == "-" || Path::new(name).is_file() => CliError::Input(text),
        CliError::Input(text) => {
            let models = ExploreError::Model { name: name.clone() }.sentence(lang);
            CliError::Input(format!("{text} {models}"))
        }
        CliError::Output(error) => CliError::Output(error),
    })?;
    let bounds @ Bounds { losses, duplicates, crashes, timeouts, requests, reads, in_flight } =
        arguments.bounds();
    report.insert("protocol".into(), scenario.spec().id.into());
    report.insert(
        "bounds".into(),
        json!({
            "losses": losses,
            "duplicates": duplicates,
            "crashes": crashes,
            "timeouts": timeouts,
            "requests": requests,
            "reads": reads,
            "in_flight": in_flight,
        }),
    );
    let mut explorer = search::explorer(&scenario, bounds, limits);
    run(&mut explorer, lang, &mut report);
    let unexplored = Unexplored::of(&scenario, bounds);
    report.insert("left_out".into(), unexplored.fields().into());
    match search::shortest_counterexample(&mut explorer, &scenario) {
        Some(Ok(made)) => {
            let document = serde_json::from_str(&scenario::to_json(&made)).unwrap_or(Value::Null);
            report.insert("scenario".into(), document);
            report.insert("link".into(), scenario::to_link(&made, None).into());
        }
        Some(Err(odd)) => {
            report.insert("scenario".into(), Value::Null);
            report.insert("odd".into(), odd.sentence(lang).into());
        }
        None => {}
    }
    print_report(&mut explorer, &unexplored, report, arguments.output, lang, out)
}

fn print_report(
    explorer: &mut Explorer,
    unexplored: &Unexplored,
    mut report: Map<String, Value>,
    output: OutputFormatArgs,
    lang: Lang,
    out: &mut impl Write,
) -> Result<u8, CliError> {
    add_results(explorer, unexplored, lang, &mut report);
    let judgement = unexplored.judge(explorer);
    report.insert("judgement".into(), json!(judgement));
    output.print(&Value::Object(report), readable::format_explore_result, lang, out)?;
    Ok(judgement.exit_code())
}

/// Runs the exploration to its end and reports its speed.
fn run(explorer: &mut Explorer, lang: Lang, report: &mut Map<String, Value>) {
    let (start, mut ticker) = (Instant::now(), ProgressTicker::start());
    while explorer.advance(SUCCESSORS_PER_SLICE) == ExplorationStatus::Running {
        let (counts, mib) = (explorer.counts(), explorer.bytes() >> 20);
        let (distinct, depth) = (counts.distinct, counts.depth);
        ticker.tick(|| said!(lang, "{distinct} states, depth {depth}, {mib} MiB used", distinct, depth, mib));
    }
    let seconds = start.elapsed().as_secs_f64();
    let rate = explorer.counts().distinct as f64 / seconds.max(1e-9);
    report.insert("seconds".into(), json!((seconds * 1e3).round() / 1e3));
    report.insert("states_per_second".into(), json!(rate.round()));
}

/// Adds the state counts, the property results and any violation to the report.
fn add_results(
    explorer: &mut Explorer,
    unexplored: &Unexplored,
    lang: Lang,
    report: &mut Map<String, Value>,
) {
    let counts = explorer.counts();
    report.insert("distinct".into(), counts.distinct.into());
    report.insert("generated".into(), counts.generated.into());
    report.insert("depth".into(), counts.depth.into());
    report.insert("bytes".into(), explorer.bytes().into());
    report.insert("outside".into(), counts.outside.into());
    let all = unexplored.is_exhausted(explorer);
    let result = match explorer.progress() {
        ExplorationStatus::Complete if all => "complete",
        ExplorationStatus::Complete | ExplorationStatus::Bounded => "bounded",
        ExplorationStatus::OutOfMemory => "out-of-memory",
        ExplorationStatus::Running | ExplorationStatus::Violated => "violated",
    };
    report.insert("result".into(), result.into());
    report.insert("message".into(), unexplored.describe(explorer, lang).into());
    let properties = explorer.properties().iter().enumerate().map(|(place, property)| {
        let seen = explorer.found().iter().any(|found| found.property == place);
        // While states remain unexplored, a property that has held so far may still be violated.
        let (expect, holds) = match property.expect {
            Expect::Always => ("always", if seen { Some(false) } else { all.then_some(true) }),
            Expect::Sometimes => ("sometimes", if seen { Some(true) } else { all.then_some(false) }),
        };
        json!({
            "id": property.word.id,
            "name": property.word.name.get(lang),
            "statement": property.word.statement.get(lang),
            "expect": expect,
            "holds": holds,
        })
    });
    report.insert("properties".into(), properties.collect());
    let Some(found) = explorer.violation() else { return };
    let property = explorer.properties()[found.property].word.id;
    let path = explorer.path(found.state);
    let steps: Vec<Value> = path
        .iter()
        .map(|step| {
            let action = step.action.map(|action| explorer.action(action, lang));
            json!({ "action": action, "state": explorer.show(&step.state, lang) })
        })
        .collect();
    let length = path.len();
    report.insert(
        "violation".into(),
        json!({
            "property": property,
            "states": length,
            "steps": length.saturating_sub(1),
            "run": steps,
        }),
    );
}
