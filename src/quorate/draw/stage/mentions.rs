//! Links a caption to the diagram by finding the nodes, values and epochs that appear in both.

use super::DiagramInput;
use crate::model::NodeId;
use crate::view::scene::Scene;
use crate::view::scene::aside::{SceneLogCell, SceneSidePanel};
use crate::view::scene::wording::{FormattedChip, SceneFormatter};
use std::ops::Range;

/// A part of a sentence that refers to an element of the diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiagramMention {
    /// The byte range in the sentence.
    pub range: Range<usize>,
    /// The key that the element's shapes have in their `data-tie` attribute.
    pub key: String,
    /// The element's colour in the diagram.
    pub hue: u8,
}

/// Finds the node names, quoted values and epoch numbers (such as "term 2") in a sentence, in order. The sentence
/// must already use the nodes' display names.
#[must_use]
pub fn find_mentions(sentence: &str, sight: &DiagramInput) -> Vec<DiagramMention> {
    let words = SceneFormatter::new(sight.run, sight.layout, sight.lang);
    let scene = Scene::from_frame(&words, sight.frame, true);
    let mut mentions: Vec<DiagramMention> = Vec::new();
    for (actor, node) in scene.nodes.iter().zip(NodeId::all(scene.nodes.len())) {
        let places = sentence.match_indices(&actor.name).map(|(start, name)| start..start + name.len());
        let hue = if actor.role_rank > 0 { actor.hue } else { 0 };
        let whole = places.filter(|range| crate::model::Names::is_word(sentence, range.clone()));
        mentions.extend(whole.map(|range| DiagramMention { range, key: node.to_string(), hue }));
    }
    let tags = scene_chips(&scene);
    let mention = |range: Range<usize>, key: &str| {
        let own = tags.iter().filter(|tag| tag.highlight_keys.split(' ').any(|own| own == key));
        Some(DiagramMention {
            range,
            key: key.to_owned(),
            hue: own.map(|tag| tag.hue).reduce(|first, next| if first == 0 { next } else { first })?,
        })
    };
    for (start, quote) in sentence.match_indices('“') {
        let value = sentence[start + quote.len()..].split_once('”').map_or("", |(value, _)| value);
        mentions.extend(
            mention(start..start + 2 * quote.len() + value.len(), words.names.default_value_name(value))
                .filter(|_| !value.is_empty()),
        );
    }
    for word in words.spec.epoch.name.get(sight.lang).split([' ', '或']).filter(|word| word.len() > 2) {
        for (start, _) in sentence.match_indices(word) {
            let rest = sentence[start + word.len()..].trim_start_matches([' ', '\u{a0}']);
            let digits = rest.bytes().take_while(u8::is_ascii_digit).count();
            mentions.extend(
                mention(start..sentence.len() - rest.len() + digits, &rest[..digits]).filter(|_| digits > 0),
            );
        }
    }
    // If mentions overlap, keep the earliest, and then the longest.
    mentions.sort_by_cached_key(|mention| {
        (mention.range.start as u64) << 32 | u64::from(u32::MAX - mention.range.end as u32)
    });
    mentions.dedup_by(|later, earlier| later.range.start < earlier.range.end);
    mentions
}

/// Returns all chips (small value labels) on a scene's node cards, group footers and logs.
fn scene_chips(scene: &Scene) -> Vec<&FormattedChip> {
    let lines = scene
        .nodes
        .iter()
        .flat_map(|actor| &actor.card_rows)
        .chain(scene.groups.iter().flat_map(|crew| &crew.footer_rows));
    let mut tags: Vec<&FormattedChip> = lines.flat_map(|line| &line.tags).collect();
    let aside = if let SceneSidePanel::Logs(table) = &scene.side_panel { Some(table) } else { None };
    let rows =
        scene.groups.iter().filter_map(|crew| crew.log.as_ref()).chain(aside).flat_map(|table| &table.rows);
    tags.extend(rows.flat_map(|row| &row.slots).filter_map(SceneLogCell::chip));
    tags
}
