//! The replica role, which stores its own versions and hints for other replicas.

use super::version_set::{self, VersionRelation};
use super::{Durable, Get, Got, Inquire, Named, Purpose, Put, StepContext, Stored, Timer, Why, Write};
use crate::model::{Ballot, Key, NodeId, RequestId, Version};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Replica {
    pub(super) disk: Durable,
    /// The ID of the most recently stored version.
    pub(super) latest_version_id: Ballot,
    /// Whether the node stores concurrent versions of any key.
    pub(super) has_siblings: bool,
}

impl Replica {
    pub(super) fn boot(ctx: &mut StepContext<'_>, disk: Durable) -> Self {
        if disk == Durable::default() {
            ctx.because(Why::Start {});
        } else {
            ctx.because(Why::Restart { kept: disk.copies.len() as u32, held: disk.held.len() as u32 });
        }
        if !disk.held.is_empty() {
            ctx.set_timer(Timer::HandOff, ctx.config.settings.compare);
        }
        let latest_version_id = disk.copies.iter().map(|version| version.event).max().unwrap_or(Ballot::ZERO);
        let mut replica = Self { disk, latest_version_id, has_siblings: false };
        replica.update_has_siblings();
        replica
    }

    fn update_has_siblings(&mut self) {
        self.has_siblings = self.disk.copies.windows(2).any(|pair| pair[0].key == pair[1].key);
    }

    /// Allocates this node's next version ID for `key`. The counter is persisted before any other node sees the ID.
    pub(super) fn next_version_id(&mut self, ctx: &mut StepContext<'_>, key: Key) -> Ballot {
        let count = self.disk.issued.get(&key).map_or(1, |count| count + 1);
        if ctx.config.flaws.forgets_count {
            self.disk.issued.insert(key, count);
        } else {
            ctx.persist(&mut self.disk, Write::Issued(key, count));
        }
        Ballot::new(count, ctx.me)
    }

    /// The version that a request has created, if this node has it.
    pub(super) fn version_for_request(&self, key: Key, request: RequestId) -> Option<&Version> {
        let held = self.disk.held.iter().map(|(_, version)| version);
        self.disk.copies.iter().chain(held).find(|version| (version.key, version.request) == (key, request))
    }

    pub(super) fn on_get(&self, ctx: &mut StepContext<'_>, from: NodeId, ask: &Get) {
        let Get { key, request, owner } = *ask;
        let versions: Vec<Version> = if owner == ctx.me {
            version_set::versions_of(&self.disk.copies, key).cloned().collect()
        } else {
            let mut versions = Vec::new();
            let held = self.disk.held.iter().filter(|(_, version)| version.key == key);
            held.for_each(|(_, version)| {
                version_set::merge(&mut versions, version, ctx.config.is_last_writer_wins())
            });
            versions
        };
        let count = versions.len() as u32;
        ctx.because(if owner == ctx.me {
            Why::TellVersions { key, to: from, count }
        } else {
            Why::TellHeld { key, to: from, owner, count }
        });
        ctx.send(from, Got { key, request, owner, versions });
    }

    pub(super) fn on_inquire(
        &self,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        Inquire { key, request }: Inquire,
    ) {
        let events: Vec<Ballot> =
            version_set::versions_of(&self.disk.copies, key).map(|version| version.event).collect();
        ctx.because(Why::TellNames { key, to: from, count: events.len() as u32 });
        ctx.send(from, Named { key, request, events });
    }

    pub(super) fn on_put(&mut self, ctx: &mut StepContext<'_>, from: NodeId, put: Put) {
        let Put { version, owner, purpose } = put;
        let (key, event) = (version.key, version.event);
        if owner != ctx.me {
            self.store_hint(ctx, owner, version);
        } else if !ctx.config.preference_list(key).keepers.contains(&ctx.me) {
            ctx.because(Why::NotMine { from, key });
            return;
        } else if ctx.config.flaws.repair_replaces && purpose == Purpose::Repair {
            ctx.because(Why::RepairReplaces { version: event, key, value: version.value });
            ctx.persist(&mut self.disk, Write::Replace(version));
        } else {
            self.store_version(ctx, from, version);
        }
        self.update_has_siblings();
        match purpose {
            Purpose::Write | Purpose::HandOff => {
                ctx.send(from, Stored { key, event, owner, purpose });
            }
            Purpose::Repair | Purpose::Sync => {}
        }
    }

    fn store_version(&mut self, ctx: &mut StepContext<'_>, from: NodeId, version: Version) {
        let by_clock = ctx.config.is_last_writer_wins();
        let relation = version_set::classify(&self.disk.copies, &version, by_clock);
        let (key, value, event) = (version.key, version.value, version.event);
        ctx.because(match relation {
            VersionRelation::AlreadyStored | VersionRelation::ExtendsVector => {
                Why::KnownAlready { version: event, key }
            }
            VersionRelation::SupersededBy(newer) => Why::Old { version: event, key, newer },
            VersionRelation::New(0) => Why::Keep { version: event, key, value, from },
            VersionRelation::New(replaced) => Why::Replace { version: event, key, value, replaced },
            VersionRelation::Sibling(other) => Why::Conflict { version: event, key, value, other },
            VersionRelation::LastWriterWins { winner, loser } => Why::Overrule { winner, loser, key },
        });
        let overruled = matches!(relation, VersionRelation::LastWriterWins { .. });
        if !matches!(relation, VersionRelation::AlreadyStored | VersionRelation::SupersededBy(_)) {
            self.latest_version_id = event;
            ctx.persist(&mut self.disk, Write::Keep { version, by_clock, overruled });
        }
    }

    fn store_hint(&mut self, ctx: &mut StepContext<'_>, owner: NodeId, version: Version) {
        let (key, event) = (version.key, version.event);
        let of_owner = self.disk.held.iter().filter(|(other, _)| *other == owner);
        let known = of_owner
            .clone()
            .any(|(_, held)| held.key == key && (held.event == event || version.is_covered_by(held)));
        if known {
            ctx.because(Why::KnownAlready { version: event, key });
            return;
        }
        ctx.because(Why::HoldFor { version: event, key, owner });
        ctx.persist(&mut self.disk, Write::Hold(owner, version));
        if self.disk.held.len() == 1 {
            ctx.set_timer(Timer::HandOff, ctx.config.settings.compare);
        }
    }

    pub(super) fn on_handoff_timer(&self, ctx: &mut StepContext<'_>) {
        let Some((owner, _)) = self.disk.held.first() else {
            ctx.because(Why::NothingHeld {});
            return;
        };
        ctx.because(Why::HandOff { count: self.disk.held.len() as u32, owner: *owner });
        for (owner, version) in &self.disk.held {
            let (owner, version) = (*owner, version.clone());
            ctx.send(owner, Put { version, owner, purpose: Purpose::HandOff });
        }
        ctx.set_timer(Timer::HandOff, ctx.config.settings.compare);
    }

    pub(super) fn on_handoff_ack(&mut self, ctx: &mut StepContext<'_>, from: NodeId, answer: &Stored) {
        let Stored { key, event, purpose, .. } = *answer;
        let held = |(owner, held): &(NodeId, Version)| (*owner, held.key, held.event) == (from, key, event);
        if purpose != Purpose::HandOff || !self.disk.held.iter().any(held) {
            ctx.because(Why::IgnoredAnswer { from, key });
            return;
        }
        ctx.because(Why::HandedOver { version: event, key, owner: from });
        ctx.persist(&mut self.disk, Write::HandedOver(from, key, event));
        if self.disk.held.is_empty() {
            ctx.cancel_timer(Timer::HandOff);
        }
    }
}
