//! Unix process groups. On Linux, descendants that have left their group are tracked too.

use rustix::process::{Pid, Signal, WaitOptions, getpgid, getpid, kill_process, kill_process_group, waitpid};
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, Stdio};
use std::{fs, io};

/// A process and its descendants, which are all killed when this value is dropped.
pub(crate) struct Group {
    pub leader: Child,
    /// A shell that kills the group when its standard input closes, which happens even if `quorate` is killed with
    /// SIGKILL.
    watchdog: Option<Child>,
}

impl Group {
    pub(crate) fn spawn(command: &mut Command) -> io::Result<Self> {
        let leader = command.process_group(0).spawn()?;
        let mut shell = Command::new("/bin/sh");
        shell.args(["-c", "read line; kill -s KILL -- -$0", &leader.id().to_string()]).process_group(0);
        let watchdog = shell.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null()).spawn().ok();
        Ok(Self { leader, watchdog })
    }

    pub(crate) fn set_paused(&self, is_paused: bool) {
        self.signal(if is_paused { Signal::STOP } else { Signal::CONT });
    }

    /// Asks all processes to shut down.
    pub(crate) fn terminate(&self) {
        self.signal(Signal::TERM);
    }

    /// Signals the group and all descendants. Errors are ignored, because any process may already have exited.
    fn signal(&self, signal: Signal) {
        let (leader, table) = (Pid::from_child(&self.leader), process_table());
        let _ = kill_process_group(leader, signal);
        let mut descendants = children(&table, leader);
        while let Some(pid) = descendants.pop() {
            // Many programs take a second SIGTERM as the order to quit at once.
            if getpgid(Some(pid)) != Ok(leader) {
                let _ = kill_process(pid, signal);
            }
            descendants.extend(children(&table, pid));
        }
    }
}

impl Drop for Group {
    fn drop(&mut self) {
        self.signal(Signal::KILL);
        for child in self.watchdog.iter_mut().chain([&mut self.leader]) {
            let _ = child.kill().and_then(|()| child.wait());
        }
    }
}

/// Adopts the daemons that nodes start, and kills them on drop.
pub(crate) struct Reaper {
    /// Child processes inherited from a shell that replaced itself with this command. They must not be killed.
    inherited_children: Vec<Pid>,
}

impl Reaper {
    pub(crate) fn new() -> Self {
        #[cfg(target_os = "linux")]
        let _ = rustix::process::set_child_subreaper(Some(getpid()));
        Self { inherited_children: children(&process_table(), getpid()) }
    }
}

impl Drop for Reaper {
    fn drop(&mut self) {
        let reap =
            |pid| kill_process(pid, Signal::KILL).and_then(|()| waitpid(Some(pid), WaitOptions::empty()));
        // Repeat, because killing a process orphans its children, which this process then adopts.
        loop {
            let mut orphans = children(&process_table(), getpid());
            orphans.retain(|pid| !self.inherited_children.contains(pid) && reap(*pid).is_ok());
            if orphans.is_empty() {
                return;
            }
        }
    }
}

/// Returns a (process, parent) pair for every process, or nothing if Linux's `/proc` is unavailable.
fn process_table() -> Vec<(Pid, Pid)> {
    let pid = |text: &str| Pid::from_raw(text.parse().ok()?);
    let row = |entry: fs::DirEntry| {
        let own = pid(entry.file_name().to_str()?)?;
        let stat = fs::read(entry.path().join("stat")).ok()?;
        // "pid (name) state parent …"
        Some((own, pid(String::from_utf8_lossy(&stat).rsplit(')').next()?.split_whitespace().nth(1)?)?))
    };
    fs::read_dir("/proc").into_iter().flatten().flatten().filter_map(row).collect()
}

fn children(table: &[(Pid, Pid)], of: Pid) -> Vec<Pid> {
    table.iter().filter(|(_, parent)| *parent == of).map(|(child, _)| *child).collect()
}
