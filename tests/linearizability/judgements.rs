//! A history passes only if all of it was checked, and a reply tested something.

use super::jepsen::{checked, edn, log, objects};
use quorate::ask::check;
use quorate::history::NilReads;
use quorate::task::{CheckRequest, Task, TaskReport, TaskRequest};
use serde_json::json;

/// Returns the judgement, which must be the same in the JSON API and in the playground.
fn judged_with(text: &str, nil_reads: NilReads) -> String {
    let options = json!({"nil_reads": NilReads::NAMES[nil_reads as usize]});
    let answer = check(text, &options.to_string()).expect(text);
    let request = CheckRequest { text: text.into(), nil_reads, ..CheckRequest::default() };
    let mut task = Task::new(&TaskRequest::Check(request));
    while task.advance() {}
    let TaskReport::Check(report) = task.report() else { panic!("refused: {text}") };
    assert_eq!(json!(report.judgement), answer["judgement"], "{text}");
    answer["judgement"].as_str().expect("a judgement").to_owned()
}

fn judged(text: &str) -> String {
    judged_with(text, NilReads::Nil)
}

fn refused(text: &str) -> String {
    check(text, "{}").expect_err(text).sentence
}

fn jsonl(lines: &[&str]) -> String {
    objects(lines).join("\n")
}

const LOST_WRITE: [&str; 4] = ["0 invoke write 1", "0 ok write 1", "1 invoke read nil", "1 ok read nil"];
const FRESH_READ: [&str; 4] = ["0 invoke write 1", "0 ok write 1", "1 invoke read nil", "1 ok read 1"];

#[test]
fn a_read_of_nil_is_a_wildcard_only_on_request() {
    let lines = [&FRESH_READ[..], &LOST_WRITE[2..]].concat();
    let array = format!("[{}]", objects(&lines).join(","));
    for text in [edn(&lines), log("", &lines), log("INFO  jepsen.util - ", &lines), jsonl(&lines), array] {
        assert_eq!([judged(&text), judged_with(&text, NilReads::Any)], ["failed", "passed"], "{text}");
    }
    assert_eq!(judged_with(&edn(&LOST_WRITE), NilReads::Any), "no-verdict", "a wildcard tests nothing");
    assert!(checked(&edn(&LOST_WRITE))["assumed"].to_string().contains("--nil-reads any"));
    assert_eq!(
        judged(&edn(&["0 invoke add 1", "0 ok add 1", "1 invoke read nil", "1 ok read nil"])),
        "failed"
    );
}

#[test]
fn a_map_starts_at_nil_or_at_the_empty_string() {
    for empty in ["nil", "\"\""] {
        let get = ["0 invoke get nil", &format!("0 ok get {empty}")];
        let put = ["0 invoke put \"a\"", "0 ok put \"a\""];
        let got = ["0 invoke get nil", "0 ok get \"a\""];
        let orders = [[get, put, got], [put, get, got]];
        assert_eq!(orders.map(|all| judged(&edn(&all.concat()))), ["passed", "failed"]);
    }
}

#[test]
fn a_history_that_tests_nothing_has_no_verdict() {
    let (nothing, blind) = (Some("No operation succeeded (0 of 1)"), Some("No reply shows a written value"));
    for (call, reply, doubt) in [
        ("write 1", "info write 1", nothing),
        ("write 1", "fail write 1", nothing),
        ("cas [1 2]", "differs cas [1 2]", nothing),
        ("write 1", "ok write 1", blind),
        ("append 1", "ok append 1", blind),
        ("enqueue 1", "ok enqueue 1", blind),
        ("add 1", "ok add 1", blind),
        ("add 1", "ok add true", blind),
        ("read nil", "ok read nil", blind),
        ("cas [nil 1]", "ok cas [nil 1]", None),
        ("contains 1", "ok contains false", blind),
        ("dequeue nil", "ok dequeue nil", blind),
    ] {
        let text = jsonl(&[&format!("0 invoke {call}"), &format!("0 {reply}")]);
        assert_eq!(judged(&text), if doubt.is_some() { "no-verdict" } else { "passed" }, "{text}");
        let answer = checked(&text);
        assert!(answer["sentence"].as_str().unwrap_or_default().starts_with(doubt.unwrap_or_default()));
        assert_eq!(answer["warning"], answer["sentence"]);
    }
    let unanswered = [&LOST_WRITE[..3], &["1 info read nil"]].concat();
    assert_eq!(judged(&edn(&unanswered)), "no-verdict");
}

#[test]
fn a_history_passes_only_if_a_reply_shows_a_written_value() {
    for (events, judgement) in [
        ("invoke write 1; fail write 1; invoke read nil; ok read nil", "no-verdict"),
        ("invoke write [1 5]; ok write [1 5]; invoke read [2 nil]; ok read [2 nil]", "no-verdict"),
        ("invoke write [1 5]; ok write [1 5]; invoke read [1 nil]; ok read [1 5]", "passed"),
        (
            "invoke write 1; ok write 1; invoke write nil; ok write nil; invoke read nil; ok read nil",
            "passed",
        ),
        ("invoke add 1; fail add 1; invoke read nil; ok read []", "no-verdict"),
        ("invoke add 1; ok add 1; invoke read nil; ok read [1]", "passed"),
        ("invoke add 1; fail add 1; invoke read nil; ok read 0", "no-verdict"),
        ("invoke add 1; ok add 1; invoke read nil; ok read 1", "passed"),
        ("invoke add 1; ok add true; invoke contains 1; ok contains true", "passed"),
        ("invoke enqueue 1; ok enqueue 1; invoke dequeue nil; ok dequeue 1", "passed"),
    ] {
        let lines = Vec::from_iter(events.split("; ").map(|event| format!("0 {event}")));
        assert_eq!(judged(&edn(&lines)), judgement, "{events}");
    }
}

