//! Serves the page with Trunk, and builds the book in a second process once the page is up.
//!
//! Trunk empties the served folder in every build, so the book is kept in `.tools/book` and copied in again each time.

use std::env;
use std::fs;
use std::io::{self, ErrorKind};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Command, Stdio};
use std::thread;
use std::time::Duration;

use crate::arguments::DEFAULT_PORT;
use crate::book;
use crate::page::{self, BuildMode};
use crate::process::{self, XtaskError, XtaskResult};
use crate::project::Project;

/// The variable that tells Trunk's hook where the book will be. Only `serve` sets it.
const BOOK_PATH_ENV_VAR: &str = "QUORATE_SERVED_BOOK";
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// A script that reveals the playground's links to the book, without a reload, once `book.txt` reports that the
/// book is ready.
const BOOK_POLLING_SCRIPT: &str = r#"<script type="module">
while (top === self) {
  const state = await fetch("book.txt", { cache: "no-store" }).then((reply) => reply.text(), () => "");
  document.body.toggleAttribute("data-book", state === "ready");
  if (state !== "missing") break;
  await new Promise((resolve) => setTimeout(resolve, 3000));
}
</script>"#;

/// Builds the playground and serves it until interrupted.
pub fn serve(project: &Project, port: u16, open: bool) -> XtaskResult {
    check_port_is_free(port)?;
    let mut trunk = page::trunk_command(project, "serve", BuildMode::Quick)?;
    // Do not use `dist/`, because this build has live reloading and must not be published.
    let folder = project.tools_path("serve");
    fs::create_dir_all(&folder).map_err(XtaskError::io("Cannot create .tools/serve"))?;
    trunk.args(["--address", "127.0.0.1", "--port", &port.to_string()]);
    trunk.arg("--dist").arg(folder);
    if open {
        trunk.arg("--open");
    }
    println!(
        "Building the playground. It will be served at http://127.0.0.1:{port}, and rebuilt on every \
         change. Press Ctrl-C to stop.\nThe first build takes about 5 minutes on two cores, and later \
         builds take about 1 minute. The book is built once the playground is up."
    );
    if let Err(error) = spawn_book_build(project, port) {
        eprintln!("Cannot start building the book: {error}.");
    }
    trunk.env(BOOK_PATH_ENV_VAR, project.tools_path("book"));
    exec_command(trunk)
}

/// Removes any previously built book, and starts the process that runs [`add_book`].
fn spawn_book_build(project: &Project, port: u16) -> io::Result<()> {
    if project.tools_path("book").exists() {
        fs::remove_dir_all(project.tools_path("book"))?;
    }
    let mut task = Command::new(env::current_exe()?);
    task.args(["serve-book", &port.to_string(), &std::process::id().to_string()]).stdin(Stdio::null());
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(&mut task, 0);
    task.spawn().map(drop)
}

/// Waits until the process `server_pid` is serving the playground, then builds the book and copies it into the
/// served folder.
pub fn add_book(project: &Project, port: u16, server_pid: u32) -> XtaskResult {
    exit_with_parent(server_pid);
    // Trunk starts to listen after its first build.
    while TcpStream::connect(("127.0.0.1", port)).is_err() {
        thread::sleep(POLL_INTERVAL);
    }
    println!("The playground is at http://127.0.0.1:{port}. Building the book in the background.");
    let (draft, built) = (project.tools_path("book-draft"), project.tools_path("book"));
    let added = book::build_standalone(project, &draft).and_then(|()| {
        fs::rename(&draft, &built).map_err(XtaskError::io("Cannot create .tools/book"))?;
        copy_book(&built, &project.tools_path("serve"))
    });
    added.map_err(|why| {
        XtaskError::new(format!("The book could not be built, so the playground is served without it. {why}"))
    })?;
    println!("The book is at http://127.0.0.1:{port}/book/");
    Ok(())
}

