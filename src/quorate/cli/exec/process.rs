//! Starts the program, and keeps its last lines.

use super::Options;
use super::defect::Defect;
use super::disks::Disks;
use super::group::{Group, Reaper};
use super::output::unwritable;
use super::pipes::{Inbox, Line, Tail, Tee, read_lines, read_log};
use super::wire::Roster;
use crate::cli::Failure;
use crate::model::{Lang, NodeId, said};
use std::fs::{self, File};
use std::io;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::mpsc::{Receiver, SyncSender, TryRecvError, channel, sync_channel};
use std::thread;
use std::time::Duration;

/// The most lines that wait for the router. Beyond that, the nodes wait.
pub(super) const LINES_WAITING_MAX: usize = 64;
/// The longest wait for the rest of a killed process's log, which a daemon may keep open.
const LOG_WAIT: Duration = Duration::from_secs(2);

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
        Ok((Self { options, roster, lang, lines, _reaper: Reaper::new(), disks: Disks::new()? }, printed))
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
        Process::spawn(&mut command, node, self.lines.clone(), log).map_err(|error| {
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

fn open_log(folder: &Path, node: &str) -> Result<File, Failure> {
    let path = folder.join(node).with_extension("log");
    let opened =
        fs::create_dir_all(folder).and_then(|()| File::options().create(true).append(true).open(&path));
    opened.map_err(|error| unwritable(&path, &error))
}

/// Killed on drop.
pub(super) struct Process {
    pub group: Group,
    pub inbox: Inbox,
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
        copy: Option<File>,
    ) -> io::Result<Self> {
        let mut group =
            Group::spawn(command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()))?;
        let (pid, child) = (group.leader.id(), &mut group.leader);
        let (stdout, stderr) = (Tail::default(), Tail::default());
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
        Ok(Self { group, inbox, stdout, stderr, log_end })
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
