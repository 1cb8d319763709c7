//! Interface text for the fault-tolerance panel.

crate::words::words! {
    TITLE: "{system}, {n} nodes";
    APPLY: "Apply";
    IF_LOST: "If you lose";
    THEN: "the cluster";
    ROWS: "Failures and their effect on the cluster. Select a row to play its run.";
    MORE_ROWS: "Other failures ({n})";
    NOTES: "Notes";
    ASSUMPTIONS: "Assumptions ({n})";
    TOGETHER: "Paste any missing output together with your original input.";
    CONFIRM: "Confirm";
    RECOVERY: "What a forced recovery risks";
    SEVERAL: "Open one file at a time, unless the files describe one cluster.";
    HOST: "Host";
    REPLICATION: "Replication";
    SYNC: "synchronous now";
    NOSYNC: "never synchronous";
    LAG: "Lag (bytes)";
    READY: "Ready-made clusters…";
    PASTE: "Paste your own";
    PASTE_HELP: "Use this to review a design, not to handle an incident. Paste all the files and output that describe one cluster: zoo.cfg, corosync.conf, genesis.json, sentinel.conf and redis.conf, SENTINEL masters, INFO replication, patronictl list and show-config, patroni.yml, etcdctl member list, kafka-topics --describe and server.properties, MySQL’s SHOW VARIABLES, rs.conf(), pvecm status, or consul operator raft list-peers. Nothing leaves the browser, and links never include addresses or passwords.";
    ADDRESSES: "Addresses (not saved or shared):";
    PASTED: "Your configuration";
    READ: "Read it";
    FILE: "Open files";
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
