//! Localisation: the supported languages, and texts that are translated into each of them.
//!
//! The code contains the English texts. Translations are in files beside it that are named after their
//! language, such as `zh.txt`. Each line has the name of a text, or the English text itself, and the translation:
//!
//! ```text
//! rule.GrantVote = {me} 在任期 {term} 投票给 {candidate}。
//! Nobody is down = 没有服务器崩溃
//! ```
//!
//! To use them, put `translations!(crate::its::path);` at the top of the folder's `mod.rs`. After that,
//! `text!("Nobody is down")` looks up translations by the English text, and `text!("name", "Raft")` looks them up
//! by name. A missing translation is a compile error.

use super::fill_template;
use std::fmt::{Display, Write as _};

/// Passes the list of languages to the macro `then`, which generates code from it. To add a language, add a line
/// here and a file next to each `zh.txt`. The first language is the one used in the source code.
///
/// Each line has the variant name, the language code, the browser's language tag, a short and a long label for the
/// language button, and the punctuation.
#[macro_export]
macro_rules! languages {
    ($($then:ident)::+, $given:tt) => {
        $($then)::+! {
            $given
            En en "en" "EN" "Language: EN, English" LATIN;
            Zh zh "zh-Hans" "中文" "语言：中文" CHINESE;
        }
    };
}

/// A language's punctuation marks, including any trailing space.
#[derive(Debug)]
pub struct Punctuation {
    /// The separator between list items.
    pub list: &'static str,
    /// The comma between clauses.
    pub comma: &'static str,
    /// The semicolon between independent clauses.
    pub semicolon: &'static str,
    /// The colon that introduces an explanation.
    pub colon: &'static str,
    /// The full stop that ends a sentence.
    pub stop: &'static str,
    /// The space between sentences.
    pub space: &'static str,
}

const LATIN: Punctuation =
    Punctuation { list: ", ", comma: ", ", semicolon: "; ", colon: ": ", stop: ".", space: " " };
const CHINESE: Punctuation =
    Punctuation { list: "、", comma: "，", semicolon: "；", colon: "：", stop: "。", space: "" };

macro_rules! declare {
    ([] $($lang:ident $code:ident $tag:literal $short:literal $label:literal $marks:ident;)+) => {
        /// A language of the user interface.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[allow(missing_docs, reason = "each is its own name")]
        pub enum Lang { $($lang),+ }

        impl Lang {
            /// All languages. The first one is the language of the texts in the code.
            pub const ALL: &'static [Self] = &[$(Self::$lang),+];
            /// The codes of all languages.
            pub const CODES: &'static [&'static str] = &[$(stringify!($code)),+];

            /// Returns the language tag for browsers, such as `zh-Hans`.
            #[must_use]
            pub const fn tag(self) -> &'static str {
                match self { $(Self::$lang => $tag),+ }
            }

            /// Returns the short and long labels of the button that selects this language.
            #[must_use]
            pub const fn label(self) -> (&'static str, &'static str) {
                match self { $(Self::$lang => ($short, $label)),+ }
            }

            /// Returns the language's punctuation.
            #[must_use]
            pub const fn marks(self) -> &'static Punctuation {
                match self { $(Self::$lang => &$marks),+ }
            }
        }

        /// A static text with its translation into every supported language.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[allow(missing_docs, reason = "the fields are the codes of the languages")]
        pub struct Text { $(pub $code: &'static str),+ }

        impl Text {
            /// A text that is the same in every language.
            #[must_use]
            pub const fn same(text: &'static str) -> Self {
                Self { $($code: text),+ }
            }

            /// The text in one language.
            #[must_use]
            pub const fn get(self, lang: Lang) -> &'static str {
                match lang { $(Lang::$lang => self.$code),+ }
            }
        }
    };
}
crate::languages!(declare, []);

impl Lang {
    /// Returns the two-letter language code, such as `zh`.
    #[must_use]
    pub const fn code(self) -> &'static str {
        Self::CODES[self as usize]
    }

    /// The language for a code or a tag, such as `en` or `zh-CN`.
    #[must_use]
    pub fn of(tag: &str) -> Option<Self> {
        let code = tag.get(..2)?.to_ascii_lowercase();
        Self::ALL.iter().copied().find(|lang| lang.code() == code)
    }

    /// Returns the next language in the list, wrapping around at the end.
    #[must_use]
    pub fn next(self) -> Self {
        Self::ALL[(self as usize + 1) % Self::ALL.len()]
    }
}

