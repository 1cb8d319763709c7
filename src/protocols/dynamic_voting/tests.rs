//! The counting rule against an enumeration, and hand-made schedules for the promises of a node.

use super::component::{Component, ComponentHistory, ComponentVotes, Electorate, NotPrimaryReason};
use super::leader::{Leader, Phase};
use super::messages::Message;
use super::properties::PrimaryChain;
use super::{DynamicVoting, FormationStage, Office, SPEC, Timer};
use crate::model::{
    Ballot, Index, Key, NodeId, NodeSet, Op, Outcome, SettingValue, Settings, Setup, Span, Topology, Value,
    Weight,
};
use crate::quorum::Rule;
use crate::rig::invariants::{assert_corruptions_detected, run_with_byzantine_nodes};
use crate::rig::{RandomEventMix, Rig, s, write};
use std::collections::BTreeMap;

const READ: Op = Op::Read { key: Key(0) };

fn set(numbers: &[u8]) -> NodeSet {
    numbers.iter().copied().map(s).collect()
}

fn electorate(weights: &[u8], tie_breaker: bool) -> Electorate {
    let mut settings = Settings::defaults(SPEC.settings);
    settings.set("tie-breaker", SettingValue::Switch(tie_breaker));
    Electorate::from_setup(&Setup::new(&Rule::new(weights, &[]), &Topology::default(), &settings))
}

/// A cluster that has formed its first primary component.
fn rig(weights: &[u8], tune: impl FnOnce(&mut Settings)) -> Rig<DynamicVoting> {
    let mut rig =
        Rig::new(weights, &[], tune).watch_all().after_each(DynamicVoting::assert_invariants_among_honest);
    rig.deliver_all();
    rig
}

/// Lets a heartbeat pass on one side of a partition, and delivers the messages there that fit.
fn beat(rig: &mut Rig<DynamicVoting>, side: &[u8], fits: impl Fn(NodeId, &Message) -> bool) {
    let side = set(side);
    side.iter().for_each(|node| rig.timeout(node, Timer::Heartbeat));
    rig.deliver_where(|one| side.contains(one.from) && side.contains(one.to) && fits(one.to, &one.message));
    rig.drop_all();
}

/// Gives one side of a partition the time to form a component.
fn settle(rig: &mut Rig<DynamicVoting>, side: &[u8]) {
    (0..12).for_each(|_| beat(rig, side, |_, _| true));
}

fn office(rig: &Rig<DynamicVoting>, node: u8) -> Office {
    rig.node(s(node)).current_role()
}

fn ask(rig: &mut Rig<DynamicVoting>, node: u8, op: Op) -> Option<Outcome> {
    let id = rig.request(s(node), op);
    rig.deliver_all();
    rig.reply(id)
}

#[test]
fn two_successors_of_a_component_share_a_node_whatever_each_knows_of_those_that_left() {
    let subsets = || (0..16).map(NodeSet::from_bits);
    let mut pairs = 0;
    for (digits, tie_breaker) in (0..81).flat_map(|digits| [(digits, false), (digits, true)]) {
        let weights = [1, 3, 9, 27].map(|place: u8| digits / place % 3);
        let electorate = electorate(&weights, tie_breaker);
        for left in subsets() {
            let wins = |present: &NodeSet| {
                // A node that is present reports that it has left; of the others, any may have been heard.
                subsets().any(|heard| {
                    let left = left.and(present.or(heard));
                    let base = Component { epoch: Ballot::ZERO, members: NodeSet::full(4), departed: left };
                    electorate.is_quorum(&base, *present)
                })
            };
            let winners: Vec<NodeSet> = subsets().filter(wins).collect();
            assert!(winners.contains(&NodeSet::full(4)), "{weights:?}, left: {left}");
            for (one, other) in winners.iter().flat_map(|one| winners.iter().map(move |other| (one, other))) {
                assert!(!one.and(*other).is_empty(), "{weights:?}, left: {left}, {one} and {other}");
                pairs += 1;
            }
        }
    }
    assert!(pairs > 100_000, "{pairs}");
}

#[test]
fn an_attempt_counts_unless_one_of_its_members_reports_without_it() {
    let component = |round, members: &[u8]| Component {
        epoch: Ballot::new(round, s(1)),
        members: set(members),
        departed: NodeSet::EMPTY,
    };
    let (all, attempt) = (component(1, &[1, 2, 3, 4, 5]), component(2, &[1, 2, 3]));
    let (without, with) = (
        ComponentHistory { last_primary: all, attempts: vec![] },
        ComponentHistory { last_primary: all, attempts: vec![attempt] },
    );
    let formed = ComponentHistory { last_primary: attempt, attempts: vec![] };
    let merged =
        |other, history| ComponentHistory::merged(&BTreeMap::from([(s(3), &with), (s(other), history)]));
    assert_eq!(merged(4, &without), with);
    assert_eq!(merged(2, &with), with);
    assert_eq!(merged(2, &without), without);
    assert_eq!(merged(2, &formed), formed);
}

