//! A typed or pasted state is read as it was meant, or refused with a reason.

use quorate::catalogue::find;
use quorate::scenario::Scenario;
use quorate::scenario::state::StateShorthand;

/// Returns the rows that are read, in the plain notation, or the refusal.
fn read(protocol: &str, text: &str) -> Result<String, String> {
    let rows: Vec<String> =
        match StateShorthand::parse(text, &Scenario::sandbox(find(protocol).expect("a protocol")))
            .map_err(|why| why.en)?
        {
            StateShorthand::Logs(logs) => {
                let entry =
                    |term: &quorate::model::Term| if term.0 == 0 { "-".to_owned() } else { term.to_string() };
                logs.iter().map(|log| Vec::from_iter(log.iter().map(entry)).join(" ")).collect()
            }
            StateShorthand::Proposals(all) => all
                .into_iter()
                .map(|one| one.map_or("-".to_owned(), |(ballot, value)| format!("{value}@{ballot}")))
                .collect(),
        };
    Ok(rows.join(" / "))
}

#[track_caller]
fn assert_read(protocol: &str, meant: &str, texts: &[&str]) {
    let wrong = texts
        .iter()
        .map(|text| (text, read(protocol, text)))
        .filter(|(_, read)| read.as_deref() != Ok(meant));
    assert_eq!(Vec::from_iter(wrong), []);
}

#[test]
fn logs_are_read_from_lists_and_tables() {
    assert_read(
        "raft",
        "5 6 7 / 5 8 / 5 8",
        &[
            "1) 5 6 7\n2) 5 8\n3) 5 8",
            "(1) 5 6 7\n(2) 5 8\n(3) 5 8",
            "1. 5 6 7\n2. 5 8\n3. 5 8",
            "1: 5 6 7\n2: 5 8\n3: 5 8",
            "0: 5 6 7\n1: 5 8\n2: 5 8",
            "Index: 1 2 3\n(a) 5 6 7\n(b) 5 8\n(c) 5 8",
            "log index 1 2 3\nS1 5 6 7\nS2 5 8\nS3 5 8",
            "\t1\t2\t3\n(a)\t5\t6\t7\n(b)\t5\t8\t\n(c)\t5\t8\t\n\t\t\t\n",
            "Server,1,2,3\r\n1,5,6,7\r\n2,5,8,\r\n3,5,8,\r\n",
            "\u{feff}\"S1\",\"5\",\"6\",\"7\"\n\"S2\",\"5\",\"8\"\n\"S3\",\"5\",\"8\"",
            "5;6;7\n5;8;\n5;8;",
            "Server|1|2|3\n-|-|-|-\nS1|5|6|7\nS2|5|8\nS3|5|8",
            "|Server|Log|\n|:-:|:-:|\n|S1|5 6 7|\n|S2|5 8|\n|S3|5 8|",
            "5 6 7 / 5 8\n5 8",
            "[5,6,7] [5,8] [5,8]",
            "[[5, 6, 7], [5, 8], [5, 8]]",
            "[\n [\n  5,\n  6,\n  7\n ],\n [5, 8],\n [5, 8]\n]",
            "{\"S2\": [5, 8], \"S1\": [5, 6, 7], \"S3\": [5, 8]}",
            "{S1: [5, 6, 7], S2: [5, 8], S3: [5, 8]}",
            "S1 = [5, 6, 7]\nS2 = [5, 8]\nS3 = [5, 8]",
            "5 6 7, 5 8, 5 8",
            "5 6 7 | 5 8 | 5 8",
            "5, 6, 7 | 5, 8 | 5, 8",
            "5 6 7\t5 8\t5 8",
            "S1: 5 6 7, S2: 5 8, S3: 5 8",
            "S1: 5,6,7 S2: 5,8 S3: 5,8",
            "Server 2: 5 8\nServer 1: 5 6 7\nServer 3: 5 8",
            "Server 1: 5 6 7, Server 2: 5 8, Server 3: 5 8",
            "Leader: 5 6 7\nFollower 1: 5 8\nFollower 2: 5 8",
            "Leader: 5 6 7\n(a) 5 8\n(b) 5 8",
            "| | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 5 | 6 | 7 |\n| S2 | 5 | 8 | |\n| S3 | 5 | 8 | |",
            "| Server | Log |\n|:--|--:|\n| **S1** | `5 6 7` |\n| S2 | 5, 8 |\n| S3 | [5, 8] |",
            "```text\n- 5 6 7\n- 5 8\n- 5 8\n```",
            "５，６，７；５、８；５　８；",
            "服务器1：5 6 7\n服务器2：5 8\n服务器3：5 8",
        ],
    );
    assert_read("raft", "1 1 1 / 1 1 / 1 1 2", &["[1,1,1] [1,1] [1,1,2]", "1 1 1, 1 1, 1 1 2"]);
    assert_read("raft", "5 6 7", &["5, 6, 7", "[5, 6, 7]", "(5 6 7)", "S1\t5 6 7", "| 5 | 6 | 7 |"]);
    assert_read("raft", "9 10 10 / 9 9 10", &[" 9 10 10\n 9  9 10"]);
}

