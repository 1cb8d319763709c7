//! Finds embedded runs in HTML: `<quorate-run>` elements, code blocks, iframes and links.

use super::{Attribute, EmbeddedRun, EmbeddedScenarioSource, SourceMappedText, run_from_url};
use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};

/// The tag name of the custom element that embeds a run.
const RUN_ELEMENT_TAG: &[u8] = b"quorate-run";
/// Elements whose contents Python-Markdown leaves as they are.
const RAW_HTML_BLOCK_TAGS: [&[u8]; 6] = [b"article", b"center", b"details", b"div", b"figure", b"section"];

/// Finds the runs embedded in `page`. `markup` is the page with everything but its HTML blanked out, so that byte
/// offsets are the same.
pub(super) fn find_runs(page: &str, markup: &str) -> Vec<EmbeddedRun> {
    let mut emitter = DefaultEmitter::new_with_span();
    emitter.naively_switch_states(true);
    // The tokenizer counts a Windows line break as one character, so `\r` is replaced.
    let markup = markup.replace('\r', " ");
    let mut reader = HtmlRunScanner {
        page,
        runs: Vec::new(),
        element: None,
        block: None,
        enclosing_pre_attributes: Vec::new(),
        raw_block_depth: 0,
    };
    for Ok(token) in Tokenizer::new_with_emitter(&markup, emitter) {
        match token {
            Token::StartTag(tag) => reader.on_start_tag(&tag),
            Token::EndTag(tag) => reader.on_end_tag(&tag.name),
            Token::String(text) => reader.on_text(text.span.start, text.span.end),
            Token::Comment(_) | Token::Doctype(_) | Token::ProcessingInstruction(_) | Token::Error(_) => {}
        }
    }
    reader.runs.extend(reader.block.map(OpenCodeBlock::into_run));
    reader.runs
}

struct HtmlRunScanner<'a> {
    page: &'a str,
    runs: Vec<EmbeddedRun>,
    /// The `<quorate-run>` being read.
    element: Option<OpenRunElement>,
    /// The block of code being read.
    block: Option<OpenCodeBlock>,
    /// The attributes of a just-opened `<pre>`, which apply to the code block inside it.
    enclosing_pre_attributes: Vec<Attribute>,
    /// The number of currently open [`RAW_HTML_BLOCK_TAGS`] elements.
    raw_block_depth: usize,
}

/// A `<quorate-run>` being read.
struct OpenRunElement {
    run_index: usize,
    script: ScriptTagState,
}

/// The parsing state of the element's first `<script>`, which contains the scenario.
#[derive(PartialEq, Eq)]
enum ScriptTagState {
    NotSeen,
    Open,
    Closed,
}

/// A block of code being read.
struct OpenCodeBlock {
    offset: usize,
    tag_name: Vec<u8>,
    /// The number of open elements with the same tag name as the block.
    depth: usize,
    /// The tag name of the nested `<pre>` or `<code>` element that holds the block's text, and whether its end tag
    /// has been seen.
    inner_element: Option<(Vec<u8>, bool)>,
    text: SourceMappedText,
    attributes: Vec<Attribute>,
}

impl OpenCodeBlock {
    fn into_run(self) -> EmbeddedRun {
        EmbeddedRun {
            attributes: self.attributes,
            ..EmbeddedRun::new(self.offset, EmbeddedScenarioSource::Inline(self.text))
        }
    }
}

