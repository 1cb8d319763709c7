//! Parses a class list, which is either lines of `name,link` or a table exported from a spreadsheet or form.

use super::heading::{
    ClassListColumn, header_score, is_comment_or_time_column, is_partner_column, normalise_header,
    side_by_side_list_starts,
};
use super::links::{extract_links, is_scenario_link, join_wrapped_links};
use super::names::{is_same_name, is_similar_name};
use csv::{ReaderBuilder, StringRecord};
use std::collections::{BTreeMap, BTreeSet};

/// The separators of columns; the first is the default.
const SEPARATORS: [u8; 4] = *b",;\t|";

/// Values that students enter when they have no ID, in lower case and without punctuation.
const MISSING_ID_PLACEHOLDERS: &str = "na nan none null nil no unknown tbd tba 无 暂无 没有 未知 空";

/// Words that connect or label the links of one student, as in “and goal 2”.
const LINK_LABELS: &str = "and or for goal task link answer 和 目标 任务 链接 答案";

/// One row of a class list, with a student's identity and submitted links.
pub(super) struct ClassListEntry {
    pub(super) line_number: usize,
    pub(super) name: String,
    /// Whether the row does not identify its student, in which case the line number serves as the name.
    pub(super) is_anonymous: bool,
    /// The contents of the name columns. If `name` is an account name, this may be the name that the student
    /// normally uses.
    entered_name: String,
    /// The email address or student number that distinguishes students with the same name. May be empty.
    pub(super) id: String,
    /// Whether several students entered this ID, such as their teacher's email address.
    is_id_shared: bool,
    /// The scenario links in the row or, if there are none, any text in the link column.
    pub(super) links: Vec<String>,
    /// Text in the row that may be the name of a second student.
    pub(super) possible_partner_name: Option<String>,
}

impl ClassListEntry {
    /// Whether the list gives a name, and not only an address or a number.
    fn has_name(&self) -> bool {
        self.name != self.id && !self.name.contains('@') && self.name.contains(char::is_alphabetic)
    }

    /// Returns whether a link signed with the name `student` could belong to this entry's student.
    pub(super) fn matches_signed_name(&self, student: &str) -> bool {
        !self.has_name()
            || is_similar_name(student, &self.name)
            || is_similar_name(student, &self.entered_name)
    }

    /// Returns whether both entries have a name and the names differ.
    pub(super) fn has_other_name_than(&self, other: &Self) -> bool {
        self.has_name() && other.has_name() && !is_same_name(&self.name, &other.name)
    }

    /// Returns whether two entries belong to the same student. If they have the same ID and no other student uses
    /// it, a name may be shortened or missing.
    pub(super) fn is_same_student(&self, other: &Self) -> bool {
        if self.is_anonymous || other.is_anonymous || !self.id.eq_ignore_ascii_case(&other.id) {
            false
        } else if self.id.is_empty() {
            self.name == other.name
        } else {
            !self.is_id_shared || self.name != self.id && is_same_name(&self.name, &other.name)
        }
    }
}

/// The error for a quotation mark that is never closed, which would merge later rows into one cell.
pub(super) struct UnclosedQuoteError {
    pub(super) line: usize,
}

struct CsvRow {
    line: usize,
    cells: Vec<String>,
    has_unclosed_quote: bool,
}

impl CsvRow {
    /// The first column with a link to a scenario.
    fn link_column(&self) -> Option<usize> {
        self.cells.iter().position(|cell| extract_links(cell).1.into_iter().any(is_scenario_link))
    }

    /// Returns the columns `start..end` as a new row, or `None` if they are blank or hold only times.
    fn slice_columns(&self, start: usize, end: usize) -> Option<Self> {
        let cells: Vec<String> = self.cells.iter().take(end).skip(start).cloned().collect();
        cells.iter().any(|cell| !cell.is_empty() && !is_time(cell)).then_some(Self { cells, ..*self })
    }

    /// Returns the first text between two of the row's links, ignoring labels such as "goal 2".
    fn text_between_links(&self, links: &[String]) -> Option<String> {
        let text = self.cells.join(" ");
        let mut rest = text.split_once(links.first()?.as_str())?.1;
        links[1..].iter().find_map(|link| {
            let (between, after) = rest.split_once(link.as_str())?;
            rest = after;
            let between = between.trim_matches(|letter: char| !letter.is_alphanumeric());
            (!between.is_empty() && !is_link_label(between)).then(|| collapse_whitespace(between))
        })
    }

