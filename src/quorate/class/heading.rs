//! Detects the header row of a class list, and classifies its columns.

/// The kind of data in a column of a class list.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ClassListColumn {
    Link,
    /// A name, or a part of one.
    Name,
    Email,
    /// A student's number or account.
    StudentId,
    /// A column headed just "ID" or "number". It identifies the student in a roster, but only numbers the responses
    /// in a form export.
    AmbiguousId,
    Time,
    /// A second student's name, ID or link.
    Partner,
    /// Free text.
    Comment,
    Other,
}

/// The header keywords that identify each kind of column, in order of precedence. Chinese keywords also match
/// within a longer word.
const HEADER_KEYWORDS: [(ClassListColumn, &str); 10] = [
    (ClassListColumn::Partner, "partner partners teammate teammates members 搭档 队友 同伴 组员 成员"),
    (ClassListColumn::Email, "email mail courriel correo 邮箱 邮件"),
    (ClassListColumn::Link, "link links url address answer submission lien enlace 链接 地址 网址"),
    (ClassListColumn::Time, "time timestamp date zeitstempel horodateur 时间 日期"),
    (
        ClassListColumn::Comment,
        "comment comments note notes remark remarks feedback explanation explain 备注 说明 留言",
    ),
    (ClassListColumn::Other, CONTEXT_KEYWORDS),
    (ClassListColumn::StudentId, "username userid studentid login account matrikelnummer 学号 账号"),
    (ClassListColumn::AmbiguousId, "id number no"),
    (
        ClassListColumn::Name,
        "name names fullname studentname surname firstname lastname vorname nachname nom prénom nombre apellido 姓名 名字",
    ),
    (ClassListColumn::Name, "student students pupil participant 学生"),
];

/// Keywords for what a submission belongs to.
const CONTEXT_KEYWORDS: &str = "file group team course class lesson assignment teacher 班级 课程";

/// Keywords for the other columns of forms and learning platforms that hold words, but no names.
const DETAIL_KEYWORDS: &str = "identifier status state grade marker duration started completed institution \
                               department how why 标识 状态 成绩 评分 院系 专业 来源";

/// Keywords which show that a name or ID column does not refer to a student, as in “Quiz name”.
const NON_STUDENT_KEYWORDS: &str =
    "quiz test exam exercise homework task activity form survey section 测验 考试 作业 问卷";

/// Whether a heading contains one of these space-separated words.
fn contains_keyword(header: &str, words: &str) -> bool {
    let header = header.to_lowercase();
    words.split(' ').any(|word| {
        header.split(|letter: char| !letter.is_alphabetic()).any(|own| own == word)
            || word.starts_with(|first| first >= '\u{2e80}') && header.contains(word)
    })
}

impl ClassListColumn {
    /// Returns whether the column's values can distinguish students.
    pub(super) const fn is_identifier(self) -> bool {
        matches!(self, Self::StudentId | Self::AmbiguousId | Self::Email)
    }

    pub(super) fn from_header(header: &str) -> Self {
        let has = |words: &str| contains_keyword(header, words);
        let stem = normalise_header(header);
        let mut attributes = NON_STUDENT_KEYWORDS.split(' ').filter_map(|thing| stem.strip_prefix(thing));
        if attributes.any(|attribute| ["name", "id", "名字"].contains(&attribute)) {
            return Self::Other;
        }
        match HEADER_KEYWORDS.iter().find(|(_, words)| has(words)).map(|(column, _)| *column) {
            Some(Self::AmbiguousId) if has("student") => Self::StudentId,
            Some(Self::AmbiguousId | Self::Comment) if has("name 姓名") => Self::Name,
            Some(Self::Link) if has("explain explanation comment comments") => Self::Comment,
            column => column.unwrap_or(Self::Other),
        }
    }
}

/// Whether a header gives no hint of what its column holds.
pub(super) fn is_unexplained(header: &str) -> bool {
    ClassListColumn::from_header(header) == ClassListColumn::Other
        && !contains_keyword(header, &[CONTEXT_KEYWORDS, DETAIL_KEYWORDS, NON_STUDENT_KEYWORDS].join(" "))
}

/// Whether a column is for comments alone, unlike “Paste your link and explain it”.
pub(super) fn is_only_for_comments(header: &str) -> bool {
    ClassListColumn::from_header(header) == ClassListColumn::Comment
        && !contains_keyword(header, "link links url 链接")
}

/// Lowercases a header and removes its numbering, so that “Name 1” and “name B” compare equal.
pub(super) fn normalise_header(header: &str) -> String {
    header
        .to_lowercase()
        .split(|letter: char| !letter.is_alphabetic())
        .filter(|word| word.len() > 1)
        .collect()
}

/// If a table has several class lists side by side, returns the first column of each. Every list has a group of
/// student columns, which starts with the same header, and a group of link columns.
pub(super) fn side_by_side_list_starts(
    heading: &[String],
    has_links: impl Fn(usize) -> bool,
) -> Option<Vec<usize>> {
    let columns = heading.iter().map(|header| ClassListColumn::from_header(header)).enumerate().filter_map(
        |(index, column)| {
            let is_link = column == ClassListColumn::Link || has_links(index);
            (is_link || column == ClassListColumn::Name || column.is_identifier()).then_some((index, is_link))
        },
    );
    let mut groups: Vec<(usize, bool)> = columns.collect();
    groups.dedup_by_key(|(_, is_link)| *is_link);
    let mut students =
        groups.iter().filter(|(_, is_link)| !is_link).map(|(index, _)| normalise_header(&heading[*index]));
    let first = students.next()?;
    (groups.len() > 2 && groups.len().is_multiple_of(2) && students.all(|other| other == first))
        .then(|| groups.iter().step_by(2).map(|(index, _)| *index).collect())
}

/// Counts the cells of a row that are recognised headers. Returns 0 if the row could be a student's, such as
/// `Ann,I have lost my link` or `Ann,sent by email`. `link_column` is the column of the list's first link.
pub(super) fn header_score(cells: &[String], link_column: Option<usize>) -> usize {
    use ClassListColumn::{AmbiguousId, Comment, Email, Link, Name, Other, Partner, StudentId, Time};
    let indicates_header = |(column, cell): (usize, &String)| match ClassListColumn::from_header(cell) {
        Name | Email | StudentId => !cell.contains('@') && (column == 0 || Some(column) != link_column),
        Link | Time => cell.split_whitespace().count() == 1,
        AmbiguousId | Partner | Comment | Other => false,
    };
    let known =
        cells.iter().filter(|cell| !matches!(ClassListColumn::from_header(cell), Comment | Other)).count();
    let is_personal = cells.iter().any(|cell| cell.contains('@') && !cell.contains(' '))
        || link_column.and_then(|column| cells.get(column)).is_some_and(String::is_empty);
    if cells.iter().enumerate().any(indicates_header) && !is_personal { known } else { 0 }
}
