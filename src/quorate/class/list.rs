//! Parses a class list, which is either lines of `name,link` or a table exported from a spreadsheet or form.

use super::heading::{
    ClassListColumn, header_score, is_only_for_comments, is_unexplained, normalise_header,
    side_by_side_list_starts,
};
use super::links::{extract_links, is_scenario_link, join_wrapped_links};
use super::names::{is_same_name, is_similar_name};
use csv::{ReaderBuilder, StringRecord};
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// The separators of columns; the first is the default.
const SEPARATORS: [u8; 4] = *b",;\t|";

/// Values that students enter when they have no ID, in lower case and without punctuation.
const MISSING_ID_PLACEHOLDERS: &str = "na nan none null nil no unknown tbd tba 无 暂无 没有 未知 空";

/// Words that connect or label the links of one student, as in “and goal 2”.
const LINK_LABELS: &str = "and or for goal task link answer 和 目标 任务 链接 答案";

/// The number of words above which a text under a header is a remark, and not a name.
const NAME_WORDS_MAX: usize = 5;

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
    /// The words in the columns of unknown meaning, such as a class, which may tell students apart.
    details: Vec<String>,
    /// The scenario links in the row or, if there are none, any text in the link column.
    pub(super) links: Vec<String>,
    /// The texts in the row that its layout does not explain. Each may be the name of another student.
    pub(super) stray_texts: Vec<String>,
    /// Whether the links are this student's, even if the stray texts name other students.
    pub(super) owns_links: bool,
    /// Whether a comment holds a further link. It may be anyone's, so it is not in `links`.
    pub(super) has_link_in_comment: bool,
}

impl ClassListEntry {
    /// Whether the list gives a name, and not only an address or a number.
    pub(super) fn has_name(&self) -> bool {
        self.name != self.id && !self.name.contains('@') && self.name.contains(char::is_alphabetic)
    }

    /// Returns whether a link signed with the name `student` could belong to this entry's student.
    pub(super) fn matches_signed_name(&self, student: &str) -> bool {
        !self.has_name()
            || is_similar_name(student, &self.name)
            || is_similar_name(student, &self.entered_name)
    }

    /// Returns whether nothing shows that two entries belong to different students. With the same ID, a name may be
    /// shortened or missing.
    pub(super) fn may_be_same_student(&self, other: &Self) -> bool {
        if self.is_anonymous || other.is_anonymous || !self.id.eq_ignore_ascii_case(&other.id) {
            false
        } else if self.id.is_empty() {
            self.name == other.name
        } else {
            !self.has_name() || other.matches_signed_name(&self.name)
        }
    }

    /// Returns whether two entries have the same name and, unless they have both a name and an ID, the same details.
    pub(super) fn agrees_with(&self, other: &Self) -> bool {
        is_same_name(&self.name, &other.name)
            && (self.has_name() && !self.id.is_empty() || self.details == other.details)
    }

    /// Returns whether an entry with another name has the same ID, such as the teacher's email address.
    pub(super) fn shares_id_with_other_student(&self, other: &Self) -> bool {
        self.id.eq_ignore_ascii_case(&other.id) && !is_same_name(&self.name, &other.name)
    }
}

/// The error for a quotation mark that is never closed, which would merge later rows into one cell.
pub(super) struct UnclosedQuoteError {
    pub(super) line: usize,
}

#[derive(Clone)]
struct CsvRow {
    line: usize,
    cells: Vec<String>,
    has_unclosed_quote: bool,
}

/// A piece of text in a row that is not a link.
struct RowText {
    column: usize,
    /// The number of scenario links before it in the row.
    links_before: usize,
    text: String,
}

impl CsvRow {
    /// The first column with a link to a scenario.
    fn link_column(&self) -> Option<usize> {
        self.cells.iter().position(|cell| extract_links(cell).1.into_iter().any(is_scenario_link))
    }

