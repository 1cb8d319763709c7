//! `--merge`: merges the results from the shards of a search or a sweep.

use super::{CliError, input};
use crate::ask::sweep::SweepRunJson;
use crate::model::{Lang, said};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// The number of missing shards that a report names.
const MISSING_SHARDS_MAX: usize = 100;

/// Merges shard reports into one report. It keeps the counterexample with the lowest schedule number, which a
/// single process would also have found first.
pub(crate) fn merge_reports(files: &[PathBuf], lang: Lang) -> Result<Value, CliError> {
    let mut merged = MergedReport::default();
    for file in files {
        for (number, line) in
            input::numbered_lines(&input::read_with_size_limit(file, input::LIST_MAX_MB, lang)?)
        {
            merged.add(line).map_err(|why| why.to_cli_error(file, number, lang))?;
        }
    }
    if merged.merged_shard_ids.is_empty() {
        return Err(CliError::Input(said!(lang, "The files contain no report.")));
    }
    Ok(merged.into_json())
}

/// Reads the files that `quorate sweep --lines` wrote. A run that a repeated job wrote again counts once.
pub(crate) fn merge_sweep_runs(files: &[PathBuf], lang: Lang) -> Result<Vec<SweepRunJson>, CliError> {
    let mut runs = BTreeMap::<u64, SweepRunJson>::new();
    for file in files {
        let name = input::display_name(file);
        for (number, line) in
            input::numbered_lines(&input::read_with_size_limit(file, input::SWEEP_MAX_MB, lang)?)
        {
            let Ok(run) = serde_json::from_str::<SweepRunJson>(line) else {
                return Err(CliError::Input(said!(
                    lang,
                    "{name}:{number}: expected a line of output from `quorate sweep --lines`.",
                    name,
                    number
                )));
            };
            let is_same_sweep = runs
                .values()
                .next()
                .is_none_or(|known| (&known.label.sweep, known.of) == (&run.label.sweep, run.of));
            if !is_same_sweep || runs.get(&run.sample.point).is_some_and(|known| known.sample != run.sample) {
                return Err(CliError::Input(said!(
                    lang,
                    "{name}:{number}: this run belongs to a different sweep from the earlier lines.",
                    name,
                    number
                )));
            }
            runs.insert(run.sample.point, run);
        }
    }
    Ok(runs.into_values().collect())
}

#[derive(Default)]
struct MergedReport {
    /// The hash of the search's scenario and options, and its random seed. All merged reports must agree on both.
    fingerprint_and_seed: Option<(String, u64)>,
    merged_shard_ids: BTreeSet<(u64, u64)>,
    schedules_tried: u64,
    inconclusive_runs: u64,
    skipped_checks: Vec<Value>,
    seconds: f64,
    protocol_rule_count: u64,
    /// The protocol rules that fired in none of the shards.
    uncovered_rules: Option<Vec<Value>>,
    first_counterexample: Option<(u64, Value)>,
    is_interrupted: bool,
    /// Why the scenario may not run as it reads.
    warning: Option<Value>,
}

/// The reason why a line cannot be merged with the other reports.
enum ReportMergeError {
    NotAReport,
    FromDifferentSearch,
    DuplicateShard(String),
}

impl ReportMergeError {
    fn to_cli_error(&self, file: &Path, line: usize, lang: Lang) -> CliError {
        let file = file.display();
        CliError::Input(match self {
            Self::NotAReport => {
                said!(lang, "{file}, line {line}: this is not a `quorate find` report.", file, line)
            }
            Self::FromDifferentSearch => {
                said!(
                    lang,
                    "{file}, line {line}: this report has a different scenario, --seed or shard count from \
                     the other reports.",
                    file,
                    line
                )
            }
            Self::DuplicateShard(shard) => {
                said!(lang, "{file}, line {line}: shard {shard} appears twice.", file, line, shard)
            }
        })
    }
}

impl MergedReport {
    fn add(&mut self, line: &str) -> Result<(), ReportMergeError> {
        let report: Value = serde_json::from_str(line).unwrap_or_default();
        let number = |value: &Value| value.as_u64().ok_or(ReportMergeError::NotAReport);
        let name = report["shard"].as_str().unwrap_or_default();
        let shard = super::find::parse_shard_arg(name).map_err(|_| ReportMergeError::NotAReport)?;
        let (seed, tried) = (number(&report["seed"])?, number(&report["tried"])?);
        let search = (report["search"].as_str().unwrap_or_default().to_owned(), seed);
        let never = report["coverage"]["never"].as_array().ok_or(ReportMergeError::NotAReport)?;
        let same = self.merged_shard_ids.first().is_none_or(|(_, of)| *of == shard.count);
        if !same || self.fingerprint_and_seed.as_ref().is_some_and(|known| *known != search) {
            return Err(ReportMergeError::FromDifferentSearch);
        }
        if !self.merged_shard_ids.insert((shard.index, shard.count)) {
            return Err(ReportMergeError::DuplicateShard(name.to_owned()));
        }
        self.fingerprint_and_seed = Some(search);
        self.schedules_tried += tried;
        self.is_interrupted |= report["interrupted"] == true;
        self.warning = report.get("warning").cloned().or(self.warning.take());
        self.inconclusive_runs += number(&report["undecided"])?;
        if self.skipped_checks.is_empty() {
            self.skipped_checks = report["unchecked"].as_array().cloned().unwrap_or_default();
        }
        self.seconds = self.seconds.max(report["seconds"].as_f64().unwrap_or(0.0));
        self.protocol_rule_count = number(&report["coverage"]["rules"])?;
        match &mut self.uncovered_rules {
            Some(known) => known.retain(|rule| never.contains(rule)),
            None => self.uncovered_rules = Some(never.clone()),
        }
        let schedule = report["found"]["schedule"].as_u64();
        if let Some(schedule) =
            schedule.filter(|own| self.first_counterexample.as_ref().is_none_or(|(known, _)| own < known))
        {
            self.first_counterexample = Some((schedule, report["found"].clone()));
        }
        Ok(())
    }

    fn into_json(self) -> Value {
        let of = self.merged_shard_ids.first().map_or(1, |(_, of)| *of);
        let names: Vec<String> =
            self.merged_shard_ids.iter().map(|(index, of)| format!("{index}/{of}")).collect();
        let missing = (0..of).filter(|index| !self.merged_shard_ids.contains(&(*index, of)));
        let missing: Vec<String> =
            missing.take(MISSING_SHARDS_MAX).map(|index| format!("{index}/{of}")).collect();
        // If all shards are present, report the search as unsharded.
        let shard = if missing.is_empty() { "0/1".to_owned() } else { names.join(", ") };
        let never = self.uncovered_rules.unwrap_or_default();
        let (search, seed) = self.fingerprint_and_seed.unwrap_or_default();
        let mut report = json!({
            "tried": self.schedules_tried,
            "undecided": self.inconclusive_runs,
            "unchecked": self.skipped_checks,
            "seconds": self.seconds,
            "per_second": (self.schedules_tried as f64 / self.seconds.max(1e-6)).round(),
            "search": search,
            "seed": seed,
            "shard": shard,
            "coverage": { "rules": self.protocol_rule_count, "fired": self.protocol_rule_count - never.len() as u64, "never": never },
            "found": self.first_counterexample.map(|(_, found)| found),
        });
        if !missing.is_empty() {
            report["missing"] = missing.into();
        }
        if let Some(warning) = self.warning {
            report["warning"] = warning;
        }
        if self.is_interrupted {
            report["interrupted"] = true.into();
        }
        report
    }
}
