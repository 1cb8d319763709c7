//! Finds settings that may keep the processes of a cluster from connecting to each other.

use super::facts::CONNECTIONS_ALLOWED;
use super::files::{RedisConfigFile, RedisRole};
use super::topology::RedisAddress;
use crate::survive::input::ImportReport;
use crate::survive::input::settings::matches_word_list;

/// ACL rules that deny a command which a sentinel needs.
const BLOCKING_ACL_RULES: &str = "nocommands -@all -@admin -@dangerous -@slow -@pubsub -@transaction -slaveof -replicaof \
    -info -ping -config -client -multi -exec -publish -subscribe";

/// Records an assumption for each setting that may block connections. `group` is the name of the monitored primary.
pub(super) fn report_blocking_settings(
    files: &[RedisConfigFile<'_>],
    group: &str,
    primary: Option<&RedisAddress>,
    report: &mut ImportReport,
) {
    let servers = || files.iter().filter(|file| file.role == Some(RedisRole::Server));
    let sentinels = || files.iter().filter(|file| file.args_for_name("monitor", group).is_some());
    let user = sentinels().find_map(|file| file.args_for_name("auth-user", group)?.first());
    let passwords = || servers().filter_map(|file| file.get("requirepass")).filter(|own| !own.is_empty());
    for password in [passwords().min(), passwords().max()].into_iter().flatten() {
        if user.is_none()
            && sentinels()
                .any(|file| file.args_for_name("auth-pass", group).is_none_or(|own| own != [password]))
        {
            report.record_assumption(&CONNECTIONS_ALLOWED, "auth-pass");
        }
        let can_log_in = |file: &RedisConfigFile<'_>| {
            ["masterauth", "primaryauth"].iter().any(|key| file.get(key) == Some(password))
                || ["masteruser", "primaryuser"].iter().any(|key| file.get(key).is_some())
        };
        let can_any = servers().any(can_log_in);
        if servers().any(|file| {
            file.is_full_redis_conf() && !can_log_in(file) && (!can_any || file.get("replicaof").is_some())
        }) {
            report.record_assumption(&CONNECTIONS_ALLOWED, "masterauth");
        }
    }
    for rules in
        servers().filter_map(|file| file.args_for_name("user", user.map_or("default", String::as_str)))
    {
        let last = |list| rules.iter().rposition(|rule| matches_word_list(rule, list));
        if last("off") > last("on")
            || last(BLOCKING_ACL_RULES) > last("+@all allcommands +slaveof +replicaof")
        {
            report.record_assumption(&CONNECTIONS_ALLOWED, "user");
        }
    }
    if primary.is_some_and(|own| !own.is_local()) && files.iter().any(RedisConfigFile::is_loopback_only) {
        report.record_assumption(&CONNECTIONS_ALLOWED, "bind");
    }
}