#[test]
fn nodes_that_return_wait_for_the_last_primary_component_and_get_its_writes() {
    let mut rig = rig(&[1; 5], |_| {});
    for side in [&[1, 2, 3][..], &[1, 2]] {
        settle(&mut rig, side);
    }
    assert_eq!(ask(&mut rig, 1, write(7)), Some(Outcome::Done));
    settle(&mut rig, &[2, 3, 4, 5]);
    assert_eq!(office(&rig, 2), Office::Minority, "four of five, but one of two");
    assert_eq!(ask(&mut rig, 2, READ), Some(Outcome::Redirect(None)));
    settle(&mut rig, &[1, 2, 3, 4, 5]);
    settle(&mut rig, &[3, 4, 5]);
    assert_eq!(ask(&mut rig, 3, READ), Some(Outcome::Value(Some(Value(7)))));
    assert_eq!(rig.violated_properties(), [""; 0]);
}

#[test]
fn half_wins_only_with_the_tie_breaker_and_the_first_voter() {
    for (tie_breaker, first) in [(false, Office::Minority), (true, Office::Leader)] {
        let mut rig =
            rig(&[0, 1, 1], |settings| settings.set("tie-breaker", SettingValue::Switch(tie_breaker)));
        settle(&mut rig, &[1, 3]);
        settle(&mut rig, &[2]);
        assert_eq!((office(&rig, 1), office(&rig, 2)), (Office::Minority, first));
    }
}

#[test]
fn a_leader_that_was_replaced_answers_no_read() {
    let mut rig = rig(&[1; 3], |_| {});
    settle(&mut rig, &[2, 3]);
    assert_eq!(ask(&mut rig, 2, write(1)), Some(Outcome::Done));
    assert_eq!((office(&rig, 1), ask(&mut rig, 1, READ)), (Office::Leader, None));
}

#[test]
fn an_unfinished_attempt_outlives_a_restart_and_blocks_a_rival() {
    for (flawed, role, broken) in
        [(false, Office::InDoubt, &[][..]), (true, Office::Leader, &["primary-chain"])]
    {
        let mut rig = rig(&[1; 5], |settings| settings.set_flaw("forgets-attempt", flawed))
            .with_property_checks(vec![Box::new(PrimaryChain::default())]);
        for _ in 0..8 {
            beat(&mut rig, &[1, 2, 3], |to, message| to != s(3) || !matches!(message, Message::Form(_)));
        }
        settle(&mut rig, &[1, 2]);
        rig.crash(s(3));
        rig.restart(s(3));
        settle(&mut rig, &[3, 4, 5]);
        assert_eq!(
            (office(&rig, 1), office(&rig, 3), &*rig.violated_properties()),
            (Office::Leader, role, broken)
        );
    }
}

#[test]
fn late_and_doubled_entries_are_stored_once_and_not_after_a_restart() {
    let mut rig = rig(&[1; 2], |_| {});
    rig.request(s(1), write(1));
    let first = rig.take_message(s(1), s(2));
    assert_eq!(ask(&mut rig, 1, write(2)), Some(Outcome::Done));
    rig.inject(s(1), s(2), first);
    rig.deliver_all();
    assert_eq!(rig.disk(s(2)).log.last_index(), Index(2));
    rig.crash(s(2));
    rig.restart(s(2));
    let id = rig.request(s(1), write(3));
    rig.deliver_all();
    assert_eq!((rig.reply(id), rig.disk(s(2)).log.last_index()), (None, Index(2)));
    settle(&mut rig, &[1, 2]);
    assert_eq!(ask(&mut rig, 1, READ), Some(Outcome::Value(Some(Value(3)))));
}

#[test]
fn a_retry_in_the_next_component_is_applied_once() {
    let mut rig = rig(&[1; 3], |_| {});
    let id = rig.request(s(1), write(1));
    rig.deliver_all();
    settle(&mut rig, &[2, 3]);
    ask(&mut rig, 2, write(2));
    rig.request_as(s(2), id, write(1));
    assert_eq!(ask(&mut rig, 2, READ), Some(Outcome::Value(Some(Value(2)))));
}

#[test]
fn a_refused_component_counts_again_when_its_weights_are_edited() {
    let mut rig = rig(&[1; 2], |_| {});
    settle(&mut rig, &[1]);
    assert_eq!(office(&rig, 1), Office::Minority);
    rig.set_weights(&[2, 1], &[]);
    settle(&mut rig, &[1]);
    assert_eq!(office(&rig, 1), Office::Leader);
}

