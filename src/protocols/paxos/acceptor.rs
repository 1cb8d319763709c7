//! The acceptor role, which stores promises and accepted proposals. All of its state is durable.

use super::{Accept, Accepted, Durable, Nack, Prepare, Promise, Turn, Why, Write};
use crate::model::{Ballot, Command, NodeId, NodeSet};

/// An acceptor, and the disk that it shares with the proposer of its node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Acceptor {
    pub(super) disk: Durable,
}

impl Acceptor {
    pub(super) fn boot(turn: &mut Turn<'_>, mut disk: Durable) -> Self {
        let flaws = turn.config.flaws;
        if disk == Durable::default() {
            turn.because(Why::Start {});
            return Self { disk };
        }
        if flaws.reuses_ballot {
            disk.round = 0;
        }
        if flaws.forgets_promise {
            disk = Durable { round: disk.round, ..Durable::default() };
            turn.because(Why::ForgetPromise {});
        } else {
            let value = disk.accepted.and_then(|(_, command)| command.op.value());
            turn.because(Why::Restart { promised: disk.promised, value });
        }
        Self { disk }
    }

    pub(super) const fn promised(&self) -> Ballot {
        self.disk.promised
    }

    pub(super) const fn accepted(&self) -> Option<(Ballot, Command)> {
        self.disk.accepted
    }

    pub(super) fn on_prepare(&mut self, turn: &mut Turn<'_>, from: NodeId, Prepare { ballot }: Prepare) {
        let promised = self.disk.promised;
        if ballot < promised {
            turn.because(Why::RefusePrepare { ballot, promised });
            refuse(turn, from, Nack { ballot, promised });
            return;
        }
        // The acceptor has already promised this ballot: the message is repeated, or the acceptor promised by
        // accepting the proposal.
        if ballot == promised {
            turn.because(Why::PromiseAgain { ballot });
        } else {
            turn.persist(&mut self.disk, Write::Promised(ballot));
            match self.disk.accepted {
                None => turn.because(Why::Promise { ballot }),
                Some((earlier, command)) => {
                    turn.because(Why::PromiseReporting { ballot, earlier, value: command.op.value() });
                }
            }
        }
        // P2c only considers "proposals numbered less than n", and each n is used only once.
        let accepted = self.disk.accepted.filter(|(earlier, _)| *earlier < ballot);
        turn.send(from, Promise { ballot, accepted });
    }

    pub(super) fn on_accept(&mut self, turn: &mut Turn<'_>, from: NodeId, ask: &Accept) {
        let Accept { ballot, command } = *ask;
        let (promised, value) = (self.disk.promised, command.op.value());
        // P1a: the safety of the whole protocol depends on this condition.
        if ballot < promised && !turn.config.flaws.accepts_below_promise {
            turn.because(Why::RefuseAccept { ballot, promised, value });
            refuse(turn, from, Nack { ballot, promised });
            return;
        }
        if self.disk.accepted == Some((ballot, command)) {
            turn.because(Why::AcceptAgain { ballot, value });
        } else {
            turn.persist(&mut self.disk, Write::Accepted(ballot, command));
            if ballot < promised {
                turn.because(Why::AcceptBelowPromise { ballot, promised, value });
            } else {
                turn.because(Why::Accept { ballot, value });
            }
        }
        let to = turn.config.learners.or(NodeSet::only(from));
        turn.tell(to, Accepted { ballot, command });
    }

    /// Replies to a learner's query with the last accepted proposal, if any (Paxos Made Simple §2.3).
    pub(super) fn on_learn(&self, turn: &mut Turn<'_>, from: NodeId) {
        match self.disk.accepted {
            None => turn.because(Why::NothingAccepted { to: from }),
            Some((ballot, command)) => {
                turn.because(Why::TellLearner { to: from, ballot, value: command.op.value() });
                turn.send(from, Accepted { ballot, command });
            }
        }
    }
}

/// Sends a nack if nacks are enabled. This is only an optimisation, because the proposer otherwise abandons the
/// ballot after a timeout.
fn refuse(turn: &mut Turn<'_>, to: NodeId, nack: Nack) {
    if turn.config.set.nack {
        turn.send(to, nack);
    }
}
