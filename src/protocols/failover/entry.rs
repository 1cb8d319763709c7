//! What the four systems' entries in the catalogue share.

pub(super) use crate::check::WRITES_KEPT;

use super::properties;
use crate::catalogue::Details;
use crate::check::{Answered, Answers, Goals, Ground, LeaderReplaced, Point};
use crate::model::{Arg, FOLLOW, Heeds, PROMOTE, Protocol, Settings, Setup, Span, Spec, Text, Witness};
use crate::sim::{FaultType, Intervention, Plan};

pub(super) const ONE_ACKNOWLEDGES: &str = "one-acknowledges";
pub(super) const LOGS_AGREE: &str = "logs-agree";

pub(super) const fn details<P: Protocol>() -> Details {
    Details {
        properties: properties::all,
        fifo: true,
        heeds: Heeds::NONE.with_leader(),
        ..Details::of::<P>()
    }
}

/// The goals of a system whose time-outs may keep a client waiting for so long.
pub(super) fn goals(spec: &Spec, patience: u64) -> Goals {
    let ground = Ground { phases: &[], epoch: spec.epoch, torn: None };
    Goals {
        eventually: vec![(Box::new(Answers::new(ground)), Span(patience))],
        sometimes: vec![
            Box::new(LeaderReplaced::default()),
            Box::new(Point::decided(true)),
            Box::new(Answered),
        ],
    }
}

/// Whether an operator gives this command in a run.
fn commands(spec: &Spec, plan: &Plan, name: &str) -> bool {
    let is_it = |hand: &Intervention| matches!(hand, Intervention::Timeout { timer, .. } if Some(*timer) == spec.timer(name));
    plan.interventions.iter().any(is_it)
}

/// What can lose a write under any settings, if this run has it.
pub(super) fn forced(spec: &Spec, plan: &Plan) -> Option<Text> {
    if commands(spec, plan, PROMOTE) {
        Some(text!("an operator promotes a node that may be missing writes"))
    } else if plan
        .fault_specs()
        .iter()
        .any(|fault| matches!(fault.kind, FaultType::Crash { amnesia: true, .. }))
    {
        Some(text!("a node loses its disk"))
    } else {
        commands(spec, plan, FOLLOW)
            .then_some(text!("an operator manually changes which primary a node follows"))
    }
}

/// Says that weights decide nothing, if they differ.
pub(super) fn weights(setup: &Setup<'_>) -> Option<Witness> {
    let are_given = setup.rule.weights().iter().any(|weight| *weight != 1);
    are_given.then(|| {
        Witness::plain(text!("This system does not use weighted voting, so the weights have no effect."))
    })
}

/// Says that a setting asks for more nodes than there are, if it does.
pub(super) fn too_many(setting: &'static str, asked: u32, there: usize, then: Text) -> Option<Witness> {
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

/// Says that a system with a controller needs two nodes, if it has one.
pub(super) fn too_few(setup: &Setup<'_>) -> Option<Witness> {
    let text = text!("The last node is the controller, so this system needs at least two nodes.");
    (setup.rule.nodes() < 2).then(|| Witness::plain(text))
}

/// Warns about a setting that the real system reads in seconds, if its number of milliseconds would be a usual number of
/// seconds: a whole number up to four times the default. Timeouts that are scaled down 100 times are above that.
pub(super) fn mistaken_unit(spec: &Spec, setup: &Setup<'_>, in_seconds: &[&'static str]) -> Option<Witness> {
    let defaults = Settings::defaults(spec.settings);
    in_seconds.iter().find_map(|setting| {
        let (us, default_seconds) = (setup.settings.span(setting).0, defaults.span(setting).0 / 1_000_000);
        let ms = us / 1_000;
        (us.is_multiple_of(1_000) && (1..=4 * default_seconds).contains(&ms)).then(|| Witness {
            args: vec![("setting", Arg::Word(Text::same(setting))), ("number", Arg::Wide(ms))],
            ..Witness::plain(text!(
                "unit",
                "`{setting}` is only {number} ms. The real system reads this setting in seconds. If you \
                 mean seconds, write \"{number}s\" in the scenario file."
            ))
        })
    })
}
