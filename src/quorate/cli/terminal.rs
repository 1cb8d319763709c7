//! Escapes control characters, so that text from files and arguments cannot control the terminal.

pub(super) use crate::scenario::escape_controls;
use std::io::{self, Write};

/// Parses the arguments of a program that extends [`command`](super::command), with help and options as in `quorate`.
#[doc(hidden)]
#[must_use]
pub fn parse_arguments(command: clap::Command) -> clap::ArgMatches {
    parse_or_exit(super::help::with_grouped_help(command))
}

/// Parses the process's arguments. On failure, exits with `clap`'s message, with control characters in the
/// arguments escaped.
pub(super) fn parse_or_exit(command: clap::Command) -> clap::ArgMatches {
    command.clone().try_get_matches().unwrap_or_else(|error| {
        // In a rendered message, clap's colour codes cannot be distinguished from those in an argument, so parse
        // again with escaped arguments.
        let shown =
            std::env::args_os().map(|word| escape_controls(&word.to_string_lossy()).replace('\n', "\\u000a"));
        match command.try_get_matches_from(shown) {
            Err(again) if again.kind() == error.kind() => again.exit(),
            Ok(_) | Err(_) => {
                let _ = write!(io::stderr(), "{}", escape_controls(&error.to_string()));
                std::process::exit(error.exit_code())
            }
        }
    })
}

/// A writer that applies [`escape_controls`] to its text. Each write must consist of whole characters.
pub(crate) struct EscapingWriter<W>(pub(crate) W);

impl<W: Write> Write for EscapingWriter<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.write_all(escape_controls(&String::from_utf8_lossy(bytes)).as_bytes())?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}
