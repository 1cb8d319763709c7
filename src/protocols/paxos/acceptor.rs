//! The acceptor role, which stores promises and accepted proposals. All of its state is durable.

use super::{Accept, Accepted, Durable, Nack, Prepare, Promise, StepContext, Why, Write};
use crate::model::{Ballot, Command, NodeId, NodeSet};

/// An acceptor, and the disk that it shares with the proposer of its node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Acceptor {
    pub(super) disk: Durable,
}

impl Acceptor {
    pub(super) fn boot(ctx: &mut StepContext<'_>, mut disk: Durable) -> Self {
        let flaws = ctx.config.flaws;
        if disk == Durable::default() {
            ctx.because(Why::Start {});
            return Self { disk };
        }
        if flaws.reuses_ballot {
            disk.round = 0;
        }
        if flaws.forgets_promise {
            disk = Durable { round: disk.round, ..Durable::default() };
            ctx.because(Why::ForgetPromise {});
        } else {
            let value = disk.accepted.and_then(|(_, command)| command.op.value());
            ctx.because(Why::Restart { promised: disk.promised, value });
        }
        Self { disk }
    }

    pub(super) const fn promised(&self) -> Ballot {
        self.disk.promised
    }

    pub(super) const fn accepted(&self) -> Option<(Ballot, Command)> {
        self.disk.accepted
    }

    pub(super) fn on_prepare(
        &mut self,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        Prepare { ballot }: Prepare,
    ) {
        let promised = self.disk.promised;
        if ballot < promised {
            ctx.because(Why::RefusePrepare { ballot, promised });
            maybe_send_nack(ctx, from, Nack { ballot, promised });
            return;
        }
        // The acceptor has already promised this ballot: the message is repeated, or the acceptor promised by
        // accepting the proposal.
        if ballot == promised {
            ctx.because(Why::PromiseAgain { ballot });
        } else {
            ctx.persist(&mut self.disk, Write::Promised(ballot));
            match self.disk.accepted {
                None => ctx.because(Why::Promise { ballot }),
                Some((earlier, command)) => {
                    ctx.because(Why::PromiseReporting { ballot, earlier, value: command.op.value() });
                }
            }
        }
        // P2c only considers "proposals numbered less than n", and each n is used only once.
        let accepted = self.disk.accepted.filter(|(earlier, _)| *earlier < ballot);
        ctx.send(from, Promise { ballot, accepted });
    }

    pub(super) fn on_accept(&mut self, ctx: &mut StepContext<'_>, from: NodeId, request: &Accept) {
        let Accept { ballot, command } = *request;
        let (promised, value) = (self.disk.promised, command.op.value());
        // P1a: the safety of the whole protocol depends on this condition.
        if ballot < promised && !ctx.config.flaws.accepts_below_promise {
            ctx.because(Why::RefuseAccept { ballot, promised, value });
            maybe_send_nack(ctx, from, Nack { ballot, promised });
            return;
        }
        if self.disk.accepted == Some((ballot, command)) {
            ctx.because(Why::AcceptAgain { ballot, value });
        } else {
            ctx.persist(&mut self.disk, Write::Accepted(ballot, command));
            if ballot < promised {
                ctx.because(Why::AcceptBelowPromise { ballot, promised, value });
            } else {
                ctx.because(Why::Accept { ballot, value });
            }
        }
        let to = ctx.config.learners.or(NodeSet::only(from));
        ctx.broadcast(to, Accepted { ballot, command });
    }

    /// Replies to a learner's query with the last accepted proposal, if any (Paxos Made Simple §2.3).
    pub(super) fn on_learn(&self, ctx: &mut StepContext<'_>, from: NodeId) {
        match self.disk.accepted {
            None => ctx.because(Why::NothingAccepted { to: from }),
            Some((ballot, command)) => {
                ctx.because(Why::TellLearner { to: from, ballot, value: command.op.value() });
                ctx.send(from, Accepted { ballot, command });
            }
        }
    }
}

/// Sends a nack if nacks are enabled. This is only an optimisation, because the proposer otherwise abandons the
/// ballot after a timeout.
fn maybe_send_nack(ctx: &mut StepContext<'_>, to: NodeId, nack: Nack) {
    if ctx.config.settings.nack {
        ctx.send(to, nack);
    }
}
