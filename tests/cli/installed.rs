//! `serve`, `site`, `list` and `completions`, and what a person at a terminal reads.
#![cfg(feature = "cli")]

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};
use std::time::{Duration, SystemTime};

const PROGRAM: &str = env!("CARGO_BIN_EXE_quorate");

/// A new folder with a small page in `page`.
fn scratch(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("installed-{name}"));
    let _ = fs::remove_dir_all(&folder);
    let index = r#"<head><script data-offline="offline.js"></script></head><body data-book>"#;
    for name in ["index.html", "embed.js", "licences.txt", "snippets/a.wasm", "book/index.html"] {
        let file = folder.join("page").join(name);
        fs::create_dir_all(file.parent().expect("a folder")).expect("a folder");
        fs::write(file, if name == "index.html" { index } else { name }).expect("a file");
    }
    folder
}

fn quorate(folder: &Path, args: &[&str]) -> Command {
    let mut command = Command::new(PROGRAM);
    command.args(args).current_dir(folder).env("QUORATE_PAGE", "page").stdin(Stdio::null());
    command
}

/// The exit code, and all that was printed.
fn ran(folder: &Path, args: &[&str]) -> (i32, String) {
    let Output { status, stdout, stderr } = quorate(folder, args).output().expect("the command runs");
    (status.code().expect("a code"), String::from_utf8([stdout, stderr].concat()).expect("UTF-8"))
}

struct Server {
    child: Child,
    link: String,
}

impl Server {
    fn start(folder: &Path, what: &str) -> Self {
        let mut child = quorate(folder, &["serve", what, "--port", "0"])
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .expect("a server");
        let mut link = String::new();
        BufReader::new(child.stdout.as_mut().expect("an output")).read_line(&mut link).expect("an address");
        Self { child, link }
    }

    fn address(&self) -> &str {
        self.link.split('/').nth(2).expect("an address")
    }

    fn ask(&self, path: &str, host: &str, more: &str) -> String {
        self.send("GET", path, host, more)
    }

    fn send(&self, method: &str, path: &str, host: &str, more: &str) -> String {
        let (mut stream, mut answer) = (TcpStream::connect(self.address()).expect("a server"), String::new());
        let request = format!("{method} {path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n{more}\r\n");
        stream
            .write_all(request.as_bytes())
            .and_then(|()| stream.read_to_string(&mut answer))
            .expect("an answer");
        answer
    }

    fn get(&self, path: &str) -> String {
        self.ask(path, self.address(), "")
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.child.kill().and_then(|()| self.child.wait());
    }
}

/// Returns the value of a response header.
fn header_value<'a>(response: &'a str, name: &str) -> &'a str {
    response.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(": ")).expect(name)
}

#[test]
fn smoke_serve_gives_the_page_and_the_named_file_and_nothing_else() {
    let folder = scratch("serve");
    for name in ["my.json", "secret.json"] {
        fs::write(folder.join(name), name).expect("a file");
    }
    let server = Server::start(&folder, "my.json");
    assert!(server.link.starts_with("http://127.0.0.1:"), "{}", server.link);
    let index =
        r#"<script data-offline></script><script type="module" src="follow.js"></script></head><body>"#;
    assert!(server.get("/?embed").ends_with(index));
    assert!(server.get("/snippets/a.wasm").contains("content-type: application/wasm"));
    for path in ["/secret.json", "/my.json", "/../secret.json", "/%2e%2e/secret.json", "/book/index.html"] {
        assert!(server.get(path).starts_with("HTTP/1.1 404"), "{path}");
    }
    assert!(server.ask("/file", "example.org", "").starts_with("HTTP/1.1 403"));

    let first = server.get("/file");
    assert!(first.ends_with("my.json"));
    let known = format!(
        "If-None-Match: {}\r\n",
        first.lines().find_map(|line| line.strip_prefix("etag: ")).expect("a version")
    );
    assert!(server.ask("/file", "localhost", &known).starts_with("HTTP/1.1 304"));
    fs::write(folder.join("my.json"), "a new text").expect("a file");
    assert!(server.ask("/file", "localhost", &known).ends_with("a new text"));

    let (code, said) =
        ran(&folder, &["serve", "--port", server.address().split(':').nth(1).expect("a port")]);
    assert!(code == 2 && said.contains("Choose another port with --port"), "{said}");
}

