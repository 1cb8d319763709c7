//! Output files never destroy an input or a result, and inputs have size limits.
#![cfg(all(feature = "cli", target_os = "linux"))]
#![allow(clippy::unwrap_used, reason = "a helper that panics fails its test")]

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Stdio};

const SCENARIO: &str = r#"{"version": 1, "protocol": "raft", "duration": 100}"#;
/// A search that quickly finds a counterexample.
const FIND: &str = "quorate find vote/weights-decide --flaw counts-heads --no-shrink";
/// Makes every write to a regular file fail, as on a full disk.
const NO_SPACE: &str = "trap '' XFSZ; ulimit -f 0;";

/// A folder with `my.json` and `node.js`, which fails its test.
struct Folder(PathBuf);

impl Folder {
    fn new(name: &str) -> Self {
        let folder = Self(PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("outputs").join(name));
        let _ = fs::remove_dir_all(&folder.0);
        fs::create_dir_all(&folder.0).unwrap();
        fs::write(folder.0.join("my.json"), SCENARIO).unwrap();
        folder.shell("quorate exercise election > node.js", 0, "");
        folder
    }

    /// Runs a shell script, checks its exit code and standard error, and returns its standard output.
    #[track_caller]
    fn shell(&self, script: &str, code: i32, message: &str) -> String {
        let mut shell = Command::new("sh");
        shell.args([
            "-c",
            &format!(r#"quorate() {{ "$0" "$@"; }}; {script}"#),
            env!("CARGO_BIN_EXE_quorate"),
        ]);
        let output = shell.current_dir(&self.0).stdin(Stdio::null()).output().unwrap();
        let errors = String::from_utf8_lossy(&output.stderr);
        assert!(
            output.status.code() == Some(code) && errors.contains(message),
            "{script}: {}: {errors}",
            output.status
        );
        String::from_utf8(output.stdout).unwrap()
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.join(name)).unwrap()
    }
}

#[test]
fn no_output_overwrites_an_input_under_any_name() {
    let folder = Folder::new("inputs");
    folder.shell("quorate unlink node.js > in; mkdir sub; ln -s in soft; ln in hard", 0, "");
    let mut before = folder.read("in");
    for command in ["find --out", "find --test", "test --out", "render --out", "exec --out"] {
        let program = if command.starts_with("exec") { "-- true" } else { "" };
        if !program.is_empty() {
            // `exec` cannot run a script.
            assert_eq!(folder.read("in"), before);
            folder.shell(r#"echo '{"version": 1, "protocol": "raft"}' > in"#, 0, "");
            before = folder.read("in");
        }
        for files in
            ["in in", "sub/../in ./in", "soft in", "in soft", "hard in", "in - < in", "in /dev/stdin < in"]
        {
            folder.shell(&format!("quorate {command} {files} {program}"), 2, "would overwrite this file");
        }
    }
    folder.shell("quorate exec -o in -- sh hard", 2, "hard: --out would overwrite");
    folder.shell("ln in n2.log; quorate exec --logs . -- true --config=in", 2, "in: --logs would overwrite");
    folder.shell(
        "cd sub; touch index.html embed.js licences.txt; export QUORATE_PAGE=.; quorate site .",
        2,
        "would overwrite",
    );
    assert_eq!(folder.read("in"), before);
}

#[test]
fn two_outputs_cannot_share_a_file() {
    let folder = Folder::new("twice");
    folder.shell("ln -s new dangling; ln my.json hard", 0, "");
    for files in ["new --test ./new", "new --test dangling", "my.json --test hard"] {
        folder.shell(&format!("{FIND} --out {files}"), 2, "--out and --test would write the same file");
    }
    folder.shell(
        "quorate exec --logs logs -o logs/n1.log -- true",
        2,
        "--out and --logs would write the same",
    );
}

#[test]
fn an_impossible_path_is_reported_before_the_work() {
    let folder = Folder::new("early");
    for command in ["find my.json --out", "find my.json --test", "test node.js --out", "render my.json -o"] {
        for path in ["missing/file", "missing/", "my.json/file", "."] {
            assert_eq!(folder.shell(&format!("quorate {command} {path}"), 3, &format!("{path}: ")), "");
        }
    }
    folder.shell("quorate site my.json/site", 3, "my.json/site: ");
    folder.shell("quorate new missing/new.json", 3, "missing/new.json: ");
}

#[test]
fn a_failed_write_keeps_the_old_file_and_the_result() {
    let folder = Folder::new("full");
    let found = folder.shell(&format!("{NO_SPACE} {FIND} --out my.json --test /dev/fd/1"), 3, "my.json: ");
    assert!(found.contains("#[test]") && found.contains(r#""found":{"#), "{found}");
    let tested =
        folder.shell(&format!("{NO_SPACE} quorate test node.js --json --out my.json"), 3, "my.json: ");
    assert!(tested.contains(r#""failure":{"#), "{tested}");
    folder.shell(&format!("{NO_SPACE} quorate render my.json -o new.svg"), 3, "new.svg: ");
    folder.shell(&format!("{NO_SPACE} quorate new new.json"), 3, "new.json: ");
    assert_eq!(folder.read("my.json"), SCENARIO);
    assert_eq!(folder.shell("ls -A", 0, ""), "my.json\nnode.js\n");
}

#[test]
fn permissions_and_symbolic_links_are_kept() {
    let folder = Folder::new("links");
    folder.shell("mkdir sub; touch old; chmod 640 old; ln -s ../old sub/a; ln -s ../new sub/b", 0, "");
    folder.shell(&format!("{FIND} --out sub/a --test sub/b"), 1, "");
    assert_eq!(folder.shell("stat -c %a old; readlink sub/a sub/b", 0, ""), "640\n../old\n../new\n");
    assert!(folder.read("old").contains("counts-heads") && folder.read("new").contains("#[test]"));
}

#[test]
fn pipes_descriptors_and_devices_are_never_replaced() {
    let folder = Folder::new("streams");
    let picture = folder.shell("quorate render my.json", 0, "");
    for script in [
        "mkfifo pipe; timeout 120 cat pipe & quorate render my.json -o pipe; wait; test -p pipe",
        "exec 3> three 4< three; quorate render my.json -o /dev/fd/3; cat <&4",
        "quorate render my.json -o /dev/stdout",
    ] {
        assert_eq!(folder.shell(script, 0, ""), picture);
    }
    folder.shell(&format!("{FIND} --test /dev/stdout > both"), 1, "");
    assert!(folder.read("both").contains("#[test]") && folder.read("both").contains(r#""found":{"#));
    // Devices come last, so that a regression fails above before it can replace one.
    folder.shell(&format!("{FIND} --out /dev/null --test /dev/null"), 1, "");
    assert!(folder.shell(&format!("{FIND} --out /dev/full"), 3, "/dev/full: ").contains(r#""found":{"#));
}

#[test]
fn oversized_files_and_endless_pipes_are_refused() {
    let folder = Folder::new("sizes");
    for (command, most) in [
        ("grade primary-backup/split-brain", 64),
        ("quorum", 64),
        ("find --merge", 64),
        ("sweep --merge", 512),
    ] {
        let script = format!("truncate -s {} large; quorate {command} large", (most << 20) + 1);
        folder.shell(&script, 2, &format!("large: the input must not exceed {most} MB"));
    }
    folder.shell("rm large; yes | quorate quorum", 2, "standard input: the input must not exceed 64 MB");
}
