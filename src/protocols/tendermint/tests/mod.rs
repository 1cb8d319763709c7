//! Tendermint in the rig. S1 proposes first, then S2, and so on; a liar's votes are handed in by the test.

use super::messages::Signed;
use super::spec::PROPOSAL_PHASE;
use super::*;
use crate::model::{Key, Log, Op, Phase, Settings, Term, Value};
use crate::rig::invariants::{assert_corruptions_detected, panic_message, run_with_byzantine_nodes};
use crate::rig::{FaultInjectionTest, RandomEventMix, Rig, s, write};

fn cluster(tune: impl FnOnce(&mut Settings)) -> Rig<Tendermint> {
    Rig::new(&[1; 4], &[3, 3], tune).watch_all()
}

fn block(value: u32) -> Option<Command> {
    Some(Command::empty_block(Value(value)))
}

/// Hands S4 a vote for height 1 from each of some validators.
fn hand(rig: &mut Rig<Tendermint>, from: &[u8], round: u32, phase: Phase, block: Option<Command>) {
    let vote = SignedVote::new(Index(1), round, phase as u8, block);
    from.iter().for_each(|from| rig.inject(s(*from), s(4), Signed { vote }));
}

/// Hands S4 a proposal for height 1.
fn propose(rig: &mut Rig<Tendermint>, from: u8, round: u32, block: Option<Command>, valid: Option<u32>) {
    let vote = SignedVote::new(Index(1), round, PROPOSAL_PHASE, block).with(VoteLock::NoneAfter(valid));
    rig.inject(s(from), s(4), Signed { vote });
}

/// The round, phase and block of the last vote of S4.
fn last(rig: &Rig<Tendermint>) -> Option<(u32, Phase, Option<Command>)> {
    rig.disk(s(4)).signed_votes.last().map(|vote| (vote.round, vote.phase.into(), vote.command))
}

/// S4 is locked on block 1 since round 0, and has gone on to round 1.
fn locked() -> Rig<Tendermint> {
    locked_with(|_| {})
}

fn locked_with(tune: impl FnOnce(&mut Settings)) -> Rig<Tendermint> {
    let mut rig = cluster(tune);
    propose(&mut rig, 1, 0, block(1), None);
    hand(&mut rig, &[1, 2], 0, PREVOTE, block(1));
    assert_eq!(last(&rig), Some((0, PRECOMMIT, block(1))));
    hand(&mut rig, &[2, 3], 0, PRECOMMIT, None);
    rig.timeout(s(4), Timer::Precommit);
    rig
}

#[test]
fn the_priorities_are_those_of_the_specification() {
    let (rotation, mut priorities) = (ProposerRotation::new(&[1, 3]), [0; 2]);
    let turns = [(); 4].map(|()| (rotation.next_proposer(&mut priorities), priorities));
    assert_eq!(turns, [(s(2), [1, -1]), (s(1), [-2, 2]), (s(2), [-1, 1]), (s(2), [0, 0])]);
}

#[test]
fn only_the_proposer_is_heard_and_only_once() {
    let mut rig = cluster(|_| {});
    propose(&mut rig, 2, 0, block(2), None);
    assert_eq!(last(&rig), None);
    propose(&mut rig, 1, 0, block(1), None);
    propose(&mut rig, 1, 0, block(3), None);
    rig.crash(s(4));
    rig.restart(s(4));
    propose(&mut rig, 1, 0, block(3), None);
    assert_eq!((last(&rig), rig.disk(s(4)).signed_votes.len()), (Some((0, PREVOTE, block(1))), 1));
}

#[test]
fn a_doubled_vote_counts_once() {
    let mut rig = cluster(|_| {});
    propose(&mut rig, 1, 0, block(1), None);
    hand(&mut rig, &[1, 1, 1], 0, PREVOTE, block(1));
    hand(&mut rig, &[1, 2, 2, 1], 0, PRECOMMIT, block(1));
    assert_eq!((last(&rig), rig.decisions()), (Some((0, PREVOTE, block(1))), [].as_slice()));
}

