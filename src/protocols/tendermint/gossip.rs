//! Gossips requests, votes and blocks, so that everything one honest validator sees eventually reaches all validators.

use super::messages::{Blocks, Gossip, Request};
use super::{StepContext, Tendermint, Timer, Why};
use crate::byzantine::{RequestAdmission, entries_after};
use crate::model::{Command, NodeId};

impl Tendermint {
    /// Forwards a client request to all validators, even if it is a retry, because the client needs replies from
    /// several of them.
    pub(super) fn on_request(&mut self, ctx: &mut StepContext<'_>, command: Command) {
        let admission = self.service.receive_request(command, ctx);
        ctx.because(if admission == RequestAdmission::AlreadyExecuted {
            Why::AnswerAgain {}
        } else {
            Why::PassRequest {}
        });
        ctx.broadcast(ctx.config.others(ctx.me), Request { height: self.height(), command });
        self.apply_enabled_rules(ctx);
    }

    pub(super) fn on_forwarded_request(&mut self, ctx: &mut StepContext<'_>, from: NodeId, command: Command) {
        let admission = self.service.receive_request(command, ctx);
        ctx.because(if admission == RequestAdmission::AlreadyExecuted {
            Why::AnswerAgain {}
        } else {
            Why::HearRequest { from }
        });
        self.apply_enabled_rules(ctx);
    }

    pub(super) fn gossip(&mut self, ctx: &mut StepContext<'_>) {
        ctx.because(Why::Gossip { height: self.height() });
        ctx.broadcast(ctx.config.others(ctx.me), self.gossip_message());
        ctx.set_timer(Timer::Gossip, ctx.config.settings.gossip);
    }

    /// Requests missing blocks from a validator that is ahead by sending it our height, at most once per height.
    pub(super) fn request_blocks(&mut self, ctx: &mut StepContext<'_>, ahead: NodeId) {
        if !std::mem::replace(&mut self.has_requested_blocks, true) {
            ctx.send(ahead, self.gossip_message());
        }
    }

    fn gossip_message(&self) -> Gossip {
        let height = self.height();
        Gossip {
            height,
            votes: self.votes.votes_at(height).into(),
            request: self.service.pending_requests.front().copied(),
        }
    }

    pub(super) fn on_gossip(&mut self, ctx: &mut StepContext<'_>, from: NodeId, gossip: &Gossip) {
        let Gossip { height, votes, request } = gossip;
        if *height < self.height() {
            ctx.because(Why::SendBlocks { to: from, first: *height });
            ctx.send(from, Blocks { first: *height, blocks: entries_after(&self.disk.log, height.before()) });
        } else if *height > self.height() {
            ctx.because(Why::HearAhead { from, height: *height });
            self.request_blocks(ctx, from);
        } else {
            let count = self.votes.merge(ctx, votes);
            ctx.because(if count > 0 { Why::LearnVotes { from, count } } else { Why::NothingNew { from } });
        }
        if let Some(request) = *request {
            self.service.receive_request(request, ctx);
        }
        self.apply_enabled_rules(ctx);
    }

    pub(super) fn on_blocks(
        &mut self,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        Blocks { first, blocks }: &Blocks,
    ) {
        let known = self.height().since(*first) as usize;
        if *first > self.height() || known >= blocks.len() {
            return ctx.because(Why::NothingNew { from });
        }
        ctx.because(Why::CatchUp { from, last: *first + blocks.len() as u32 - 1 });
        blocks[known..].iter().for_each(|block| self.commit(ctx, block.command));
        self.apply_enabled_rules(ctx);
    }
}
