//! The command keeps its options, exit codes, JSON fields and CSV columns. It may gain more of each.
#![cfg(feature = "cli")]

use super::{frozen, text, values};
use serde::Deserialize;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::{Command, Output};

/// A call of the command in the folder of its release, and what came of it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Call {
    /// `TMP` stands for an empty folder.
    args: Vec<String>,
    exit: i32,
    /// The paths of the JSON fields, by their types: `"null|number"`.
    #[serde(default)]
    fields: BTreeMap<String, Vec<String>>,
    /// The heading of a CSV table.
    columns: Option<String>,
    /// The whole output, where programs read it and it has no names to go by.
    output: Option<String>,
}

/// The input whose verdict was wrong, and the options that give the released one: its register starts at 0, which a
/// history in EDN must now say.
const CORRECTED: (&str, [&str; 2]) = ("inputs/knossos.edn", ["--initial", "0"]);

/// The calls whose exit code was wrong, by how they begin, with the right code.
const CORRECTED_EXIT_CODES: &[(&str, i32)] = &[
    // `own.flaw.json` violates a property that it does not claim.
    ("verify documents/own.stall.json documents/own.flaw.json", 1),
    // No operation succeeds, so nothing is tested.
    ("check inputs/failed.jsonl", 2),
    // The failover can lose acknowledged writes.
    ("survive inputs/cluster.redis.json --lose a", 1),
    // These depend on the semi-synchronous settings, on the replicas' priorities and on power failures.
    ("survive inputs/mysql.txt --lose oak --json", 2),
    ("survive inputs/sentinel.conf --lose cache-a.example:6379..", 2),
    ("survive inputs/zoo.cfg --lose a --json", 2),
    // These contain a system whose quorums are disjoint or impossible.
    ("quorum inputs/systems.jsonl", 1),
    ("quorum inputs/unreachable.jsonl", 1),
    // A system has an unknown field.
    ("quorum inputs/stakes.jsonl", 2),
    // A check is skipped.
    ("find inputs/liar.json", 2),
    // These reach the memory limit.
    ("explore documents/kafka.watermark.json", 2),
    ("explore paxos --constants acceptors=5,values=2,ballots=3 --memory 1", 2),
    // The scenario has a crash, which the bounds exclude.
    ("explore paxos/forgets-promise --crashes 0", 2),
];

fn called(release: &Path, args: &[impl AsRef<str>]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorate"));
    command.args(args.iter().map(AsRef::as_ref)).current_dir(release).output().expect("the command runs")
}

/// Collects the types at each path below a value. `*` stands for the items of a list.
fn collect_types(value: &Value, path: String, types: &mut BTreeMap<String, BTreeSet<&str>>) {
    let name = match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(items) => {
            items.iter().for_each(|item| collect_types(item, format!("{path}/*"), types));
            "array"
        }
        Value::Object(fields) => {
            fields.iter().for_each(|(name, field)| collect_types(field, format!("{path}/{name}"), types));
            "object"
        }
    };
    types.entry(path).or_default().insert(name);
}

/// The released fields that an output lacks, or has with another type. An event's paths begin with its `kind`.
/// A corrected call may have `null` where it used to give a wrong answer.
fn changed_fields(released: &BTreeMap<String, Vec<String>>, output: &str, is_corrected: bool) -> Vec<String> {
    let mut today = BTreeMap::new();
    for value in values::<Value>(output) {
        collect_types(&value, value["kind"].as_str().unwrap_or_default().to_owned(), &mut today);
    }
    let fields = released.iter().flat_map(|(types, paths)| paths.iter().map(move |path| (path, types)));
    let changed = fields.filter(|(path, types)| {
        // A field that was always `null` has not shown its type.
        let fits = |name: &&str| {
            *types == "null"
                || is_corrected && *name == "null"
                || types.split('|').any(|known| known == *name)
        };
        !today.get(*path).is_some_and(|names| names.iter().all(fits))
    });
    changed.map(|(path, types)| format!("{path} was {types}, and is {:?}", today.get(path))).collect()
}

