//! Finds the runs that a documentation page shows, with their positions in the file.
//!
//! This module finds the same runs as `www/embed.js` (`quorate` code blocks and `<quorate-run>` elements), as well
//! as iframes and links that open a run.

mod html;
pub(crate) mod load;
mod markdown;
mod nesting;
mod notebook;
mod rst;

use percent_encoding::percent_decode_str;
use std::path::Path;

/// A run that a documentation page embeds or links to.
#[derive(Debug)]
pub(crate) struct EmbeddedRun {
    /// The run's byte offset in the page.
    pub(crate) offset: usize,
    pub(crate) source: EmbeddedScenarioSource,
    /// The display options, such as `at`, `open` and `edits`.
    pub(crate) attributes: Vec<Attribute>,
    /// Whether Python-Markdown, which MkDocs uses, would move the scenario's `<script>` out of the element.
    pub(crate) is_broken_by_mkdocs: bool,
}

impl EmbeddedRun {
    const fn new(offset: usize, source: EmbeddedScenarioSource) -> Self {
        Self { offset, source, attributes: Vec::new(), is_broken_by_mkdocs: false }
    }

    /// Converts the run's offsets from positions in `part` to positions in the enclosing page.
    fn remap_offsets(mut self, part: &SourceMappedText) -> Self {
        self.offset = part.source_offset(self.offset);
        self.attributes
            .iter_mut()
            .for_each(|attribute| attribute.offset = part.source_offset(attribute.offset));
        if let EmbeddedScenarioSource::Inline(text) = &mut self.source {
            let (mut moved, mut start) = (SourceMappedText::default(), 0);
            for line in text.text.split_inclusive('\n') {
                moved.push(line, part.source_offset(text.source_offset(start)));
                start += line.len();
            }
            *text = moved;
        }
        self
    }
}

/// The source of a run's scenario.
#[derive(Debug)]
pub(crate) enum EmbeddedScenarioSource {
    /// A gallery name or a JSON scenario written directly in the page.
    Inline(SourceMappedText),
    /// The URL of a scenario file.
    File(String),
    /// The fragment of a link, after its `#`.
    Link(String),
}

#[derive(Debug)]
pub(crate) struct Attribute {
    pub(crate) name: String,
    pub(crate) value: String,
    /// The attribute's byte offset in the page.
    pub(crate) offset: usize,
}

/// Text extracted from a page, with a map back to its offsets in the file.
#[derive(Debug, Default)]
pub(crate) struct SourceMappedText {
    pub(crate) text: String,
    /// The start of each segment, as (offset in the text, offset in the page).
    segment_offsets: Vec<(usize, usize)>,
}

impl From<&str> for SourceMappedText {
    fn from(page: &str) -> Self {
        let mut text = Self::default();
        text.push(page, 0);
        text
    }
}

impl SourceMappedText {
    fn push(&mut self, part: &str, offset: usize) {
        self.segment_offsets.push((self.text.len(), offset));
        self.text.push_str(part);
    }

    /// Maps a byte offset in the text to its offset in the page.
    pub(crate) fn source_offset(&self, byte: usize) -> usize {
        let part = self.segment_offsets.iter().rfind(|(start, _)| *start <= byte);
        part.map_or(0, |(start, offset)| offset + byte - start)
    }
}

/// The format of a page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PageFormat {
    Markdown,
    Mdx,
    Html,
    Notebook,
    /// reStructuredText.
    Rst,
}

impl PageFormat {
    /// Determines the format from a file's extension, or returns `None` if the file is not a page.
    pub(crate) fn from_path(file: &Path) -> Option<Self> {
        match file.extension()?.to_str()?.to_lowercase().as_str() {
            "md" | "markdown" | "myst" | "qmd" | "rmd" => Some(Self::Markdown),
            "mdx" => Some(Self::Mdx),
            "html" | "htm" | "xhtml" => Some(Self::Html),
            "ipynb" => Some(Self::Notebook),
            "rst" => Some(Self::Rst),
            _ => None,
        }
    }

    /// Finds the runs in a page, in order of appearance. Fails only for a notebook that cannot be parsed.
    pub(crate) fn find_runs(self, page: &str) -> serde_json::Result<Vec<EmbeddedRun>> {
        let mut runs = match self {
            Self::Markdown => markdown::find_runs(page),
            Self::Mdx => markdown::find_runs_at_depth(page, true, 0),
            Self::Html => html::find_runs(page, page),
            Self::Notebook => notebook::find_runs(page)?,
            Self::Rst => rst::find_runs(page),
        };
        runs.sort_by_key(|run| run.offset);
        Ok(runs)
    }
}

/// Returns the run that a URL opens, if it has `?embed` or links to a scenario.
fn run_from_url(address: &str, offset: usize) -> Option<EmbeddedRun> {
    let (before, fragment) = address.split_once('#')?;
    let query = before.split_once('?').map_or("", |(_, query)| query);
    // In a query, browsers read `+` as a space.
    let query = &query.replace('+', " ");
    let is_embed = url_fields(query).any(|field| field == ("embed", "")) && !fragment.starts_with("open=");
    let is_link = ["scenario=", "s=1.", "json="]
        .iter()
        .any(|start| fragment.split('&').any(|field| field.starts_with(start)));
    let attributes = url_fields(query).chain(url_fields(fragment)).map(|(name, value)| Attribute {
        name: if name == "t" { "at" } else { name }.to_owned(),
        value: percent_decode_str(value).decode_utf8_lossy().into_owned(),
        offset,
    });
    (is_embed || is_link).then(|| EmbeddedRun {
        attributes: attributes.collect(),
        ..EmbeddedRun::new(offset, EmbeddedScenarioSource::Link(fragment.to_owned()))
    })
}

/// Splits a URL's query or fragment into (name, value) pairs.
fn url_fields(text: &str) -> impl Iterator<Item = (&str, &str)> {
    text.split('&').map(|field| field.split_once('=').unwrap_or((field, "")))
}
