//! `quorate find --merge`: merges the reports from the shards of a search.

use super::{Failure, input};
use crate::model::{Lang, said};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Merges shard reports into one report. It keeps the counterexample with the lowest schedule number, which a
/// single process would also have found first.
pub(crate) fn merged(files: &[PathBuf], lang: Lang) -> Result<Value, Failure> {
    let mut whole = Whole::default();
    for file in files {
        for (number, line) in input::lines(&input::whole(file, input::LIST_MAX_MB, lang)?) {
            whole.add(line).map_err(|why| why.failure(file, number, lang))?;
        }
    }
    Ok(whole.report())
}

#[derive(Default)]
struct Whole {
    /// The hash of the search's scenario and options, and its random seed. All merged reports must agree on both.
    search: Option<(String, u64)>,
    shards: BTreeSet<(u64, u64)>,
    tried: u64,
    undecided: u64,
    unchecked: Vec<Value>,
    seconds: f64,
    rules: u64,
    /// The protocol rules that fired in none of the shards.
    never: Option<Vec<Value>>,
    found: Option<(u64, Value)>,
    is_interrupted: bool,
}

/// The reason why a line cannot be merged with the other reports.
enum Misfit {
    NoReport,
    OtherSearch,
    Twice(String),
}

impl Misfit {
    fn failure(&self, file: &Path, line: usize, lang: Lang) -> Failure {
        let file = file.display();
        Failure::Input(match self {
            Self::NoReport => {
                said!(lang, "{file}, line {line}: this is not a `quorate find` report.", file, line)
            }
            Self::OtherSearch => {
                said!(
                    lang,
                    "{file}, line {line}: this report has a different scenario, --seed or shard count from \
                     the other reports.",
                    file,
                    line
                )
            }
            Self::Twice(shard) => {
                said!(lang, "{file}, line {line}: shard {shard} appears twice.", file, line, shard)
            }
        })
    }
}

impl Whole {
    fn add(&mut self, line: &str) -> Result<(), Misfit> {
        let report: Value = serde_json::from_str(line).unwrap_or_default();
        let number = |value: &Value| value.as_u64().ok_or(Misfit::NoReport);
        let name = report["shard"].as_str().unwrap_or_default();
        let shard = super::find::shard(name).map_err(|_| Misfit::NoReport)?;
        let (seed, tried) = (number(&report["seed"])?, number(&report["tried"])?);
        let search = (report["search"].as_str().unwrap_or_default().to_owned(), seed);
        let never = report["coverage"]["never"].as_array().ok_or(Misfit::NoReport)?;
        let same = self.shards.first().is_none_or(|(_, of)| *of == shard.of);
        if !same || self.search.as_ref().is_some_and(|known| *known != search) {
            return Err(Misfit::OtherSearch);
        }
        if !self.shards.insert((shard.index, shard.of)) {
            return Err(Misfit::Twice(name.to_owned()));
        }
        self.search = Some(search);
        self.tried += tried;
        self.is_interrupted |= report["interrupted"] == true;
        self.undecided += number(&report["undecided"])?;
        if self.unchecked.is_empty() {
            self.unchecked = report["unchecked"].as_array().cloned().unwrap_or_default();
        }
        self.seconds = self.seconds.max(report["seconds"].as_f64().unwrap_or(0.0));
        self.rules = number(&report["coverage"]["rules"])?;
        match &mut self.never {
            Some(known) => known.retain(|rule| never.contains(rule)),
            None => self.never = Some(never.clone()),
        }
        let schedule = report["found"]["schedule"].as_u64();
        if let Some(schedule) =
            schedule.filter(|own| self.found.as_ref().is_none_or(|(known, _)| own < known))
        {
            self.found = Some((schedule, report["found"].clone()));
        }
        Ok(())
    }

    fn report(self) -> Value {
        let of = self.shards.first().map_or(1, |(_, of)| *of);
        let names: Vec<String> = self.shards.iter().map(|(index, of)| format!("{index}/{of}")).collect();
        // If all shards are present, report the search as unsharded.
        let shard = if names.len() as u64 == of { "0/1".to_owned() } else { names.join(", ") };
        let never = self.never.unwrap_or_default();
        let (search, seed) = self.search.unwrap_or_default();
        let mut report = json!({
            "tried": self.tried,
            "undecided": self.undecided,
            "unchecked": self.unchecked,
            "seconds": self.seconds,
            "per_second": (self.tried as f64 / self.seconds.max(1e-6)).round(),
            "search": search,
            "seed": seed,
            "shard": shard,
            "coverage": { "rules": self.rules, "fired": self.rules - never.len() as u64, "never": never },
            "found": self.found.map(|(_, found)| found),
        });
        if self.is_interrupted {
            report["interrupted"] = true.into();
        }
        report
    }
}