#[test]
fn smoke_options_and_their_values_are_accepted() {
    for file in frozen("options.txt") {
        for line in text(&file).lines() {
            let parsed = quorate::cli::full_command().try_get_matches_from(line.split(' '));
            // `--help` and `--version` are errors with the exit code 0.
            if let Some(error) = parsed.err().filter(|error| error.exit_code() != 0) {
                panic!("{line}\n{error}");
            }
        }
    }
}

#[test]
fn calls_keep_their_exit_codes_fields_and_columns() {
    let scratch = Path::new(env!("CARGO_TARGET_TMPDIR")).join("released");
    for file in frozen("calls.jsonl") {
        let _ = fs::remove_dir_all(&scratch);
        fs::create_dir_all(&scratch).expect("a folder");
        for Call { args, exit, fields, columns, output: whole } in values(&text(&file)) {
            // Its node needs `python3`.
            if args[0] == "exec" && !cfg!(unix) {
                continue;
            }
            let mut args: Vec<_> =
                args.iter().map(|arg| arg.replace("TMP", &scratch.to_string_lossy())).collect();
            if args.iter().any(|arg| arg == CORRECTED.0) {
                args.extend(CORRECTED.1.map(str::to_owned));
            }
            let ended = called(file.parent().expect("a release"), &args);
            let [output, errors] = [&ended.stdout, &ended.stderr].map(|bytes| String::from_utf8_lossy(bytes));
            let line = args.join(" ");
            let corrected = CORRECTED_EXIT_CODES.iter().find(|(start, _)| line.starts_with(start));
            assert_eq!(
                ended.status.code(),
                Some(corrected.map_or(exit, |(_, exit)| *exit)),
                "{line}: {errors}"
            );
            if !fields.is_empty() {
                assert_eq!(changed_fields(&fields, &output, corrected.is_some()), [""; 0], "{args:?}");
            }
            if let Some(whole) = whole {
                assert_eq!(output, whole, "{args:?}");
            }
            if let Some(columns) = columns {
                let head = output.lines().next().unwrap_or_default();
                let is_there = |column| head.split(',').any(|known| known == column);
                assert!(columns.split(',').all(is_there), "{args:?}: {head}");
            }
        }
    }
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs /dev/full")]
fn output_that_cannot_be_written_has_exit_code_3() {
    let full = fs::File::options().write(true).open("/dev/full").expect("the device");
    let ended = Command::new(env!("CARGO_BIN_EXE_quorate")).arg("protocols").stdout(full).output();
    assert_eq!(ended.expect("the command runs").status.code(), Some(3));
}

/// These are the names that a document may use: of settings, flaws, roles, messages, rules and so on.
#[test]
fn smoke_protocols_keep_their_names() {
    for file in frozen("names.jsonl") {
        let listed = called(file.parent().expect("a release"), &["protocols", "--json"]).stdout;
        let today: Value = serde_json::from_slice(&listed).expect("JSON");
        for (protocol, lists) in values::<(String, BTreeMap<String, Vec<String>>)>(&text(&file)) {
            let find =
                |list: &Value, id: &str| list.as_array()?.iter().find(|item| item["id"] == id).cloned();
            let entry = find(&today, &protocol).unwrap_or_else(|| panic!("{protocol} is not listed"));
            for (list, ids) in lists {
                let gone: Vec<_> = ids.iter().filter(|id| find(&entry[&list], id).is_none()).collect();
                assert!(gone.is_empty(), "{protocol} has lost {list} {gone:?}");
            }
        }
    }
}

#[test]
fn a_field_may_be_added_but_not_removed_or_retyped() {
    let released = BTreeMap::from([("null|number".to_owned(), vec!["/a/*/b".to_owned()])]);
    let changes = |output| changed_fields(&released, output, false).len();
    assert_eq!(changes(r#"{"a": [{"b": 1, "c": ""}], "d": []} {"a": [{"b": null}]}"#), 0);
    assert_eq!([r#"{"a": [{"b": "1"}]}"#, r#"{"a": [{"c": 1}]}"#, ""].map(changes), [1; 3]);
}
