//! Extracts a document from a fenced Markdown code block, ignoring surrounding prose such as a chatbot's reply.

use crate::scenario::has_byte;
use std::borrow::Cow;
use std::ops::Range;

const FENCE_DELIMITERS: [&str; 2] = ["```", "~~~"];

/// The byte offsets of a fenced code block.
struct FencedBlock {
    start: usize,
    content_range: Range<usize>,
}

/// A text that contains a document in a fenced code block.
pub(crate) struct FencedText<'a> {
    text: &'a str,
    blocks: Vec<FencedBlock>,
    document_range: Range<usize>,
}

/// A line outside the code block that contains the document.
pub(crate) struct SurroundingLine<'a> {
    /// The byte offset of the line.
    pub(crate) offset: usize,
    pub(crate) line: &'a str,
    /// The byte offset of the other code block that this line opens or belongs to, or `None` for prose.
    pub(crate) block_start: Option<usize>,
}

impl<'a> FencedText<'a> {
    /// Selects the first code block that has a data line, or else the first block. Returns `None` if there are no
    /// blocks.
    pub(crate) fn find(text: &'a str, is_data: fn(&str) -> bool) -> Option<Self> {
        // A history may be large, and searching for one byte is much faster.
        let has = |mark: &&str| has_byte(text, mark.as_bytes()[0]) && text.contains(mark);
        if !FENCE_DELIMITERS.iter().any(has) {
            return None;
        }
        let blocks = find_blocks(text);
        let has_data = |block: &&FencedBlock| text[block.content_range.clone()].lines().any(is_data);
        let document_range = blocks.iter().find(has_data).or(blocks.first())?.content_range.clone();
        Some(Self { text, blocks, document_range })
    }

    /// Returns the document, with the preceding text blanked out so that error positions stay correct.
    pub(crate) fn document(&self) -> String {
        blank_out(&self.text[..self.document_range.start]) + &self.text[self.document_range.clone()]
    }

    /// The lines before and after the document.
    pub(crate) fn surrounding_lines(&self) -> impl Iterator<Item = SurroundingLine<'a>> {
        let around = lines_with_offsets(&self.text[..self.document_range.start], 0)
            .chain(lines_with_offsets(self.text, self.document_range.end));
        around.map(|(offset, line)| {
            let last = self.blocks[..self.blocks.partition_point(|block| block.start <= offset)].last();
            let other = last.filter(|block| {
                offset < block.content_range.end && block.content_range != self.document_range
            });
            SurroundingLine { offset, line, block_start: other.map(|block| block.start) }
        })
    }
}

impl SurroundingLine<'_> {
    /// Returns the offset of any JSON on this line, or of the code block that contains it. Inline code in prose is
    /// ignored.
    fn json_offset(&self) -> Option<usize> {
        let line = self.line.trim_start();
        if begins_object(line) || line.starts_with('"') && line.contains("\":") {
            return Some(self.block_start.unwrap_or(self.offset));
        }
        let Some(block) = self.block_start else {
            return find_object_column(self.line).map(|column| self.offset + column);
        };
        let is_json = line.starts_with(['"', ']', '}'])
            || line.strip_prefix('[').is_some_and(|rest| !rest.starts_with(char::is_alphabetic))
            || ["\":", ": [", ": {"].iter().any(|part| line.contains(part))
            || block == self.offset && line.to_ascii_lowercase().contains("json");
        is_json.then_some(block)
    }
}

/// Extracts the JSON from a fenced code block, preserving its position. Any other JSON in the text is kept, so that
/// the parser reports an error instead of ignoring it.
pub(crate) fn strip_code_fence(text: &str) -> Cow<'_, str> {
    let Some(fenced) = FencedText::find(text, begins_object) else { return text.into() };
    match fenced.surrounding_lines().find_map(|outside| Some((outside.json_offset()?, outside.block_start))) {
        None => fenced.document().into(),
        Some((start, _)) if start >= fenced.document_range.end => {
            (fenced.document() + &blank_out(&text[fenced.document_range.end..start]) + &text[start..]).into()
        }
        Some((start, Some(_))) => (blank_out(&text[..start]) + &text[start..]).into(),
        Some((_, None)) => text.into(),
    }
}

/// Replaces every byte except line breaks with a space.
fn blank_out(text: &str) -> String {
    text.bytes().map(|byte| if byte == b'\n' { '\n' } else { ' ' }).collect()
}

/// Returns the lines starting at byte `from`, each with its byte offset.
fn lines_with_offsets(text: &str, from: usize) -> impl Iterator<Item = (usize, &str)> {
    text[from..]
        .split_inclusive('\n')
        .scan(from, |offset, line| Some((std::mem::replace(offset, *offset + line.len()), line)))
}

/// Whether a line begins an object, or a list of them.
fn begins_object(line: &str) -> bool {
    line.trim_start_matches([' ', '\t', '\u{feff}', '[', '(']).starts_with('{')
}

/// Returns the column of the first non-empty JSON object in a line, ignoring inline code.
fn find_object_column(line: &str) -> Option<usize> {
    let mut braces = line.match_indices('{').map(|(column, _)| column);
    let is_code = |column: usize| line[..column].matches('`').count() % 2 == 1;
    braces.find(|column| line[column + 1..].trim_start().starts_with('"') && !is_code(*column))
}

/// Finds the fenced code blocks in a text. A closing fence may be at the end of the last content line, or missing.
fn find_blocks(text: &str) -> Vec<FencedBlock> {
    let (mut blocks, mut open, mut mark) = (Vec::new(), None, FENCE_DELIMITERS[0]);
    for (offset, line) in lines_with_offsets(text, 0) {
        let trimmed = line.trim();
        if let Some(own) =
            FENCE_DELIMITERS.into_iter().find(|mark| open.is_none() && trimmed.starts_with(mark))
        {
            (open, mark) =
                (Some(FencedBlock { start: offset, content_range: offset + line.len()..text.len() }), own);
        } else if let Some(mut block) = open.take_if(|_| trimmed.ends_with(mark)) {
            block.content_range.end = offset + line.trim_end().trim_end_matches(['`', '~']).trim_end().len();
            blocks.push(block);
        }
    }
    blocks.extend(open);
    blocks
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prose_and_other_code_are_dropped_but_no_object() {
        for (text, plain) in [
            ("```json\n{}\n```\n", "       \n{}\n"),
            ("é:\n  ~~~\n  {}\n  ~~~\nDone.", "   \n     \n  {}\n"),
            ("```\n{}```", "   \n{}"),
            ("```\na: 1", "   \na: 1"),
            ("```\nls\n```\n```\n[{}]\n```\n```\nls\n```", "   \n  \n   \n   \n[{}]\n"),
            ("```\n{}\n```\nOr\n```\n{}\n```", "   \n{}\n   \n  \n```\n{}\n```"),
            ("```\n{}\n```\n{}", "   \n{}\n   \n{}"),
            ("```\n{}\n```\nor: {\"a\": 1}", "   \n{}\n   \n    {\"a\": 1}"),
            ("```\n{}\n```\nSet \"a\" to {1, 2}.", "   \n{}\n"),
            ("```\n{}\n```\nThe fault `{\"at\": 1}` is late.\n```\n[me@host ~]$ ls\n```", "   \n{}\n"),
            ("```\n~^~~~\n{}\n```", "   \n~^~~~\n{}\n"),
        ] {
            assert_eq!(strip_code_fence(text), plain, "{text}");
        }
        for text in ["{}\n```\n{}\n```", r#"{"say": "```"}"#, "a ``` b", ""] {
            assert_eq!(strip_code_fence(text), text);
        }
    }
}
