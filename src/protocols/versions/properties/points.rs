//! Coverage points, which detect noteworthy states that a run may reach.

use crate::check::CoveragePoint;
use crate::model::PropertySpec;

/// A node keeps two concurrent versions of a key.
pub(crate) const WRITES_CONFLICT: CoveragePoint = CoveragePoint::new(
    &PropertySpec {
        id: "writes-conflict",
        name: text!("A node holds conflicting writes"),
        statement: text!("a node stores two concurrent versions of a key"),
    },
    |now, _| now.versions.windows(2).any(|pair| pair[0].key == pair[1].key),
);

/// A node has dropped a version in favour of a concurrent one with a later clock time.
pub(crate) const WRITE_OVERRULED: CoveragePoint = CoveragePoint::new(
    &PropertySpec {
        id: "write-overruled",
        name: text!("The later timestamp wins"),
        statement: text!("a write is discarded in favour of a concurrent write with a later timestamp"),
    },
    |now, _| now.overruled > 0,
);

/// A fallback node stores a hint for another replica.
pub(crate) const FALLBACK_STORES_HINT: CoveragePoint = CoveragePoint::new(
    &PropertySpec {
        id: "stands-in",
        name: text!("A fallback stores a hint"),
        statement: text!("a node stores a version on behalf of an unresponsive replica"),
    },
    |now, _| !now.hints.is_empty(),
);
