//! Starts the program, and keeps its last lines.

use super::Options;
use super::defect::Defect;
use super::disks::Disks;
use super::group::{Group, Reaper};
use super::output::log_path;
use super::pipes::{Inbox, Line, Tail, Tee, read_lines, read_log};
use super::wire::{self, Roster};
use crate::cli::Failure;
use crate::cli::output::unwritable;
use crate::model::{Lang, NodeId, said};
use std::cell::Cell;
use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::rc::Rc;
use std::sync::mpsc::{Receiver, SyncSender, TryRecvError, channel, sync_channel};
use std::thread;
use std::time::Duration;

/// The most lines that wait for the router. Beyond that, the nodes wait.
pub(super) const LINES_WAITING_MAX: usize = 64;
/// The longest wait for the rest of a killed process's log, which a daemon may keep open.
const LOG_WAIT: Duration = Duration::from_secs(2);
/// The time that a failing process gets to finish its traceback.
const EXIT_WAIT: Duration = Duration::from_secs(1);
/// The number of bytes that are kept of standard output and of standard error. A dump of all threads can be long.
const STDOUT_KEPT: usize = 16 << 10;
const STDERR_KEPT: usize = 1 << 20;

/// A line on a node's standard output.
pub(super) struct Printed {
    pub node: NodeId,
    /// Tells the lives of a node apart.
    pub pid: u32,
    pub line: Result<Line, Defect>,
}

pub(super) struct Launcher<'a> {
    options: &'a Options,
    roster: Roster,
    lang: Lang,
    lines: SyncSender<Printed>,
    next_id: Rc<Cell<u64>>,
    /// Dropped before the disks, to which a daemon may write.
    _reaper: Reaper,
    pub disks: Disks,
}

impl<'a> Launcher<'a> {
    /// Also returns the lines that all nodes will print.
    pub fn new(
        options: &'a Options,
        roster: Roster,
        lang: Lang,
    ) -> Result<(Self, Receiver<Printed>), Failure> {
        let (lines, printed) = sync_channel(LINES_WAITING_MAX);
        Ok((
            Self {
                options,
                roster,
                lang,
                lines,
                next_id: Rc::default(),
                _reaper: Reaper::new(),
                disks: Disks::new()?,
            },
            printed,
        ))
    }

    /// The command line without its folders.
    pub fn name(&self) -> String {
        let words = self.options.program.iter().filter_map(|word| Path::new(word).file_name());
        words.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")
    }

    pub fn launch(&self, node: NodeId) -> Result<Process, Failure> {
        let (program, name) = (&self.options.program[0], self.roster.name(node));
        let mut command = Command::new(program);
        command.args(&self.options.program[1..]).env("QUORATE_DATA", self.disks.of(&name)?);
        let log = self.options.logs.as_deref().map(|folder| open_log(folder, &name)).transpose()?;
        Process::spawn(&mut command, node, self.lines.clone(), log, Rc::clone(&self.next_id)).map_err(|error| {
            Failure::Input(said!(
                self.lang,
                "cannot start {program} ({error}). Specify a command such as `./node` or `python3 node.py` \
                 after `--`.",
                program = program.display(),
                error
            ))
        })
    }
}

fn open_log(folder: &Path, node: &str) -> Result<(File, PathBuf), Failure> {
    let path = log_path(folder, node);
    let opened = File::options().create(true).append(true).open(&path);
    Ok((opened.map_err(|error| unwritable(&path, &error))?, path))
}

/// Killed on drop.
pub(super) struct Process {
    pub group: Group,
    pub inbox: Inbox,
    /// The `id` of the next message, shared by all processes.
    next_id: Rc<Cell<u64>>,
    stdout: Tail,
    stderr: Tail,
    /// Disconnects when standard error has been read.
    log_end: Receiver<()>,
}

impl Process {
    fn spawn(
        command: &mut Command,
        node: NodeId,
        lines: SyncSender<Printed>,
        copy: Option<(File, PathBuf)>,
        next_id: Rc<Cell<u64>>,
    ) -> io::Result<Self> {
        let mut group =
            Group::spawn(command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()))?;
        let (pid, child) = (group.leader.id(), &mut group.leader);
        let (stdout, stderr) = (Tail::new(STDOUT_KEPT), Tail::new(STDERR_KEPT));
        let inbox = Inbox::new(child.stdin.take().expect("it is piped"))?;
        let mut output = Tee(child.stdout.take().expect("it is piped"), stdout.clone());
        let mut log = Tee(child.stderr.take().expect("it is piped"), stderr.clone());
        let send = move |line| lines.send(Printed { node, pid, line }).is_ok();
        let (report, (logging, log_end)) = (send.clone(), channel());
        // The pipes stay open after a defect, or the node would be reported for dying of SIGPIPE.
        thread::Builder::new().spawn(move || {
            if let Err(defect) = read_lines(&mut output, |line| send(Ok(line))) {
                send(Err(defect));
                let _ = io::copy(&mut output.0, &mut io::sink());
            }
        })?;
        thread::Builder::new().spawn(move || {
            let _logging = logging;
            if let Err(defect) = read_log(&mut log, copy) {
                report(Err(defect));
                let _ = io::copy(&mut log.0, &mut io::sink());
            }
        })?;
        Ok(Self { group, inbox, next_id, stdout, stderr, log_end })
    }

    /// Queues a message for standard input, with a unique `id` as in Maelstrom.
    pub fn send(&self, line: &str) {
        let id = self.next_id.replace(self.next_id.get() + 1);
        self.inbox.push(wire::with_id(line, id).as_deref().unwrap_or(line));
    }

    /// Waits briefly for the end of standard error, because a dying process may still be printing its traceback.
    pub fn await_traceback(&self) {
        let _ = self.log_end.recv_timeout(EXIT_WAIT);
    }

    /// Whether it has exited, and no child that shares its standard error is left.
    pub fn has_exited(&mut self) -> bool {
        matches!(self.group.leader.try_wait(), Ok(Some(_)))
            && self.log_end.try_recv() == Err(TryRecvError::Disconnected)
    }

    /// Kills the process. Each line of the result begins with a newline.
    pub fn into_last_lines(self, lang: Lang) -> String {
        drop(self.group);
        let _ = self.log_end.recv_timeout(LOG_WAIT);
        let outputs = [
            (said!(lang, "Last lines of standard output:"), self.stdout.lines(5)),
            (said!(lang, "Last lines of standard error:"), self.stderr.lines(20)),
        ];
        let shown = outputs.iter().filter(|(_, lines)| !lines.is_empty());
        shown.map(|(title, lines)| format!("\n  {title}\n  | {}", lines.join("\n  | "))).collect()
    }
}
