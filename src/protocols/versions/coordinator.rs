//! The coordinator role, which sends a client's request to the key's replicas and waits for a quorum.

use super::replica::Replica;
use super::{
    Get, Got, Inquire, Message, Named, Purpose, Put, READ, StepContext, Stored, Timer, WRITE, Why,
    version_set,
};
use crate::model::{
    Ballot, CausalContext, ClientId, Command, Index, Key, NodeId, NodeSet, Op, Outcome, Packed, Phase,
    QuorumProgress, RequestId, Value, Version, Weight,
};
use crate::quorum::{PreferenceList, Tally, VoteResult};
use std::collections::BTreeMap;

/// The number of retries after which the coordinator drops a request. By then, the client has tried another node.
const RETRIES_MAX: u8 = 8;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Coordinator {
    requests: Vec<CoordinatedRequest>,
    /// The writes acknowledged to each client, as the highest sequence number and a bitmap of the 64 numbers before it.
    completed_writes: BTreeMap<ClientId, (u32, u64)>,
}

/// A client request that this node is coordinating.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct CoordinatedRequest {
    request: RequestId,
    key: Key,
    operation: CoordinatedOperation,
    /// The replicas that have replied, directly or through a fallback node.
    tally: Tally,
    /// The fallback nodes in use, each paired with the replica that it replaces.
    fallbacks: Vec<(NodeId, NodeId)>,
    /// Whether the shared retry timer was already running when the request began. If so, its next expiry is too
    /// early to count as a timeout.
    skips_next_retry: bool,
    retries: u8,
    answered: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum CoordinatedOperation {
    Write(Version),
    Read {
        /// All versions that were found, merged.
        merged_versions: Vec<Version>,
        /// The IDs of the versions that each replica returned, used for read repair.
        replica_versions: Vec<(NodeId, Vec<Ballot>)>,
        /// The version IDs that replicas reported before sending the versions themselves.
        reported_version_ids: BTreeMap<NodeId, Vec<Ballot>>,
    },
}

impl CoordinatedRequest {
    fn request_message(&self, owner: NodeId) -> Message {
        match &self.operation {
            CoordinatedOperation::Write(version) => {
                Put { version: version.clone(), owner, purpose: Purpose::Write }.into()
            }
            CoordinatedOperation::Read { .. } => Get { key: self.key, request: self.request, owner }.into(),
        }
    }

    /// Returns the replicas that have not replied, in preference-list order.
    fn unresponsive_replicas(&self, ctx: &StepContext<'_>) -> Vec<NodeId> {
        let silent = ctx
            .config
            .preference_list(self.key)
            .keepers
            .iter()
            .filter(|keeper| !self.tally.yes().contains(**keeper));
        silent.copied().collect()
    }

    /// Resends the request to each replica that has not replied, and to a new fallback node for each if fallbacks
    /// are allowed.
    fn resend(&mut self, ctx: &mut StepContext<'_>, fallbacks: bool) {
        for owner in self.unresponsive_replicas(ctx) {
            ctx.send(owner, self.request_message(owner));
            let free = ctx
                .config
                .preference_list(self.key)
                .others
                .iter()
                .find(|other| fallbacks && !self.fallbacks.iter().any(|(taken, _)| taken == *other));
            // A fallback for a non-voting replica would not help to reach a quorum.
            let counts = ctx.config.settings.weak == 0
                || ctx.config.preference_list(self.key).rule.voters().contains(owner);
            if let Some(other) = free.copied().filter(|_| counts) {
                ctx.because(Why::AskStandIn { stand_in: other, owner, key: self.key });
                self.fallbacks.push((other, owner));
                ctx.send(other, self.request_message(owner));
            }
        }
    }
}

impl Coordinator {
    pub(super) fn is_busy(&self) -> bool {
        self.requests.iter().any(|job| !job.answered)
    }

    pub(super) fn pending_count(&self) -> usize {
        self.requests.iter().filter(|job| !job.answered).count()
    }

