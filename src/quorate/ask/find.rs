//! Searches for a counterexample, shrinks it and reports the result as JSON.

use super::job::{CALLER_HANDLED_OPTIONS, IncrementalJob, Job, WORK_PER_SLICE, read_shard_option};
use super::{
    ApiError, JsonCursor, parse, parse_simulated_scenario, read_choice_option, read_flag_option,
    read_lang_option,
};
use crate::model::{Fingerprint, Lang, NodeSet, PropertyKind, said};
use crate::scenario::{LocalizedText, Scenario, read_seed, to_json, to_link};
use crate::search::{FailingSchedule, Finder, FinderStatus, Options, Shard, Shrinker, count_notable_events};
use crate::sim::{Progress, SimulatedRun};
use crate::verdict::{Judgement, describe_skipped_checks};
use serde_json::{Value, json};
use std::hash::{Hash, Hasher};
use std::time::Duration;

/// The number of fault schedules that a counterexample search tries if no limit is given.
const DEFAULT_SCHEDULE_LIMIT: u64 = 20_000;
/// The largest schedule count that a JavaScript number can represent exactly.
const SCHEDULES_MAX: i64 = 1 << 53;
/// The maximum search time in seconds, chosen so that the clock cannot overflow.
pub(crate) const SECONDS_MAX: f64 = 1e9;

/// The options of `quorate find`, which say what to search for and for how long.
pub(crate) struct FindOptions {
    pub seconds: Option<f64>,
    pub schedules: Option<u64>,
    pub shard: Shard,
    pub seed: u64,
    pub property: Option<&'static str>,
    pub guaranteed_properties_only: bool,
    pub shrink: bool,
    pub lang: Lang,
}

/// A job that searches for a counterexample and then shrinks it.
pub(crate) struct FindJob {
    query: FindOptions,
    /// A hash that identifies the reports that belong to the same search.
    fingerprint: u64,
    /// Why the scenario may not run as it reads.
    warning: Option<LocalizedText>,
    /// The maximum number of schedules to try.
    schedules_max: Option<u64>,
    finder: Finder,
    /// The time spent searching, excluding shrinking.
    search_time: Duration,
    phase: FindJobPhase,
}

enum FindJobPhase {
    Searching,
    Shrinking(Box<Shrinker>),
    /// A counterexample that was not shrunk is being rerun to count its notable events.
    Replaying(Box<FailingSchedule>, Box<dyn SimulatedRun>),
    /// The search has finished. Holds the counterexample, if any, and the number of notable events that lead up to
    /// its violation.
    Done(Option<(Box<FailingSchedule>, u32)>),
}

/// Returns the IDs of the properties that a search can try to violate.
pub(crate) fn safety_property_ids(scenario: &Scenario) -> Vec<&'static str> {
    let words = scenario.entry.property_specs().into_iter();
    words.filter(|(kind, _)| *kind == PropertyKind::Always).map(|(_, word)| word.id).collect()
}

/// Starts a search for a schedule that makes a scenario violate a property. The result and the options are the same
/// as for `quorate find`: `seconds`, `schedules`, `shard`, `seed`, `flaws`, `property`, `promised`, `shrink` and
/// `lang`. The job's progress reports the number of schedules `tried`, the limit `schedules`, and whether it is
/// `simplifying`.
///
/// # Errors
/// Fails if the text is not a scenario, or if an option is unknown or invalid.
pub fn find(text: &str, options: &str) -> Result<Job, ApiError> {
    let (mut scenario, _) = parse_simulated_scenario(text)?;
    let options = parse(options)?;
    let own = ["seconds", "schedules", "shard", "seed", "flaws", "property", "promised", "shrink", "lang"];
    let options = JsonCursor::with_path("options", &options)
        .read_fields(&[&own[..], &CALLER_HANDLED_OPTIONS].concat())?;
    let (flaws, properties) = (scenario.flaw_ids(), safety_property_ids(&scenario));
    if let Some(list) = options.get("flaws") {
        for place in list.read_list(0, flaws.len().max(1))? {
            scenario.settings.set_flaw(flaws[place.read_choice(&flaws)?], true);
        }
    }
    let schedules = options.get("schedules").map(|place| place.read_integer(0, SCHEDULES_MAX)).transpose()?;
    let query = FindOptions {
        seconds: options.get("seconds").map(|place| place.read_decimal(0.0, SECONDS_MAX)).transpose()?,
        schedules: schedules.map(i64::unsigned_abs),
        shard: read_shard_option(&options)?,
        seed: options.get("seed").map_or(Ok(0), |place| read_seed(&place))?,
        property: read_choice_option(&options, "property", &properties)?.map(|place| properties[place]),
        guaranteed_properties_only: read_flag_option(&options, "promised")?.unwrap_or(false),
        shrink: read_flag_option(&options, "shrink")?.unwrap_or(true),
        lang: read_lang_option(&options)?,
    };
    if query.guaranteed_properties_only && query.property.is_some() {
        let expected = LocalizedText::only(Lang::En, "omitted when `property` is set");
        return Err(options.required("promised").error(expected).into());
    }
    Ok(Job(Box::new(FindJob::new(&scenario, query))))
}

