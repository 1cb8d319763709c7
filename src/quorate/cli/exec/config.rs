//! Builds the configuration of `quorate exec` from its options and its scenario. Anything that cannot be applied to
//! real processes is an error, because the run would pass without testing it.

use super::wire::NodeRoster;
use super::{ExecArgs, Nemesis, group, nemesis};
use crate::catalogue::PROTOCOLS;
use crate::cli::{CliError, checked_span, print_diagnostic, source};
use crate::model::{Lang, NodeId, Span, SpanRange, Time, said};
use crate::scenario::{
    CLIENTS_MAX, DURATION_MAX, DURATION_MIN, FAULTS_MAX, Scenario, fields_unsupported_by_exec, find,
};
use crate::sim::{ClientPlan, FaultKind, Pace, Plan, Shutdown, WorkloadKind};
use std::collections::BTreeSet;
use std::hash::{BuildHasher, RandomState};
use std::ops::RangeInclusive;
use std::time::Duration;

const DEFAULT_NODE_COUNT: usize = 3;
const DEFAULT_DURATION: Span = Span::ms(10_000);
/// The default client timeout in `quorate exec`. The simulator's default `retry` timeout is too short for real
/// processes.
const DEFAULT_REQUEST_TIMEOUT: Span = Span::ms(1_000);
/// The valid range of `--rate`, in requests per second.
const REQUEST_RATE_RANGE: RangeInclusive<f64> = 0.01..=100_000.0;

/// The number of clients that `--concurrency` requests, either in total or per node.
#[derive(Clone, Copy)]
pub(super) struct Concurrency {
    count: usize,
    is_per_node: bool,
}

impl Concurrency {
    pub(crate) fn parse(text: &str) -> Result<Self, &'static str> {
        let count = text.strip_suffix('n').unwrap_or(text).parse().ok().filter(|count| *count > 0);
        let count = count
            .ok_or("expected a positive number of clients such as 10, or a number per node such as 2n")?;
        Ok(Self { count, is_per_node: text.ends_with('n') })
    }

    fn client_count(self, nodes: usize) -> usize {
        if self.is_per_node { self.count.saturating_mul(nodes) } else { self.count }
    }
}

pub(super) struct ExecConfig {
    pub roster: NodeRoster,
    /// The mean time between requests if `--rate` is set, or 0 otherwise.
    pub mean_request_interval: Span,
    /// The network, faults and clients. All times include the warm-up period.
    pub plan: Plan,
    pub end: Time,
    /// How long a node may stay silent before it is reported as unresponsive.
    pub unresponsive_timeout: Duration,
}

