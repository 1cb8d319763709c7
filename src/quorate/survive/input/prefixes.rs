//! Removes the prefixes that `grep`, `cat -n`, email clients and log viewers add to lines.
//!
//! Most prefixes could also be data, so they are removed only if every line of a command's output has one.

use super::settings::is_among;
use super::source::Line;
use super::unread::is_prose;

/// The maximum number of nested prefixes.
const DEPTH_MAX: usize = 4;

const EXTENSIONS: &str = "conf cfg cnf yml yaml properties json txt out dynamic env hcl";

/// Splits a line into the label in its prefix, such as a line number, and the rest.
type Split = fn(&str) -> Option<(&str, &str)>;
/// Tests whether the prefixes of two successive lines fit together, for example as consecutive line numbers.
type Follows = fn(&str, &str) -> bool;

const KINDS: [(Split, Follows); 6] = [
    (|line| Some(("", unspaced(line.strip_prefix('>')?))), |_, _| true),
    (timestamp, |_, _| true),
    (
        |line| line.strip_prefix("[pod/")?.split_once(']').map(|(pod, rest)| (pod, unspaced(rest))),
        |_, _| true,
    ),
    (container, |a, b| a == b || [a, b].iter().all(|name| name.ends_with(|c: char| c.is_ascii_digit()))),
    (grep_number, |a, b| a != b),
    (cat_number, |a, b| a.parse::<u32>().map(|number| number + 1) == b.parse()),
];

/// Returns the lines without prefixes, and the indices at which `grep` moves on to another file.
pub(super) fn strip(text: &str) -> (Vec<&str>, Vec<usize>) {
    let (mut lines, mut starts): (Vec<&str>, _) = (text.lines().collect(), Vec::new());
    for _ in 0..DEPTH_MAX {
        let mut current = None;
        let named: Vec<_> =
            lines.iter().map(|line| file_name(line).or_else(|| numbered_name(line))).collect();
        for (index, line) in lines.iter_mut().enumerate() {
            let Some((name, rest)) = named[index] else { continue };
            // On a single line, the name could be a YAML key or a host.
            let has_name = |other| matches!(named.get(other), Some(&Some((own, _))) if own == name);
            if has_name(index + 1)
                || has_name(index.wrapping_sub(1))
                || !rest.is_empty() && file_name(line).is_some()
            {
                starts.extend((current.replace(name) != Some(name)).then_some(index));
                *line = rest;
            }
        }
        let mut is_changed = false;
        for (split, follows) in KINDS {
            for output in lines.split_mut(|line| split(line).is_none() && separates(line.trim())) {
                is_changed |= strip_all(output, split, follows);
            }
        }
        if !is_changed {
            break;
        }
    }
    (lines, starts)
}

/// Whether a line is a prompt, a code fence or a sentence between two outputs.
fn separates(text: &str) -> bool {
    Line { number: 0, text }.is_prompt()
        || text.starts_with(['#', '`'])
        || text == "--"
        || text.ends_with([':', '.', '?', '!', '：', '。']) && is_prose(text)
}

fn strip_all(lines: &mut [&str], split: Split, follows: Follows) -> bool {
    let filled = lines.iter().filter(|line| !line.trim().is_empty());
    let labels: Vec<_> = filled.map(|line| Some(split(line)?.0)).collect::<Option<_>>().unwrap_or_default();
    let is_prefixed = !labels.is_empty() && labels.windows(2).all(|pair| follows(pair[0], pair[1]));
    if is_prefixed {
        for line in lines {
            *line = split(line).map_or("", |(_, rest)| rest);
        }
    }
    is_prefixed
}

fn unspaced(text: &str) -> &str {
    text.strip_prefix(' ').unwrap_or(text)
}

fn is_path(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_alphanumeric() || "/._-~".contains(c))
}

fn number(line: &str) -> Option<(&str, &str)> {
    let digits = line.bytes().take_while(u8::is_ascii_digit).count();
    (1..=5).contains(&digits).then(|| line.split_at(digits))
}

/// Splits off a `grep` line number, which is `12:`, or `12-` for a context line.
fn grep_number(line: &str) -> Option<(&str, &str)> {
    let (number, rest) = number(line).filter(|_| timestamp(line).is_none())?;
    Some((number, rest.strip_prefix([':', '-'])?))
}

/// Splits off a `cat -n` line number. It is followed by a tab, which a terminal turns into two spaces.
fn cat_number(line: &str) -> Option<(&str, &str)> {
    let (number, rest) = number(line.trim_start())?;
    Some((number, rest.strip_prefix('\t').or(rest.strip_prefix("  ")).or(rest.is_empty().then_some(""))?))
}

/// Splits off a file name prefix such as `zoo.cfg:`, `zoo.cfg:12:` or `zoo.cfg-12-`.
fn file_name(line: &str) -> Option<(&str, &str)> {
    let mut splits = line.match_indices([':', '-']).take(16).map(|(at, _)| line.split_at(at));
    let is_file = |name: &str| name.rsplit_once('.').is_some_and(|(_, end)| is_among(end, EXTENSIONS));
    let (name, rest) = splits.find(|(name, _)| is_file(name))?;
    let rest = grep_number(&rest[1..]).map(|(_, rest)| rest).or(rest.strip_prefix(':'))?;
    is_path(name).then_some((name, rest))
}

/// Splits off a prefix such as `members:12:`, in which the file may have any name.
fn numbered_name(line: &str) -> Option<(&str, &str)> {
    let (name, rest) = line.split_once(':').filter(|(name, _)| is_path(name) && number(name).is_none())?;
    Some((name, number(rest)?.1.strip_prefix(':')?))
}

/// Splits off a Docker Compose prefix such as `redis-1 | `.
fn container(line: &str) -> Option<(&str, &str)> {
    let (name, rest) = line.split_once(" |")?;
    // Ansible's headers have the same shape.
    (is_path(name.trim_end()) && !rest.ends_with(">>")).then(|| (name.trim_end(), unspaced(rest)))
}

/// Splits off an ISO 8601 timestamp, which may be in brackets, or a `journalctl` prefix.
fn timestamp(line: &str) -> Option<(&str, &str)> {
    let after = |text, shape: &str| {
        let (start, rest) = str::split_at_checked(text, shape.len())?;
        let fits =
            |(c, wanted): (u8, u8)| wanted == b'?' || c == wanted || wanted == b'0' && c.is_ascii_digit();
        start.bytes().zip(shape.bytes()).all(fits).then_some(rest)
    };
    if let Some(rest) = after(line, "??? ?0 00:00:00") {
        return Some(("", unspaced(rest.split_once("]:").map_or(rest, |(_, rest)| rest))));
    }
    let line = line.strip_prefix('[').unwrap_or(line);
    let rest = after(line, "0000?00?00?00:00:00").or_else(|| after(line, "00:00:00"))?;
    Some(("", rest.split_once(' ').map_or("", |(_, rest)| rest)))
}
