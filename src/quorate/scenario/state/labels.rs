//! Reads the header and the row labels of a typed state, and assigns each row to its server.

use super::rows::{DELIMITERS, RowKind, cells};
use crate::model::Lang;
use crate::scenario::{LocalizedText, Scenario, excerpt_for_error, words};

/// The words that can precede the number of a server, as in `Server 2`.
const SERVER_WORDS: &str = "s n r p a db server node peer replica acceptor log 服务器 节点 副本 接受者 日志";
/// The words that name a row without saying which server it is. A number or letter after them only orders the rows.
const ROLE_WORDS: &str = "f leader follower 领导者 跟随者";
/// The labels of the leader's row. No number follows them, because there is only one leader.
const LEADER_WORDS: &str = "l leader 领导者";
/// The other words that a header row can have.
const HEADER_WORDS: &str = "# i idx index slot position logs entries ballot value accepted 索引 槽位 轮次 值";

/// What a label says about the server of its row.
#[derive(Clone, Copy, PartialEq)]
enum Label {
    /// The number of the server, counted from 1 or from 0.
    Number(usize),
    /// The rows with such labels are in ascending order, as `(a)` and `(b)` are.
    Ordered(usize),
    Plain,
}

/// A row of a typed state.
pub(super) struct Row<'a> {
    /// The position of the row in the text, from 1.
    pub number: usize,
    pub label: Option<&'a str>,
    /// The rest of the row.
    pub body: &'a str,
}

/// The names of the servers whose state can be set, in order.
pub(super) struct Labels(Vec<String>);

fn is_among(word: &str, words: &str) -> bool {
    words.split(' ').any(|known| known.eq_ignore_ascii_case(word))
}

/// Returns the number from which cells count up by one.
fn counts_from(cells: &[&str]) -> Option<u32> {
    let first: u32 = cells.first()?.parse().ok()?;
    (0..).zip(cells).all(|(offset, cell)| cell.parse().ok() == first.checked_add(offset)).then_some(first)
}

impl Row<'_> {
    pub(super) fn error(&self, why: &LocalizedText) -> LocalizedText {
        words!("Row {row}: {why}", row = self.number, why = *why)
    }

    pub(super) fn may_be_indices(&self) -> LocalizedText {
        self.error(&words!(
            "these numbers may be indices. Remove the row, or give it a label such as “S1:” if it is a log."
        ))
    }
}

impl Labels {
    pub(super) fn of(scenario: &Scenario) -> Self {
        let names = scenario.names(Lang::En);
        Self(scenario.stateful_nodes().into_iter().map(|node| names.of(node).to_string()).collect())
    }

    pub(super) fn names_server(&self, label: &str) -> bool {
        matches!(self.read(label), Some(Label::Number(_)))
    }

    fn read(&self, label: &str) -> Option<Label> {
        if let Some(index) = self.0.iter().position(|name| name.eq_ignore_ascii_case(label)) {
            return Some(Label::Number(index + 1));
        }
        if is_among(label, LEADER_WORDS) {
            return Some(Label::Plain);
        }
        let stem = label.trim_end_matches(|letter: char| letter.is_ascii_digit());
        let (word, number) = (stem.trim_end_matches([' ', '-', '_', '#']), label[stem.len()..].parse().ok());
        let (before_letter, letter) = word.rsplit_once(' ').unwrap_or(("", word));
        let is_server = |word: &str| word.is_empty() || is_among(word, SERVER_WORDS);
        match (number, letter.as_bytes()) {
            (Some(number), _) if is_server(word) => Some(Label::Number(number)),
            (Some(number), _) => is_among(word, ROLE_WORDS).then_some(Label::Ordered(number)),
            (None, [letter]) if letter.is_ascii_alphabetic() => (is_server(before_letter)
                || is_among(before_letter, ROLE_WORDS))
            .then_some(Label::Ordered(letter.to_ascii_lowercase().into())),
            (None, _) => (word.is_empty() || is_among(word, ROLE_WORDS)).then_some(Label::Plain),
        }
    }

