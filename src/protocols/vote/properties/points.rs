//! Coverage points, which detect noteworthy states that a run may reach.

use crate::check::Point;
use crate::model::PropertyWord;

/// Reached when a motion passes.
pub const CARRIED: Point = Point::new(
    &PropertyWord {
        id: "motion-carried",
        name: text!("A motion passes"),
        statement: text!("a node learns that a motion has passed"),
    },
    Point::decides_command,
);

/// Reached when a motion is rejected, which decides a no-op in its slot.
pub const REJECTED: Point = Point::new(
    &PropertyWord {
        id: "motion-rejected",
        name: text!("A motion is rejected"),
        statement: text!("a node learns that a motion has been rejected"),
    },
    Point::decides_noop,
);
