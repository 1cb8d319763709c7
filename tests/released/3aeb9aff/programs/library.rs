//! A user of the library. `surface.rs` holds the types; this holds what the calls do.

use quorate::ask::{self, Export, Run, TraceFormat};
use quorate::check::linear::{Budget, Verdict};
use quorate::compare::Comparison;
use quorate::draw::{Picture, Seen, Show, Theme};
use quorate::model::{Lang, NodeId, NodeSet, Rule, Span, Time};
use quorate::scenario::{self, Claim, Scenario, Task};
use quorate::search::{Finder, Options, Search, Shrinker, as_test};
use quorate::session::{Action, Clock, Edit, Selection, Session, Side, Speed, Starting};
use quorate::sim::{Frame, Health, Moment};
use quorate::sweep::{Axis, Outcome, Sweep};
use quorate::tell::{self, Reader, Tale, Topic, Why};
use quorate::{history, view};
use std::sync::atomic::{AtomicU32, Ordering};

const LESSON: &str = r#"{
  "version": 1, "title": "A crash", "protocol": "raft", "nodes": 3, "duration": 2000,
  "faults": [{"crash": "S1", "from": 1000}],
  "claims": [{"role": "leader", "by": 1000}, "clean"],
  "story": [
    {"say": "Three servers."},
    {"when": {"role": "leader"}, "say": "One leads. Can another one?", "answers": [{"say": "Yes"}, {"say": "No", "right": true}]},
    {"say": "Crash S2.", "goal": [{"fault": "crash", "node": "S2"}], "solution": {"faults": [{"crash": "S2", "from": 500}]}}
  ]
}"#;

fn lesson() -> Scenario {
    scenario::from_json(LESSON).unwrap()
}

fn settled(scenario: Scenario, at: Option<Time>) -> Session {
    let mut session = Session::new(scenario, at);
    session.settle();
    session
}

fn act(session: &mut Session, action: Action) {
    session.apply(action);
    session.settle();
}

fn leader(frame: &Frame) -> NodeId {
    frame.nodes.iter().find(|node| node.leads).unwrap().id
}