    /// Returns whether the row has several cells and its first link starts a cell, which suggests that the
    /// separator is correct.
    fn has_link_at_cell_start(&self) -> bool {
        self.cells.len() > 1
            && self.link_column().is_some_and(|column| extract_links(&self.cells[column]).0.is_empty())
    }
}

/// Parses a class list, skipping titles, headers, blank rows and comments that start with `# `.
pub(super) fn parse_entries(text: &str) -> Result<Vec<ClassListEntry>, UnclosedQuoteError> {
    let is_note = |line: &str| {
        line.starts_with("# ") || line.starts_with("```") || line.trim_matches('"').starts_with("sep=")
    };
    let text = text.replace('\u{feff}', "").replace("\r\n", "\n").replace('\r', "\n");
    let lines: Vec<&str> = text.lines().map(|line| if is_note(line) { "" } else { line }).collect();
    let text = join_wrapped_links(&lines.join("\n").replace("&amp;", "&"));
    let tables = SEPARATORS.iter().rev().map(|separator| parse_rows(&text, *separator));
    let separated = |rows: &Vec<CsvRow>| rows.iter().filter(|row| row.has_link_at_cell_start()).count();
    let heads = |rows: &Vec<CsvRow>| rows.first().map_or(0, |row| header_score(&row.cells));
    let rows = tables.max_by_key(|rows| (separated(rows), heads(rows))).unwrap_or_default();
    if let Some(row) = rows.iter().find(|row| row.has_unclosed_quote) {
        return Err(UnclosedQuoteError { line: row.line });
    }
    let above = rows.iter().take_while(|row| row.link_column().is_none());
    let headings = above.enumerate().map(|(index, row)| (header_score(&row.cells), std::cmp::Reverse(index)));
    let (heading, rows) = match headings.max().filter(|(likeness, _)| *likeness > 0) {
        Some((_, index)) => (rows[index.0].cells.as_slice(), &rows[index.0 + 1..]),
        None => (&[][..], rows.as_slice()),
    };
    let mut entries = match side_by_side_list_starts(heading, |column| has_links(rows, column)) {
        Some(starts) => parse_side_by_side_lists(heading, rows, &starts),
        None => parse_single_list(heading, rows),
    };
    mark_shared_ids(&mut entries);
    Ok(entries)
}

fn has_links(rows: &[CsvRow], column: usize) -> bool {
    rows.iter()
        .filter_map(|row| row.cells.get(column))
        .any(|cell| extract_links(cell).1.into_iter().any(is_scenario_link))
}

fn is_link_label(text: &str) -> bool {
    let mut words = text.split(|letter: char| !letter.is_alphabetic()).filter(|word| !word.is_empty());
    text.contains(char::is_alphabetic)
        && words.all(|word| LINK_LABELS.split(' ').any(|label| label.eq_ignore_ascii_case(word)))
}

/// Parses the side-by-side lists that begin at the columns `starts`, and concatenates their entries.
fn parse_side_by_side_lists(heading: &[String], rows: &[CsvRow], starts: &[usize]) -> Vec<ClassListEntry> {
    let ends = starts.iter().copied().skip(1).chain([usize::MAX]);
    let list = |(&start, end): (&usize, usize)| {
        let rows: Vec<CsvRow> = rows.iter().filter_map(|row| row.slice_columns(start, end)).collect();
        parse_single_list(&heading[start..end.min(heading.len())], &rows)
    };
    starts.iter().zip(ends).flat_map(list).collect()
}

