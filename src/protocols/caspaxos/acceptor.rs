//! The acceptor: each register's highest promised ballot and last accepted state, all on disk.

use super::{Accept, Accepted, Durable, Nack, Prepare, Promise, Turn, Why, Write};
use crate::model::{Ballot, NodeId};

/// Handles `Prepare` by promising the ballot and reporting the last accepted state.
pub(super) fn on_prepare(turn: &mut Turn<'_>, disk: &mut Durable, from: NodeId, ask: &Prepare) {
    let Prepare { key, ballot } = *ask;
    let register = disk.register(key);
    let promised = register.promised;
    if ballot == register.accepted.ballot {
        // This is a late duplicate, because this acceptor has already accepted the ballot in phase 2.
        turn.because(Why::LatePrepare { key, ballot });
        return;
    }
    if ballot < promised {
        turn.because(Why::RefusePrepare { key, ballot, promised });
        return refuse(turn, from, Nack { key, ballot, promised });
    }
    let accepted = register.accepted;
    if ballot == promised {
        turn.because(Why::PromiseAgain { key, ballot });
    } else {
        turn.persist(disk, Write::Promised(key, ballot));
        turn.because(Why::Promise { key, ballot, earlier: accepted.ballot, value: accepted.value });
    }
    turn.send(from, Promise { key, ballot, accepted });
}

/// Handles `Accept`. Unless a higher ballot has been promised, accepts the state and promises the proposer's next
/// ballot.
pub(super) fn on_accept(turn: &mut Turn<'_>, disk: &mut Durable, from: NodeId, ask: &Accept) {
    let Accept { key, state, next } = *ask;
    let register = disk.register(key);
    let (ballot, value, promised) = (state.ballot, state.value, register.promised);
    if register.accepted == state {
        turn.because(Why::AcceptAgain { key, ballot, value });
    } else if ballot < promised {
        turn.because(Why::RefuseAccept { key, ballot, promised, value });
        return refuse(turn, from, Nack { key, ballot, promised });
    } else {
        // Keep the promise at the accepted or the next ballot instead of erasing it, so that the acceptor rejects
        // all lower ballots.
        turn.persist(disk, Write::Accepted(key, state, ballot.max(next)));
        turn.because(Why::Accept { key, ballot, value, next });
    }
    // A higher ballot may have been promised to another proposer in the meantime.
    let kept = if disk.register(key).promised == next { next } else { Ballot::ZERO };
    turn.send(from, Accepted { key, ballot, next: kept });
}

/// Sends a `Nack` if they are enabled. This is an optimisation, because the proposer would otherwise time out.
fn refuse(turn: &mut Turn<'_>, to: NodeId, nack: Nack) {
    if turn.config.set.nack {
        turn.send(to, nack);
    }
}
