//! The complete text that the subcommands print for ordinary input.
//!
//! `QUORATE_BLESS=1 cargo test --test all cli::transcript::` updates it. Read the difference before you commit it.
#![cfg(feature = "cli")]

use super::commands::{code, fed, out};
use crate::support::golden;

const COMMANDS: [&str; 12] = [
    "list fencing",
    "tell raft/in-both",
    "tell paxos/two-proposers --lang zh",
    "run vote/weights-decide --seed 3 --until 15 --format csv",
    "run paxos/two-proposers --format rounds",
    "verify raft/two-leaders zab/figure-1",
    "sweep raft/leader-crash --vary faults[0].from=900..1100/3",
    "sweep raft/in-both --vary weights[0]=1..5 --stretches",
    "compare raft/partitioned-leader --protocols raft,zab,version-store",
    "survive tests/released/65f35789/inputs/sentinel.conf",
    "link raft/in-both --at 500 --base https://example.org/quorate/",
    "unlink paxos/duel",
];

#[test]
fn smoke_the_subcommands_print_what_is_checked_in() {
    let transcript = COMMANDS.map(|line| {
        let output = fed(&line.split(' ').collect::<Vec<_>>(), b"");
        format!("$ quorate {line}\n{}(exit code {})\n", out(&output), code(&output))
    });
    golden::assert_unchanged("commands.txt", &transcript.join("\n"));
}
