//! `quorate survive`: reports which failures a real cluster tolerates.

use super::recognise::{InputFileKind, reject_scenario_argument, suggest_other_subcommand};
use super::{CliError, input, print_diagnostic};
use crate::model::{Lang, said};
use crate::scenario::{self, InputError};
use crate::survive::{
    CLUSTER_PRESETS, Cluster, FailureStep, ImportedCluster, STEPS_MAX, import_files, unconfirmed_assumptions,
    with_notes, without_logins,
};
use clap::{Arg, ArgAction, ArgMatches, Args, Command, FromArgMatches};
use std::io::Write;
use std::path::{Path, PathBuf};

/// The maximum file size in bytes. It is large because a genesis file contains a chain's state as well as its
/// validators.
const FILE_BYTES_MAX: usize = 64 << 20;

#[derive(Args)]
pub(crate) struct Options {
    /// A cluster file, configuration files, `-` for standard input, or the name of an example cluster.
    #[arg(value_name = "FILE", required = true, long_help = file_help())]
    files: Vec<PathBuf>,
    #[command(flatten)]
    steps: FailureStepArgs,
    /// Assign nodes to a site, by name or address. May be repeated.
    #[arg(long, value_name = "NAME=NODES")]
    site: Vec<String>,
    /// Print every row with its reason, and all assumptions, notes and advice.
    #[arg(long, conflicts_with_all = ["cluster", "advised", "run"])]
    all: bool,
    /// Print the result as JSON.
    #[arg(long, group = "print")]
    json: bool,
    /// Print the cluster description as a Quorate cluster file.
    #[arg(long, group = "print", conflicts_with_all = ["lose", "stop"])]
    cluster: bool,
    /// Print the cluster file with the recommended change applied. A change that prevents lost writes takes
    /// priority.
    #[arg(long, group = "print", conflicts_with_all = ["lose", "stop"])]
    advised: bool,
    /// Print a scenario that demonstrates this row of the table. Without a row number, the scenario shows the
    /// failures given with --lose and --stop.
    #[arg(long, value_name = "ROW", group = "print")]
    run: Option<Option<usize>>,
}

fn file_help() -> String {
    let ready: Vec<&str> = CLUSTER_PRESETS.iter().map(|ready| ready.id).collect();
    format!(
        "The files that describe the cluster, or `-` for standard input. Accepts one Quorate cluster file, or \
         any number of configurations (zoo.cfg, corosync.conf, genesis.json, controller.quorum.voters, \
         sentinel.conf, redis.conf, patroni.yml) and command outputs (rs.conf(), etcdctl member list, pvecm \
         status, consul operator raft list-peers, SENTINEL masters, INFO replication, patronictl list and \
         show-config, kafka-topics --describe, MySQL's SHOW VARIABLES). You can \
         also name an example cluster: {}.",
        ready.join(", ")
    )
}

/// The argument of each `--lose` and `--stop`, and whether it is a clean shutdown. These are parsed manually
/// because clap's derive macro would lose their relative order.
struct FailureStepArgs(Vec<(String, bool)>);

