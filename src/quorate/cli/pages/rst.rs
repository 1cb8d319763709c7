//! Finds the scenarios embedded in a reStructuredText page, in `quorate` directives, code blocks, links and raw HTML.

use super::{Attribute, EmbeddedRun, EmbeddedScenarioSource, SourceMappedText, html, run_from_url};

/// The kind of an indented block whose contents are not reStructuredText.
enum IndentedBlockKind {
    QuorateCodeBlock,
    QuorateDirective,
    Html,
    Other,
}

pub(super) fn find_runs(page: &str) -> Vec<EmbeddedRun> {
    // The page with everything blanked out that is not HTML.
    let (mut runs, mut markup) = (Vec::new(), String::new());
    let (mut offset, mut end) = (0, 0);
    for line in page.split_inclusive('\n') {
        let start = offset;
        offset += line.len();
        if start < end {
            continue;
        }
        for (at, _) in line.match_indices("<http") {
            let address = line[at + 1..].split('>').next().unwrap_or_default();
            runs.extend(run_from_url(address, start + at));
        }
        let Some(literal) = IndentedBlockKind::introduced_by(line) else { continue };
        let body = indented_block(&page[offset..], indent_width(line));
        end = offset + body.len();
        match literal {
            IndentedBlockKind::QuorateCodeBlock => {
                let is_option = |line: &&str| line.trim_start().starts_with(':');
                let options: usize = body.split_inclusive('\n').take_while(is_option).map(str::len).sum();
                let mut text = SourceMappedText::default();
                text.push(&body[options..], offset + options);
                runs.push(EmbeddedRun::new(start, EmbeddedScenarioSource::Inline(text)));
            }
            IndentedBlockKind::QuorateDirective => {
                let argument = start + line.find("::").map_or(line.len(), |at| at + 2);
                runs.push(parse_directive(start, &page[argument..end], argument));
            }
            IndentedBlockKind::Html => {
                markup.push_str(&" ".repeat(offset - markup.len()));
                markup.push_str(body);
            }
            IndentedBlockKind::Other => {}
        }
    }
    runs.extend(html::find_runs(page, &markup));
    runs
}

/// Parses a `.. quorate::` directive. `rest` is the text after the marker, starting at `offset`. It holds a gallery
/// name or a JSON scenario, and options.
fn parse_directive(start: usize, rest: &str, mut offset: usize) -> EmbeddedRun {
    let (mut text, mut file, mut attributes) = (SourceMappedText::default(), None, Vec::new());
    for line in rest.split_inclusive('\n') {
        let option = line
            .trim()
            .strip_prefix(':')
            .and_then(|line| line.split_once(": ").or_else(|| Some((line.strip_suffix(':')?, ""))));
        match option.filter(|_| !text.text.contains('{')) {
            Some(("src", value)) => file = Some(value.trim().to_owned()),
            Some((name, value)) => {
                attributes.push(Attribute { name: name.into(), value: value.trim().into(), offset })
            }
            None => text.push(line, offset),
        }
        offset += line.len();
    }
    EmbeddedRun {
        attributes,
        ..EmbeddedRun::new(
            start,
            file.map_or(EmbeddedScenarioSource::Inline(text), EmbeddedScenarioSource::File),
        )
    }
}

impl IndentedBlockKind {
    fn introduced_by(line: &str) -> Option<Self> {
        let text = line.trim();
        let explicit = text.strip_prefix("..").filter(|rest| rest.is_empty() || rest.starts_with(' '));
        let Some(explicit) = explicit.map(str::trim) else {
            return text.ends_with("::").then_some(Self::Other);
        };
        let Some((name, argument)) = explicit.split_once("::") else {
            // A link target or footnote is followed by ordinary text. Any other `..` block is a comment.
            return (!explicit.starts_with(['_', '['])).then_some(Self::Other);
        };
        match (name, argument.trim()) {
            ("code" | "code-block" | "sourcecode", "quorate") => Some(Self::QuorateCodeBlock),
            ("quorate", _) => Some(Self::QuorateDirective),
            ("raw", "html") => Some(Self::Html),
            ("code" | "code-block" | "sourcecode" | "raw", _) => Some(Self::Other),
            _ => None,
        }
    }
}

/// Returns the leading lines of `rest` that are indented by more than `outer` bytes.
fn indented_block(rest: &str, outer: usize) -> &str {
    let mut offset = 0;
    let mut end = 0;
    for line in rest.split_inclusive('\n') {
        offset += line.len();
        if line.trim().is_empty() {
            continue;
        }
        if indent_width(line) <= outer {
            break;
        }
        end = offset;
    }
    &rest[..end]
}

fn indent_width(line: &str) -> usize {
    line.len() - line.trim_start().len()
}
