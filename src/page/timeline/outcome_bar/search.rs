//! Computes the ranges of the outcome bar in time slices between frames.

use crate::host::sliced::run_time_sliced;
use crate::host::{ByAddress, Host};
use crate::platform::dom;
use quorate::scenario::{Parameter, Scenario};
use quorate::session::Session;
use quorate::sweep::{OutcomeRange, RangeSearch};
use std::ops::RangeInclusive;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The number of parameter values to simulate before searching for the points at which the outcome changes, as (for
/// a built-in protocol, for a slower scripted protocol).
const PARAMETER_SAMPLE_COUNTS: (usize, usize) = (400, 24);
/// The interval between progress updates.
const PROGRESS_INTERVAL_MS: f64 = 250.0;
/// The delay before a search that the user did not request, which lets the page render first.
const AUTO_SEARCH_DELAY_MS: i32 = 300;

/// The inputs of the search for a parameter's outcome ranges. They exclude its current value, so that dragging it
/// does not restart the search.
#[derive(PartialEq)]
struct RangeSearchInputs {
    range: RangeInclusive<u64>,
    /// The scenario with the varied parameter at its minimum, and for each quorum phase whether its threshold is
    /// fixed instead of following the weights.
    scenario: (Scenario, Vec<bool>),
}

impl RangeSearchInputs {
    fn from_session(session: &Session, parameter: Parameter) -> Option<Self> {
        let scenario = session.scenario_for_sweep();
        let range = session.values_to_try(parameter)?;
        let least = parameter.with(&scenario, *range.start())?;
        let pinned = (0..least.thresholds.len()).map(|phase| least.is_threshold_pinned(phase)).collect();
        Some(Self { range, scenario: (least, pinned) })
    }
}

/// Returns the ranges of `parameter` whose runs have the same outcome, or `Err` with the completed fraction while
/// the search for them is running. The search restarts when anything else in the scenario changes, or when a drag
/// ends in an unexamined range.
#[hook]
pub(super) fn use_outcome_ranges(host: &Host, parameter: Parameter) -> Result<Rc<[OutcomeRange]>, f64> {
    let (scenario, follows, is_large) = host.read(|session| {
        (
            ByAddress(Rc::clone(session.focused().scenario())),
            session.thresholds_follow_weights(),
            session.is_large(),
        )
    });
    let value = parameter.value(&scenario.0).unwrap_or(0);
    let inputs = use_memo((scenario, follows), |_| {
        host.read(|session| RangeSearchInputs::from_session(session, parameter))
    });
    let (progress, round) = (use_state_eq(|| 0.0), use_mut_ref(|| (0_u32, value)));
    let is_unexamined = |range: &OutcomeRange| !range.is_examined && range.values.contains(&value);
    if host.outcome_ranges(parameter).is_some_and(|all| all.iter().any(is_unexamined))
        && !host.active_parameter().is_dragged.get()
    {
        round.replace_with(|&mut (count, around)| (count + u32::from(around != value), value));
    }
    let (searching, report) = (host.clone(), progress.setter());
    use_effect_with((inputs, round.borrow().0, is_large), move |(inputs, _, is_large)| {
        let (host, wanted) = (searching, Rc::new(()));
        report.set(0.0);
        if let Some(inputs) = (**inputs).as_ref().filter(|_| !is_large) {
            spawn_local(find_outcome_ranges(
                host.clone(),
                parameter,
                inputs.range.clone(),
                Rc::downgrade(&wanted),
                report,
            ));
        }
        move || {
            drop(wanted);
            if host.active_parameter().outcome_ranges.take().is_some() {
                host.refresh();
            }
        }
    });
    host.outcome_ranges(parameter).ok_or(*progress)
}

/// Divides the values of `parameter` into ranges whose runs have the same outcome, and stores them in `host`. The
/// search is cancelled when the owner of `wanted` drops it.
async fn find_outcome_ranges(
    host: Host,
    parameter: Parameter,
    range: RangeInclusive<u64>,
    wanted: std::rc::Weak<()>,
    report: UseStateSetter<f64>,
) {
    let scenario = host.read(Session::scenario_for_sweep);
    if host.active_parameter().parameter.get().is_none() {
        dom::sleep(AUTO_SEARCH_DELAY_MS).await;
    }
    let (tries, is_wanted) =
        (if scenario.has_script() { PARAMETER_SAMPLE_COUNTS.1 } else { PARAMETER_SAMPLE_COUNTS.0 }, || {
            wanted.strong_count() > 0
        });
    let Some(mut search) =
        is_wanted().then(|| RangeSearch::new(&scenario, parameter, range, tries)).flatten()
    else {
        return;
    };
    let mut reported = dom::now_ms();
    let step = || {
        if dom::now_ms() - reported > PROGRESS_INTERVAL_MS && is_wanted() {
            reported = dom::now_ms();
            report.set(search.progress());
        }
        (!is_wanted() || !search.advance()).then_some(())
    };
    run_time_sliced(step).await;
    if is_wanted() {
        host.active_parameter().outcome_ranges.replace(Some((parameter, search.ranges().into())));
        host.refresh();
    }
}
