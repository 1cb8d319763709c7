//! Runs a parameter sweep, with options that override the scenario file's, and reports the result as JSON.

use super::job::{Job, OF_CALLER, SLICE, Work, shard};
use super::{Place, Wrong, flag, parse, simulated};
use crate::compare::Availability;
use crate::model::{Lang, Undecided};
use crate::scenario::{
    CLAIMS_MAX, Claim, Fields, Measure, PATHS_MAX, Refusal, SEEDS_MAX, Scenario, VALUES_MAX, Words,
};
use crate::search::Shard;
use crate::sim::{Cluster, Progress};
use crate::sweep::{Axis, Clock, Drawn, Figure, Group, Groups, Measured, Outcome, Sample, Sweep, key};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// The maximum number of rows or lines in a result, which must fit into wasm memory.
const ENTRIES_MAX: u64 = 100_000;

/// The published reference measurements for each combination of parameter values.
pub(crate) type Published = Vec<Vec<(Measure, f64)>>;

/// The options of `quorate sweep`, which override the `sweep` and the claims of a scenario file.
pub(crate) struct Overrides {
    pub vary: Vec<Axis>,
    pub draw: Vec<Drawn>,
    pub seeds: Option<u64>,
    pub clock: Option<Clock>,
    pub claims: Vec<Claim>,
    /// Whether the result can be compared with published measurements. A shard may lack some combinations of values.
    pub is_comparable: bool,
}

impl Overrides {
    /// Builds the sweep. Also returns the published measurements, unless the overrides make them inapplicable.
    pub(crate) fn apply(self, scenario: &Scenario) -> Result<(Sweep, Published), Refusal> {
        let Self { vary, draw, seeds, clock, claims, is_comparable } = self;
        let mut series = scenario.sweep.as_deref().cloned().unwrap_or_default();
        series.seeds = seeds.unwrap_or(series.seeds);
        if let Some(Clock { from, to }) = clock {
            (series.from, series.to) = (from, Some(to));
        }
        let has_fields = !vary.is_empty() || !draw.is_empty();
        if has_fields || clock.is_some() || !claims.is_empty() || !is_comparable {
            series.published.clear();
        }
        let sweep = if has_fields {
            let clock = series.to.map(|to| Clock { from: series.from, to });
            Sweep::new(scenario, vary, series.seeds, clock)?.drawing(draw)?
        } else {
            Sweep::of(scenario, &series)?
        };
        // If the scenario has no sweep, its claims apply only to its own run.
        let claims =
            if claims.is_empty() && scenario.sweep.is_some() { scenario.claims.clone() } else { claims };
        Ok((sweep.claiming(claims)?, series.published))
    }
}

/// A run, as `quorate sweep --lines` prints it.
#[derive(Serialize, Deserialize)]
pub(crate) struct Line {
    #[serde(flatten)]
    pub sample: Sample,
    /// The run's availability metrics, or `None` if this JSON line was written by an earlier release.
    #[serde(flatten)]
    availability: Option<Availability>,
    /// The names of the nodes that failed to catch up with the rest of the cluster.
    #[serde(default)]
    pub behind: Vec<String>,
    /// The property checks that were skipped in this run, each with the reason.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unchecked: Vec<Unchecked>,
    /// The total number of runs in the sweep, across all its shards.
    #[serde(default)]
    pub of: u64,
}

impl Line {
    pub(crate) fn new((sample, verdict, availability): Measured, sweep: &Sweep) -> Self {
        let behind = verdict.behind.iter().map(|node| node.to_string()).collect();
        Self {
            sample,
            availability: Some(availability),
            behind,
            unchecked: Unchecked::all(&verdict.unchecked),
            of: sweep.points(),
        }
    }
}

/// A check that does not apply to a run: the id of its property, and the reason.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Unchecked {
    pub property: String,
    pub why: String,
}

impl Unchecked {
    pub(crate) fn all(checks: &[Undecided]) -> Vec<Self> {
        let one = |check: &Undecided| Self { property: check.property.id.into(), why: check.why.en.into() };
        checks.iter().map(one).collect()
    }
}

