//! The sequence diagram is legible, shows the whole exchange, and can be used as a control.

use crate::support::fuzz::fuzz;
use crate::support::runs::any_configured_run;
use quorate::ask::Run;
use quorate::draw::{DiagramInput, SequenceDrawing, SequenceExcerpt, Shape, StillSequence, TapTarget};
use quorate::figure::Figure;
use quorate::model::{Lang, Time};
use quorate::scenario::{Scenario, View, find, from_json, gallery};
use quorate::sim::{Frame, RunPosition, SimulatedRun};
use quorate::tell::Narration;

/// The sizes of a laptop's stage and of a phone's.
const WIDE: (f64, f64) = (900.0, 380.0);
const NARROW: (f64, f64) = (360.0, 420.0);

pub(super) fn seen<T>(
    scenario: &Scenario,
    run: &mut dyn SimulatedRun,
    moment: RunPosition,
    look: impl FnOnce(DiagramInput) -> T,
) -> T {
    let (layout, mut frame) = (scenario.layout(), Frame::default());
    run.seek(moment);
    run.frame(&mut frame);
    let mut sight = DiagramInput::new(&layout, run, &frame, Lang::En, WIDE);
    sight.view = View::Sequence;
    look(sight)
}

fn at<T>(scenario: &Scenario, ms: u64, look: impl FnOnce(DiagramInput) -> T) -> T {
    seen(scenario, &mut *Run::of(scenario).cluster, RunPosition::Time(Time::ms(ms)), look)
}

/// The texts of a diagram, each with its left, top, right and bottom. Latin letters are as wide as in a wide font.
pub(super) fn texts_of(shapes: &[Shape]) -> Vec<(String, [f64; 4])> {
    fn collect(shape: &Shape, all: &mut Vec<(String, [f64; 4])>) {
        shape.inside.iter().for_each(|inner| collect(inner, all));
        let number = |name| shape.attributes.iter().find(|(own, _)| *own == name)?.1.parse::<f64>().ok();
        let (Some(size), Some(x), Some(y)) = (number("font-size"), number("x"), number("y")) else { return };
        let letter = |letter| match letter {
            '\u{2e80}'.. => 1.0,
            ' ' | ',' | '.' | ':' | '·' | 'i' | 'l' | 'j' | 'I' | '|' | '\'' => 0.3,
            't' | 'f' | 'r' | '(' | ')' | '[' | ']' | '-' => 0.4,
            _ => 0.6,
        };
        let width = size * shape.text.chars().map(letter).sum::<f64>();
        let is = |class| shape.class.split(' ').any(|own| own == class);
        let left = x - width
            * if is("start") {
                0.0
            } else if is("end") {
                1.0
            } else {
                0.5
            };
        all.push((shape.text.clone(), [left, y - 0.8 * size, left + width, y + 0.15 * size]));
    }
    let mut all = Vec::new();
    shapes.iter().for_each(|shape| collect(shape, &mut all));
    all
}

fn texts(sequence: &SequenceDrawing, sight: &DiagramInput) -> Vec<(String, [f64; 4])> {
    let mut shapes = sequence.draw_complete(sight).under;
    shapes.push(sequence.draw_lane_names());
    texts_of(&shapes)
}

/// The diagram of an image that ends at the displayed time.
pub(super) fn still(scenario: &Scenario, sight: &DiagramInput, since: Option<Time>) -> SequenceDrawing {
    let (figure, excerpt) = (
        Figure::still_sequence(scenario, Some(sight.frame.at)),
        SequenceExcerpt { since, hidden_messages: "" },
    );
    let (still, mut sight) =
        (StillSequence::new(&figure, scenario, sight.run, sight.frame.at, excerpt), *sight);
    sight.size.1 = still.preferred_height(&sight);
    still.lay_out(&sight)
}

fn words(sequence: &SequenceDrawing, sight: &DiagramInput) -> Vec<String> {
    texts(sequence, sight).into_iter().map(|(text, _)| text).collect()
}

/// The pairs of texts that overlap.
pub(super) fn covered(all: &[(String, [f64; 4])]) -> Vec<String> {
    let mut found = Vec::new();
    for (place, (text, own)) in all.iter().enumerate() {
        let covers = |other: &[f64; 4]| {
            own[0] < other[2] && other[0] < own[2] && own[1] < other[3] && other[1] < own[3]
        };
        let covered = all[..place].iter().filter(|(_, other)| covers(other));
        found.extend(covered.map(|(other, _)| format!("“{text}” covers “{other}”")));
    }
    found
}

