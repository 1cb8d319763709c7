//! A zero-copy fast path for typical JSON events, which are shallow objects on a single line.
//!
//! Parsing a history with serde_json takes longer than checking it, and converts integers even though only their
//! digits are compared. serde_json still parses everything that this module declines, and reports all syntax
//! errors.

use super::fields::{EventFields, FIELD_NAMES, field_index};
use super::keys::PAIRWISE_KEYS_MAX;
use super::value::Value;

/// The greatest nesting depth of lists and objects.
const DEPTH_MAX: u32 = 8;
/// Every integer with this many digits fits in an `i64`.
const DIGITS_MAX: usize = 18;

/// A parser that stores the fields of the last object read, in the order of [`FIELD_NAMES`]. The next object
/// overwrites them in place.
#[derive(Default)]
pub(super) struct FlatObjectParser<'a> {
    values: [Value<'a>; FIELD_NAMES.len()],
    is_present: [bool; FIELD_NAMES.len()],
    unknown_field: Option<&'a str>,
    /// The field names that do not exactly match an entry of [`FIELD_NAMES`].
    other_names: Vec<&'a str>,
    /// Scratch space for the values of unused fields.
    ignored_value: Value<'a>,
    /// The allocation of an overwritten list, kept for reuse.
    spare_list: Vec<Value<'a>>,
}

impl<'a> FlatObjectParser<'a> {
    /// Reads the object at the start of a text, and returns its length in bytes. Returns `None` if the text starts
    /// with anything but a flat object, or if the object repeats a field.
    pub(super) fn read(&mut self, text: &'a str) -> Option<usize> {
        let mut scanner = Scanner { text, offset: 0 };
        (self.is_present, self.unknown_field) = Default::default();
        self.other_names.clear();
        scanner.consume_byte(b'{')?;
        loop {
            scanner.consume_byte(b'"')?;
            let index = match FIELD_NAMES.iter().position(|name| scanner.consume_field_name(name)) {
                None => {
                    let name = scanner.parse_field_name()?;
                    if self.other_names.len() == PAIRWISE_KEYS_MAX || self.other_names.contains(&name) {
                        return None;
                    }
                    self.other_names.push(name);
                    field_index(name, &mut self.unknown_field)
                }
                index => index,
            };
            let slot = match index {
                Some(index) if self.is_present[index] => return None,
                Some(index) => {
                    self.is_present[index] = true;
                    &mut self.values[index]
                }
                None => &mut self.ignored_value,
            };
            if let Value::List(items) = slot {
                self.spare_list = std::mem::take(items);
            }
            scanner.parse_value(0, slot, &mut self.spare_list)?;
            if scanner.consume_byte(b',').is_none() {
                return scanner.consume_byte(b'}').map(|()| scanner.offset);
            }
        }
    }

    pub(super) fn fields(&self) -> EventFields<'_> {
        EventFields::new(|index| self.is_present[index].then_some(&self.values[index]), self.unknown_field)
    }
}

struct Scanner<'a> {
    text: &'a str,
    /// The current byte offset.
    offset: usize,
}

// These functions are inlined because they run for every token, and a call would cost as much as their work.
impl<'a> Scanner<'a> {
    /// Skips spaces, and returns the byte after them.
    #[inline(always)]
    fn peek(&mut self) -> Option<u8> {
        loop {
            match *self.text.as_bytes().get(self.offset)? {
                b' ' => self.offset += 1,
                byte => return Some(byte),
            }
        }
    }

    #[inline(always)]
    fn consume_byte(&mut self, byte: u8) -> Option<()> {
        (self.text.as_bytes().get(self.offset) == Some(&byte) || self.peek()? == byte)
            .then(|| self.offset += 1)
    }