/// Starts a sweep, which runs a scenario with many values of its fields. The options are the same as for
/// `quorate sweep`: `vary`, `draw`, `seeds`, `from`, `to`, `claims`, `shard` and `lines`. `vary` and `draw` are
/// written as in a scenario file's `sweep`.
///
/// The result contains `rows` (one for each combination of values), `broken` (whether a claim failed) and, on
/// request, `lines` (one for each run). The job's progress reports the number of `runs` and how many are `done`.
///
/// # Errors
/// Fails if the text is not a scenario, an option is unknown or invalid, or a value is invalid for its field.
pub fn sweep(text: &str, options: &str) -> Result<Job, Wrong> {
    let (scenario, _) = simulated(text)?;
    let options = parse(options)?;
    let own = ["vary", "draw", "seeds", "from", "to", "claims", "shard", "lines"];
    let options = Place::named("options", &options).fields(&[&own[..], &OF_CALLER].concat())?;
    let (shard, has_lines) = (shard(&options)?, flag(&options, "lines")?.unwrap_or(false));
    let claims = options.get("claims").map_or(Ok(Vec::new()), |list| list.items(0, CLAIMS_MAX))?;
    let overrides = Overrides {
        vary: varied(&options, "vary", Axis::parse)?,
        draw: varied(&options, "draw", Drawn::parse)?,
        seeds: options.get("seeds").map(|place| place.count(1, SEEDS_MAX)).transpose()?.map(u64::from),
        clock: clock(&options, &scenario)?,
        claims: claims.iter().map(|place| claim(place, &scenario)).collect::<Result<_, _>>()?,
        is_comparable: shard == Shard::WHOLE,
    };
    let (sweep, published) = overrides.apply(&scenario)?;
    let runs = sweep.points_in(shard);
    let (name, entries) = if has_lines { ("lines", runs) } else { ("vary", runs.min(sweep.combinations())) };
    if entries > ENTRIES_MAX {
        return Err(Wrong {
            path: format!("options.{name}"),
            sentence: format!(
                "The result would have {entries} rows or lines, but the limit is {ENTRIES_MAX}. Split the \
                 sweep with `shard`."
            ),
        });
    }
    let ((groups, behind, unchecked), lines) = (Default::default(), has_lines.then(Vec::new));
    Ok(Job(Box::new(Sweeping {
        sweep,
        published,
        shard,
        done: 0,
        running: None,
        groups,
        behind,
        unchecked,
        lines,
    })))
}

/// Reads an option that maps each field path to a list of values, or to the text that the CLI accepts after `=`.
fn varied<T>(options: &Fields<'_>, name: &str, read: fn(&str) -> Result<T, Words>) -> Result<Vec<T>, Wrong> {
    let Some(place) = options.get(name) else { return Ok(Vec::new()) };
    let Some(paths) = place.value().and_then(Value::as_object).filter(|paths| paths.len() <= PATHS_MAX)
    else {
        let expected =
            format!("an object with up to {PATHS_MAX} field paths, such as {{\"network.loss\": [0, 0.1]}}");
        return Err(place.refuse(Words::only(Lang::En, expected)).into());
    };
    let paths: Vec<&str> = paths.keys().map(String::as_str).collect();
    let field = |(path, values): (&str, Place<'_>)| {
        let values = if values.is(Value::is_string) {
            values.word().to_owned()
        } else {
            let items = values.items(1, VALUES_MAX)?;
            items.iter().filter_map(Place::value).map(Value::to_string).collect::<Vec<_>>().join(",")
        };
        read(&format!("{path}={values}")).map_err(|why| Wrong {
            path: format!("options.{name}.{path}"),
            sentence: why.get(Lang::En).to_owned(),
        })
    };
    place.fields(&paths)?.iter().map(field).collect()
}

fn clock(options: &Fields<'_>, scenario: &Scenario) -> Result<Option<Clock>, Refusal> {
    let from = options.get("from").map(|place| claim(&place, scenario)).transpose()?;
    let to = options.get("to").map(|place| claim(&place, scenario)).transpose()?;
    if from.is_some() && to.is_none() {
        return Err(options
            .need("to")
            .refuse(Words::only(Lang::En, "a claim that marks the end of the measured interval")));
    }
    Ok(to.map(|to| Clock { from, to }))
}

