//! Ctrl-C during `find`, `sweep` and `grade`.
#![cfg(all(feature = "cli", target_os = "linux"))]

use serde_json::Value;
use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::os::fd::OwnedFd;
use std::os::unix::net::UnixStream;
use std::os::unix::process::ExitStatusExt;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::thread::sleep;
use std::time::Duration;

const PROGRAM: &str = env!("CARGO_BIN_EXE_quorate");
const FIND: &str = "find raft/leader-crash --seconds 600";
const SWEEP: &str = "sweep raft/first-election --seeds 100000";
const POLL: Duration = Duration::from_millis(20);

/// Starts the command, and waits until it catches signals.
fn started(line: &str, stdout: impl Into<Stdio>) -> Child {
    let mut command = Command::new(PROGRAM);
    command.args(line.split(' ')).stdin(Stdio::null()).stdout(stdout).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the command runs");
    loop {
        let status = fs::read_to_string(format!("/proc/{}/status", child.id())).expect("a process");
        let caught = status.lines().find_map(|line| line.strip_prefix("SigCgt:")).expect("a mask");
        // SIGTERM, number 15, is registered last.
        if u64::from_str_radix(caught.trim(), 16).expect("a number") & (1 << 14) != 0 {
            return child;
        }
        assert!(child.try_wait().expect("a status").is_none(), "{line} has ended");
        sleep(POLL);
    }
}

fn press_ctrl_c(child: &Child) {
    let sent = Command::new("sh").args(["-c", &format!("kill -INT {}", child.id())]).status();
    assert!(sent.expect("a shell").success());
}

/// Interrupts the command, checks that it says so, and returns the rest of its output.
fn interrupted(child: Child) -> String {
    press_ctrl_c(&child);
    ended(child)
}

fn ended(child: Child) -> String {
    let output = child.wait_with_output().expect("the command ends");
    let errors = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.signal(), Some(2), "a shell's loop stops only then: {errors}");
    assert!(errors.contains("interrupted") && errors.contains("incomplete"), "{errors}");
    String::from_utf8(output.stdout).expect("UTF-8")
}

/// The exit code of `--merge`.
fn merged(subcommand: &str, lines: &str) -> Option<i32> {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("interrupted-{subcommand}.jsonl"));
    fs::write(&file, lines).expect("a file");
    let output = Command::new(PROGRAM).args([subcommand, "--merge"]).arg(file).output();
    let output = output.expect("the command runs");
    assert!(String::from_utf8_lossy(&output.stderr).contains("incomplete"), "{output:?}");
    output.status.code()
}

#[test]
fn find_reports_what_it_has_and_does_not_pass_when_merged() {
    let printed = interrupted(started(FIND, Stdio::piped()));
    let report: Value = serde_json::from_str(&printed).expect("JSON");
    assert!(report["interrupted"] == true && report["tried"].is_u64() && report["found"].is_null());
    assert_eq!(merged("find", &printed), Some(2));
}

#[test]
fn sweep_prints_the_runs_so_far() {
    assert!(interrupted(started(SWEEP, Stdio::piped())).contains("runs  lost"));
    let stretches = "sweep raft/in-both --vary faults[1]=0..900/100000 --stretches";
    interrupted(started(stretches, Stdio::piped()));

    let mut child = started(&format!("{SWEEP} --json"), Stdio::piped());
    let (mut reader, mut lines) = (BufReader::new(child.stdout.take().expect("an output")), String::new());
    reader.read_line(&mut lines).expect("a line");
    press_ctrl_c(&child);
    while reader.read_line(&mut lines).expect("a line") > 0 {}
    ended(child);
    assert_eq!(merged("sweep", &lines), Some(2));
}

#[test]
fn grade_prints_the_students_graded_so_far_and_marks_the_others() {
    let solution = quorate::course::EXERCISES[0].solution(quorate::model::Lang::En);
    let row = |n: usize| {
        let own = solution.with_script(&format!("{}// {n}", solution.script().expect("code")));
        format!("Student {n},{}\n", quorate::scenario::to_link(&own.expect("a scenario"), None))
    };
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("interrupted-class.csv");
    fs::write(&file, (1..=40).map(row).collect::<String>()).expect("a file");
    // Waits longer each time, until the first student has been graded.
    let mut outputs = (0..14).map(|round| {
        let child = started(&format!("grade script/register {}", file.display()), Stdio::piped());
        sleep(POLL * (1 << round));
        interrupted(child)
    });
    let marks = outputs.find(|marks| marks.starts_with("✓ Student 1\n")).expect("a grade");
    assert!(marks.ends_with("? Student 40: not graded (interrupted)\n"), "{marks}");
}

/// An output that takes nothing more, and its reader.
fn full_output() -> (OwnedFd, UnixStream) {
    let (mut writer, reader) = UnixStream::pair().expect("a pair");
    writer.set_nonblocking(true).expect("a socket");
    while writer.write(&[0; 64]).is_ok() {}
    writer.set_nonblocking(false).expect("a socket");
    (writer.into(), reader)
}

#[test]
fn a_reader_that_ctrl_c_has_ended_does_not_make_it_a_pass() {
    for line in [FIND, &format!("{SWEEP} --lines")] {
        let (output, reader) = full_output();
        let child = started(line, output);
        press_ctrl_c(&child);
        sleep(POLL);
        drop(reader);
        ended(child);
    }
}

#[test]
fn the_result_goes_to_standard_error_if_ctrl_c_has_ended_the_reader() {
    for (line, result) in [(FIND, r#""interrupted":true"#), (SWEEP, "runs  lost")] {
        let mut child = started(line, Stdio::piped());
        drop(child.stdout.take());
        press_ctrl_c(&child);
        let errors = child.wait_with_output().expect("the command ends").stderr;
        assert!(String::from_utf8_lossy(&errors).contains(result), "{line}");
    }
}

#[test]
fn a_second_ctrl_c_ends_the_command_at_once() {
    let (output, _reader) = full_output();
    let mut child = started(FIND, output);
    while child.try_wait().expect("a status").is_none() {
        press_ctrl_c(&child);
        sleep(POLL);
    }
    assert_eq!(child.wait().expect("a status").signal(), Some(2));
}
