//! Histories that are damaged or reformatted.

use quorate::ask::check;
use quorate::history::read;
use quorate::task::is_history;
use serde_json::{Value, json};

fn event(kind: &str, f: &str, value: Value) -> Value {
    json!({"process": 0, "type": kind, "f": f, "value": value})
}

fn refused(text: &str) -> String {
    read(text.as_bytes(), None, None).expect_err(text).to_string()
}

#[test]
fn indented_json_is_recognised() {
    let events = format!("{:#}\n{:#}\n", event("invoke", "read", json!(null)), event("ok", "read", json!(7)));
    let with_head = format!("{:#}\n{events}", json!({"model": "register", "initial": 7}));
    for (text, verdict) in [(&events, "not linearizable"), (&with_head, "linearizable")] {
        assert!(is_history(text));
        assert_eq!(check(text, "{}").expect("a history")["verdict"], verdict);
    }
    assert!(refused(&events.replace('7', "x")).ends_with("at `\"value\": x` on line 11."));
    assert!(!is_history("{\n \"protocol\": \"raft\",\n \"title\": \"invoke\", \"text\": \"process\""));
}

#[test]
fn duplicate_keys_are_refused() {
    let many: String = (0..40).map(|n| format!("\"k{}\":0,", n % 39)).collect();
    for (fields, key) in [
        (r#""value":1,"value":2,"#, "value"),
        (r#""value":1,"\u0076alue":2,"#, "value"),
        (r#""value":1e30,"value":2,"#, "value"),
        (r#""process":"nemesis","#, "process"),
        (r#""time":1,"time":2,"#, "time"),
        (r#""value":[{"a":1,"a":2}],"#, "a"),
        (&many, "k0"),
    ] {
        let call = event("invoke", "read", json!(null));
        let said = refused(&format!("{call}\n{{{fields}\"process\":0,\"type\":\"ok\",\"f\":\"read\"}}"));
        assert!(said.starts_with(&format!("Line 2: duplicate key `{key}`")), "{said}");
    }
    for (fields, key) in [(":value 1 :value 2", ":value"), (":value {1 2, 1N 3}", "1")] {
        let said = refused(&format!("{{:process 0 :type :invoke :f :write {fields}}}"));
        assert!(said.starts_with(&format!("Line 1: duplicate key `{key}`")), "{said}");
    }
}

#[test]
fn a_cut_edn_line_is_reported_where_it_is() {
    for form in [r#"{:process N, :type :invoke, :f :cas, :value ["a" "b"]}"#, r#"[N :invoke :cas ["a" "b"]]"#]
    {
        let [a, b, c, d] = ["0", "1", "2", "3"].map(|process| form.replace('N', process));
        for (open, close) in [("", ""), ("[", "]"), ("(", ")")] {
            for end in 2..b.len() {
                let text = format!("{open}{a}\n{}\n{c}\n{d}{close}\n", &b[..end]);
                assert!(refused(&text).starts_with("Line 2: "), "{text}{}", refused(&text));
            }
        }
    }
}
