//! The subcommands specific to the `quorate` binary. A kit's command has only those of [`command`].

use super::page::{PageBuildProfile, PlaygroundFiles};
use super::{CliError, command, course, exec, execute, help, list, run_subcommand, serve, site, terminal};
use crate::model::Lang;
use crate::script::sandbox::THREAD_STACK_BYTES;
use clap::{FromArgMatches, Subcommand};
use clap_complete::Shell;
use std::io::Write;
use std::panic::resume_unwind;
use std::path::PathBuf;
use std::process::ExitCode;
use std::thread;

#[derive(Subcommand)]
enum QuorateOnlyCommand {
    /// Serve the playground locally, optionally with a scenario, lesson or recording.
    ///
    /// The playground updates whenever the file changes. Only the playground and that file are served. The
    /// first line of output is the URL.
    #[command(display_order = 0)]
    Serve(serve::ServeArgs),
    /// Export the playground as static files, to embed runs in your own site.
    Site {
        /// The output folder. It must be new, empty, or previously written by this command.
        folder: PathBuf,
    },
    /// List the built-in scenarios (the gallery) and the example clusters.
    List {
        /// Search for a topic, system, message or title, in English or Chinese. The best match comes first.
        word: Vec<String>,
    },
    /// Print the JavaScript starter code for a course exercise.
    Exercise(course::ExerciseOptions),
    /// Test a node written in JavaScript, and minimise any counterexample.
    ///
    /// A line such as `// exercise: election` selects that exercise's test scenarios. Without such a line,
    /// the code is tested in its own scenario, where its clients must get replies once all faults have ended.
    /// Random fault schedules are tried next. The exit code is 0 if all tests pass, 1 if a test fails, and 2 if
    /// there is no verdict, because a check gave up or the script reached the wall-clock time limit.
    Test(course::TestOptions),
    /// Run a Maelstrom lin-kv program as a cluster and check it for linearizability.
    ///
    /// The program can be written in any language. Other Maelstrom workloads are not supported. The nodes run
    /// with the scenario's clients, delays, partitions, crashes and pauses. They run in real time, so a run
    /// is not exactly reproducible. Prints the verdict in the same format as `check`, and writes a recording
    /// that you can play with `serve`.
    Exec(exec::ExecArgs),
    /// Print a shell completion script.
    #[command(after_help = "\
Examples:
  quorate completions bash > ~/.local/share/bash-completion/completions/quorate
  quorate completions fish > ~/.config/fish/completions/quorate.fish
  source <(quorate completions zsh)")]
    Completions { shell: Shell },
}

/// Returns the full CLI definition of `quorate`, which is [`command`] plus the subcommands that a kit's
/// command lacks.
#[must_use]
pub fn full_command() -> clap::Command {
    help::with_grouped_help(QuorateOnlyCommand::augment_subcommands(command()))
}

/// The entry point of the `quorate` binary. `embedded_page` is the playground as a gzipped tar archive.
pub fn main(embedded_page: Option<&[u8]>) -> ExitCode {
    thread::scope(|scope| {
        match thread::Builder::new().stack_size(THREAD_STACK_BYTES).spawn_scoped(scope, || run(embedded_page))
        {
            Ok(program) => program.join().unwrap_or_else(|panic| resume_unwind(panic)),
            Err(_) => run(embedded_page),
        }
    })
}

fn run(embedded_page: Option<&[u8]>) -> ExitCode {
    let arguments = terminal::parse_or_exit(full_command());
    if !arguments.subcommand_name().is_some_and(QuorateOnlyCommand::has_subcommand) {
        return execute(&arguments);
    }
    let lang = arguments.get_one::<Lang>("lang").copied().unwrap_or_default();
    let installed = QuorateOnlyCommand::from_arg_matches(&arguments).unwrap_or_else(|error| error.exit());
    run_subcommand(|out| installed.execute(embedded_page, lang, out))
}

impl QuorateOnlyCommand {
    fn execute(self, embedded_page: Option<&[u8]>, lang: Lang, out: &mut impl Write) -> Result<u8, CliError> {
        let page = |profile| move || PlaygroundFiles::load(embedded_page, profile, lang);
        match self {
            Self::Serve(options) => serve::serve(&options, page(PageBuildProfile::Quick), lang, out)?,
            Self::Site { folder } => {
                site::export_site(&folder, page(PageBuildProfile::Optimised), lang, out)?
            }
            Self::List { word } => list::print(&word.join(" "), lang, out)?,
            Self::Exercise(options) => course::print_exercise(&options, lang, out)?,
            Self::Test(options) => return course::test_script(&options, lang, out),
            Self::Exec(options) => return exec::exec(&options, lang, out),
            Self::Completions { shell } => {
                // The generator panics if it cannot write.
                let mut script = Vec::new();
                clap_complete::generate(shell, &mut full_command(), "quorate", &mut script);
                out.write_all(&script)?;
            }
        }
        Ok(0)
    }
}
