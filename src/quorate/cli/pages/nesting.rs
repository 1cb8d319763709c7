//! Rewrites the containers of MkDocs, MyST and MDX, so that a CommonMark parser finds the blocks in them.
//!
//! Every line keeps its length, and characters outside fence lines keep their offsets.

/// The prefixes of HTML constructs in which a code fence is only literal text.
const LITERAL: [&str; 5] = ["<!", "<pre", "<script", "<style", "<textarea"];

/// Rewrites a page as plain CommonMark. Indentation has no meaning in MDX, or inside the components of a Markdown page.
pub(super) fn flattened(page: &str, is_mdx: bool) -> String {
    let mut flat: Vec<String> = Vec::new();
    let (mut open, mut components) = (None::<Fence>, 0_usize);
    // The lines since the last blank line that start with a tag. CommonMark would treat a following fence as part
    // of their HTML.
    let mut tags: Vec<(usize, usize)> = Vec::new();
    for line in page.split_inclusive('\n') {
        let text = line.trim_start_matches([' ', '\t']);
        if let Some(fence) = &open {
            let is_end = fence.ends_at(line);
            flat.push(if is_end { fence.written(line) } else { line.to_owned() });
            open = open.filter(|_| !is_end);
            continue;
        }
        let is_free = is_mdx || components > 0;
        if let Some(fence) = Fence::at(line, is_free || !tags.is_empty()) {
            for (place, column) in tags.drain(..) {
                flat[place].replace_range(column..=column, "x");
            }
            flat.push(fence.written(line));
            open = Some(fence);
            continue;
        }
        if text.trim().is_empty() {
            tags.clear();
        } else if text.starts_with('<') && !LITERAL.iter().any(|start| text.starts_with(start)) {
            tags.push((flat.len(), line.len() - text.len()));
        }
        components = (components + opened(text)).saturating_sub(closed(text));
        let is_prose =
            is_free && text.len() < line.len() && !text.trim().is_empty() && !text.starts_with("<!");
        flat.push(if is_prose { format!("x{}", &line[1..]) } else { as_list(line) });
    }
    flat.concat()
}

/// Counts the components, such as `<Tabs>`, that are opened in a line that starts with a tag.
fn opened(line: &str) -> usize {
    let tags = line.strip_prefix('<').into_iter().flat_map(|tags| tags.split('<'));
    tags.filter(|tag| tag.starts_with(|first: char| first.is_ascii_uppercase()) && !tag.contains("/>"))
        .count()
}

fn closed(line: &str) -> usize {
    let tags =
        line.split("</").skip(1).filter(|tag| tag.starts_with(|first: char| first.is_ascii_uppercase()));
    tags.count() + usize::from(line.starts_with("/>"))
}

/// Rewrites MkDocs' `!!! note`, `??? note` and `=== "Tab"` as list items, because the indented text below them would
/// otherwise be taken as code.
fn as_list(line: &str) -> String {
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
}

/// Strips a line's indentation and its list and blockquote markers.
fn unmarked(line: &str) -> &str {
    line.trim_start_matches(|c: char| " \t>-*+.)".contains(c) || c.is_ascii_digit())
}

/// The fence of a block of code.
struct Fence {
    sign: char,
    length: usize,
    /// Whether the fence's indentation is moved to the end of its line, which preserves the line's length.
    is_moved: bool,
}

impl Fence {
    fn at(line: &str, may_move: bool) -> Option<Self> {
        let text = unmarked(line);
        let sign = text.chars().next().filter(|sign| "`~:".contains(*sign))?;
        let info = text.trim_start_matches(sign);
        // Other MyST colon fences need no rewriting, because they and their contents parse as prose.
        let is_code =
            sign != ':' || ["{quorate", "{code", "{eval-rst"].iter().any(|name| info.starts_with(name));
        let length = text.len() - info.len();
        // CommonMark already recognises a fence in a list or blockquote, unless that is indented like code.
        let is_marked = line.trim_start_matches([' ', '\t']).len() > text.len();
        let is_moved = may_move && (!is_marked || line.starts_with("    ") || line.starts_with('\t'));
        (length >= 3 && is_code && !info.contains('`')).then_some(Self { sign, length, is_moved })
    }

    fn ends_at(&self, line: &str) -> bool {
        let text = line.trim_start_matches([' ', '\t', '>']).trim_end();
        text.len() >= self.length && text.chars().all(|letter| letter == self.sign)
    }

    /// Rewrites this block's opening or closing line in CommonMark syntax.
    fn written(&self, line: &str) -> String {
        let line = match line.find(':').filter(|_| self.sign == ':') {
            Some(start) => {
                let rest = line[start..].trim_start_matches(':');
                format!("{}{}{rest}", &line[..start], "~".repeat(line.len() - start - rest.len()))
            }
            None => line.to_owned(),
        };
        if !self.is_moved {
            return line;
        }
        let text = unmarked(&line);
        let (fence, end) = text.split_at(text.trim_end_matches(['\r', '\n']).len());
        format!("{fence}{}{end}", " ".repeat(line.len() - text.len()))
    }
}
