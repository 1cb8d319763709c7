//! Runs other programs, and explains failures in one sentence.

use std::env;
use std::fmt;
use std::fs::{self, File};
use std::io;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

/// An error that stops a task, with a message for the user.
#[derive(Debug)]
pub struct XtaskError(String);

/// The result of a task or one of its steps.
pub type XtaskResult<T = ()> = Result<T, XtaskError>;

impl XtaskError {
    /// Creates an error with the given message.
    pub fn new(message: impl Into<String>) -> Self {
        Self(message.into())
    }

    /// Returns a `map_err` closure that prefixes an I/O error with `what`, such as "Cannot read X".
    pub fn io(what: impl fmt::Display) -> impl FnOnce(io::Error) -> Self {
        move |error| Self(format!("{what}: {error}."))
    }
}

impl fmt::Display for XtaskError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.0)
    }
}

/// Prints a command and runs it to completion. Returns an error if it fails.
pub fn run(command: &mut Command) -> XtaskResult {
    let line = format_command(command);
    println!("$ {line}");
    match command.status() {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(XtaskError::new(format!("`{line}` failed ({status})."))),
        Err(error) => Err(XtaskError::new(format!("`{line}` did not start: {error}."))),
    }
}

/// Another xtask subcommand running in a background process.
pub struct BackgroundTask {
    child: Child,
    /// The file that captures the task's output, which is printed when the task ends.
    log: PathBuf,
}

impl BackgroundTask {
    /// Starts the task. It runs to completion even if `wait` is never called.
    pub fn start(arguments: &[&str], log: PathBuf) -> XtaskResult<Self> {
        let start = || {
            let file = File::create(&log)?;
            let mut child = Command::new(env::current_exe()?);
            child.args(arguments).stdin(Stdio::null()).stdout(file.try_clone()?).stderr(file).spawn()
        };
        let name = arguments.join(" ");
        let child = start().map_err(XtaskError::io(format!("`cargo xtask {name}` did not start")))?;
        Ok(Self { child, log })
    }

    /// Waits for the task to end, without reporting its result.
    pub fn finish(mut self) {
        if let Ok(None) = self.child.try_wait() {
            println!(
                "\nWaiting for the background task, whose output is in {}. Ctrl-C stops it.",
                self.log.display()
            );
            let _ = self.child.wait();
        }
    }

    /// Waits for the task to end and prints its output.
    pub fn wait(mut self) -> XtaskResult {
        println!(
            "This task has been running in the background since the first step. Its output is in {} until \
             it finishes.",
            self.log.display()
        );
        let status = self.child.wait().map_err(XtaskError::io("Cannot wait for the background task"))?;
        print!("{}", fs::read_to_string(&self.log).unwrap_or_default());
        if status.success() { Ok(()) } else { Err(XtaskError::new("See above.")) }
    }
}

/// The standard output of a command; `None` if it does not start or fails.
pub fn capture_stdout(command: &mut Command) -> Option<String> {
    let output = command.stderr(Stdio::null()).output().ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    output.status.success().then_some(text)
}

/// Formats a command as a shell line, including its environment variables except `PATH`.
pub fn format_command(command: &Command) -> String {
    let variables = command.get_envs().filter_map(|(name, value)| {
        let value = value?.to_string_lossy();
        (name != "PATH").then(|| format!("{}={}", name.to_string_lossy(), shell_quote(&value)))
    });
    let words = std::iter::once(command.get_program())
        .chain(command.get_args())
        .map(|word| shell_quote(&word.to_string_lossy()));
    variables.chain(words).collect::<Vec<_>>().join(" ")
}

fn shell_quote(word: &str) -> String {
    if word.is_empty() || word.contains([' ', '"', '$', '*']) { format!("'{word}'") } else { word.to_owned() }
}

/// Formats a duration, such as `0.4 s`, `12 s` or `3 min 08 s`.
pub fn format_duration(duration: Duration) -> String {
    let seconds = duration.as_secs();
    if seconds >= 60 {
        format!("{} min {:02} s", seconds / 60, seconds % 60)
    } else if seconds >= 10 {
        format!("{seconds} s")
    } else {
        format!("{:.1} s", duration.as_secs_f32())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_is_shown_as_typed() {
        let mut command = Command::new("cargo");
        command.args(["doc", "--no-deps"]);
        command.env("RUSTDOCFLAGS", "-D warnings").env("PATH", "/x");
        assert_eq!(format_command(&command), "RUSTDOCFLAGS='-D warnings' cargo doc --no-deps");
    }

    #[test]
    fn durations_are_spoken() {
        let spoken = |millis| format_duration(Duration::from_millis(millis));
        assert_eq!(spoken(430), "0.4 s");
        assert_eq!(spoken(12_900), "12 s");
        assert_eq!(spoken(188_000), "3 min 08 s");
    }

    #[test]
    fn a_failed_command_is_named() {
        let failure = run(&mut Command::new("no-such-program")).expect_err("cannot start");
        assert!(failure.to_string().contains("`no-such-program` did not start"));
    }
}
