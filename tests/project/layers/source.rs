//! Reads Rust sources well enough to find their imports.

/// A source in which comments, and unless `texts` also strings, are replaced by spaces. Lengths and lines
/// stay the same.
fn blanked(source: &str, texts: bool) -> String {
    let chars: Vec<char> = source.chars().collect();
    let at = |place: usize| chars.get(place).copied().unwrap_or('\0');
    let find = |from: usize, end: &[char]| {
        (from..chars.len())
            .find(|place| chars[*place..].starts_with(end))
            .map_or(chars.len(), |p| p + end.len())
    };
    let mut out = String::new();
    let mut place = 0;
    while place < chars.len() {
        let in_word = place > 0 && (at(place - 1).is_alphanumeric() || at(place - 1) == '_');
        let marks = (place + 1..).take_while(|mark| at(*mark) == '#').count();
        let (end, kept) = match at(place) {
            '/' if at(place + 1) == '/' => (find(place, &['\n']) - 1, false),
            '/' if at(place + 1) == '*' => (find(place, &['*', '/']), false),
            'r' if !in_word && at(place + 1 + marks) == '"' => {
                let close: Vec<char> = std::iter::once('"').chain(vec!['#'; marks]).collect();
                (find(place + 2 + marks, &close), texts)
            }
            '"' => {
                let mut end = place + 1;
                while end < chars.len() && at(end) != '"' {
                    end += if at(end) == '\\' { 2 } else { 1 };
                }
                (end + 1, texts)
            }
            '\'' if at(place + 1) == '\\' => (find(place + 3, &['\'']), texts),
            '\'' if at(place + 2) == '\'' => (place + 3, texts),
            _ => (place + 1, true),
        };
        let end = end.clamp(place + 1, chars.len());
        out.extend(chars[place..end].iter().map(|c| if kept || *c == '\n' { *c } else { ' ' }));
        place = end;
    }
    out
}

/// The lines of a source outside of items with `#[cfg(test)]`, numbered from 1.
pub(super) fn lines(source: &str, texts: bool) -> Vec<(usize, String)> {
    let bare = blanked(source, false);
    let shown = blanked(source, texts);
    let (mut out, mut skips, mut depth) = (Vec::new(), false, 0i32);
    for (number, (bare, shown)) in bare.lines().zip(shown.lines()).enumerate() {
        let mut rest = bare;
        if !skips && let Some((_, item)) = bare.split_once("#[cfg(test)]") {
            (skips, depth, rest) = (true, 0, item);
        }
        if !skips {
            out.push((number + 1, shown.to_owned()));
            continue;
        }
        for c in rest.chars() {
            match c {
                '{' | '(' | '[' => depth += 1,
                '}' | ')' | ']' => depth -= 1,
                _ => {}
            }
            if depth == 0 && matches!(c, ';' | '}') {
                skips = false;
            }
        }
    }
    out
}

fn is_letter(c: char) -> bool {
    c.is_alphanumeric() || c == '_'
}

/// The first segment of a path, and what follows it.
fn head(path: &str) -> (&str, &str) {
    let path = path.trim_start();
    path.split_at(path.find(|c| !is_letter(c)).unwrap_or(path.len()))
}

/// The path at the start of a text, or each path of the group there.
fn paths(text: &str) -> Vec<&str> {
    let Some(group) = text.trim_start().strip_prefix('{') else { return vec![text] };
    let mut found = Vec::new();
    let (mut depth, mut start) = (0, 0);
    for (at, c) in group.char_indices() {
        match c {
            '{' => depth += 1,
            '}' if depth > 0 => depth -= 1,
            ',' | '}' if depth == 0 => {
                found.extend(Some(&group[start..at]).filter(|path| !path.trim().is_empty()).map(paths));
                start = at + 1;
                if c == '}' {
                    break;
                }
            }
            _ => {}
        }
    }
    found.concat()
}

/// What `read` finds in the code from each place on at which `word` begins, with the line of that place.
fn found_at(source: &str, word: &str, read: impl Fn(&str) -> Vec<&str>) -> Vec<(usize, String)> {
    let (numbers, lines): (Vec<usize>, Vec<String>) = lines(source, false).into_iter().unzip();
    let code = lines.join("\n");
    let mut found = Vec::new();
    for (at, _) in code.match_indices(word).filter(|(at, _)| !code[..*at].ends_with(is_letter)) {
        let line = numbers[code[..at].matches('\n').count()];
        found.extend(read(&code[at..]).into_iter().map(|name| (line, name.to_owned())));
    }
    found
}

/// The modules that a source imports from `root`, with their lines.
pub(super) fn imports(source: &str, root: &str) -> Vec<(usize, String)> {
    found_at(source, root, |code| paths(&code[root.len()..]).into_iter().map(|path| head(path).0).collect())
}

/// The items of the crate's root that a path names, in a module `depth` levels below that root. A glob or an alias of
/// the root is `*`.
fn in_root(path: &str, depth: usize) -> Vec<&str> {
    let (name, rest) = head(path);
    let depth = match name {
        "crate" => 0,
        "super" => depth.saturating_sub(1),
        "self" => depth,
        _ if depth > 0 => return Vec::new(),
        "" => return vec!["*"],
        _ => return vec![name],
    };
    match rest.trim_start().strip_prefix("::") {
        Some(rest) => paths(rest).into_iter().flat_map(|path| in_root(path, depth)).collect(),
        None if depth == 0 && head(rest).0 == "as" => vec!["*"],
        None => Vec::new(),
    }
}

/// The items of the crate's root that a source reaches by `crate`, `$crate` or `super`, with their lines. Its module is
/// `depth` levels below the root. Inline modules count as that module, which can only find too much.
pub(super) fn reached(source: &str, depth: usize) -> Vec<(usize, String)> {
    let mut found =
        ["crate", "super"].map(|word| found_at(source, word, |code| in_root(code, depth))).concat();
    found.sort();
    found
}

#[test]
fn imports_are_found() {
    let source = "\
#[cfg(test)]
use crate::ui::Hidden;
use crate::model::{NodeId, Time}; // crate::view::Comment
#[cfg(test)]
mod tests {
    const ODD: [char; 2] = ['}', '\\''];
    use crate::session::Hidden;
}
use crate::{
    quorum::{Rule, Tally},
    sim, check::Monitor,
};
const TEXT: &str = \"crate::catalogue\";
fn last<'a>(at: &'a crate::scenario::Scenario) {}
";
    let found: Vec<(usize, String)> = imports(source, "crate::");
    let found: Vec<(usize, &str)> = found.iter().map(|(line, name)| (*line, name.as_str())).collect();
    assert_eq!(found, [(3, "model"), (9, "quorum"), (9, "sim"), (9, "check"), (14, "scenario")]);
}
