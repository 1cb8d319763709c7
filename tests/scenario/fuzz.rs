//! Damaged quorum rules, links and pages are read or refused, and never panic.

use crate::support::fuzz::{Random, fuzz};
use quorate::model::{Expr, Lang, Time};
use quorate::scenario::{from_address, lesson_of, read, to_link};

/// A text with a few stretches cut, doubled or replaced by one of the pieces, which stand between `|`.
fn damaged(text: &str, pieces: &str, random: &mut Random) -> String {
    let (mut text, pieces): (Vec<char>, Vec<&str>) = (text.chars().collect(), pieces.split('|').collect());
    for _ in 0..=random.below(4) {
        let from = random.below(text.len() + 1);
        let to = text.len().min(from + random.below(12));
        let put: Vec<char> = match random.below(4) {
            0 => Vec::new(),
            1 => text[from..to].repeat(2 + random.below(40)),
            2 => random.pick(&pieces).chars().collect(),
            _ => random.pick(&pieces).chars().chain(text[from..to].iter().copied()).collect(),
        };
        text.splice(from..to, put);
    }
    text.into_iter().collect()
}

#[test]
fn damaged_rules() {
    let rules = ["S1*S2 + S3*(S4 + S5)", "choose(2, S1, S2*S3, S4)", "majority(S1, S2, S3)*S5", "dual"];
    let pieces = "(|)|*|+|,| |S0|S6|S99999999999|0|4294967296|choose(|majority(|dual|é|节点|×|\u{301}|-1";
    fuzz(
        3_000,
        |random| damaged(random.pick::<&str>(&rules), pieces, random),
        |text, _| match Expr::parse(text, 5) {
            Ok(rule) => assert!(Expr::parse(&rule.to_string(), 5).is_ok()),
            Err(refusal) => assert!(!refusal.to_string().is_empty()),
        },
    );
}

#[test]
fn damaged_links() {
    let mut scenario = read("raft/leader-crash").expect("a scenario");
    scenario.seed += 1;
    let links = [
        to_link(&scenario, Some(Time(1_500))),
        "#scenario=raft/two-leaders&t=12.5&open=watch&lesson=raft/in-both&goal=2".to_owned(),
        "#json=%7B%22version%22:1,%22protocol%22:%22abd%22,%22nodes%22:3%7D&t=7".to_owned(),
    ];
    let pieces = "#|&|=|%|%2|%ff|%26|&t=|1e999|-|.|)|\n| |>|。|😀|s=|json=|&lesson=|99999999999999999999";
    fuzz(
        1_000,
        |random| damaged(random.pick::<String>(&links), pieces, random),
        |text, _| {
            let _ = lesson_of(text);
            if let Err(refusal) = from_address(text) {
                assert!(!refusal.sentence(Lang::Zh).is_empty());
            }
        },
    );
}

#[test]
#[cfg(feature = "cli")]
fn damaged_pages() {
    let run = r#"{"version": 1, "protocol": "vote", "duration": 10}"#;
    let page = format!(
        "# Ü\n\n```quorate t=1\n{run}\n```\n\n:::{{note}}\n> ~~~{{quorate}}\n> {run}\n> ~~~\n:::\n\n<Tabs>\n  <Tab>\n\
         \x20   ```quorate\n    {run}\n    ```\n  </Tab>\n</Tabs>\n\n<quorate-run t='2'><script type=\"application/json\">\
         {run}</script></quorate-run>\n<iframe src=\"x/?embed&amp;a=b#scenario=none\"></iframe>\n\n\
         .. code-block:: quorate\n   :t: 3\n\n   {run}\n\n.. raw:: html\n\n   <quorate-run scenario=none>\n"
    );
    let pieces =
        "\n|\r|\t|    |> |- |```|~~~|:::|{|}|<|>|</|<!--|\"|'|&#|\\|.. |é|😀|\u{a0}|\u{3000}|quorate";
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("fuzzed");
    std::fs::create_dir_all(&folder).expect("a folder");
    fuzz(
        100,
        |random| damaged(&page, pieces, random),
        |text, _| {
            let notebook =
                serde_json::json!({"cells": [{"cell_type": "markdown", "source": text}]}).to_string();
            for (ending, text) in
                [("md", text), ("mdx", text), ("html", text), ("rst", text), ("ipynb", &notebook)]
            {
                std::fs::write(folder.join("page").with_extension(ending), text).expect("a file");
            }
            let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_quorate"));
            let files = ["page.md", "page.mdx", "page.html", "page.rst", "page.ipynb"];
            let ended = command.arg("verify").args(files).current_dir(&folder).output().expect("it runs");
            assert!(matches!(ended.status.code(), Some(0..=2)), "{}", String::from_utf8_lossy(&ended.stderr));
        },
    );
}
