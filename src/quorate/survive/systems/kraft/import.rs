//! Kafka's `controller.quorum.voters`, as a property or as a variable of a container, and the `CurrentVoters` that
//! `kafka-metadata-quorum describe --status` prints.

use crate::scenario::{Refusal, words};
use crate::survive::input::lists::Lists;
use crate::survive::input::source::{Line, left_out, lines};
use crate::survive::input::{Report, json, names};
use crate::survive::model::{Cluster, Member, System};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

const VOTERS: &str = "controller.quorum.voters";
/// What stands in place of [`VOTERS`] where the voters can change while the cluster runs.
const BOOTSTRAP: &str = "controller.quorum.bootstrap.servers";
const QUOTES: [char; 2] = ['"', '\''];

/// A controller's id, and its host if that is known.
type Voter = (u64, String);

/// Whether a text names the controllers.
pub(super) fn is_config(text: &str) -> bool {
    lines(text).any(|line| {
        line.text.starts_with("CurrentVoters:")
            || [VOTERS, BOOTSTRAP].iter().any(|key| value(line, key).is_some())
    })
}

/// Reads the controllers.
pub(super) fn read(text: &str, report: &mut Report) -> Result<Cluster, Refusal> {
    let notes = &mut report.notes;
    let (mut found, mut others, mut rest) = (Vec::new(), Vec::new(), lines(text).peekable());
    while let Some(line) = rest.next() {
        let voters = if let Some(list) = line.text.strip_prefix("CurrentVoters:") {
            current(list).ok_or_else(|| {
                line.refuse(words!("a whole list of voters, as `kafka-metadata-quorum` prints it"))
            })?
        } else if let Some(start) = value(line, VOTERS) {
            // Kubernetes has the name of a variable on one line, and its value on the next.
            let below = rest.next_if(|next| start.is_empty() && next.text.starts_with("value:"));
            let mut list = below.map_or(start, |next| unfolded(&next.text["value:".len()..])).to_owned();
            while let Some(next) = rest.next_if(|next| continues(&list, next.text)) {
                list.truncate(list.trim_end_matches('\\').len());
                list.push_str(next.text);
            }
            configured(&list)
                .ok_or_else(|| line.refuse(words!("a list of voters such as `1@host:9093,2@other:9093`")))?
        } else {
            let is_stray =
                value(line, BOOTSTRAP).is_some() || voter(line.text).is_some() || is_replica(line.text);
            others.extend(is_stray.then_some(line));
            continue;
        };
        if ids(&voters).len() < voters.len() {
            return Err(line.refuse(words!("a list of voters with different ids")));
        }
        found.push((line, voters));
    }
    let (ids, mut nodes): (Vec<u64>, Vec<Member>) = with_hosts(&found)
        .last(Voter::clone, notes)
        .into_iter()
        .map(|(_, (id, host))| (id, Member::new(host)))
        .unzip();
    if let Some(line) = others.first().filter(|_| nodes.is_empty()) {
        return Err(line.refuse(words!(
            "followed by the output of `kafka-metadata-quorum describe --status`, which has the voters"
        )));
    }
    notes.extend(left_out(others));
    // Some installers make a controller's id from its address.
    let are_small = ids.iter().all(|&id| id <= 9_999);
    names::assign(&mut nodes, |index| {
        format!("controller-{}", if are_small { ids[index] } else { index as u64 + 1 })
    });
    Ok(Cluster::new(System::KRaft, nodes))
}

fn ids(voters: &[Voter]) -> BTreeSet<u64> {
    voters.iter().map(|(id, _)| *id).collect()
}

/// The lists, in which a voter without a host has that from the last list of the same ids that gives one.
fn with_hosts<'a>(found: &[(Line<'a>, Vec<Voter>)]) -> Lists<'a, Voter> {
    let mut hosts: BTreeMap<_, BTreeMap<u64, String>> = BTreeMap::new();
    for (_, voters) in found {
        hosts
            .entry(ids(voters))
            .or_default()
            .extend(voters.iter().filter(|(_, host)| !host.is_empty()).cloned());
    }
    let mut lists = Lists::new();
    for (line, voters) in found {
        let known = &hosts[&ids(voters)];
        lists.is_open = false;
        for (id, host) in voters {
            lists.push(*line, (*id, known.get(id).filter(|_| host.is_empty()).unwrap_or(host).clone()));
        }
    }
    lists
}

/// What follows a key that is set, also in the form `KAFKA_CONTROLLER_QUORUM_VOTERS`.
fn value<'a>(line: Line<'a>, key: &str) -> Option<&'a str> {
    let at = line.text.to_ascii_lowercase().replace('_', ".").find(key)?;
    let rest = line.text[at + key.len()..].trim_start_matches(QUOTES).trim_start();
    let is_name = rest.is_empty() && line.text[..at].contains("name:");
    let is_bare = is_name || rest.split(',').next().and_then(voter).is_some();
    let value = rest.strip_prefix(['=', ':']).or(is_bare.then_some(rest))?;
    (!line.text.starts_with(['#', '!'])).then(|| unfolded(value))
}

