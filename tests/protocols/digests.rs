//! Fingerprints of random runs, which use settings, faults and fields that no gallery scenario does. They cannot tell
//! whether a run is right, but they reveal an unintended change in a fraction of the time that a search for it takes.
//!
//! `QUORATE_BLESS=1 cargo test --test all protocols::digests::` updates them.

use super::catalogue::stormy;
use crate::support::any_scenario::{Dice, scenario_of};
use crate::support::golden;
use quorate::catalogue::PROTOCOLS;
use quorate::model::Fingerprint;
use quorate::scenario::{Scenario, from_json, to_json};
use std::hash::Hasher as _;

/// Returns a fingerprint of the first events of each scenario, after it has been written and read again.
fn digest(scenarios: impl Iterator<Item = Scenario>, events: u32) -> u64 {
    let mut digest = Fingerprint::after(0);
    for scenario in scenarios {
        let mut run = from_json(&to_json(&scenario)).expect("a valid document").run();
        run.advance(events);
        digest.write_u64(run.trace().digest());
    }
    digest.finish()
}

#[test]
fn smoke_random_runs_have_the_traces_that_are_checked_in() {
    let rows = PROTOCOLS.iter().map(|entry| {
        let storms = digest((0..30).map(|seed| stormy(entry, seed)), 10_000);
        let documents = digest((0..50).map(|seed| scenario_of(entry, &mut Dice::new(seed))), 1_000);
        format!("{} storms={storms:016x} documents={documents:016x}\n", entry.id)
    });
    golden::assert_unchanged("random-runs.txt", &rows.collect::<String>());
}