    pub(super) fn quorum_progress(&self, epoch: u32) -> Option<QuorumProgress> {
        let job = self.requests.iter().find(|job| !job.answered)?;
        let (phase, epoch) = match &job.operation {
            CoordinatedOperation::Write(version) => (WRITE, version.event.bits()),
            CoordinatedOperation::Read { .. } => (READ, epoch),
        };
        Some(QuorumProgress { phase: phase as u8, epoch, yes: job.tally.yes(), no: NodeSet::EMPTY })
    }

    /// Returns whether `message` is a new reply to the oldest pending request. Returns `None` for a list of version
    /// IDs, which counts only if those versions are available.
    pub(super) fn is_awaited_reply(&self, message: &Message) -> Option<bool> {
        let job = self.requests.iter().find(|job| !job.answered)?;
        let is_new = |key: Key, owner| key == job.key && !job.tally.yes().contains(owner);
        match (&job.operation, message) {
            (CoordinatedOperation::Write(version), Message::Stored(it)) => {
                Some(it.purpose == Purpose::Write && it.event == version.event && is_new(it.key, it.owner))
            }
            (CoordinatedOperation::Read { .. }, Message::Got(it)) => {
                Some(it.request == job.request && is_new(it.key, it.owner))
            }
            (CoordinatedOperation::Read { .. }, Message::Named(it)) if it.request == job.request => None,
            (_, _) => Some(false),
        }
    }

    /// Whether the request is under way. A request that was already answered is removed, so that it can be
    /// tried again.
    fn is_in_progress(&mut self, ctx: &mut StepContext<'_>, request: RequestId) -> bool {
        let Some(index) = self.requests.iter().position(|job| job.request == request) else { return false };
        if self.requests[index].answered {
            self.requests.remove(index);
            return false;
        }
        ctx.because(Why::UnderWay { key: self.requests[index].key });
        true
    }

    pub(super) fn on_read(&mut self, ctx: &mut StepContext<'_>, request: RequestId, key: Key) {
        if has_no_voting_replicas(ctx, key, READ) {
            ctx.because(Why::NobodyCounts { key });
            ctx.reply(request, Outcome::Refused);
            return;
        }
        if self.is_in_progress(ctx, request) {
            return;
        }
        let needed = ctx.config.preference_list(key).rule.needed(READ);
        ctx.because(Why::CoordinateRead { key, needed });
        let work = CoordinatedOperation::Read {
            merged_versions: Vec::new(),
            replica_versions: Vec::new(),
            reported_version_ids: BTreeMap::new(),
        };
        self.start_request(ctx, request, key, work);
        let PreferenceList { keepers, rule, .. } = ctx.config.preference_list(key);
        if ctx.config.settings.weak > 0 && keepers.len() > rule.voters().len() {
            ctx.broadcast(rule.voters(), Inquire { key, request });
        }
    }

    #[allow(clippy::too_many_arguments, reason = "a request with what its client hands in, and where")]
    pub(super) fn on_write(
        &mut self,
        ctx: &mut StepContext<'_>,
        replica: &mut Replica,
        request: RequestId,
        key: Key,
        value: Value,
        context: Option<&CausalContext>,
    ) {
        if has_no_voting_replicas(ctx, key, WRITE) && !self.is_write_completed(request) {
            ctx.because(Why::NobodyCounts { key });
            ctx.reply(request, Outcome::Unknown);
            return;
        }
        if self.is_in_progress(ctx, request) {
            return;
        }
        if self.is_write_completed(request) {
            ctx.because(Why::DoneAlready { key, value });
            match replica.version_for_request(key, request) {
                Some(version) => ctx.reply_with(request, Outcome::Done, causal_context([version])),
                None => ctx.reply(request, Outcome::Done),
            }
            return;
        }
        let needed = ctx.config.preference_list(key).rule.needed(WRITE);
        let version = if let Some(known) = replica.version_for_request(key, request) {
            ctx.because(Why::WriteAgain { version: known.event, key, value, needed });
            known.clone()
        } else {
            let event = replica.next_version_id(ctx, key);
            let context = context.cloned().unwrap_or_default();
            let blind = context.seen.is_empty();
            let at = if blind { ctx.now.0 } else { ctx.now.0.max(context.at + 1) };
            let version = Version { key, event, past: context.seen, value, request, at };
            ctx.because(if blind {
                Why::WriteBlind { version: event, key, value, needed }
            } else {
                Why::CoordinateWrite { version: event, key, value, needed }
            });
            version
        };
        self.start_request(ctx, request, key, CoordinatedOperation::Write(version));
    }

