//! Interned strings that nodes produce during a run, such as the body of a script's message.
//!
//! A trace record is too small for a string, so its [`Fact`] stores the string's fingerprint. The string can be
//! looked up on the run's thread for as long as the run holds the [`InternedText`].

use super::{Fact, Fingerprint};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::hash::Hasher;
use std::rc::Rc;

const DISPLAYED_CHARS_MAX: usize = 400;

thread_local! {
    /// The interned strings and their reference counts, by fingerprint.
    static INTERNED_TEXTS: RefCell<BTreeMap<u64, (Rc<str>, usize)>> = const { RefCell::new(BTreeMap::new()) };
}

/// A handle to an interned string. Trace records can refer to the string while the handle exists.
#[derive(Debug, PartialEq, Eq, Hash)]
pub struct InternedText {
    fingerprint: u64,
    text: Rc<str>,
}

impl InternedText {
    /// Interns a string.
    #[must_use]
    pub fn new(text: &str) -> Self {
        let mut fingerprint = Fingerprint::after(0);
        fingerprint.write(text.as_bytes());
        let fingerprint = fingerprint.finish();
        INTERNED_TEXTS.with_borrow_mut(|table| {
            let (known, ref_count) = table.entry(fingerprint).or_insert_with(|| (text.into(), 0));
            *ref_count += 1;
            Self { fingerprint, text: if **known == *text { Rc::clone(known) } else { text.into() } }
        })
    }

    /// The whole text.
    #[must_use]
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Creates the trace payload for the message or protocol rule `code`, with two numeric arguments and a
    /// reference to this string. A rule's sentence can show the string as `{quote}`.
    #[must_use]
    pub const fn fact(&self, code: u8, [first, second]: [u32; 2]) -> Fact {
        Fact { code, args: [first, second, (self.fingerprint >> 32) as u32, self.fingerprint as u32] }
    }

    /// Truncates `text` to one line of at most `most` characters, replacing terminal and bidirectional control
    /// characters with spaces.
    #[must_use]
    pub fn one_line(text: &str, most: usize) -> String {
        let mut line = String::new();
        for (place, c) in text.chars().enumerate() {
            if place == most {
                line.pop();
                line.push('…');
                break;
            }
            line.push(if is_control(c) { ' ' } else { c });
        }
        line
    }
}

/// Whether a character controls a terminal (C0, C1), breaks a line, or sets its direction.
#[must_use]
pub const fn is_control(c: char) -> bool {
    matches!(c, '\0'..' ' | '\u{7f}'..='\u{9f}' | '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

impl Drop for InternedText {
    fn drop(&mut self) {
        // The table is gone if the thread is ending.
        _ = INTERNED_TEXTS.try_with(|table| {
            let mut table = table.borrow_mut();
            match table.get_mut(&self.fingerprint) {
                Some((_, ref_count @ 2..)) => *ref_count -= 1,
                _ => _ = table.remove(&self.fingerprint),
            }
        });
    }
}

impl Fact {
    /// Returns the [string](InternedText) that this fact refers to, if any, sanitised for display.
    #[must_use]
    pub fn quote(&self) -> Option<Rc<str>> {
        let fingerprint = u64::from(self.args[2]) << 32 | u64::from(self.args[3]);
        INTERNED_TEXTS.with_borrow(|table| {
            Some(InternedText::one_line(&table.get(&fingerprint)?.0, DISPLAYED_CHARS_MAX).into())
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_known_until_its_last_holder_is_gone() {
        let (one, other) = (InternedText::new("a\u{1b}[2J\nb"), InternedText::new("a\u{1b}[2J\nb"));
        let fact = one.fact(0, [0, 0]);
        drop(one);
        assert_eq!(fact.quote().as_deref(), Some("a [2J b"));
        drop(other);
        assert_eq!(fact.quote(), None);
    }
}
