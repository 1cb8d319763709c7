//! The invariants and the answers, compared with what the protocols really do.

use super::said;
use quorate::catalogue::find;
use quorate::model::{Index, NodeId, Span, Term, Time};
use quorate::scenario::state::{NodeState, StartingState, StartingStateCell};
use quorate::scenario::{Scenario, from_json, to_json};
use quorate::session::Session;
use quorate::sim::{Progress, RandomSource, RandomStream, RunPosition, SimulatedRun, random_faults};
use serde_json::{Value, json};

pub(super) fn log(run: &dyn SimulatedRun, node: NodeId) -> Vec<Term> {
    let seen = run.inspect(node);
    (1..).map_while(|index| Some(seen.held(Index(index))?.term)).collect()
}

pub(super) fn finished(scenario: &Scenario) -> Box<dyn SimulatedRun> {
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    run.seek(RunPosition::Time(run.end()));
    run
}

fn with_faults(mut scenario: Scenario) -> Scenario {
    scenario.faults = random_faults(scenario.seed, scenario.weights.len(), 10, Time(0), Time::ms(2_000));
    scenario
}

/// A weighted cluster in a random state, which often violates an invariant.
fn drawn(protocol: &str, seed: u64) -> Scenario {
    let mut stream = RandomStream::of(seed, RandomSource::Storm, 0, 0);
    let mut below = |limit: usize| stream.below(limit as u64) as usize;
    let mut scenario =
        Scenario { seed, ..Scenario::plain(find(protocol).expect("a protocol"), 3 + below(3)) };
    let count = scenario.weights.len();
    scenario.weights[0] += below(2) as u8;
    scenario.thresholds = scenario.spec().default_thresholds(&scenario.weights);
    let mut leaders = vec![Vec::new()];
    for term in 1..=4 {
        let earlier: &Vec<Term> = &leaders[below(leaders.len())];
        leaders.push([&earlier[..earlier.len().saturating_sub(below(2))], &[Term(term); 2]].concat());
    }
    for _ in 0..count {
        let mut node = NodeState::default();
        let term = (below(3) == 0).then(|| 2 + below(4) as u32);
        if protocol == "raft" {
            let whole = &leaders[below(leaders.len())];
            scenario.logs.push(whole[..whole.len().saturating_sub(below(2))].to_vec());
            (node.term, node.leader, node.commit) = (term, below(6) == 0, below(12).saturating_sub(9) as u32);
            node.voted_for = (below(6) == 0).then(|| NodeId::at(below(count)));
        } else if protocol == "paxos" {
            node.promised = term;
            node.accepted = (below(4) > 0).then(|| (1 + below(4) as u32, ["x", "y"][below(2)].to_owned()));
        } else {
            scenario.logs.push((0..below(7)).map(|_| Term(below(4) as u32)).collect());
        }
        scenario.state.push(node);
    }
    scenario
}

fn runnable(protocol: &str) -> impl Iterator<Item = Scenario> {
    (0..).map(move |seed| drawn(protocol, seed)).filter(Scenario::is_runnable).take(150)
}

fn changed(scenario: &Scenario, fields: Value) -> Scenario {
    let mut document: Value = serde_json::from_str(&to_json(scenario)).expect("JSON");
    document.as_object_mut().expect("an object").extend(fields.as_object().cloned().expect("fields"));
    from_json(&document.to_string()).unwrap_or_else(|refusal| panic!("{refusal}\n{document}"))
}

#[test]
fn runs_from_a_valid_state_are_safe_and_make_progress() {
    for scenario in ["raft", "paxos", "multi-paxos"].into_iter().flat_map(runnable) {
        let calm = changed(&scenario, json!({"claims": ["clean", {"stuck": "anything", "at_most": 0}]}));
        let run = finished(&calm);
        assert!(calm.claims.iter().all(|claim| claim.check(&*run).ok), "{}", to_json(&calm));
        let faulty = with_faults(scenario);
        assert_eq!(finished(&faulty).violations().first(), None, "{}", to_json(&faulty));
    }
}

#[test]
fn any_state_can_be_shown() {
    for scenario in (0..300).flat_map(|seed| ["raft", "paxos"].map(|protocol| drawn(protocol, seed))) {
        let scenario = Scenario { duration: Span::ms(500), ..scenario };
        let is_violated = StartingState::from_scenario(&scenario).analyse().is_err();
        let mut session = Session::new(scenario, None);
        session.compute_to_completion();
        assert_eq!(session.has_invalid_starting_state(), is_violated);
    }
}

#[test]
fn the_predicted_candidates_win_and_keep_the_safe_entries() {
    let mut safe_entries = 0;
    for scenario in runnable("raft") {
        let answers = StartingState::from_scenario(&scenario).analyse().expect("a valid state");
        for election in &answers.elections {
            let node = election.candidate;
            if scenario.state_of(node).leader {
                continue;
            }
            // Six timeouts at once take the candidate past every term. A fixed delay keeps its requests in order.
            let timeouts = vec![json!({"timeout": node.to_string(), "timer": "Election", "at": 1}); 6];
            let fields = json!({
                "timers": "by-hand", "clients": [], "by_hand": timeouts, "network": {"delay": 10}, "duration": 300
            });
            let staged = changed(&scenario, fields);
            assert_eq!(finished(&staged).inspect(node).leads, election.is_won, "{}", to_json(&staged));
        }
        let run = finished(&with_faults(scenario.clone()));
        for (node, cell) in answers.safe_cells {
            let StartingStateCell::Entry(position) = cell else { panic!("only entries are safe") };
            assert_eq!(log(&*run, node).get(position), scenario.logs[node.index()].get(position));
            safe_entries += 1;
        }
    }
    assert!(safe_entries > 50, "{safe_entries}");
}

#[test]
fn paxos_decides_a_value_that_was_predicted() {
    for scenario in runnable("paxos") {
        let (text, run) = (said(&scenario), finished(&scenario));
        let decided =
            scenario.nodes().find_map(|node| run.inspect(node).decided?.op.value()).expect("a value");
        let is_new = decided.to_string() == "a";
        let expected =
            if is_new { "can propose any value".to_owned() } else { format!("“{decided}” if it hears") };
        assert!(text.contains(&expected), "{decided}: {text}");
    }
}

#[test]
fn no_state_of_a_real_raft_run_is_rejected() {
    for seed in 0..60 {
        let plain = Scenario { seed, ..Scenario::sandbox(find("raft").expect("a protocol")) };
        let mut run = finished(&with_faults(plain.clone()));
        for ms in (0..2_500).step_by(25) {
            run.seek(RunPosition::Time(Time::ms(ms)));
            let state = |node| {
                let (seen, mut own) = (run.inspect(node), NodeState::default());
                (own.term, own.leader, own.commit) = (Some(seen.epoch), seen.leads, seen.commit.0);
                own
            };
            let logs = plain.nodes().map(|node| log(&*run, node)).collect();
            let reached = Scenario { logs, state: plain.nodes().map(state).collect(), ..plain.clone() };
            assert!(reached.is_runnable(), "seed {seed}, {ms} ms: {}\n{}", said(&reached), to_json(&reached));
        }
    }
}
