//! Judges the run in which a test has failed, after its code was changed.

use super::words;
use crate::host::Host;
use crate::words::say;
use quorate::course::account;
use quorate::model::Lang;
use quorate::scenario::{Claim, Scenario, What, replay};
use quorate::session::Session;
use std::cell::RefCell;
use std::rc::{Rc, Weak};

/// A failed run, and the index of its first claim that was false.
#[derive(Default)]
struct Unmet(RefCell<(Weak<Scenario>, Option<usize>)>);

/// What has become of the opened failure, in a sentence with its class. `None` if it is another run by now, is still
/// being computed, or does not tell. `check` names the exercise's check that has failed.
pub(super) fn verdict(
    host: &Host,
    session: &Session,
    check: Option<&str>,
    lang: Lang,
) -> Option<(String, &'static str)> {
    let (failed, scenario, run) = (session.opened(), session.scenario(), session.run());
    let is_rerun =
        failed.script() != scenario.script() && failed.changed_beside(&["script"], scenario).is_none();
    if !is_rerun || session.computing().is_some() || session.is_cut_short() {
        return None;
    }
    if let Some(violation) = run.violations().first() {
        let why = host.named(account(scenario, violation).get(lang));
        return Some((say(words::STILL_FAILS, lang, &[("why", &why)]), "bad"));
    }
    let violated = |claim: &Claim| if let What::Violated(property) = claim.what { property } else { None };
    if let Some(property) = failed.claims.iter().find_map(violated) {
        return Some((say(words::PROPERTY_HOLDS, lang, &[("name", property.name.get(lang))]), "good"));
    }
    // Other code has other numbers for its roles. A claim about one that it lacks is left out.
    let claims = failed.with_script(scenario.script()?).ok()?.claims;
    let unmet = first_unmet(host, failed).filter(|_| claims.len() == failed.claims.len())?;
    let mut due = claims.iter().filter(|claim| claim.by.is_none_or(|by| by <= run.end()));
    let kept = claims.get(unmet)?.check(run);
    let holds = match check {
        Some(name) => say(words::PROPERTY_HOLDS, lang, &[("name", name)]),
        None => say(words::CLAIM_HOLDS, lang, &[("claim", &host.named(kept.text.get(lang)))]),
    };
    (kept.ok && due.all(|claim| claim.check(run).ok)).then_some((holds, "good"))
}

fn first_unmet(host: &Host, failed: &Rc<Scenario>) -> Option<usize> {
    let state = host.state::<Unmet>();
    let mut known = state.0.borrow_mut();
    if !known.0.ptr_eq(&Rc::downgrade(failed)) {
        *known = (Rc::downgrade(failed), replay(failed).iter().position(|kept| !kept.ok));
    }
    known.1
}
