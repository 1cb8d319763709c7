//! `sentinel.conf`, with any `redis.conf` before or after it.
//!
//! A sentinel that has run has written the replicas and the other sentinels into its file, but not its own address.

use crate::scenario::{Refusal, Words, words};
use crate::survive::input::Report;
use crate::survive::input::settings::{Settings, assumption_about, is_comment, refuse};
use crate::survive::input::source::{Line, lines, whole};
use crate::survive::model::{Cluster, Member, SITES_MAX, System};

/// Settings that could change the answer, each with the value at which it does not.
const UNUSED: [(&str, &str); 14] = [
    ("appendfsync", "everysec"),
    ("include", ""),
    ("replica-priority", "100"),
    ("repl-timeout", "60"),
    ("replica-read-only", "yes"),
    ("cluster-enabled", "no"),
    ("master-reboot-down-after-period", "0"),
    ("shutdown-timeout", "10"),
    ("rename-command", ""),
    ("slave-priority", "100"),
    ("min-slaves", ""),
    ("min-replicas-to-write", ""),
    ("min-replicas-max-lag", ""),
    ("down-after", ""),
];
/// Directives that give a `redis.conf` away.
const DIRECTIVES: [&str; 9] = [
    "requirepass",
    "masterauth",
    "replicaof",
    "slaveof",
    "appendonly",
    "protected-mode",
    "min-replicas-to-write",
    "bind",
    "sentinel",
];

/// A host and a port.
type Address = (String, String);

/// The words of a line in lower case, without quotes and without a comment at its end.
fn split(line: Line<'_>) -> Vec<String> {
    let words = line.text.split_whitespace().take_while(|word| !word.starts_with('#'));
    words.map(|word| word.trim_matches(['"', '\'']).to_ascii_lowercase()).collect()
}

/// Whether a text names a primary to monitor.
pub(super) fn is_config(text: &str) -> bool {
    lines(text).any(
        |line| matches!(&split(line)[..], [first, second, ..] if first == "sentinel" && second == "monitor"),
    )
}

/// Whether a text has lines of Redis, which may not be enough.
pub(super) fn is_part(text: &str) -> bool {
    lines(text).any(|line| matches!(&split(line)[..], [first, _, ..] if DIRECTIVES.contains(&first.as_str())))
}

/// What the files say of the nodes.
#[derive(Default)]
struct Seen {
    primary: Option<Address>,
    servers: Vec<Address>,
    sentinels: Vec<Address>,
    /// The run ids of the sentinels that others know, and of those whose files these are.
    known_ids: Vec<String>,
    own_ids: Vec<String>,
}

/// Reads the first primary that is monitored.
pub(super) fn read(text: &str, report: &mut Report) -> Result<Cluster, Refusal> {
    let notes = &mut report.notes;
    let monitor = lines(text).find(|line| is_config(line.text)).ok_or_else(|| {
        whole(
            words!("a `sentinel.conf` with its `sentinel monitor` line, beside the `redis.conf`"),
            words!("a text without it"),
        )
    })?;
    let group = split(monitor).get(2).cloned().unwrap_or_default();
    let (mut settings, mut seen) = (Settings::new(System::Redis, notes), Seen::default());
    let (mut other_group, mut saves) = (None, true);
    for line in lines(text).filter(|line| !is_comment(*line)) {
        let mut all = split(line);
        // Before Redis 5, a replica was a slave.
        let name = usize::from(all.first().is_some_and(|first| first == "sentinel"));
        all.get_mut(name).into_iter().for_each(|name| *name = name.replace("slave", "replica"));
        let add = |list: &mut Vec<Address>, host: &str, port: &str| {
            let address = (host.to_owned(), port.to_owned());
            if !list.contains(&address) && list.len() <= System::Redis.nodes_max() {
                list.push(address);
            }
        };
        match all.iter().map(String::as_str).collect::<Vec<_>>()[..] {
            ["sentinel", "myid", id] => seen.own_ids.push(id.into()),
            ["sentinel", "monitor", own, ..] if own != group => {
                other_group = other_group.or(Some(line.number))
            }
            ["sentinel", "monitor", _, host, port, quorum] => {
                settings.take(line, "quorum", quorum)?;
                add(&mut seen.servers, host, port);
                seen.primary = Some((host.into(), port.into()));
            }
            ["sentinel", _, own, _, ..] if own != group => {}
            ["sentinel", "known-replica", _, host, port, ..] => add(&mut seen.servers, host, port),
            ["sentinel", "known-sentinel", _, host, port, ref id @ ..] => {
                add(&mut seen.sentinels, host, port);
                seen.known_ids.extend(id.first().map(|id| (*id).into()));
            }
            ["sentinel", "monitor" | "known-replica" | "known-sentinel", ..] => {
                return Err(refuse(
                    line,
                    words!("a whole line, with a name, a host, a port and, after `monitor`, a quorum"),
                ));
            }
            ["sentinel", name @ "down-after-milliseconds", _, value]
            | [name @ ("min-replicas-to-write" | "min-replicas-max-lag" | "appendonly"), value] => {
                settings.take(line, name, value)?;
            }
            ["save", first, ..] => saves = !first.is_empty(),
            ["sentinel", name, _, value] | [name, value] if UNUSED.contains(&(name, value)) => {}
            _ => settings.name_any(line, UNUSED.map(|(name, _)| name)),
        }
    }
    if let Some(line) = other_group {
        settings
            .notes
            .push(words!("Line {line}: only the first primary that is monitored is answered for.", line));
    }
    if !saves && settings.options.get("appendonly").is_none_or(|is_on| *is_on == false) {
        settings.notes.push(words!(
            "With `save` empty and without `appendonly`, a primary that restarts at once comes back \
                 empty, and empties its replicas."
        ));
    }
    if !settings.options.contains_key("min-replicas-to-write") {
        settings.notes.extend(assumption_about("min-replicas-to-write"));
    }
    let quorum = settings.options.get("quorum").and_then(serde_json::Value::as_u64).unwrap_or(0);
    let cluster = seen.cluster(quorum.min(15) as usize, settings.notes);
    Ok(settings.finish(cluster))
}

