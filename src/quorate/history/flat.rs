//! A zero-copy fast path for typical JSON events, which are shallow objects on a single line.
//!
//! Parsing a history with serde_json takes longer than checking it, and converts integers even though only their
//! digits are compared. serde_json still parses everything that this module declines, and reports all syntax
//! errors.

use super::fields::{Fields, NAMES, index_of};
use super::keys::PAIRED_MAX;
use super::value::Value;

/// The greatest nesting depth of lists and objects.
const DEPTH_MAX: u32 = 8;
/// Every integer with this many digits fits in an `i64`.
const DIGITS_MAX: usize = 18;

/// A parser that stores the fields of the last object read, in the order of [`FIELD_NAMES`]. The next object
/// overwrites them in place.
#[derive(Default)]
pub(super) struct Flat<'a> {
    values: [Value<'a>; NAMES.len()],
    is_present: [bool; NAMES.len()],
    unknown: Option<&'a str>,
    /// The field names that do not exactly match an entry of [`FIELD_NAMES`].
    others: Vec<&'a str>,
    /// Scratch space for the values of unused fields.
    ignored: Value<'a>,
    /// The allocation of an overwritten list, kept for reuse.
    spare: Vec<Value<'a>>,
}

impl<'a> Flat<'a> {
    /// Reads the object at the start of a text, and returns its length in bytes. Returns `None` if the text starts
    /// with anything but a flat object, or if the object repeats a field.
    pub(super) fn read(&mut self, text: &'a str) -> Option<usize> {
        let mut scanner = Scanner { text, at: 0 };
        (self.is_present, self.unknown) = Default::default();
        self.others.clear();
        scanner.take(b'{')?;
        loop {
            scanner.take(b'"')?;
            let index = match NAMES.iter().position(|name| scanner.take_name(name)) {
                None => {
                    let name = scanner.name()?;
                    if self.others.len() == PAIRED_MAX || self.others.contains(&name) {
                        return None;
                    }
                    self.others.push(name);
                    index_of(name, &mut self.unknown)
                }
                index => index,
            };
            let slot = match index {
                Some(index) if self.is_present[index] => return None,
                Some(index) => {
                    self.is_present[index] = true;
                    &mut self.values[index]
                }
                None => &mut self.ignored,
            };
            if let Value::List(items) = slot {
                self.spare = std::mem::take(items);
            }
            scanner.value(0, slot, &mut self.spare)?;
            if scanner.take(b',').is_none() {
                return scanner.take(b'}').map(|()| scanner.at);
            }
        }
    }

    pub(super) fn fields(&self) -> Fields<'_> {
        Fields::new(|index| self.is_present[index].then_some(&self.values[index]), self.unknown)
    }
}

struct Scanner<'a> {
    text: &'a str,
    /// The current byte offset.
    at: usize,
}

