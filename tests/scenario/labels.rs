//! Every label touches what it names or has a callout to it, and nothing crosses it. The checks read only the shapes that
//! are drawn, and share no geometry with the label placer.

use quorate::ask::Run;
use quorate::draw::{ClusterDiagram, DiagramInput, Shape};
use quorate::model::{Lang, NodeId, Time};
use quorate::scenario::{Scenario, find, from_json};
use quorate::sim::{Frame, RunPosition, SimulatedRun};
use quorate::tell::{Narration, NarrationStep, poster};

type Point = [f64; 2];
/// The size of a stage, and its zoom.
type Screen = ((f64, f64), f64);

/// A laptop, a large screen, a phone, and a phone after an edit.
const SCREENS: [Screen; 4] =
    [((930.0, 370.0), 1.29), ((1_400.0, 720.0), 1.46), ((374.0, 300.0), 1.15), ((374.0, 250.0), 1.15)];
/// The distance up to which two shapes touch. The words at a server have no plate, and leave room for its timer.
const TOUCH: f64 = 4.0;
const TOUCH_OF_WORDS: f64 = 18.0;

/// A rectangle with round corners.
#[derive(Clone, Copy, Default)]
struct Area {
    centre: Point,
    half: Point,
    corner: f64,
}

impl Area {
    fn point(centre: Point) -> Self {
        Self { centre, ..Self::default() }
    }

    fn around(points: &[Point]) -> Self {
        let ends = [0, 1].map(|axis| {
            points
                .iter()
                .fold((f64::MAX, f64::MIN), |(low, high), at| (low.min(at[axis]), high.max(at[axis])))
        });
        let (centre, half) =
            (ends.map(|(low, high)| (low + high) / 2.0), ends.map(|(low, high)| (high - low) / 2.0));
        Self { centre, half, corner: 0.0 }
    }

