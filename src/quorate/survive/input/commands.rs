//! Recognises commands that were pasted without a prompt. Only read-only queries are accepted, because other
//! commands may have changed the cluster.

use super::settings::matches_word_list;

/// Programs whose output the importers read, and wrappers such as `ssh` that run them.
const KNOWN_PROGRAMS: &str = "sudo ssh docker docker-compose podman kubectl oc time watch cd ls cat grep egrep head tail \
    less echo printf curl etcdctl consul pvecm pcs corosync-quorumtool zkCli zkServer zookeeper-shell mongo mongosh \
    redis-cli valkey-cli mysql mariadb psql patronictl kafka-topics kafka-configs kafka-metadata-quorum \
    kafka-broker-api-versions kafka-cluster";
/// Words that mark a command as read-only, unless it also contains one of the `MUTATING_WORDS`.
const READ_ONLY_WORDS: &str = "cd ls cat grep egrep head tail status health list members nodes describe show select get \
    info role conf config topology master masters replicas slaves sentinels ckquorum corosync-quorumtool version \
    validators genesis commit srvr stat mntr less list-peers get-config show-config \
    get-master-addr-by-name kafka-broker-api-versions list-endpoints";
const MUTATING_WORDS: &str =
    "set add remove delete alter edit reconfig stop kill restart reboot poweroff halt shutdown drain";
/// The first two words of queries that are typed into a database's own shell.
const DATABASE_SHELL_QUERIES: &str = "sentinel get-master-addr-by-name,info replication,info sentinel,config get,sentinel master,\
    sentinel masters,sentinel replicas,sentinel slaves,sentinel sentinels,sentinel ckquorum,get /zookeeper/config";
const MONGODB_QUERIES: [&str; 4] =
    ["rs.conf()", "rs.config()", "rs.status()", "db.adminCommand({replSetGetConfig: 1})"];
/// Words that indicate a failure in program output or prose.
const FAILURE_WORDS: &str =
    "down dead offline stopped crashed unreachable unhealthy failed error refused cannot unable";
const FAILURE_WORDS_ZH: &str =
    "宕机 挂了 挂掉 离线 掉线 停止 已停机 崩溃 失败 失联 无法 不可用 不可达 未运行 没有运行";
/// The words that report a failure when they are negated.
const HEALTHY_STATE_WORDS: &str = "run* respond* reachable healthy available work* start* serving up";

/// Returns whether `text` contains a word or option from the space-separated `list`. A compound such as `master-3`
/// or `dead-letter` counts as one word.
fn contains_any_word(text: &str, list: &str) -> bool {
    let mut words = text.split(|c: char| !c.is_alphanumeric() && c != '-');
    words.any(|word| matches_word_list(&word.trim_matches('-').to_lowercase(), list))
}

/// Whether a line reports an error or a failed member, rather than asking about one.
pub(super) fn reports_failure(text: &str) -> bool {
    text.replace("n't", " not").replace("no longer", "not").split([',', '，']).any(|clause| {
        let is_negated = clause
            .split("not ")
            .skip(1)
            .filter_map(|rest| rest.split(' ').next())
            .any(|word| contains_any_word(word, HEALTHY_STATE_WORDS));
        let is_question =
            contains_any_word(clause, "if when") || clause.contains("如果") || clause.ends_with(['?', '？']);
        let is_in_chinese = FAILURE_WORDS_ZH.split(' ').any(|word| clause.contains(word));
        (contains_any_word(clause, FAILURE_WORDS) || is_negated || is_in_chinese) && !is_question
    })
}

pub(super) fn is_read_only_command(text: &str) -> bool {
    // An unusual prompt, such as `db1#`, and environment variables may come first.
    let is_prefix = |word: &&str| {
        word.ends_with(['$', '#', '%', '~', '+'])
            || word.starts_with(char::is_uppercase) && word.contains('=')
    };
    let mut words = text.trim_matches(['`', ';']).split_whitespace().skip_while(is_prefix);
    let Some(first) = words.next().filter(|_| !text.starts_with(['#', '"'])) else { return false };
    let program = first.rsplit('/').next().unwrap_or(first).trim_end_matches(".sh");
    let is_option = |word: &str| word.starts_with('-') || word.parse::<u16>().is_ok();
    let mut arguments = words.clone().zip([first].into_iter().chain(words.clone()));
    let opens_shell = matches_word_list(program, "redis-cli valkey-cli mongosh mysql psql")
        && text.contains(" -")
        && arguments.all(|(word, before)| is_option(word) || matches_word_list(before, "-h -u -U -a --host"));
    let start = [first, words.clone().next().unwrap_or_default()].join(" ");
    let is_known = DATABASE_SHELL_QUERIES.split(',').any(|own| own.eq_ignore_ascii_case(start.trim_end()))
        || MONGODB_QUERIES.contains(&text.split_once(" = ").map_or(text, |own| own.1).trim_end_matches(';'))
        || opens_shell
        || text.ends_with(';') && contains_any_word(first, "show select")
        || matches_word_list(program, KNOWN_PROGRAMS) && contains_any_word(text, READ_ONLY_WORDS);
    is_known && !contains_any_word(&text.replace('-', " "), MUTATING_WORDS) && !reports_failure(text)
}