    /// Returns whether this node has acknowledged the write. Old writes may be forgotten.
    fn is_write_completed(&self, request: RequestId) -> bool {
        let Some((last, before)) = self.completed_writes.get(&request.client) else { return false };
        match last.checked_sub(request.seq) {
            Some(0) => true,
            Some(back @ 1..=64) => before >> (back - 1) & 1 == 1,
            Some(_) | None => false,
        }
    }

    fn record_completed_write(&mut self, request: RequestId) {
        let (last, before) = self.completed_writes.entry(request.client).or_default();
        match request.seq.checked_sub(*last) {
            Some(0) => {}
            Some(ahead) => {
                // Shift the previous highest sequence number, if any, into the bitmap.
                let bit = u64::from(*last > 0);
                *before = before.checked_shl(ahead).unwrap_or(0) | bit.checked_shl(ahead - 1).unwrap_or(0);
                *last = request.seq;
            }
            None if *last - request.seq <= 64 => *before |= 1 << (*last - request.seq - 1),
            None => {}
        }
    }

    fn start_request(
        &mut self,
        ctx: &mut StepContext<'_>,
        request: RequestId,
        key: Key,
        operation: CoordinatedOperation,
    ) {
        let phase = if matches!(operation, CoordinatedOperation::Write(_)) { WRITE } else { READ };
        let tally = Tally::new(phase);
        let (fallbacks, skips_next_retry) = (Vec::new(), !self.requests.is_empty());
        let job = CoordinatedRequest {
            request,
            key,
            operation,
            tally,
            fallbacks,
            skips_next_retry,
            retries: 0,
            answered: false,
        };
        if !skips_next_retry {
            ctx.set_timer(Timer::Retry, ctx.config.settings.retry);
        }
        ctx.config
            .preference_list(key)
            .keepers
            .iter()
            .for_each(|keeper| ctx.send(*keeper, job.request_message(*keeper)));
        self.requests.push(job);
    }

    pub(super) fn on_stored(&mut self, ctx: &mut StepContext<'_>, from: NodeId, answer: &Stored) {
        let Stored { key, event, owner, .. } = *answer;
        let of_version = |(index, job): (usize, &CoordinatedRequest)| match &job.operation {
            CoordinatedOperation::Write(version) if (version.key, version.event) == (key, event) => {
                Some((index, version.value, causal_context([version])))
            }
            CoordinatedOperation::Write(_) | CoordinatedOperation::Read { .. } => None,
        };
        let Some((index, value, context)) = self.requests.iter().enumerate().find_map(of_version) else {
            ctx.because(Why::IgnoredAnswer { from, key });
            return;
        };
        let job = &mut self.requests[index];
        let keepers = ctx.config.preference_list(key);
        let status = job.tally.record(&keepers.rule, owner, true);
        let (weight, needed) = keepers.rule.own_count(WRITE, job.tally.yes());
        match status {
            VoteResult::Won => {
                job.answered = true;
                ctx.because(Why::Written { version: event, key, value, weight });
                ctx.decide(
                    decision_slot(ctx, key, event),
                    Command { request: job.request, op: Op::Write { key, value } },
                );
                ctx.reply_with(job.request, Outcome::Done, context);
                let request = job.request;
                self.record_completed_write(request);
            }
            VoteResult::Pending | VoteResult::Lost if from == owner => {
                ctx.because(Why::CountStored { from, version: event, weight, needed });
            }
            VoteResult::Pending | VoteResult::Lost => {
                ctx.because(Why::CountHeld { from, owner, weight, needed });
            }
        }
        self.close_if_all_answered(ctx, index);
    }

