//! Checks the output of `mntr`, `srvr` and `zkServer.sh status`. A degraded ensemble is rejected, because this
//! output does not say which servers are down.

use crate::scenario::{InputError, words};
use crate::survive::input::ImportReport;
use crate::survive::input::health::{check_one_leader, degraded_cluster_error};
use crate::survive::input::source::{InputLine, line_error, non_blank_lines};

const FAILURE_MESSAGES: [&str; 4] =
    ["not currently serving", "Error contacting service", "Connection refused", "Cannot open channel"];

/// The prefixes of the lines in normal status output.
#[rustfmt::skip]
const STATUS_LINE_PREFIXES: [&str; 14] = [
    "zk_", "Mode:", "ZooKeeper JMX", "Using config:", "Client port found:", "Zookeeper version:", "Latency min",
    "Received:", "Sent:", "Connections:", "Outstanding:", "Zxid:", "Node count:", "Proposal sizes",
];

pub(super) fn check_ensemble_health(
    text: &str,
    voters: usize,
    servers: usize,
    report: &mut ImportReport,
) -> Result<(), InputError> {
    // Two different commands may show the same leader.
    let mut leaders = [Vec::new(), Vec::new()];
    let zxid = |line: &str| u64::from_str_radix(line.strip_prefix("Zxid: 0x")?, 16).ok();
    // The upper 32 bits of a zxid are the epoch. Followers show a new epoch only after its first write.
    let newest = non_blank_lines(text).filter_map(|line| zxid(line.text)).filter(|own| *own as u32 > 0).max();
    for line in non_blank_lines(text).filter(|line| !line.text.starts_with('#')) {
        let is_degraded = match line.text.split_whitespace().collect::<Vec<_>>()[..] {
            ["zk_quorum_size", size] if voters > 1 && size.parse() != Ok(voters) => {
                return Err(voter_mismatch_error(line));
            }
            [.., "Mode:" | "zk_server_state", "observer"] if servers == voters => {
                return Err(voter_mismatch_error(line));
            }
            ["zk_peer_state", .., phase] => {
                !matches!(phase, "broadcast" | "leading" | "following" | "observing")
            }
            ["Zxid:", _] => zxid(line.text).zip(newest).is_some_and(|(own, newest)| own >> 32 < newest >> 32),
            [.., key @ ("Mode:" | "zk_server_state"), mode] => {
                leaders[usize::from(key == "Mode:")]
                    .extend((mode == "leader").then_some((line.number, line.number)));
                voters > 1 && !matches!(mode, "leader" | "follower" | "observer")
            }
            ["zk_synced_followers" | "zk_followers", count] => {
                count.parse().is_ok_and(|count: f64| count + 1.0 < voters as f64)
            }
            _ => FAILURE_MESSAGES.iter().any(|failure| line.text.contains(failure)),
        };
        if is_degraded {
            return Err(degraded_cluster_error(line.number));
        } else if STATUS_LINE_PREFIXES.iter().any(|start| line.text.starts_with(start)) {
            report.mark_handled(line);
        }
    }
    leaders.iter().try_for_each(|own| check_one_leader(own))
}

fn voter_mismatch_error(line: InputLine<'_>) -> InputError {
    line_error(line.number, words!("a status of the listed servers"), words!("one with other voters"))
}
