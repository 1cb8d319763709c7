//! Histories of real systems, against their authors' verdicts in `tests/oracles/linearizability.jsonl`. These
//! histories are not in the repository. Those in `history_files.rs` need no other folder.

use crate::support::oracles;
use quorate::check::linear::{Budget, LinearizabilityVerdict};
use quorate::history::{Format, NilReads, Options, read_with};
use std::fs;
use std::time::{Duration, Instant};

#[test]
#[ignore = "needs third-party histories: see tests/oracles/README.md"]
fn verdicts_are_those_of_the_authors() {
    let folder = oracles::named_folder().expect("QUORATE_ORACLES names a folder with `histories`");
    let (mut count, mut slowest) = (0, (Duration::ZERO, String::new(), 0));
    for row in oracles::rows("linearizability.jsonl") {
        let id = row["id"].as_str().expect("an id").to_owned();
        let file = folder.join(row["file"].as_str().expect("a file"));
        let bytes = fs::read(&file).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
        let format = if id.starts_with("jepsen-etcd") { Format::Etcd } else { Format::Knossos };
        assert_eq!(Format::sniff(&String::from_utf8_lossy(&bytes)), Some(format), "{id}");
        let start = Instant::now();
        let is_from_zero = row["model"].as_str().is_some_and(|model| model.ends_with("init 0"));
        let mut options =
            if is_from_zero { Options::default().with_initial("0") } else { Options::default() };
        if id.starts_with("knossos") {
            options.nil_reads = NilReads::Any;
        }
        let history = read_with(&bytes, &options).unwrap_or_else(|error| panic!("{id}: {error}"));
        let checked = history.examine(Budget::default()).checked;
        let took = start.elapsed();
        let linearizable = match &checked.verdict {
            LinearizabilityVerdict::Linearizable { .. } => true,
            LinearizabilityVerdict::Not(failure) => {
                assert!(failure.unordered.contains(&failure.stuck), "{id}");
                false
            }
            LinearizabilityVerdict::Undecided => panic!("{id}: unknown"),
        };
        assert_eq!(Some(linearizable), row["linearizable"].as_bool(), "{id}");
        let pending = history.calls.iter().filter(|call| call.returned.is_none()).count();
        assert_eq!(Some(pending as u64), row["never_returned"].as_u64(), "{id}");
        // The file's number includes failed reads, which are left out here because they did not take effect.
        let operations = row["ops"].as_u64().expect("a number");
        assert!((operations.saturating_sub(10)..=operations).contains(&(history.calls.len() as u64)), "{id}");
        if took > slowest.0 {
            slowest = (took, id, checked.configurations);
        }
        count += 1;
    }
    let (took, id, configurations) = slowest;
    println!("{count} histories; the slowest took {took:?}: {id}, {configurations} configurations");
    assert!(count > 0, "the oracle has rows");
}
