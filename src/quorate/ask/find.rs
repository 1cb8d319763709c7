//! Searches for a counterexample, shrinks it and reports the result as JSON.

use super::job::{Job, OF_CALLER, SLICE, Work, shard};
use super::{Place, Wrong, choice, flag, lang, parse, simulated};
use crate::model::{Fingerprint, Lang, NodeSet, PropertyKind};
use crate::scenario::{Scenario, Words, seed, to_json, to_link};
use crate::search::{Finder, Found, Options, Search, Shard, Shrinker, interesting};
use crate::sim::{Cluster, Progress};
use serde_json::{Value, json};
use std::hash::{Hash, Hasher};
use std::time::Duration;

/// The number of fault schedules that a counterexample search tries if no limit is given.
const SCHEDULES: u64 = 20_000;
/// The largest schedule count that a JavaScript number can represent exactly.
const SCHEDULES_MAX: i64 = 1 << 53;
/// The maximum search time in seconds, chosen so that the clock cannot overflow.
pub(crate) const SECONDS_MAX: f64 = 1e9;

/// The options of `quorate find`, which say what to search for and for how long.
pub(crate) struct Query {
    pub seconds: Option<f64>,
    pub schedules: Option<u64>,
    pub shard: Shard,
    pub seed: u64,
    pub property: Option<&'static str>,
    pub promised: bool,
    pub shrink: bool,
    pub lang: Lang,
}

/// A job that searches for a counterexample and then shrinks it.
pub(crate) struct Finding {
    query: Query,
    /// A hash that identifies the reports that belong to the same search.
    fingerprint: u64,
    /// The maximum number of schedules to try.
    limit: Option<u64>,
    finder: Finder,
    /// The time spent searching, excluding shrinking.
    spent: Duration,
    stage: Stage,
}

enum Stage {
    Searching,
    Shrinking(Box<Shrinker>),
    /// A counterexample that was not shrunk is being rerun to count its notable events.
    Replaying(Box<Found>, Box<dyn Cluster>),
    /// The search has finished. Holds the counterexample, if any, and the number of notable events that lead up to
    /// its violation.
    Done(Option<(Box<Found>, u32)>),
}

/// Returns the IDs of the flaws that a search can enable.
pub(crate) fn flaws(scenario: &Scenario) -> Vec<&'static str> {
    scenario.spec().flaws.iter().map(|flaw| flaw.id).collect()
}

/// Returns the IDs of the properties that a search can try to violate.
pub(crate) fn properties(scenario: &Scenario) -> Vec<&'static str> {
    let words = scenario.entry.words().into_iter();
    words.filter(|(kind, _)| *kind == PropertyKind::Always).map(|(_, word)| word.id).collect()
}

/// Starts a search for a schedule that makes a scenario violate a property. The result and the options are the same
/// as for `quorate find`: `seconds`, `schedules`, `shard`, `seed`, `flaws`, `property`, `promised`, `shrink` and
/// `lang`. The job's progress reports the number of schedules `tried`, the limit `schedules`, and whether it is
/// `simplifying`.
///
/// # Errors
/// Fails if the text is not a scenario, or if an option is unknown or invalid.
pub fn find(text: &str, options: &str) -> Result<Job, Wrong> {
    let (mut scenario, _) = simulated(text)?;
    let options = parse(options)?;
    let own = ["seconds", "schedules", "shard", "seed", "flaws", "property", "promised", "shrink", "lang"];
    let options = Place::named("options", &options).fields(&[&own[..], &OF_CALLER].concat())?;
    let (flaws, properties) = (flaws(&scenario), properties(&scenario));
    if let Some(list) = options.get("flaws") {
        for place in list.items(0, flaws.len().max(1))? {
            scenario.settings.set_flaw(flaws[place.choice(&flaws)?], true);
        }
    }
    let schedules = options.get("schedules").map(|place| place.whole(0, SCHEDULES_MAX)).transpose()?;
    let query = Query {
        seconds: options.get("seconds").map(|place| place.decimal(0.0, SECONDS_MAX)).transpose()?,
        schedules: schedules.map(i64::unsigned_abs),
        shard: shard(&options)?,
        seed: options.get("seed").map_or(Ok(0), |place| seed(&place))?,
        property: choice(&options, "property", &properties)?.map(|place| properties[place]),
        promised: flag(&options, "promised")?.unwrap_or(false),
        shrink: flag(&options, "shrink")?.unwrap_or(true),
        lang: lang(&options)?,
    };
    if query.promised && query.property.is_some() {
        let expected = Words::only(Lang::En, "omitted when `property` is set");
        return Err(options.need("promised").refuse(expected).into());
    }
    Ok(Job(Box::new(Finding::new(&scenario, query))))
}

