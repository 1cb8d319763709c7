//! Histories as Jepsen, Maelstrom and elle-cli write them, and what the verdict says about them.

use quorate::ask;
use quorate::task::{CheckRequest, Task, TaskReport, TaskRequest, is_history};
use quorate::verdict::Judgement;
use serde_json::{Value, json};

/// The process, type, operation and value of a line such as `0 invoke read nil`.
fn fields(line: &str) -> [&str; 4] {
    line.splitn(4, ' ').collect::<Vec<_>>().try_into().expect("four words")
}

/// Converts such lines to EDN.
pub(super) fn edn(lines: &[impl AsRef<str>]) -> String {
    let line = |[process, kind, f, value]: [&str; 4]| {
        format!("{{:process {process}, :type :{kind}, :f :{f}, :value {value}}}\n")
    };
    lines.iter().map(|text| line(fields(text.as_ref()))).collect()
}

/// Converts them to the lines of a log, each after a prefix.
pub(super) fn log(prefix: &str, lines: &[&str]) -> String {
    let line = |[process, kind, f, value]: [&str; 4]| format!("{prefix}{process}\t:{kind}\t:{f}\t{value}\n");
    lines.iter().map(|text| line(fields(text))).collect()
}

/// Converts them to JSON objects.
pub(super) fn objects(lines: &[&str]) -> Vec<String> {
    let object = |[process, kind, f, value]: [&str; 4]| {
        let value = value.replace(' ', ",").replace("nil", "null");
        let process = process.replace(":nemesis", "\"nemesis\"");
        format!(r#"{{"process": {process}, "type": "{kind}", "f": "{f}", "value": {value}}}"#)
    };
    lines.iter().map(|text| object(fields(text))).collect()
}

/// The lines of operations that one process makes one after the other, each as its name, the value of its
/// call and that of its answer.
fn serial(operations: &[(&str, &str, &str)]) -> Vec<String> {
    operations
        .iter()
        .flat_map(|(f, call, answer)| [format!("0 invoke {f} {call}"), format!("0 ok {f} {answer}")])
        .collect()
}

fn checked_with(text: &str, options: &Value) -> Value {
    ask::check(text, &options.to_string()).unwrap_or_else(|wrong| panic!("{}\n{text}", wrong.sentence))
}

pub(super) fn checked(text: &str) -> Value {
    checked_with(text, &json!({}))
}

fn refused(text: &str) -> String {
    ask::check(text, "{}").expect_err(text).sentence
}

/// The line of the first wrong answer; `None` if the history is linearizable.
pub(super) fn wrong_line(answer: &Value) -> Option<u64> {
    let line = answer["stuck"]["lines"][1].as_u64();
    assert_eq!(answer["verdict"], if line.is_some() { "not linearizable" } else { "linearizable" });
    line
}

#[test]
fn registers_start_at_nil_and_the_verdict_says_where_that_matters() {
    let assumed = |operations: &[_], options: Value| {
        let answer = checked_with(&edn(&serial(operations)), &options);
        let assumed = answer["assumed"].as_str().expect("a sentence");
        let start =
            format!("The initial value is assumed to be {}.", answer["initial"].as_str().expect("a text"));
        (wrong_line(&answer), assumed.strip_prefix(&start).expect(assumed).trim().to_owned())
    };
    let (create, zero, write) = (("cas", "[nil 7]", "[nil 7]"), ("read", "nil", "0"), ("write", "4", "4"));
    let would = |start: &str, what: &str| {
        format!("With an initial value of {start} (--initial {start}), the {what}.")
    };
    let (fine, wrong) = ("history would be linearizable", "first non-linearizable reply would be at lines");
    assert_eq!(assumed(&[create], json!({})), (None, would("0", &format!("{wrong} 1–2"))));
    assert_eq!(assumed(&[create], json!({"initial": 0})), (Some(2), would("nil", fine)));
    assert_eq!(assumed(&[zero, write], json!({})), (Some(2), would("0", fine)));
    assert_eq!(assumed(&[zero, write, zero], json!({})), (Some(2), would("0", &format!("{wrong} 5–6"))));
    assert_eq!(assumed(&[zero, write, zero], json!({"initial": 0})).0, Some(6));
    assert_eq!(assumed(&[zero], json!({"initial": "0"})).0, Some(2));
    assert_eq!(assumed(&[write, zero], json!({})), (Some(4), String::new()));
    let blind = "A read that returns nil matches any value, as in Knossos.";
    assert_eq!(
        assumed(&[write, ("read", "nil", "nil"), ("read", "nil", "4")], json!({"nil_reads": "any"})),
        (None, blind.to_owned())
    );
}

#[test]
fn the_page_takes_an_initial_value_and_tells_the_same() {
    let report = |order: CheckRequest| {
        let mut task = Task::new(&TaskRequest::Check(order));
        while task.advance() {}
        let TaskReport::Check(report) = task.report() else { panic!("a verdict") };
        report
    };
    let text = edn(&serial(&[("read", "nil", "0"), ("write", "1", "1"), ("read", "nil", "1")]));
    let order = CheckRequest { text, ..CheckRequest::default() };
    let from_nil = report(order.clone());
    assert_eq!(from_nil.judgement, Some(Judgement::Failed));
    assert!(from_nil.sentence.en.ends_with("the history would be linearizable."), "{from_nil:?}");
    let order = CheckRequest { initial: Some("0".into()), ..order };
    assert_eq!(report(order.clone()).judgement, Some(Judgement::Passed));
    let named = report(CheckRequest { model: Some("register".into()), ..order });
    assert_eq!((named.judgement, named.model.en.as_str()), (Some(Judgement::Passed), "register"));
}

#[test]
fn values_are_compared_as_values() {
    let is_read = |written: &str, read: &str| {
        wrong_line(&checked(&edn(&serial(&[("write", written, written), ("read", "nil", read)])))).is_none()
    };
    for (one, other) in [
        ("1", "1N"),
        ("+1", "1"),
        ("1.50", "1.5"),
        ("#{1 2}", "#{2 1}"),
        ("{:a 1, :b 2}", "{:b 2 :a 1}"),
        ("[1 2 3]", "(1 2 3)"),
        ("\"é😀\"", r#""\u00e9\ud83d\ude00""#),
        ("##Inf", "##Inf"),
    ] {
        assert!(is_read(one, other), "{one} {other}");
    }
    for (one, other) in [
        ("1", "\"1\""),
        ("1", "1.0"),
        (":a", "\":a\""),
        ("a", "\"a\""),
        ("true", "\"true\""),
        ("[1]", "#{1}"),
        ("[1]", "[\"1\"]"),
        ("[1 2 3]", "[3 2 1]"),
        ("[\"a b\"]", "[\"a\" \"b\"]"),
        ("##Inf", "##-Inf"),
    ] {
        assert!(!is_read(one, other), "{one} {other}");
    }
    let json = |read| objects(&["0 invoke write 2", "0 ok write 2", "0 invoke read nil", read]).join("\n");
    assert_eq!(wrong_line(&checked(&json("0 ok read 2.0"))), None);
    assert_eq!(wrong_line(&checked(&json("0 ok read \"2\""))), Some(4));
    let digits = [("append", "\"1\"", "\"1\""), ("append", "\"2\"", "\"2\""), ("get", "nil", "\"12\"")];
    assert_eq!(wrong_line(&checked(&edn(&serial(&digits)))), None);
}

/// Two keys, a compare-and-set that did not happen, a time-out, and in the end a read.
pub(super) const RUN: [&str; 11] = [
    "0 invoke write [7 1]",
    "0 ok write [7 1]",
    ":nemesis info start nil",
    "1 invoke cas [7 [1 5]]",
    "1 fail cas [7 [1 5]]",
    "1 invoke write [8 3]",
    "1 info write [8 3]",
    "0 invoke cas [7 [1 2]]",
    "0 ok cas [7 [1 2]]",
    "2 invoke read [7 nil]",
    "2 ok read [7 2]",
];

#[test]
fn every_file_of_a_run_gets_the_same_verdict() {
    for (read, line) in [("2 ok read [7 2]", None), ("2 ok read [7 1]", Some(11))] {
        let lines = [&RUN[..10], &[read]].concat();
        for (format, text) in [
            ("knossos", edn(&lines)),
            ("jepsen", log("", &lines)),
            ("jepsen", log("", &lines).replace('\t', "   ").replace('\n', "\r\n")),
            ("jepsen", log("2030-05-06 07:08:09,100{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ", &lines)),
            ("jepsen", log("2030-05-06 07:08:09,100{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ", &lines)),
            ("jepsen", log("INFO [2030-05-06 07:08:09,100] jepsen worker 0 - jepsen.util ", &lines)),
            ("etcd", log("INFO  jepsen.util - ", &lines)),
            ("jsonl", objects(&lines).join("\n")),
            ("jsonl", format!("[{}]", objects(&lines).join(",\n"))),
        ] {
            let answer = checked(&text);
            assert_eq!((wrong_line(&answer), &answer["format"]), (line, &json!(format)), "{text}");
            assert_eq!((&answer["keys"], &answer["operations"]), (&json!(2), &json!(4)), "{text}");
            assert!(is_history(&text), "{text}");
        }
    }
}

#[test]
fn what_stands_between_the_events_is_skipped() {
    let events = log("INFO [2030-05-06 07:08:09,100] jepsen worker 0 - jepsen.util ", &RUN);
    let start =
        "INFO [2030-05-06 07:08:09,000] jepsen test runner - jepsen.core Running test:\n {:name \"x\"}\n";
    let text = format!(
        "Compiling demo\n{start}{events}\tat clojure.lang.AFn.run\n0\t:ok\t:read\t9\nEverything looks good!"
    );
    assert_eq!(wrong_line(&checked(&text)), None);
    assert!(refused(&format!("{events}{start}{events}")).starts_with("Line 12: a second test begins"));
    let error = "0\t:invoke\t:write\t1\n0\t:info\t:write\t1\tindeterminate: \"closed [\n\tat Socket.read\n";
    assert_eq!(checked(error)["never_returned"], 1);
    let broken = "0\t:invoke\t:write\t1\nok write 1\n";
    assert_eq!(refused(broken), "Line 2: expected `PROCESS :TYPE :OPERATION VALUE`, found `ok write 1`.");
    let pretty = serde_json::to_string_pretty(
        &format!("[{}]", objects(&RUN).join(",")).parse::<Value>().expect("JSON"),
    );
    assert!(pretty.is_ok_and(|text| is_history(&text) && wrong_line(&checked(&text)).is_none()));
}

#[test]
fn an_array_on_one_line_is_told_by_its_events() {
    let text = format!("[{}]", objects(&[&RUN[..10], &["2 ok read [7 1]"]].concat()).join(","));
    assert!(
        checked(&text)["sentence"]
            .as_str()
            .is_some_and(|said| said.starts_with("On key 7, P2 read 1 (events 10–11)"))
    );
    assert_eq!(refused(&text[..text.len() - 1]), "Line 1: the file is truncated (expected `]`).");
}

#[test]
fn a_pair_is_a_value_if_reads_are_called_without_a_key() {
    let stale = [("write", "[1 :a]", "[1 :a]"), ("write", "[2 :b]", "[2 :b]"), ("read", "nil", "[1 :a]")];
    assert_eq!(wrong_line(&checked(&edn(&serial(&stale)))), Some(6));
    let swap = "[[1 :a] [2 :b]]";
    let fine = [stale[0], ("cas", swap, swap), ("read", "nil", "[2 :b]")];
    assert_eq!(wrong_line(&checked(&edn(&serial(&fine)))), None);
}

#[test]
fn what_would_be_misread_is_refused() {
    for (write, read) in [("[0 [nil 3]]", "[0 [nil nil]]"), ("[nil 3]", "[nil nil]")] {
        let text = edn(&serial(&[("write", write, write), ("read", read, read)]));
        assert!(
            refused(&text).starts_with("Line 2: expected `[nil value]` in a call, and `[version"),
            "{text}"
        );
    }
    let text =
        objects(&["0 invoke read nil", "0 ok read 1"]).join("\n").replace("\"value\": 1", "\"result\": 1");
    assert!(refused(&text).starts_with("Line 2: the unknown field `result`"));
    let mixed = edn(&serial(&[("read", "[1 nil]", "[1 nil]"), ("write", "3", "3")]));
    assert_eq!(refused(&mixed), "Line 3: expected a key and a value, as in the other calls, found `3`.");
}

#[test]
fn sets_and_counters_are_read_as_a_whole() {
    let told = |read: &str| {
        let answer =
            checked(&edn(&serial(&[("add", "10", "10"), ("add", "20", "20"), ("read", "nil", read)])));
        let last = answer["sentence"].as_str().and_then(|said| said.rsplit(". ").next()).unwrap_or_default();
        format!("{} {last}", answer["model"].as_str().expect("a name"))
    };
    assert_eq!([told("#{20 10}"), told("[10 20]"), told("30")], ["set ", "set ", "counter "]);
    assert_eq!(told("#{10}"), "set The set returned by the read is missing 20.");
    assert_eq!(told("#{10 20 30}"), "set No client had added 30.");
    assert_eq!(told("20"), "counter Based on the `add` operations, the counter's value could only be 30.");
    let keyed =
        serial(&[("add", "[1 5]", "[1 5]"), ("add", "[2 6]", "[2 6]"), ("read", "[1 nil]", "[1 #{5}]")]);
    assert_eq!(wrong_line(&checked(&edn(&keyed))), None);
    let from_five = edn(&serial(&[("add", "-2", "-2"), ("read", "nil", "3")]));
    assert_eq!(wrong_line(&checked_with(&from_five, &json!({"model": "counter", "initial": 5}))), None);
}

#[test]
fn every_failing_key_is_named_with_the_write_that_was_read() {
    let mut operations = Vec::new();
    for (key, read) in [(5, 1), (6, 2), (3, 1), (4, 9)] {
        let [first, second, found] = [1, 2, read].map(|value| format!("[{key} {value}]"));
        operations.extend(serial(&[
            ("write", &first, &first),
            ("write", &second, &second),
            ("read", &format!("[{key} nil]"), &found),
        ]));
    }
    let answer = checked(&edn(&operations));
    let failures = answer["failures"].as_array().expect("a list").iter();
    let failures: Value =
        failures.map(|one| json!([one["key"], one["answer"]["lines"], one["writer"]["lines"]])).collect();
    assert_eq!(failures, json!([["5", [5, 6], [1, 2]], ["3", [17, 18], [13, 14]], ["4", [23, 24], null]]));
    assert_eq!(
        answer["sentence"],
        "On key 5, P0 read 1 (lines 5–6). No order of the operations explains this result, given that P0 \
         wrote 1 (lines 1–2) and P0 wrote 2 (lines 3–4). Other non-linearizable keys: 3, 4."
    );
}

#[test]
fn the_sentence_names_where_a_value_came_from() {
    let said = |lines: &[&str]| checked(&edn(lines))["sentence"].as_str().expect("a sentence").to_owned();
    let swapped = said(&[
        "0 invoke write 1",
        "0 ok write 1",
        "1 invoke cas [1 2]",
        "2 invoke write 3",
        "2 ok write 3",
        "1 ok cas [1 2]",
        "1 invoke read nil",
        "1 ok read 2",
    ]);
    assert!(
        swapped.ends_with("The value 2 was last written when P1 changed 1 to 2 (lines 3–6)."),
        "{swapped}"
    );
    let failed = said(&["0 invoke write 1", "0 fail write 1", "1 invoke read nil", "1 ok read 1"]);
    assert!(failed.ends_with("The write of 1 on line 1 was reported to have failed."), "{failed}");
}

#[test]
fn a_stale_read_after_thousands_of_repeated_values_has_its_exact_place() {
    let values = ["1", "2", "3"].into_iter().cycle().take(3_000);
    let writes = values.flat_map(|value| [("write", value, value), ("read", "nil", value)]);
    let answer = checked(&edn(&serial(&writes.chain([("read", "nil", "2")]).collect::<Vec<_>>())));
    assert_eq!(
        answer["sentence"],
        "P0 read 2 (lines 12001–12002). This is the first reply that no ordering of the operations can \
         explain. The value 2 was last written when P0 wrote 2 (lines 11993–11994). After that, P0 wrote 3 \
         (lines 11997–11998)."
    );
}

#[test]
fn appends_that_are_overwritten_unread_are_not_tried_in_every_order() {
    let events = |kind: &'static str| (1..=40).map(move |n| format!("{n} {kind} append \"<{}>\"", n % 39));
    let mut lines: Vec<String> = events("invoke").collect();
    lines.extend(serial(&[("put", "\"p\"", "\"p\"")]));
    lines.extend(events("ok"));
    for (read, line) in [("\"p<7><1>\"", None), ("\"p<7><7>\"", Some(84))] {
        let lines = [lines.clone(), serial(&[("get", "nil", read)])].concat();
        assert_eq!(wrong_line(&checked(&edn(&lines))), line, "{read}");
    }
}

#[test]
fn whole_numbers_of_any_size_are_compared_exactly() {
    let is_read = |written: &str, read: &str| {
        let lines = serial(&[("write", written, written), ("read", "nil", read)]);
        let lines: Vec<&str> = lines.iter().map(String::as_str).collect();
        wrong_line(&checked(&objects(&lines).join("\n"))).is_none()
    };
    let long = "7".repeat(400);
    for (one, other) in
        [("1e20", "100000000000000000000"), ("-25.0e18", "-25000000000000000000"), (&long, &long)]
    {
        assert!(is_read(one, other), "{one} {other}");
    }
    for (one, other) in [
        ("100000000000000000001", "100000000000000000000"),
        ("-9223372036854775809", "-9223372036854775810"),
        ("9007199254740993.0", "9007199254740992"),
        (r#"{"a":[null,true,0.5,1e20]}"#, r#"{"a":[null,true,0.5,100000000000000000001]}"#),
        (&format!("{long}1"), &format!("{long}2")),
    ] {
        assert!(is_read(one, one) && !is_read(one, other), "{one} {other}");
    }
}

#[test]
fn a_counter_has_128_bits_and_the_line_that_exceeds_them_is_named() {
    let counter = |adds: &[i128], read: i128| {
        let (adds, read) = (adds.iter().map(i128::to_string).collect::<Vec<_>>(), read.to_string());
        let adds = adds.iter().map(|add| ("add", add.as_str(), add.as_str()));
        serial(&adds.chain([("read", "nil", read.as_str())]).collect::<Vec<_>>())
    };
    let (least, most) = (i128::MIN, i128::MAX);
    for adds in [&[1 << 64, 1 << 100][..], &[most], &[least], &[most - 1, 1], &[most, least], &[least, most]]
    {
        let sum: i128 = adds.iter().sum();
        for read in [sum, sum ^ 1, least, most] {
            let lines = counter(adds, read);
            let lines: Vec<&str> = lines.iter().map(String::as_str).collect();
            for text in [edn(&lines), objects(&lines).join("\n")] {
                assert_eq!(
                    wrong_line(&checked(&text)),
                    (read != sum).then_some(lines.len() as u64),
                    "{text}"
                );
            }
        }
    }
    let beyond = edn(&counter(&[1, 77], 78)).replace("77", &u128::MAX.to_string());
    for text in [edn(&counter(&[most, 1], 0)), edn(&counter(&[-1, least], 0)), beyond] {
        let why = refused(&text);
        assert!(why.starts_with("Line 3: ") && why.contains("−2¹²⁷ to 2¹²⁷ − 1"), "{why}");
    }
}

#[test]
fn a_last_line_that_may_be_cut_off_is_named() {
    let lines = ["0 invoke write 407", "0 ok write 407", "1 invoke read nil", "1 ok read 407"];
    for prefix in ["", "INFO  jepsen.util - ", "INFO [2024-01-01] jepsen worker 1 - jepsen.print "] {
        let text = log(prefix, &lines);
        let cut = checked(&text[..text.len() - 2]);
        assert_eq!(cut["judgement"], "no-verdict");
        assert!(cut["sentence"].to_string().contains("line 4, which may be truncated"), "{cut}");
        let wrong = |value: &str| text.replace("read\t407\n", &format!("read\t{value}"));
        assert_eq!(
            ["407", "40\n", "5"].map(|value| wrong_line(&checked(&wrong(value)))),
            [None, Some(4), Some(4)]
        );
        assert!(refused(&text[..text.len() - 7]).ends_with("so it may be truncated."));
    }
    let text = objects(&lines).join("\n");
    assert_eq!(refused(&text[..text.len() - 2]), "Line 4: the file is truncated (expected `}`).");
}

#[test]
fn a_set_may_only_be_read_and_a_final_read_is_a_read() {
    assert_eq!(wrong_line(&checked(&edn(&serial(&[("read", "[3 nil]", "[3 #{}]")])))), None);
    assert_eq!(wrong_line(&checked(&objects(&["0 invoke read nil", "0 ok read []"]).join("\n"))), None);
    assert_eq!(wrong_line(&checked(&edn(&serial(&[("read", "nil", "#{5}")])))), Some(2));
    let last = |read| wrong_line(&checked(&edn(&serial(&[("add", "5", "5"), ("final-read", "nil", read)]))));
    assert_eq!((last("#{5}"), last("#{}")), (None, Some(4)));
}

#[test]
fn a_set_or_a_queue_begins_empty() {
    let set = edn(&["0 invoke add 1", "0 ok add 1", "0 invoke read nil", "0 ok read [1]"]);
    let queue = edn(&["0 invoke enqueue 1", "0 ok enqueue 1", "0 invoke dequeue nil", "0 ok dequeue 1"]);
    for text in [set, queue] {
        assert_eq!(wrong_line(&checked_with(&text, &json!({"initial": []}))), None);
        let refusal = ask::check(&text, r#"{"initial": [5]}"#).expect_err("a refusal").sentence;
        assert!(refusal.starts_with("A set, queue or stack always starts empty"), "{refusal}");
    }
}

#[test]
fn a_list_that_is_only_read_is_compared_with_the_initial_value() {
    for (read, initial, wrong) in [("[1 2]", "[1,2]", None), ("[]", "[]", None), ("[2 1]", "[1,2]", Some(2))]
    {
        let lines = ["0 invoke read nil", &format!("0 ok read {read}")];
        let json = objects(&lines).join("\n");
        let initial: Value = initial.parse().expect("JSON");
        for options in [json!({"initial": initial}), json!({"initial": initial, "model": "register"})] {
            for text in [&edn(&lines), &json] {
                assert_eq!(wrong_line(&checked_with(text, &options)), wrong, "{text} {options}");
            }
        }
        assert_eq!(wrong_line(&checked(&format!("{{\"initial\": {initial}}} {json}"))), wrong);
    }
}

#[test]
fn a_field_has_any_letter_case() {
    let operations = [("write", "1 :KEY 1", "1"), ("write", "2 :KEY 2", "2"), ("read", "nil :KEY 1", "1")];
    let text = edn(&serial(&operations)).replace(":value", ":Value");
    assert_eq!(wrong_line(&checked(&text)), None);
    let text = r#"{"Process": 0, "Type": "invoke", "F": "read"} {"Process": 0, "Type": "ok", "F": "read", "Value": 3}"#;
    assert!(is_history(text) && wrong_line(&checked(text)).is_some());
}

#[test]
fn a_transaction_of_one_step_is_a_read_or_a_write() {
    let read = |answer: &str| {
        let lost = ["5 invoke txn [[:w :x 2]]", "5 info txn nil"].map(String::from);
        let rest = serial(&[("txn", "[[:w :x 1]]", "[[:w :x 1]]"), ("txn", "[[:r :x nil]]", answer)]);
        wrong_line(&checked(&edn(&[&lost[..], &rest].concat())))
    };
    assert_eq!(["[[:r :x 1]]", "[[:r :x 2]]"].map(read), [None; 2]);
    // As in Elle, nil is the state before the first write.
    assert_eq!(["[[:r :x 3]]", "[[:r :x nil]]"].map(read), [Some(6); 2]);
    for steps in ["[[:r 1 nil] [:w 1 2]]", "[[:append 1 2]]"] {
        assert!(
            refused(&edn(&serial(&[("txn", steps, steps)])))
                .starts_with("Line 1: expected a transaction with a single")
        );
    }
}

#[test]
fn a_history_in_a_markdown_fence_keeps_its_lines() {
    let lines = ["0 invoke read nil", "0 ok read 6"];
    for text in [edn(&lines), log("", &lines), objects(&lines).join("\n") + "\n"] {
        let fenced = format!("```text\n{text}```\n");
        assert!(is_history(&fenced) && wrong_line(&checked(&fenced)) == Some(3), "{text}");
        let answer = format!("Here is one:\n\n{fenced}\nIt is not linearizable.\n");
        assert!(is_history(&answer) && wrong_line(&checked(&answer)) == Some(5), "{text}");
        assert!(refused(&format!("{fenced}Or:\n{fenced}")).starts_with("Line "), "{text}");
    }
    let logged = log("INFO [2024-01-01] jepsen worker 1 - jepsen.print ", &lines) + "  ~~~~^^^\n";
    assert!(is_history(&logged) && wrong_line(&checked(&logged)) == Some(2));
}

#[test]
fn another_block_or_an_event_outside_the_fence_is_refused_with_its_line() {
    let halves = [["0 invoke write 1", "0 ok write 1"], ["1 invoke read nil", "1 ok read 2"]];
    let forms: [fn(&[&str]) -> String; 6] = [
        |lines| log("[", lines).replace('\n', "]\n"),
        |lines| edn(lines).replace('{', "#jepsen.history.Op{"),
        |lines| edn(lines),
        |lines| objects(lines).join("\n") + "\n",
        |lines| log("", lines),
        |lines| log("INFO  jepsen.util - ", lines),
    ];
    for [first, second] in forms.map(|form| halves.map(|half| form(&half))) {
        let fenced = format!("```\n{first}```\n");
        assert_eq!(wrong_line(&checked(&format!("{fenced}Each :invoke has its `:ok`.\n"))), None);
        for (text, line) in [
            (format!("{fenced}Then:\n```\n{second}```\n"), 6),
            (format!("{fenced}Then:\n```\n{second}```\n").replace("```", "~~~"), 6),
            (format!("{fenced}Then:\n{second}"), 6),
            (format!("{fenced}Then: {second}"), 5),
            (format!("{fenced}```sh\nls\n```\n"), 5),
            (format!("First:\n{second}{fenced}"), 2),
        ] {
            let why = refused(&text);
            assert!(why.starts_with(&format!("Line {line}: expected the whole history")), "{why}\n{text}");
        }
    }
}
