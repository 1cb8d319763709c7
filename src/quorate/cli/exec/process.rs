//! Spawns the node processes, and keeps their last lines of output for error reports.

use super::ExecArgs;
use super::defect::NodeMisbehaviour;
use super::disks::NodeDataDirs;
use super::group::{Group, Reaper};
use super::output::log_path;
use super::pipes::{OutputTail, StdinQueue, StdoutLine, TailCapturingReader, read_lines, read_stderr};
use super::wire::{self, NodeRoster};
use crate::cli::CliError;
use crate::cli::output::write_error;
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
pub(super) const OUTPUT_QUEUE_CAPACITY: usize = 64;
/// How long to wait for the rest of a killed process's standard error, which a daemon may keep open.
const STDERR_DRAIN_TIMEOUT: Duration = Duration::from_secs(2);
/// The time that a failing process gets to finish its traceback.
const TRACEBACK_TIMEOUT: Duration = Duration::from_secs(1);
/// The number of trailing bytes of a node's standard output to keep for error reports. The limit for standard error
/// is higher, to fit a long thread dump.
const STDOUT_TAIL_BYTES: usize = 16 << 10;
const STDERR_TAIL_BYTES: usize = 1 << 20;

/// A line on a node's standard output.
pub(super) struct NodeOutputLine {
    pub node: NodeId,
    /// The process ID, which distinguishes the incarnations of a node.
    pub pid: u32,
    pub line: Result<StdoutLine, NodeMisbehaviour>,
}

pub(super) struct Launcher<'a> {
    options: &'a ExecArgs,
    roster: NodeRoster,
    lang: Lang,
    output_sender: SyncSender<NodeOutputLine>,
    next_message_id: Rc<Cell<u64>>,
    /// Kills the nodes' orphaned daemon processes when dropped. It must be dropped before the data directories,
    /// because a daemon may still be writing to them.
    _reaper: Reaper,
    pub data_dirs: NodeDataDirs,
}

impl<'a> Launcher<'a> {
    /// Creates the launcher, and the channel that receives the output lines of all nodes.
    pub(crate) fn new(
        options: &'a ExecArgs,
        roster: NodeRoster,
        lang: Lang,
    ) -> Result<(Self, Receiver<NodeOutputLine>), CliError> {
        let (output_sender, printed) = sync_channel(OUTPUT_QUEUE_CAPACITY);
        Ok((
            Self {
                options,
                roster,
                lang,
                output_sender,
                next_message_id: Rc::default(),
                _reaper: Reaper::new(),
                data_dirs: NodeDataDirs::new()?,
            },
            printed,
        ))
    }

    /// Returns the program's command line with the directories removed from its paths.
    pub(crate) fn display_name(&self) -> String {
        let words = self.options.program.iter().filter_map(|word| Path::new(word).file_name());
        words.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")
    }

    pub(crate) fn launch(&self, node: NodeId) -> Result<Process, CliError> {
        let (program, name) = (&self.options.program[0], self.roster.name(node));
        let mut command = Command::new(program);
        command.args(&self.options.program[1..]).env("QUORATE_DATA", self.data_dirs.dir_for(&name)?);
        let log = self.options.logs.as_deref().map(|folder| open_log(folder, &name)).transpose()?;
        Process::spawn(&mut command, node, self.output_sender.clone(), log, Rc::clone(&self.next_message_id)).map_err(|error| {
            CliError::Input(said!(
                self.lang,
                "cannot start {program} ({error}). Specify a command such as `./node` or `python3 node.py` \
                 after `--`.",
                program = program.display(),
                error
            ))
        })
    }
}

fn open_log(folder: &Path, node: &str) -> Result<(File, PathBuf), CliError> {
    let path = log_path(folder, node);
    let opened = File::options().create(true).append(true).open(&path);
    Ok((opened.map_err(|error| write_error(&path, &error))?, path))
}

/// A node's process and its pipes. The process is killed when this value is dropped.
pub(super) struct Process {
    pub group: Group,
    pub stdin: StdinQueue,
    /// The `id` of the next message, shared by all processes.
    next_message_id: Rc<Cell<u64>>,
    stdout: OutputTail,
    stderr: OutputTail,
    /// A channel that disconnects once standard error has been read to the end.
    stderr_closed: Receiver<()>,
}

impl Process {
    fn spawn(
        command: &mut Command,
        node: NodeId,
        lines: SyncSender<NodeOutputLine>,
        copy: Option<(File, PathBuf)>,
        next_message_id: Rc<Cell<u64>>,
    ) -> io::Result<Self> {
        let mut group =
            Group::spawn(command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()))?;
        let (pid, child) = (group.leader.id(), &mut group.leader);
        let (stdout, stderr) = (OutputTail::new(STDOUT_TAIL_BYTES), OutputTail::new(STDERR_TAIL_BYTES));
        let stdin = StdinQueue::new(child.stdin.take().expect("it is piped"))?;
        let mut output = TailCapturingReader(child.stdout.take().expect("it is piped"), stdout.clone());
        let mut log = TailCapturingReader(child.stderr.take().expect("it is piped"), stderr.clone());
        let send = move |line| lines.send(NodeOutputLine { node, pid, line }).is_ok();
        let (report, (logging, stderr_closed)) = (send.clone(), channel());
        // Keep draining the pipes after a node misbehaves, or it would be reported as killed by SIGPIPE instead.
        thread::Builder::new().spawn(move || {
            if let Err(defect) = read_lines(&mut output, |line| send(Ok(line))) {
                send(Err(defect));
                let _ = io::copy(&mut output.0, &mut io::sink());
            }
        })?;
        thread::Builder::new().spawn(move || {
            let _logging = logging;
            if let Err(defect) = read_stderr(&mut log, copy) {
                report(Err(defect));
                let _ = io::copy(&mut log.0, &mut io::sink());
            }
        })?;
        Ok(Self { group, stdin, next_message_id, stdout, stderr, stderr_closed })
    }

    /// Queues a message for standard input, with a unique `id` as in Maelstrom.
    pub(crate) fn send(&self, line: &str) {
        let id = self.next_message_id.replace(self.next_message_id.get() + 1);
        self.stdin.push(wire::with_id(line, id).as_deref().unwrap_or(line));
    }

    /// Waits briefly for the end of standard error, because a dying process may still be printing its traceback.
    pub(crate) fn await_traceback(&self) {
        let _ = self.stderr_closed.recv_timeout(TRACEBACK_TIMEOUT);
    }

    /// Returns whether the process and all children that share its standard error have exited.
    pub(crate) fn has_exited(&mut self) -> bool {
        matches!(self.group.leader.try_wait(), Ok(Some(_)))
            && self.stderr_closed.try_recv() == Err(TryRecvError::Disconnected)
    }

    /// Kills the process and formats its last lines of output. Each line of the result starts with a newline.
    pub(crate) fn into_last_lines(self, lang: Lang) -> String {
        drop(self.group);
        let _ = self.stderr_closed.recv_timeout(STDERR_DRAIN_TIMEOUT);
        let outputs = [
            (said!(lang, "Last lines of standard output:"), self.stdout.lines(5)),
            (said!(lang, "Last lines of standard error:"), self.stderr.lines(20)),
        ];
        let shown = outputs.iter().filter(|(_, lines)| !lines.is_empty());
        shown.map(|(title, lines)| format!("\n  {title}\n  | {}", lines.join("\n  | "))).collect()
    }
}