/// Terminates this process's group when its parent exits for any reason.
#[cfg(unix)]
fn exit_with_parent(parent: u32) {
    thread::spawn(move || {
        while std::os::unix::process::parent_id() == parent {
            thread::sleep(POLL_INTERVAL);
        }
        let _ = Command::new("sh").args(["-c", &format!("kill -s TERM -- -{}", std::process::id())]).status();
        std::process::exit(1);
    });
}

/// Does nothing, because on Windows Ctrl-C already stops every process attached to the console.
#[cfg(not(unix))]
fn exit_with_parent(_parent: u32) {}

/// Adds the book to a build of the served page. Does nothing in other builds.
pub fn add_book_to_staging(staging: &Path) -> XtaskResult {
    let Some(built) = env::var_os(BOOK_PATH_ENV_VAR) else { return Ok(()) };
    let index = staging.join("index.html");
    let page = page::read_file(&index)?.replacen("</body>", &format!("{BOOK_POLLING_SCRIPT}</body>"), 1);
    fs::write(index, page).map_err(XtaskError::io("Cannot write index.html"))?;
    copy_book(built.as_ref(), staging)
}

/// Copies the book into the page's folder if it is built, and writes its state to `book.txt`.
fn copy_book(built: &Path, page: &Path) -> XtaskResult {
    let copy = || {
        let files = page::list_files(built);
        for file in &files {
            let target = page.join("book").join(file.strip_prefix(built).map_err(io::Error::other)?);
            fs::create_dir_all(target.parent().unwrap_or(page))?;
            fs::copy(file, target)?;
        }
        fs::write(page.join("book.txt"), if files.is_empty() { "missing" } else { "ready" })
    };
    copy().map_err(XtaskError::io("Cannot copy the book"))
}

/// Replaces this process by `command`, so that stopping one stops both.
#[cfg(unix)]
fn exec_command(mut command: Command) -> XtaskResult {
    use std::os::unix::process::CommandExt;
    let error = command.exec();
    Err(XtaskError::new(format!("`{}` did not start: {error}.", process::format_command(&command))))
}

#[cfg(not(unix))]
fn exec_command(mut command: Command) -> XtaskResult {
    process::run(&mut command)
}

fn check_port_is_free(port: u16) -> XtaskResult {
    match TcpListener::bind(("127.0.0.1", port)) {
        Ok(_) => Ok(()),
        Err(error) if error.kind() == ErrorKind::AddrInUse => Err(XtaskError::new(port_busy_message(port))),
        Err(error) => Err(XtaskError::new(format!(
            "Cannot listen on port {port} ({error}). Choose another port with `--port`."
        ))),
    }
}

fn port_busy_message(port: u16) -> String {
    let other = if port == DEFAULT_PORT { DEFAULT_PORT + 1 } else { DEFAULT_PORT };
    format!(
        "Port {port} is busy because another program is listening on it. Choose another port, for example \
         with `cargo xtask serve --port {other}`."
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_busy_port_is_named_with_another_one() {
        let socket = TcpListener::bind(("127.0.0.1", 0)).expect("a free port");
        let port = socket.local_addr().expect("an address").port();
        let message = check_port_is_free(port).expect_err("it is taken").to_string();
        assert!(message.starts_with(&format!("Port {port} is busy")), "{message}");
        assert!(message.contains("--port 8080"), "{message}");
        assert!(port_busy_message(DEFAULT_PORT).contains("--port 8081"));
    }

    #[test]
    fn the_book_is_announced_only_once_it_is_there() {
        let root = env::temp_dir().join(format!("quorate-served-book-{}", std::process::id()));
        let (built, served) = (root.join("built"), root.join("served"));
        let state = || {
            copy_book(&built, &served)
                .and_then(|()| page::read_file(&served.join("book.txt")))
                .expect("a state")
        };
        fs::create_dir_all(&served).expect("a folder");
        assert_eq!(state(), "missing");
        fs::create_dir_all(built.join("zh")).expect("a folder");
        fs::write(built.join("zh/quorums.html"), "essay").expect("a page");
        assert_eq!(state(), "ready");
        assert_eq!(page::read_file(&served.join("book/zh/quorums.html")).expect("a copy"), "essay");
        fs::remove_dir_all(root).expect("it is removed");
    }
}
