//! Finds the runs that a documentation page shows, with their positions in the file.
//!
//! This module finds the same runs as `www/embed.js` (`quorate` code blocks and `<quorate-run>` elements), as well
//! as iframes and links that open a run.

mod html;
mod markdown;
mod nesting;
mod notebook;
pub(crate) mod opened;
mod rst;

use percent_encoding::percent_decode_str;
use std::path::Path;

/// A run that a documentation page embeds or links to.
#[derive(Debug)]
pub(crate) struct Run {
    /// The run's byte offset in the page.
    pub(crate) place: usize,
    pub(crate) source: Source,
    /// The display options, such as `at`, `open` and `edits`.
    pub(crate) attributes: Vec<Attribute>,
    /// Whether Python-Markdown, which MkDocs uses, would move the scenario's `<script>` out of the element.
    pub(crate) is_torn: bool,
}

impl Run {
    const fn new(place: usize, source: Source) -> Self {
        Self { place, source, attributes: Vec::new(), is_torn: false }
    }

    /// Converts the run's offsets from positions in `part` to positions in the enclosing page.
    fn within(mut self, part: &Text) -> Self {
        self.place = part.place(self.place);
        self.attributes.iter_mut().for_each(|attribute| attribute.place = part.place(attribute.place));
        if let Source::Written(text) = &mut self.source {
            let (mut moved, mut start) = (Text::default(), 0);
            for line in text.text.split_inclusive('\n') {
                moved.push(line, part.place(text.place(start)));
                start += line.len();
            }
            *text = moved;
        }
        self
    }
}

/// The source of a run's scenario.
#[derive(Debug)]
pub(crate) enum Source {
    /// A gallery name or a JSON scenario written directly in the page.
    Written(Text),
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
    pub(crate) place: usize,
}

/// Text extracted from a page, with a map back to its offsets in the file.
#[derive(Debug, Default)]
pub(crate) struct Text {
    pub(crate) text: String,
    /// The start of each segment, as (offset in the text, offset in the page).
    parts: Vec<(usize, usize)>,
}

impl From<&str> for Text {
    fn from(page: &str) -> Self {
        let mut text = Self::default();
        text.push(page, 0);
        text
    }
}

impl Text {
    fn push(&mut self, part: &str, place: usize) {
        self.parts.push((self.text.len(), place));
        self.text.push_str(part);
    }

    /// Maps a byte offset in the text to its offset in the page.
    pub(crate) fn place(&self, byte: usize) -> usize {
        let part = self.parts.iter().rfind(|(start, _)| *start <= byte);
        part.map_or(0, |(start, place)| place + byte - start)
    }
}

/// The format of a page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Format {
    Markdown,
    Mdx,
    Html,
    Notebook,
    /// reStructuredText.
    Rst,
}

impl Format {
    /// Determines the format from a file's extension, or returns `None` if the file is not a page.
    pub(crate) fn of(file: &Path) -> Option<Self> {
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
    pub(crate) fn runs(self, page: &str) -> serde_json::Result<Vec<Run>> {
        let mut runs = match self {
            Self::Markdown => markdown::runs(page),
            Self::Mdx => markdown::nested(page, true, 0),
            Self::Html => html::runs(page, page),
            Self::Notebook => notebook::runs(page)?,
            Self::Rst => rst::runs(page),
        };
        runs.sort_by_key(|run| run.place);
        Ok(runs)
    }
}

/// Returns the run that a URL opens, if it has `?embed` or links to a scenario.
fn linked(address: &str, place: usize) -> Option<Run> {
    let (before, fragment) = address.split_once('#')?;
    let query = before.split_once('?').map_or("", |(_, query)| query);
    // In a query, browsers read `+` as a space.
    let query = &query.replace('+', " ");
    let is_embed = fields(query).any(|field| field == ("embed", "")) && !fragment.starts_with("open=");
    let is_link = ["scenario=", "s=1.", "json="]
        .iter()
        .any(|start| fragment.split('&').any(|field| field.starts_with(start)));
    let attributes = fields(query).chain(fields(fragment)).map(|(name, value)| Attribute {
        name: if name == "t" { "at" } else { name }.to_owned(),
        value: percent_decode_str(value).decode_utf8_lossy().into_owned(),
        place,
    });
    (is_embed || is_link).then(|| Run {
        attributes: attributes.collect(),
        ..Run::new(place, Source::Link(fragment.to_owned()))
    })
}

/// Splits a URL's query or fragment into (name, value) pairs.
fn fields(text: &str) -> impl Iterator<Item = (&str, &str)> {
    text.split('&').map(|field| field.split_once('=').unwrap_or((field, "")))
}