impl Default for Lang {
    fn default() -> Self {
        Self::ALL[0]
    }
}

impl Text {
    /// A text in English and Chinese. Other languages get the English text.
    #[must_use]
    pub const fn new(en: &'static str, zh: &'static str) -> Self {
        let mut text = Self::same(en);
        text.zh = zh;
        text
    }
}

/// A value that can be inserted into a sentence.
pub trait LocalizedDisplay {
    /// Appends the value in a language.
    fn say(&self, out: &mut String, lang: Lang);
}

impl<T: Display> LocalizedDisplay for T {
    fn say(&self, out: &mut String, _: Lang) {
        // Writing to a String cannot fail.
        let _ = write!(out, "{self}");
    }
}

impl LocalizedDisplay for Text {
    fn say(&self, out: &mut String, lang: Lang) {
        out.push_str(self.get(lang));
    }
}

impl Text {
    /// Returns the text in `lang`, with each `{name}` placeholder replaced by its value.
    #[must_use]
    pub fn with(&self, lang: Lang, values: &[(&str, &dyn LocalizedDisplay)]) -> String {
        let mut out = String::new();
        fill_template(&mut out, self.get(lang), lang, &|out, name| {
            if let Some((_, value)) = values.iter().find(|(known, _)| *known == name) {
                value.say(out, lang);
            }
        });
        out
    }
}

/// Formats a localised sentence, as in `said!(lang, "{node} has {votes} votes.", node, votes =
/// weight)`. The translation is looked up with `text!`.
#[macro_export]
macro_rules! said {
    ($lang:expr, $en:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        text!($en).with($lang, &[$((stringify!($name), &$crate::first!($($value,)? $name))),*])
    };
}

// The functions below run at compile time for every text. They use slice patterns, which the const evaluator
// handles much faster than calls and indexing.

/// The number of lines in a language file.
#[must_use]
pub const fn count(file: &str) -> usize {
    let (mut bytes, mut lines) = (file.as_bytes(), 1);
    while let [byte, rest @ ..] = bytes {
        if *byte == b'\n' {
            lines += 1;
        }
        bytes = rest;
    }
    lines
}

/// The lines of a language file.
#[must_use]
pub const fn lines<const N: usize>(file: &'static str) -> [&'static str; N] {
    let mut lines = [""; N];
    let (mut rest, mut index) = (file, 0);
    while index < N {
        let mut bytes = rest.as_bytes();
        while let [byte, after @ ..] = bytes
            && *byte != b'\n'
        {
            bytes = after;
        }
        let (line, below) = rest.split_at(rest.len() - bytes.len());
        lines[index] = line;
        rest = if below.is_empty() { below } else { below.split_at(1).1 };
        index += 1;
    }
    lines
}

/// The separator between the name of a text and its translation.
const NAME_SEPARATOR: &[u8; 3] = b" = ";

