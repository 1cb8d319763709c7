//! Finds embedded runs in HTML: `<quorate-run>` elements, code blocks, iframes and links.

use super::{Attribute, Run, Source, Text, linked};
use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};

/// The tag name of the custom element that embeds a run.
const ELEMENT: &[u8] = b"quorate-run";
/// Elements whose contents Python-Markdown leaves as they are.
const WHOLE: [&[u8]; 6] = [b"article", b"center", b"details", b"div", b"figure", b"section"];

/// Finds the runs embedded in `page`. `markup` is the page with everything but its HTML blanked out, so that byte
/// offsets are the same.
pub(super) fn runs(page: &str, markup: &str) -> Vec<Run> {
    let mut emitter = DefaultEmitter::new_with_span();
    emitter.naively_switch_states(true);
    // The tokenizer counts a Windows line break as one character, so `\r` is replaced.
    let markup = markup.replace('\r', " ");
    let mut reader =
        Reader { page, runs: Vec::new(), element: None, block: None, outer: Vec::new(), whole: 0 };
    for Ok(token) in Tokenizer::new_with_emitter(&markup, emitter) {
        match token {
            Token::StartTag(tag) => reader.start(&tag),
            Token::EndTag(tag) => reader.end(&tag.name),
            Token::String(text) => reader.text(text.span.start, text.span.end),
            Token::Comment(_) | Token::Doctype(_) | Token::ProcessingInstruction(_) | Token::Error(_) => {}
        }
    }
    reader.runs.extend(reader.block.map(Block::run));
    reader.runs
}

struct Reader<'a> {
    page: &'a str,
    runs: Vec<Run>,
    /// The `<quorate-run>` being read.
    element: Option<Element>,
    /// The block of code being read.
    block: Option<Block>,
    /// The attributes of a just-opened `<pre>`, which apply to the code block inside it.
    outer: Vec<Attribute>,
    /// The number of currently open [`RAW_HTML_BLOCK_TAGS`] elements.
    whole: usize,
}

/// A `<quorate-run>` being read.
struct Element {
    run: usize,
    script: Script,
}

/// The parsing state of the element's first `<script>`, which contains the scenario.
#[derive(PartialEq, Eq)]
enum Script {
    None,
    Open,
    Read,
}

/// A block of code being read.
struct Block {
    place: usize,
    name: Vec<u8>,
    /// The number of open elements with the same tag name as the block.
    depth: usize,
    /// The tag name of the nested `<pre>` or `<code>` element that holds the block's text, and whether its end tag
    /// has been seen.
    inner: Option<(Vec<u8>, bool)>,
    text: Text,
    attributes: Vec<Attribute>,
}

impl Block {
    fn run(self) -> Run {
        Run { attributes: self.attributes, ..Run::new(self.place, Source::Written(self.text)) }
    }
}

