//! Rewrites the containers of MkDocs, MyST and MDX, so that a CommonMark parser finds the blocks in them.
//!
//! Every line keeps its length, and characters outside fence lines keep their offsets.

/// The prefixes of HTML constructs in which a code fence is only literal text.
const LITERAL_HTML_PREFIXES: [&str; 5] = ["<!", "<pre", "<script", "<style", "<textarea"];

/// Rewrites a page as plain CommonMark. Indentation has no meaning in MDX, or inside the components of a Markdown page.
pub(super) fn to_commonmark(page: &str, is_mdx: bool) -> String {
    let mut flat: Vec<String> = Vec::new();
    let (mut open, mut components) = (None::<Fence>, 0_usize);
    // The lines since the last blank line that start with a tag. CommonMark would treat a following fence as part
    // of their HTML.
    let mut tags: Vec<(usize, usize)> = Vec::new();
    for line in page.split_inclusive('\n') {
        let text = line.trim_start_matches([' ', '\t']);
        if let Some(fence) = &open {
            let is_end = fence.is_closed_by(line);
            flat.push(if is_end { fence.rewrite_line(line) } else { line.to_owned() });
            open = open.filter(|_| !is_end);
            continue;
        }
        let is_free = is_mdx || components > 0;
        if let Some(fence) = Fence::parse(line, is_free || !tags.is_empty()) {
            for (place, column) in tags.drain(..) {
                flat[place].replace_range(column..=column, "x");
            }
            flat.push(fence.rewrite_line(line));
            open = Some(fence);
            continue;
        }
        if text.trim().is_empty() {
            tags.clear();
        } else if text.starts_with('<') && !LITERAL_HTML_PREFIXES.iter().any(|start| text.starts_with(start))
        {
            tags.push((flat.len(), line.len() - text.len()));
        }
        components = (components + count_opening_jsx_tags(text)).saturating_sub(count_closing_jsx_tags(text));
        let is_prose =
            is_free && text.len() < line.len() && !text.trim().is_empty() && !text.starts_with("<!");
        flat.push(if is_prose { format!("x{}", &line[1..]) } else { admonition_to_list_item(line) });
    }
    flat.concat()
}

/// Counts the components, such as `<Tabs>`, that are opened in a line that starts with a tag.
fn count_opening_jsx_tags(line: &str) -> usize {
    let tags = line.strip_prefix('<').into_iter().flat_map(|tags| tags.split('<'));
    tags.filter(|tag| tag.starts_with(|first: char| first.is_ascii_uppercase()) && !tag.contains("/>"))
        .count()
}

fn count_closing_jsx_tags(line: &str) -> usize {
    let tags =
        line.split("</").skip(1).filter(|tag| tag.starts_with(|first: char| first.is_ascii_uppercase()));
    tags.count() + usize::from(line.starts_with("/>"))
}

/// Rewrites MkDocs' `!!! note`, `??? note` and `=== "Tab"` as list items, because the indented text below them would
/// otherwise be taken as code.
fn admonition_to_list_item(line: &str) -> String {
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
fn strip_container_markers(line: &str) -> &str {
    line.trim_start_matches(|c: char| " \t>-*+.)".contains(c) || c.is_ascii_digit())
}

/// The fence of a block of code.
struct Fence {
    fence_char: char,
    length: usize,
    /// Whether the fence's indentation is moved to the end of its line, which preserves the line's length.
    is_dedented: bool,
}

impl Fence {
    fn parse(line: &str, may_move: bool) -> Option<Self> {
        let text = strip_container_markers(line);
        let fence_char = text.chars().next().filter(|fence_char| "`~:".contains(*fence_char))?;
        let info = text.trim_start_matches(fence_char);
        // Other MyST colon fences need no rewriting, because they and their contents parse as prose.
        let is_code =
            fence_char != ':' || ["{quorate", "{code", "{eval-rst"].iter().any(|name| info.starts_with(name));
        let length = text.len() - info.len();
        // CommonMark already recognises a fence in a list or blockquote, unless that is indented like code.
        let is_marked = line.trim_start_matches([' ', '\t']).len() > text.len();
        let is_dedented = may_move && (!is_marked || line.starts_with("    ") || line.starts_with('\t'));
        (length >= 3 && is_code && !info.contains('`')).then_some(Self { fence_char, length, is_dedented })
    }

    fn is_closed_by(&self, line: &str) -> bool {
        let text = line.trim_start_matches([' ', '\t', '>']).trim_end();
        text.len() >= self.length && text.chars().all(|letter| letter == self.fence_char)
    }

    /// Rewrites this block's opening or closing line in CommonMark syntax.
    fn rewrite_line(&self, line: &str) -> String {
        let line = match line.find(':').filter(|_| self.fence_char == ':') {
            Some(start) => {
                let rest = line[start..].trim_start_matches(':');
                format!("{}{}{rest}", &line[..start], "~".repeat(line.len() - start - rest.len()))
            }
            None => line.to_owned(),
        };
        if !self.is_dedented {
            return line;
        }
        let text = strip_container_markers(&line);
        let (fence, end) = text.split_at(text.trim_end_matches(['\r', '\n']).len());
        format!("{fence}{}{end}", " ".repeat(line.len() - text.len()))
    }
}
