//! Finds settings that may keep the processes of a cluster from connecting to each other.

use super::facts::ACCESS;
use super::files::{File, Role};
use super::layout::Address;
use crate::survive::input::Report;
use crate::survive::input::settings::is_among;

/// ACL rules that deny a command which a sentinel needs.
const DENIALS: &str = "nocommands -@all -@admin -@dangerous -@slow -@pubsub -@transaction -slaveof -replicaof \
    -info -ping -config -client -multi -exec -publish -subscribe";

/// Records an assumption for each setting that may block connections. `group` is the name of the monitored primary.
pub(super) fn check(files: &[File<'_>], group: &str, primary: Option<&Address>, report: &mut Report) {
    let servers = || files.iter().filter(|file| file.role == Some(Role::Server));
    let sentinels = || files.iter().filter(|file| file.named("monitor", group).is_some());
    let user = sentinels().find_map(|file| file.named("auth-user", group)?.first());
    let passwords = || servers().filter_map(|file| file.get("requirepass")).filter(|own| !own.is_empty());
    for password in [passwords().min(), passwords().max()].into_iter().flatten() {
        if user.is_none()
            && sentinels().any(|file| file.named("auth-pass", group).is_none_or(|own| own != [password]))
        {
            report.assume(&ACCESS, "auth-pass");
        }
        let can_log_in = |file: &File<'_>| {
            ["masterauth", "primaryauth"].iter().any(|key| file.get(key) == Some(password))
                || ["masteruser", "primaryuser"].iter().any(|key| file.get(key).is_some())
        };
        let can_any = servers().any(can_log_in);
        if servers().any(|file| {
            file.is_redis_conf() && !can_log_in(file) && (!can_any || file.get("replicaof").is_some())
        }) {
            report.assume(&ACCESS, "masterauth");
        }
    }
    for rules in servers().filter_map(|file| file.named("user", user.map_or("default", String::as_str))) {
        let last = |list| rules.iter().rposition(|rule| is_among(rule, list));
        if last("off") > last("on") || last(DENIALS) > last("+@all allcommands +slaveof +replicaof") {
            report.assume(&ACCESS, "user");
        }
    }
    if primary.is_some_and(|own| !own.is_local()) && files.iter().any(File::is_loopback_only) {
        report.assume(&ACCESS, "bind");
    }
}
