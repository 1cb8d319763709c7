//! The names by which people know the nodes. Sentences are made with `S1`, `S2`…, and get these names when they are
//! shown.

use super::NodeId;
use std::ops::Range;

/// The names of a cluster's nodes. A node without one is called by its id.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names(Vec<String>);

impl Names {
    /// Names a node.
    pub(super) fn set(&mut self, node: NodeId, name: String) {
        self.0.resize(self.0.len().max(node.index() + 1), String::new());
        self.0[node.index()] = name;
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
        self.0
            .get(node.index())
            .filter(|name| !name.is_empty())
            .map_or_else(|| node.to_string(), String::clone)
    }

    /// A text with the name of each node in place of its id. No space stays between Chinese characters.
    #[must_use]
    pub fn apply(&self, text: &str) -> String {
        let (mut out, mut done) = (String::with_capacity(text.len()), 0);
        let is_wide = |letter: char| ('\u{2e80}'..='\u{9fff}').contains(&letter);
        let spaces = [' ', '\u{a0}'];
        if !self.0.is_empty() {
            for (range, node) in Self::ids(text) {
                let (name, rest) = (self.of(node), text[range.end..].trim_start_matches(spaces));
                out.push_str(&text[done..range.start]);
                if name.starts_with(is_wide) && out.trim_end_matches(spaces).ends_with(is_wide) {
                    out.truncate(out.trim_end_matches(spaces).len());
                }
                out.push_str(&name);
                let is_joined = name.ends_with(is_wide) && rest.starts_with(is_wide);
                done = if is_joined { text.len() - rest.len() } else { range.end };
            }
        }
        out + &text[done..]
    }

    /// The ids that are words of a text, with their places.
    pub fn ids(text: &str) -> impl Iterator<Item = (Range<usize>, NodeId)> {
        text.match_indices('S').filter_map(|(start, _)| {
            let end = start + 1 + text[start + 1..].bytes().take_while(u8::is_ascii_digit).count();
            let node = NodeId::parse(&text[start..end])?;
            Self::is_word(text, start..end).then_some((start..end, node))
        })
    }

    /// Whether a part of a text is not within a longer Latin word or number.
    #[must_use]
    pub fn is_word(text: &str, range: Range<usize>) -> bool {
        let is_letter = |letter: char| letter.is_ascii_alphanumeric();
        !text[..range.start].ends_with(is_letter) && !text[range.end..].starts_with(is_letter)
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
