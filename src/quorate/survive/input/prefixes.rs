//! Removes the prefixes that `grep`, `cat -n`, email clients and log viewers add to lines.
//!
//! Most prefixes could also be data, so they are removed only if every line of a command's output has one.

use super::settings::matches_word_list;
use super::source::InputLine;
use super::unread::is_prose;

/// The maximum number of nested prefixes.
const NESTED_PREFIXES_MAX: usize = 4;

const FILE_EXTENSIONS: &str = "conf cfg cnf yml yaml properties json txt out dynamic env hcl";

/// Splits a line into the label in its prefix, such as a line number, and the rest.
type PrefixSplitter = fn(&str) -> Option<(&str, &str)>;
/// Tests whether the prefixes of two successive lines fit together, for example as consecutive line numbers.
type LabelSequenceCheck = fn(&str, &str) -> bool;

const PREFIX_FORMATS: [(PrefixSplitter, LabelSequenceCheck); 6] = [
    (|line| Some(("", strip_leading_space(line.strip_prefix('>')?))), |_, _| true),
    (split_timestamp, |_, _| true),
    (
        |line| {
            line.strip_prefix("[pod/")?.split_once(']').map(|(pod, rest)| (pod, strip_leading_space(rest)))
        },
        |_, _| true,
    ),
    (split_container_name, |a, b| {
        a == b || [a, b].iter().all(|name| name.ends_with(|c: char| c.is_ascii_digit()))
    }),
    (split_grep_line_number, |a, b| a != b),
    (split_cat_line_number, |a, b| a.parse::<u32>().map(|number| number + 1) == b.parse()),
];

/// Returns the lines without prefixes, and the indices at which `grep` moves on to another file.
pub(super) fn strip(text: &str) -> (Vec<&str>, Vec<usize>) {
    let (mut lines, mut starts): (Vec<&str>, _) = (text.lines().collect(), Vec::new());
    for _ in 0..NESTED_PREFIXES_MAX {
        let mut current = None;
        let named: Vec<_> = lines
            .iter()
            .map(|line| split_file_name(line).or_else(|| split_name_and_line_number(line)))
            .collect();
        for (index, line) in lines.iter_mut().enumerate() {
            let Some((name, rest)) = named[index] else { continue };
            // On a single line, the name could be a YAML key or a host.
            let has_name = |other| matches!(named.get(other), Some(&Some((own, _))) if own == name);
            if has_name(index + 1)
                || has_name(index.wrapping_sub(1))
                || !rest.is_empty() && split_file_name(line).is_some()
            {
                starts.extend((current.replace(name) != Some(name)).then_some(index));
                *line = rest;
            }
        }
        let mut is_changed = false;
        for (split, follows) in PREFIX_FORMATS {
            for output in lines.split_mut(|line| split(line).is_none() && is_output_separator(line.trim())) {
                is_changed |= strip_if_all_prefixed(output, split, follows);
            }
        }
        if !is_changed {
            break;
        }
    }
    (lines, starts)
}

/// Whether a line is a prompt, a code fence or a sentence between two outputs.
fn is_output_separator(text: &str) -> bool {
    InputLine { number: 0, text }.is_prompt()
        || text.starts_with(['#', '`'])
        || text == "--"
        || text.ends_with([':', '.', '?', '!', '：', '。']) && is_prose(text)
}

fn strip_if_all_prefixed(lines: &mut [&str], split: PrefixSplitter, follows: LabelSequenceCheck) -> bool {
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

fn strip_leading_space(text: &str) -> &str {
    text.strip_prefix(' ').unwrap_or(text)
}

fn is_path(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_alphanumeric() || "/._-~".contains(c))
}

fn split_leading_number(line: &str) -> Option<(&str, &str)> {
    let digits = line.bytes().take_while(u8::is_ascii_digit).count();
    (1..=5).contains(&digits).then(|| line.split_at(digits))
}

/// Splits off a `grep` line number, which is `12:`, or `12-` for a context line.
fn split_grep_line_number(line: &str) -> Option<(&str, &str)> {
    let (number, rest) = split_leading_number(line).filter(|_| split_timestamp(line).is_none())?;
    Some((number, rest.strip_prefix([':', '-'])?))
}

/// Splits off a `cat -n` line number. It is followed by a tab, which a terminal turns into two spaces.
fn split_cat_line_number(line: &str) -> Option<(&str, &str)> {
    let (number, rest) = split_leading_number(line.trim_start())?;
    Some((number, rest.strip_prefix('\t').or(rest.strip_prefix("  ")).or(rest.is_empty().then_some(""))?))
}

/// Splits off a file name prefix such as `zoo.cfg:`, `zoo.cfg:12:` or `zoo.cfg-12-`.
fn split_file_name(line: &str) -> Option<(&str, &str)> {
    let mut splits = line.match_indices([':', '-']).take(16).map(|(at, _)| line.split_at(at));
    let is_file =
        |name: &str| name.rsplit_once('.').is_some_and(|(_, end)| matches_word_list(end, FILE_EXTENSIONS));
    let (name, rest) = splits.find(|(name, _)| is_file(name))?;
    let rest = split_grep_line_number(&rest[1..]).map(|(_, rest)| rest).or(rest.strip_prefix(':'))?;
    is_path(name).then_some((name, rest))
}

/// Splits off a prefix such as `members:12:`, in which the file may have any name.
fn split_name_and_line_number(line: &str) -> Option<(&str, &str)> {
    let (name, rest) =
        line.split_once(':').filter(|(name, _)| is_path(name) && split_leading_number(name).is_none())?;
    Some((name, split_leading_number(rest)?.1.strip_prefix(':')?))
}

/// Splits off a Docker Compose prefix such as `redis-1 | `.
fn split_container_name(line: &str) -> Option<(&str, &str)> {
    let (name, rest) = line.split_once(" |")?;
    // Ansible's headers have the same shape.
    (is_path(name.trim_end()) && !rest.ends_with(">>")).then(|| (name.trim_end(), strip_leading_space(rest)))
}

/// Splits off an ISO 8601 timestamp, which may be in brackets, or a `journalctl` prefix.
fn split_timestamp(line: &str) -> Option<(&str, &str)> {
    let after = |text, shape: &str| {
        let (start, rest) = str::split_at_checked(text, shape.len())?;
        let fits =
            |(c, wanted): (u8, u8)| wanted == b'?' || c == wanted || wanted == b'0' && c.is_ascii_digit();
        start.bytes().zip(shape.bytes()).all(fits).then_some(rest)
    };
    if let Some(rest) = after(line, "??? ?0 00:00:00") {
        return Some(("", strip_leading_space(rest.split_once("]:").map_or(rest, |(_, rest)| rest))));
    }
    let line = line.strip_prefix('[').unwrap_or(line);
    let rest = after(line, "0000?00?00?00:00:00").or_else(|| after(line, "00:00:00"))?;
    Some(("", rest.split_once(' ').map_or("", |(_, rest)| rest)))
}