#[test]
fn an_empty_cell_is_a_hole() {
    assert_read("multi-paxos", "1 - 3", &["1\t\t3", "1,,3", "| 1 | | 3 |", "[1, null, 3]", "1 _ 3"]);
    assert_read(
        "multi-paxos",
        "- 1 2 / 1 1 2",
        &["\t1\t2\n1\t1\t2", "S1\t\t1\t2\nS2\t1\t1\t2", "- 1 2 / 1 1 2"],
    );
}

#[test]
fn a_label_in_its_own_cell_shifts_no_slot() {
    let tables = ["| (a) | 1 | 2 |\n| (b) | | 2 |", "| S1: | 1 | 2 |\n| S2: | | 2 |"];
    assert_read("multi-paxos", "1 2 / - 2", &tables);
}

#[test]
fn the_leader_can_be_labelled_in_the_usual_ways() {
    let rows = [
        "leader 5 6\n(a) 5",
        "L: 5 6\na: 5",
        "S1 (leader): 5 6\nS2 (follower): 5",
        "| S1 (leader) | 5 | 6 |\n| S2 | 5 |",
    ];
    assert_read("raft", "5 6 / 5", &rows);
}

#[test]
fn proposals_are_read_from_lists_and_tables() {
    assert_read(
        "paxos",
        "X@1 / Y@2 / -",
        &[
            "X@1, Y@2, -",
            "Ｘ＠１／Ｙ＠２／－",
            "(1, X) / (Y, 2) / ()",
            "A2: Y @ 2\nA1: X@1\nA3:",
            "A1: X@1, A2: Y@2, A3: -",
            "X:1; 2:Y; -",
            "1. X@1\n2. Y@2\n3. -",
            "| Acceptor | Ballot | Value |\n|---|---|---|\n| A1 | 1 | X |\n| A2 | 2 | Y |\n| A3 | - | - |",
        ],
    );
}

#[test]
fn what_is_unclear_is_refused_by_its_row() {
    let too_long = "1 ".repeat(101) + &"/ 1".repeat(9);
    let too_many = "1 /".repeat(40);
    for (protocol, text, why) in [
        ("raft", "1 2 3\n(a) 5 6 7\n(b) 5 8\n(c) 5 8", "Row 1: these numbers may be indices"),
        ("raft", "1\t2\t3\n5\t6\t7\n5\t8", "Row 1: these numbers may be indices"),
        ("raft", "| 1 | 2 | 3 |\n|---|---|---|\n| 5 | 6 | 7 |\n| 5 | 8 | |", "Row 1 is the table’s header"),
        ("raft", "1,1,1, 1,1, 1,1,2", "Row 1: a wide gap"),
        ("raft", "1/1 1/2 2/3\n1/1 1/2", "Row 1: “1/1” is not"),
        ("raft", "10 11 12\nS1: 3 3\nS2: 3 3 4", "Row 1: these numbers may be indices"),
        ("raft", "(1,1) (1,2) (2,3)", "Row 1: the brackets may hold entries or whole logs"),
        ("raft", "S1: (1,1) (1,2)\nS2: (1,1)", "Row 1: “(1” is not"),
        ("raft", "1 5 6\n2 5 8\n3 5 8", "Row 1: the first number of each row may be its label"),
        ("raft", "5,6,7 5,8 5,8", "Row 1: “7 5” is not"),
        ("raft", "5 6 7   5 8   5 8", "Row 1: a wide gap"),
        ("raft", "111 / 11 / 112", "Row 1: write a space between entries"),
        ("raft", "S1: 1 2\ncommit: 1", "Row 2: “commit” does not name a server"),
        ("raft", "Index: 4 5 6\nS1: 1 1 2", "Row 1: “Index” does not name a server"),
        (
            "raft",
            "| Index | S1 | S2 |\n|---|---|---|\n| 1 | 1 | 1 |",
            "Row 1: “Index” does not name a server",
        ),
        ("raft", "S1: 1\nS1: 2", "Row 2: “S1” already has a row"),
        ("raft", "(b) 1 1\n(a) 1", "Row 2: “a” is out of order"),
        ("raft", "S1: 1\nS3: 1", "Row 2: S3 belongs in row 3"),
        ("raft", "1 / 2 x", "Row 2: “x” is not"),
        ("raft", "1001", "1 to 1000"),
        ("raft", &too_long, "Row 1: with this many servers, the editor takes at most 100 entries"),
        ("raft", &too_many, "at most 25 rows"),
        ("multi-paxos", "1 1 3\n1   3", "Row 2: a wide gap"),
        ("multi-paxos", "S1: 1 1 3\nS2:     3", "begin in different columns"),
        ("multi-paxos", "1 1 3\n  1 3", "begin in different columns"),
        ("raft", "| 4 | 5 | 6 |\n|---|---|---|\n| 1 | 1 | 2 |\n|1|1|1|", "Row 1 is the table’s header"),
        ("raft", "1\t5\t6\t7\n2\t5\t8", "may be its label"),
        ("raft", "1\t1\t1\t2\n2\t1\t1\n3", "may be its label"),
        ("multi-paxos", "- 1 2\n- 1", "may mean an empty first slot"),
        ("paxos", "| Acceptor | Promised | Value |\n|---|---|---|\n| A1 | 2 | X |", "Row 1: "),
    ] {
        let read = read(protocol, text);
        assert!(read.as_ref().is_err_and(|refusal| refusal.contains(why)), "{text}: {read:?}");
    }
}