    /// The distance between two areas; negative if they overlap.
    fn gap(&self, other: &Self) -> f64 {
        let corners = self.corner + other.corner;
        let [x, y] = [0, 1].map(|axis| {
            (self.centre[axis] - other.centre[axis]).abs() - self.half[axis] - other.half[axis] + corners
        });
        x.max(0.0).hypot(y.max(0.0)) + x.max(y).min(0.0) - corners
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Kind {
    Text,
    Line,
    /// An opaque shape: a node, a figure, a chip or the plate of a label.
    Solid,
    Tint,
}

/// A shape as it is seen.
struct Mark {
    kind: Kind,
    /// Its classes, and those of the groups around it.
    classes: String,
    /// The number of the node, client or label that it is a part of, and the origin of that.
    owner: Option<usize>,
    origin: Point,
    text: String,
    /// The colour of a message.
    ink: String,
    area: Area,
    /// Points along a line.
    points: Vec<Point>,
}

impl Mark {
    fn is(&self, class: &str) -> bool {
        self.classes.split(' ').any(|own| own == class)
    }

    fn gap(&self, area: &Area) -> f64 {
        match self.kind {
            Kind::Line => self.points.iter().map(|at| area.gap(&Area::point(*at))).fold(f64::MAX, f64::min),
            Kind::Text | Kind::Solid | Kind::Tint => self.area.gap(area),
        }
    }
}

fn numbers(text: &str) -> Vec<f64> {
    text.replace('-', " -").split([' ', '(', ')']).filter_map(|part| part.parse().ok()).collect()
}

/// Points along a path, about a unit apart. An arc counts as its chord.
fn trace(path: &str, origin: Point) -> Vec<Point> {
    let (mut points, mut at) = (Vec::new(), origin);
    for (command, rest) in path.matches(char::is_alphabetic).zip(path.split(char::is_alphabetic).skip(1)) {
        let values = numbers(rest);
        let to = match (command, &values[..]) {
            ("M" | "L" | "Q" | "A", [.., x, y]) => [origin[0] + x, origin[1] + y],
            ("a", [.., x, y]) => [at[0] + x, at[1] + y],
            ("h", [x]) => [at[0] + x, at[1]],
            ("v", [y]) => [at[0], at[1] + y],
            ("z", []) => at,
            _ => panic!("unknown command in {path}"),
        };
        let from = if command == "M" { to } else { at };
        let steps = (to[0] - from[0]).hypot(to[1] - from[1]) as u32 + 1;
        points.extend((0..=steps).map(|step| {
            let mix = |one: f64, other: f64| one + (other - one) * f64::from(step) / f64::from(steps);
            [0, 1].map(|axis| match command {
                "Q" => mix(mix(from[axis], values[axis]), mix(values[axis], to[axis])),
                _ => mix(from[axis], to[axis]),
            })
        }));
        at = to;
    }
    points
}

/// The width of a text at size 1 in a usual interface font.
fn width(text: &str) -> f64 {
    let letter = |letter: char| match letter {
        ' ' | 'i' | 'j' | 'l' | 'I' | 't' | 'f' | 'r' | '.' | ',' | ':' | '·' | '-' => 0.32,
        'm' | 'w' | 'M' | 'W' | '→' | '…' => 0.88,
        '\u{2e80}'.. => 1.0,
        _ => 0.6,
    };
    text.chars().map(letter).sum()
}

/// Adds the marks of a shape, in the order in which they are painted.
fn flatten(shape: &Shape, outer: &str, mut owner: Option<usize>, mut origin: Point, marks: &mut Vec<Mark>) {
    let get =
        |name: &str| shape.attributes.iter().find(|(own, _)| *own == name).map_or("", |(_, value)| value);
    let number = |name: &str| get(name).parse().unwrap_or(0.0);
    let mut classes = format!("{outer} {}", shape.class);
    let is_any = |wanted: &[&str]| classes.split(' ').any(|class| wanted.contains(&class));
    if let [x, y] = numbers(get("transform"))[..] {
        origin = [origin[0] + x, origin[1] + y];
    }
    if is_any(&["node", "words", "sc-client", "sc-caption", "sc-chip"]) {
        owner = owner.or(Some(marks.len()));
    }
    let ([x, y], mut points) = ([origin[0] + number("x"), origin[1] + number("y")], trace(get("d"), origin));
    let area = match shape.tag {
        "text" if !shape.text.is_empty() => {
            let size = number("font-size");
            let half = [width(&shape.text) * size / 2.0, size * 0.45];
            let shift = f64::from(i8::from(is_any(&["start"])) - i8::from(is_any(&["end"])));
            Area { centre: [x + shift * half[0], y - size * 0.35], half, corner: 0.0 }
        }
        "rect" => {
            let [wide, high] = ["width", "height"].map(number);
            points = trace(&format!("M0 0h{wide}v{high}h-{wide}v-{high}"), [x, y]);
            Area { corner: number("rx"), ..Area::around(&points) }
        }
        "circle" => {
            Area { centre: [x + number("cx"), y + number("cy")], half: [number("r"); 2], corner: number("r") }
        }
        // Timers and the moving dots of messages are the only absolute arcs.
        "path" if !points.is_empty() && !get("d").contains('A') => Area::around(&points),
        _ => return shape.inside.iter().for_each(|inner| flatten(inner, &classes, owner, origin, marks)),
    };
    let (is_message, ink) =
        (!get("fill").is_empty(), get(if get("fill") == "none" { "stroke" } else { "fill" }));
    let kind = match shape.tag {
        "text" => Kind::Text,
        _ if is_any(&[
            "sc-quorum",
            "sc-side",
            "sc-track",
            "sc-stake",
            "sc-proof",
            "node-focus",
            "node-rim",
        ]) =>
        {
            Kind::Tint
        }
        _ if is_any(&["sc-box", "sc-site", "sc-both", "sc-open", "sc-column"]) => Kind::Line,
        "path" if !get("d").contains('a') && !is_any(&["node-crown"]) => Kind::Line,
        _ => Kind::Solid,
    };
    if is_message {
        classes += match kind {
            Kind::Line if get("d").contains('Q') => " arrow",
            Kind::Line if get("stroke-width") == "1" => " sc-callout",
            Kind::Line | Kind::Tint => " tip",
            Kind::Text | Kind::Solid => " message",
        };
        // The label of a message is a run of shapes that ends with its text.
        let open = marks
            .last()
            .filter(|last| !last.ink.is_empty() && last.kind != Kind::Text)
            .and_then(|last| last.owner);
        owner = (kind != Kind::Line || classes.ends_with("callout")).then(|| open.unwrap_or(marks.len()));
    }
    marks.push(Mark {
        kind,
        classes,
        owner,
        origin,
        text: shape.text.clone(),
        ink: ink.to_owned(),
        area,
        points,
    });
}

/// The marks of the moment that a run is at, as a story shows it.
fn draw(
    scenario: &Scenario,
    run: &mut dyn SimulatedRun,
    stop: Option<&NarrationStep>,
    (size, zoom): Screen,
    lang: Lang,
    stage: &mut ClusterDiagram,
) -> Vec<Mark> {
    let (layout, mut frame, mut marks) = (scenario.layout(), Frame::default(), Vec::new());
    run.frame(&mut frame);
    let mut sight = DiagramInput::new(&layout, run, &frame, lang, size);
    (sight.is_told, sight.has_votes_beside, sight.zoom) = (true, true, zoom);
    sight.shown = stop.map(|stop| stop.story_highlights(scenario)).unwrap_or_default();
    stage.set(&sight);
    flatten(&stage.still_image(&sight), "", None, [0.0; 2], &mut marks);
    let [wide, high] = [size.0, size.1].map(|length| length / stage.drawing().zoom);
    flatten(
        &Shape::path("edge-of-stage", format!("M0 0h{wide}v{high}h-{wide}v-{high}")),
        "",
        None,
        [0.0; 2],
        &mut marks,
    );
    marks
}

/// What crosses or covers a text. A line may pass behind the opaque shape that a text is written on.
fn crossings(marks: &[Mark]) -> Vec<String> {
    let mut faults = Vec::new();
    for (place, label) in marks.iter().enumerate().filter(|(_, mark)| mark.kind == Kind::Text) {
        let is_own = |mark: &Mark| mark.owner.is_some() && mark.owner == label.owner;
        let is_plate = |mark: &Mark| {
            mark.kind == Kind::Solid && is_own(mark) && mark.gap(&Area::point(label.area.centre)) < 0.0
        };
        let plate = marks[..place].iter().rposition(is_plate).unwrap_or(0);
        for (index, mark) in marks.iter().enumerate().filter(|(_, mark)| mark.area.gap(&label.area) < 0.0) {
            let is_obstacle = match mark.kind {
                Kind::Text => index > place,
                Kind::Line => index >= plate,
                Kind::Solid => !is_own(mark),
                Kind::Tint => false,
            };
            if is_obstacle && mark.gap(&label.area) < 0.0 {
                faults.push(format!("“{}” is crossed by{} {}", label.text, mark.classes, mark.text));
            }
        }
    }
    faults
}

/// Whether a label names a mark.
fn names(label: &Mark, mark: &Mark) -> bool {
    let has_colour = || label.classes.split_whitespace().last().is_some_and(|colour| mark.is(colour));
    match label.classes.split(' ').find(|class| class.starts_with("of-")) {
        Some("of-quorum") => mark.is("sc-quorum") && mark.area.corner > 0.0 && has_colour(),
        Some("of-side") => mark.is("sc-side") && mark.area.corner > 0.0 && has_colour(),
        Some("of-both") => mark.is("sc-both"),
        Some("of-gap") => mark.is("sc-gap"),
        Some("of-link") => mark.is("slow"),
        Some("of-node") => mark.is("node-body"),
        Some(other) => panic!("unknown caption {other}"),
        None if label.is("words") => mark.is("node-body") && mark.origin == label.origin,
        None => mark.is("arrow") && mark.ink == label.ink,
    }
}

/// The labels that neither touch what they name nor have a callout to it. A remark on the whole cluster names no shape.
fn strays(marks: &[Mark]) -> Vec<String> {
    let is_label = |mark: &Mark| {
        mark.is("words") || mark.is("message") || mark.is("sc-caption") && !mark.is("of-cluster")
    };
    let stray = |parts: &[Mark]| {
        let (callouts, parts): (Vec<&Mark>, Vec<&Mark>) =
            parts.iter().partition(|mark| mark.is("sc-callout"));
        let label = parts.first().filter(|label| is_label(label))?;
        let reach = if label.is("words") || label.is("of-node") { TOUCH_OF_WORDS } else { TOUCH };
        let touches = |area: &Area| marks.iter().any(|mark| names(label, mark) && mark.gap(area) <= reach);
        let is_attached = match callouts.first().map(|callout| &callout.points[..]) {
            Some([from, .., to]) => {
                touches(&Area::point(*from)) && parts.iter().any(|part| part.gap(&Area::point(*to)) <= reach)
            }
            Some(_) | None => parts.iter().any(|part| touches(&part.area)),
        };
        let text = &parts.iter().find(|part| part.kind == Kind::Text)?.text;
        (!is_attached).then(|| format!("“{text}” is not attached"))
    };
    let labels = || marks.chunk_by(|one, other| one.owner == other.owner);
    // Messages on one line may be listed one below the other, if the first is attached.
    let is_stacked = |parts: &[Mark]| {
        let mut plates = labels()
            .filter(|other| stray(other).is_none())
            .flatten()
            .filter(|mark| mark.is("message") && !mark.is("sc-callout"));
        parts[0].is("message")
            && plates.any(|plate| plate.ink == parts[0].ink && plate.gap(&parts[0].area) <= TOUCH)
    };
    labels().filter_map(|parts| stray(parts).filter(|_| !is_stacked(parts))).collect()
}

#[test]
fn every_label_of_a_first_story_is_attached_and_uncrossed() {
    let (mut faults, mut pictures) = (Vec::new(), 0);
    for scenario in super::first_stories() {
        let mut run = Run::of(scenario).cluster;
        let tale = Narration::of(scenario, &scenario.story, true, &*run);
        for (screen, lang) in
            SCREENS.into_iter().flat_map(|screen| Lang::ALL.iter().map(move |lang| (screen, *lang)))
        {
            // As in the page, labels remember their places from one moment to the next.
            let mut stage = ClusterDiagram::default();
            for stop in tale.steps() {
                run.seek(stop.moment(&*run));
                let marks = draw(scenario, &mut *run, Some(stop), screen, lang, &mut stage);
                let place = format!("{} at {} ms, {:?}, {lang:?}", scenario.id, stop.at.as_ms(), screen.0);
                let found = [crossings(&marks), strays(&marks), unnamed(&marks)].concat();
                faults.extend(found.into_iter().map(|fault| format!("{place}: {fault}")));
                pictures += 1;
            }
        }
    }
    assert!(faults.is_empty(), "{} faults in {pictures} pictures:\n{}", faults.len(), faults.join("\n"));
    assert!(pictures > 1_000, "{pictures}");
}

/// The stories of the lecture on elections.
fn lecture() -> Vec<Scenario> {
    let stories: Vec<_> =
        std::iter::successors(find("raft/first-election").cloned(), Scenario::leads_to).collect();
    assert_eq!(stories.len(), 5);
    stories
}

/// The term and vote of a node after an event, according to the rules in the trace.
fn term_and_vote(run: &dyn SimulatedRun, node: NodeId, event: u32) -> (u32, Option<NodeId>) {
    let (mut term, mut vote) = (0, None);
    let records = &run.trace().records()[..run.trace().records_until(event)];
    for rule in records.iter().filter(|record| record.node == node).filter_map(|record| record.rule()) {
        match run.spec().rules[usize::from(rule.code)].name {
            "Campaign" => (term, vote) = (rule.args[0], Some(node)),
            "AdoptTerm" | "StepDown" => (term, vote) = (rule.args[0], None),
            "GrantVote" => vote = Some(NodeId::at(rule.args[0] as usize)),
            _ => {}
        }
    }
    (term, vote)
}

#[test]
fn votes_for_two_leaders_of_one_term_have_different_colors() {
    let scenario = find("raft/two-leaders").expect("a scenario");
    let mut run = Run::of(scenario).cluster;
    let tale = Narration::of(scenario, &scenario.story, true, &*run);
    let violated = run.violations()[0].event;
    let stop = tale.steps().iter().find(|stop| stop.event >= violated).expect("a step");
    run.seek(stop.moment(&*run));
    let marks = draw(scenario, &mut *run, Some(stop), SCREENS[1], Lang::En, &mut ClusterDiagram::default());
    let [one, other] = ["vote: S1", "vote: S2"].map(|text| {
        let vote = marks.iter().find(|mark| mark.text == text).expect("a vote");
        vote.classes.split(' ').rfind(|class| class.starts_with("hue-")).expect("a color")
    });
    assert_ne!(one, other);
}

#[test]
fn the_lecture_shows_every_term_and_vote_beside_the_logs() {
    let projectors = [((1_366.0, 410.0), 1.37), ((1_024.0, 520.0), 1.31), ((1_920.0, 730.0), 1.92)];
    let mut faults = Vec::new();
    for scenario in lecture() {
        let mut run = Run::of(&scenario).cluster;
        let tale = Narration::of(&scenario, &scenario.story, true, &*run);
        assert_eq!(tale.steps().len(), scenario.story.len(), "{}", scenario.id);
        let screens = projectors.into_iter().chain([SCREENS[0], ((374.0, 445.0), 1.15)]);
        for (screen, lang) in screens.flat_map(|screen| [(screen, Lang::En), (screen, Lang::Zh)]) {
            let [term_word, voted, no_vote] = if lang == Lang::En {
                ["term", "vote:", "no vote"]
            } else {
                ["任期", "投给", "未投票"]
            };
            let mut stage = ClusterDiagram::default();
            for stop in tale.steps() {
                run.seek(stop.moment(&*run));
                let marks = draw(&scenario, &mut *run, Some(stop), screen, lang, &mut stage);
                let mut found = [crossings(&marks), strays(&marks)].concat();
                found.extend((!marks.iter().any(|mark| mark.is("sc-log"))).then(|| "no logs".to_owned()));
                for node in scenario.nodes() {
                    let name =
                        marks.iter().find(|mark| mark.is("node-name") && mark.text == node.to_string());
                    let origin = name.expect("a name").origin;
                    let (term, vote) = term_and_vote(&*run, node, stop.event);
                    let vote = vote.map_or(no_vote.to_owned(), |candidate| format!("{voted} {candidate}"));
                    for text in [format!("{term_word} {term}"), vote] {
                        if !marks.iter().any(|mark| mark.origin == origin && mark.text == text) {
                            found.push(format!("{node} lacks “{text}”"));
                        }
                    }
                }
                let place = format!("{} at {} ms, {:?}, {lang:?}", scenario.id, stop.at.as_ms(), screen.0);
                faults.extend(found.into_iter().map(|fault| format!("{place}: {fault}")));
            }
        }
    }
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
}

#[test]
fn the_lecture_names_the_node_of_every_timeout_vote_and_refusal() {
    for scenario in lecture() {
        let run = Run::of(&scenario).cluster;
        let tale = Narration::of(&scenario, &scenario.story, true, &*run);
        for record in run.trace().records() {
            let rule = record.rule().map_or("", |rule| run.spec().rules[usize::from(rule.code)].name);
            let verbs = [("Campaign", "times out"), ("GrantVote", "vote"), ("RefuseVote", "refuse")];
            let Some((_, verb)) = verbs.iter().find(|(name, _)| rule.starts_with(name)) else { continue };
            let stops = tale.steps().iter().filter(|stop| stop.at == record.at());
            let mut captions = stops.map(|stop| stop.caption(&scenario, &*run, Lang::En).text);
            let is_told = captions.any(|text| text.contains(verb) && text.contains(&record.node.to_string()));
            assert!(is_told, "{}: {rule} on {} at {}", scenario.id, record.node, record.at());
        }
    }
}

/// The shapes that have no caption in their colour. Roles and the labels of messages may be left out where room is short.
fn unnamed(marks: &[Mark]) -> Vec<String> {
    let has = |class: &str, colour: &str| marks.iter().any(|mark| mark.is(class) && mark.is(colour));
    let mut faults = Vec::new();
    for mark in marks {
        let colour = mark.classes.split_whitespace().last().unwrap_or_default();
        // The verdict on a side also explains an incomplete quorum there.
        let is_explained =
            || has("of-quorum", colour) || has("sc-open", colour) && has("of-side", "sc-caption");
        if mark.is("sc-quorum") && !is_explained()
            || mark.is("sc-both") && !has("of-both", "sc-caption")
            || mark.is("sc-gap") && !has("of-gap", "sc-caption")
            || mark.is("sc-side") && ["served", "failed"].contains(&colour) && !has("of-side", colour)
        {
            faults.push(format!("no caption for{}", mark.classes));
        }
    }
    faults.dedup();
    faults
}

#[test]
fn key_moments_say_what_has_happened() {
    let stories: [(&str, &[&str]); 6] = [
        ("zab/primary-order", &["log has diverged", "truncate to 1:1"]),
        ("caspaxos/without-a-log", &["a, finds b", "in both"]),
        ("redis-sentinel/wait", &["hold “b”", "leader without “b”"]),
        ("mysql-semisync/timeout", &["holds “c”", "leader without “c”"]),
        ("postgresql-patroni/alone", &["holds “b”", "leader without “b”"]),
        ("kafka/last-replica", &["holds “a”", "leader without “a”"]),
    ];
    for (id, wanted) in stories {
        let scenario = find(id).expect("a story");
        let mut run = Run::of(scenario).cluster;
        let stop = poster(scenario, &*run).expect("a key moment");
        run.seek(stop.moment(&*run));
        for screen in SCREENS {
            let marks =
                draw(scenario, &mut *run, Some(&stop), screen, Lang::En, &mut ClusterDiagram::default());
            let texts = marks.iter().map(|mark| mark.text.as_str()).collect::<Vec<_>>().join(" ");
            assert!(wanted.iter().all(|text| texts.contains(text)), "{id}, {screen:?}: {texts}");
        }
    }
}

#[test]
fn a_loss_is_stated_on_every_screen() {
    let scenario = find("kafka/last-replica").expect("a story");
    let mut run = Run::of(scenario).cluster;
    run.seek(RunPosition::Time(Time::ms(2_245)));
    for screen in SCREENS {
        let marks = draw(scenario, &mut *run, None, screen, Lang::En, &mut ClusterDiagram::default());
        assert!(marks.iter().any(|mark| mark.text == "lost: a"), "{screen:?}");
    }
}

#[test]
fn a_client_is_drawn_on_its_own_side_of_a_partition() {
    let local = |node: &'static str| {
        let document = serde_json::json!({"version": 1, "protocol": "raft", "duration": 900,
            "clients": [{"target": node, "local": true}], "faults": [{"partition": [["S1", "S2"]], "from": 0}]});
        (from_json(&document.to_string()).expect("a scenario"), node)
    };
    let stories = ["redis-sentinel/wait", "mysql-semisync/timeout"]
        .map(|id| (find(id).expect("a story").clone(), "S1"));
    for (scenario, node) in ["S1", "S4"].map(local).into_iter().chain(stories) {
        let mut run = Run::of(&scenario).cluster;
        run.seek(RunPosition::Time(Time::ms(800)));
        for screen in SCREENS {
            let marks = draw(&scenario, &mut *run, None, screen, Lang::En, &mut ClusterDiagram::default());
            let wall = &marks.iter().find(|mark| mark.is("sc-wall")).expect("a wall").points;
            let (from, to) = (wall[0], wall[wall.len() - 1]);
            let side = |class: &str, text: &str| {
                let [x, y] =
                    marks.iter().find(|mark| mark.is(class) && mark.text == text).expect("a name").origin;
                (to[0] - from[0]) * (y - from[1]) < (to[1] - from[1]) * (x - from[0])
            };
            assert_eq!(
                side("sc-client", "client"),
                side("node-name", node),
                "{} {node}, {screen:?}",
                scenario.id
            );
        }
    }
}
