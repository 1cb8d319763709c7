//! Builds the heading of each round, and chooses its colour and which side of the lanes it appears on.

use super::steps::SequenceBuilder;
use super::{
    ColouredText, Diagram, HeadingTally, LaneMark, MarkKind, RoundHeading, SequenceColour, StepOrdering,
};
use crate::model::{NodeId, NodeSet};
use crate::rounds::{MessageRole, Round, Rounds, Tally};
use crate::view::scene::wording::SceneFormatter;
use crate::view::{HUES, hue, message_hue};

/// Assigns colours to rounds. Competing requesters get different colours, and successive rounds are coloured by epoch.
pub(super) struct RoundHues {
    /// The nodes that have their own colour, in colour order.
    requesters: Vec<NodeId>,
    /// The pairs of an epoch and a node that requests votes in it, in order of first appearance.
    requesters_by_epoch: Vec<(u32, NodeId)>,
    epoch_kind: crate::model::ArgKind,
}

impl RoundHues {
    pub(super) fn new(words: &SceneFormatter, all: &Rounds, apart: NodeSet) -> Self {
        let has_leader = words.spec.roles.iter().any(|role| role.is_stable_leader());
        let (mut requesters, mut requesters_by_epoch): (Vec<NodeId>, _) =
            (apart.iter().collect(), Vec::new());
        for round in all.rounds.iter().filter(|round| !round.is_all_to_all()) {
            let (Some(requester), Some(request)) = (round.requester(), round.request) else { continue };
            if !has_leader && apart.is_empty() && round.tally().is_some() && !requesters.contains(&requester)
            {
                requesters.push(requester);
            } else if round.tally().is_some() && !requesters_by_epoch.contains(&(request.args[0], requester))
            {
                requesters_by_epoch.push((request.args[0], requester));
            }
        }
        Self { requesters, requesters_by_epoch, epoch_kind: words.spec.epoch.kind }
    }

    pub(super) fn requester_hue(&self, node: NodeId) -> Option<u8> {
        self.requesters
            .iter()
            .position(|requester| *requester == node)
            .map(|place| (place % usize::from(HUES)) as u8 + 1)
    }

    /// Returns the hue of a node's requests in an epoch. Competing nodes in the same epoch get different hues.
    pub(super) fn request_hue(&self, node: NodeId, epoch: u32) -> u8 {
        let mut rivals = self.requesters_by_epoch.iter().filter(|(own, _)| *own == epoch);
        let shift = rivals
            .position(|(_, requester)| *requester == node)
            .map_or(0, |place| [0, 3, 2, 4, 5][place % 5]);
        self.requester_hue(node)
            .unwrap_or_else(|| (hue(self.epoch_kind, epoch).max(1) - 1 + shift) % HUES + 1)
    }
}

