//! `quorate serve`: serves the playground on localhost, optionally with a file that it reloads on every change.

use super::connection::{self, HEADER_BYTES_MAX};
use super::page::{INDEX, PlaygroundFiles};
use super::{CliError, input, print_diagnostic, source};
use crate::model::{Lang, said};
use crate::scenario::{DOCUMENT_MAX, from_json, to_link};
use clap::Args;
use http::header::{ALLOW, CACHE_CONTROL, CONTENT_TYPE, ETAG, HOST, IF_NONE_MATCH, X_CONTENT_TYPE_OPTIONS};
use http::uri::Authority;
use http::{HeaderValue, Method, Request, Response, StatusCode};
use serde_json::{Value, json};
use std::fs;
use std::io::Write;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::thread;
use std::time::UNIX_EPOCH;

/// The arguments of `quorate serve`.
#[derive(Args)]
pub(super) struct ServeArgs {
    /// A scenario, lesson, recording or cluster file, the name of a gallery scenario, or a link.
    #[arg(value_name = "FILE")]
    scenario: Option<String>,
    /// The port to listen on at 127.0.0.1. Use 0 to pick any free port.
    #[arg(long, value_name = "N", default_value_t = 8080)]
    port: u16,
    /// Open the playground in a browser.
    #[arg(long)]
    open: bool,
}

/// Serves the playground over HTTP on localhost until the process is stopped.
pub(super) fn serve(
    options: &ServeArgs,
    page: impl FnOnce() -> Result<PlaygroundFiles, CliError>,
    lang: Lang,
    out: &mut impl Write,
) -> Result<(), CliError> {
    let file = options.scenario.as_ref().map(PathBuf::from).filter(|path| path.is_file());
    let named = options.scenario.as_deref().filter(|_| file.is_none());
    let fragment = named.map(|name| scenario_fragment(name, lang)).transpose()?.unwrap_or_default();
    let taken = |error: std::io::Error| {
        let (port, error) = (options.port, error.kind().to_string());
        CliError::Input(said!(
            lang,
            "cannot listen on port {port} ({error}). Choose another port with --port.",
            port,
            error
        ))
    };
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, options.port)).map_err(taken)?;
    let address = listener.local_addr().map_err(taken)?;
    let mut page = page()?;
    // Disable the service worker, which would outlive this server and intercept requests for the next program on
    // this port.
    page.replace_in_index("data-offline=\"offline.js\"", "data-offline");
    if file.is_some() {
        page.0.insert("follow.js".into(), include_bytes!("follow.js").into());
        page.replace_in_index("</head>", "<script type=\"module\" src=\"follow.js\"></script></head>");
    }
    let followed = options.scenario.as_deref().filter(|_| file.is_some());
    let server = thread::Builder::new().spawn(move || {
        serve_requests(&listener, address, lang, &|request| handle_request(request, &page, file.as_deref()));
    })?;
    let query = if lang == Lang::En { String::new() } else { format!("?lang={}", lang.code()) };
    let link = format!("http://{address}/{query}{fragment}");
    writeln!(
        out,
        "{link}\n{}",
        said!(lang, "Open this address in a browser. Press Ctrl-C to stop the server.")
    )?;
    if let Some(file) = followed {
        writeln!(out, "{}", said!(lang, "The playground updates whenever {file} changes.", file))?;
    }
    out.flush()?;
    // Keep serving if the file is invalid, because the user can still fix it.
    if let Some(file) = followed {
        match source::read(file, lang) {
            Ok((scenario, _)) => source::print_warnings(file, &scenario, lang),
            Err(failure) => print_diagnostic(&failure),
        }
    }
    if options.open && open::that_detached(&link).is_err() {
        print_diagnostic(&said!(lang, "warning: could not open a browser."));
    }
    server.join().map_err(|panic| std::panic::resume_unwind(panic))
}

/// Serves files until the process ends. `read` receives a path without its leading slash, and returns the contents,
/// `None` if there is no such file, or an error message for the browser to show.
///
/// # Errors
/// Fails if the listener has no address.
pub fn serve_files(
    listener: &TcpListener,
    read: &(impl Fn(&str) -> Result<Option<Vec<u8>>, String> + Sync),
) -> std::io::Result<()> {
    serve_requests(listener, listener.local_addr()?, Lang::En, &|request| {
        let name = requested_name(request);
        match read(name) {
            Ok(Some(bytes)) => content_response(name, bytes),
            Ok(None) => empty_response(StatusCode::NOT_FOUND),
            Err(why) => error_response(StatusCode::INTERNAL_SERVER_ERROR, &why),
        }
    });
    Ok(())
}

/// Passes each valid and permitted request to `respond`, and rejects the others.
fn serve_requests(
    listener: &TcpListener,
    address: SocketAddr,
    lang: Lang,
    respond: &(dyn Fn(&Request<()>) -> Response<Vec<u8>> + Sync),
) {
    connection::accept_loop(listener, &|request| match request {
        Ok(request) => {
            reject_disallowed_request(&request, address, lang).unwrap_or_else(|| respond(&request))
        }
        Err(status) => bad_request_response(status, address, lang),
    });
}

fn requested_name(request: &Request<()>) -> &str {
    Some(request.uri().path().trim_start_matches('/')).filter(|name| !name.is_empty()).unwrap_or(INDEX)
}

/// The response to a request that could not be parsed.
fn bad_request_response(status: StatusCode, address: SocketAddr, lang: Lang) -> Response<Vec<u8>> {
    let why = if status == StatusCode::REQUEST_HEADER_FIELDS_TOO_LARGE {
        said!(
            lang,
            "The request's headers exceed {most} MB. Delete your browser's cookies for this address.",
            most = HEADER_BYTES_MAX >> 20
        )
    } else {
        said!(lang, "This is not a valid HTTP request. Open http://{address}/ in a browser.", address)
    };
    error_response(status, &why)
}

