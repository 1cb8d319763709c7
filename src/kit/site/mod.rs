//! The CLI for a third-party protocol. It has Quorate's subcommands, plus `serve` and `build` for the playground.

mod build;
mod fuel;
mod serve;

use anyhow::{Context, Result, bail};
use build::WasmBuilder;
use clap::{FromArgMatches, Subcommand};
use quorate::cli;
use std::path::PathBuf;
use std::process::ExitCode;

#[derive(Subcommand)]
enum SiteCommand {
    /// Build and serve the playground with this protocol. Reload the page to rebuild.
    Serve {
        /// The port to listen on at 127.0.0.1.
        #[arg(long, default_value_t = 8080)]
        port: u16,
        /// The Cargo profile.
        #[arg(long, default_value = "dev")]
        profile: String,
    },
    /// Export the playground with this protocol as static files for any web server.
    Build {
        /// The output folder.
        #[arg(long, short, value_name = "FOLDER", default_value = "dist")]
        out: PathBuf,
        /// The Cargo profile.
        #[arg(long, default_value = "release")]
        profile: String,
    },
}

/// Runs the CLI, or prints the errors in the protocols' declarations if there are any.
pub(crate) fn run_cli(mistakes: Option<String>) -> ExitCode {
    execute(mistakes).unwrap_or_else(|error| {
        eprintln!("{error:#}");
        ExitCode::from(cli::EXIT_BAD_INPUT)
    })
}

fn execute(mistakes: Option<String>) -> Result<ExitCode> {
    let arguments = cli::parse_arguments(SiteCommand::augment_subcommands(cli::command()));
    if let Some(mistakes) = mistakes {
        bail!(mistakes);
    }
    if !arguments.subcommand_name().is_some_and(SiteCommand::has_subcommand) {
        return Ok(cli::execute(&arguments));
    }
    match SiteCommand::from_arg_matches(&arguments)? {
        SiteCommand::Serve { port, profile } => serve::serve(&WasmBuilder::new(profile)?, port)?,
        SiteCommand::Build { out, profile } => {
            let builder = WasmBuilder::new(profile)?;
            std::fs::create_dir_all(&out).with_context(|| format!("Cannot write to {}", out.display()))?;
            build::write_site(&builder.compile()?, &out)?;
            println!(
                "Exported the playground to {}. Use its embed.js to embed runs in other pages.",
                out.display()
            );
        }
    }
    Ok(ExitCode::SUCCESS)
}
