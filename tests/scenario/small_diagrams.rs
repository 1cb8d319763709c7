//! The diagram at the sizes of a figure: its sites, its counts of votes, and long names.

use quorate::ask::Run;
use quorate::catalogue::PROTOCOLS;
use quorate::draw::{ClusterDiagram, DiagramInput, Shape, TapTarget};
use quorate::model::{ClientId, Lang, Time};
use quorate::scenario::{Scenario, View, from_json};
use quorate::sim::{Frame, RunPosition};
use serde_json::{Value, json};

/// A column of text, and a phone.
const SIZES: [(f64, f64); 2] = [(700.0, 280.0), (358.0, 290.0)];

fn read(protocol: &str, mut document: Value) -> Scenario {
    (document["version"], document["protocol"], document["duration"]) =
        (json!(1), json!(protocol), json!(2_000));
    from_json(&document.to_string()).expect("a scenario")
}

/// Draws a figure at each size, and passes the stage and its texts to a check.
fn draw(
    scenario: &Scenario,
    look: impl Fn(&mut DiagramInput),
    check: impl Fn(&ClusterDiagram, &DiagramInput, &[String]),
) {
    fn texts(shape: &Shape) -> Vec<String> {
        let own = Some(shape.text.clone()).filter(|text| !text.is_empty());
        own.into_iter().chain(shape.inside.iter().flat_map(texts)).collect()
    }
    let (mut run, layout, mut frame) = (Run::of(scenario).cluster, scenario.layout(), Frame::default());
    run.seek(RunPosition::Time(Time::ms(1_500)));
    run.frame(&mut frame);
    for size in SIZES {
        let (mut sight, mut stage) =
            (DiagramInput::new(&layout, &*run, &frame, Lang::En, size), ClusterDiagram::default());
        (sight.is_told, sight.is_figure) = (true, true);
        look(&mut sight);
        stage.set(&sight);
        check(&stage, &sight, &texts(&stage.still_image(&sight)));
    }
}

fn assert_says(scenario: &Scenario, look: impl Fn(&mut DiagramInput), wanted: &[&str], unwanted: &[&str]) {
    draw(scenario, look, |_, sight, texts| {
        let all = texts.join(" ");
        let has = |text: &&str| all.contains(text);
        assert!(wanted.iter().all(has) && !unwanted.iter().any(has), "{wanted:?} at {:?}: {all}", sight.size);
    });
}

fn is_in_site(stage: &ClusterDiagram, sight: &DiagramInput, target: TapTarget, site: usize) -> bool {
    let [[x, y, w, h], [left, top, wide, high]] =
        [target, TapTarget::Site(site)].map(|target| stage.area(sight, target).expect("an area"));
    x >= left && y >= top && x + w <= left + wide && y + h <= top + high
}

#[test]
fn every_protocol_has_one_named_box_for_each_site() {
    for entry in PROTOCOLS.iter() {
        let sites = json!({"East": ["S1", "S4"], "West": ["S2", "S5"], "North": ["S3", "S6"]});
        let scenario = read(entry.id, json!({"nodes": 6, "sites": sites}));
        for look in [(View::Scene, true), (View::Scene, false), (View::Quorums, true)] {
            let check = |stage: &ClusterDiagram, sight: &DiagramInput, texts: &[String]| {
                for (place, site) in scenario.sites.iter().enumerate() {
                    assert_eq!(texts.iter().filter(|text| **text == site.name).count(), 1, "{}", entry.id);
                    for node in scenario.nodes() {
                        let is_inside = is_in_site(stage, sight, TapTarget::Node(node), place);
                        assert_eq!(is_inside, site.nodes.contains(node), "{} {node}", entry.id);
                    }
                }
            };
            draw(&scenario, |sight| (sight.view, sight.is_figure) = look, check);
        }
    }
}

#[test]
fn a_client_is_cut_off_in_the_box_of_the_old_primary() {
    let document = json!({"nodes": 6, "sites": {"Box 1": ["S1", "S4"], "Box 2": ["S2", "S5"], "Box 3": ["S3", "S6"]},
        "settings": {"down-after-milliseconds": 300, "failover-timeout": 600},
        "clients": [{"target": "Box 1", "reads": 0, "think": 400}], "faults": [{"partition": [["Box 1"]], "from": 500}]});
    let scenario = read("redis-sentinel", document);
    assert_says(&scenario, |_| (), &["will be lost", "sentinel"], &[]);
    assert_says(&scenario, |sight| sight.is_figure = false, &["holds “g”"], &[]);
    draw(
        &scenario,
        |_| (),
        |stage, sight, _| assert!(is_in_site(stage, sight, TapTarget::Client(ClientId(0)), 0)),
    );
}

