//! What the page says of an address that it does not open: one short sentence, in either language, that names
//! the place.

use base64ct::{Base64UrlUnpadded, Encoding as _};
use miniz_oxide::deflate::compress_to_vec;
use quorate::model::Lang;
use quorate::scenario::from_address;

fn link(document: &str) -> String {
    format!("#s=1.{}", Base64UrlUnpadded::encode_string(&compress_to_vec(document.as_bytes(), 6)))
}

fn raft(fields: &str) -> String {
    link(&format!(r#"{{"version": 1, "protocol": "raft", {fields}}}"#))
}

#[test]
fn a_bad_address_is_refused_in_one_short_sentence() {
    for (address, english, chinese) in [
        ("#s=1.XY1NC8IwDIb".to_owned(), "The link is cut off or damaged.", "链接被截断"),
        ("#s=7.abc".to_owned(), "`#s` must be a version 1 link", "`#s` 应为"),
        (
            "#scenario=raft/none".to_owned(),
            "`#scenario` must be the name of a gallery scenario",
            "`#scenario` 应为",
        ),
        ("#scenrio=raft/leader-crash".to_owned(), "`#` must be `scenario=` followed by a name", "`#` 应为"),
        (
            "#scenario=raft/leader-crash&t=noon".to_owned(),
            "`#t` must be a time in ms, but got \"noon\".",
            "`#t` 应为",
        ),
        (link(r#"{"version": 1"#), "The input must be valid JSON", "文档"),
        (raft(r#""weights": [1, -1, 1]"#), "`weights[1]` must be", "`weights[1]` 应为"),
        (
            raft(r#""faults": [{"crash": "S1", "from": 10}, {"crash": "S2", "from": 50, "until": 20}]"#),
            "`faults[1].until` must be a time after `from`",
            "`faults[1].until` 应为",
        ),
        (raft(r#""nodes\u202e": 3"#), r"`nodes\u202e` is not one of the known fields", r"`nodes\u202e`"),
        (
            raft(r#""nodes\u200b\n": 3"#),
            r"`nodes\u200b\u000a` is not one of the known fields",
            r"`nodes\u200b",
        ),
        (raft(r#""colour": "red""#), "`colour` is not one of the known fields", "`colour`"),
        (
            raft(r#""nodes": 3, "faults": [{"crash": "S9", "from": 1}]"#),
            "`faults[0].crash` must be",
            "`faults[0].crash` 应为",
        ),
        (
            raft(r#""settings": {"heartbeat": 0.01}"#),
            "`settings.heartbeat` must be",
            "`settings.heartbeat` 应为",
        ),
        (raft(r#""network": {"delay": -4}"#), "`network.delay` must be", "`network.delay` 应为"),
    ] {
        let refusal = from_address(&address).expect_err(english);
        for (lang, start, end) in [(Lang::En, english, '.'), (Lang::Zh, chinese, '。')] {
            let sentence = refusal.sentence(lang);
            assert!(sentence.starts_with(start) && sentence.ends_with(end), "{sentence}");
            assert!(!sentence.contains('\n') && sentence.chars().count() < 900, "{sentence}");
        }
    }
}
