//! The numbers of states that TLC and others report for small public specifications, counted again.
//!
//! The tables here give the model and the constants for each figure. A test makes sure that they include each row
//! of `tests/oracles/states.jsonl` that is marked as highly portable.

use crate::support::oracles;
use quorate::explore::{Constants, ExplorationStatus, Explorer, Limits, MODELS, model};
use quorate::model::Lang;
use std::collections::BTreeSet;

/// A row: name, specification, constants, quorum systems, and whether symmetry is used.
type Row = (&'static str, &'static str, &'static str, &'static [&'static str], bool);

/// Rows with complete numbers of states: distinct, generated, and depth; 0 stands for unknown.
const COUNTS: &[(Row, u64, u64, u32)] = &[
    (("2pc-rm2", "two-phase", "rms=2", &[], false), 56, 154, 8),
    (("2pc-rm3", "two-phase", "rms=3", &[], false), 288, 1_146, 11),
    (("2pc-rm5", "two-phase", "rms=5", &[], false), 8_832, 58_146, 17),
    // This number is given in a comment of the module.
    (("2pc-rm6", "two-phase", "rms=6", &[], false), 50_816, 0, 0),
    (("2pc-rm3-orbits", "two-phase", "rms=3", &[], true), 80, 0, 0),
    (("tcommit-rm2", "tcommit", "rms=2", &[], false), 12, 23, 5),
    (("tcommit-rm3", "tcommit", "rms=3", &[], false), 34, 94, 7),
    (
        ("paxoscommit-2-3-2", "paxos-commit", "rms=2,acceptors=3,ballots=2", &[], false),
        1_321_761,
        16_959_159,
        28,
    ),
    (("paxoscommit-small-0", "paxos-commit", "rms=1,acceptors=3,ballots=2", &[], false), 1_461, 9_936, 15),
    (("paxos-a1-sym", "paxos", "acceptors=1,values=1,ballots=2", &[], true), 25, 82, 9),
    (("paxos-a3-v2-b2", "paxos", "acceptors=3,values=2,ballots=2", &[], false), 3_921, 23_563, 17),
    (("paxos-var-0", "paxos", "acceptors=3,values=2,ballots=1", &[], false), 73, 314, 9),
    (("paxos-var-1", "paxos", "acceptors=3,values=1,ballots=2", &[], false), 1_681, 9_903, 17),
    (("paxos-var-5", "paxos", "acceptors=2,values=2,ballots=2,quorums=2", &[], false), 145, 611, 13),
    (
        (
            "fpaxos-two",
            "fpaxos",
            "acceptors=2,values=3,ballots=3",
            &["q1={{a1},{a2}}", "q2={{a1,a2}}"],
            false,
        ),
        36_953,
        245_288,
        19,
    ),
    (("fpaxos-three", "fpaxos", "acceptors=3,values=3,ballots=3", &[], false), 362_361, 2_697_682, 25),
    (("fpaxos-var-0", "fpaxos", "acceptors=3,values=2,ballots=2,q1=3,q2=1", &[], false), 513, 2_587, 17),
    (("voting-3-2-2-sym", "voting", "acceptors=3,values=2,ballots=2", &[], true), 77, 451, 11),
    (("consensus", "consensus", "values=3", &[], false), 4, 7, 1),
    (
        ("fastpaxos-classic", "fast-paxos-classic", "acceptors=4,values=3,ballots=3", &[], true),
        1_207,
        13_290,
        22,
    ),
    (("alternating-bit", "alternating-bit", "data=2,msgqlen=2,ackqlen=2", &[], false), 240, 1_392, 10),
];

/// Rows that violate a property, with the number of steps of the shortest such run.
const BROKEN: &[(Row, &str, usize)] = &[
    (
        ("paxos-bad-0", "paxos", "acceptors=4,values=2,ballots=2", &["{{a1,a2},{a3,a4}}"], false),
        "one-value",
        12,
    ),
    (("fpaxos-bad-0", "fpaxos", "acceptors=4,values=2,ballots=2,q1=2,q2=2", &[], false), "one-value", 12),
    (("sr-single-2-2", "single-copy-register", "servers=2,clients=2", &[], false), "linearizable", 4),
];

fn explore(row: &Row, go_on: bool) -> Explorer {
    let (id, name, constants, quorums, symmetry) = *row;
    let model = model(name).unwrap_or_else(|| panic!("{id}: no model {name}"));
    let constants = Constants::read(model, constants, quorums).unwrap_or_else(|e| panic!("{id}: {e}"));
    let system = model.build(&constants).expect("a system");
    let mut explorer = Explorer::new(system, Limits { symmetry, go_on, ..Limits::default() });
    while explorer.advance(100_000) == ExplorationStatus::Running {}
    explorer
}

#[test]
fn counts_are_those_of_the_oracle() {
    for (row, distinct, generated, depth) in COUNTS {
        let explorer = explore(row, true);
        let counts = explorer.counts();
        // The queues of the alternating-bit protocol could grow without limit, so its module restricts them
        // by a constraint.
        let cut = row.1 == "alternating-bit";
        let end = if cut { ExplorationStatus::Bounded } else { ExplorationStatus::Complete };
        assert_eq!((explorer.progress(), counts.outside > 0), (end, cut), "{}", row.0);
        assert_eq!(explorer.violation(), None, "{} holds", row.0);
        assert_eq!(counts.distinct, *distinct, "{}: distinct", row.0);
        if *generated > 0 {
            assert_eq!((counts.generated, counts.depth), (*generated, *depth), "{}: generated, depth", row.0);
        }
    }
}

#[test]
fn broken_specifications_break_in_as_few_steps() {
    for (row, property, steps) in BROKEN {
        let mut explorer = explore(row, false);
        assert_eq!(explorer.progress(), ExplorationStatus::Violated, "{}", row.0);
        let found = explorer.violation().expect("a violation");
        assert_eq!(explorer.properties()[found.property].word.id, *property, "{}", row.0);
        let path = explorer.path(found.state);
        assert_eq!(path.len() - 1, *steps, "{}: steps", row.0);
    }
}

/// Symmetry does not change which violations exist or how many steps they take.
#[test]
fn symmetry_changes_the_number_of_states_and_nothing_else() {
    for (row, property, steps) in BROKEN {
        let mut explorer = explore(&(row.0, row.1, row.2, row.3, true), false);
        let found = explorer.violation().expect("a violation");
        assert_eq!(explorer.properties()[found.property].word.id, *property, "{}", row.0);
        assert_eq!(explorer.path(found.state).len() - 1, *steps, "{}: steps", row.0);
    }
    let orbits = explore(&("2pc", "two-phase", "rms=5", &[], true), true).counts().distinct;
    assert_eq!(orbits, 314, "and not the 665 of a representative that is not one");
}

/// States that differ only by a permutation of managers count as one, however many managers there are.
///
/// In two-phase commit a manager is in one of these states: working, prepared, known to be prepared, or
/// aborted before the decision; known to be prepared or committed after a commit; one of six after an abort.
/// The number of ways to distribute n managers over k states is C(n + k - 1, k - 1).
#[test]
fn symmetry_is_used_however_many_there_are() {
    let choose = |n: u64, k: u64| (1..=k).fold(1, |all, i| all * (n - k + i) / i);
    for n in [3u64, 8, 12] {
        let constants = format!("rms={n}");
        let model = model("two-phase").expect("a model");
        let constants = Constants::read(model, &constants, &[]).expect("constants");
        let limits = Limits { symmetry: true, ..Limits::default() };
        let mut explorer = Explorer::begin(model.build(&constants).expect("a system"), limits).expect("one");
        while explorer.advance(100_000) == ExplorationStatus::Running {}
        assert!(explorer.symmetry());
        assert_eq!(explorer.counts().distinct, choose(n + 3, 3) + n + 1 + choose(n + 5, 5), "{n}");
    }
    // Without a commit there are three states; with one, all managers are prepared and some are committed.
    let row = ("", "tcommit", "rms=12", &[][..], true);
    assert_eq!(explore(&row, true).counts().distinct, choose(14, 2) + 12);
}

/// If symmetry cannot be used, this is reported.
#[test]
fn symmetry_is_refused_where_it_cannot_be_used() {
    let limits = Limits { symmetry: true, ..Limits::default() };
    for (name, constants, facts) in [
        ("paxos", "acceptors=7,values=3", &["30240", "5040"][..]),
        ("paxos-commit", "acceptors=7,rms=2", &["10080", "5040"]),
        ("synod", "", &[]),
    ] {
        let model = model(name).expect("a model");
        let constants = Constants::read(model, constants, &[]).expect("constants");
        let system = || model.build(&constants).expect("a system");
        let refused = Explorer::begin(system(), limits).expect_err(name);
        for lang in [Lang::En, Lang::Zh] {
            let sentence = refused.sentence(lang);
            assert!(facts.iter().all(|fact| sentence.contains(fact)) && !sentence.is_empty(), "{sentence}");
        }
        assert!(!Explorer::new(system(), limits).symmetry(), "{name}");
        assert!(Explorer::begin(system(), Limits::default()).is_ok(), "{name}");
    }
}

/// The same quorums, written in different ways, give the same system.
#[test]
fn weights_thresholds_and_sets_agree() {
    let count = |constants, quorums| {
        let counts = explore(&("", "fpaxos", constants, quorums, false), true).counts();
        (counts.distinct, counts.generated, counts.depth)
    };
    let sets = count("acceptors=3,values=2,ballots=2", &["q1={{a1,a2},{a1,a3}}", "q2={{a1},{a2,a3}}"]);
    assert_eq!(count("weights=2:1:1,values=2,ballots=2,q1=3,q2=2", &[]), sets);
    assert_eq!(count("weights=2:1:1,acceptors=3,q1=3,q2=2", &["q2={{a2,a3},{a1}}"]), sets);
}

/// Every highly portable row of the oracle is included above.
#[test]
fn no_row_of_the_oracle_is_left_out() {
    let broken: BTreeSet<&str> = BROKEN.iter().map(|(row, ..)| row.0).collect();
    for row in oracles::rows("states.jsonl") {
        if row["portability"] != "high" {
            continue;
        }
        let id = row["id"].as_str().expect("a name");
        if let Some((_, distinct, generated, depth)) = COUNTS.iter().find(|(row, ..)| row.0 == id) {
            assert_eq!(row["distinct"], *distinct, "{id}");
            if !row["generated"].is_null() {
                assert_eq!(
                    (&row["generated"], &row["depth"]),
                    (&(*generated).into(), &(*depth).into()),
                    "{id}"
                );
            }
        } else {
            assert!(broken.contains(id), "{id} is not reproduced");
            let (.., steps) = BROKEN.iter().find(|(row, ..)| row.0 == id).expect("a row");
            assert_eq!(row["shortest_trace_steps"], *steps as u64, "{id}");
        }
    }
}

/// The exploration stops at its memory limit, reports it, and keeps its results.
#[test]
fn memory_has_a_limit() {
    let model = model("paxos-commit").expect("a model");
    let constants = Constants::read(model, "", &[]).expect("defaults");
    let limits = Limits { memory: 4 << 20, go_on: true, ..Limits::default() };
    let mut explorer = Explorer::new(model.build(&constants).expect("a system"), limits);
    while explorer.advance(10_000) == ExplorationStatus::Running {}
    assert_eq!(explorer.progress(), ExplorationStatus::OutOfMemory);
    assert!(explorer.bytes() <= limits.memory, "{} bytes", explorer.bytes());
    let counts = explorer.counts();
    assert!(counts.distinct > 10_000, "{counts:?}");
    assert_eq!(explorer.advance(10_000), ExplorationStatus::OutOfMemory);
    assert_eq!(explorer.counts(), counts);
    let last = u32::try_from(counts.distinct - 1).expect("a number");
    assert_eq!(explorer.path(last).len() as u32, counts.depth);
}

/// Slices of any size visit the same states in the same order.
#[test]
fn slices_do_not_matter() {
    let model = model("paxos").expect("a model");
    let run = |work: u64| {
        let constants = Constants::read(model, "acceptors=3,values=2,ballots=2", &[]).expect("constants");
        let mut explorer = Explorer::new(model.build(&constants).expect("a system"), Limits::default());
        while explorer.advance(work) == ExplorationStatus::Running {}
        (explorer.counts(), explorer.path(3_920))
    };
    assert_eq!(run(1), run(1_000_000));
}

/// Every specification runs with its defaults, and refuses the constants of another one.
#[test]
fn every_model_runs() {
    for model in MODELS {
        let constants = Constants::read(model, "", &[]).unwrap_or_else(|e| panic!("{}: {e}", model.id));
        let mut explorer = Explorer::new(model.build(&constants).expect("a system"), Limits::default());
        explorer.advance(5_000);
        let counts = explorer.counts();
        assert!(counts.generated > 1 && counts.distinct > 1, "{}: {counts:?}", model.id);
        let last = explorer.path(counts.distinct as u32 - 1);
        assert!(!last.is_empty(), "{}", model.id);
        for step in &last {
            for lang in [Lang::En, Lang::Zh] {
                assert!(!explorer.show(&step.state, lang).is_empty(), "{}", model.id);
                assert!(
                    step.action.is_none_or(|action| !explorer.action(action, lang).is_empty()),
                    "{}",
                    model.id
                );
            }
        }
        for other in MODELS.iter().filter(|other| other.id != model.id) {
            assert!(other.build(&constants).is_err(), "{} for {}", model.id, other.id);
        }
        // The minimum and the maximum of each constant are valid as well.
        for constant in model.constants {
            for value in [constant.least, constant.most] {
                let text = format!("{}={value}", constant.id);
                let constants = Constants::read(model, &text, &[]).unwrap_or_else(|e| panic!("{text}: {e}"));
                Explorer::new(model.build(&constants).expect("a system"), Limits::default()).advance(2_000);
            }
        }
    }
}
