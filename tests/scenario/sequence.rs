//! The sequence diagram is legible, shows the whole exchange, and can be used as a control.

use crate::support::fuzz::fuzz;
use crate::support::runs::any_configured_run;
use quorate::ask::Run;
use quorate::draw::{DiagramInput, SequenceDrawing, Shape, TapTarget};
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
    let mut shapes = sequence.draw(sight, f64::MIN..f64::MAX).under;
    shapes.extend((!sequence.wraps()).then(|| sequence.draw_lane_names()));
    texts_of(&shapes)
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
fn overlaps(sight: &DiagramInput) -> Vec<String> {
    let both = [SequenceDrawing::new_scrolling(sight, None), SequenceDrawing::new_auto_height(sight)];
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
                    found.extend(overlaps(&sight).iter().map(|pair| format!("{}: {pair}", scenario.id)));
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
            assert_eq!(overlaps(&sight), [""; 0]);
        });
    });
}

#[test]
fn a_file_shows_the_whole_exchange_and_nothing_after_its_moment() {
    let drawn = |ms| {
        at(find("paxos/adopts").expect("a story"), ms, |sight| {
            words(&SequenceDrawing::new_auto_height(&sight), &sight)
        })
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
    at(&from_json(document).expect("a scenario"), 35, |sight| {
        let drawn = words(&SequenceDrawing::new_auto_height(&sight), &sight);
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
        moved.faults[0].fault.from = positions[place].at;
        let (now, wins) = at(&moved, 100, look);
        assert_eq!(
            (now.iter().position(|position| position.is_current), wins),
            (Some(place), is_won),
            "{now:?}"
        );
    }
}
