//! Commands and settings that bear on the quorum, and that no reader follows. They are named in a note, as the list
//! beside them may be older than they are.

use super::source::{left_out, lines};
use crate::scenario::Words;

/// The note that a text has such lines, if it has.
pub(in crate::survive) fn note(text: &str, signs: &[&str]) -> Option<Words> {
    left_out(lines(text).filter(|line| {
        let lower = line.text.to_lowercase();
        let words: Vec<&str> =
            lower.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
        let spaced = format!(" {} ", words.join(" "));
        signs.iter().any(|sign| spaced.contains(&format!(" {sign} ")))
    }))
}

#[cfg(test)]
mod tests {
    use crate::survive::import::tests::{CONSUL, COROSYNC, ETCD, KRAFT, MONGO, PVECM, ZOO, notes, summary};

    #[test]
    fn what_follows_a_list_and_may_change_the_answer_is_noted() {
        for (list, line) in [
            (ETCD[0], "$ etcdctl member remove 1a"),
            (ETCD[1], "ETCD_PRE_VOTE=false"),
            (ETCD[3], "Member 1a removed from cluster 2b"),
            (CONSUL, "$ consul operator autopilot set-config -cleanup-dead-servers=false"),
            (ETCD[0], "$ etcd --force-new-cluster"),
            (ETCD[0], "$ etcdutl snapshot restore backup.db"),
            (CONSUL, "min_quorum = 3"),
            (CONSUL, "redundancy_zone_tag = \"az\""),
            (CONSUL, "RedundancyZoneTag = \"az\""),
            (CONSUL, "\"UpgradeVersionTag\": \"build\","),
            (CONSUL, "$ consul operator autopilot set-config -upgrade-version-tag=build"),
            (CONSUL, "$ cp new.json raft/peers.json"),
            (CONSUL, "{\"CleanupDeadServers\":false}"),
            (KRAFT, "$ kafka-metadata-quorum.sh remove-controller -i 3"),
            (KRAFT, "4  5012  0  1700000000000  1700000000000  Follower"),
            (PVECM, "root@pve:~# pvecm expected 1"),
            (COROSYNC, "[root@a ~]# pcs quorum update auto_tie_breaker=1"),
            (COROSYNC, "two_node=1"),
            (MONGO[0], "{ defaultWriteConcern: { w: 1 }, ok: 1 }"),
            (ZOO, "/etc/zoo.cfg:oraclePath=/x"),
            (ZOO, "java -Dreadonlymode.enabled=true"),
        ] {
            let (text, number) = (format!("{list}{line}"), list.lines().count() + 1);
            assert_eq!(summary(&text), summary(list), "{line}");
            assert!(notes(&text).contains(&format!("Line {number}: `")), "{line}: {}", notes(&text));
        }
    }
}