#[test]
fn each_side_counts_its_votes_only_if_votes_decide() {
    let document = json!({"weights": [2, 1, 1, 1], "sites": {"East": ["S1", "S2"], "West": ["S3", "S4"]},
        "faults": [{"partition": [["West"]], "from": 500}]});
    for protocol in ["raft", "dynamic-voting"] {
        let wanted = ["3 votes, 3 needed", "2 votes, 3 needed"];
        assert_says(&read(protocol, document.clone()), |_| (), &wanted, &[]);
        draw(
            &read(protocol, document.clone()),
            |_| (),
            |_, _, texts| assert!(texts.iter().any(|text| text == "2 votes")),
        );
    }
    assert_says(&read("primary-backup", document), |_| (), &[], &["needed", "quorum"]);
}

#[test]
fn a_figure_of_quorums_shows_who_may_crash_or_the_overlap() {
    let quorums = |sight: &mut DiagramInput| sight.view = View::Quorums;
    for nodes in 3..=9 {
        let (scenario, size) =
            (read("raft", json!({"nodes": nodes})), format!("{} of {nodes} nodes", nodes / 2 + 1));
        assert_says(&scenario, quorums, &[&size, "may crash"], &["in both", "must stay up"]);
        let overlap =
            |sight: &mut DiagramInput| (sight.view, sight.shows_quorum_overlap) = (View::Quorums, true);
        assert_says(&scenario, overlap, &[&size, "in both"], &["may crash"]);
    }
    assert_says(
        &read("raft", json!({"weights": [4, 1, 1, 1, 1]})),
        quorums,
        &["if it crashes", "4 votes, 5 needed"],
        &["may crash"],
    );
    assert_says(&read("raft", json!({"nodes": 2})), quorums, &["must stay up"], &["may crash"]);
    let low = read("raft", json!({"thresholds": {"elect": 2, "commit": 2}}));
    assert_says(&low, quorums, &["no overlap"], &["may crash"]);
}

#[test]
fn protocols_without_phases_do_not_deny_their_quorums() {
    let look = |sight: &mut DiagramInput| {
        (sight.view, sight.is_figure, sight.size) = (View::Quorums, false, (900.0, 500.0))
    };
    let weighted = read("dynamic-voting", json!({"weights": [3, 1, 1]}));
    assert_says(&weighted, look, &["last primary component", "3 of 5 votes"], &["no quorums"]);
    assert_says(
        &read("redis-sentinel", json!({"nodes": 6})),
        look,
        &["failover", "2 of 3 votes"],
        &["no quorums"],
    );
}

#[test]
fn long_names_and_values_stay_whole() {
    let names = ["frankfurt-node-1", "amsterdam-node-2", "paris-node-3"];
    let clients = json!([{"name": "Checkout service", "values": ["margherita"], "limit": 1, "reads": 0}]);
    let raft = read("raft", json!({"nodes": 3, "names": names, "clients": clients}));
    assert_says(&raft, |_| (), &[names[1], "Checkout service", "margherita"], &["…"]);
    let write = |node, value, at| json!({"propose": node, "write": {"value": value}, "at": at});
    let document = json!({"weights": [0, 0, 1, 1, 1], "settings": {"proposers": 2}, "clients": [],
        "names": ["Frontend Alpha", "Frontend Beta", "Register X", "Register Y", "Register Z"],
        "by_hand": [write("S1", "pizza", 10), write("S2", "sushi", 15)]});
    assert_says(&read("paxos", document), |_| (), &["Frontend Alpha", "pizza", "sushi"], &["…"]);
}

#[test]
fn the_side_that_wins_a_tie_needs_only_half_of_the_votes() {
    let mut document = json!({"nodes": 4, "faults": [{"partition": [["S3", "S4"]], "from": 500}]});
    let (wins, loses) = ("2 votes, 2 needed", "2 votes, 3 needed");
    assert_says(&read("dynamic-voting", document.clone()), |_| (), &[loses], &[wins]);
    document["settings"] = json!({"tie-breaker": true});
    assert_says(&read("dynamic-voting", document), |_| (), &[wins, loses], &[]);
    let pair = read("dynamic-voting", json!({"nodes": 2, "settings": {"tie-breaker": true}}));
    assert_says(&pair, |sight| sight.view = View::Quorums, &["half of the votes"], &["must stay up"]);
}

#[test]
fn an_empty_entry_has_no_quorum_and_a_weight_change_stays_whole() {
    assert_says(&read("raft", json!({"nodes": 3, "clients": []})), |_| (), &["leader"], &["stored"]);
    let change =
        json!({"nodes": 3, "clients": [{"limit": 2}], "changes": [{"at": 700, "weights": [2, 1, 1]}]});
    assert_says(&read("raft", change), |_| (), &["weights"], &["…"]);
}

