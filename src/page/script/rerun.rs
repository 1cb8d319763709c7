//! Checks whether the failing run of a test still fails after the user has changed the code.

use super::words;
use crate::host::Host;
use crate::words::say;
use quorate::course::{account, wrong_refusal, wrong_reply};
use quorate::model::Lang;
use quorate::scenario::{Claim, Scenario, What, Words};
use quorate::script::is_undecided;
use quorate::session::Session;
use quorate::sim::Progress;
use std::cell::RefCell;
use std::rc::{Rc, Weak};

/// Why a test run failed even though no safety property was violated.
#[derive(Clone, Copy)]
enum Cause {
    /// A read or write in an exercise was rejected.
    Refusal,
    /// A reply to a client contradicted the decided value.
    Reply,
    /// One of the scenario's assertions failed. Holds the index of the first that did.
    Claim(usize),
}

/// Caches the cause of the failure for the most recently analysed scenario.
#[derive(Default)]
struct Unmet(RefCell<(Weak<Scenario>, Option<Cause>)>);

/// Returns a sentence and a CSS class that say whether the opened failure still occurs with the new code. Returns
/// `None` unless only the code has changed and the run is complete and conclusive. `check` is the name of the
/// exercise check that failed.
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
    let fails = |why: Words| (say(words::STILL_FAILS, lang, &[("why", &host.named(why.get(lang)))]), "bad");
    if let Some(violation) = run.violations().first() {
        return (!is_undecided(&violation.witness)).then(|| fails(account(scenario, violation)));
    }
    let violated = |claim: &Claim| if let What::Violated(property) = claim.what { property } else { None };
    if let Some(property) = failed.claims.iter().find_map(violated) {
        return Some((say(words::PROPERTY_HOLDS, lang, &[("name", property.name.get(lang))]), "good"));
    }
    if let Some((why, _)) =
        check.and_then(|_| wrong_reply(failed, run).or_else(|| wrong_refusal(failed, run)))
    {
        return Some(fails(why));
    }
    let unmet = match cause(host, failed, check.is_some())? {
        // The run ends at the rejected request, which is too early to check its claims.
        Cause::Refusal => return Some((words::NONE_REFUSED.get(lang).to_owned(), "good")),
        Cause::Reply => return Some((words::REPLIES_MATCH.get(lang).to_owned(), "good")),
        Cause::Claim(index) => index,
    };
    // Different code numbers its roles differently. Claims about a role that the new code lacks are dropped.
    let claims = failed.with_script(scenario.script()?).ok()?.claims;
    let mut due = claims.iter().filter(|claim| claim.by.is_none_or(|by| by <= run.end()));
    let kept = claims.get(unmet).filter(|_| claims.len() == failed.claims.len())?.check(run);
    let holds = match check {
        Some(name) => say(words::PROPERTY_HOLDS, lang, &[("name", name)]),
        None => say(words::CLAIM_HOLDS, lang, &[("claim", &host.named(kept.text.get(lang)))]),
    };
    (kept.ok && due.all(|claim| claim.check(run).ok)).then_some((holds, "good"))
}

fn cause(host: &Host, failed: &Rc<Scenario>, is_exercise: bool) -> Option<Cause> {
    let state = host.state::<Unmet>();
    let mut known = state.0.borrow_mut();
    if !known.0.ptr_eq(&Rc::downgrade(failed)) {
        let mut run = failed.run();
        while run.advance(u32::MAX) == Progress::Running {}
        let cause = if is_exercise && wrong_refusal(failed, &*run).is_some() {
            Some(Cause::Refusal)
        } else if wrong_reply(failed, &*run).is_some() {
            Some(Cause::Reply)
        } else {
            failed.claims.iter().position(|claim| !claim.check(&*run).ok).map(Cause::Claim)
        };
        *known = (Rc::downgrade(failed), cause);
    }
    known.1
}
