//! Texts for comparisons: two labs, several protocols, the catalogue.

use super::words;

words! {
    COMPARE: "Compare protocols";
    COMPARE_LEAD: "Runs other protocols with the nodes, links, faults and clients of “{title}”. The protocols set up there keep their settings, the others use their defaults.";
    COMPARE_HANDS: "What you did by hand to single messages and timers is left out: it belongs to one protocol.";
    COMPARE_START: "Compare";
    COMPARE_AGAIN: "Compare again";
    COMPARE_GOING: "Running them one after another";
    COMPARE_DONE: "{n} protocols compared";
    COMPARED: "Compared";
    COMPARE_ENDED: "Stopped before all were done";
    COMPARE_WHICH: "Protocols to compare";
    COMPARE_ALIKE: "Same problem";
    COMPARE_ALL: "All";
    COMPARE_NONE: "None";
    SIDE_BY_SIDE_NAME: "{protocol} side by side with what is open";
    COL_PROTOCOL: "Protocol";
    COL_ANSWERED: "Answered";
    COL_REFUSED: "Refused";
    COL_STALE: "Stale";
    COL_LOST: "Lost";
    COL_LATENCY: "Commit latency";
    COL_ROUNDS: "Round trips";
    COL_MESSAGES: "Messages";
    COL_BYTES: "Bytes";
    COL_AWAY: "Unavailable";
    COL_BROKEN: "Broken";
    HELP_ANSWERED: "of all requests";
    HELP_REFUSED: "told no (also a write, if another value was decided), or left waiting for longer than the client’s patience; each such wait counts";
    HELP_STALE: "reads that missed a write which had been acknowledged before";
    HELP_LOST: "acknowledged writes of which no node has anything in the end: neither the value nor a later one";
    HELP_LATENCY: "of writes that took effect: the median, and what 95 of a hundred stay below";
    HELP_ROUNDS: "between nodes, from a write's arrival to its answer: the chain of messages that led to it, halved; the median";
    HELP_MESSAGES: "between nodes, and with clients";
    HELP_BYTES: "an estimate: 16 for each message between nodes, 4 for each fact that it names, and what it carries (commands, log entries, versions, snapshots)";
    HELP_AWAY: "time in which a client was waiting for an answer that took longer than its patience";
    COMPARE_NOTE: "How it is counted";
    CUT_SHORT_ROW: "stopped early: too large";
    NOTHING_BROKE: "nothing";

    BESIDE: "Side by side";
    BESIDE_NONE: "none";
    BESIDE_FORK: "itself, as a fork";
    FORK: "Fork";
    FORK_NAME: "Name of the fork";
    FORK_UNTIL: "The same until";
    FORK_PARTS: "·";
    FORK_SAME: "Both runs are the same. Change a weight, a fault or a time-out of the one that is underlined; network, clients and length are those of both.";
    BESIDE_HELP: "A second protocol under the same conditions, on the same clock";
    BESIDE_CLOSE: "Close the run of {protocol}";
    BESIDE_LOOK: "Look at {protocol} more closely";
    BESIDE_STAGE: "Stage of {protocol}";
    STRIP: "Requests, on one clock";
    STRIP_PER: "per {length}";
    STRIP_NAME: "{protocol}, up to now: {answered} answered, {refused} refused, {stale} stale, {lost} lost";
    STRIP_WAITS: "Counted once the run is computed";

    ABOUT_PROBLEM: "Problem";
    ABOUT_GUARANTEES: "Guarantees";
    ABOUT_COST: "Cost";
    ABOUT_TOLERATES: "Tolerates";
    ABOUT_QUORUMS: "Quorums";
    ABOUT_PAPERS: "Papers";
    ABOUT_MISREAD: "Often misread";
    ABOUT_UNPROMISED: "Does not promise";
    ABOUT_MEET: "{a} and {b} must meet: otherwise {why}";
    ABOUT_MEET_ITSELF: "any two of {a} must meet: otherwise {why}";
    ABOUT_NO_QUORUM: "no fixed ones";
}
