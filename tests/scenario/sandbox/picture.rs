//! The picture of a live run holds still, and its caption and halos tell the current round.

use super::{FRAME_MS, act, cut_off, leader, play, sandbox, weigh};
use quorate::catalogue::PROTOCOLS;
use quorate::draw::{ClusterDiagram, DiagramInput, Shape};
use quorate::model::{Index, Lang, NodeId, NodeSet};
use quorate::session::{Edit, FaultEdit, Session};
use quorate::sim::Health;
use quorate::view::CurrentRound;

/// The size of a picture, and its zoom.
type Screen = ((f64, f64), f64);

const LAPTOP: Screen = ((925.0, 400.0), 1.29);
const PHONE: Screen = ((390.0, 405.0), 1.15);

/// A shape with its own classes and those of the groups around it. Lengths are in pixels.
#[derive(Debug, PartialEq)]
struct Mark {
    classes: String,
    text: String,
    /// The centre of the node that the shape belongs to, and the shape's offset from there.
    origin: String,
    offset: [String; 2],
    font_size: f64,
}

impl Mark {
    fn is(&self, class: &str) -> bool {
        self.classes.split(' ').any(|own| own == class)
    }
}

fn round(session: &Session) -> CurrentRound {
    CurrentRound::clone(&session.focused().current_round(Lang::En).expect("a round"))
}

fn caption(session: &Session) -> String {
    round(session).title + &round(session).progress
}

/// Returns all shapes but the messages and timers, as the sandbox draws them.
fn draw(session: &Session, diagram: &mut ClusterDiagram, (size, zoom): Screen) -> Vec<Mark> {
    fn flatten(shape: &Shape, outer: &str, origin: &str, zoom: f64, marks: &mut Vec<Mark>) {
        let get =
            |name| shape.attributes.iter().find(|(own, _)| *own == name).map(|(_, value)| value.clone());
        let (classes, origin) =
            (format!("{outer} {}", shape.class), get("transform").unwrap_or(origin.to_owned()));
        shape.inside.iter().for_each(|inner| flatten(inner, &classes, &origin, zoom, marks));
        if shape.tag != "g" {
            let font_size = get("font-size").map_or(0.0, |size| size.parse::<f64>().expect("a size") * zoom);
            let offset = ["x", "y"].map(|axis| get(axis).unwrap_or_default());
            marks.push(Mark { classes, text: shape.text.clone(), origin, offset, font_size });
        }
    }
    let lab = session.focused();
    let mut input = DiagramInput::new(lab.layout(), lab.run(), lab.frame(), Lang::En, size);
    (input.zoom, input.is_told, input.has_votes_beside) = (zoom, true, true);
    (input.is_live, input.is_playing, input.counted) = (true, true, Some(round(session).counted));
    diagram.set(&input);
    let (drawing, mut marks) = (diagram.drawing(), Vec::new());
    let shapes =
        drawing.under.iter().chain(drawing.things.iter().map(|thing| &thing.shape)).chain(&drawing.over);
    shapes.for_each(|shape| flatten(shape, "", "", drawing.zoom, &mut marks));
    marks
}

/// Returns the texts that must stay in place, which are all but the logs and the dashes for missing values.
fn fixed_texts(marks: Vec<Mark>) -> Vec<Mark> {
    let is_index = |mark: &Mark| mark.is("sc-aside") && mark.text.parse::<u32>().is_ok();
    let scrolls =
        |mark: &Mark| mark.is("sc-log") && !mark.is("start") || mark.is("sc-tail") || is_index(mark);
    marks.into_iter().filter(|mark| !["", "–"].contains(&mark.text.as_str()) && !scrolls(mark)).collect()
}

