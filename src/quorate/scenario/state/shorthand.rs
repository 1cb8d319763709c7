//! The shorthand notation for a starting state: `5 6 7 / 5 8 / 5 8` for logs, and `X@1 / Y@2 / -` for acceptors.

use super::LOG_HOLE;
use crate::model::{Lang, NODES_MAX, NodeId, Term};
use crate::scenario::format::vocabulary::is_value_name;
use crate::scenario::{LOG_MAX, LocalizedText, NAME_MAX, Scenario, TERM_MAX, excerpt_for_error, words};

const ROW_SEPARATORS: [char; 5] = ['/', ';', '\n', '／', '；'];
/// Besides white space, these separate the items of a row, so that lists and tables can be pasted.
const SEPARATORS: &str = ",|[](){}<>，、（）\u{feff}\u{200b}";
const EMPTY_MARKERS: [&str; 7] = ["-", "_", ".", "–", "—", "∅", "null"];

/// A starting state parsed from the shorthand notation, with one row per node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StateShorthand {
    /// A log for each node.
    Logs(Vec<Vec<Term>>),
    /// The ballot and value that each acceptor has accepted, or `None` if it has accepted nothing.
    Proposals(Vec<Option<(u32, String)>>),
}

impl StateShorthand {
    /// Parses logs or proposals, depending on the scenario's protocol.
    ///
    /// # Errors
    /// Returns a message that names the invalid row and the problem.
    pub fn parse(text: &str, scenario: &Scenario) -> Result<Self, LocalizedText> {
        let text = text.trim_start_matches('\u{feff}').replace("],", "/");
        let lines = text.split(['\n', '\r']).map(|line| line.trim().trim_end_matches(ROW_SEPARATORS));
        let rows =
            Vec::from_iter(lines.filter(|line| !line.is_empty()).flat_map(|line| line.split(ROW_SEPARATORS)));
        let most = NODES_MAX - (scenario.weights.len() - scenario.stateful_nodes().len());
        if rows.len() > most {
            return Err(words!("A state can have at most {most} rows.", most));
        }
        Ok(match scenario.entry.takes_logs {
            true => Self::Logs(parse_rows(&rows, scenario, parse_log)?),
            false => Self::Proposals(parse_rows(&rows, scenario, parse_proposal)?),
        })
    }

    /// Formats a scenario's logs or proposals. Returns an empty string if it has none.
    #[must_use]
    pub fn write(scenario: &Scenario) -> String {
        let rows = Self::format_rows(scenario);
        if rows.iter().all(Option::is_none) {
            return String::new();
        }
        Vec::from_iter(rows.iter().map(|row| row.as_deref().unwrap_or(EMPTY_MARKERS[0]))).join(" / ")
    }

    /// Formats each node's row, with `None` for an empty row.
    pub(crate) fn format_rows(scenario: &Scenario) -> Vec<Option<String>> {
        let entry =
            |term: &Term| if *term == LOG_HOLE { EMPTY_MARKERS[0].to_owned() } else { term.to_string() };
        let row = |node: NodeId| match (scenario.state_of(node).accepted, scenario.logs.get(node.index())) {
            (Some((ballot, value)), _) => Some(format!("{value}@{ballot}")),
            (None, Some(log)) if scenario.entry.takes_logs && !log.is_empty() => {
                Some(Vec::from_iter(log.iter().map(entry)).join(" "))
            }
            (None, _) => None,
        };
        scenario.stateful_nodes().into_iter().map(row).collect()
    }
}

fn parse_rows<T>(
    rows: &[&str],
    scenario: &Scenario,
    read: fn(&str) -> Result<T, LocalizedText>,
) -> Result<Vec<T>, LocalizedText> {
    let one = |(row, text): (usize, &&str)| {
        strip_row_label(text, row, scenario)
            .and_then(read)
            .map_err(|why| words!("Row {row}: {why}", row, why))
    };
    (1..).zip(rows).map(one).collect()
}