#[test]
fn serve_answers_head_and_explains_a_refused_host_name() {
    let server = Server::start(&scratch("head"), "raft/leader-crash");
    let head = server.send("HEAD", "/", "localhost", "");
    assert!(
        head.starts_with("HTTP/1.1 200") && head.contains("text/html") && head.ends_with("\r\n\r\n"),
        "{head}"
    );
    assert!(server.send("HEAD", "/nothing", "localhost", "").starts_with("HTTP/1.1 404"));
    let post = server.send("POST", "/", "localhost", "");
    assert!(post.starts_with("HTTP/1.1 405") && post.contains("allow: GET, HEAD"), "{post}");
    let refused = server.ask("/", "my-laptop", "");
    assert!(refused.starts_with("HTTP/1.1 403") && refused.contains("text/plain"), "{refused}");
    assert!(refused.contains("my-laptop are rejected") && refused.contains(server.address()), "{refused}");
    let head = server.send("HEAD", "/", "my-laptop", "");
    assert!(head.starts_with("HTTP/1.1 403") && head.ends_with("\r\n\r\n"), "{head}");
}

#[test]
fn serve_gives_head_the_length_of_the_body() {
    let server = Server::start(&scratch("length"), "raft/leader-crash");
    for path in ["/", "/embed.js", "/nothing"] {
        let (head, whole) = (server.send("HEAD", path, "localhost", ""), server.get(path));
        // The clock may advance between the two responses.
        let head = head.replace(header_value(&head, "date"), header_value(&whole, "date"));
        let body = whole.strip_prefix(&head).expect("the same headers");
        assert!(head.contains(&format!("content-length: {}\r\n", body.len())), "{head}");
    }
}

#[test]
fn serve_sends_the_date_and_the_media_type() {
    let folder = scratch("date");
    fs::write(folder.join("page/preview.png"), "pixels").expect("a file");
    let server = Server::start(&folder, "raft/leader-crash");
    let earliest = SystemTime::now() - Duration::from_secs(1);
    for path in ["/", "/nothing"] {
        let date = httpdate::parse_http_date(header_value(&server.get(path), "date")).expect("a date");
        assert!((earliest..=SystemTime::now()).contains(&date), "{path}: {date:?}");
    }
    assert_eq!(header_value(&server.get("/preview.png"), "content-type"), "image/png");
}

#[test]
fn serve_requires_one_host_header_and_ignores_its_case() {
    let server = Server::start(&scratch("host"), "raft/leader-crash");
    assert!(server.ask("/", "LocalHost:8080", "").starts_with("HTTP/1.1 200"));
    for target in ["/", "http://localhost/"] {
        assert!(
            server.ask(target, "localhost", "host: localhost\r\n").starts_with("HTTP/1.1 400"),
            "{target}"
        );
    }
}

#[test]
fn serve_compares_etags_weakly_and_repeats_the_cache_headers() {
    let folder = scratch("etag");
    fs::write(folder.join("my.json"), "text").expect("a file");
    let server = Server::start(&folder, "my.json");
    let first = server.get("/file");
    let etag = header_value(&first, "etag");
    for (tags, status) in [
        (format!("W/{etag}"), 304),
        (format!("\"old\", {etag}"), 304),
        (format!("\"old\"\r\nIf-None-Match: {etag}"), 304),
        ("*".to_owned(), 304),
        ("W/\"old\"".to_owned(), 200),
        (String::new(), 200),
    ] {
        let response = server.ask("/file", "localhost", &format!("If-None-Match: {tags}\r\n"));
        assert!(response.starts_with(&format!("HTTP/1.1 {status}")), "{tags}: {response}");
        assert_eq!(header_value(&response, "etag"), etag);
        assert_eq!(header_value(&response, "cache-control"), "no-store");
    }
}

