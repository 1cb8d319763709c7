//! Flags that classify the fields in [`super::document`]. All lists of fields are derived from them.
//!
//! A field without flags is kept when the protocol changes, cannot be edited to reach a goal, and is reported as
//! ignored by `quorate exec`.

/// A bit set of field flags.
pub(in crate::scenario) type FieldFlags = u16;

/// The field is required in every scenario file.
pub(in crate::scenario) const REQUIRED: FieldFlags = 1;
/// The page's first frame does not need the field, so its reader is loaded lazily and runs after the others.
pub(in crate::scenario) const RARE: FieldFlags = 1 << 1;
/// The field is read last, because it refers to the complete scenario.
pub(in crate::scenario) const LAST: FieldFlags = 1 << 2;
/// The field is an alternative way to write another field.
pub(in crate::scenario) const ALIAS: FieldFlags = 1 << 3;
/// Marks a scenario field that the solution to a lesson's goal may change.
pub(in crate::scenario) const GOAL_EDITABLE: FieldFlags = 1 << 4;
/// The field is protocol-specific. A second protocol has its own value, and
/// [`with_protocol`](crate::scenario::Scenario::with_protocol) resets it.
pub(in crate::scenario) const PER_PROTOCOL: FieldFlags = 1 << 5;
/// The field only describes the run. [`without_annotations`](crate::scenario::Scenario::without_annotations)
/// removes it, and goals ignore changes to it.
pub(in crate::scenario) const ANNOTATION: FieldFlags = 1 << 6;
/// The field affects only the display, so goals ignore changes to it.
pub(in crate::scenario) const DISPLAY_ONLY: FieldFlags = 1 << 7;
/// Marks a scenario field that describes the cluster's topology. It is adjusted when the node count changes, and a
/// lesson's goals allow no other change to it.
pub(in crate::scenario) const TOPOLOGY: FieldFlags = 1 << 8;
/// If the field changes, the scenario no longer models the real cluster that it was generated from.
pub(in crate::scenario) const CLUSTER_MODEL: FieldFlags = 1 << 9;
/// Marks a scenario field that `quorate exec` honours when it runs an external program.
pub(in crate::scenario) const USED_BY_EXEC: FieldFlags = 1 << 10;
/// Marks a scenario field that the state-space explorer either applies or covers by exploring every behaviour that
/// it could affect. `search::Unexplored` finds the faults and duplicates that are not covered.
pub(in crate::scenario) const USED_BY_EXPLORER: FieldFlags = 1 << 11;
