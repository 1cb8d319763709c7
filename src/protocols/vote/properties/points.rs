//! Points that a run may reach.

use crate::check::Point;
use crate::model::PropertyWord;

/// A motion is carried.
pub const CARRIED: Point = Point::new(
    &PropertyWord {
        id: "motion-carried",
        name: text!("A motion passes"),
        statement: text!("a node learns that a motion has passed"),
    },
    Point::decides_command,
);

/// A motion is rejected: a no-op is decided in its slot.
pub const REJECTED: Point = Point::new(
    &PropertyWord {
        id: "motion-rejected",
        name: text!("A motion is rejected"),
        statement: text!("a node learns that a motion has been rejected"),
    },
    Point::decides_noop,
);
