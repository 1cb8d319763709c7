//! Parses the subset of EDN that histories use, and tracks line numbers.
//!
//! Tags are ignored, so `#inst "…"` becomes a string. Commas count as whitespace. Comments and `#_` forms are skipped.

use super::error::{BadHistory, quoted};
use super::value::Value;
use crate::scenario::words;

const DEEP: u32 = 32;

/// A streaming parser for EDN values.
pub(super) struct Reader<'a> {
    text: &'a str,
    /// The current byte offset, which is always on a character boundary.
    at: usize,
    line: u32,
    /// The expected closing bracket of the list that encloses the whole history, once that list has been opened.
    open: Option<char>,
    closed: bool,
    /// Whether the text is valid JSON, which differs from EDN only in its colons and literals.
    is_json: bool,
}

impl<'a> Reader<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        Self { text, at: 0, line: 1, open: None, closed: false, is_json: false }
    }

    /// Parses text that is known to be valid JSON. Returns `None` if it is nested too deeply.
    pub(super) fn json(text: &'a str) -> Option<Value<'a>> {
        Self { is_json: true, ..Self::new(text) }.value(0).ok()
    }

    /// Parses the first `count` values, and returns them as a list with the remaining text. Returns `None` if there
    /// are fewer values.
    pub(super) fn first(text: &'a str, count: usize) -> Option<(Value<'a>, &'a str)> {
        let mut reader = Self::new(text);
        let mut values = Vec::with_capacity(count);
        for _ in 0..count {
            values.push(reader.value(0).ok()?);
        }
        Some((Value::List(values), &text[reader.at..]))
    }

    /// Returns the next value and its line, or `None` at the end. If one list encloses the whole history, its items
    /// are returned one by one. A list that begins with a number or keyword counts as a single value.
    pub(super) fn next(&mut self) -> Result<Option<(u32, Value<'a>)>, BadHistory> {
        loop {
            self.blank(0)?;
            let line = self.line;
            let Some(c) = self.peek() else {
                return match self.open {
                    Some(close) if !self.closed => Err(self.cut_off(close)),
                    Some(_) | None => Ok(None),
                };
            };
            if self.closed {
                return Err(BadHistory::at(
                    line,
                    words!(
                        "expected the end of the file after the list of events, found {rest}",
                        rest = quoted(&self.rest())
                    ),
                ));
            }
            if Some(c) == self.open {
                self.bump();
                self.closed = true;
                continue;
            }
            if let ('[' | '(', None) = (c, self.open)
                && self.holds_events()
            {
                self.bump();
                self.open = Some(if c == '[' { ']' } else { ')' });
                continue;
            }
            return Ok(Some((line, self.event(c)?)));
        }
    }

    /// Parses an event that begins with the character `first`. A truncated event is reported at its first line. It
    /// consumes the events that follow it, so the error would otherwise appear far from its cause.
    fn event(&mut self, first: char) -> Result<Value<'a>, BadHistory> {
        let (start, line) = (self.at, self.line);
        let event = self.value(0);
        if self.line == line {
            return event;
        }
        let is_at_end = self.text[self.at..].trim_start().is_empty();
        let has_others =
            || self.text[start..self.at].lines().skip(1).any(|own| own.trim_start().starts_with(first));
        let is_cut = match event {
            // A truncated vector may have consumed the closing bracket of the whole history.
            Ok(Value::List(_)) => self.open.is_some() && is_at_end && has_others(),
            Ok(_) => false,
            Err(_) => is_at_end || has_others(),
        };
        if is_cut {
            return Err(BadHistory::at(
                line,
                words!("the event that starts here is not closed, so it may be truncated"),
            ));
        }
        event
    }

    /// Whether the list at this position contains events and is not an event itself.
    fn holds_events(&self) -> bool {
        let mut ahead = Self { open: None, ..*self };
        ahead.bump();
        if ahead.blank(0).is_err() {
            return false;
        }
        ahead.peek().is_none_or(|c| matches!(c, '{' | '[' | '(' | ']' | ')' | '#'))
    }

    // The playground is optimised for size, and this function is called for most characters of a file.
    #[inline(always)]
    fn peek(&self) -> Option<char> {
        match *self.text.as_bytes().get(self.at)? {
            byte @ ..0x80 => Some(char::from(byte)),
            0x80.. => self.text[self.at..].chars().next(),
        }
    }

    fn bump(&mut self) -> Option<char> {
        let c = self.peek()?;
        self.at += c.len_utf8();
        self.line += u32::from(c == '\n');
        Some(c)
    }

    fn rest(&self) -> String {
        self.text[self.at..].lines().next().unwrap_or_default().chars().take(60).collect()
    }

    /// Skips spaces, commas, comments and values discarded by `#_`. `depth` is the nesting depth of the value
    /// that follows.
    fn blank(&mut self, depth: u32) -> Result<(), BadHistory> {
        loop {
            match self.peek() {
                Some(' ' | ',') => self.at += 1,
                Some(':') if self.is_json => self.at += 1,
                Some(c) if c.is_whitespace() => {
                    self.bump();
                }
                Some(';') => while self.bump().is_some_and(|c| c != '\n') {},
                Some('#') if self.text[self.at..].starts_with("#_") => {
                    self.at += 2;
                    self.value(depth + 1)?;
                }
                Some(_) | None => return Ok(()),
            }
        }
    }

    fn cut_off(&self, close: char) -> BadHistory {
        BadHistory::at(self.line, words!("the file is truncated (expected `{close}`)", close))
    }

    fn value(&mut self, depth: u32) -> Result<Value<'a>, BadHistory> {
        if depth > DEEP {
            return Err(BadHistory::at(
                self.line,
                words!("values are nested more than {DEEP} levels deep", DEEP),
            ));
        }
        self.blank(depth)?;
        let Some(c) = self.peek() else {
            return Err(BadHistory::at(self.line, words!("the file is truncated (expected a value)")));
        };
        match c {
            '[' => self.list(']', depth).map(Value::List),
            '(' => self.list(')', depth).map(Value::List),
            '{' => self.map(depth),
            '"' => {
                self.bump();
                self.string()
            }
            ':' => {
                self.bump();
                Ok(Value::Keyword(self.word()))
            }
            '#' => {
                self.bump();
                match self.peek() {
                    Some('{') => self.list('}', depth).map(Value::Set),
                    Some('[') => self.list(']', depth).map(Value::List),
                    // `##Inf`, `##NaN`, or a variable.
                    Some('#' | '\'') => Ok(Value::Word(format!("#{}", self.word()).into())),
                    Some('"') => self.value(depth + 1),
                    // A tag, which is ignored, and its value.
                    Some(_) | None => {
                        self.word();
                        self.value(depth + 1)
                    }
                }
            }
            // Metadata, which is ignored, and its value.
            '^' => {
                self.bump();
                self.value(depth + 1)?;
                self.value(depth + 1)
            }
            '\\' => {
                self.bump();
                let first = self.bump().map(String::from).unwrap_or_default();
                Ok(Value::Word(format!("\\{first}{}", self.word()).into()))
            }
            ']' | ')' | '}' => Err(BadHistory::at(self.line, words!("expected a value, found `{c}`", c))),
            _ => {
                let word = self.word();
                if word.is_empty() {
                    let found = quoted(&self.rest());
                    return Err(BadHistory::at(self.line, words!("expected a value, found {found}", found)));
                }
                Ok(if self.is_json { Value::of_json_word(word) } else { Value::of_word(word) })
            }
        }
    }

    fn word(&mut self) -> &'a str {
        let (start, bytes) = (self.at, self.text.as_bytes());
        while self.at < bytes.len()
            && !matches!(
                bytes[self.at],
                b'\t'..=b'\r' | b' ' | b',' | b';' | b'"' | b'(' | b')' | b'[' | b']' | b'{' | b'}'
            )
        {
            self.at += 1;
        }
        &self.text[start..self.at]
    }

    fn string(&mut self) -> Result<Value<'a>, BadHistory> {
        let start = self.at;
        while self.peek().is_some_and(|c| !matches!(c, '"' | '\\')) {
            self.bump();
        }
        let unescaped = &self.text[start..self.at];
        if self.peek() == Some('"') {
            self.bump();
            return Ok(Value::Text(unescaped.into()));
        }
        let mut text = unescaped.to_owned();
        loop {
            match self.bump() {
                None => return Err(self.cut_off('"')),
                Some('"') => return Ok(Value::Text(text.into())),
                Some('\\') => match self.bump() {
                    None => return Err(self.cut_off('"')),
                    Some('n') => text.push('\n'),
                    Some('t') => text.push('\t'),
                    Some('r') => text.push('\r'),
                    Some('b') => text.push('\u{8}'),
                    Some('f') => text.push('\u{c}'),
                    Some('u') => text.push_str(&self.escaped()),
                    Some(c) => text.push(c),
                },
                Some(c) => text.push(c),
            }
        }
    }

    /// Decodes one or more consecutive escapes such as `\u00e9`. The first `\u` has already been consumed.
    fn escaped(&mut self) -> String {
        let unit = |at: usize| u16::from_str_radix(self.text.get(at..at + 4)?, 16).ok();
        let Some(first) = unit(self.at) else { return "u".into() };
        let (mut units, mut end) = (vec![first], self.at + 4);
        while let Some(next) = unit(end + 2).filter(|_| self.text[end..].starts_with("\\u")) {
            units.push(next);
            end += 6;
        }
        self.at = end;
        String::from_utf16_lossy(&units)
    }

    fn list(&mut self, close: char, depth: u32) -> Result<Vec<Value<'a>>, BadHistory> {
        self.bump();
        let mut items = Vec::new();
        loop {
            self.blank(depth)?;
            match self.peek() {
                None => return Err(self.cut_off(close)),
                Some(c) if c == close => {
                    self.bump();
                    return Ok(items);
                }
                Some(_) => items.push(self.value(depth + 1)?),
            }
        }
    }

    fn map(&mut self, depth: u32) -> Result<Value<'a>, BadHistory> {
        self.bump();
        let mut fields = Vec::with_capacity(8);
        loop {
            self.blank(depth)?;
            match self.peek() {
                None => return Err(self.cut_off('}')),
                Some('}') => {
                    self.bump();
                    return Ok(Value::Map(fields));
                }
                Some(_) => {
                    let key = self.value(depth + 1)?;
                    let value = self.value(depth + 1)?;
                    fields.push((key, value));
                }
            }
        }
    }
}