impl HtmlRunScanner<'_> {
    fn on_start_tag(&mut self, tag: &StartTag<usize>) {
        let get = |name: &str| {
            let value = tag.attributes.get(name.as_bytes());
            value.map(|value| String::from_utf8_lossy(value).into_owned())
        };
        match tag.name.as_slice() {
            b"iframe" => {
                self.runs.extend(get("src").and_then(|address| run_from_url(&address, tag.span.start)))
            }
            b"a" => self.runs.extend(get("href").and_then(|address| run_from_url(&address, tag.span.start))),
            b"script" => {
                if let Some(element) =
                    self.element.as_mut().filter(|element| element.script == ScriptTagState::NotSeen)
                {
                    element.script = ScriptTagState::Open;
                    let before = self.page[..tag.span.start].rsplit('\n').next().unwrap_or_default();
                    self.runs[element.run_index].is_broken_by_mkdocs =
                        self.raw_block_depth == 0 && before.len() < 4 && before.trim().is_empty();
                    // A `src` attribute takes precedence over an inline scenario.
                    if let EmbeddedScenarioSource::Inline(text) = &mut self.runs[element.run_index].source {
                        *text = SourceMappedText::default();
                    }
                }
            }
            RUN_ELEMENT_TAG => {
                self.element =
                    Some(OpenRunElement { run_index: self.runs.len(), script: ScriptTagState::NotSeen });
                self.runs.push(run_from_tag(tag, get("src").filter(|address| !address.is_empty())));
            }
            _ => {}
        }
        self.raw_block_depth += usize::from(RAW_HTML_BLOCK_TAGS.contains(&tag.name.as_slice()));
        self.start_block(tag, &get("class").unwrap_or_default());
    }

    /// Starts a code block if the tag has one of the language classes that `embed.js` accepts.
    fn start_block(&mut self, tag: &StartTag<usize>, classes: &str) {
        let tag_name = tag.name.as_slice();
        let options = || {
            attributes(tag)
                .map(|own| Attribute { name: own.name.trim_start_matches("data-").to_owned(), ..own })
        };
        if let Some(block) = &mut self.block {
            block.depth += usize::from(tag_name == block.tag_name);
            if block.inner_element.is_none() && matches!(tag_name, b"pre" | b"code") {
                block.inner_element = Some((tag_name.to_owned(), false));
                block.text = SourceMappedText::default();
            }
            return;
        }
        let is_block = classes.split_whitespace().any(|class| match class {
            "language-quorate" => matches!(tag_name, b"code" | b"div"),
            "quorate" => tag_name == b"pre",
            "highlight-quorate" => true,
            _ => false,
        });
        let mut attributes = std::mem::take(&mut self.enclosing_pre_attributes);
        if is_block {
            attributes.extend(options());
            let (offset, tag_name) = (tag.span.start, tag_name.to_owned());
            self.block = Some(OpenCodeBlock {
                offset,
                tag_name,
                depth: 1,
                inner_element: None,
                text: SourceMappedText::default(),
                attributes,
            });
        } else if tag_name == b"pre" {
            self.enclosing_pre_attributes = options().collect();
        }
    }

    fn on_end_tag(&mut self, name: &[u8]) {
        self.enclosing_pre_attributes.clear();
        if name == RUN_ELEMENT_TAG {
            self.element = None;
        }
        self.raw_block_depth =
            self.raw_block_depth.saturating_sub(usize::from(RAW_HTML_BLOCK_TAGS.contains(&name)));
        if let Some(element) = self.element.as_mut().filter(|element| element.script == ScriptTagState::Open)
        {
            element.script = ScriptTagState::Closed;
        }
        let Some(block) = &mut self.block else { return };
        if let Some((inner, has_ended)) = &mut block.inner_element {
            *has_ended |= name == inner.as_slice();
        }
        block.depth -= usize::from(name == block.tag_name.as_slice());
        if block.depth == 0 {
            self.runs.extend(self.block.take().map(OpenCodeBlock::into_run));
        }
    }

    fn on_text(&mut self, start: usize, end: usize) {
        let text = self.page.get(start..end).unwrap_or_default();
        if let Some(element) = self.element.as_ref().filter(|element| element.script == ScriptTagState::Open)
        {
            if let EmbeddedScenarioSource::Inline(written) = &mut self.runs[element.run_index].source {
                written.push(text, start);
            }
        } else if let Some(block) = &mut self.block
            && !block.inner_element.as_ref().is_some_and(|(_, has_ended)| *has_ended)
        {
            push_decoded(&mut block.text, text, start);
        }
    }
}

fn attributes(tag: &StartTag<usize>) -> impl Iterator<Item = Attribute> {
    tag.attributes.iter().map(|(name, value)| Attribute {
        name: String::from_utf8_lossy(name).into_owned(),
        value: String::from_utf8_lossy(value).into_owned(),
        offset: value.span.start,
    })
}

/// Builds a run from the attributes of a `<quorate-run>` tag.
fn run_from_tag(tag: &StartTag<usize>, file: Option<String>) -> EmbeddedRun {
    let attributes: Vec<Attribute> = attributes(tag).collect();
    let mut written = SourceMappedText::default();
    if let Some(Attribute { value, offset, name }) = attributes.iter().find(|known| known.name == "scenario")
    {
        written.push(value, offset + name.len() + "=\"".len());
    }
    let source = file.map_or(EmbeddedScenarioSource::Inline(written), EmbeddedScenarioSource::File);
    EmbeddedRun { attributes, ..EmbeddedRun::new(tag.span.start, source) }
}

/// Appends `text` with its HTML entities decoded. Each entity becomes a separate segment, so that source offsets
/// stay correct.
fn push_decoded(into: &mut SourceMappedText, text: &str, mut offset: usize) {
    for part in text.split_inclusive(';') {
        let (plain, entity) = part.split_at(part.find('&').unwrap_or(part.len()));
        into.push(plain, offset);
        let mut read = String::new();
        for Ok(token) in Tokenizer::new(entity) {
            if let Token::String(text) = token {
                read.push_str(&String::from_utf8_lossy(&text));
            }
        }
        into.push(&read, offset + plain.len());
        offset += part.len();
    }
}