#[test]
fn no_text_moves_in_thirty_seconds_of_a_healthy_sandbox() {
    let mut faults = Vec::new();
    for entry in PROTOCOLS {
        let mut session = sandbox(entry.id);
        let mut screens =
            [LAPTOP, PHONE].map(|screen| (screen, ClusterDiagram::default(), Vec::<Mark>::new()));
        for _ in 0..(30_000.0 / FRAME_MS) as u32 {
            session.tick(FRAME_MS, || true);
            for (screen, diagram, before) in &mut screens {
                let marks = draw(&session, diagram, *screen);
                assert!(
                    !marks.iter().any(|mark| mark.is("sc-quorum") || mark.is("sc-caption")),
                    "{}",
                    entry.id
                );
                let now = fixed_texts(marks);
                let mut note = |what, mark: &Mark| {
                    faults.push(format!("{}, {:?}: “{}” {what}", entry.id, screen.0, mark.text))
                };
                let is_in = |all: &[Mark], mark: &Mark| {
                    all.iter().any(|own| {
                        (&own.text, &own.origin, &own.offset) == (&mark.text, &mark.origin, &mark.offset)
                    })
                };
                for new in now.iter().filter(|mark| !is_in(before, mark)) {
                    // Neither a role that passes to another node nor a pending value that becomes final has moved.
                    let is_same = |old: &Mark| {
                        old.text == new.text
                            && old.is("dashed") == new.is("dashed")
                            && (old.origin == new.origin || new.is("node-name"))
                    };
                    if before.iter().any(|old| is_same(old) && !is_in(&now, old)) {
                        note("moves", new);
                    } else if new.is("sc-aside") && new.is("start") && !before.is_empty() {
                        note("joins the legend", new);
                    } else if new.font_size < 11.95 {
                        note("is smaller than 12 px", new);
                    }
                }
                *before = now;
            }
        }
        assert!(session.frame().at.as_ms() > 1_000.0, "{} has stopped", entry.id);
    }
    faults.sort();
    faults.dedup();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn the_caption_follows_a_write_a_crash_and_an_election() {
    let (mut session, mut diagram, mut captions) = (sandbox("raft"), ClusterDiagram::default(), Vec::new());
    play(&mut session, 240);
    for frame in 0..300 {
        if frame == 30 {
            act(&mut session, FaultEdit::crash(NodeId(1)));
        }
        session.tick(FRAME_MS, || true);
        let halos = draw(&session, &mut diagram, LAPTOP).iter().filter(|mark| mark.is("sc-counted")).count();
        captions.push(format!("{} ({halos})", caption(&session)));
    }
    captions.dedup();
    let mut rest = captions.iter();
    for [start, end] in [
        ["Append a, term 1: S2 has 1 of the 3 votes that it needs.", "(1)"],
        ["“a” was committed: a quorum stored it (3 of 5 nodes).", "(3)"],
        ["No leader: waiting for a node to time out and ask for votes.", "(0)"],
        ["Election, term", "has 2 of the 3 votes that it needs. (2)"],
        ["The new leader’s empty entry was committed:", "(3)"],
    ] {
        assert!(rest.any(|own| own.starts_with(start) && own.ends_with(end)), "{start}: {captions:#?}");
    }
}

#[test]
fn no_caption_says_that_a_crashed_node_is_at_work() {
    for entry in PROTOCOLS {
        let mut session = sandbox(entry.id);
        play(&mut session, 700);
        let node = session.frame().nodes.iter().find(|node| node.leads).map_or(NodeId(0), |node| node.id);
        let name = session.focused().layout().names(Lang::En).of(node);
        act(&mut session, FaultEdit::crash(node));
        for _ in 0..200 {
            session.tick(FRAME_MS, || true);
            let CurrentRound { title, progress, .. } = round(&session);
            let has_leader = session.frame().nodes.iter().any(|node| node.leads && node.health == Health::Up);
            assert!(
                !title.is_empty() && !progress.starts_with(&format!("{name} ")),
                "{}: {title} {progress}",
                entry.id
            );
            assert!(
                !(title.starts_with("No ") && has_leader) || entry.id == "replicated-commit",
                "{}: {title}",
                entry.id
            );
        }
    }
}

#[test]
fn the_caption_of_an_outage_neither_reassures_nor_goes_blank() {
    for (protocol, crashed, wanted) in [
        ("two-phase-commit", 0b010, "Coordinator cannot reach S2"),
        ("raft", 0b11101, "S2 "),
        ("raft", 0b11111, "No leader."),
    ] {
        let mut session = sandbox(protocol);
        play(&mut session, 1_000);
        NodeSet::from_bits(crashed).iter().for_each(|node| act(&mut session, FaultEdit::crash(node)));
        for _ in 0..10 {
            play(&mut session, 2_500);
            let text = caption(&session);
            let reassures = ["enough", "committed", "has a quorum"].iter().any(|word| text.contains(word));
            assert!(text.contains(wanted) && !reassures, "{protocol}: {text}");
        }
    }
}

#[test]
fn an_entry_stays_in_view_until_it_is_overwritten() {
    let (mut session, mut diagram) = (sandbox("raft"), ClusterDiagram::default());
    play(&mut session, 420);
    let old = leader(&session);
    cut_off(&mut session, NodeSet::only(old));
    let mut uncommitted = |session: &Session| {
        let entries = draw(session, &mut diagram, LAPTOP)
            .into_iter()
            .filter(|mark| mark.is("sc-log") && mark.is("dashed") && mark.is("hue-1"));
        entries.map(|mark| mark.text).find(|text| !text.is_empty())
    };
    play(&mut session, 300);
    let doomed = uncommitted(&session).expect("an entry that only the old leader has");
    let last = |session: &Session, node: NodeId| session.frame().nodes[node.index()].last;
    for _ in 0..60 {
        play(&mut session, 100);
        assert_eq!(uncommitted(&session).as_ref(), Some(&doomed));
    }
    assert!(last(&session, leader(&session)) > last(&session, old) + 14, "the log has scrolled");
    // The old leader is now the only node that claims to lead, but the table stays with the committed entries.
    let new = leader(&session);
    let committed = session.frame().nodes[new.index()].commit.to_string();
    act(&mut session, FaultEdit::crash(new));
    play(&mut session, 10);
    assert!(caption(&session).starts_with("No leader"), "{}", caption(&session));
    assert!(
        draw(&session, &mut ClusterDiagram::default(), LAPTOP)
            .iter()
            .any(|mark| mark.is("sc-aside") && mark.text == committed)
    );
}

#[test]
fn an_overwritten_entry_is_replaced_in_view() {
    let mut session = sandbox("raft");
    play(&mut session, 420);
    let old = leader(&session);
    cut_off(&mut session, NodeSet::only(old));
    play(&mut session, 2_500);
    let index = session.frame().nodes[old.index()].commit + 1;
    let term = |session: &Session| session.run().inspect(old).held(Index(index)).map(|entry| entry.term);
    let before = term(&session);
    let heal = session.edits_to_heal_partition();
    act(&mut session, Edit::Faults(heal));
    for _ in 0..500 {
        if term(&session) == before {
            session.tick(FRAME_MS, || true);
        }
    }
    assert_ne!(term(&session), before);
    let marks = draw(&session, &mut ClusterDiagram::default(), LAPTOP);
    assert!(
        marks.iter().any(|mark| mark.is("sc-aside") && !mark.is("sc-log") && mark.text == index.to_string())
    );
}

#[test]
fn unequal_weights_keep_the_logs_on_a_phone() {
    let mut session = sandbox("raft");
    play(&mut session, 300);
    for weight in [2, 9] {
        weigh(&mut session, 0, weight);
        play(&mut session, 300);
        for screen in [PHONE, ((320.0, 405.0), 1.15), ((410.0, 290.0), 1.0)] {
            let marks = draw(&session, &mut ClusterDiagram::default(), screen);
            assert!(marks.iter().any(|mark| mark.is("sc-log")), "{weight}, {screen:?}");
            assert!(marks.iter().any(|mark| mark.text == "client"), "the change has no client of its own");
        }
    }
}

#[test]
fn in_a_partition_the_caption_follows_the_side_that_commits() {
    let mut session = sandbox("raft");
    play(&mut session, 1_000);
    let follower = session.frame().nodes.iter().find(|node| !node.leads).expect("a follower").id;
    cut_off(&mut session, NodeSet::only(follower));
    for _ in 0..40 {
        play(&mut session, 50);
        assert!(!caption(&session).starts_with("Election"), "{}", caption(&session));
    }
    assert!(session.frame().nodes[follower.index()].epoch > 2, "the follower holds elections");
}
