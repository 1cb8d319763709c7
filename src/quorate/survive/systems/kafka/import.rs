//! Builds a cluster from topic descriptions, and any properties and controller lists that were pasted with them.

use super::describe::{self, Topic};
use super::rule::{ACKS, INTERNAL_TOPIC_NAMES, MIN_ISR, UNCLEAN_ELECTION};
use super::servers::{self, KafkaProcess};
use super::{NODES_MAX, ensemble, facts};
use crate::scenario::{DOCUMENT_MAX, InputError, words};
use crate::survive::input::ImportReport;
use crate::survive::input::settings::parse_option_value;
use crate::survive::input::source::{InputLine, file_error, non_blank_lines};
use crate::survive::model::check::check_name;
use crate::survive::model::facts::{UNMODELLED_FAILOVER_SETTING, UNMODELLED_SETTING};
use crate::survive::model::partitions::{PARTITIONS_MAX, TopicPartition};
use crate::survive::model::{Cluster, System};
use crate::survive::systems::failover::CONFLICTING_SETTING;
use crate::survive::systems::kraft::import::{self as kraft, Voter};
use crate::survive::systems::kraft::properties::{self, KafkaProperty};
use serde_json::{Map, Value};
use std::collections::BTreeSet;

/// The maximum size of the cluster's JSON in bytes. It leaves room for the scenario that embeds the cluster.
const CLUSTER_JSON_BYTES_MAX: usize = DOCUMENT_MAX / 4 * 3;

type Settings = Map<String, Value>;

/// Returns whether the text contains a broker's properties or a topic's header.
pub(super) fn is_partial_input(text: &str) -> bool {
    let starts = ["broker.id", "process.roles", "zookeeper.connect", MIN_ISR];
    non_blank_lines(text).any(|line| {
        starts.iter().any(|start| line.text.starts_with(start)) || line.text.contains("PartitionCount:")
    })
}

pub(super) fn parse_cluster(text: &str, report: &mut ImportReport) -> Result<Cluster, InputError> {
    let (mut topics, properties) =
        (describe::parse_topics(text, report)?, properties::parse_all(text, report));
    if !topics.iter().all(Topic::lists_all_partitions) {
        report.record_assumption(&facts::UNLISTED_PARTITIONS, "");
    }
    topics.retain(|topic| !topic.partitions.is_empty());
    let rows = || topics.iter().flat_map(|topic| &topic.partitions);
    let brokers: BTreeSet<u64> = rows().flat_map(|row| row.replicas.iter().copied()).collect();
    let brokers: Vec<u64> = brokers.into_iter().collect();
    let mut known = servers::parse_server_properties(&properties, report);
    let has_broker_file = known.iter().any(|own| own.id.is_some_and(|id| brokers.contains(&id)));
    let voters = find_voters(text, &brokers, &known, report)?;
    if let Some(own) = properties.iter().find(|own| own.name == "zookeeper.connect" && !voters.is_empty()) {
        report.record_unmodelled_setting(own.line, &UNMODELLED_FAILOVER_SETTING, &own.name);
    }
    let ensemble = if voters.is_empty() {
        ensemble::parse_zookeeper_hosts(text, &properties, report)
    } else {
        Vec::new()
    };
    // The last member of an ISR stays listed after it fails, so only partitions with a leader show which brokers run.
    let mut stopped: BTreeSet<u64> = brokers.iter().copied().collect();
    for id in rows().filter(|row| row.leader.is_some()).flat_map(|row| &row.isr) {
        stopped.remove(id);
    }
    let version = (!rows().any(|row| row.has_elr)).then_some(&facts::RECENT_KAFKA_VERSION);
    let (listed, controllers) = (brokers.len(), (voters.len() + ensemble.len()).max(1));
    let brokers = limit_brokers(&mut topics, NODES_MAX.saturating_sub(controllers));
    if listed == 0 {
        return Err(file_error(
            words!("the output of `kafka-topics --describe`, with or without broker properties"),
            words!("a text with no partitions"),
        ));
    } else if brokers.is_empty() {
        return Err(file_error(
            words!("a cluster of at most {NODES_MAX} brokers and controllers", NODES_MAX),
            words!("{count} nodes", count = listed + controllers),
        ));
    }
    let live = servers::parse_registered_brokers(text, report);
    let is_live = |id: u64| live.iter().rfind(|own| own.id == Some(id)).is_some_and(|own| !own.is_down);
    let down: Vec<u64> = brokers.iter().copied().filter(|id| !live.is_empty() && !is_live(*id)).collect();
    if down.len() == brokers.len() {
        return Err(file_error(words!("from a cluster with a running broker"), words!("no live replica")));
    }
    known.extend(live);
    let mut cluster = servers::build_cluster(&brokers, &voters, &ensemble, &known, report);
    for (node, id) in cluster.nodes.iter_mut().zip(brokers.iter().chain(voters.iter().map(|(id, _)| id))) {
        node.is_down_after_joining = down.contains(id) && !stopped.contains(id);
        node.started = !node.is_down_after_joining && !stopped.contains(id);
        // A single controller node represents the whole controller quorum, which must be running.
        if node.arbiter && voters.len() > 1 {
            kraft::mark_down_if_lagging(node, *id, report);
        }
    }
    cluster.add_required_arbiters();
    cluster.options = cluster_wide_settings(&properties, report)?;
    let (is_direct, is_remote) = (text.contains("--zookeeper"), text.contains("--bootstrap-server"));
    let settings = topics.iter().map(|topic| {
        let has = |label| topic.header.is_some_and(|line| line.text.contains(label));
        // `Configs:` includes the broker's settings unless the tool read ZooKeeper directly. That was possible until
        // 2.8, which is the version that added `TopicId`.
        let is_effective = !is_direct && (is_remote || has("TopicId:"));
        topic_settings(topic, &cluster.options, has("Configs:") && (is_effective || has_broker_file), report)
    });
    let mut settings = settings.collect::<Result<Vec<_>, _>>()?;
    hoist_weakest_settings(&mut settings, &mut cluster.options);
    cluster.partitions = distinct_partitions(&topics, &settings, &brokers, &cluster);
    if limit_partitions(&mut cluster) || brokers.len() < listed {
        report.record_assumption(&facts::UNLISTED_PARTITIONS, "");
        report.notes.push(words!("The cluster is too large, so some partitions were left out, starting with those that have the largest ISR. Select fewer topics with `--topic`."));
    }
    for (name, internal) in [
        ("offsets.topic.replication.factor", "__consumer_offsets"),
        ("transaction.state.log.replication.factor", "__transaction_state"),
    ] {
        if properties.iter().any(|own| own.name == name && ["1", "2"].contains(&own.value.as_str()))
            && topics.iter().all(|topic| topic.name != internal)
        {
            report.record_assumption(&facts::INTERNAL_TOPICS, "");
        }
    }
    let candidates = [
        &facts::PRODUCER_ACKS,
        &facts::DEFAULT_MIN_ISR,
        &facts::UNCLEAN_ELECTIONS_OFF,
        &facts::STOPPED_BROKERS,
    ];
    for fact in candidates.into_iter().chain(version).filter(|fact| (fact.is_unresolved)(&cluster, "")) {
        report.record_assumption(fact, "");
    }
    Ok(cluster)
}

