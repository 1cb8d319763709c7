//! Interface text for side-by-side runs, protocol comparisons and the protocol catalogue.

use super::words;

words! {
    COMPARE: "Compare protocols";
    COMPARE_LEAD: "Runs other protocols with the same nodes, links, faults and clients as this scenario. Protocols that are configured in the scenario keep their settings. The others use their defaults.";
    COMPARE_HANDS: "Manual actions on individual messages and timers are ignored, because they are specific to one protocol.";
    COMPARE_START: "Compare";
    COMPARE_AGAIN: "Compare again";
    COMPARE_GOING: "Running each protocol in turn";
    COMPARE_DONE: "{n} protocols compared";
    COMPARED: "Comparison done";
    COMPARE_ENDED: "Stopped before all protocols finished";
    COMPARE_WHICH: "Protocols to compare";
    COMPARE_ALIKE: "Same category";
    COMPARE_ALL: "All";
    COMPARE_NONE: "None";
    SIDE_BY_SIDE_NAME: "Show {protocol} side by side with the current run";
    COL_PROTOCOL: "Protocol";
    COL_ANSWERED: "Answered";
    COL_REFUSED: "Rejected";
    COL_STALE: "Stale";
    COL_LOST: "Lost";
    COL_LATENCY: "Commit latency";
    COL_ROUNDS: "Round trips";
    COL_MESSAGES: "Messages";
    COL_BYTES: "Bytes";
    COL_AWAY: "Unavailable";
    COL_OUTAGES: "Outage time";
    LEADER_SPARED: "{time}, leader not hit";
    COL_BROKEN: "Violations";
    HELP_ANSWERED: "requests that received a reply other than a rejection, out of all requests sent";
    HELP_REFUSED: "requests that were rejected or timed out, counting each timeout separately. A write counts as rejected if a different value was decided";
    HELP_STALE: "reads that missed a previously acknowledged write";
    HELP_LOST: "acknowledged writes that are not on any disk at the end of the run, or that the cluster discarded";
    HELP_LATENCY: "median and 95th percentile latency of writes. A write that never got a reply counts for as long as its client waited, and ≥ marks a lower bound";
    HELP_ROUNDS: "median number of round trips between nodes per write, calculated as half the length of the message chain from request to reply";
    HELP_MESSAGES: "messages between nodes, and messages to or from clients";
    HELP_BYTES: "estimated as 16 bytes per message between nodes, plus 4 bytes per field, plus the payload (commands, log entries, versions, snapshots)";
    HELP_OUTAGES: "total time after start-up in which no node could acknowledge a write, as on the timeline. The parentheses give the range with six other seeds. Where the ranges of two protocols overlap, or the faults hit only one protocol’s leader, their difference may be luck";
    COMPARE_NOTE: "How these metrics are calculated";
    CUT_SHORT_ROW: "stopped at the size limit";
    NOTHING_BROKE: "none";

    BESIDE: "Side by side";
    BESIDE_NONE: "none";
    BESIDE_FORK: "a fork of this run";
    FORK: "Fork";
    FORK_NAME: "Fork name";
    FORK_UNTIL: "Identical until";
    FORK_PARTS: "·";
    FORK_SAME: "The two runs are identical. Change a weight, fault or timeout in the underlined run. Both runs share the network, clients and duration.";
    BESIDE_HELP: "Run a second protocol under the same conditions, on the same timeline";
    BESIDE_CLOSE: "Close the {protocol} run";
    BESIDE_LOOK: "Inspect {protocol}";
    BESIDE_STAGE: "{protocol} diagram";
    STRIP: "Requests over time";
    STRIP_PER: "per {length}";
    STRIP_NAME: "{protocol} requests so far: {answered} answered, {refused} rejected, {stale} stale, {lost} lost";
    STRIP_WAITS: "Available when the simulation finishes";

    ABOUT_PROBLEM: "Problem";
    ABOUT_GUARANTEES: "Guarantees";
    ABOUT_COST: "Cost";
    ABOUT_TOLERATES: "Tolerates";
    ABOUT_QUORUMS: "Quorums";
    ABOUT_PAPERS: "Papers";
    ABOUT_MISREAD: "Misconceptions";
    ABOUT_UNPROMISED: "Not guaranteed";
    ABOUT_MEET: "“{a}” and “{b}” quorums must overlap. Otherwise, {why}";
    ABOUT_MEET_ITSELF: "any two “{a}” quorums must overlap. Otherwise, {why}";
    ABOUT_NO_QUORUM: "no fixed quorums";
}
