//! Files as people save them: encodings, class lists, and text that must stay text.
#![cfg(feature = "cli")]

use quorate::scenario::{find, from_json, goal_link_params, to_link};
use std::fs;
use std::path::PathBuf;
use std::process::{Command, Stdio};

const RUN: &str = "{\n  \"version\": 1,\n  \"protocol\": \"raft\",\n  \"title\": \"Café\"\n}\n";
const LESSON: &str = "primary-backup/split-brain";

/// The exit code, the output and the errors of a command whose last argument is a file with these bytes.
fn with_file(args: &[&str], name: &str, bytes: impl AsRef<[u8]>) -> (i32, String, String) {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("files");
    fs::create_dir_all(&folder).expect("the folder is made");
    fs::write(folder.join(name), bytes).expect("the file is written");
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorate"));
    let output = command.args(args).arg(name).current_dir(folder).stdin(Stdio::null()).output();
    let output = output.expect("the command runs");
    let text = |bytes| String::from_utf8(bytes).expect("UTF-8");
    (output.status.code().expect("an exit code"), text(output.stdout), text(output.stderr))
}

/// A text of Latin letters in each way in which it may be saved.
fn saved(text: &str) -> Vec<Vec<u8>> {
    let marked = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    vec![
        marked.clone().into_bytes(),
        text.replace('\n', "\r").into_bytes(),
        marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        text.chars().map(|letter| u8::try_from(letter).expect("a Latin letter")).collect(),
    ]
}

/// The links of an answer to the first goal and to the second, as the page shares them.
fn answers() -> [String; 2] {
    let lesson = find(LESSON).expect("a lesson");
    let mut links = lesson.goals().map(|(beat, goal)| {
        let link = to_link(&lesson.solved(goal).expect("a scenario"), None);
        format!("https://example.org/quorate/{link}{}", goal_link_params(&to_link(lesson, None), beat))
    });
    [(); 2].map(|()| links.next().expect("a goal"))
}

/// Grades a list in which `<1>` and `<2>` stand for the [`answers`].
fn graded(name: &str, list: &str) -> (i32, String, String) {
    let [one, two] = answers();
    with_file(&["grade", LESSON], name, list.replace("<1>", &one).replace("<2>", &two))
}

#[test]
fn every_command_reads_a_file_however_it_was_saved() {
    let recording = "{\"recording\": 1, \"system\": \"Toy\", \"nodes\": [\"é\", \"b\"]}\n\
                     {\"at\": 1, \"type\": \"send\", \"from\": \"é\", \"to\": \"b\", \"message\": \"Café\", \"arrives\": 3}\n";
    let history = "{\"process\": 0, \"type\": \"invoke\", \"f\": \"write\", \"value\": \"é\"}\n\
                   {\"process\": 0, \"type\": \"ok\", \"f\": \"write\", \"value\": \"é\"}\n\
                   {\"process\": 0, \"type\": \"invoke\", \"f\": \"read\"}\n\
                   {\"process\": 0, \"type\": \"ok\", \"f\": \"read\", \"value\": \"é\"}\n";
    let (_, swept, _) = with_file(&["sweep", "--vary", "seed=1,2", "--lines"], "swept.json", RUN);
    let (_, found, _) = with_file(&["find", "--schedules", "2"], "found.json", RUN);
    for (args, name, text, wanted) in [
        (&["unlink"][..], "saved.json", RUN.to_owned(), "Café"),
        (&["verify"], "saved.json", RUN.to_owned(), "ok saved.json"),
        (&["verify"], "saved.md", format!("# Café\n\n```quorate\n{RUN}```\n"), "ok saved.md:3"),
        (&["run"], "saved.jsonl", recording.to_owned(), "S1 → S2 Café"),
        (&["check"], "saved.jsonl", history.to_owned(), "\"verdict\":\"linearizable\""),
        (
            &["quorum"],
            "saved.jsonl",
            "{\"expr\": \"a\"}\n{\"expr\": \"é*b\"}\n".to_owned(),
            "\"nodes\":[\"é\",\"b\"]",
        ),
        (&["sweep", "--csv", "--merge"], "saved.jsonl", swept, "\n2,1,"),
        (&["find", "--merge"], "saved.jsonl", found, "\"tried\":2"),
        (&["grade", LESSON], "saved.csv", format!("name,link\nMüller,{}\n", answers()[0]), "✓·· Müller\n"),
    ] {
        for (way, bytes) in saved(&text).into_iter().enumerate() {
            let (code, out, errors) = with_file(args, name, bytes);
            assert!(code == 0 && out.contains(wanted), "{args:?}, way {way}: {out}{errors}");
        }
    }
}

#[test]
fn names_are_read_as_excel_saves_them_and_the_guess_is_named() {
    use encoding_rs::{BIG5, GBK, SHIFT_JIS, WINDOWS_1250, WINDOWS_1251, WINDOWS_1252};
    let [link, _] = answers();
    for (encoding, langs, names) in [
        (WINDOWS_1250, &["en"][..], &["Łukasz Wiśniewski", "Małgorzata Dąbrowska", "Paweł Żak"][..]),
        (SHIFT_JIS, &["en"], &["山田太郎", "佐藤さくら", "高橋健"]),
        (BIG5, &["en"], &["陳怡君", "林志明", "黃淑芬"]),
        (GBK, &["en", "zh"], &["张三", "王喆", "欧阳娜娜"]),
        (GBK, &["zh"], &["李四"]),
        (WINDOWS_1251, &["en"], &["Иван Петров", "Мария Смирнова"]),
        (WINDOWS_1252, &["en", "zh"], &["Müller", "Søren", "José Conceição", "François"]),
    ] {
        let list: String = names.iter().map(|name| format!("{name};{link}\r\n")).collect();
        let marks: String = names.iter().map(|name| format!("✓·· {name}\n")).collect();
        for lang in langs {
            let bytes = encoding.encode(&format!("name;link\r\n{list}")).0.into_owned();
            let (code, out, errors) = with_file(&["grade", "--lang", lang, LESSON], "excel.csv", bytes);
            assert_eq!((code, out.as_str()), (0, marks.as_str()), "{lang}");
            assert!(errors.contains(encoding.name()) && errors.lines().count() == 1, "{errors}");
        }
    }
    let marked = format!("\u{feff}Żak,{link}").encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>();
    assert_eq!(
        with_file(&["grade", LESSON], "excel.csv", marked),
        (0, "✓·· Żak\n".to_owned(), String::new())
    );
}