impl Args for FailureStepArgs {
    fn augment_args(command: Command) -> Command {
        let step =
            |name: &'static str| Arg::new(name).long(name).value_name("NAMES").action(ArgAction::Append);
        command
            .arg(step("lose").help(
                "Fail these nodes, racks, sites or links at the same time. An address from the input \
                 names a node or, without a port, its whole machine. Write east..west for a link, or \
                 db-1.. to isolate a primary. Each additional --lose or --stop is applied after the \
                 cluster has settled. The exit code is 0 if the cluster is certain to accept writes and \
                 to lose none, 1 if it stops or can lose acknowledged writes, and 2 if the input does not \
                 determine the result",
            ))
            .arg(step("stop").help("Like --lose, but the nodes shut down cleanly"))
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

impl FromArgMatches for FailureStepArgs {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let mut steps = Vec::new();
        for (id, clean) in [("lose", false), ("stop", true)] {
            let names = matches.get_many::<String>(id).into_iter().flatten();
            let places = matches.indices_of(id).into_iter().flatten();
            steps.extend(places.zip(names).map(|(place, names)| (place, (names.clone(), clean))));
        }
        steps.sort();
        Ok(Self(steps.into_iter().map(|(_, step)| step).collect()))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        Self::from_arg_matches(matches).map(|steps| *self = steps)
    }
}

/// Runs the subcommand, prints its result and returns the exit code.
pub(crate) fn execute(options: Options, lang: Lang, out: &mut impl Write) -> Result<u8, CliError> {
    let read = |file: &PathBuf| Ok((input::display_name(file), read_file_or_example(file, lang)?));
    let files = options.files.iter().map(read).collect::<Result<Vec<_>, CliError>>()?;
    let refused = |error: InputError| match files.as_slice() {
        [(name, _)] => CliError::invalid_scenario(name, &error, lang),
        _ => CliError::Input(error.sentence(lang)),
    };
    let mut imported = import_files(&files).map_err(|error| {
        let mut all = options.files.iter().zip(&files);
        all.find_map(|(file, (_, text))| {
            suggest_other_subcommand(file, text, &[InputFileKind::Cluster], lang)
        })
        .unwrap_or_else(|| refused(error))
    })?;
    imported.notes.iter().for_each(|note| print_diagnostic(&note.get(lang)));
    let addresses = format_addresses(&imported, lang);
    let unknown = |error| {
        addresses.iter().for_each(|line| print_diagnostic(line));
        refused(error)
    };
    options.site.iter().try_for_each(|site| imported.assign_site(site)).map_err(unknown)?;
    let cluster = &imported.cluster;
    if options.steps.0.len() > STEPS_MAX {
        return Err(CliError::Input(said!(
            lang,
            "--lose and --stop can be used at most {STEPS_MAX} times in total.",
            STEPS_MAX
        )));
    }
    let step = |(names, clean): &(String, bool)| {
        let path = if *clean { "--stop" } else { "--lose" }.to_owned();
        imported.parse_failure_step(names, *clean).map_err(|error| unknown(InputError { path, ..error }))
    };
    let steps = options.steps.0.iter().map(step).collect::<Result<Vec<_>, _>>()?;
    let json = |answer| format!("{}\n", with_notes(answer, &imported, lang));
    let mut text = match options.run {
        Some(row) => scenario_json(cluster, row, &steps, lang)?,
        None if options.cluster => cluster.to_pretty_json(),
        None if options.advised => advised_cluster_text(cluster, lang),
        None if steps.is_empty() && options.json => json(cluster.survey().to_json(cluster, lang)),
        None if steps.is_empty() => format_table(&imported, options.all, lang),
        None if options.json => json(cluster.outcome_after_steps_json(&steps, lang).map_err(refused)?),
        None => cluster.outcome_after_steps_text(&steps, options.all, lang).map_err(refused)?,
    };
    if options.cluster || options.advised || options.run.is_some() {
        unconfirmed_assumptions(cluster).iter().for_each(|text| print_diagnostic(&text.get(lang)));
    } else if !options.json {
        text.extend(addresses.map(|line| line + "\n"));
    }
    out.write_all(text.as_bytes())?;
    let is_asked = options.run.is_none() && !steps.is_empty();
    Ok(if is_asked { cluster.judge(&steps).exit_code() } else { 0 })
}

/// Lists the name assigned to each address, or returns `None` if all nodes are named after their hosts.
fn format_addresses(imported: &ImportedCluster, lang: Lang) -> Option<String> {
    let pairs: Vec<_> = imported
        .names_by_address()
        .iter()
        .map(|(address, names)| format!("{address} = {}", names.join(lang.marks().list)))
        .collect();
    (!pairs.is_empty()).then(|| said!(lang, "Addresses: {list}", list = pairs.join(lang.marks().semicolon)))
}

/// Formats the cluster's title, followed by the table of failures and their outcomes, or only its summary unless
/// `is_full`.
fn format_table(imported: &ImportedCluster, is_full: bool, lang: Lang) -> String {
    let (cluster, survey) = (&imported.cluster, imported.cluster.survey());
    let title = if cluster.title.is_empty() { String::new() } else { format!("{}\n", cluster.title) };
    let notes: String = imported.notes.iter().map(|note| format!("quorate: {}\n", note.get(lang))).collect();
    let beside = notes + &title + &format_addresses(imported, lang).unwrap_or_default();
    title + &if is_full { survey.to_text(lang) } else { survey.format_summary(cluster.system, &beside, lang) }
}

/// Reads a file. If no such file exists, returns the example cluster with that name.
fn read_file_or_example(file: &Path, lang: Lang) -> Result<String, CliError> {
    if let Some(ready) = CLUSTER_PRESETS.iter().find(|ready| file == Path::new(ready.id) && !file.is_file()) {
        return Ok(ready.document.to_owned());
    }
    reject_scenario_argument(file, lang)?;
    let name = without_logins(&input::display_name(file));
    if file != Path::new("-") && matches!(file.try_exists(), Ok(false)) {
        let list = CLUSTER_PRESETS.iter().map(|ready| ready.id).collect::<Vec<_>>().join(lang.marks().list);
        return Err(CliError::Input(said!(
            lang,
            "{name}: no such file. The example clusters are {list}.",
            name,
            list
        )));
    }
    let (text, most) = (input::read(file, FILE_BYTES_MAX, lang)?, FILE_BYTES_MAX >> 20);
    if text.len() > FILE_BYTES_MAX {
        return Err(CliError::Input(said!(
            lang,
            "{name}: a cluster file must not exceed {most} MB.",
            name,
            most
        )));
    }
    Ok(text)
}

/// Prints the recommended configuration change and returns the cluster file with that change applied. If there is
/// none, the cluster is returned unchanged, so that a shell pipeline still works.
fn advised_cluster_text(cluster: &Cluster, lang: Lang) -> String {
    let survey = cluster.survey();
    let advice = survey.data_advice.as_ref().or(survey.advice.as_ref());
    print_diagnostic(&advice.map_or(&survey.weakness, |advice| &advice.text).get(lang));
    advice.map_or(cluster, |advice| &advice.cluster).to_pretty_json()
}

/// Returns the scenario JSON that simulates a 1-based `row` of the cluster's failure table, or the given failure steps.
fn scenario_json(
    cluster: &Cluster,
    row: Option<usize>,
    steps: &[FailureStep],
    lang: Lang,
) -> Result<String, CliError> {
    let scenario = match (row, steps) {
        (None, [_, ..]) => cluster.run(steps, None),
        (Some(number), []) => {
            let rows = cluster.survey().rows;
            let row = number.checked_sub(1).and_then(|index| rows.get(index)).ok_or_else(|| {
                CliError::Input(said!(
                    lang,
                    "--run must be a row number from 1 to {most}, not {number}.",
                    most = rows.len(),
                    number
                ))
            })?;
            cluster.run(&row.steps, row.leader)
        }
        (None, []) | (Some(_), [_, ..]) => {
            return Err(CliError::Input(said!(
                lang,
                "--run requires either a row number or failures from --lose or --stop, but not both."
            )));
        }
    };
    let scenario = scenario.map_err(|why| CliError::Input(why.get(lang).to_owned()))?;
    Ok(scenario::to_json_pretty(&scenario))
}