    pub(super) fn on_get_reply(&mut self, ctx: &mut StepContext<'_>, from: NodeId, answer: &Got) {
        let Got { key, request, owner, ref versions } = *answer;
        let job =
            self.requests.iter_mut().enumerate().find(|(_, job)| (job.request, job.key) == (request, key));
        let Some((
            index,
            CoordinatedRequest {
                operation: CoordinatedOperation::Read { merged_versions, replica_versions, .. },
                tally,
                answered,
                ..
            },
        )) = job
        else {
            ctx.because(Why::IgnoredAnswer { from, key });
            return;
        };
        versions.iter().for_each(|version| {
            version_set::merge(merged_versions, version, ctx.config.is_last_writer_wins())
        });
        if from == owner && !replica_versions.iter().any(|(known, _)| *known == from) {
            replica_versions.push((from, versions.iter().map(|version| version.event).collect()));
        }
        let rule = &ctx.config.preference_list(key).rule;
        let status = tally.record(rule, owner, true);
        let (weight, needed) = rule.own_count(READ, tally.yes());
        let count = versions.len() as u32;
        match status {
            VoteResult::Won if !*answered => {
                let merged_versions = merged_versions.clone();
                self.answer_read(ctx, index, merged_versions, weight);
            }
            VoteResult::Won | VoteResult::Pending | VoteResult::Lost => {
                ctx.because(Why::CountFound { from, count, weight, needed });
                self.maybe_answer_by_version_ids(ctx, index);
            }
        }
        self.close_if_all_answered(ctx, index);
    }

    pub(super) fn on_version_ids(
        &mut self,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        Named { key, request, events }: Named,
    ) {
        let job =
            self.requests.iter_mut().enumerate().find(|(_, job)| (job.request, job.key) == (request, key));
        let Some((
            place,
            CoordinatedRequest {
                operation: CoordinatedOperation::Read { reported_version_ids: named, .. },
                tally,
                answered: false,
                ..
            },
        )) = job
        else {
            ctx.because(Why::IgnoredAnswer { from, key });
            return;
        };
        named.entry(from).or_insert(events);
        let heard = tally.yes().or(named.keys().copied().collect());
        let (weight, needed) = ctx.config.preference_list(key).rule.own_count(READ, heard);
        ctx.because(Why::CountNames { from, key, weight, needed });
        self.maybe_answer_by_version_ids(ctx, place);
    }

    /// Replies to a read once all versions reported by a quorum have arrived from any replica.
    fn maybe_answer_by_version_ids(&mut self, ctx: &mut StepContext<'_>, index: usize) {
        let CoordinatedRequest { key, operation, tally, answered, .. } = &self.requests[index];
        if let (CoordinatedOperation::Read { merged_versions, reported_version_ids, .. }, false) =
            (operation, answered)
            && !reported_version_ids.is_empty()
        {
            let is_there = |event: &Ballot| {
                merged_versions.iter().any(|it| it.event == *event || it.past.includes(*event))
            };
            let served = reported_version_ids
                .iter()
                .filter(|(_, events)| events.iter().all(is_there))
                .map(|(node, _)| *node);
            let (rule, served) = (&ctx.config.preference_list(*key).rule, tally.yes().or(served.collect()));
            if rule.is_quorum(READ, served) {
                let (weight, _) = rule.own_count(READ, served);
                ctx.because(Why::FoundCurrent { key: *key, weight });
                self.answer_read(ctx, index, merged_versions.clone(), weight);
            }
        }
    }