impl FindJob {
    pub(crate) fn new(scenario: &Scenario, query: FindOptions) -> Self {
        let schedules_max = query.schedules.or(query.seconds.is_none().then_some(DEFAULT_SCHEDULE_LIMIT));
        let options = Options {
            seed: query.seed,
            shard: query.shard,
            schedules: schedules_max,
            property: query.property,
            guaranteed_only: query.guaranteed_properties_only,
        };
        let mut fingerprint = Fingerprint::after(0);
        (to_json(scenario), query.property, query.guaranteed_properties_only).hash(&mut fingerprint);
        let (fingerprint, finder) = (fingerprint.finish(), Finder::new(scenario, options));
        Self {
            query,
            fingerprint,
            warning: scenario.warnings().into_iter().next(),
            schedules_max,
            finder,
            search_time: Duration::ZERO,
            phase: FindJobPhase::Searching,
        }
    }

    /// Searches for about `work` units of work, and returns whether the search is still running. `elapsed` returns
    /// the time since the search began.
    pub(crate) fn search(&mut self, work: u32, elapsed: impl FnOnce() -> Duration) -> bool {
        let is_running = self.finder.advance(work) == FinderStatus::Running;
        self.search_time = elapsed();
        if is_running && self.query.seconds.is_none_or(|most| self.search_time.as_secs_f64() < most) {
            return true;
        }
        self.phase = match self.finder.found() {
            None => FindJobPhase::Done(None),
            Some(found) if self.query.shrink => FindJobPhase::Shrinking(Box::new(Shrinker::new(found))),
            Some(found) => start_replay(found),
        };
        false
    }

    /// Shrinks or replays the counterexample for about `work` units of work. Returns `false` if nothing was left to do.
    pub(crate) fn simplify(&mut self, work: u32) -> bool {
        let Some(first) = self.finder.found() else { return false };
        match &mut self.phase {
            FindJobPhase::Searching | FindJobPhase::Done(_) => return false,
            FindJobPhase::Shrinking(shrinker) => {
                if !self.query.shrink || shrinker.advance(work) {
                    self.phase = shrinker.shrunk().map_or_else(
                        || start_replay(first),
                        |small| {
                            let (scenario, violation) = (small.scenario, small.violation);
                            let found = FailingSchedule { scenario, violation, schedule: first.schedule };
                            FindJobPhase::Done(Some((Box::new(found), small.interesting)))
                        },
                    );
                }
            }
            FindJobPhase::Replaying(found, run) => {
                if run.advance(work) != Progress::Running {
                    let count = count_notable_events(&**run, found.violation.event);
                    self.phase = FindJobPhase::Done(Some((found.clone(), count)));
                }
            }
        }
        true
    }

    /// Makes [`Self::simplify`] finish with the smallest counterexample found so far.
    #[cfg(feature = "cli")]
    pub(crate) const fn stop_shrinking(&mut self) {
        self.query.shrink = false;
    }

    #[cfg(feature = "cli")]
    pub(crate) const fn finder(&self) -> &Finder {
        &self.finder
    }

    /// Returns the counterexample to report, with its number of notable events.
    pub(crate) fn counterexample(&self) -> Option<(&FailingSchedule, u32)> {
        let FindJobPhase::Done(Some((found, interesting))) = &self.phase else { return None };
        Some((found, *interesting))
    }

