//! New disks, restarts, undone promotions and priorities. Each line of `recovery.jsonl` is a scenario with claims.

use quorate::scenario::{from_json, replay};

#[test]
fn every_claim_holds() {
    for line in include_str!("recovery.jsonl").lines() {
        let scenario = from_json(line).expect(line);
        for claim in replay(&scenario) {
            assert!(claim.ok, "{}: {} {}", scenario.id, claim.text.en, claim.reason.en);
        }
    }
}