/// Keeps the partitions that fit on `most` brokers, preferring small ISRs. Returns those brokers in order.
fn limit_brokers(topics: &mut Vec<Topic<'_>>, most: usize) -> Vec<u64> {
    let mut rows: Vec<_> = topics.iter().flat_map(|topic| &topic.partitions).collect();
    rows.sort_by_cached_key(|row| row.leader.map_or(0, |_| row.isr.len() as u64));
    let mut kept = BTreeSet::<u64>::new();
    for row in rows {
        if kept.len() + row.replicas.iter().filter(|id| !kept.contains(id)).count() <= most {
            kept.extend(&row.replicas);
        }
    }
    topics.retain_mut(|topic| {
        topic.partitions.retain(|row| row.replicas.iter().all(|id| kept.contains(id)));
        !topic.partitions.is_empty()
    });
    kept.into_iter().collect()
}

/// Drops partitions until the cluster fits the size limits, keeping those with the smallest ISRs. Returns whether
/// any were dropped.
fn limit_partitions(cluster: &mut Cluster) -> bool {
    let count = cluster.partitions.len();
    while cluster.partitions.len() > PARTITIONS_MAX
        || cluster.to_value().to_string().len() > CLUSTER_JSON_BYTES_MAX
    {
        let runs = |name: &&String| cluster.nodes.iter().all(|node| node.started || node.name != **name);
        cluster.partitions.sort_by_cached_key(|own| {
            own.leader
                .as_ref()
                .map_or(0, |_| (own.replicas.iter().filter(runs).count() - own.lagging.len()) as u64)
        });
        cluster.partitions.truncate(PARTITIONS_MAX.min(cluster.partitions.len() * 9 / 10));
    }
    cluster.partitions.len() < count
}

/// Returns the listed KRaft voters. Without a list, returns the servers with the controller role, provided that
/// every broker's file was pasted.
fn find_voters(
    text: &str,
    brokers: &[u64],
    known: &[KafkaProcess],
    report: &mut ImportReport,
) -> Result<Vec<Voter>, InputError> {
    let listed = kraft::parse_voters(text, report)?;
    let ids: BTreeSet<u64> = known.iter().filter(|own| own.is_controller).filter_map(|own| own.id).collect();
    let has_file = |id: &u64| known.iter().any(|own| own.id == Some(*id));
    if !listed.is_empty() || ids.is_empty() {
        return Ok(listed);
    }
    report.record_assumption(&facts::ALL_CONTROLLERS_VOTE, "");
    let is_complete = brokers.iter().all(has_file);
    Ok(if is_complete { ids.into_iter().map(|id| (id, String::new())).collect() } else { listed })
}

