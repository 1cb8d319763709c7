//! Shows both values read by a read-only transaction at the client that requested it.

use super::Scene;
use super::clients::SceneClient;
use super::wording::SceneFormatter;
use crate::model::{Arg, ArgKind, CompactSort, Op, Outcome, said};
use crate::sim::{Frame, RecordDetail};

/// Expands each client's reply to include both values, and adds a note if a read missed a write.
pub(super) fn add_snapshot_reads(words: &SceneFormatter, frame: &Frame, scene: &mut Scene) {
    for missed in scene.clients.iter_mut().filter_map(|client| expand_read_reply(words, frame, client)) {
        let value = words.format_arg(missed);
        scene
            .quorums
            .notes
            .push((said!(words.lang, "the read should see “{value}” but misses it", value), None));
    }
}

/// Updates a client that has received a read reply to show everything that its transaction read. If the read
/// violates a property, returns the value that it should have seen.
fn expand_read_reply(words: &SceneFormatter, frame: &Frame, client: &mut SceneClient) -> Option<Arg> {
    client.has_succeeded?;
    let (operations, trace) = (words.run.history().operations(), words.run.trace());
    let past = &operations[..operations.partition_point(|one| one.called <= frame.at)];
    let read = past.iter().rfind(|one| one.command.request.client == client.id)?;
    let (Op::Read { key }, (at, node, Outcome::Value(value))) = (read.command.op, read.returned?) else {
        return None;
    };
    let rules: Vec<bool> =
        words.spec.rules.iter().map(|rule| Some(rule.name) == words.layout.snapshot_read_rule).collect();
    let own = [key.0.into(), value.map_or(u32::MAX, |value| value.0)];
    let began = trace.records().partition_point(|record| record.at() < read.called);
    let ended = trace.select(began..trace.after(at), &[], &rules);
    let mut ended = ended.into_iter().map(|place| &trace.records()[place]).filter_map(|record| {
        let RecordDetail::Because { rule } = record.detail() else { return None };
        (record.node == node && rule.args[..2] == own).then_some(([rule.args[2], rule.args[3]], record.at()))
    });
    // The rule does not identify the request. If the matching transactions read different values, leave the reply
    // unchanged.
    let (other, ended_at) = ended.next().filter(|first| ended.all(|other| other.0 == first.0))?;
    let mut both = [own, other];
    both.compact_sort();
    let [first, second] = both.map(|[key, value]| {
        let [key, value] =
            [(ArgKind::Key, key), (ArgKind::Value, value)].map(|(kind, bits)| Arg::Packed(kind, bits));
        format!("{}={}", words.format_arg(key), words.format_arg(value))
    });
    let value = format!("{first}, {second}");
    client.status_text = said!(words.lang, "got {value}", value);
    client.last_message.iter_mut().filter(|last| last.is_reply).for_each(|last| last.text.clone_from(&value));
    let mut broken =
        words.run.violations().iter().filter(|one| one.at == ended_at && one.witness.nodes.contains(node));
    let missed = broken.find_map(|one| one.witness.arg("old").and(one.witness.arg("value")))?;
    client.has_succeeded = Some(false);
    Some(missed)
}
