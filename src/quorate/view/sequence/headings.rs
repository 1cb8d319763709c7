//! Builds the heading of each round, and chooses its colour and which side of the lanes it appears on.

use super::steps::Builder;
use super::{Colour, Diagram, Heading, HeadingTally, Mark, MarkKind, Note, Order};
use crate::model::{NodeId, NodeSet};
use crate::rounds::{Part, Round, Rounds, Tally};
use crate::view::scene::wording::Wording;
use crate::view::{HUES, hue, message_hue};

/// Assigns colours to rounds. Competing requesters get different colours, and successive rounds are coloured by epoch.
pub(super) struct Hues {
    /// The nodes that have their own colour, in colour order.
    askers: Vec<NodeId>,
    /// The pairs of an epoch and a node that requests votes in it, in order of first appearance.
    rivals: Vec<(u32, NodeId)>,
    kind: crate::model::ArgKind,
}

impl Hues {
    pub(super) fn new(words: &Wording, all: &Rounds, apart: NodeSet) -> Self {
        let has_leader = words.spec.roles.iter().any(|role| role.is_office());
        let (mut askers, mut rivals): (Vec<NodeId>, _) = (apart.iter().collect(), Vec::new());
        for round in all.rounds.iter().filter(|round| !round.is_all_to_all()) {
            let (Some(asker), Some(request)) = (round.asker(), round.request) else { continue };
            if !has_leader && apart.is_empty() && round.tally().is_some() && !askers.contains(&asker) {
                askers.push(asker);
            } else if round.tally().is_some() && !rivals.contains(&(request.args[0], asker)) {
                rivals.push((request.args[0], asker));
            }
        }
        Self { askers, rivals, kind: words.spec.epoch.kind }
    }

    pub(super) fn of_asker(&self, node: NodeId) -> Option<u8> {
        self.askers.iter().position(|asker| *asker == node).map(|place| (place % usize::from(HUES)) as u8 + 1)
    }

    /// Returns the hue of a node's requests in an epoch. Competing nodes in the same epoch get different hues.
    pub(super) fn of(&self, node: NodeId, epoch: u32) -> u8 {
        let mut rivals = self.rivals.iter().filter(|(own, _)| *own == epoch);
        let shift =
            rivals.position(|(_, asker)| *asker == node).map_or(0, |place| [0, 3, 2, 4, 5][place % 5]);
        self.of_asker(node).unwrap_or_else(|| (hue(self.kind, epoch).max(1) - 1 + shift) % HUES + 1)
    }
}

impl Builder<'_> {
    pub(super) fn on_open(&mut self, place: usize, id: usize) {
        let round = &self.all.rounds[id];
        // A round that began before the diagram opens at its first record, which may be another node's.
        let node = round.asker().unwrap_or(self.trace.records()[place].node);
        let Some(lane) = self.lanes.of_node(node) else { return };
        let mut step = self.step(lane, place);
        if self.out.steps[step].heading.is_some() || self.out.steps[step].label.is_some() {
            step = self.push(lane, place, Order::Lane);
        }
        let (hue, tally) = (self.hue_of(round, node), round.tally());
        let has_replies = round.kind.is_some_and(|kind| !kind.grants.is_empty())
            || round.messages.iter().any(|message| self.all.messages[*message].part != Part::Request);
        let title = self.texts.title(round);
        let spoken = self.texts.spoken(round, &title);
        self.headings[id] = Some(self.out.headings.len());
        self.out.steps[step].heading = Some(self.out.headings.len());
        self.out.headings.push(Heading {
            start: round.start,
            summary: self.texts.summary(round),
            spoken,
            title,
            tally: tally.map(bar),
            hue,
            steps: (step, step),
            until: tally.and_then(|tally| tally.end).map(|end| self.trace.records()[end].at()),
            lanes: (lane, lane),
            is_opposite: self.lanes.all[lane].is_opposite,
            has_replies,
        });
        let own = &mut self.out.steps[step];
        own.note
            .iter_mut()
            .filter(|note| note.colour == Colour::Hue(0))
            .for_each(|note| note.colour = Colour::Hue(hue));
        // The requester's own vote needs no request. If it does send itself a request, that replaces this mark.
        if tally.is_some_and(|tally| tally.count.yes.contains(node)) && !round.is_all_to_all() {
            let note = Note { text: String::new(), colour: Colour::Hue(hue) };
            own.own_vote = Some(Mark { kind: MarkKind::Counted, note, event: self.trace.event_of(place) });
        }
    }

    fn hue_of(&self, round: &Round, asker: NodeId) -> u8 {
        let spec = self.words.spec;
        let Some(request) = round.request else {
            let led = self
                .out
                .bands
                .iter()
                .rev()
                .find(|band| self.lanes.of_node(asker) == Some(band.lane) && band.hue.is_some());
            return self.hues.of_asker(asker).or(led.and_then(|band| band.hue)).unwrap_or(1);
        };
        match spec.byzantine.is_some() || round.is_all_to_all() {
            true => message_hue(spec, &request).max(1),
            false => self.hues.of(asker, request.args[0]),
        }
    }
}

fn bar(tally: &Tally) -> HeadingTally {
    let count = &tally.count;
    let weight = |node| count.weight_of(node);
    let voters = count.voters.and(count.yes).iter().chain(count.voters.minus(count.yes).iter());
    let mut shares: Vec<u32> = voters.map(weight).collect();
    // The requester may report votes that cannot be attributed to individual voters.
    if shares.iter().sum::<u32>() != count.total {
        shares = vec![1; count.total as usize];
    }
    HeadingTally { result: tally.result, yes: count.yes, shares, votes: count.votes, needed: count.needed }
}

impl Diagram {
    /// Adds the requester's name to the titles of nearby rounds that would otherwise be identical.
    pub(super) fn name_rivals(&mut self, colon: &str) {
        let lane = |heading: &Heading| self.steps[heading.steps.0].lane;
        let is_rival = |(place, own): (usize, &Heading)| {
            let mut near = self.headings[place.saturating_sub(4)..].iter().take(9);
            own.tally.is_some()
                && near
                    .any(|other| other.title == own.title && lane(other) != lane(own) && other.hue != own.hue)
        };
        let rivals: Vec<bool> = self.headings.iter().enumerate().map(is_rival).collect();
        for (heading, _) in self.headings.iter_mut().zip(rivals).filter(|(_, is_rival)| *is_rival) {
            heading.title =
                format!("{}{colon}{}", self.lanes[self.steps[heading.steps.0].lane].name, heading.title);
        }
    }

    /// If rounds from two requesters overlap, moves the heading of the round in the later lane to the opposite side.
    pub(super) fn choose_sides(&mut self) {
        if self.lanes.iter().any(|lane| lane.is_opposite) {
            return;
        }
        let mut is_fixed = vec![false; self.headings.len()];
        for place in 1..self.headings.len() {
            let lane = |heading: usize| self.steps[self.headings[heading].steps.0].lane;
            let overlaps = |earlier: &usize| {
                let (own, other) = (&self.headings[place], &self.headings[*earlier]);
                other.steps.1 > own.steps.0
                    && lane(*earlier) != lane(place)
                    && own.tally.is_some() == other.tally.is_some()
            };
            let Some(earlier) = (place.saturating_sub(4)..place).rev().find(overlaps) else { continue };
            if !is_fixed[earlier] {
                self.headings[earlier].is_opposite = lane(earlier) > lane(place);
            }
            self.headings[place].is_opposite = !self.headings[earlier].is_opposite;
            (is_fixed[earlier], is_fixed[place]) = (true, true);
        }
    }
}