/// Parses a setting, or returns `None` if it does not affect the results.
fn parse_setting(line: InputLine<'_>, name: &str, text: &str) -> Result<Option<Value>, InputError> {
    parse_option_value(System::Kafka, line, name, if name == ACKS && text == "-1" { "all" } else { text })
}

/// Parses the cluster-wide settings from the brokers' and producers' properties.
fn cluster_wide_settings(
    properties: &[KafkaProperty<'_>],
    report: &mut ImportReport,
) -> Result<Settings, InputError> {
    let mut settings = Settings::new();
    for KafkaProperty { line, name, value } in properties {
        // Frameworks add a prefix, as in `spring.kafka.producer.acks`.
        let is_alias =
            name.contains("producer.") && name.ends_with(".acks") || name == "request.required.acks";
        let name = if is_alias { ACKS } else { name };
        if is_alias && parse_setting(*line, name, value).is_err() {
            report.record_unmodelled_setting(*line, &UNMODELLED_SETTING, ACKS);
        } else if let Some(own) = [MIN_ISR, UNCLEAN_ELECTION]
            .into_iter()
            .find(|own| name.ends_with(own) && (name != *own || value.contains("sensitive=")))
        {
            // The output of `kafka-configs`, or a prefixed name, may be about any topic or broker.
            report.record_unmodelled_setting(*line, &UNMODELLED_SETTING, own);
        } else if let Some(value) = parse_setting(*line, name, value)?
            && settings.insert(name.into(), value.clone()).is_some_and(|before| before != value)
        {
            report.record_assumption(&CONFLICTING_SETTING, name);
        }
    }
    Ok(settings)
}

/// The known settings of a topic. `is_complete` means that an absent setting has its default.
fn topic_settings(
    topic: &Topic<'_>,
    general: &Settings,
    is_complete: bool,
    report: &mut ImportReport,
) -> Result<Settings, InputError> {
    let mut settings = Settings::new();
    for (name, default) in [(MIN_ISR, Value::from(1)), (UNCLEAN_ELECTION, false.into())] {
        let pairs = topic.configs().filter_map(|item| item.split_once('='));
        let pair = pairs.filter(|(key, _)| key.trim() == name).last();
        let own = topic
            .header
            .zip(pair)
            .map_or(Ok(None), |(line, (_, text))| parse_setting(line, name, text.trim()))?;
        let inherited = general.get(name).cloned().or(is_complete.then_some(default));
        if own.is_none() && inherited.is_some() {
            report.record_assumption(&facts::BROKER_DEFAULTS, "");
        }
        settings.extend(own.or(inherited).map(|value| (name.to_owned(), value)));
    }
    Ok(settings)
}

/// Makes the least durable value of each setting the cluster's option, so that advice applies to the topics that need
/// it. If a topic's value is unknown, the option stays unset and represents that value.
fn hoist_weakest_settings(topics: &mut [Settings], options: &mut Settings) {
    for name in [MIN_ISR, UNCLEAN_ELECTION] {
        let durability = |value: &Value| value.as_u64().unwrap_or(u64::from(value.as_bool() == Some(false)));
        let weakest = topics.iter().map(|own| own.get(name)).min_by_key(|value| value.map(durability));
        let Some(weakest) = weakest.flatten().cloned() else { continue };
        for own in topics.iter_mut().filter(|own| own.get(name) == Some(&weakest)) {
            own.remove(name);
        }
        options.insert(name.into(), weakest);
    }
}

/// Returns one partition, the first, for each distinct combination of replicas, leader, ISR and settings.
fn distinct_partitions(
    topics: &[Topic<'_>],
    settings: &[Settings],
    brokers: &[u64],
    cluster: &Cluster,
) -> Vec<TopicPartition> {
    let node = |id: &u64| &cluster.nodes[brokers.partition_point(|other| other < id)];
    let name = |id: &u64| node(id).name.clone();
    let (mut all, mut seen) = (Vec::new(), BTreeSet::new());
    for (index, (topic, options)) in topics.iter().zip(settings).enumerate() {
        let is_valid = check_name(topic.name, String::new).is_ok();
        let is_internal = INTERNAL_TOPIC_NAMES.contains(&topic.name);
        for row in &topic.partitions {
            let is_lagging = |id: &&u64| node(id).started && !row.isr.contains(id);
            let lagging: Vec<String> = row.replicas.iter().filter(is_lagging).map(name).collect();
            if seen.insert(format!("{:?}", (&row.replicas, row.leader, &lagging, options, is_internal))) {
                all.push(TopicPartition {
                    topic: if is_valid { topic.name.to_owned() } else { format!("topic-{}", index + 1) },
                    number: row.number,
                    replicas: row.replicas.iter().map(name).collect(),
                    leader: row.leader.as_ref().map(name),
                    lagging,
                    options: options.clone(),
                });
            }
        }
    }
    all
}
