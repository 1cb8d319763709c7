//! Finds embedded runs in the Markdown cells, HTML cells and cell outputs of a Jupyter notebook.

use super::{EmbeddedRun, SourceMappedText, html, markdown};
use serde::Deserialize;
use serde_json::value::RawValue;
use std::collections::BTreeMap;

#[derive(Deserialize)]
struct Notebook<'a> {
    #[serde(borrow)]
    cells: Vec<Cell<'a>>,
}

#[derive(Deserialize)]
struct Cell<'a> {
    cell_type: String,
    #[serde(borrow)]
    source: &'a RawValue,
    #[serde(borrow, default)]
    outputs: Vec<Output<'a>>,
}

#[derive(Deserialize)]
struct Output<'a> {
    /// The representations of the output, keyed by MIME type.
    #[serde(borrow, default)]
    data: BTreeMap<String, &'a RawValue>,
}

pub(super) fn find_runs(page: &str) -> serde_json::Result<Vec<EmbeddedRun>> {
    if page.trim().is_empty() {
        return Ok(Vec::new());
    }
    let notebook = serde_json::from_str::<Notebook>(page)?;
    let mut runs = Vec::new();
    let mut read = |text: &SourceMappedText, find: fn(&str) -> Vec<EmbeddedRun>| {
        runs.extend(find(&text.text).into_iter().map(|run| run.remap_offsets(text)));
    };
    for cell in &notebook.cells {
        let source = decode_text(page, cell.source);
        if cell.cell_type == "markdown" {
            read(&source, markdown::find_runs);
        } else if source.text.starts_with("%%html") && cell.outputs.is_empty() {
            read(&source, |text| html::find_runs(text, text));
        }
        for output in cell.outputs.iter().filter_map(|output| output.data.get("text/html")) {
            read(&decode_text(page, output), |text| html::find_runs(text, text));
        }
        for output in cell.outputs.iter().filter_map(|output| output.data.get("text/markdown")) {
            read(&decode_text(page, output), markdown::find_runs);
        }
    }
    Ok(runs)
}

/// Decodes notebook text, which is stored either as one string or as an array of lines.
fn decode_text(page: &str, value: &RawValue) -> SourceMappedText {
    let lines = serde_json::from_str::<Vec<&RawValue>>(value.get()).unwrap_or_else(|_| vec![value]);
    let mut text = SourceMappedText::default();
    for line in lines {
        let place = line.get().as_ptr().addr() - page.as_ptr().addr() + "\"".len();
        text.push(&serde_json::from_str::<String>(line.get()).unwrap_or_default(), place);
    }
    text
}
