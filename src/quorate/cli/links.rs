//! `quorate verify LESSON --links FILE`: reports which goals of a lesson each member of a class has reached.

use super::{BAD_INPUT, Failure, complain, source, table};
use crate::model::{Lang, said};
use crate::scenario::{Scenario, from_link, graded};
use std::fs;
use std::io::Write;
use std::mem;
use std::path::Path;

/// Possible headings of the column with the links, to recognise a table's first line.
const HEADERS: [&str; 7] = ["link", "links", "url", "address", "链接", "地址", "网址"];

/// Prints a line per person with the goals that any of their links reaches. A line of the file is a link, or
/// a name and a link separated by a comma, a tab or a space; a line that begins with `# ` is a comment. A
/// person without a link that can be graded gets no marks instead of bad ones.
pub(crate) fn grade(
    lesson: &str,
    file: &Path,
    csv: bool,
    lang: Lang,
    out: &mut impl Write,
) -> Result<u8, Failure> {
    let word = lesson;
    let (lesson, _) = source::scenario(word, lang)?;
    let all = lesson.goals().count();
    if all == 0 {
        return Err(Failure::Input(said!(lang, "{word}: this scenario has no goals to grade.", word)));
    }
    if let Some(refusal) = lesson.invalid_solution() {
        // Grading needs only the fields of a solution, so it goes on.
        complain(&Failure::Input(format!("{word}: {}", refusal.sentence(lang))));
    }
    let name = file.display().to_string();
    let bytes = fs::read(file).map_err(|error| Failure::Input(format!("{name}: {error}.")))?;
    let text = source::text_of(&name, bytes, lang)?;
    let lines = text.lines().zip(1_u32..);
    let mut class: Vec<(String, Option<Vec<bool>>)> = Vec::new();
    let mut code = 0;
    let is_note = |line: &str| line.trim().is_empty() || line.starts_with("# ");
    for (line, number) in lines.filter(|(line, _)| !is_note(line)) {
        let mut fields = fields(&parted(line));
        let link = fields.pop().unwrap_or_default();
        if class.is_empty() && HEADERS.contains(&link.to_lowercase().as_str()) {
            continue;
        }
        let who = if fields.is_empty() { number.to_string() } else { fields.join(", ") };
        let answer = copy(&link, lang).and_then(|copy| answers(&lesson, copy, lang));
        let goals = answer.map(|copy| graded(&lesson, &copy)).map_err(|why| {
            complain(&Failure::Input(format!("{name}:{number}: {who}: {why}")));
            code = BAD_INPUT;
        });
        let place = class.iter().position(|(known, _)| *known == who).unwrap_or_else(|| {
            class.push((who, None));
            class.len() - 1
        });
        if let Ok(goals) = goals {
            let reached = class[place].1.get_or_insert_with(|| vec![false; all]);
            reached.iter_mut().zip(goals).for_each(|(one, other)| *one |= other);
        }
    }
    for (who, goals) in class {
        let mark = |yes: &'static str, no: &'static str, none: &'static str| match &goals {
            Some(goals) => goals.iter().map(|ok| if *ok { yes } else { no }).collect(),
            None => vec![none; all],
        };
        if csv {
            writeln!(out, "{},{}", table::quoted(&who), mark("1", "0", "").join(","))?;
        } else {
            writeln!(out, "{} {who}", mark("✓", "·", "?").concat())?;
        }
    }
    Ok(code)
}

/// The scenario of a link, or the reason why it has none.
fn copy(link: &str, lang: Lang) -> Result<Scenario, String> {
    match from_link(link.split_once('#').map_or(link, |(_, fragment)| fragment)) {
        Ok(Some((copy, _))) => Ok(copy),
        Ok(None) => Err(said!(lang, "“{link}” is not a link to a scenario.", link)),
        Err(refusal) => Err(refusal.sentence(lang)),
    }
}

/// Puts a comma between name and link, whatever separated them.
fn parted(line: &str) -> String {
    let link = line.find("http").or_else(|| line.find('#')).unwrap_or(0);
    let (who, link) = line.split_at(link);
    match who.trim_end() {
        "" => line.to_owned(),
        name if name.ends_with([',', '"']) => line.to_owned(),
        name => format!("{name},{link}"),
    }
}

/// A copy that can be graded for at least one goal, or the reason why not: it changes a field that all goals
/// keep fixed.
fn answers(lesson: &Scenario, copy: Scenario, lang: Lang) -> Result<Scenario, String> {
    if copy.entry != lesson.entry {
        let (one, other) = (lesson.spec().name.get(lang), copy.spec().name.get(lang));
        return Err(said!(lang, "this is a run of {other}, but the lesson is about {one}.", other, one));
    }
    let fixed: Option<Vec<&str>> = lesson.goals().map(|(_, goal)| lesson.fixed(goal, &copy)).collect();
    match fixed.and_then(|fields| fields.first().copied()) {
        None => Ok(copy),
        Some(field) => {
            Err(said!(lang, "this does not answer any goal of the lesson: its `{field}` was changed.", field))
        }
    }
}

/// The fields of a line in a CSV table, `"Doe, ""Jo""",link`. Within quotes, commas are allowed and quotes
/// are doubled.
fn fields(line: &str) -> Vec<String> {
    let (mut fields, mut field, mut quoted) = (Vec::new(), String::new(), false);
    let mut letters = line.chars().peekable();
    while let Some(letter) = letters.next() {
        match letter {
            '"' if quoted && letters.next_if_eq(&'"').is_some() => field.push('"'),
            '"' => quoted = !quoted,
            ',' if !quoted => fields.push(mem::take(&mut field)),
            letter => field.push(letter),
        }
    }
    fields.push(field);
    fields.iter().map(|field| field.trim().to_owned()).collect()
}