#[test]
fn a_scenario_is_read_written_linked_and_replayed() {
    let lesson = lesson();
    assert_eq!(scenario::from_json(&scenario::to_json_pretty(&lesson)).unwrap(), lesson);
    let link = scenario::to_link(&lesson, Some(Time::ms(5)));
    assert_eq!(scenario::from_address(&link).unwrap(), Some((lesson.clone(), Some(Time::ms(5)))));
    assert!(scenario::replay(&lesson).iter().all(|kept| kept.ok));
    assert!(matches!(lesson.story[1].task, Task::Answer(_)));
    let (beat, goal) = lesson.goals().next().unwrap();
    let solved = lesson.solved(goal).unwrap();
    assert_eq!((scenario::graded(&lesson, &lesson), scenario::graded(&lesson, &solved)), (vec![false], vec![true]));
    assert_eq!(scenario::lesson_of(&(scenario::to_link(&solved, None) + &scenario::of_goal(&scenario::to_link(&lesson, None), beat))), Some(lesson.clone()));
    let never = Claim::from_json(r#"{"role": "leader", "at_most": 0}"#, &lesson).unwrap();
    assert!(!never.check(&*Run::of(&lesson).cluster).ok);
    let refusal = scenario::from_json(r#"{"version": 1, "protocol": "raft", "nodes": "x"}"#).unwrap_err();
    assert_eq!(refusal.path, "nodes");
    assert_eq!(scenario::read("raft/leader-crash").as_ref(), scenario::find("raft/leader-crash"));
}

#[test]
fn a_session_is_opened_in_steps_under_any_clock() {
    static NOW: AtomicU32 = AtomicU32::new(0);
    let clocks: [Clock; 2] = [|| 0.0, || f64::from(NOW.fetch_add(30, Ordering::Relaxed))];
    let whole = settled(lesson(), Some(Time::ms(900)));
    for clock in clocks {
        let mut starting = Starting::new(lesson(), Some(Time::ms(900)), clock);
        while starting.advance() {}
        let mut session = starting.finish();
        while session.is_busy() {
            session.tick(16.0, || true);
        }
        assert_eq!(session.computing(), None);
        assert_eq!(session.run().trace().digest(), whole.run().trace().digest());
        assert_eq!((session.frame().at, session.wanted()), (Time::ms(900), Time::ms(900)));
    }
}

#[test]
fn a_session_plays_steps_and_seeks() {
    let mut session = settled(lesson().untold(), None);
    session.apply(Action::SetSpeed(Speed::Ratio(1.0)));
    assert!(session.steer(Action::Play).is_none());
    assert!(session.playback().playing && session.is_busy());
    assert!(session.tick(16.0, || true).any());
    assert!(session.frame().at > Time(0));
    act(&mut session, Action::Pause);
    act(&mut session, Action::Seek(Time::ms(1500)));
    assert_eq!(session.frame().nodes[0].health, Health::Crashed);
    let event = session.frame().event;
    act(&mut session, Action::Step(-1));
    assert!(session.frame().event < event);
    act(&mut session, Action::Select(Selection::Fault(0)));
    assert_eq!(session.selection().fault(), Some(0));
    assert!(matches!(session.steer(Action::Undo), Some(Action::Undo)));
}

#[test]
fn a_session_is_edited_forked_and_restricted() {
    let mut session = settled(lesson(), None);
    act(&mut session, Action::Edit(Edit::Weight(NodeId(2), 3), None));
    assert!(session.is_edited());
    assert_eq!((&session.scenario().weights[..], session.can_undo_redo()), (&[1, 1, 3][..], (true, false)));
    act(&mut session, Action::Undo);
    assert_eq!(**session.scenario(), lesson());
    act(&mut session, Action::Edit(Edit::Fork, None));
    let digest = |side| session.lab(side).unwrap().run().trace().digest();
    assert_eq!(digest(Side::First), digest(Side::Second));
    act(&mut session, Action::Revert);
    session.allow(vec!["faults"]);
    act(&mut session, Action::Edit(Edit::Duration(Span::ms(500)), None));
    assert_eq!((session.take_fixed(), session.scenario().duration), (Some("duration"), Span::ms(2000)));
}

#[test]
fn a_lesson_is_told_answered_and_solved() {
    let mut session = settled(lesson(), None);
    act(&mut session, Action::Read(Reader { lang: Lang::En, pace: 1.0, answers: true }));
    assert_eq!(session.telling(Lang::En).unwrap().caption.text, "Three servers.");
    act(&mut session, Action::Tell(1));
    assert!(session.is_asked());
    act(&mut session, Action::Answer(1));
    assert!(!session.is_asked());
    act(&mut session, Action::Try(2));
    assert_eq!((session.goal(), session.trial().unwrap().1.is_reached()), (Some(2), false));
    act(&mut session, Action::Solve);
    assert!(session.trial().unwrap().1.is_reached());
}

#[test]
fn a_run_is_told_and_explained() {
    let lesson = lesson();
    let mut run = Run::of(&lesson).cluster;
    let tale = Tale::of(&lesson, &lesson.story, true, &*run);
    let stop = tale.stops().iter().find(|stop| stop.said.beat() == Some(1)).unwrap();
    let text = stop.caption(&lesson, &*run, Lang::En).text;
    assert_eq!(tell::first_sentence(&text), "One leads.");
    assert!(tell::reading_ms(&text) > 0.0 && tell::approach(&*run, stop) <= stop.at);
    assert!(tell::won(&mut *run, stop.event).unwrap().is_won());
    let mut frame = Frame::default();
    run.seek(Moment::Time(Time::ms(900)));
    run.frame(&mut frame);
    let (topic, most) = (Topic::Node(leader(&frame)), tell::replayed_max(&*run));
    let text = Why::of(&mut *run, topic).unwrap().text(lesson.spec(), Lang::En);
    assert!(text.contains(&leader(&frame).to_string()));
    assert_eq!(Why::within(&mut *run, topic, most).unwrap().text(lesson.spec(), Lang::En), text);
    let mut session = settled(lesson.untold(), Some(Time::ms(900)));
    act(&mut session, Action::Ask(topic));
    assert_eq!(session.why().unwrap().text(lesson.spec(), Lang::En), text);
}

#[test]
fn a_moment_is_viewed_and_drawn() {
    let session = settled(lesson().untold(), Some(Time::ms(900)));
    let (scenario, run, frame) = (&**session.scenario(), session.run(), session.frame());
    let ring = view::Ring::new(800.0, 500.0, &scenario.weights, view::Inset::default());
    assert_eq!(view::node_marks(frame, run, &ring, Lang::Zh, false).len(), 3);
    assert!(!view::caption(frame, run, view::Told::Stepping, Lang::En).text.is_empty());
    assert_ne!(view::Summary::of(run, frame).face, view::Face::Bad);
    let mut history = view::History::default();
    while !history.follow_some(run, view::History::SLICE) {}
    assert!(view::reigns(&history, run.spec()).iter().any(|reign| reign.node == leader(frame)));
    let lanes = view::Lanes::new(800.0, 200.0, 3, (0.0, 2000.0), 1.0);
    let faults = scenario.faults.iter().map(|planned| (&planned.fault, planned.enabled));
    assert_eq!(view::windows(faults, &lanes, run.end(), Lang::En).len(), 1);
    assert!(view::Sought::read("S1").unwrap().find(run.trace(), run.spec(), 0, true, usize::MAX).is_ok());
    let picture = Picture { show: Show::Both, theme: Theme::Dark, lang: Lang::En, width: 800.0, has_ground: true };
    assert!(picture.draw(&Seen { scenario, run, frame, stop: None, won: None }).contains("<svg"));
    let mut csv = String::new();
    let mut export = Export::new(TraceFormat::Csv, Lang::En);
    while export.write(run.trace(), run.spec(), 100, &mut csv) {}
    assert!(csv.lines().count() > run.trace().records().len());
}

#[test]
fn scenarios_are_searched_compared_and_swept() {
    let mut around = scenario::read("paxos/two-proposers").unwrap();
    around.settings.set_flaw("forgets-promise", true);
    let mut finder = Finder::new(&around, Options { property: Some("agreement"), ..Options::default() });
    while finder.advance(100_000) == Search::Running {}
    let mut shrinker = Shrinker::new(finder.found().unwrap());
    while !shrinker.advance(100_000) {}
    assert!(as_test(&shrinker.shrunk().unwrap().scenario).contains("#[test]"));

    let entries = ["raft", "zab"].map(|id| quorate_protocols::catalogue::find(id).unwrap());
    let mut comparison = Comparison::new(&lesson(), &entries);
    while comparison.rows().iter().any(|row| row.figures.is_none()) {
        comparison.advance(10_000);
    }
    assert!(comparison.rows().iter().all(|row| row.figures.as_ref().unwrap().answered > 0));

    let sweep = Sweep::new(&lesson().untold(), vec![Axis::parse("nodes=3,5").unwrap()], 2, None).unwrap();
    assert_eq!((sweep.points(), sweep.run(3).unwrap().outcome), (4, Outcome::Fine));
}

#[test]
fn quorums_and_histories_are_judged() {
    let rule = Rule::new(&[3, 2, 1, 1, 1], &[5, 4]);
    assert!(rule.is_quorum(0, [NodeId(0), NodeId(1)].into_iter().collect::<NodeSet>()));
    assert!(quorate_lab::quorum::verdict(&rule, &[(0, 1)]).is_safe());
    assert!(!quorate_lab::quorum::verdict(&rule, &[(1, 1)]).is_safe());
    assert_eq!(ask::quorum(r#"{"majority": {"n": 5}}"#).unwrap()["resilience"], 2);
    let text = r#"{"process": 0, "type": "invoke", "f": "read"}
{"process": 0, "type": "ok", "f": "read", "value": 2}"#;
    let history = history::read(text.as_bytes(), None, None).unwrap();
    assert!(matches!(history.check(Budget::default()).verdict, Verdict::Not(_)));
}