impl Finding {
    pub(crate) fn new(scenario: &Scenario, query: Query) -> Self {
        let limit = query.schedules.or(query.seconds.is_none().then_some(SCHEDULES));
        let options = Options {
            seed: query.seed,
            shard: query.shard,
            schedules: limit,
            property: query.property,
            promised_only: query.promised,
        };
        let mut fingerprint = Fingerprint::after(0);
        (to_json(scenario), query.property, query.promised).hash(&mut fingerprint);
        let (fingerprint, finder) = (fingerprint.finish(), Finder::new(scenario, options));
        Self { query, fingerprint, limit, finder, spent: Duration::ZERO, stage: Stage::Searching }
    }

    /// Searches for about `work` units of work, and returns whether the search is still running. `elapsed` returns
    /// the time since the search began.
    pub(crate) fn search(&mut self, work: u32, elapsed: impl FnOnce() -> Duration) -> bool {
        let is_running = self.finder.advance(work) == Search::Running;
        self.spent = elapsed();
        if is_running && self.query.seconds.is_none_or(|most| self.spent.as_secs_f64() < most) {
            return true;
        }
        self.stage = match self.finder.found() {
            None => Stage::Done(None),
            Some(found) if self.query.shrink => Stage::Shrinking(Box::new(Shrinker::new(found))),
            Some(found) => replaying(found),
        };
        false
    }

    /// Shrinks or replays the counterexample for about `work` units of work. Returns `false` if nothing was left to do.
    pub(crate) fn simplify(&mut self, work: u32) -> bool {
        let Some(first) = self.finder.found() else { return false };
        match &mut self.stage {
            Stage::Searching | Stage::Done(_) => return false,
            Stage::Shrinking(shrinker) => {
                if !self.query.shrink || shrinker.advance(work) {
                    self.stage = shrinker.shrunk().map_or_else(
                        || replaying(first),
                        |small| {
                            let (scenario, violation) = (small.scenario, small.violation);
                            let found = Found { scenario, violation, schedule: first.schedule };
                            Stage::Done(Some((Box::new(found), small.interesting)))
                        },
                    );
                }
            }
            Stage::Replaying(found, run) => {
                if run.advance(work) != Progress::Running {
                    let count = interesting(&**run, found.violation.event);
                    self.stage = Stage::Done(Some((found.clone(), count)));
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
    pub(crate) fn failure(&self) -> Option<(&Found, u32)> {
        let Stage::Done(Some((found, interesting))) = &self.stage else { return None };
        Some((found, *interesting))
    }

    pub(crate) fn report(&self) -> Value {
        let Self { query, finder, .. } = self;
        let (spent, coverage) = (self.spent.as_secs_f64(), finder.coverage());
        let never: Vec<&str> = coverage.never().map(|rule| rule.name).collect();
        json!({
            "tried": finder.tried(),
            "undecided": finder.undecided(),
            "unchecked": super::sweep::Unchecked::all(finder.unchecked()),
            "seconds": (spent * 1e3).round() / 1e3,
            "per_second": (finder.tried() as f64 / spent.max(1e-6)).round(),
            "search": format!("{:016x}", self.fingerprint),
            "seed": query.seed,
            "shard": format!("{}/{}", query.shard.index, query.shard.of),
            "coverage": { "rules": coverage.rules(), "fired": coverage.fired(), "never": never },
            "found": self.failure().map(|(found, interesting)| failure(found, interesting, query.lang)),
        })
    }
}

impl Work for Finding {
    fn advance(&mut self, elapsed: Duration) -> Result<bool, Wrong> {
        if matches!(self.stage, Stage::Searching) {
            self.search(SLICE, || elapsed);
        } else {
            self.simplify(SLICE);
        }
        Ok(!matches!(self.stage, Stage::Done(_)))
    }

    fn progress(&self) -> Value {
        let simplifying = matches!(self.stage, Stage::Shrinking(_));
        json!({ "tried": self.finder.tried(), "schedules": self.limit, "simplifying": simplifying })
    }

    fn answer(self: Box<Self>) -> Value {
        self.report()
    }
}

fn replaying(found: &Found) -> Stage {
    let found = found.retold();
    let run = found.scenario.run();
    Stage::Replaying(Box::new(found), run)
}

fn failure(Found { schedule, scenario, violation }: &Found, interesting: u32, lang: Lang) -> Value {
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