#[test]
fn serve_accepts_large_cookies_and_prints_nothing_about_bad_connections() {
    let folder = scratch("cookies");
    fs::write(folder.join("page/large.wasm"), vec![0; 8 << 20]).expect("a file");
    let mut server = Server::start(&folder, "raft/leader-crash");
    let _idle = [(); 12].map(|()| TcpStream::connect(server.address()).expect("a server"));
    let mut cancelled = TcpStream::connect(server.address()).expect("a server");
    cancelled.write_all(b"GET /large.wasm HTTP/1.1\r\nHost: localhost\r\n\r\n").expect("a request");
    cancelled.read_exact(&mut [0]).expect("a response");
    drop(cancelled);
    let cookie = |length| format!("Cookie: a=é{}\r\n", "x".repeat(length));
    for (header, status, text) in [
        (cookie(200_000), 200, "<head>"),
        (cookie(2 << 20), 431, "headers exceed 1 MB"),
        ("no colon\r\n".to_owned(), 400, "not a valid HTTP request"),
    ] {
        let answer = server.ask("/", "localhost", &header);
        assert!(answer.starts_with(&format!("HTTP/1.1 {status}")) && answer.contains(text), "{answer}");
    }
    server.child.kill().expect("a server");
    let errors = std::io::read_to_string(server.child.stderr.take().expect("a pipe"));
    assert_eq!(errors.expect("text"), "");
}

#[test]
fn serve_opens_a_name_by_its_link_and_refuses_a_missing_file() {
    let folder = scratch("name");
    let server = Server::start(&folder, "raft/leader-crash");
    assert!(server.link.ends_with(&ran(&folder, &["link", "raft/leader-crash"]).1), "{}", server.link);
    assert!(server.get("/file").starts_with("HTTP/1.1 404"));
    let whole = "#scenario=raft/leader-crash&t=900&open=workbench";
    assert!(
        Server::start(&folder, &format!("https://example.org/{whole}"))
            .link
            .ends_with(&format!("/{whole}\n"))
    );
    assert_eq!(ran(&folder, &["serve", "nowhere.json"]).0, 2);
}

#[test]
fn smoke_site_writes_the_page_again_but_over_nothing_else() {
    let folder = scratch("site");
    for _ in 0..2 {
        assert_eq!(ran(&folder, &["site", "docs/quorate"]).0, 0);
    }
    assert!(
        folder.join("docs/quorate/snippets/a.wasm").is_file() && !folder.join("docs/quorate/book").exists()
    );
    fs::write(folder.join("docs/index.html"), "mine").expect("a file");
    let (code, said) = ran(&folder, &["site", "docs"]);
    assert!(code == 2 && said.contains("could be overwritten"), "{said}");
    assert_eq!(fs::read_to_string(folder.join("docs/index.html")).expect("a file"), "mine");
}

#[test]
fn site_creates_no_folder_if_the_page_is_unavailable() {
    let folder = scratch("site-unavailable");
    fs::remove_dir_all(folder.join("page")).expect("a folder");
    for name in ["public", "public/", "./docs/static/quorate", "."] {
        let (code, error) = ran(&folder, &["site", name]);
        assert!(code == 2 && error.contains("does not contain a built playground"), "{name}: {error}");
        assert_eq!(fs::read_dir(&folder).expect("a folder").count(), 0, "{name}");
    }
}

