//! The texts around the table of a cluster.

crate::words::words! {
    TITLE: "{system}, {n} nodes";
    APPLY: "Apply";
    IF_LOST: "If you lose";
    THEN: "the cluster";
    ROWS: "Failures and their effect on the cluster. Select a row to play its run.";
    MORE_ROWS: "Other failures ({n})";
    NOTES: "Assumptions and notes";
    READY: "Ready-made clusters…";
    PASTE: "Paste your own";
    PASTE_HELP: "zoo.cfg, corosync.conf, genesis.json, controller.quorum.voters, sentinel.conf with redis.conf, or the output of rs.conf(), etcdctl member list, pvecm status, consul operator raft list-peers, patronictl list with show-config, or kafka-topics --describe. Nothing leaves the browser, and addresses and keys are never included in links.";
    PASTED: "Your configuration";
    READ: "Read it";
    FILE: "Open a file";
    EDIT: "Nodes and settings";
    ASKS: "Where are these nodes located? Assign each node to a site: a data centre, zone or rack.";
    SYSTEM: "System";
    NAME: "Name";
    SITE: "Site";
    VOTES: "Votes";
    PRIORITY: "Priority";
    GROUP: "Group";
    RACK: "Rack";
    DUTY: "Role";
    VOTER: "member";
    ARBITER: "arbiter";
    SERVER: "server";
    SENTINEL: "sentinel";
    STORE: "store";
    BROKER: "broker";
    CONTROLLER: "controller";
    LEARNER: "learner";
    REMOVE: "Remove {node}";
    ADD: "Add a node";
    DEFAULT: "default";
}
