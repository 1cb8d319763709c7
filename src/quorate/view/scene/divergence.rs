//! Highlights logs that have diverged from the committed history. If each transaction builds on the previous one,
//! as in Zab, an entry that conflicts with a committed entry also invalidates all later entries.

use super::Scene;
use super::aside::{SceneLogCell, SceneSidePanel};
use super::quorums::SceneQuorum;
use super::wording::{ChipFill, SceneFormatter};
use crate::model::{Index, NodeSet, said};
use crate::sim::Frame;

/// Marks the diverged log entries, and adds a label to the first node that has any.
pub(super) fn mark_diverged_entries(words: &SceneFormatter, frame: &Frame, scene: &mut Scene) {
    let SceneSidePanel::Logs(table) = &mut scene.side_panel else { return };
    let Some(furthest) = frame.nodes.iter().max_by_key(|node| node.commit) else { return };
    let (lang, committed, mut caption) = (words.lang, words.run.inspect(furthest.id), None);
    let indices = table.indices();
    for row in &mut table.rows {
        let seen = words.run.inspect(row.node);
        let conflict = |index: Index| {
            let (own, other) = (seen.held(index)?, committed.held(index)?);
            (own != other).then_some((index, own, other))
        };
        let first = indices.clone().map(Index).filter(|index| *index <= committed.commit).find_map(conflict);
        // A conflict between two committed entries is a violation, which is drawn separately.
        let Some((index, own, other)) = first.filter(|(index, ..)| *index > seen.commit) else { continue };
        for (slot, _) in row.slots.iter_mut().zip(indices.clone()).filter(|(_, own)| *own >= index.0) {
            if let SceneLogCell::Entry(tag, _) = slot {
                tag.fill = ChipFill::Refused;
            }
        }
        let hue = words.epoch_hue(own.term.0);
        let [own, other] = [own, other].map(|entry| words.entry_label(row.node, index, entry.command));
        let detail = if own == other {
            said!(lang, "has {own} from another epoch", own)
        } else {
            said!(lang, "has {own}, not {other}", own, other)
        };
        let title = said!(lang, "log has diverged");
        caption.get_or_insert(SceneQuorum::new(NodeSet::only(row.node), hue, title, detail));
    }
    if let Some(caption) = caption {
        table.legend_items =
            vec![(said!(lang, "committed"), Some("solid")), (said!(lang, "diverged"), Some("void"))];
        scene.quorums.shown.push(caption);
    }
}