/// The same in the page and in a file.
fn overlaps(scenario: &Scenario, sight: &DiagramInput) -> Vec<String> {
    let both = [SequenceDrawing::new_scrolling(sight, None), still(scenario, sight, None)];
    let pairs = both.iter().flat_map(|sequence| covered(&texts(sequence, sight)));
    pairs.map(|pair| format!("{pair} in {:?}", sight.size)).collect()
}

#[test]
fn no_text_covers_another_in_any_story() {
    let mut found = Vec::new();
    for (_, scenario) in gallery() {
        let mut run = Run::of(scenario).cluster;
        let tale = Narration::of(scenario, &scenario.story, true, &*run);
        // The strip at the last stop also has the steps of the earlier ones.
        let stops = [tale.steps().get(tale.steps().len() / 2), tale.steps().last()];
        for (stop, langs) in stops.into_iter().flatten().zip([[Lang::En, Lang::Zh], [Lang::Zh, Lang::En]]) {
            let moment = stop.moment(&*run);
            seen(scenario, &mut *run, moment, |mut sight| {
                for look in [WIDE, NARROW].into_iter().zip(langs) {
                    (sight.size, sight.lang) = look;
                    found.extend(
                        overlaps(scenario, &sight).iter().map(|pair| format!("{}: {pair}", scenario.id)),
                    );
                }
            });
        }
    }
    assert_eq!(found[..found.len().min(20)], [""; 0]);
}

#[test]
fn no_text_covers_another_in_random_runs() {
    fuzz(92, any_configured_run, |text, random| {
        let mut scenario = from_json(text).expect("a scenario");
        scenario.duration = quorate::model::Span::ms(1_000);
        at(&scenario, random.below(1_000) as u64, |mut sight| {
            sight.size = *random.pick(&[WIDE, NARROW]);
            assert_eq!(overlaps(&scenario, &sight), [""; 0]);
        });
    });
}

#[test]
fn a_file_shows_the_whole_exchange_and_nothing_after_its_moment() {
    let drawn = |ms| {
        let scenario = find("paxos/adopts").expect("a story");
        at(scenario, ms, |sight| words(&still(scenario, &sight, None), &sight))
    };
    let has = |texts: &[String], text: &str| texts.iter().any(|own| own.starts_with(text));
    let (before, after) = (drawn(90), drawn(120));
    for text in ["Prepare 1", "Accept 1: a", "Prepare 2", "has a"] {
        assert!(has(&before, text) && has(&after, text), "{text}: {before:?} {after:?}");
    }
    for text in ["adopts a", "Accept 2: a", "a is chosen"] {
        assert!(!has(&before, text) && has(&after, text), "{text}: {before:?} {after:?}");
    }
}

#[test]
fn a_long_run_can_be_scrolled_back_to_its_start_without_a_gap() {
    let document = r#"{"version": 1, "protocol": "raft", "duration": 30000, "clients": [{"think": 20}]}"#;
    at(&from_json(document).expect("a scenario"), 30_000, |sight| {
        let (mut sequence, mut pages) = (SequenceDrawing::new_scrolling(&sight, None), 0);
        assert!(!sequence.has_later_records());
        while let Some(start) = sequence.previous_window_start(&sight) {
            let earlier = SequenceDrawing::new_scrolling(&sight, Some(start));
            assert!(earlier.first_record() < sequence.first_record());
            assert!(earlier.position_of_record(sequence.first_record()).is_some(), "the pages overlap");
            (sequence, pages) = (earlier, pages + 1);
        }
        assert!(pages > 1 && sequence.next_window_start(&sight).is_some());
        assert!(words(&sequence, &sight).iter().any(|text| text.ends_with("Election, term 1")));
    });
}

#[test]
fn a_hundred_voters_share_lanes() {
    let document = r#"{"version": 1, "protocol": "raft", "nodes": 101, "duration": 100, "clients": [],
        "by_hand": [{"timeout": "S1", "timer": "Election", "at": 10}], "network": {"delay": 10}}"#;
    let scenario = from_json(document).expect("a scenario");
    at(&scenario, 35, |sight| {
        let drawn = words(&still(&scenario, &sight, None), &sight);
        for text in ["S1", "100 nodes", "51 of 101 ✓"] {
            assert!(drawn.iter().any(|own| own == text), "{text}: {drawn:?}");
        }
    });
}

