//! Detects the header row of a class list, and classifies its columns.

/// The kind of data in a column of a class list.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Column {
    Link,
    /// A name, or a part of one.
    Name,
    Mail,
    /// A student's number or account.
    Id,
    /// A column headed just "ID" or "number". It identifies the student in a roster, but only numbers the responses
    /// in a form export.
    Number,
    Time,
    Other,
}

/// The header keywords that identify each kind of column, in order of precedence. Chinese keywords also match
/// within a longer word.
const WORDS: [(Column, &str); 8] = [
    (Column::Mail, "email mail courriel correo 邮箱 邮件"),
    (Column::Link, "link links url address answer submission lien enlace 链接 地址 网址"),
    (Column::Time, "time timestamp date zeitstempel horodateur 时间 日期"),
    (Column::Other, "file group team course class lesson assignment teacher comment comments 班级 课程"),
    (Column::Id, "username userid studentid login account matrikelnummer 学号 账号"),
    (Column::Number, "id number no"),
    (
        Column::Name,
        "name names fullname studentname surname firstname lastname vorname nachname nom prénom nombre apellido 姓名 名字",
    ),
    (Column::Name, "student students pupil participant 学生"),
];

/// Keywords which show that a name or ID column does not refer to a student, as in “Quiz name”.
const THINGS: &str = "quiz test exam exercise homework task activity form survey section 测验 考试 作业 问卷";

/// Header keywords for a column that holds a second student.
const PARTNERS: &str = "partner partners teammate teammates 搭档 队友 同伴 组员";

/// Header keywords for a free-text column.
const COMMENTS: &str =
    "comment comments note notes remark remarks feedback explanation explain 备注 说明 留言";

/// Whether a heading contains one of these space-separated words.
fn mentions(head: &str, words: &str) -> bool {
    let head = head.to_lowercase();
    words.split(' ').any(|word| {
        head.split(|letter: char| !letter.is_alphabetic()).any(|own| own == word)
            || word.starts_with(|first| first >= '\u{2e80}') && head.contains(word)
    })
}

/// Whether a column identifies the student's partner.
pub(super) fn is_partner(head: &str) -> bool {
    mentions(head, PARTNERS) && Column::of(head) != Column::Link
}

/// Whether a column holds comments or times, and therefore no names.
pub(super) fn is_annotation(head: &str) -> bool {
    mentions(head, COMMENTS) || Column::of(head) == Column::Time
}

impl Column {
    /// Returns whether the column's values can distinguish students.
    pub(super) const fn identifies(self) -> bool {
        matches!(self, Self::Id | Self::Number | Self::Mail)
    }

    pub(super) fn of(head: &str) -> Self {
        let has = |words: &str| mentions(head, words);
        let stem = stem(head);
        let mut attributes = THINGS.split(' ').filter_map(|thing| stem.strip_prefix(thing));
        if attributes.any(|attribute| ["name", "id", "名字"].contains(&attribute)) {
            return Self::Other;
        }
        match WORDS.iter().find(|(_, words)| has(words)).map(|(column, _)| *column) {
            Some(Self::Number) if has("student") => Self::Id,
            Some(Self::Number) if has("name") => Self::Name,
            column => column.unwrap_or(Self::Other),
        }
    }
}

/// Lowercases a header and removes its numbering, so that “Name 1” and “name B” compare equal.
pub(super) fn stem(head: &str) -> String {
    head.to_lowercase().split(|letter: char| !letter.is_alphabetic()).filter(|word| word.len() > 1).collect()
}

/// If a table has several class lists side by side, returns the first column of each. Every list has a group of
/// student columns, which starts with the same header, and a group of link columns.
pub(super) fn list_starts(heading: &[String], has_links: impl Fn(usize) -> bool) -> Option<Vec<usize>> {
    let columns = heading.iter().map(|head| Column::of(head)).enumerate().filter_map(|(place, column)| {
        let is_link = column == Column::Link || has_links(place);
        (is_link || column == Column::Name || column.identifies()).then_some((place, is_link))
    });
    let mut groups: Vec<(usize, bool)> = columns.collect();
    groups.dedup_by_key(|(_, is_link)| *is_link);
    let mut students = groups.iter().filter(|(_, is_link)| !is_link).map(|(place, _)| stem(&heading[*place]));
    let first = students.next()?;
    (groups.len() > 2 && groups.len().is_multiple_of(2) && students.all(|other| other == first))
        .then(|| groups.iter().step_by(2).map(|(place, _)| *place).collect())
}

/// Counts the cells of a row that are recognised headers. Returns 0 if the row could be a student's, such as
/// `Ann,I have lost my link`.
pub(super) fn likeness(cells: &[String]) -> usize {
    let is_telling = |cell: &String| match Column::of(cell) {
        Column::Name | Column::Mail | Column::Id => !cell.contains('@'),
        Column::Link | Column::Time => cell.split_whitespace().count() == 1,
        Column::Number | Column::Other => false,
    };
    let known = cells.iter().filter(|cell| Column::of(cell) != Column::Other).count();
    let is_personal = cells.iter().any(|cell| cell.contains('@') && !cell.contains(' '));
    if cells.iter().any(is_telling) && !is_personal { known } else { 0 }
}
