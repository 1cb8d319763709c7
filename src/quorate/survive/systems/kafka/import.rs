//! The output of `kafka-topics --describe`, with any properties of a broker or a producer before or after it.

use crate::scenario::{Refusal, words};
use crate::survive::input::Report;
use crate::survive::input::settings::{Settings, assumption_about, is_comment, refuse};
use crate::survive::input::source::{Line, lines, whole};
use crate::survive::model::{Cluster, Member, System};
use std::collections::BTreeMap;

/// Settings that could change the answer, also those that are used if they stand as `name=value`.
const UNUSED: [&str; 7] = [
    "min.insync.replicas",
    "unclean.leader.election",
    "acks",
    "Adding Replicas",
    "Removing Replicas",
    "Observers",
    "broker.rack",
];

/// A line of a partition.
struct Partition<'a> {
    line: Line<'a>,
    leader: Option<u32>,
    replicas: Vec<u32>,
    isr: Vec<u32>,
}

/// The word after a label such as `Isr:`; empty if the next label follows.
fn field<'a>(line: Line<'a>, label: &str) -> Option<&'a str> {
    let word = line.text.split_once(label)?.1.split_whitespace().next().unwrap_or_default();
    Some(if word.contains(':') { "" } else { word })
}

/// Whether a text describes a partition.
pub(super) fn is_description(text: &str) -> bool {
    lines(text).any(|line| line.text.contains("Topic:") && line.text.contains("Partition:"))
}

fn partition(line: Line<'_>) -> Option<Partition<'_>> {
    let ids = |label| {
        field(line, label)?.split_terminator(',').map(|id| id.parse().ok()).collect::<Option<Vec<u32>>>()
    };
    let (replicas, isr) = (ids("Replicas:")?, ids("Isr:")?);
    let is_whole =
        !replicas.is_empty() && isr.iter().all(|id| replicas.contains(id)) && !line.text.ends_with(',');
    is_whole.then_some(Partition { line, leader: field(line, "Leader:")?.parse().ok(), replicas, isr })
}

/// The `name=value` pairs of a line.
fn pairs(line: Line<'_>) -> impl Iterator<Item = (&str, &str)> {
    let text = line.text.split_once("Configs:").map_or(line.text, |(_, configs)| configs);
    text.split(',').filter_map(|pair| pair.split_once('=')).map(|(name, value)| (name.trim(), value.trim()))
}

/// Reads the partition whose ISR has the least to spare.
pub(super) fn read(text: &str, report: &mut Report) -> Result<Cluster, Refusal> {
    let notes = &mut report.notes;
    let mut settings = Settings::new(System::Kafka, notes);
    let (mut partitions, mut topics) = (Vec::new(), BTreeMap::new());
    let take = |settings: &mut Settings<'_>, line: Line<'_>| {
        pairs(line).try_fold(false, |is_used, (name, value)| {
            Ok::<_, Refusal>(
                settings.take(line, name, if value == "-1" && name == "acks" { "all" } else { value })?
                    || is_used,
            )
        })
    };
    for line in lines(text).filter(|line| !is_comment(*line)) {
        if is_description(line.text) {
            let expected = || {
                refuse(
                    line,
                    words!("a whole line of `kafka-topics --describe`, with Leader, Replicas and Isr"),
                )
            };
            partitions.push(partition(line).ok_or_else(expected)?);
            settings.name_any(line, UNUSED[3..].iter().copied());
        } else if let Some(topic) = field(line, "Topic:") {
            topics.insert(topic, line);
        } else if !take(&mut settings, line)? && (!line.is_prompt() || line.text.contains('=')) {
            settings.name_any(line, UNUSED);
        }
    }
    let header = |partition: &Partition<'_>| topics.get(field(partition.line, "Topic:")?).copied();
    let usual = settings.options.get("min.insync.replicas").and_then(serde_json::Value::as_i64).unwrap_or(1);
    let spare = |partition: &&Partition<'_>| {
        let least =
            header(partition).and_then(|line| pairs(line).find(|(name, _)| *name == "min.insync.replicas"));
        let least = least.and_then(|(_, value)| value.parse::<u32>().ok()).map_or(usual, i64::from);
        (partition.isr.len() as i64 - least, least)
    };
    let Some(weakest) = partitions.iter().min_by_key(spare) else {
        return Err(whole(words!("a description with a partition"), words!("a text without it")));
    };
    let line = weakest.line;
    let leader = weakest.leader.filter(|id| weakest.isr.contains(id));
    let leader = leader.ok_or_else(|| refuse(line, words!("a partition that has a leader")))?;
    if let Some(header) = header(weakest) {
        // What a topic sets comes before what a broker does.
        pairs(header).for_each(|(name, _)| drop(settings.options.remove(name)));
        take(&mut settings, header)?;
    }
    if partitions.len() > 1 {
        settings.notes.push(words!(
            "Of {count} partitions, the answer is for the first whose ISR has the least to spare: \
                 partition {number}.",
            count = partitions.len(),
            number = field(line, "Partition:").and_then(|number| number.parse::<u32>().ok()).unwrap_or(0)
        ));
        if topics.len() > 1 {
            settings
                .notes
                .push(words!("Line {line} has it; the other topics are left out.", line = line.number));
        }
    }
    if weakest.isr.len() < weakest.replicas.len() {
        settings.notes.push(words!("Replicas outside the ISR are taken to be down."));
    }
    let unread =
        ["acks", "min.insync.replicas"].into_iter().filter(|name| !settings.options.contains_key(*name));
    settings.notes.extend(unread.filter_map(assumption_about));
    let mut ids = weakest.replicas.clone();
    ids.sort_by_key(|id| *id != leader);
    // Some installers make a broker's id from its address.
    let are_small = ids.iter().all(|id| *id <= 9_999);
    let node = |(id, number): (&u32, u32)| Member {
        started: weakest.isr.contains(id),
        ..Member::new(format!("broker-{}", if are_small { *id } else { number }))
    };
    Ok(settings.finish(Cluster::new(System::Kafka, ids.iter().zip(1..u32::MAX).map(node).collect())))
}

#[cfg(test)]
mod tests {
    use crate::survive::import;
    use crate::survive::import::tests::{TOPIC, notes, refusal, summary};
    use serde_json::json;

    #[test]
    fn the_weakest_partition_counts_with_the_settings_of_its_topic() {
        assert_eq!(summary(TOPIC), "broker-1 1, broker-3 1 unstarted, broker-2 1, controller 1 arbiter");
        assert!(notes(TOPIC).contains("partition 1.") && notes(TOPIC).contains("No `acks` was read"));
        let text = format!("min.insync.replicas=1\nacks = 1\n{}", TOPIC.replace(": ", ":"));
        let options = import(&text).expect("a cluster").cluster.options;
        assert_eq!(json!(options), json!({"acks": "1", "min.insync.replicas": 2}));
        assert!(
            notes(&format!("KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: 'true'\n{TOPIC}"))
                .starts_with("Line 1: `unclean")
        );
    }

    #[test]
    fn what_cannot_be_answered_is_refused() {
        assert_eq!(refusal(&format!("acks=0\n{TOPIC}")).path, "line 1");
        for line in
            ["Leader: none Replicas: 1,2 Isr: ", "Leader: 1 Replicas: 1,2", "Leader: 1 Replicas: 1,2 Isr: 1,"]
        {
            assert_eq!(refusal(&format!("Topic: t Partition: 0 {line}")).path, "line 1", "{line}");
        }
    }
}
