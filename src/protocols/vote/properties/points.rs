//! Coverage points, which detect noteworthy states that a run may reach.

use crate::check::CoveragePoint;
use crate::model::PropertySpec;

/// Reached when a motion passes.
pub(crate) const CARRIED: CoveragePoint = CoveragePoint::new(
    &PropertySpec {
        id: "motion-carried",
        name: text!("A motion passes"),
        statement: text!("a node learns that a motion has passed"),
    },
    CoveragePoint::decides_command,
);

/// Reached when a motion is rejected, which decides a no-op in its slot.
pub(crate) const REJECTED: CoveragePoint = CoveragePoint::new(
    &PropertySpec {
        id: "motion-rejected",
        name: text!("A motion is rejected"),
        statement: text!("a node learns that a motion has been rejected"),
    },
    CoveragePoint::decides_noop,
);
