//! The picture's texts.

quorate::model::translations!(crate::words::picture);

crate::words::words! {
    NODES: "Nodes; arrow keys go around the ring, + and − change votes";
    PLAY_FIRST: "Play";
    PLAY: "Play";
    PAUSE: "Pause";
    TO_START: "To the start";
    STEP_BACK: "Step back";
    STEP_ON: "Step forward";
    NOTABLE_BACK: "Previous notable event";
    NOTABLE_ON: "Next notable event";
    SPEED: "Speed";
    AUTO: "Auto";
    AUTO_HELP: "Slow while something interesting flies, fast while nothing does";
    SEED: "seed";
    SEED_HELP: "Another seed: all that chance decides falls out differently";
    CRASH: "Crash";
    CRASH_UNSENT: "Crash, and lose what it has just sent";
    ZOOM_IN: "Zoom in";
    ZOOM_OUT: "Zoom out";
    ZOOM_FIT: "Show the whole run";
    TRANSPORT: "Transport";
    ADD: "Add a fault";
    PLAYHEAD: "Playhead";
    TO_PLAYHEAD: "Back to the playhead, at {at}";
    SHOWN: "Part of the run that is shown";
    SHOWN_FROM_TO: "{from} to {to}";
    FAULTS: "Faults; arrow keys move one, Shift and arrows resize, E switches, Delete removes";
    BROKEN_HERE: "is broken here";
    STUCK_HERE: "is stuck by now";
    HEARTBEAT: "routine";
    REFUSED: "refused";
    LOST: "lost";
    ON_ITS_WAY: "yes on its way";
    DROP: "Drop";
    DELIVER: "Deliver now";
    HOLD: "Hold";
    LET_GO: "Let go";
    DELAY: "Delay by {by}";
    DUPLICATE: "Duplicate";
    STAND_STILL: "Pause";
    RESTART: "Restart";
    GO_ON: "Let it go on";
    PROPOSE: "Propose a value";
    TIME_OUT: "Time out:";
    VOTES: "Votes";
    CLOSE: "Close";
    SWITCH: "Switch it on or off";
    ON: "on";
    OFF: "off";
    REMOVE: "Remove";
    LEADS: "leads";
    IS_CUT_OFF: "cut off";
    IS_DOWN: "is down";
    IS_PAUSED: "stands still";
}
