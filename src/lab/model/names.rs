//! Display names for nodes, clients, values and roles. Text is generated with default names such as `S1`, `c1` and
//! `a`, and the display names are substituted once, just before it is shown.

use super::{ClientId, NodeId, Value};
use std::ops::Range;

/// The invisible characters (Unicode directional isolates) that enclose a scenario author's text within generated text.
const AUTHORED_TEXT_DELIMITERS: [char; 2] = ['\u{2068}', '\u{2069}'];
const SPACES: [char; 2] = [' ', '\u{a0}'];

/// The display names of a cluster's nodes. An unnamed node is shown by its ID.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names {
    nodes: Vec<String>,
    /// Phrase replacements, of which the first match is used.
    pub(super) aliases: Vec<Alias>,
}

/// A phrase and the text that replaces it. Mapping a phrase to itself protects it from later aliases.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Alias {
    /// The text to find.
    pub phrase: String,
    /// The text to show instead.
    pub replacement: String,
    /// The texts in which the phrase is replaced.
    pub scope: AliasScope,
}

/// The kind of text in which an alias replaces its phrase.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AliasScope {
    /// The alias applies to generated text, except within identifiers such as `min-replicas-to-write`.
    GeneratedText,
    /// The alias applies to generated text where the punctuation shows that the phrase is a value, as in `“a”`,
    /// `x = a` or `(a)`.
    Value,
    /// The alias applies to text that the scenario's author wrote.
    AuthoredText,
}

impl Alias {
    fn matches(&self, text: &str, start: usize, is_authored: bool) -> bool {
        let (before, rest) = text.split_at(start);
        let Some(after) = rest.strip_prefix(self.phrase.as_str()).filter(|_| !self.phrase.is_empty()) else {
            return false;
        };
        let is_part = is_latin(last_char(before)) && is_latin(first_char(rest))
            || is_latin(last_char(&self.phrase)) && is_latin(first_char(after));
        if is_part || is_authored != (self.scope == AliasScope::AuthoredText) {
            return false;
        }
        match self.scope {
            AliasScope::AuthoredText => true,
            AliasScope::GeneratedText => {
                !"-_.`".contains(last_char(before)) && !"-_`".contains(first_char(after))
            }
            AliasScope::Value => {
                let (left, right) = (
                    last_char(before.trim_end_matches(SPACES)),
                    first_char(after.trim_start_matches(SPACES)),
                );
                // Elsewhere, “a” may be an article, “s” a unit and “x” a key.
                let stands_alone = !is_latin(right) && !left.is_ascii_digit() && !"'’/".contains(left);
                let is_key = matches!(self.phrase.as_str(), "x" | "y" | "z");
                "=→".contains(left)
                    || "”→".contains(first_char(after))
                    || stands_alone && !is_key && self.is_delimited(left, right)
            }
        }
    }

    fn is_delimited(&self, left: char, right: char) -> bool {
        let is_word = self.phrase.len() > 1 && is_latin(left);
        !is_word && (is_cjk(right) || "\n).,;|）。，；：、（".contains(right))
    }
}

fn first_char(text: &str) -> char {
    text.chars().next().unwrap_or('\n')
}

fn last_char(text: &str) -> char {
    text.chars().next_back().unwrap_or('\n')
}

const fn is_latin(letter: char) -> bool {
    letter.is_ascii_alphanumeric()
}

/// Whether a character is a Chinese or Japanese letter.
const fn is_cjk(letter: char) -> bool {
    matches!(letter, '\u{3040}'..='\u{9fff}')
}

/// Appends a text, with a space between Chinese and Latin letters, and none between Chinese characters.
fn push_with_cjk_spacing(out: &mut String, text: &str, is_spaced: bool) {
    let (head, tail) = (out.trim_end_matches(SPACES), text.trim_start_matches(SPACES));
    if [last_char(head), first_char(tail)].iter().all(|letter| ('\u{2e80}'..='\u{9fff}').contains(letter)) {
        out.truncate(head.len());
        return out.push_str(tail);
    }
    let (left, right) = (last_char(out), first_char(text));
    if is_spaced && (is_cjk(left) && is_latin(right) || is_latin(left) && is_cjk(right)) {
        out.push(' ');
    }
    out.push_str(text);
}

impl Names {
    /// Names a node.
    pub(super) fn set(&mut self, node: NodeId, name: String) {
        self.nodes.resize(self.nodes.len().max(node.index() + 1), String::new());
        self.nodes[node.index()] = name;
    }

    /// Replaces the names of the first nodes. An empty name replaces nothing.
    #[must_use]
    pub fn renamed(mut self, names: &[String]) -> Self {
        for (node, name) in NodeId::all(names.len()).zip(names).filter(|(_, name)| !name.is_empty()) {
            self.set(node, name.clone());
        }
        self
    }

    /// The name of a node.
    #[must_use]
    pub fn of(&self, node: NodeId) -> String {
        self.nodes
            .get(node.index())
            .filter(|name| !name.is_empty())
            .map_or_else(|| node.to_string(), String::clone)
    }

    /// Returns a value's display name, or its default letters if it has none.
    #[must_use]
    pub fn value_name(&self, value: Value) -> String {
        let letters = value.to_string();
        self.find_replacement(&letters, AliasScope::Value).map_or(letters, str::to_owned)
    }

