//! Reads the output of `patronictl list` and `patronictl topology` in each of their formats.

use super::yaml;
use crate::scenario::{InputError, words};
use crate::survive::input::lists::report_replaced_list;
use crate::survive::input::settings::redacted_line_error;
use crate::survive::input::source::{InputLine, non_blank_lines};
use crate::survive::input::{ImportReport, json};
use serde_json::Value;

const COLUMN_SEPARATORS: [char; 2] = ['|', '│'];

/// One member in the output of `patronictl list`.
pub(super) struct PatronictlRow<'a> {
    pub line: InputLine<'a>,
    /// The column names and values. `Tags` and `Lag` can occur more than once.
    pub cells: Vec<(String, String)>,
}

impl PatronictlRow<'_> {
    pub(crate) fn get(&self, column: &str) -> &str {
        self.cells.iter().find(|(name, _)| name == column).map_or("", |(_, value)| value)
    }

    pub(crate) fn name(&self) -> &str {
        self.get("Member").trim_start_matches(['+', ' '])
    }

    pub(crate) fn tag(&self, name: &str) -> Option<&str> {
        let cells = self.cells.iter().filter(|(column, _)| column == "Tags");
        cells
            .flat_map(|(_, cell)| yaml::parse_flow_mapping(cell))
            .find(|(key, _)| *key == name)
            .map(|(_, value)| value)
    }

    /// The smaller of the receive lag and the replay lag, which is the one that counts in a failover.
    pub(crate) fn lag_mb(&self) -> Option<u32> {
        let cells = self.cells.iter().filter(|(column, _)| column.contains("Lag"));
        cells.filter_map(|(_, cell)| cell.trim_end_matches(".0").parse().ok()).min()
    }
}

pub(super) struct PatronictlList<'a> {
    pub first_line: InputLine<'a>,
    /// The cluster name above the table.
    title: &'a str,
    pub rows: Vec<PatronictlRow<'a>>,
    /// Whether the cluster is in maintenance mode. Only the table format shows this.
    pub is_paused: Option<bool>,
}

impl PatronictlList<'_> {
    fn cluster_name(&self) -> Option<&str> {
        [self.rows.first()?.get("Cluster"), self.title].into_iter().find(|name| !name.is_empty())
    }
}

/// Splits a line into cells at vertical bars or tabs, and collapses the whitespace in each cell.
fn split_cells(text: &str) -> Vec<String> {
    let separators: &[char] = if text.contains(COLUMN_SEPARATORS) { &COLUMN_SEPARATORS } else { &['\t'] };
    text.strip_prefix(COLUMN_SEPARATORS)
        .unwrap_or(text)
        .split_terminator(separators)
        .map(collapse_whitespace)
        .collect()
}

fn collapse_whitespace(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn is_header(text: &str) -> bool {
    ["Member", "Role", "State"]
        .iter()
        .all(|name| text.contains(name) && split_cells(text).iter().any(|cell| cell == name))
}

/// Whether a text contains a member list.
pub(super) fn has_member_list(text: &str) -> bool {
    [["\"Member\":", "\"Role\":"], ["- Cluster: ", " Member: "]]
        .iter()
        .any(|signs| signs.iter().all(|sign| text.contains(sign)))
        || non_blank_lines(text).any(|line| is_header(line.text))
}

/// Parses the last `patronictl list` output in the text. Also returns a copy of the text in which all member lists
/// are blanked out.
pub(super) fn parse_last_list<'a>(
    text: &'a str,
    report: &mut ImportReport,
) -> Result<(Option<PatronictlList<'a>>, String), InputError> {
    let (all, mut rest): (Vec<_>, Vec<_>) = (non_blank_lines(text).collect(), text.lines().collect());
    let (mut lists, mut index): (Vec<PatronictlList<'a>>, _) = (Vec::new(), 0);
    while let Some(&first_line) = all.get(index) {
        let above = all[index.saturating_sub(1)].text.split_once("luster: ");
        let title = above.and_then(|(_, rest)| rest.split_whitespace().next()).unwrap_or_default();
        let (mut list, tail) =
            (PatronictlList { first_line, title, rows: Vec::new(), is_paused: None }, &all[index..]);
        let has_member = |count| tail.iter().take(count).any(|line| line.text.contains("\"Member\":"));
        let words = collapse_whitespace(first_line.text);
        let used = if is_header(first_line.text) {
            list.read_table(tail)?
        } else if first_line.text.starts_with("[{") && has_member(1)
            || first_line.text == "[" && has_member(6)
        {
            list.read_json(tail)?
        } else if words.starts_with("- Cluster: ") {
            list.read_yaml(tail, &rest)
        } else if let Some(last) = lists.last_mut().filter(|_| words.starts_with("Maintenance mode: on")) {
            last.is_paused = Some(true);
            vec![first_line]
        } else {
            Vec::from_iter(
                (words.starts_with(['+', '┌']) && words.contains("luster: ")).then_some(first_line),
            )
        };
        for line in &used {
            report.mark_handled(*line);
            rest[line.number - 1] = "";
        }
        index +=
            tail.iter().take_while(|line| line.number <= used.last().unwrap_or(&first_line).number).count();
        lists.extend((is_header(first_line.text) || !list.rows.is_empty()).then_some(list));
    }
    if let Some((last, earlier)) = lists.split_last() {
        let differs = |list: &&PatronictlList<'_>| {
            list.is_paused != last.is_paused
                || list.rows.iter().map(|row| &row.cells).ne(last.rows.iter().map(|row| &row.cells))
        };
        if let Some(other) = earlier.iter().find(differs) {
            report_replaced_list(last.first_line.number, other.first_line.number, report);
        }
        // The rest of the input could describe either cluster.
        for other in earlier
            .iter()
            .filter(|list| list.cluster_name().zip(last.cluster_name()).is_some_and(|(a, b)| a != b))
        {
            report.mark_unread_config(other.first_line);
        }
    }
    Ok((lists.pop(), rest.join("\n")))
}