fn claim(place: &Place<'_>, scenario: &Scenario) -> Result<Claim, Refusal> {
    Claim::from_json(&place.value().map(Value::to_string).unwrap_or_default(), scenario).map_err(|refusal| {
        let path = refusal.path.split_once('.').map_or("", |(_, inner)| inner).to_owned();
        place.within(Refusal { path, ..refusal })
    })
}

/// A sweep in progress. It aggregates the results, and keeps those of individual runs only on request.
struct Sweeping {
    sweep: Sweep,
    published: Published,
    shard: Shard,
    done: u64,
    running: Option<Running>,
    groups: Groups,
    /// The number of runs with lagging nodes, indexed by the [`key`] of their parameter values.
    behind: BTreeMap<String, u64>,
    /// The property checks that were skipped in at least one run of the sweep.
    unchecked: BTreeSet<Unchecked>,
    lines: Option<Vec<Value>>,
}

struct Running {
    vary: Map<String, Value>,
    seed: u64,
    cluster: Box<dyn Cluster>,
}

impl Work for Sweeping {
    fn advance(&mut self, _: Duration) -> Result<bool, Wrong> {
        let (runs, point) = (self.sweep.points_in(self.shard), self.shard.schedule(self.done));
        if self.done == runs {
            return Ok(false);
        }
        let mut run = match self.running.take() {
            Some(run) => run,
            None => {
                let (vary, scenario) = self.sweep.scenario(point)?;
                Running { vary, seed: scenario.seed, cluster: scenario.run() }
            }
        };
        if run.cluster.advance(SLICE) == Progress::Running {
            self.running = Some(run);
            return Ok(true);
        }
        let line = Line::new(self.sweep.measure(point, run.vary, run.seed, &*run.cluster), &self.sweep);
        if let Some(lines) = &mut self.lines {
            lines.push(json!(line));
        }
        if !line.behind.is_empty() {
            *self.behind.entry(key(&line.sample.vary)).or_default() += 1;
        }
        self.unchecked.extend(line.unchecked);
        self.groups.add(line.sample);
        self.done += 1;
        Ok(self.done < runs)
    }

    fn progress(&self) -> Value {
        json!({ "done": self.done, "runs": self.sweep.points_in(self.shard) })
    }

    fn answer(self: Box<Self>) -> Value {
        let Self { published, groups, behind, unchecked, lines, .. } = *self;
        let groups = groups.finish();
        let rows = groups.iter().enumerate().map(|(place, group)| {
            let behind = behind.get(&key(&group.vary)).copied().unwrap_or(0);
            row(group, behind, published.get(place).map_or(&[], Vec::as_slice))
        });
        let mut answer = json!({ "broken": groups.iter().any(|group| group.broken > Some(0)) });
        answer["rows"] = rows.collect();
        if !unchecked.is_empty() {
            answer["unchecked"] = json!(unchecked);
        }
        if let Some(lines) = lines {
            answer["lines"] = lines.into();
        }
        answer
    }
}

fn row(group: &Group, left_behind: u64, published: &[(Measure, f64)]) -> Value {
    let mean = |figure: Figure| (format!("{figure:?}").to_lowercase(), json!(group.figure(figure)));
    let beside = |(measure, theirs): &(Measure, f64)| {
        json!({
            "measure": measure.to_string(),
            "ours": group.measured(*measure),
            "published": theirs,
            "interval": group.interval(*measure),
        })
    };
    let mut row = json!({
        "vary": group.vary,
        "runs": group.runs,
        "asked": group.asked,
        "answered": group.answered,
        "median_ms": group.percentile(50),
        "mean_ms": group.mean(),
        "p90_ms": group.percentile(90),
        "mean": Map::from_iter(Figure::ALL.map(mean)),
        "claims_broken": group.broken,
        "left_behind": left_behind,
        "published": published.iter().map(beside).collect::<Value>(),
    });
    for (outcome, runs) in Outcome::ALL.into_iter().zip(group.outcomes) {
        row[format!("{outcome:?}").to_lowercase()] = runs.into();
    }
    row
}
