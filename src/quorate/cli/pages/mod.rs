//! Finds the runs that a documentation page shows, with their positions in the file.
//!
//! These are the same as those found by `www/embed.js`, and links that open a run: blocks of code in the
//! language `quorate`, `<quorate-run>`, frames and links.

mod html;
mod markdown;
mod nesting;
mod notebook;
pub(crate) mod opened;
mod rst;

use percent_encoding::percent_decode_str;
use std::path::Path;

/// A run that a page shows.
#[derive(Debug)]
pub(crate) struct Run {
    /// Its position in the page, in bytes.
    pub(crate) place: usize,
    pub(crate) source: Source,
    /// Options for showing it: `at`, `open`, `edits`….
    pub(crate) attributes: Vec<Attribute>,
    /// Whether Python-Markdown, and so MkDocs, would move the document out of the element.
    pub(crate) is_torn: bool,
}

impl Run {
    const fn new(place: usize, source: Source) -> Self {
        Self { place, source, attributes: Vec::new(), is_torn: false }
    }

    /// The same run, found in a part of the page.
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
    /// A gallery name or a document, written in the page.
    Written(Text),
    /// The address of a document.
    File(String),
    /// The part of an address after its `#`.
    Link(String),
}

#[derive(Debug)]
pub(crate) struct Attribute {
    pub(crate) name: String,
    pub(crate) value: String,
    /// Its position in the page, in bytes.
    pub(crate) place: usize,
}

/// A text as readers see it, with the positions of its parts in the file.
#[derive(Debug, Default)]
pub(crate) struct Text {
    pub(crate) text: String,
    /// The start of each part, in the text and in the page.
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

    /// The position in the page of a byte of the text.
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
    /// The format of a file, by its name; `None` if it is not a page.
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

    /// The runs of a page, in order. Only a notebook can be invalid.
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

/// The run that an address opens: a frame with `?embed`, or a link to a scenario. `None` for other addresses.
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

/// The fields of a query or a fragment, with their values.
fn fields(text: &str) -> impl Iterator<Item = (&str, &str)> {
    text.split('&').map(|field| field.split_once('=').unwrap_or((field, "")))
}
