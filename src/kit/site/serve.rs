//! A local development server for the playground.

use super::build::{WasmBuilder, write_site};
use anyhow::{Result, anyhow};
use std::fs::{self, File};
use std::path::{Component, Path, PathBuf};
use tiny_http::{Header, Response, ResponseBox, Server};

pub(super) fn serve(builder: &WasmBuilder, port: u16) -> Result<()> {
    let server = Server::http(("127.0.0.1", port)).map_err(|error| {
        anyhow!("Cannot listen on port {port} ({error}). Choose another port with --port.")
    })?;
    println!("Building the playground. The first build takes a few minutes.");
    let folder = rebuild_if_changed(builder)?;
    println!(
        "The playground is at http://{}, and reloading the page rebuilds it. Press Ctrl-C to stop.",
        server.server_addr()
    );
    for request in server.incoming_requests() {
        let response = match request.url().split('?').next().unwrap_or_default().trim_start_matches('/') {
            "" | "index.html" => match rebuild_if_changed(builder) {
                Ok(_) => file_response(&folder, Path::new("index.html")),
                Err(error) => Some(Response::from_string(format!("{error:#}")).with_status_code(500).boxed()),
            },
            name => file_response(&folder, Path::new(name)),
        };
        // The browser may have closed the connection.
        let _ = request.respond(response.unwrap_or_else(|| Response::empty(404).boxed()));
    }
    Ok(())
}

/// Builds the page if its sources have changed, and returns its folder.
fn rebuild_if_changed(builder: &WasmBuilder) -> Result<PathBuf> {
    let wasm = builder.compile()?;
    let folder = wasm.with_extension("page");
    let changed = |path: &Path| fs::metadata(path).and_then(|file| file.modified()).ok();
    if changed(&folder.join("index.html")) <= changed(&wasm) {
        println!("Preparing the wasm for the browser…");
        write_site(&wasm, &folder)?;
    }
    Ok(folder)
}

fn file_response(folder: &Path, name: &Path) -> Option<ResponseBox> {
    if !name.components().all(|part| matches!(part, Component::Normal(_))) {
        return None;
    }
    let kind = match name.extension()?.to_str()? {
        "css" => "text/css",
        "html" => "text/html; charset=utf-8",
        "js" => "text/javascript",
        "json" => "application/json",
        "svg" => "image/svg+xml",
        "wasm" => "application/wasm",
        _ => return None,
    };
    let mut response = Response::from_file(File::open(folder.join(name)).ok()?);
    response.add_header(Header::from_bytes("Content-Type", kind).ok()?);
    response.add_header(Header::from_bytes("Cache-Control", "no-store").ok()?);
    Some(response.boxed())
}