/// A value without the `>-` with which YAML begins a folded text.
fn unfolded(value: &str) -> &str {
    value.trim_start_matches([' ', '\t', '>', '|', '-'])
}

/// Whether a line is a voter's row of `describe --replication`.
fn is_replica(line: &str) -> bool {
    line.starts_with(|c: char| c.is_ascii_digit()) && (line.ends_with("Leader") || line.ends_with("Follower"))
}

/// Whether a list goes on in the next line.
fn continues(list: &str, next: &str) -> bool {
    let start = next.trim_start_matches([',', '"', '\'']).split('@').next().unwrap_or_default();
    list.ends_with(",\\") || next.contains('@') && start.parse::<u64>().is_ok()
}

/// Reads `id@host:port,…`, up to a comment or the next argument of a command.
fn configured(list: &str) -> Option<Vec<Voter>> {
    let words = list.split(|c: char| c == ',' || c.is_whitespace()).map(|word| word.trim_matches(QUOTES));
    let words = words.filter(|word| !word.is_empty()).take_while(|word| !word.starts_with(['#', '-', '\\']));
    let is_cut = list.ends_with(',');
    words.map(voter).collect::<Option<Vec<_>>>().filter(|voters| !voters.is_empty() && !is_cut)
}

fn voter(word: &str) -> Option<Voter> {
    let (id, address) = word.split_once('@')?;
    let (host, port) = address.rsplit_once(':').filter(|_| !address.contains('@'))?;
    port.parse::<u16>().ok()?;
    Some((id.parse().ok()?, host.into()))
}

/// Reads `[1,2,3]`, or since Kafka 3.9 `[{"id": 1, "endpoints": ["CONTROLLER://host:port"]}, …]`.
fn current(list: &str) -> Option<Vec<Voter>> {
    let list: Value = serde_json::from_str(list).ok()?;
    let read = |item: &Value| {
        let address = item["endpoints"][0].as_str().and_then(|url| url.split_once("://")?.1.rsplit_once(':'));
        Some((item.get("id").unwrap_or(item).as_u64()?, address.map_or("", |(host, _)| host).into()))
    };
    json::items(&list).iter().map(read).collect::<Option<Vec<_>>>().filter(|voters| !voters.is_empty())
}

#[cfg(test)]
mod tests {
    use crate::survive::import::tests::{KRAFT, notes, refusal, summary};

    #[test]
    fn the_voters_however_they_are_given() {
        assert_eq!(summary(KRAFT), "ctl-a 1, ctl-b 1, controller-3 1");
        for text in [
            "controller.quorum.voters = 1@a:9093, 2@b:9093",
            "controller.quorum.voters=1@a:9093,\\\n  2@b:9093\nnode.id=1",
            "environment:\n  KAFKA_CONTROLLER_QUORUM_VOTERS: '1@a:9093,2@b:9093' # both",
            "KAFKA_CONTROLLER_QUORUM_VOTERS: >-\n  1@a:9093,\n  2@b:9093",
            "- name: KAFKA_CONTROLLER_QUORUM_VOTERS\n  value: \"1@a:9093,2@b:9093\"",
            "docker run -e KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=1@a:9093,2@b:9093 \\\n -e X=1 kafka",
            r#"CurrentVoters: [{"id": 1, "endpoints": ["C://a:9093"]}, {"id": 2, "endpoints": ["C://b:9093"]}]"#,
        ] {
            assert_eq!((summary(text), notes(text)), ("a 1, b 1".into(), String::new()), "{text}");
        }
        assert_eq!(summary("LeaderId: 7\nCurrentVoters:  [7,8]"), "controller-7 1, controller-8 1");
    }

    #[test]
    fn the_same_ids_without_hosts_are_the_same_voters() {
        let config = "controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093";
        for text in [format!("{config}\nCurrentVoters: [1,2,3]"), format!("CurrentVoters: [3,1,2]\n{config}")]
        {
            assert_eq!((summary(&text), notes(&text)), ("a 1, b 1, c 1".into(), String::new()), "{text}");
        }
        for other in ["CurrentVoters: [1,2,4]", &config.replace("@c", "@d")] {
            assert!(notes(&format!("{config}\n{other}")).starts_with("Line 2: another list"), "{other}");
        }
    }

    #[test]
    fn what_is_not_a_whole_list_is_refused() {
        for rest in [
            "voters=1@a:9093,2b:9093",
            "voters=1@a:9093,1@b:9093",
            "voters=1@a:9093,",
            "voters=${ALL}",
            "bootstrap.servers=a:9093",
        ] {
            assert_eq!(refusal(&format!("node.id=1\ncontroller.quorum.{rest}")).path, "line 2", "{rest}");
        }
    }
}
