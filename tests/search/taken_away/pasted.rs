// Found by search: “Agreement” is violated
#[test]
#[should_panic(expected = "agreement at ")]
fn paxos_found_by_search_agreement_is_violated() {
    let document = r#"{
  "version": 1,
  "title": {"en": "Found by search: “Agreement” is violated", "zh": "搜索发现：违反“一致性”"},
  "text": {
    "en": "S1 decided “a” but S1 decided “yd”. The search found this counterexample in run 12 and then minimised it.",
    "zh": "S1 的决定是 a，S1 的却是 yd。搜索在第 12 次运行中发现了这个反例，并将其最小化。"
  },
  "protocol": "paxos",
  "nodes": 3,
  "flaws": ["forgets-promise"],
  "duration": 80,
  "network": {"delay": 10},
  "clients": [{"limit": 1, "think": 25}],
  "faults": [{"crash": "S3", "from": 0, "until": 40}, {"crash": "S1", "from": 50, "until": 51}],
  "by_hand": [{"propose": "S3", "write": {"value": "yd"}, "at": 40}],
  "claims": [{"violated": "agreement"}, {"violated": "p2c"}, {"violated": "chosen-stable"}]
}"#;
    let scenario = quorate::scenario::from_json(document).expect("a scenario");
    let mut run = scenario.run();
    while run.advance(10_000) == quorate::sim::Progress::Running {}
    let broken: Vec<String> = run
        .violations()
        .iter()
        .map(|violation| {
            let why = violation.witness.sentence(quorate::model::Lang::En);
            format!("{} at {} ms: {why}", violation.property.id, violation.at)
        })
        .collect();
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}
