//! Parses the output of `kafka-topics --describe`.
//!
//! The `Elr` columns are not needed. They are filled only while the ISR is below its minimum, and their replicas are
//! treated like any other replica outside the ISR.

use super::facts;
use crate::scenario::{Refusal, Words, words};
use crate::survive::input::Report;
use crate::survive::input::settings::refuse;
use crate::survive::input::source::{Line, lines};
use crate::survive::model::facts::UNUSED;
use std::collections::BTreeMap;

/// The output line that describes one partition.
pub(super) struct Row {
    pub number: u32,
    pub leader: Option<u64>,
    pub replicas: Vec<u64>,
    pub isr: Vec<u64>,
    /// Whether the broker reported eligible leader replicas, which no version before 3.7 does.
    pub has_elr: bool,
}

pub(super) struct Topic<'a> {
    pub name: &'a str,
    pub header: Option<Line<'a>>,
    pub rows: Vec<Row>,
}

impl<'a> Topic<'a> {
    /// Returns the comma-separated settings that follow `Configs:` in the topic's header.
    pub fn configs(&self) -> impl Iterator<Item = &'a str> + use<'a> {
        let text = self.header.and_then(|line| line.text.split_once("Configs:")).unwrap_or_default().1;
        let text = text.split("MarkedForDeletion").next().unwrap_or_default();
        text.split(',').map(str::trim).filter(|item| !item.is_empty())
    }

    /// Whether every partition is known to be listed.
    pub fn is_complete(&self) -> bool {
        let count = self.header.and_then(|line| field(line, "PartitionCount:")?.parse::<usize>().ok());
        count.is_some_and(|count| count <= self.rows.len())
    }
}

/// Whether a text describes a partition.
pub(super) fn is_description(text: &str) -> bool {
    lines(text).any(|line| line.text.contains("Topic:") && line.text.contains("Partition:"))
}

/// Returns the text between `label` and the next label on the line.
fn field<'a>(line: Line<'a>, label: &str) -> Option<&'a str> {
    line.text.split_once(label)?.1.split(char::is_uppercase).next().map(str::trim)
}

fn ids(list: &str) -> Option<Vec<u64>> {
    list.split(',').filter(|_| !list.is_empty()).map(|id| id.trim().parse().ok()).collect()
}

fn row(line: Line<'_>) -> Option<Row> {
    let (replicas, isr) = (ids(field(line, "Replicas:")?)?, ids(field(line, "Isr:")?)?);
    let leader = match field(line, "Leader:")? {
        "none" | "-1" => None,
        id => Some(id.parse().ok().filter(|id| isr.contains(id))?),
    };
    let is_valid = (1..=super::NODES_MAX).contains(&replicas.len())
        && (0..replicas.len()).all(|at| !replicas[..at].contains(&replicas[at]))
        && isr.iter().all(|id| replicas.contains(id))
        && line.text.matches("Topic:").count() == 1;
    let has_elr = line.text.contains("LastKnownElr:") && !line.text.contains("N/A");
    let number = field(line, "Partition:")?.parse().ok()?;
    is_valid.then_some(Row { number, leader, replicas, isr, has_elr })
}

/// Reads the topics, in order of appearance.
pub(super) fn read<'a>(text: &'a str, report: &mut Report) -> Result<Vec<Topic<'a>>, Refusal> {
    let (mut topics, mut follows_header) = (Vec::<Topic<'a>>::new(), false);
    let mut indices = BTreeMap::new();
    for line in lines(text).filter(|line| !line.text.starts_with('#') && !line.is_prompt()) {
        let name = line.text.split_once("Topic:").and_then(|(_, rest)| rest.split_whitespace().next());
        let is_header = ["PartitionCount:", "Configs:"].iter().any(|label| line.text.contains(label));
        let Some(name) = name.filter(|_| is_header || is_description(line.text)) else {
            // The rest of a wrapped header can look like a harmless property.
            if std::mem::take(&mut follows_header) {
                report.flag(line);
            }
            continue;
        };
        report.account(line);
        let index = *indices.entry(name).or_insert(topics.len());
        if index == topics.len() {
            topics.push(Topic { name, header: None, rows: Vec::new() });
        }
        follows_header = !is_description(line.text);
        if follows_header {
            add_header(&mut topics[index], line, report)?;
        } else {
            add_row(&mut topics[index], line, report)?;
        }
    }
    Ok(topics)
}

fn repeated(line: Line<'_>) -> Words {
    words!("Line {line}: this replaces an earlier description.", line = line.number)
}

fn add_header<'a>(topic: &mut Topic<'a>, line: Line<'a>, report: &mut Report) -> Result<(), Refusal> {
    topic.header = Some(line);
    if !std::mem::take(&mut topic.rows).is_empty() {
        report.notes.push(repeated(line));
    }
    // The values of `cleanup.policy` and of the throttled replicas also contain commas.
    let is_cut = |item: &str| !item.contains(['=', ':']) && !matches!(item, "compact" | "delete");
    if line.text.ends_with(',') || topic.configs().last().is_some_and(is_cut) {
        return Err(refuse(line, words!("a topic with its complete `Configs` on one line")));
    }
    Ok(())
}

fn add_row(topic: &mut Topic<'_>, line: Line<'_>, report: &mut Report) -> Result<(), Refusal> {
    let row = row(line).ok_or_else(|| {
        refuse(
            line,
            words!("a complete line of `kafka-topics --describe`, with a valid Leader, Replicas and Isr"),
        )
    })?;
    let has = |label| field(line, label).is_some_and(|list| !list.is_empty());
    if has("Adding Replicas:") || has("Removing Replicas:") {
        report.assume(&facts::REASSIGNMENT, "");
    }
    if has("Observers:") {
        report.assume(&UNUSED, "Observers");
    }
    match topic.rows.binary_search_by_key(&row.number, |known| known.number) {
        Ok(index) => {
            topic.rows[index] = row;
            report.notes.push(repeated(line));
        }
        Err(index) => topic.rows.insert(index, row),
    }
    Ok(())
}
