//! Texts of the votes, of a fault's handles and of the strip.

super::words! {
    VOTES_TITLE: "Votes";
    WHAT_A_WRITE_NEEDS: "What keeps a write";
    CAN_BE_LOST: "An acknowledged write can be lost: {why}.";
    KEPT_UNLESS_FORCED: "No crash or partition loses an acknowledged write. A promotion by hand voids that promise.";
    KEPT_UNLESS_UNPLUGGED: "No crash or partition loses an acknowledged write. A power cut or a promotion by hand voids that promise.";
    NOT_PROMISED_KEPT: "Nothing promises that a write is kept: {why}.";
    ONE_FEWER: "{what}: one fewer";
    ONE_MORE: "{what}: one more";
    VOTES_SHARE: "{n} of {total}";
    VOTES_OTHERS: "{n} more nodes";
    QUORUM: "Quorum";
    QUORUM_OF: "Quorum: {phase}";
    SPLIT_MARKS: "A mark for each phase";
    ALL_MEET: "Any two quorums meet.";
    NEEDED_MEET: "The quorums that must meet, do.";
    MEET_IN_GROUPS: "Within each group, any two quorums meet.";
    OUTLIVES_ONE: "A quorum outlives any one crash.";
    OUTLIVES: "A quorum outlives any {n} crashes.";
    NEEDS_NODE: "A quorum depends on {node}.";
    CAN_MISS: "Two quorums can miss each other.";
    FORKS_ALONE: "{node} can fork the log alone, if it lies.";
    NO_VOTES: "No node has a vote, so there is no quorum.";
    TOO_FEW_VOTES: "A quorum needs {n} votes, and there are only {total}.";
    ALL_NEEDED: "Every node with a vote must say yes, whatever its weight.";
    NEED_NOT_MEET: "This protocol does not rely on quorums that meet.";
    NO_FIXED_QUORUM: "This protocol has no fixed quorum.";
    SHOW_BREAK: "Show it break";
    USE_MAJORITY: "Use a majority";
    USE_TWO_THIRDS: "Use two thirds";
    NEEDS_SOME: "A quorum needs at least one vote, and at most all.";
    FAULT_START: "{what}: start";
    FAULT_END: "{what}: end";
    ENDS_LATER: "A fault must begin within the run, and end after it begins.";
    WITHIN_RUN: "A fault must begin within the run.";
    FOR_GOOD: "The fault now lasts for good.";
    OUTLASTS: "The run now ends before the fault does.";
    STRIP_UNEXAMINED: "select to examine";
    NEVER_ENDS: "never";
    STRIP_TITLE: "Consequences of {what}";
    STRIP_HINT: "Drag a fault: what if it came earlier, or later?";
    STRIP_CRASH: "Drag the crash: what if it came earlier?";
    STRIP_NO_FAULT: "Tap a node to crash it, then drag the crash.";
    STRIP_TRIES: "{what} · trying other values… {n} %";
    STRIP_LARGE: "This run is too large to try other values. Shorten it, or use “quorate sweep --stretches”.";
    VOTES_HINT: "Press +: what if {node} had more?";
}
