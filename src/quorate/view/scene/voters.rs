//! Adds each server's epoch and vote to a scene, so that an audience can follow an election.

use super::actors::{Line, duty};
use super::wording::{Fill, Tag, Wording};
use super::{DETAILED_MAX, Scene};
use crate::model::{NodeId, said};
use crate::sim::Frame;
use crate::view::names;

/// Shows each server's epoch and vote if the protocol has one vote per epoch. A crashed server keeps its last epoch
/// and vote.
pub(super) fn add(words: &Wording, frame: &Frame, scene: &mut Scene) {
    if words.layout.vote_rule.is_none() || frame.nodes.len() > DETAILED_MAX {
        return;
    }
    scene.has_voters = true;
    let lang = words.lang;
    let ballot = |id: NodeId| (words.run.inspect(id).epoch, words.run.card(id).voted_for);
    for node in &frame.nodes {
        let (epoch, voted_for) = ballot(node.id);
        let candidate = voted_for.and_then(|id| scene.actors.get(id.index()));
        let vote = match candidate {
            Some(candidate) => {
                let is_rival = candidate.is_rival && frame.nodes[candidate.id.index()].epoch == epoch;
                let hue = if is_rival { candidate.hue } else { words.hue(epoch) };
                // A vote has the color of the band that shows the same votes, if there is one.
                let band = scene.quorums.shown.iter().rfind(|band| {
                    band.slot.is_none()
                        && band.members.contains(candidate.id)
                        && band.members.iter().all(|member| ballot(member) == (epoch, voted_for))
                });
                let hue = band.map_or(hue, |band| band.hue);
                Tag::new(said!(lang, "vote: {name}", name = candidate.name), hue, Fill::Pale)
            }
            None => Tag::new(said!(lang, "no vote"), 0, Fill::Dashed),
        };
        let actor = &mut scene.actors[node.id.index()];
        actor.spoken = [actor.spoken.as_str(), &vote.text].join(lang.marks().comma);
        actor.lines = vec![Line { label: String::new(), tags: vec![vote], bar: None, cut: None }];
        actor.epoch = Some(names::epoch(words.spec, epoch, lang));
        // The epoch replaces the config label or weight inside the circle, so move that label to the role. Vote
        // dots already show small weights.
        if let Some(votes) = actor.votes.as_ref().filter(|_| !actor.has_pips || duty(words, node).is_some()) {
            actor.role = Some(actor.role.as_ref().map_or(votes.clone(), |role| format!("{role} · {votes}")));
        }
    }
}