// These functions are inlined because they run for every token, and a call would cost as much as their work.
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

    /// Consumes the text before the first byte for which `is_end` returns true.
    #[inline(always)]
    fn until(&mut self, is_end: impl Fn(u8) -> bool) -> Option<&'a str> {
        let start = self.at;
        self.at += self.text.as_bytes()[start..].iter().position(|byte| is_end(*byte))?;
        self.text.get(start..self.at)
    }

    /// Parses a string that has no escapes. The opening quote has already been consumed.
    #[inline(always)]
    fn string(&mut self) -> Option<&'a str> {
        let string = self.until(|byte| byte <= b'\\' && matches!(byte, b'"' | b'\\' | ..b' '))?;
        self.take(b'"').map(|()| string)
    }

    /// Parses a field name and its colon. The opening quote has already been consumed.
    #[inline(always)]
    fn name(&mut self) -> Option<&'a str> {
        let name = self.string()?;
        self.take(b':').map(|()| name)
    }

    /// Like [`Scanner::parse_field_name`], but consumes only the given name. Returns whether it matched.
    #[inline(always)]
    fn take_name(&mut self, name: &str) -> bool {
        let after = self.text.as_bytes()[self.at..].strip_prefix(name.as_bytes());
        let is_next = after.is_some_and(|after| after.starts_with(b"\":"));
        if is_next {
            self.at += name.len() + 2;
        }
        is_next
    }

    /// Parses an integer that consists only of digits.
    #[inline(always)]
    fn digits(&mut self) -> Option<&'a str> {
        let digits = self.until(|byte| !byte.is_ascii_digit())?;
        let is_valid = digits.len() == 1 || digits.len() <= DIGITS_MAX && !digits.starts_with('0');
        (is_valid && !matches!(self.peek()?, b'.' | b'e' | b'E')).then_some(digits)
    }

    /// Parses the next value into `slot`. The slot usually holds the same kind of value already, and is then
    /// updated in place.
    #[inline(always)]
    fn value(&mut self, depth: u32, slot: &mut Value<'a>, spare: &mut Vec<Value<'a>>) -> Option<()> {
        let (first, start) = (self.peek()?, self.at);
        if self.take(b'"').is_some()
            && let Some(string) = self.string()
        {
            if let Value::Text(old) = slot {
                *old = string.into();
            } else {
                *slot = Value::Text(string.into());
            }
        } else if first.is_ascii_digit()
            && let Some(digits) = self.digits()
        {
            if let Value::Whole(old) = slot {
                *old = digits.into();
            } else {
                *slot = Value::Whole(digits.into());
            }
        } else {
            *slot = match first {
                b'[' if depth < DEPTH_MAX => Value::List(self.list(depth, std::mem::take(spare))?),
                b'{' if depth < DEPTH_MAX => Value::Map(self.map(depth)?),
                b'n' if self.until(|byte| !byte.is_ascii_lowercase())? == "null" => Value::Nil,
                b'"' | b'-' | b'0'..=b'9' | b't' | b'f' => self.scalar(start)?,
                _ => return None,
            };
        }
        Some(())
    }

    /// Parses a list, reusing the allocation and elements of `items`.
    fn list(&mut self, depth: u32, mut items: Vec<Value<'a>>) -> Option<Vec<Value<'a>>> {
        self.take(b'[')?;
        let (mut length, mut spare) = (0, Vec::new());
        while self.take(b']').is_none() {
            if length > 0 {
                self.take(b',')?;
            }
            if length == items.len() {
                items.push(Value::Nil);
            }
            self.value(depth + 1, &mut items[length], &mut spare)?;
            length += 1;
        }
        items.truncate(length);
        Some(items)
    }

    fn map(&mut self, depth: u32) -> Option<Vec<(Value<'a>, Value<'a>)>> {
        self.take(b'{')?;
        let mut fields = Vec::new();
        while self.take(b'}').is_none() {
            if !fields.is_empty() {
                self.take(b',')?;
            }
            self.take(b'"')?;
            let (name, mut value) = (self.name()?, Value::Nil);
            self.value(depth + 1, &mut value, &mut Vec::new())?;
            fields.push((Value::Text(name.into()), value));
        }
        Some(fields)
    }

    /// Parses the scalar at `start` with serde_json.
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
        let event = concat!(
            r#"{"process":0, "value" : [10,[], [null,"x y"],{"a":1,"b":{}}],"Key":-2.5,"type":"\n","Time":1,"#,
            r#""é":[2],"ky":3,"node":true,"f":999999999999999999}"#
        );
        let earlier = r#"{"process":1,"type":"ok","f":[1],"key":"k","value":[1,"2",[3],4,5],"node":6,"x":7}"#;
        assert_eq!(Flat::default().read(event), Some(event.len()));
        for (at, old) in event.char_indices() {
            for new in "019-+.eEn\"\\,:[]{} \t\n\0值".split("") {
                for rest in [&event[at..], &event[at + old.len_utf8()..], ""] {
                    let text = [&event[..at], new, rest].concat();
                    let mut flat = Flat::default();
                    assert_eq!(flat.read(earlier), Some(earlier.len()));
                    let Some(length) = flat.read(&text) else { continue };
                    let (object, end) = Value::of_json(&text).and_then(Result::ok).expect(&text);
                    assert_eq!((flat.fields(), length), (Fields::of(&object), end), "{text}");
                    assert!(!text[..length].contains('\n'), "{text}");
                }
            }
        }
    }
}
