//! The descriptor of ScyllaDB, which shares Cassandra's rule.

crate::model::translations!(crate::survive::systems::scylladb);

use super::{Descriptor, cassandra};
use crate::scenario::{Words, words};
use crate::survive::model::profile::Profile;

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile { id: "scylladb", name: "ScyllaDB", recovery, ..cassandra::DESCRIPTOR.profile },
    ..cassandra::DESCRIPTOR
};

fn recovery() -> Words {
    words!(
        "If the others are gone for good, new nodes replace them, or `nodetool removenode` gives \
                 their ranges to the rest: the writes that only they had are lost."
    )
}
