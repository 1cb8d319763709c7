//! Gossips requests, votes and blocks, so that everything one honest validator sees eventually reaches all validators.

use super::messages::{Blocks, Gossip, Request};
use super::{Tendermint, Timer, Turn, Why};
use crate::byzantine::{Heard, entries_after};
use crate::model::{Command, NodeId};

impl Tendermint {
    /// Forwards a client request to all validators, even if it is a retry, because the client needs replies from
    /// several of them.
    pub(super) fn on_request(&mut self, turn: &mut Turn<'_>, command: Command) {
        let heard = self.service.hear(command, turn);
        turn.because(if heard == Heard::Done { Why::AnswerAgain {} } else { Why::PassRequest {} });
        turn.tell(turn.config.others(turn.me), Request { height: self.height(), command });
        self.advance(turn);
    }

    pub(super) fn on_passed_request(&mut self, turn: &mut Turn<'_>, from: NodeId, command: Command) {
        let heard = self.service.hear(command, turn);
        turn.because(if heard == Heard::Done { Why::AnswerAgain {} } else { Why::HearRequest { from } });
        self.advance(turn);
    }

    pub(super) fn gossip(&mut self, turn: &mut Turn<'_>) {
        turn.because(Why::Gossip { height: self.height() });
        turn.tell(turn.config.others(turn.me), self.news());
        turn.set_timer(Timer::Gossip, turn.config.set.gossip);
    }

    /// Requests missing blocks from a validator that is ahead by sending it our height, at most once per height.
    pub(super) fn ask(&mut self, turn: &mut Turn<'_>, ahead: NodeId) {
        if !std::mem::replace(&mut self.has_asked, true) {
            turn.send(ahead, self.news());
        }
    }

    fn news(&self) -> Gossip {
        let height = self.height();
        Gossip { height, votes: self.book.at(height).into(), request: self.service.waiting.front().copied() }
    }

    pub(super) fn on_gossip(&mut self, turn: &mut Turn<'_>, from: NodeId, gossip: &Gossip) {
        let Gossip { height, votes, request } = gossip;
        if *height < self.height() {
            turn.because(Why::SendBlocks { to: from, first: *height });
            turn.send(
                from,
                Blocks { first: *height, blocks: entries_after(&self.disk.log, height.before()) },
            );
        } else if *height > self.height() {
            turn.because(Why::HearAhead { from, height: *height });
            self.ask(turn, from);
        } else {
            let count = self.book.merge(votes);
            turn.because(if count > 0 { Why::LearnVotes { from, count } } else { Why::NothingNew { from } });
        }
        if let Some(request) = *request {
            self.service.hear(request, turn);
        }
        self.advance(turn);
    }

    pub(super) fn on_blocks(&mut self, turn: &mut Turn<'_>, from: NodeId, Blocks { first, blocks }: &Blocks) {
        let known = self.height().since(*first) as usize;
        if *first > self.height() || known >= blocks.len() {
            return turn.because(Why::NothingNew { from });
        }
        turn.because(Why::CatchUp { from, last: *first + blocks.len() as u32 - 1 });
        blocks[known..].iter().for_each(|block| self.commit(turn, block.command));
        self.advance(turn);
    }
}
