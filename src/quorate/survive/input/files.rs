//! Combines files into the single text that an importer reads, and maps its line numbers back to the files.

use super::{prefixes, source, wraps};
use crate::model::Lang;
use crate::scenario::{FoundInput, InputError, LocalizedText};

/// The cleaned text of one or more files.
#[derive(Default)]
pub(in crate::survive) struct CombinedInput {
    pub text: String,
    /// The numbers of the lines that may continue a wrapped line.
    pub continuation_lines: Vec<usize>,
    /// The line number at which each file after the first starts. This includes files that only appear as `grep`
    /// prefixes.
    pub file_start_lines: Vec<usize>,
    /// Each file's name, and the number of lines before it.
    file_offsets: Vec<(String, usize)>,
}

impl CombinedInput {
    /// Concatenates files, which are given as (name, text) pairs.
    pub(crate) fn new(files: &[(&str, &str)]) -> Self {
        let (mut all, mut before) = (Self::default(), 0);
        for (name, text) in files {
            let plain = source::sanitize(text);
            let (lines, starts) = prefixes::strip(&plain);
            all.continuation_lines
                .extend(wraps::find_continuation_lines(&lines).iter().map(|index| before + index + 1));
            all.file_start_lines
                .extend([0].iter().chain(&starts).map(|index| before + index + 1).filter(|line| *line > 1));
            all.file_offsets
                .push((name.replace(|c: char| c.is_control() || source::is_invisible(c), ""), before));
            before += lines.len();
            all.text.extend(lines.iter().flat_map(|line| [line, "\n"]));
        }
        all.file_start_lines.sort_unstable();
        all.file_start_lines.dedup();
        all
    }

    /// Rewrites each "line N" in a message to name the file and its own line, if there are several files.
    pub(crate) fn remap_line_numbers(&self, message: &LocalizedText) -> LocalizedText {
        LocalizedText::each(|lang| self.remap_lines_in_text(message.get(lang), lang))
    }

    pub(crate) fn remap_error_lines(&self, mut error: InputError) -> InputError {
        if let FoundInput::Value(found) = &mut error.found {
            *found = self.remap_line_numbers(found);
        }
        error.path = self.remap_lines_in_text(&error.path, Lang::En);
        error.expected = self.remap_line_numbers(&error.expected);
        error
    }

    fn remap_lines_in_text(&self, mut rest: &str, lang: Lang) -> String {
        let mut out = String::new();
        while let Some(at) = rest.find(|c: char| c.is_ascii_digit()).filter(|_| self.file_offsets.len() > 1) {
            let end = at + rest[at..].bytes().take_while(u8::is_ascii_digit).count();
            let (start, number) = (&rest[..at], rest[at..end].parse().unwrap_or(0));
            let file = self.file_offsets.iter().rfind(|(_, before)| *before < number);
            let located = file.and_then(|(name, before)| {
                let line = number - before;
                let is_line = lang == Lang::En && (start.ends_with("Line ") || start.ends_with("line "));
                // A range names its file once.
                if is_line && rest[end..].starts_with(" to line ") || start == " 行至第 " {
                    Some(format!("{start}{line}"))
                } else if lang == Lang::En {
                    is_line.then(|| format!("{start}{line} of {name}"))
                } else {
                    let start = start.strip_suffix("第 ").filter(|_| rest[end..].starts_with(" 行"))?;
                    let space = if start.ends_with(char::is_alphabetic) { " " } else { "" };
                    Some(format!("{start}{space}{name} 第 {line}"))
                }
            });
            out.push_str(located.as_deref().unwrap_or(&rest[..end]));
            rest = &rest[end..];
        }
        out + rest
    }
}