/// Parses the rows of one list. `heading` is empty if the list has no header.
fn parse_single_list(heading: &[String], rows: &[CsvRow]) -> Vec<ClassListEntry> {
    let columns: Vec<ClassListColumn> =
        heading.iter().map(|head| ClassListColumn::from_header(head)).collect();
    let headed = columns.iter().position(|column| *column == ClassListColumn::Link);
    let link_column = headed.or_else(|| rows.iter().find_map(CsvRow::link_column));
    let zeros = |column: usize| {
        rows.iter().filter(|row| row.cells.get(column).is_some_and(|cell| is_zero(cell))).count()
    };
    let id_column_with_one_zero =
        (0..columns.len()).find(|column| columns[*column].is_identifier() && zeros(*column) == 1);
    let mut link_columns = BTreeSet::<usize>::new();
    for row in rows {
        link_columns
            .extend((0..row.cells.len()).filter(|column| has_links(std::slice::from_ref(row), *column)));
    }
    // An empty "Link 2" next to "Link 1" is a column for links, but "Submission time" is not.
    let link_stems: BTreeSet<_> = link_columns
        .iter()
        .filter_map(|column| heading.get(*column))
        .map(|head| normalise_header(head))
        .collect();
    link_columns.extend((0..columns.len()).filter(|column| {
        columns[*column] == ClassListColumn::Link && link_stems.contains(&normalise_header(&heading[*column]))
    }));
    let mut stems = BTreeSet::new();
    let second_name_column = (0..columns.len()).find(|column| {
        columns[*column] == ClassListColumn::Name && !stems.insert(normalise_header(&heading[*column]))
    });
    let table = ClassListLayout {
        columns,
        id_column_with_one_zero,
        link_column,
        link_columns,
        second_name_column,
        partner_column: heading.iter().position(|head| is_partner_column(head)),
        is_comment_or_time_column: heading.iter().map(|head| is_comment_or_time_column(head)).collect(),
    };
    rows.iter().filter(|row| row.cells != heading).map(|row| table.parse_entry(row)).collect()
}

/// Names anonymous entries after their line numbers. If other students are identified by numbers, adds enough `#`
/// prefixes to avoid a collision with a real name or ID.
pub(super) fn name_anonymous_entries(entries: &mut [ClassListEntry]) {
    let known = entries.iter().filter(|entry| !entry.is_anonymous).flat_map(|entry| [&entry.name, &entry.id]);
    let marks = known.filter_map(|known| {
        let number = known.trim_start_matches('#');
        (!number.is_empty() && number.bytes().all(|digit| digit.is_ascii_digit()))
            .then_some(known.len() - number.len() + 1)
    });
    let marks = "#".repeat(marks.max().unwrap_or(0));
    for entry in entries.iter_mut().filter(|entry| entry.is_anonymous) {
        entry.name = format!("{marks}{}", entry.line_number);
    }
}

fn mark_shared_ids(entries: &mut [ClassListEntry]) {
    let mut by_id: BTreeMap<String, Vec<&mut ClassListEntry>> = BTreeMap::new();
    for entry in entries.iter_mut().filter(|entry| !entry.id.is_empty()) {
        by_id.entry(entry.id.to_ascii_lowercase()).or_default().push(entry);
    }
    for group in by_id.into_values() {
        let names = group.iter().filter(|entry| entry.name != entry.id).map(|entry| &entry.name);
        let is_shared =
            names.clone().any(|one| names.clone().any(|other| one != other && !is_similar_name(one, other)));
        group.into_iter().for_each(|entry| entry.is_id_shared = is_shared);
    }
}

/// Parses `text` as CSV with the given separator, skipping blank rows.
fn parse_rows(text: &str, separator: u8) -> Vec<CsvRow> {
    let mut builder = ReaderBuilder::new();
    let mut reader =
        builder.delimiter(separator).has_headers(false).flexible(true).from_reader(text.as_bytes());
    let (mut rows, mut record, mut start, mut line) = (Vec::new(), StringRecord::new(), 0, 1);
    // Reading cannot fail, because the input is valid UTF-8 in memory and rows may have any length.
    while reader.read_record(&mut record).unwrap_or(false) {
        let end = reader.position().byte() as usize;
        let raw_row = text[start..end].trim_start_matches(['\r', '\n']);
        line += text[start..end - raw_row.len()].matches('\n').count();
        let cells: Vec<String> = record.iter().map(|cell| cell.trim().to_owned()).collect();
        if cells.iter().any(|cell| !cell.is_empty()) {
            let has_unclosed_quote = raw_row.trim_end().contains('\n') && has_stray_quote(raw_row, separator);
            rows.push(CsvRow { line, cells, has_unclosed_quote });
        }
        line += raw_row.matches('\n').count();
        start = end;
    }
    rows
}

