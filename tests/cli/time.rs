//! The time bar in `quorate run`, `tell` and `render`.
#![cfg(feature = "cli")]

use super::commands::{code, fed, out};
use serde_json::{Value, json};

#[test]
fn run_prints_a_bar_for_each_write_and_outage() {
    let text = out(&fed(&["run", "raft/leader-crash", "--format", "time"], b""));
    let bars = Vec::from_iter(text.lines().map(|line| serde_json::from_str::<Value>(line).expect("JSON")));
    let ms = |value: &Value| value.as_f64().expect("a number");
    for bar in &bars {
        let total: f64 = bar["parts"].as_array().expect("parts").iter().map(|part| ms(&part["ms"])).sum();
        assert!((total - ms(&bar["until"]) + ms(&bar["from"])).abs() < 1e-6, "{bar}");
        assert_eq!(bar["then"].is_array(), bar["kind"] == "outage");
    }
    let outages = Vec::from_iter(bars.iter().filter(|bar| bar["kind"] == "outage"));
    assert_eq!((bars.len(), outages.len()), (19, 1));
    let timer =
        json!({"kind": "timer", "name": "S3’s election timeout", "ms": 208.659, "setting": "election"});
    assert_eq!((&outages[0]["parts"][1], &outages[0]["range"]["runs"]), (&timer, &json!(30)));
}

#[test]
fn every_command_gives_an_outage_the_same_length() {
    let printed = |args: &[&str]| out(&fed(args, b""));
    let told = printed(&["tell", "raft/leader-crash"]);
    assert!(
        told.contains("The outage lasted 240 ms.") && told.contains("S3’s election timeout 209 ms"),
        "{told}"
    );
    let image = printed(&["render", "raft/leader-crash", "--view", "time"]);
    assert!(image.contains("The outage lasted 240 ms.") && image.contains("In 30 other runs: "), "{image}");
    assert_eq!(
        printed(&["compare", "raft/leader-crash", "--protocols", "raft"]).matches("240.5 ms").count(),
        2
    );
}

#[test]
fn an_image_shows_the_write_at_its_time_and_a_figure_one_bar_for_each_value() {
    let image = out(&fed(&["render", "raft/leader-crash", "--view", "time", "--at", "310"], b""));
    assert!(image.contains("Write “c” took 22 ms."), "{image}");
    let figure = fed(
        &["render", "raft/leader-crash", "--view", "time", "--vary", "faults[0].from=1010,1100", "--html"],
        b"",
    );
    let titles = out(&figure).matches(r#"aria-label=\"The outage lasted"#).count();
    assert_eq!((code(&figure), titles), (0, 4), "two values at two widths");
}
