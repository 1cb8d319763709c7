//! `quorate quorum`: analyses quorum systems, one per line.

use super::{BAD_INPUT, Failure, complain};
use crate::quorum::spec::Row;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Write};
use std::path::{Path, PathBuf};

/// The possible lines of input.
pub(crate) const HELP: &str = r#"Systems:
  {"threshold": {"n": 5, "r": 3, "w": 3}}             any 3 of 5 nodes to read, any 3 to write
  {"weighted": {"votes": [2, 1, 1], "r": 2, "w": 3}}  2 votes to read, 3 to write
  {"expr": "reads=a*b+c*d writes=dual"}               any rule: * is and, + is or; also
                                                      choose(2, a, b, c), majority(a, b, c)
  {"majority": {"n": 5}}                              more than half of the nodes
  {"grid": {"rows": 3, "columns": 4}}                 read a row, write one node of each row
  {"tree": {"levels": 3}}                             a path from the root to a leaf; paths
                                                      from both children can replace a node
  {"hierarchy": {"branches": [3, 3]}}                 a majority in a majority of the groups
  {"wall": {"rows": [1, 2, 3]}}                       a row, and one node of each row below
  {"wheel": {"n": 6}}                                 the hub and another node, or all others
  {"plane": {"order": 2}}                             a line of the projective plane
  {"sites": {"n": 3}}                                 two of: a majority of the first site, a
                                                      majority of the second, the witness

The rule "dual", the default, means all sets that meet every quorum of the other side.

Optional fields beside the system:
  "node_params": {"a": {"read_capacity": 4000, "write_capacity": 1000, "latency_ms": 20}}
  "strategy": {"reads": 0.9, "least": "latency", "most": {"load": 0.0005}, "failures": 1}

A strategy says how often to use each quorum, for this share of "reads". It minimises "least" (load, network or latency), keeps the others within "most", and always asks enough nodes to have a quorum after this many "failures"."#;

/// Answers every line of some files. An invalid line is reported and skipped.
pub(crate) fn answer(files: &[PathBuf], out: &mut impl Write) -> Result<u8, Failure> {
    if files.is_empty() {
        return lines("standard input", io::stdin().lock(), out);
    }
    let mut code = 0;
    for path in files {
        let name = path.display().to_string();
        let answered = if path == Path::new("-") {
            lines("standard input", io::stdin().lock(), out)
        } else {
            match File::open(path) {
                Ok(file) => lines(&name, BufReader::new(file), out),
                Err(error) => Err(Failure::Input(format!("{name}: {error}"))),
            }
        };
        code = code.max(told(answered)?);
    }
    Ok(code)
}

/// Reports an invalid input and returns its exit code, so that the others can continue.
pub(crate) fn told(answered: Result<u8, Failure>) -> Result<u8, Failure> {
    match answered {
        Err(failure @ Failure::Input(_)) => {
            complain(&failure);
            Ok(BAD_INPUT)
        }
        other => other,
    }
}

fn lines(name: &str, mut from: impl BufRead, out: &mut impl Write) -> Result<u8, Failure> {
    let mut code = 0;
    let mut line = Vec::new();
    for number in 1.. {
        line.clear();
        let read = from.read_until(b'\n', &mut line);
        if read.map_err(|error| Failure::Input(format!("{name}: {error}")))? == 0 {
            break;
        }
        if line.trim_ascii().is_empty() {
            continue;
        }
        let row = match std::str::from_utf8(&line) {
            Ok(text) => Row::parse(text.trim()).map_err(|error| error.to_string()),
            Err(_) => Err("line: expected UTF-8 text, found other bytes".to_owned()),
        };
        match row.and_then(|row| row.report().map_err(|error| error.to_string())) {
            Ok(answer) => writeln!(out, "{answer}")?,
            Err(error) => {
                complain(&format!("{name}:{number}: {error}"));
                code = BAD_INPUT;
            }
        }
    }
    Ok(code)
}
