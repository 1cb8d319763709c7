//! Finds the scenarios embedded in a reStructuredText page, in `quorate` directives, code blocks, links and raw HTML.

use super::{Attribute, Run, Source, Text, html, linked};

/// The kind of an indented block whose contents are not reStructuredText.
enum Literal {
    Run,
    Directive,
    Html,
    Other,
}

pub(super) fn runs(page: &str) -> Vec<Run> {
    // The page with everything blanked out that is not HTML.
    let (mut runs, mut markup) = (Vec::new(), String::new());
    let (mut place, mut end) = (0, 0);
    for line in page.split_inclusive('\n') {
        let start = place;
        place += line.len();
        if start < end {
            continue;
        }
        for (at, _) in line.match_indices("<http") {
            let address = line[at + 1..].split('>').next().unwrap_or_default();
            runs.extend(linked(address, start + at));
        }
        let Some(literal) = Literal::below(line) else { continue };
        let body = body(&page[place..], indent(line));
        end = place + body.len();
        match literal {
            Literal::Run => {
                let is_option = |line: &&str| line.trim_start().starts_with(':');
                let options: usize = body.split_inclusive('\n').take_while(is_option).map(str::len).sum();
                let mut text = Text::default();
                text.push(&body[options..], place + options);
                runs.push(Run::new(start, Source::Written(text)));
            }
            Literal::Directive => {
                let argument = start + line.find("::").map_or(line.len(), |at| at + 2);
                runs.push(directive(start, &page[argument..end], argument));
            }
            Literal::Html => {
                markup.push_str(&" ".repeat(place - markup.len()));
                markup.push_str(body);
            }
            Literal::Other => {}
        }
    }
    runs.extend(html::runs(page, &markup));
    runs
}

/// Parses a `.. quorate::` directive. `rest` is the text after the marker, starting at `offset`. It holds a gallery
/// name or a JSON scenario, and options.
fn directive(start: usize, rest: &str, mut place: usize) -> Run {
    let (mut text, mut file, mut attributes) = (Text::default(), None, Vec::new());
    for line in rest.split_inclusive('\n') {
        let option = line
            .trim()
            .strip_prefix(':')
            .and_then(|line| line.split_once(": ").or_else(|| Some((line.strip_suffix(':')?, ""))));
        match option.filter(|_| !text.text.contains('{')) {
            Some(("src", value)) => file = Some(value.trim().to_owned()),
            Some((name, value)) => {
                attributes.push(Attribute { name: name.into(), value: value.trim().into(), place })
            }
            None => text.push(line, place),
        }
        place += line.len();
    }
    Run { attributes, ..Run::new(start, file.map_or(Source::Written(text), Source::File)) }
}

impl Literal {
    fn below(line: &str) -> Option<Self> {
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
            ("code" | "code-block" | "sourcecode", "quorate") => Some(Self::Run),
            ("quorate", _) => Some(Self::Directive),
            ("raw", "html") => Some(Self::Html),
            ("code" | "code-block" | "sourcecode" | "raw", _) => Some(Self::Other),
            _ => None,
        }
    }
}

/// Returns the leading lines of `rest` that are indented by more than `outer` bytes.
fn body(rest: &str, outer: usize) -> &str {
    let mut place = 0;
    let mut end = 0;
    for line in rest.split_inclusive('\n') {
        place += line.len();
        if line.trim().is_empty() {
            continue;
        }
        if indent(line) <= outer {
            break;
        }
        end = place;
    }
    &rest[..end]
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start().len()
}