    /// Maps a value's display name back to its default letters. Other names are returned unchanged.
    #[must_use]
    pub fn default_value_name<'a>(&'a self, name: &'a str) -> &'a str {
        let is_it = |alias: &&Alias| alias.scope == AliasScope::Value && alias.replacement == name;
        self.aliases.iter().find(is_it).map_or(name, |alias| &alias.phrase)
    }

    /// The name of a client, if it has one.
    #[must_use]
    pub fn client_name(&self, client: ClientId) -> Option<&str> {
        self.find_replacement(&format!("c{}", client.0 + 1), AliasScope::GeneratedText)
    }

    fn find_replacement(&self, phrase: &str, scope: AliasScope) -> Option<&str> {
        Some(&self.aliases.iter().find(|alias| alias.scope == scope && alias.phrase == phrase)?.replacement)
    }

    /// Substitutes the display names of nodes, clients, values and roles into generated text, removing spaces left
    /// between Chinese characters. Apply it only once, because a name can be another node's ID.
    #[must_use]
    pub fn apply(&self, text: &str) -> String {
        if self.aliases.is_empty() {
            return self.replace_all(text, false);
        }
        let mut out = String::new();
        for (index, part) in text.split(AUTHORED_TEXT_DELIMITERS).enumerate() {
            out.push_str(&self.replace_all(part, index % 2 == 1));
        }
        out
    }

    /// Substitutes names into text that the scenario's author wrote. Only node IDs are replaced, except those that
    /// are themselves names or that the author chose to keep.
    #[must_use]
    pub fn apply_to_authored(&self, text: &str) -> String {
        self.replace_all(text, true)
    }

    /// Wraps an author's text in invisible delimiters, so that [`Self::apply`] treats it as
    /// [`Self::apply_to_authored`] does.
    #[must_use]
    pub fn mark_as_authored(&self, text: &str) -> String {
        if self.aliases.is_empty() || text.is_empty() {
            return text.to_owned();
        }
        let mut out = String::from(AUTHORED_TEXT_DELIMITERS[0]);
        text.split(AUTHORED_TEXT_DELIMITERS).for_each(|part| out.push_str(part));
        out.push(AUTHORED_TEXT_DELIMITERS[1]);
        out
    }

    fn replace_all(&self, text: &str, is_authored: bool) -> String {
        let (mut out, mut done, mut is_spaced) = (String::with_capacity(text.len()), 0, false);
        while let Some((range, name)) = self.next_replacement(text, done, is_authored) {
            push_with_cjk_spacing(&mut out, &text[done..range.start], is_spaced);
            is_spaced = is_cjk(first_char(&text[range.start..]));
            push_with_cjk_spacing(&mut out, &name, is_spaced);
            done = range.end;
        }
        push_with_cjk_spacing(&mut out, &text[done..], is_spaced);
        out
    }

    /// Finds the next byte range at or after `start` that must be replaced, and returns it with its replacement.
    #[must_use]
    pub fn next_replacement(
        &self,
        text: &str,
        mut start: usize,
        is_authored: bool,
    ) -> Option<(Range<usize>, String)> {
        while start < text.len() && !(self.nodes.is_empty() && self.aliases.is_empty()) {
            let found = match self.aliases.iter().find(|alias| alias.matches(text, start, is_authored)) {
                Some(alias) => Some((start..start + alias.phrase.len(), alias.replacement.clone())),
                None => Self::parse_node_id_at(text, start).map(|(range, node)| (range, self.of(node))),
            };
            start = match &found {
                Some((range, name)) if text[range.clone()] == **name => range.end,
                Some(_) => return found,
                None => start + first_char(&text[start..]).len_utf8(),
            };
        }
        None
    }

    /// Finds the node IDs that appear as whole words in `text`, with their byte ranges.
    pub fn ids(text: &str) -> impl Iterator<Item = (Range<usize>, NodeId)> {
        text.match_indices('S').filter_map(|(start, _)| Self::parse_node_id_at(text, start))
    }

    fn parse_node_id_at(text: &str, start: usize) -> Option<(Range<usize>, NodeId)> {
        let end = start + 1 + text[start..].strip_prefix('S')?.bytes().take_while(u8::is_ascii_digit).count();
        let node = NodeId::parse(&text[start..end])?;
        Self::is_word(text, start..end).then_some((start..end, node))
    }

    /// Whether a part of a text is not within a longer Latin word or number.
    #[must_use]
    pub fn is_word(text: &str, range: Range<usize>) -> bool {
        !is_latin(last_char(&text[..range.start])) && !is_latin(first_char(&text[range.end..]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_ids_are_replaced() {
        let names = Names::default().renamed(&["fra-1".into(), String::new(), "东京".into()]);
        assert_eq!(names.apply("S1's 2.S3, {S2, S10}: AWS1 S1a S"), "fra-1's 2.东京, {S2, S10}: AWS1 S1a S");
        assert_eq!(names.apply("S1投票给S3。"), "fra-1投票给东京。");
        assert_eq!(names.apply("由 S3 向 S1 和 S3 (S3 2) 发送"), "由东京向 fra-1 和东京 (东京 2) 发送");
    }
}