#[test]
fn a_lock_outlasts_a_round_and_a_restart() {
    let mut rig = locked();
    rig.crash(s(4));
    rig.restart(s(4));
    hand(&mut rig, &[1, 3], 1, PREVOTE, block(2));
    propose(&mut rig, 2, 1, block(2), None);
    assert_eq!((last(&rig), rig.times_fired(s(4), "PrevoteNilLocked")), (Some((1, PREVOTE, None)), 1));
}

#[test]
fn a_lock_yields_to_a_later_quorum_but_not_to_the_claim_of_one() {
    let mut rig = locked();
    hand(&mut rig, &[1], 2, PREVOTE, block(2));
    propose(&mut rig, 3, 2, block(2), Some(1));
    assert_eq!((rig.node(s(4)).round, last(&rig)), (2, Some((0, PRECOMMIT, block(1)))));
    hand(&mut rig, &[1, 2, 3], 1, PREVOTE, block(2));
    assert_eq!(last(&rig), Some((2, PREVOTE, block(2))));
    assert!(rig.violations().is_empty());
}

#[test]
fn it_skips_ahead_on_more_than_a_third_and_waits_longer_there() {
    let mut rig = cluster(|_| {});
    hand(&mut rig, &[1], 5, PREVOTE, None);
    hand(&mut rig, &[1], 5, PRECOMMIT, None);
    let first = rig.timer(s(4), Timer::Propose).expect("a time-out").least;
    assert_eq!(rig.node(s(4)).round, 0);
    hand(&mut rig, &[2], 5, PREVOTE, None);
    assert_eq!(rig.node(s(4)).round, 5);
    assert!(rig.timer(s(4), Timer::Propose).expect("a time-out").least > first);
}

#[test]
fn late_precommits_of_an_earlier_round_commit() {
    let mut rig = locked();
    hand(&mut rig, &[1, 2], 0, PRECOMMIT, block(1));
    assert_eq!(rig.decisions(), [(s(4), Index(1), block(1).expect("a block"))]);
}

/// The liar S1 shows its prevote only to S4, which locks, and then falls silent.
#[test]
fn a_hidden_lock_is_passed_on() {
    let mut rig = cluster(|_| {});
    rig.crash(s(1));
    let proposal = SignedVote::new(Index(1), 0, PROPOSAL_PHASE, block(1)).with(VoteLock::NoneAfter(None));
    [3, 4].into_iter().for_each(|to| rig.inject(s(1), s(to), Signed { vote: proposal }));
    hand(&mut rig, &[1], 0, PREVOTE, block(1));
    for timer in [Timer::Propose, Timer::Prevote, Timer::Precommit] {
        rig.deliver_all();
        fire_all(&mut rig, timer);
    }
    rig.deliver_all();
    assert_eq!((rig.times_fired(s(4), "PrevoteNilLocked"), rig.decisions().len()), (1, 0));
    fire_all(&mut rig, Timer::Gossip);
    for timer in [Timer::Prevote, Timer::Precommit] {
        rig.deliver_all();
        fire_all(&mut rig, timer);
    }
    rig.deliver_all();
    assert_eq!(rig.times_fired(s(3), "ProposeAgain"), 1);
    assert_eq!(rig.decisions().iter().filter(|(.., command)| Some(*command) == block(1)).count(), 3);
}

fn fire_all(rig: &mut Rig<Tendermint>, timer: Timer) {
    for node in rig.ids() {
        if rig.timer(node, timer).is_some() {
            rig.timeout(node, timer);
        }
    }
}

fn tick(rig: &mut Rig<Tendermint>) {
    for timer in [Timer::Gossip, Timer::Propose, Timer::Prevote, Timer::Precommit] {
        fire_all(rig, timer);
        rig.deliver_all();
    }
}

#[test]
fn no_slip_breaks_anything_and_everybody_is_answered() {
    const ASKS: &[Op] = &[
        Op::Write { key: Key(0), value: Value(1) },
        Op::Cas { key: Key(0), expect: Value(1), value: Value(2) },
    ];
    let script: &[fn(&mut Rig<Tendermint>)] = &[
        |rig| rig.request_at_leader(0, ASKS[0]),
        |rig| rig.deliver_where(|parcel| parcel.to != s(3) && parcel.from != s(4) || parcel.to == s(1)),
        |rig| rig.request_at_leader(1, ASKS[1]),
        |rig| fire_all(rig, Timer::Propose),
        tick,
        Rig::deliver_all,
    ];
    FaultInjectionTest { cluster: || cluster(|_| {}), requests: ASKS, script, recovery_step: tick }
        .run_with_each_fault(300);
}