    fn scenario_links(&self) -> impl Iterator<Item = &str> {
        self.cells.iter().flat_map(|cell| extract_links(cell).1).filter(|link| is_scenario_link(link))
    }

    /// Whether a row above the header has too many cells to be a title.
    fn may_be_student(&self) -> bool {
        self.cells.iter().filter(|cell| !cell.is_empty()).count() > 1
    }

    /// Returns the columns `start..end` as a new row, or `None` if they are blank or hold only times.
    fn slice_columns(&self, start: usize, end: usize) -> Option<Self> {
        let cells: Vec<String> = self.cells.iter().take(end).skip(start).cloned().collect();
        cells.iter().any(|cell| !cell.is_empty() && !is_time(cell)).then_some(Self { cells, ..*self })
    }

    /// Returns the texts around the row's links, except for punctuation, times and labels such as "goal 2".
    fn texts(&self) -> Vec<RowText> {
        let (mut texts, mut links_before) = (Vec::new(), 0);
        for (column, cell) in self.cells.iter().enumerate() {
            let mut rest = cell.as_str();
            for link in extract_links(cell).1.into_iter().map(Some).chain([None]) {
                let (text, after) = link.and_then(|link| rest.split_once(link)).unwrap_or((rest, ""));
                let text = collapse_whitespace(text.trim_matches(|letter: char| !letter.is_alphanumeric()));
                if !text.is_empty() && !is_time(&text) && !is_link_label(&text) {
                    texts.push(RowText { column, links_before, text });
                }
                links_before += usize::from(link.is_some_and(is_scenario_link));
                rest = after;
            }
        }
        texts
    }

    /// Returns whether the row has several cells and its first link starts a cell, which suggests that the
    /// separator is correct.
    fn has_link_at_cell_start(&self) -> bool {
        self.cells.len() > 1
            && self.link_column().is_some_and(|column| extract_links(&self.cells[column]).0.is_empty())
    }
}

/// Parses a class list, skipping headers, blank rows and comments that start with `# `. Returns the title above the
/// header, and the entries.
pub(super) fn parse_entries(text: &str) -> Result<(String, Vec<ClassListEntry>), UnclosedQuoteError> {
    let is_note = |line: &str| {
        line.starts_with("# ") || line.starts_with("```") || line.trim_matches('"').starts_with("sep=")
    };
    let text = text.replace('\u{feff}', "").replace("\r\n", "\n").replace('\r', "\n");
    let lines: Vec<&str> = text.lines().map(|line| if is_note(line) { "" } else { line }).collect();
    let text = join_wrapped_links(&lines.join("\n").replace("&amp;", "&"));
    let tables = SEPARATORS.iter().rev().map(|separator| parse_rows(&text, *separator));
    let separated = |rows: &Vec<CsvRow>| rows.iter().filter(|row| row.has_link_at_cell_start()).count();
    let heads = |rows: &Vec<CsvRow>| rows.first().map_or(0, |row| header_score(&row.cells, None));
    let rows = tables.max_by_key(|rows| (separated(rows), heads(rows))).unwrap_or_default();
    if let Some(row) = rows.iter().find(|row| row.has_unclosed_quote) {
        return Err(UnclosedQuoteError { line: row.line });
    }
    let above = rows.iter().take_while(|row| row.link_column().is_none());
    let link_column = rows.iter().find_map(CsvRow::link_column);
    let headings =
        above.enumerate().map(|(index, row)| (header_score(&row.cells, link_column), Reverse(index)));
    // Below another student, one keyword does not make a header: `Yan,link` is a student too.
    let is_header = |&(score, Reverse(index)): &(usize, Reverse<usize>)| {
        score > usize::from(rows[..index].iter().any(CsvRow::may_be_student))
    };
    let (above, heading, rows) = match headings.max().filter(is_header) {
        Some((_, Reverse(index))) => (&rows[..index], rows[index].cells.as_slice(), &rows[index + 1..]),
        None => (&[][..], &[][..], rows.as_slice()),
    };
    let (students, title): (Vec<_>, Vec<_>) = above.iter().cloned().partition(CsvRow::may_be_student);
    let mut entries = parse_single_list(&[], &students);
    entries.extend(match side_by_side_list_starts(heading, |column| has_links(rows, column)) {
        Some(starts) => parse_side_by_side_lists(heading, rows, &starts),
        None => parse_single_list(heading, rows),
    });
    let title: Vec<String> = title.iter().map(|row| collapse_whitespace(&row.cells.join(" "))).collect();
    Ok((title.join(" / "), entries))
}

