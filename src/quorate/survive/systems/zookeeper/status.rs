//! Checks the output of `mntr`, `srvr` and `zkServer.sh status`. A degraded ensemble is rejected, because this
//! output does not say which servers are down.

use crate::scenario::{Refusal, words};
use crate::survive::input::Report;
use crate::survive::input::health::{check_one_leader, degraded};
use crate::survive::input::source::{Line, lines, refuse_line};

const FAILURES: [&str; 4] =
    ["not currently serving", "Error contacting service", "Connection refused", "Cannot open channel"];

/// The prefixes of the lines in normal status output.
#[rustfmt::skip]
const STARTS: [&str; 14] = [
    "zk_", "Mode:", "ZooKeeper JMX", "Using config:", "Client port found:", "Zookeeper version:", "Latency min",
    "Received:", "Sent:", "Connections:", "Outstanding:", "Zxid:", "Node count:", "Proposal sizes",
];

pub(super) fn check(text: &str, voters: usize, servers: usize, report: &mut Report) -> Result<(), Refusal> {
    // Two different commands may show the same leader.
    let mut leaders = [Vec::new(), Vec::new()];
    let zxid = |line: &str| u64::from_str_radix(line.strip_prefix("Zxid: 0x")?, 16).ok();
    // The upper 32 bits of a zxid are the epoch. Followers show a new epoch only after its first write.
    let newest = lines(text).filter_map(|line| zxid(line.text)).filter(|own| *own as u32 > 0).max();
    for line in lines(text).filter(|line| !line.text.starts_with('#')) {
        let is_degraded = match line.text.split_whitespace().collect::<Vec<_>>()[..] {
            ["zk_quorum_size", size] if voters > 1 && size.parse() != Ok(voters) => {
                return Err(mismatch(line));
            }
            [.., "Mode:" | "zk_server_state", "observer"] if servers == voters => return Err(mismatch(line)),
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
            _ => FAILURES.iter().any(|failure| line.text.contains(failure)),
        };
        if is_degraded {
            return Err(degraded(line.number));
        } else if STARTS.iter().any(|start| line.text.starts_with(start)) {
            report.account(line);
        }
    }
    leaders.iter().try_for_each(|own| check_one_leader(own))
}

fn mismatch(line: Line<'_>) -> Refusal {
    refuse_line(line.number, words!("a status of the listed servers"), words!("one with other voters"))
}
