//! Compares addresses to find the nodes that share a machine.

use super::ImportReport;
use crate::survive::model::facts::{ALL_VOTERS_SHARE_ADDRESS, SOME_VOTERS_SHARE_ADDRESS};
use std::net::IpAddr;

/// The maximum number of addresses that are compared in pairs.
const COMPARED_ADDRESSES_MAX: usize = 256;

/// Removes the scheme and credentials from an address or URL.
pub(super) fn strip_scheme_and_credentials(address: &str) -> &str {
    address.rsplit("://").flat_map(|rest| rest.rsplit('@')).next().unwrap_or_default()
}

/// The host part of an address or URL. It is empty for a wildcard or a template.
pub(in crate::survive) fn normalized_host(address: &str) -> String {
    let rest = strip_scheme_and_credentials(address).split('/').next().unwrap_or_default();
    let is_bare = rest.ends_with(']') || rest.parse::<IpAddr>().is_ok();
    let host = rest.rsplit_once(':').filter(|_| !is_bare).map_or(rest, |(host, _)| host);
    let host = host.trim_matches(['[', ']', '.']);
    match host.parse::<IpAddr>().map_or_else(|_| host.to_lowercase(), |ip| ip.to_string()).as_str() {
        "127.0.0.1" | "::1" => "localhost".into(),
        "0.0.0.0" | "::" => String::new(),
        _ if address.contains("${") || address.contains("{{") => String::new(),
        host => host.into(),
    }
}

/// How a host is written. Two hosts can only be known to differ if they are of the same kind.
#[derive(PartialEq)]
pub(in crate::survive) enum HostKind {
    Local,
    Ip { is_v4: bool },
    Name,
}

pub(in crate::survive) fn host_kind(address: &str) -> HostKind {
    let host = normalized_host(address);
    let name = if host == "localhost" { HostKind::Local } else { HostKind::Name };
    host.parse::<IpAddr>().map_or(name, |ip| HostKind::Ip { is_v4: ip.is_ipv4() })
}

/// Whether two addresses are known to be on one machine. A short name matches the same name with a domain.
pub(in crate::survive) fn is_same_host(a: &str, b: &str) -> bool {
    let is_short = |short: &str, full: &str| {
        full.strip_prefix(short).is_some_and(|domain| domain.starts_with('.'))
            && host_kind(full) == HostKind::Name
    };
    let (a, b) = (normalized_host(a), normalized_host(b));
    !a.is_empty() && (a == b || is_short(&a, &b) || is_short(&b, &a))
}

/// Records an assumption if voters share an address, for a system whose nodes have no `host`.
pub(in crate::survive) fn check_shared_voter_hosts<'a>(
    addresses: impl Iterator<Item = &'a str>,
    report: &mut ImportReport,
) {
    let all: Vec<_> = addresses.take(COMPARED_ADDRESSES_MAX).collect();
    let repeats =
        (1..all.len()).filter(|at| all[..*at].iter().any(|own| is_same_host(own, all[*at]))).count();
    if repeats > 0 {
        report.record_assumption(
            if repeats + 1 == all.len() { &ALL_VOTERS_SHARE_ADDRESS } else { &SOME_VOTERS_SHARE_ADDRESS },
            "",
        );
    }
}

#[cfg(test)]
mod tests {
    use super::is_same_host;

    #[test]
    fn different_spellings_of_a_host_match() {
        for (a, b) in [("db1", "DB1.corp:1"), ("::1", "localhost"), ("http://[fd00::0:1]:1/x", "fd00::1")] {
            assert!(is_same_host(a, b) && is_same_host(b, a), "{a}");
        }
        for (a, b) in [("db1", "db10"), ("db.a", "db.b"), ("10", "10.0.0.1"), ("0.0.0.0", "0.0.0.0")] {
            assert!(!is_same_host(a, b), "{a}");
        }
    }
}
