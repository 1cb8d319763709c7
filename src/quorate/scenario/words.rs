//! Localised text that is created at run time.

use crate::model::{Lang, LocalizedDisplay, Text, is_control, languages};
use std::borrow::Cow;
use std::fmt::Write as _;

macro_rules! declare {
    ([] $($lang:ident $code:ident $tag:literal $short:literal $label:literal $marks:ident;)+) => {
        /// An owned text in every supported language. An empty translation falls back to another language.
        #[derive(Clone, Debug, PartialEq, Eq, Default, serde::Serialize, serde::Deserialize)]
        #[allow(missing_docs, reason = "the fields are the codes of the languages")]
        pub struct LocalizedText { $(pub $code: String),+ }

        impl LocalizedText {
            /// Builds the text by calling `text` for each language.
            #[must_use]
            pub fn each(mut text: impl FnMut(Lang) -> String) -> Self {
                Self { $($code: text(Lang::$lang)),+ }
            }

            /// Returns the text in `lang` without any fallback, so it may be empty.
            #[must_use]
            pub const fn own(&self, lang: Lang) -> &String {
                match lang { $(Lang::$lang => &self.$code),+ }
            }

            /// Returns a mutable reference to the text in `lang`.
            pub const fn own_mut(&mut self, lang: Lang) -> &mut String {
                match lang { $(Lang::$lang => &mut self.$code),+ }
            }
        }
    };
}
languages!(declare, []);

impl LocalizedText {
    /// Creates a text from its English and Chinese versions.
    #[must_use]
    pub fn new(en: impl Into<String>, zh: impl Into<String>) -> Self {
        let mut words = Self::only(Lang::En, en);
        words.zh = zh.into();
        words
    }

    /// Fills in the `{name}` placeholders of a template in every language.
    #[must_use]
    pub(crate) fn with(text: &Text, values: &[(&str, &dyn LocalizedDisplay)]) -> Self {
        Self::each(|lang| text.with(lang, values))
    }

    /// Creates a text that exists in only one language.
    #[must_use]
    pub fn only(lang: Lang, text: impl Into<String>) -> Self {
        let mut words = Self::default();
        *words.own_mut(lang) = text.into();
        words
    }

    /// Returns the text in `lang`, falling back to the first non-empty translation.
    #[must_use]
    pub fn get(&self, lang: Lang) -> &str {
        let texts =
            std::iter::once(lang).chain(Lang::ALL.iter().copied()).map(|lang| self.own(lang).as_str());
        texts.into_iter().find(|text| !text.is_empty()).unwrap_or_default()
    }
}

impl LocalizedDisplay for LocalizedText {
    fn say(&self, out: &mut String, lang: Lang) {
        out.push_str(self.get(lang));
    }
}

/// Formats a translated template in every language, as in `words!("a list of {most}", most)`.
macro_rules! words {
    ($en:literal $(,)?) => {
        $crate::scenario::LocalizedText::from(text!($en))
    };
    ($en:literal $(, $name:ident $(= $value:expr)?)+ $(,)?) => {
        $crate::scenario::LocalizedText::with(
            &text!($en),
            &[$((stringify!($name), &$crate::model::declare::first!($($value,)? $name))),+],
        )
    };
}
pub(crate) use words;

/// Escapes control characters and bidirectional overrides in the form `\u001b`, which preserves their meaning
/// inside a JSON string. Line feeds and tabs are not escaped.
#[must_use]
pub fn escape_controls(text: &str) -> Cow<'_, str> {
    let is_control = |letter| is_control(letter) && !matches!(letter, '\n' | '\t');
    if !text.contains(is_control) {
        return Cow::Borrowed(text);
    }
    let mut shown = String::with_capacity(text.len());
    for letter in text.chars() {
        if is_control(letter) {
            // Writing to a String cannot fail.
            let _ = write!(shown, "\\u{:04x}", u32::from(letter));
        } else {
            shown.push(letter);
        }
    }
    Cow::Owned(shown)
}

impl From<Text> for LocalizedText {
    fn from(text: Text) -> Self {
        Self::each(|lang| text.get(lang).to_owned())
    }
}
