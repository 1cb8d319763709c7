//! The catalogue entry for PostgreSQL with Patroni: its guarantees and the scenarios that demonstrate them.

use super::spec::{Commit, Mode};
use super::{Patroni, SPEC, Set};
use crate::catalogue::{About, Details, Listed, Problem, Sandbox, scenarios};
use crate::failover::entry::{
    LOGS_AGREE, ONE_ACKNOWLEDGES, details, forced, goals, mistaken_unit, too_few, weights,
};
use crate::model::{Arg, Heeds, Protocol, SettingValue, Settings, Setup, Span, Text, Witness};
use crate::sim::{FaultType, Intervention, Plan};

impl Listed for Patroni {
    const DETAILS: Details = Details {
        about: About {
            problem: text!("about.problem", "automatic database failover without ever having two primaries"),
            solves: &[Problem::Backup],
            guarantees: text!(
                "about.guarantees",
                "in synchronous mode, an acknowledged commit survives every automatic failover"
            ),
            cost: text!(
                "about.cost",
                "no messages before the reply, or one round trip to a standby in synchronous mode"
            ),
            tolerates: text!(
                "about.tolerates",
                "the loss of the primary, as long as etcd is available. In synchronous mode, the \
                 synchronous standby must also be available"
            ),
            misreadings: &[text!(
                "misreading",
                "Synchronous mode does not guarantee two copies of every commit. Unless strict mode is \
                 enabled, a primary that loses its standby continues without it."
            )],
        },
        goals: |setup| {
            let set = Set::in_force(setup.settings);
            goals(&SPEC, 2 * set.ttl.0 + set.wal_sender_timeout.0 + 6 * set.loop_wait.0)
        },
        conditions: Some(conditions),
        failover: Some(|settings| {
            let set = Set::in_force(settings);
            Span(set.ttl.0 + set.loop_wait.0)
        }),
        objection: Some(objection),
        per_write: &["synchronous_commit", "bytes", "cancel-after"],
        heeds: Heeds::NONE.with_leader().with_priorities(),
        scenarios: scenarios!["postgresql-patroni/" in "../scenarios/postgresql-patroni/": "alone", "fence"],
        keywords: "PostgreSQL Postgres Patroni standby WAL synchronous_commit lease fencing failover lost write split brain \
                   备库 同步复制 故障转移 丢数据 脑裂",
        deciding: Some("synchronous_mode"),
        also_deciding: &["synchronous_mode_strict"],
        sandbox: Sandbox::asymmetric(&[1; 4], 3).with(
            const {
                &[
                    ("ttl", SettingValue::Span(Span::ms(300))),
                    ("loop_wait", SettingValue::Span(Span::ms(100))),
                    ("retry_timeout", SettingValue::Span(Span::ms(100))),
                ]
            },
        ),
        ..details::<Self>()
    };
}

fn conditions(property: &str, plan: &Plan, settings: &Settings) -> Option<Text> {
    if property == LOGS_AGREE {
        return None;
    }
    let config = Patroni::configure(&Setup::new(&plan.rule, settings));
    let unsynchronised = if config.set.mode == Mode::Off {
        Some(text!("commits do not wait for a standby"))
    } else if config.sets().any(|set| matches!(set.commit, Commit::Local | Commit::Off)) {
        Some(text!("with this `synchronous_commit` setting, commits do not wait for a standby"))
    } else {
        let is_cancelled = config.sets().any(|set| set.cancel_after > Span(0));
        is_cancelled
            .then_some(text!("if a client cancels a waiting commit, it succeeds without being replicated"))
    };
    // If commits do not wait for a standby, only the lease fences the old primary.
    let unfenced = unsynchronised.and_then(|_| unfenced(plan, &config.set));
    if property == ONE_ACKNOWLEDGES { unfenced } else { unsynchronised }.or_else(|| forced(&SPEC, plan))
}

/// Returns the reason why a primary may outlive its lease in this run, if there is one.
fn unfenced(plan: &Plan, set: &Set) -> Option<Text> {
    let has = |is_it: fn(&FaultType) -> bool| plan.fault_specs().iter().any(|fault| is_it(&fault.kind));
    let is_timed =
        |hand: &Intervention| matches!(hand, Intervention::Timeout { .. } | Intervention::PutOff { .. });
    if has(FaultType::is_pause) {
        Some(text!("a paused agent cannot demote its database in time"))
    } else if has(|kind| matches!(kind, FaultType::Jump { .. }))
        || plan.clocks.iter().any(|clock| clock.drift_ppm != 0)
        || plan.timers_by_hand
        || plan.interventions.iter().any(is_timed)
    {
        Some(text!("leases depend on accurate clocks and timers"))
    } else {
        set.failsafe.then_some(text!("in failsafe mode, a primary keeps running without a lease"))
    }
}

fn objection(setup: &Setup<'_>) -> Option<Witness> {
    let (written, set) = (Set::of(setup.settings), Set::in_force(setup.settings));
    let ms = |span: Span| Arg::Wide(span.0 / 1_000);
    let is_shortened = (written.loop_wait, written.retry_timeout) != (set.loop_wait, set.retry_timeout);
    let shortened = || Witness {
        args: vec![("loop", ms(set.loop_wait)), ("retry", ms(set.retry_timeout))],
        ..Witness::plain(text!(
            "shortened",
            "`loop_wait` plus twice `retry_timeout` exceeds `ttl`, so Patroni reduces them to {loop} and \
             {retry} ms."
        ))
    };
    too_few(setup)
        .or_else(|| mistaken_unit(&SPEC, setup, &["ttl", "loop_wait", "retry_timeout"]))
        .or_else(|| is_shortened.then(shortened))
        .or_else(|| weights(setup))
}