#[test]
fn a_file_that_cannot_be_decoded_is_refused() {
    for (bytes, cause) in [
        (RUN.encode_utf16().flat_map(u16::to_le_bytes).collect(), "UTF-16 without a byte order mark"),
        ("{}".encode_utf16().flat_map(u16::to_be_bytes).collect(), "UTF-16 without a byte order mark"),
        (b"\xef\xbb\xbfM\xfcller".to_vec(), "a mix of encodings"),
    ] {
        for command in [&["run"][..], &["check"], &["grade", LESSON]] {
            let (code, _, errors) = with_file(command, "undecodable.txt", &bytes);
            assert!(code == 2 && errors.contains(cause) && errors.lines().count() == 1, "{errors}");
        }
    }
}

#[test]
fn the_size_limit_applies_to_the_text_whatever_its_encoding() {
    let most = quorate::scenario::DOCUMENT_MAX;
    for (length, code) in [(most, 0), (most + 1, 2), (3 * most, 2)] {
        let text = format!("\u{feff}{}", RUN.replace('é', "e") + &" ".repeat(length + 1 - RUN.len()));
        for bytes in [text.encode_utf16().flat_map(u16::to_le_bytes).collect(), text.into_bytes()] {
            let (found, _, errors) = with_file(&["verify"], "padded.json", bytes);
            assert_eq!((found, errors.contains("at most 256 KB")), (code, code == 2), "{length}: {errors}");
        }
    }
}

#[test]
fn a_refusal_names_its_cause() {
    for (text, cause) in [
        (RUN.replace("1,", "1"), "a missing comma"),
        (RUN.replace("1,", "1, /* always"), "an unclosed comment"),
        (RUN.replace("\"raft\"", "“raft”"), "smart quotes"),
        ("version: 1\nprotocol: raft\n".to_owned(), "YAML"),
    ] {
        let page = format!("```quorate\n{text}```\n");
        for (command, name, text) in [
            ("run", "slip.json", &text),
            ("verify", "slip.json", &text),
            ("quorum", "slip.json", &text),
            ("verify", "slip.md", &page),
        ] {
            let (code, _, errors) = with_file(&[command], name, text);
            assert!(
                code == 2 && errors.contains(cause) && errors.lines().count() == 1,
                "{command} {name}: {errors}"
            );
        }
        let wrong = quorate::ask::scenario(&text).expect_err("a slip");
        assert!(wrong.sentence.contains(cause), "{wrong:?}");
    }
    let (code, _, errors) = with_file(&["grade", LESSON], "class.xlsx", b"PK\x03\x04\x14\0");
    assert!(code == 2 && errors.contains("this file is a workbook") && errors.contains("as CSV"), "{errors}");
    assert!(quorate::ask::scenario(&format!("\u{feff}{RUN}")).is_ok());
}

#[test]
fn quorum_reads_indented_objects_and_refuses_unknown_fields() {
    let text = "{\n  \"threshold\": {\"n\": 3, \"r\": 4, \"w\": 2}\n}\n\n{\n  \"spec\":\n  {\"majority\": {\"n\": 3}}\n\"n\": 3}\n\
                {\"spec\": {\"expr\": \"reads=a*b writes=Dual\"}}\n{\"majority\": {\"n\": 3}, \"zones\": 2}\n";
    let (code, out, errors) = with_file(&["quorum"], "indented.json", text);
    let valid: Vec<bool> = out.lines().map(|line| line.contains("\"valid\":true")).collect();
    assert_eq!((code, valid), (2, vec![false, true]), "{out}");
    assert_eq!(
        errors,
        "quorate: indented.json:5: line: expected a JSON object, found a missing comma at line 4 column 1.\n\
         quorate: indented.json:10: zones: expected only a system, `id`, `title`, `nodes`, `node_params` and \
         `strategy`, found this unknown field.\n"
    );
    assert!(quorate::ask::quorum("\u{feff}{\"majority\": {\"n\": \"3\"}, /* typed */}").is_ok());
    let typed = "// Two systems\n{\"majority\": {\"n\": 3},}\n{\"majority\": {\"n\": 5}} // larger\n";
    let (code, out, errors) = with_file(&["quorum"], "typed.json", typed);
    assert_eq!((code, out.lines().count()), (0, 2), "{errors}");
}