/// The translation for a name.
///
/// # Panics
/// Panics at compile time if the file has no line for `name`. The panic message is the name.
#[must_use]
const fn translated(lines: &[&'static str], name: &str) -> &'static str {
    let mut index = 0;
    while index < lines.len() {
        if line_has_name(lines[index].as_bytes(), name.as_bytes()) {
            return lines[index].split_at(name.len() + NAME_SEPARATOR.len()).1;
        }
        index += 1;
    }
    panic!("{}", name)
}

/// Returns the length of the name in each `name = translation` line of a language file, measured up to the first
/// separator.
#[must_use]
pub const fn name_lengths<const N: usize>(lines: &[&str]) -> [usize; N] {
    let (mut lengths, mut index) = ([0; N], 0);
    while index < N {
        let mut bytes = lines[index].as_bytes();
        while let [_, rest @ ..] = bytes
            && !matches!(bytes, [b' ', b'=', b' ', ..])
        {
            bytes = rest;
        }
        lengths[index] = lines[index].len() - bytes.len();
        index += 1;
    }
    lengths
}

/// A faster version of `translated` that first tries the lines whose [`name_lengths`] match.
#[must_use]
pub const fn find_translation(lines: &[&'static str], mut lengths: &[usize], name: &str) -> &'static str {
    let wanted = name.len();
    while let [length, rest @ ..] = lengths {
        if *length == wanted {
            let line = lines[lines.len() - lengths.len()];
            if line_has_name(line.as_bytes(), name.as_bytes()) {
                return line.split_at(wanted + NAME_SEPARATOR.len()).1;
            }
        }
        lengths = rest;
    }
    translated(lines, name)
}

/// Whether `line` starts with `name` followed by the separator.
const fn line_has_name(mut line: &[u8], mut name: &[u8]) -> bool {
    while let [wanted, name_rest @ ..] = name {
        match line {
            [byte, rest @ ..] if *byte == *wanted => (line, name) = (rest, name_rest),
            _ => return false,
        }
    }
    matches!(line, [b' ', b'=', b' ', ..])
}

/// Copies a text into an array, so that the binary does not have to include the whole language file.
#[must_use]
pub const fn bytes<const N: usize>(text: &str) -> [u8; N] {
    *text.as_bytes().first_chunk().expect("a text of this length")
}

/// Loads the translation files next to a folder's `mod.rs`, as in `translations!(crate::vote);`. It defines `text!`
/// for the rest of the module and its submodules.
#[macro_export]
macro_rules! translations {
    ($($folder:ident)::+) => {
        $crate::languages!($crate::translation_files, []);

        macro_rules! text {
            ($en:expr) => {
                text!($en, $en)
            };
            ($name:expr, $en:expr) => {
                $crate::languages!($crate::translated, [$($folder)::+::TRANSLATIONS, $($folder)::+::NAME_LENGTHS, $name, $en])
            };
        }
    };
}

/// Defines constants with the lines of each language file in the calling module's folder.
#[doc(hidden)]
#[macro_export]
macro_rules! translation_files {
    ([] $source:ident $en:ident $_tag:literal $_short:literal $_label:literal $_marks:ident;
        $($lang:ident $code:ident $tag:literal $short:literal $label:literal $marks:ident;)*) => {
        /// The lines of each language file, in the order of the languages.
        const TRANSLATIONS: &[&[&str]] = &[&[], $({
            const FILE: &str = include_str!(concat!(stringify!($code), ".txt"));
            &$crate::model::lang::lines::<{ $crate::model::lang::count(FILE) }>(FILE)
        }),*];
        /// The length of each line's name in [`TRANSLATIONS`], which speeds up lookups.
        const NAME_LENGTHS: &[&[usize]] = &[&[], $({
            const LINES: &[&str] = TRANSLATIONS[$crate::model::Lang::$lang as usize];
            &$crate::model::lang::name_lengths::<{ LINES.len() }>(LINES)
        }),*];
    };
}

/// Expands to a `Text` whose translations are looked up at compile time.
#[doc(hidden)]
#[macro_export]
macro_rules! translated {
    ([$files:expr, $lengths:expr, $name:expr, $text:expr]
        $source:ident $en:ident $_tag:literal $_short:literal $_label:literal $_marks:ident;
        $($lang:ident $code:ident $tag:literal $short:literal $label:literal $marks:ident;)*) => {{
        const TEXT: $crate::model::Text = $crate::model::Text {
            $en: $text,
            $($code: {
                const LINE: &str = {
                    let lang = $crate::model::Lang::$lang as usize;
                    $crate::model::lang::find_translation($files[lang], $lengths[lang], $name)
                };
                const BYTES: [u8; LINE.len()] = $crate::model::lang::bytes(LINE);
                match str::from_utf8(&BYTES) {
                    Ok(text) => text,
                    Err(_) => panic!("not a text"),
                }
            }),*
        };
        TEXT
    }};
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILE: &str = "# A comment.\n\nname = 名称\nrule.Ask = {me} 询问 a = b。\na = b = a 等于 b\n";

    #[test]
    fn a_line_is_a_name_and_its_text() {
        let lines = lines::<{ count(FILE) }>(FILE);
        assert_eq!(translated(&lines, "name"), "名称");
        assert_eq!(translated(&lines, "rule.Ask"), "{me} 询问 a = b。");
        assert_eq!(translated(&lines, "a = b"), "a 等于 b");
        let lengths = name_lengths::<{ count(FILE) }>(&lines);
        for name in ["name", "rule.Ask", "a = b", "a"] {
            assert_eq!(find_translation(&lines, &lengths, name), translated(&lines, name));
        }
    }

    #[test]
    #[should_panic(expected = "rule.As")]
    fn what_lacks_a_line_is_named() {
        let _ = translated(&lines::<{ count(FILE) }>(FILE), "rule.As");
    }

    #[test]
    fn a_language_is_found_by_its_tag() {
        assert_eq!((Lang::of("zh-CN"), Lang::of("en"), Lang::of("")), (Some(Lang::Zh), Some(Lang::En), None));
    }
}