fn has_links(rows: &[CsvRow], column: usize) -> bool {
    rows.iter()
        .filter_map(|row| row.cells.get(column))
        .any(|cell| extract_links(cell).1.into_iter().any(is_scenario_link))
}

fn is_link_label(text: &str) -> bool {
    // On its own, "My" is a name.
    let text = ["my ", "My ", "我的"].iter().find_map(|my| text.strip_prefix(my)).unwrap_or(text);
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
    let mut columns: Vec<ClassListColumn> =
        heading.iter().map(|head| ClassListColumn::from_header(head)).collect();
    let headed = columns.iter().position(|column| *column == ClassListColumn::Link);
    let link_column = headed
        .or_else(|| rows.iter().filter_map(CsvRow::link_column).find(|column| !is_comment(heading, *column)));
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
    link_columns.retain(|column| !is_comment(heading, *column));
    // "Link 2" next to "Link 1" is a column for links, as is an empty "Their link", but "Submission time" is not.
    let link_stems: BTreeSet<_> = link_columns
        .iter()
        .filter_map(|column| heading.get(*column))
        .map(|head| normalise_header(head))
        .collect();
    link_columns.extend((0..columns.len()).filter(|column| {
        let is_empty = rows.iter().all(|row| row.cells.get(*column).is_none_or(String::is_empty));
        columns[*column] == ClassListColumn::Link
            && (is_empty || link_stems.contains(&normalise_header(&heading[*column])))
    }));
    // Microsoft Forms exports the name of the signed-in account after two timestamps and the email address.
    let form = [ClassListColumn::Time, ClassListColumn::Time, ClassListColumn::Email, ClassListColumn::Name];
    let account_column =
        columns.windows(form.len()).position(|columns| columns == form).map(|index| index + form.len() - 1);
    mark_partner_columns(&mut columns, heading, &link_columns, account_column);
    let table = ClassListLayout {
        heading,
        columns,
        id_column_with_one_zero,
        link_column,
        link_columns,
        account_column,
    };
    rows.iter().filter(|row| row.cells != heading).map(|row| table.parse_entry(row)).collect()
}

/// Whether a column holds comments. An unquoted comment in the last column may continue beyond the header.
fn is_comment(heading: &[String], column: usize) -> bool {
    heading.get(column).or(heading.last()).is_some_and(|head| is_only_for_comments(head))
}

/// Marks the columns that belong to a second student: a repeated name column, and any column that links separate from
/// an earlier one with the same meaning.
fn mark_partner_columns(
    columns: &mut [ClassListColumn],
    heading: &[String],
    link_columns: &BTreeSet<usize>,
    account_column: Option<usize>,
) {
    use ClassListColumn::{Comment, Link, Name, Partner, Time};
    let stems: Vec<String> = heading.iter().map(|head| normalise_header(head)).collect();
    for index in (0..columns.len()).rev().filter(|index| !link_columns.contains(index)) {
        let is_repeated = |earlier: usize| {
            let is_apart = link_columns.range(earlier..index).next().is_some();
            match (columns[earlier], columns[index]) {
                (_, Comment | Link | Time) => false,
                (Name, Name) => is_apart || stems[earlier] == stems[index],
                _ => is_apart && stems[earlier] == stems[index],
            }
        };
        if (0..index).filter(|earlier| Some(*earlier) != account_column).any(is_repeated) {
            columns[index] = Partner;
        }
    }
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

struct ClassListLayout<'a> {
    heading: &'a [String],
    /// The kind of each column. Empty if the list has no header.
    columns: Vec<ClassListColumn>,
    /// The index of a student ID column that is zero in exactly one row. A zero means "no ID", but a unique zero
    /// can still serve as the name of a row that has no other.
    id_column_with_one_zero: Option<usize>,
    /// The column that usually holds the link.
    link_column: Option<usize>,
    /// The columns that have a link in any row, or a heading for links.
    link_columns: BTreeSet<usize>,
    /// The column with the name of the signed-in account.
    account_column: Option<usize>,
}

