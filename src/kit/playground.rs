//! Registers outside protocols, and runs the page, the command or a test with them.

use crate::examine;
use crate::guard::{Guarded, is_defect};
use quorate::catalogue::{self, Entry, Listed};
use quorate::model::Lang;
use quorate::scenario::{self, NODES_USUAL, Scenario};
use quorate::search::{Finder, Found, Options, Search, Shrinker};
use quorate::sim::{Cluster, Progress};
use std::any::type_name;
use std::process::ExitCode;

/// The work that is done at a time.
const SLICE: u32 = 10_000;
const STORM: &str =
    "reached the event limit before it finished. Check whether the nodes cause a message storm.";

/// Quorate with protocols of your own, which come before the built-in ones.
///
/// A program has one list of protocols, so all playgrounds in it must name the same ones.
#[derive(Debug)]
#[must_use]
pub struct Playground {
    guests: Vec<Entry>,
}

impl Playground {
    /// A playground that opens with the first scenario of this protocol.
    pub fn of<P: Listed>() -> Self {
        Self { guests: Vec::new() }.and::<P>()
    }

    /// Adds another protocol.
    pub fn and<P: Listed>(mut self) -> Self {
        self.guests.push(Entry::guest::<Guarded<P>>(type_name::<P>()));
        self
    }

    /// Runs the program. Natively it is the command `quorate` with two more subcommands, `serve` and `build`. They
    /// compile the same program to WebAssembly, where it is the page.
    #[must_use]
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
        crate::site::command(self.register().err())
    }

    /// Replays the scenarios of the protocols, twice each.
    ///
    /// # Panics
    /// If a claim or a story is untrue, or the two runs differ.
    #[track_caller]
    pub fn assert_claims(&self) {
        let names = self.entries().into_iter().flat_map(|entry| entry.scenarios);
        for scenario in names.filter_map(|(name, _)| scenario::read(name)) {
            for kept in scenario::replay(&scenario) {
                assert!(
                    kept.ok,
                    "{}: {} — {}",
                    scenario.id,
                    kept.text.get(Lang::En),
                    kept.reason.get(Lang::En)
                );
            }
            let digest = || finished(&scenario).trace().digest();
            assert!(
                digest() == digest(),
                "{}: two runs of this scenario gave different results. Check whether a node reads the \
                 system clock.",
                scenario.id
            );
        }
    }

    /// Searches this number of schedules around the first scenario of each protocol, and again for each flaw.
    ///
    /// # Panics
    /// If a promised property breaks without a flaw, a flaw does not break the property that it names, or a schedule
    /// is too large to be checked.
    #[track_caller]
    pub fn assert_safe(&self, schedules: u64) {
        for entry in self.entries() {
            let first = entry.scenarios.first().and_then(|(name, _)| scenario::read(name));
            let mut around = first.unwrap_or_else(|| Scenario::plain(entry, NODES_USUAL));
            entry.spec.flaws.iter().for_each(|flaw| around.settings.set_flaw(flaw.id, false));
            if let Some(found) = search(&around, None, schedules) {
                panic!("{}", simplified(&found));
            }
            for flaw in entry.spec.flaws {
                let mut flawed = around.clone();
                flawed.settings.set_flaw(flaw.id, true);
                let Some(found) = search(&flawed, Some(flaw.breaks), schedules) else {
                    panic!(
                        "flaw `{}` did not cause a violation of `{}` in {schedules} schedules",
                        flaw.id, flaw.breaks
                    );
                };
                assert!(!is_defect(&found.violation.witness), "{}", simplified(&found));
            }
        }
    }

    /// Runs a scenario document. `find --test` writes tests that call this. They name the node's type by the module
    /// that defines it, so make that public or shorten the path.
    ///
    /// # Panics
    /// If the document cannot be read, or a property is violated or undecided.
    #[track_caller]
    pub fn assert_holds(&self, document: &str) {
        self.entries();
        let scenario = scenario::from_json(document).unwrap_or_else(|refusal| panic!("{refusal}"));
        let run = finished(&scenario);
        if let Some(broken) = run.violations().first() {
            panic!("{} at {} ms: {}", broken.property.id, broken.at, broken.witness.sentence(Lang::En));
        }
        assert!(run.undecided().is_empty(), "A check was inconclusive in this run.");
    }

    fn entries(&self) -> Vec<&'static Entry> {
        self.register().unwrap_or_else(|mistakes| panic!("{mistakes}"))
    }

    /// Puts the protocols into the catalogue. The error has a line for each mistake in their declarations.
    fn register(&self) -> Result<Vec<&'static Entry>, String> {
        if !catalogue::register(&self.guests) {
            return Err("All playgrounds in a program must use the same protocols.".to_owned());
        }
        let entries: Vec<_> = self.guests.iter().filter_map(|guest| catalogue::find(guest.id)).collect();
        let mistakes: Vec<String> = entries.iter().flat_map(|entry| examine::mistakes(entry)).collect();
        if mistakes.is_empty() { Ok(entries) } else { Err(mistakes.join("\n")) }
    }
}

fn finished(scenario: &Scenario) -> Box<dyn Cluster> {
    let mut run = scenario.run();
    while run.advance(SLICE) == Progress::Running {}
    assert!(run.computed() == run.end(), "The run {STORM}");
    run
}

fn search(around: &Scenario, property: Option<&'static str>, schedules: u64) -> Option<Found> {
    let options = Options { schedules: Some(schedules), property, promised_only: true, ..Options::default() };
    let mut finder = Finder::new(around, options);
    while finder.advance(SLICE) == Search::Running && finder.cut_short() == 0 {}
    assert!(finder.cut_short() == 0, "A schedule {STORM}");
    finder.found().cloned()
}

/// A failure in a sentence, with the smallest scenario that shows it.
fn simplified(found: &Found) -> String {
    let mut shrinker = Shrinker::new(found);
    while !shrinker.advance(SLICE) {}
    let small = shrinker.shrunk();
    let (scenario, broken) = small
        .as_ref()
        .map_or((&found.scenario, &found.violation), |small| (&small.scenario, &small.violation));
    let (why, link) = (broken.witness.sentence(Lang::En), scenario::to_link(scenario, None));
    format!(
        "{}: {why}\nTo watch this run, append the following to your playground's URL:\n{link}",
        broken.property.id
    )
}
