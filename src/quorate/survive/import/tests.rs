//! What holds for every format, and the samples that the formats' own tests share.

use super::{InputError, import, is_cluster};
use crate::model::Lang;
use crate::survive::model::Member;

pub(in crate::survive) const ZOO: &str = include_str!("samples/zoo.cfg");
pub(in crate::survive) const COROSYNC: &str = include_str!("samples/corosync.conf");
pub(in crate::survive) const GENESIS: &str = include_str!("samples/genesis.json");
pub(in crate::survive) const GENTXS: &str = include_str!("samples/gentxs.json");
pub(in crate::survive) const MONGO: [&str; 3] = [
    include_str!("samples/mongosh.out"),
    include_str!("samples/mongo.out"),
    include_str!("samples/mongo.json"),
];
pub(in crate::survive) const ETCD: [&str; 4] = [
    include_str!("samples/etcd.out"),
    include_str!("samples/etcd-table.out"),
    include_str!("samples/etcd-fields.out"),
    include_str!("samples/etcd.json"),
];
pub(in crate::survive) const CONSUL: &str = include_str!("samples/consul.out");
pub(in crate::survive) const KRAFT: &str = include_str!("samples/server.properties");
pub(in crate::survive) const PVECM: &str = include_str!("samples/pvecm.out");
pub(in crate::survive) const SENTINEL: &str = include_str!("samples/sentinel.conf");
pub(in crate::survive) const PATRONI: &str = include_str!("samples/patronictl.out");
pub(in crate::survive) const TOPIC: &str = include_str!("samples/kafka-topics.out");
const DOCUMENT: &str = "{\"system\": \"etcd\",\n \"nodes\": [{\"name\": \"a\"}]}\n";

pub(super) fn samples() -> impl Iterator<Item = &'static str> {
    [ZOO, COROSYNC, GENESIS, GENTXS, CONSUL, KRAFT, PVECM, SENTINEL, PATRONI, TOPIC, DOCUMENT]
        .into_iter()
        .chain(MONGO)
        .chain(ETCD)
}

/// The nodes, each with its votes and whatever else is not the default.
pub(in crate::survive) fn summary(text: &str) -> String {
    let cluster = import(text).expect("a cluster").cluster;
    let describe = |node: &Member| {
        let parts = [
            Some(node.name.clone()),
            Some(if node.learner { "learner".into() } else { node.votes.to_string() }),
            node.arbiter.then(|| "arbiter".into()),
            (!node.started).then(|| "unstarted".into()),
            (node.priority != 1.0).then(|| format!("priority={}", node.priority)),
            node.group.map(|group| format!("group={group}")),
            node.id.map(|id| format!("id={id}")),
            node.site.map(|site| format!("at {}", cluster.sites[site])),
        ];
        parts.into_iter().flatten().collect::<Vec<_>>().join(" ")
    };
    cluster.nodes.iter().map(describe).collect::<Vec<_>>().join(", ")
}

pub(in crate::survive) fn notes(text: &str) -> String {
    import(text).expect("a cluster").notes.iter().map(|note| note.get(Lang::En)).collect::<Vec<_>>().join(" ")
}

pub(in crate::survive) fn cluster(text: &str) -> crate::survive::Cluster {
    import(text).unwrap_or_else(|refusal| panic!("{refusal}\n{text}")).cluster
}

pub(in crate::survive) fn assumed(text: &str) -> String {
    cluster(text).assumptions.join(", ")
}

pub(in crate::survive) fn refusal(text: &str) -> InputError {
    assert!(is_cluster(text), "{text}");
    import(text).unwrap_err()
}

#[test]
fn no_address_or_key_reaches_the_cluster() {
    for text in samples() {
        let cluster = format!("{:?}", import(text).expect("a cluster").cluster).to_lowercase();
        for private in ["10.1", "10-1", "db8", "corp", "://", "2380", "2888", "27017", "c0ffee", "secret"] {
            assert!(!cluster.contains(private), "{private} in {cluster}");
        }
    }
}

#[test]
fn no_message_has_a_password_or_an_address() {
    for sample in [SENTINEL, PATRONI, TOPIC, ZOO, COROSYNC, PVECM, CONSUL, KRAFT, ETCD[0], MONGO[0], GENESIS]
    {
        let lines: Vec<&str> = sample.lines().collect();
        let changed = |at: usize, line: &str| [&lines[..at], &[line], &lines[at + 1..]].concat().join("\n");
        let mut texts =
            vec![format!("{sample}{ZOO}"), format!("{KRAFT}{sample}"), "masterauth secret".into()];
        for (at, line) in lines.iter().enumerate() {
            texts.extend(["", &format!("{line} secret 10.1.0.7")].map(|line| changed(at, line)));
        }
        for text in texts {
            let said =
                import(&text).map_or_else(|error| error.to_string(), |imported| format!("{imported:?}"));
            assert!(
                ["secret", "10.1", "corp", "c0ffee"].iter().all(|private| !said.contains(private)),
                "{said}"
            );
        }
    }
}