impl Reader<'_> {
    fn start(&mut self, tag: &StartTag<usize>) {
        let get = |name: &str| {
            let value = tag.attributes.get(name.as_bytes());
            value.map(|value| String::from_utf8_lossy(value).into_owned())
        };
        match tag.name.as_slice() {
            b"iframe" => self.runs.extend(get("src").and_then(|address| linked(&address, tag.span.start))),
            b"a" => self.runs.extend(get("href").and_then(|address| linked(&address, tag.span.start))),
            b"script" => {
                if let Some(element) = self.element.as_mut().filter(|element| element.script == Script::None)
                {
                    element.script = Script::Open;
                    let before = self.page[..tag.span.start].rsplit('\n').next().unwrap_or_default();
                    self.runs[element.run].is_torn =
                        self.whole == 0 && before.len() < 4 && before.trim().is_empty();
                    // A `src` attribute takes precedence over an inline scenario.
                    if let Source::Written(text) = &mut self.runs[element.run].source {
                        *text = Text::default();
                    }
                }
            }
            ELEMENT => {
                self.element = Some(Element { run: self.runs.len(), script: Script::None });
                self.runs.push(run(tag, get("src").filter(|address| !address.is_empty())));
            }
            _ => {}
        }
        self.whole += usize::from(WHOLE.contains(&tag.name.as_slice()));
        self.start_block(tag, &get("class").unwrap_or_default());
    }

    /// Starts a code block if the tag has one of the language classes that `embed.js` accepts.
    fn start_block(&mut self, tag: &StartTag<usize>, classes: &str) {
        let name = tag.name.as_slice();
        let options = || {
            attributes(tag)
                .map(|own| Attribute { name: own.name.trim_start_matches("data-").to_owned(), ..own })
        };
        if let Some(block) = &mut self.block {
            block.depth += usize::from(name == block.name);
            if block.inner.is_none() && matches!(name, b"pre" | b"code") {
                block.inner = Some((name.to_owned(), false));
                block.text = Text::default();
            }
            return;
        }
        let is_block = classes.split_whitespace().any(|class| match class {
            "language-quorate" => matches!(name, b"code" | b"div"),
            "quorate" => name == b"pre",
            "highlight-quorate" => true,
            _ => false,
        });
        let mut attributes = std::mem::take(&mut self.outer);
        if is_block {
            attributes.extend(options());
            let (place, name) = (tag.span.start, name.to_owned());
            self.block =
                Some(Block { place, name, depth: 1, inner: None, text: Text::default(), attributes });
        } else if name == b"pre" {
            self.outer = options().collect();
        }
    }

    fn end(&mut self, name: &[u8]) {
        self.outer.clear();
        if name == ELEMENT {
            self.element = None;
        }
        self.whole = self.whole.saturating_sub(usize::from(WHOLE.contains(&name)));
        if let Some(element) = self.element.as_mut().filter(|element| element.script == Script::Open) {
            element.script = Script::Read;
        }
        let Some(block) = &mut self.block else { return };
        if let Some((inner, has_ended)) = &mut block.inner {
            *has_ended |= name == inner.as_slice();
        }
        block.depth -= usize::from(name == block.name.as_slice());
        if block.depth == 0 {
            self.runs.extend(self.block.take().map(Block::run));
        }
    }

    fn text(&mut self, start: usize, end: usize) {
        let text = self.page.get(start..end).unwrap_or_default();
        if let Some(element) = self.element.as_ref().filter(|element| element.script == Script::Open) {
            if let Source::Written(written) = &mut self.runs[element.run].source {
                written.push(text, start);
            }
        } else if let Some(block) = &mut self.block
            && !block.inner.as_ref().is_some_and(|(_, has_ended)| *has_ended)
        {
            push_decoded(&mut block.text, text, start);
        }
    }
}

fn attributes(tag: &StartTag<usize>) -> impl Iterator<Item = Attribute> {
    tag.attributes.iter().map(|(name, value)| Attribute {
        name: String::from_utf8_lossy(name).into_owned(),
        value: String::from_utf8_lossy(value).into_owned(),
        place: value.span.start,
    })
}

/// Builds a run from the attributes of a `<quorate-run>` tag.
fn run(tag: &StartTag<usize>, file: Option<String>) -> Run {
    let attributes: Vec<Attribute> = attributes(tag).collect();
    let mut written = Text::default();
    if let Some(Attribute { value, place, name }) = attributes.iter().find(|known| known.name == "scenario") {
        written.push(value, place + name.len() + "=\"".len());
    }
    let source = file.map_or(Source::Written(written), Source::File);
    Run { attributes, ..Run::new(tag.span.start, source) }
}

/// Appends `text` with its HTML entities decoded. Each entity becomes a separate segment, so that source offsets
/// stay correct.
fn push_decoded(into: &mut Text, text: &str, mut place: usize) {
    for part in text.split_inclusive(';') {
        let (plain, entity) = part.split_at(part.find('&').unwrap_or(part.len()));
        into.push(plain, place);
        let mut read = String::new();
        for Ok(token) in Tokenizer::new(entity) {
            if let Token::String(text) = token {
                read.push_str(&String::from_utf8_lossy(&text));
            }
        }
        into.push(&read, place + plain.len());
        place += part.len();
    }
}