#[test]
fn storms_break_nothing() {
    let mut decisions = 0;
    for seed in 0..40 {
        let mut rig = Rig::<Tendermint>::new(&[4, 3, 2, 1], &[7, 7], |_| {}).watch_all();
        rig.request(s(1), write(0));
        rig.run_random_steps(
            seed,
            3_000,
            RandomEventMix { request: 5, timeout: 30, ..RandomEventMix::over_slow_disks() },
        );
        assert_eq!(rig.violated_properties(), [] as [&str; 0], "seed {seed}");
        decisions += rig.decisions().len();
    }
    assert!(decisions > 100, "{decisions}");
}

#[test]
fn each_invariant_can_fail() {
    fn vote(height: u32, round: u32, phase: Phase) -> SignedVote {
        SignedVote::new(Index(height), round, phase as u8, block(2))
    }
    fn sign(node: &mut Tendermint, vote: SignedVote) {
        node.disk.signed_votes.push(vote);
        node.votes.insert(vote, crate::model::NodeSet::only(s(4)));
    }
    assert_corruptions_detected(
        locked().node(s(4)),
        |node| node.assert_invariants(s(4), Flaws::default()),
        &[
            ("has signed for a later height", |node| sign(node, vote(2, 0, PREVOTE))),
            ("keeps votes for a committed height", |node| node.disk.log = Log::of_terms([Term(1)])),
            ("counts a vote twice", |node| node.double_counted_votes.push((vote(1, 0, PREVOTE), Weight(1)))),
            ("is locked in a later round", |node| node.lock = Some(vote(1, 2, PRECOMMIT))),
            ("has a lock that is not on disk", |node| _ = node.disk.signed_votes.pop()),
            ("is locked on a block whose proposal it lacks", |node| node.votes = VoteStore::default()),
            ("signs twice in a step, or goes back", |node| sign(node, vote(1, 0, PRECOMMIT))),
            ("signs twice in a step, or goes back", |node| sign(node, vote(1, 0, PROPOSAL_PHASE.into()))),
            ("has signed in a later round", |node| sign(node, vote(1, 2, PREVOTE))),
            ("is in another step than its last signature says", |node| node.step = ValidatorStep::Idle),
            ("is in another step than its last signature says", |node| node.round = 0),
            ("is in another step than its last signature says", |node| node.step = ValidatorStep::Prevote),
            ("is in another step than its last signature says", |node| node.step = ValidatorStep::Precommit),
            ("denies a lock", |node| {
                sign(node, vote(1, 1, PROPOSAL_PHASE.into()).with(VoteLock::NoneAfter(None)))
            }),
            ("does not count its own vote", |node| {
                node.disk.signed_votes.push(vote(1, 1, PROPOSAL_PHASE.into()))
            }),
            ("is not locked on its last precommit for a block", |node| node.lock = None),
        ],
    );
}

#[test]
fn a_flaw_is_excused_from_an_invariant_that_it_breaks() {
    for (flaw, message) in [
        ("counts-twice", "counts a vote twice"),
        ("ignores-lock", "denies a lock"),
        ("forgets-vote", "signs twice in a step, or goes back"),
    ] {
        let mut rig = locked_with(|settings| settings.set_flaw(flaw, true));
        rig.crash(s(4));
        rig.restart(s(4));
        hand(&mut rig, &[1, 3, 3], 1, PREVOTE, block(2));
        propose(&mut rig, 2, 1, block(2), None);
        if flaw == "forgets-vote" {
            rig.crash(s(4));
            rig.restart(s(4));
            propose(&mut rig, 1, 0, block(3), None);
        }
        let found = panic_message(|| rig.node(s(4)).assert_invariants(s(4), Flaws::default()));
        assert_eq!(found.as_deref(), Some(message), "{flaw}");
    }
}

#[test]
fn the_invariants_hold_among_liars() {
    run_with_byzantine_nodes::<Tendermint>(3);
}
