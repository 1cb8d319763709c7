//! The invariants of the four systems: they detect damage, and hold with duplicates, restarts and lost disks.

use super::replica::{Replica, Role};
use super::{FailoverSystem, Kafka, MySql, Patroni, Redis};
use crate::catalogue;
use crate::model::{Index, NodeId, PROMOTE_TIMER_NAME, SettingKind, SettingValue, Settings, Span, Time};
use crate::quorum::Rule;
use crate::rig::invariants::panic_message;
use crate::rig::{Rig, TestRng, catalogue_entry, s};
use crate::sim::{ClientPlan, Delay, FaultKind, ManualAction, Plan, Progress, random_faults};

/// Timeouts that are 100 times shorter than the defaults, with random switches and choices.
fn random_settings<P: FailoverSystem>(chance: &mut TestRng) -> Settings {
    let mut settings = Settings::defaults(P::SPEC.settings);
    for setting in P::SPEC.settings {
        let value = match setting.kind {
            SettingKind::Span { default, .. } => SettingValue::Span(Span(default.0 / 100)),
            SettingKind::Switch { .. } => SettingValue::Switch(chance.below(2) == 0),
            SettingKind::Choice { options, .. } => SettingValue::Choice(chance.below(options.len()) as u8),
            SettingKind::Number { default, .. } => SettingValue::Number(default + chance.below(2) as u32),
            SettingKind::Range { .. } | SettingKind::Links => continue,
        };
        settings.set(setting.id, value);
    }
    P::SPEC.flaws.iter().for_each(|flaw| settings.set_flaw(flaw.id, chance.below(4) == 0));
    settings
}

/// Runs random fault schedules in which any node may lose its disk. The nodes check their invariants in every step.
fn run_storms<P: FailoverSystem>(nodes: usize) {
    let (end, mut answered) = (Time::ms(3_000), 0);
    for seed in 0..100 {
        let mut chance = TestRng(seed);
        let mut plan = Plan::calm(Rule::new(&vec![1; nodes], &[]), seed);
        plan.topology.priorities = vec![1, chance.below(3) as u16, chance.below(3) as u16];
        (plan.network.fifo, plan.network.duplicate_ppm) = (false, 200_000);
        (plan.network.delay, plan.disk) = (Delay::Exponential { mean: 8_000.0 }, Delay::Constant(1_000));
        plan.clients = vec![ClientPlan::default()];
        plan.faults = random_faults(seed, nodes, 12, Time::ms(100), end);
        for fault in &mut plan.faults {
            if let FaultKind::Crash { amnesia, .. } = &mut fault.kind {
                *amnesia = chance.below(2) == 0;
            }
        }
        let (node, at) = (NodeId::at(chance.below(3)), Time::ms(chance.below(3_000) as u64));
        plan.manual_actions.extend(
            P::SPEC.timer_code(PROMOTE_TIMER_NAME).map(|timer| ManualAction::Timeout { node, timer, at }),
        );
        let mut run = catalogue::open(catalogue_entry::<P>(), plan, &random_settings::<P>(&mut chance), end);
        while run.advance(10_000) == Progress::Running {}
        assert_eq!(run.computed(), end, "seed {seed} reaches the event limit");
        answered += run.history().operations().iter().filter(|one| one.returned.is_some()).count();
    }
    assert!(answered > 100, "only {answered} replies");
}

#[test]
fn the_invariants_of_redis_hold_in_storms() {
    run_storms::<Redis>(7);
}

#[test]
fn the_invariants_of_mysql_hold_in_storms() {
    run_storms::<MySql>(3);
}

#[test]
fn the_invariants_of_patroni_hold_in_storms() {
    run_storms::<Patroni>(4);
}

#[test]
fn the_invariants_of_kafka_hold_in_storms() {
    run_storms::<Kafka>(4);
}

#[test]
fn the_invariants_of_a_server_detect_damage() {
    let rig = Rig::<MySql>::majority(2);
    let check = |damage: fn(&mut Replica<<MySql as FailoverSystem>::Record>)| {
        let role = Role::Follower(super::follower::Follower::default());
        let mut server = Replica { disk: rig.disk(s(2)).clone(), role, incarnation: 0 };
        damage(&mut server);
        panic_message(|| server.assert_invariants(s(2), rig.config())).unwrap_or_default()
    };
    assert_eq!(check(|_| {}), "");
    assert_eq!(check(|server| server.disk.flushed_index = Index(1)), "has flushed beyond the end of its log");
    assert_eq!(check(|server| server.disk.link.primary = Some(s(2))), "follows no other server");
    assert_eq!(check(|server| server.incarnation = u64::MAX), "uses a connection of an earlier incarnation");
    assert_eq!(
        check(|server| server.role = Role::Primary(super::primary::Primary::default())),
        "leads in another server's epoch"
    );
}