/// Returns whether a quoted cell is never closed, or is closed only by the opening quotation mark of a cell in a
/// later row.
fn has_stray_quote(raw_row: &str, separator: u8) -> bool {
    let mut after_closing = raw_row.split('"').step_by(2).skip(1);
    let goes_on = |text: &str| {
        text.trim_start_matches(' ').starts_with(|next| next != '\n' && next != char::from(separator))
    };
    raw_row.matches('"').count() % 2 == 1 || after_closing.any(goes_on)
}

struct ClassListLayout {
    /// The kind of each column. Empty if the list has no header.
    columns: Vec<ClassListColumn>,
    /// The index of a student ID column that is zero in exactly one row. A zero means "no ID", but a unique zero
    /// can still serve as the name of a row that has no other.
    id_column_with_one_zero: Option<usize>,
    /// The column that usually holds the link.
    link_column: Option<usize>,
    /// The columns that have a link in any row, or a heading for links.
    link_columns: BTreeSet<usize>,
    partner_column: Option<usize>,
    /// Whether each column holds comments or times.
    is_comment_or_time_column: Vec<bool>,
    /// A column that repeats the heading of an earlier name column.
    second_name_column: Option<usize>,
}

impl ClassListLayout {
    fn parse_entry(&self, row: &CsvRow) -> ClassListEntry {
        let found = row.cells.iter().flat_map(|cell| extract_links(cell).1);
        let mut links: Vec<String> = found.filter(|link| is_scenario_link(link)).map(str::to_owned).collect();
        let usual = self.link_column.filter(|column| *column > 0 || !self.columns.is_empty());
        let column = row.link_column().or(usual).unwrap_or((row.cells.len() - 1).max(1));
        if links.is_empty() {
            links.extend(
                row.cells.get(column).filter(|cell| !cell.is_empty()).map(|cell| collapse_whitespace(cell)),
            );
        }
        // An unquoted name that contains a comma shifts the following cells to the right.
        let is_moved = row.cells.len() > self.columns.len() && Some(column) > self.link_column;
        let mut cells = row.cells.clone();
        for (cell, column) in cells.iter_mut().zip(&self.columns).filter(|_| !is_moved) {
            if column.is_identifier() && is_placeholder(cell) {
                cell.clear();
            }
        }
        let under = |wanted: ClassListColumn| {
            let cells = cells.iter().zip(&self.columns).filter(move |(_, column)| **column == wanted);
            cells.map(|(cell, _)| text_before_link(cell)).filter(move |cell| !cell.is_empty() && !is_moved)
        };
        let is_form = self.columns.contains(&ClassListColumn::Time);
        let ids =
            under(ClassListColumn::StudentId).chain(under(ClassListColumn::AmbiguousId).filter(|_| !is_form));
        let id = ids
            .chain(under(ClassListColumn::Email).filter(|mail| mail.contains('@')))
            .next()
            .unwrap_or_default();
        let entered_name = under(ClassListColumn::Name).collect::<Vec<_>>().join(", ");
        let names = [self.account_name(row), entered_name.clone(), id.clone()];
        let name = names.into_iter().find(|name| !name.is_empty());
        let zero = self
            .id_column_with_one_zero
            .and_then(|column| row.cells.get(column))
            .filter(|cell| is_zero(cell));
        let name = name.or_else(|| zero.cloned()).or_else(|| name_next_to_link(&cells, column));
        let (is_anonymous, name) = (name.is_none(), name.unwrap_or_else(|| row.line.to_string()));
        let possible_partner_name =
            if is_moved { row.text_between_links(&links) } else { self.find_partner_name(row, &links) };
        let possible_partner_name = possible_partner_name
            .or_else(|| self.find_partner_name_without_header(&row.cells, column, &links));
        ClassListEntry {
            line_number: row.line,
            name,
            is_anonymous,
            entered_name,
            id,
            is_id_shared: false,
            links,
            possible_partner_name,
        }
    }

