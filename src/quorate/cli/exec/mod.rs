//! `quorate exec`: runs a program as the nodes of a cluster, in real time, and checks what its clients saw.
//!
//! The nodes speak the protocol of Maelstrom's workload `lin-kv`. One thread, the [`router`], owns the clock, the
//! network and the clients. Each pipe has a thread of its own, so that no node can block the router.

mod clients;
mod config;
mod defect;
mod disks;
mod group;
mod nemesis;
mod network;
mod node;
mod output;
mod pipes;
mod process;
mod recorder;
mod report;
mod router;
mod services;
mod traceback;
mod wire;
mod workload;

use super::interrupt::SignalGuard;
use super::readable::OutputFormatArgs;
use super::{CliError, EXIT_OUTPUT_ERROR, print_diagnostic, time};
use crate::model::{Lang, NODES_MAX, said};
use clap::{Args, ValueEnum, value_parser};
use config::{Concurrency, ExecConfig};
use process::Launcher;
use router::Router;
use std::ffi::OsString;
use std::io::Write;
use std::path::{Path, PathBuf};

/// The arguments of `quorate exec`.
#[derive(Args)]
#[command(after_help = "\
The QUORATE_DATA environment variable gives each node a folder that persists across crashes.
A clean shutdown sends SIGTERM to the node, and kills it if it has not exited after 5 s.

Exit codes:
  0  passed: the history is linearizable
  1  failed: the history is not linearizable
  2  no verdict: an argument is invalid, the scenario asks for something that cannot be applied to
     real processes, a node misbehaved, the program does not implement lin-kv, no reply showed a
     written value, or the run reached a limit
  3  the recording could not be written

Examples:
  quorate exec -- python3 node.py
  quorate exec --node-count 5 --nemesis partition --time-limit 60 --rate 30 -- ./raft
  quorate exec faults.json --warm-up 5000 -o run.jsonl -- ./raft
  quorate serve run.jsonl --open")]
pub(super) struct ExecArgs {
    /// A scenario file, the name of a gallery scenario, or a link. By default, three nodes run for ten
    /// seconds without faults, and clients access the same keys through all three nodes.
    scenario: Option<String>,
    /// The program to run for each node, followed by its arguments.
    #[arg(last = true, required = true)]
    program: Vec<OsString>,
    /// Where to write the recording. An existing file is overwritten only if it is a recording made by this
    /// command. The default is quorate-exec.jsonl, and an earlier recording of that name is renamed and kept.
    #[arg(short, long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// The number of nodes, if there is no scenario. They are named n1, n2, …
    #[arg(long, value_name = "N", conflicts_with = "scenario", value_parser = value_parser!(u8).range(1..=NODES_MAX as i64))]
    nodes: Option<u8>,
    /// The number of nodes, named n0, n1, … as in Maelstrom. If a scenario is given, it must have the same
    /// number of nodes.
    #[arg(long, value_name = "N", conflicts_with = "nodes", value_parser = value_parser!(u8).range(1..=NODES_MAX as i64))]
    node_count: Option<u8>,
    /// Inject random partitions, as Maelstrom does. Its kill and pause faults are not supported: use a scenario
    /// to crash or pause nodes.
    #[arg(long, value_name = "FAULT", value_enum)]
    nemesis: Option<Nemesis>,
    /// The mean duration of a partition, and the mean time between partitions, in seconds. The default is 10
    /// seconds or a fifth of the run, whichever is shorter.
    #[arg(long, value_name = "SECONDS", value_parser = time::parse_seconds, allow_negative_numbers = true)]
    nemesis_interval: Option<f64>,
    /// The number of clients, such as 10, or a multiple of the number of nodes, such as 2n. The maximum is 32.
    /// If a scenario defines clients, it must have the same number.
    #[arg(long, value_name = "N", value_parser = Concurrency::parse, allow_negative_numbers = true)]
    concurrency: Option<Concurrency>,
    /// The target number of requests per second across all clients. The actual rate is lower if replies are
    /// slow.
    #[arg(long, value_name = "N", allow_negative_numbers = true)]
    rate: Option<f64>,
    /// Like --until, but in seconds.
    #[arg(long, value_name = "SECONDS", value_parser = time::parse_seconds, conflicts_with = "until", allow_negative_numbers = true)]
    time_limit: Option<f64>,
    /// End the run at this time, in ms, instead of at the scenario's end.
    #[arg(long, value_name = "MS", value_parser = time::parse_ms, allow_negative_numbers = true)]
    until: Option<f64>,
    /// Let the nodes run for this many ms before the scenario begins, so that they can elect a leader.
    #[arg(long, value_name = "MS", value_parser = time::parse_ms, default_value_t = 0.0, allow_negative_numbers = true)]
    warm_up: f64,
    /// How long to wait, in ms, before treating a node as unresponsive. Within this time, a node must reply
    /// to `init`, and must send at least one message after receiving a request.
    #[arg(long, value_name = "MS", value_parser = time::parse_ms, default_value_t = 10_000.0, allow_negative_numbers = true)]
    timeout: f64,
    /// Append each node's standard error to n1.log, n2.log, … in this folder.
    #[arg(long, value_name = "FOLDER")]
    logs: Option<PathBuf>,
    #[command(flatten)]
    output: OutputFormatArgs,
}

impl ExecArgs {
    fn recording_path(&self) -> &Path {
        self.out.as_deref().unwrap_or(Path::new("quorate-exec.jsonl"))
    }
}

#[derive(Clone, Copy, ValueEnum)]
enum Nemesis {
    Partition,
}

/// Runs the nodes, writes the recording and prints the verdict.
pub(super) fn exec(options: &ExecArgs, lang: Lang, out: &mut impl Write) -> Result<u8, CliError> {
    let conditions = ExecConfig::from_options(options, lang)?;
    output::check_output_paths(options, conditions.roster, lang)?;
    let interrupt = SignalGuard::catch()?;
    let run = {
        let (launcher, lines) = Launcher::new(options, conditions.roster, lang)?;
        let router = Router::start(&conditions, &launcher, lang)?;
        print_diagnostic(&said!(
            lang,
            "running {nodes} nodes for {seconds} s in real time. Real-time runs are not exactly \
             reproducible.",
            seconds = conditions.end.as_ms() / 1e3,
            nodes = conditions.roster.size
        ));
        router.run(&lines, &interrupt)?
    };
    let interrupted = interrupt.exit_code();
    drop(interrupt);
    let is_saved =
        run.recording.as_ref().is_none_or(|recording| output::save_recording(options, recording, lang));
    let code = if let Some(code) = interrupted {
        print_diagnostic(&said!(lang, "interrupted. All nodes have been stopped."));
        code
    } else {
        report::print_verdict(&run, &conditions, options, lang, out)?.exit_code()
    };
    if !is_saved {
        return Ok(interrupted.unwrap_or(EXIT_OUTPUT_ERROR));
    }
    if run.recording.is_some() && run.workload.mismatch_message(lang).is_none() {
        print_diagnostic(&said!(
            lang,
            "to play the recording: quorate serve {file}",
            file = options.recording_path().display()
        ));
    }
    Ok(code)
}