#[test]
fn a_crash_lands_in_the_gap_to_which_it_is_moved() {
    let scenario = find("two-phase-commit/blocked").expect("a story");
    let look = |sight: DiagramInput| {
        let sequence = SequenceDrawing::new_scrolling(&sight, None);
        let positions = sequence.crash_positions(&sight, sequence.crash_markers()[0].0);
        let is_won = |thing: &quorate::draw::InteractiveItem| {
            matches!(thing.target, TapTarget::Round(_)) && thing.name.contains("Won")
        };
        (positions, sequence.draw(&sight, 0.0..1e6).things.iter().any(is_won))
    };
    let (positions, is_won) = at(scenario, 100, look);
    let current = positions.iter().position(|position| position.is_current).expect("its own place");
    assert!(!is_won && positions[current].description.contains("after sending “prepare"), "{positions:?}");
    // After the last vote has arrived, the coordinator has decided.
    for (place, is_won) in [(0, false), (current + 1, true)] {
        let mut moved = scenario.clone();
        moved.faults[0].from = positions[place].at;
        let (now, wins) = at(&moved, 100, look);
        assert_eq!(
            (now.iter().position(|position| position.is_current), wins),
            (Some(place), is_won),
            "{now:?}"
        );
    }
}

#[test]
fn a_heading_at_the_edge_of_the_viewport_is_whole_or_hidden() {
    at(find("raft/in-both").expect("a story"), 560, |mut sight| {
        for (size, axis) in [(WIDE, 0), (NARROW, 1)] {
            sight.size = size;
            let (sequence, mut shown) = (SequenceDrawing::new_scrolling(&sight, None), 0);
            for start in (0..900).step_by(7).map(f64::from) {
                for (text, area) in texts_of(&[sequence.draw_headings(start..start + 300.0)]) {
                    assert!(
                        start - 1.0 <= area[axis] && area[axis + 2] <= start + 305.0,
                        "“{text}” at {start}"
                    );
                    shown += 1;
                }
            }
            assert!(shown > 100, "{size:?}");
        }
    });
}

#[test]
fn finished_rounds_keep_their_shapes_while_the_run_goes_on() {
    let document =
        r#"{"version": 1, "protocol": "raft", "nodes": 15, "leader": "S1", "clients": [{"every": 50}]}"#;
    let scenario = from_json(document).expect("a scenario");
    let [before, after] = [800, 900].map(|ms| {
        at(&scenario, ms, |sight| {
            SequenceDrawing::new_scrolling(&sight, Some(0)).draw(&sight, 0.0..1_200.0).under
        })
    });
    let tiles = |layers: &[Shape]| layers.iter().flat_map(|layer| layer.inside.clone()).collect::<Vec<_>>();
    let (before, after) = (tiles(&before), tiles(&after));
    let changed = before.iter().filter(|tile| !after.contains(tile)).count();
    assert!(
        before.len() > 20 && changed == 1,
        "only the lanes grow, but {changed} of {} tiles differ",
        before.len()
    );
}

fn sandbox_words(protocol: &str, ms: u64) -> Vec<String> {
    let document = format!("scenario={protocol}/sandbox");
    let (scenario, _) = quorate::scenario::from_link(&document).expect("a link").expect("a sandbox");
    at(&scenario, ms, |sight| words(&SequenceDrawing::new_scrolling(&sight, None), &sight))
}

#[test]
fn the_sandboxes_say_what_each_node_does() {
    let cases: [(&str, u64, &[&str], &str); 5] = [
        ("pbft", 380, &["forwards it", "3 of 4 each ✓"], "needs"),
        ("paxos-commit", 200, &["has S4’s vote", "accepts", "decides to commit"], "outcome"),
        ("lock-service", 500, &["wants to write a", "granted · token 1", "accepts token 1"], "Append"),
        ("average", 200, &["9", "4.667", "4.778"], "repeat"),
        ("zab", 200, &["votes for S5"], "votes for S4"),
    ];
    for (protocol, ms, wanted, unwanted) in cases {
        let drawn = sandbox_words(protocol, ms);
        assert!(wanted.iter().all(|text| drawn.iter().any(|own| own == text)), "{protocol}: {drawn:?}");
        assert!(drawn.iter().all(|own| !own.contains(unwanted)), "{protocol}: {drawn:?}");
    }
}

#[test]
fn a_crashed_primary_sends_no_round() {
    let scenario = find("redis-sentinel/quick-restart").expect("a story");
    at(scenario, 600, |sight| {
        let drawn = words(&SequenceDrawing::new_scrolling(&sight, None), &sight);
        assert!(drawn.iter().any(|text| text == "crashed"), "{drawn:?}");
        assert!(drawn.iter().all(|text| !text.to_lowercase().contains("reset")), "{drawn:?}");
    });
}