impl SequenceBuilder<'_> {
    pub(super) fn on_round_start(&mut self, place: usize, id: usize) {
        let round = &self.rounds.rounds[id];
        // A round that began before the diagram opens at its first record, which may be another node's.
        let node = round.requester().unwrap_or(self.trace.records()[place].node);
        let Some(lane) = self.lanes.node_lane(node) else { return };
        let mut step = self.find_or_push_step(lane, place);
        if self.diagram.steps[step].heading.is_some() || self.diagram.steps[step].label.is_some() {
            step = self.push_step(lane, place, StepOrdering::WithinLane);
        }
        // The inquiries of a blocked node are grey, because a colour would suggest progress.
        let hue = if self.diagram.steps[step].is_failure { 0 } else { self.round_hue(round, node) };
        let tally = round.tally();
        let has_replies = round.kind.is_some_and(|kind| !kind.granting_replies.is_empty())
            || self.rounds.messages_of(round).any(|message| message.role != MessageRole::Request);
        let title = self.texts.round_title(round);
        let previous = (0..id).rev().find(|own| self.heading_index_by_round[*own].is_some());
        let is_repeat = previous.map(|own| &self.rounds.rounds[own]).is_some_and(|previous| {
            previous.request.map(|own| own.code) == round.request.map(|own| own.code)
                && previous.requesters == round.requesters
                && self.rounds.messages_of(round).all(|own| own.role != MessageRole::Refusal)
        });
        let request = self.texts.request_signature(round, &title).filter(|_| !is_repeat).unwrap_or_default();
        let accessible_text = self.texts.describe_round(round, &title);
        self.heading_index_by_round[id] = Some(self.diagram.headings.len());
        self.diagram.steps[step].heading = Some(self.diagram.headings.len());
        self.diagram.headings.push(RoundHeading {
            start_record: round.start_record,
            summary: self.texts.heading_summary(round),
            accessible_text,
            title,
            request,
            tally: tally.map(heading_tally),
            hue,
            step_range: (step, step),
            until: tally.and_then(|tally| tally.end_record).map(|end| self.trace.records()[end].at()),
            lane_range: (lane, lane),
            is_on_far_side: self.lanes.all[lane].is_on_far_side,
            has_replies,
            is_all_to_all: round.has_broadcast_votes(),
        });
        let own = &mut self.diagram.steps[step];
        own.note
            .iter_mut()
            .filter(|note| note.colour == SequenceColour::Hue(0))
            .for_each(|note| note.colour = SequenceColour::Hue(hue));
        // The requester's own vote needs no request. If it does send itself a request, that replaces this mark.
        if tally.is_some_and(|tally| tally.count.granted_by.contains(node)) && !round.is_all_to_all() {
            let note = ColouredText { text: String::new(), colour: SequenceColour::Hue(hue) };
            own.own_vote =
                Some(LaneMark { kind: MarkKind::CountedVote, note, event: self.trace.event_of(place) });
        }
    }

    fn round_hue(&self, round: &Round, requester: NodeId) -> u8 {
        let spec = self.formatter.spec;
        let Some(request) = round.request else {
            let led = self
                .diagram
                .bands
                .iter()
                .rev()
                .find(|band| self.lanes.node_lane(requester) == Some(band.lane) && band.hue.is_some());
            return self.hues.requester_hue(requester).or(led.and_then(|band| band.hue)).unwrap_or(1);
        };
        match spec.byzantine.is_some() || round.is_all_to_all() {
            true => message_hue(spec, &request).max(1),
            false => self.hues.request_hue(requester, request.args[0]),
        }
    }
}

fn heading_tally(tally: &Tally) -> HeadingTally {
    let count = &tally.count;
    let weight = |node| count.weight_of(node);
    let voters = count.granted_by.iter().chain(count.voters.minus(count.granted_by).iter());
    let mut voter_weights: Vec<u32> = voters.map(weight).collect();
    // The requester may report votes that cannot be attributed to individual voters.
    if voter_weights.iter().sum::<u32>() != count.total {
        voter_weights = vec![1; count.total as usize];
    }
    HeadingTally {
        result: tally.result,
        yes: count.granted_by,
        voter_weights,
        votes: count.votes,
        needed: count.needed,
    }
}

impl Diagram {
    /// If rounds from two requesters overlap, moves the heading of the round in the later lane to the opposite side.
    pub(super) fn choose_heading_sides(&mut self) {
        if self.lanes.iter().any(|lane| lane.is_on_far_side) {
            return;
        }
        let mut is_fixed = vec![false; self.headings.len()];
        for place in 1..self.headings.len() {
            let lane = |heading: usize| self.steps[self.headings[heading].step_range.0].lane;
            let overlaps = |earlier: &usize| {
                let (own, other) = (&self.headings[place], &self.headings[*earlier]);
                other.step_range.1 > own.step_range.0
                    && lane(*earlier) != lane(place)
                    && own.tally.is_some() == other.tally.is_some()
            };
            let Some(earlier) = (place.saturating_sub(4)..place).rev().find(overlaps) else { continue };
            if !is_fixed[earlier] {
                self.headings[earlier].is_on_far_side = lane(earlier) > lane(place);
            }
            self.headings[place].is_on_far_side = !self.headings[earlier].is_on_far_side;
            (is_fixed[earlier], is_fixed[place]) = (true, true);
        }
    }
}