/// Parsers for the output formats. Each starts at the first of the given lines, and returns the lines that it consumed.
impl<'a> PatronictlList<'a> {
    fn read_table(&mut self, lines: &[InputLine<'a>]) -> Result<Vec<InputLine<'a>>, InputError> {
        let (columns, has_bars, mut used) = (
            split_cells(self.first_line.text),
            self.first_line.text.contains(COLUMN_SEPARATORS),
            vec![self.first_line],
        );
        self.is_paused = has_bars.then_some(false);
        for &line in &lines[1..] {
            let row = split_cells(line.text);
            let is_row = row.len() > 2 && line.text.contains(COLUMN_SEPARATORS) == has_bars
                || has_bars && line.text.starts_with(COLUMN_SEPARATORS);
            let is_other_table = is_header(line.text) || row.iter().any(|cell| cell == "ID");
            let is_other_text = yaml::split_key_value(line.text).is_some()
                || line.text.contains("mode:")
                || line.text.starts_with(['[', '{']);
            if is_other_table
                || is_other_text
                || line.is_prompt() && !line.text.starts_with(COLUMN_SEPARATORS)
                || !is_row && line.text.contains([':', ','])
            {
                break;
            } else if !is_row || line.text.starts_with('#') || !line.text.contains(char::is_alphanumeric) {
                continue;
            } else if row.len() > columns.len() || has_bars && row.len() < columns.len() {
                return Err(redacted_line_error(line, words!("a complete row of the table")));
            }
            let row = PatronictlRow { line, cells: columns.iter().cloned().zip(row).collect() };
            match self.rows.last_mut() {
                // Each further tag has its own row.
                Some(last) if row.name().is_empty() && row.get("Role").is_empty() => {
                    last.cells.extend(row.cells)
                }
                Some(_) | None => self.rows.push(row),
            }
            used.push(line);
        }
        Ok(used)
    }

    fn read_json(&mut self, lines: &[InputLine<'a>]) -> Result<Vec<InputLine<'a>>, InputError> {
        let used = lines
            .split_inclusive(|line| line.text.ends_with("}]") || line.text == "]")
            .next()
            .unwrap_or(lines);
        let text: String = used.iter().map(|line| line.text).collect();
        let members = json::parse(&text, 0).map_err(|_| {
            redacted_line_error(self.first_line, words!("the start of a complete JSON member list"))
        })?;
        let cell = |(name, value): (&String, &Value)| {
            (name.clone(), value.as_str().map_or_else(|| value.to_string(), str::to_owned))
        };
        for member in json::array_items(&members) {
            self.rows.push(PatronictlRow {
                line: self.first_line,
                cells: member.as_object().into_iter().flatten().map(cell).collect(),
            });
        }
        Ok(used.to_vec())
    }

    fn read_yaml(&mut self, lines: &[InputLine<'a>], untrimmed: &[&str]) -> Vec<InputLine<'a>> {
        let indent = |line: InputLine<'_>| untrimmed[line.number - 1].find(|c: char| !c.is_whitespace());
        let (mut used, outer) = (Vec::new(), indent(self.first_line));
        for &line in lines {
            if let Some(name) = line.text.strip_prefix("- Cluster:") {
                self.rows.push(PatronictlRow {
                    line,
                    cells: vec![("Cluster".into(), yaml::unquoted(name.trim()).into())],
                });
            } else if let Some(row) = self.rows.last_mut().filter(|_| indent(line) > outer) {
                let column = line.text.split_once(':').filter(|_| line.text.starts_with(char::is_uppercase));
                let (name, value) = column.unwrap_or(("Tags", line.text));
                row.cells.push((name.into(), yaml::unquoted(value.trim()).into()));
            } else {
                break;
            }
            used.push(line);
        }
        used
    }
}
