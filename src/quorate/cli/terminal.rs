//! Standard output. Control characters are escaped, so that text from files and arguments cannot control the terminal.

pub(super) use crate::scenario::escape_controls;
use std::io::{self, ErrorKind, Write};
use std::sync::atomic::{AtomicBool, Ordering};

static IS_STDOUT_CLOSED: AtomicBool = AtomicBool::new(false);

/// Parses the arguments of a program that extends [`command`](super::command), with help and options as in `quorate`.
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

/// Returns whether the reader of standard output has gone, so that work which only prints can stop.
pub(super) fn is_stdout_closed() -> bool {
    IS_STDOUT_CLOSED.load(Ordering::Relaxed)
}

/// Standard output, which discards its text once the reader has gone, as in `| head`. A command therefore still reaches
/// its own exit code.
pub(super) struct Stdout(pub(super) io::StdoutLock<'static>);

impl Stdout {
    fn unless_closed(&mut self, write: impl FnOnce(&mut dyn Write) -> io::Result<()>) -> io::Result<()> {
        match write(&mut self.0) {
            // Some programs use sockets as pipes.
            Err(error) if matches!(error.kind(), ErrorKind::BrokenPipe | ErrorKind::ConnectionReset) => {
                IS_STDOUT_CLOSED.store(true, Ordering::Relaxed);
                Ok(())
            }
            written => written,
        }
    }
}

impl Write for Stdout {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.unless_closed(|out| out.write_all(bytes)).map(|()| bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.unless_closed(|out| out.flush())
    }
}
