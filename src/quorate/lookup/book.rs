//! Searches the headings of the book, which `xtask/book/headings.mjs` lists when the book is built.

use super::corpus::{DESCRIPTION_WEIGHT, DETAIL_WEIGHT, TITLE_WEIGHT, TOPIC_WEIGHT};
use super::index::{Index, LABEL_WEIGHT_MIN, PartialMatch};
use super::query::Query;

/// A section's title, such as "Messages", says too little without its chapter to count as a label.
const SECTION_WEIGHT: f64 = LABEL_WEIGHT_MIN - 0.5;

/// A chapter or a section of the book.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BookHeading {
    /// The URL, relative to the book.
    pub address: String,
    /// The heading's text.
    pub title: String,
    /// The title of the chapter, or an empty string if this is the chapter's own heading.
    pub chapter: String,
}

/// The searchable headings of the book in one language.
pub struct BookIndex {
    headings: Vec<BookHeading>,
    /// The titles and topics.
    titles: Index,
    /// The same, together with their chapters and opening texts.
    texts: Index,
}

impl BookIndex {
    /// Reads one heading per line: its address, title, chapter, opening text and comma-separated topics, separated by
    /// tabs.
    #[must_use]
    pub fn parse(list: &str) -> Self {
        let (mut headings, mut titles, mut texts) = (Vec::new(), Index::default(), Index::default());
        for line in list.lines() {
            let [address, title, chapter, opening, topics] = Vec::from_iter(line.split('\t'))[..] else {
                continue;
            };
            let title_weight = if chapter.is_empty() { TITLE_WEIGHT } else { SECTION_WEIGHT };
            for (text, weight) in
                topics.split(',').map(|topic| (topic, TOPIC_WEIGHT)).chain([(title, title_weight)])
            {
                titles.add(text, &[(headings.len(), weight)]);
                texts.add(text, &[(headings.len(), weight)]);
            }
            texts.add(chapter, &[(headings.len(), DESCRIPTION_WEIGHT)]);
            texts.add(opening, &[(headings.len(), DETAIL_WEIGHT)]);
            headings.push(BookHeading {
                address: address.into(),
                title: title.into(),
                chapter: chapter.into(),
            });
        }
        Self { headings, titles, texts }
    }

    /// Returns the headings whose titles or topics match a query, best match first.
    #[must_use]
    pub fn search_titles(&self, query: &str) -> Vec<&BookHeading> {
        self.ranked(&self.titles, query, PartialMatch::Good)
    }

    /// Also searches the opening texts. If nothing matches the whole query, the best part of it counts.
    #[must_use]
    pub fn search_texts(&self, query: &str) -> Vec<&BookHeading> {
        let found = self.ranked(&self.texts, query, PartialMatch::Good);
        if found.is_empty() { self.ranked(&self.texts, query, PartialMatch::Unlabelled) } else { found }
    }

    fn ranked(&self, index: &Index, query: &str, partial: PartialMatch) -> Vec<&BookHeading> {
        let scores = index.scores(&Query::parse(query, &self.texts.words), self.headings.len(), partial);
        let mut found = Vec::from_iter(self.headings.iter().zip(scores).filter(|(_, score)| *score > 0.0));
        found.sort_by(|one, other| other.1.total_cmp(&one.1));
        found.into_iter().map(|(heading, _)| heading).collect()
    }
}