/// Removes a row label such as `S2:` or `(b)`. Rows are assigned to nodes in order, so a label that names another
/// node is an error.
fn strip_row_label<'a>(text: &'a str, row: usize, scenario: &Scenario) -> Result<&'a str, LocalizedText> {
    let names = scenario.names(Lang::En);
    let row_of = |label: &str| {
        scenario.stateful_nodes().iter().position(|node| names.of(*node).eq_ignore_ascii_case(label))
    };
    let named = text
        .trim()
        .split_once([' ', '\t', ','])
        .filter(|(first, _)| row_of(first).is_some() || NodeId::parse(first).is_some());
    let (label, rest) = text.split_once([':', '：', ')']).or(named).unwrap_or(("", text));
    let label = label.trim().trim_start_matches('(');
    let is_value = !scenario.entry.takes_logs && parse_proposal(rest).is_err()
        || rest.trim().is_empty() && label.contains(',');
    if !label.starts_with(char::is_alphabetic) || is_value {
        return Ok(text);
    }
    match row_of(label) {
        Some(own) if own + 1 != row => {
            Err(words!("{label} belongs in row {own}. Write “-” for an empty row.", label, own = own + 1))
        }
        Some(_) | None => Ok(rest),
    }
}

fn split_items(text: &str) -> Vec<&str> {
    text.split(|letter: char| letter.is_whitespace() || SEPARATORS.contains(letter))
        .filter(|item| !item.is_empty())
        .collect()
}

/// Parses an integer from `least` to `most`.
///
/// # Errors
/// Returns a message that states the valid range.
pub fn parse_number(text: &str, least: u32, most: u32) -> Result<u32, LocalizedText> {
    // Chinese and Japanese input methods can produce full-width digits.
    let narrow = |letter| {
        ('０'..='９').zip('0'..='9').find(|(wide, _)| *wide == letter).map_or(letter, |(_, digit)| digit)
    };
    let number = String::from_iter(text.chars().map(narrow))
        .parse()
        .ok()
        .filter(|number| (least..=most).contains(number));
    number.ok_or_else(|| {
        words!(
            "“{text}” is not a whole number from {least} to {most}.",
            text = excerpt_for_error(text),
            least,
            most
        )
    })
}

/// Parses the term of a log entry, or the marker for an empty slot.
///
/// # Errors
/// See [`parse_number`].
pub fn parse_entry(text: &str) -> Result<Term, LocalizedText> {
    if text.is_empty() || EMPTY_MARKERS.contains(&text) {
        Ok(LOG_HOLE)
    } else {
        parse_number(text, 1, TERM_MAX).map(Term)
    }
}

/// Parses the name of a value.
///
/// # Errors
/// If the name is invalid, returns a message that says what a name may contain.
pub fn parse_value(text: &str) -> Result<String, LocalizedText> {
    is_value_name(text).then(|| text.to_owned()).ok_or_else(|| {
        words!(
            "“{text}” is not a valid value. Use up to {NAME_MAX} letters and digits, without a node ID.",
            text = excerpt_for_error(text),
            NAME_MAX
        )
    })
}

fn parse_log(text: &str) -> Result<Vec<Term>, LocalizedText> {
    let items = split_items(text);
    if items.len() > LOG_MAX {
        return Err(words!("A log can start with at most {LOG_MAX} entries.", LOG_MAX));
    }
    items.into_iter().map(parse_entry).collect()
}

fn parse_proposal(text: &str) -> Result<Option<(u32, String)>, LocalizedText> {
    let is_number = |item: &str| item.bytes().all(|digit| digit.is_ascii_digit());
    let spaced = text.replace([':', '：'], " ");
    let (value, ballot) = match (text.rsplit_once('@'), &split_items(&spaced)[..]) {
        (Some((value, ballot)), _) => (value.trim(), ballot.trim()),
        (None, []) => return Ok(None),
        (None, [item]) if EMPTY_MARKERS.contains(item) => return Ok(None),
        (None, [ballot, value] | [value, ballot]) if is_number(ballot) && !is_number(value) => {
            (*value, *ballot)
        }
        (None, _) => return Err(words!("Write the value and its ballot, such as “X@1”, or “-” for none.")),
    };
    Ok(Some((parse_number(ballot, 1, TERM_MAX)?, parse_value(value)?)))
}
