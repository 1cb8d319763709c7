//! Code shared by the catalogue entries of Redis, MySQL, Patroni and Kafka.

pub(super) use crate::check::WRITES_KEPT;

use super::properties;
use crate::catalogue::Details;
use crate::check::{
    ClientAnswered, CoveragePoint, Goals, LeaderReplaced, ProgressRequirements, TimelyReplies,
};
use crate::model::{
    Arg, FOLLOW_TIMER_NAME, PROMOTE_TIMER_NAME, Protocol, Setup, Span, Spec, Text, TopologySupport, Witness,
};
use crate::sim::{FaultKind, ManualAction, Plan};

pub(super) const ONE_PRIMARY_ACKNOWLEDGES_ID: &str = "one-acknowledges";
pub(super) const LOGS_AGREE_ID: &str = "logs-agree";

pub(super) const fn base_details<P: Protocol>() -> Details {
    Details {
        properties: properties::all,
        fifo: true,
        heeds: TopologySupport::NONE.with_leader(),
        ..Details::of::<P>()
    }
}

/// Returns the liveness and reachability properties of a system that may keep a client waiting for `deadline_us`.
pub(super) fn liveness_goals(spec: &Spec, deadline_us: u64) -> Goals {
    let ground = ProgressRequirements::new(spec, &[]);
    Goals {
        eventually: vec![(Box::new(TimelyReplies::new(ground)), Span(deadline_us))],
        sometimes: vec![
            Box::new(LeaderReplaced::default()),
            Box::new(CoveragePoint::decided(true)),
            Box::new(ClientAnswered),
        ],
    }
}

/// Returns whether an operator issues the named command during the run.
fn has_operator_command(spec: &Spec, plan: &Plan, name: &str) -> bool {
    let is_it = |action: &ManualAction| matches!(action, ManualAction::Timeout { timer, .. } if Some(*timer) == spec.timer_code(name));
    plan.manual_actions.iter().any(is_it)
}

/// Describes any operator action or disk loss in this run that can lose a write regardless of the settings.
pub(super) fn external_write_loss_cause(spec: &Spec, plan: &Plan) -> Option<Text> {
    if has_operator_command(spec, plan, PROMOTE_TIMER_NAME) {
        Some(text!("an operator promotes a node that may be missing writes"))
    } else if plan.faults.iter().any(|fault| matches!(fault.kind, FaultKind::Crash { amnesia: true, .. })) {
        Some(text!("a node loses its disk"))
    } else {
        has_operator_command(spec, plan, FOLLOW_TIMER_NAME)
            .then_some(text!("an operator manually changes which primary a node follows"))
    }
}

/// Warns that weights have no effect, if any weight is not 1.
pub(super) fn ignored_weights_warning(setup: &Setup<'_>) -> Option<Witness> {
    let are_given = setup.rule.weights().iter().any(|weight| *weight != 1);
    are_given.then(|| {
        Witness::plain(text!("This system does not use weighted voting, so the weights have no effect."))
    })
}

/// Warns if a setting requires more nodes than are available.
pub(super) fn setting_too_large_warning(
    setting: &'static str,
    asked: u32,
    there: usize,
    then: Text,
) -> Option<Witness> {
    (asked as usize > there).then(|| Witness {
        args: vec![
            ("setting", Arg::Word(Text::same(setting))),
            ("asked", asked.into()),
            ("there", (there as u32).into()),
            ("then", Arg::Word(then)),
        ],
        ..Witness::plain(text!("`{setting}` is {asked}, but this cluster allows at most {there}, so {then}."))
    })
}

/// Warns if a system that needs a controller has fewer than two nodes.
pub(super) fn too_few_nodes_warning(setup: &Setup<'_>) -> Option<Witness> {
    let text = text!("The last node is the controller, so this system needs at least two nodes.");
    (setup.rule.nodes() < 2).then(|| Witness::plain(text))
}