#[test]
fn storms_with_hasty_suspicions_and_slow_disks_break_nothing() {
    let (mut formed, mut in_doubt) = (0, 0);
    for seed in 0..120 {
        let weights = [&[1, 1, 1][..], &[2, 1, 1, 0], &[1, 1], &[3, 1, 1, 1, 1]][seed as usize % 4];
        let mut rig = rig(weights, |settings| {
            settings.set("suspect", SettingValue::Span(Span::ms(80)));
            settings.set("tie-breaker", SettingValue::Switch(seed % 8 < 4));
        });
        rig.run_random_steps(
            seed,
            4_000,
            RandomEventMix { timeout: 120, lose: 150, crash: 4, ..RandomEventMix::over_slow_disks() },
        );
        assert_eq!(rig.violations(), [], "seed {seed}");
        formed += rig.ids().map(|node| rig.times_fired(node, "Form")).sum::<usize>();
        in_doubt += rig.ids().map(|node| rig.times_fired(node, "InDoubt")).sum::<usize>();
    }
    assert!(formed > 400 && in_doubt > 0, "{formed} components, {in_doubt} in doubt");
}

#[test]
fn each_invariant_can_fail() {
    fn history(node: &mut DynamicVoting) -> &mut ComponentHistory {
        &mut node.store.disk.history
    }
    fn set_stage(node: &mut DynamicVoting, stage: FormationStage) {
        node.membership.as_mut().expect("a seat").stage = stage;
    }
    fn leader(node: &mut DynamicVoting) -> &mut Leader {
        node.leader.as_mut().expect("a leader")
    }
    const COUNT: ComponentVotes = ComponentVotes { votes: Weight(3), total: Weight(3) };
    // S1 leads, and a request waits for the others.
    let mut rig = rig(&[1; 3], |_| {});
    rig.request(s(1), write(1));
    let check = |node: &DynamicVoting| {
        node.assert_invariants();
        node.assert_invariants_among_honest(rig.config());
    };
    assert_corruptions_detected(
        rig.node(s(1)),
        check,
        &[
            ("attempts twice in an epoch, or goes back", |node| {
                history(node).attempts = vec![history(node).last_primary]
            }),
            ("has attempted a component without taking its log", |node| {
                node.store.disk.log_epoch = Ballot::ZERO
            }),
            ("has the log of an epoch that it has not joined", |node| {
                node.store.disk.joined_epoch = Ballot::ZERO
            }),
            ("counts by a component that it is no member of", |node| {
                history(node).last_primary.members = set(&[2, 3])
            }),
            ("notes that a stranger has left", |node| history(node).last_primary.departed = set(&[4])),
            ("stays with a leader that it does not back", |node| {
                node.store.disk.joined_epoch = Ballot::new(9, s(2))
            }),
            ("is at another stage than its disk says", |node| set_stage(node, FormationStage::Reported)),
            ("is at another stage than its disk says", |node| {
                set_stage(node, FormationStage::Attempted(COUNT))
            }),
            ("is at another stage than its disk says", |node| {
                history(node).last_primary.members = set(&[1, 2])
            }),
            ("leads an epoch that is not its own", |node| leader(node).epoch = Ballot::new(9, s(1))),
            ("leads a component that it is not in", |node| node.membership = None),
            ("leads as an arbiter", |node| node.store.holds_data = false),
            ("has applied entries that it does not hold", |node| node.store.commit_index = Index(2)),
            ("serves without its own attempt", |node| {
                set_stage(node, FormationStage::Refused(NotPrimaryReason::StaleData))
            }),
            ("counts a stranger's answer", |node| {
                let Phase::Serving { member_progress, .. } = &mut leader(node).phase else { return };
                member_progress.entry(s(4)).or_default();
            }),
            ("would answer a request with the outcome of another", |node| {
                node.store.disk.log.truncate(Index(0))
            }),
            ("has applied a request without answering it", |node| node.store.commit_index = Index(1)),
        ],
    );
}

#[test]
fn the_invariants_hold_in_storms_with_each_flaw() {
    for (flaw, seed) in SPEC.flaws.iter().flat_map(|flaw| (0..8).map(move |seed| (flaw.id, seed))) {
        let mut rig = rig(&[1; 4], |settings| {
            settings.set("suspect", SettingValue::Span(Span::ms(80)));
            settings.set_flaw(flaw, true);
        })
        // A storm would end at the first violation.
        .with_property_checks(Vec::new());
        rig.run_random_steps(
            seed,
            4_000,
            RandomEventMix { timeout: 120, lose: 150, crash: 4, ..RandomEventMix::over_slow_disks() },
        );
        assert!(rig.ids().any(|node| rig.times_fired(node, "Propose") > 1), "{flaw}, seed {seed}");
    }
}

#[test]
fn the_invariants_hold_among_liars() {
    run_with_byzantine_nodes::<DynamicVoting>(0);
}
