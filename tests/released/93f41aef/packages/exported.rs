// Found by search: One leader is violated
#[test]
#[should_panic(expected = "one-leader at ")]
fn ring_election_found_by_search_one_leader_is_violated() {
    let document = r#"{
  "version": 1,
  "title": {"en": "Found by search: One leader is violated", "zh": "搜索发现：“One leader”被违反"},
  "text": {
    "en": "S1, S3 lead at the same time. The search found it in run 7, and made that run smaller.",
    "zh": "S1, S3 lead at the same time.搜索在第 7 次运行中发现了它，并将其缩减。"
  },
  "protocol": "ring-election",
  "nodes": 3,
  "settings": {"skips": true},
  "seed": 6,
  "duration": 160,
  "network": {"delay": 10},
  "clients": [],
  "faults": [{"crash": "S1", "from": 2, "until": 32}],
  "by_hand": [
    {"timeout": "S1", "timer": "Patience", "at": 0},
    {"timeout": "S1", "timer": "Patience", "at": 150},
    {"timeout": "S1", "timer": "Patience", "at": 150}
  ],
  "claims": [{"violated": "one-leader"}]
}"#;
    quorate_kit::Playground::of::<ring_election::Node>().assert_holds(document);
}
