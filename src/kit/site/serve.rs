//! A local development server for the playground.

use super::build::{WasmBuilder, write_site};
use anyhow::{Result, anyhow};
use std::fs;
use std::net::{Ipv4Addr, TcpListener};
use std::path::{Component, Path, PathBuf};
use std::sync::{Mutex, PoisonError};

pub(super) fn serve(builder: &WasmBuilder, port: u16) -> Result<()> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map_err(|error| {
        anyhow!("Cannot listen on port {port} ({error}). Choose another port with --port.")
    })?;
    println!("Building the playground. The first build takes a few minutes.");
    // Requests take turns, so that none reads a file that a rebuild is writing.
    let folder = Mutex::new(rebuild_if_changed(builder)?);
    println!(
        "The playground is at http://{}, and reloading the page rebuilds it. Press Ctrl-C to stop.",
        listener.local_addr()?
    );
    Ok(quorate::cli::serve_files(&listener, &|name| {
        let folder = folder.lock().unwrap_or_else(PoisonError::into_inner);
        if name == "index.html" {
            rebuild_if_changed(builder).map_err(|error| format!("{error:#}"))?;
        }
        Ok(read_inside(&folder, Path::new(name)))
    })?)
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

/// Reads a file, unless its path leads out of `folder`.
fn read_inside(folder: &Path, name: &Path) -> Option<Vec<u8>> {
    if !name.components().all(|part| matches!(part, Component::Normal(_))) {
        return None;
    }
    fs::read(folder.join(name)).ok()
}
