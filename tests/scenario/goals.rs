//! Goals that name a property.

use quorate::catalogue::PROTOCOLS;
use quorate::model::{PropertyKind, Span, Time};
use quorate::scenario::{Claim, EventPattern, OccurrenceIndex, ReaderTask, Scenario, find, grade_goals};
use quorate::sim::{Progress, SimulatedRun};

/// The finished run, and the conditions that the goal editor offers for it.
fn offered(scenario: &Scenario) -> (Box<dyn SimulatedRun>, Vec<Claim>) {
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    let census = OccurrenceIndex::of(&scenario.goal_claims(Time(0)), &*run);
    let claims = scenario.open_claims(&census, &*run, Time(0));
    (run, claims)
}

#[test]
fn each_checked_property_is_offered_by_name() {
    let plain =
        PROTOCOLS.iter().map(|entry| Scenario { duration: Span::ms(300), ..Scenario::plain(entry, 5) });
    let others = ["raft/one-liar", "script/election-solved"].map(|id| find(id).expect("a scenario").clone());
    for scenario in plain.chain(others) {
        let (run, claims) = offered(&scenario);
        for standing in run.standings().iter().filter(|it| it.kind != PropertyKind::Sometimes) {
            let is_skipped = run.undecided().iter().any(|it| it.is_skipped() && it.property == standing.word);
            let is_offered = claims.iter().any(|claim| claim.what.property() == Some(standing.word));
            assert_eq!(is_offered, !is_skipped, "{}: {}", scenario.entry.id, standing.word.id);
        }
        for claim in claims {
            assert_eq!(Claim::from_json(&claim.to_json(&scenario), &scenario), Ok(claim));
        }
    }
}

#[test]
fn violating_another_property_earns_no_point() {
    let story = crate::support::session::tour_with_goals();
    let is_election_safety =
        |claim: &Claim| claim.what.property().is_some_and(|it| it.id == "election-safety");
    let named = offered(&story).1.into_iter().find(is_election_safety).expect("a condition");
    let (step, goal) = story.goals().last().expect("a goal");
    for (id, has_two_leaders) in [("raft/two-leaders", true), ("raft/votes-without-log", false)] {
        let mut lesson = find(id).expect("a scenario").clone();
        lesson.story.clear();
        for claim in [named, Claim::once(EventPattern::Violated(None))] {
            let (mut step, mut goal) = (story.story[step].clone(), goal.clone());
            goal.claims = vec![claim];
            step.task = ReaderTask::Reach(goal);
            lesson.story.push(step);
        }
        assert_eq!(grade_goals(&lesson, &lesson), [has_two_leaders, true], "{id}");
    }
}