#[test]
fn files_as_people_save_them_give_the_same_cluster() {
    for text in samples() {
        for saved in [
            format!("\u{feff}{text}"),
            text.replace('\n', "\r\n"),
            text.replace('\n', "\r\r\n"),
            text.replace('\n', "\r"),
            text.replace('\n', " \t\n\n    "),
            text.replace(' ', "\t"),
            text.replace(' ', "\u{a0}"),
            text.replace('\n', "\x1b[0m\n\x1b[1;32m"),
            text.trim_end().into(),
            format!("[root@db-1 ~]# cat file\n{text}"),
            format!("root@db-1:~$ etcdctl --endpoints=https://db-1:2379 member list\n{text}root@db-1:~$ "),
            format!("```\n{text}```\n"),
        ] {
            assert_eq!(import(&saved), import(text), "{saved}");
        }
    }
}

#[test]
fn a_second_system_in_the_text_is_noted() {
    let all =
        [ZOO, COROSYNC, CONSUL, KRAFT, PVECM, ETCD[0], ETCD[3], MONGO[0], GENESIS, SENTINEL, PATRONI, TOPIC];
    for (first, second) in all.iter().flat_map(|a| all.map(|b| (*a, b))).filter(|(a, b)| a != b) {
        let text = format!("{first}\n$ next\n{second}");
        // These pairs describe one cluster.
        let related: [&[&str]; 3] = [&[COROSYNC, PVECM], &[KRAFT, TOPIC], &[PATRONI, ETCD[0], ETCD[3]]];
        if import(&text).is_ok()
            && !related.iter().any(|pair| pair.contains(&first) && pair.contains(&second))
        {
            assert!(notes(&text).contains("was not used"), "{text}");
            assert!(["other-system", "unread-lines"].iter().any(|id| assumed(&text).contains(id)), "{text}");
        }
    }
}

#[test]
fn other_documents_are_not_taken_for_clusters() {
    for text in [
        "",
        "{}",
        "# Notes\n\nSentinel is a failover tool.",
        "---\nrepository: x/y\n---",
        "const c = {\n  resources: 3,\n};",
        r#"{"protocol": "raft", "system": "etcd"}"#,
        r#"{"recording": 1, "system": "etcd", "nodes": ["a", "b"]}"#,
        r#"{"scenario": {"protocol": "raft", "members": [{"host": "a"}]}}"#,
        r#"[{"process": 0, "type": "invoke", "f": "read"}]"#,
        "{\"process\": 0, \"result\": 1}\n{\"process\": 1}",
        "{:process 0, :type :info, :value {:members [{:host \"a\"}]}}",
        "process,type,value\n1,started,3",
    ] {
        assert!(!is_cluster(text) && import(text).is_err(), "{text}");
    }
}

#[test]
fn deep_nesting_is_refused() {
    for (start, level) in
        [("{\"validators\":", "["), ("{members: [{host:", "{a:"), ("totem {\n", "a {\nb {\n")]
    {
        refusal(&(start.to_owned() + &level.repeat(50_000)));
    }
}

#[test]
fn no_mutation_panics() {
    const PIECES: [&str; 20] = [
        "",
        "{",
        "}",
        "[",
        "]",
        "\"",
        "'",
        "“",
        "\\",
        "\n",
        ":",
        ",",
        "|",
        "(",
        "/*",
        "\x1b[",
        "节",
        "-",
        "0",
        "99999999999999999999",
    ];
    let mut state = 0x9e37_79b9_7f4a_7c15_u64;
    let mut below = |bound: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (state >> 33) as usize % bound
    };
    for sample in samples() {
        for _ in 0..200 {
            let mut chars: Vec<char> = sample.chars().collect();
            for _ in 0..=below(3) {
                let start = below(chars.len() + 1);
                let end = chars.len().min(start + [0, 1, 8, 2000][below(4)]);
                chars.splice(start..end, PIECES[below(PIECES.len())].chars());
            }
            if let Err(error) = import(&chars.into_iter().collect::<String>()) {
                assert!(!error.sentence(Lang::Zh).contains('\n'));
            }
        }
    }
}

#[test]
fn an_unknown_text_is_not_quoted() {
    for text in
        ["hunter2", "hunter2==", "ssl.key.password=hunter2\nacks=1", "user default on >hunter2\nport 6379"]
    {
        let said = import(text).unwrap_err().to_string();
        assert!(said.contains("unknown format") && !said.contains("hunter2"), "{said}");
    }
}

#[test]
fn a_setting_in_a_command_or_another_file_is_named() {
    let command = "$ kafka-configs.sh --alter --add-config unclean.leader.election.enable=true";
    let changed = format!("{TOPIC}\n{command}");
    assert_ne!(notes(&changed), notes(TOPIC));
    assert!(notes(&format!("{SENTINEL}\ninclude /etc/redis/local.conf")).contains("include"));
}