#[test]
fn paxos_cards_show_whole_values_and_labels_without_ballots() {
    let write = |node, value, at| json!({"propose": node, "write": {"value": value}, "at": at});
    for at in [15, 45, 80, 1_800] {
        let document = json!({"weights": [0, 0, 1, 1, 1], "settings": {"proposers": 2}, "clients": [],
            "network": {"delay": 10}, "by_hand": [write("S1", "Wednesday", 10), write("S2", "Thursday", at)]});
        let scenario = read("paxos", document);
        assert_says(
            &scenario,
            |_| (),
            &["wants Wednesday", "wants Thursday", "learned"],
            &["…", "·", "promi"],
        );
        draw(
            &scenario,
            |_| (),
            |_, _, texts| assert!(texts.iter().filter(|text| *text == "accepted").count() >= 3),
        );
    }
}

#[test]
fn a_figure_has_no_terms_and_no_leader_of_a_component() {
    let raft = read("raft", json!({"nodes": 3, "clients": [{"limit": 1, "reads": 0}]}));
    assert_says(&raft, |_| (), &["stored"], &["term"]);
    let split = read("dynamic-voting", json!({"nodes": 3, "faults": [{"partition": [["S3"]], "from": 500}]}));
    assert_says(&split, |_| (), &["member", "1 vote, 2 needed"], &["leader"]);
}

#[test]
fn a_request_has_no_arrow_after_its_node_has_crashed() {
    for (crashed, has_arrow) in [(["S1", "S2"], false), (["S2", "S3"], true)] {
        let document = json!({"nodes": 3, "leader": "S1", "network": {"delay": 10},
            "clients": [{"start": 1_400, "limit": 1, "reads": 0, "target": "S1", "retry": 2_000}],
            "faults": crashed.map(|node| json!({"crash": node, "from": 1_405}))});
        let wide = |sight: &mut DiagramInput| sight.size = (900.0, 280.0);
        draw(&read("raft", document), wide, |_, _, texts| {
            assert_eq!(texts.iter().any(|text| text == "write a"), has_arrow)
        });
    }
}

#[test]
fn a_figure_of_quorums_draws_the_faults_and_no_node_moves_on_a_tap() {
    let quorums = |sight: &mut DiagramInput| sight.view = View::Quorums;
    let zone = json!({"nodes": 3, "sites": {"East": ["S1", "S2"], "West": ["S3"]}, "faults": [{"crash": "East", "from": 600}]});
    assert_says(&read("raft", zone), quorums, &["down", "no quorum"], &["may crash"]);
    let heavy = read("raft", json!({"weights": [4, 1, 1, 1, 1]}));
    draw(
        &heavy,
        |sight| (sight.view, sight.size.1) = (View::Quorums, 180.0),
        |stage, sight, _| {
            let areas = |stage: &ClusterDiagram| {
                Vec::from_iter(heavy.nodes().filter_map(|node| stage.area(sight, TapTarget::Node(node))))
            };
            assert!(areas(stage)[0][2] > 1.9 * areas(stage)[1][2], "four votes have four times the area");
            for bits in 1..32 {
                let (mut tapped, mut other) = (*sight, ClusterDiagram::default());
                tapped.down = quorate::model::NodeSet::from_bits(bits);
                other.set(&tapped);
                assert_eq!(areas(&other), areas(stage));
            }
        },
    );
}

#[test]
fn a_byzantine_node_is_shown_only_if_it_is_tolerated() {
    let quorums = |sight: &mut DiagramInput| sight.view = View::Quorums;
    assert_says(&read("pbft", json!({"nodes": 3})), quorums, &[], &["Byzantine"]);
    for nodes in [4, 7, 10] {
        assert_says(
            &read("pbft", json!({"nodes": nodes})),
            quorums,
            &["Byzantine", "honest", "in both"],
            &[],
        );
    }
}

#[test]
fn a_split_brain_is_not_green_and_logs_have_no_empty_entries() {
    let split = read(
        "raft",
        json!({"thresholds": {"elect": 2, "commit": 2}, "leader": "S1", "clients": [{"limit": 1, "reads": 0}],
        "faults": [{"partition": [["S1", "S2"]], "from": 500}]}),
    );
    draw(
        &split,
        |_| (),
        |stage, sight, _| {
            assert_eq!(format!("{:?}", stage.still_image(sight)).matches("sc-side failed").count(), 2);
        },
    );
    assert_says(
        &read("raft", json!({"nodes": 3, "clients": [{"limit": 2, "reads": 0}]})),
        |_| (),
        &["committed"],
        &["∅"],
    );
}

#[test]
fn a_figure_keeps_every_latency_of_three_sites_and_the_token_of_a_lock() {
    let link = |one, other, delay| json!({"between": [one, other], "delay": delay});
    let regions = json!({"nodes": 3, "leader": "S1", "sites": {"A": ["S1"], "B": ["S2"], "C": ["S3"]},
        "latencies": [link("A", "B", 30), link("A", "C", 38), link("B", "C", 62)], "clients": [{"limit": 1, "target": "A"}]});
    assert_says(&read("raft", regions), |_| (), &["30 ms", "38 ms", "62 ms"], &[]);
    let lock = quorate::scenario::find("lock-service/no-fencing").expect("a story");
    assert_says(lock, |_| (), &["highest", "34"], &[]);
}
