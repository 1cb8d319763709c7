//! Compares people's names, which are typed a little differently each time.

/// Each plain letter, followed by its accented forms in European languages, Vietnamese and pinyin. Unicode's own tables
/// would be a large download, and do not decompose `ł` or `ø`.
const ACCENTED_LETTERS: &[&str] = &[
    "aàáâãäåāăąǎạảấầẩẫậắằẳẵặ",
    "cçćĉċč",
    "dďđ",
    "eèéêëēĕėęěẹẻẽếềểễệ",
    "gĝğġģ",
    "hĥħ",
    "iìíîïĩīĭįǐỉịı",
    "jĵ",
    "kķ",
    "lĺļľł",
    "nñńņň",
    "oòóôõöōŏőơǒọỏốồổỗộớờởỡợø",
    "rŕŗř",
    "sśŝşšș",
    "tţťț",
    "uùúûüũūŭůűųưǔǖǘǚǜụủứừửữự",
    "wŵ",
    "yýÿŷỳỵỷỹ",
    "zźżž",
];

/// Returns whether two names could belong to the same person, because one contains all words of the other, or they
/// differ only in spacing and punctuation.
pub(super) fn is_similar_name(one: &str, other: &str) -> bool {
    let (one, other) = (normalised_words(one), normalised_words(other));
    let is_within = |one: &[Vec<char>], other: &[Vec<char>]| {
        !one.is_empty() && one.iter().all(|word| other.contains(word))
    };
    is_within(&one, &other) || is_within(&other, &one) || one.concat() == other.concat()
}

/// Whether two names differ at most in case, accents, punctuation, spaces and the order of their words.
pub(super) fn is_same_name(one: &str, other: &str) -> bool {
    is_similar_name(one, other)
        && normalised_words(one).concat().len() == normalised_words(other).concat().len()
}

/// The words of a name, in lower case and without accents.
fn normalised_words(name: &str) -> Vec<Vec<char>> {
    let name = name.to_lowercase().replace(|mark| ('\u{300}'..='\u{36f}').contains(&mark), "");
    let words = name.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    words.map(|word| word.chars().map(strip_accent).collect()).collect()
}

fn strip_accent(letter: char) -> char {
    let forms = ACCENTED_LETTERS.iter().find(|forms| !letter.is_ascii() && forms.contains(letter));
    forms.and_then(|forms| forms.chars().next()).unwrap_or(letter)
}