#[test]
fn render_does_not_draw_over_its_scenario() {
    let (folder, document) = (scratch("render"), r#"{"version": 1, "protocol": "raft"}"#);
    fs::write(folder.join("my.json"), document).expect("a file");
    let (code, said) = ran(&folder, &["render", "my.json", "-o", "./my.json"]);
    assert!(code == 2 && said.contains("--out would overwrite this file"), "{said}");
    assert_eq!(fs::read_to_string(folder.join("my.json")).expect("a file"), document);
}

#[test]
fn smoke_every_name_that_is_listed_opens() {
    let folder = scratch("list");
    let (code, all) = ran(&folder, &["list"]);
    // The example, and the skeleton and the solution of each exercise.
    let scripts = 1 + 2 * quorate::course::EXERCISES.len();
    assert_eq!(
        (code, all.lines().count()),
        (0, quorate::scenario::gallery().len() + quorate::survive::CLUSTER_PRESETS.len() + scripts)
    );
    let (_, some) = ran(&folder, &["list", "TWO-SITES"]);
    assert!(some.starts_with("cluster/two-sites "), "{some}");
    for line in some.lines().chain(all.lines().take(1)) {
        assert_eq!(ran(&folder, &["link", line.split(' ').next().expect("a name")]).0, 0, "{line}");
    }
    let (code, none) = ran(&folder, &["run", "leader-crsh"]);
    assert!(
        code == 2 && none.contains("similar names: raft/leader-crash, ") && none.matches('/').count() == 3,
        "{none}"
    );
}

#[test]
fn list_searches_like_the_gallery() {
    let folder = scratch("list-search");
    for (args, first) in [
        (&["list", "etcd"][..], "raft/in-both "),
        (&["list", "CAP", "theorem"], "raft/cap "),
        (&["list", "leader-crsh"], "raft/leader-crash "),
        (&["list", "共享内存"], "abd/write-back "),
        (&["list", "figure", "7"], "raft/figure-7 "),
    ] {
        let (code, found) = ran(&folder, args);
        assert!(code == 0 && found.starts_with(first), "{args:?}: {found}");
    }
    let (code, none) = ran(&folder, &["list", "xyzzy"]);
    assert!(code == 2 && none.contains("no scenario matches “xyzzy”"), "{none}");
}

#[test]
fn smoke_completions_know_all_subcommands() {
    let folder = scratch("completions");
    for shell in ["bash", "fish", "zsh", "powershell"] {
        let (code, script) = ran(&folder, &["completions", shell]);
        assert!(
            code == 0 && ["serve", "survive", "grade", "no-shrink"].iter().all(|word| script.contains(word)),
            "{shell}"
        );
    }
}

/// What a line of the shell prints to a terminal, which util-linux's `script` provides.
#[cfg(target_os = "linux")]
fn at_a_terminal(line: &str) -> String {
    let mut script = Command::new("script");
    script.args(["--quiet", "--command", line, "/dev/null"]).env("SHELL", "/bin/sh").env("Q", PROGRAM);
    String::from_utf8(script.stdin(Stdio::null()).output().expect("`script` runs").stdout).expect("UTF-8")
}

#[test]
#[cfg(target_os = "linux")]
fn a_terminal_gets_sentences_and_a_pipe_json() {
    for (line, sentences) in [
        (
            r#"printf '0 :invoke :read nil\n0 :ok :read 2\n' | "$Q" check -"#,
            ["standard input: NOT linearizable", "P0 read 2"],
        ),
        (
            r#"echo '{"threshold": {"n": 4, "r": 2, "w": 2}}' | "$Q" quorum"#,
            ["does NOT overlap the write quorum", "failures tolerated for writes: 2"],
        ),
        (
            r#""$Q" find raft/leader-crash --flaw votes-without-log --no-shrink"#,
            ["is violated at", "quorate serve --open \"#s="],
        ),
        (
            r#""$Q" explore paxos --constants acceptors=2,values=2,ballots=2,quorums=1"#,
            ["At most one value is chosen: VIOLATED", "   8. Phase2b"],
        ),
    ] {
        let said = at_a_terminal(line);
        assert!(sentences.iter().all(|sentence| said.contains(sentence)), "{said}");
        for end in [" --json", " | cat"] {
            let said = at_a_terminal(&format!("{line}{end}"));
            let last = said.lines().last().unwrap_or_default();
            assert!(
                serde_json::from_str::<serde_json::Value>(last).is_ok_and(|result| result.is_object()),
                "{said}"
            );
        }
    }
}
