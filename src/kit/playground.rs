//! Registers third-party protocols, and runs the playground, the CLI or a test with them.

use crate::guard::{GuardedNode, is_defect};
use crate::validate;
use quorate::catalogue::{self, Entry, Listed};
use quorate::model::Lang;
use quorate::scenario::{self, DEFAULT_NODE_COUNT, Scenario};
use quorate::search::{FailingSchedule, Finder, FinderStatus, Options, Shrinker};
use quorate::sim::{Progress, SimulatedRun};
use std::any::type_name;
use std::process::ExitCode;

/// The work budget for each call that advances a simulation, a counterexample search or a shrinker.
const WORK_PER_SLICE: u32 = 10_000;
const EVENT_LIMIT_MESSAGE: &str =
    "reached the event limit before it finished. Check whether the nodes cause a message storm.";

/// An instance of Quorate that includes your own protocols, listed before the built-in ones.
///
/// The protocol catalogue is global, so all playgrounds in a program must use the same protocols.
#[derive(Debug)]
#[must_use]
pub struct Playground {
    custom_protocols: Vec<Entry>,
}

impl Playground {
    /// Creates a playground that opens with the first scenario of protocol `P`.
    pub fn of<P: Listed>() -> Self {
        Self { custom_protocols: Vec::new() }.and::<P>()
    }

    /// Adds another protocol.
    pub fn and<P: Listed>(mut self) -> Self {
        self.custom_protocols.push(Entry::guest::<GuardedNode<P>>(type_name::<P>()));
        self
    }

    /// Runs the program. A native build runs the `quorate` CLI with two extra subcommands, `serve` and `build`.
    /// These compile the same program to WebAssembly, where this function starts the web playground.
    pub fn run(self) -> ExitCode {
        #[cfg(target_arch = "wasm32")]
        {
            console_error_panic_hook::set_once();
            if let Err(mistakes) = self.register() {
                wasm_bindgen::throw_str(&mistakes);
            }
            quorate_page::run();
            ExitCode::SUCCESS
        }
        #[cfg(not(target_arch = "wasm32"))]
        crate::site::run_cli(self.register().err())
    }

    /// Verifies the claims in every scenario of the protocols, and runs each scenario twice to check that it is
    /// deterministic.
    ///
    /// # Panics
    /// Panics if a claim or a story does not match the run, or if the two runs differ.
    #[track_caller]
    pub fn assert_claims(&self) {
        let names = self.register_or_panic().into_iter().flat_map(|entry| entry.scenarios);
        for scenario in names.filter_map(|(name, _)| scenario::read(name)) {
            for claim_result in scenario::replay(&scenario) {
                assert!(
                    claim_result.ok,
                    "{}: {} — {}",
                    scenario.id,
                    claim_result.text.get(Lang::En),
                    claim_result.reason.get(Lang::En)
                );
            }
            let digest = || run_to_end(&scenario).trace().digest();
            assert!(
                digest() == digest(),
                "{}: two runs of this scenario gave different results. Check whether a node reads the \
                 system clock.",
                scenario.id
            );
        }
    }

    /// Searches for counterexamples in `schedules` random schedules based on each protocol's first scenario, then
    /// repeats the search with each flaw enabled.
    ///
    /// # Panics
    /// Panics if a guaranteed property is violated with no flaw enabled, if a flaw does not violate the property
    /// that it declares, or if a schedule is too large to check.
    #[track_caller]
    pub fn assert_safe(&self, schedules: u64) {
        for entry in self.register_or_panic() {
            let first = entry.scenarios.first().and_then(|(name, _)| scenario::read(name));
            let mut base_scenario = first.unwrap_or_else(|| Scenario::plain(entry, DEFAULT_NODE_COUNT));
            entry.spec.flaws.iter().for_each(|flaw| base_scenario.settings.set_flaw(flaw.id, false));
            if let Some(found) = find_counterexample(&base_scenario, None, schedules) {
                panic!("{}", shrink_and_describe(&found));
            }
            for flaw in entry.spec.flaws {
                let mut flawed = base_scenario.clone();
                flawed.settings.set_flaw(flaw.id, true);
                let Some(found) = find_counterexample(&flawed, Some(flaw.breaks), schedules) else {
                    panic!(
                        "flaw `{}` did not cause a violation of `{}` in {schedules} schedules",
                        flaw.id, flaw.breaks
                    );
                };
                assert!(!is_defect(&found.violation.witness), "{}", shrink_and_describe(&found));
            }
        }
    }