    /// Consumes the text before the first byte for which `is_end` returns true.
    #[inline(always)]
    fn consume_until(&mut self, is_end: impl Fn(u8) -> bool) -> Option<&'a str> {
        let start = self.offset;
        self.offset += self.text.as_bytes()[start..].iter().position(|byte| is_end(*byte))?;
        self.text.get(start..self.offset)
    }

    /// Parses a string that has no escapes. The opening quote has already been consumed.
    #[inline(always)]
    fn parse_string(&mut self) -> Option<&'a str> {
        let string = self.consume_until(|byte| byte <= b'\\' && matches!(byte, b'"' | b'\\' | ..b' '))?;
        self.consume_byte(b'"').map(|()| string)
    }

    /// Parses a field name and its colon. The opening quote has already been consumed.
    #[inline(always)]
    fn parse_field_name(&mut self) -> Option<&'a str> {
        let name = self.parse_string()?;
        self.consume_byte(b':').map(|()| name)
    }

    /// Like [`Scanner::parse_field_name`], but consumes only the given name. Returns whether it matched.
    #[inline(always)]
    fn consume_field_name(&mut self, name: &str) -> bool {
        let after = self.text.as_bytes()[self.offset..].strip_prefix(name.as_bytes());
        let is_next = after.is_some_and(|after| after.starts_with(b"\":"));
        if is_next {
            self.offset += name.len() + 2;
        }
        is_next
    }

    /// Parses an integer that consists only of digits.
    #[inline(always)]
    fn parse_digits(&mut self) -> Option<&'a str> {
        let digits = self.consume_until(|byte| !byte.is_ascii_digit())?;
        let is_valid = digits.len() == 1 || digits.len() <= DIGITS_MAX && !digits.starts_with('0');
        (is_valid && !matches!(self.peek()?, b'.' | b'e' | b'E')).then_some(digits)
    }

    /// Parses the next value into `slot`. The slot usually holds the same kind of value already, and is then
    /// updated in place.
    #[inline(always)]
    fn parse_value(&mut self, depth: u32, slot: &mut Value<'a>, spare: &mut Vec<Value<'a>>) -> Option<()> {
        let (first, start) = (self.peek()?, self.offset);
        if self.consume_byte(b'"').is_some()
            && let Some(string) = self.parse_string()
        {
            if let Value::Text(old) = slot {
                *old = string.into();
            } else {
                *slot = Value::Text(string.into());
            }
        } else if first.is_ascii_digit()
            && let Some(digits) = self.parse_digits()
        {
            if let Value::Integer(old) = slot {
                *old = digits.into();
            } else {
                *slot = Value::Integer(digits.into());
            }
        } else {
            *slot = match first {
                b'[' if depth < DEPTH_MAX => Value::List(self.parse_list(depth, std::mem::take(spare))?),
                b'{' if depth < DEPTH_MAX => Value::Map(self.parse_map(depth)?),
                b'n' if self.consume_until(|byte| !byte.is_ascii_lowercase())? == "null" => Value::Nil,
                b'"' | b'-' | b'0'..=b'9' | b't' | b'f' => self.parse_scalar(start)?,
                _ => return None,
            };
        }
        Some(())
    }

    /// Parses a list, reusing the allocation and elements of `items`.
    fn parse_list(&mut self, depth: u32, mut items: Vec<Value<'a>>) -> Option<Vec<Value<'a>>> {
        self.consume_byte(b'[')?;
        let (mut length, mut spare) = (0, Vec::new());
        while self.consume_byte(b']').is_none() {
            if length > 0 {
                self.consume_byte(b',')?;
            }
            if length == items.len() {
                items.push(Value::Nil);
            }
            self.parse_value(depth + 1, &mut items[length], &mut spare)?;
            length += 1;
        }
        items.truncate(length);
        Some(items)
    }

    fn parse_map(&mut self, depth: u32) -> Option<Vec<(Value<'a>, Value<'a>)>> {
        self.consume_byte(b'{')?;
        let mut fields = Vec::new();
        while self.consume_byte(b'}').is_none() {
            if !fields.is_empty() {
                self.consume_byte(b',')?;
            }
            self.consume_byte(b'"')?;
            let (name, mut value) = (self.parse_field_name()?, Value::Nil);
            self.parse_value(depth + 1, &mut value, &mut Vec::new())?;
            fields.push((Value::Text(name.into()), value));
        }
        Some(fields)
    }

    /// Parses the scalar at `start` with serde_json.
    #[cold]
    fn parse_scalar(&mut self, start: usize) -> Option<Value<'a>> {
        let mut values = serde_json::Deserializer::from_str(&self.text[start..]).into_iter();
        let value = values.next()?.ok()?;
        self.offset = start + values.byte_offset();
        Some(value)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whatever_is_accepted_is_read_as_by_serde_json() {
        let event = concat!(
            r#"{"process":0, "value" : [10,[], [null,"x y"],{"a":1,"b":{}}],"Key":-2.5,"type":"\n","Time":1,"#,
            r#""é":[2],"ky":3,"node":true,"f":999999999999999999}"#
        );
        let earlier = r#"{"process":1,"type":"ok","f":[1],"key":"k","value":[1,"2",[3],4,5],"node":6,"x":7}"#;
        assert_eq!(FlatObjectParser::default().read(event), Some(event.len()));
        for (at, old) in event.char_indices() {
            for new in "019-+.eEn\"\\,:[]{} \t\n\0值".split("") {
                for rest in [&event[at..], &event[at + old.len_utf8()..], ""] {
                    let text = [&event[..at], new, rest].concat();
                    let mut flat = FlatObjectParser::default();
                    assert_eq!(flat.read(earlier), Some(earlier.len()));
                    let Some(length) = flat.read(&text) else { continue };
                    let (object, end) = Value::parse_json_prefix(&text).and_then(Result::ok).expect(&text);
                    assert_eq!((flat.fields(), length), (EventFields::from_value(&object), end), "{text}");
                    assert!(!text[..length].contains('\n'), "{text}");
                }
            }
        }
    }
}
