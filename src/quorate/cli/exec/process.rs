//! Spawns the node processes, and keeps their last lines of output for error reports.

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

/// The maximum number of output lines queued for the router. When the queue is full, the nodes block.
pub(super) const LINES_WAITING_MAX: usize = 64;
/// How long to wait for the rest of a killed process's standard error, which a daemon may keep open.
const LOG_WAIT: Duration = Duration::from_secs(2);
/// The time that a failing process gets to finish its traceback.
const EXIT_WAIT: Duration = Duration::from_secs(1);
/// The number of trailing bytes of a node's standard output to keep for error reports. The limit for standard error
/// is higher, to fit a long thread dump.
const STDOUT_KEPT: usize = 16 << 10;
const STDERR_KEPT: usize = 1 << 20;

/// A line on a node's standard output.
pub(super) struct Printed {
    pub node: NodeId,
    /// The process ID, which distinguishes the incarnations of a node.
    pub pid: u32,
    pub line: Result<Line, Defect>,
}

pub(super) struct Launcher<'a> {
    options: &'a Options,
    roster: Roster,
    lang: Lang,
    lines: SyncSender<Printed>,
    next_id: Rc<Cell<u64>>,
    /// Kills the nodes' orphaned daemon processes when dropped. It must be dropped before the data directories,
    /// because a daemon may still be writing to them.
    _reaper: Reaper,
    pub disks: Disks,
}

impl<'a> Launcher<'a> {
    /// Creates the launcher, and the channel that receives the output lines of all nodes.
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

    /// Returns the program's command line with the directories removed from its paths.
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

/// A node's process and its pipes. The process is killed when this value is dropped.
pub(super) struct Process {
    pub group: Group,
    pub inbox: Inbox,
    /// The `id` of the next message, shared by all processes.
    next_id: Rc<Cell<u64>>,
    stdout: Tail,
    stderr: Tail,
    /// A channel that disconnects once standard error has been read to the end.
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
        // Keep draining the pipes after a node misbehaves, or it would be reported as killed by SIGPIPE instead.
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

    /// Returns whether the process and all children that share its standard error have exited.
    pub fn has_exited(&mut self) -> bool {
        matches!(self.group.leader.try_wait(), Ok(Some(_)))
            && self.log_end.try_recv() == Err(TryRecvError::Disconnected)
    }

    /// Kills the process and formats its last lines of output. Each line of the result starts with a newline.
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
