//! Parses the output of `kafka-topics --describe`.
//!
//! The `Elr` columns are not needed. They are filled only while the ISR is below its minimum, and their replicas are
//! treated like any other replica outside the ISR.

use super::facts;
use crate::scenario::{InputError, words};
use crate::survive::input::ImportReport;
use crate::survive::input::settings::redacted_line_error;
use crate::survive::input::source::{InputLine, non_blank_lines};
use crate::survive::model::facts::{LAST_MEMBER_LIST_IS_CURRENT, UNMODELLED_SETTING};
use std::collections::BTreeMap;

/// The output line that describes one partition.
#[derive(PartialEq)]
pub(super) struct PartitionRow {
    pub number: u32,
    pub leader: Option<u64>,
    pub replicas: Vec<u64>,
    pub isr: Vec<u64>,
    /// Whether the broker reported eligible leader replicas, which no version before 3.7 does.
    pub has_elr: bool,
}

pub(super) struct Topic<'a> {
    pub name: &'a str,
    pub header: Option<InputLine<'a>>,
    pub partitions: Vec<PartitionRow>,
}

impl<'a> Topic<'a> {
    /// Returns the comma-separated settings that follow `Configs:` in the topic's header.
    pub(crate) fn configs(&self) -> impl Iterator<Item = &'a str> + use<'a> {
        let text = self.header.and_then(|line| line.text.split_once("Configs:")).unwrap_or_default().1;
        let text = text.split("MarkedForDeletion").next().unwrap_or_default();
        text.split(',').map(str::trim).filter(|item| !item.is_empty())
    }

    /// Whether every partition is known to be listed.
    pub(crate) fn lists_all_partitions(&self) -> bool {
        let count = self.header.and_then(|line| field_value(line, "PartitionCount:")?.parse::<usize>().ok());
        count.is_some_and(|count| count <= self.partitions.len())
    }
}

/// Whether a text describes a partition.
pub(super) fn describes_partition(text: &str) -> bool {
    non_blank_lines(text).any(|line| line.text.contains("Topic:") && line.text.contains("Partition:"))
}

/// Returns the text between `label` and the next label on the line.
fn field_value<'a>(line: InputLine<'a>, label: &str) -> Option<&'a str> {
    line.text.split_once(label)?.1.split(char::is_uppercase).next().map(str::trim)
}

fn parse_broker_ids(list: &str) -> Option<Vec<u64>> {
    list.split(',').filter(|_| !list.is_empty()).map(|id| id.trim().parse().ok()).collect()
}

fn parse_partition_row(line: InputLine<'_>) -> Option<PartitionRow> {
    let (replicas, isr) =
        (parse_broker_ids(field_value(line, "Replicas:")?)?, parse_broker_ids(field_value(line, "Isr:")?)?);
    let leader = match field_value(line, "Leader:")? {
        "none" | "-1" => None,
        id => Some(id.parse().ok().filter(|id| isr.contains(id))?),
    };
    let is_valid = (1..=super::NODES_MAX).contains(&replicas.len())
        && (0..replicas.len()).all(|at| !replicas[..at].contains(&replicas[at]))
        && isr.iter().all(|id| replicas.contains(id))
        && line.text.matches("Topic:").count() == 1;
    let has_elr = line.text.contains("LastKnownElr:") && !line.text.contains("N/A");
    let number = field_value(line, "Partition:")?.parse().ok()?;
    is_valid.then_some(PartitionRow { number, leader, replicas, isr, has_elr })
}

/// Reads the topics, in order of appearance.
pub(super) fn parse_topics<'a>(
    text: &'a str,
    report: &mut ImportReport,
) -> Result<Vec<Topic<'a>>, InputError> {
    let (mut topics, mut follows_header) = (Vec::<Topic<'a>>::new(), false);
    let mut indices = BTreeMap::new();
    for line in non_blank_lines(text).filter(|line| !line.text.starts_with('#') && !line.is_prompt()) {
        let name = line.text.split_once("Topic:").and_then(|(_, rest)| rest.split_whitespace().next());
        let is_header = ["PartitionCount:", "Configs:"].iter().any(|label| line.text.contains(label));
        let Some(name) = name.filter(|_| is_header || describes_partition(line.text)) else {
            // The rest of a wrapped header can look like a harmless property.
            if std::mem::take(&mut follows_header) {
                report.mark_unread_config(line);
            }
            continue;
        };
        report.mark_handled(line);
        let index = *indices.entry(name).or_insert(topics.len());
        if index == topics.len() {
            topics.push(Topic { name, header: None, partitions: Vec::new() });
        }
        follows_header = !describes_partition(line.text);
        if follows_header {
            add_header(&mut topics[index], line, report)?;
        } else {
            add_row(&mut topics[index], line, report)?;
        }
    }
    Ok(topics)
}

fn report_replaced_description(line: InputLine<'_>, report: &mut ImportReport) {
    report.record_assumption(&LAST_MEMBER_LIST_IS_CURRENT, "");
    report.notes.push(words!("Line {line}: this replaces an earlier description.", line = line.number));
}

fn add_header<'a>(
    topic: &mut Topic<'a>,
    line: InputLine<'a>,
    report: &mut ImportReport,
) -> Result<(), InputError> {
    let earlier = topic.header.replace(line);
    if earlier.is_some_and(|own| own.text.split_whitespace().ne(line.text.split_whitespace())) {
        topic.partitions.clear();
        report_replaced_description(line, report);
    }
    // The values of `cleanup.policy` and of the throttled replicas also contain commas.
    let is_truncated = |item: &str| !item.contains(['=', ':']) && !matches!(item, "compact" | "delete");
    if line.text.ends_with(',') || topic.configs().last().is_some_and(is_truncated) {
        return Err(redacted_line_error(line, words!("a topic with its complete `Configs` on one line")));
    }
    Ok(())
}

fn add_row(topic: &mut Topic<'_>, line: InputLine<'_>, report: &mut ImportReport) -> Result<(), InputError> {
    let row = parse_partition_row(line).ok_or_else(|| {
        redacted_line_error(
            line,
            words!("a complete line of `kafka-topics --describe`, with a valid Leader, Replicas and Isr"),
        )
    })?;
    let has = |label| field_value(line, label).is_some_and(|list| !list.is_empty());
    if has("Adding Replicas:") || has("Removing Replicas:") {
        report.record_assumption(&facts::REASSIGNMENT_IN_PROGRESS, "");
    }
    if has("Observers:") {
        report.record_assumption(&UNMODELLED_SETTING, "Observers");
    }
    match topic.partitions.binary_search_by_key(&row.number, |known| known.number) {
        Ok(index) if topic.partitions[index] == row => {}
        Ok(index) => {
            topic.partitions[index] = row;
            report_replaced_description(line, report);
        }
        Err(index) => topic.partitions.insert(index, row),
    }
    Ok(())
}
