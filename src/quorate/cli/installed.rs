//! The subcommands that only `quorate` itself has. Programs that extend [`command`] may use their names.

use super::page::{Effort, Page};
use super::{Failure, carry_out, class, command, course, exec, execute, help, list, serve, site, terminal};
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
enum Installed {
    /// Serve the playground on this machine, with a scenario, a lesson or a recording.
    ///
    /// The page follows each change of the file. Nothing is served but the page and that file. The first line of the
    /// output is the address.
    #[command(display_order = 0)]
    Serve(serve::Options),
    /// Write the page as plain files, for embedding runs in a site of your own.
    Site {
        /// A folder that is new or empty, or that this command has written before.
        folder: PathBuf,
    },
    /// List the scenarios of the gallery and the ready-made clusters.
    List {
        /// List only those with this word in their name or title.
        word: Option<String>,
    },
    /// Print the skeleton of an exercise of the course, in JavaScript.
    Exercise(course::ExerciseOptions),
    /// Test the code of a node, written in JavaScript, and find its smallest failure.
    ///
    /// A line such as `// exercise: election` selects the scenarios of that exercise. Other code is tested in its own
    /// scenario. A search follows. The exit code is 0 if all pass, 1 if not, and 2 if only the clock has stopped the script.
    Test(course::TestOptions),
    /// Grade a class: which goals of a lesson each student's links reach.
    ///
    /// All links of a person count together. For an exercise such as `script/election`, the test of each code grades it.
    /// The exit code is 2 if a link cannot be graded.
    Grade(class::Options),
    /// Run a program for Maelstrom's lin-kv as a cluster, and check that it is linearizable.
    ///
    /// The nodes may be in any language; other workloads are not run. They run in real time, with the scenario's clients,
    /// delays, partitions, crashes and pauses, so a run cannot be repeated exactly. Prints the verdict as `check` does, and
    /// writes a recording that `serve` plays.
    Exec(exec::Options),
    /// Print a script that completes subcommands and options in a shell.
    #[command(after_help = "\
Examples:
  quorate completions bash > ~/.local/share/bash-completion/completions/quorate
  quorate completions fish > ~/.config/fish/completions/quorate.fish
  source <(quorate completions zsh)")]
    Completions { shell: Shell },
}

/// The description of the program `quorate`: [`command`], and the subcommands that other programs do not inherit.
#[doc(hidden)]
#[must_use]
pub fn whole() -> clap::Command {
    help::arranged(Installed::augment_subcommands(command()))
}

/// The program `quorate`. `carried` is the page as a gzipped tar archive.
#[doc(hidden)]
#[must_use]
pub fn main(carried: Option<&[u8]>) -> ExitCode {
    thread::scope(|scope| {
        match thread::Builder::new().stack_size(THREAD_STACK_BYTES).spawn_scoped(scope, || run(carried)) {
            Ok(program) => program.join().unwrap_or_else(|panic| resume_unwind(panic)),
            Err(_) => run(carried),
        }
    })
}

fn run(carried: Option<&[u8]>) -> ExitCode {
    let arguments = terminal::parsed(whole());
    if !arguments.subcommand_name().is_some_and(Installed::has_subcommand) {
        return execute(&arguments);
    }
    let lang = arguments.get_one::<Lang>("lang").copied().unwrap_or_default();
    let installed = Installed::from_arg_matches(&arguments).unwrap_or_else(|error| error.exit());
    carry_out(|out| installed.execute(carried, lang, out))
}

impl Installed {
    fn execute(self, carried: Option<&[u8]>, lang: Lang, out: &mut impl Write) -> Result<u8, Failure> {
        let page = |effort| move || Page::find(carried, effort, lang);
        match self {
            Self::Serve(options) => serve::serve(&options, page(Effort::Quick), lang, out)?,
            Self::Site { folder } => site::write(&folder, page(Effort::Optimised), lang, out)?,
            Self::List { word } => list::print(word.as_deref().unwrap_or_default(), lang, out)?,
            Self::Exercise(options) => course::exercise(&options, lang, out)?,
            Self::Test(options) => return course::test(&options, lang, out),
            Self::Grade(options) => return options.execute(lang, out),
            Self::Exec(options) => return exec::exec(&options, lang, out),
            Self::Completions { shell } => {
                // The generator panics if it cannot write.
                let mut script = Vec::new();
                clap_complete::generate(shell, &mut whole(), "quorate", &mut script);
                out.write_all(&script)?;
            }
        }
        Ok(0)
    }
}
