//! Parses the subset of EDN that histories use, and tracks line numbers.
//!
//! Tags are ignored, so `#inst "…"` becomes a string. Commas count as whitespace. Comments and `#_` forms are skipped.

use super::error::{BadHistory, quoted};
use super::value::Value;
use crate::scenario::words;

const DEEP: u32 = 32;

/// A streaming parser for EDN values.
#[derive(Default)]
pub(super) struct EdnReader<'a> {
    text: &'a str,
    /// The current byte offset, which is always on a character boundary.
    offset: usize,
    line: u32,
    /// The expected closing bracket of the list that encloses the whole history, once that list has been opened.
    outer_closing_bracket: Option<char>,
    is_outer_list_closed: bool,
    /// Whether the text is valid JSON, which differs from EDN only in its colons and literals.
    is_json: bool,
}

impl<'a> EdnReader<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        Self { text, line: 1, ..Self::default() }
    }

    /// Parses text that is known to be valid JSON. Returns `None` if it is nested too deeply.
    pub(super) fn parse_json(text: &'a str) -> Option<Value<'a>> {
        Self { is_json: true, ..Self::new(text) }.parse_value(0).ok()
    }

    /// Parses the first `count` values, and returns them as a list with the remaining text. Returns `None` if there
    /// are fewer values.
    pub(super) fn parse_leading_values(text: &'a str, count: usize) -> Option<(Value<'a>, &'a str)> {
        let mut reader = Self::new(text);
        let mut values = Vec::with_capacity(count);
        for _ in 0..count {
            values.push(reader.parse_value(0).ok()?);
        }
        Some((Value::List(values), &text[reader.offset..]))
    }

    /// Returns the next value and its line, or `None` at the end. If one list encloses the whole history, its items
    /// are returned one by one. A list that begins with a number or keyword counts as a single value.
    pub(super) fn next(&mut self) -> Result<Option<(u32, Value<'a>)>, BadHistory> {
        loop {
            self.skip_separators(0)?;
            let line = self.line;
            let Some(c) = self.peek() else {
                return match self.outer_closing_bracket {
                    Some(close) if !self.is_outer_list_closed => Err(self.truncation_error(close)),
                    Some(_) | None => Ok(None),
                };
            };
            if self.is_outer_list_closed {
                return Err(BadHistory::at_line(
                    line,
                    words!(
                        "expected the end of the file after the list of events, found {rest}",
                        rest = quoted(&self.rest_of_line_excerpt())
                    ),
                ));
            }
            if Some(c) == self.outer_closing_bracket {
                self.bump();
                self.is_outer_list_closed = true;
                continue;
            }
            if let ('[' | '(', None) = (c, self.outer_closing_bracket)
                && self.is_at_event_list()
            {
                self.bump();
                self.outer_closing_bracket = Some(if c == '[' { ']' } else { ')' });
                continue;
            }
            return Ok(Some((line, self.parse_event(c)?)));
        }
    }

    /// Parses an event that begins with the character `first`. A truncated event is reported at its first line. It
    /// consumes the events that follow it, so the error would otherwise appear far from its cause.
    fn parse_event(&mut self, first: char) -> Result<Value<'a>, BadHistory> {
        let (start, line) = (self.offset, self.line);
        let event = self.parse_value(0);
        if self.line == line {
            return event;
        }
        let is_at_end = self.text[self.offset..].trim_start().is_empty();
        let has_others =
            || self.text[start..self.offset].lines().skip(1).any(|own| own.trim_start().starts_with(first));
        let is_cut = match event {
            // A truncated vector may have consumed the closing bracket of the whole history.
            Ok(Value::List(_)) => self.outer_closing_bracket.is_some() && is_at_end && has_others(),
            Ok(_) => false,
            Err(_) => is_at_end || has_others(),
        };
        if is_cut {
            return Err(BadHistory::at_line(
                line,
                words!("the event that starts here is not closed, so it may be truncated"),
            ));
        }
        event
    }

    /// Whether the list at this position contains events and is not an event itself.
    fn is_at_event_list(&self) -> bool {
        let mut ahead = Self { outer_closing_bracket: None, ..*self };
        ahead.bump();
        if ahead.skip_separators(0).is_err() {
            return false;
        }
        ahead.peek().is_none_or(|c| matches!(c, '{' | '[' | '(' | ']' | ')' | '#'))
    }

    // The playground is optimised for size, and this function is called for most characters of a file.
    #[inline(always)]
    fn peek(&self) -> Option<char> {
        match *self.text.as_bytes().get(self.offset)? {
            byte @ ..0x80 => Some(char::from(byte)),
            0x80.. => self.text[self.offset..].chars().next(),
        }
    }

    fn bump(&mut self) -> Option<char> {
        let c = self.peek()?;
        self.offset += c.len_utf8();
        self.line += u32::from(c == '\n');
        Some(c)
    }

    fn rest_of_line_excerpt(&self) -> String {
        self.text[self.offset..].lines().next().unwrap_or_default().chars().take(60).collect()
    }

    /// Skips spaces, commas, comments and values discarded by `#_`. `depth` is the nesting depth of the value
    /// that follows.
    fn skip_separators(&mut self, depth: u32) -> Result<(), BadHistory> {
        loop {
            match self.peek() {
                Some(' ' | ',') => self.offset += 1,
                Some(':') if self.is_json => self.offset += 1,
                Some(c) if c.is_whitespace() => {
                    self.bump();
                }
                Some(';') => while self.bump().is_some_and(|c| c != '\n') {},
                Some('#') if self.text[self.offset..].starts_with("#_") => {
                    self.offset += 2;
                    self.parse_value(depth + 1)?;
                }
                Some(_) | None => return Ok(()),
            }
        }
    }

    fn truncation_error(&self, close: char) -> BadHistory {
        BadHistory::at_line(self.line, words!("the file is truncated (expected `{close}`)", close))
    }

    fn parse_value(&mut self, depth: u32) -> Result<Value<'a>, BadHistory> {
        if depth > DEEP {
            return Err(BadHistory::at_line(
                self.line,
                words!("values are nested more than {DEEP} levels deep", DEEP),
            ));
        }
        self.skip_separators(depth)?;
        let Some(c) = self.peek() else {
            return Err(BadHistory::at_line(self.line, words!("the file is truncated (expected a value)")));
        };
        match c {
            '[' => self.parse_list(']', depth).map(Value::List),
            '(' => self.parse_list(')', depth).map(Value::List),
            '{' => self.parse_map(depth),
            '"' => {
                self.bump();
                self.parse_string()
            }
            ':' => {
                self.bump();
                Ok(Value::Keyword(self.read_token()))
            }
            '#' => {
                self.bump();
                match self.peek() {
                    Some('{') => self.parse_list('}', depth).map(Value::Set),
                    Some('[') => self.parse_list(']', depth).map(Value::List),
                    // `##Inf`, `##NaN`, or a variable.
                    Some('#' | '\'') => Ok(Value::Atom(format!("#{}", self.read_token()).into())),
                    Some('"') => self.parse_value(depth + 1),
                    // A tag, which is ignored, and its value.
                    Some(_) | None => {
                        self.read_token();
                        self.parse_value(depth + 1)
                    }
                }
            }
            // Metadata, which is ignored, and its value.
            '^' => {
                self.bump();
                self.parse_value(depth + 1)?;
                self.parse_value(depth + 1)
            }
            '\\' => {
                self.bump();
                let first = self.bump().map(String::from).unwrap_or_default();
                Ok(Value::Atom(format!("\\{first}{}", self.read_token()).into()))
            }
            ']' | ')' | '}' => {
                Err(BadHistory::at_line(self.line, words!("expected a value, found `{c}`", c)))
            }
            _ => {
                let word = self.read_token();
                if word.is_empty() {
                    let found = quoted(&self.rest_of_line_excerpt());
                    return Err(BadHistory::at_line(
                        self.line,
                        words!("expected a value, found {found}", found),
                    ));
                }
                Ok(if self.is_json { Value::from_json_token(word) } else { Value::from_edn_token(word) })
            }
        }
    }

    fn read_token(&mut self) -> &'a str {
        let (start, bytes) = (self.offset, self.text.as_bytes());
        while self.offset < bytes.len()
            && !matches!(
                bytes[self.offset],
                b'\t'..=b'\r' | b' ' | b',' | b';' | b'"' | b'(' | b')' | b'[' | b']' | b'{' | b'}'
            )
        {
            self.offset += 1;
        }
        &self.text[start..self.offset]
    }

    fn parse_string(&mut self) -> Result<Value<'a>, BadHistory> {
        let start = self.offset;
        while self.peek().is_some_and(|c| !matches!(c, '"' | '\\')) {
            self.bump();
        }
        let unescaped = &self.text[start..self.offset];
        if self.peek() == Some('"') {
            self.bump();
            return Ok(Value::Text(unescaped.into()));
        }
        let mut text = unescaped.to_owned();
        loop {
            match self.bump() {
                None => return Err(self.truncation_error('"')),
                Some('"') => return Ok(Value::Text(text.into())),
                Some('\\') => match self.bump() {
                    None => return Err(self.truncation_error('"')),
                    Some('n') => text.push('\n'),
                    Some('t') => text.push('\t'),
                    Some('r') => text.push('\r'),
                    Some('b') => text.push('\u{8}'),
                    Some('f') => text.push('\u{c}'),
                    Some('u') => text.push_str(&self.parse_unicode_escapes()),
                    Some(c) => text.push(c),
                },
                Some(c) => text.push(c),
            }
        }
    }

    /// Decodes one or more consecutive escapes such as `\u00e9`. The first `\u` has already been consumed.
    fn parse_unicode_escapes(&mut self) -> String {
        let unit = |at: usize| u16::from_str_radix(self.text.get(at..at + 4)?, 16).ok();
        let Some(first) = unit(self.offset) else { return "u".into() };
        let (mut units, mut end) = (vec![first], self.offset + 4);
        while let Some(next) = unit(end + 2).filter(|_| self.text[end..].starts_with("\\u")) {
            units.push(next);
            end += 6;
        }
        self.offset = end;
        String::from_utf16_lossy(&units)
    }

    fn parse_list(&mut self, close: char, depth: u32) -> Result<Vec<Value<'a>>, BadHistory> {
        self.bump();
        let mut items = Vec::new();
        loop {
            self.skip_separators(depth)?;
            match self.peek() {
                None => return Err(self.truncation_error(close)),
                Some(c) if c == close => {
                    self.bump();
                    return Ok(items);
                }
                Some(_) => items.push(self.parse_value(depth + 1)?),
            }
        }
    }

    fn parse_map(&mut self, depth: u32) -> Result<Value<'a>, BadHistory> {
        self.bump();
        let mut fields = Vec::with_capacity(8);
        loop {
            self.skip_separators(depth)?;
            match self.peek() {
                None => return Err(self.truncation_error('}')),
                Some('}') => {
                    self.bump();
                    return Ok(Value::Map(fields));
                }
                Some(_) => {
                    let key = self.parse_value(depth + 1)?;
                    let value = self.parse_value(depth + 1)?;
                    fields.push((key, value));
                }
            }
        }
    }
}
