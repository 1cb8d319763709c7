//! Checks whether the failing run of a test still fails after the user has changed the code.

use super::words;
use crate::host::Host;
use crate::words::localize;
use quorate::course::{describe_violation, wrong_refusal, wrong_reply};
use quorate::model::Lang;
use quorate::scenario::{Claim, EventPattern, LocalizedText, Scenario};
use quorate::script::is_wall_clock_timeout;
use quorate::session::Session;
use quorate::sim::Progress;
use std::cell::RefCell;
use std::rc::{Rc, Weak};

/// Why a test run failed even though no safety property was violated.
#[derive(Clone, Copy)]
enum FailureCause {
    /// A read or write in an exercise was rejected.
    RejectedRequest,
    /// A reply to a client contradicted the decided value.
    WrongReply,
    /// One of the scenario's assertions failed. Holds the index of the first that did.
    FailedClaim(usize),
}

/// Caches the cause of the failure for the most recently analysed scenario.
#[derive(Default)]
struct FailureCauseCache(RefCell<(Weak<Scenario>, Option<FailureCause>)>);

/// Returns a sentence and a CSS class that say whether the opened failure still occurs with the new code. Returns
/// `None` unless only the code has changed and the run is complete and conclusive. `check` is the name of the
/// exercise check that failed.
pub(super) fn describe_outcome(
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
    let fails = |why: LocalizedText| {
        (localize(words::STILL_FAILS, lang, &[("why", &host.apply_names(why.get(lang)))]), "bad")
    };
    if let Some(violation) = run.violations().first() {
        return (!is_wall_clock_timeout(&violation.witness))
            .then(|| fails(describe_violation(scenario, violation)));
    }
    let violated =
        |claim: &Claim| if let EventPattern::Violated(property) = claim.what { property } else { None };
    if let Some(property) = failed.claims.iter().find_map(violated) {
        return Some((localize(words::PROPERTY_HOLDS, lang, &[("name", property.name.get(lang))]), "good"));
    }
    if let Some((why, _)) =
        check.and_then(|_| wrong_reply(failed, run).or_else(|| wrong_refusal(failed, run)))
    {
        return Some(fails(why));
    }
    let unmet = match failure_cause(host, failed, check.is_some())? {
        // The run ends at the rejected request, which is too early to check its claims.
        FailureCause::RejectedRequest => return Some((words::NONE_REFUSED.get(lang).to_owned(), "good")),
        FailureCause::WrongReply => return Some((words::REPLIES_MATCH.get(lang).to_owned(), "good")),
        FailureCause::FailedClaim(index) => index,
    };
    // Different code numbers its roles differently. Claims about a role that the new code lacks are dropped.
    let claims = failed.with_script(scenario.script()?).ok()?.claims;
    let mut due = claims.iter().filter(|claim| claim.by.is_none_or(|by| by <= run.end()));
    let claim_result = claims.get(unmet).filter(|_| claims.len() == failed.claims.len())?.check(run);
    let holds = match check {
        Some(name) => localize(words::PROPERTY_HOLDS, lang, &[("name", name)]),
        None => {
            localize(words::CLAIM_HOLDS, lang, &[("claim", &host.apply_names(claim_result.text.get(lang)))])
        }
    };
    (claim_result.ok && due.all(|claim| claim.check(run).ok)).then_some((holds, "good"))
}

fn failure_cause(host: &Host, failed: &Rc<Scenario>, is_exercise: bool) -> Option<FailureCause> {
    let state = host.shared_state::<FailureCauseCache>();
    let mut known = state.0.borrow_mut();
    if !known.0.ptr_eq(&Rc::downgrade(failed)) {
        let mut run = failed.run();
        while run.advance(u32::MAX) == Progress::Running {}
        let cause = if is_exercise && wrong_refusal(failed, &*run).is_some() {
            Some(FailureCause::RejectedRequest)
        } else if wrong_reply(failed, &*run).is_some() {
            Some(FailureCause::WrongReply)
        } else {
            failed.claims.iter().position(|claim| !claim.check(&*run).ok).map(FailureCause::FailedClaim)
        };
        *known = (Rc::downgrade(failed), cause);
    }
    known.1
}
