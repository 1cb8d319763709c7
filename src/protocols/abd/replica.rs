//! The replica: keeps the newest value of each register on disk.

use super::{Answer, Durable, Query, StepContext, Store, Stored, Tagged, Why, Write};
use crate::model::NodeId;

/// Answers with the value and tag of a register.
pub(super) fn on_query(ctx: &mut StepContext<'_>, disk: &Durable, from: NodeId, message: &Query) {
    let Query { request, key } = *message;
    let held = disk.tagged_value(key);
    ctx.because(Why::TellWhatIsHeld { key, to: from, tag: held.tag, value: held.value });
    ctx.send(from, Answer { request, key, held });
}

/// Stores a value if its tag is newer, and confirms that the replica has this value or a newer one.
pub(super) fn on_store(ctx: &mut StepContext<'_>, disk: &mut Durable, from: NodeId, message: &Store) {
    let Store { request, key, held } = *message;
    let Tagged { tag, value, .. } = held;
    let own = disk.tagged_value(key);
    if tag > own.tag {
        ctx.persist(disk, Write::Held(key, held));
        ctx.because(Why::Store { key, tag, value });
    } else if tag == own.tag {
        ctx.because(Why::StoredAlready { key, tag, value });
    } else {
        ctx.because(Why::HasNewer { key, tag, own: own.tag, value: own.value });
    }
    ctx.send(from, Stored { request, key, tag });
}