    pub(crate) fn report(&self) -> Value {
        let Self { query, finder, .. } = self;
        let (spent, coverage) = (self.search_time.as_secs_f64(), finder.coverage());
        let never: Vec<&str> = coverage.unfired_rules().map(|rule| rule.name).collect();
        let mut report = json!({
            "tried": finder.tried(),
            "undecided": finder.undecided(),
            "unchecked": super::sweep::SkippedCheck::from_checks(finder.skipped_checks()),
            "seconds": (spent * 1e3).round() / 1e3,
            "per_second": (finder.tried() as f64 / spent.max(1e-6)).round(),
            "search": format!("{:016x}", self.fingerprint),
            "seed": query.seed,
            "shard": format!("{}/{}", query.shard.index, query.shard.count),
            "coverage": { "rules": coverage.rules(), "fired": coverage.fired(), "never": never },
            "found": self.counterexample().map(|(found, interesting)| counterexample_to_json(found, interesting, query.lang)),
        });
        if let Some(warning) = &self.warning {
            report["warning"] = warning.get(query.lang).into();
        }
        add_judgement(&mut report, query.lang);
        report
    }
}

/// Judges the report of a search, or the merged reports of its shards. Adds the `judgement` to it, and the `reason` if
/// there is no verdict.
pub(crate) fn add_judgement(report: &mut Value, lang: Lang) -> Judgement {
    let judgement = if !report["found"].is_null() {
        Judgement::Failed
    } else if let Some(reason) = reason_for_no_verdict(report, lang) {
        report["reason"] = reason.into();
        Judgement::NoVerdict
    } else {
        Judgement::Passed
    };
    report["judgement"] = json!(judgement);
    judgement
}

fn reason_for_no_verdict(report: &Value, lang: Lang) -> Option<String> {
    let (tried, undecided) = (&report["tried"], &report["undecided"]);
    if let Some(shards) = report["missing"].as_array() {
        let shards = Vec::from_iter(shards.iter().filter_map(Value::as_str)).join(lang.marks().list);
        Some(said!(lang, "The search is incomplete, because these shards are missing: {shards}.", shards))
    } else if report["interrupted"] == true {
        Some(said!(lang, "The search was interrupted after {tried} schedules, so it is incomplete.", tried))
    } else if *tried == 0 {
        Some(said!(lang, "No schedule was tried."))
    } else if *undecided != 0 {
        Some(said!(lang, "A check was inconclusive in {undecided} of the schedules.", undecided))
    } else {
        let unchecked = report["unchecked"].as_array().into_iter().flatten();
        let unchecked = unchecked.filter_map(|check| check["property"].as_str().zip(check["why"].as_str()));
        describe_skipped_checks(unchecked, lang).or_else(|| Some(report["warning"].as_str()?.to_owned()))
    }
}

impl IncrementalJob for FindJob {
    fn advance(&mut self, elapsed: Duration) -> Result<bool, ApiError> {
        if matches!(self.phase, FindJobPhase::Searching) {
            self.search(WORK_PER_SLICE, || elapsed);
        } else {
            self.simplify(WORK_PER_SLICE);
        }
        Ok(!matches!(self.phase, FindJobPhase::Done(_)))
    }

    fn progress(&self) -> Value {
        let simplifying = matches!(self.phase, FindJobPhase::Shrinking(_));
        json!({ "tried": self.finder.tried(), "schedules": self.schedules_max, "simplifying": simplifying })
    }

    fn answer(self: Box<Self>) -> Value {
        self.report()
    }
}

fn start_replay(found: &FailingSchedule) -> FindJobPhase {
    let found = found.with_description();
    let run = found.scenario.run();
    FindJobPhase::Replaying(Box::new(found), run)
}

fn counterexample_to_json(
    FailingSchedule { schedule, scenario, violation }: &FailingSchedule,
    interesting: u32,
    lang: Lang,
) -> Value {
    let names = |set: NodeSet| set.iter().map(|node| node.to_string()).collect::<Vec<_>>();
    json!({
        "schedule": schedule,
        "property": violation.property.id,
        "at": violation.at.as_ms(),
        "sentence": violation.witness.sentence(lang),
        "nodes": names(violation.witness.nodes),
        "quorums": violation.witness.quorums.map(|(one, other)| [names(one), names(other)]),
        "interesting": interesting,
        "link": to_link(scenario, None),
        "scenario": serde_json::from_str::<Value>(&to_json(scenario)).unwrap_or_default(),
    })
}
