//! A minimal HTTP server for the `serve` commands. Each connection has its own thread and carries one request.
//!
//! This uses `httparse` instead of the `oxhttp` server, which hard-codes its header limit, the Content-Length
//! header of HEAD responses and the printing of its errors.

use http::{Method, Request, Response, StatusCode};
use std::io::{self, BufRead, BufReader, BufWriter, Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::thread;
use std::time::{Duration, SystemTime};

/// The size limit for a request's headers. Browsers send the cookies of every program on localhost, whatever its port.
pub(super) const HEADER_BYTES_MAX: u64 = 1 << 20;
/// How long a client may stay idle.
const TIMEOUT: Duration = Duration::from_secs(60);

/// A request without its body, or the status with which to reject it.
type ParsedRequest = Result<Request<()>, StatusCode>;

/// Responds to requests until the process ends.
pub(super) fn accept_loop(
    listener: &TcpListener,
    respond: &(impl Fn(ParsedRequest) -> Response<Vec<u8>> + Sync),
) {
    thread::scope(|scope| {
        for stream in listener.incoming() {
            // Browsers often drop a connection, for example on reload, so its errors are not reported.
            let started = stream.and_then(|stream| {
                thread::Builder::new().spawn_scoped(scope, move || _ = handle_connection(&stream, respond))
            });
            if started.is_err() {
                // Wait for other connections to release their threads and descriptors.
                thread::sleep(Duration::from_millis(50));
            }
        }
    });
}

fn handle_connection(
    stream: &TcpStream,
    respond: impl Fn(ParsedRequest) -> Response<Vec<u8>>,
) -> io::Result<()> {
    stream.set_read_timeout(Some(TIMEOUT))?;
    stream.set_write_timeout(Some(TIMEOUT))?;
    stream.set_nodelay(true)?;
    let request = read_request(stream)?;
    let is_head = request.as_ref().is_ok_and(|request| request.method() == Method::HEAD);
    let (response, mut out) = (respond(request), BufWriter::new(stream));
    write!(out, "HTTP/1.1 {}\r\nconnection: close\r\n", response.status())?;
    write!(out, "date: {}\r\n", httpdate::fmt_http_date(SystemTime::now()))?;
    for (name, value) in response.headers() {
        write!(out, "{name}: {}\r\n", value.to_str().unwrap_or_default())?;
    }
    if ![StatusCode::NO_CONTENT, StatusCode::NOT_MODIFIED].contains(&response.status()) {
        write!(out, "content-length: {}\r\n", response.body().len())?;
    }
    out.write_all(b"\r\n")?;
    if !is_head {
        out.write_all(response.body())?;
    }
    out.flush()?;
    // Closing a socket with unread input would reset it, and the client could lose the response.
    stream.shutdown(Shutdown::Write)?;
    io::copy(&mut stream.take(16 * HEADER_BYTES_MAX), &mut io::sink()).map(drop)
}

fn read_request(stream: &TcpStream) -> io::Result<ParsedRequest> {
    let (mut reader, mut bytes) = (BufReader::new(stream).take(HEADER_BYTES_MAX), Vec::new());
    while let chunk @ [_, ..] = reader.fill_buf()? {
        let count = chunk.len();
        bytes.extend_from_slice(chunk);
        reader.consume(count);
        let mut headers = [httparse::EMPTY_HEADER; 1_024];
        let mut head = httparse::Request::new(&mut headers);
        match head.parse(&bytes) {
            Ok(httparse::Status::Partial) => {}
            Ok(httparse::Status::Complete(_)) => {
                return Ok(build_request(&head).ok_or(StatusCode::BAD_REQUEST));
            }
            Err(_) => return Ok(Err(StatusCode::BAD_REQUEST)),
        }
    }
    Ok(Err(if reader.limit() == 0 {
        StatusCode::REQUEST_HEADER_FIELDS_TOO_LARGE
    } else {
        StatusCode::BAD_REQUEST
    }))
}

fn build_request(head: &httparse::Request<'_, '_>) -> Option<Request<()>> {
    let request = Request::builder().method(head.method?).uri(head.path?);
    head.headers
        .iter()
        .fold(request, |request, header| request.header(header.name, header.value))
        .body(())
        .ok()
}
