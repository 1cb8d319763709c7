//! Validates and writes the output files of `quorate exec`: the recording of the run and the nodes' logs.

use super::ExecArgs;
use super::recorder::RECORDING_TITLE;
use super::wire::NodeRoster;
use crate::cli::{CliError, output, print_diagnostic};
use crate::model::{Lang, said};
use serde_json::Value;
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, Read};
use std::path::{Path, PathBuf};

/// An upper bound on the length of the first line of a recording written by `quorate exec`.
const HEADER_BYTES_MAX: u64 = 4_096;

/// Validates all output paths before the run. Every argument of the program is treated as a possible input file,
/// which must not be overwritten.
pub(super) fn check_output_paths(options: &ExecArgs, roster: NodeRoster, lang: Lang) -> Result<(), CliError> {
    let values = options.program.iter().filter_map(|word| Some(word.to_str()?.split_once('=')?.1));
    let mut inputs = Vec::from_iter(options.program.iter().map(Path::new));
    inputs.extend(values.chain(options.scenario.as_deref()).map(Path::new));
    let mut logs = Vec::new();
    if let Some(folder) = &options.logs {
        output::create_folder(folder)?;
        logs.extend(roster.ids().map(|id| log_path(folder, &roster.name(id))));
    }
    let mut outputs = vec![("--out", Some(options.recording_path()))];
    outputs.extend(logs.iter().map(|log| ("--logs", Some(log.as_path()))));
    output::check_paths(&inputs, &outputs, lang)?;
    check_safe_to_overwrite(options.recording_path(), lang)
}

pub(super) fn log_path(folder: &Path, node: &str) -> PathBuf {
    folder.join(node).with_extension("log")
}

/// Writes the recording. On failure, reports the error and returns false.
pub(super) fn save_recording(options: &ExecArgs, recording: &str, lang: Lang) -> bool {
    let path = options.recording_path();
    let written = check_safe_to_overwrite(path, lang).and_then(|()| {
        if options.out.is_none() && output::would_replace_file(path) {
            keep_earlier_recording(path, lang).map_err(|error| output::write_error(path, &error))?;
        }
        output::write(path, recording)
    });
    written.inspect_err(|failure| print_diagnostic(failure)).is_ok()
}

/// Gives a recording the first free numbered name, because its run cannot be reproduced.
fn keep_earlier_recording(path: &Path, lang: Lang) -> io::Result<()> {
    let mut names = (1..=u32::MAX).map(|number| path.with_extension(format!("{number}.jsonl")));
    let free = names.find(|name| name.symlink_metadata().is_err()).ok_or(io::ErrorKind::AlreadyExists)?;
    fs::rename(path, &free)?;
    print_diagnostic(&said!(lang, "the earlier recording is kept as {file}.", file = free.display()));
    Ok(())
}

/// Fails if writing to `path` would overwrite anything other than an earlier recording.
fn check_safe_to_overwrite(path: &Path, lang: Lang) -> Result<(), CliError> {
    if !output::would_replace_file(path)
        || fs::metadata(path).is_ok_and(|known| known.len() == 0)
        || is_exec_recording(path)
    {
        return Ok(());
    }
    Err(CliError::Input(said!(
        lang,
        "{file} already exists and is not a `quorate exec` recording. Choose another file with --out.",
        file = path.display()
    )))
}

fn is_exec_recording(path: &Path) -> bool {
    let line = File::open(path)
        .ok()
        .and_then(|file| BufReader::new(file.take(HEADER_BYTES_MAX)).lines().next()?.ok());
    let head = line.and_then(|line| serde_json::from_str::<Value>(&line).ok());
    head.is_some_and(|head| head["recording"] == 1 && head["title"] == RECORDING_TITLE)
}