#[test]
fn a_class_list_is_read_as_it_is_exported() {
    for list in [
        "Ann,<1>,<2>\nBo,<1>\n",
        "Name,Goal 1,Comment,Goal 2\nAnn,<1>,was hard,<2>\nBo,<1>,gave up,\n",
        "Name,Link\nAnn,goal 1: <1> goal 2: <2>\nBo,<1>\n",
        "Ann,<1> and <2>.\nBo,my answer: (<1>)\n",
        "Ann: <1>\nAnn <<2>>\nBo，<1>。\n",
        "name;link\r\nAnn;<1>\r\n;\r\nAnn;<2>\r\nBo;<1>\r\n",
        "sep=;\nWeek 3;;\n;;\nStudent;Link;Comment\nAnn;<1>;late, sorry\nAnn;<2>;\nBo;<1>;see https://example.org/\n",
        "Timestamp,Who are you?,Your run\n9:00,Ann,<1>\n9:05,Ann,<2>\n9:06,Bo,<1>\n",
        "Name,Link,Student feedback\nAnn,\"<1>\n<2>\",Fun\nBo,<1>,\n",
        ",Name,Link\n0,Ann,<1> <2>\n1,Bo,<1>\n",
        "Name,Email,Link\nAnn,a@x.org,<1>\nBo,b@x.org,<1>\nAnn,a@x.org,<1> <2>\n",
        "link\tname\n<1>\tAnn\n<2>\tAnn\n<1>\tBo\n",
        "<1>,Ann\n<2>,Ann\n<1>,Bo\n",
        "2026-03-01 9:00,Ann,<1>,\n2026-03-01 9:05,Ann,<2>,\n2026-03-01 9:06,Bo,<1>,\n",
        "Timestamp,Email Address,Your name,Goal 1,Goal 2,Comment\n\
         3/1/2026 9:00,ann@example.org,Ann,<1>,,\"hard,\nreally\"\n\
         3/1/2026 9:05,Ann@example.org,ann,,<2>,\n3/1/2026 9:06,bo@example.org,Bo,<1>,,\n",
        "ID,Start time,Email,Name,Your name,Paste your link\n1,9:00,anonymous,,Ann,<1>\n2,9:05,anonymous,,Ann,\"<2>\n\"\n\
         3,9:06,anonymous,,Bo,<1>\n",
        "Name,Link,Comment\nAnn,<1> <2>,the second is <2>\nBo,<1>,\n",
        "Name,Link 1,Paste link 2 and explain it\nAnn,<1>,more weight: <2>\nBo,<1>,\n",
        // Google Forms, a Moodle assignment, a Moodle quiz and a Canvas quiz.
        "Timestamp,Name,Class,Goal 1,Goal 2,How hard was it?,Anything else?\n\
         9:00,Ann,Monday,<1>,<2>,Easy,I would like more of these\n9:05,Bo,Friday,<1>,,Hard,Thanks\n",
        "Identifier,Full name,Email address,Status,Grade,Grade can be changed,Last modified (submission),\
         Online text,Feedback comments\n\
         Participant 71,Ann,a@x.org,Submitted for grading,,Yes,\"Monday, 2 March 2026, 9:00 AM\",Mine: <1> <2>,\n\
         Participant 72,Bo,b@x.org,Submitted for grading,,Yes,\"Monday, 2 March 2026, 9:05 AM\",<1>,\n",
        "First name,Email address,State,Started on,Duration,Grade/10.00,Response 1,Response 2\n\
         Ann,a@x.org,Finished,2 March 2026 9:00 AM,5 mins,Not yet graded,<1>,<2>\n\
         Bo,b@x.org,Finished,2 March 2026 9:05 AM,9 mins,Not yet graded,<1>,-\n",
        "name,id,section,submitted,attempt,11: Goal 1,12: Goal 2,n correct,score\n\
         Ann,71,Evening,2026-03-02 09:00:00 UTC,1,<1>,<2>,0,0.0\nBo,72,Evening,2026-03-02 09:05:00 UTC,1,<1>,,0,0.0\n",
        "序号,提交时间,学号,1、你的姓名,2、答案链接\n1,9:00,2601,Ann,<1>\n2,9:05,2601,Ann,<2>\n3,9:06,2602,Bo,<1>\n",
    ] {
        let (code, marks, errors) = graded("exported.csv", list);
        assert_eq!((code, marks.as_str()), (0, "✓✓· Ann\n✓·· Bo\n"), "{list}");
        let is_merged_by_name = list.matches("Ann").count() > 1 && !list.contains(['@', '学']);
        let notes = [
            (list.contains("Week 3"), "“Week 3”, was read as a title"),
            (is_merged_by_name, ": Ann: lines "),
        ];
        let notes: Vec<&str> =
            notes.into_iter().filter_map(|(is_due, note)| is_due.then_some(note)).collect();
        assert!(errors.lines().count() == notes.len(), "{list}{errors}");
        assert!(notes.iter().all(|note| errors.contains(note)), "{list}{errors}");
    }
}

#[test]
fn verify_finds_bare_links_and_blocks_in_lists_of_components() {
    let listed = "<Tabs>\n  <TabItem>\n    - ```quorate\n      raft/none\n      ```\n  </TabItem>\n</Tabs>\n";
    for (name, page) in
        [("bare.md", "See https://example.org/#scenario=raft/none.\n"), ("listed.mdx", listed)]
    {
        let (code, _, said) = with_file(&["verify"], name, page);
        assert!(code == 2 && said.contains("raft/none"), "{said}");
        assert_eq!(with_file(&["verify"], name, page.replace("none", "cap")).0, 0);
    }
}

#[test]
fn a_history_whose_values_are_ambiguous_is_refused() {
    let unquoted = "0\t:invoke\t:write\thello world\n0\t:ok\t:write\thello world\n";
    let keyless = "{:process 0 :type :invoke :f :cas :value [1 [5 6]]}\n{:process 1 :type :invoke :f :read :value nil}\n";
    for (history, cause) in [(unquoted, "an unquoted string"), (keyless, "a key and a value")] {
        let (code, _, said) = with_file(&["check"], "ambiguous.txt", history);
        assert!(code == 2 && said.contains(cause), "{said}");
    }
}

