//! Finds runs in Markdown: blocks of code, links, and embedded HTML.

use super::{Attribute, Run, Source, Text, html, linked};
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};
use std::ops::Range;

/// The language of blocks that contain a run.
const LANGUAGE: &str = "quorate";

pub(super) fn runs(page: &str) -> Vec<Run> {
    let text = with_lists(page);
    // The page with its code blanked out, as HTML inside code does not count.
    let mut markup = text.clone();
    let mut blank = |code: Range<usize>| markup.replace_range(code.clone(), &" ".repeat(code.len()));
    let (mut runs, mut block) = (Vec::new(), None);
    for (event, range) in Parser::new(&text).into_offset_iter() {
        #[expect(clippy::wildcard_enum_match_arm, reason = "the rest is prose")]
        match event {
            Event::Start(Tag::CodeBlock(kind)) => {
                if let CodeBlockKind::Fenced(info) = kind {
                    block = Block::begin(&info, range.start);
                }
                blank(range);
            }
            Event::Text(_) => {
                if let Some(block) = &mut block {
                    block.take(&page[range.clone()], range.start);
                }
            }
            Event::End(TagEnd::CodeBlock) => runs.extend(block.take().map(Block::end)),
            Event::Code(_) => blank(range),
            Event::Start(Tag::Link { dest_url, .. }) => runs.extend(linked(&dest_url, range.start)),
            _ => {}
        }
    }
    runs.extend(html::runs(page, &markup));
    runs
}

/// Rewrites MkDocs blocks below `!!! note`, `??? note` and `=== "Tab"` as list items, because their indented
/// text would otherwise be taken as code. Every letter keeps its position.
fn with_lists(page: &str) -> String {
    let line = |line: &str| {
        let text = line.trim_start();
        let indent = &line[..line.len() - text.len()];
        let marker = ["!!! ", "??? ", "???+ ", "=== \"", "===+ \"", "===! \""];
        match marker.iter().find(|marker| text.starts_with(**marker)) {
            Some(marker) if marker.trim_end_matches(['"', ' ']).len() == 3 => {
                format!("{indent}-   {}", &text[4..])
            }
            Some(_) => format!("{indent}-   .{}", &text[5..]),
            None => line.to_owned(),
        }
    };
    page.split_inclusive('\n').map(line).collect()
}

/// A block of code with a run, being read.
struct Block {
    run: Run,
    text: Text,
    /// The name of a MyST directive, which may have options before its text.
    directive: Option<String>,
}

impl Block {
    /// Begins a block by the text after its fence: `quorate`, `quorate at=1200`, `{ .quorate at=1200 }`,
    /// `{quorate}` or `{code-block} quorate`. `None` if it is in another language.
    fn begin(info: &str, place: usize) -> Option<Self> {
        let mut words =
            info.split(|c: char| c.is_whitespace() || "{},".contains(c)).filter(|word| !word.is_empty());
        let is_directive = info.strip_prefix('{').is_some_and(|name| name.starts_with(char::is_alphabetic));
        let is_found = if is_directive {
            words.next().is_some_and(|name| {
                name == LANGUAGE || name.starts_with("code") && words.next() == Some(LANGUAGE)
            })
        } else if info.starts_with('{') {
            words.clone().any(|word| word.strip_prefix('.') == Some(LANGUAGE))
        } else {
            words.next() == Some(LANGUAGE)
        };
        let attribute = |word: &str| {
            let (name, value) = word.split_once('=')?;
            Some(Attribute {
                name: name.to_owned(),
                value: value.trim_matches(['"', '\'']).to_owned(),
                place,
            })
        };
        is_found.then(|| Self {
            directive: is_directive.then(|| words.clone().next().unwrap_or_default().to_owned()),
            run: Run {
                attributes: words.filter_map(attribute).collect(),
                ..Run::new(place, Source::Written(Text::default()))
            },
            text: Text::default(),
        })
    }

    fn take(&mut self, text: &str, mut place: usize) {
        for line in text.split_inclusive('\n') {
            let option = line.strip_prefix(':').and_then(|line| line.split_once(':'));
            match option {
                Some((name, value)) if self.directive.is_some() && self.text.text.is_empty() => {
                    let (name, value) = (name.to_owned(), value.trim().to_owned());
                    self.run.attributes.push(Attribute { name, value, place });
                }
                _ => self.text.push(line, place),
            }
            place += line.len();
        }
    }

    fn end(mut self) -> Run {
        if let Some(name) = self.directive.filter(|_| self.text.text.trim().is_empty()) {
            self.text.push(&name, self.run.place);
        }
        Run { source: Source::Written(self.text), ..self.run }
    }
}
