//! The member: reports what it knows, records the attempt, forms the component, and stores its entries.

use super::component::{ComponentVotes, NotPrimaryReason};
use super::messages::{Attempt, Attempted, Gather, Replicate, Report, Stored};
use super::store::{LogSuffix, Write};
use super::{ComponentMembership, DynamicVoting, FormationStage, StepContext, Why};
use crate::model::NodeId;

impl DynamicVoting {
    pub(super) fn on_gather(&mut self, ctx: &mut StepContext<'_>, from: NodeId, gather: &Gather) {
        let Gather { epoch, members, commit } = *gather;
        if epoch > self.store.disk.joined_epoch {
            if self.detector.supported_leader() != Some(from) {
                return ctx.because(Why::IgnoredRival { from });
            }
            ctx.persist(&mut self.store.disk, Write::Join(epoch));
            self.become_outsider();
            self.membership = Some(ComponentMembership { members, stage: FormationStage::Reported });
        }
        let disk = &self.store.disk;
        if epoch < disk.joined_epoch
            || self.membership.is_none_or(|membership| membership.stage != FormationStage::Reported)
        {
            return ctx.because(Why::IgnoredLate { from, epoch });
        }
        let (count, attempts) =
            (disk.history.last_primary.members.len() as u32, disk.history.attempts.len() as u32);
        ctx.because(Why::Report { to: from, count, attempts });
        let (history, log) = (disk.history.clone(), LogSuffix::from_log(&disk.log, commit, usize::MAX));
        ctx.send(
            from,
            Report { epoch, history, log_epoch: disk.log_epoch, log, commit: self.store.commit_index },
        );
    }

    pub(super) fn on_refuse(
        &mut self,
        ctx: &mut StepContext<'_>,
        membership: ComponentMembership,
        lack: NotPrimaryReason,
    ) {
        ctx.because(Why::StayOut {});
        self.membership = Some(ComponentMembership { stage: FormationStage::Refused(lack), ..membership });
    }

    pub(super) fn on_attempt(
        &mut self,
        ctx: &mut StepContext<'_>,
        membership: ComponentMembership,
        attempt: &Attempt,
    ) {
        let Attempt { epoch, count, ref log } = *attempt;
        match membership.stage {
            FormationStage::Reported => {
                ctx.because(Why::RecordAttempt { count: membership.members.len() as u32 });
                ctx.persist(
                    &mut self.store.disk,
                    Write::Attempt { members: membership.members, log: log.clone() },
                );
                self.membership =
                    Some(ComponentMembership { stage: FormationStage::Attempted(count), ..membership });
            }
            FormationStage::Attempted(_) => ctx.because(Why::ConfirmAgain { to: epoch.node() }),
            FormationStage::Refused(_) | FormationStage::Formed(_) => {
                return ctx.because(Why::IgnoredLate { from: epoch.node(), epoch });
            }
        }
        ctx.send(epoch.node(), Attempted { epoch });
    }

    pub(super) fn on_form(&mut self, ctx: &mut StepContext<'_>, membership: ComponentMembership) {
        let epoch = self.store.disk.joined_epoch;
        match membership.stage {
            FormationStage::Attempted(count) => self.become_member(ctx, membership, count),
            FormationStage::Formed(_) => ctx.because(Why::ConfirmAgain { to: epoch.node() }),
            FormationStage::Reported | FormationStage::Refused(_) => {
                return ctx.because(Why::IgnoredLate { from: epoch.node(), epoch });
            }
        }
        self.send_stored_ack(ctx);
    }

    pub(super) fn on_replicate(
        &mut self,
        ctx: &mut StepContext<'_>,
        membership: ComponentMembership,
        replicate: &Replicate,
    ) {
        let Replicate { epoch, ref log, commit } = *replicate;
        let own = self.store.disk.log.last_index();
        // Entries are sent only after the index that the member has confirmed, so no gap can arise.
        if !matches!(membership.stage, FormationStage::Formed(_)) || log.prev_index > own {
            return ctx.because(Why::IgnoredLate { from: epoch.node(), epoch });
        }
        let new = log.entries.get(own.since(log.prev_index) as usize..).unwrap_or_default();
        if new.is_empty() {
            ctx.because(Why::LearnCommit { commit });
        } else {
            ctx.because(Why::Append { upto: log.last_index() });
            ctx.persist(&mut self.store.disk, Write::Append(new.to_vec()));
        }
        while self.store.apply_next(ctx, commit).is_some() {}
        self.send_stored_ack(ctx);
    }

    fn become_member(
        &mut self,
        ctx: &mut StepContext<'_>,
        membership: ComponentMembership,
        count: ComponentVotes,
    ) {
        let total = ctx.config.electorate.weight(membership.members);
        ctx.because(Why::Install { count: membership.members.len() as u32, total });
        ctx.persist(&mut self.store.disk, Write::Form);
        self.membership = Some(ComponentMembership { stage: FormationStage::Formed(count), ..membership });
    }

    fn send_stored_ack(&self, ctx: &mut StepContext<'_>) {
        let (epoch, upto) = (self.store.disk.joined_epoch, self.store.disk.log.last_index());
        ctx.send(epoch.node(), Stored { epoch, upto, commit: self.store.commit_index });
    }
}
