//! Reads the usual JSON event without copying it: an object on one line that contains only scalars and lists.
//!
//! serde_json converts integers, although a history compares their digits, and takes longer to read a history than
//! the checker takes to check it. It still reads everything that this module declines, and finds all syntax errors.

use super::value::Value;

/// The greatest nesting depth of lists.
const DEPTH_MAX: u32 = 4;
/// Every integer with this many digits fits in an `i64`.
const DIGITS_MAX: usize = 18;

/// Replaces `fields` with those of the object at the start of a text, and returns its length in bytes. Returns `None`
/// if the text starts with anything but a flat object.
pub(super) fn object<'a>(text: &'a str, fields: &mut Vec<(&'a str, Value<'a>)>) -> Option<usize> {
    let mut scanner = Scanner { text, at: 0 };
    fields.clear();
    scanner.take(b'{')?;
    loop {
        let name = scanner.string()?;
        scanner.take(b':')?;
        scanner.value(0, |value| fields.push((name, value)))?;
        if scanner.take(b',').is_none() {
            return scanner.take(b'}').map(|()| scanner.at);
        }
    }
}

struct Scanner<'a> {
    text: &'a str,
    /// The position in bytes.
    at: usize,
}

// These functions run for every token, and a call would cost as much as their work.
impl<'a> Scanner<'a> {
    /// Skips spaces, and returns the byte after them.
    #[inline(always)]
    fn peek(&mut self) -> Option<u8> {
        loop {
            match *self.text.as_bytes().get(self.at)? {
                b' ' => self.at += 1,
                byte => return Some(byte),
            }
        }
    }

    #[inline(always)]
    fn take(&mut self, byte: u8) -> Option<()> {
        (self.text.as_bytes().get(self.at) == Some(&byte) || self.peek()? == byte).then(|| self.at += 1)
    }

    /// Takes the text before the first byte for which `is_end` is true.
    #[inline(always)]
    fn until(&mut self, is_end: impl Fn(u8) -> bool) -> Option<&'a str> {
        let start = self.at;
        self.at += self.text.as_bytes()[start..].iter().position(|byte| is_end(*byte))?;
        self.text.get(start..self.at)
    }

    /// A string without escapes.
    #[inline(always)]
    fn string(&mut self) -> Option<&'a str> {
        self.take(b'"')?;
        let string = self.until(|byte| byte <= b'\\' && matches!(byte, b'"' | b'\\' | ..b' '))?;
        self.take(b'"').map(|()| string)
    }

    /// An integer that consists only of digits.
    #[inline(always)]
    fn digits(&mut self) -> Option<&'a str> {
        let digits = self.until(|byte| !byte.is_ascii_digit())?;
        let is_valid = digits.len() == 1 || digits.len() <= DIGITS_MAX && !digits.starts_with('0');
        (is_valid && !matches!(self.peek()?, b'.' | b'e' | b'E')).then_some(digits)
    }

    /// Passes the next value to `keep`, which is faster than returning it.
    #[inline(always)]
    fn value(&mut self, depth: u32, keep: impl FnOnce(Value<'a>)) -> Option<()> {
        let (first, start) = (self.peek()?, self.at);
        if first == b'"'
            && let Some(string) = self.string()
        {
            keep(Value::Text(string.into()));
        } else if first.is_ascii_digit()
            && let Some(digits) = self.digits()
        {
            keep(Value::Whole(digits.into()));
        } else if first == b'[' && depth < DEPTH_MAX {
            keep(Value::List(self.list(depth)?));
        } else if first == b'n' && self.until(|byte| !byte.is_ascii_lowercase())? == "null" {
            keep(Value::Nil);
        } else if matches!(first, b'"' | b'-' | b'0'..=b'9' | b't' | b'f') {
            keep(self.scalar(start)?);
        } else {
            return None;
        }
        Some(())
    }

    fn list(&mut self, depth: u32) -> Option<Vec<Value<'a>>> {
        self.take(b'[')?;
        let mut items = Vec::with_capacity(2);
        while self.take(b']').is_none() {
            if !items.is_empty() {
                self.take(b',')?;
            }
            self.value(depth + 1, |item| items.push(item))?;
        }
        Some(items)
    }

    /// Lets serde_json read the scalar at `start`.
    #[cold]
    fn scalar(&mut self, start: usize) -> Option<Value<'a>> {
        let mut values = serde_json::Deserializer::from_str(&self.text[start..]).into_iter();
        let value = values.next()?.ok()?;
        self.at = start + values.byte_offset();
        Some(value)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whatever_is_accepted_is_read_as_by_serde_json() {
        let event =
            r#"{"a":0, "é" : [10,[], [null,"x y"]],"c":-2.5,"d":"\n","e":true,"f":999999999999999999}"#;
        assert_eq!(object(event, &mut Vec::new()), Some(event.len()));
        for (at, old) in event.char_indices() {
            for new in "019-+.eEn\"\\,:[]{} \t\n\0值".split("") {
                for rest in [&event[at..], &event[at + old.len_utf8()..], ""] {
                    let text = [&event[..at], new, rest].concat();
                    let mut fields = Vec::new();
                    let Some(length) = object(&text, &mut fields) else { continue };
                    let fields = fields.into_iter().map(|(name, value)| (Value::Text(name.into()), value));
                    let expected = Value::of_json(&text).and_then(Result::ok);
                    assert_eq!(Some((Value::Map(fields.collect()), length)), expected, "{text}");
                    assert!(!text[..length].contains('\n'), "{text}");
                }
            }
        }
    }
}
