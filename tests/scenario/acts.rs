//! What a person does on the picture becomes a fault on the timeline, or a name.

use quorate::model::{Key, Lang, NodeId, NodeSet, Time};
use quorate::scenario::from_json;
use quorate::session::{Action, Edit, Session, Touch};
use quorate::sim::{FaultKind, Intervention, MessageName, Which};

fn session() -> Session {
    let scenario = from_json(r#"{"version": 1, "protocol": "raft", "nodes": 5, "duration": 1000}"#);
    Session::new(scenario.expect("a scenario"), None)
}

fn act(session: &mut Session, at: u64, edits: impl FnOnce(&Session) -> Vec<Edit>) {
    session.apply(Action::Seek(Time::ms(at)));
    session.tick(0.0, || true);
    for edit in edits(session) {
        session.apply(Action::Edit(edit, None));
    }
    session.tick(0.0, || true);
}

/// The side, start and end of each partition.
fn partitions(session: &Session) -> Vec<(NodeSet, Time, Option<Time>)> {
    let faults = session.scenario().faults.iter().map(|planned| &planned.fault);
    let side = |kind: &FaultKind| {
        if let FaultKind::Partition { groups } = kind { groups[0] } else { panic!("{kind:?}") }
    };
    faults.map(|fault| (side(&fault.kind), fault.from, fault.until)).collect()
}

#[test]
fn a_split_replaces_the_present_one_and_mending_ends_it() {
    let (mut session, all) = (session(), NodeSet::full(5));
    let [two, one] = [0b11, 0b100].map(NodeSet::from_bits);
    // A fault begins after the events that are on show.
    let after = |ms| Time(Time::ms(ms).0 + 1);
    assert!(session.splitting(all).is_empty() && session.mending(two, one).is_empty());
    act(&mut session, 200, |session| session.splitting(all.minus(two)));
    assert_eq!(partitions(&session), [(two, after(200), None)]);
    act(&mut session, 400, |session| session.splitting(one));
    act(&mut session, 500, |session| session.mending(NodeSet::only(NodeId(0)), NodeSet::only(NodeId(1))));
    act(&mut session, 600, |session| session.mending(two, one));
    let expected = [(two, after(200), Some(Time::ms(400))), (one, after(400), Some(Time::ms(600)))];
    assert_eq!(partitions(&session), expected);
    act(&mut session, 700, |session| session.splitting(two));
    act(&mut session, 700, |session| session.mending(two, one));
    assert_eq!(partitions(&session), expected, "a partition that is healed at once leaves nothing");
}

#[test]
fn a_node_is_renamed_unless_the_name_is_taken_or_edits_are_restricted() {
    let mut session = session();
    let name = |session: &Session, node| session.scenario().names(Lang::En).of(NodeId(node));
    session.rename(NodeId(1), " ams ").expect("a free name");
    assert!(session.rename(NodeId(2), "ams").is_err());
    assert_eq!([1, 2].map(|node| name(&session, node)), ["ams", "S3"]);
    session.rename(NodeId(1), "").expect("no name");
    assert_eq!(name(&session, 1), "S2");
    session.allow(vec!["faults"]);
    session.rename(NodeId(1), "ams").expect("a free name");
    assert_eq!((name(&session, 1).as_str(), session.take_fixed()), ("S2", Some("names")));
}

#[test]
fn an_intervention_is_moved_in_its_place_and_a_drop_goes_to_another_message() {
    let mut session = session();
    act(&mut session, 500, |_| vec![Edit::Write(NodeId(0), Key(0), None)]);
    let flying = (600..700).find_map(|at| {
        act(&mut session, at, |_| Vec::new());
        Some((at, session.frame().flights.first()?.name()))
    });
    let (at, name) = flying.expect("a message in flight");
    act(&mut session, at, |_| vec![Edit::Touch(name, Touch::Drop)]);
    let before = session.scenario().interventions.clone();
    let shift = |session: &mut Session, place: usize, by: i64, is_step: bool| {
        session.move_intervention(place, &before[place], by, is_step, 1);
        session.tick(0.0, || true);
        session.scenario().interventions.clone()
    };
    let dropped = |hands: &[Intervention]| match hands[1].message() {
        Some(Which::Named(other)) if MessageName { nth: name.nth, ..other } == name => other.nth,
        other => panic!("{other:?}"),
    };
    let hands = shift(&mut session, 0, -100_000, false);
    assert_eq!((hands[0].at(), hands[1]), (Some(Time::ms(400)), before[1]));
    assert_eq!(dropped(&shift(&mut session, 1, 1, true)), name.nth + 1);
    assert_eq!(dropped(&shift(&mut session, 1, -1, true)), name.nth - 1);
    assert!(dropped(&shift(&mut session, 1, 200_000, false)) > name.nth + 1);
    let (scenario, trace) = (session.scenario(), session.run().trace());
    let mut journeys = scenario.journeys(trace);
    assert!(journeys.follow(trace, scenario.spec(), usize::MAX));
    assert!(scenario.hits_of(trace, &journeys).iter().all(Option::is_some), "both still have an effect");
    session.apply(Action::Undo);
    assert_eq!(session.scenario().interventions, before);
    session.allow(vec!["faults"]);
    assert_eq!(shift(&mut session, 0, 50_000, false), before);
}
