//! The replica role, which stores its own versions and hints for other replicas.

use super::shelf::{self, Standing};
use super::{Durable, Get, Got, Inquire, Named, Purpose, Put, Stored, Timer, Turn, Why, Write};
use crate::model::{Ballot, Key, NodeId, RequestId, Version};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Replica {
    pub(super) disk: Durable,
    /// The ID of the most recently stored version.
    pub(super) newest: Ballot,
    /// Whether the node stores concurrent versions of any key.
    pub(super) split: bool,
}

impl Replica {
    pub(super) fn boot(turn: &mut Turn<'_>, disk: Durable) -> Self {
        if disk == Durable::default() {
            turn.because(Why::Start {});
        } else {
            turn.because(Why::Restart { kept: disk.copies.len() as u32, held: disk.held.len() as u32 });
        }
        if !disk.held.is_empty() {
            turn.set_timer(Timer::HandOff, turn.config.set.compare);
        }
        let newest = disk.copies.iter().map(|version| version.event).max().unwrap_or(Ballot::ZERO);
        let mut replica = Self { disk, newest, split: false };
        replica.look();
        replica
    }

    fn look(&mut self) {
        self.split = self.disk.copies.windows(2).any(|pair| pair[0].key == pair[1].key);
    }

    /// Allocates this node's next version ID for `key`. The counter is persisted before any other node sees the ID.
    pub(super) fn issue(&mut self, turn: &mut Turn<'_>, key: Key) -> Ballot {
        let count = self.disk.issued.get(&key).map_or(1, |count| count + 1);
        if turn.config.flaws.forgets_count {
            self.disk.issued.insert(key, count);
        } else {
            turn.persist(&mut self.disk, Write::Issued(key, count));
        }
        Ballot::new(count, turn.me)
    }

    /// The version that a request has created, if this node has it.
    pub(super) fn made_by(&self, key: Key, request: RequestId) -> Option<&Version> {
        let held = self.disk.held.iter().map(|(_, version)| version);
        self.disk.copies.iter().chain(held).find(|version| (version.key, version.request) == (key, request))
    }

    pub(super) fn on_get(&self, turn: &mut Turn<'_>, from: NodeId, ask: &Get) {
        let Get { key, request, owner } = *ask;
        let versions: Vec<Version> = if owner == turn.me {
            shelf::of(&self.disk.copies, key).cloned().collect()
        } else {
            let mut versions = Vec::new();
            let held = self.disk.held.iter().filter(|(_, version)| version.key == key);
            held.for_each(|(_, version)| shelf::merge(&mut versions, version, turn.config.by_clock()));
            versions
        };
        let count = versions.len() as u32;
        turn.because(if owner == turn.me {
            Why::TellVersions { key, to: from, count }
        } else {
            Why::TellHeld { key, to: from, owner, count }
        });
        turn.send(from, Got { key, request, owner, versions });
    }

    pub(super) fn on_inquire(&self, turn: &mut Turn<'_>, from: NodeId, Inquire { key, request }: Inquire) {
        let events: Vec<Ballot> = shelf::of(&self.disk.copies, key).map(|version| version.event).collect();
        turn.because(Why::TellNames { key, to: from, count: events.len() as u32 });
        turn.send(from, Named { key, request, events });
    }

    pub(super) fn on_put(&mut self, turn: &mut Turn<'_>, from: NodeId, put: Put) {
        let Put { version, owner, purpose } = put;
        let (key, event) = (version.key, version.event);
        if owner != turn.me {
            self.hold(turn, owner, version);
        } else if !turn.config.of(key).keepers.contains(&turn.me) {
            turn.because(Why::NotMine { from, key });
            return;
        } else if turn.config.flaws.repair_replaces && purpose == Purpose::Repair {
            turn.because(Why::RepairReplaces { version: event, key, value: version.value });
            turn.persist(&mut self.disk, Write::Replace(version));
        } else {
            self.keep(turn, from, version);
        }
        self.look();
        match purpose {
            Purpose::Write | Purpose::HandOff => {
                turn.send(from, Stored { key, event, owner, purpose });
            }
            Purpose::Repair | Purpose::Sync => {}
        }
    }

    fn keep(&mut self, turn: &mut Turn<'_>, from: NodeId, version: Version) {
        let by_clock = turn.config.by_clock();
        let standing = shelf::standing(&self.disk.copies, &version, by_clock);
        let (key, value, event) = (version.key, version.value, version.event);
        turn.because(match standing {
            Standing::Known | Standing::Grown => Why::KnownAlready { version: event, key },
            Standing::Old(newer) => Why::Old { version: event, key, newer },
            Standing::New(0) => Why::Keep { version: event, key, value, from },
            Standing::New(replaced) => Why::Replace { version: event, key, value, replaced },
            Standing::Sibling(other) => Why::Conflict { version: event, key, value, other },
            Standing::ByClock { winner, loser } => Why::Overrule { winner, loser, key },
        });
        let overruled = matches!(standing, Standing::ByClock { .. });
        if !matches!(standing, Standing::Known | Standing::Old(_)) {
            self.newest = event;
            turn.persist(&mut self.disk, Write::Keep { version, by_clock, overruled });
        }
    }

    fn hold(&mut self, turn: &mut Turn<'_>, owner: NodeId, version: Version) {
        let (key, event) = (version.key, version.event);
        let of_owner = self.disk.held.iter().filter(|(other, _)| *other == owner);
        let known = of_owner
            .clone()
            .any(|(_, held)| held.key == key && (held.event == event || version.is_covered_by(held)));
        if known {
            turn.because(Why::KnownAlready { version: event, key });
            return;
        }
        turn.because(Why::HoldFor { version: event, key, owner });
        turn.persist(&mut self.disk, Write::Hold(owner, version));
        if self.disk.held.len() == 1 {
            turn.set_timer(Timer::HandOff, turn.config.set.compare);
        }
    }

    pub(super) fn on_hand_off(&self, turn: &mut Turn<'_>) {
        let Some((owner, _)) = self.disk.held.first() else {
            turn.because(Why::NothingHeld {});
            return;
        };
        turn.because(Why::HandOff { count: self.disk.held.len() as u32, owner: *owner });
        for (owner, version) in &self.disk.held {
            let (owner, version) = (*owner, version.clone());
            turn.send(owner, Put { version, owner, purpose: Purpose::HandOff });
        }
        turn.set_timer(Timer::HandOff, turn.config.set.compare);
    }

    pub(super) fn on_handed_over(&mut self, turn: &mut Turn<'_>, from: NodeId, answer: &Stored) {
        let Stored { key, event, purpose, .. } = *answer;
        let held = |(owner, held): &(NodeId, Version)| (*owner, held.key, held.event) == (from, key, event);
        if purpose != Purpose::HandOff || !self.disk.held.iter().any(held) {
            turn.because(Why::IgnoredAnswer { from, key });
            return;
        }
        turn.because(Why::HandedOver { version: event, key, owner: from });
        turn.persist(&mut self.disk, Write::HandedOver(from, key, event));
        if self.disk.held.is_empty() {
            turn.cancel_timer(Timer::HandOff);
        }
    }
}