#[test]
fn an_unknown_field_is_refused_with_its_line() {
    for (place, field) in [(0, "k"), (2, "table"), (3, "result"), (1, "success")] {
        let mut events = objects(&FRESH_READ);
        events[place] = events[place].replace('}', &format!(", \"{field}\": 0}}"));
        let start = format!("Line {}: the unknown field `{field}`", place + 1);
        assert!(refused(&events.join("\n")).starts_with(&start));
    }
    let text = edn(&FRESH_READ);
    assert!(refused(&text.replace(":read,", ":read, :k 1,")).starts_with("Line 3: the unknown field `k`"));
    assert!(refused("[0 :invoke :write :x 1]").starts_with("Line 1: expected only a process"));
    for header in [r#"{"init": 1}"#, r#"{"model": "kv", "init": 1}"#] {
        let why = refused(&format!("{header}\n{}", jsonl(&FRESH_READ)));
        assert!(why.starts_with("Line 1: ") && why.ends_with("found `init`."), "{why}");
    }
    let lock = edn(&["0 invoke acquire nil", "0 ok acquire nil"]);
    assert!(check(&lock, r#"{"initial": "held"}"#).is_err());
}

#[test]
fn the_usual_fields_of_jepsen_do_not_prevent_a_verdict() {
    let text = r#"
        {:index 0, :time 10, :process 0, :type :invoke, :f :write, :value 1, :node "n1"}
        {:index 1, :time 11, :process :nemesis, :type :info, :f :kill, :value nil, :targets [:n1]}
        {:index 2, :time 30, :process 1, :type :invoke, :f :write, :value 2}
        {:index 3, :time 29, :process 0, :type :ok, :f :write, :value 1}
        {:index 4, :time 40, :process 1, :type :info, :f :write, :value 2, :error :timeout, :cause "closed"}
        {:index 5, :time 50, :process 2, :type :invoke, :f :read, :value nil, :final? true, :meta {:id 7}}
        {:index 6, :time 60, :process 2, :type :ok, :f :read, :value 1, :final? true}"#;
    assert_eq!(
        [judged(text), judged(&text.replace(":read, :value 1", ":read, :value 3"))],
        ["passed", "failed"]
    );
}

#[test]
fn a_client_may_be_named_by_a_keyword() {
    let lines = [&FRESH_READ[..], &[":c2 invoke read nil", ":c2 ok read 7", ":clock info bump 5"]].concat();
    assert_eq!([judged(&edn(&lines)), judged(&log("", &lines))], ["failed"; 2]);
    let misspelt = [&FRESH_READ[..], &[":c1 ok reed 7"]].concat();
    for why in [refused(&edn(&misspelt)), refused(&log("", &misspelt))] {
        assert!(why.starts_with("Line 5: ") && why.contains("reed"), "{why}");
    }
    let timed_out = [":c1 invoke write 1", ":c1 info write 1", ":c1 invoke read nil", ":c1 ok read 1"];
    assert_eq!(judged(&edn(&timed_out)), "passed");
}

#[test]
fn times_that_contradict_the_lines_must_not_change_the_verdict() {
    let stamped = |lines: [&str; 4], field: &str, times: [&str; 4]| {
        let events = objects(&lines).into_iter().zip(times);
        let stamp = |(event, time): (String, _)| event.replace('}', &format!(", \"{field}\": {time}}}\n"));
        events.map(stamp).collect::<String>()
    };
    let read_first = |[a, b, c, d]: [&'static str; 4]| [c, d, a, b];
    let dates = ["00.51", "01", "00", "00.5"].map(|seconds| format!("\"2030-05-06T07:08:{seconds}Z\""));
    let nanoseconds = [3, 4, 1, 2].map(|last| format!("190000000000000000{last}"));
    for (field, times) in [
        ("time", ["30", "40", "9", "20"]),
        ("Time", ["3", "3.5", "0.5", "\"2\""]),
        ("time", nanoseconds.each_ref().map(String::as_str)),
        ("timestamp", dates.each_ref().map(String::as_str)),
        ("index", ["2", "3", "0", "1"]),
        ("at", ["2", "null", "0", "null"]),
    ] {
        // Each of the first two is linearizable in only one of the orders.
        for lines in [read_first(LOST_WRITE), read_first(FRESH_READ)] {
            let text = stamped(lines, field, times);
            assert_eq!(judged(&text), "no-verdict", "{text}");
            assert_eq!(checked(&text)["verdict"], "not decided");
            let cause = format!("`{}` decreases on line 3", field.to_lowercase());
            assert!(checked(&text)["sentence"].to_string().contains(&cause), "{text}");
        }
        let never_written = [FRESH_READ[0], FRESH_READ[1], FRESH_READ[2], "1 ok read 7"];
        assert_eq!(judged(&stamped(never_written, field, times)), "failed");
    }
    for (times, start) in [
        (["5", "4", "6", "7"], "Line 2: the `time` of this reply is earlier"),
        (["1", "2", "\"noon\"", "4"], "Line 3: expected only numbers"),
        ([&dates[2], &dates[0].replace('Z', "+02:00"), "null", "null"], "Line 2: expected only numbers"),
    ] {
        assert!(refused(&stamped(FRESH_READ, "time", times)).starts_with(start), "{times:?}");
    }
}
