//! Texts about the recording of a real cluster.

super::words! {
    THE_RECORDING: "Recording";
    RECORDING_LEAD: "This run of {system} was recorded, so it cannot be changed. Only the answers to its clients are checked.";
    CLOSE_RECORDING: "Close the recording";
    FILE_NAMES: "Events and long texts use short names. Beside each stands the name in the file.";
    FILE_NODES: "Nodes";
    FILE_KEYS: "Keys";
    FILE_VALUES: "Values";
    NO_RECORDED_FAULTS: "The recording has no faults.";
    VALUES_REPEAT: "Session guarantees are not checked, because a key is given the same value twice.";
    VALUE_REPEATS: "Writes and reads of {value} are left out here, because it is written more than once.";
    READING_RECORDING: "Reading the recording…";
    RECORDING_LATE: "{file} was not opened, because something else was opened in the meantime.";
    RECORDING_FIXED: "A recording cannot be changed.";
    NEEDS_SIMULATION: "This needs a simulated run: close the recording first.";
    RECORDING_NO_LINK: "A recording has no link. To share it, send its file or a picture.";
}
