//! Interface text for recordings of real clusters.

super::words! {
    THE_RECORDING: "Recording";
    RECORDING_LEAD: "This is a recording of {system}, so it cannot be changed. Only the replies that clients received are checked.";
    CLOSE_RECORDING: "Close the recording";
    FILE_NAMES: "Events and long descriptions use short names. The lists below map them to the original names in the file.";
    FILE_NODES: "Nodes";
    FILE_KEYS: "Keys";
    FILE_VALUES: "Values";
    NO_RECORDED_FAULTS: "The recording has no faults.";
    VALUES_REPEAT: "Session guarantees are not checked, because the same value is written to a key twice.";
    VALUE_REPEATS: "Reads and writes of the value {value} are excluded, because it is written more than once.";
    READING_RECORDING: "Loading the recording…";
    RECORDING_LATE: "{file} was not opened, because you opened something else while it was loading.";
    RECORDING_FIXED: "A recording cannot be changed.";
    NEEDS_SIMULATION: "This feature only works with simulated runs. Close the recording first.";
    RECORDING_NO_LINK: "Recordings cannot be shared as links. Send the file or an image instead.";
}
