//! Adds each server's vote to a scene, so that an audience can follow an election.

use super::actors::FormattedCardRow;
use super::wording::{ChipFill, FormattedChip, SceneFormatter};
use super::{DETAILED_NODES_MAX, Scene};
use crate::model::{NodeId, said};
use crate::sim::Frame;

/// Shows each server's vote if the protocol has one vote per epoch. A crashed server keeps its last vote.
pub(super) fn add_votes(words: &SceneFormatter, frame: &Frame, scene: &mut Scene) {
    if words.layout.vote_rule.is_none() || frame.nodes.len() > DETAILED_NODES_MAX {
        return;
    }
    scene.shows_epochs_and_votes = true;
    let lang = words.lang;
    let ballot = |id: NodeId| (words.run.inspect(id).epoch, words.run.card(id).voted_for);
    for node in &frame.nodes {
        let (epoch, voted_for) = ballot(node.id);
        let candidate = voted_for.and_then(|id| scene.nodes.get(id.index()));
        let vote = match candidate {
            Some(candidate) => {
                let is_rival =
                    candidate.is_rival_candidate && frame.nodes[candidate.id.index()].epoch == epoch;
                let hue = if is_rival { candidate.hue } else { words.epoch_hue(epoch) };
                // A vote has the color of the band that shows the same votes, if there is one.
                let band = scene.quorums.shown.iter().rfind(|band| {
                    band.slot.is_none()
                        && band.members.contains(candidate.id)
                        && band.members.iter().all(|member| ballot(member) == (epoch, voted_for))
                });
                let hue = band.map_or(hue, |band| band.hue);
                FormattedChip::new(said!(lang, "vote: {name}", name = candidate.name), hue, ChipFill::Pale)
            }
            None => FormattedChip::new(said!(lang, "no vote"), 0, ChipFill::Dashed),
        };
        let actor = &mut scene.nodes[node.id.index()];
        actor.accessible_name = [actor.accessible_name.as_str(), &vote.text].join(lang.marks().comma);
        actor.card_rows = vec![FormattedCardRow { tags: vec![vote], ..FormattedCardRow::default() }];
    }
}