impl ExecConfig {
    /// Builds the configuration from the options and the scenario.
    pub(crate) fn from_options(options: &ExecArgs, lang: Lang) -> Result<Self, CliError> {
        let mut scenario = load_scenario(options, lang)?;
        let length = |option, ms| checked_span(option, ms, DURATION_MIN..=DURATION_MAX, lang);
        let duration = match (options.until, options.time_limit) {
            (Some(ms), _) => length("--until", ms)?,
            (None, Some(limit)) => seconds_to_span("--time-limit", limit, lang)?,
            (None, None) => scenario.duration,
        };
        let interval = match options.nemesis_interval {
            Some(given) => seconds_to_span("--nemesis-interval", given, lang)?,
            // Most bugs only appear after a partition has healed.
            None => Span::ms(10_000).min(Span(duration.0 / 5)),
        };
        let rate =
            options.rate.map(|rate| check_range("--rate", rate, REQUEST_RATE_RANGE, lang)).transpose()?;
        if let Some(Nemesis::Partition) = options.nemesis {
            // Without a scenario to provide the seed, each run uses different partitions.
            let seed =
                if options.scenario.is_some() { scenario.seed } else { RandomState::new().hash_one(0) };
            add_partitions(&mut scenario, duration, interval, seed, lang)?;
        } else if options.nemesis_interval.is_some() {
            return Err(CliError::Input(said!(lang, "--nemesis-interval requires --nemesis partition.")));
        }
        if let Some(late) = scenario.faults.iter().find(|fault| fault.enabled && fault.from.0 >= duration.0) {
            return Err(CliError::Input(said!(
                lang,
                "the `{kind}` fault at {from} ms would not be injected, because the run ends at {end} ms. \
                 Remove the fault, or make the run longer.",
                kind = late.kind.name(),
                from = late.from.as_ms(),
                end = duration.as_ms()
            )));
        }
        let unresponsive_timeout = Duration::from_micros(length("--timeout", options.timeout)?.0);
        let warm_up =
            checked_span("--warm-up", options.warm_up, Span(0)..=Span(DURATION_MAX.0 - duration.0), lang)?;
        for fault in &mut scenario.faults {
            *fault = fault.moved_to(fault.from + warm_up);
        }
        let (nodes, mut plan) = (scenario.weights.len(), scenario.plan());
        let asked = options.concurrency.map(|concurrency| concurrency.client_count(nodes));
        if plan.clients.is_empty() || plan.clients == [ClientPlan::default()] {
            if let Some(count) = asked.filter(|count| *count > CLIENTS_MAX) {
                return Err(CliError::Input(said!(
                    lang,
                    "--concurrency asks for {count} clients, but at most {CLIENTS_MAX} can run.",
                    count,
                    CLIENTS_MAX
                )));
            }
            plan.clients = default_clients(nodes, asked);
        } else if asked.is_some_and(|count| count != plan.clients.len()) {
            return Err(CliError::Input(said!(
                lang,
                "--concurrency must be {count} to match the scenario's `clients`. Omit one of the two.",
                count = plan.clients.len()
            )));
        } else if plan.clients.iter().all(|client| (client.reads, client.cas, client.limit) == (0, 0, None)) {
            // Writes alone are always linearizable.
            plan.clients.iter_mut().for_each(|client| client.reads = 50);
            print_diagnostic(&said!(
                lang,
                "the scenario's clients only send writes, so half of their requests are changed to reads \
                 for this run."
            ));
        }
        let retry = DEFAULT_REQUEST_TIMEOUT.max(Span(5 * plan.round_trip().0));
        for client in &mut plan.clients {
            client.start = client.start + warm_up;
            if client.retry == ClientPlan::default().retry {
                client.retry = retry;
            }
            if rate.is_some() {
                let window = if let Pace::Closed { window, .. } = client.pace { window } else { 1 };
                client.pace = Pace::Closed { window, think: SpanRange::exactly(Span(0)) };
            }
        }
        let roster = NodeRoster { size: nodes, first_node_number: options.node_count.is_none().into() };
        let mean_request_interval = Span(rate.map_or(0, |rate| (1e6 / rate) as u64));
        Ok(Self {
            roster,
            mean_request_interval,
            plan,
            end: Time(duration.0) + warm_up,
            unresponsive_timeout,
        })
    }
}

fn check_range(option: &str, number: f64, range: RangeInclusive<f64>, lang: Lang) -> Result<f64, CliError> {
    if range.contains(&number) {
        return Ok(number);
    }
    let (least, most) = range.into_inner();
    // Debug format writes a huge number in few digits.
    let number = format!("{number:?}");
    let number = number.trim_end_matches(".0");
    Err(CliError::Input(said!(
        lang,
        "{option} must be between {least} and {most}, not {number}.",
        option,
        least,
        most,
        number
    )))
}

fn seconds_to_span(option: &str, number: f64, lang: Lang) -> Result<Span, CliError> {
    let range = DURATION_MIN.as_ms() / 1e3..=DURATION_MAX.as_ms() / 1e3;
    Ok(Span((check_range(option, number, range, lang)? * 1e6).round() as u64))
}

fn add_partitions(
    scenario: &mut Scenario,
    duration: Span,
    interval: Span,
    seed: u64,
    lang: Lang,
) -> Result<(), CliError> {
    let nodes = scenario.weights.len();
    let mut partitions = nemesis::random_partitions(nodes, duration, interval, seed);
    let room = FAULTS_MAX.saturating_sub(scenario.faults.len());
    scenario.faults.extend(partitions.by_ref().take(room));
    let why = if nodes == 1 {
        said!(lang, "a single-node cluster cannot be partitioned. Add nodes, or omit --nemesis.")
    } else if partitions.next().is_some() {
        said!(
            lang,
            "the partitions would exceed the limit of {FAULTS_MAX} faults. Increase --nemesis-interval.",
            FAULTS_MAX
        )
    } else {
        return Ok(());
    };
    Err(CliError::Input(why))
}