    fn answer_read(&mut self, ctx: &mut StepContext<'_>, index: usize, found: Vec<Version>, weight: Weight) {
        let job = &mut self.requests[index];
        job.answered = true;
        let (request, key) = (job.request, job.key);
        let mut values: Vec<Value> = Vec::new();
        for version in &found {
            // A write that was tried at two nodes has two versions, but counts as one value.
            if !values.contains(&version.value) {
                values.push(version.value);
            }
        }
        let outcome = match values[..] {
            [] => {
                ctx.because(Why::ReadNothing { key, weight });
                Outcome::Value(None)
            }
            [value] => {
                let version = found.last().map_or(Ballot::ZERO, |version| version.event);
                ctx.because(Why::ReadOne { key, value, version, weight });
                Outcome::Value(Some(value))
            }
            [first, second, ..] => {
                let count = values.len() as u32;
                ctx.because(Why::ReadSiblings { key, first, second, count });
                Outcome::Siblings { first, second, more: u8::try_from(count - 2).unwrap_or(u8::MAX) }
            }
        };
        ctx.reply_with(request, outcome, causal_context(&found));
    }

    /// Finishes a request once all replicas have replied, and repairs the replicas that were out of date.
    fn close_if_all_answered(&mut self, ctx: &mut StepContext<'_>, index: usize) {
        let job = &self.requests[index];
        if job.answered && job.unresponsive_replicas(ctx).is_empty() {
            self.finish_request(ctx, index);
        }
    }

    fn finish_request(&mut self, ctx: &mut StepContext<'_>, index: usize) {
        let job = self.requests.remove(index);
        if self.requests.is_empty() {
            ctx.cancel_timer(Timer::Retry);
        }
        let CoordinatedOperation::Read { merged_versions, replica_versions, .. } = job.operation else {
            return;
        };
        if !ctx.config.settings.read_repair {
            return;
        }
        for (keeper, events) in replica_versions {
            for version in merged_versions.iter().filter(|version| !events.contains(&version.event)) {
                ctx.because(Why::Repair { keeper, version: version.event, key: version.key });
                let version = version.clone();
                ctx.send(keeper, Put { version, owner: keeper, purpose: Purpose::Repair });
            }
        }
    }

    pub(super) fn on_retry(&mut self, ctx: &mut StepContext<'_>) {
        if self.requests.is_empty() {
            ctx.because(Why::NothingOpen {});
            return;
        }
        for index in (0..self.requests.len()).rev() {
            let job = &mut self.requests[index];
            let missing = job.unresponsive_replicas(ctx);
            let (key, first) = (job.key, missing.first().copied());
            if std::mem::take(&mut job.skips_next_retry) {
                ctx.because(Why::StillWaits { key });
                continue;
            }
            job.retries += 1;
            if job.answered {
                // If a replica has not acknowledged a write, a fallback node stores it and keeps trying to hand it off.
                ctx.because(Why::LeaveOut { key, keeper: first });
                if matches!(job.operation, CoordinatedOperation::Write(_)) {
                    job.resend(ctx, ctx.config.settings.sloppy && job.fallbacks.is_empty());
                }
                self.finish_request(ctx, index);
            } else if job.retries > RETRIES_MAX {
                ctx.because(Why::GiveUp { key });
                self.finish_request(ctx, index);
            } else {
                ctx.because(Why::AskAgain { key, keeper: first });
                job.resend(ctx, ctx.config.settings.sloppy);
            }
        }
        if !self.requests.is_empty() {
            ctx.set_timer(Timer::Retry, ctx.config.settings.retry);
        }
    }
}

/// Returns whether the phase uses weighted voting and all replicas of the key have zero weight.
fn has_no_voting_replicas(ctx: &StepContext<'_>, key: Key, phase: Phase) -> bool {
    let rule = &ctx.config.preference_list(key).rule;
    rule.phase_expr(phase).is_none() && rule.total() == Weight(0)
}

/// Returns the causal context of a client that has seen the given versions.
fn causal_context<'a>(versions: impl IntoIterator<Item = &'a Version>) -> CausalContext {
    let mut context = CausalContext::default();
    for version in versions {
        context.join(&CausalContext { seen: version.clock(), at: version.at });
    }
    context
}

/// Encodes a write's key and version ID as a unique index, under which the acknowledged write is reported to the
/// property checks.
fn decision_slot(ctx: &StepContext<'_>, key: Key, event: Ballot) -> Index {
    Index(key.pack() << 24 | event.slot(ctx.config.node_count).0 & 0xff_ffff)
}
