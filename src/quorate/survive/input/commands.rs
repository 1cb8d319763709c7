//! Recognises a command that was copied without its prompt. Only queries count, as others may change the cluster.

/// The programs that print what importers read, and those that run them elsewhere.
const PROGRAMS: &str = "sudo ssh docker docker-compose podman kubectl oc time watch cd ls cat grep egrep head tail \
    less echo printf curl etcdctl consul pvecm pcs corosync-quorumtool zkCli zkServer zookeeper-shell mongo mongosh \
    redis-cli valkey-cli mysql mariadb psql patronictl kafka-topics kafka-configs kafka-metadata-quorum \
    kafka-broker-api-versions kafka-cluster";
/// The words that make such a command a query, and those that prevent it.
const QUERIES: &str = "cd ls cat grep egrep head tail status health list members nodes describe show select get \
    info role conf config topology master masters replicas slaves sentinels ckquorum quorumtool version \
    versions validators genesis commit srvr stat mntr less";
const CHANGES: &str = "set add remove delete alter edit reconfig stop kill restart";
/// The first two words of queries that are typed into a database's own shell.
const STATEMENTS: &str = "sentinel get-master-addr-by-name,info replication,info sentinel,config get,sentinel master,\
    sentinel masters,sentinel replicas,sentinel slaves,sentinel sentinels,sentinel ckquorum,get /zookeeper/config";
const MONGODB: [&str; 4] =
    ["rs.conf()", "rs.config()", "rs.status()", "db.adminCommand({replSetGetConfig: 1})"];
/// The words with which a program or a person reports a failure.
const FAILURES: &str =
    "down dead offline stopped crashed unreachable unhealthy failed error refused cannot unable";

fn mentions(text: &str, list: &str) -> bool {
    text.split(|c: char| !c.is_alphanumeric())
        .any(|word| list.split(' ').any(|own| own.eq_ignore_ascii_case(word)))
}

/// Whether a line reports an error or a failed member, rather than asking about one.
pub(super) fn reports_failure(text: &str) -> bool {
    // A compound such as `dead-letter` is a name.
    mentions(&text.replace('-', ""), FAILURES) && !mentions(text, "if when") && !text.ends_with('?')
}

pub(super) fn is_query(text: &str) -> bool {
    // An unusual prompt, such as `db1#`, and environment variables may come first.
    let is_prefix = |word: &&str| {
        word.ends_with(['$', '#', '%', '~', '+'])
            || word.starts_with(char::is_uppercase) && word.contains('=')
    };
    let mut words = text.trim_matches(['`', ';']).split_whitespace().skip_while(is_prefix);
    let Some(first) = words.next().filter(|_| !text.starts_with(['#', '"'])) else { return false };
    let program = first.rsplit('/').next().unwrap_or(first).trim_end_matches(".sh");
    let is_option = |word: &str| word.starts_with('-') || word.parse::<u16>().is_ok();
    let opens_shell = || {
        words
            .clone()
            .zip([first].into_iter().chain(words.clone()))
            .all(|(word, before)| is_option(word) || ["-h", "-u", "-U", "-a", "--host"].contains(&before))
    };
    let start = [first, words.clone().next().unwrap_or_default()].join(" ");
    let is_known = STATEMENTS.split(',').any(|own| own.eq_ignore_ascii_case(start.trim_end()))
        || MONGODB
            .iter()
            .any(|own| text.split_once(" = ").map_or(text, |own| own.1).trim_end_matches(';') == *own)
        || ["redis-cli", "valkey-cli", "mongosh", "mysql", "psql"].contains(&program)
            && text.contains(" -")
            && opens_shell()
        || text.ends_with(';') && mentions(first, "show select")
        || PROGRAMS.split(' ').any(|own| own == program) && mentions(text, QUERIES);
    is_known && !mentions(text, CHANGES) && !reports_failure(text)
}