    /// Finds text in a row that may name a second student, whether or not that student has a link.
    fn find_partner_name(&self, row: &CsvRow, links: &[String]) -> Option<String> {
        let mut row = CsvRow { cells: row.cells.clone(), ..*row };
        for (cell, _) in row
            .cells
            .iter_mut()
            .zip(&self.is_comment_or_time_column)
            .filter(|(_, is_annotation)| **is_annotation)
        {
            *cell = extract_links(cell).1.join(" ");
        }
        let text = |column: usize| row.cells.get(column).map(|cell| text_before_link(cell));
        let own = self.columns.iter().position(|column| *column == ClassListColumn::Name).and_then(text);
        let is_other = |name: &String| !own.as_ref().is_some_and(|own| is_same_name(own, name));
        let repeated = self.second_name_column.filter(|_| self.link_columns.len() > 1 || links.len() > 1);
        let (first, last) = (*self.link_columns.first()?, *self.link_columns.last()?);
        let between = (first..last.min(row.cells.len())).filter(|column| !self.link_columns.contains(column));
        let mut names = self.partner_column.into_iter().chain(repeated).chain(between).filter_map(text);
        names
            .find(|name| !is_placeholder(name) && !is_link_label(name) && is_other(name))
            .or_else(|| row.text_between_links(links))
    }

    /// In a list without a header, returns the second of two names before the link, if the row has several links or
    /// an empty cell where a link could be.
    fn find_partner_name_without_header(
        &self,
        cells: &[String],
        column: usize,
        links: &[String],
    ) -> Option<String> {
        let is_name = |text: &String| {
            text.contains(char::is_alphabetic)
                && !text.contains('@')
                && !is_time(text)
                && !is_link_label(text)
        };
        let second = cells.iter().take(column).map(|cell| text_before_link(cell)).filter(is_name).nth(1);
        second.filter(|_| {
            self.columns.is_empty()
                && (links.len() > 1 || cells.iter().take(column).skip(1).any(String::is_empty))
        })
    }

    /// Returns the name of the signed-in account, or an empty string. Microsoft Forms exports it after two
    /// timestamps and the email address.
    fn account_name(&self, row: &CsvRow) -> String {
        let own =
            [ClassListColumn::Time, ClassListColumn::Time, ClassListColumn::Email, ClassListColumn::Name];
        let index = self.columns.windows(own.len()).position(|columns| columns == own);
        index
            .and_then(|index| row.cells.get(index + own.len() - 1))
            .map_or_else(String::new, |cell| text_before_link(cell))
    }
}

/// Guesses the student's name when no header identifies it. Uses the text before the link or, failing that, the
/// first cell after it.
fn name_next_to_link(cells: &[String], column: usize) -> Option<String> {
    let is_name = |cell: &String| !cell.is_empty() && !is_time(cell);
    let mut before: Vec<String> =
        cells.iter().take(column).map(|cell| text_before_link(cell)).filter(is_name).collect();
    // The text before the link continues the name in `Doe, Jo LINK`, but not in `Ann,my answer: LINK`.
    if let Some((text, links)) = cells.get(column).map(|cell| extract_links(cell))
        && !links.is_empty()
        && (before.is_empty() || !text.contains([':', '：']))
    {
        before.extend(Some(text_before_link(&cells[column])).filter(is_name));
    }
    if before.is_empty() {
        return cells.iter().skip(column + 1).map(|cell| text_before_link(cell)).find(is_name);
    }
    Some(before.join(", "))
}

/// Whether a cell stands for a missing id, such as `n/a`, `-` or `000`.
fn is_placeholder(cell: &str) -> bool {
    let plain = cell.to_lowercase().replace(|letter: char| !letter.is_alphanumeric(), "");
    plain.chars().all(|digit| digit == '0') || MISSING_ID_PLACEHOLDERS.split(' ').any(|word| word == plain)
}

fn is_zero(cell: &str) -> bool {
    !cell.is_empty() && cell.bytes().all(|digit| digit == b'0')
}

/// Whether a cell is a date or a time of day, which differs between the rows of one person.
fn is_time(cell: &str) -> bool {
    let numbers = cell.split(|letter: char| !letter.is_ascii_digit()).filter(|part| !part.is_empty());
    let is_dated = cell.contains(['/', '-', '.', '年'])
        && numbers.clone().count() >= 3
        && numbers.clone().all(|number| number.len() <= 4);
    cell.starts_with(|first: char| first.is_ascii_digit()) && (is_dated || cell.contains(':'))
}

/// Returns the text of a cell before its first link, without the punctuation that introduces the link.
fn text_before_link(cell: &str) -> String {
    let (text, links) = extract_links(cell);
    let leads = |last: char| last.is_whitespace() || ",;:|<([-\"，；：、（".contains(last);
    collapse_whitespace(if links.is_empty() { text } else { text.trim_end_matches(leads) })
}

fn collapse_whitespace(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}