#[test]
fn a_sweep_counts_the_runs_that_leave_a_node_behind() {
    let document = r#"{"version": 1, "protocol": "raft", "nodes": 3, "duration": 5000,
        "faults": [{"partition": [["S3"]], "from": 0}]}"#;
    let table =
        with_file(&["sweep", "--csv", "--vary", "weights=[1,1,1],[2,1,1]"], "behind.json", document).1;
    let last: Vec<_> = table.lines().filter_map(|row| row.rsplit(',').next()).collect();
    assert_eq!(last, ["left behind", "1", "1"], "{table}");
    assert!(with_file(&["sweep", "--lines"], "behind.json", document).1.contains(r#""behind":["S3"]"#));
}

#[test]
fn students_are_graded_apart_in_adjacent_lists_and_beside_a_quiz_name() {
    for list in [
        "Name,Link,Name,Link\nAnn,<1>,Bo,<2>\n",
        "Student A;Run;;Student B;Run\nAnn;<1>;;;\n;;;Bo;<2>\n",
        "Link 1,Name 1,Link 2,Name 2\n<1>,Ann,<2>,Bo\n",
        "学号,姓名,链接,学号,姓名,链接\n1,Ann,<1>,2,Bo,<2>\n",
        "Quiz name,FullName,Link\nWeek 3,Ann,<1>\nWeek 3,Bo,<2>\n",
        "exam_id,exam_name,StudentName,Link\n7,Week 3,Ann,<1>\n7,Week 3,Bo,<2>\n",
    ] {
        assert_eq!(graded("apart.csv", list), (0, "✓·· Ann\n·✓· Bo\n".to_owned(), String::new()), "{list}");
    }
}

#[test]
fn rows_that_may_be_two_students_are_graded_separately_and_get_no_verdict() {
    for (list, marks) in [
        ("Wei,<1>\nBo,<1>\nWei,<2>\n", "✓·· Wei\n✓·· Bo\n·✓· Wei\n"),
        ("Wei,<1>\nWei,<1>\n", "✓·· Wei\n✓·· Wei\n"),
        ("Wei,<1> <2>\nWei,<2>\n", "✓✓· Wei\n·✓· Wei\n"),
        ("Wei,<1>\nWei,\n", "✓·· Wei\n??? Wei\n"),
        ("Name,Class,Link\nWei,A,<1>\nWei,B,<2>\n", "✓·· Wei\n·✓· Wei\n"),
        ("Lab name,Who,Link\nRaft,Ann,<1>\nRaft,Bo,<2>\n", "✓·· Raft\n·✓· Raft\n"),
        ("Email,Who,Link\nt@x,Ann,<1>\nt@x,Bo,<2>\n", "✓·· t@x (t@x)\n·✓· t@x (t@x)\n"),
        ("Name,Email,Link\nLi,t@x,<1>\nLi Na,t@x,<2>\n", "✓·· Li\n·✓· Li Na\n"),
        ("Name,Email,Link\nLi,t@x,<1>\nLi,t@x,<2>\nBo,t@x,<1>\n", "✓·· Li (t@x)\n·✓· Li (t@x)\n✓·· Bo\n"),
    ] {
        let (code, out, errors) = graded("namesakes.csv", list);
        assert_eq!((code, out.as_str()), (2, marks), "{list}");
        assert!(errors.contains("may be the same student, but was graded separately"), "{list}{errors}");
    }
}

#[test]
fn a_second_student_in_a_row_is_named_and_gives_nobody_a_point() {
    for (list, marks) in [
        ("Ann,<1>,Bo,<2>\n", "??? Ann\n"),
        ("Ann: <1> Bo: <2>\n", "??? Ann\n"),
        ("Ann,Bo,<1>,<2>\n", "??? Ann, Bo\n"),
        ("Ann,,Bo,<2>\n", "??? Ann, Bo\n"),
        ("Ann,Bo: <2>\n", "??? Ann\n"),
        ("<1>,Bo,<2>\n", "??? Bo\n"),
        ("Ann,absent,Bo,<2>\nCy,<1>\n", "??? Ann, absent, Bo\n✓·· Cy\n"),
        ("Name,Link\nAnn,,Bo,<2>\n", "??? Ann, Bo\n"),
        ("Name 1,Name 2,Link\nAnn,Bo,<1>\n", "??? Ann\n"),
        ("Name 1,Name 2,Link 1,Link 2\nAnn,Bo,<1>,\n", "??? Ann\n"),
        ("Name,Partner,Link,Partner link\nAnn,Bo,<1>,<2>\n", "??? Ann\n"),
        ("Name,Link,Bo (partner)\nAnn,<1>,<2>\n", "??? Ann\n"),
        ("Name,Link,Partner,Link\nAnn,<1>,Bo,<2>\n", "??? Ann\n"),
        ("Name,Link,Partner,Link\nCy,<1>,,\nAnn,,Bo,<2>\n", "✓·· Cy\n??? Ann\n"),
        ("name,co-author,link,link 2\nAnn,Bo,<1>,<2>\n", "??? Ann\n"),
        ("Name,Link,Who helped?\nAnn,<1> <2>,Bo\n", "??? Ann\n"),
        ("Name,Ann,Bo\nLink,<1>,<2>\n", "??? Link\n"),
        // The only link follows the first name.
        ("Ann,<1>,Bo,\nCy,<2>,Di,\n", "✓·· Ann\n·✓· Cy\n"),
        ("Ann <1> Bo\n", "✓·· Ann\n"),
        ("Name,Link\nAnn,<1>,Bo\n", "✓·· Ann\n"),
        ("Name,Link,,\nAnn,<1>,,Bo\n", "✓·· Ann\n"),
        ("Name,Link,Student,Link\nAnn,<1>,Bo,\n", "✓·· Ann\n"),
        ("Name,Link,Friend,Their link\nAnn,<1>,Bo,\n", "✓·· Ann\n"),
        ("Name,Link,Name\nAnn,<1>,Bo\n", "✓·· Ann\n"),
        ("Username,Link,Username\nAnn,<1>,Bo\n", "✓·· Ann\n"),
        ("Name,Link,Group members\nAnn,<1>,Bo\n", "✓·· Ann\n"),
    ] {
        let (code, out, errors) = graded("pairs.csv", list);
        assert_eq!((code, out.as_str()), (2, marks), "{list}");
        let names_bo = |line: &str| line.contains("“Bo") && line.contains("may be another student");
        assert!(errors.lines().any(names_bo), "{list}{errors}");
    }
}

#[test]
fn a_link_in_a_comment_is_reported_and_gives_nobody_a_point() {
    for (list, marks) in [
        ("name,link,comment\nAnn,<1>,Bo asked me to hand in hers: <2>\n", "✓·· Ann\n"),
        ("name,link,comment\nAnn,<1>,this is from Bo,<2>\n", "✓·· Ann\n"),
        ("name,link,comment\nDoe, Jo,<1>,<2>\n", "✓·· Doe, Jo\n"),
        ("name,notes,run\nAnn,<2>,<1>\n", "✓·· Ann\n"),
        ("name,link,Submission comments\nAnn,,<2>\n", "??? Ann\n"),
    ] {
        let (code, out, errors) = graded("comments.csv", list);
        assert_eq!((code, out.as_str()), (2, marks), "{list}");
        assert!(errors.contains("a link in a comment was not graded"), "{list}{errors}");
    }
}

#[test]
fn a_student_above_the_header_is_not_a_title() {
    for (list, marks) in [
        ("Zed,absent\nYan,link\nAnn,<1>\n", "??? Zed\n??? Yan\n✓·· Ann\n"),
        ("Week 3,\nZed,late\nname,link\nAnn,<1>\n", "??? Zed\n✓·· Ann\n"),
    ] {
        let (code, out, errors) = graded("above.csv", list);
        assert_eq!((code, out.as_str()), (2, marks), "{list}{errors}");
    }
}

#[test]
fn a_failed_script_is_graded_with_the_names_of_the_failed_checks() {
    let list = "Ann,#scenario=script/register\n";
    let checks = [
        "Every type of request receives a reply",
        "A write survives a crash",
        "Compare-and-set checks the current value",
        "Search with random faults and timings",
    ];
    let (summary, all) = (format!("“{}” and 1 more", checks[..3].join("”, “")), checks.join("; "));
    let grade =
        |format: &[&str]| with_file(&[&["grade", "script/register"], format].concat(), "code.csv", list);
    assert_eq!(grade(&[]), (0, format!("· Ann: failed {summary}\n"), String::new()));
    assert_eq!(grade(&["--csv"]), (0, "\"Ann\",0\n".to_owned(), format!("quorate: Ann: failed {summary}\n")));
    let table = grade(&["--table"]).1;
    assert!(table.ends_with(&format!(",problems,failed checks\nAnn,,,0,0,,,\"{all}\"\n")), "{table}");
}

#[test]
fn code_that_another_student_signed_is_reported() {
    let work =
        quorate::course::EXERCISES[0].solution(quorate::model::Lang::En).handed_out(false).signed("Ann");
    let list = format!("Bob,{}\n", to_link(&work, None));
    let grade = |format: &[&str]| {
        with_file(&[&["grade", "script/register"], format].concat(), "copied.csv", list.as_str())
    };
    let remark = "Bob (submitted as “Ann”)\n";
    assert_eq!(grade(&[]), (0, format!("✓ {remark}"), String::new()));
    assert_eq!(grade(&["--csv"]), (0, "\"Bob\",1\n".to_owned(), format!("quorate: {remark}")));
}

#[test]
fn people_are_neither_merged_nor_lost() {
    for (list, marks) in [
        ("name,email,link\nWei,a@x.org,<1>\nWei,b@x.org,<2>\n", "✓·· Wei (a@x.org)\n·✓· Wei (b@x.org)\n"),
        ("Name,Student ID,Link\nAnn,n/a,<1>\nBen,n/a,<2>\n", "✓·· Ann\n·✓· Ben\n"),
        ("First name,Last name,Link\nJo,Doe,<1>\nJo,Roe,<2>\n", "✓·· Jo, Doe\n·✓· Jo, Roe\n"),
        ("name,link\nDoe, Jo,<1>\nDoe, Al,<2>\n", "✓·· Doe, Jo\n·✓· Doe, Al\n"),
        ("Doe, Jo;<1>\nDoe, Al;<2>\n", "✓·· Doe, Jo\n·✓· Doe, Al\n"),
        ("name,id,link\nLi,0,\nLi Na,0,<1>\nLi Wei,0,<2>\n", "??? Li\n✓·· Li Na\n·✓· Li Wei\n"),
        ("name,email,link\n,t@x.org,\nAnn,t@x.org,<1>\nBen,t@x.org,<2>\n", "??? t@x.org\n✓·· Ann\n·✓· Ben\n"),
        ("2,<1>\n<2>\n", "✓·· 2\n·✓· #2\n"),
        ("#2,<1>\n<2>\n", "✓·· #2\n·✓· ##2\n"),
        ("student id,link\n0,<1>\n1,<2>\n2,<2>\n", "✓·· 0\n·✓· 1\n·✓· 2\n"),
        ("student id,link\n0,<1>\n7,<2>\n", "✓·· 0\n·✓· 7\n"),
        ("student id,link\n00,<1>\n01,<1>\n00,<2>\n", "✓·· #2\n✓·· 01\n·✓· #4\n"),
        ("name,id,link\nAnn,1,<1>\nBen,0,<1>\n,0,<2>\n", "✓·· Ann\n✓·· Ben\n·✓· #4\n"),
        (
            "name,email,id,link\nAnn,a@x.org,1,<1>\nLi,b@x.org,0,<1>\nLi,c@x.org,0,<2>\n",
            "✓·· Ann\n✓·· Li (b@x.org)\n·✓· Li (c@x.org)\n",
        ),
        ("name,email,id,link\nBen,b@x.org,0,<1>\nBen,b@x.org,,<2>\n", "✓✓· Ben\n"),
        ("student id,link\n0,<1>\n0,<2>\n2,<2>\n", "✓·· #2\n·✓· #3\n·✓· 2\n"),
        ("name,id,link\n,n/a,<1>\nAnn,2,<2>\n", "✓·· #2\n·✓· Ann\n"),
        (
            "Ann,https://example.org/ann\nexample.org/#scenario=primary-backup/split-brain\n",
            "??? Ann\n··· 2\n",
        ),
        ("Cy,\nDi,sent by email\nAnn,<1>\n", "??? Cy\n??? Di\n✓·· Ann\n"),
        ("Cy,,student is ill\nAnn,<1>\n", "??? Cy\n✓·· Ann\n"),
        ("Cy,I have lost my link\nAnn,<1>\nDi\nEd,,late\n", "??? Cy\n✓·· Ann\n??? Di\n??? Ed\n"),
    ] {
        assert_eq!(graded("people.csv", list).1, marks, "{list}");
    }
    for (list, told) in [
        ("Ann,<1>\n\n\"Bo,<1>\nCy,<2>\n", "people.csv:3: missing closing quotation mark."),
        ("Ann,\"<1>\nBo,\"<2>\n", "people.csv:1: missing closing quotation mark."),
        ("name,link\n", "people.csv: the list contains no students."),
    ] {
        assert_eq!(graded("people.csv", list), (2, String::new(), format!("quorate: {told}\n")));
    }
}

#[test]
fn answers_to_the_lesson_of_an_earlier_release_are_graded_by_its_goals() {
    let mut lessons = include_str!("../released/3aeb9aff/lessons.jsonl").lines().flat_map(from_json);
    let edition = lessons.find(|lesson| lesson.id == LESSON).expect("an edition");
    let (_, goal) = edition.goals().nth(1).expect("a goal");
    let link = to_link(&edition.solved(goal).expect("a scenario"), None);
    let (code, marks, errors) = graded("earlier.csv", &format!("Ann,{link}\n"));
    assert!(code == 0 && marks == "·✓· Ann\n" && errors.contains("an earlier release"), "{marks}{errors}");
    assert_eq!(graded("earlier.csv", &format!("Ann,{link}\nBo,<1>\n")).1, "??? Ann\n✓·· Bo\n");
}

#[test]
fn a_wrapped_link_is_joined_at_any_width() {
    let [one, _] = answers();
    for (width, gap) in (60..80).zip(["\n", "\r\n", "\n> ", " "].into_iter().cycle()) {
        let pieces: Vec<&str> =
            one.as_bytes().chunks(width).map(|piece| str::from_utf8(piece).expect("ASCII")).collect();
        let list = format!("Ann,{}\nCy\n", pieces.join(gap));
        let line = list.lines().count();
        let told = format!("quorate: wrapped.csv:{line}: Cy: the link is missing.\n");
        assert_eq!(graded("wrapped.csv", &list), (2, "✓·· Ann\n??? Cy\n".to_owned(), told), "{list}");
    }
}

#[test]
fn the_full_table_is_the_one_that_the_page_saves() {
    let whole = find(LESSON).expect("a lesson");
    let mut quiz = quorate::scenario::Scenario { id: String::new(), ..whole.clone() };
    quiz.story.truncate(whole.goals().next().expect("a goal").0);
    for (lesson, goals) in [(whole, 3), (&quiz, 0)] {
        let copy = lesson.handed_out(false).signed("Ann");
        let mut work = quorate::class::StudentWork::new(&copy);
        for (beat, question) in lesson.questions() {
            work.answer(beat, question.answers.iter().position(|(_, is_right)| *is_right));
        }
        let (link, list) = (to_link(lesson, None), format!("Ann,{}\n", work.link(&copy)));
        let grading = quorate::class::Grading::new(lesson.clone(), "table.csv", &list).expect("a list");
        let grades = grading.with_lesson_inference().finish();
        assert_eq!((grades.points(&grades.people[0]), lesson.goals().count()), (Some(1), goals));
        let saved = grades.csv(quorate::model::Lang::En).replace("\r\n", "\n");
        assert_eq!(with_file(&["grade", &link, "--table"], "table.csv", &list), (0, saved, String::new()));
        assert!(with_file(&["grade", &link, "--csv"], "table.csv", &list).2.contains("--table"));
    }
}

#[test]
fn text_stays_text_in_a_table_and_in_a_terminal() {
    let list = format!("=1+1,{0}\n-2,{0}\n\"A\u{1b}[2J\nB\",{0}\n\u{202e}C,\u{7}\n", answers()[0]);
    let (_, table, errors) = with_file(&["grade", LESSON, "--csv"], "names.csv", list);
    assert_eq!(table, "\"'=1+1\",1,0,0\n\"'-2\",1,0,0\n\"A\\u001b[2J B\",1,0,0\n\"\\u202eC\",,,\n");
    assert_eq!(errors, "quorate: names.csv:5: \\u202eC: “\\u0007” is not a link to a scenario.\n");
    let recording = r#"{"recording": 1, "system": "Toy", "nodes": ["a", "b"]}
{"at": 1, "type": "send", "from": "a", "to": "b", "message": "=Put(1, 2)", "arrives": 3}"#;
    let (_, table, _) = with_file(&["run", "--format", "csv"], "names.jsonl", recording);
    assert!(table.contains(",send,S1,S2,\"'=Put(1, 2)\",\""), "{table}");
}

#[test]
fn a_document_is_read_in_its_fence_with_capitals_and_a_decimal_version() {
    let plain = with_file(&["unlink"], "plain.json", RUN);
    let loose = RUN.replace("raft", "RAFT").replace(": 1,", ": 1.0,");
    let answer =
        format!("Sure: see #1.\n\n```json\n{RUN}```\n\nRun it:\n\n```sh\nquorate run my.json\n```\n");
    let [one, decimal] = [": \"1\",", ": \"1.0\","].map(|version| RUN.replace(": 1,", version));
    let fenced = [format!("```json\n{loose}```\n"), format!("\n~~~~\r\n{RUN}~~~~"), format!("```\n{RUN}")];
    for text in fenced.into_iter().chain([answer.clone(), one, decimal]) {
        assert_eq!(with_file(&["unlink"], "fenced.json", &text), plain, "{text}");
        assert_eq!(quorate::ask::scenario(&text).ok(), from_json(RUN).ok());
    }
    let (code, _, errors) = with_file(&["verify"], "fenced.json", "```json\n{\"version\": 1\n\"a\"}\n```");
    assert!(code == 2 && errors.contains("fenced.json:3:1") && errors.contains("missing comma"), "{errors}");
    let (code, _, errors) = with_file(&["unlink"], "fenced.json", answer.repeat(2));
    assert!(code == 2 && errors.contains("a second document at line 18, column 1"), "{errors}");
    let cluster = "```json\n{\"version\": 1.0, \"system\": \"Etcd\", \"nodes\": [{\"name\": \"a\"}]}\n```\n";
    assert_eq!(with_file(&["survive"], "cluster.json", cluster).0, 0);
}

#[test]
fn controls_and_marks_of_direction_reach_no_picture_and_no_terminal() {
    let marks = ['\u{7f}', '\u{85}', '\u{9b}', '\u{61c}', '\u{200f}', '\u{202d}', '\u{2067}'];
    let text = RUN.replace("Café", &String::from_iter(marks.into_iter().flat_map(|mark| ['x', mark])));
    for command in ["render", "unlink"] {
        let (code, output, _) = with_file(&[command], "marks.json", &text);
        assert!(code == 0 && !output.contains(marks), "{command}");
    }
}

#[test]
fn a_refusal_has_a_reason_and_names_its_limit() {
    let cluster = r#""duration": 20, "cluster": {"system": "etcd", "nodes": [{"name": "a"}]}, "title""#;
    assert_eq!(with_file(&["run"], "carrier.json", RUN.replace("\"title\"", cluster)).0, 0);
    for count in ["0", "200000", "99999999999999999999999"] {
        let (range, written) =
            (format!("seed=1..9/{count}"), format!(r#"{{"seed": "1..9/{count}"}}, "seeds": 1"#));
        let sweep = |how| RUN.replace("\"title\"", &format!(r#""sweep": {{"{how}": {written}}}, "title""#));
        for (code, _, errors) in [
            with_file(&["sweep", "--vary", &range], "range.json", RUN),
            with_file(&["sweep"], "range.json", sweep("vary")),
            with_file(&["sweep"], "range.json", sweep("draw")),
        ] {
            assert!(
                code == 2 && errors.contains(&format!("1 to 100000 values, but got {count}")),
                "{errors}"
            );
        }
    }
    assert!(with_file(&["run"], "deep.json", "[".repeat(200)).2.contains("more than 127 levels of nesting"));
}

#[test]
fn a_run_with_claims_fails_for_each_violation_that_no_claim_expects() {
    let flawed = find("raft/two-leaders").expect("a scenario");
    let bare = quorate::scenario::Scenario { claims: Vec::new(), story: Vec::new(), ..flawed.clone() };
    let bare = quorate::scenario::to_json(&bare);
    let (code, _, errors) = with_file(&["run"], "violated.json", &bare);
    assert!(code == 0 && errors.contains("violated.json: Election Safety is violated at "), "{errors}");
    let (code, output, _) = with_file(&["verify"], "violated.json", &bare);
    assert!(code == 0 && output.starts_with("violated.json: nothing was claimed, but "), "{output}");
    for (claims, unexpected) in [
        (r#"{"role": "leader"}"#, &["election-safety", "log-matching", "state-machine-safety"][..]),
        (r#"{"violated": "election-safety"}, {"violated": "state-machine-safety"}"#, &["log-matching"]),
        (r#"{"violated": "anything", "by": 250}"#, &["log-matching", "state-machine-safety"]),
        (r#"{"violated": "anything"}"#, &[]),
    ] {
        let claimed = bare.replacen('{', &format!(r#"{{"claims": [{claims}], "#), 1);
        let (code, output, errors) = with_file(&["verify"], "violated.json", claimed);
        let broken = output.lines().filter(|line| line.starts_with("broken violated.json:1: ")).count();
        assert_eq!(
            (code, broken, errors.as_str()),
            (i32::from(broken > 0), unexpected.len(), ""),
            "{output}"
        );
        assert!(unexpected.iter().all(|property| output.contains(property)), "{output}");
        assert_eq!(output.starts_with("ok "), unexpected.is_empty(), "{output}");
    }
}

#[test]
fn a_run_that_reaches_a_limit_names_it_and_has_no_verdict() {
    let flood = |start: u32| {
        let clients = vec![format!(r#"{{"window": 1000, "start": {start}}}"#); 32].join(", ");
        format!(r#"{{"version": 1, "protocol": "raft", "clients": [{clients}], "claims": ["clean"]}}"#)
    };
    for (start, can_end_earlier) in [(0, false), (50, true)] {
        let (code, _, errors) = with_file(&["run", "--digest"], "flood.json", flood(start));
        assert!(code == 2 && errors.contains("were pending at once"), "{errors}");
        assert_eq!(errors.contains("--until"), can_end_earlier, "{errors}");
    }
    assert_eq!(with_file(&["run", "--digest", "--until", "40"], "flood.json", flood(50)).0, 0);
    let (code, _, errors) = with_file(&["render", "--at", "900"], "flood.json", flood(0));
    assert!(code == 2 && errors.contains("were pending at once"), "{errors}");
    let (code, output, _) = with_file(&["verify"], "flood.json", flood(0));
    assert!(code == 2 && output.lines().all(|line| line.starts_with("no verdict ")), "{output}");
    assert!(output.contains("inconclusive: the run stopped at ") && output.contains("pending"), "{output}");
}

#[test]
fn a_missed_deadline_with_manual_timers_has_no_verdict_unless_a_claim_counts_it() {
    let run = |claim| {
        format!(
            r#"{{"version": 1, "protocol": "raft", "timers": "by-hand", "duration": 9000, "claims": [{claim}]}}"#
        )
    };
    let (code, output, _) = with_file(&["verify"], "manual.json", run(r#""clean""#));
    assert!(code == 2 && output.starts_with("no verdict manual.json: Not checked: "), "{output}");
    assert_eq!(with_file(&["verify"], "manual.json", run(r#"{"stuck": "anything"}"#)).0, 0);
}

#[test]
fn a_script_that_stops_ends_run_with_2_and_one_that_serves_nobody_fails_its_test() {
    let (code, _, errors) =
        with_file(&["run", "--digest"], "throws.js", "export function start(node) { node.no(); }");
    assert!(code == 2 && errors.contains("TypeError"), "{errors}");
    for script in [
        "export function start() {}",
        "export function request(node, id) { node.reply(id, { refused: true }); }",
    ] {
        assert_eq!(with_file(&["run", "--digest"], "silent.js", script).0, 0);
        let (code, output, _) = with_file(&["test", "--json"], "silent.js", script);
        let report: serde_json::Value = serde_json::from_str(&output).expect("JSON");
        assert_eq!((code, &report["judgement"]), (1, &"failed".into()), "{output}");
        assert!(output.contains("The cluster is stuck"), "{output}");
    }
    let forgetful = r#"export function request(node, id, op) { node.reply(id, op.f === "write" ? {} : { refused: true }); }"#;
    let (code, output, _) = with_file(&["test"], "forgetful.js", forgetful);
    assert!(code == 2 && output.contains("no read succeeded"), "{output}");
}

#[test]
fn a_figure_file_has_no_raw_control_characters() {
    let run =
        r#"{"version": 1, "protocol": "raft", "nodes": 1, "duration": 100, "title": "a\u009b2J\u202eb"}"#;
    let (code, output, _) = with_file(&["render", "--html", "--vary", "none"], "controls.json", run);
    assert!(code == 0 && output.contains(r"a\u009b2J\u202eb") && !output.contains(['\u{9b}', '\u{202e}']));
}

#[test]
fn an_error_of_a_script_fails_verify_unless_a_claim_expects_it() {
    for (code, error) in [
        ("export function start(node) {", "SyntaxError"),
        ("export function start() { null.x; }", "TypeError"),
    ] {
        let run = |claims| {
            format!(r#"{{"version": 1, "protocol": "Script", "claims": [{claims}], "script": "{code}"}}"#)
        };
        let (code, output, _) = with_file(&["verify"], "script.json", run(""));
        assert!(
            code == 1 && output.starts_with("broken script.json:1: `script`") && output.contains(error),
            "{output}"
        );
        assert_eq!(with_file(&["verify"], "script.json", run(r#"{"violated": "anything"}"#)).0, 0);
    }
}

#[test]
fn an_exploration_names_what_it_leaves_out() {
    let explored = |fields: &str| {
        let run = format!(r#"{{"version": 1, "protocol": "pbft", "nodes": 4, "seed": 3{fields}}}"#);
        let (_, output, _) =
            with_file(&["explore", "--requests", "0", "--timeouts", "0"], "explored.json", run);
        serde_json::from_str::<serde_json::Value>(&output).expect("JSON")
    };
    assert_eq!(explored("")["left_out"], serde_json::json!([]));
    let result = explored(r#", "liars": [{"twin": "S2"}], "faults": [{"crash": "S3", "from": 5}]"#);
    assert_eq!(result["left_out"], serde_json::json!(["liars", "faults"]));
    let message = result["message"].as_str().expect("a sentence");
    assert!(
        message.ends_with(
            "scenario: `liars`. To cover the scenario's crashes, raise the bound on crashes to 1."
        )
    );
}

#[test]
fn a_quorum_system_may_stand_in_a_fence() {
    let (code, output, errors) =
        with_file(&["quorum"], "fenced.txt", "```json\n{\"majority\": {\"n\": 3}}\n```\n");
    assert_eq!((code, output.lines().count(), errors.as_str()), (0, 1, ""));
}

#[test]
fn a_cluster_may_stand_in_a_fence_amid_prose() {
    let text = "Try this:\n```json\n{\"version\": \"1.0\", \"system\": \"etcd\", \"nodes\": [{\"name\": \"a\"}]}\n```\nAdd \"b\" later.\n";
    let (code, output, errors) = with_file(&["survive"], "fenced.md", text);
    assert!(code == 0 && output.starts_with("etcd"), "{output}{errors}");
    for before in ["```\n\"options\": {}\n```\n", "Old: {\"system\": \"consul\"}\n"] {
        assert_eq!(with_file(&["survive"], "fenced.md", format!("{before}{text}")).0, 2, "{before}");
    }
}

/// Whether a line has this label and gives a Byzantine node as the reason.
fn is_skipped(text: &str, label: &str) -> bool {
    text.lines().any(|line| line.contains(label) && line.contains("this run has a Byzantine node"))
}

#[test]
fn a_check_that_is_skipped_for_a_liar_is_named() {
    let run = r#"{"version": 1, "protocol": "multi-paxos", "nodes": 3, "duration": 500, "liars": [{"twin": "S3"}]}"#;
    let (code, _, errors) = with_file(&["run"], "skipped.json", run);
    assert!(code == 0 && is_skipped(&errors, "Not checked: "), "{errors}");
    let (code, output, _) = with_file(&["verify"], "skipped.json", run);
    assert!(code == 2 && is_skipped(&output, "no verdict skipped.json: Not checked: "), "{output}");
    let (_, output, _) = with_file(&["compare", "--protocols", "abd"], "skipped.json", run);
    assert!(is_skipped(&output, "abd: Not checked: "), "{output}");
}

#[test]
fn verify_names_what_is_skipped_in_the_run_beside() {
    let run = r#"{"version": 1, "protocol": "pbft", "nodes": 4, "duration": 500, "liars": [{"twin": "S3"}],
        "beside": {"protocol": "multi-paxos"}}"#;
    let (code, output, _) = with_file(&["verify"], "skipped-beside.json", run);
    assert!(code == 2 && is_skipped(&output, "`beside`: Not checked: "), "{output}");
}

#[test]
fn a_cluster_in_which_nothing_has_started_has_no_quorum() {
    for system in ["consul", "mongodb"] {
        let cluster = format!(r#"{{"system": "{system}", "nodes": [{{"name": "a", "started": false}}]}}"#);
        let (_, output, errors) = with_file(&["survive"], "unstarted.json", cluster);
        assert!(output.contains("No voter has started yet"), "{system}: {output}{errors}");
    }
}

#[test]
fn the_run_of_a_row_tells_all_that_is_lost_at_once() {
    let cluster = quorate::survive::Cluster::from_json(
        r#"{"system": "etcd", "nodes": [{"name": "a", "site": "x"}, {"name": "b", "site": "x"}, {"name": "c", "site": "y"}]}"#,
    )
    .expect("a cluster");
    let runs = cluster.survey().rows.into_iter().filter_map(|row| cluster.run(&row.steps, row.leader).ok());
    let told: String =
        runs.map(|run| with_file(&["tell"], "row.json", quorate::scenario::to_json(&run)).1).collect();
    assert!(told.contains("2 nodes go down at the same time.") && told.contains("a crashes."), "{told}");
}

#[test]
fn a_refusal_shows_the_invisible_character_that_it_is_about() {
    for (command, text, shown) in [
        ("run", RUN.replace("raft", "ra\u{202e}ft"), r#"but got "ra\u202eft""#),
        (
            "check",
            "{\"process\": 0, \"type\": \"invoke\u{200f}\", \"f\": \"read\"}".into(),
            r"`invoke\u200f`",
        ),
    ] {
        let (code, _, errors) = with_file(&[command], "invisible.json", text);
        assert!(code == 2 && errors.contains(shown), "{errors}");
    }
}

#[test]
fn json_beside_the_fenced_document_is_refused_with_its_line() {
    let fenced = "```json\n{\"version\": 1, \"protocol\": \"raft\"}\n```\n";
    for part in ["\"faults\": [{\"at\":1}]", "+ \"seed\": 2,", "[\"S1\"]", "faults: [{at: 1}]"] {
        let block = format!("And add:\n```\n{part}\n```\n");
        for (text, line) in [(format!("{fenced}{block}"), 5), (format!("{block}{fenced}"), 2)] {
            let (code, _, errors) = with_file(&["verify"], "more.json", &text);
            assert!(code == 2 && errors.contains(&format!("more.json:{line}:1")), "{text}{errors}");
        }
    }
    let cluster = r#"{"version": 1, "system": "etcd", "nodes": [{"name": "a"}]}"#;
    let (code, _, errors) =
        with_file(&["survive"], "more.txt", format!("```\n{cluster}\n```\nor: {cluster}\n"));
    assert!(code == 2 && errors.contains("a second document"), "{errors}");
}