impl ClassListLayout<'_> {
    fn parse_entry(&self, whole_row: &CsvRow) -> ClassListEntry {
        let usual = self.link_column.filter(|column| *column > 0 || !self.columns.is_empty());
        let link_column = |row: &CsvRow| row.link_column().or(usual).unwrap_or((row.cells.len() - 1).max(1));
        // An unquoted name that contains a comma shifts the following cells to the right.
        let is_moved =
            whole_row.cells.len() > self.columns.len() && Some(link_column(whole_row)) > self.link_column;
        let row = &self.without_comment_links(whole_row, is_moved);
        let mut links: Vec<String> = row.scenario_links().map(str::to_owned).collect();
        let has_link_in_comment = whole_row.scenario_links().any(|link| !links.iter().any(|own| own == link));
        let column = link_column(row);
        if links.is_empty() {
            links.extend(
                row.cells.get(column).filter(|cell| !cell.is_empty()).map(|cell| collapse_whitespace(cell)),
            );
        }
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
        let account_name = self.account_column.and_then(|column| row.cells.get(column));
        let account_name = account_name.map(|cell| text_before_link(cell)).unwrap_or_default();
        let names = [account_name, entered_name.clone(), id.clone()];
        let name = names.into_iter().find(|name| !name.is_empty());
        let zero = self
            .id_column_with_one_zero
            .and_then(|column| row.cells.get(column))
            .filter(|cell| is_zero(cell));
        let name = name.or_else(|| zero.cloned());
        let guessed = if name.is_none() { name_next_to_link(&cells, column) } else { Vec::new() };
        let name = name.or_else(|| (!guessed.is_empty()).then(|| guessed.join(", ")));
        let (is_anonymous, name) = (name.is_none(), name.unwrap_or_else(|| row.line.to_string()));
        let own: Vec<String> =
            under(ClassListColumn::Name).chain([entered_name.clone(), id.clone()]).collect();
        let mut strays = self.stray_texts(row, is_moved, &own, &guessed);
        // Text in place of a link is reported as an invalid link.
        strays.retain(|stray| stray.column != column || row.link_column().is_some());
        let follows_the_only_link = |stray: &RowText| stray.links_before == 1 && links.len() == 1;
        ClassListEntry {
            line_number: row.line,
            name,
            is_anonymous,
            entered_name,
            id,
            details: under(ClassListColumn::Other).filter(|text| is_name_like(text)).collect(),
            owns_links: strays.iter().all(follows_the_only_link),
            stray_texts: strays.into_iter().map(|stray| stray.text).collect(),
            links,
            has_link_in_comment,
        }
    }

    /// Returns a copy of a row in which the comments that contain links are blank.
    fn without_comment_links(&self, whole_row: &CsvRow, is_moved: bool) -> CsvRow {
        let shift = whole_row.link_column().zip(self.link_column).filter(|_| is_moved);
        let shift = shift.map_or(0, |(found, usual)| found - usual);
        let mut row = whole_row.clone();
        for (column, cell) in row.cells.iter_mut().skip(shift).enumerate() {
            if is_comment(self.heading, column) && !extract_links(cell).1.is_empty() {
                cell.clear();
            }
        }
        row
    }

    /// Returns the texts in a row that may name another student, whether or not that student has a link. `own` holds
    /// the student's name and ID according to the header, and `guessed` the parts of a name that was guessed instead.
    fn stray_texts(&self, row: &CsvRow, is_moved: bool, own: &[String], guessed: &[String]) -> Vec<RowText> {
        let link_count = row.scenario_links().count();
        // `Doe,Jo,LINK` is one student, but `Ann,,Bo,LINK` and `Ann,Bo,LINK,LINK` may be two.
        let mut before_link = row.cells.iter().take(row.link_column().unwrap_or(0)).skip(1);
        let may_be_two = link_count > 1 || before_link.any(|cell| !cell.contains(char::is_alphanumeric));
        let first_name = guessed.iter().find(|part| is_name_like(part));
        let is_stray = |RowText { column, links_before, text }: &RowText| {
            let is_headed = !is_moved && self.heading.get(*column).is_some_and(|head| !head.is_empty());
            let kind = is_headed.then(|| self.columns[*column]);
            let is_between_links = (1..link_count).contains(links_before)
                || !is_moved
                    && !self.link_columns.contains(column)
                    && self.link_columns.first() < Some(column)
                    && Some(column) < self.link_columns.last();
            let is_in_name = guessed.iter().any(|part| {
                is_same_name(part, text) && (!may_be_two || !is_name_like(part) || Some(part) == first_name)
            });
            let is_own = own.iter().any(|own| is_same_name(own, text)) || is_in_name && !is_between_links;
            !is_own
                && match kind {
                    Some(ClassListColumn::Comment | ClassListColumn::Time) => false,
                    Some(kind) => {
                        let may_own_a_link = link_count > 1
                            && !self.link_columns.contains(column)
                            && is_unexplained(&self.heading[*column])
                            && is_name_like(text)
                            && text.split(' ').count() <= NAME_WORDS_MAX;
                        !is_placeholder(text)
                            && (is_between_links || may_own_a_link || kind == ClassListColumn::Partner)
                    }
                    // A number before the links only counts the rows.
                    None => text.contains(char::is_alphabetic) || Some(*column) > self.link_column,
                }
        };
        let mut strays: Vec<RowText> = row.texts().into_iter().filter(is_stray).collect();
        // Only the header may say whose link it is: a partner's, or in a row such as `Link,LINK,LINK`, anyone's.
        let is_transposed = own.first().is_some_and(|name| is_link_label(name));
        let partner_link = self.link_columns.iter().skip(1).find(|column| {
            self.columns.get(**column).is_some_and(|kind| is_transposed || *kind == ClassListColumn::Partner)
                && has_links(std::slice::from_ref(row), **column)
        });
        if let Some(&column) = partner_link.filter(|_| strays.is_empty()) {
            strays.push(RowText { column, links_before: 0, text: self.heading[column].clone() });
        }
        strays
    }
}

/// Guesses the parts of the student's name when no header identifies it. Uses the texts before the link or, failing
/// that, the first cell after it.
fn name_next_to_link(cells: &[String], column: usize) -> Vec<String> {
    let is_name = |cell: &String| !cell.is_empty() && !is_time(cell);
    let mut parts: Vec<String> =
        cells.iter().take(column).map(|cell| text_before_link(cell)).filter(is_name).collect();
    // The text before the link continues the name in `Doe, Jo LINK`, but not in `Ann,my answer: LINK`.
    if let Some((text, links)) = cells.get(column).map(|cell| extract_links(cell))
        && !links.is_empty()
        && (parts.is_empty() || !text.contains([':', '：']))
    {
        parts.extend(Some(text_before_link(&cells[column])).filter(is_name));
    }
    if parts.is_empty() {
        parts.extend(cells.iter().skip(column + 1).map(|cell| text_before_link(cell)).find(is_name));
    }
    parts
}

fn is_name_like(text: &str) -> bool {
    text.contains(char::is_alphabetic) && !text.contains('@') && !is_time(text) && !is_link_label(text)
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
