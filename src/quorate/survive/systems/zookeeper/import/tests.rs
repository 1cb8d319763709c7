//! Tests of the importer.

use crate::survive::import::tests::{ZOO, assumed, notes, refusal, summary};

#[test]
fn groups_weights_and_observers() {
    assert_eq!(
        summary(ZOO),
        "zk-a 2 group=1, zk-b 1 group=1, server.3 1 group=2, zk-d 1 group=3, server.5 learner"
    );
    assert_eq!(notes(ZOO), "");
}

#[test]
fn the_output_of_config() {
    let text = "[zk: localhost:2181(CONNECTED) 0] config\nserver.10=b:2888:3888:participant;0.0.0.0:2181\n\
                server.2=0.0.0.0:2888:3888:participant;0.0.0.0:2181\nversion=100000000\n";
    assert_eq!(summary(text), "server.2 1, b 1");
}

#[test]
fn the_syntax_of_java_properties() {
    let text =
        "! old\nserver.1 : a\\:2888\\:3888\nserver.2 \\u0062:2888:\\\n   3888:OBSERVER\n#server.3=c:1:2";
    assert_eq!(summary(text), "a 1, b learner");
}

#[test]
fn all_servers_on_one_line() {
    let servers = "server.1=a:1:2;3 server.2=b:1:2:observer;3";
    for text in [
        servers.into(),
        servers.replace(";3", ""),
        servers.replace(' ', ","),
        format!("  ZOO_SERVERS: {servers} # both"),
        format!("- ZOO_SERVERS={servers}\n- ZOO_SERVERS={servers}"),
        format!("export ZOO_SERVERS=\"{servers}\""),
    ] {
        assert_eq!((summary(&text), notes(&text)), ("a 1, b learner".into(), String::new()), "{text}");
    }
}

#[test]
fn what_looks_like_a_server_and_is_not_read_is_noted() {
    for stray in
        ["Server.2=b:1:2", "server2=b:1:2", "2=b:2888:3888", "server.2=b:1:2;3 c:1:2", "reconfig -remove 1"]
    {
        assert!(notes(&format!("server.1=a:1:2\n{stray}")).starts_with("Line 2: this looks like"), "{stray}");
    }
}

#[test]
fn two_files_are_not_added_up() {
    for start in ["tickTime=1", "$ cat zoo.cfg", "bash-5.1$ cat a", "/ # cat a", "PS C:\\zk> type a"] {
        let text = format!("{start}\nserver.1=a:1:2\nserver.2=b:1:2\n{start}\nserver.3=c:1:2");
        assert_eq!(summary(&text), "c 1");
        assert!(notes(&text).starts_with("Line 5: another list"));
    }
}

#[test]
fn what_is_assumed_is_noted() {
    assert_eq!(assumed("tickTime=2000"), "standalone");
    assert_eq!(assumed("dynamicConfigFile=/x\nserver.1=a:1:2"), "dynamic-config");
    assert_eq!(assumed("dynamicConfigFile=/x\nserver.1=a:1:2:participant"), "");
    assert!(notes("server.1=a:1:2\nserver.1=b:1:2").starts_with("Line 2: `server.1` is set again"));
}

#[test]
fn mistakes_and_unmodelled_settings_are_refused_with_their_line() {
    for (rest, line) in [
        ("oraclePath=/x", 2),
        ("server.2=b", 2),
        ("server.2=b:1:2:obsever", 2),
        ("server.x=b:1:2", 2),
        ("weight.1=2", 1),
        ("group.1=1:2", 2),
        ("group.1=1\ngroup.2=1", 3),
        ("group.1=1\nweight.1=-1", 3),
        ("server.2=b:1:2:observer\ngroup.1=1:2", 3),
    ] {
        assert_eq!(refusal(&format!("server.1=a:1:2\n{rest}")).path, format!("line {line}"), "{rest}");
    }
    assert_eq!(refusal("tickTime=1\ndynamicConfigFile=/zoo.cfg.dynamic").path, "line 2");
}