    /// Splits a row into its label and the rest. In a table with a column of labels, the first cell is always the label.
    fn split<'a>(&self, row: &'a str, has_label_column: bool) -> Option<(&'a str, &'a str)> {
        let text = row.trim_matches(' ');
        let marked = text.split_once([':', '=', ')']).or_else(|| text.split_once(". "));
        let marked = marked.map(|(label, rest)| {
            // In `S1 (leader):`, the role is only a note.
            let (label, rest) = match label.split_once('(') {
                Some((name, role)) if !name.is_empty() && is_among(role, ROLE_WORDS) => {
                    (name, rest.trim_start_matches(':'))
                }
                _ => (label, rest),
            };
            // The label's cell of a table ends here.
            let body = rest.trim_start_matches(' ').strip_prefix('|').or(rest.strip_prefix(DELIMITERS));
            (label.trim().trim_start_matches('('), body.unwrap_or(rest))
        });
        // In `(5 6)` and `(5)`, the parentheses enclose a log.
        let is_label = |(label, rest): &(&str, &str)| {
            label.starts_with(char::is_alphabetic) && !label.contains(DELIMITERS)
                || label.parse::<u32>().is_ok() && !(text.starts_with('(') && rest.is_empty())
        };
        let cell = text.split_once(DELIMITERS).map(|(label, rest)| (label.trim(), rest));
        let cell = cell.filter(|(label, _)| {
            has_label_column || label.starts_with(char::is_alphabetic) && *label != "null"
        });
        let word = text.split_once(' ').or(Some((text, ""))).filter(|(word, _)| {
            word.starts_with(char::is_alphabetic)
                && (is_among(word, LEADER_WORDS)
                    || self.read(word).is_some_and(|label| label != Label::Plain))
        });
        marked
            .filter(is_label)
            .or(word.filter(|(_, rest)| !rest.trim_start().starts_with(DELIMITERS)))
            .or(cell)
    }

    /// Returns the rows in the order of their servers, without a header. `is_proposal` tells a label from a value.
    pub(super) fn assign<'a>(
        &self,
        texts: &'a [String],
        kind: RowKind,
        is_proposal: fn(&str) -> bool,
    ) -> Result<Vec<Row<'a>>, LocalizedText> {
        let header = texts.first().filter(|_| texts.len() > 1).and_then(|first| read_header(first));
        // An empty cell before 1, 2, 3 could also be a hole in the first log.
        let header = header.filter(|_| {
            !texts[0].trim_start_matches(' ').starts_with(DELIMITERS)
                || kind != RowKind::LogWithHoles
                || self.split(&texts[1], false).is_some()
        });
        let row = |(number, text): (usize, &'a String)| {
            let split = self
                .split(text, header == Some(true))
                .filter(|(_, body)| kind != RowKind::Proposal || is_proposal(body));
            Row { number, label: split.map(|(label, _)| label), body: split.map_or(text, |(_, body)| body) }
        };
        let rows = Vec::from_iter((1..).zip(texts).skip(usize::from(header.is_some())).map(row));
        if rows.iter().any(|row| row.label.is_some())
            && let Some(row) = rows.iter().find(|row| {
                row.label.is_none() && cells(row.body).len() > 1 && counts_from(&cells(row.body)).is_some()
            })
        {
            return Err(row.may_be_indices());
        }
        // An unreadable row would otherwise be reported as a misplaced label.
        if kind == RowKind::Proposal && !rows.iter().all(|row| is_proposal(row.body)) {
            Ok(rows)
        } else {
            self.sort(rows)
        }
    }

    fn sort<'a>(&self, mut rows: Vec<Row<'a>>) -> Result<Vec<Row<'a>>, LocalizedText> {
        let read = |row: &Row<'_>| self.read(row.label.unwrap_or_default());
        let number =
            |row: &Row<'_>| if let Some(Label::Number(number)) = read(row) { Some(number) } else { None };
        if rows.iter().all(|row| number(row).is_some()) {
            rows.sort_by_cached_key(|row| number(row).unwrap_or(0) as u64);
        }
        let (first, mut previous) = (usize::from(rows.first().and_then(number) != Some(0)), None);
        for (position, row) in rows.iter().enumerate() {
            let label = excerpt_for_error(row.label.unwrap_or_default());
            let why = match read(row) {
                None => {
                    words!("“{label}” does not name a server. Use a label such as “S1:”, or none.", label)
                }
                Some(Label::Number(own))
                    if rows[..position].iter().any(|other| number(other) == Some(own)) =>
                {
                    words!("“{label}” already has a row.", label)
                }
                Some(Label::Number(own)) if own != position + first => words!(
                    "{label} belongs in row {own}. Write “-” for an empty row.",
                    label,
                    own = own.saturating_add(1 - first)
                ),
                Some(Label::Ordered(own)) if previous.replace(own) >= Some(own) => {
                    words!("“{label}” is out of order.", label)
                }
                Some(_) => continue,
            };
            return Err(row.error(&why));
        }
        Ok(rows)
    }
}

/// If a row is a header, such as `Index: 1 2 3` or `Server | Log`, returns whether its table has a column of labels.
fn read_header(row: &str) -> Option<bool> {
    let spaced = row.replace(':', " ");
    let cells = cells(&spaced);
    let is_title = |cell: &&&str| {
        cell.split_whitespace()
            .all(|word| is_among(word, HEADER_WORDS) || word.len() > 1 && is_among(word, SERVER_WORDS))
    };
    let titles = cells.iter().take_while(is_title).count();
    let is_header = if titles == cells.len() {
        titles > 1
    } else {
        titles > 0 && counts_from(&cells[titles..]) == Some(1)
    };
    // `Server 1` and `Log 1: 2 3` are rows of servers.
    let names_server = !row.contains(DELIMITERS) && titles == 1 && is_among(cells[0], SERVER_WORDS);
    (is_header && !names_server).then(|| {
        row.contains(DELIMITERS) && !row.contains(':') && !is_among(cells[0], "ballot value 轮次 值")
    })
}
