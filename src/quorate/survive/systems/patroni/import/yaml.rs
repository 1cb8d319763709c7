//! Reads the subset of YAML that Patroni's configuration uses, from a text that also contains other output.

use crate::survive::input::source::InputLine;

/// The maximum nesting depth that is tracked.
const DEPTH_MAX: usize = 12;
/// The maximum length of a key, which is repeated in the path of every setting below it.
const KEY_LEN_MAX: usize = 64;

/// A key with its value, or a list item under the key of its list.
pub(super) struct YamlEntry<'a> {
    pub line: InputLine<'a>,
    /// The keys from the top level down.
    pub path: Vec<&'a str>,
    /// The value, with its quotes but without a comment.
    pub value: String,
}

/// A top-level key and everything below it.
pub(super) struct TopLevelBlock<'a> {
    pub key: &'a str,
    pub lines: Vec<InputLine<'a>>,
    pub entries: Vec<YamlEntry<'a>>,
}

pub(super) fn unquoted(text: &str) -> &str {
    ['"', '\''].into_iter().find_map(|quote| text.strip_prefix(quote)?.strip_suffix(quote)).unwrap_or(text)
}

pub(super) fn split_key_value(text: &str) -> Option<(&str, &str)> {
    let (key, value) = text.split_once(':')?;
    let name = unquoted(key.trim());
    let is_key = (1..=KEY_LEN_MAX).contains(&name.len())
        && name.chars().all(|c| c.is_alphanumeric() || "_-.<".contains(c));
    (is_key && (value.is_empty() || value.starts_with([' ', '\t']) || key.ends_with('"')))
        .then(|| (name, value.trim()))
}

/// Parses a flow mapping such as `{a: 1, b: 2}` into keys and values. The braces are optional.
pub(super) fn parse_flow_mapping(text: &str) -> Vec<(&str, &str)> {
    let inner = text.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')).unwrap_or(text);
    let (mut depth, mut quote) = (0, None);
    let is_separator = |c| {
        match (quote, c) {
            (Some(open), _) if open == c => quote = None,
            (None, '"' | '\'') => quote = Some(c),
            (None, '{' | '[') => depth += 1,
            (None, '}' | ']') => depth -= 1,
            _ => {}
        }
        c == ',' && depth == 0 && quote.is_none()
    };
    inner.split(is_separator).filter_map(split_key_value).collect()
}

fn without_comment(text: &str) -> &str {
    let comment = text.match_indices('#').find(|(at, _)| *at == 0 || text[..*at].ends_with([' ', '\t']));
    comment.map_or(text, |(at, _)| text[..at].trim_end())
}

pub(super) fn parse_blocks(text: &str) -> Vec<TopLevelBlock<'_>> {
    let mut blocks: Vec<TopLevelBlock<'_>> = Vec::new();
    // The enclosing keys, each with its indentation.
    let mut open: Vec<(usize, &str)> = Vec::new();
    for (raw, number) in text.lines().zip(1..) {
        let (line, indent) = (InputLine { number, text: raw.trim() }, raw.len() - raw.trim_start().len());
        let content = without_comment(line.text);
        if content.is_empty() {
            continue;
        }
        let item = content.strip_prefix('-').filter(|rest| rest.starts_with([' ', '\t'])).map(str::trim);
        if let Some(block) = blocks.last_mut().filter(|_| open.last().is_some_and(|(own, _)| *own < indent))
            && let Some(last) = block.entries.last_mut()
        {
            let is_unfinished = last.value.starts_with(['|', '>'])
                || last.value.starts_with('{') && !last.value.ends_with('}');
            let is_text = item.is_none() && split_key_value(content).is_none() && !content.contains(": ");
            if is_unfinished
                || is_text && !last.value.is_empty()
                || content.starts_with(['"', '\'', '[', '{']) && split_key_value(content).is_none()
            {
                last.value.extend([if last.value.is_empty() { "" } else { " " }, content]);
                block.lines.push(line);
                continue;
            }
            // A key with a value has no children, whatever the indentation.
            if item.is_none()
                && !last.value.is_empty()
                && !last.value.starts_with('&')
                && !last.line.text.starts_with('-')
            {
                open.pop();
            }
        }
        open.retain(|(own, _)| *own < indent + usize::from(item.is_some()));
        open.truncate(DEPTH_MAX);
        let value = match (item, split_key_value(content)) {
            (Some(item), _) if !open.is_empty() => item,
            (None, Some((key, value))) => {
                if open.is_empty() {
                    blocks.push(TopLevelBlock { key, lines: Vec::new(), entries: Vec::new() });
                }
                open.push((indent, key));
                value
            }
            _ => continue,
        };
        if let Some(block) = blocks.last_mut() {
            block.lines.push(line);
            block.entries.push(YamlEntry {
                line,
                path: open.iter().map(|(_, key)| *key).collect(),
                value: value.into(),
            });
        }
    }
    blocks
}

impl YamlEntry<'_> {
    /// Calls `visit` with the dotted path and the value of this entry, or of each entry in its flow mapping.
    pub(crate) fn flatten(&self, visit: &mut dyn FnMut(String, &str)) {
        let mut pending = vec![(self.path.clone(), self.value.as_str())];
        while let Some((path, value)) = pending.pop() {
            let inner = if value.starts_with('{') && path.len() < DEPTH_MAX {
                parse_flow_mapping(value)
            } else {
                Vec::new()
            };
            if inner.is_empty() {
                visit(path.join("."), value);
            }
            pending.extend(inner.into_iter().map(|(key, value)| ([&path[..], &[key]].concat(), value)));
        }
    }
}