    /// Runs a JSON scenario and asserts that its properties hold. `find --test` generates tests that call this
    /// method. They refer to the node's type through the module that defines it, so make that module public or
    /// shorten the path.
    ///
    /// # Panics
    /// Panics if the document cannot be parsed, a property is violated, or a check is inconclusive.
    #[track_caller]
    pub fn assert_holds(&self, document: &str) {
        self.register_or_panic();
        let scenario = scenario::from_json(document).unwrap_or_else(|refusal| panic!("{refusal}"));
        let run = run_to_end(&scenario);
        if let Some(violation) = run.violations().first() {
            panic!(
                "{} at {} ms: {}",
                violation.property.id,
                violation.at,
                violation.witness.sentence(Lang::En)
            );
        }
        assert!(run.undecided().is_empty(), "A check was inconclusive in this run.");
    }

    fn register_or_panic(&self) -> Vec<&'static Entry> {
        self.register().unwrap_or_else(|mistakes| panic!("{mistakes}"))
    }

    /// Adds the protocols to the catalogue. On failure, the message has one line for each error in their declarations.
    fn register(&self) -> Result<Vec<&'static Entry>, String> {
        if !catalogue::register(&self.custom_protocols) {
            return Err("All playgrounds in a program must use the same protocols.".to_owned());
        }
        let entries: Vec<_> =
            self.custom_protocols.iter().filter_map(|guest| catalogue::find(guest.id)).collect();
        let mistakes: Vec<String> =
            entries.iter().flat_map(|entry| validate::declaration_errors(entry)).collect();
        if mistakes.is_empty() { Ok(entries) } else { Err(mistakes.join("\n")) }
    }
}

fn run_to_end(scenario: &Scenario) -> Box<dyn SimulatedRun> {
    let mut run = scenario.run();
    while run.advance(WORK_PER_SLICE) == Progress::Running {}
    assert!(run.computed() == run.end(), "The run {EVENT_LIMIT_MESSAGE}");
    run
}

fn find_counterexample(
    base_scenario: &Scenario,
    property: Option<&'static str>,
    schedules: u64,
) -> Option<FailingSchedule> {
    let options =
        Options { schedules: Some(schedules), property, guaranteed_only: true, ..Options::default() };
    let mut finder = Finder::new(base_scenario, options);
    while finder.advance(WORK_PER_SLICE) == FinderStatus::Running && finder.cut_short() == 0 {}
    assert!(finder.cut_short() == 0, "A schedule {EVENT_LIMIT_MESSAGE}");
    finder.found().cloned()
}

/// Shrinks a counterexample, and returns a description of the violation with a link to the shrunk scenario.
fn shrink_and_describe(found: &FailingSchedule) -> String {
    let mut shrinker = Shrinker::new(found);
    while !shrinker.advance(WORK_PER_SLICE) {}
    let small = shrinker.shrunk();
    let (scenario, violation) = small
        .as_ref()
        .map_or((&found.scenario, &found.violation), |small| (&small.scenario, &small.violation));
    let (why, link) = (violation.witness.sentence(Lang::En), scenario::to_link(scenario, None));
    format!(
        "{}: {why}\nTo watch this run, append the following to your playground's URL:\n{link}",
        violation.property.id
    )
}
