//! Keeps the text of files and arguments from controlling a terminal.

use crate::model;
use std::borrow::Cow;
use std::fmt::Write as _;
use std::io::{self, Write};

/// A text in which control characters, and those that reverse the direction of a line, are written as `\u001b`. Within
/// a JSON string, that means the same. Line feeds and tabs stay.
pub(crate) fn escaped(text: &str) -> Cow<'_, str> {
    if !text.contains(is_control) {
        return Cow::Borrowed(text);
    }
    let mut shown = String::with_capacity(text.len());
    for letter in text.chars() {
        if is_control(letter) {
            // Writing to a String cannot fail.
            let _ = write!(shown, "\\u{:04x}", u32::from(letter));
        } else {
            shown.push(letter);
        }
    }
    Cow::Owned(shown)
}

/// Parses the arguments of a program that extends [`command`](super::command), with help and options as in `quorate`.
#[doc(hidden)]
#[must_use]
pub fn arguments(command: clap::Command) -> clap::ArgMatches {
    parsed(super::help::arranged(command))
}

/// Parses the arguments of the process, or exits with `clap`'s message, in which they are escaped.
pub(super) fn parsed(command: clap::Command) -> clap::ArgMatches {
    command.clone().try_get_matches().unwrap_or_else(|error| {
        // A finished message no longer tells its own colours from an argument's, so it is made again.
        let shown = std::env::args_os().map(|word| escaped(&word.to_string_lossy()).replace('\n', "\\u000a"));
        match command.try_get_matches_from(shown) {
            Err(again) if again.kind() == error.kind() => again.exit(),
            Ok(_) | Err(_) => {
                let _ = write!(io::stderr(), "{}", escaped(&error.to_string()));
                std::process::exit(error.exit_code())
            }
        }
    })
}

fn is_control(letter: char) -> bool {
    model::is_control(letter) && !matches!(letter, '\n' | '\t')
}

/// An output for text, which it writes [`escaped`]. Each write must consist of whole characters.
pub(crate) struct Escaping<W>(pub(crate) W);

impl<W: Write> Write for Escaping<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.write_all(escaped(&String::from_utf8_lossy(bytes)).as_bytes())?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}