fn error_response(status: StatusCode, why: &str) -> Response<Vec<u8>> {
    let mut response = content_response("refusal.txt", format!("{why}\n").into_bytes());
    *response.status_mut() = status;
    response
}

/// Returns an error response if the request's host is not local, or its method is not GET or HEAD.
fn reject_disallowed_request(
    request: &Request<()>,
    address: SocketAddr,
    lang: Lang,
) -> Option<Response<Vec<u8>>> {
    let mut headers = request.headers().get_all(HOST).iter();
    let header = headers.next().and_then(|host| Authority::try_from(host.as_bytes()).ok());
    let host = request.uri().authority().or(header.as_ref()).map(Authority::host);
    // A request must not have a second `Host` header.
    let (Some(host), None) = (host, headers.next()) else {
        return Some(bad_request_response(StatusCode::BAD_REQUEST, address, lang));
    };
    // Prevent DNS rebinding, in which another site points its host name at this machine to read the file.
    if !matches!(host.to_ascii_lowercase().as_str(), "127.0.0.1" | "localhost") {
        let why = said!(
            lang,
            "Requests for the host name {host} are rejected to prevent other sites from reading your file. \
             Open http://{address}/ or use localhost instead. To make the playground available to other \
             machines, export it with `quorate site`.",
            host,
            address
        );
        return Some(error_response(StatusCode::FORBIDDEN, &why));
    }
    (![Method::GET, Method::HEAD].contains(request.method())).then(|| {
        let mut response = empty_response(StatusCode::METHOD_NOT_ALLOWED);
        response.headers_mut().insert(ALLOW, HeaderValue::from_static("GET, HEAD"));
        response
    })
}

fn handle_request(request: &Request<()>, page: &PlaygroundFiles, file: Option<&Path>) -> Response<Vec<u8>> {
    let name = requested_name(request);
    match (name, file, page.0.get(name)) {
        // Some editors remove a file for a moment while they save it.
        ("file", Some(file), _) => {
            serve_file_if_changed(file, request).unwrap_or_else(|| empty_response(StatusCode::NO_CONTENT))
        }
        ("link", Some(file), _) => {
            content_response("link.json", link_info(file).unwrap_or_default().to_string().into_bytes())
        }
        (_, _, Some(bytes)) => content_response(name, bytes.clone()),
        (_, _, None) => empty_response(StatusCode::NOT_FOUND),
    }
}

/// Returns the URL fragment, including the `#`, that opens a gallery name or a link.
fn scenario_fragment(word: &str, lang: Lang) -> Result<String, CliError> {
    let (scenario, at) = source::load_scenario(word, lang)?;
    // Keep a link's own fragment, which may have more fields, such as the display mode.
    Ok(source::link_fragment(word)
        .map_or_else(|| to_link(&scenario, at), |own| format!("#{}", own.trim_start_matches('#'))))
}

/// Returns the link and duration of the scenario in a file, as JSON. Returns `None` for recordings, which have no
/// link, and for cluster descriptions, whose link would omit their notes.
fn link_info(file: &Path) -> Option<Value> {
    let scenario = from_json(&input::read(file, DOCUMENT_MAX, Lang::En).ok()?).ok()?;
    let scenario = crate::survive::with_redacted_cluster(scenario);
    Some(json!({ "link": to_link(&scenario, None), "duration": scenario.duration.as_ms() }))
}

/// Responds with the file's contents, or with 304 Not Modified if the browser already has this version.
fn serve_file_if_changed(file: &Path, request: &Request<()>) -> Option<Response<Vec<u8>>> {
    let known = fs::metadata(file).ok()?;
    let at = known.modified().ok()?.duration_since(UNIX_EPOCH).unwrap_or_default();
    let version = format!("\"{}-{}\"", at.as_nanos(), known.len());
    let mut response = if is_cached(request, &version) {
        empty_response(StatusCode::NOT_MODIFIED)
    } else {
        // Some editors briefly truncate a file while they save it.
        content_response("file", fs::read(file).ok().filter(|bytes| !bytes.is_empty())?)
    };
    response.headers_mut().insert(ETAG, version.parse().ok()?);
    Some(response)
}

/// Returns whether `If-None-Match` matches `etag`, using the weak comparison of RFC 9110.
fn is_cached(request: &Request<()>, etag: &str) -> bool {
    let mut lists = request.headers().get_all(IF_NONE_MATCH).iter().filter_map(|list| list.to_str().ok());
    lists.any(|list| list == "*" || list.split(',').any(|tag| tag.trim().trim_start_matches("W/") == etag))
}

fn content_response(name: &str, bytes: Vec<u8>) -> Response<Vec<u8>> {
    let kind = match name.rsplit('.').next().unwrap_or_default() {
        "css" => "text/css",
        "html" => "text/html; charset=utf-8",
        "js" => "text/javascript",
        "json" => "application/json",
        "png" => "image/png",
        "svg" => "image/svg+xml",
        "wasm" => "application/wasm",
        _ => "text/plain; charset=utf-8",
    };
    let mut response = empty_response(StatusCode::OK);
    response.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static(kind));
    response.headers_mut().insert(X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    *response.body_mut() = bytes;
    response
}

fn empty_response(status: StatusCode) -> Response<Vec<u8>> {
    let mut response = Response::new(Vec::new());
    response.headers_mut().insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    *response.status_mut() = status;
    response
}