fn load_scenario(options: &ExecArgs, lang: Lang) -> Result<Scenario, CliError> {
    let Some(name) = &options.scenario else {
        let nodes = options.nodes.or(options.node_count).map_or(DEFAULT_NODE_COUNT, usize::from);
        return Ok(Scenario { duration: DEFAULT_DURATION, ..Scenario::plain(&PROTOCOLS[0], nodes) });
    };
    let (scenario, _) = source::load_scenario(name, lang)?;
    source::require_no_warnings(name, &scenario, lang)?;
    let nodes = scenario.weights.len();
    if let Some(count) = options.node_count.filter(|count| usize::from(*count) != nodes) {
        return Err(CliError::Input(said!(
            lang,
            "--node-count is {count}, but must be {nodes} to match {name}.",
            nodes,
            name,
            count
        )));
    }
    let mut fields = unsupported_fields(&scenario);
    // The claims of a gallery scenario describe the built-in protocol. Other claims may be meant for the program.
    fields.extend((!scenario.claims.is_empty() && find(name).is_none()).then_some("claims"));
    if !fields.is_empty() {
        let fields = Vec::from_iter(fields.iter().map(|field| format!("`{field}`"))).join(lang.marks().list);
        return Err(CliError::Input(said!(
            lang,
            "the scenario uses {fields}, which cannot be applied to an external program. Run a copy of the \
             scenario without {fields}.",
            fields
        )));
    }
    Ok(scenario)
}

/// Returns the default clients, which are spread over all nodes and share their keys.
fn default_clients(nodes: usize, asked: Option<usize>) -> Vec<ClientPlan> {
    let count = asked.unwrap_or(nodes.clamp(6, CLIENTS_MAX));
    // The check is inconclusive if too many operations on one key overlap.
    let keys = if asked.is_some() { (count as u8 / 2).max(3) } else { 3 };
    let client = |index| ClientPlan {
        pace: Pace::Closed { window: 1, think: SpanRange { least: Span::ms(10), most: Span::ms(90) } },
        target: (nodes <= count).then(|| NodeId::at(index % nodes)),
        reads: 50,
        cas: 20,
        keys,
        ..ClientPlan::default()
    };
    (0..count).map(client).collect()
}

/// Returns the JSON field that makes a fault impossible to inject into a real process.
fn unsupported_fault_field(kind: &FaultKind) -> Option<&'static str> {
    match kind {
        FaultKind::Crash { shutdown: Shutdown::Clean, .. } => (!group::CAN_TERMINATE).then_some("clean"),
        FaultKind::Crash { shutdown: Shutdown::PowerLoss, .. } => Some("power_cut"),
        FaultKind::Pause { .. } => (!group::CAN_PAUSE).then_some(kind.name()),
        FaultKind::AgentPause { .. } => Some("agent"),
        FaultKind::DiskStall { .. } | FaultKind::Jump { .. } => Some(kind.name()),
        FaultKind::Crash { shutdown: Shutdown::Killed, .. }
        | FaultKind::Partition { .. }
        | FaultKind::Cut { .. }
        | FaultKind::Slow { .. }
        | FaultKind::Loss { .. } => None,
    }
}

/// Returns the names of the scenario's fields and faults that `exec` cannot apply.
fn unsupported_fields(scenario: &Scenario) -> BTreeSet<&'static str> {
    let mut names = BTreeSet::from_iter(fields_unsupported_by_exec(scenario));
    names.extend((!scenario.network.own.is_empty()).then_some("network.delays"));
    names.extend(
        scenario.clients.iter().any(|client| client.asks != WorkloadKind::Registers).then_some("asks"),
    );
    let faults = scenario.faults.iter().filter(|fault| fault.enabled);
    names.extend(faults.filter_map(|fault| unsupported_fault_field(&fault.kind)));
    names
}
