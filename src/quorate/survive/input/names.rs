//! Names imported nodes and sites after their hosts, or by number.

use super::source::is_invisible;
use crate::survive::model::private::public_name;
use crate::survive::model::redaction::unused_variant;
use crate::survive::model::{Member, NAME_MAX};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum length of a name in characters, leaving room for a suffix that distinguishes duplicates.
const LENGTH_MAX: usize = NAME_MAX - 6;

/// Replaces each node's raw name from the file (a name, host, URL or empty string) with its final name. If the
/// redacted name is empty or a duplicate, the node is called `numbered(index)`.
pub(in crate::survive) fn assign(nodes: &mut [Member], numbered: impl Fn(usize) -> String) {
    let candidates: Vec<_> = nodes.iter().map(|node| redact_name(&node.name)).collect();
    let mut counts = BTreeMap::new();
    for candidate in candidates.iter().flatten() {
        *counts.entry(candidate.clone()).or_insert(0) += 1;
    }
    let mut taken: BTreeSet<String> = counts.keys().map(|candidate| candidate.to_lowercase()).collect();
    for (index, (node, candidate)) in nodes.iter_mut().zip(candidates).enumerate() {
        node.name = candidate
            .filter(|candidate| counts[candidate] == 1)
            .unwrap_or_else(|| unused_variant(&numbered(index), |name| taken.contains(name)));
        taken.insert(node.name.to_lowercase());
    }
}

/// Adds `name` to `taken` and returns it, with a numeric suffix if it was already taken.
pub(in crate::survive) fn reserve_unique(name: &str, taken: &mut BTreeSet<String>) -> String {
    let (mut free, mut number) = (name.to_owned(), 1);
    while !taken.insert(free.clone()) {
        number += 1;
        free = format!("{name}-{number}");
    }
    free
}

/// Returns the [`public_name`] of a name from a file, without invisible characters and short enough for a cluster.
pub(in crate::survive) fn redact_name(name: &str) -> Option<String> {
    let printable: String =
        name.chars().filter(|&c| !is_invisible(c) && (!c.is_control() || c.is_whitespace())).collect();
    Some(public_name(&printable)?.chars().take(LENGTH_MAX).collect::<String>().trim_end().to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_kept_and_hosts_are_cut_to_their_first_label() {
        for (name, shown) in [
            ("fra-1", "fra-1"),
            ("node.1", "node.1"),
            ("节点一", "节点一"),
            ("db-1.prod.example.com:27017", "db-1"),
            ("https://etcd-a.example.com:2380/x", "etcd-a"),
            ("rs0-shard-00-01.example.net", "rs0-shard-00-01"),
            (" Big\u{202e}  Stake, www.stake.example\n", "Big Stake stake"),
        ] {
            assert_eq!(redact_name(name).as_deref(), Some(shown));
        }
    }

    #[test]
    fn addresses_in_disguise_are_dropped() {
        for name in [
            "10.0.0.1:27017",
            "ip-10-0-0-1.ec2.internal",
            "node_192_168_1_20",
            "10.0.0.1.nip.io",
            "[2001:db8::1]:2888",
            "pod-2001-db8--1",
            "ip-0a000001",
            "8e9e05c52164694d",
            "https://root:secret@db.example.com",
            "cosmosvaloper1qqqsyqcyq5rqwzqfpg9scrgwpugpzysn",
            "mine: QUJDREVGR0hJSktMTU5PUFFS+1RVVldYWVo/YmNkZWY=",
            "localhost:27018",
            "",
        ] {
            assert_eq!(redact_name(name), None, "{name}");
        }
    }

    #[test]
    fn equal_names_are_numbered_around_those_that_are_taken() {
        let mut nodes = ["db.east.example", "db.west.example", "node-1", &"x-".repeat(90)].map(Member::new);
        assign(&mut nodes, |index| format!("node-{}", index + 1));
        assert_eq!([&nodes[0].name, &nodes[1].name, &nodes[2].name], ["node-a", "node-2", "node-1"]);
        assert_eq!(nodes[3].name.len(), LENGTH_MAX);
    }
}