impl Seen {
    /// The nodes, by number. Their hosts become sites where a sentinel shares one with a server.
    fn cluster(mut self, quorum: usize, notes: &mut Vec<Words>) -> Cluster {
        self.servers.sort_by_key(|server| Some(server) != self.primary.as_ref());
        let hosts = |list: &[Address]| list.iter().map(|(host, _)| Some(host.clone())).collect::<Vec<_>>();
        let (mut servers, mut sentinels) = (hosts(&self.servers), hosts(&self.sentinels));
        if servers.len() == 1 {
            servers.resize(3, None);
            notes.push(words!(
                "The file names no replica, so 2 are assumed; a sentinel that has run lists them."
            ));
        }
        if sentinels.is_empty() {
            sentinels.resize((2 * quorum).saturating_sub(1).clamp(3, 13), None);
            notes.push(words!(
                "The file names no other sentinel, so {count} in all are assumed.",
                count = sentinels.len()
            ));
        } else if !self.own_ids.iter().any(|id| self.known_ids.contains(id)) {
            let free: Vec<_> = servers.iter().filter(|host| !sentinels.contains(host)).collect();
            let are_paired = free.len() == 1 && sentinels.iter().all(|host| servers.contains(host));
            let own = free.first().filter(|_| are_paired).and_then(|host| (*host).clone());
            notes.extend(own.as_ref().map(|_| {
                words!("This file's sentinel is taken to run on the only server that has no other.")
            }));
            sentinels.insert(0, own);
        }
        let mut cluster = Cluster::new(System::Redis, Vec::new());
        let mut machines: Vec<&String> = Vec::new();
        for (stem, arbiter, hosts) in [("redis", false, &servers), ("sentinel", true, &sentinels)] {
            for (host, number) in hosts.iter().zip(1..) {
                machines.extend(host.as_ref().filter(|host| !machines.contains(host)));
                let site = machines.iter().position(|machine| Some(*machine) == host.as_ref());
                cluster.nodes.push(Member { arbiter, site, ..Member::new(format!("{stem}-{number}")) });
            }
        }
        let is_shared = servers.iter().chain(&sentinels).flatten().count() > machines.len();
        if is_shared && (2..=SITES_MAX).contains(&machines.len()) {
            cluster.sites = (1..=machines.len()).map(|number| format!("host-{number}")).collect();
        } else {
            cluster.nodes.iter_mut().for_each(|node| node.site = None);
            notes.extend(
                is_shared
                    .then(|| words!("Some nodes share a host, but the table takes each to fail by itself.")),
            );
        }
        cluster
    }
}

#[cfg(test)]
mod tests {
    use crate::survive::import;
    use crate::survive::import::tests::{SENTINEL, notes, refusal, summary};
    use serde_json::json;

    #[test]
    fn sentinels_stand_on_the_hosts_of_their_servers() {
        assert_eq!(
            summary(SENTINEL),
            "redis-1 1 at host-1, redis-2 1 at host-2, redis-3 1 at host-3, sentinel-1 1 arbiter at host-1, \
             sentinel-2 1 arbiter at host-3, sentinel-3 1 arbiter at host-2"
        );
        let old = format!("min-slaves-to-write 1\n{}", SENTINEL.replace("known-replica", "known-slave"));
        let cluster = import(&old).expect("a cluster").cluster;
        assert_eq!(cluster.nodes.len(), 6);
        assert_eq!(
            json!(cluster.options),
            json!({"quorum": 2, "down-after-milliseconds": 5000, "min-replicas-to-write": 1, "appendonly": true})
        );
    }

    #[test]
    fn the_file_of_a_second_sentinel_adds_no_sentinel() {
        let second = "sentinel myid c0ffee02\nsentinel known-sentinel shop 10.1.0.1 26379 c0ffee01";
        assert_eq!(import(&format!("{SENTINEL}{second}")).expect("a cluster").cluster.nodes.len(), 6);
    }

    #[test]
    fn what_is_assumed_or_unused_is_named() {
        let fresh = "sentinel monitor shop 10.1.0.1 6379 2\n";
        assert!(notes(fresh).contains("2 are assumed") && notes(fresh).contains("3 in all are assumed"));
        for (line, said) in [
            ("replica-priority 0", "Line 2: `replica-priority` is not used"),
            (
                "redis-cli -a secret config set min-replicas-to-write 1",
                "Line 2: `min-replicas-to-write` is not",
            ),
            ("sentinel monitor other 10.1.0.9 6379 1", "Line 2: only the first primary"),
            ("sentinel monitor shop 10.1.0.1 6379 3", "Line 2: `quorum` has had another value"),
            ("save \"\"", "comes back empty"),
            ("appendfsync always", "Line 2: `appendfsync` is not used"),
        ] {
            assert!(notes(&format!("{fresh}{line}")).contains(said), "{line}");
        }
        assert_eq!(notes(&format!("{fresh}replica-priority 100\n# repl-timeout 1")), notes(fresh));
        assert_eq!(refusal(&format!("{fresh}min-replicas-to-write one")).path, "line 2");
        assert_eq!(refusal("sentinel monitor shop 10.1.0.1 6379").path, "line 1");
    }
}
