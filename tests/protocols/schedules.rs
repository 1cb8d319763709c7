//! Schedules that used to break a promise. The documents in each protocol's `tests/schedules` claim what
//! holds since the fix.

use crate::support::folders;
use quorate::scenario::replay;

#[test]
fn smoke_what_was_mended_stays_mended() {
    let mut wrong = Vec::new();
    for (name, scenario) in folders::scenarios("schedules") {
        assert!(!scenario.claims.is_empty(), "{name:?} claims nothing");
        for kept in replay(&scenario).into_iter().filter(|kept| !kept.ok) {
            wrong.push(format!("{name:?}: {} — {}", kept.text.en, kept.reason.en));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
